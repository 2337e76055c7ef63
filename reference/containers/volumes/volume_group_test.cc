#include <gtest/gtest.h>
#include <sys/fsuid.h>
#include <sys/stat.h>
#include <unistd.h>

#include "reference/containers/images/test_folder.h"
#include "reference/containers/kernel/files.h"
#include "reference/containers/volumes/volume_folders.h"
#include "reference/containers/volumes/volume_writer.h"

namespace kp::containers {
namespace {

constexpr int64_t kGroup = 2000;

// Mode and group, as `stat -Lc '%a %g'` shows them.
std::string Shown(const std::string& path) {
  struct stat found {};
  if (stat(path.c_str(), &found) != 0) return "missing";
  char text[32];
  snprintf(text, sizeof text, "%o %u", found.st_mode & 07777, found.st_gid);
  return text;
}

class VolumeGroup : public ::testing::Test {
 protected:
  void SetUp() override {
    if (geteuid() != 0) GTEST_SKIP() << "only root gives files away";
  }
  TestFolder folder_;
};

TEST_F(VolumeGroup, HasWhatIsInTheVolumeAndWhatComesLater) {
  const VolumeFolders volumes(folder_.path());
  const std::string path = folder_.path() + "/data";
  ASSERT_TRUE(MakeFolders(path + "/old").ok());
  ASSERT_TRUE(WriteFile(path + "/old/file", "x").ok());
  ASSERT_TRUE(volumes.SetUp(path, {.group = kGroup}).ok());
  EXPECT_EQ(Shown(path), "2775 2000");
  EXPECT_EQ(Shown(path + "/old"), "2775 2000");
  EXPECT_EQ(Shown(path + "/old/file"), "664 2000");
  ASSERT_TRUE(WriteFile(path + "/new", "x").ok());
  EXPECT_EQ(Shown(path + "/new"), "644 2000");
}

TEST_F(VolumeGroup, HasNothingThatALinkLeadsTo) {
  const VolumeFolders volumes(folder_.path());
  const std::string path = folder_.path() + "/data";
  ASSERT_TRUE(MakeFolders(path).ok());
  ASSERT_TRUE(MakeFolders(folder_.path() + "/other").ok());
  ASSERT_TRUE(WriteFile(folder_.path() + "/other/file", "x", 0600).ok());
  ASSERT_EQ(symlink("../other", (path + "/folder").c_str()), 0);
  ASSERT_EQ(symlink("../other/file", (path + "/file").c_str()), 0);
  ASSERT_TRUE(volumes.SetUp(path, {.group = kGroup}).ok());
  EXPECT_EQ(Shown(path), "2775 2000");
  EXPECT_EQ(Shown(folder_.path() + "/other"), "755 0");
  EXPECT_EQ(Shown(folder_.path() + "/other/file"), "600 0");
}

TEST_F(VolumeGroup, LeavesWhatCannotBeGivenAsItIs) {
  const VolumeFolders volumes(folder_.path());
  const std::string path = folder_.path() + "/data";
  ASSERT_TRUE(MakeFolders(path).ok());
  ASSERT_EQ(chmod(folder_.path().c_str(), 0755), 0);
  // Nobody but root and the owner gives a file away.
  setfsuid(65534);
  const Status made = volumes.SetUp(path, {.group = kGroup});
  setfsuid(0);
  EXPECT_EQ(made, Status::Ok());
  EXPECT_EQ(Shown(path), "755 0");
}

TEST_F(VolumeGroup, ReadsFilesOfSecrets) {
  ASSERT_TRUE(WriteVolume(folder_.path(), {{"id", {.content = "abc", .mode = 0440, .group = kGroup}}}).ok());
  EXPECT_EQ(Shown(folder_.path() + "/id"), "440 2000");
  ASSERT_EQ(chown(folder_.path().c_str(), 0, kGroup), 0);
  ASSERT_EQ(chmod(folder_.path().c_str(), 02775), 0);
  ASSERT_TRUE(WriteVolume(folder_.path(), {{"id", {"other"}}}).ok());
  EXPECT_EQ(Shown(folder_.path() + "/id"), "644 2000") << "without one of its own it has the folder's";
}

}  // namespace
}  // namespace kp::containers
