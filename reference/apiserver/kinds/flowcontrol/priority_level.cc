// Source: kubernetes pkg/apis/flowcontrol/validation, ValidatePriorityLevelConfigurationSpec.
#include <cmath>

#include "reference/apiserver/fairness/flow_defaults.h"
#include "reference/apiserver/kinds/checked.h"
#include "reference/apiserver/kinds/condition_rules.h"
#include "reference/apiserver/kinds/hooks.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

constexpr int64_t kMaxQueues = 10'000'000;
constexpr int64_t kMaxHashBits = 60;

// A flow's queues are dealt to it like cards, by one hash; that must have enough bits.
int64_t BitsToDeal(int64_t queues, int64_t hand) {
  return static_cast<int64_t>(std::ceil(std::log2(static_cast<double>(queues)) * static_cast<double>(hand)));
}

void CheckQueues(const Checked& queuing) {
  const Checked length = queuing["queueLengthLimit"];
  const Checked queues = queuing["queues"];
  const Checked hand = queuing["handSize"];
  if (length.number() <= 0) length.Invalid("must be positive");
  if (queues.number() <= 0) {
    queues.Invalid("must be positive");
  } else if (queues.number() > kMaxQueues) {
    queues.Invalid("must not be greater than 10000000");
  }
  if (hand.number() <= 0) {
    hand.Invalid("must be positive");
  } else if (hand.number() > queues.number()) {
    hand.Invalid("should not be greater than queues (" + std::to_string(queues.number()) + ")");
  } else if (BitsToDeal(queues.number(), hand.number()) > kMaxHashBits) {
    hand.Invalid("required entropy bits of deckSize " + std::to_string(queues.number()) + " and handSize " +
                 std::to_string(hand.number()) + " should not be greater than 60");
  }
}

void CheckResponse(const Checked& response) {
  const Checked type = response["type"];
  const Checked queuing = response["queuing"];
  if (type.text() == "Reject") {
    if (queuing.is_set()) queuing.Forbidden("must be nil if limited.limitResponse.type is not Limited");
  } else if (type.text() != "Queue") {
    if (!type.empty()) type.NotSupported({"Queue", "Reject"});
  } else if (!queuing.is_set()) {
    queuing.Required("must not be empty if limited.limitResponse.type is Limited");
  } else {
    CheckQueues(queuing);
  }
}

void CheckShares(const Checked& level) {
  const Checked shares = level["nominalConcurrencyShares"];
  const Checked lendable = level["lendablePercent"];
  if (shares.number() < 0) shares.Invalid("must be a non-negative integer");
  if (lendable.number() < 0 || lendable.number() > 100) lendable.Invalid("must be between 0 and 100, inclusive");
}

void CheckLimited(const Checked& limited) {
  CheckShares(limited);
  CheckResponse(limited["limitResponse"]);
  const Checked borrowed = limited["borrowingLimitPercent"];
  if (borrowed.number() < 0) borrowed.Invalid("if specified, must be a non-negative integer");
}

FieldCauses Validate(const Value& object) {
  FieldCauses causes;
  const Checked spec(object["spec"], "spec", causes);
  const Checked type = spec["type"];
  const Checked limited = spec["limited"];
  const Checked exempt = spec["exempt"];
  if ((object["metadata"]["name"].AsString() == "exempt") != (type.text() == "Exempt")) {
    type.Invalid("must be 'Exempt' if and only if `name` is 'exempt'");
  }
  if (type.text() == "Exempt") {
    if (limited.is_set()) limited.Forbidden("must be nil if the type is not Limited");
    CheckShares(exempt);
  } else if (type.text() == "Limited") {
    if (exempt.is_set()) exempt.Forbidden("must be nil if the type is Limited");
    if (!limited.is_set()) limited.Required("must not be empty when type is Limited");
    if (limited.is_set()) CheckLimited(limited);
  } else if (!type.empty()) {
    type.NotSupported({"Exempt", "Limited"});
  }
  const std::string_view name = object["metadata"]["name"].AsString();
  if (name == "catch-all" && spec.value() != DefaultFlow("PriorityLevelConfiguration", name)["spec"]) {
    spec.InvalidAsWhole("spec of 'catch-all' must equal the fixed value");
  }
  return causes;
}

}  // namespace

KindHooks PriorityLevelConfigurationHooks() { return {.validate = Validate, .validate_status = CheckConditionTypes}; }

}  // namespace kp::apiserver
