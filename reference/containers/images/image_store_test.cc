#include "reference/containers/images/image_store.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <iterator>

#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reference/containers/images/image_archive.h"
#include "reference/containers/images/tar.h"
#include "reference/containers/images/test_folder.h"
#include "reference/containers/kernel/layer_files.h"

namespace kp::containers {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using testing::ElementsAre;
using testing::HasSubstr;

TarEntry File(const std::string& name) {
  TarEntry entry;
  entry.name = name;
  entry.mode = 0644;
  return entry;
}

std::string Layer(const std::string& text) {
  TarWriter tar;
  tar.Add(File("file"), text);
  return tar.Finish();
}

std::string Digest(const std::string& bytes) { return "sha256:" + HexEncode(Sha256(bytes)); }

// An OCI image layout with one image of one layer, as files of a tar archive.
struct Layout {
  std::string layer = Layer("text");
  std::string config = api::ToJson(
      Obj({{"config", Obj({{"Cmd", Arr({"run"})}})}, {"rootfs", Obj({{"diff_ids", Arr({Digest(layer)})}})}}));
  std::string name = "web:1";

  // With so many indexes between the first and the image.
  std::string Archive(int indexes = 0) const {
    TarWriter tar;
    const auto blob = [&](const std::string& bytes) {
      tar.Add(File("blobs/sha256/" + Digest(bytes).substr(7)), bytes);
      return Obj({{"digest", Digest(bytes)}, {"size", bytes.size()}});
    };
    const std::string manifest = api::ToJson(Obj({{"config", blob(config)}, {"layers", Arr({blob(layer)})}}));
    Value entry = blob(manifest).With("annotations", Obj({{"org.opencontainers.image.ref.name", name}}));
    for (int i = 0; i < indexes; ++i) entry = blob(api::ToJson(Obj({{"manifests", Arr({entry})}})));
    tar.Add(File("index.json"), api::ToJson(Obj({{"manifests", Arr({entry})}})));
    return tar.Finish();
  }
};

class ImageStoreTest : public testing::Test {
 protected:
  Result<std::vector<std::string>> Import(const std::string& archive, const std::string& name = "") {
    CHECK(WriteFile(folder_ / "archive", archive).ok());
    return ImportImages(store_, folder_ / "archive", name);
  }

  TestFolder folder_;
  ImageStore store_{folder_ / "store"};
};

TEST_F(ImageStoreTest, ImportsAnImageLayout) {
  EXPECT_THAT(*Import(Layout().Archive()), ElementsAre("web:1"));
  auto image = store_.Find("docker.io/library/web:1");
  ASSERT_TRUE(image.ok());
  EXPECT_THAT(image->config.command, ElementsAre("run"));
  ASSERT_EQ(image->layers.size(), 1U);
  EXPECT_EQ(*ReadFile(image->layers[0] + "/file"), "text");
}

TEST_F(ImageStoreTest, AnImageSaysHowToRunIt) {
  const std::string config =
      R"({"config":{"Entrypoint":["/run"],"Cmd":["a","b"],"Env":["A=1"],"WorkingDir":"/srv","User":"7:8"}})";
  ASSERT_EQ(store_.AddImage("web", config), Status::Ok());
  const auto image = store_.Find("web");
  ASSERT_TRUE(image.ok());
  EXPECT_EQ(image->id, Digest(config));
  EXPECT_THAT(image->names, ElementsAre("docker.io/library/web:latest"));
  EXPECT_THAT(image->config.entrypoint, ElementsAre("/run"));
  EXPECT_THAT(image->config.command, ElementsAre("a", "b"));
  EXPECT_THAT(image->config.environment, ElementsAre("A=1"));
  EXPECT_EQ(image->config.folder, "/srv");
  EXPECT_EQ(image->config.user, "7:8");
  EXPECT_EQ(store_.Find(image->id)->names, image->names);
  EXPECT_EQ(*store_.ConfigOf("web"), *api::ParseJson(config));
  EXPECT_EQ(store_.ConfigOf("other").status().message(), "no image \"other\"");
}

TEST_F(ImageStoreTest, ABrokenRecordIsNoImage) {
  ASSERT_EQ(store_.AddImage("web", "{}"), Status::Ok());
  ASSERT_EQ(WriteFile(folder_ / "store/images/ab", "{"), Status::Ok());
  EXPECT_EQ(store_.List().size(), 1U);
  EXPECT_EQ(store_.Find("sha256:ab").status().code(), Code::kDataLoss);
  EXPECT_THAT(store_.AddImage("other", "{").message(), testing::StartsWith("image configuration: "));
  EXPECT_EQ(store_.AddImage("a b", "{}").message(), "invalid reference format");
}

TEST_F(ImageStoreTest, ALayerIsThereOnce) {
  const std::string archive = Layer("text");
  for (const std::string& expected : std::vector<std::string>{"", Digest(archive), ""}) {
    TextSource source(archive);
    EXPECT_EQ(*store_.AddLayer(source, expected), Digest(archive));
  }
  TextSource nothing("");
  EXPECT_EQ(*store_.AddLayer(nothing, Digest(archive)), Digest(archive)) << "one that is here is not looked at";
  const std::filesystem::directory_iterator layers(folder_ / "store/layers");
  EXPECT_EQ(std::distance(begin(layers), end(layers)), 2) << "only the layer and its record remain";
  struct stat found {};
  ASSERT_EQ(stat((folder_ / "store/layers/" + Digest(archive).substr(7)).c_str(), &found), 0);
  EXPECT_EQ(found.st_mode & 0777, 0755U) << "whoever a container runs as";
}

TEST_F(ImageStoreTest, FollowsIndexesToAPoint) {
  EXPECT_THAT(Import(Layout().Archive(100)).status().message(), HasSubstr("indexes nested too deeply"));
  EXPECT_THAT(*Import(Layout().Archive(2)), ElementsAre("web:1"));
}

TEST_F(ImageStoreTest, ANameMovesToTheLatestImage) {
  ASSERT_TRUE(Import(Layout().Archive()).ok());
  Layout newer;
  newer.layer = Layer("newer");
  newer.config = api::ToJson(Obj({{"rootfs", Obj({{"diff_ids", Arr({Digest(newer.layer)})}})}}));
  ASSERT_TRUE(Import(newer.Archive()).ok());
  EXPECT_EQ(*ReadFile(store_.Find("web:1")->layers[0] + "/file"), "newer");
  EXPECT_EQ(store_.List().size(), 2U);  // somebody may run the old one
  ASSERT_TRUE(Import(Layout().Archive()).ok());
  EXPECT_EQ(*ReadFile(store_.Find("web:1")->layers[0] + "/file"), "text");
  size_t names = 0;
  for (const Image& image : store_.List()) names += image.names.size();
  EXPECT_EQ(names, 1U);
}

TEST_F(ImageStoreTest, RemovesLayersThatNobodyNeeds) {
  ASSERT_TRUE(Import(Layout().Archive(), "a").ok());
  ASSERT_TRUE(Import(Layout().Archive(), "b").ok());
  const std::string layer = store_.Find("a")->layers[0];
  EXPECT_TRUE(store_.Remove("a").ok());
  EXPECT_EQ(access(layer.c_str(), F_OK), 0);
  EXPECT_TRUE(store_.Remove("b").ok());
  EXPECT_NE(access(layer.c_str(), F_OK), 0);
  EXPECT_EQ(store_.Find("b").status().code(), Code::kNotFound);
}

TEST_F(ImageStoreTest, AnImageIsFoundByTheDigestThatItsRegistryGaveIt) {
  const std::string digest = Digest("manifest");
  ASSERT_EQ(store_.AddImage("r.example/web:1", "{}"), Status::Ok());
  EXPECT_EQ(store_.AddName("r.example/web:1", "r.example/web@" + digest), Status::Ok());
  EXPECT_EQ(store_.AddName("other", "web").message(), "no image \"other\"");
  EXPECT_THAT(store_.Find("r.example/web:7@" + digest)->digests, ElementsAre("r.example/web@" + digest));
  EXPECT_THAT(store_.Find("r.example/web@" + digest)->names, ElementsAre("r.example/web:1"));
  // The name goes on to another image, the digest stays.
  ASSERT_EQ(store_.AddImage("r.example/web:1", R"({"config":{}})"), Status::Ok());
  EXPECT_TRUE(store_.Find("r.example/web@" + digest)->names.empty());
  EXPECT_EQ(store_.Remove("r.example/web@" + digest), Status::Ok());
  EXPECT_EQ(store_.List().size(), 1U);
}

TEST_F(ImageStoreTest, TheLastTagOfARepositoryTakesItsDigestsAlong) {
  ASSERT_EQ(store_.AddImage("web:1", "{}"), Status::Ok());
  for (const char* name : {"web:2", "other/web:2"}) ASSERT_EQ(store_.AddName("web:1", name), Status::Ok());
  ASSERT_EQ(store_.AddName("web:1", "web@" + Digest("manifest")), Status::Ok());
  EXPECT_EQ(store_.Remove("web:1"), Status::Ok());
  EXPECT_EQ(store_.Find("web:2")->digests.size(), 1U);
  EXPECT_EQ(store_.Remove("web:2"), Status::Ok());
  EXPECT_TRUE(store_.Find("other/web:2")->digests.empty());
  EXPECT_EQ(store_.Remove("other/web:2"), Status::Ok());
  EXPECT_TRUE(store_.List().empty());
}

TEST_F(ImageStoreTest, ALayerGoesWithWhatIsSaidOfIt) {
  TarWriter tar;
  tar.Add(File("tmp/extra"), "text");
  const std::string archive = tar.Finish();
  TextSource source(archive);
  const std::string layer = *store_.AddLayer(source, "");
  const std::string folder = folder_ / "store/layers/" + layer.substr(7);
  EXPECT_THAT(ReadImpliedFolders(folder), ElementsAre("tmp"));
  const Value config = Obj({{"rootfs", Obj({{"diff_ids", Arr({layer})}})}});
  ASSERT_EQ(store_.AddImage("web", api::ToJson(config)), Status::Ok());
  ASSERT_EQ(store_.Remove("web"), Status::Ok());
  EXPECT_TRUE(NamesIn(folder_ / "store/layers").empty());
}

TEST_F(ImageStoreTest, AnIdIsRemovedWithAllItsNames) {
  const auto add = [this](const std::string& name, const std::vector<std::string>& texts) {
    std::vector<Value> digests;
    for (const std::string& text : texts) {
      const std::string archive = Layer(text);
      TextSource source(archive);
      digests.emplace_back(*store_.AddLayer(source, ""));
    }
    const Value config = Obj({{"rootfs", Obj({{"diff_ids", Value::Array(std::move(digests))}})}});
    EXPECT_EQ(store_.AddImage(name, api::ToJson(config)), Status::Ok());
  };
  add("base", {"shared"});
  add("web", {"shared", "own"});
  add("web:2", {"shared", "own"});
  add("old", {"own"});
  EXPECT_EQ(store_.Remove(store_.Find("old")->id.substr(7, 12)), Status::Ok()) << "as lists show it";
  const Image web = *store_.Find("web");
  EXPECT_EQ(web.names.size(), 2U);
  EXPECT_EQ(store_.Remove(web.id), Status::Ok());
  EXPECT_EQ(store_.List().size(), 1U);
  EXPECT_EQ(*ReadFile(web.layers.at(0) + "/file"), "shared") << "another image has it, too";
  EXPECT_FALSE(ReadFile(web.layers.at(1) + "/file").ok());
  EXPECT_EQ(store_.Remove("web").message(), "no image \"web\"");
}

TEST_F(ImageStoreTest, WhatRunsKeepsItsImage) {
  if (geteuid() != 0) GTEST_SKIP() << "mounts need root";
  ASSERT_TRUE(Import(Layout().Archive(), "web").ok());
  const std::string layer = store_.Find("web")->layers.at(0);
  const std::string root = folder_ / "root";
  ASSERT_TRUE(MakeFolders(root).ok() && MakeFolders(folder_ / "below").ok());
  const std::string layers = "lowerdir=" + layer + ":" + folder_ / "below";
  ASSERT_EQ(mount("overlay", root.c_str(), "overlay", MS_RDONLY, layers.c_str()), 0);
  const Status refused = store_.Remove("web");
  EXPECT_EQ(umount(root.c_str()), 0);
  EXPECT_EQ(refused.code(), Code::kFailedPrecondition);
  EXPECT_THAT(refused.message(), testing::StartsWith("image \"web\" is in use by process "));
  EXPECT_EQ(*ReadFile(layer + "/file"), "text");
  EXPECT_EQ(store_.Remove("web"), Status::Ok());
}

// Else a container would see the machine's own files.
TEST_F(ImageStoreTest, ALayerIsNoOtherFolderOfTheMachine) {
  Layout image;
  image.config = R"({"rootfs": {"diff_ids": ["sha256:.."]}})";
  EXPECT_THAT(Import(image.Archive()).status().message(), HasSubstr("layer 1: the content has the digest sha256:"));
  EXPECT_EQ(store_.AddImage("web", image.config).code(), Code::kNotFound);
}

TEST_F(ImageStoreTest, WhatIsBrokenIsNamed) {
  const Layout good;
  std::string swapped = good.Archive();
  swapped.replace(swapped.find("\"Cmd\""), 5, "\"cmd\"");
  EXPECT_THAT(Import(swapped).status().message(), HasSubstr("the content is another"));

  Layout wrong = good;
  wrong.layer = Layer("other than its configuration says");
  EXPECT_THAT(Import(wrong.Archive()).status().message(), HasSubstr("layer 1: the content has the digest sha256:"));

  EXPECT_THAT(Import("no archive").status().message(), HasSubstr("tar: the archive is cut off"));
  TarWriter empty;
  EXPECT_THAT(Import(empty.Finish()).status().message(), HasSubstr("no image archive"));
  EXPECT_TRUE(store_.List().empty());
}

}  // namespace
}  // namespace kp::containers
