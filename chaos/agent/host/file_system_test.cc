#include "chaos/agent/host/file_system.h"

#include <gtest/gtest.h>
#include <linux/magic.h>
#include <unistd.h>

#include "chaos/agent/host/shared_resources.h"

namespace kp::chaos {
namespace {

constexpr FileSystem kNodeDisk{.device = 1, .type = XFS_SUPER_MAGIC, .blocks = 1000};
constexpr FileSystem kContainerRoot{.device = 2, .type = OVERLAYFS_SUPER_MAGIC, .blocks = 1000};

TEST(FileSystem, IsSharedOnOneDeviceWhateverSizeAQuotaReports) {
  EXPECT_TRUE(MayShareSpace({.device = 1, .type = XFS_SUPER_MAGIC, .blocks = 10}, kNodeDisk));
}

TEST(FileSystem, IsSharedWithAnOverlayAboveIt) {
  EXPECT_TRUE(MayShareSpace(kNodeDisk, kContainerRoot));
  EXPECT_TRUE(MayShareSpace({.device = 3, .type = OVERLAYFS_SUPER_MAGIC, .blocks = 10}, kNodeDisk));
}

TEST(FileSystem, IsSharedWithAnotherDeviceOfATypeThatMayHavePools) {
  EXPECT_TRUE(MayShareSpace({.device = 3, .type = BTRFS_SUPER_MAGIC, .blocks = 10},
                            {.device = 4, .type = BTRFS_SUPER_MAGIC, .blocks = 1000}));
}

TEST(FileSystem, IsNotSharedWithAnotherDisk) {
  for (const int64_t type : {XFS_SUPER_MAGIC, TMPFS_MAGIC, NFS_SUPER_MAGIC}) {
    EXPECT_FALSE(MayShareSpace({.device = 3, .type = type, .blocks = 10}, kNodeDisk));
    EXPECT_FALSE(MayShareSpace({.device = 3, .type = type, .blocks = 10}, kContainerRoot));
  }
}

// These calls only measure.
TEST(FileSystem, ThatCannotBeIdentifiedIsNeitherFilledNorLoaded) {
  const containers::Fd closed;
  EXPECT_FALSE(CheckMayFillDisk({.folder = "/a", .size = 1, .spares_node = true}, {}, getpid(), closed).ok());
  EXPECT_FALSE(CheckMayLoadDisk({.folder = "/a"}, {.namespaces = {"shop"}}, getpid(), closed).ok());
}

}  // namespace
}  // namespace kp::chaos
