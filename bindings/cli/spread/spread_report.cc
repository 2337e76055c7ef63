#include "bindings/cli/spread/spread_report.h"

#include <cstdio>
#include <filesystem>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/conclusion.h"
#include "bindings/cli/invocation/exit_code.h"
#include "chaos/hunt/search/search_claim.h"
#include "chaos/spread/merge.h"
#include "conformance/engine/failure_list.h"
#include "fixtures/host/secrets/command_line.h"
#include "reference/base/strings.h"
#include "reports/literal_text.h"
#include "reports/replay_command.h"
#include "reports/runs/earlier_run.h"
#include "reports/runs/report_file.h"
#include "reports/runs/run_folder.h"

namespace kp::cli {
namespace {

void PrintGaps(const SpreadFlags& wanted, const std::vector<spread::Gap>& gaps) {
  for (const spread::Gap& gap : gaps) {
    std::printf("no verdict on %s: %s\n  again: kubeproof %s\n", gap.seeds.ToString().c_str(),
                reports::Printable(gap.reason).c_str(),
                reports::ShellLine(fixtures::PublicArguments(WithSeeds(wanted.command, gap.seeds))).c_str());
  }
}

// The files are written anew, because those of the pod name the finding's directory in the pod.
Status AddFinding(const std::string& out, const spread::MergedHunt::Delivered& delivered, reports::RunRecord& run) {
  const std::string first = out + "/" + delivered.directory;
  std::string directory = first;
  std::error_code error;
  for (int number = 2; std::filesystem::exists(directory, error); ++number)
    directory = first + "-" + std::to_string(number);
  const std::string replay = search::ReplayCommand({"hunt kubernetes", {"--replay", directory, "--backend", "sim"}});
  run.results.push_back({.id = "kubernetes/" + delivered.directory,
                         .backend = "sim",
                         .seed = delivered.seeds.first,
                         .outcome = reports::Outcome::kFail,
                         .message = delivered.reproducer.symptom.sentence,
                         .recipe = replay});
  const std::string& id = run.results.back().id;
  search::AddFindings({hunt::GroupOf(delivered.reproducer.symptom), {hunt::FindingOf(delivered.reproducer)}, replay},
                      id, run.findings);
  return hunt::WriteFinding(directory, delivered.reproducer, replay);
}

void Describe(const SpreadFlags& wanted, const SpreadResult& result, reports::RunRecord& run) {
  const reports::RunRecord own = BeginRun({});
  run.tool = own.tool;
  run.mutant = own.mutant;
  run.backends = {"sim"};
  run.command = result.command_line;
  run.started = result.started;
  run.duration = result.duration;
  run.seed = wanted.seeds.first;
  if (!result.stopped.empty()) run.claim.Doubt(result.stopped);
}

reports::RunRecord RecordOf(const spread::MergedHunt& merged, const std::vector<spread::Gap>& gaps) {
  reports::RunRecord run{.claim = reports::Claim("the search finds no bug in Kubernetes")};
  for (const spread::Gap& gap : gaps) run.claim.Doubt(gap.seeds.ToString() + ": " + gap.reason);
  // A shard that lacks other evidence is a gap.
  const hunt::Progress& progress = merged.checkpoint().progress;
  run.claim.Needs("trials ran", {.count = progress.trials, .one = "trial ran"});
  if (progress.faults < progress.rounds) {
    run.claim.Limit(std::to_string(progress.faults) + " of " + std::to_string(progress.rounds) +
                    " rounds had an effective fault");
  }
  return run;
}

}  // namespace

Status WriteShardOutput(const std::string& directory, const std::vector<spread::ShardLog>& shards) {
  std::string text;
  for (const spread::ShardLog& shard : shards) {
    if (!shard.log.empty()) text += "=== " + shard.name + "\n" + std::string(spread::OutputIn(shard.log)) + "\n";
  }
  return reports::WriteReportFile(directory + "/shards.log", text);
}

int ReportSpreadRun(const SpreadFlags& wanted, const SpreadResult& result) {
  spread::MergedRun merged;
  const auto gaps = spread::MergeShards(result.end.shards, [&](const auto& delivery) { return merged.Add(delivery); });
  reports::RunRecord run = merged.Finish(gaps);
  Describe(wanted, result, run);
  const Result<std::string> directory = reports::MakeRunFolder(wanted.out, run.started);
  Status written = directory.ok() ? WriteShardOutput(*directory, result.end.shards) : directory.status();
  if (!written.ok()) return Complain(kSpreadConform, written.message(), kEnvironment);
  run.findings = conformance::ConformanceFindings(run);
  std::printf("%s", conformance::ListObstacles(run).c_str());
  PrintGaps(wanted, gaps);
  std::vector<std::string> counts;
  for (const auto& [outcome, count] : reports::CountOutcomes(run)) {
    counts.push_back(std::to_string(count) + " " + std::string(reports::OutcomeName(outcome)));
  }
  std::printf("sim:     %s\n", counts.empty() ? "no results" : Join(counts, ", ").c_str());
  if (!run.mutant.empty())
    std::printf("mutant %s was enabled: this run tests the tests, not a cluster\n", run.mutant.c_str());
  std::printf("the run took %s\n", HumanDuration(run.duration).c_str());
  return Conclude(kSpreadConform, std::move(run), {.directory = *directory});
}

int ReportSpreadHunt(const SpreadFlags& wanted, const SpreadResult& result) {
  spread::MergedHunt merged;
  const auto gaps = spread::MergeShards(result.end.shards, [&](const auto& delivery) { return merged.Add(delivery); });
  Status written = reports::SetAsideEarlierSearch(wanted.out, "", /*resumes=*/false);
  if (written.ok()) written = WriteShardOutput(wanted.out, result.end.shards);
  reports::RunRecord run = RecordOf(merged, gaps);
  for (const spread::MergedHunt::Delivered& delivered : merged.findings()) {
    if (written.ok()) written = AddFinding(wanted.out, delivered, run);
  }
  hunt::Checkpoint checkpoint = merged.checkpoint();
  // --resume refuses other settings. It would continue after the number of rounds, and leave the gaps unplayed.
  if (!gaps.empty()) checkpoint.settings += " --on, in which some seeds have no verdict";
  if (written.ok()) written = reports::WriteReportFile(wanted.out + "/checkpoint.json", hunt::ToJson(checkpoint));
  if (!written.ok()) return Complain(kSpreadHunt, written.message(), kEnvironment);
  PrintGaps(wanted, gaps);
  const hunt::Progress& progress = checkpoint.progress;
  std::printf(
      "%d finding%s in %d trials; %d of %d rounds had an effective fault, %zu states were reached, and %d "
      "suspicions were not confirmed\n",
      progress.findings, progress.findings == 1 ? "" : "s", progress.trials, progress.faults, progress.rounds,
      progress.states, progress.unconfirmed);
  Describe(wanted, result, run);
  return Conclude(kSpreadHunt, std::move(run), {.directory = wanted.out});
}

}  // namespace kp::cli
