// Breaks a cluster while a test runs on it, by a schedule drawn from a seed and within a quorum budget, and makes it
// whole again.
#pragma once

#include <list>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "chaos/faults/injector.h"
#include "chaos/faults/quorum_budget.h"
#include "chaos/faults/schedule.h"
#include "fixtures/backends/cluster/cluster.h"
#include "reports/results.h"

namespace kp::chaos {

struct NemesisOptions {
  uint64_t seed = 1;
  ScheduleOptions schedule;
  // How long a settle lets faults work on, at most.
  Duration most_lingering = 4s;
  // How long a healed cluster may take until it answers.
  Duration recovery = 60s;
};

class Nemesis {
 public:
  // The cluster has a FaultPort.
  Nemesis(fixtures::Cluster& cluster, NemesisOptions options);
  ~Nemesis() { Stop(); }
  Nemesis(const Nemesis&) = delete;
  Nemesis& operator=(const Nemesis&) = delete;

  void Start();
  // Processes of this component ("kubelet") are not killed any more.
  void Spare(std::string_view component) { spared_.insert(std::string(component)); }
  // No new faults; those under way end at once.
  void Stop();
  bool active() const { return active_; }

  // Pumps: for a drawn while with faults on, then Stop, then until every process runs, every member of the
  // store answers and the nodes are ready. False when it does not within `recovery`.
  bool Settle();

  // Whether something was broken at `since` or after it, or shortly before.
  bool Overlapped(Time since) const;

  // Times are the cluster's.
  const std::vector<reports::TimelineEntry>& log() const { return log_; }
  // Faults by name. A fault's effect is counted when it ends.
  const std::map<std::string, Tally>& tallies() const { return injector_.tallies(); }

 private:
  void ScheduleNext();
  void Inject(const PlannedFault& planned);
  bool Allows(const fixtures::Fault& fault) const;
  void OnBegun(const PlannedFault& planned);
  void OnEnded(const PlannedFault& planned);
  void Note(const std::string& event, const std::string& detail);

  fixtures::Cluster& cluster_;
  fixtures::FaultPort& port_;
  NemesisOptions options_;
  Schedule schedule_;
  QuorumBudget budget_;
  Random random_;
  bool active_ = false;
  int lasting_ = 0;                            // faults begun and not ended
  std::optional<Time> broken_;                 // when something was broken last
  Time ends_itself_{};                         // when the last fault that cannot be undone is over
  std::set<std::string, std::less<>> spared_;  // components that are not killed
  std::vector<reports::TimelineEntry> log_;
  int drawn_ = 0;  // since the start
  runtime::Timer next_;
  std::list<runtime::Timer> refunds_;  // to the budget
  Injector injector_;
};

}  // namespace kp::chaos
