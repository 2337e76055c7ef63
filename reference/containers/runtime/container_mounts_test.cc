#include "reference/containers/runtime/container_mounts.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/containers/images/test_folder.h"
#include "reference/containers/kernel/files.h"

namespace kp::containers {
namespace {

using testing::ElementsAre;

std::vector<std::string> TargetsOf(const std::vector<MountSpec>& mounts) {
  std::vector<std::string> targets;
  for (const MountSpec& mount : mounts) targets.push_back(mount.target);
  return targets;
}

TEST(ContainerMounts, FoldersComeBeforeWhatLiesInThem) {
  const TestFolder folder;
  ContainerSpec container;
  container.mounts = {{"/a", "", "/data/deep/er"}, {"/b", "", "/data/"}, {"/c", "", "/data/deep"}};
  EXPECT_THAT(TargetsOf(AllMounts({}, folder / "pod", container)), ElementsAre("/data", "/data/deep", "/data/deep/er"));
}

TEST(ContainerMounts, AContainersOwnMountReplacesTheUsualOne) {
  const TestFolder folder;
  ASSERT_TRUE(WriteFile(folder / "hostname", "p", 0644).ok());
  ContainerSpec container;
  const auto usual = AllMounts({}, folder / "", container);
  ASSERT_THAT(TargetsOf(usual), ElementsAre("/etc/hostname"));
  container.mounts = {{"/own", "", "/etc//hostname"}};
  const auto own = AllMounts({}, folder / "", container);
  ASSERT_THAT(TargetsOf(own), ElementsAre("/etc/hostname"));
  EXPECT_EQ(own[0].source, "/own");
}

}  // namespace
}  // namespace kp::containers
