// Pods as they really run, for tests. On a host that cannot run any, each test says what is missing.
#pragma once

#include <gtest/gtest.h>
#include <signal.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reference/containers/host_features.h"
#include "reference/containers/images/tar.h"
#include "reference/containers/images/test_folder.h"
#include "reference/containers/network/cluster_network.h"
#include "reference/containers/runtime/process_runtime.h"
#include "reference/runtime/posix/posix_env.h"

namespace kp::containers {

constexpr Duration kPatience = 20s;

// An image with Debian's static busybox, by the names that the tests call it.
inline void AddShell(const std::string& folder) {
  const auto program = ReadFile("/bin/busybox");
  ASSERT_TRUE(program.ok()) << "busybox-static is one of .ci/packages";
  TarWriter tar;
  TarEntry entry;
  entry.name = "bin/busybox";
  entry.mode = 0755;
  tar.Add(entry, *program);
  for (const char* name :
       {"sh", "echo", "sleep", "cat", "id", "tail", "nc", "httpd", "hostname", "stty", "mount", "wget", "readlink"}) {
    TarEntry link;
    link.name = std::string("bin/") + name;
    link.type = TarEntry::Type::kSymbolicLink;
    link.link = "busybox";
    tar.Add(link);
  }
  const std::string archive = tar.Finish();
  TextSource source(archive);
  ImageStore store(folder);
  const api::Value layers = api::Obj({{"diff_ids", api::Arr({*store.AddLayer(source, "")})}});
  ASSERT_TRUE(store.AddImage("shell", api::ToJson(api::Obj({{"rootfs", layers}}))).ok());
}

// The process is known by its folder, which is its argument.
inline bool KillSupervisor(const std::string& node) {
  for (const auto& process : std::filesystem::directory_iterator("/proc")) {
    const int pid = std::atoi(process.path().filename().c_str());
    if (pid == 0 || pid == getpid()) continue;
    const auto command = ReadFile(process.path() / "cmdline");
    if (command.ok() && command->find(node) != std::string::npos) return kill(pid, SIGKILL) == 0;
  }
  return false;
}

class ProcessRuntimeTest : public testing::Test, public kubelet::ProgramHandler {
 protected:
  void SetUp() override {
    const Status able = CanRunContainers();
    traced_ = !able.ok() && CanTraceContainers().ok();
    if (!able.ok() && !traced_) GTEST_SKIP() << "no real containers here: " << able.message();
    if (access("/bin/busybox", F_OK) != 0) GTEST_SKIP() << "not run: the package busybox-static is missing";
    AddShell(folder_ / "images");
    network_ =
        std::move(traced_ ? *ClusterNetwork::CreateOnLoopback(folder_ / "network", 2) : *ClusterNetwork::Create(2));
    Start();
    runtime_->SetPodCidr("10.244.1.0/24");
  }
  void TearDown() override {
    if (runtime_ == nullptr) return;
    for (const std::string& pod : pods_) Remove(pod);
    EXPECT_TRUE(env_.disk().List(folder_ / "node/pods")->empty());
  }

  ProcessRuntimeOptions Options(const std::string& folder, int node, int lifeline = getpid()) const {
    ProcessRuntimeOptions options;
    options.folder = folder;
    options.images = {folder_ / "images"};
    options.network = network_->PathOf(node);
    options.lifeline = lifeline;
    return options;
  }
  std::unique_ptr<ProcessRuntime> Make(const std::string& folder, int node) {
    return std::move(*ProcessRuntime::Create(env_, Options(folder, node)));
  }
  // As a kubelet that starts; what runs is found again.
  std::vector<kubelet::FoundPod> Start() {
    runtime_ = Make(folder_ / "node", 1);
    runtime_->containers().OnExit([this](const kubelet::ContainerExit& exit) { exits_[exit.id] = exit; });
    runtime_->containers().OnSandboxLost([this](const std::string& id) { lost_.push_back(id); });
    return Await<std::vector<kubelet::FoundPod>>([&](const auto& done) { runtime_->containers().Recover(done); });
  }

  template <typename T, typename Call>
  T Await(Call call) {
    std::optional<T> answer;
    call([&answer](T value) { answer = std::move(value); });
    (void)env_.RunUntil([&] { return answer.has_value(); }, kPatience);
    CHECK(answer.has_value()) << "no answer";
    return std::move(*answer);
  }

  // For what changes without an event on the loop.
  template <typename Condition>
  bool Eventually(const Condition& holds) {
    for (const Time end = env_.Now() + kPatience; !holds(); env_.RunFor(5ms)) {
      if (env_.Now() > end) return false;
    }
    return true;
  }
  // Waits until the log of a container has this text.
  bool Prints(const std::string& container, std::string_view text) {
    return Eventually([&] {
      const auto log = ReadFile(*runtime_->logs().LogPath("uid-1", container, 0));
      return log.ok() && log->find(text) != std::string::npos;
    });
  }

  std::string RunPod() {
    auto pod = Await<Result<kubelet::Sandbox>>([&](const auto& done) {
      kubelet::SandboxConfig config{"default", "web", "uid-1", "web", false, memory_volumes_};
      config.processes = processes_;
      config.host_ipc = host_ipc_;
      config.resolv_conf = "nameserver 10.96.0.10\n";
      runtime_->containers().RunSandbox(config, done);
    });
    EXPECT_EQ(pod.status().message(), "");
    if (!pod.ok()) return "";
    address_ = pod->ip;
    pods_.push_back(pod->id);
    return pod->id;
  }
  void Remove(const std::string& pod) {
    EXPECT_TRUE(Await<Status>([&](const auto& done) { runtime_->containers().RemoveSandbox(pod, done); }).ok());
  }

  kubelet::ContainerConfig Shell(const std::string& line) {
    kubelet::ContainerConfig config;
    config.sandbox_id = pods_.empty() ? RunPod() : pods_.back();
    config.name = "c" + std::to_string(++containers_);
    config.image = "shell";
    config.command = {"sh", "-c", line};
    return config;
  }
  Result<std::string> Start(const kubelet::ContainerConfig& config) {
    return Await<Result<std::string>>([&](const auto& done) { runtime_->containers().StartContainer(config, done); });
  }
  kubelet::ContainerExit AwaitExit(const std::string& id) {
    EXPECT_TRUE(env_.RunUntil([&] { return exits_.contains(id); }, kPatience).ok());
    return exits_[id];
  }
  // Runs it to its end: what it wrote, without the times.
  std::string OutputOf(const kubelet::ContainerConfig& config) {
    auto id = Start(config);
    if (!id.ok()) return id.status().message();
    AwaitExit(*id);
    std::string output;
    const std::string log = *ReadFile(*runtime_->logs().LogPath("uid-1", config.name, config.attempt));
    for (std::string_view line : Split(log, '\n')) {
      if (line.size() > 31) output += std::string(line.substr(31)) + "\n";
    }
    return output;
  }

  void OnOutput(std::string_view bytes) override { output_ += bytes; }
  void OnErrors(std::string_view bytes) override { errors_ += bytes; }
  void OnEnd(const Result<int>& exit_code) override { ended_ = exit_code; }
  std::unique_ptr<kubelet::Program> Execute(const std::string& id, const kubelet::ProgramConfig& config) {
    output_.clear();
    errors_.clear();
    ended_.reset();
    return runtime_->streams().Run(id, config, *this);
  }
  std::string AwaitEnd() {
    EXPECT_TRUE(env_.RunUntil([&] { return ended_.has_value(); }, kPatience).ok());
    return !ended_ ? "" : ended_->ok() ? std::to_string(**ended_) : ended_->status().message();
  }

  runtime::posix::PosixEnv env_{{.name = "test"}};
  TestFolder folder_;
  bool traced_ = false;  // without namespaces: see traced/tracer.h
  std::unique_ptr<ClusterNetwork> network_;
  std::unique_ptr<ProcessRuntime> runtime_;
  std::vector<std::string> pods_;
  std::string address_;
  std::vector<kubelet::MemoryVolume> memory_volumes_;
  kubelet::Processes processes_ = kubelet::Processes::kOwn;
  bool host_ipc_ = false;
  int containers_ = 0;
  std::map<std::string, kubelet::ContainerExit> exits_;
  std::vector<std::string> lost_;
  std::string output_;
  std::string errors_;
  std::optional<Result<int>> ended_;
};

}  // namespace kp::containers
