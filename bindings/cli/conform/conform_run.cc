#include "bindings/cli/conform/conform_run.h"

#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <functional>

#include "bindings/cli/commands.h"
#include "bindings/cli/conclusion.h"
#include "bindings/cli/version.h"
#include "conformance/engine/clean_up.h"
#include "conformance/engine/failure_list.h"
#include "conformance/engine/fault_tally.h"
#include "conformance/engine/job_order.h"
#include "conformance/engine/job_results.h"
#include "conformance/engine/left_out.h"
#include "conformance/engine/progress.h"
#include "conformance/engine/quick_run.h"
#include "conformance/engine/run_evidence.h"
#include "conformance/guest/guest_run.h"
#include "conformance/known_deviations.h"
#include "conformance/note.h"
#include "reference/api/codecs/plain_text.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"
#include "reports/runs/run_folder.h"

namespace kp::cli {
namespace {

using conformance::Entry;
using fixtures::Backend;
using reports::Outcome;
using reports::RunRecord;

// The cluster sets the pace, not this machine.
constexpr int kGuestWorkers = 14;

int Complain(ExitCode code, const std::string& message) {
  std::fprintf(stderr, "kubeproof conform: %s\n", message.c_str());
  return code;
}

// One run of the command, after its arguments made sense.
class ConformRun {
 public:
  ConformRun(const ConformOptions& options, Plan plan, std::vector<std::unique_ptr<BackendHost>>& hosts)
      : options_(options),
        plan_(std::move(plan)),
        hosts_(hosts),
        env_({.name = "kubeproof"}),
        progress_(isatty(STDERR_FILENO) != 0, env_.Now()) {}

  int Run(const std::vector<const Entry*>& entries) {
    env_.HandleSignals([this](int) { Abort("interrupted"); });
    DescribeRun(entries);
    for (auto& host : hosts_) {
      if (!NeedsHost(*host)) continue;
      if (Status status = host->Start(); !status.ok()) {
        return Complain(kEnvironment, std::string(host->name()) + ": " + status.message());
      }
      run_.server += (run_.server.empty() ? "" : "; ") + host->ServerIdentity();
      SettleWhatLacks(*host);
      if (const std::string remarks = host->Remarks(); !remarks.empty()) progress_.Say(remarks);
      if (host->backend() == Backend::kRemote) progress_.Say(LeftOut(run_.results));
    }
    if (Status status = ReadExpectations(); !status.ok()) return Complain(kUsage, status.message());
    // Not before the tests can start: a run that checks nothing must not hide the last report.
    Result<std::string> folder = MakeRunFolder(options_.out, run_.started);
    if (!folder.ok()) return Complain(kEnvironment, folder.error().message());
    RunJobs(entries);
    for (auto& host : hosts_) CleanUp(*host);
    std::ranges::stable_sort(run_.results, {}, [](const reports::TestResult& r) {
      return std::tuple(std::string_view(r.id), std::string_view(r.test), std::string_view(r.backend), r.seed);
    });
    run_.duration = env_.Now() - started_;
    run_.claim = evidence_.ClaimOf(run_);
    if (const conformance::GuestRun* guest = hosts_.front()->Guest(); options_.shape.quick) {
      AddQuickEvidence(guest != nullptr ? guest->health() : conformance::HealthReport(), run_.claim);
    }
    PrintSummary();
    return Conclude("conform", std::move(run_), {.directory = *folder});
  }

 private:
  // Simulated time is all work; in real time a test mostly waits.
  int Workers(BackendHost& host) const {
    if (host.OneAtATime()) return 1;  // tidy: allow verdict, because this is a number of workers
    if (options_.jobs > 0) return options_.jobs;
    // Each test has its own cluster then, and stock components that restart keep a core busy.
    const ClusterShape& shape = options_.shape;
    if (shape.stock.given() && (shape.faults || !shape.experiment.empty())) return Cores();
    if (host.Guest() != nullptr)
      return host.backend() == Backend::kRemote ? kGuestWorkers : kGuestWorkers + 2 * Cores();
    return host.backend() == Backend::kSim ? Cores() : 4 * Cores();
  }

  void DescribeRun(const std::vector<const Entry*>& entries) {
    run_.tool = "kubeproof " + std::string(Version());
    run_.started = env_.Wall();
    started_ = env_.Now();
    run_.seed = options_.seed;
    run_.mutant = ActiveMutant();
    run_.command = options_.command;
    for (Backend backend : options_.backends) run_.backends.emplace_back(fixtures::BackendName(backend));
    for (const Entry* entry : entries) run_.behaviours.push_back(NoteOf(*entry, conformance::BuiltinCatalogue()));
    run_.results = plan_.settled;
  }

  bool NeedsHost(const BackendHost& host) const {
    return std::ranges::any_of(plan_.jobs, [&](const PlannedJob& planned) { return planned.host == &host; });
  }

  void SettleWhatLacks(BackendHost& host) {
    std::vector<PlannedJob> possible;
    for (PlannedJob& planned : plan_.jobs) {
      const auto lack = planned.host == &host ? host.Lacks(*planned.entry) : std::nullopt;
      if (!lack) {
        possible.push_back(std::move(planned));
        continue;
      }
      reports::TestResult result = conformance::ResultOf(planned.job);
      result.outcome = Outcome::kNotApplicable;
      result.message = *lack;
      run_.results.push_back(std::move(result));
    }
    plan_.jobs = std::move(possible);
  }

  void CleanUp(BackendHost& host) {
    const bool aborted = !run_.aborted.empty();
    if (aborted && host.backend() == Backend::kRemote) {
      progress_.Say(run_.aborted + "; removing the objects that the tests created");
    }
    // A broken cluster may never finish deleting.
    const bool is_hasty = options_.shape.quick && host.Guest() != nullptr && host.Guest()->has_outage();
    const Status removed = host.CleanUp(is_hasty ? 10s : aborted || host.Guest() != nullptr ? kTimeToGo : Duration(0));
    if (!removed.ok()) progress_.Say(removed.message());
  }

  // The user's list, or ours for the version of a server that is not our own.
  Status ReadExpectations() {
    std::string version;
    for (const auto& host : hosts_) {
      if (!host->ServerVersion().empty()) version = host->ServerVersion();
    }
    if (!options_.expected_failures.empty()) {
      const std::string& path = options_.expected_failures;
      const Result<std::string> text = api::PlainText(env_.disk().ReadAll(path), path);
      if (!text.ok()) return text.status();
      auto list = conformance::ParseDeviations(path, *text);
      if (!list.ok()) return list.status();
      for (conformance::KnownDeviation& entry : *list) {
        if (conformance::AppliesTo(entry, version)) {
          expected_.push_back(std::move(entry));
        } else {
          progress_.Say(path + ": " + entry.id + " is expected to fail on " + entry.target + ", not on " + version);
        }
      }
    } else if (!version.empty()) {
      expected_ = conformance::BuiltinDeviations(version);
    }
    return {};
  }

  void Abort(const std::string& why) {
    if (run_.aborted.empty()) run_.aborted = why;
    if (pool_ != nullptr) pool_->Stop();
  }

  void RunJobs(const std::vector<const Entry*>& entries) {
    for (const PlannedJob& planned : plan_.jobs)
      progress_.Expect(planned.job.backend, plan_.seeds, Workers(*planned.host));
    progress_.Say("checking " + std::to_string(run_.behaviours.size()) + " behaviours on " +
                  Join(run_.backends, " and ") + ": " + std::to_string(plan_.size()) + " tests, seed " +
                  std::to_string(options_.seed));
    runtime::Timer limit(env_);
    if (options_.timeout > Duration(0)) {
      limit.Start(options_.timeout, [this] { Abort("timed out after " + FormatDuration(options_.timeout)); });
    }
    ended_.assign(plan_.jobs.size(), 0);
    for (const auto& host : hosts_) {
      if (!run_.aborted.empty()) break;
      if (host->Guest() != nullptr) {
        RunJobsAsGuest(*host, entries);
      } else {
        RunJobsOf(*host);
      }
    }
    progress_.Finish();
    CountUnfinished();
  }

  // One entry for each test, however many of its seeds are left.
  void CountUnfinished() {
    for (size_t i = 0; i < ended_.size(); ++i) {
      const int left = plan_.seeds - ended_[i];
      if (left == 0) continue;
      reports::TestResult result =
          conformance::ResultOf(plan_.At(i + static_cast<size_t>(ended_[i]) * ended_.size()).job);
      const conformance::GuestRun* guest = plan_.jobs[i].host->Guest();
      result.message = guest != nullptr && guest->WasBlocked(i) ? "not run, because the cluster is broken"
                                                                : "the run ended before this test could finish";
      if (plan_.seeds > 1)
        result.message += " (" + std::to_string(left) + " of " + std::to_string(plan_.seeds) + " seeds)";
      run_.results.push_back(std::move(result));
    }
  }

  void RunJobsOf(BackendHost& host) {
    JobOrder order(plan_, host);
    const bool simulated = host.backend() == fixtures::Backend::kSim;
    JobPool pool(env_, {.workers = Workers(host),
                        .deadline = options_.job_timeout,
                        .compute = simulated,
                        .batch = simulated ? kWorldsOfAProcess : 1,
                        .shared = order.SharedStarts(Workers(host))});
    pool_ = &pool;
    const auto take_next = [&] {
      const std::optional<size_t> next = order.Next();
      if (next) host.Renew();
      return next;
    };
    pool.Run(
        take_next, [this](size_t index) { return RunAndPrint(plan_.At(index)); },
        [&](size_t index, JobEnd end) {
          ++ended_[index % ended_.size()];
          Take(ResultOfEnd(plan_.At(index).job, std::move(end)).result);
        });
    pool_ = nullptr;
  }

  std::map<size_t, const Entry*> TestsOf(const BackendHost& host, int round) const {
    std::map<size_t, const Entry*> tests;
    for (size_t i = 0; i < plan_.jobs.size(); ++i) {
      if (plan_.jobs[i].host == &host) tests[static_cast<size_t>(round) * plan_.jobs.size() + i] = plan_.jobs[i].entry;
    }
    return tests;
  }

  void RunJobsAsGuest(BackendHost& host, const std::vector<const Entry*>& entries) {
    conformance::GuestRun& guest = *host.Guest();
    guest.Begin(TestsOf(host, 0), entries);
    JobPool pool(env_,
                 {.workers = Workers(host), .deadline = options_.job_timeout, .poll = [&] { return guest.Poll(); }});
    pool_ = &pool;
    const auto take_next = [&] {
      const std::optional<size_t> next = guest.Next();
      if (next) host.Renew();
      return next;
    };
    const auto work = [this](size_t index) { return RunAndPrint(plan_.At(index)); };
    const auto judge = [&](size_t index, JobEnd end) {
      auto result = guest.Judge(index, ResultOfEnd(plan_.At(index).job, std::move(end)).result);
      if (!result) return;
      ++ended_[index % ended_.size()];
      Take(std::move(*result));
    };
    bool has_ended = pool.Run(take_next, work, judge);
    for (int round = 1; round < plan_.seeds && has_ended && !guest.has_outage(); ++round) {
      guest.Add(TestsOf(host, round));
      has_ended = pool.Run(take_next, work, judge);
    }
    pool_ = nullptr;
    if (has_ended) guest.CheckFailures();
    for (reports::TestResult& outage : guest.Finish(host.name())) {
      run_.behaviours.push_back({.id = outage.id,
                                 .level = "must",
                                 .given = "a cluster on which tests fail, or whose nodes are not ready",
                                 .when = "its components are checked one by one",
                                 .then = "this component does its work"});
      run_.results.push_back(std::move(outage));
    }
  }

  void Take(reports::TestResult result) {
    conformance::ApplyDeviations(expected_, run_.started, result);
    const bool failed = result.outcome == Outcome::kFail;
    progress_.Ended(result.backend, result.duration, failed, env_.Now());
    faults_.Count(result);
    evidence_.Count(result);
    tls_worlds_ +=
        std::ranges::any_of(result.timeline, [](const auto& e) { return e.object == kWorld && e.event == "tls"; });
    Trim(result);
    if (result.message.starts_with(kClusterLost)) Abort(result.message);
    if (failed)
      progress_.Say("FAIL " + result.id + " (" + result.backend + ", seed " + std::to_string(result.seed) + ")");
    run_.results.push_back(std::move(result));
  }

  // A campaign's passes beyond a behaviour's first say nothing new, and would make files that nobody can open.
  void Trim(reports::TestResult& result) {
    if (result.outcome != Outcome::kPass || told_.insert({result.id, result.backend}).second) return;
    result.steps.clear();
    result.timeline.clear();
  }

  void PrintSummary() const {
    std::printf("%s", ListFailures(run_).c_str());
    for (const auto& host : hosts_) {
      if (host->Guest() != nullptr) std::printf("%s", host->Guest()->summary().c_str());
    }
    std::printf("%s", faults_.Table().c_str());
    for (const std::string& backend : run_.backends) {
      std::map<Outcome, int> counts;
      for (const reports::TestResult& result : run_.results) {
        if (result.backend == backend) ++counts[result.outcome];
      }
      std::vector<std::string> parts;
      for (const auto& [outcome, number] : counts) {
        parts.push_back(std::to_string(number) + " " + std::string(reports::OutcomeName(outcome)));
      }
      std::printf("%-8s %s\n", (backend + ":").c_str(), Join(parts, ", ").c_str());
    }
    const auto applies = [](const reports::TestResult& result) { return result.outcome != Outcome::kNotApplicable; };
    if (!run_.results.empty() && std::ranges::none_of(run_.results, applies)) {
      std::puts("nothing was checked; the report says why. To test only the store, use --etcd-endpoints or --etcd");
    }
    if (tls_worlds_ > 0) std::printf("%d simulated clusters used real TLS on every connection\n", tls_worlds_);
    if (!run_.mutant.empty())
      std::printf("mutant %s was enabled: this run tests the tests, not a cluster\n", run_.mutant.c_str());
    if (!run_.aborted.empty()) std::printf("aborted: %s\n", run_.aborted.c_str());
    std::printf("the run took %s\n",
                FormatDuration(std::chrono::duration_cast<std::chrono::milliseconds>(run_.duration)).c_str());
  }

  const ConformOptions& options_;
  Plan plan_;
  std::vector<std::unique_ptr<BackendHost>>& hosts_;
  runtime::posix::PosixEnv env_;
  JobPool* pool_ = nullptr;  // while jobs run
  std::vector<int> ended_;   // for each of the plan's jobs, how many seeds have a result
  Progress progress_;
  Time started_;
  RunRecord run_;
  FaultTally faults_;
  RunEvidence evidence_{options_.shape};
  int tls_worlds_ = 0;
  std::vector<conformance::KnownDeviation> expected_;
  std::set<std::pair<std::string, std::string>> told_;  // behaviours and back ends with a pass told in full
};

}  // namespace

int CheckBehaviours(const ConformOptions& options, Plan plan, std::vector<std::unique_ptr<BackendHost>>& hosts,
                    const std::vector<const Entry*>& entries) {
  return ConformRun(options, std::move(plan), hosts).Run(entries);
}

}  // namespace kp::cli
