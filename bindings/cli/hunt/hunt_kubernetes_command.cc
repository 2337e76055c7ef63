#include "bindings/cli/hunt/hunt_kubernetes_command.h"

#include <algorithm>
#include <cstdio>

#include "bindings/cli/hunt/hunt_kubernetes_flags.h"
#include "bindings/cli/hunt/hunt_models.h"
#include "bindings/cli/hunt/search_command.h"
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/conclusion.h"
#include "bindings/cli/invocation/dry_run.h"
#include "bindings/cli/invocation/exit_code.h"
#include "chaos/hunt/kubernetes/hunt.h"
#include "chaos/hunt/kubernetes/replay.h"
#include "chaos/hunt/kubernetes/scenario.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/host/processes/job_pool.h"
#include "reference/base/strings.h"
#include "reports/replay_command.h"
#include "reports/runs/own_directory.h"
#include "reports/stored_commands.h"

namespace kp::cli {
namespace {

int ListKnown() {
  std::printf("Scenarios: %s, %s\n\nKnown findings:\n", Join(hunt::ScenarioNames(), ", ").c_str(), kAllModels);
  for (const hunt::Reproducer& known : hunt::KnownFindings()) {
    std::printf("  %-44s %s\n", known.name.c_str(),
                known.upstream.empty() ? "no upstream report is known" : known.upstream.c_str());
  }
  return kNothingToJudge;
}

// The flags that choose the clusters are those of the search, except that `release` may choose one of several.
std::string ReplayCommandOf(SearchFlags wanted, const std::string& finding, size_t release = 0) {
  if (!wanted.releases.empty()) wanted.releases = {wanted.releases[release]};
  return search::ReplayCommand({kHuntKubernetes, {"--replay", finding}}) + ClusterFlagsOf(wanted) +
         (wanted.etcd.empty() ? "" : " --etcd " + reports::ShellWord(wanted.etcd));
}

int ReplayFindings(const SearchFlags& wanted, const reports::RunRecord& run) {
  const Result<std::vector<hunt::Reproducer>> findings = hunt::LoadFindings(wanted.replay);
  if (!findings.ok()) return Complain(kHuntKubernetes, "--replay: " + findings.status().message(), kUsage);
  const auto arenas = PrepareArenas(wanted);
  Result<search::Campaign> campaign = BeginSearch({wanted.out});
  if (!campaign.ok()) return Complain(kHuntKubernetes, campaign.status().message(), kUsage);
  const auto patience = wanted.patience.empty() ? std::nullopt : std::optional(*ParseDuration(wanted.patience));
  const auto again = [&](const hunt::Reproducer& finding, size_t release) {
    return ReplayCommandOf(wanted, finding.name.empty() ? wanted.replay : finding.name, release);
  };
  Status status = arenas.status();
  if (status.ok()) {
    status = hunt::ReplayFindings({*findings, arenas->tested, arenas->peer, patience, !wanted.out.empty()},
                                  {PrintSearchLine, again}, *campaign);
  }
  search::Terms terms{"kubernetes", "the findings do not occur again", {"replay ran", "replays ran"}};
  if (campaign->ledger().findings.empty())
    terms.tried = {"replay ran without showing its bug", "replays ran without showing their bug"};
  return ConcludeSearch(kHuntKubernetes, *campaign, status, terms, run);
}

std::string SettingsOf(const SearchFlags& wanted) {
  return ClusterFlagsOf(wanted).substr(1) + (wanted.seeds > 0 ? " --seeds" : "") +
         (wanted.focus.empty() ? "" : " --only " + Join(wanted.focus, ",")) + (wanted.no_faults ? " --no-faults" : "");
}

Result<hunt::Checkpoint> ReadCheckpoint(const std::string& directory, const SearchFlags& wanted) {
  const std::string path = directory + "/checkpoint.json";
  const Result<std::string> text = fixtures::ReadText(path);
  if (!text.ok()) return text.status();
  Result<hunt::Checkpoint> checkpoint = hunt::ParseCheckpoint(*text);
  if (!checkpoint.ok()) return Status(Code::kInvalidArgument, path + ": " + checkpoint.status().message());
  const std::string name = std::string(kHuntKubernetes) + " ";
  checkpoint->settings = reports::WithCurrentNames(name + checkpoint->settings).substr(name.size());
  if (checkpoint->settings == SettingsOf(wanted)) return checkpoint;
  return Status(Code::kInvalidArgument, path + " is from a hunt with " + Quote(checkpoint->settings));
}

Result<hunt::Checkpoint> LoadCheckpoint(const SearchFlags& wanted) {
  for (const std::string& run : reports::RunsToResume(wanted.out)) {
    if (Result<hunt::Checkpoint> checkpoint = ReadCheckpoint(run, wanted); checkpoint.ok()) return checkpoint;
  }
  return ReadCheckpoint(wanted.out, wanted);
}

hunt::HuntOptions OptionsOf(const SearchFlags& wanted, const Arenas& arenas) {
  return {.arena = arenas.tested.front(),
          .peer = arenas.peer,
          .scenarios = HasScenarios(wanted) ? std::optional(ScenariosOf(wanted)) : std::nullopt,
          .models = ModelsOf(wanted),
          .run_models = std::bind_front(RunModels, wanted),
          .model_jobs = fixtures::Cores(),
          .duration = *ParseDuration(wanted.duration),
          .rounds = wanted.rounds,
          .independent_rounds = wanted.seeds > 0,
          .with_faults = !wanted.no_faults,
          .skips_known = wanted.skip_known};
}

int SearchForBugs(SearchFlags wanted, reports::RunRecord run) {
  if (wanted.out.empty()) wanted.out = reports::OwnDirectory();
  Result<hunt::Checkpoint> state = wanted.resume ? LoadCheckpoint(wanted) : hunt::Checkpoint{SettingsOf(wanted)};
  if (!state.ok()) return Complain(kHuntKubernetes, "--resume: " + state.status().message(), kUsage);
  // The time in which releases are installed does not count.
  const auto arenas = PrepareArenas(wanted);
  SearchStart begin{.out = wanted.out, .settings = std::string(kHuntKubernetes) + " " + SettingsOf(wanted)};
  if (wanted.rounds == 0) begin.time = *ParseDuration(wanted.duration);
  const Result<search::Ledger> ledger = search::LoadLedger(wanted.out, begin.settings);
  begin.resume = wanted.resume && ledger.ok() && std::ssize(ledger->findings) <= state->progress.findings;
  Result<search::Campaign> campaign = BeginSearch(begin);
  if (!campaign.ok()) return Complain(kHuntKubernetes, campaign.status().message(), kUsage);
  const search::Terms terms{"kubernetes",
                            "the control plane keeps its promises for generated objects, changes and faults",
                            {"trial was played", "trials were played"},
                            {"trial ran to its end", "trials ran to their end"}};
  const hunt::HuntObserver observer{
      .on_result = PrintSearchLine,
      .on_progress = [](const std::string& line) { std::fprintf(stderr, "%s\n", line.c_str()); },
      .on_finding = AnnounceFinding,
      .replay_command = [&](const std::string& directory) { return ReplayCommandOf(wanted, directory); },
      .has_failed = [&] { return HasFailed(*campaign, terms); }};
  const Status status =
      arenas.ok() ? hunt::Hunt(OptionsOf(wanted, *arenas), observer, *state, *campaign) : arenas.status();
  // Without a cluster, the findings of a resumed hunt that has no ledger still fail the run.
  if (!arenas.ok() && state->progress.findings > std::ssize(campaign->ledger().findings))
    campaign->claim().Refute("findings from before --resume, in " + wanted.out);
  if (!wanted.focus.empty()) campaign->claim().Limit("--only selected " + Join(wanted.focus, ", "));
  run.server = state->progress.server;
  return ConcludeSearch(kHuntKubernetes, *campaign, status, terms, run);
}

int ShowHunt(const SearchFlags& wanted) {
  const std::string subject = wanted.releases.empty() ? "the bundled control plane (" + wanted.backend + ")"
                                                      : "Kubernetes " + Join(wanted.releases, ", ");
  if (wanted.replay.empty()) {
    const std::string length = wanted.rounds > 0 ? std::to_string(wanted.rounds) + " rounds" : wanted.duration;
    std::vector<std::string> names = wanted.focus.empty() ? hunt::ScenarioNames() : wanted.focus;
    if (wanted.focus.empty() && !ModelsOf(wanted).empty()) names.emplace_back(kAllModels);
    return PrintDryRun("search " + subject + " for " + length + (wanted.no_faults ? " without" : " with") +
                           " faults, in these scenarios",
                       names);
  }
  const Result<std::vector<hunt::Reproducer>> findings = hunt::LoadFindings(wanted.replay);
  if (!findings.ok()) return Complain(kHuntKubernetes, "--replay: " + findings.status().message(), kUsage);
  std::vector<std::string> names;
  for (const hunt::Reproducer& each : *findings)
    names.push_back(each.name.empty() ? each.symptom.signature : each.name);
  return PrintDryRun("replay on " + subject, names);
}

}  // namespace

int RunHuntKubernetes(int argc, char** argv) {
  SearchFlags wanted;
  if (Status read = ReadSearchFlags(argc, argv, wanted); !read.ok())
    return Complain(kHuntKubernetes, read.message(), kUsage);
  if (wanted.list) return ListKnown();
  if (wanted.dry_run) return ShowHunt(wanted);
  std::vector<std::string> words(argv, argv + argc);
  words.insert(words.begin(), "hunt");
  reports::RunRecord run = BeginRun(words);
  run.backends = {wanted.backend};
  run.seed = static_cast<uint64_t>(wanted.seed);
  return wanted.replay.empty() ? SearchForBugs(wanted, run) : ReplayFindings(wanted, run);
}

}  // namespace kp::cli
