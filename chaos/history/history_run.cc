#include "chaos/history/history_run.h"

#include <sys/mman.h>
#include <unistd.h>

#include "chaos/history/run_evidence.h"
#include "chaos/history/seed_run.h"
#include "fixtures/host/processes/job_pool.h"
#include "fixtures/host/processes/own_process.h"
#include "reference/base/strings.h"
#include "reference/containers/kernel/files.h"
#include "reports/history_claim.h"
#include "reports/verdict.h"

namespace kp::chaos {
namespace {

// Simulated runs use all cores. They are deterministic, so the first that is not valid can be run again to be kept.
fixtures::PassedJobs RunSeedsInParallel(const HistoryOptions& options, SeedEvidence& evidence, std::FILE* out) {
  if (!options.is_simulated() || options.seeds < 2 || fixtures::Cores() == 1) return {};
  const auto work = [&](size_t index) {
    const SeedReport report =
        RunSeed(options, {.seed = options.seed + static_cast<int>(index), .keeps_failure = false, .out = out});
    return report.is_unremarkable() ? ToLine(report) : "";
  };
  return fixtures::PrintUntilFailure(static_cast<size_t>(options.seeds), work,
                                     [&](const std::string& line) { evidence.Add(ParseSeedReport(line).value()); });
}

// The child appends each of its reports to a file in memory, whose last complete line counts.
fixtures::ProcessEnd RunSeedInChild(const HistoryOptions& options, int seed, SeedEvidence& evidence, std::FILE* out) {
  const containers::Fd file(memfd_create("reports", MFD_CLOEXEC));
  CHECK(file) << "cannot create a file in memory";
  const auto send = [&](const SeedReport& report) { dprintf(file.get(), "%s\n", ToLine(report).c_str()); };
  const fixtures::ProcessEnd end = fixtures::InInterruptibleProcess([&] {
    send(RunSeed(options, {.seed = seed, .out = out, .on_report = send}));
    return 0;
  });
  std::string lines(static_cast<size_t>(lseek(file.get(), 0, SEEK_END)), '\0');
  CHECK(pread(file.get(), lines.data(), lines.size(), 0) == std::ssize(lines));
  SeedReport last{.seed = seed};
  for (const std::string_view line : Split(lines, '\n')) last = ParseSeedReport(line).value_or(last);
  if (end.code != 0) {
    last.error = {Code::kUnavailable, "seed " + std::to_string(seed) + " exited with code " + std::to_string(end.code)};
  }
  evidence.Add(last);
  return end;
}

HistoryResult ResultOf(const HistoryOptions& options, const SeedReport& last, reports::Claim claim,
                       reports::RunRecord run, std::FILE* out) {
  const bool is_kept = !last.directory.empty();
  const bool is_invalid = last.valid == checkers::Valid::kFalse;
  const std::string recipe = last.recipe.empty() ? options.describe_repetition(last.seed) : last.recipe;
  if (is_kept && claim.refutations.empty() && !reports::Decide(claim).passed())
    std::fprintf(out, "again: %s\n", recipe.c_str());
  if (is_kept) std::fprintf(out, "history and results: %s\n", last.directory.c_str());
  const bool is_about_one_seed = options.seeds == 1 || is_kept || !claim.refutations.empty();
  const char* const other_rule = last.recovered ? "crash" : "no-recovery";
  run.server = last.server;
  reports::AddOnlyResult(run,
                         {.id = "run/" + options.run.workload.name,
                          .backend = options.backend,
                          .seed = static_cast<uint64_t>(is_about_one_seed ? last.seed : options.seed),
                          .message = is_invalid ? last.explanation : "",
                          .recipe = is_about_one_seed ? recipe : ""},
                         std::move(claim), is_invalid ? "invalid-history" : other_rule);
  return {.run = std::move(run),
          .directory = is_kept ? last.directory : options.directory,
          .files = {.fields = last.fields, .has_page = is_kept},
          .unsaved = last.error};
}

}  // namespace

Result<HistoryResult> RecordHistories(const HistoryOptions& options, reports::RunRecord run, std::FILE* out) {
  SeedEvidence evidence(options);
  const fixtures::PassedJobs parallel = RunSeedsInParallel(options, evidence, out);
  int done = static_cast<int>(parallel.count);
  fixtures::ProcessEnd end{.interrupted = parallel.interrupted && done < options.seeds};
  for (; done < options.seeds && !end.interrupted; ++done) {
    end = RunSeedInChild(options, options.seed + done, evidence, out);
    if (!end.signal.empty() || !evidence.last().is_unremarkable() || parallel.next_failed) break;
  }

  const SeedReport& last = evidence.last();
  reports::Claim claim = evidence.ToClaim();
  if (!last.error.ok() && claim.refutations.empty()) return last.error;
  const std::string seed = "seed " + std::to_string(options.seed + done);
  const bool has_crashed = !end.signal.empty() && !end.interrupted;
  if (end.interrupted) {
    std::fprintf(out, "interrupted during %s: %d of %d runs were valid, and the others have no verdict\n", seed.c_str(),
                 evidence.valid_runs(), options.seeds);
    run.aborted = "interrupted";
    claim.Doubt("the run ended early: interrupted");
  } else if (has_crashed) {
    claim.Refute(seed + ": the run crashed (" + end.signal +
                 "): this is a bug in the cluster or in kubeproof; see the output above");
  } else if (parallel.next_failed && last.is_unremarkable()) {
    claim.Refute(seed +
                 ": the run crashed or was not valid, but passed when it was repeated: it was killed, or this is a "
                 "bug in kubeproof");
  }
  HistoryResult result = ResultOf(options, last, std::move(claim), std::move(run), out);
  if (has_crashed) result.files.has_page = false;
  return result;
}

}  // namespace kp::chaos
