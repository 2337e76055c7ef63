#include <algorithm>

#include "chaos/history/history_run.h"
#include "chaos/history/seed_run.h"
#include "chaos/run/judge.h"
#include "chaos/shrink/transcript.h"
#include "reference/base/mutant.h"
#include "reports/history_claim.h"

namespace kp::chaos {
namespace {

// Once its bug is fixed, a shrunk run may leave the checkers nothing to judge: its only step may be a compare-and-set
// that now fails. It still shows that the violation is gone, if the store answered as many steps as before.
reports::Claim ReplayClaim(const Replay& replay, const workloads::Workload& workload,
                           const history::Recording& recording, const checkers::Verdict& verdict) {
  if (!reports::ShowsNothing(verdict)) return reports::HistoryClaim(recording, verdict);
  const auto recorded = Judge(replay.seen, workload.checkers, Depth::kVerdict);
  if (!recorded.ok() || recorded->valid != checkers::Valid::kFalse) return reports::HistoryClaim(recording, verdict);
  const auto is_answer = [](const history::Event& event) {
    // The error of a request has the form "CODE: text", unlike a refusal such as "another value".
    // text of: stored histories
    const bool is_refusal = event.type == history::EventType::kFail && event.error.find(": ") == std::string::npos;
    return event.process >= 0 && (event.type == history::EventType::kOk || is_refusal);
  };
  const int64_t before = std::ranges::count_if(replay.seen, is_answer);
  return reports::Claim("the recorded violation does not happen again")
      .Needs("steps of an invalid run were answered without a violation",
             {.count = std::ranges::count_if(recording.events, is_answer),
              .of = before,
              .needed = before,
              .one = "step of an invalid run was answered without a violation"});
}

}  // namespace

Result<HistoryResult> ReplayHistory(const Replay& replay, const std::string& directory, reports::RunRecord run,
                                    std::FILE* out) {
  const auto workload = workloads::FindWorkload(replay.workload);
  if (!workload.ok()) return Status(Code::kInvalidArgument, workload.status().message());
  const history::Recording recording{.name = replay.workload,
                                     .seed = replay.seed,
                                     .backend = "sim",
                                     .started = FormatRfc3339(run.started),
                                     .options = api::Obj({{"members", replay.members}, {"mutant", ActiveMutant()}}),
                                     .events = Simulate(replay)};
  const checkers::Verdict verdict = VerdictOrUnknown(Judge(recording.events, workload->checkers));
  reports::Claim claim = ReplayClaim(replay, *workload, recording, verdict);
  const std::string difference = Divergence(replay.seen, recording.events);
  if (!difference.empty()) claim.Limit("the replay diverged from the recording");
  std::fprintf(out, "%s%s\n", Transcript(recording.events).c_str(),
               difference.empty() ? "the replay matches the recording" : ("diverged: " + difference).c_str());
  if (ActiveMutant() != replay.mutant)
    std::fprintf(out, "it was recorded with %s\n", replay.mutant.empty() ? "no mutant" : replay.mutant.c_str());
  PrintValidity(verdict, out);
  const std::vector<reports::Judgement> judgements = reports::ShowsNothing(verdict)
                                                         ? std::vector{reports::JudgementOf("replay", claim)}
                                                         : reports::JudgementsOf(replay.workload, verdict, claim);
  const Status written = directory.empty() ? Status::Ok() : reports::WriteRecordedRun(directory, recording, judgements);
  if (!written.ok() && claim.refutations.empty()) return Status(Code::kUnavailable, written.message());
  reports::AddOnlyResult(run, {.id = "run/" + replay.workload, .backend = "sim", .seed = replay.seed}, claim,
                         "invalid-history");
  return HistoryResult{std::move(run), directory, {.has_page = !directory.empty() && written.ok()}, written};
}

}  // namespace kp::chaos
