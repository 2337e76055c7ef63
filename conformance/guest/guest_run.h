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
#include "conformance/job_scheduler.h"
#include "conformance/runner.h"

namespace kp::conformance {

inline constexpr int kMostTerminatingNamespaces = 25;

// Whether the behaviour's test runs pods. One that asks the cluster's DNS does so from a pod.
bool RunsPods(const Entry& entry);
bool NeedsScheduler(const Entry& entry);

// How many tests with pods may run at once, given the time that the latest pod took to start.
int PodTestsAtOnce(int nodes, Duration pod_start_time);

struct GuestOptions {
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

class GuestRun : public JobScheduler {
 public:
  struct Hooks {
    // A failure that a known deviation explains causes neither a health check nor a repetition.
    std::function<bool(const reports::TestResult&)> is_known_failure = [](const reports::TestResult&) { return false; };
    // Is called before a health check between tests, which may take minutes in which no timer of the caller fires.
    std::function<void()> save_results = [] {};
  };

  // `settings` must have a mark, and outlive this object. The caller may change them until it calls Begin.
  GuestRun(fixtures::Cluster& cluster, const TestSettings& settings, GuestOptions options);

  // Checks the cluster's health, unless an outage is known already. Returns whether there is one.
  bool FindOutage();
  // The same for the API server alone, before anything else waits for it.
  bool FindOutageOfWrites();
  // Like AddOutage, for one that rules out a health check. A quick run still reads what the cluster shows.
  void StopFor(const Outage& outage);
  // An outage that the caller has found by itself.
  void AddOutage(Outage outage) { outages_.push_back(std::move(outage)); }

  // Starts measuring, before the first job is added. `selection` has the `planned` behaviours, and those that are not
  // applicable, perhaps only because nodes are down.
  void Begin(const std::vector<const Entry*>& planned, const std::vector<const Entry*>& selection, Hooks hooks);
  // Lets the measurements progress; call it several times a second. Returns whether tests are still waiting.
  bool Poll();
  // In the worker. `cluster` is the worker's own connection.
  JobReport Run(Job job, fixtures::Cluster& cluster, const Disturbance& disturbance = {}) const;

  void Add(const Jobs& tests) override;
  std::optional<size_t> Next() override;
  std::optional<reports::TestResult> Judge(size_t index, JobReport report) override;
  void CheckFailures() override;
  bool has_outage() const override { return !outages_.empty(); }
  void Finish() override;

  // A failed result for each outage that has been found so far.
  std::vector<reports::TestResult> Outages(std::string_view backend) const;

  // Whether an outage keeps the test from running.
  bool IsBlocked(const Entry& entry) const;
  // After Begin. It is null if the user may not create it.
  const ProbeSite* site() const { return site_ && site_->ok() ? &**site_ : nullptr; }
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
  bool WasBlocked(size_t index) const { return IsBlocked(*tests_.at(index)); }
  void TakeNotesOf(const JobReport& report);

  fixtures::Cluster& cluster_;
  const TestSettings& settings_;
  const GuestOptions options_;
  Hooks hooks_;
  std::optional<Result<ProbeSite>> site_;
  std::optional<ReactionMeter> meter_;
  std::optional<RunCensus> census_;
  std::map<size_t, const Entry*> tests_;
  std::deque<size_t> waiting_;
  std::map<size_t, Time> running_;          // since when
  std::map<size_t, std::string> repeated_;  // why the first attempt had no verdict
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
