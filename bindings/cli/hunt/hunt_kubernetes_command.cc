#include "bindings/cli/hunt/hunt_kubernetes_command.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>

#include "bindings/cli/commands.h"
#include "bindings/cli/component.h"
#include "bindings/cli/conclusion.h"
#include "bindings/cli/dry_run.h"
#include "bindings/cli/hunt/hunt_kubernetes_flags.h"
#include "bindings/cli/hunt/hunt_models.h"
#include "bindings/cli/hunt/search_command.h"
#include "chaos/hunt/kubernetes/scenario.h"
#include "chaos/hunt/kubernetes/search.h"
#include "chaos/hunt/kubernetes/triage.h"
#include "fixtures/user/files/whole_file.h"
#include "reference/base/strings.h"
#include "reports/replay_command.h"
#include "reports/runs/own_directory.h"
#include "reports/stored_commands.h"

namespace kp::cli {
namespace {

constexpr char kSystemEtcd[] = "/usr/bin/etcd";
constexpr Duration kProgressPeriod = 30s;

int ListKnown() {
  std::printf("Scenarios: %s, %s\n\nKnown findings:\n", Join(hunt::ScenarioNames(), ", ").c_str(), kAllModels);
  for (const hunt::Reproducer& known : hunt::KnownFindings()) {
    std::printf("  %-44s %s\n", known.name.c_str(),
                known.upstream.empty() ? "no upstream report is known" : known.upstream.c_str());
  }
  return kNothingToJudge;
}

Result<hunt::Reproducer> LoadFinding(const std::string& name) {
  std::error_code error;
  const auto known = std::ranges::find(hunt::KnownFindings(), name, &hunt::Reproducer::name);
  if (known != hunt::KnownFindings().end() && !std::filesystem::exists(name, error)) return *known;
  const std::string path = std::filesystem::is_directory(name, error) ? name + "/finding.yaml" : name;
  const Result<std::string> text = ReadText(path);
  if (!text.ok()) return Status(Code::kNotFound, text.status().message() + "; --list prints the known findings");
  const Result<hunt::Reproducer> finding = hunt::ParseFinding(*text);
  return finding.ok() ? finding : Status(Code::kInvalidArgument, path + ": " + finding.status().message());
}

Result<std::vector<hunt::Reproducer>> LoadFindings(const std::string& name) {
  std::error_code error;
  if (name == "known" && !std::filesystem::exists(name, error)) return hunt::KnownFindings();
  Result<hunt::Reproducer> finding = LoadFinding(name);
  if (!finding.ok()) return finding.status();
  return std::vector{*finding};
}

// The flags that choose the clusters are those of the search, except that `release` may choose one of several.
std::string ReplayCommandOf(SearchFlags wanted, const std::string& finding, size_t release = 0) {
  if (!wanted.releases.empty()) wanted.releases = {wanted.releases[release]};
  return search::ReplayCommand({kHuntKubernetes, {"--replay", finding}}) + ClusterFlagsOf(wanted) +
         (wanted.etcd.empty() ? "" : " --etcd " + reports::ShellWord(wanted.etcd));
}

Status ReplayOn(const SearchFlags& wanted, const Arenas& arenas, size_t release,
                const std::vector<hunt::Reproducer>& findings, search::Campaign& campaign) {
  const auto patience = wanted.patience.empty() ? std::nullopt : std::optional(*ParseDuration(wanted.patience));
  const hunt::ArenaOptions& arena = arenas.tested[release];
  hunt::Rounds rounds(arena, arenas.peer);
  for (const hunt::Reproducer& finding : findings) {
    const Duration begin = campaign.budget().Elapsed();
    const auto again = hunt::ReplayFinding(rounds, finding, patience);
    if (!again.ok() && again.status().code() != Code::kFailedPrecondition) return again.status();
    const std::string verdict = !again.ok()              ? "no verdict: " + again.status().message()
                                : again->finding         ? "reproduced: " + again->finding->symptom.sentence
                                : again->refusal.empty() ? "not reproduced"
                                                         : "not reproduced, but " + again->refusal;
    const std::string server = arena.stock.any()         ? arena.stock.release.version
                               : rounds.server().empty() ? "kubeproof"
                                                         : rounds.server();
    std::printf("%s%s: %s\n", findings.size() > 1 ? (finding.name + " on ").c_str() : "", server.c_str(),
                verdict.c_str());
    for (const hunt::Symptom& hidden : again.ok() ? again->hidden : hunt::Symptoms())
      std::printf("  not judged: %s (%s)\n", hidden.sentence.c_str(), hidden.signature.c_str());
    if (again.ok() && !again->others.empty()) {
      const hunt::Symptom& other = again->others.front();
      std::printf("  another oracle objects: %s: %s\n", other.signature.c_str(), other.sentence.c_str());
    }
    std::fflush(stdout);
    const std::string name = (finding.name.empty() ? finding.symptom.signature : finding.name) +
                             (arenas.tested.size() > 1 ? " on " + server : "");
    const search::End end = !again.ok()      ? search::End::kNotRun
                            : again->finding ? search::End::kFailed
                                             : search::End::kPassed;
    Status status = campaign.Record({name, end, again.status().message(), campaign.budget().Elapsed() - begin});
    if (status.ok() && again.ok() && !wanted.out.empty()) {
      const std::string file = (findings.size() > 1 ? finding.name + "-" : "") + "replay-timeline" +
                               (arenas.tested.size() > 1 ? "-" + server : "") + ".txt";
      status = campaign.directory().Save(file, again->timeline);
    }
    if (status.ok() && end == search::End::kFailed) {
      const std::string replay = ReplayCommandOf(wanted, finding.name.empty() ? wanted.replay : finding.name, release);
      status = campaign.Report({name, {hunt::FindingOf(*again->finding)}, replay});
    }
    if (!status.ok()) return status;
  }
  return Status::Ok();
}

int ReplayFindings(const SearchFlags& wanted, const reports::RunRecord& run) {
  const Result<std::vector<hunt::Reproducer>> findings = LoadFindings(wanted.replay);
  if (!findings.ok()) return Complain(kHuntKubernetes, "--replay: " + findings.status().message(), kUsage);
  const auto arenas = PrepareArenas(wanted);
  Result<search::Campaign> campaign = BeginSearch({wanted.out});
  if (!campaign.ok()) return Complain(kHuntKubernetes, campaign.status().message(), kUsage);
  Status status = arenas.status();
  for (size_t release = 0; status.ok() && release < arenas->tested.size(); ++release) {
    status = ReplayOn(wanted, *arenas, release, *findings, *campaign);
  }
  const int64_t replays = campaign->coverage().effective;
  campaign->Count({std::ssize(*findings) * std::max<int64_t>(std::ssize(wanted.releases), 1), replays, replays});
  search::Terms terms{"kubernetes", "the findings do not occur again", {"replay ran", "replays ran"}};
  if (campaign->ledger().findings.empty())
    terms.tried = {"replay ran without showing its bug", "replays ran without showing their bug"};
  return ConcludeSearch(kHuntKubernetes, *campaign, status, terms, run);
}

// A bug of the bundled store must not be taken for one of Kubernetes.
std::string ConfirmationOnEtcd(hunt::ArenaOptions arena, const hunt::Reproducer& finding) {
  std::error_code error;
  if (!std::filesystem::exists(kSystemEtcd, error)) return "not tried on etcd; replay it with --etcd BINARY";
  arena.etcd = kSystemEtcd;
  hunt::Rounds rounds(arena);
  const auto again = hunt::Reproduce(rounds, finding.trial, finding.symptom.signature);
  if (search::IsInterrupted()) return "not tried on etcd, because the hunt was interrupted";
  if (!again.ok()) return "no verdict on " + arena.etcd + ": " + again.status().message();
  return (*again ? "confirmed on " : "NOT reproduced on ") + arena.etcd;
}

Status ReportFinding(const SearchFlags& wanted, const hunt::ArenaOptions& arena, const hunt::Reproducer& finding,
                     search::Campaign& campaign) {
  const std::string directory = campaign.directory().UnusedPath(finding.symptom.signature);
  const std::string again = ReplayCommandOf(wanted, directory);
  AnnounceFinding(finding.symptom.signature);
  Status written = campaign.Report(
      {search::UnusedId(campaign.ledger(), finding.symptom.signature), {hunt::FindingOf(finding)}, again});
  if (written.ok()) written = hunt::WriteFinding(directory, finding, again);
  if (hunt::MatchKnown(finding) == nullptr && arena.stock.any() && arena.etcd.empty() &&
      !finding.symptom.signature.starts_with("differs/")) {
    std::printf("  %s\n", ConfirmationOnEtcd(arena, finding).c_str());
    std::fflush(stdout);
  }
  return written;
}

std::string SettingsOf(const SearchFlags& wanted) {
  return ClusterFlagsOf(wanted).substr(1) + (wanted.seeds > 0 ? " --seeds" : "") +
         (wanted.focus.empty() ? "" : " --only " + Join(wanted.focus, ",")) + (wanted.no_faults ? " --no-faults" : "");
}

Result<hunt::Checkpoint> ReadCheckpoint(const std::string& directory, const SearchFlags& wanted) {
  const std::string path = directory + "/checkpoint.json";
  const Result<std::string> text = ReadText(path);
  if (!text.ok()) return text.status();
  Result<hunt::Checkpoint> checkpoint = hunt::ParseCheckpoint(*text);
  if (!checkpoint.ok()) return Status(Code::kInvalidArgument, path + ": " + checkpoint.status().message());
  const std::string name = std::string(kHuntKubernetes) + " ";
  checkpoint->settings = reports::WithCurrentNames(name + checkpoint->settings).substr(name.size());
  if (checkpoint->settings == SettingsOf(wanted)) return checkpoint;
  return Status(Code::kInvalidArgument, path + " is from a hunt with " + Quote(checkpoint->settings));
}

Result<hunt::Checkpoint> LoadCheckpoint(const SearchFlags& wanted) {
  for (const std::string& run : RunsToResume(wanted.out)) {
    if (Result<hunt::Checkpoint> checkpoint = ReadCheckpoint(run, wanted); checkpoint.ok()) return checkpoint;
  }
  return ReadCheckpoint(wanted.out, wanted);
}

Status SaveCheckpoint(const SearchFlags& wanted, hunt::Checkpoint checkpoint, const search::Campaign& campaign) {
  checkpoint.settings = SettingsOf(wanted);
  return campaign.directory().Save("checkpoint.json", hunt::ToJson(checkpoint));
}

std::string SummaryOf(const hunt::Progress& progress) {
  return std::to_string(progress.findings) + (progress.findings == 1 ? " finding in " : " findings in ") +
         std::to_string(progress.trials) + " trials; " + std::to_string(progress.faults) + " of " +
         std::to_string(progress.rounds) + " rounds had an effective fault, " + std::to_string(progress.states) +
         " states were reached, and " + std::to_string(progress.unconfirmed) + " suspicions were not confirmed; " +
         std::to_string(progress.faulted) + " trials met a fault";
}

void AddEvidence(const SearchFlags& wanted, const hunt::Progress& progress, search::Campaign& campaign) {
  const int64_t trials = int64_t{progress.trials} + progress.model_trials;
  campaign.Count({.tried = trials, .effective = trials - progress.lost});
  reports::Claim& claim = campaign.claim();
  // A checkpoint of an earlier release, or of a spread hunt, counts its findings but does not describe them.
  if (const int64_t earlier = progress.findings - std::ssize(campaign.ledger().findings); earlier > 0) {
    claim.Refute(std::to_string(earlier) + (earlier == 1 ? " finding" : " findings") + " from before --resume, in " +
                 wanted.out);
  }
  const auto needs = [&](const std::string& what, int count) {
    // The seeds of a spread hunt are judged in small parts, one of which may have no such round.
    if (wanted.seeds > 0 && count == 0) return claim.Limit("0 " + what);
    return claim.Needs(what, {.count = count, .why = "the hunt was too short"});
  };
  if (!wanted.compare_with.empty()) needs("trials were compared", progress.compared);
  if (!wanted.upgrade_to.empty()) needs("rounds had an upgrade", progress.upgrades);
  if (!wanted.focus.empty() && !progress.idle.empty()) {
    const std::string idle = "this run had no trial on which a controller acted for " + Join(progress.idle, ", ");
    const bool showed_nothing =
        progress.idle.size() == ScenariosOf(wanted).size() && wanted.seeds == 0 && !wanted.resume;
    showed_nothing ? claim.Doubt(idle) : claim.Limit(idle);
  }
  const int64_t models = std::ssize(ModelsOf(wanted));
  if (models > 0 && progress.model_trials == 0) claim.Limit("no trial of a model had a verdict");
  if (progress.model_tests < models) {
    claim.Limit(std::to_string(models - progress.model_tests) + " of " + std::to_string(models) +
                " models were not reached (continue with --resume)");
  }
  if (progress.faults == 0 && progress.faulted_models == 0)
    claim.Limit(wanted.no_faults ? "--no-faults left out the faults" : "no fault had an effect");
  if (progress.planned > 0) {
    claim.Limit("the sweep has " + std::to_string(progress.planned) + " trials left (continue with --resume)");
  }
  if (progress.unconfirmed > 0) claim.Limit("unconfirmed suspicions: " + std::to_string(progress.unconfirmed));
  if (progress.unexamined > 0) claim.Limit("unexamined suspicions: " + std::to_string(progress.unexamined));
  if (!wanted.focus.empty()) claim.Limit("--only selected " + Join(wanted.focus, ", "));
  if (wanted.skip_known) claim.Limit("--skip-known ignored the symptoms of known findings");
}

search::Terms SearchTerms() {
  return {"kubernetes",
          "the control plane keeps its promises for generated objects, changes and faults",
          {"trial was played", "trials were played"},
          {"trial ran to its end", "trials ran to their end"}};
}

Status SearchArena(const SearchFlags& wanted, const Arenas& arenas, const hunt::Checkpoint& start,
                   search::Campaign& campaign, hunt::Progress& progress) {
  hunt::SearchOptions options{
      arenas.tested.front(), ScenariosOf(wanted), !wanted.no_faults, arenas.peer, wanted.seeds > 0, {}, start,
      wanted.rounds == 0,    wanted.skip_known};
  for (const hunt::Reproducer& known : hunt::KnownFindings()) {
    if (!wanted.skip_known || known.only_under_fault) continue;
    options.ignored.insert(hunt::GroupOf(known.symptom));
    for (const hunt::Symptom& other : known.companions) options.ignored.insert(other.signature);
  }
  const search::TimeBudget& budget = campaign.budget();
  Duration next_line = kProgressPeriod;
  const auto goes_on = [&](const hunt::Progress& now) {
    if (budget.Elapsed() >= next_line) {
      std::fprintf(stderr, "%s: %s; the sweep has %zu trials left\n", HumanDuration(budget.Elapsed()).c_str(),
                   SummaryOf(now).c_str(), now.planned);
      next_line = budget.Elapsed() + kProgressPeriod;
    }
    const int rounds = now.rounds - start.progress.rounds;
    return !search::IsInterrupted() && (wanted.rounds > 0 ? rounds < wanted.rounds : rounds == 0 || budget.Remains());
  };
  const auto on_suspicion = [&](const hunt::Symptom& symptom) {
    std::fprintf(stderr, "%s: examining %s\n", HumanDuration(budget.Elapsed()).c_str(), symptom.signature.c_str());
  };
  const auto on_finding = [&](const auto& finding) { return ReportFinding(wanted, options.arena, finding, campaign); };
  const auto on_checkpoint = [&](hunt::Checkpoint now) { return SaveCheckpoint(wanted, std::move(now), campaign); };
  const auto on_coverage = [&](const hunt::Coverage& coverage) {
    return campaign.directory().Save("coverage.md", coverage.ToMarkdown());
  };
  const auto elapsed = [&] { return budget.Elapsed(); };
  const auto on_unexamined = [&](const hunt::Reproducer& suspect) {
    const std::string directory = campaign.directory().UnusedPath("unexamined " + suspect.symptom.signature);
    const std::string again = ReplayCommandOf(wanted, directory);
    std::printf("not examined: %s\n  to examine it: %s\n", suspect.symptom.signature.c_str(), again.c_str());
    return hunt::WriteFinding(directory, suspect, again);
  };
  const auto has_failed = [&] {
    return progress.findings > std::ssize(campaign.ledger().findings) || HasFailed(campaign, SearchTerms());
  };
  return hunt::Search(
      options, {goes_on, on_suspicion, on_finding, on_checkpoint, on_coverage, elapsed, on_unexamined, has_failed},
      progress);
}

int SearchForBugs(SearchFlags wanted, reports::RunRecord run) {
  if (wanted.out.empty()) wanted.out = OwnDirectory();
  const Result<hunt::Checkpoint> start = wanted.resume ? LoadCheckpoint(wanted) : hunt::Checkpoint();
  if (!start.ok()) return Complain(kHuntKubernetes, "--resume: " + start.status().message(), kUsage);
  // The time in which releases are installed does not count.
  const auto arenas = PrepareArenas(wanted);
  SearchStart begin{.out = wanted.out, .settings = std::string(kHuntKubernetes) + " " + SettingsOf(wanted)};
  if (wanted.rounds == 0) begin.time = *ParseDuration(wanted.duration);
  const Result<search::Ledger> ledger = search::LoadLedger(wanted.out, begin.settings);
  begin.resume = wanted.resume && ledger.ok() && std::ssize(ledger->findings) <= start->progress.findings;
  Result<search::Campaign> campaign = BeginSearch(begin);
  if (!campaign.ok()) return Complain(kHuntKubernetes, campaign.status().message(), kUsage);
  hunt::Checkpoint state = *start;
  Status status = arenas.status();
  if (status.ok() && !ModelsOf(wanted).empty()) {
    status = HuntModels(wanted, state, *campaign, [&] { return SaveCheckpoint(wanted, state, *campaign); });
    std::printf("models: %d trials in %d tests, %d of which met a fault\n", state.progress.model_trials,
                state.progress.model_tests, state.progress.faulted_models);
    std::fflush(stdout);
  }
  hunt::Progress progress = state.progress;
  if (status.ok() && HasScenarios(wanted)) status = SearchArena(wanted, *arenas, state, *campaign, progress);
  if (progress.trials > 0) std::printf("%s: %s\n", progress.server.c_str(), SummaryOf(progress).c_str());
  AddEvidence(wanted, progress, *campaign);
  run.server = progress.server;
  return ConcludeSearch(kHuntKubernetes, *campaign, status, SearchTerms(), run);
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
  const Result<std::vector<hunt::Reproducer>> findings = LoadFindings(wanted.replay);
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
