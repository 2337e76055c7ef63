#include "bindings/cli/conform/conform_run.h"

#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <functional>

#include "bindings/cli/commands.h"
#include "bindings/cli/conclusion.h"
#include "bindings/cli/conform/run_inputs.h"
#include "bindings/cli/conform/run_report.h"
#include "bindings/cli/conform/run_summary.h"
#include "bindings/cli/version.h"
#include "conformance/engine/clean_up.h"
#include "conformance/engine/declarations.h"
#include "conformance/engine/failure_list.h"
#include "conformance/engine/fault_tally.h"
#include "conformance/engine/job_order.h"
#include "conformance/engine/job_results.h"
#include "conformance/engine/missing_results.h"
#include "conformance/engine/progress.h"
#include "conformance/engine/python_tests.h"
#include "conformance/engine/quick_run.h"
#include "conformance/engine/release_survey.h"
#include "conformance/engine/retries.h"
#include "conformance/engine/run_evidence.h"
#include "conformance/engine/statement_results.h"
#include "conformance/guest/guest_run.h"
#include "conformance/known_deviations.h"
#include "conformance/note.h"
#include "fixtures/backends/cluster/waiting.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"
#include "reference/containers/kernel/interruption.h"
#include "reports/conformance_claim.h"
#include "reports/literal_text.h"
#include "reports/pass_trimmer.h"
#include "reports/run_findings.h"
#include "reports/runs/own_directory.h"
#include "reports/runs/run_folder.h"
#include "reports/verdict.h"

namespace kp::cli {
namespace {

using conformance::Entry;
using fixtures::Backend;
using reports::Outcome;
using reports::RunRecord;

// The report of an unfinished run is written again after this many times the time that it took.
constexpr int kCheckpointSpacing = 30;

int Complain(ExitCode code, const std::string& message) {
  std::fprintf(stderr, "kubeproof conform: %s\n", message.c_str());
  return code;
}

// One run of the command, after its arguments made sense.
class ConformRun {
 public:
  ConformRun(const ConformOptions& options, std::vector<std::unique_ptr<BackendHost>>& hosts, Watchdog& watchdog)
      : options_(options),
        hosts_(hosts),
        watchdog_(watchdog),
        env_({.name = "kubeproof"}),
        progress_(isatty(STDERR_FILENO) != 0, env_.Now()) {}

  int Run(const conformance::Catalogue& catalogue, const std::vector<const Entry*>& entries,
          const std::function<Result<Plan>()>& make_plan) {
    DescribeRun(catalogue, entries);
    ExpectedFailures lists;
    if (Status read = lists.Read(options_, catalogue); !read.ok()) return Complain(kUsage, read.message());
    Result<std::optional<RunBaseline>> baseline = ReadBaseline(options_, run_);
    if (!baseline.ok()) return Complain(kUsage, baseline.status().message());
    baseline_ = std::move(*baseline);
    const Result<std::string> directory = MakeRunFolder(options_.out, run_.started);
    if (!directory.ok()) return Complain(kEnvironment, directory.status().message());
    directory_ = *directory;
    Checkpoint();
    const Status started = Start(make_plan);
    // An error that comes with an interruption is probably its effect.
    if (!started.ok() && run_.aborted.empty() && !BlameCluster(started)) return GiveUp(started.message());
    if (run_.aborted.empty()) {
      expected_ = lists.For(ServerVersion(), hosts_.front()->Release(),
                            [this](const std::string& line) { progress_.Say(line); });
      RunJobs(entries);
    }
    return Finish();
  }

 private:
  int Workers(BackendHost& host) const { return WorkersFor(host, options_.shape, options_.jobs); }

  void DescribeRun(const conformance::Catalogue& catalogue, const std::vector<const Entry*>& entries) {
    run_.tool = "kubeproof " + std::string(Version());
    run_.started = env_.Wall();
    started_ = env_.Now();
    run_.seed = options_.seed;
    run_.mutant = ActiveMutant();
    run_.command = options_.command;
    for (Backend backend : options_.backends) run_.backends.emplace_back(fixtures::BackendName(backend));
    for (const Entry* entry : entries) selection_.push_back(entry->id);
    for (const Entry* entry : entries) run_.behaviours.push_back(NoteOf(*entry, catalogue));
  }

  Status Start(const std::function<Result<Plan>()>& make_plan) {
    Result<Plan> plan = make_plan();
    env_.HandleSignals([this](int) { Abort(watchdog_.HasExpired() ? watchdog_.Reason() : "interrupted"); });
    if (plan.ok()) {
      plan_ = std::move(*plan);
      if (!options_.messages.empty()) plan_.exact_messages = options_.messages == "exact";
      plan_.tolerates_contradictions = !options_.strict;
      is_planned_ = true;
      run_.results = plan_.settled;
    }
    if (IsStopped() || !plan.ok()) return plan.status();
    if (MayLeaveObjects()) Checkpoint();
    if (baseline_) progress_.Say(baseline_->Introduction());
    for (auto& host : hosts_) {
      if (!NeedsHost(*host)) continue;
      const bool is_remote = host->backend() == Backend::kRemote;
      const fixtures::Waiting waiting(is_remote ? "the probes of admission, the test image and the add-ons"
                                                : "the local cluster to start");
      started_hosts_.push_back(host.get());
      host->ReportTo(directory_);
      host->Expect(EntriesOf(plan_, *host));
      const Status status = host->Start();
      if (IsStopped()) break;
      if (!status.ok()) return {status.code(), std::string(host->name()) + ": " + status.message()};
      if (host->Underlying() == nullptr) run_.server += (run_.server.empty() ? "" : "; ") + host->ServerIdentity();
      SettleWhatLacks(plan_, *host, run_.results, [this] { return IsStopped(); });
      if (IsStopped()) break;
      if (const std::string remarks = host->Remarks(); !remarks.empty()) progress_.Say(remarks);
    }
    const std::string left_out = hosts_.front()->DescribeLeftOut(run_.results);
    if (!left_out.empty() && !IsStopped() && !SkipsAllTests()) progress_.Say(left_out);
    return Status::Ok();
  }

  bool SkipsAllTests() const {
    return options_.shape.quick && hosts_.front()->Guest() != nullptr && hosts_.front()->Guest()->has_outage();
  }

  // Returns whether the cluster's own answers show that it is why the run could not start.
  bool BlameCluster(const Status& error) {
    const std::string evidence = hosts_.front()->DiagnoseStop();
    if (evidence.empty()) return false;
    run_.aborted = "the cluster is broken";
    AddOutage({.id = std::string(reports::kOutagePrefix) + "api-server",
               .backend = std::string(hosts_.front()->name()),
               .outcome = Outcome::kFail,
               .message = evidence + "\n" + error.message()},
              run_);
    return true;
  }

  int GiveUp(const std::string& why) {
    run_.aborted = "it could not start, and its output says why";
    Checkpoint();
    watchdog_.SetLastWords({.exit_code = kEnvironment});
    return Complain(kEnvironment, why);
  }

  // Takes a signal that has come while the event loop did not run.
  bool IsStopped() {
    if (containers::IsInterrupted()) (void)env_.RunUntil([] { return !containers::IsInterrupted(); }, 1s);
    if (watchdog_.HasExpired()) Abort(watchdog_.Reason());
    return !run_.aborted.empty();
  }

  // Completes a record of the results so far.
  RunRecord Judged(RunRecord run) const {
    if (!is_planned_) AddUnplanned(selection_, run);
    AddUnfinished(plan_, ended_, run);
    for (BackendHost* host : started_hosts_) AddOutages(*host, run);
    SortResults(run);
    run.duration = env_.Now() - started_;
    conformance::ApplyDeclarations(AcceptedFindings(), run);
    if (baseline_) baseline_->Mark(run);
    run.claim = evidence_.ClaimOf(run);
    conformance::DoubtUndeclared(AcceptedFindings(), run, run.claim);
    if (const ClusterRelease* release = hosts_.front()->Release(); release != nullptr && is_planned_)
      release->Qualify(run, run.claim);
    if (const conformance::GuestRun* guest = hosts_.front()->Guest(); options_.shape.quick) {
      AddQuickEvidence(options_.shape, guest != nullptr ? guest->health() : conformance::HealthReport(), run.claim);
    }
    for (const std::string& limit : hosts_.front()->Limits()) run.claim.Limit(limit);
    if (!options_.selection.skip.empty()) run.claim.Limit("not checked: --skip " + Join(options_.selection.skip, ","));
    if (baseline_) baseline_->AddToClaim(run);
    AddFlakiness(run);
    return run;
  }

  // An error is left to the last report, which will meet it again.
  void Checkpoint() {
    checkpoint_timer_.Stop();
    const Time began = env_.Now();
    RunRecord run = Judged(Abridged(run_));
    if (run.aborted.empty()) run.aborted = kStillRunning;
    (void)WriteRun(directory_, run);
    if (run_.aborted.empty()) run.aborted = watchdog_.Reason();
    SetLastWords(run);
    checkpoint_period_ = std::max<Duration>(1s, kCheckpointSpacing * (env_.Now() - began));
  }

  void CheckpointSoon() {
    if (!checkpoint_timer_.pending()) checkpoint_timer_.Start(checkpoint_period_, [this] { Checkpoint(); });
  }

  void SetLastWords(const RunRecord& run) {
    const reports::Verdict verdict = reports::VerdictOf(run);
    watchdog_.SetLastWords(
        {verdict.exit_code(),
         MayLeaveObjects() ? "objects of the run may be left; the --clean-up command above removes them\n" : "",
         "report: " + reports::Printable(directory_) + "/report.html\n" + reports::VerdictLine(verdict) + "\n"});
  }

  bool MayLeaveObjects() const { return is_planned_ && hosts_.front()->backend() == Backend::kRemote; }

  int Finish() {
    checkpoint_timer_.Stop();
    const std::string aborted = run_.aborted;
    RunRecord run;
    {
      const Watchdog::Pause pause;
      run = Judged(std::move(run_));
      AddDocumentation(options_.selection, run);
      run.findings = ConformanceFindings(run, directory_);
      std::ranges::move(conformance::FindingsToSettle(run), std::back_inserter(run.findings));
      const conformance::GuestRun* guest = options_.shape.quick ? hosts_.front()->Guest() : nullptr;
      if (guest != nullptr) own_.fields = ShowHealth(guest->health(), run);
      PrintSummary(run, hosts_, faults_, tls_worlds_);
      if (CoversWholePages(options_.selection))
        std::printf("documentation: %s\n", reports::Describe(run.documentation.counts).c_str());
      // The clean-up may take long, and the job may be killed meanwhile.
      if (MayLeaveObjects()) (void)WriteRun(directory_, run, own_);
      SetLastWords(run);
      if (!MayLeaveObjects()) return Report(std::move(run));
    }
    CleanUp(*hosts_.front(), aborted);
    const Watchdog::Pause pause;
    return Report(std::move(run));
  }

  int Report(RunRecord run) {
    run.duration = env_.Now() - started_;
    std::printf("the run took %s\n",
                FormatDuration(std::chrono::duration_cast<std::chrono::milliseconds>(run.duration)).c_str());
    const int code = Conclude("conform", std::move(run), {.directory = directory_, .own = own_});
    watchdog_.SetLastWords({.exit_code = code});
    return code;
  }

  bool NeedsHost(const BackendHost& host) const {
    return std::ranges::any_of(plan_.jobs, [&](const PlannedJob& planned) {
      return planned.host == &host || planned.host->Underlying() == &host;
    });
  }

  void CleanUp(BackendHost& host, const std::string& aborted) {
    if (!aborted.empty()) progress_.Say(aborted + "; removing the objects that the tests created");
    const fixtures::Waiting waiting("the clean-up");
    // A broken cluster may never finish deleting.
    const Status removed = host.CleanUp(SkipsAllTests() ? 10s : kTimeToGo);
    if (!removed.ok()) progress_.Say(removed.message());
  }

  // Of a server that is not our own.
  std::string ServerVersion() const {
    std::string version;
    for (const auto& host : hosts_) {
      if (!host->ServerVersion().empty()) version = host->ServerVersion();
    }
    return version;
  }

  void Abort(const std::string& why) {
    if (run_.aborted.empty()) run_.aborted = why;
    if (pool_ != nullptr) pool_->Stop();
  }

  void RunJobs(const std::vector<const Entry*>& entries) {
    progress_.Expect(std::ssize(plan_.jobs) * plan_.seeds);
    progress_.Say(SkipsAllTests() ? "skipping all behaviours, because the cluster is broken"
                                  : "checking " + std::to_string(run_.behaviours.size()) + " behaviours on " +
                                        Join(run_.backends, " and ") + ": " + std::to_string(plan_.size()) +
                                        " tests, seed " + std::to_string(options_.seed));
    ended_.assign(plan_.jobs.size(), 0);
    CheckpointSoon();
    for (BackendHost* host : started_hosts_) {
      if (IsStopped()) break;
      const fixtures::Waiting waiting("the tests on " + std::string(host->name()));
      if (host->Guest() != nullptr) {
        RunJobsAsGuest(*host, entries);
      } else {
        RunJobsOf(*host);
      }
    }
    progress_.Finish();
    if (!left_out_late_.empty()) progress_.Say("also " + hosts_.front()->DescribeLeftOut(left_out_late_));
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
    const auto work = [this](size_t index) { return RunAndPrint(plan_.At(index)); };
    const auto take = [this](size_t index, JobEnd end) {
      Take(index, ResultOfEnd(plan_.At(index).job, std::move(end)).result);
    };
    bool has_ended = pool.Run(take_next, work, take);
    while (has_ended && AddSeed()) {
      has_ended = RunEach(host, TestsOf(host, plan_.seeds - 1), work, take);
    }
    // A simulated test would only do the same again.
    for (int retry = 0; retry < options_.retries && has_ended && !simulated; ++retry) {
      has_ended = RunEach(host, TestsToRepeat(host), work, take);
    }
    pool_ = nullptr;
  }

  bool RunEach(BackendHost& host, std::map<size_t, const Entry*> tests, const auto& work, const auto& take) {
    JobPool pool(env_, {.workers = Workers(host), .deadline = options_.job_timeout});
    pool_ = &pool;
    const bool has_ended = pool.Run(
        [&] { return tests.empty() ? std::nullopt : std::optional(tests.extract(tests.begin()).key()); }, work, take);
    pool_ = nullptr;
    return has_ended;
  }

  // Extends the plan by another seed of each test, if --for has time left.
  bool AddSeed() {
    if (env_.Now() - started_ >= options_.duration || plan_.jobs.empty() || IsStopped()) return false;
    ++plan_.seeds;
    progress_.Expect(std::ssize(plan_.jobs));
    return true;
  }

  bool IsTolerated(const reports::TestResult& result) const {
    return (baseline_ && baseline_->Tolerates(result)) ||
           !AcceptedFindings().ReasonFor(reports::FindingOf(result)).empty();
  }

  bool IsKnownBug(const reports::TestResult& result) const {
    reports::TestResult failure = result.failure.empty() ? result : conformance::AsFailure(result);
    conformance::ApplyDeviations(expected_, run_.started, failure);
    return failure.outcome == Outcome::kExpectedFailure;
  }

  // Announces them, too.
  std::map<size_t, const Entry*> TestsToRepeat(BackendHost& host) {
    const bool repeats_inconclusive = reports::TooManyInconclusive(run_).empty();
    std::map<size_t, const Entry*> tests;
    for (const auto& [index, position] : repeatable_) {
      const PlannedJob& planned = plan_.jobs[index % plan_.jobs.size()];
      const reports::TestResult& result = run_.results[position];
      if (planned.host != &host || !IsWorthRepeating(result, repeats_inconclusive)) continue;
      const bool is_listed = std::ranges::count(expected_, result.id, &conformance::KnownDeviation::id) > 0;
      if (!is_listed && !IsTolerated(result)) tests[index] = planned.entry;
    }
    if (tests.empty()) return tests;
    progress_.Expect(std::ssize(tests));
    progress_.Say("repeating " + std::to_string(tests.size()) + (tests.size() == 1 ? " test" : " tests"));
    return tests;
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
    guest.ExpectFailures([this](const reports::TestResult& result) { return IsKnownBug(result); });
    guest.Begin(TestsOf(host, 0), entries);
    if (guest.has_outage()) Checkpoint();
    std::optional<fixtures::Waiting> waiting;
    const auto poll = [&] {
      waiting.emplace(guest.DescribeWait());
      return guest.Poll();
    };
    JobPool pool(env_, {.workers = Workers(host), .deadline = options_.job_timeout, .poll = poll});
    pool_ = &pool;
    const auto take_next = [&] {
      const std::optional<size_t> next = guest.Next();
      if (next) host.Renew();
      return next;
    };
    const auto work = [this](size_t index) { return RunAndPrint(plan_.At(index)); };
    const auto judge = [&](size_t index, JobEnd end) {
      using enum conformance::GuestRun::Ending;
      const auto ending = end.kind == JobEnd::Kind::kTimedOut ? kKilledAtDeadline : kByItself;
      reports::TestResult ended = ResultOfEnd(plan_.At(index).job, std::move(end)).result;
      // A health check may follow, during which no timer fires.
      if (ended.outcome != Outcome::kPass && checkpoint_timer_.pending() && ended.timed_out) Checkpoint();
      if (auto result = guest.Judge(index, std::move(ended), ending)) Take(index, std::move(*result));
    };
    bool has_ended = !IsStopped() && pool.Run(take_next, work, judge);
    for (int round = 1; has_ended && !guest.has_outage() && (round < plan_.seeds || AddSeed()); ++round) {
      guest.Add(TestsOf(host, round));
      has_ended = pool.Run(take_next, work, judge);
    }
    if (has_ended && guest.has_unchecked_failure()) {
      Checkpoint();
      guest.CheckFailures();
      has_ended = !IsStopped();
    }
    for (int retry = 0; retry < options_.retries && has_ended && !guest.has_outage(); ++retry) {
      guest.Add(TestsToRepeat(host));
      has_ended = pool.Run(take_next, work, judge);
    }
    pool_ = nullptr;
    guest.Finish();
  }

  void Take(size_t index, reports::TestResult result) {
    const ClusterRelease* release = hosts_.front()->Release();
    if (conformance::IsDoubtfulFailure(result) && IsKnownBug(result))
      result = conformance::AsFailure(std::move(result));
    const bool has_failed = result.outcome == Outcome::kFail;
    conformance::ApplyDeviations(expected_, run_.started, result);
    if (release != nullptr && has_failed && !IsPythonTest(result.test)) release->Reconsider(result);
    ExcuseUndocumented(options_.selection, result);
    if (release != nullptr && result.outcome == Outcome::kNotApplicable)
      left_out_late_.push_back(
          {.id = result.id, .message = result.message, .reason = result.reason, .lacking = result.lacking});
    const auto earlier = repeatable_.find(index);
    const bool is_first = earlier == repeatable_.end();
    const bool failed = result.outcome == Outcome::kFail && !IsTolerated(result);
    progress_.Ended(failed && is_first, env_.Now());
    faults_.Count(result);
    evidence_.Count(result);
    tls_worlds_ +=
        std::ranges::any_of(result.timeline, [](const auto& e) { return e.object == kWorld && e.event == "tls"; });
    trimmer_.Trim(result);
    if (result.reason == reports::Reason::kClusterLost) Abort(result.message);
    if (failed)
      progress_.Say("FAIL " + result.id + " (" + result.backend + ", seed " + std::to_string(result.seed) + ")");
    CheckpointSoon();
    if (!is_first) return MergeAttempt(run_.results[earlier->second], std::move(result));
    ++ended_[index % ended_.size()];
    if (options_.retries > 0 && IsWorthRepeating(result, true)) repeatable_[index] = run_.results.size();
    run_.results.push_back(std::move(result));
  }

  const ConformOptions& options_;
  std::vector<std::unique_ptr<BackendHost>>& hosts_;
  std::vector<BackendHost*> started_hosts_;
  Watchdog& watchdog_;
  std::vector<std::string> selection_;
  Plan plan_;
  bool is_planned_ = false;
  runtime::posix::PosixEnv env_;
  JobPool* pool_ = nullptr;  // while jobs run
  std::vector<int> ended_;   // for each of the plan's jobs, how many seeds have a result
  Progress progress_;
  Time started_;
  RunRecord run_;                        // the results of finished tests, in the order of their ends
  std::map<size_t, size_t> repeatable_;  // the position of a job's result, if its first attempt did not pass
  std::optional<RunBaseline> baseline_;
  std::string directory_;
  OwnFiles own_;
  runtime::Timer checkpoint_timer_{env_};
  Duration checkpoint_period_{};
  std::vector<reports::TestResult> left_out_late_;  // by the tests themselves, on a user's cluster
  FaultTally faults_;
  RunEvidence evidence_{options_.shape};
  int tls_worlds_ = 0;
  std::vector<conformance::KnownDeviation> expected_;
  reports::PassTrimmer trimmer_;
};

}  // namespace

int CheckBehaviours(const ConformOptions& options, const conformance::Catalogue& catalogue,
                    const std::vector<const Entry*>& entries, std::vector<std::unique_ptr<BackendHost>>& hosts,
                    const std::function<Result<Plan>()>& make_plan, Watchdog& watchdog) {
  return ConformRun(options, hosts, watchdog).Run(catalogue, entries, make_plan);
}

}  // namespace kp::cli
