// tidy: allow-file clock, because the duration of a hunt is real time, also in the simulator
#include "bindings/cli/hunt_kubernetes_command.h"

#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <chrono>
#include <cstdio>
#include <filesystem>

#include "bindings/cli/commands.h"
#include "bindings/cli/component.h"
#include "bindings/cli/hunt_kubernetes_flags.h"
#include "chaos/kubernetes/scenario.h"
#include "chaos/kubernetes/search.h"
#include "chaos/kubernetes/triage.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"
#include "reports/replay_command.h"
#include "reports/runs/run_folder.h"

namespace kp::cli {
namespace {

constexpr char kSystemEtcd[] = "/usr/bin/etcd";
constexpr Duration kProgressPeriod = 30s;

int ExitCodeOf(const Status& status) {
  if (status.code() == Code::kInvalidArgument) return Complain(kHuntKubernetes, status.message(), kUsage);
  return Complain(kHuntKubernetes, status.message(), status.code() == Code::kAborted ? kAborted : kEnvironment);
}

int ListKnown() {
  std::printf("Scenarios: %s\n\nKnown findings:\n", Join(hunt::ScenarioNames(), ", ").c_str());
  for (const hunt::Finding& known : hunt::KnownFindings()) {
    std::printf("  %-44s %s\n", known.name.c_str(),
                known.upstream.empty() ? "no upstream report is known" : known.upstream.c_str());
  }
  return kPass;
}

Result<hunt::Finding> LoadFinding(const std::string& name) {
  std::error_code error;
  const auto known = std::ranges::find(hunt::KnownFindings(), name, &hunt::Finding::name);
  if (known != hunt::KnownFindings().end() && !std::filesystem::exists(name, error)) return *known;
  const std::string path = std::filesystem::is_directory(name, error) ? name + "/finding.yaml" : name;
  const Result<std::string> text = ReadText(path);
  if (!text.ok()) return Status(Code::kNotFound, text.status().message() + "; --list prints the known findings");
  const Result<hunt::Finding> finding = hunt::ParseFinding(*text);
  return finding.ok() ? finding : Status(Code::kInvalidArgument, path + ": " + finding.status().message());
}

Result<std::vector<hunt::Finding>> LoadFindings(const std::string& name) {
  std::error_code error;
  if (name == "known" && !std::filesystem::exists(name, error)) return hunt::KnownFindings();
  Result<hunt::Finding> finding = LoadFinding(name);
  if (!finding.ok()) return finding.status();
  return std::vector{*finding};
}

int ReplayFindings(const SearchFlags& wanted) {
  const Result<std::vector<hunt::Finding>> findings = LoadFindings(wanted.replay);
  if (!findings.ok()) return Complain(kHuntKubernetes, "--replay: " + findings.status().message(), kUsage);
  const auto patience = wanted.patience.empty() ? std::nullopt : std::optional(*ParseDuration(wanted.patience));
  const auto arenas = PrepareArenas(wanted);
  if (!arenas.ok()) return ExitCodeOf(arenas.status());
  bool reproduced = false;
  bool undecided = false;
  for (const hunt::ArenaOptions& arena : arenas->tested) {
    hunt::Rounds rounds(arena, arenas->peer);
    for (const hunt::Finding& finding : *findings) {
      const auto again = hunt::Reproduce(rounds, finding.trial, finding.symptom.signature, patience);
      if (!again.ok() && again.status().code() != Code::kFailedPrecondition) return ExitCodeOf(again.status());
      const std::string verdict = !again.ok() ? "no verdict: " + again.status().message()
                                  : *again    ? "reproduced: " + (*again)->symptom.sentence
                                              : "not reproduced";
      const std::string server = arena.stock.any()         ? arena.stock.release.version
                                 : rounds.server().empty() ? "kubeproof"
                                                           : rounds.server();
      std::printf("%s%s: %s\n", findings->size() > 1 ? (finding.name + " on ").c_str() : "", server.c_str(),
                  verdict.c_str());
      std::fflush(stdout);
      reproduced |= again.ok() && *again;
      undecided |= !again.ok();
    }
  }
  return reproduced ? kFailures : undecided ? kAborted : kPass;
}

// "refused-put-jobs-status" for "refused/PUT jobs/status".
std::string DirectoryNameOf(const std::string& signature) {
  std::string name;
  for (const char c : Lower(signature)) {
    const bool is_plain = std::isalnum(static_cast<unsigned char>(c)) != 0;
    if (is_plain || !name.ends_with('-')) name += is_plain ? c : '-';
  }
  return name.substr(0, name.find_last_not_of('-') + 1);
}

// A bug of the bundled store must not be taken for one of Kubernetes.
std::string ConfirmationOnEtcd(hunt::ArenaOptions arena, const hunt::Finding& finding) {
  std::error_code error;
  if (!std::filesystem::exists(kSystemEtcd, error)) return "not tried on etcd; replay it with --etcd BINARY";
  arena.etcd = kSystemEtcd;
  hunt::Rounds rounds(arena);
  const auto again = hunt::Reproduce(rounds, finding.trial, finding.symptom.signature);
  if (!again.ok()) return "no verdict on " + arena.etcd + ": " + again.status().message();
  return (*again ? "confirmed on " : "NOT reproduced on ") + arena.etcd;
}

Status ReportFinding(const SearchFlags& wanted, const hunt::ArenaOptions& arena, const hunt::Finding& finding,
                     Duration after) {
  const std::string first = wanted.out + "/" + DirectoryNameOf(finding.symptom.signature);
  std::string directory = first;
  std::error_code error;
  for (int number = 2; std::filesystem::exists(directory, error); ++number)
    directory = first + "-" + std::to_string(number);
  std::string again = "kubeproof ";
  if (!ActiveMutant().empty()) again += "--mutant " + reports::ShellWord(ActiveMutant()) + " ";
  again += std::string(kHuntKubernetes) + " --replay " + reports::ShellWord(directory);
  again += ClusterFlagsOf(wanted);
  if (!wanted.etcd.empty()) again += " --etcd " + reports::ShellWord(wanted.etcd);
  const hunt::Finding* known = hunt::MatchKnown(finding);
  const std::string record =
      known == nullptr ? "not in the track record" : "resembles " + known->name + " " + known->upstream;
  std::printf("found after %s: %s\n  %s\n  %s\n  again: %s\n", HumanDuration(after).c_str(),
              finding.symptom.signature.c_str(), finding.symptom.sentence.c_str(), record.c_str(), again.c_str());
  std::fflush(stdout);
  const Status written = hunt::WriteFinding(directory, finding, again);
  if (known == nullptr && arena.stock.any() && arena.etcd.empty() &&
      !finding.symptom.signature.starts_with("differs/")) {
    std::printf("  %s\n", ConfirmationOnEtcd(arena, finding).c_str());
    std::fflush(stdout);
  }
  return written;
}

std::string CheckpointPath(const SearchFlags& wanted) { return wanted.out + "/checkpoint.json"; }

std::string SettingsOf(const SearchFlags& wanted) {
  return ClusterFlagsOf(wanted).substr(1) + (wanted.seeds > 0 ? " --seeds" : "") +
         (wanted.focus.empty() ? "" : " --focus " + Join(wanted.focus, ",")) + (wanted.no_faults ? " --no-faults" : "");
}

Result<hunt::Checkpoint> LoadCheckpoint(const SearchFlags& wanted) {
  const std::string path = CheckpointPath(wanted);
  const Result<std::string> text = ReadText(path);
  if (!text.ok()) return text.status();
  Result<hunt::Checkpoint> checkpoint = hunt::ParseCheckpoint(*text);
  if (!checkpoint.ok()) return Status(Code::kInvalidArgument, path + ": " + checkpoint.status().message());
  if (checkpoint->settings == SettingsOf(wanted)) return checkpoint;
  return Status(Code::kInvalidArgument, path + " is from a hunt with " + Quote(checkpoint->settings));
}

Status SaveCheckpoint(const SearchFlags& wanted, hunt::Checkpoint checkpoint) {
  checkpoint.settings = SettingsOf(wanted);
  const std::string path = CheckpointPath(wanted);
  // Hunts that run side by side may share the directory.
  const std::string draft = path + "." + std::to_string(getpid());
  if (Status written = WriteFile(draft, hunt::ToJson(checkpoint)); !written.ok()) return written;
  std::error_code error;
  std::filesystem::rename(draft, path, error);
  return error ? Status(Code::kUnavailable, "cannot write " + path + ": " + error.message()) : Status::Ok();
}

std::string SummaryOf(const hunt::Progress& progress) {
  return std::to_string(progress.findings) + (progress.findings == 1 ? " finding in " : " findings in ") +
         std::to_string(progress.trials) + " trials; " + std::to_string(progress.faults) + " of " +
         std::to_string(progress.rounds) + " rounds had an effective fault, " + std::to_string(progress.states) +
         " states were reached, and " + std::to_string(progress.unconfirmed) + " suspicions were not confirmed";
}

int SearchForBugs(const SearchFlags& wanted) {
  const Result<hunt::Checkpoint> start = wanted.resume ? LoadCheckpoint(wanted) : hunt::Checkpoint();
  if (!start.ok()) return Complain(kHuntKubernetes, "--resume: " + start.status().message(), kUsage);
  std::error_code error;
  std::filesystem::create_directories(wanted.out, error);
  if (error) return Complain(kHuntKubernetes, "--out: cannot create " + wanted.out + ": " + error.message(), kUsage);
  const auto arenas = PrepareArenas(wanted);
  if (!arenas.ok()) return ExitCodeOf(arenas.status());
  hunt::SearchOptions options{
      arenas->tested.front(), wanted.focus, !wanted.no_faults, arenas->peer, wanted.seeds > 0, {}, *start};
  for (const hunt::Finding& known : hunt::KnownFindings()) {
    if (!wanted.skip_known) break;
    options.ignored.insert(hunt::GroupOf(known.symptom));
    for (const hunt::Symptom& other : known.companions) options.ignored.insert(other.signature);
  }
  const auto elapsed = [begin = std::chrono::steady_clock::now()] { return std::chrono::steady_clock::now() - begin; };
  Duration next_line = kProgressPeriod;
  const auto goes_on = [&, limit = *ParseDuration(wanted.duration)](const hunt::Progress& progress) {
    if (elapsed() >= next_line) {
      std::fprintf(stderr, "%s: %s; the sweep has %zu trials left\n", HumanDuration(elapsed()).c_str(),
                   SummaryOf(progress).c_str(), progress.planned);
      next_line = elapsed() + kProgressPeriod;
    }
    const int rounds = progress.rounds - start->progress.rounds;
    return wanted.rounds > 0 ? rounds < wanted.rounds : rounds == 0 || elapsed() < limit;
  };
  const auto on_suspicion = [&](const hunt::Symptom& symptom) {
    std::fprintf(stderr, "%s: examining %s\n", HumanDuration(elapsed()).c_str(), symptom.signature.c_str());
  };
  hunt::Progress progress;
  const auto on_finding = [&](const auto& finding) { return ReportFinding(wanted, options.arena, finding, elapsed()); };
  const Status status =
      hunt::Search(options, {goes_on, on_suspicion, on_finding, std::bind_front(SaveCheckpoint, wanted)}, progress);
  if (progress.trials > 0) std::printf("%s: %s\n", progress.server.c_str(), SummaryOf(progress).c_str());
  if (!status.ok()) return ExitCodeOf(status);
  return progress.findings > 0 ? kFailures : kPass;
}

}  // namespace

int RunHuntKubernetes(int argc, char** argv) {
  SearchFlags wanted;
  if (Status read = ReadSearchFlags(argc, argv, wanted); !read.ok())
    return Complain(kHuntKubernetes, read.message(), kUsage);
  if (wanted.list) return ListKnown();
  return wanted.replay.empty() ? SearchForBugs(wanted) : ReplayFindings(wanted);
}

}  // namespace kp::cli
