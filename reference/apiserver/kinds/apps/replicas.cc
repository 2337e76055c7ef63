#include "reference/apiserver/kinds/apps/replicas.h"

#include <optional>
#include <string>

#include "reference/base/strings.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

constexpr const char* kAll = "status.replicas";

// Of "25%"; nothing for all else.
std::optional<int64_t> PercentOf(const Value& amount) {
  const std::string_view text = amount.AsString();
  if (!text.ends_with('%') || text.starts_with('-')) return {};
  return ParseInt(text.substr(0, text.size() - 1));
}

void CheckSteps(const Checked& rolling) {
  const Checked unavailable = rolling["maxUnavailable"];
  CheckAmount(unavailable);
  CheckAmount(rolling["maxSurge"]);
  if (AmountOf(unavailable.value()) == 0 && AmountOf(rolling["maxSurge"].value()) == 0) {
    unavailable.Invalid("may not be 0 when `maxSurge` is 0");
  }
  CheckAtMostWhole(unavailable);
}

}  // namespace

void CheckAmount(const Checked& amount) {
  if (amount.value().is_int() && amount.number() < 0) {
    amount.Invalid("must be greater than or equal to 0");
  } else if (amount.value().is_string() && !PercentOf(amount.value())) {
    amount.Invalid("a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%')");
  }
}

void CheckAtMostWhole(const Checked& percentage) {
  if (PercentOf(percentage.value()).value_or(0) > 100) percentage.Invalid("must not be greater than 100%");
}

int64_t AmountOf(const Value& amount) { return PercentOf(amount).value_or(amount.AsInt()); }

FieldCauses CheckCounts(const Value& status, std::initializer_list<Limited> limits) {
  FieldCauses causes;
  for (const Limited& limit : limits) {
    if (status[limit.count].AsInt() <= status[limit.most].AsInt()) continue;
    causes.push_back(api::InvalidCause(api::ChildPath("status", limit.count), status[limit.count],
                                       "cannot be greater than " + std::string(limit.name)));
  }
  return causes;
}

void CheckCollisions(const Value& object, const Value& old, FieldCauses& causes) {
  const Value& before = old["status"]["collisionCount"];
  const Value& now = object["status"]["collisionCount"];
  if (before.is_null() || now.AsInt(-1) >= before.AsInt()) return;
  causes.push_back(api::InvalidCause("status.collisionCount", now.AsInt(), "cannot be decremented"));
}

FieldCauses CheckRollout(const Value& deployment) {
  FieldCauses causes;
  const Checked spec(deployment["spec"], "spec", causes);
  const Checked rolling = spec["strategy"]["rollingUpdate"];
  if (spec["strategy"]["type"].text() != "Recreate") {
    if (rolling.is_set()) CheckSteps(rolling);
  } else if (rolling.is_set()) {
    rolling.Forbidden("may not be specified when strategy `type` is 'Recreate'");
  }
  const Checked deadline = spec["progressDeadlineSeconds"];
  if (deadline.value().is_int() && deadline.number() <= spec["minReadySeconds"].number()) {
    deadline.Invalid("must be greater than minReadySeconds");
  }
  return causes;
}

FieldCauses CheckDeploymentStatus(const Value& object, const Value& old) {
  FieldCauses causes = CheckCounts(object["status"], {{"updatedReplicas", "replicas", kAll},
                                                      {"readyReplicas", "replicas", kAll},
                                                      {"availableReplicas", "replicas", kAll},
                                                      {"availableReplicas", "readyReplicas", "readyReplicas"}});
  CheckCollisions(object, old, causes);
  return causes;
}

FieldCauses CheckReplicaSetStatus(const Value& object, const Value&) {
  return CheckCounts(object["status"], {{"fullyLabeledReplicas", "replicas", kAll},
                                        {"readyReplicas", "replicas", kAll},
                                        {"availableReplicas", "replicas", kAll},
                                        {"availableReplicas", "readyReplicas", "readyReplicas"}});
}

}  // namespace kp::apiserver
