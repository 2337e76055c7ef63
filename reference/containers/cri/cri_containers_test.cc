// Containers, and what is run beside them. Sandboxes: cri_pods_test.cc.
#include <sys/stat.h>
#include <unistd.h>

#include "reference/containers/cri/configs.h"
#include "reference/containers/cri/test_runtime.h"
#include "reference/runtime/sim/test_peer.h"

namespace kp::containers {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using kubelet::VolumePlace;
using testing::ElementsAre;

class CriContainers : public PlayedRuntimeTest {
 protected:
  void SetUp() override {
    Start();
    ASSERT_TRUE(RunPod({.ns = "shop", .name = "web", .uid = "u1"}).ok());
    Put<cri::ListPodSandboxResponse>("ListPodSandbox", R"(items {id: "s1"})");
    Put<cri::ListContainersResponse>("ListContainers", R"(containers {id: "c1" state: CONTAINER_RUNNING})");
  }
  static kubelet::ContainerConfig App() {
    kubelet::ContainerConfig config;
    config.sandbox_id = "s1";
    config.name = "app";
    config.image = "web:1";
    return config;
  }
  std::string Probe(const Value& probe) {
    return Await<kubelet::ProbeResult>([&](const auto& done) { runtime_->containers().Probe("c1", probe, done); })
        .status.message();
  }
  std::string Hook(const Value& handler) {
    return Await<Status>([&](const auto& done) { runtime_->containers().RunHook("c1", handler, done); }).message();
  }
};

TEST_F(CriContainers, AreMadeAsThePodSays) {
  kubelet::ContainerConfig config = App();
  config.attempt = 2;
  config.message_path = "/dev/termination-log";
  config.mounts = {{"data", {}, "/data", "", true},
                   {"etc", {VolumePlace::Kind::kHost, "/etc", ""}, "/host", "", false},
                   {"disk", {.kind = VolumePlace::Kind::kHost, .path = "/dev/loop0", .device = true}, "/dev/disk", ""}};
  EXPECT_EQ(*Run(config), "c1");
  EXPECT_EQ(Asked<cri::ContainerId>("StartContainer").container_id(), "c1");
  const auto asked = Asked<cri::CreateContainerRequest>("CreateContainer");
  EXPECT_EQ(asked.pod_sandbox_id(), "s1");
  EXPECT_EQ(asked.sandbox_config().metadata().uid(), "u1");
  EXPECT_EQ(asked.config().log_path(), "app/2.log");
  const std::string logs = folder_ / "node/logs/u1/app/2.log";
  std::vector<std::string> mounts;
  for (const cri::Mount& mount : asked.config().mounts()) {
    mounts.push_back(mount.host_path() + " " + mount.container_path() + (mount.readonly() ? " read only" : ""));
  }
  EXPECT_THAT(mounts, ElementsAre(folder_ / "node/volumes/u1/data /data read only", "/etc /host",
                                  logs + ".message /dev/termination-log"));
  ASSERT_EQ(asked.config().devices_size(), 1);
  const cri::Device& device = asked.config().devices(0);
  EXPECT_EQ(device.host_path() + " " + device.container_path() + " " + device.permissions(),
            "/dev/loop0 /dev/disk mrw");
  struct stat found {};
  ASSERT_EQ(stat((logs + ".message").c_str(), &found), 0);
  EXPECT_EQ(found.st_mode & 0777, 0666U) << "whoever the program runs as";
}

TEST_F(CriContainers, APartOfAVolumeIsMountedByItself) {
  if (geteuid() != 0) GTEST_SKIP() << "mounts need root";
  ASSERT_EQ(runtime_->volumes().SetUpVolume("u1", "data", {}), Status::Ok());
  kubelet::ContainerConfig config = App();
  config.mounts = {{"data", {}, "/data", "part"}};
  std::string place;
  on_call_ = [&](const std::string& method) {
    if (method == "CreateContainer") place = Asked<cri::CreateContainerRequest>(method).config().mounts(0).host_path();
    if (method != "CreateContainer" && method != "StartContainer") return;
    EXPECT_EQ(access(place.c_str(), F_OK), 0) << method;
  };
  EXPECT_TRUE(Run(config).ok());
  on_call_ = nullptr;
  EXPECT_TRUE(place.starts_with(folder_ / "memory/")) << place;
  EXPECT_THAT(FoldersIn(folder_ / "node/volumes/u1/data"), ElementsAre("part"));
  EXPECT_NE(access(place.c_str(), F_OK), 0) << "the runtime has a mount of its own by now";
  ASSERT_EQ(symlink("/etc", (folder_ / "node/volumes/u1/data/out").c_str()), 0);
  config.mounts[0].sub_path = "out";
  EXPECT_THAT(Run(config).status().message(), testing::StartsWith("failed to prepare subPath"));
}

TEST_F(CriContainers, SayWhyTheyDoNotStart) {
  refusals_["StartContainer"] = Status(Code::kInternal, "no such program");
  EXPECT_EQ(Run(App()).status().message(), "no such program");
  world_.RunFor(1s);
  EXPECT_EQ(Asked<cri::ContainerId>("RemoveContainer").container_id(), "c1") << "it was made in vain";
  refusals_["CreateContainer"] = Status(Code::kInternal, "no such image");
  EXPECT_EQ(Run(App()).status().message(), "no such image");
  kubelet::ContainerConfig config = App();
  config.sandbox_id = "none";
  EXPECT_EQ(Run(config).status(), Status(Code::kNotFound, "sandbox is gone"));
  EXPECT_EQ(Count("RemoveContainer"), 1);
}

TEST_F(CriContainers, RootIsRefusedWhereThePodSaysSo) {
  const std::string refusal = "container has runAsNonRoot and image will run as root";
  kubelet::ContainerConfig config = App();
  config.security.must_not_be_root = true;
  EXPECT_EQ(Run(config).status().message(), refusal) << "the image names nobody";
  EXPECT_EQ(Asked<cri::ImageStatusRequest>("ImageStatus").image().image(), "web:1");
  Put<cri::ImageStatusResponse>("ImageStatus", "image {uid {value: 1000}}");
  EXPECT_TRUE(Run(config).ok());
  Put<cri::ImageStatusResponse>("ImageStatus", R"(image {username: "web"})");
  EXPECT_EQ(Run(config).status().message(),
            "container has runAsNonRoot and image has non-numeric user (web), cannot verify user is non-root");
  refusals_["ImageStatus"] = Status(Code::kInternal, "not now");
  EXPECT_EQ(Run(config).status().message(), "not now");
  config.security.user = 1000;
  EXPECT_TRUE(Run(config).ok()) << "whatever the image says";
  config.security.user = 0;
  EXPECT_EQ(Run(config).status().message(), refusal);
}

// containerd gives others the groups that the image has for root, and refuses a group without a user.
TEST_F(CriContainers, AreToldWhomTheImageRunsAs) {
  const auto user_with = [this](const kubelet::ContainerConfig& config, const char* image) {
    Put<cri::ImageStatusResponse>("ImageStatus", image);
    EXPECT_TRUE(Run(config).ok());
    const auto security = Asked<cri::CreateContainerRequest>("CreateContainer").config().linux().security_context();
    return (security.has_run_as_user() ? std::to_string(security.run_as_user().value()) : "none") + " " +
           security.run_as_username();
  };
  kubelet::ContainerConfig config = App();
  EXPECT_EQ(user_with(config, R"(image {username: "web"})"), "none web");
  EXPECT_EQ(user_with(config, "image {uid {value: 33}}"), "33 ");
  EXPECT_EQ(user_with(config, "image {}"), "0 ");
  config.security.user = 7;
  EXPECT_EQ(user_with(config, R"(image {username: "web"})"), "7 ");
}

TEST_F(CriContainers, OnlyTheLastRunIsKept) {
  ASSERT_TRUE(Run(App()).ok());
  Put<cri::ContainerId>("CreateContainer", R"(container_id: "c2")");
  kubelet::ContainerConfig other = App();
  other.name = "other";
  ASSERT_TRUE(Run(other).ok());
  EXPECT_EQ(Count("RemoveContainer"), 0);
  Put<cri::ContainerId>("CreateContainer", R"(container_id: "c3")");
  ASSERT_TRUE(Run(App()).ok());
  EXPECT_EQ(Count("RemoveContainer"), 1);
  EXPECT_EQ(Asked<cri::ContainerId>("RemoveContainer").container_id(), "c1");
}

TEST_F(CriContainers, AreStoppedInWholeSeconds) {
  for (const auto& [grace, seconds] : {std::pair<Duration, int>(1500ms, 2), {0s, 0}, {-3s, 0}, {30s, 30}}) {
    runtime_->containers().StopContainer("c1", grace);
    world_.RunFor(100ms);
    const auto asked = Asked<cri::StopContainerRequest>("StopContainer");
    EXPECT_EQ(asked.container_id(), "c1");
    EXPECT_EQ(asked.timeout(), seconds);
  }
}

TEST_F(CriContainers, AreStoppedOnceTheRuntimeIsBack) {
  Put<cri::ListContainersResponse>("ListContainers", R"(containers {id: "c1" state: CONTAINER_RUNNING})");
  ASSERT_TRUE(Run(App()).ok());
  refusals_["StopContainer"] = Status(Code::kUnavailable, "not now");
  runtime_->containers().StopContainer("c1", 30s);
  world_.RunFor(1s);
  refusals_.clear();
  world_.RunFor(30s);
  EXPECT_EQ(Count("StopContainer"), 2);
}

TEST_F(CriContainers, TheirEndIsToldWithItsReason) {
  ASSERT_TRUE(Run(App()).ok());
  world_.RunFor(1s);
  EXPECT_TRUE(exits_.empty());
  Put<cri::ContainerStatusResponse>("ContainerStatus",
                                    R"(status {id: "c1" exit_code: 3 finished_at: 1700000000000000000})");
  Put<cri::ListContainersResponse>("ListContainers", R"(containers {id: "c1" state: CONTAINER_EXITED})");
  world_.RunFor(1s);
  ASSERT_EQ(exits_.size(), 1U);
  EXPECT_EQ(exits_[0].id + " " + exits_[0].reason, "c1 Error");
  EXPECT_EQ(exits_[0].exit_code, 3);
  EXPECT_EQ(exits_[0].finished_at, WallTime(1'700'000'000s));
  EXPECT_TRUE(lost_.empty()) << "the pod is still there";
  for (const auto& [status, reason] : {std::pair(R"(status {id: "c1"})", "Completed"),
                                       {R"(status {id: "c1" exit_code: 137 reason: "OOMKilled"})", "OOMKilled"}}) {
    Put<cri::ContainerStatusResponse>("ContainerStatus", status);
    ASSERT_TRUE(Run(App()).ok());
    world_.RunFor(1s);
    EXPECT_EQ(exits_.back().reason, reason);
  }
  EXPECT_EQ(exits_.size(), 3U);
}

// core/v1 Container, terminationMessagePolicy.
TEST_F(CriContainers, TheirLastWordsHaveAnEnd) {
  const std::string log = folder_ / "node/logs/u1/app/0.log";
  ASSERT_EQ(env_.disk().MakeDirectories(folder_ / "node/logs/u1/app"), Status::Ok());
  env_.disk().WriteAtomically(log, "2025-01-01T00:00:00Z stdout F why\n", [](const Status&) {});
  kubelet::ContainerConfig config = App();
  config.message_from_log = true;
  Put<cri::ListContainersResponse>("ListContainers", R"(containers {id: "c1" state: CONTAINER_EXITED})");
  const auto words = [&](int exit_code) {
    Put<cri::ContainerStatusResponse>("ContainerStatus",
                                      "status {id: \"c1\" exit_code: " + std::to_string(exit_code) + "}");
    EXPECT_TRUE(Run(config).ok());
    world_.RunFor(1s);
    return exits_.empty() ? "no exit" : exits_.back().message;
  };
  EXPECT_EQ(words(0), "") << "it had no reason to complain";
  EXPECT_EQ(words(1), "why\n");
  env_.disk().WriteAtomically(log + ".message", std::string(5000, 'x'), [](const Status&) {});
  EXPECT_EQ(words(1), std::string(4096, 'x'));
}

TEST_F(CriContainers, OneThatTheRuntimeHasLostWasKilled) {
  ASSERT_TRUE(Run(App()).ok());
  refusals_["ContainerStatus"] = Status(Code::kNotFound, "no such container");
  refusals_["ListContainers"] = Status(Code::kInternal, "not now");
  world_.RunFor(1s);
  EXPECT_TRUE(exits_.empty()) << "nobody knows";
  refusals_.erase("ListContainers");
  Put<cri::ListContainersResponse>("ListContainers", "");
  world_.RunFor(1s);
  ASSERT_EQ(exits_.size(), 1U);
  EXPECT_EQ(exits_[0].exit_code, 137);
  EXPECT_EQ(exits_[0].reason + ": " + exits_[0].message, "ContainerStatusUnknown: the container runtime has lost it");
}

TEST_F(CriContainers, ARuntimeSaysHowMuchItsContainersHaveWritten) {
  Put<cri::ListContainerStatsResponse>("ListContainerStats", R"(stats {
      attributes {id: "c1"} writable_layer {used_bytes {value: 5000}}})");
  world_.RunFor(6s);
  const auto use = Await<kubelet::DiskUse>([&](const auto& done) {
    runtime_->volumes().MeasureDisk({.pod_uid = "u", .containers = {{"web", "c1"}, {"other", "c2"}}}, done);
  });
  EXPECT_EQ(use.containers, (std::map<std::string, int64_t>{{"other", 0}, {"web", 5000}}));
}

TEST_F(CriContainers, ALongLogIsPutAside) {
  ASSERT_TRUE(Run(App()).ok());
  const std::string log = folder_ / "node/logs/u1/app/0.log";
  const auto fill = [&](off_t bytes) {
    ASSERT_EQ(WriteFile(log, ""), Status::Ok());
    ASSERT_EQ(truncate(log.c_str(), bytes), 0);
    world_.RunFor(6s);
  };
  fill((10 << 20) - 1);
  EXPECT_EQ(Count("ReopenContainerLog"), 0);
  fill(10 << 20);
  EXPECT_EQ(Asked<cri::ContainerId>("ReopenContainerLog").container_id(), "c1");
  EXPECT_NE(access(log.c_str(), F_OK), 0) << "the runtime makes it again";
  refusals_["ReopenContainerLog"] = Status(Code::kInternal, "not now");
  fill(10 << 20);
  EXPECT_EQ(access(log.c_str(), F_OK), 0) << "it goes on there";
}

TEST_F(CriContainers, ALimitCanChangeWhileAContainerRuns) {
  const kubelet::Resources resources{.cpu_shares = 512, .cpu_quota_micros = 50'000, .memory_bytes = 4096};
  const auto updated =
      Await<Status>([&](const auto& done) { runtime_->containers().UpdateContainer("c1", resources, done); });
  EXPECT_EQ(updated, Status::Ok());
  const auto asked = Asked<cri::UpdateContainerResourcesRequest>("UpdateContainerResources");
  EXPECT_EQ(asked.container_id(), "c1");
  EXPECT_EQ(asked.linux().cpu_quota(), 50'000);
  EXPECT_EQ(asked.linux().memory_limit_in_bytes(), 4096);
}

TEST_F(CriContainers, UsageIsReadAgainAndAgain) {
  EXPECT_EQ(runtime_->containers().Usage("c1").status(), Status(Code::kNotFound, "container not running"));
  Put<cri::ListContainerStatsResponse>("ListContainerStats", R"(stats {
      attributes {id: "c1"} cpu {usage_core_nano_seconds {value: 5}} memory {working_set_bytes {value: 7}}})");
  world_.RunFor(6s);
  ASSERT_TRUE(runtime_->containers().Usage("c1").ok());
  EXPECT_EQ(runtime_->containers().Usage("c1")->cpu_nanos, 5U);
  EXPECT_EQ(runtime_->containers().Usage("c1")->memory_bytes, 7U);
  refusals_["ListContainerStats"] = Status(Code::kInternal, "not now");
  world_.RunFor(6s);
  EXPECT_FALSE(runtime_->containers().Usage("c1").ok());
  refusals_.clear();
  world_.RunFor(6s);
  EXPECT_TRUE(runtime_->containers().Usage("c1").ok());
}

TEST_F(CriContainers, ProbesAndHooksAreForTheirPod) {
  ASSERT_TRUE(Run(App()).ok());
  runtime::Env& pod = world_.Spawn("pod", "10.1.0.2");
  std::string target;
  const auto answer = [&](const transport::HttpRequest& request, const auto& responder) {
    target = request.target;
    responder->Send(request.path == "/none" ? 404 : 200, {}, "");
  };
  const auto server = std::move(*transport::HttpServer::Create(pod, {}, answer));
  ASSERT_EQ(server->Listen("10.1.0.2:80"), Status::Ok());
  transport::GrpcServices services;
  services.unary["/grpc.health.v1.Health/Check"] = [](const auto&, std::string_view, auto reply) {
    reply(std::string("\x08\x01"));
  };
  const auto health = std::move(*transport::GrpcServer::Create(pod, {}, services));
  ASSERT_EQ(health->Listen("10.1.0.2:9"), Status::Ok());
  const auto at = [](const char* kind, int port) { return Obj({{kind, Obj({{"port", port}})}}); };
  EXPECT_EQ(Probe(at("tcpSocket", 80)), "");
  EXPECT_EQ(Probe(at("grpc", 9)), "");
  EXPECT_NE(Probe(at("tcpSocket", 81)), "");
  EXPECT_NE(Probe(at("grpc", 80)), "") << "there is a server of another kind";
  EXPECT_EQ(Probe(Obj({{"httpGet", Obj({{"port", 80}, {"path", "/ready"}})}})), "");
  EXPECT_EQ(target, "/ready");
  EXPECT_EQ(Probe(Obj({{"httpGet", Obj({{"port", 80}, {"path", "/none"}})}})),
            "HTTP probe failed with statuscode: 404");
  EXPECT_EQ(Hook(Obj({{"httpGet", Obj({{"port", 80}, {"path", "/none"}})}})), "") << "any answer will do";
  EXPECT_EQ(target, "/none");
}

TEST_F(CriContainers, CommandsHaveTheirTime) {
  const Value command = Obj({{"exec", Obj({{"command", Arr({"test", "-f"})}})}});
  EXPECT_EQ(Probe(command), "");
  const auto asked = Asked<cri::ExecSyncRequest>("ExecSync");
  EXPECT_EQ(asked.container_id(), "c1");
  EXPECT_THAT(asked.cmd(), ElementsAre("test", "-f"));
  EXPECT_EQ(asked.timeout(), 1);
  EXPECT_EQ(Hook(command), "");
  EXPECT_EQ(Asked<cri::ExecSyncRequest>("ExecSync").timeout(), 3600);
  Put<cri::ExecSyncResponse>("ExecSync", "exit_code: 3, stdout: 'out', stderr: 'no file'");
  EXPECT_EQ(Hook(command), "command 'test -f' exited with 3: no file, message: \"outno file\"");
  EXPECT_EQ(Probe(command), "outno file");
  refusals_["ExecSync"] = Status(Code::kInternal, "no such container");
  EXPECT_EQ(Probe(command), "no such container");
  const Time start = world_.Now();
  EXPECT_EQ(Hook(Obj({{"sleep", Obj({{"seconds", 5}})}})), "");
  EXPECT_GE(world_.Now() - start, 5s);
  EXPECT_LT(world_.Now() - start, 6s);
}

TEST_F(CriContainers, ALogIsWhereTheRuntimeWritesIt) {
  EXPECT_EQ(runtime_->logs().LogPath("u1", "app", 2).status(), Status(Code::kNotFound, "no log of container \"app\""));
  const std::string path = folder_ / "node/logs/u1/app/2.log";
  ASSERT_EQ(env_.disk().MakeDirectories(folder_ / "node/logs/u1/app"), Status::Ok());
  env_.disk().WriteAtomically(path, "text", [](const Status&) {});
  world_.RunFor(1s);
  EXPECT_EQ(*runtime_->logs().LogPath("u1", "app", 2), path);
}

TEST_F(CriContainers, MountsAreRecursivelyReadOnlyWithHandlersThatSupportIt) {
  EXPECT_FALSE(runtime_->containers().HasRecursiveReadOnly("s1"));
  Put<cri::StatusResponse>("Status", R"(runtime_handlers {features {recursive_read_only_mounts: true}}
                                        runtime_handlers {name: "kata"})");
  Put<cri::ListPodSandboxResponse>("ListPodSandbox", R"(items {id: "s1"} items {id: "s2" runtime_handler: "kata"})");
  Start();
  EXPECT_TRUE(runtime_->containers().HasRecursiveReadOnly("s1"));
  EXPECT_FALSE(runtime_->containers().HasRecursiveReadOnly("s2"));
}

TEST_F(CriContainers, TheRuntimeIsAskedForARecursiveReadOnlyMount) {
  kubelet::ContainerConfig config = App();
  config.mounts = {{"data", {}, "/data", "", true}};
  config.mounts[0].recursive_read_only = true;
  EXPECT_EQ(*Run(config), "c1");
  EXPECT_TRUE(Asked<cri::CreateContainerRequest>("CreateContainer").config().mounts(0).recursive_read_only());
}

}  // namespace
}  // namespace kp::containers
