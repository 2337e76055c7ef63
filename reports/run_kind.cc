#include "reports/run_kind.h"

#include "reference/base/strings.h"

namespace kp::reports {
namespace {

// The commands whose results are neither behaviours nor experiments.
// text of: the stored command line
std::string_view OtherCommand(const RunRecord& run) {
  for (const std::string_view name :
       {"conform compare", "history check", "history record", "hunt etcd", "hunt kubernetes", "hunt operator",
        "hunt store --soak", "hunt store", "report compare", "tool explore", "tool mutants", "tool properties",
        "tool scenario"}) {
    if ((run.command + " ").starts_with("kubeproof " + std::string(name) + " ")) return name;
  }
  return "";
}

}  // namespace

RunKind KindOf(const RunRecord& run) {
  if (!OtherCommand(run).empty()) return RunKind::kOther;
  if (run.command.starts_with("kubeproof python ")) return RunKind::kPython;
  const std::string id = run.results.empty() ? "" : run.results.front().id;
  const bool is_of_audit = run.command.starts_with("kubeproof chaos ") || run.command.starts_with("kubeproof audit");
  if (id.starts_with("audit/") && is_of_audit) return RunKind::kAudit;
  if (!id.starts_with("chaos/")) return RunKind::kConformance;
  return run.command.starts_with("kubeproof upgrade") ? RunKind::kUpgrade : RunKind::kExperiment;
}

std::string NameOf(const RunRecord& run) {
  const RunKind kind = KindOf(run);
  if (kind == RunKind::kConformance) return "conformance";
  if (kind == RunKind::kOther) return std::string(OtherCommand(run));
  if (kind == RunKind::kPython) return "Python tests";
  const std::string& id = run.results.front().id;
  return kind == RunKind::kAudit ? "audit of " + std::string(Split(id, '/')[1]) : id.substr(id.find('/') + 1);
}

std::string_view Predicate(Outcome outcome) {
  switch (outcome) {
    case Outcome::kPass: return "passed";
    case Outcome::kFail: return "failed";
    case Outcome::kNotApplicable: return "is not applicable";
    case Outcome::kInconclusive: return "is inconclusive";
    case Outcome::kExpectedFailure: return "failed as expected";
    case Outcome::kSkipped: break;
  }
  return "was skipped";
}

}  // namespace kp::reports
