// A traffic pod outside any experiment. It has a journal and a guard of its own, so it ends with this process.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "chaos/experiments/host/experiment_cluster.h"
#include "chaos/experiments/host/undo_guard.h"
#include "chaos/experiments/runner/faults/experiment_journal.h"
#include "chaos/experiments/runner/stop_listener.h"
#include "chaos/experiments/runner/traffic/traffic_pod.h"

namespace kp::chaos {

// Opens the journal of a run that only creates this pod. `chaos stop` knows the run by `name`.
Result<OpenRun> OpenJournalOfPod(fixtures::Cluster& cluster, const std::string& name, const api::Value& pod,
                                 const std::string& id);

class GuardedTraffic {
 public:
  GuardedTraffic(fixtures::Cluster& cluster, const Ground& ground, const TrafficRoute& route, Duration lifetime,
                 const std::vector<std::string>& avoided_nodes);

  // `chaos stop` knows the traffic by `name`.
  Status Start(const std::string& name, const std::vector<Objective>& objectives, const ReadVariable& variable);
  // See TrafficPod::Launch.
  Status Launch(const std::string& name, const ReadVariable& variable);
  // The error says what is left.
  Status Remove();
  // Lets the guard remove the pod, in place of Remove. Unlike that, it can be called from the event loop.
  void RemoveInBackground() { guard_.UndoNow(); }

  TrafficPod& pod() { return pod_; }
  const std::string& id() const { return id_; }
  const std::vector<std::string>& avoided_nodes() const { return avoided_nodes_; }
  const std::string& stopped_by() const { return stopped_by_; }
  const std::string& journal_namespace() const { return journal_->ns; }

 private:
  Status Open(const std::string& name);

  fixtures::Cluster& cluster_;
  const std::vector<std::string> avoided_nodes_;
  const std::string id_;
  UndoGuard guard_;
  std::optional<OpenRun> journal_;
  std::string stopped_by_;
  TrafficPod pod_;
  StopListener stop_;
};

}  // namespace kp::chaos
