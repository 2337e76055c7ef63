// Containers of images with unusual layers.
#include <gtest/gtest.h>

#include "reference/containers/runtime/test_pods.h"

namespace kp::containers {
namespace {

using api::Obj;
using api::Value;

class ImageLayersTest : public ProcessRuntimeTest {
 protected:
  struct File {
    std::string name;
    TarEntry::Type type = TarEntry::Type::kFile;
    unsigned mode = 0644;
    uint32_t owner = 0;
  };

  std::string AddLayer(const std::vector<File>& files) {
    TarWriter tar;
    for (const File& file : files) {
      TarEntry entry;
      entry.name = file.name;
      entry.type = file.type;
      entry.mode = file.mode;
      entry.uid = entry.gid = file.owner;
      tar.Add(entry, file.type == TarEntry::Type::kFile ? file.name + "\n" : "");
    }
    const std::string archive = tar.Finish();
    TextSource source(archive);
    return *store_.AddLayer(source, "");
  }
  // An image of the shell's layer and these, and what a command says in it.
  std::string OutputIn(const std::vector<std::string>& layers, const std::string& line) {
    std::vector<Value> all;
    const Value shell = *store_.ConfigOf("shell");
    for (const Value& layer : shell["rootfs"]["diff_ids"].items()) all.push_back(layer);
    all.insert(all.end(), layers.begin(), layers.end());
    const Value config = Obj({{"rootfs", Obj({{"diff_ids", Value::Array(std::move(all))}})}});
    EXPECT_EQ(store_.AddImage("layered", api::ToJson(config)), Status::Ok());
    kubelet::ContainerConfig container = Shell(line);
    container.image = "layered";
    return OutputOf(container);
  }

  ImageStore store_{folder_ / "images"};
};

TEST_F(ImageLayersTest, ThereMayBeHundredsOfThem) {
  std::vector<std::string> layers;
  for (int i = 0; i < 200; ++i) layers.push_back(AddLayer({{"file-" + std::to_string(i)}}));
  EXPECT_EQ(OutputIn(layers, "cat /file-0 /file-199"), "stdout F file-0\nstdout F file-199\n");
  EXPECT_EQ(store_.Remove("layered"), Status::Ok()) << "its container has ended";
}

// Each build step that changes nothing leaves the same empty layer.
TEST_F(ImageLayersTest, OneMayComeTwice) {
  if (geteuid() != 0) GTEST_SKIP() << "whiteouts are devices: only root makes them";
  const std::string first = AddLayer({{"a"}});
  const std::string second = AddLayer({{".wh.a"}, {"b"}});
  EXPECT_EQ(OutputIn({first, second, first, second, first}, "cat /a /b"), "stdout F a\nstdout F b\n");
}

TEST_F(ImageLayersTest, AFolderThatALayerOnlyImpliesStaysAsItWas) {
  if (geteuid() != 0) GTEST_SKIP() << "only root gives folders away";
  constexpr auto kFolder = TarEntry::Type::kFolder;
  const std::string base = AddLayer({{"tmp", kFolder, 01777}, {"srv", kFolder, 0750, 1000}, {"opt", kFolder, 0700}});
  const std::string extra = AddLayer({{"tmp/extra"}, {"srv/a/extra"}, {"opt/extra"}, {"new/extra"}});
  const std::string more = AddLayer({{"tmp/more"}, {"opt", kFolder, 0711}});
  EXPECT_EQ(OutputIn({base, extra, more}, "busybox stat -c '%a %u' /tmp /srv /srv/a /opt /new"),
            "stdout F 1777 0\nstdout F 750 1000\nstdout F 755 0\nstdout F 711 0\nstdout F 755 0\n");
}

}  // namespace
}  // namespace kp::containers
