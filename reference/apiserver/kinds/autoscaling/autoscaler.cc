// HorizontalPodAutoscalers of both versions. Source: kubernetes pkg/apis/autoscaling/validation,
// validateHorizontalPodAutoscalerSpec; pkg/apis/autoscaling/v2/defaults.go.
#include "reference/api/autoscaler_form.h"
#include "reference/api/codecs/json.h"
#include "reference/api/quantity.h"
#include "reference/apiserver/kinds/autoscaling/autoscaler_metrics.h"
#include "reference/apiserver/kinds/hooks.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

constexpr int64_t kMaxWindowSeconds = 3600;
constexpr int64_t kMaxPeriodSeconds = 1800;

constexpr std::string_view kMetrics =
    R"([{"type":"Resource","resource":{"name":"cpu","target":{"type":"Utilization","averageUtilization":80}}}])";
constexpr std::string_view kScaleUp =
    R"({"stabilizationWindowSeconds":0,"selectPolicy":"Max","policies":[{"type":"Pods","value":4,"periodSeconds":15},)"
    R"({"type":"Percent","value":100,"periodSeconds":15}]})";
constexpr std::string_view kScaleDown =
    R"({"selectPolicy":"Max","policies":[{"type":"Percent","value":100,"periodSeconds":15}]})";

Value Parsed(std::string_view json) { return api::ParseJson(json).value(); }

bool IsV1(const Value& object) { return object["apiVersion"] == Value("autoscaling/v1"); }

// `rules` with what only `usual` has.
Value Filled(const Value& rules, const Value& usual) {
  Value filled = usual;
  for (const api::Member& member : rules.members()) filled = filled.With(member.key.text(), member.value);
  return filled;
}

Value Defaults(const Value& object) {
  if (IsV1(object)) return object;  // conversion to v2 does it
  Value out = object;
  if (object["spec"]["metrics"].empty()) out = out.With({"spec", "metrics"}, Parsed(kMetrics));
  const Value& behavior = object["spec"]["behavior"];
  if (!behavior.is_object()) return out;
  return out.With({"spec", "behavior"}, behavior.With("scaleUp", Filled(behavior["scaleUp"], Parsed(kScaleUp)))
                                            .With("scaleDown", Filled(behavior["scaleDown"], Parsed(kScaleDown))));
}

void CheckPolicy(const Checked& policy) {
  const Checked type = policy["type"];
  if (type.text() != "Pods" && type.text() != "Percent") type.NotSupported({"Percent", "Pods"});
  for (const char* field : {"value", "periodSeconds"}) {
    if (policy[field].number() <= 0) policy[field].Invalid("must be greater than zero");
  }
  if (policy["periodSeconds"].number() > kMaxPeriodSeconds) {
    policy["periodSeconds"].Invalid("must be less than or equal to " + std::to_string(kMaxPeriodSeconds));
  }
}

void CheckRules(const Checked& rules) {
  const Checked window = rules["stabilizationWindowSeconds"];
  if (window.number() < 0) window.Invalid("must be greater than or equal to zero");
  if (window.number() > kMaxWindowSeconds) {
    window.Invalid("must be less than or equal to " + std::to_string(kMaxWindowSeconds));
  }
  const Checked select = rules["selectPolicy"];
  if (select.is_set() && select.text() != "Max" && select.text() != "Min" && select.text() != "Disabled") {
    select.NotSupported({"Disabled", "Max", "Min"});
  }
  if (rules["policies"].empty()) rules["policies"].Required("must specify at least one Policy");
  for (const Checked& policy : rules["policies"]) CheckPolicy(policy);
  if (rules["tolerance"].text().starts_with('-')) {
    rules["tolerance"].Invalid("must be greater than or equal to 0");
  }
}

// Only these have a value while there are no pods.
bool HasMetricWithoutPods(const Checked& metrics) {
  bool found = false;
  for (const Checked& metric : metrics)
    found |= metric["type"].text() == "Object" || metric["type"].text() == "External";
  return found;
}

void CheckBounds(const Checked& spec) {
  const Checked least = spec["minReplicas"];
  const Checked most = spec["maxReplicas"];
  if (least.number() < 0) least.Invalid("must be greater than or equal to 0");
  if (least.is_set() && least.number() == 0 && !HasMetricWithoutPods(spec["metrics"])) {
    spec["metrics"].Forbidden(
        "must specify at least one Object or External metric to support scaling to zero replicas");
  }
  if (most.number() == 0) {
    most.Required("must be set and greater than 0");
  } else if (most.number() < 0) {
    most.Invalid("must be greater than or equal to 1");
  }
  if (least.is_set() && most.number() < least.number()) {
    most.Invalid("must be greater than or equal to `minReplicas`");
  }
}

FieldCauses Validate(const Value& object) {
  const Value scaler = IsV1(object) ? api::AutoscalerToV2(object) : object;
  FieldCauses causes;
  const Checked spec(scaler["spec"], "spec", causes);
  CheckBounds(spec);
  const Checked target = spec["scaleTargetRef"];
  CheckScaledObject(target);
  // Of the core group, only ReplicationControllers can be scaled.
  const bool has_group = target["apiVersion"].text().find('/') != std::string_view::npos;
  if (!has_group && target["kind"].text() != "ReplicationController") {
    target["apiVersion"].Invalid("apiVersion must specify API group");
  }
  for (const Checked& metric : spec["metrics"]) CheckMetric(metric);
  for (const char* direction : {"scaleUp", "scaleDown"}) {
    if (spec["behavior"][direction].is_set()) CheckRules(spec["behavior"][direction]);
  }
  return causes;
}

}  // namespace

KindHooks HorizontalPodAutoscalerHooks() { return {.defaults = Defaults, .validate = Validate}; }

}  // namespace kp::apiserver
