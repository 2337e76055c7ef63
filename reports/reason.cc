#include "reports/reason.h"

#include <algorithm>
#include <array>

#include "reference/base/strings.h"
#include "reports/results.h"

namespace kp::reports {
namespace {

// clang-format off
constexpr std::array<std::string_view, static_cast<size_t>(Reason::kRelayLost) + 1> kReasonNames = {
    "", "untested", "other-backend", "other-release", "capability", "no-image", "no-command", "policy",
    "policy-of-pods", "permission", "no-pods-by-policy", "no-pods-by-permission", "no-pods", "pod-security-level",
    "fixed-pod-security-level", "exempt-user", "old-kubelet", "api-not-served", "inferred", "timeout",
    "wrong-answer", "reproduced", "foreign-writer", "declared", "unexamined", "accident", "unjudged-release", "expired",
    "setup-failed", "cluster-lost", "retried", "relay-lost"};
// clang-format on
static_assert(!kReasonNames.back().empty(), "a reason has no name");

}  // namespace

std::string_view ReasonName(Reason reason) { return kReasonNames[static_cast<size_t>(reason)]; }

Reason ReasonNamed(std::string_view name) {
  const auto* const found = std::ranges::find(kReasonNames, name);
  return found == kReasonNames.end() ? Reason::kOther : static_cast<Reason>(found - kReasonNames.begin());
}

void LeaveOut(TestResult& result, const Lack& lack) {
  result.outcome = Outcome::kNotApplicable;
  result.message = lack.message;
  result.reason = lack.reason;
  result.lacking = lack.capability;
}

void PutExcuse(TestResult& result, std::string_view excuse) {
  if (result.failure.empty()) result.failure = result.message;
  result.message.insert(0, excuse);
}

// text of: files of kubeproof 0.4
void RecoverReason(TestResult& stored) {
  std::string_view message = stored.message;
  if (message.starts_with("untested: ")) stored.reason = Reason::kUntested;
  if (message.starts_with("does not run on ")) stored.reason = Reason::kOtherBackend;
  if (message.starts_with("new in Kubernetes ") || message.starts_with("removed after Kubernetes "))
    stored.reason = Reason::kOtherRelease;
  ConsumePrefix(message, "failed in the baseline too: ");
  if (message.starts_with("known: ") || message.starts_with("known until ") || message.starts_with("known, but no "))
    message.remove_prefix(message.find('\n') + 1);  // npos + 1 is 0
  if (message != stored.message) stored.failure = message;
  for (Step& step : stored.steps) {
    if (step.text.ends_with("; retrying")) step.detail = ReasonName(Reason::kRetried);
  }
}

}  // namespace kp::reports
