#include "conformance/compare/comparison_claim.h"

#include "reference/base/strings.h"
#include "reports/acceptance.h"

namespace kp::conformance {
namespace {

void LimitByCount(reports::Claim& claim, size_t count, const std::string& one, const std::string& several) {
  if (count > 0) claim.Limit(std::to_string(count) + " " + (count == 1 ? one : several));
}

}  // namespace

reports::Finding DifferenceWith(std::string_view signature) {
  const std::string field(signature);
  return {.rule = "differs", .field = field, .message = field, .cause = field};
}

reports::Finding DifferenceWith(std::string_view signature, std::string_view example, std::string replay) {
  reports::Finding finding = DifferenceWith(signature);
  for (const std::string_view line : Split(Trim(example), '\n')) finding.evidence.emplace_back(line);
  finding.fix = "If this is intended, add it to the file of --accept.";
  finding.patch = reports::Acceptance::EntryFor(finding);
  finding.replay = std::move(replay);
  return finding;
}

reports::Claim ClaimOf(const requests::Tally& tally, const SequencePlan& plan) {
  reports::Claim claim("both servers answer the same requests alike");
  claim.Needs(
      "sequences were compared",
      {.count = tally.sequences, .of = plan.sequences, .needed = plan.sequences, .one = "sequence was compared"});
  claim.Needs("requests were served by both", {.count = static_cast<int64_t>(tally.served),
                                               .of = static_cast<int64_t>(tally.requests),
                                               .one = "request was served by both",
                                               .why = "the others were forbidden or ended in a server error"});
  if (!plan.is_chosen) {
    claim.Needs("writes were accepted by both", {.count = static_cast<int64_t>(tally.written),
                                                 .one = "write was accepted by both",
                                                 .why = "--manifest names no valid object, or --steps is too low"});
  } else if (tally.written == 0) {
    claim.Limit("no write was accepted by both");
  }
  LimitByCount(claim, tally.known.size(), "known difference was ignored", "known differences were ignored");
  LimitByCount(claim, tally.unsteady.size(), "difference could not be reproduced",
               "differences could not be reproduced");
  if (!tally.broken.empty()) claim.Doubt(tally.broken);
  return claim;
}

reports::Claim ClaimOf(const FieldReport& report, const requests::SweepOptions& options) {
  reports::Claim claim("both servers validate, default and reconcile the same objects alike");
  const requests::SweepResult& sweep = report.sweep;
  int64_t changes = 0;
  for (const auto& [phase, count] : sweep.changes) changes += count;
  const auto controlled = static_cast<int64_t>(sweep.agreement.figures().controllers.total);
  const bool changes_fields = options.phases != std::set<std::string>{"controllers"};
  if (changes_fields) {
    claim.Needs("changes of a field were compared", {.count = changes,
                                                     .one = "change of a field was compared",
                                                     .why = "no selected object was accepted by both servers"});
  }
  if (!changes_fields || controlled > 0) {
    claim.Needs("objects were compared after their controllers had run",
                {.count = controlled, .one = "object was compared after its controllers had run"});
  }
  for (const std::string& phase : options.phases) {
    const bool is_empty = phase == "controllers" ? controlled == 0 : !sweep.changes.contains(phase);
    if (is_empty && changes > 0) claim.Limit("the phase " + phase + " had nothing to compare");
  }
  LimitByCount(claim, report.known.size(), "known difference was ignored", "known differences were ignored");
  for (const std::string& note : sweep.notes) {
    if (sweep.notes.size() <= 2) claim.Limit(note);
  }
  if (sweep.notes.size() > 2) claim.Limit(std::to_string(sweep.notes.size()) + " notes say what was left out");
  if (!sweep.broken.empty()) claim.Doubt(sweep.broken);
  return claim;
}

}  // namespace kp::conformance
