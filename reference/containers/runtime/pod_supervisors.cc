#include "reference/containers/runtime/pod_supervisors.h"

#include <signal.h>

#include <algorithm>
#include <utility>

#include "reference/containers/kernel/pod_fields.h"
#include "reference/containers/kubelet_directory.h"
#include "reference/containers/orphan_cleanup.h"
#include "reference/containers/runtime/supervisor_process.h"

namespace kp::containers {

using kubelet::ContainerExit;

namespace {

constexpr Duration kReapPeriod = 10ms;
constexpr char kProgram[] = "/pod-supervisor";

WallTime TimeOf(int64_t nanos) { return WallTime(Duration(nanos)); }

ContainerExit ExitOf(const ContainerReport& report) {
  std::string reason = report.out_of_memory ? "OOMKilled" : report.exit_code == 0 ? "Completed" : "Error";
  return {report.id, static_cast<int>(report.exit_code), std::move(reason), TimeOf(report.finished_at), report.message};
}

kubelet::FoundPod FoundPodOf(const PodReport& report) {
  const PodSpec& pod = report.pod;
  kubelet::FoundPod found{
      {pod.ns, pod.name, pod.uid, pod.hostname, pod.host_network}, {pod.id, pod.address, pod.second_address}, {}};
  for (const ContainerReport& container : report.containers) {
    found.containers.push_back({container.name, container.attempt, container.running, TimeOf(container.started_at),
                                ExitOf(container), container.spec_image});
  }
  return found;
}

}  // namespace

Status PodSupervisors::Install(const std::string& node_folder) {
  const Status made = MakeFolders(node_folder + "/pods", 0700);
  return made.ok() ? WriteFile(node_folder + kProgram, SupervisorProgram(), 0700) : made;
}

void PodSupervisors::Connect(const std::string& folder, Pod& pod) {
  const std::string id = pod.spec.id;
  PodLink::Events events;
  events.on_report = [this, id](const Result<PodReport>& report) {
    auto done = std::move(pods_.at(id).on_report);
    pods_.at(id).on_report = nullptr;
    if (done) done(report);
  };
  events.on_exit = [this, id](const ContainerReport& report) {
    pods_.at(id).running.erase(report.id);
    Report([this, exit = ExitOf(report)] { on_exit_(exit); });
  };
  // The link is on the call stack.
  events.on_gone = [this, id] { env_.Post(alive_.Wrap([this, id] { OnGone(id); })); };
  pod.link = std::make_unique<PodLink>(env_, SocketOf(folder), std::move(events));
}

void PodSupervisors::Report(std::function<void()> event) { held_ ? held_->push_back(std::move(event)) : event(); }

void PodSupervisors::Recover(Completion<std::vector<kubelet::FoundPod>> done) {
  struct Search {
    std::vector<kubelet::FoundPod> found;
    size_t left = 1;
    Completion<std::vector<kubelet::FoundPod>> done;
  };
  auto search = std::make_shared<Search>();
  search->done = std::move(done);
  // What happens to a pod after its answer is reported after the answers of all.
  held_.emplace();
  auto answered = [this, search] {
    if (--search->left > 0) return;
    search->done(std::move(search->found));
    const auto held = *std::exchange(held_, std::nullopt);
    for (const auto& event : held) event();
  };
  for (const std::string& name : FoldersIn(folder_ + "/pods")) {
    const std::string folder = folder_ + "/pods/" + name;
    // CSI drivers publish volumes in pods/UID/volumes, which does not belong to a supervisor.
    if (IsPodUid(name)) RemoveEmptyPodDirectory(folder);
    if (!IsSandboxName(name)) continue;
    auto text = ReadFile(folder + "/pod");
    auto spec = text.ok() ? FromRecord<PodSpec>(*text) : Result<PodSpec>(text.status());
    const std::string id = spec.ok() ? spec->id : name;
    Pod& pod = pods_[id];
    if (spec.ok()) pod.spec = *spec;
    pod.spec.id = id;
    ++search->left;
    pod.on_report = [this, id, search, answered](const Result<PodReport>& report) {
      if (report.ok() && report->error.empty()) {
        network_.KeepAddress(report->pod.address);
        for (const ContainerReport& container : report->containers) {
          pod_of_[container.id] = id;
          if (container.running) pods_.at(id).running[container.id] = container.user;
        }
        search->found.push_back(FoundPodOf(*report));
      } else if (report.ok()) {
        pods_.at(id).link->Remove();
      } else {
        env_.Post(alive_.Wrap([this, id] { OnGone(id); }));
      }
      answered();
    };
    Connect(folder, pod);
  }
  env_.Post(alive_.Wrap(answered));
}

void PodSupervisors::Run(PodSpec spec, const std::map<std::string, std::string>& files,
                         Completion<Result<kubelet::Sandbox>> done) {
  const std::string id = spec.id;
  const std::string folder = FolderOf(id);
  const bool is_ours = !spec.host_network && !spec.bridge.empty();
  const auto address = !is_ours ? Result<std::string>(spec.address) : network_.TakeAddress();
  if (!address.ok()) return env_.Post([done = std::move(done), status = address.status()] { done(status); });
  spec.address = *address;
  if (is_ours) spec.second_address = network_.SecondAddressOf(*address);
  const Status announced = Announce(spec);
  const Result<int> pid = announced.ok() ? StartSupervisor(folder_ + kProgram, folder, spec) : announced;
  if (!pid.ok()) {
    Release(spec);
    return env_.Post([done = std::move(done), status = pid.status()] { done(status); });
  }
  for (const auto& [name, text] : files) {
    const Status written = WriteFile(folder + "/" + name, text, 0644);
    if (!written.ok()) env_.Log(runtime::Severity::kError, "containers", written.message());
  }
  Pod& pod = pods_[id];
  pod.spec = std::move(spec);
  pod.pid = *pid;
  pod.on_report = [this, id, done = std::move(done)](const Result<PodReport>& report) {
    if (report.ok() && report->error.empty())
      return done(kubelet::Sandbox{id, report->pod.address, report->pod.second_address});
    Status why = report.ok() ? Status(Code::kUnavailable, report->error) : report.status();
    if (report.ok()) {
      pods_.at(id).link->Remove();
    } else {
      env_.Post(alive_.Wrap([this, id] { OnGone(id); }));
    }
    done(why);
  };
  Connect(folder, pod);
}

Status PodSupervisors::SetAddresses(const kubelet::Sandbox& sandbox) {
  const auto pod = pods_.find(sandbox.id);
  if (pod == pods_.end()) return {Code::kNotFound, "sandbox is gone"};
  pod->second.spec.address = sandbox.ip;
  pod->second.spec.second_address = sandbox.second_ip;
  return Announce(pod->second.spec);
}

Status PodSupervisors::Announce(const PodSpec& pod) {
  if (pod.host_network) return Status::Ok();
  const Status first = network_.Announce(pod.address);
  return first.ok() ? network_.Announce(pod.second_address) : first;
}

void PodSupervisors::Release(const PodSpec& pod) {
  if (pod.host_network) return;
  network_.FreeAddress(pod.address);
  network_.Withdraw(pod.address);
  network_.Withdraw(pod.second_address);
}

void PodSupervisors::Remove(const std::string& id, Completion<Status> done) {
  auto pod = pods_.find(id);
  if (pod == pods_.end()) return env_.Post([done = std::move(done)] { done(Status::Ok()); });
  pod->second.removals.push_back(std::move(done));
  pod->second.link->Remove();
}

// Its supervisor has ended: as it should after a removal, or because somebody killed it.
void PodSupervisors::OnGone(const std::string& id) {
  auto at = pods_.find(id);
  if (at == pods_.end()) return;
  Pod& pod = at->second;
  const std::string folder =
      pod.spec.group.empty() && pod.spec.address.empty() ? folder_ + "/pods/" + id : FolderOf(id);
  if (!CleanUpPod(folder)) {
    env_.After(kReapPeriod, alive_.Wrap([this, id] { OnGone(id); }));
    return;
  }
  Pod gone = std::move(pod);
  pods_.erase(at);
  Release(gone.spec);
  std::erase_if(pod_of_, [&](const auto& entry) { return entry.second == id; });
  if (gone.pid != 0) Bury(gone.pid);
  for (const auto& [container, user] : gone.running) {
    Report([this, exit = ContainerExit{container, 128 + SIGKILL, "Error", env_.Wall(), ""}] { on_exit_(exit); });
  }
  if (gone.removals.empty()) Report([this, id] { on_lost_(id); });
  for (const auto& done : gone.removals) done(Status::Ok());
}

void PodSupervisors::Bury(int pid) {
  if (!Reap(pid)) env_.After(kReapPeriod, alive_.Wrap([this, pid] { Bury(pid); }));
}

void PodSupervisors::Start(const std::string& pod, ContainerSpec container, Completion<Result<std::string>> done) {
  const std::string id = container.id;
  pod_of_[id] = pod;
  pods_.at(pod).link->Start(std::move(container),
                            [this, id, pod, done = std::move(done)](const Result<ContainerReport>& report) {
                              const auto at = pods_.find(pod);
                              if (report.ok() && at != pods_.end()) at->second.running[id] = report->user;
                              if (!report.ok()) pod_of_.erase(id);
                              done(report.ok() ? Result<std::string>(id) : report.status());
                            });
}

void PodSupervisors::Stop(const std::string& container, Duration grace) {
  const auto pod = pod_of_.find(container);
  if (pod != pod_of_.end()) pods_.at(pod->second).link->Stop(container, std::max(grace, Duration(0)));
}

const PodSpec* PodSupervisors::Find(const std::string& pod) const {
  const auto at = pods_.find(pod);
  return at == pods_.end() ? nullptr : &at->second.spec;
}

const PodSpec* PodSupervisors::PodOf(const std::string& container) const {
  const auto pod = pod_of_.find(container);
  return pod == pod_of_.end() ? nullptr : Find(pod->second);
}

std::optional<kubelet::ContainerUser> PodSupervisors::UserOf(const std::string& container) const {
  const PodSpec* pod = PodOf(container);
  if (pod == nullptr) return std::nullopt;
  const auto& running = pods_.at(pod->id).running;
  const auto at = running.find(container);
  if (at == running.end() || at->second.groups.empty()) return std::nullopt;
  return kubelet::ContainerUser{at->second.user, at->second.group, at->second.groups};
}

std::string PodSupervisors::NetworkOf(const std::string& pod) const {
  const auto supervisor = ReadFile(FolderOf(pod) + "/pid");
  return "/proc/" + (supervisor.ok() ? *supervisor : "none") + "/ns/net";
}

std::string PodSupervisors::SocketOfPod(const std::string& pod) const { return SocketOf(FolderOf(pod)); }

std::string PodSupervisors::SocketOfContainer(const std::string& container) const {
  const PodSpec* pod = PodOf(container);
  return pod == nullptr ? SocketOf(folder_ + "/none") : SocketOfPod(pod->id);
}

std::string PodSupervisors::SeenFromOutside(const std::string& pod_uid, const std::string& path) const {
  for (const auto& [id, pod] : pods_) {
    if (pod.spec.uid != pod_uid) continue;
    for (const MemoryMount& mount : pod.spec.memory) {
      if (mount.path != path) continue;
      const auto supervisor = ReadFile(FolderOf(id) + "/pid");
      return "/proc/" + (supervisor.ok() ? *supervisor : "none") + "/root" + path;
    }
  }
  return path;
}

}  // namespace kp::containers
