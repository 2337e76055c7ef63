#include "bindings/cli/chaos/experiment_trial.h"

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <filesystem>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/conclusion.h"
#include "bindings/cli/invocation/exit_code.h"
#include "chaos/experiments/host/local_runs.h"
#include "fixtures/host/secrets/private_text.h"
#include "fixtures/host/secrets/sources.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"
#include "reports/literal_text.h"
#include "reports/replay_command.h"
#include "reports/runs/report_file.h"
#include "reports/runs/run_folder.h"
#include "reports/verdict.h"

namespace kp::cli {
namespace {

using chaos::Experiment;

// The last lines of a step's details, such as the output of a command.
constexpr size_t kShownDetails = 3;

void Print(const reports::Step& step) {
  std::printf("  %7.2f s  %s%s\n", Seconds(step.at), step.ok ? "" : "! ", reports::PrintableLines(step.text).c_str());
  const std::vector<std::string_view> lines = Split(step.detail, '\n');
  const size_t shown = step.detail.empty() ? 0 : IsVerbose() ? lines.size() : std::min(lines.size(), kShownDetails);
  for (size_t i = lines.size() - shown; i < lines.size(); ++i)
    std::printf("%17s%s\n", "| ", reports::Printable(lines[i]).c_str());
  std::fflush(stdout);
}

void PrintApiProxy(const std::string& kubeconfig) {
  std::printf("  to expose a program to the API faults, run it with KUBECONFIG=%s\n", kubeconfig.c_str());
}

// Also returns true at the end of the standard input.
bool HasInput() {
  pollfd input{STDIN_FILENO, POLLIN, 0};
  return poll(&input, 1, 0) > 0;
}

chaos::EngineOptions EngineOptionsOf(const TrialOptions& options) {
  return {.ground = options.ground,
          .run = {.seed = options.seed,
                  .stopped = chaos::LocalRun::StoppedBy,
                  .run_id = options.run_id,
                  .on_step = Print,
                  .is_released = options.hold ? HasInput : nullptr,
                  .excuse = Excuse},
          .seeds = options.seeds,
          .keeps_every_result = !options.output.empty(),
          .header = BeginRun(options.arguments),
          .disruption = options.disruption,
          .disruption_name = options.disruption_name,
          .on_api_proxy = options.seeds == 1 ? PrintApiProxy : nullptr};
}

std::string ReplayOf(const TrialOptions& options, const ExperimentSource& source, uint64_t seed) {
  if (options.disruption) return reports::ReplayCommand(options.arguments, seed);
  std::vector<std::string> words = {"chaos", "run", source.name};
  std::ranges::copy(options.ground.Words(), std::back_inserter(words));
  for (const auto& [flag, value] :
       {std::pair("--pods", source.pods), std::pair("--nodes", source.nodes), std::pair("--only", source.only),
        std::pair("--target", options.target), std::pair("-n", options.ground.ns)}) {
    if (!value.empty()) words.insert(words.end(), {flag, value});
  }
  if (options.ground.foreign()) words.emplace_back("--allow-disruptive");
  return reports::ReplayCommand(words, seed);
}

// A pipe, such as /dev/stdin, cannot be read again by a replay.
bool IsStream(const std::string& path) {
  std::error_code ignored;
  return path == "/dev/stdin" || path.starts_with("/dev/fd/") || std::filesystem::is_fifo(path, ignored);
}

// Returns the file for a replay. It is a private one if the copy in the report lacks any value.
Result<std::string> SaveCopy(const std::string& folder, const std::string& name, const api::Value& experiment) {
  const std::string exact = std::string(reports::kReportComment) + api::ToYaml(experiment);
  const std::string shown =
      fixtures::Redacted(std::string(reports::kReportComment) + api::ToYaml(fixtures::PublicExperiment(experiment)));
  if (Status written = reports::WriteReportFile(folder + "/" + name, shown); !written.ok()) return written;
  if (shown == exact) return folder + "/" + name;
  Result<std::string> saved = fixtures::PrivateText(exact).Save(name);
  if (saved.ok()) return saved;
  Complain("chaos", "warning: " + name + " lacks private values: " + saved.status().message(), kEnvironment);
  return folder + "/" + name;
}

// Writes what a replay needs, and the shrunk experiment.
Status KeepInputs(const Experiment& experiment, const TrialOptions& options, const std::string& folder,
                  chaos::EngineResult& result) {
  const uint64_t seed = result.record.seed;
  if (IsStream(options.source.name)) {
    const Result<std::string> copy = SaveCopy(folder, "input.yaml", experiment.written);
    if (!copy.ok()) return copy.status();
    result.record.results.front().recipe = ReplayOf(options, {.name = *copy}, seed);
  }
  if (!result.shrunk) return Status::Ok();
  const auto& fewest = *result.shrunk;
  if (!fewest.ok()) {
    std::printf("the experiment was not reduced, because %s\n", fewest.status().message().c_str());
    return Status::Ok();
  }
  const Result<std::string> file = SaveCopy(folder, "experiment.yaml", experiment.With(*fewest, seed));
  if (!file.ok()) return file.status();
  std::vector<std::string> names;
  for (const chaos::PlannedBreak& fault : *fewest) names.push_back(fault.ToString());
  std::printf("it fails with %s alone; the reduced experiment is %s\n",
              reports::Printable(Join(names, " and ")).c_str(), reports::ShellWord(*file).c_str());
  return Status::Ok();
}

TrialEnd ReportSeed(const Experiment& experiment, const TrialOptions& options, chaos::EngineResult result) {
  reports::RunRecord& record = result.record;
  if (options.seeds > 1) {
    std::printf("seed %s:\n", std::to_string(record.seed).c_str());
    std::ranges::for_each(record.results.front().steps, Print);
  }
  const auto folder = reports::MakeRunFolder(options.output, record.started);
  const Status written = folder.ok() ? KeepInputs(experiment, options, *folder, result) : Status::Ok();
  const int problem = written.ok() ? kNothingToJudge : Complain("chaos", written.message(), kEnvironment);
  const std::string replay = options.hold ? "" : record.results.front().recipe;
  for (reports::Finding& finding : record.findings) finding.replay = replay;
  const reports::Verdict verdict = reports::VerdictOf(record);
  if (!verdict.passed() && !verdict.failed() && !replay.empty()) std::printf("replay: %s\n", replay.c_str());
  // If there is no directory, Conclude says why.
  const Conclusion conclusion{.directory = folder.ok() ? *folder : options.output,
                              .otherwise = DefaultDirectory::kLatest,
                              .is_last = options.is_last};
  return {reports::CombineExitCodes(std::array{Conclude("chaos", record, conclusion), problem}), record};
}

}  // namespace

std::vector<std::string> ClusterFlags::Words() const {
  std::vector<std::string> words =
      foreign() ? std::vector<std::string>() : std::vector<std::string>{"--backend", backend};
  for (const auto& [flag, value] :
       {std::pair("--kubeconfig", kubeconfig), std::pair("--context", context), std::pair("--etcd", etcd)}) {
    if (!value.empty()) words.insert(words.end(), {flag, value});
  }
  std::ranges::copy(stock_flags.Words(), std::back_inserter(words));
  return words;
}

TrialEnd TryExperiment(const Experiment& experiment, const TrialOptions& options) {
  std::printf("%s: %s\n", experiment.name.c_str(), experiment.about.c_str());
  const chaos::LocalRun run(experiment.name);
  Result<chaos::EngineResult> result = chaos::RunExperiment(experiment, EngineOptionsOf(options));
  if (!result.ok()) {
    const bool is_environment = result.status().code() == Code::kUnavailable;
    return {Complain("chaos", result.status().message(), is_environment ? kEnvironment : kUsage)};
  }
  reports::RunRecord& record = result->record;
  for (reports::TestResult& each : record.results) each.recipe = ReplayOf(options, options.source, each.seed);
  if (!options.source.only.empty()) record.claim.Limit("--only selected " + options.source.only);
  if (options.seeds == 1 || !reports::Passed(record)) return ReportSeed(experiment, options, *std::move(result));
  return {Conclude("chaos", record, {.directory = options.output, .is_last = options.is_last}), record};
}

}  // namespace kp::cli
