#include "bindings/cli/stock/node_cgroups.h"

#include <gtest/gtest.h>

namespace kp::cli {
namespace {

TEST(NodeCgroups, AreBelowTheCallersOwnInEachHierarchyOfVersion1) {
  const std::vector<NodeCgroup> cgroups = PlanNodeCgroups(
      "30 25 0:26 / /sys/fs/cgroup ro,nosuid shared:9 - tmpfs tmpfs ro,mode=755\n"
      "31 30 0:27 / /sys/fs/cgroup/unified rw shared:10 - cgroup2 cgroup2 rw\n"
      "32 30 0:28 / /sys/fs/cgroup/systemd rw shared:11 - cgroup cgroup rw,xattr,name=systemd\n"
      "33 30 0:29 /box /sys/fs/cgroup/cpu,cpuacct rw - cgroup cgroup rw,cpu,cpuacct\n"
      "34 30 0:30 / /sys/fs/cgroup/cpuset rw - cgroup cgroup rw,cpuset\n",
      "3:cpuset:/\n2:cpu,cpuacct:/box/job\n1:name=systemd:/user.slice\n0::/user.slice\n", "n");
  ASSERT_EQ(cgroups.size(), 3U);
  EXPECT_EQ(cgroups[0].directory, "/sys/fs/cgroup/systemd/user.slice/n");
  EXPECT_EQ(cgroups[0].controllers, "none,name=systemd");
  EXPECT_EQ(cgroups[1].directory, "/sys/fs/cgroup/cpu,cpuacct/job/n");
  EXPECT_EQ(cgroups[1].mount_name, "cpu,cpuacct");
  EXPECT_EQ(cgroups[2].directory, "/sys/fs/cgroup/cpuset/n");
}

TEST(NodeCgroups, IsOneBelowTheRootWithVersion2) {
  const std::vector<NodeCgroup> cgroups =
      PlanNodeCgroups("30 25 0:26 / /sys/fs/cgroup rw shared:9 - cgroup2 cgroup2 rw,nsdelegate\n", "0::/a/b\n", "n");
  ASSERT_EQ(cgroups.size(), 1U);
  EXPECT_EQ(cgroups[0].directory, "/sys/fs/cgroup/n");
  EXPECT_EQ(cgroups[0].mount_name, "");
}

}  // namespace
}  // namespace kp::cli
