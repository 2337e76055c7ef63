// The rules of the operator hunt, and the construction of their findings.
//
// Acceptance files name these rules. Those of earlier releases match the sentences instead, so both have to stay.
#pragma once

#include <string>
#include <vector>

#include "reports/finding.h"

namespace kp::chaos::operators {

using reports::Finding;
using reports::Findings;

namespace rule {

// In comparison with a run without faults, or with the state before a restart.
inline constexpr char kDiffers[] = "differs";
inline constexpr char kMissing[] = "missing";
inline constexpr char kSurplus[] = "surplus";
inline constexpr char kWrongCount[] = "wrong-count";
inline constexpr char kRegenerated[] = "generated-again";
inline constexpr char kNeedlesslyReplaced[] = "needlessly-replaced";
inline constexpr char kNeedlesslyDeleted[] = "needlessly-deleted";
inline constexpr char kReplacedTooOften[] = "replaced-too-often";
inline constexpr char kDeletedTooOften[] = "deleted-too-often";
// After a change was undone.
inline constexpr char kValueLasts[] = "value-not-restored";
inline constexpr char kConditionLasts[] = "condition-not-restored";
inline constexpr char kStillExists[] = "still-exists";
inline constexpr char kStillMissing[] = "still-missing";
inline constexpr char kDoesNotRecover[] = "does-not-recover";
// In comparison with a new object that has the change.
inline constexpr char kValueIgnored[] = "not-updated";
inline constexpr char kNotCreated[] = "not-created";
inline constexpr char kKept[] = "not-removed";
inline constexpr char kNoEffect[] = "no-effect";
inline constexpr char kPodsNotUpdated[] = "pods-not-updated";
// After a step, or after a disturbance of the cluster.
inline constexpr char kNotReady[] = "not-ready";
inline constexpr char kNotRecreated[] = "not-recreated";
inline constexpr char kNotReverted[] = "not-reverted";
inline constexpr char kFailureIgnored[] = "failure-ignored";
inline constexpr char kFalselyReady[] = "falsely-ready";
inline constexpr char kSelectsForeign[] = "selects-foreign-pods";
// After an upgrade.
inline constexpr char kTemplateChanged[] = "template-changed";
// After the deletion of the custom resources.
inline constexpr char kFightsDeletion[] = "recreated-during-deletion";
inline constexpr char kResurrected[] = "created-again";
inline constexpr char kNeverDeleted[] = "never-deleted";
inline constexpr char kLeftBehind[] = "left-behind";
// At any time.
inline constexpr char kExceedsGeneration[] = "exceeds-generation";
inline constexpr char kDecreases[] = "decreases";
inline constexpr char kDeletesForeign[] = "deletes-foreign-object";
inline constexpr char kChangesForeign[] = "changes-foreign-object";
inline constexpr char kLacksPermission[] = "lacks-permission";
inline constexpr char kRefusedWrite[] = "refused-write";
inline constexpr char kNeverConverges[] = "never-converges";
inline constexpr char kFailsSilently[] = "fails-silently";
inline constexpr char kPanics[] = "panics";
inline constexpr char kExits[] = "exits";
inline constexpr char kHangs[] = "hangs";
// It ends a run, but is never reported as a bug.
inline constexpr char kObstacle[] = "obstacle";

}  // namespace rule

// "services default/web is missing"
inline Finding AboutObject(const char* rule, const std::string& key, const std::string& predicate) {
  return {.rule = rule, .object = key, .message = key + " " + predicate};
}

inline Finding Obstacle(std::string reason) { return {.rule = rule::kObstacle, .message = std::move(reason)}; }

// The field of these findings has whatever tells two findings of their rule apart.
Finding Panics(const std::string& message, std::vector<std::string> stack);
Finding LacksPermission(const std::string& permission);
Finding WriteIsRefused(const std::string& method, const std::string& path, int status, const std::string& refusal);

}  // namespace kp::chaos::operators
