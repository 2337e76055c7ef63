#include "conformance/engine/run_recorder.h"

#include <algorithm>
#include <set>

#include "conformance/engine/declarations.h"
#include "conformance/engine/failure_list.h"
#include "conformance/engine/health_output.h"
#include "conformance/engine/missing_results.h"
#include "conformance/engine/quick_run.h"
#include "conformance/engine/retries.h"
#include "conformance/engine/statement_results.h"
#include "conformance/note.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"
#include "reports/conformance_claim.h"
#include "reports/run_findings.h"
#include "reports/runs/own_directory.h"

namespace kp::conformance {
namespace {

using reports::Outcome;
using reports::RunRecord;

// The report of an unfinished run is written again after this many times the time that it took.
constexpr int kCheckpointSpacing = 30;

// Returns a copy that is cheap to write often. Only tests that did not pass have their steps and their descriptions.
RunRecord Abridged(RunRecord run) {
  std::set<std::string_view> failed;
  for (reports::TestResult& result : run.results) {
    if (result.outcome == Outcome::kFail || result.outcome == Outcome::kInconclusive) {
      failed.insert(result.id);
    } else if (result.outcome == Outcome::kPass) {
      result.steps.clear();
      result.timeline.clear();
      result.statements.clear();
    }
  }
  std::erase_if(run.behaviours, [&](const reports::BehaviourNote& note) { return !failed.contains(note.id); });
  return run;
}

}  // namespace

RunRecorder::RunRecorder(runtime::Env& env, const ConformOptions& options, const SelectedTests& tests,
                         const Hosts& hosts, const Plan& plan, reports::Acceptance& acceptance,
                         ConformObserver& observer)
    : env_(env),
      options_(options),
      tests_(tests),
      hosts_(hosts),
      plan_(plan),
      acceptance_(acceptance),
      observer_(observer),
      run_{.tool = options.tool,
           .started = env.Wall(),
           .seed = options.seed,
           .mutant = ActiveMutant(),
           .command = options.command} {
  for (const fixtures::Backend backend : options.backends) run_.backends.emplace_back(fixtures::BackendName(backend));
  for (const Entry* entry : tests.entries) run_.behaviours.push_back(NoteOf(*entry, tests.python->catalogue()));
}

Status RunRecorder::Open() {
  if (Status read = lists_.Read(options_, tests_.python->catalogue()); !read.ok())
    return {Code::kInvalidArgument, read.message()};
  Result<std::optional<RunBaseline>> baseline = ReadBaseline(options_, run_);
  if (!baseline.ok()) return {Code::kInvalidArgument, baseline.status().message()};
  baseline_ = std::move(*baseline);
  const Result<std::string> directory = reports::MakeRunFolder(options_.out, run_.started);
  if (!directory.ok()) return {Code::kUnavailable, directory.status().message()};
  directory_ = *directory;
  Checkpoint();
  return Status::Ok();
}

void RunRecorder::NotePlan() {
  is_planned_ = true;
  release_ = hosts_.front()->Facts().release;
  if (MayLeaveObjects()) Checkpoint();
  if (baseline_) observer_.OnMessage(baseline_->Introduction());
}

void RunRecorder::AddServer(const std::string& identity) {
  run_.server += (run_.server.empty() || identity.empty() ? "" : "; ") + identity;
}

void RunRecorder::BeginTests() {
  has_begun_ = true;
  run_.results = plan_.settled;
  ended_.assign(plan_.jobs.size(), 0);
  const ClusterFacts facts = hosts_.front()->Facts();
  const bool skips_all = options_.shape.quick && !facts.outages.empty();
  if (facts.left_out && !skips_all) observer_.OnMessage(LeftOut(run_.results, *facts.left_out));
  std::string version;
  for (const auto& host : hosts_) {
    if (std::string own = host->Facts().version; !own.empty()) version = std::move(own);
  }
  expected_ = lists_.For(version, release_ ? &*release_ : nullptr,
                         [this](const std::string& line) { observer_.OnMessage(line); });
  observer_.OnTestsQueued(std::ssize(plan_.jobs) * plan_.seeds);
  observer_.OnMessage(skips_all ? "skipping all behaviours, because the cluster is broken"
                                : "checking " + std::to_string(run_.behaviours.size()) + " behaviours on " +
                                      Join(run_.backends, " and ") + ": " + std::to_string(plan_.size()) +
                                      " tests, seed " + std::to_string(options_.seed));
  CheckpointSoon();
}

void RunRecorder::Take(size_t index, reports::TestResult result) {
  if (IsDoubtfulFailure(result) && IsKnownBug(result)) result = AsFailure(std::move(result));
  const bool has_failed = result.outcome == Outcome::kFail;
  ApplyDeviations(expected_, run_.started, result);
  if (release_ && has_failed && !IsPythonTest(result.test)) release_->Reconsider(result);
  ExcuseUndocumented(tests_.selection, result);
  if (release_ && result.outcome == Outcome::kNotApplicable) {
    left_out_late_.push_back(
        {.id = result.id, .message = result.message, .reason = result.reason, .lacking = result.lacking});
  }
  const auto earlier = repeatable_.find(index);
  const bool is_first = earlier == repeatable_.end();
  const bool failed = result.outcome == Outcome::kFail && !IsTolerated(result);
  observer_.OnTestEnded(failed && is_first, Elapsed());
  faults_.Count(result);
  evidence_.Count(result);
  tls_worlds_ +=
      std::ranges::any_of(result.timeline, [](const auto& e) { return e.object == kWorld && e.event == "tls"; });
  trimmer_.Trim(result);
  if (result.reason == reports::Reason::kClusterLost) Abort(result.message);
  if (failed)
    observer_.OnMessage("FAIL " + result.id + " (" + result.backend + ", seed " + std::to_string(result.seed) + ")");
  CheckpointSoon();
  if (!is_first) return MergeAttempt(run_.results[earlier->second], std::move(result));
  ++ended_[index % ended_.size()];
  if (options_.retries > 0 && IsWorthRepeating(result, true)) repeatable_[index] = run_.results.size();
  run_.results.push_back(std::move(result));
}

bool RunRecorder::IsTolerated(const reports::TestResult& result) const {
  return (baseline_ && baseline_->Tolerates(result)) || !acceptance_.ReasonFor(reports::FindingOf(result)).empty();
}

bool RunRecorder::IsKnownBug(const reports::TestResult& result) const {
  reports::TestResult failure = result.failure.empty() ? result : AsFailure(result);
  ApplyDeviations(expected_, run_.started, failure);
  return failure.outcome == Outcome::kExpectedFailure;
}

JobScheduler::Jobs RunRecorder::TestsToRepeat(const BackendHost& host) {
  const bool repeats_inconclusive = reports::TooManyInconclusive(run_).empty();
  JobScheduler::Jobs tests;
  for (const auto& [index, position] : repeatable_) {
    const PlannedJob& planned = plan_.jobs[index % plan_.jobs.size()];
    const reports::TestResult& result = run_.results[position];
    if (planned.host != &host || !IsWorthRepeating(result, repeats_inconclusive)) continue;
    const bool is_listed = std::ranges::count(expected_, result.id, &reports::AcceptanceEntry::rule) > 0;
    if (!is_listed && !IsTolerated(result)) tests[index] = planned.entry;
  }
  if (tests.empty()) return tests;
  observer_.OnTestsQueued(std::ssize(tests));
  observer_.OnMessage("repeating " + std::to_string(tests.size()) + (tests.size() == 1 ? " test" : " tests"));
  return tests;
}

void RunRecorder::Checkpoint() {
  checkpoint_timer_.Stop();
  const Time began = env_.Now();
  ConformResult so_far{Judged(Abridged(run_)), directory_, MayLeaveObjects()};
  if (aborted_.empty()) so_far.run.aborted = reports::kStillRunning;
  (void)reports::WriteRun(directory_, so_far.run);
  observer_.OnCheckpoint(so_far);
  checkpoint_period_ = std::max<Duration>(1s, kCheckpointSpacing * (env_.Now() - began));
}

void RunRecorder::CheckpointSoon() {
  if (!checkpoint_timer_.pending()) checkpoint_timer_.Start(checkpoint_period_, [this] { Checkpoint(); });
}

void RunRecorder::Abort(const std::string& why) {
  if (aborted_.empty()) aborted_ = why;
}

void RunRecorder::StopFor(reports::TestResult outage) {
  Abort("the cluster is broken");
  AddOutage(std::move(outage), run_);
}

Status RunRecorder::GiveUp(const Status& error) {
  Abort("it could not start, and its output says why");
  Checkpoint();
  return error;
}

// Completes a record of the results so far.
RunRecord RunRecorder::Judged(RunRecord run) const {
  run.aborted = aborted_;
  if (!is_planned_) AddUnplanned(tests_.entries, run);
  if (!has_begun_) run.results.insert(run.results.end(), plan_.settled.begin(), plan_.settled.end());
  AddUnfinished(plan_, ended_, run);
  for (const auto& host : hosts_) {
    ClusterFacts own = host->Facts();
    for (reports::TestResult& outage : own.outages) AddOutage(std::move(outage), run);
  }
  SortResults(run);
  run.duration = Elapsed();
  ApplyDeclarations(acceptance_, run);
  if (baseline_) baseline_->Mark(run);
  run.claim = evidence_.ClaimOf(run, hosts_.front()->settings());
  DoubtUndeclared(acceptance_, run, run.claim);
  if (release_) release_->Qualify(run, run.claim);
  const ClusterFacts facts = hosts_.front()->Facts();
  if (options_.shape.quick) AddQuickEvidence(options_.shape, facts.health.value_or(HealthReport()), run.claim);
  for (const std::string& limit : facts.limits) run.claim.Limit(limit);
  if (!options_.selection.skip.empty()) run.claim.Limit("not checked: --skip " + Join(options_.selection.skip, ","));
  if (baseline_) baseline_->AddToClaim(run);
  AddFlakiness(run);
  return run;
}

ConformResult RunRecorder::Judge() {
  checkpoint_timer_.Stop();
  const ClusterFacts facts = hosts_.front()->Facts();
  if (!left_out_late_.empty()) observer_.OnMessage("also " + LeftOut(left_out_late_, *facts.left_out));
  observer_.OnTestsEnded();
  ConformResult result{.run = Judged(std::move(run_)),
                       .directory = directory_,
                       .leaves_objects = MayLeaveObjects(),
                       .faults = faults_,
                       .tls_worlds = tls_worlds_,
                       .covers_whole_pages = CoversWholePages(tests_.selection)};
  RunRecord& run = result.run;
  AddDocumentation(tests_.selection, run);
  run.findings = ConformanceFindings(run, directory_);
  std::ranges::move(FindingsToSettle(run), std::back_inserter(run.findings));
  if (options_.shape.quick && facts.health) {
    result.health = facts.health;
    std::ranges::move(HealthFindings(*facts.health), std::back_inserter(run.findings));
    result.own.fields = HealthFields(*facts.health);
  }
  for (const auto& host : hosts_) result.load += host->Facts().load;
  // The clean-up may take long, and the job may be killed meanwhile.
  if (result.leaves_objects) (void)reports::WriteRun(directory_, run, result.own);
  return result;
}

}  // namespace kp::conformance
