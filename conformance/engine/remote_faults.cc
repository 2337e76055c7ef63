#include "conformance/engine/remote_faults.h"

#include <algorithm>
#include <csignal>
#include <exception>
#include <map>

#include "chaos/experiments/drawn/drawn_faults.h"
#include "chaos/experiments/host/local_runs.h"
#include "chaos/experiments/runner/experiment_history.h"
#include "conformance/guest/guest_run.h"
#include "fixtures/backends/cluster/waiting.h"
#include "reference/containers/kernel/interruption.h"

namespace kp::conformance {
namespace {

using chaos::DrawnFaults;
using reports::TestResult;
using reports::TimelineEntry;

constexpr char kJournalNamespace[] = "default";
constexpr Duration kTimeToBeHealthy = 1min;

// Returns "", or what is still wrong.
std::string AwaitHealth(fixtures::Cluster& cluster, const chaos::FaultMenu& menu) {
  const fixtures::Waiting waiting("the control plane to become healthy");
  const Time deadline = cluster.env().Now() + kTimeToBeHealthy;
  while (true) {
    std::string trouble = chaos::FindTrouble(cluster, menu);
    if (trouble.empty() || cluster.env().Now() >= deadline || containers::IsInterrupted()) return trouble;
    cluster.Pump([] { return false; }, 1s);
  }
}

std::set<std::string> IdleTargetsOf(const Entry& entry) {
  std::set<std::string> idle;
  if (!RunsPods(entry)) idle.insert("kubelet");
  if (!NeedsScheduler(entry)) idle.insert("scheduler");
  return idle;
}

std::vector<TimelineEntry> LogOf(const DrawnFaults& faults) {
  std::vector<TimelineEntry> log;
  const auto note = [&log](Time at, const std::string& event, const std::string& detail) {
    log.push_back({at.time_since_epoch(), "fault", event, detail});
  };
  for (const DrawnFaults::Round& round : faults.rounds()) {
    if (round.span) {
      note(round.span->from, round.name, round.span->what);
      note(round.span->to, "end", round.effect.empty() ? "no effect" : round.effect);
    }
    if (!round.problem.empty()) note(round.ended, round.name, "did not go as planned: " + round.problem);
    if (round.span && (&round != &faults.rounds().back() || faults.trouble().empty()))
      note(round.ended, "recovered", "");
  }
  return log;
}

Disturbance DisturbanceBy(DrawnFaults& faults, DrawnFaults::Timing timing) {
  Disturbance disturbance;
  disturbance.gate.settle = disturbance.end = [&faults] { return faults.Settle(); };
  disturbance.gate.resume = [&faults] {
    // The test or its trial is ending, and a failure is best shrunk without faults.
    faults.Start(std::uncaught_exceptions() == 0 ? DrawnFaults::Timing::kSoon : DrawnFaults::Timing::kNever);
  };
  disturbance.gate.spare = [](std::string_view) {};  // containers outlive a real kubelet
  disturbance.gate.overlapped = [&faults](Time since) { return faults.Overlapped(since); };
  disturbance.begins_after_setup = true;
  disturbance.begin = [&faults, timing] { faults.Start(timing); };
  disturbance.log = [&faults] { return LogOf(faults); };
  return disturbance;
}

}  // namespace

Status RemoteFaults::Open(fixtures::Cluster& cluster, const ClusterShape& shape) {
  const std::string number = cluster.env().random().NameSuffix(8);
  if (const auto orders = chaos::OwnOrders(cluster, number); !orders.ok()) return orders.status();
  if (const std::string trouble = AwaitHealth(cluster, menu_); !trouble.empty())
    return {Code::kFailedPrecondition, "--faults needs a healthy control plane, but " + trouble};
  guard_.emplace(chaos::Ground{.kubeconfig = shape.kubeconfig, .context = shape.context}, number, kJournalNamespace);
  Result<chaos::OpenRun> run = chaos::OpenJournal(cluster, menu_.experiment, number, kJournalNamespace);
  if (!run.ok()) return run.status();
  run_ = std::move(*run);
  const std::string by = chaos::WhoAmI(cluster) + " (" + chaos::UserAndMachine() + ")";
  // As in an experiment, the history is no condition of the run.
  (void)chaos::Record(cluster, {FormatRfc3339(cluster.env().Wall()), number, menu_.experiment.name, by, ""}, run_->ns);
  listener_.emplace(
      cluster, [] { return std::string(); }, [](const std::string&) { raise(SIGTERM); });
  listener_->ReadJournal(chaos::JournalOf(number, run_->ns));
  return Status::Ok();
}

JobReport RemoteFaults::Run(const GuestRun& guest, const Job& job, const Entry& entry,
                            fixtures::Cluster& cluster) const {
  DrawnFaults::Options options{run_->number, StableHash(job.behaviour.name(), job.seed), IdleTargetsOf(entry)};
  JobReport report;
  TestResult& result = report.result;
  std::map<std::string, int> injected;
  std::map<std::string, int> met;
  // A fault that begins amid requests shows most. A test that has passed without meeting one runs again.
  for (const DrawnFaults::Timing timing : {DrawnFaults::Timing::kAtOnce, DrawnFaults::Timing::kBefore}) {
    DrawnFaults faults(cluster, menu_, options);
    result = guest.Run(job, cluster, DisturbanceBy(faults, timing)).result;
    for (const DrawnFaults::Round& round : faults.rounds()) {
      report.disturbances.emplace_back(round.began, round.ended);
      if (round.span) ++injected[round.name];
      if (faults.WasMet(round)) ++met[round.name];
      if (!round.problem.empty()) result.news.push_back(round.name + " did not go as planned: " + round.problem);
    }
    report.lost_recovery = faults.trouble();
    if (result.outcome != reports::Outcome::kPass || !met.empty()) break;
    ++options.seed;
  }
  for (const auto& [object, counts] : {std::pair(kFaultsInjected, injected), std::pair(kFaultsBit, met)}) {
    for (const auto& [name, count] : counts)
      result.timeline.push_back({{}, std::string(object), name, std::to_string(count)});
  }
  return report;
}

Status RemoteFaults::Close(fixtures::Cluster& cluster) {
  listener_.reset();
  if (!run_) return Status::Ok();
  if (const Status undone = chaos::Undo(cluster, *run_); !undone.ok()) {
    return {undone.code(), "the journal of the faults is left (" + undone.message() +
                               "); agents end their faults within 20s, and `kubeproof chaos clean` removes the rest"};
  }
  (void)chaos::RecordOutcome(cluster, run_->number, "ended", run_->ns);
  run_.reset();
  guard_.reset();
  return Status::Ok();
}

}  // namespace kp::conformance
