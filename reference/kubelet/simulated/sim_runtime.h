// A container runtime without containers: programs are read off command lines (script.h) and take place in
// the Env's time. It keeps them in memory; a restarted kubelet finds nothing running.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "reference/base/boxed.h"
#include "reference/kubelet/runtime.h"
#include "reference/kubelet/runtime/pod_addresses.h"
#include "reference/kubelet/runtime/served_metrics.h"
#include "reference/kubelet/simulated/script.h"
#include "reference/kubelet/simulated/sim_images.h"
#include "reference/kubelet/simulated/sim_pages.h"
#include "reference/kubelet/simulated/sim_program.h"
#include "reference/kubelet/simulated/sim_rules.h"
#include "reference/runtime/env.h"

namespace kp::kubelet {

// Folders of the node that a driver shows at other paths, as a bind mount does: the original by the path.
using SimFolders = std::map<std::string, std::string>;

class SimRuntime : public ContainerRuntime,
                   public ContainerService,
                   public ImageService,
                   public VolumeService,
                   public StreamService,
                   public LogService,
                   public ServedMetrics {
 public:
  // Asks `host` ("10.96.0.10:80") for a page, from the pod with this address.
  using Browser = std::function<void(const std::string& pod, const std::string& host, Completion<SimOutcome> done)>;

  // Without a browser pods reach nobody.
  SimRuntime(runtime::Env& env, std::string node_ip, Browser browser = nullptr, std::string second_node_ip = "");
  // What the containers of this pod do; nothing: what their command lines say.
  using Planner = std::function<std::optional<SimPlan>(const std::string& ns, const std::string& pod)>;
  void Follow(Planner planner) { planner_ = std::move(planner); }
  // Gives containers logs, as files in this folder. Without it there are none.
  void KeepLogs(std::string folder) { log_folder_ = std::move(folder); }
  void KeepImages(const std::string& folder) { images_.KeepIn(folder); }

  // Lets the test image's web servers answer at their pods' addresses, which only a simulated network has, and
  // lifecycle handlers ask them.
  void UseNetwork() { visits_ = std::make_unique<SimVisits>(env_); }

  // Lets its containers meet these faults. Call it before any of them runs.
  void MeetFaults(std::shared_ptr<PodFaults> faults);

  // For whoever mounts volumes.
  const std::shared_ptr<SimFolders>& folders() const { return folders_; }

  ContainerService& containers() override { return *this; }
  ImageService& images() override { return *this; }
  VolumeService& volumes() override { return *this; }
  StreamService& streams() override { return *this; }
  LogService& logs() override { return *this; }

  std::string Version() const override { return "simulated://0.1.0"; }
  // What its containers use, and on the disk its images. Files with a text are too small to count.
  NodeRoom MeasureNode(const NodeSize& size) const override;
  void Recover(Completion<std::vector<FoundPod>> done) override;
  void RunSandbox(const SandboxConfig& config, Completion<Result<Sandbox>> done) override;
  Status LimitSandbox(const std::string& id, const Resources& resources) override;
  void RemoveSandbox(const std::string& id, Completion<Status> done) override;
  void HasImage(const std::string& image, Completion<bool> done) override;
  Status CheckImageName(const std::string& image) const override { return SimImages::CheckName(image); }
  void ListImages(Completion<std::vector<NodeImage>> done) override;
  void PullImage(const std::string& image, const std::vector<std::string>& logins, Completion<Status> done) override;
  void RemoveUnused(std::function<void()> done) override;
  void StartContainer(const ContainerConfig& config, Completion<Result<std::string>> done) override;
  std::string ImageOf(const std::string& id) const override;
  bool ReportsUsers() const override { return true; }
  // A simulated volume has no mounts below it.
  bool HasRecursiveReadOnly(const std::string&) const override { return true; }
  // Images have no content here, so this is known only if the pod names both the user and the group.
  std::optional<ContainerUser> UserOf(const std::string& id) const override;
  void UpdateContainer(const std::string&, const Resources&, Completion<Status> done) override {
    env_.Post([done = std::move(done)] { done(Status::Ok()); });  // it uses nothing
  }
  void StopContainer(const std::string& id, Duration grace) override;
  void Probe(const std::string& id, const api::Value& probe, Completion<ProbeResult> done) override;
  void RunHook(const std::string& id, const api::Value& handler, Completion<Status> done) override;
  void OnExit(std::function<void(const ContainerExit&)> on_exit) override { on_exit_ = std::move(on_exit); }
  bool NeedsTokens() const override { return false; }
  bool NeedsTokensFor(const api::Value& pod) const override { return NeedsTokens() || PrintsVariablesOrFiles(pod); }
  bool ReadsFiles(const ContainerConfig& config) const override { return UsesFiles(config); }
  Status SetUpVolume(const std::string& pod_uid, const std::string& volume, const VolumePlace& place) override;
  void MeasureDisk(const DiskParts& parts, Completion<DiskUse> done) override;
  Result<VolumeUse> RoomOf(const std::string& pod_uid, const std::string& volume, const VolumePlace& place) override;
  Status DropKept(const std::string& name) override;
  Status WriteVolume(const std::string& pod_uid, const std::string& volume, const VolumeFiles& files) override;
  Result<std::string> ReadVolume(const std::string& pod_uid, const std::string& volume,
                                 const std::string& path) override;
  void OnSandboxLost(std::function<void(const std::string&)>) override {}  // none ever is
  std::unique_ptr<Program> Run(const std::string& id, const ProgramConfig& config, ProgramHandler& handler) override;
  std::unique_ptr<Program> Attach(const std::string& id, const ProgramConfig& config, ProgramHandler& handler) override;
  std::unique_ptr<Program> Forward(const std::string& sandbox, int port, ProgramHandler& handler) override;
  // An idle program's.
  Result<ContainerUsage> Usage(const std::string& id) override;
  std::map<std::string, double> MetricsOf(const std::string& container_id) const override;
  Result<std::string> LogPath(const std::string& pod_uid, const std::string& container, int64_t attempt) override;
  void ForgetPod(const std::string& pod_uid) override {
    files_.Remove("/pods/" + pod_uid);
    std::erase_if(logs_, [&](const auto& log) { return log.first.find(pod_uid) != std::string::npos; });
  }
  void ForgetOtherPods(const std::set<std::string>&) override {}
  void SetPodCidr(const std::string& cidr) override;

 private:
  struct Pod;
  // What a container's program does.
  struct Conduct {
    Script script;
    SimPlan plan;
    std::string sought;  // it waits for a program whose command line has this word

    bool operator==(const Conduct&) const = default;
  };
  struct Container {
    const Script& script() const { return conduct->script; }
    const SimPlan& plan() const { return conduct->plan; }
    const std::string& sought() const { return conduct->sought; }

    std::string sandbox_id;
    std::shared_ptr<const ContainerConfig> config;
    bool uses_files = false;  // else it shares a reduced config with similar containers, which saves 3 kB
    std::shared_ptr<const Conduct> conduct;
    std::shared_ptr<LoadShare> share;   // of the plan's load
    std::optional<std::string> memory;  // of a program that compares files
    BoxedString message;
    std::unique_ptr<SimPages> pages;
    Time started_at;
    uint64_t taken_bytes = 0;  // by faults
    uint64_t busy_nanos = 0;   // the same, counted until this time
    Time busy_until{};
    std::vector<std::weak_ptr<const runtime::Task>> programs;  // kill those that others run in it
  };

  std::string LogFile(const std::string& pod_uid, const std::string& container, int64_t attempt) const;
  static std::shared_ptr<const Conduct> ConductOf(const ContainerConfig& config, const SimPlan& plan);
  // Gives the container its mounts, and the files that a kernel and a runtime provide.
  ContainerConfig WithFiles(Pod& pod, ContainerConfig config);
  void Look(const std::string& id);
  void LookAgain();
  bool Sees(const Container& container, std::string_view word) const;
  // Whether it has begun to use what its script says.
  bool IsUsing(const Container& container) const;
  uint64_t MemoryOf(const Container& container) const;
  void Browse(const std::string& id, const Pod& pod, const std::string& host);
  // What a container says of its end.
  std::string LastWordsOf(const Container& container, int code) const;
  void Exit(const std::string& id, int code, std::string reason);
  std::unique_ptr<Program> RunIn(Container& container, const ProgramConfig& config, ProgramHandler& handler);
  static void EndPrograms(const Container& container);
  // Kills the container once its program has taken more memory than the others in its pod have left.
  void WatchPodMemory(const std::string& id);
  // In sim_runtime_faults.cc.
  void ApplyFaults();
  void Apply(const std::shared_ptr<PodFault>& fault);
  void CountBusyCpus(const std::string& id, Container& container);
  int64_t TakenOfNode(PodFault::Kind kind, int64_t free) const;
  bool IsPaused(const std::string& id) const;

  runtime::Env& env_;
  std::string node_ip_;
  std::string second_node_ip_;
  Browser browser_;
  Planner planner_;
  Random random_;
  PodAddresses addresses_;
  struct Pod {
    std::string address;
    std::string uid;
    std::string ns;
    std::string name;
    Processes processes = Processes::kOwn;
    bool host_ipc = false;
    std::string hostname = {};
    BoxedString second_address = {};
    std::shared_ptr<const std::string> resolv_conf = {};  // until a container needs the file
    int64_t memory_limit_bytes = 0;                       // 0: none
  };
  std::map<std::string, Pod> sandboxes_;  // by id
  SimFiles files_;
  const std::shared_ptr<SimFolders> folders_ = std::make_shared<SimFolders>();
  std::string log_folder_;
  std::shared_ptr<PodFaults> faults_ = std::make_shared<PodFaults>();
  FaultyProbes probes_{env_};
  std::unique_ptr<SimVisits> visits_;        // null: pods have no network
  std::map<std::string, std::string> logs_;  // by path, of those that have said something
  std::map<std::string, Container> containers_;
  bool has_had_lookers_ = false;  // containers that look at files or at other containers
  SimImages images_{env_};
  std::function<void(const ContainerExit&)> on_exit_;
  Alive alive_;
};

}  // namespace kp::kubelet
