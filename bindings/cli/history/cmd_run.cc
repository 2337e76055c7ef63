// kubeproof history record: clients work on a cluster while it is being broken, and what they saw is judged.
#include "bindings/cli/history/run_flags.h"
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/conclusion.h"
#include "bindings/cli/invocation/dry_run.h"
#include "bindings/cli/invocation/exit_code.h"
#include "fixtures/host/files/whole_file.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"
#include "reports/replay_command.h"

namespace kp::cli {
namespace {

constexpr std::string_view kRecord = "history record";

int ConcludeHistory(Result<chaos::HistoryResult> result, DefaultDirectory otherwise) {
  const Status error = result.status();
  if (!error.ok())
    return Complain(kRecord, error.message(), error.code() == Code::kUnavailable ? kEnvironment : kUsage);
  if (!result->unsaved.ok()) Complain(kRecord, result->unsaved.message(), kEnvironment);
  return Conclude(kRecord, std::move(result->run),
                  {.directory = result->directory, .otherwise = otherwise, .own = result->files});
}

int ReplayRun(const RunFlags& flags) {
  const std::string& path = flags.replay;
  const Result<std::string> text = fixtures::ReadText(path);
  if (!text.ok()) return Complain(kRecord, text.error().message(), kUsage);
  const auto replay = chaos::ParseReplay(*text);
  const Status usable = replay.ok() ? workloads::FindWorkload(replay->workload).status() : replay.status();
  if (!usable.ok()) return Complain(kRecord, path + ": " + usable.message(), kUsage);
  if (flags.dry_run)
    return PrintDryRun("replay the workload " + replay->workload + " of " + path + " in the simulator");
  return ConcludeHistory(chaos::ReplayHistory(*replay, flags.history.directory, BeginRun(flags.arguments), stdout),
                         DefaultDirectory::kNone);
}

int RecordRun(const RunFlags& flags) {
  chaos::HistoryOptions options = flags.history;
  const Result<fixtures::StockOptions> stock = flags.stock.Resolve();
  if (!stock.ok()) return Complain(kRecord, stock.status().message(), kEnvironment);
  options.stock = *stock;
  options.describe_repetition = [&](int seed) {
    return reports::ReplayCommand(flags.arguments, static_cast<uint64_t>(seed));
  };
  options.describe_replay = [](const std::string& path) {
    const std::string mutant = ActiveMutant().empty() ? "" : "--mutant " + ActiveMutant() + " ";
    return "kubeproof " + mutant + "history record --replay " + reports::ShellWord(path);
  };
  return ConcludeHistory(chaos::RecordHistories(options, BeginRun(flags.arguments), stdout), DefaultDirectory::kNew);
}

int ShowRun(const chaos::HistoryOptions& options) {
  for (const chaos::FaultSpec& fault : options.run.faults) {
    const chaos::FaultInfo& info = InfoOf(fault.kind, chaos::Scope::kProcess);
    if (options.backend != "remote" && (options.is_simulated() ? info.sim : info.local).how.empty())
      return Complain(kRecord, "fault " + Quote(fault.name()) + " does not work with --backend " + options.backend,
                      kUsage);
  }
  const std::string listed = options.faults_text.empty() ? "none" : options.faults_text;
  const std::string faults = options.faults == chaos::HistoryOptions::Faults::kListed ? listed : "drawn from the seed";
  return PrintDryRun("record and check the workload " + options.run.workload.name + " for " + options.duration_text,
                     {"backend: " + options.backend, "clients: " + std::to_string(options.run.clients),
                      "faults: " + faults, SeedsText(options.seed, options.seeds)});
}

}  // namespace

int RunRun(int argc, char** argv) {
  const Result<RunFlags> flags = ParseRunFlags(argc, argv);
  if (!flags.ok()) return Complain(kRecord, flags.status().message(), kUsage);
  if (!flags->replay.empty()) return ReplayRun(*flags);
  return flags->dry_run ? ShowRun(flags->history) : RecordRun(*flags);
}

}  // namespace kp::cli
