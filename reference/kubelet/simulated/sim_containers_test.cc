// How simulated containers run and end, and what they find on their node.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

#include "reference/kubelet/pods/container_config.h"
#include "reference/kubelet/simulated/sim_runtime.h"
#include "reference/runtime/sim/world.h"
#include "reference/transport/http.h"

namespace kp::kubelet {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using testing::ElementsAre;

class SimContainers : public testing::Test, public ProgramHandler {
 protected:
  void SetUp() override {
    runtime_.SetPodCidr("10.244.1.0/24");
    runtime_.OnExit([this](const ContainerExit& exit) {
      exits_.push_back(exit.reason + " " + std::to_string(exit.exit_code) + " after " +
                       FormatDuration(std::chrono::round<std::chrono::seconds>(world_.elapsed() - began_)));
    });
  }

  Result<Sandbox> RunSandbox(const std::string& handler) {
    SandboxConfig config;
    config.uid = "u";
    config.handler = handler;
    Result<Sandbox> made = Status(Code::kUnavailable, "no answer");
    runtime_.RunSandbox(config, [&](const Result<Sandbox>& sandbox) { made = sandbox; });
    world_.RunFor(1s);
    return made;
  }
  Result<std::string> Start(const ContainerConfig& config) {
    Result<std::string> id = Status(Code::kUnavailable, "no answer");
    began_ = world_.elapsed();
    runtime_.StartContainer(config, [&](const Result<std::string>& started) { id = started; });
    world_.RunFor(100ms);
    return id;
  }
  std::string StartContainer(const std::string& sandbox,
                             const std::vector<std::string>& command = {"sleep", "infinity"},
                             const std::string& image = "i") {
    ContainerConfig config;
    config.sandbox_id = sandbox;
    config.image = image;
    config.command = command;
    const Result<std::string> id = Start(config);
    return id.ok() ? *id : "";
  }
  // In volume "v" of pod "u".
  int64_t BytesInVolume() {
    int64_t bytes = -1;
    runtime_.MeasureDisk({.pod_uid = "u", .volumes = {"v"}}, [&](const DiskUse& use) { bytes = use.volumes.at("v"); });
    world_.RunFor(1ms);
    return bytes;
  }
  // Of a call that reports a Status: "" when all is well.
  std::string Outcome(const std::function<void(Completion<Status>)>& call) {
    std::string outcome = "no answer";
    call([&](const Status& status) { outcome = status.message(); });
    world_.RunFor(100ms);
    return outcome;
  }

  void OnOutput(std::string_view) override {}
  void OnErrors(std::string_view) override {}
  void OnEnd(const Result<int>& exit_code) override { exit_code_ = exit_code.ok() ? *exit_code : -1; }

  runtime::sim::World world_{{}};
  SimRuntime runtime_{world_.Spawn("node", "10.0.0.1"), "10.0.0.1"};
  std::optional<int> exit_code_;
  std::vector<std::string> exits_;  // "Error 3 after 2s"
  Duration began_{};                // the last start
};

TEST_F(SimContainers, ContainersEndAsTheirCommandsSay) {
  const std::string sandbox = RunSandbox("")->id;
  StartContainer(sandbox, {"exit", "3", "--after=2s"});
  world_.RunFor(5s);
  StartContainer(sandbox, {"oom"});
  StartContainer(sandbox, {"true"});
  EXPECT_THAT(exits_, ElementsAre("Error 3 after 2s", "OOMKilled 137 after 0s", "Completed 0 after 0s"));
}

TEST_F(SimContainers, UnknownProgramsSucceedInInitContainersAndJobs) {
  const std::string sandbox = RunSandbox("")->id;
  const auto ends = [&](std::string_view owner, std::string_view list, const Value& container) {
    const Value references = Arr({Obj({{"kind", owner}, {"controller", true}})});
    const Value pod =
        Obj({{"metadata", Obj({{"ownerReferences", references}})}, {"spec", Obj({{list, Arr({container})}})}});
    ContainerConfig config = *ContainerConfigOf(pod, container, {}, {});
    config.sandbox_id = sandbox;
    config.image = container["image"].str();
    exits_.clear();
    EXPECT_TRUE(Start(config).ok());
    return exits_ == std::vector<std::string>{"Completed 0 after 0s"};
  };
  const Value unknown = Obj({{"name", "c"}, {"image", "i"}});
  const auto shell = [&](std::string_view line) { return unknown.With("command", Arr({"sh", "-c", line})); };
  for (const Value& task : {unknown, unknown.With("command", Arr({"echo", "hello"})), shell("exec migrate up"),
                            shell("while ! nc -z db 5432; do sleep 1; done")}) {
    EXPECT_TRUE(ends("Job", "containers", task));
    EXPECT_TRUE(ends("ReplicaSet", "initContainers", task));
    EXPECT_FALSE(ends("ReplicaSet", "containers", task));
    EXPECT_FALSE(ends("Job", "initContainers", task.With("restartPolicy", "Always")));
    EXPECT_FALSE(ends("Job", "ephemeralContainers", task));
  }
  for (const Value& endless : {unknown.With("image", "kubeproof/testpod"), shell("exec sleep infinity"),
                               unknown.With("command", Arr({"sleep", "infinity"})), shell("while true; do work; done")})
    EXPECT_FALSE(ends("Job", "containers", endless));
}

TEST_F(SimContainers, ContainersAreStoppedWithinTheirGracePeriod) {
  const std::string sandbox = RunSandbox("")->id;
  const std::string polite = StartContainer(sandbox);
  runtime_.StopContainer(polite, 30s);
  runtime_.StopContainer(polite, 0s);
  world_.RunFor(40s);
  const std::string stubborn = StartContainer(sandbox, {"stubborn"});
  runtime_.StopContainer(stubborn, 30s);
  world_.RunFor(5s);
  runtime_.StopContainer(stubborn, 2s);
  world_.RunFor(40s);
  EXPECT_THAT(exits_, ElementsAre("Error 137 after 0s", "Error 137 after 7s"));
  const std::string removed = StartContainer(sandbox, {"exit", "3", "--after=2s"});
  runtime_.RemoveSandbox(sandbox, [](const Status&) {});
  world_.RunFor(5s);
  EXPECT_EQ(exits_.size(), 2U) << "nobody asks any more";
}

TEST_F(SimContainers, AddressesAreOfTheNodesSubnetAndUsedOnce) {
  std::set<std::string> addresses;
  std::string last;
  for (int pod = 0; pod < 253; ++pod) {
    const Result<Sandbox> sandbox = RunSandbox("");
    ASSERT_TRUE(sandbox.ok()) << pod;
    EXPECT_TRUE(sandbox->ip.starts_with("10.244.1.")) << sandbox->ip;
    addresses.insert(sandbox->ip);
    last = sandbox->id;
    runtime_.SetPodCidr("10.244.1.0/24");  // as the kubelet tells it now and then
  }
  EXPECT_EQ(addresses.size(), 253U);
  for (const char* special : {"10.244.1.0", "10.244.1.1", "10.244.1.255"}) EXPECT_FALSE(addresses.contains(special));
  EXPECT_EQ(RunSandbox("").status().code(), Code::kResourceExhausted);
  runtime_.RemoveSandbox(last, [](const Status&) {});
  EXPECT_TRUE(RunSandbox("").ok());
  runtime_.SetPodCidr("10.244.2.0/24");
  EXPECT_EQ(RunSandbox("")->ip, "10.244.2.2");
}

TEST_F(SimContainers, WithoutASubnetPodsAreOnTheNodesNetworkAlone) {
  SimRuntime fresh(world_.env("node"), "10.0.0.1");
  fresh.SetPodCidr("");
  for (const bool host : {false, true}) {
    SandboxConfig config;
    config.host_network = host;
    std::string ip;
    fresh.RunSandbox(config, [&](const Result<Sandbox>& sandbox) { ip = sandbox.ok() ? sandbox->ip : "none"; });
    world_.RunFor(1s);
    EXPECT_EQ(ip, host ? "10.0.0.1" : "none");
  }
}

TEST_F(SimContainers, ImagesAreThereOnceTheyWerePulled) {
  const auto pull = [this](const char* image) {
    return Outcome([&](const Completion<Status>& done) { runtime_.PullImage(image, {}, done); });
  };
  const auto has = [this](const char* image) {
    bool present = false;
    runtime_.HasImage(image, [&](bool answer) { present = answer; });
    world_.RunFor(100ms);
    return present;
  };
  EXPECT_EQ(pull("a/missing:v1"), "a/missing:v1: not found");
  EXPECT_EQ(pull("Upper"), "invalid reference format");
  EXPECT_EQ(pull("Example.com/web:V1"), "");
  EXPECT_FALSE(has("a/missing:v1") || has("r:5000/web"));
  EXPECT_EQ(pull("r:5000/web"), "");
  EXPECT_EQ(pull("web:v1"), "");
  EXPECT_TRUE(has("r:5000/web"));
  std::vector<std::string> names;
  runtime_.ListImages([&](const std::vector<NodeImage>& images) {
    for (const NodeImage& image : images) names.insert(names.end(), image.names.begin(), image.names.end());
  });
  world_.RunFor(100ms);
  EXPECT_THAT(names, ElementsAre("Example.com/web:V1", "r:5000/web:latest", "web:v1"));
}

TEST_F(SimContainers, AHostPathIsWhatItsTypeSays) {
  const auto set_up = [this](const std::string& path, const std::string& type) {
    return runtime_.SetUpVolume("u", "v", {.kind = VolumePlace::Kind::kHost, .path = path, .type = type}).message();
  };
  const std::string no_folder = "hostPath type check failed: /d is not a directory";
  EXPECT_EQ(set_up("/d", "Directory"), no_folder);
  EXPECT_EQ(set_up("/d", "DirectoryOrCreate"), "");
  EXPECT_EQ(set_up("/d", "Directory"), "");
  EXPECT_EQ(set_up("/e", ""), "");
  EXPECT_EQ(set_up("/e", "Directory"), "");
  EXPECT_EQ(set_up("/f", "File"), "hostPath type check failed: /f is not a file");
  EXPECT_EQ(set_up("/f", "FileOrCreate"), "");
  EXPECT_EQ(set_up("/f", "File"), "");
  EXPECT_EQ(set_up("/f", ""), "");
  EXPECT_EQ(set_up("/f", "Directory"), "hostPath type check failed: /f is not a directory");
  EXPECT_EQ(set_up("/dev/sda", "BlockDevice"), "");
  EXPECT_EQ(set_up("/srv/sda", "BlockDevice"), "hostPath type check failed: /srv/sda is not a block device");
  EXPECT_EQ(set_up("/dev/tty", "CharDevice"), "hostPath type check failed: /dev/tty is not a character device");
}

TEST_F(SimContainers, WhatIsWrittenOutsideOfVolumesTakesRoomUntilTheNextRun) {
  ContainerConfig config{
      .sandbox_id = RunSandbox("")->id, .name = "c", .image = "i", .command = {"hold", "/f", "1234"}};
  const auto bytes = [&] {
    int64_t held = -1;
    const DiskParts parts{.pod_uid = "u", .containers = {{"c", *Start(config)}}};
    runtime_.MeasureDisk(parts, [&](const DiskUse& use) { held = use.containers.at("c"); });
    world_.RunFor(1ms);
    return held;
  };
  EXPECT_EQ(bytes(), 4);
  config.command = {"hold", "/g", "12"};
  EXPECT_EQ(bytes(), 2);
}

TEST_F(SimContainers, VolumesHoldWhatWasWrittenLast) {
  ASSERT_TRUE(runtime_.WriteVolume("u", "v", {{"old", {.content = "12345"}}}).ok());
  ASSERT_TRUE(runtime_.WriteVolume("u", "v", {{"f", {.content = "123"}}}).ok());
  EXPECT_EQ(BytesInVolume(), 3);
  const VolumePlace file{.kind = VolumePlace::Kind::kHost, .path = "/pods/u/v/f", .type = "FileOrCreate"};
  EXPECT_TRUE(runtime_.SetUpVolume("u", "w", file).ok());
  EXPECT_EQ(BytesInVolume(), 3) << "what is there stays";
  runtime_.ForgetPod("u");
  EXPECT_EQ(BytesInVolume(), 0);
  VolumePlace kept{.kind = VolumePlace::Kind::kKept, .path = "data"};
  EXPECT_TRUE(runtime_.SetUpVolume("u", "k", kept).ok());
  kept.type = "Directory";
  EXPECT_TRUE(runtime_.SetUpVolume("u", "k", kept).ok());
  EXPECT_TRUE(runtime_.DropKept("data").ok());
  EXPECT_FALSE(runtime_.SetUpVolume("u", "k", kept).ok());
}

TEST_F(SimContainers, ProbesFollowTheirCommandOrWhatTheContainerServes) {
  const std::string sandbox = RunSandbox("")->id;
  const std::string idle = StartContainer(sandbox);
  const std::string server = StartContainer(sandbox, {"http"});
  const std::string unknown = StartContainer(sandbox, {"nginx"});
  const std::string known = StartContainer(sandbox, {"nginx"}, "kubeproof/testpod:v1");
  const auto probe = [this](const std::string& id, const Value& how) {
    bool passed = false;
    runtime_.Probe(id, how, [&](const ProbeResult& judged) { passed = judged.status.ok(); });
    world_.RunFor(100ms);
    return passed;
  };
  const Value page = Obj({{"httpGet", Value::EmptyObject()}});
  EXPECT_TRUE(probe(server, page) && probe(unknown, page));
  EXPECT_FALSE(probe(idle, page) || probe(known, page) || probe("gone", page));
  const Value slow = Obj({{"exec", Obj({{"command", Arr({"sleep", "2"})}})}, {"timeoutSeconds", 2}});
  EXPECT_TRUE(probe(idle, slow));
  EXPECT_FALSE(probe(idle, slow.With("timeoutSeconds", 1)));
  EXPECT_FALSE(probe(idle, Obj({{"exec", Obj({{"command", Arr({"false"})}})}})));
}

TEST_F(SimContainers, HooksTakeTheirTimeAndMayFail) {
  const std::string container = StartContainer(RunSandbox("")->id);
  const auto run = [this](const std::string& id, const Value& hook) {
    return Outcome([&](const Completion<Status>& done) { runtime_.RunHook(id, hook, done); });
  };
  const auto command = [](const char* line) { return Obj({{"exec", Obj({{"command", Arr({"sh", "-c", line})}})}}); };
  EXPECT_EQ(run(container, command("true")), "");
  EXPECT_EQ(run(container, command("exit 3")), "command exited with 3");
  EXPECT_EQ(run("gone", command("true")), "container is gone");
  for (const Value& slow : {command("sleep 2"), Obj({{"sleep", Obj({{"seconds", 2}})}})}) {
    bool done = false;
    runtime_.RunHook(container, slow, [&](const Status&) { done = true; });
    world_.RunFor(1900ms);
    EXPECT_FALSE(done);
    world_.RunFor(200ms);
    EXPECT_TRUE(done);
  }
}

TEST_F(SimContainers, WhatMustNotBeRootIsNot) {
  ContainerConfig config;
  config.sandbox_id = RunSandbox("")->id;
  config.image = "kubeproof/testpod:v1";
  EXPECT_TRUE(Start(config).ok());
  config.security.must_not_be_root = true;
  EXPECT_EQ(Start(config).status().code(), Code::kInvalidArgument);
  config.security.user = 7;
  EXPECT_TRUE(Start(config).ok());
  config.security.user = 0;
  EXPECT_EQ(Start(config).status().code(), Code::kInvalidArgument);
  config.security.user.reset();
  config.image = "nginx";
  EXPECT_TRUE(Start(config).ok()) << "nobody has looked into it";
  config.sandbox_id = "gone";
  EXPECT_EQ(Start(config).status().code(), Code::kNotFound);
}

TEST_F(SimContainers, APodWithoutAServerRefusesConnections) {
  const std::string sandbox = RunSandbox("")->id;
  StartContainer(sandbox);
  const std::string other = RunSandbox("")->id;
  StartContainer(other, {"http"});
  const auto refused = runtime_.Forward(sandbox, 80, *this);
  world_.RunFor(1s);
  EXPECT_EQ(exit_code_, -1);
  exit_code_.reset();
  const auto connected = runtime_.Forward(other, 80, *this);
  world_.RunFor(1s);
  EXPECT_FALSE(exit_code_.has_value());
}

TEST_F(SimContainers, ARunningContainerUsesAMillicore) {
  const std::string container = StartContainer(RunSandbox("")->id);
  const uint64_t before = runtime_.Usage(container)->cpu_nanos;
  world_.RunFor(10s);
  EXPECT_EQ(runtime_.Usage(container)->cpu_nanos - before, 10'000'000U);
  EXPECT_EQ(runtime_.Usage("gone").status().code(), Code::kNotFound);
}

TEST_F(SimContainers, WebServersAnswerAtTheirPodsAndHooksReachThem) {
  runtime_.UseNetwork();
  const Sandbox server = *RunSandbox("");
  StartContainer(server.id, {"http"});
  auto client = transport::HttpClient::Create(world_.Spawn("client", "10.0.0.9"),
                                              {.endpoints = {server.ip + ":80"}, .tls = {}, .http2 = false});
  const auto status_of = [&](const std::string& page) {
    int status = 0;
    (*client)->Send({.target = page, .headers = {}, .body = ""},
                    [&](const auto& answer) { status = answer.ok() ? answer->status : -1; });
    world_.RunFor(1s);
    return status;
  };
  EXPECT_EQ(status_of("/healthz"), 200);
  EXPECT_EQ(status_of("/status/404"), 404);
  const std::string caller = StartContainer(RunSandbox("")->id);
  const Value get = Obj({{"host", server.ip}, {"port", 80}, {"path", "/set/called/202"}});
  EXPECT_EQ(Outcome([&](const auto& done) { runtime_.RunHook(caller, Obj({{"httpGet", get}}), done); }), "");
  EXPECT_EQ(status_of("/called"), 202);
  const Value command = Arr({"/testpod", "get", server.ip + ":80/status/500"});
  const Value exec = Obj({{"exec", Obj({{"command", command}})}});
  EXPECT_EQ(Outcome([&](const auto& done) { runtime_.RunHook(caller, exec, done); }), "answered 500");
  runtime_.RemoveSandbox(server.id, [](const Status&) {});
  world_.RunFor(100ms);
  EXPECT_EQ(status_of("/"), 0) << "nobody answers: the server has gone with its pod";
}

TEST_F(SimContainers, WithoutABrowserPagesAreOutOfReach) {
  StartContainer(RunSandbox("")->id, {"tell", "get", "10.96.0.10:80"});
  EXPECT_THAT(exits_, ElementsAre("Error 1 after 0s"));
}

}  // namespace
}  // namespace kp::kubelet
