#include "reference/containers/images/image_layout.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>

#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reference/containers/images/layer_archive.h"
#include "reference/containers/images/layer_record.h"
#include "reference/containers/images/tar.h"
#include "reference/containers/kernel/interruption.h"

namespace kp::containers {
namespace {

using api::Arr;
using api::Obj;
using api::Value;

constexpr char kBlobs[] = "blobs/sha256/";
constexpr char kManifest[] = "application/vnd.oci.image.manifest.v1+json";
constexpr char kConfig[] = "application/vnd.oci.image.config.v1+json";
constexpr char kLayer[] = "application/vnd.oci.image.layer.v1.tar+gzip";

Status WriteAll(int to, std::string_view bytes) {
  while (!bytes.empty()) {
    if (IsInterrupted()) return {Code::kAborted, "interrupted"};
    const ssize_t written = write(to, bytes.data(), bytes.size());
    if (written < 0 && errno == EINTR) continue;
    if (written < 0) return SystemError("write the image");
    bytes.remove_prefix(static_cast<size_t>(written));
  }
  return Status::Ok();
}

std::string DigestOf(Sha256Stream& hash) { return "sha256:" + HexEncode(hash.Finish()); }

Value DescriptorOf(const ImagePart& part) {
  return Obj({{"mediaType", part.type}, {"digest", part.digest}, {"size", part.size}});
}

class Writer {
 public:
  explicit Writer(const std::string& folder) : blobs_(folder + "/" + kBlobs) {}

  Status Prepare() { return MakeFolders(blobs_); }

  Result<ImagePart> AddText(const char* type, const std::string& text) {
    ImagePart part{type, "sha256:" + HexEncode(Sha256(text)), static_cast<int64_t>(text.size())};
    const Status written = WriteFile(blobs_ + HexOf(part), text);
    return written.ok() ? Result<ImagePart>(std::move(part)) : written;
  }

  // Its name is known only at the end. `plain` becomes the digest of what is in it before it is compressed.
  Result<ImagePart> AddLayer(const std::string& folder, std::string& plain) {
    const std::string fresh = blobs_ + ".new";
    const Fd file(open(fresh.c_str(), O_CREAT | O_TRUNC | O_WRONLY | O_CLOEXEC, 0600));
    if (!file) return SystemError("write " + fresh);
    ImagePart part{kLayer, "", 0};
    Sha256Stream all;
    Sha256Stream compressed;
    GzipWriter gzip([&](std::string_view bytes) {
      compressed.Add(bytes);
      part.size += static_cast<int64_t>(bytes.size());
      return WriteAll(file.get(), bytes);
    });
    const auto pack = HasRecord(folder) ? ReplayLayer : PackLayer;
    Status packed = pack(folder, [&](std::string_view bytes) {
      all.Add(bytes);
      return gzip.Add(bytes);
    });
    if (packed.ok()) packed = gzip.Finish();
    if (!packed.ok()) return packed;
    plain = DigestOf(all);
    part.digest = DigestOf(compressed);
    if (rename(fresh.c_str(), (blobs_ + HexOf(part)).c_str()) != 0) return SystemError("rename " + fresh);
    return part;
  }

 private:
  static std::string HexOf(const ImagePart& part) { return part.digest.substr(part.digest.find(':') + 1); }

  std::string blobs_;
};

// "busybox:latest" of "docker.io/library/busybox:latest": what Docker shows.
std::string FamiliarName(std::string_view name) {
  if (ConsumePrefix(name, "docker.io/")) ConsumePrefix(name, "library/");
  return std::string(name);
}

Status WriteIndex(const ImageLayout& layout, const std::string& name, const Value& config) {
  const std::string tag = name.substr(name.rfind(':') + 1);
  const Value entry =
      DescriptorOf(layout.manifest)
          .With("platform", Obj({{"os", config["os"]}, {"architecture", config["architecture"]}}))
          .With("annotations", Obj({{"io.containerd.image.name", name}, {"org.opencontainers.image.ref.name", tag}}));
  const Value index = Obj({{"schemaVersion", 2}, {"manifests", Arr({entry})}});
  return WriteFile(layout.folder + "/index.json", api::ToJson(index));
}

// Docker's own list, which names files.
Status WriteDockerManifest(const ImageLayout& layout, const std::string& name, const std::vector<Value>& layers) {
  const auto path = [](const std::string& digest) { return kBlobs + digest.substr(digest.find(':') + 1); };
  std::vector<Value> files;
  for (const Value& layer : layers) files.emplace_back(path(layer["digest"].str()));
  const Value image = Obj({{"Config", path(layout.parts[0].digest)},
                           {"RepoTags", Arr({FamiliarName(name)})},
                           {"Layers", Value::Array(std::move(files))}});
  return WriteFile(layout.folder + "/manifest.json", api::ToJson(Arr({image})));
}

Status AddFile(const std::string& path, const std::string& name, int to) {
  auto file = FileSource::Open(path);
  struct stat found {};
  if (!file.ok()) return file.status();
  if (stat(path.c_str(), &found) != 0) return SystemError("read " + path);
  TarEntry entry;
  entry.name = name;
  entry.mode = 0644;
  entry.size = static_cast<uint64_t>(found.st_size);
  Status written = WriteAll(to, TarHeader(entry));
  char buffer[65536];
  while (written.ok()) {
    const auto taken = (*file)->Read(buffer, sizeof buffer);
    if (!taken.ok()) return taken.status();
    if (*taken == 0) return WriteAll(to, TarPadding(entry.size));
    written = WriteAll(to, {buffer, *taken});
  }
  return written;
}

Status Damaged(const ImageStore& store, const std::string& layer, const std::string& why) {
  std::string ids;
  for (const Image& image : store.List()) {
    if (std::ranges::count(image.layers, layer) > 0) ids += " " + image.id.substr(image.id.find(':') + 1, 12);
  }
  return {Code::kFailedPrecondition, "the layer " + layer + " is damaged: " + why + ". Run `kubeproof image remove" +
                                         ids + "` on this store, then pull, import or build those images again"};
}

}  // namespace

std::string ImageLayout::PathOf(const ImagePart& part) const {
  return folder + "/" + kBlobs + part.digest.substr(part.digest.find(':') + 1);
}

Result<ImageLayout> WriteLayout(const ImageStore& store, const std::string& image, const std::string& name,
                                const std::string& folder) {
  const auto full = NormalizeImageName(name);
  if (!full.ok()) return full.status();
  if (full->find('@') != std::string::npos) return Status(Code::kInvalidArgument, Quote(name) + " has no tag");
  const auto found = store.Find(image);
  auto config = store.ConfigOf(image);
  if (!found.ok() || !config.ok()) return found.ok() ? config.status() : found.status();
  Writer writer(folder);
  if (Status made = writer.Prepare(); !made.ok()) return made;
  std::vector<Value> layers;
  std::vector<Value> digests;
  ImageLayout layout;
  layout.folder = folder;
  layout.parts.resize(1);  // the first is the configuration, which names the layers
  for (const std::string& layer : found->layers) {
    std::string plain;
    if (access(layer.c_str(), F_OK) != 0 && errno == ENOENT) return Damaged(store, layer, "it is missing");
    const auto part = writer.AddLayer(layer, plain);
    if (part.status().code() == Code::kDataLoss) return Damaged(store, layer, part.status().message());
    if (!part.ok()) return part.status();
    layers.push_back(DescriptorOf(*part));
    digests.emplace_back(plain);
    const bool known = std::ranges::count(layout.parts, part->digest, &ImagePart::digest) > 0;
    if (!known) layout.parts.push_back(*part);
  }
  *config = config->With("rootfs", Obj({{"type", "layers"}, {"diff_ids", Value::Array(std::move(digests))}}));
  const auto described = writer.AddText(kConfig, api::ToJson(*config));
  if (!described.ok()) return described.status();
  layout.parts[0] = *described;
  const auto manifest = writer.AddText(kManifest, api::ToJson(Obj({{"schemaVersion", 2},
                                                                   {"mediaType", kManifest},
                                                                   {"config", DescriptorOf(*described)},
                                                                   {"layers", Value::Array(layers)}})));
  if (!manifest.ok()) return manifest.status();
  layout.manifest = *manifest;
  Status written = WriteFile(folder + "/oci-layout", R"({"imageLayoutVersion":"1.0.0"})");
  if (written.ok()) written = WriteIndex(layout, *full, *config);
  if (written.ok()) written = WriteDockerManifest(layout, *full, layers);
  return written.ok() ? Result<ImageLayout>(std::move(layout)) : written;
}

Status WriteArchive(const ImageLayout& layout, int to) {
  std::vector<std::string> paths;
  for (const char* name : {"oci-layout", "index.json", "manifest.json"}) paths.push_back(layout.folder + "/" + name);
  paths.push_back(layout.PathOf(layout.manifest));
  for (const ImagePart& part : layout.parts) paths.push_back(layout.PathOf(part));
  for (const std::string& path : paths) {
    const std::string name = path.substr(layout.folder.size() + 1);
    if (Status written = AddFile(path, name, to); !written.ok()) return written;
  }
  return WriteAll(to, TarWriter().Finish());
}

}  // namespace kp::containers
