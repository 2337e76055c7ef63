// Which failures end a Job, and what is enough for success.
// Source: kubernetes pkg/apis/batch/validation, validatePodFailurePolicy, validateSuccessPolicy.
#include <algorithm>
#include <set>

#include "reference/apiserver/kinds/batch/job_indexes.h"
#include "reference/apiserver/kinds/batch/job_spec.h"

namespace kp::apiserver {

using api::Value;

namespace {

constexpr size_t kMaxRules = 20;
constexpr size_t kMaxExitCodes = 255;
constexpr size_t kMaxPatterns = 20;
constexpr size_t kMaxIndexBytes = 64 * 1024;

const std::vector<std::string> kActions = {"Count", "FailIndex", "FailJob", "Ignore"};
const std::vector<std::string> kOperators = {"In", "NotIn"};
const std::vector<std::string> kStatuses = {"False", "True", "Unknown"};

// `valid` is how Go prints the values.
void CheckChoice(const Checked& choice, const std::vector<std::string>& values, std::string_view valid) {
  if (choice.empty()) {
    choice.Required("valid values: " + std::string(valid));
  } else if (std::ranges::find(values, choice.text()) == values.end()) {
    choice.NotSupported(values);
  }
}

std::set<std::string> ContainersOf(const Value& pod) {
  std::set<std::string> names;
  for (const char* list : {"containers", "initContainers"}) {
    for (const Value& container : pod[list].items()) names.insert(container["name"].str());
  }
  return names;
}

void CheckExitCodes(const Checked& codes, const Value& pod) {
  CheckChoice(codes["operator"], kOperators, R"(["In" "NotIn"])");
  const Checked container = codes["containerName"];
  if (container.is_set() && !ContainersOf(pod).contains(std::string(container.text()))) {
    container.Invalid("must be one of the container or initContainer names in the pod template");
  }
  const Checked values = codes["values"];
  if (values.empty()) values.Invalid("at least one value is required");
  if (values.size() > kMaxExitCodes) values.TooMany(kMaxExitCodes);
  std::set<int64_t> seen;
  int64_t last = 0;
  bool ordered = true;
  for (const Checked& value : values) {
    if (codes["operator"].text() == "In" && value.number() == 0) value.Invalid("must not be 0 for the In operator");
    ordered = ordered && (seen.empty() || value.number() >= last);
    if (!seen.insert(value.number()).second) value.Duplicate();
    last = value.number();
  }
  if (!ordered) values.Invalid("must be ordered");
}

void CheckConditions(const Checked& patterns) {
  if (patterns.size() > kMaxPatterns) patterns.TooMany(kMaxPatterns);
  for (const Checked& pattern : patterns) {
    pattern["type"].Invalid(api::CheckQualifiedName(pattern["type"].text()));
    CheckChoice(pattern["status"], kStatuses, R"(["False" "True" "Unknown"])");
  }
}

void CheckFailureRule(const Checked& rule, const Value& spec) {
  CheckChoice(rule["action"], kActions, R"(["Count" "FailIndex" "FailJob" "Ignore"])");
  if (rule["action"].text() == "FailIndex" && !spec.Has("backoffLimitPerIndex")) {
    rule["action"].Invalid("requires the backoffLimitPerIndex to be set");
  }
  const Checked codes = rule["onExitCodes"];
  const Checked patterns = rule["onPodConditions"];
  if (codes.is_set()) CheckExitCodes(codes, spec["template"]["spec"]);
  CheckConditions(patterns);
  if (codes.is_set() && !patterns.empty()) {
    rule.InvalidAsWhole("specifying both OnExitCodes and OnPodConditions is not supported");
  } else if (!codes.is_set() && patterns.empty()) {
    rule.InvalidAsWhole("specifying one of OnExitCodes and OnPodConditions is required");
  }
}

void CheckSuccessRule(const Checked& rule, int64_t completions) {
  const Checked indexes = rule["succeededIndexes"];
  const Checked count = rule["succeededCount"];
  if (!indexes.is_set() && !count.is_set()) {
    rule.Required("at least one of succeededCount or succeededIndexes must be specified");
  }
  if (indexes.text().size() > kMaxIndexBytes) indexes.TooLong(kMaxIndexBytes);
  const Result<int64_t> named = CountIndexes(indexes.text(), completions);
  if (!named.ok()) indexes.Invalid("error parsing succeededIndexes: " + named.status().message());
  const auto exceeds = [&count](int64_t most, const std::string& what) {
    if (count.number() > most) {
      count.Invalid("must be less than or equal to " + std::to_string(most) + " (the number of " + what + ")");
    }
  };
  exceeds(completions, "specified completions");
  if (indexes.is_set()) exceeds(named.ok() ? *named : 0, "indexes in the specified succeededIndexes field");
}

}  // namespace

void CheckJobPolicies(const Checked& spec) {
  const Checked failures = spec["podFailurePolicy"]["rules"];
  if (failures.size() > kMaxRules) failures.TooMany(kMaxRules);
  for (const Checked& rule : failures) CheckFailureRule(rule, spec.value());

  const Checked success = spec["successPolicy"];
  if (!success.is_set()) return;
  if (!IsIndexed(spec.value())) return success.Invalid("requires indexed completion mode");
  const Checked rules = success["rules"];
  if (rules.empty()) rules.Required("at least one rules must be specified when the successPolicy is specified");
  if (rules.size() > kMaxRules) rules.TooMany(kMaxRules);
  for (const Checked& rule : rules) CheckSuccessRule(rule, spec["completions"].number());
}

}  // namespace kp::apiserver
