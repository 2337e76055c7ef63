#include "reference/containers/orphan_cleanup.h"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <signal.h>
#include <sys/mount.h>
#include <sys/wait.h>
#include <unistd.h>

#include "reference/containers/images/test_folder.h"
#include "reference/containers/kernel/pod_fields.h"
#include "reference/containers/runtime/spawn.h"

namespace kp::containers {
namespace {

class OrphanCleanupTest : public testing::Test {
 protected:
  OrphanCleanupTest() {
    int ends[2];
    CHECK(pipe2(ends, O_CLOEXEC) == 0);
    reader_.Reset(ends[0]);
    writer_.Reset(ends[1]);
    EXPECT_EQ(MakeFolders(pod_), Status::Ok());
  }

  // A process that waits for the end of this one, with the word in its command line.
  int Start(const std::string& word) const {
    const Result<int> pid = Spawn("/bin/sh", {"sh", "-c", "read x", word}, {reader_.get(), kNullFile, kNullFile});
    EXPECT_EQ(pid.status(), Status::Ok());
    if (!pid.ok()) return 0;
    // For a moment after its start, the kernel shows this process's command line, and then an empty one.
    const std::string words = "/proc/" + std::to_string(*pid) + "/cmdline";
    // tidy: allow sleep, because no Env is told of it
    for (int tries = 0; tries < 10'000 && !ReadFile(words)->ends_with(word + '\0'); ++tries) usleep(1000);
    return *pid;
  }
  void NoteSupervisor(int pid) { EXPECT_EQ(WriteFile(pod_ + "/pid", std::to_string(pid)), Status::Ok()); }
  // The signal that ended it.
  static int EndOf(int pid) {
    int status = 0;
    EXPECT_EQ(waitpid(pid, &status, 0), pid);
    return WIFSIGNALED(status) ? WTERMSIG(status) : 0;
  }
  static bool Runs(int pid) { return waitpid(pid, nullptr, WNOHANG) == 0; }

  Fd reader_;
  Fd writer_;
  const TestFolder folder_;
  const std::string pod_ = folder_ / "cluster/node-1/pods/0123456789ab";
};

TEST_F(OrphanCleanupTest, ASupervisorIsKilledFirst) {
  const int supervisor = Start(pod_);
  NoteSupervisor(supervisor);
  EXPECT_FALSE(CleanUpPod(pod_));
  EXPECT_EQ(EndOf(supervisor), SIGKILL);
  EXPECT_TRUE(CleanUpPod(pod_));
  EXPECT_TRUE(FoldersIn(folder_ / "cluster/node-1/pods").empty());
}

TEST_F(OrphanCleanupTest, AnotherProgramMayHaveItsNumberByNow) {
  const int other = Start("another");
  NoteSupervisor(other);
  EXPECT_TRUE(CleanUpPod(pod_));
  EXPECT_TRUE(Runs(other));
  kill(other, SIGKILL);
  EXPECT_EQ(EndOf(other), SIGKILL);
}

// The files of its control groups are played by a folder.
TEST_F(OrphanCleanupTest, ProcessesOfItsGroupsAreKilledToo) {
  const int program = Start("program");
  PodSpec pod;
  pod.group = "pods/pod-1";
  pod.hierarchies = {{folder_ / "groups", {"memory"}, false}};
  ASSERT_EQ(WriteFile(pod_ + "/pod", ToRecord(pod)), Status::Ok());
  const std::string group = folder_ / "groups/pods/pod-1/container";
  ASSERT_EQ(MakeFolders(group), Status::Ok());
  ASSERT_EQ(WriteFile(group + "/cgroup.procs", std::to_string(program)), Status::Ok());
  EXPECT_FALSE(CleanUpPod(pod_));
  EXPECT_EQ(EndOf(program), SIGKILL);
  EXPECT_TRUE(ReadFile(pod_ + "/pod").ok()) << "which says what is to be cleared";
  ASSERT_EQ(RemoveTree(group + "/cgroup.procs"), Status::Ok());
  EXPECT_TRUE(CleanUpPod(pod_));
  EXPECT_TRUE(FoldersIn(folder_ / "groups").empty());
}

// The control groups themselves hold the kubelet and everybody else.
TEST_F(OrphanCleanupTest, APodWithoutAGroupHasNoProcessesInGroups) {
  const int other = Start("another");
  PodSpec pod;
  pod.hierarchies = {{folder_ / "groups", {"memory"}, false}};
  ASSERT_EQ(WriteFile(pod_ + "/pod", ToRecord(pod)), Status::Ok());
  ASSERT_EQ(MakeFolders(folder_ / "groups"), Status::Ok());
  ASSERT_EQ(WriteFile(folder_ / "groups/cgroup.procs", std::to_string(other)), Status::Ok());
  EXPECT_TRUE(CleanUpPod(pod_));
  EXPECT_TRUE(Runs(other));
  kill(other, SIGKILL);
  EXPECT_EQ(EndOf(other), SIGKILL);
}

TEST_F(OrphanCleanupTest, AClusterIsClearWhenAllItsPodsAre) {
  const std::string last = folder_ / "cluster/node-2/pods/ba9876543210";
  ASSERT_EQ(MakeFolders(last), Status::Ok());
  const int supervisor = Start(pod_);
  NoteSupervisor(supervisor);
  EXPECT_FALSE(CleanUpCluster(folder_ / "cluster"));
  EXPECT_TRUE(FoldersIn(folder_ / "cluster/node-2/pods").empty());
  EXPECT_EQ(EndOf(supervisor), SIGKILL);
  EXPECT_TRUE(CleanUpCluster(folder_ / "cluster"));
  EXPECT_TRUE(FoldersIn(folder_ / "cluster/node-1/pods").empty());
}

TEST_F(OrphanCleanupTest, CsiVolumesAreUnmountedAndKeepTheirData) {
  if (geteuid() != 0) GTEST_SKIP() << "mounts need root";
  const std::string volume = folder_ / "volume";
  const std::string plugin = folder_ / "cluster/node-1/plugins/kubernetes.io/csi";
  const std::string published = pod_ + "/volumes/kubernetes.io~csi/v/mount";
  const std::string staged = plugin + "/driver/1/globalmount";
  const std::string devices = plugin + "/volumeDevices/publish/v";
  for (const std::string& path : {volume, published, staged, devices}) ASSERT_EQ(MakeFolders(path), Status::Ok());
  for (const std::string& path : {volume + "/file", devices + "/uid"}) ASSERT_EQ(WriteFile(path, ""), Status::Ok());
  const std::pair<std::string, std::string> mounts[] = {
      {volume, published}, {volume, staged}, {volume + "/file", devices + "/uid"}};
  for (const auto& [from, to] : mounts) EXPECT_EQ(mount(from.c_str(), to.c_str(), nullptr, MS_BIND, nullptr), 0);
  EXPECT_TRUE(CleanUpCluster(folder_ / "cluster"));
  for (const auto& [from, to] : mounts) EXPECT_NE(umount(to.c_str()), 0) << to << " was still mounted";
  EXPECT_TRUE(ReadFile(volume + "/file").ok());
}

TEST_F(OrphanCleanupTest, OtherDirectoriesInTheDataDirectoryStay) {
  for (const std::string name : {"manifests", "node-pools", "node-12", "control-plane"}) {
    const std::string pods = folder_ / ("cluster/" + name + "/pods");
    for (const char* pod : {"/0123456789ab", "/web"}) ASSERT_EQ(MakeFolders(pods + pod), Status::Ok());
    EXPECT_TRUE(CleanUpCluster(folder_ / "cluster"));
    EXPECT_EQ(FoldersIn(pods).size(), name == "node-12" || name == "control-plane" ? 1U : 2U) << name;
    EXPECT_EQ(FoldersIn(pods).back(), "web");
  }
}

}  // namespace
}  // namespace kp::containers
