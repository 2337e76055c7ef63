// tidy: allow-file file, because a finding is named by a path or by its name
#include "chaos/hunt/kubernetes/replay.h"

#include <algorithm>
#include <filesystem>

#include "chaos/hunt/kubernetes/triage.h"
#include "fixtures/host/files/whole_file.h"

namespace kp::hunt {
namespace {

using search::End;

void Describe(const std::string& subject, const Result<Replay>& again, const ReplayObserver& observer) {
  if (!again.ok()) return observer.on_result(subject + ": no verdict: " + again.status().message());
  observer.on_result(subject + (again->finding           ? ": reproduced: " + again->finding->symptom.sentence
                                : again->refusal.empty() ? ": not reproduced"
                                                         : ": not reproduced, but " + again->refusal));
  for (const Symptom& hidden : again->hidden)
    observer.on_result("  not judged: " + hidden.sentence + " (" + hidden.signature + ")");
  if (again->others.empty()) return;
  observer.on_result("  another oracle objects: " + again->others[0].signature + ": " + again->others[0].sentence);
}

Status ReplayOn(size_t index, const ReplayOptions& options, const ReplayObserver& observer,
                search::Campaign& campaign) {
  const ArenaOptions& arena = options.arenas[index];
  const bool names_finding = options.findings.size() > 1;
  const bool names_server = options.arenas.size() > 1;
  Rounds rounds(arena, options.peer);
  for (const Reproducer& finding : options.findings) {
    const Duration begin = campaign.budget().Elapsed();
    const Result<Replay> again = ReplayFinding(rounds, finding, options.patience);
    if (!again.ok() && again.status().code() != Code::kFailedPrecondition) return again.status();
    const std::string server = arena.stock.any()         ? arena.stock.release.version
                               : rounds.server().empty() ? "kubeproof"
                                                         : rounds.server();
    Describe((names_finding ? finding.name + " on " : "") + server, again, observer);
    const std::string name =
        (finding.name.empty() ? finding.symptom.signature : finding.name) + (names_server ? " on " + server : "");
    const End end = !again.ok() ? End::kNotRun : again->finding ? End::kFailed : End::kPassed;
    Status status = campaign.Record({name, end, again.status().message(), campaign.budget().Elapsed() - begin});
    if (status.ok() && again.ok() && options.saves_timelines) {
      const std::string file =
          (names_finding ? finding.name + "-" : "") + "replay-timeline" + (names_server ? "-" + server : "") + ".txt";
      status = campaign.directory().Save(file, again->timeline);
    }
    if (status.ok() && end == End::kFailed)
      status = campaign.Report({name, {FindingOf(*again->finding)}, observer.replay_command(finding, index)});
    if (!status.ok()) return status;
  }
  return Status::Ok();
}

}  // namespace

Result<std::vector<Reproducer>> LoadFindings(const std::string& name) {
  std::error_code error;
  if (!std::filesystem::exists(name, error)) {
    if (name == "known") return KnownFindings();
    const auto known = std::ranges::find(KnownFindings(), name, &Reproducer::name);
    if (known != KnownFindings().end()) return std::vector{*known};
  }
  const std::string path = std::filesystem::is_directory(name, error) ? name + "/finding.yaml" : name;
  const Result<std::string> text = fixtures::ReadText(path);
  if (!text.ok()) return Status(Code::kNotFound, text.status().message() + "; --list prints the known findings");
  const Result<Reproducer> finding = ParseFinding(*text);
  if (!finding.ok()) return Status(Code::kInvalidArgument, path + ": " + finding.status().message());
  return std::vector{*finding};
}

Status ReplayFindings(const ReplayOptions& options, const ReplayObserver& observer, search::Campaign& campaign) {
  Status status;
  for (size_t index = 0; status.ok() && index < options.arenas.size(); ++index)
    status = ReplayOn(index, options, observer, campaign);
  const int64_t replays = campaign.coverage().effective;
  campaign.Count({std::ssize(options.findings) * std::ssize(options.arenas), replays, replays});
  return status;
}

}  // namespace kp::hunt
