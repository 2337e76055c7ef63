#include "chaos/experiments/upgrade/upgrade_findings.h"

namespace kp::chaos {
namespace {

constexpr Duration kBetweenLooksAtPrograms = 50ms;

}  // namespace

UpgradeFindings::UpgradeFindings(runtime::Env& env, const RunParts& run) : run_(run), next_(env) {
  if (!run.experiment.programs.empty()) LookAtPrograms();
}

void UpgradeFindings::LookAtPrograms() {
  Note(run_.ended_programs());
  next_.Start(kBetweenLooksAtPrograms, [this] { LookAtPrograms(); });
}

void UpgradeFindings::Note(const Breakage& breakage) {
  if (run_.is_stopped() || !names_.insert(breakage.what).second) return;
  all_.push_back(breakage);
  run_.say({.text = breakage.what + ": " + breakage.why, .detail = breakage.detail, .ok = false});
}

void UpgradeFindings::Note(const std::vector<Breakage>& breakages) {
  for (const Breakage& breakage : breakages) Note(breakage);
}

std::string UpgradeFindings::Summary(const std::function<std::string(Time)>& when) const {
  const Breakage& first = all_.front();
  const std::string more = all_.size() > 1 ? " (and " + std::to_string(all_.size() - 1) + " more)" : "";
  return when(first.since) + ": " + first.what + ": " + first.why + more;
}

}  // namespace kp::chaos
