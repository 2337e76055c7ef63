#include "reference/containers/runtime/image_garbage.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/mount.h>
#include <unistd.h>

#include <algorithm>
#include <map>

#include "reference/containers/images/image_store.h"
#include "reference/containers/images/test_folder.h"
#include "reference/runtime/sim/world.h"

namespace kp::containers {
namespace {

using testing::ElementsAre;

class ImageGarbageTest : public testing::Test {
 protected:
  // Each image takes a tenth of the disk.
  ImageGarbageTest() {
    for (const char* name : {"a", "b", "c"}) {
      const std::string config = std::string(R"({"author":")") + name + R"("})";
      EXPECT_TRUE(store_.AddImage(name, config).ok());
    }
  }
  std::vector<std::string> Names() {
    std::vector<std::string> names;
    for (const Image& image : store_.List()) names.push_back(image.names.at(0).substr(18, 1));
    std::ranges::sort(names);
    return names;
  }

  runtime::sim::World world_{{}};
  runtime::Env& env_ = world_.Spawn("kubelet", "10.0.0.1");
  TestFolder folder_;
  ImageStore store_{folder_.path()};
  int other_ = 0;  // percent that is used by other things
  StoredImages images_{env_, folder_.path(), [this] { return other_ + 10 * static_cast<int>(Names().size()); }};
  ImageGarbage garbage_{env_, images_, {}};
};

TEST_F(ImageGarbageTest, NothingGoesWhileThereIsRoom) {
  other_ = 50;
  world_.RunFor(1h);
  EXPECT_THAT(Names(), ElementsAre("a", "b", "c"));
}

TEST_F(ImageGarbageTest, WhatWasUsedLongestAgoGoesFirstAndNoMoreThanNeeded) {
  world_.RunFor(6min);  // it has seen them
  garbage_.OnUsed(store_.Find("b")->id);
  world_.RunFor(1min);
  garbage_.OnUsed(store_.Find("a")->id);
  other_ = 60;
  world_.RunFor(20min);
  EXPECT_THAT(Names(), ElementsAre("a", "b"));
}

TEST_F(ImageGarbageTest, AFreshImageStays) {
  other_ = 90;
  garbage_.Collect();
  EXPECT_THAT(Names(), ElementsAre("a", "b", "c"));
  world_.RunFor(10min);
  EXPECT_THAT(Names(), ElementsAre());
}

TEST_F(ImageGarbageTest, AllButTheFreshOnesCanGoBeforeTheDiskIsFull) {
  world_.RunFor(8min);  // it has seen them long enough ago
  garbage_.OnUsed(store_.Find("b")->id);
  bool done = false;
  garbage_.RemoveUnused([&done] { done = true; });
  world_.RunFor(1s);
  EXPECT_TRUE(done);
  EXPECT_THAT(Names(), ElementsAre("b"));
}

// Each image takes this much of the disk.
constexpr int kSize = 5;

struct ListedImages : RemovableImages {
  explicit ListedImages(runtime::Env& env) : env_(env) {}
  void List(Completion<std::vector<Entry>> done) override {
    ++lists;
    env_.After(1s, [done = std::move(done), now = images] { done(now); });
  }
  void Remove(const std::string& id, Completion<Status> done) override {
    const auto image = std::ranges::find(images, id, &Entry::id);
    Status refused = refusals[id];
    if (refused.ok()) images.erase(image);
    env_.Post([done = std::move(done), refused] { done(refused); });
  }
  int UsedPercent() override { return other + kSize * static_cast<int>(images.size()); }
  std::string Ids() const {
    std::string ids;
    for (const Entry& image : images) ids += image.id;
    return ids;
  }

  runtime::Env& env_;
  std::vector<Entry> images = {{"a", "image a"}, {"b", "image b"}, {"c", "image c"}, {"d", "image d"}};
  std::map<std::string, Status> refusals;
  int other = 0;
  int lists = 0;
};

class ImageRoom : public testing::Test {
 protected:
  void Collect() {
    garbage_.Collect();
    world_.RunFor(3s);
  }
  size_t Logged(const std::string& words) const {
    return static_cast<size_t>(std::ranges::count_if(
        world_.log_lines(), [&](const std::string& line) { return line.find(words) != std::string::npos; }));
  }

  runtime::sim::World world_{{}};
  runtime::Env& env_ = world_.Spawn("kubelet", "10.0.0.1");
  ListedImages images_{env_};
  ImageGarbage garbage_{env_, images_, {.minimum_age = 0s}};
};

TEST_F(ImageRoom, IsMadeFromOneMarkDownToTheOther) {
  images_.other = 64;
  Collect();
  EXPECT_EQ(images_.Ids(), "abcd") << "84 percent";
  images_.other = 65;
  Collect();
  EXPECT_EQ(images_.Ids().size(), 3U) << "from 85 to 80";
  EXPECT_EQ(Logged("the disk is filling up: removed image image "), 1U);
}

TEST_F(ImageRoom, IsNotMadeOfWhatIsUsed) {
  images_.images[1].used = images_.images[3].used = true;
  images_.other = 90;
  Collect();
  EXPECT_EQ(images_.Ids(), "bd");
  EXPECT_EQ(Logged("100 % of the disk is used, and no image is left that could go"), 1U);
  images_.other = 77;
  images_.images[0].used = false;
  Collect();
  EXPECT_EQ(images_.Ids(), "d");
  EXPECT_EQ(Logged("no image is left"), 1U) << "82 percent are no reason to complain";
}

TEST_F(ImageRoom, AnImageThatCannotGoIsPassedOver) {
  images_.other = 80;
  images_.refusals = {{"a", {Code::kFailedPrecondition, "a container runs"}},
                      {"b", {Code::kUnavailable, "the disk is lost"}}};
  Collect();
  EXPECT_EQ(images_.Ids(), "ab");
  EXPECT_EQ(Logged("a container runs"), 0U) << "which is as it should be";
  EXPECT_EQ(Logged("the disk is lost"), 1U);
  images_.refusals.clear();
  Collect();
  EXPECT_EQ(images_.Ids(), "") << "it is tried again";
}

TEST_F(ImageRoom, OneCollectionRunsAtATime) {
  garbage_.Collect();
  garbage_.Collect();
  EXPECT_EQ(images_.lists, 1);
  world_.RunFor(2s);
  garbage_.Collect();
  EXPECT_EQ(images_.lists, 2);
  world_.RunFor(5min);
  EXPECT_EQ(images_.lists, 3) << "and by itself each five minutes";
}

TEST(UsedPercent, IsOfTheFoldersDisk) {
  EXPECT_EQ(UsedPercent("/none"), 0);
  EXPECT_EQ(UsedPercent("/proc"), 0) << "which has no size";
  if (geteuid() != 0) GTEST_SKIP() << "mounts need root";
  const TestFolder folder;
  ASSERT_EQ(mount("tmpfs", folder.path().c_str(), "tmpfs", 0, "size=1m"), 0);
  EXPECT_EQ(UsedPercent(folder.path()), 0);
  EXPECT_EQ(WriteFile(folder / "file", std::string(1 << 18, 'x')), Status::Ok());
  EXPECT_EQ(UsedPercent(folder.path()), 25);
  EXPECT_EQ(umount(folder.path().c_str()), 0);
}

}  // namespace
}  // namespace kp::containers
