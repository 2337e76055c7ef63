// For unit tests: a simulated container runtime that notes what a kubelet asks of it, and fails as a test wants.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "reference/kubelet/simulated/sim_runtime.h"

namespace kp::kubelet {

// Outlives the runtime, as a machine does its kubelet.
struct RuntimeNotes {
  // ---- what the test decides ----
  std::vector<FoundPod> found;  // runs since an earlier kubelet
  bool needs_tokens = false;
  bool has_recursive_read_only = true;
  Status sandbox_error;
  Status start_error;
  Status update_error;
  Status limit_error;
  Status probe_error;
  Status hook_error;
  Status drop_error;
  Duration start_time{};                                       // of containers, on top of the usual
  std::function<void(Completion<ProbeResult> done)> on_probe;  // answers probes in the runtime's place
  std::string log_folder;                                      // "": there are no logs
  // ---- what the kubelet asked for ----
  std::string subnet;
  std::vector<SandboxConfig> sandboxes;
  std::vector<int64_t> pod_quotas_micros;
  std::vector<ContainerConfig> containers;
  std::string last_container;                 // the id of the last that has started
  std::vector<std::string> logins;            // of the last pull
  std::map<std::string, VolumePlace> places;  // by volume, as it was last set up
  std::map<std::string, VolumeFiles> files;   // by volume
  std::vector<std::string> calls;  // "forget UID", "keep UID UID", "remove ID", "stop ID 30s", "update ID QUOTA
                                   // MEMORY", "drop NAME"
  // ---- to tell it of what happens ----
  std::function<void(const ContainerExit&)> on_exit;
  std::function<void(const std::string&)> on_lost;
};

class NotingRuntime final : public SimRuntime {
 public:
  NotingRuntime(runtime::Env& env, const std::string& node_ip, RuntimeNotes& notes)
      : SimRuntime(env, node_ip), env_(env), notes_(notes) {}

  bool ReadsFiles(const ContainerConfig&) const override { return true; }  // as in real runtimes
  void Recover(Completion<std::vector<FoundPod>> done) override {
    env_.Post([done = std::move(done), found = notes_.found] { done(found); });
  }
  void RunSandbox(const SandboxConfig& config, Completion<Result<Sandbox>> done) override {
    notes_.sandboxes.push_back(config);
    if (notes_.sandbox_error.ok()) return SimRuntime::RunSandbox(config, std::move(done));
    env_.Post([done = std::move(done), error = notes_.sandbox_error] { done(error); });
  }
  Status LimitSandbox(const std::string& id, const Resources& resources) override {
    notes_.pod_quotas_micros.push_back(resources.cpu_quota_micros);
    return notes_.limit_error.ok() ? SimRuntime::LimitSandbox(id, resources) : notes_.limit_error;
  }
  void RemoveSandbox(const std::string& id, Completion<Status> done) override {
    notes_.calls.push_back("remove " + id);
    SimRuntime::RemoveSandbox(id, std::move(done));
  }
  void PullImage(const std::string& image, const std::vector<std::string>& logins, Completion<Status> done) override {
    notes_.logins = logins;
    SimRuntime::PullImage(image, logins, std::move(done));
  }
  void StartContainer(const ContainerConfig& config, Completion<Result<std::string>> done) override {
    notes_.containers.push_back(config);
    if (!notes_.start_error.ok()) {
      env_.Post([done = std::move(done), error = notes_.start_error] { done(error); });
      return;
    }
    SimRuntime::StartContainer(config, [this, done = std::move(done)](const Result<std::string>& id) {
      if (id.ok()) notes_.last_container = *id;
      if (notes_.start_time == Duration(0)) return done(id);
      env_.After(notes_.start_time, [done, id] { done(id); });
    });
  }
  void UpdateContainer(const std::string& id, const Resources& resources, Completion<Status> done) override {
    notes_.calls.push_back("update " + id + " " + std::to_string(resources.cpu_quota_micros) + " " +
                           std::to_string(resources.memory_bytes));
    if (notes_.update_error.ok()) return SimRuntime::UpdateContainer(id, resources, std::move(done));
    env_.Post([done = std::move(done), error = notes_.update_error] { done(error); });
  }
  void StopContainer(const std::string& id, Duration grace) override {
    notes_.calls.push_back("stop " + id + " " + FormatDuration(grace));
    SimRuntime::StopContainer(id, grace);
  }
  void Probe(const std::string& id, const api::Value& probe, Completion<ProbeResult> done) override {
    if (notes_.on_probe) return notes_.on_probe(std::move(done));
    if (notes_.probe_error.ok()) return SimRuntime::Probe(id, probe, std::move(done));
    env_.Post([done = std::move(done), error = notes_.probe_error] { done({error}); });
  }
  void RunHook(const std::string& id, const api::Value& handler, Completion<Status> done) override {
    if (notes_.hook_error.ok()) return SimRuntime::RunHook(id, handler, std::move(done));
    env_.Post([done = std::move(done), error = notes_.hook_error] { done(error); });
  }
  void OnExit(std::function<void(const ContainerExit&)> on_exit) override {
    notes_.on_exit = on_exit;
    SimRuntime::OnExit(std::move(on_exit));
  }
  void OnSandboxLost(std::function<void(const std::string&)> on_lost) override { notes_.on_lost = std::move(on_lost); }
  bool HasRecursiveReadOnly(const std::string&) const override { return notes_.has_recursive_read_only; }
  bool NeedsTokens() const override { return notes_.needs_tokens; }
  Status SetUpVolume(const std::string& pod_uid, const std::string& volume, const VolumePlace& place) override {
    notes_.places[volume] = place;
    return SimRuntime::SetUpVolume(pod_uid, volume, place);
  }
  Status WriteVolume(const std::string& pod_uid, const std::string& volume, const VolumeFiles& files) override {
    notes_.files[volume] = files;
    return SimRuntime::WriteVolume(pod_uid, volume, files);
  }
  Status DropKept(const std::string& name) override {
    notes_.calls.push_back("drop " + name);
    return notes_.drop_error.ok() ? SimRuntime::DropKept(name) : notes_.drop_error;
  }
  Result<std::string> LogPath(const std::string& pod_uid, const std::string& container, int64_t attempt) override {
    if (notes_.log_folder.empty()) return SimRuntime::LogPath(pod_uid, container, attempt);
    return notes_.log_folder + "/" + container + "." + std::to_string(attempt);
  }
  void ForgetPod(const std::string& pod_uid) override {
    notes_.calls.push_back("forget " + pod_uid);
    SimRuntime::ForgetPod(pod_uid);
  }
  void ForgetOtherPods(const std::set<std::string>& pod_uids) override {
    std::string call = "keep";
    for (const std::string& uid : pod_uids) call += " " + uid;
    notes_.calls.push_back(call);
  }
  void SetPodCidr(const std::string& cidr) override {
    notes_.subnet = cidr;
    SimRuntime::SetPodCidr(cidr);
  }

 private:
  runtime::Env& env_;
  RuntimeNotes& notes_;
};

}  // namespace kp::kubelet
