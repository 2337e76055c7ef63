#include "bindings/cli/experiments/experiment_trial.h"

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>

#include "bindings/cli/commands.h"
#include "bindings/cli/component.h"
#include "bindings/cli/version.h"
#include "chaos/experiments/host/local_runs.h"
#include "chaos/experiments/host/seed_series.h"
#include "chaos/experiments/host/undo_guard.h"
#include "chaos/experiments/runner/disruption.h"
#include "chaos/experiments/runner/experiment_journal.h"
#include "chaos/experiments/runner/experiment_run.h"
#include "chaos/shrink/reduce.h"
#include "fixtures/user/job_pool.h"
#include "fixtures/user/own_process.h"
#include "fixtures/user/user_kubeconfig.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"
#include "reports/literal_text.h"
#include "reports/render.h"
#include "reports/replay_command.h"
#include "reports/runs/run_folder.h"

namespace kp::cli {
namespace {

using chaos::Experiment;
using chaos::ExperimentResult;
using reports::Outcome;

// Runs of a failing experiment with fewer faults.
constexpr int kMostReductions = 50;

void Print(const reports::Step& step) {
  std::printf("  %7.2f s  %s%s\n", Seconds(step.at), step.ok ? "" : "! ", reports::PrintableLines(step.text).c_str());
  if (!step.detail.empty()) {
    for (const std::string_view line : Split(step.detail, '\n'))
      std::printf("%17s%s\n", "| ", reports::Printable(line).c_str());
  }
  std::fflush(stdout);
}

// Also true at the end of the input.
bool HasInput() {
  pollfd input{STDIN_FILENO, POLLIN, 0};
  return poll(&input, 1, 0) > 0;
}

reports::BehaviourNote NoteOf(const Experiment& experiment, const TrialOptions& options) {
  std::vector<std::string> holds;
  std::vector<std::string> broken;
  for (const chaos::Probe& probe : experiment.steady_state) holds.push_back(probe.name);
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

int WriteReport(const reports::RunRecord& record, const std::string& directory) {
  const auto made = MakeRunFolder(directory, record.started);
  const Status written = made.ok() ? WriteRun(*made, record) : made.status();
  return written.ok() ? kPass : Complain("chaos", written.message(), kEnvironment);
}

void AddResult(const reports::RunRecord& latest, reports::RunRecord& all) {
  if (all.results.empty()) {
    all = latest;
  } else {
    all.duration += latest.duration;
    all.results.push_back(latest.results.front());
  }
}

class Trial {
 public:
  Trial(const Experiment& experiment, const TrialOptions& options) : experiment_(experiment), options_(options) {}

  // Takes the record of a run, and returns an exit code.
  using OnRecord = std::function<int(const reports::RunRecord&)>;

  // With `on_pass`, a run that passes prints nothing and writes no report.
  int Once(uint64_t seed, const OnRecord& on_pass = nullptr) const {
    const bool quiet = on_pass != nullptr;
    return Run(seed, quiet, [&](const reports::RunRecord& record) {
      return quiet && record.results.front().outcome == Outcome::kPass ? on_pass(record) : Report(record, quiet);
    });
  }

  // Runs the seeds on all cores, and returns how many passed before the first one that did not. Their results are
  // collected only for --out.
  int CountPassingSeeds(reports::RunRecord& passed) const {
    const bool collects = !options_.output.empty();
    const auto work = [&](uint64_t seed, GroundCluster& ground) {
      const runtime::posix::PosixEnv clock({.name = "chaos"});
      reports::RunRecord record = NewRecord(seed, clock.Wall());
      const Time begun = clock.Now();
      if (!chaos::CheckExperiment(experiment_, *ground.cluster).ok()) return std::string();
      const ExperimentResult result = Play(ground, seed, /*quiet=*/true);
      if (result.outcome != Outcome::kPass) return std::string();
      record.server = ground.cluster->ServerIdentity();
      record.duration = clock.Now() - begun;
      return collects ? reports::RenderJson(WithResult(std::move(record), result)) : "pass";
    };
    const auto collect = [&](const std::string& text) {
      if (!collects) return;
      const auto record = reports::ParseJson(text);
      CHECK(record.ok()) << record.status().message();
      AddResult(*record, passed);
    };
    const SeedSeries series{experiment_, options_.ground, options_.seed, static_cast<size_t>(options_.seeds)};
    return static_cast<int>(RunSeeds(series, work, collect));
  }

  bool Simulated() const { return !options_.ground.foreign() && options_.ground.backend == "sim"; }
  std::string Again(uint64_t seed) const { return Again(options_.source, seed); }

 private:
  reports::RunRecord NewRecord(uint64_t seed, WallTime started) const {
    return {.tool = "kubeproof " + std::string(Version()),
            .started = started,
            .backends = {options_.ground.foreign() ? "remote" : options_.ground.backend},
            .seed = seed,
            .mutant = ActiveMutant(),
            .command = "kubeproof " + reports::ShellLine(options_.arguments),
            .behaviours = {NoteOf(experiment_, options_)}};
  }

  int Run(uint64_t seed, bool quiet, const OnRecord& on_record) const {
    runtime::posix::PosixEnv clock({.name = "chaos"});
    reports::RunRecord record = NewRecord(seed, clock.Wall());
    const Time begun = clock.Now();
    auto made = MakeCluster(experiment_, options_.ground, seed);
    if (!made.ok()) return Complain("chaos", made.status().message(), kEnvironment);
    const Status able = chaos::CheckExperiment(experiment_, *made->cluster);
    if (!able.ok()) return Complain("chaos", able.message(), kUsage);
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
    return on_record(WithResult(std::move(record), result));
  }

  int Report(const reports::RunRecord& record, bool with_steps) const {
    const reports::TestResult& result = record.results.front();
    if (with_steps) {
      std::printf("seed %s:\n", std::to_string(record.seed).c_str());
      for (const reports::Step& step : result.steps) Print(step);
    }
    std::printf("%s%s\n", std::string(reports::OutcomeName(result.outcome)).c_str(),
                result.message.empty() ? "" : (": " + reports::PrintableLines(result.message)).c_str());
    const Status written = Keep(record);
    if (!written.ok()) return Complain("chaos", written.message(), kEnvironment);
    return result.outcome == Outcome::kPass ? kPass : result.outcome == Outcome::kFail ? kFailures : kAborted;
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
                                 .reach = {ground.kubeconfig, user.authorities, user.proxy},
                                 .program_kubeconfig = ground.KubeconfigOfPrograms(),
                                 .api = ground.api.get(),
                                 .keep_journal = foreign,
                                 .by = UserAndMachine(),
                                 .stopped = LocalRun::StoppedBy,
                                 .run_id = run_id,
                                 .journal_namespace = ns,
                                 .disruption = disruption.get(),
                                 .on_step = quiet ? nullptr : Print,
                                 .is_released = options_.hold ? HasInput : nullptr});
  }

  reports::RunRecord WithResult(reports::RunRecord record, const ExperimentResult& result) const {
    const uint64_t seed = record.seed;
    record.results = {{.id = "chaos/" + experiment_.name,
                       .backend = record.backends.front(),
                       .seed = seed,
                       .outcome = result.outcome,
                       .duration = record.duration,
                       .message = result.message,
                       .steps = result.steps,
                       .timeline = result.timeline,
                       .recipe = Again(seed)}};
    return record;
  }

  // Writes the report, and for a failure in the simulator also the reduced experiment.
  Status Keep(reports::RunRecord record) const {
    const auto folder = MakeRunFolder(options_.output, record.started);
    if (!folder.ok()) return folder.status();
    reports::TestResult& result = record.results.front();
    if (IsStream(options_.source.name)) {
      const std::string copy = *folder + "/input.yaml";
      if (Status written = WriteFile(copy, api::ToYaml(experiment_.written)); !written.ok()) return written;
      result.recipe = Again({.name = copy}, record.seed);
    }
    if (Status written = WriteRun(*folder, record); !written.ok()) return written;
    if (result.outcome == Outcome::kFail && Simulated() && !options_.disruption) {
      if (Status reduced = Reduce(record.seed, *folder); !reduced.ok()) return reduced;
    }
    if (result.outcome != Outcome::kPass && !options_.hold) std::printf("again: %s\n", result.recipe.c_str());
    std::printf("report: %s/report.html\n", folder->c_str());
    return Status::Ok();
  }

  std::string Again(const ExperimentSource& source, uint64_t seed) const {
    if (options_.disruption) return reports::ReplayCommand(options_.arguments, seed);
    std::vector<std::string> words = {"chaos", "run", source.name};
    std::ranges::copy(options_.ground.Flags(), std::back_inserter(words));
    for (const auto& [flag, value] : {std::pair("--pods", source.pods), std::pair("--nodes", source.nodes),
                                      std::pair("--target", options_.target), std::pair("-n", options_.ground.ns)}) {
      if (!value.empty()) words.insert(words.end(), {flag, value});
    }
    if (options_.ground.foreign()) words.emplace_back("--allow-disruptive");
    return reports::ReplayCommand(words, seed);
  }

  bool Fails(const std::vector<chaos::PlannedBreak>& faults, uint64_t seed) const {
    if (faults.empty() || !LocalRun::StoppedBy().empty()) return false;
    const auto fewer = Experiment::FromValue(experiment_.With(faults, seed));
    CHECK(fewer.ok()) << fewer.status().message();
    auto made = MakeCluster(*fewer, options_.ground, seed);
    if (!made.ok()) return false;
    const chaos::ExperimentOptions options{.seed = seed, .api = made->api.get(), .stopped = LocalRun::StoppedBy};
    return chaos::RunExperiment(*fewer, *made->cluster, options).outcome == Outcome::kFail;
  }

  // Writes down the fewest faults that fail alike.
  Status Reduce(uint64_t seed, const std::string& folder) const {
    int budget = kMostReductions;
    const auto fewest = chaos::Reduce<chaos::PlannedBreak>(
        experiment_.faults, [&](const auto& faults) { return Fails(faults, seed); }, budget);
    const std::string file = folder + "/experiment.yaml";
    if (Status written = WriteFile(file, api::ToYaml(experiment_.With(fewest, seed))); !written.ok()) return written;
    std::vector<std::string> names;
    for (const chaos::PlannedBreak& fault : fewest) names.push_back(fault.ToString());
    std::printf("it fails with %s alone; the reduced experiment is %s\n",
                reports::Printable(Join(names, " and ")).c_str(), reports::ShellWord(file).c_str());
    return Status::Ok();
  }

  const Experiment& experiment_;
  const TrialOptions& options_;
};

}  // namespace

int TryExperiment(const Experiment& experiment, const TrialOptions& options) {
  std::printf("%s: %s\n", experiment.name.c_str(), experiment.about.c_str());
  const LocalRun run(experiment.name);
  const Trial trial(experiment, options);
  if (options.seeds == 1) return trial.Once(options.seed);
  const auto scratch = options.output.empty() ? std::unique_ptr<fixtures::GuardedFolder>()
                                              : fixtures::GuardedFolder::Make("/proc/self/exe");
  if (!scratch.ok()) return Complain("chaos", scratch.status().message(), kEnvironment);
  const std::string handover = *scratch ? (*scratch)->path() : "";
  reports::RunRecord passed;
  const auto hand_over = [&](const reports::RunRecord& record) {
    return handover.empty() ? kPass : WriteReport(record, handover);
  };
  // The first simulated seed that does not pass is repeated here, to report and reduce it.
  for (int i = trial.Simulated() ? trial.CountPassingSeeds(passed) : 0; i < options.seeds; ++i) {
    const uint64_t seed = options.seed + static_cast<uint64_t>(i);
    // A simulated component that crashes takes its process with it.
    const ProcessEnd end = InOwnProcess([&] { return trial.Once(seed, hand_over); });
    const bool is_stopped = !LocalRun::StoppedBy().empty();
    if (end.signal.empty() && end.code == kPass && !is_stopped) {
      if (trial.Simulated()) {
        const std::string problem = " passed only when it was repeated; its first process may have been killed";
        return Complain("chaos", "seed " + std::to_string(seed) + problem, kAborted);
      }
      if (handover.empty()) continue;
      const auto latest = ReadRun(handover);
      if (!latest.ok()) return Complain("chaos", latest.status().message(), kEnvironment);
      AddResult(*latest, passed);
      continue;
    }
    if (is_stopped && end.code != kFailures) return kAborted;
    if (end.signal.empty()) return end.code;
    std::printf("seed %s: crashed (%s)\nagain: %s\n", std::to_string(seed).c_str(), end.signal.c_str(),
                trial.Again(seed).c_str());
    return kFailures;
  }
  std::printf("pass: with %d seeds\n", options.seeds);
  if (options.output.empty()) return kPass;
  const int code = WriteReport(passed, options.output);
  if (code == kPass) std::printf("report: %s/report.html\n", options.output.c_str());
  return code;
}

}  // namespace kp::cli
