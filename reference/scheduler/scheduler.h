// kube-scheduler: watches pods and nodes, decides, binds.
//
// Once a node is chosen, the pod counts on it at once, before the API has the binding: the next decision takes that
// into account. This assumption ends when the watch shows the binding, or when the API refuses it. Without an answer it
// stays.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "reference/client/event_recorder.h"
#include "reference/client/leader_election.h"
#include "reference/metrics/page.h"
#include "reference/scheduler/attempts.h"
#include "reference/scheduler/cycle.h"
#include "reference/scheduler/devices/device_claims.h"
#include "reference/scheduler/extender.h"
#include "reference/scheduler/preemptor.h"
#include "reference/scheduler/queue.h"
#include "reference/scheduler/watches.h"

namespace kp::scheduler {

struct SchedulerOptions {
  client::KubeClientOptions client;
  std::string identity;  // in the lease; unique per process
  bool leader_elect = true;
  client::LeaderElectionOptions lease = {};  // without a name: that of upstream's
  // Each for the pods that name it; none: the default one, for those that name `scheduler_name`.
  std::vector<Profile> profiles = {};
  std::string scheduler_name = "default-scheduler";
  std::vector<ExtenderOptions> extenders = {};
  QueueOptions queue = {};
  Duration volume_timeout = 10min;  // after which a pod whose volumes are not there is decided on again
  Duration device_timeout = 10min;  // likewise for the binding conditions of its devices
  // RM-1.3-12: bind by PATCH of spec.nodeName instead of the binding subresource.
  bool bind_by_patch = false;
};

class Scheduler {
 public:
  static Result<std::unique_ptr<Scheduler>> Create(runtime::Env& env, const SchedulerOptions& options);
  // With a client that is there already.
  static Result<std::unique_ptr<Scheduler>> Create(runtime::Env& env, const SchedulerOptions& options,
                                                   std::unique_ptr<client::KubeClient> client);
  ~Scheduler();

  bool leading() const { return watches_ != nullptr; }
  uint64_t bound() const { return bound_; }
  void WriteMetrics(metrics::Page& page) const;

 private:
  using Pod = std::shared_ptr<const PodInfo>;
  // What decides about the pods of one scheduler name, and tells of it.
  struct Desk {
    Profile profile;
    client::EventRecorder recorder;
    Attempts attempts = {};
  };
  // A pod that extenders are asked about. Nodes may go meanwhile, so they are known by their names.
  struct Asked {
    Pod pod;
    std::map<std::string, size_t> counts;
    std::vector<std::string> resolvable;
    std::set<std::string_view> refused_by;
    bool nominated;
  };

  Scheduler(runtime::Env& env, const SchedulerOptions& options, std::unique_ptr<client::KubeClient> client,
            Extenders extenders);
  void Lead();
  Desk& DeskOf(const PodInfo& pod);

  // scheduler_events.cc
  bool IsOurs(const api::Value& object) const;
  void OnPod(const api::Value& old, const api::Value& now);
  void OnPlacedPod(const api::Value& old, const api::Value& now);
  void OnNode(const api::Value& old, const api::Value& now);
  void OnNamespace(const api::Value& old, const api::Value& now);
  void OnClaim(const api::Value& old, const api::Value& now);
  void Changed(Change change);
  void Retry(const std::string& key);
  void ApplyChanges();
  bool MayHelp(const PodInfo& waiting, const Refusers& refusers, const Change& change) const;

  void Wake();
  void Work();
  Pod WithDevices(const Pod& pod) const;
  void Decide(const Pod& pod);
  void OnAdvice(const Asked& asked, const Advice& advice);
  void FindRoom(const Pod& pod, Decision decision);
  void GiveUp(const Pod& pod, Decision decision, std::vector<Room> rooms);
  void Assign(const Pod& pod, const std::string& node);
  void AskForVolumes(const Pod& pod, const std::string& node, const std::vector<std::string>& claims);

  // scheduler_writes.cc
  void Bind(const Pod& pod, const std::string& node);
  void OnReserved(const Pod& pod, const std::string& node, const Status& reserved);
  void ChooseBinder(const Pod& pod, const std::string& node);
  void SendBinding(const Pod& pod, const std::string& node);
  void OnBound(const Pod& pod, const std::string& node, const api::ApiResult<api::Value>& result);
  void TakeBack(const Pod& pod);
  void OnError(const Pod& pod, const std::string& message);
  void Report(const PodInfo& pod, std::string_view reason, const std::string& message,
              const std::optional<std::string>& nomination = {});
  void PatchStatus(const PodInfo& pod, const api::Value& status);

  // scheduler_metrics.cc
  void CountAttempt(const PodInfo& pod, AttemptResult result);
  size_t CountGatedPods() const;

  runtime::Env& env_;
  SchedulerOptions options_;
  std::unique_ptr<client::KubeClient> client_;
  std::unique_ptr<client::LeaderElector> elector_;
  std::unique_ptr<Watches> watches_;                                 // null until it leads
  std::unique_ptr<DeviceClaims> devices_;                            // likewise
  std::map<std::string, std::unique_ptr<Desk>, std::less<>> desks_;  // by scheduler name
  ClusterState cluster_;
  Queue queue_;  // of pods that wait for a node
  Cycle cycle_;
  Preemptor preemptor_;
  Extenders extenders_;
  bool asking_ = false;  // them; no other pod is decided on meanwhile
  // They have a node, where their room is kept, and claims that get their volumes there before the pod is bound.
  std::map<std::string, Pod> awaiting_volumes_;
  std::map<std::string, std::string> assumed_;                // key to uid of pods whose binding is under way
  std::vector<Change> changes_;                               // since the last decision
  std::vector<Change> arrivals_;                              // of pods on nodes
  std::map<std::string, std::pair<std::string, Time>> told_;  // why pods wait, and when their events said so
  runtime::Timer wake_;
  bool posted_ = false;
  uint64_t bound_ = 0;
  int unanswered_bindings_ = 0;
  Alive alive_;
};

}  // namespace kp::scheduler
