#include "reference/containers/images/image_store.h"

#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <set>

#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reference/containers/images/layer.h"
#include "reference/containers/images/plain_source.h"
#include "reference/containers/kernel/layer_files.h"

namespace kp::containers {
namespace {

using api::Value;

std::vector<std::string> Texts(const Value& list) {
  std::vector<std::string> texts;
  for (const Value& text : list.items()) texts.push_back(text.str());
  return texts;
}

std::string HexOf(const std::string& digest) { return digest.substr(digest.find(':') + 1); }

std::vector<std::string> AllNames(const Image& image) {
  std::vector<std::string> names = image.names;
  names.insert(names.end(), image.digests.begin(), image.digests.end());
  return names;
}

// Lists of images show as much of an id. "" when there is none.
std::string IdThatBegins(const std::vector<Image>& images, const std::string& digits) {
  constexpr size_t kShown = 12;
  const auto found = std::ranges::find_if(
      images, [&](const Image& image) { return digits.size() >= kShown && HexOf(image.id).starts_with(digits); });
  return found == images.end() ? "" : found->id;
}

// Any process whose mounts name one of the layers; 0 for none.
int UserOf(const std::vector<std::string>& layers) {
  std::vector<std::string> names;
  for (const std::string& layer : layers) names.push_back(MountNameOf(layer));
  for (const std::string& pid : NamesIn("/proc")) {
    if (!ParseInt(pid)) continue;
    const auto mounts = ReadFile("/proc/" + pid + "/mountinfo");
    const auto named = [&](const std::string& name) { return mounts->find(name) != std::string::npos; };
    if (mounts.ok() && std::ranges::any_of(names, named)) return static_cast<int>(*ParseInt(pid));
  }
  return 0;
}

// Another process may have added the same directory first.
Status Publish(const std::string& fresh, const std::string& path) {
  const bool is_there = rename(fresh.c_str(), path.c_str()) == 0 || errno == ENOTEMPTY || errno == EEXIST;
  return is_there ? Status::Ok() : SystemError("rename " + fresh);
}

}  // namespace

std::string ImageStore::LayerFolder(const std::string& digest) const { return folder_ + "/layers/" + HexOf(digest); }

bool ImageStore::HasLayer(const std::string& digest) const {
  return IsDigest(digest) && access(LayerFolder(digest).c_str(), F_OK) == 0;
}

Result<Image> ImageStore::Read(const std::string& digest) const {
  const auto text = ReadFile(folder_ + "/images/" + digest);
  if (!text.ok()) return text.status();
  const auto record = api::ParseJson(*text);
  if (!record.ok()) return Status(Code::kDataLoss, "image " + digest + ": " + record.status().message());
  const Value& config = (*record)["config"];
  Image image;
  image.id = "sha256:" + digest;
  for (std::string& name : Texts((*record)["names"])) {
    auto& list = name.find('@') == std::string::npos ? image.names : image.digests;
    list.push_back(std::move(name));
  }
  for (const Value& layer : config["rootfs"]["diff_ids"].items()) image.layers.push_back(LayerFolder(layer.str()));
  const Value& run = config["config"];
  image.config = {Texts(run["Entrypoint"]), Texts(run["Cmd"]), Texts(run["Env"]), run["WorkingDir"].str(),
                  run["User"].str()};
  image.config.stop_signal = run["StopSignal"].str();
  for (const api::Member& volume : run["Volumes"].members()) image.config.volumes.emplace_back(volume.key.text());
  return image;
}

std::vector<Image> ImageStore::List() const {
  std::vector<Image> images;
  for (const std::string& digest : NamesIn(folder_ + "/images")) {
    auto image = Read(digest);
    if (image.ok()) images.push_back(std::move(*image));
  }
  return images;
}

Result<Image> ImageStore::Find(const std::string& name) const {
  if (name.starts_with("sha256:")) return Read(HexOf(name));
  auto full = NormalizeImageName(name);
  if (!full.ok()) return full.status();
  for (Image& image : List()) {
    const auto& names = full->find('@') == std::string::npos ? image.names : image.digests;
    if (std::ranges::find(names, *full) != names.end()) return std::move(image);
  }
  return Status(Code::kNotFound, "no image " + Quote(name));
}

Result<std::string> ImageStore::AddLayer(ByteSource& archive, const std::string& expected) {
  const std::string layers = folder_ + "/layers";
  if (Status made = MakeFolders(layers); !made.ok()) return made;
  if (HasLayer(expected)) return expected;
  std::string fresh = layers + "/.new-XXXXXX";
  if (mkdtemp(fresh.data()) == nullptr) return SystemError("make a folder in " + layers);
  PlainSource plain(archive);
  const std::string record = RecordOf(fresh);
  LayerRecorder recorder(plain, record);
  HashedSource hashed(recorder);
  const Status prepared = MakeFolders(record);
  const auto implied = prepared.ok() ? UnpackLayer(hashed, fresh, &recorder) : prepared;
  Result<std::string> digest = implied.ok() ? hashed.Digest() : implied.status();
  if (digest.ok() && !expected.empty() && *digest != expected) {
    digest = Status(Code::kInvalidArgument, "the content has the digest " + *digest + ", not " + expected);
  }
  if (digest.ok() && chmod(fresh.c_str(), 0755) != 0) digest = SystemError("open the layer to all");
  Status noted = digest.ok() ? recorder.Flush() : digest.status();
  if (noted.ok()) noted = WriteImpliedFolders(LayerFolder(*digest), *implied);
  if (noted.ok()) noted = Publish(record, RecordOf(LayerFolder(*digest)));
  if (noted.ok()) noted = Publish(fresh, LayerFolder(*digest));
  if (!noted.ok()) digest = noted;
  if (Status removed = RemoveTree(record); digest.ok() && !removed.ok()) digest = removed;
  if (Status removed = RemoveTree(fresh); digest.ok() && !removed.ok()) return removed;
  return digest;
}

Status ImageStore::Write(const std::string& digest, const std::vector<std::string>& names,
                         const std::string& config) const {
  std::vector<Value> list(names.begin(), names.end());
  if (Status made = MakeFolders(folder_ + "/images"); !made.ok()) return made;
  return WriteFile(folder_ + "/images/" + digest,
                   "{\"names\":" + api::ToJson(Value::Array(std::move(list))) + ",\"config\":" + config + "}");
}

Result<Value> ImageStore::ConfigOf(const std::string& name) const {
  auto image = Find(name);
  if (!image.ok()) return image.status();
  auto text = ReadFile(folder_ + "/images/" + HexOf(image->id));
  auto record = text.ok() ? api::ParseJson(*text) : Result<Value>(text.status());
  return record.ok() ? (*record)["config"] : record;
}

Status ImageStore::Rename(const std::string& digest, const std::vector<std::string>& names) const {
  const auto text = ReadFile(folder_ + "/images/" + digest);
  if (!text.ok()) return text.status();
  const auto record = api::ParseJson(*text);
  if (!record.ok()) return record.status();
  return Write(digest, names, api::ToJson((*record)["config"]));
}

Status ImageStore::AddImage(const std::string& name, const std::string& config) {
  auto full = NormalizeImageName(name);
  if (!full.ok()) return full.status();
  auto parsed = api::ParseJson(config);
  if (!parsed.ok()) return {Code::kInvalidArgument, "image configuration: " + parsed.status().message()};
  for (const Value& layer : (*parsed)["rootfs"]["diff_ids"].items()) {
    if (!HasLayer(layer.str())) return {Code::kNotFound, "layer " + layer.str()};
  }
  const std::string digest = HexEncode(Sha256(config));
  if (!Read(digest).ok()) {
    if (Status written = Write(digest, {}, config); !written.ok()) return written;
  }
  return AddName("sha256:" + digest, name);
}

Status ImageStore::AddName(const std::string& image, const std::string& name) {
  const auto full = NormalizeImageName(name);
  const auto found = Find(image);
  if (!full.ok() || !found.ok()) return full.ok() ? found.status() : full.status();
  std::vector<std::string> names = AllNames(*found);
  if (std::ranges::find(names, *full) != names.end()) return Status::Ok();
  // The former image stays without the name: containers may run from it.
  if (const auto former = Find(*full); former.ok()) {
    std::vector<std::string> others = AllNames(*former);
    std::erase(others, *full);
    if (Status written = Rename(HexOf(former->id), others); !written.ok()) return written;
  }
  names.push_back(*full);
  return Rename(HexOf(found->id), names);
}

Status ImageStore::Remove(const std::string& name) {
  Result<Image> image = Find(name);
  const std::string id = image.ok() ? "" : IdThatBegins(List(), name);
  if (!id.empty()) image = Find(id);
  if (!image.ok()) return image.status();
  const bool by_id = name.starts_with("sha256:") || !id.empty();
  std::vector<std::string> names = AllNames(*image);
  if (const auto parsed = ParseImageName(name); parsed.ok() && !by_id) {
    std::erase(names, parsed->Text());
    const std::string repository = parsed->host + "/" + parsed->repository;
    const auto tagged = [&](const std::string& other) { return other.starts_with(repository + ":"); };
    if (parsed->digest.empty() && std::ranges::none_of(names, tagged)) {
      std::erase_if(names, [&](const std::string& other) { return other.starts_with(repository + "@"); });
    }
  }
  if (!names.empty() && !by_id) return Rename(HexOf(image->id), names);
  return Erase(*image, name);
}

// With the layers that no other image has.
Status ImageStore::Erase(const Image& image, const std::string& name) {
  std::set<std::string> needed;
  for (const Image& other : List()) {
    if (other.id != image.id) needed.insert(other.layers.begin(), other.layers.end());
  }
  std::vector<std::string> layers = image.layers;
  std::erase_if(layers, [&](const std::string& layer) { return needed.contains(layer); });
  if (const int pid = UserOf(layers); pid != 0) {
    return {Code::kFailedPrecondition, "image " + Quote(name) + " is in use by process " + std::to_string(pid)};
  }
  if (unlink((folder_ + "/images/" + HexOf(image.id)).c_str()) != 0) return SystemError("remove image " + name);
  for (const std::string& layer : layers) {
    if (Status removed = RemoveTree(layer); !removed.ok()) return removed;
    if (Status removed = RemoveTree(RecordOf(layer)); !removed.ok()) return removed;
    if (Status removed = WriteImpliedFolders(layer, {}); !removed.ok()) return removed;
  }
  return Status::Ok();
}

}  // namespace kp::containers
