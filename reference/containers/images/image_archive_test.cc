// Archives as other tools write them, and broken ones.
#include "reference/containers/images/image_archive.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <map>
#include <tuple>

#include "reference/api/codecs/json.h"
#include "reference/base/architecture.h"
#include "reference/base/sha.h"
#include "reference/base/strings.h"
#include "reference/containers/images/tar.h"
#include "reference/containers/images/test_folder.h"
#include "reference/containers/kernel/test_descriptors.h"

namespace kp::containers {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using testing::HasSubstr;
using testing::StartsWith;

using Files = std::map<std::string, std::string>;

std::string Archive(const Files& files) {
  TarWriter tar;
  TarEntry folder;
  folder.name = "blobs/";
  folder.type = TarEntry::Type::kFolder;
  folder.mode = 0755;
  tar.Add(folder);
  for (const auto& [name, text] : files) {
    TarEntry entry;
    entry.name = name;
    entry.mode = 0644;
    tar.Add(entry, text);
  }
  return tar.Finish();
}

std::string Digest(const std::string& bytes) { return "sha256:" + HexEncode(Sha256(bytes)); }

// The part of a manifest that names the blob, which comes to the files.
Value Blob(Files& files, const std::string& bytes) {
  files["blobs/sha256/" + Digest(bytes).substr(7)] = bytes;
  return Obj({{"digest", Digest(bytes)}, {"size", bytes.size()}});
}

class ImageArchiveTest : public testing::Test {
 protected:
  // The names of what was imported, or why nothing was.
  std::string Import(const Files& files, const std::string& name = "") {
    EXPECT_EQ(WriteFile(folder_ / "archive", Archive(files)), Status::Ok());
    return ImportFrom(folder_ / "archive", name);
  }
  std::string ImportFrom(const std::string& path, const std::string& name = "") {
    const auto names = ImportImages(store_, path, name);
    if (names.ok()) return Join(*names, " ");
    const Status refusal = names.status();
    std::string_view message = refusal.message();
    ConsumePrefix(message, path + ": ");
    return std::string(message);
  }
  std::string FileOf(const std::string& image) {
    const auto found = store_.Find(image);
    return found.ok() ? *ReadFile(found->layers.at(0) + "/file") : found.status().message();
  }
  Files Saved() const {
    const Value image = Obj({{"Config", "c.json"}, {"RepoTags", Arr({"web:1", "web:2"})}, {"Layers", Arr({"l/tar"})}});
    return {{"manifest.json", api::ToJson(Arr({image}))}, {"c.json", config_}, {"l/tar", layer_}};
  }
  // A layout whose index names the image with these members beside its digest.
  Files Layout(const Value& about) const {
    Files files;
    const Value manifest = Obj({{"config", Blob(files, config_)}, {"layers", Arr({Blob(files, layer_)})}});
    const Value entry = Blob(files, api::ToJson(manifest));
    files["index.json"] = api::ToJson(Obj({{"manifests", Arr({about.With("digest", entry["digest"])})}}));
    return files;
  }

  const TestFolder folder_;
  ImageStore store_{folder_ / "store"};
  const std::string layer_ = Archive({{"file", "text"}});
  const std::string config_ = api::ToJson(Obj({{"rootfs", Obj({{"diff_ids", Arr({Digest(layer_)})}})}}));
};

TEST_F(ImageArchiveTest, DockersHaveSeveralNamesForAnImage) {
  EXPECT_EQ(Import(Saved()), "web:1 web:2");
  EXPECT_EQ(FileOf("web:1"), "text");
  EXPECT_EQ(FileOf("web:2"), "text");
  EXPECT_EQ(Import(Saved(), "other"), "other") << "one that was asked for stands for all of them";
  EXPECT_EQ(FileOf("other"), "text");
}

TEST_F(ImageArchiveTest, ItsFilesMayLieAnywhere) {
  Files dotted;
  for (const auto& [name, text] : Saved()) dotted["./" + name] = text;
  EXPECT_EQ(Import(dotted), "web:1 web:2");
  ASSERT_EQ(MakeFolders(folder_ / "unpacked/l"), Status::Ok());
  for (const auto& [name, text] : Saved()) ASSERT_EQ(WriteFile(folder_ / ("unpacked/" + name), text), Status::Ok());
  EXPECT_EQ(ImportFrom(folder_ / "unpacked"), "web:1 web:2");
  EXPECT_EQ(NamesIn(folder_ / "unpacked").size(), 3U) << "who has unpacked it keeps it";
}

TEST_F(ImageArchiveTest, NothingIsLeftOfWhatWasUnpacked) {
  Files files = Saved();
  const std::string own = "note-of-" + folder_.path().substr(folder_.path().rfind('/') + 1);
  files[own] = "";
  EXPECT_EQ(Import(files), "web:1 web:2");
  for (const std::string& name : NamesIn("/var/tmp")) {
    EXPECT_NE(access(("/var/tmp/" + name + "/" + own).c_str(), F_OK), 0) << name;
  }
}

TEST_F(ImageArchiveTest, ItIsImportedWholeOrSaysWhy) {
  for (const auto& [image, files] : {std::pair("saved", Saved()), std::pair("layout", Layout(Obj({})))}) {
    for (const auto& [name, text] : files) {
      const std::string path = folder_ / image + "/" + name;
      ASSERT_EQ(MakeFolders(path.substr(0, path.rfind('/'))), Status::Ok());
      ASSERT_EQ(WriteFile(path, text), Status::Ok());
    }
    TryWithFewDescriptors([&, place = folder_ / image] { return ImportImages(store_, place, "web").status(); });
    EXPECT_EQ(FileOf("web"), "text");
    ASSERT_EQ(store_.Remove("web"), Status::Ok());
  }
}

// Docker up to 24 has a link where a layer comes again.
TEST_F(ImageArchiveTest, ItsLinksLeadToItsOtherFiles) {
  const Value digests = Obj({{"diff_ids", Arr({Digest(layer_), Digest(layer_), Digest(layer_)})}});
  const Value image = Obj({{"Config", "c.json"},
                           {"RepoTags", Arr({"web"})},
                           {"Layers", Arr({"a/layer.tar", "b/layer.tar", "c/layer.tar"})}});
  const auto archive = [&](const std::string& target) {
    TarWriter tar;
    TarEntry entry;
    const auto add = [&](const std::string& name, TarEntry::Type type, const std::string& link,
                         const std::string& text) {
      entry.name = name;
      entry.type = type;
      entry.link = link;
      tar.Add(entry, text);
    };
    add("b/layer.tar", TarEntry::Type::kSymbolicLink, target, "");
    add("a/layer.tar", TarEntry::Type::kFile, "", layer_);
    add("c/layer.tar", TarEntry::Type::kHardLink, "a/layer.tar", "");
    add("c.json", TarEntry::Type::kFile, "", api::ToJson(Obj({{"rootfs", digests}})));
    add("manifest.json", TarEntry::Type::kFile, "", api::ToJson(Arr({image})));
    return tar.Finish();
  };
  const auto import = [&](const std::string& target) {
    EXPECT_EQ(WriteFile(folder_ / "archive", archive(target)), Status::Ok());
    return ImportFrom(folder_ / "archive");
  };
  EXPECT_EQ(import("../../etc/passwd"), "the link \"b/layer.tar\" leads outside");
  EXPECT_EQ(import("layer.tar"), "no file \"b/layer.tar\"") << "it leads to itself";
  EXPECT_EQ(import("../a/layer.tar"), "web");
  EXPECT_EQ(store_.Find("web")->layers.size(), 3U);
}

TEST_F(ImageArchiveTest, OneThatWasSavedByItsIdGetsAName) {
  Files files = Saved();
  const Value image = Obj({{"Config", "c.json"}, {"RepoTags", Value()}, {"Layers", Arr({"l/tar"})}});
  files["manifest.json"] = api::ToJson(Arr({image}));
  EXPECT_EQ(Import(files), "the image has no name: give it one with --name");
  EXPECT_EQ(Import(files, "web"), "web");
  EXPECT_EQ(FileOf("web"), "text");
}

// As Docker 25 wrote them: moby/moby #47065 and #51389.
TEST_F(ImageArchiveTest, DockersOwnListGoesBeforeAnIndex) {
  Files files = Saved();
  for (const char* index : {R"({"manifests": null})", "<html>", R"({"manifests": [{"digest": "sha256:none"}]})"}) {
    files["index.json"] = index;
    EXPECT_EQ(Import(files), "web:1 web:2") << index;
  }
  Files layout = Layout(Obj({}));
  layout["manifest.json"] = "[]";
  EXPECT_EQ(Import(layout, "mine"), "mine");
  EXPECT_EQ(Import({{"manifest.json", "[]"}}), "no file \"index.json\"");
}

TEST_F(ImageArchiveTest, AConfigurationIsTheOneThatItsNameSays) {
  Files files = Saved();
  for (const std::string& name : {Digest(config_).substr(7) + ".json", "blobs/sha256/" + Digest(config_).substr(7)}) {
    const Value image = Obj({{"Config", name}, {"RepoTags", Arr({"web"})}, {"Layers", Arr({"l/tar"})}});
    files["manifest.json"] = api::ToJson(Arr({image}));
    files[name] = config_;
    EXPECT_EQ(Import(files), "web");
    files[name] = config_ + " ";
    EXPECT_EQ(Import(files), name + ": the content is another");
  }
}

TEST_F(ImageArchiveTest, AnImageIsCalledAsItsIndexSays) {
  const std::string by_containerd = "io.containerd.image.name";
  const std::string by_all = "org.opencontainers.image.ref.name";
  const auto called = [](const Value& names) { return Obj({{"annotations", names}}); };
  EXPECT_EQ(Import(Layout(called(Obj({{by_containerd, "r.example/web:1"}, {by_all, "1"}})))), "r.example/web:1");
  EXPECT_EQ(Import(Layout(called(Obj({{by_all, "web:1"}})))), "web:1");
  EXPECT_EQ(Import(Layout(called(Obj({{by_all, "web:1"}}))), "mine"), "mine");
  EXPECT_EQ(Import(Layout(Obj({}))), "the image has no name: give it one with --name");
  // The name of an index is that of what it leads to.
  Files files = Layout(Obj({}));
  const Value inner = Blob(files, files.at("index.json"));
  files["index.json"] = api::ToJson(Obj({{"manifests", Arr({inner.With("annotations", Obj({{by_all, "outer"}}))})}}));
  EXPECT_EQ(Import(files), "outer");
}

TEST_F(ImageArchiveTest, ImagesOfOtherMachinesAreLeftOut) {
  const std::string none = std::string("no image for ") + kPlatform;
  for (const auto& [architecture, outcome] : {std::pair(kArchitecture, std::string("web")), {"s390x", none}}) {
    const Value platform = Obj({{"os", "linux"}, {"architecture", architecture}});
    EXPECT_EQ(Import(Layout(Obj({{"platform", platform}})), "web"), outcome) << architecture;
  }
  Files other = Saved();
  other["c.json"] = R"({"os": "linux", "architecture": "s390x"})";
  EXPECT_EQ(Import(other), none) << "by what its configuration says";
}

TEST_F(ImageArchiveTest, SaysWhichPartIsMissing) {
  EXPECT_EQ(Import({}), "neither index.json nor manifest.json: no image archive");
  EXPECT_EQ(ImportFrom("/none"), "open /none: no such file or directory");
  for (const char* part : {"c.json", "l/tar"}) {
    Files files = Saved();
    files.erase(part);
    EXPECT_EQ(Import(files), "no file \"" + std::string(part) + "\"");
  }
  const Files whole = Layout(Obj({}));
  for (const auto& [name, text] : whole) {
    if (name == "index.json") continue;
    Files files = whole;
    files.erase(name);
    EXPECT_EQ(Import(files, "web"), "no file \"" + name + "\"");
  }
}

TEST_F(ImageArchiveTest, SaysWhichPartIsNoDocument) {
  for (const char* name : {"index.json", "manifest.json"}) {
    EXPECT_THAT(Import({{name, "<html>"}}), StartsWith(name + std::string(" is not JSON: ")));
  }
  Files saved = Saved();
  saved["c.json"] = "<html>";
  EXPECT_THAT(Import(saved), StartsWith("image configuration is not JSON: "));
  Files files;
  const Value entry = Blob(files, "<html>");
  files["index.json"] = api::ToJson(Obj({{"manifests", Arr({entry})}}));
  EXPECT_THAT(Import(files), StartsWith("manifest " + Digest("<html>") + " is not JSON: "));
}

TEST_F(ImageArchiveTest, HasALayerForEachOfItsConfiguration) {
  Files files = Saved();
  const Value image = Obj({{"Config", "c.json"}, {"RepoTags", Arr({"web"})}, {"Layers", Arr({"l/tar", "l/tar"})}});
  files["manifest.json"] = api::ToJson(Arr({image}));
  EXPECT_EQ(Import(files), "web: 2 layers, but 1 in its configuration");
}

TEST_F(ImageArchiveTest, NamesNoFileOutside) {
  ASSERT_EQ(WriteFile(folder_ / "c.json", config_), Status::Ok());
  ASSERT_EQ(MakeFolders(folder_ / "image"), Status::Ok());
  for (const char* name : {"../c.json", "x/../../c.json", ".."}) {
    const Value image = Obj({{"Config", name}, {"RepoTags", Arr({"web"})}, {"Layers", Arr({})}});
    ASSERT_EQ(WriteFile(folder_ / "image/manifest.json", api::ToJson(Arr({image}))), Status::Ok());
    EXPECT_THAT(ImportFrom(folder_ / "image"), HasSubstr("leads outside")) << name;
  }
}

}  // namespace
}  // namespace kp::containers
