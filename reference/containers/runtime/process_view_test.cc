// What the programs of a container see, and how they are stopped.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sched.h>
#include <sys/mount.h>

#include <thread>  // tidy: allow thread, because a test needs a mount namespace that ends with it

#include "reference/containers/runtime/test_pods.h"

namespace kp::containers {
namespace {

using kubelet::ContainerConfig;
using kubelet::VolumePlace;
using testing::HasSubstr;
using testing::StartsWith;

class ProcessView : public ProcessRuntimeTest {
 protected:
  // The shell, as an image that says this of itself.
  ContainerConfig Of(const api::Value& about, const std::string& line) {
    ImageStore store(folder_ / "images");
    const api::Value config = store.ConfigOf("shell")->With("config", about);
    EXPECT_EQ(store.AddImage("other", api::ToJson(config)), Status::Ok());
    ContainerConfig container = Shell(line);
    container.image = "other";
    return container;
  }
};

TEST_F(ProcessView, LimitsCanBeReadWhereProgramsLookForThem) {
  ContainerConfig config = Shell(
      "cat /sys/fs/cgroup/memory/memory.limit_in_bytes /sys/fs/cgroup/memory.max 2> /dev/null; "
      "echo x > /sys/fs/cgroup/x");
  config.resources.memory_bytes = 64 << 20;
  EXPECT_THAT(OutputOf(config), testing::AllOf(StartsWith("stdout F 67108864\n"), HasSubstr("Read-only file system")));
}

TEST_F(ProcessView, VolumesOfAnImageCanBeWrittenUnderAReadOnlyRoot) {
  const api::Value volumes = api::Obj({{"/bin", api::Value::EmptyObject()}, {"/data", api::Value::EmptyObject()}});
  ContainerConfig config = Of(api::Obj({{"Volumes", volumes}}),
                              "echo x > /data/x; echo y > /bin/y; cat /data/x /bin/y; "
                              "echo z > /z");
  config.security.read_only_root = true;
  EXPECT_THAT(OutputOf(config),
              testing::MatchesRegex(
                  "stdout F x\nstdout F y\nstderr F sh: (line 0: )?can't create /z: Read-only file system\n"));
}

TEST_F(ProcessView, AnImageSaysAtWhichSignalItStops) {
  const std::string line = "trap 'exit 3' QUIT; trap 'exit 4' TERM; echo ready; while true; do sleep 0.01; done";
  const ContainerConfig config = Of(api::Obj({{"StopSignal", "SIGQUIT"}}), line);
  const auto id = Start(config);
  ASSERT_TRUE(id.ok()) << id.status().message();
  const std::string log = *runtime_->logs().LogPath("uid-1", config.name, config.attempt);
  for (const Time end = env_.Now() + kPatience; ReadFile(log)->empty() && env_.Now() < end;) env_.RunFor(1ms);
  runtime_->containers().StopContainer(*id, 10s);
  EXPECT_EQ(AwaitExit(*id).exit_code, 3);
}

TEST_F(ProcessView, PartsOfAVolumeAreAsOpenAsTheVolume) {
  ASSERT_EQ(runtime_->volumes().SetUpVolume("uid-1", "v", {}), Status::Ok());
  ContainerConfig config = Shell("echo x > /part/x && busybox stat -c %a /part");
  config.mounts = {{.volume = "v", .place = {}, .container_path = "/part", .sub_path = "a/b"}};
  config.security.user = 1000;
  EXPECT_EQ(OutputOf(config), "stdout F 777\n");
}

TEST_F(ProcessView, FoldersAreMountedBeforeWhatLiesInThem) {
  for (const char* name : {"outer", "inner"})
    ASSERT_EQ(runtime_->volumes().SetUpVolume("uid-1", name, {}), Status::Ok());
  ASSERT_EQ(runtime_->volumes().WriteVolume("uid-1", "inner", {{"file", {.content = "here\n"}}}), Status::Ok());
  ContainerConfig config = Shell("cat /a/b/file; hostname > /etc/hostname; cat /etc/hostname");
  config.mounts = {{.volume = "inner", .place = {}, .container_path = "/a/b/", .sub_path = ""},
                   {.volume = "outer", .place = {}, .container_path = "/a", .sub_path = ""}};
  EXPECT_EQ(OutputOf(config), "stdout F here\nstdout F web\n");
}

TEST_F(ProcessView, AMountBelowAVolumeIsReadOnlyOnlyIfTheModeIsRecursive) {
  if (!runtime_->containers().HasRecursiveReadOnly("")) GTEST_SKIP() << "not run: needs namespaces and Linux 5.12";
  const std::string below = folder_ / "host/below";
  ASSERT_EQ(MakeFolders(below), Status::Ok());
  // The mount namespace belongs to this thread, and the pod that it starts gets a copy.
  std::thread([&] {  // tidy: allow thread, because the other tests must keep their namespace
    ASSERT_EQ(unshare(CLONE_NEWNS), 0);
    ASSERT_EQ(mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr), 0);
    ASSERT_EQ(mount("tmpfs", below.c_str(), "tmpfs", 0, nullptr), 0);
    ContainerConfig config =
        Shell("for d in /plain /plain/below /all /all/below; do (echo $d >> $d/f) 2> /dev/null && echo $d; done");
    kubelet::Mount volume{"v", {VolumePlace::Kind::kHost, folder_ / "host", ""}, "/plain", "", true};
    config.mounts.push_back(volume);
    volume.container_path = "/all";
    volume.recursive_read_only = true;
    config.mounts.push_back(volume);
    EXPECT_EQ(OutputOf(config), "stdout F /plain/below\n");
    EXPECT_EQ(WriteFile(below + "/of-the-node", "x"), Status::Ok()) << "the node's own mount stays writable";
  })
      .join();
}

TEST_F(ProcessView, TheHostsNameIsInAFile) {
  EXPECT_EQ(OutputOf(Shell("cat /etc/hostname")), "stdout F web\n");
  ContainerConfig config = Shell("echo x > /etc/hostname");
  config.security.read_only_root = true;
  EXPECT_THAT(OutputOf(config), HasSubstr("Read-only file system"));
}

// A device that a program makes is none that it may use.
TEST_F(ProcessView, DevicesAreForPrivilegedContainers) {
  const std::string line = "busybox mknod /dev/mine c 1 11; true < /dev/mine && echo opened; busybox ls /dev";
  EXPECT_THAT(OutputOf(Shell(line)), HasSubstr("Operation not permitted"));
  ContainerConfig config = Shell(line);
  config.security.privileged = config.security.sees_kernel_files = true;
  EXPECT_THAT(OutputOf(config), testing::AllOf(HasSubstr("opened\n"), HasSubstr(" kmsg\n")));
}

TEST_F(ProcessView, ProgramsBesideTheFirstGoWithItWhenMemoryRunsOut) {
  ContainerConfig config = Shell("while true; do sleep 1; done");
  config.resources.oom_score_adjustment = 321;
  const auto id = Start(config);
  ASSERT_TRUE(id.ok());
  const auto look = Execute(*id, {{"cat", "/proc/1/oom_score_adj", "/proc/self/oom_score_adj"}, false, false});
  EXPECT_EQ(AwaitEnd(), "0");
  EXPECT_EQ(output_, "321\n321\n");
}

}  // namespace
}  // namespace kp::containers
