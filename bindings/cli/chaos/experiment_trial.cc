#include "bindings/cli/chaos/experiment_trial.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <iterator>

#include "bindings/cli/chaos/held_input.h"
#include "bindings/cli/chaos/isolated_run.h"
#include "bindings/cli/commands.h"
#include "bindings/cli/component.h"
#include "bindings/cli/conclusion.h"
#include "chaos/experiments/host/local_runs.h"
#include "chaos/experiments/host/seed_series.h"
#include "chaos/experiments/host/undo_guard.h"
#include "chaos/experiments/runner/disruption.h"
#include "chaos/experiments/runner/experiment_run.h"
#include "chaos/experiments/runner/faults/experiment_journal.h"
#include "chaos/shrink/reduce.h"
#include "fixtures/user/environment/user_network.h"
#include "fixtures/user/kubeconfig/user_kubeconfig.h"
#include "fixtures/user/processes/own_process.h"
#include "fixtures/user/secrets/private_text.h"
#include "fixtures/user/secrets/sources.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"
#include "reports/literal_text.h"
#include "reports/render.h"
#include "reports/replay_command.h"
#include "reports/runs/report_file.h"
#include "reports/runs/run_folder.h"
#include "reports/verdict.h"

namespace kp::cli {
namespace {

using chaos::Experiment;
using chaos::ExperimentResult;
using reports::Outcome;

// Runs of a failing experiment with fewer faults.
constexpr int kMostReductions = 50;
// The last lines of a step's details, such as the output of a command.
constexpr size_t kShownDetails = 3;
constexpr char kRunsToItsEnd[] = "the experiment runs to its end";

void Print(const reports::Step& step) {
  std::printf("  %7.2f s  %s%s\n", Seconds(step.at), step.ok ? "" : "! ", reports::PrintableLines(step.text).c_str());
  const std::vector<std::string_view> lines = Split(step.detail, '\n');
  const size_t shown = step.detail.empty() ? 0 : IsVerbose() ? lines.size() : std::min(lines.size(), kShownDetails);
  for (size_t i = lines.size() - shown; i < lines.size(); ++i)
    std::printf("%17s%s\n", "| ", reports::Printable(lines[i]).c_str());
  std::fflush(stdout);
}

reports::BehaviourNote NoteOf(const Experiment& experiment, const TrialOptions& options) {
  std::vector<std::string> holds;
  std::vector<std::string> broken;
  for (const chaos::Probe& probe : experiment.steady_state) holds.push_back(probe.name);
  for (const chaos::Objective& objective : experiment.objectives) holds.push_back(objective.name);
  for (const chaos::PlannedBreak& fault : experiment.faults) broken.push_back(fault.ToString());
  return {.id = "chaos/" + experiment.name,
          .level = "must",
          .given = experiment.about,
          .when = options.disruption ? options.disruption_name : Join(broken, ", "),
          .then = Join(holds, ", ") + "; recovery within " + FormatDuration(experiment.recover_within)};
}

// A pipe, such as /dev/stdin, cannot be read again by a replay.
bool IsStream(const std::string& path) {
  std::error_code ignored;
  return path == "/dev/stdin" || path.starts_with("/dev/fd/") || std::filesystem::is_fifo(path, ignored);
}

bool IsStopped() { return !LocalRun::StoppedBy().empty(); }

// The seeds of a series that have passed.
class PassedSeeds {
 public:
  explicit PassedSeeds(bool keeps_all) : keeps_all_(keeps_all) {}

  void Add(const reports::RunRecord& latest) {
    if (count_++ == 0) {
      all_ = latest;
      return;
    }
    all_.duration += latest.duration;
    if (keeps_all_) all_.results.push_back(latest.results.front());
    for (const reports::Finding& finding : latest.findings) {
      const auto is_same = [&](const reports::Finding& each) { return Identity(each) == Identity(finding); };
      if (std::ranges::none_of(all_.findings, is_same)) all_.findings.push_back(finding);
    }
    if (latest.claim.limits != all_.claim.limits) ++differing_;
  }

  int count() const { return count_; }

  // The evidence and the limits of the first seed stand for those of all.
  reports::RunRecord Record(int planned) const {
    reports::RunRecord run = all_;
    run.claim.evidence.clear();
    run.claim.Needs("seeds passed", {.count = count_, .of = planned, .needed = planned});
    std::ranges::copy(all_.claim.evidence, std::back_inserter(run.claim.evidence));
    run.claim.evidence.at(1).text.insert(0, "with seed " + std::to_string(all_.seed) + ", ");
    if (differing_ > 0) run.claim.Limit(std::to_string(differing_) + " of the other seeds had different limits");
    return run;
  }

 private:
  const bool keeps_all_;
  int count_ = 0;
  int differing_ = 0;
  reports::RunRecord all_;
};

class Trial {
 public:
  Trial(const Experiment& experiment, const TrialOptions& options) : experiment_(experiment), options_(options) {}

  TrialEnd Once() const {
    const Result<reports::RunRecord> record =
        Simulated() ? Isolated(options_.seed, /*quiet=*/false) : Run(options_.seed, /*quiet=*/false);
    return record.ok() ? Report(*record) : Refuse(record.status());
  }

  TrialEnd Series() const {
    PassedSeeds passed(/*keeps_all=*/!options_.output.empty());
    if (Simulated()) RunOnAllCores(passed);
    // The first simulated seed that does not pass is repeated here, to report and reduce it.
    while (passed.count() < options_.seeds) {
      const uint64_t seed = options_.seed + static_cast<uint64_t>(passed.count());
      Result<reports::RunRecord> record = Isolated(seed, /*quiet=*/true);
      if (!record.ok()) return Refuse(record.status());
      if (reports::Passed(*record) && Simulated()) {
        record = Unfinished(seed, reports::Claim().Doubt(
                                      "it passed only when it was repeated; its first process may have been killed"));
      }
      if (reports::Passed(*record)) {
        passed.Add(*record);
        continue;
      }
      record->claim.Limit("the series ended at seed " + std::to_string(seed) + ", after " +
                          std::to_string(passed.count()) + " of " + std::to_string(options_.seeds) +
                          " seeds had passed");
      std::printf("seed %s:\n", std::to_string(seed).c_str());
      for (const reports::Step& step : record->results.front().steps) Print(step);
      return Report(*record);
    }
    const reports::RunRecord all = passed.Record(options_.seeds);
    return {Conclude("chaos", all, {.directory = options_.output, .is_last = options_.is_last}), all};
  }

 private:
  bool Simulated() const { return !options_.ground.foreign() && options_.ground.backend == "sim"; }

  static TrialEnd Refuse(const Status& status) {
    return {Complain("chaos", status.message(), status.code() == Code::kInvalidArgument ? kUsage : kEnvironment)};
  }

  // Runs the seeds until one does not pass.
  void RunOnAllCores(PassedSeeds& passed) const {
    const auto work = [&](uint64_t seed, GroundCluster& ground) {
      const runtime::posix::PosixEnv clock({.name = "chaos"});
      reports::RunRecord record = NewRecord(seed);
      const Time begun = clock.Now();
      if (!chaos::CheckExperiment(experiment_, *ground.cluster).ok()) return std::string();
      ExperimentResult result = Play(ground, seed, /*quiet=*/true);
      if (!reports::Decide(result.claim).passed()) return std::string();
      if (options_.output.empty() && seed != options_.seed)
        result = {.claim = result.claim, .findings = result.findings};
      record.server = ground.cluster->ServerIdentity();
      record.duration = clock.Now() - begun;
      return reports::RenderJson(WithResult(std::move(record), result));
    };
    const SeedSeries series{experiment_, options_.ground, options_.seed, static_cast<size_t>(options_.seeds)};
    RunSeeds(series, work, [&](const std::string& text) {
      const auto record = reports::ParseJson(text);
      CHECK(record.ok()) << record.status().message();
      passed.Add(*record);
    });
  }

  reports::RunRecord NewRecord(uint64_t seed) const {
    reports::RunRecord record = BeginRun(options_.arguments);
    record.backends = {options_.ground.foreign() ? "remote" : options_.ground.backend};
    record.seed = seed;
    record.behaviours = {NoteOf(experiment_, options_)};
    return record;
  }

  // The record of a run that has no result of its own.
  reports::RunRecord Unfinished(uint64_t seed, reports::Claim claim) const {
    claim.statement = kRunsToItsEnd;
    return WithResult(NewRecord(seed), {.claim = claim});
  }

  reports::RunRecord Stopped(uint64_t seed) const {
    return Unfinished(seed, reports::Claim().Doubt("stopped " + LocalRun::StoppedBy()));
  }

  // A simulated component that crashes takes its process with it.
  Result<reports::RunRecord> Isolated(uint64_t seed, bool quiet) const {
    const auto on_signal = [&](const std::string& signal) {
      if (IsStopped()) return Stopped(seed);
      // These come from outside, for example when memory runs out.
      if (signal == "SIGKILL" || signal == "SIGTERM" || signal == "SIGINT" || signal == "SIGPIPE") {
        return Unfinished(seed, reports::Claim().Doubt("its process was killed (" + signal + ")"));
      }
      const reports::Finding crash{.rule = "crashed", .check = experiment_.name, .message = "crashed (" + signal + ")"};
      return WithResult(NewRecord(seed),
                        {.claim = reports::Claim(kRunsToItsEnd).Refute(crash.message), .findings = {crash}});
    };
    return RunIsolated([&] { return Run(seed, quiet); }, on_signal);
  }

  // kInvalidArgument if the cluster cannot do what the experiment asks.
  Result<reports::RunRecord> Run(uint64_t seed, bool quiet) const {
    if (IsStopped()) return Stopped(seed);
    runtime::posix::PosixEnv clock({.name = "chaos"});
    reports::RunRecord record = NewRecord(seed);
    const Time begun = clock.Now();
    auto made = MakeCluster(experiment_, options_.ground, seed);
    const Status able = made.ok() && !IsStopped() ? chaos::CheckExperiment(experiment_, *made->cluster) : Status::Ok();
    // Ctrl-C also ends the components that are starting.
    if (IsStopped()) return Stopped(seed);
    if (!made.ok()) return Status(Code::kUnavailable, made.status().message());
    if (able.code() == Code::kUnavailable) return able;
    if (!able.ok()) return Status(Code::kInvalidArgument, able.message());
    if (made->door && !quiet) {
      std::printf("  to expose a program to the API faults, run it with KUBECONFIG=%s\n",
                  made->door->kubeconfig().c_str());
    }
    const ExperimentResult result = Play(*made, seed, quiet);
    record.server = made->cluster->ServerIdentity();
    made->door.reset();
    made->agents.clear();
    made->cluster.reset();
    record.duration = clock.Now() - begun;
    return WithResult(std::move(record), result);
  }

  TrialEnd Report(reports::RunRecord record) const {
    const auto folder = MakeRunFolder(options_.output, record.started);
    const Status written = folder.ok() ? KeepInputs(record, *folder) : Status::Ok();
    const int problem = written.ok() ? kNothingToJudge : Complain("chaos", written.message(), kEnvironment);
    const std::string replay = options_.hold ? "" : record.results.front().recipe;
    for (reports::Finding& finding : record.findings) finding.replay = replay;
    const reports::Verdict verdict = reports::VerdictOf(record);
    if (!verdict.passed() && !verdict.failed() && !replay.empty()) std::printf("replay: %s\n", replay.c_str());
    // If there is no directory, Conclude says why.
    const Conclusion conclusion{.directory = folder.ok() ? *folder : options_.output,
                                .otherwise = DefaultDirectory::kLatest,
                                .is_last = options_.is_last};
    return {reports::CombineExitCodes(std::array{Conclude("chaos", record, conclusion), problem}), record};
  }

  void WriteHoldStatus(const api::Value& status) const {
    if (options_.hold_status.empty()) return;
    std::ofstream file(options_.hold_status, std::ios::app);
    if (!(file << api::ToJson(status) << '\n' << std::flush))
      Complain("chaos", "warning: cannot write " + options_.hold_status, kEnvironment);
  }

  // On somebody else's cluster all is undone, whatever becomes of this process.
  ExperimentResult Play(const GroundCluster& ground, uint64_t seed, bool quiet) const {
    const bool foreign = options_.ground.foreign();
    std::optional<UndoGuard> guard;
    std::vector<std::string> flags = options_.ground.Flags();
    std::string run_id = options_.run_id;
    std::string ns;
    if (foreign) {
      // The guard must undo only this run, and not those of other users.
      if (run_id.empty()) run_id = ground.cluster->env().random().NameSuffix(8);
      ns = experiment_.ns.empty() ? NamespaceOf(options_.ground) : chaos::JournalNamespaceOf(experiment_);
      flags.insert(flags.end(), {"--run-id=" + run_id, "--namespace=" + ns});
      guard.emplace(flags);
    }
    const auto disruption = options_.disruption ? options_.disruption(*ground.cluster) : nullptr;
    const client::KubeconfigFiles user = FilesOfUser(ground.cluster->env().disk());
    return chaos::RunExperiment(experiment_, *ground.cluster,
                                {.seed = seed,
                                 .reach = {ground.kubeconfig, user.authorities, user.proxy,
                                           [](const std::string& name) { return Variable(name.c_str()); }},
                                 .program_kubeconfig = ground.KubeconfigOfPrograms(),
                                 .api = ground.api.get(),
                                 .keep_journal = foreign,
                                 .by = UserAndMachine(),
                                 .stopped = LocalRun::StoppedBy,
                                 .run_id = run_id,
                                 .journal_namespace = ns,
                                 .disruption = disruption.get(),
                                 .on_step = quiet ? nullptr : Print,
                                 .is_released = options_.hold ? HasInput : nullptr,
                                 .on_hold_status = [this](const api::Value& status) { WriteHoldStatus(status); },
                                 .is_disposable = !foreign,
                                 .excuse = Excuse});
  }

  reports::RunRecord WithResult(reports::RunRecord record, const ExperimentResult& result) const {
    const uint64_t seed = record.seed;
    record.results = {{.id = "chaos/" + experiment_.name,
                       .backend = record.backends.front(),
                       .seed = seed,
                       .duration = record.duration,
                       .message = result.message,
                       .steps = result.steps,
                       .timeline = result.timeline,
                       .recipe = Again(options_.source, seed)}};
    record.claim = result.claim;
    record.findings = result.findings;
    if (!options_.source.only.empty()) record.claim.Limit("--only selected " + options_.source.only);
    reports::Settle(record.results.front(), record.claim);
    if (reports::Passed(record) && !record.findings.empty()) record.results.front().outcome = Outcome::kExpectedFailure;
    return record;
  }

  // Returns the file for a replay. It is a private one if the copy in the report lacks any value.
  static Result<std::string> SaveCopy(const std::string& folder, const std::string& name,
                                      const api::Value& experiment) {
    const std::string exact = std::string(kReportComment) + api::ToYaml(experiment);
    const std::string shown = Redacted(std::string(kReportComment) + api::ToYaml(PublicExperiment(experiment)));
    if (Status written = WriteReportFile(folder + "/" + name, shown); !written.ok()) return written;
    if (shown == exact) return folder + "/" + name;
    Result<std::string> saved = PrivateText(exact).Save(name);
    if (saved.ok()) return saved;
    Complain("chaos", "warning: " + name + " lacks private values: " + saved.status().message(), kEnvironment);
    return folder + "/" + name;
  }

  // Writes what a replay needs, and for a failure in the simulator also the reduced experiment.
  Status KeepInputs(reports::RunRecord& record, const std::string& folder) const {
    reports::TestResult& result = record.results.front();
    if (IsStream(options_.source.name)) {
      const Result<std::string> copy = SaveCopy(folder, "input.yaml", experiment_.written);
      if (!copy.ok()) return copy.status();
      result.recipe = Again({.name = *copy}, record.seed);
    }
    // A run that has crashed has no steps, and its reduction would crash too.
    if (result.outcome != Outcome::kFail || result.steps.empty() || !Simulated() || options_.disruption)
      return Status::Ok();
    const ProcessEnd end = InOwnProcess([&] {
      const Status reduced = Reduce(record.seed, folder);
      return reduced.ok() ? kNothingToJudge : Complain("chaos", reduced.message(), kEnvironment);
    });
    if (!end.signal.empty())
      std::printf("the experiment was not reduced, because a smaller one ended with %s\n", end.signal.c_str());
    return Status::Ok();
  }

  std::string Again(const ExperimentSource& source, uint64_t seed) const {
    if (options_.disruption) return reports::ReplayCommand(options_.arguments, seed);
    std::vector<std::string> words = {"chaos", "run", source.name};
    std::ranges::copy(options_.ground.Flags(), std::back_inserter(words));
    for (const auto& [flag, value] :
         {std::pair("--pods", source.pods), std::pair("--nodes", source.nodes), std::pair("--only", source.only),
          std::pair("--target", options_.target), std::pair("-n", options_.ground.ns)}) {
      if (!value.empty()) words.insert(words.end(), {flag, value});
    }
    if (options_.ground.foreign()) words.emplace_back("--allow-disruptive");
    return reports::ReplayCommand(words, seed);
  }

  bool Fails(const std::vector<chaos::PlannedBreak>& faults, uint64_t seed) const {
    if (faults.empty() || IsStopped()) return false;
    const auto fewer = Experiment::FromValue(experiment_.With(faults, seed));
    CHECK(fewer.ok()) << fewer.status().message();
    auto made = MakeCluster(*fewer, options_.ground, seed);
    if (!made.ok()) return false;
    const chaos::ExperimentOptions options{
        .seed = seed, .api = made->api.get(), .stopped = LocalRun::StoppedBy, .excuse = Excuse};
    return chaos::RunExperiment(*fewer, *made->cluster, options).outcome == Outcome::kFail;
  }

  // Writes down the fewest faults that fail alike.
  Status Reduce(uint64_t seed, const std::string& folder) const {
    int budget = kMostReductions;
    const auto fewest = chaos::Reduce<chaos::PlannedBreak>(
        experiment_.faults, [&](const auto& faults) { return Fails(faults, seed); }, budget);
    const Result<std::string> file = SaveCopy(folder, "experiment.yaml", experiment_.With(fewest, seed));
    if (!file.ok()) return file.status();
    std::vector<std::string> names;
    for (const chaos::PlannedBreak& fault : fewest) names.push_back(fault.ToString());
    std::printf("it fails with %s alone; the reduced experiment is %s\n",
                reports::Printable(Join(names, " and ")).c_str(), reports::ShellWord(*file).c_str());
    return Status::Ok();
  }

  const Experiment& experiment_;
  const TrialOptions& options_;
};

}  // namespace

TrialEnd TryExperiment(const Experiment& experiment, const TrialOptions& options) {
  std::printf("%s: %s\n", experiment.name.c_str(), experiment.about.c_str());
  const LocalRun run(experiment.name);
  const Trial trial(experiment, options);
  return options.seeds == 1 ? trial.Once() : trial.Series();
}

}  // namespace kp::cli
