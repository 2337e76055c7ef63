#include "reference/containers/kernel/cgroup.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/containers/images/test_folder.h"

namespace kp::containers {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

TEST(Cgroup, VersionOneGroupsGoBelowTheCallersOwn) {
  const auto found = ParseHierarchies(
      "30 25 0:26 / /sys/fs/cgroup/memory rw,relatime shared:9 - cgroup cgroup rw,memory\n"
      "31 25 0:27 / /sys/fs/cgroup/cpu,cpuacct rw shared:10 - cgroup cgroup rw,cpu,cpuacct\n"
      "32 25 0:28 / /sys/fs/cgroup/freezer rw shared:11 - cgroup cgroup rw,freezer\n"
      "33 25 0:29 / /sys/fs/cgroup/unified rw shared:12 - cgroup2 cgroup2 rw\n",
      "4:memory:/user/7\n3:cpu,cpuacct:/\n0::/user/7\n", "hugetlb\n");
  ASSERT_EQ(found.size(), 2U);
  EXPECT_EQ(found[0].folder, "/sys/fs/cgroup/memory/user/7");
  EXPECT_EQ(found[1].folder, "/sys/fs/cgroup/cpu,cpuacct");
  EXPECT_THAT(found[1].controllers, ElementsAre("cpu", "cpuacct"));
}

TEST(Cgroup, AMountOfAPartIsSeenFromThere) {
  const auto found = ParseHierarchies("30 25 0:26 /docker/ab /sys/fs/cgroup/pids rw - cgroup cgroup rw,pids\n",
                                      "4:pids:/docker/ab/inner\n", "");
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].folder, "/sys/fs/cgroup/pids/inner");
}

TEST(Cgroup, VersionTwoGroupsGoBelowTheRoot) {
  const auto found = ParseHierarchies("30 25 0:26 / /sys/fs/cgroup rw - cgroup2 cgroup2 rw\n", "0::/user.slice\n",
                                      "cpuset cpu io memory pids\n");
  ASSERT_EQ(found.size(), 1U);
  EXPECT_TRUE(found[0].unified);
  EXPECT_EQ(found[0].folder, "/sys/fs/cgroup");
  EXPECT_THAT(found[0].controllers, ElementsAre("cpu", "memory", "pids"));
}

TEST(Cgroup, VersionTwoGroupsOfAUserGoBesideHisOwn) {
  const auto found = ParseHierarchies("30 25 0:26 / /sys/fs/cgroup rw - cgroup2 cgroup2 rw\n",
                                      "0::/user.slice/run-7.scope/kubeproof-starter\n", "memory pids\n");
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].folder, "/sys/fs/cgroup/user.slice/run-7.scope");
}

TEST(Cgroup, NoControllersNoHierarchy) {
  EXPECT_THAT(ParseHierarchies("30 25 0:26 / /sys/fs/cgroup rw - cgroup2 cgroup2 rw\nnonsense\n", "", ""), IsEmpty());
  for (const char* line : {"30 25 0:26 / /sys/fs/cgroup/cpu rw - cgroup cgroup\n", "30 - cgroup cgroup rw,cpu\n"}) {
    EXPECT_THAT(ParseHierarchies(line, "4:cpu:/\n", ""), IsEmpty()) << line;
  }
}

// https://github.com/kubernetes/enhancements/tree/master/keps/sig-node/2254-cgroup-v2
TEST(Cgroup, SharesBecomeWeights) {
  EXPECT_EQ(WeightOfShares(2), 1);
  EXPECT_EQ(WeightOfShares(1024), 39);
  EXPECT_EQ(WeightOfShares(262144), 10000);
  EXPECT_EQ(WeightOfShares(1), 1);
  EXPECT_EQ(WeightOfShares(1'000'000), 10000);
}

// A host has one version; the files of both are played by a folder.
class CgroupFiles : public testing::Test {
 protected:
  Cgroup Make(bool unified, std::vector<std::string> controllers) {
    if (unified) CHECK(WriteFile(folder_ / "cgroup.subtree_control", "").ok());
    Cgroup group({{folder_.path(), std::move(controllers), unified}}, "pod");
    EXPECT_EQ(group.Create(), Status::Ok());
    return group;
  }
  void Put(const std::string& file, const std::string& text) {
    ASSERT_TRUE(WriteFile(folder_ / "pod/" + file, text).ok());
  }
  std::string Get(const std::string& file) { return *ReadFile(folder_ / "pod/" + file); }

  const TestFolder folder_;
};

TEST_F(CgroupFiles, LimitsAreWrittenAsEachVersionWantsThem) {
  const CgroupLimits limits{.cpu_shares = 1024, .cpu_quota_micros = 50'000, .memory_bytes = 4096, .processes = 7};
  Cgroup first = Make(false, {"cpu", "memory", "pids"});
  for (const char* file : {"cpu.shares", "cpu.cfs_quota_us", "memory.limit_in_bytes", "pids.max"}) Put(file, "");
  EXPECT_EQ(first.Limit(limits), Status::Ok());
  EXPECT_EQ(Get("cpu.shares"), "1024");
  EXPECT_EQ(Get("cpu.cfs_quota_us"), "50000");
  EXPECT_EQ(Get("memory.limit_in_bytes"), "4096");
  EXPECT_EQ(Get("pids.max"), "7");
  Cgroup second = Make(true, {"cpu", "memory", "pids"});
  for (const char* file : {"cpu.weight", "cpu.max", "memory.max", "pids.max"}) Put(file, "");
  EXPECT_EQ(second.Limit(limits), Status::Ok());
  EXPECT_EQ(Get("cpu.weight"), "39");
  EXPECT_EQ(Get("cpu.max"), "50000 100000");
  EXPECT_EQ(Get("memory.max"), "4096");
  EXPECT_EQ(Get("pids.max"), "7");
}

// Source: kubernetes pkg/kubelet/kuberuntime/kuberuntime_container_linux.go.
TEST_F(CgroupFiles, NoContainerSwapsAndAllOfOneEndsWhenItsMemoryRunsOut) {
  Cgroup first = Make(false, {"memory"});
  for (const char* file : {"memory.limit_in_bytes", "memory.memsw.limit_in_bytes"}) Put(file, "");
  EXPECT_EQ(first.Limit({.memory_bytes = 4096}), Status::Ok());
  EXPECT_EQ(Get("memory.memsw.limit_in_bytes"), "4096");
  Cgroup second = Make(true, {"memory"});
  for (const char* file : {"memory.oom.group", "memory.swap.max"}) Put(file, "");
  EXPECT_EQ(second.LimitTotal({}), Status::Ok());
  EXPECT_EQ(Get("memory.oom.group"), "") << "the containers of a pod do not end together";
  EXPECT_EQ(second.Limit({}), Status::Ok());
  EXPECT_EQ(Get("memory.oom.group"), "1");
  EXPECT_EQ(Get("memory.swap.max"), "0");
}

TEST_F(CgroupFiles, DevicesAreThoseThatAreNamed) {
  Cgroup group = Make(false, {"devices"});
  EXPECT_FALSE(group.LimitDevices({}).ok()) << "a folder that is no group";
  for (const char* file : {"devices.deny", "devices.allow"}) Put(file, "");
  EXPECT_EQ(group.LimitDevices({"b 8:16"}), Status::Ok());
  EXPECT_EQ(Get("devices.deny"), "a");
  EXPECT_THAT(Get("devices.allow"), testing::StartsWith("b 8:16 rwm")) << "the last one is written over the others";
  Cgroup other = Make(false, {"memory"});
  EXPECT_EQ(other.LimitDevices({"b 8:16"}), Status::Ok()) << "there is nothing to tell";
}

TEST_F(CgroupFiles, WhatHasNoLimitIsLeftAlone) {
  Cgroup group = Make(false, {"cpu", "memory", "pids"});
  EXPECT_EQ(group.Limit({}), Status::Ok()) << "no file is looked for";
  Put("cpu.shares", "");
  EXPECT_EQ(group.Limit({.cpu_shares = 1}), Status::Ok());
  EXPECT_EQ(Get("cpu.shares"), "2") << "the least that the kernel knows";
}

TEST_F(CgroupFiles, VersionTwoIsToldWhatToHandOn) {
  (void)Make(true, {"memory"});
  EXPECT_EQ(*ReadFile(folder_ / "cgroup.subtree_control"), "+memory");
  Cgroup inner({{folder_.path(), {"memory"}, true}}, "pod/a");
  EXPECT_EQ(inner.Create().code(), Code::kNotFound) << "the group above has no such file";
  EXPECT_THAT(NamesIn(folder_ / "pod"), IsEmpty());
}

TEST_F(CgroupFiles, AProcessJoinsAllItsGroups) {
  ASSERT_TRUE(MakeFolders(folder_ / "cpu").ok() && MakeFolders(folder_ / "memory").ok());
  Cgroup group({{folder_ / "cpu", {"cpu"}, false}, {folder_ / "memory", {"memory"}, false}}, "pod");
  ASSERT_EQ(group.Create(), Status::Ok());
  EXPECT_EQ(group.Join().code(), Code::kNotFound) << "a folder that is no group";
  for (const char* kind : {"cpu", "memory"}) {
    ASSERT_EQ(WriteFile(folder_ / (kind + std::string("/pod/cgroup.procs")), ""), Status::Ok());
  }
  EXPECT_EQ(group.Join(), Status::Ok());
  EXPECT_EQ(*ReadFile(folder_ / "cpu/pod/cgroup.procs"), "0") << "who writes it";
  EXPECT_EQ(*ReadFile(folder_ / "memory/pod/cgroup.procs"), "0");
}

TEST_F(CgroupFiles, ALimitThatTheKernelDoesNotTakeIsAnError) {
  Cgroup group = Make(false, {"memory"});
  EXPECT_EQ(group.Limit({.cpu_shares = 2}), Status::Ok()) << "of another hierarchy";
  EXPECT_FALSE(group.Limit({.memory_bytes = 1}).ok());
}

TEST_F(CgroupFiles, UsageIsReadFromEachVersion) {
  const Cgroup first = Make(false, {"cpuacct", "memory"});
  Put("cpuacct.usage", "5000\n");
  Put("memory.usage_in_bytes", "4096\n");
  Put("memory.stat", "inactive_file 1\ntotal_inactive_file 96\n");
  Put("memory.oom_control", "oom_kill_disable 7\nunder_oom 0\noom_kill 2\n");
  EXPECT_EQ(first.Usage().cpu_nanos, 5000U);
  EXPECT_EQ(first.Usage().memory_bytes, 4000U);
  EXPECT_EQ(first.OomKills(), 2);
  const Cgroup second = Make(true, {"cpu", "memory"});
  Put("cpu.stat", "usage_usec 7\nuser_usec 3\n");
  Put("memory.current", "8192\n");
  Put("memory.stat", "inactive_file 192\n");
  Put("memory.events", "oom 1\noom_kill 3\n");
  EXPECT_EQ(second.Usage().cpu_nanos, 7000U);
  EXPECT_EQ(second.Usage().memory_bytes, 8000U);
  EXPECT_EQ(second.OomKills(), 3);
  Put("memory.stat", "inactive_file 10000\n");
  EXPECT_EQ(second.Usage().memory_bytes, 0U) << "the two are not counted at the same time";
  const Cgroup neither = Make(false, {"pids"});
  EXPECT_EQ(neither.OomKills(), 0);
  EXPECT_EQ(neither.Usage().cpu_nanos + neither.Usage().memory_bytes, 0U);
}

TEST_F(CgroupFiles, AGroupGoesWhenNobodyIsInIt) {
  Cgroup group = Make(false, {"memory"});
  Cgroup inner({{folder_.path(), {"memory"}, false}}, "pod/a/b");
  EXPECT_EQ(inner.Create(), Status::Ok());
  EXPECT_THAT(group.Children(), ElementsAre("a"));
  Put("a/b/cgroup.procs", "12\n3\n");
  EXPECT_THAT(inner.Processes(), ElementsAre(3, 12));
  EXPECT_EQ(inner.RemoveUpwards().code(), Code::kFailedPrecondition);
  EXPECT_THAT(group.Children(), ElementsAre("a"));
  ASSERT_TRUE(RemoveTree(folder_ / "pod/a/b").ok());
  EXPECT_EQ(inner.RemoveUpwards(), Status::Ok()) << "it has gone already";
  EXPECT_TRUE(NamesIn(folder_.path()).empty()) << "and with it those above";
}

}  // namespace
}  // namespace kp::containers
