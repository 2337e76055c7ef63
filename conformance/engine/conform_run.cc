#include "conformance/engine/conform_run.h"

#include <algorithm>

#include "conformance/engine/job_order.h"
#include "conformance/engine/job_results.h"
#include "fixtures/backends/cluster/waiting.h"
#include "reference/containers/kernel/interruption.h"
#include "reports/conformance_claim.h"

namespace kp::conformance {
namespace {

using fixtures::Backend;

std::unique_ptr<BackendHost> MakeHost(Backend backend, const ClusterShape& shape) {
  if (backend == Backend::kRemote) return MakeRemoteHost(shape);
  auto host = backend == Backend::kSim ? MakeSimHost(shape)
              : shape.IsStoreAlone()   ? MakeStoreHost(shape)
                                       : MakeProcessHost(shape);
  return shape.upgrade_to == 0 ? std::move(host) : MakeUpgradeHost(std::move(host));
}

Status ErrorOf(const BackendHost& host, const Status& status) {
  return {Code::kUnavailable, std::string(host.name()) + ": " + status.message()};
}

}  // namespace

Result<ConformResult> ConformRun::Run() {
  if (Status selected = Select(); !selected.ok()) return selected;
  RunRecorder& recorder = recorder_.emplace(env_, options_, tests_, hosts_, plan_, acceptance_, observer_);
  if (Status opened = recorder.Open(); !opened.ok()) return opened;

  // The survey creates nothing, so until its end a signal may simply kill the process.
  Status ready = SurveyAndPlan(recorder.directory());
  env_.HandleSignals([this](int) { Abort("interrupted"); });
  if (ready.ok()) ready = StartClusters();
  // An error that comes with an interruption is probably its effect.
  if (!ready.ok() && !IsStopped() && !BlameCluster(ready)) return recorder.GiveUp(ready);

  // A test that fails on a user's cluster gets its control in the same worker: see set_aside.h.
  if (!IsStopped()) recorder.BeginTests();
  for (BackendHost* host : started_) {
    if (!IsStopped()) RunJobs(*host);
  }

  ConformResult result = recorder.Judge();
  observer_.OnJudged(result);
  if (result.leaves_objects) CleanUp();
  result.run.duration = recorder.Elapsed();
  return result;
}

Result<Plan> ConformRun::DryRun() {
  options_.shape.dry_run = true;
  Status status = Select();
  if (status.ok()) status = SurveyAndPlan(".");
  if (!status.ok()) return status;
  BackendHost& host = *hosts_.front();
  if (!host.Facts().is_external) return plan_;
  if (Status started = host.Start(EntriesOf(plan_, host)); !started.ok()) return ErrorOf(host, started);
  SettleWhatLacks(plan_, host, [] { return false; });
  const ClusterFacts facts = host.Facts();
  observer_.OnMessage(facts.remarks + "\n" + LeftOut(plan_.settled, *facts.left_out));
  return plan_;
}

Status ConformRun::Select() {
  Result<SelectedTests> tests = SelectTests(options_, observer_);
  if (!tests.ok()) return tests.status();
  tests_ = std::move(*tests);
  for (const Backend backend : options_.backends) hosts_.push_back(MakeHost(backend, options_.shape));
  return Status::Ok();
}

Status ConformRun::SurveyAndPlan(const std::string& directory) {
  for (const auto& host : hosts_) {
    const fixtures::Waiting waiting("the first look at the cluster or its binaries");
    if (Status seen = host->Survey(); !seen.ok()) return ErrorOf(*host, seen);
    if (const std::string text = host->Facts().introduction; !text.empty()) observer_.OnMessage(text);
  }
  plan_ = PlanTests(options_, tests_, directory, hosts_);
  return Status::Ok();
}

Status ConformRun::StartClusters() {
  recorder_->NotePlan();
  for (const auto& host : hosts_) {
    // Tests in Python have a host of their own, and use the cluster of the other one.
    const auto needs_host = [&](const PlannedJob& planned) { return planned.host->backend() == host->backend(); };
    if (IsStopped() || std::ranges::none_of(plan_.jobs, needs_host)) continue;
    if (Status started = Start(*host); !started.ok()) return started;
  }
  return Status::Ok();
}

Status ConformRun::Start(BackendHost& host) {
  const fixtures::Waiting waiting("the local cluster to start");
  started_.push_back(&host);
  if (Status started = host.Start(EntriesOf(plan_, host)); !started.ok()) return ErrorOf(host, started);
  if (IsStopped()) return Status::Ok();
  recorder_->AddServer(host.Facts().server);
  SettleWhatLacks(plan_, host, [this] { return IsStopped(); });
  if (const std::string text = host.Facts().remarks; !text.empty() && !IsStopped()) observer_.OnMessage(text);
  return Status::Ok();
}

// Returns whether the cluster's own answers show that it is why the run could not start.
bool ConformRun::BlameCluster(const Status& error) {
  const std::string evidence = hosts_.front()->Diagnose();
  if (evidence.empty()) return false;
  recorder_->StopFor({.id = std::string(reports::kOutagePrefix) + "api-server",
                      .backend = std::string(hosts_.front()->name()),
                      .outcome = reports::Outcome::kFail,
                      .message = evidence + "\n" + error.message()});
  return true;
}

// Runs the host's jobs of all seeds, and then repeats those that did not pass.
void ConformRun::RunJobs(BackendHost& host) {
  const fixtures::Waiting waiting("the tests on " + std::string(host.name()));
  const auto is_known_bug = [this](const reports::TestResult& result) { return recorder_->IsKnownBug(result); };
  Schedule schedule =
      host.MakeSchedule({plan_, tests_.entries, options_.jobs, {is_known_bug, [this] { recorder_->Checkpoint(); }}});
  JobScheduler& scheduler = *schedule.scheduler;
  schedule.pool.deadline = options_.job_timeout;
  fixtures::JobPool pool(env_, schedule.pool);
  const bool has_jobs = std::ranges::contains(plan_.jobs, &host, &PlannedJob::host);
  int seed = 0;
  const auto next = [&] {
    std::optional<size_t> job = scheduler.Next();
    // Unless the scheduler holds jobs back, the next seed begins while the last tests of this one run.
    if (!job && !schedule.pool.poll && has_jobs && seed < plan_.seeds) {
      scheduler.Add(JobsOf(plan_, host, seed++));
      job = scheduler.Next();
    }
    if (job) schedule.before_job();
    return job;
  };
  const auto work = [this](size_t job) { return RunAndPrint(plan_.At(job)); };
  const auto take = [&](size_t job, fixtures::JobEnd end) {
    auto result = scheduler.Judge(job, ReportOfEnd(plan_.At(job).job, std::move(end)));
    if (result) recorder_->Take(job, std::move(*result));
    if (!recorder_->aborted().empty()) pool.Stop();
  };
  const auto run = [&](const JobScheduler::Jobs& jobs) {
    scheduler.Add(jobs);
    return !IsStopped() && pool.Run(next, work, take) && !scheduler.has_outage();
  };

  pool_ = &pool;
  bool goes_on = run(JobsOf(plan_, host, seed++));
  while (goes_on && has_jobs && (seed < plan_.seeds || AddSeed())) goes_on = run(JobsOf(plan_, host, seed++));
  if (goes_on) scheduler.CheckFailures();
  // A simulated test would only do the same again.
  const int retries = host.backend() == Backend::kSim ? 0 : options_.retries;
  for (int retry = 0; retry < retries && goes_on && !IsStopped() && !scheduler.has_outage(); ++retry) {
    goes_on = run(recorder_->TestsToRepeat(host));
  }
  pool_ = nullptr;
  scheduler.Finish();
}

// Extends the plan by another seed of each test, if the run's duration has time left.
bool ConformRun::AddSeed() {
  if (recorder_->Elapsed() >= options_.duration || IsStopped()) return false;
  ++plan_.seeds;
  observer_.OnTestsQueued(std::ssize(plan_.jobs));
  return true;
}

void ConformRun::CleanUp() {
  const std::string& aborted = recorder_->aborted();
  if (!aborted.empty()) observer_.OnMessage(aborted + "; removing the objects that the tests created");
  const fixtures::Waiting waiting("the clean-up");
  if (const Status removed = hosts_.front()->CleanUp(); !removed.ok()) observer_.OnMessage(removed.message());
}

// A reason of the observer comes first, because its timeout also sends a signal.
void ConformRun::Abort(const std::string& why) {
  const std::string reason = observer_.ReasonToStop();
  recorder_->Abort(reason.empty() ? why : reason);
  if (pool_ != nullptr) pool_->Stop();
}

// Takes a signal that has come while the event loop did not run.
bool ConformRun::IsStopped() {
  if (containers::IsInterrupted()) (void)env_.RunUntil([] { return !containers::IsInterrupted(); }, 1s);
  if (const std::string reason = observer_.ReasonToStop(); !reason.empty()) Abort(reason);
  return !recorder_->aborted().empty();
}

}  // namespace kp::conformance
