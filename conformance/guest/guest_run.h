// The part of a run that adapts to a real cluster. It decides when each test may start, passes empty namespaces on, and
// tells the failures of a broken cluster from the timeouts of an overloaded one.
//
// It lives in the parent process, with a connection of its own. A worker that is forked right after Next calls Run.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "conformance/catalogue.h"
#include "conformance/guest/health_check.h"
#include "conformance/guest/reaction_meter.h"
#include "conformance/guest/run_census.h"
#include "conformance/runner.h"

namespace kp::conformance {

inline constexpr int kMostTerminatingNamespaces = 25;

// Whether the behaviour's test runs pods. One that asks the cluster's DNS does so from a pod.
bool RunsPods(const Entry& entry);
bool NeedsScheduler(const Entry& entry);

// For a worker that has injected faults. Slow reactions in this period are no sign of an overload.
void NoteDisturbance(reports::TestResult& result, Time from, Time to);
// The cluster has not recovered from a fault, which is an outage that blocks all tests.
void NoteLostRecovery(reports::TestResult& result, const std::string& evidence);

// How many tests with pods may run at once, given the time that the latest pod took to start.
int PodTestsAtOnce(int nodes, Duration pod_start_time);

struct GuestOptions {
  std::string mark;  // see Context::KeepToOwn
  api::Value namespace_labels = {};
  std::function<bool()> interrupted = [] { return false; };
  // The cluster exists only for the run, so disruptive tests may run beside others that they do not disturb.
  bool is_disposable = false;
  // Tests that use another cluster beside this one, and how many of them may run at once.
  std::function<bool(const Entry&)> has_own_cluster = [](const Entry&) { return false; };
  int most_own_clusters = 1;
  // The health check is thorough and waits less, and no test starts after an outage.
  bool is_quick = false;
  std::vector<ReachTarget> reach = {};
  bool reuses_namespaces = true;
  bool has_faults = false;  // the tests run one at a time, and inject faults
};

class GuestRun {
 public:
  GuestRun(fixtures::Cluster& cluster, GuestOptions options);

  // Checks the cluster's health, unless an outage is known already. Returns whether there is one.
  bool FindOutage();
  // The same for the API server alone, before anything else waits for it.
  bool FindOutageOfWrites();
  // Like AddOutage, for one that rules out a health check. A quick run still reads what the cluster shows.
  void StopFor(const Outage& outage);
  // An outage that the caller has found by itself.
  void AddOutage(Outage outage) { outages_.push_back(std::move(outage)); }

  // `tests` are the entries of the jobs, by their index. `selection` includes those that are not applicable, perhaps
  // only because nodes are down.
  void Begin(const std::map<size_t, const Entry*>& tests, const std::vector<const Entry*>& selection);
  // Further tests of the same selection, such as those of the next seed.
  void Add(const std::map<size_t, const Entry*>& tests);
  // A failure that a known deviation explains causes neither a health check nor a repetition.
  void ExpectFailures(std::function<bool(const reports::TestResult&)> is_known) { is_known_ = std::move(is_known); }
  // Lets the measurements progress; call it several times a second. Returns whether tests are still waiting.
  bool Poll();
  // The test that may start now.
  std::optional<size_t> Next();
  // In the worker. `cluster` is the worker's own connection.
  reports::TestResult Run(Job job, fixtures::Cluster& cluster, const Disturbance& disturbance = {}) const;
  enum class Ending : unsigned char { kByItself, kKilledAtDeadline };
  // The final result; nothing if the test had no verdict and will run once more.
  std::optional<reports::TestResult> Judge(size_t index, reports::TestResult result, Ending ending = Ending::kByItself);
  // After the last test: looks for an outage if a test has failed since the latest health check.
  void CheckFailures();
  // Stops measuring.
  void Finish();
  // A failed result for each outage that has been found so far.
  std::vector<reports::TestResult> Outages(std::string_view backend) const;

  // Whether an outage keeps the test from running.
  bool IsBlocked(const Entry& entry) const;
  bool WasBlocked(size_t index) const { return tests_.contains(index) && IsBlocked(*tests_.at(index)); }
  // After Begin. It is null if the user may not create it.
  const ProbeSite* site() const { return site_ && site_->ok() ? &**site_ : nullptr; }
  bool has_outage() const { return !outages_.empty(); }
  bool has_unchecked_failure() const { return has_unchecked_failure_; }
  // After Begin. It completes "waiting for ...".
  std::string DescribeWait() const;
  const HealthReport& health() const { return health_; }  // of the latest check
  // Lines about the cluster's reaction times and the run's load.
  const std::string& summary() const { return summary_; }

 private:
  const ProbeSite* Site();
  HealthCheckOptions CheckOptions() const;
  ReactionTimes Undisturbed(ReactionTimes times) const;
  ReactionTimes AllReactions() const;
  std::string OverloadFor(const Entry& entry, Time from, Time to) const;
  bool HasRoomForNamespace() const;
  bool RunsAlone(const Entry& entry) const;
  bool MayStart(const Entry& entry) const;
  void CheckStuckNamespaces();
  void TakeFaultNotesFrom(reports::TestResult& result);
  void TakeSpareFrom(reports::TestResult& result);

  fixtures::Cluster& cluster_;
  const GuestOptions options_;
  std::optional<Result<ProbeSite>> site_;
  std::optional<ReactionMeter> meter_;
  std::optional<RunCensus> census_;
  std::map<size_t, const Entry*> tests_;
  std::deque<size_t> waiting_;
  std::map<size_t, Time> running_;          // since when
  std::map<size_t, std::string> repeated_;  // why the first attempt had no verdict
  std::function<bool(const reports::TestResult&)> is_known_ = [](const reports::TestResult&) { return false; };
  std::vector<std::string> spares_;
  std::set<size_t> in_spares_;  // the running tests that have one
  int failures_in_spares_ = 0;
  std::string next_spare_;
  bool next_shares_ = false;
  bool checks_nodes_ = true;
  int nodes_ = 0;  // that take the tests' pods
  std::vector<Outage> outages_;
  std::vector<std::pair<Time, Time>> disturbed_;  // from each fault until the recovery
  HealthReport health_;
  std::optional<Time> last_check_;
  bool has_unchecked_failure_ = false;
  std::string summary_;
};

}  // namespace kp::conformance
