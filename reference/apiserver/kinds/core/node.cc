// Nodes: taints, the ranges of their pods, and what an update may not change.
// Source: kubernetes pkg/apis/core/validation ValidateNode, ValidateNodeUpdate; pkg/registry/core/node/strategy.go.
#include <algorithm>
#include <set>

#include "reference/api/codecs/json.h"
#include "reference/api/ip_address.h"
#include "reference/apiserver/kinds/checked.h"
#include "reference/apiserver/kinds/core/resource_names.h"
#include "reference/apiserver/kinds/field_checks.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/apiserver/kinds/warnings.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

constexpr std::string_view kTaintsAnnotation = "scheduler.alpha.kubernetes.io/taints";
constexpr std::string_view kNotReady = "node.kubernetes.io/not-ready";

void CheckTaints(const Value& taints, const std::string& path, FieldCauses& causes) {
  static const std::vector<std::string> kEffects = {"NoExecute", "NoSchedule", "PreferNoSchedule"};
  std::set<std::pair<std::string, std::string>> seen;
  for (size_t i = 0; i < taints.size(); ++i) {
    const Value& taint = taints[i];
    const std::string at = api::IndexPath(path, i);
    CheckText(taint["key"], at + ".key", api::CheckQualifiedName, causes);
    CheckText(taint["value"], at + ".value", api::CheckLabelValue, causes);
    if (taint["effect"].empty()) {
      causes.push_back(api::RequiredCause(at + ".effect"));
    } else if (std::ranges::find(kEffects, taint["effect"].AsString()) == kEffects.end()) {
      causes.push_back(api::NotSupportedCause(at + ".effect", taint["effect"], kEffects));
    }
    if (!seen.insert({taint["key"].str(), taint["effect"].str()}).second) {
      causes.push_back(api::DuplicateCause(at, taint));
    }
  }
}

void CheckPodRanges(const Value& ranges, FieldCauses& causes) {
  const std::string path = "spec.podCIDRs";
  std::set<bool> families;
  for (size_t i = 0; i < ranges.size(); ++i) {
    CheckText(ranges[i], api::IndexPath(path, i), api::CheckCidr, causes);
    families.insert(ranges[i].AsString().find(':') != std::string_view::npos);
  }
  if (families.size() < ranges.size()) {
    causes.push_back(api::InvalidCause(path, ranges, "may specify no more than one CIDR for each IP family"));
  }
}

// "MyFeature/mySubFeature".
bool IsFeatureName(std::string_view name) {
  bool first = true;
  for (std::string_view part : Split(name, '/')) {
    const auto is_upper = [](char c) { return c >= 'A' && c <= 'Z'; };
    const auto is_letter = [&](char c) { return is_upper(c) || (c >= 'a' && c <= 'z'); };
    const auto is_known = [&](char c) { return is_letter(c) || (c >= '0' && c <= '9'); };
    if (part.empty() || !(first ? is_upper(part[0]) : is_letter(part[0])) || !std::ranges::all_of(part, is_known)) {
      return false;
    }
    first = false;
  }
  return name.size() <= 253;
}

void CheckFeatures(const Value& features, FieldCauses& causes) {
  for (size_t i = 0; i < features.size(); ++i) {
    const std::string at = api::IndexPath("status.declaredFeatures", i);
    const std::string_view name = features[i].AsString();
    if (!IsFeatureName(name)) causes.push_back(api::InvalidCause(at, features[i], "invalid feature name"));
    if (i == 0 || features[i - 1].AsString() < name) continue;
    causes.push_back(features[i - 1].AsString() == name
                         ? api::DuplicateCause(at, features[i])
                         : api::InvalidCause(at, features[i], "list must be sorted alphabetically"));
  }
}

// Nothing obeys this annotation any more, and it must be sound all the same.
void CheckAvoidedPods(const Value& object, FieldCauses& causes) {
  constexpr std::string_view kAvoided = "scheduler.alpha.kubernetes.io/preferAvoidPods";
  const Checked annotations(object["metadata"]["annotations"], "metadata.annotations", causes);
  if (annotations.value()[kAvoided].empty()) return;
  const Result<Value> avoided = api::ParseJson(annotations.value()[kAvoided].AsString());
  if (!avoided.ok()) return annotations["AvoidPods"].Holding(Value(kAvoided)).Invalid(avoided.status().message());
  for (const Checked& entry : annotations[kAvoided].Holding((*avoided)["preferAvoidPods"])) {
    const Value& controller = entry.value()["podSignature"]["podController"];
    if (controller.is_null()) {
      entry["PodSignature"].Required();
    } else if (!controller["controller"].AsBool()) {
      entry["PodSignature"]["PodController"]["Controller"].Invalid("must point to a controller");
    }
  }
}

FieldCauses Validate(const Value& object) {
  FieldCauses causes;
  CheckAvoidedPods(object, causes);
  // Upstream counts taints to the metadata.
  CheckTaints(object["spec"]["taints"], "metadata.taints", causes);
  if (const Value& text = object["metadata"]["annotations"][kTaintsAnnotation]; !text.empty()) {
    const Result<Value> taints = api::ParseJson(text.AsString());
    if (taints.ok() && taints->is_array()) {
      CheckTaints(*taints, api::ChildPath("metadata.annotations", kTaintsAnnotation), causes);
    } else {
      causes.push_back(api::InvalidCause("metadata.annotations", kTaintsAnnotation, "is not a list of taints"));
    }
  }
  CheckPodRanges(object["spec"]["podCIDRs"], causes);
  for (const char* list : {"capacity", "allocatable"}) {
    for (const api::Member& amount : object["status"][list].members()) {
      const std::string_view name = amount.key.text();
      CheckResourceAmount(name, amount.value, api::ChildPath("status." + std::string(list), name), causes);
    }
  }
  const Value& swap = object["status"]["nodeInfo"]["swap"]["capacity"];
  if (swap.is_int() && swap.AsInt() <= 0) {
    causes.push_back(api::InvalidCause("metadata.nodeSwapStatus.capacity", swap, "must be greater than 0"));
  }
  CheckFeatures(object["status"]["declaredFeatures"], causes);
  return causes;
}

FieldCauses ValidateStatus(const Value& object, const Value&) {
  FieldCauses causes;
  std::set<std::string> seen;
  const Value& addresses = object["status"]["addresses"];
  for (size_t i = 0; i < addresses.size(); ++i) {
    if (seen.insert(api::ToJson(addresses[i])).second) continue;
    causes.push_back(api::DuplicateCause(api::IndexPath("status.addresses", i), addresses[i]));
  }
  return causes;
}

FieldCauses ValidateUpdate(const Value& object, const Value& old) {
  FieldCauses causes;
  const Value& spec = object["spec"];
  const Value& before = old["spec"];
  if (!before["podCIDRs"].empty() && spec["podCIDRs"] != before["podCIDRs"]) {
    causes.push_back(
        api::ForbiddenCause("spec.podCIDRs", "node updates may not change podCIDR except from \"\" to valid"));
  }
  if (!before["providerID"].empty() && spec["providerID"] != before["providerID"]) {
    causes.push_back(api::InvalidCause(
        "spec.providerID", Value(),
        spec["providerID"].empty() ? "field cannot be cleared once set" : "field cannot be modified once set"));
  }
  if (spec["externalID"] != before["externalID"]) {
    causes.push_back(api::ForbiddenCause("spec.externalID", "may not be updated"));
  }
  return causes;
}

// podCIDR and the first of podCIDRs are one thing, whichever of them a client knows.
Value WithRangesInStep(const Value& object) {
  const Value& spec = object["spec"];
  if (!spec["podCIDR"].empty() && spec["podCIDRs"][0] != spec["podCIDR"]) {
    return object.With({"spec", "podCIDRs"}, api::Arr({spec["podCIDR"]}));
  }
  if (spec["podCIDR"].empty() && !spec["podCIDRs"].empty()) {
    return object.With({"spec", "podCIDR"}, spec["podCIDRs"][0]);
  }
  return object;
}

Value Defaults(const Value& object) {
  const Value& status = object["status"];
  const bool lacks_allocatable = !status["capacity"].empty() && !status.Has("allocatable");
  return WithRangesInStep(lacks_allocatable ? object.With({"status", "allocatable"}, status["capacity"]) : object);
}

// Kubelets are no longer configured by the API.
Value PrepareCreate(const HookContext&, const Value& object) {
  return object.Without({"spec", "configSource"}).Without({"status", "config"});
}

// No pod comes before a controller has seen that the node is ready.
// Source: kubernetes plugin/pkg/admission/nodetaint/admission.go, addNotReadyTaint.
api::ApiResult<Value> AdmitCreate(const HookContext&, const Value& object) {
  const Value& taints = object["spec"]["taints"];
  const bool has = std::ranges::any_of(taints.items(), [](const Value& taint) {
    return taint["key"].AsString() == kNotReady && taint["effect"].AsString() == "NoSchedule";
  });
  if (has) return object;
  return object.With({"spec", "taints"}, taints.Append(api::Obj({{"key", kNotReady}, {"effect", "NoSchedule"}})));
}

Value PrepareUpdate(const HookContext&, const Value& object, const Value& old) {
  return old["spec"]["configSource"].is_null() ? object.Without({"spec", "configSource"}) : object;
}

Value PrepareStatus(const HookContext&, const Value& object, const Value& old) {
  return object["status"].Has("config") && !old["status"].Has("config") ? object.Without({"status", "config"}) : object;
}

}  // namespace

KindHooks NodeHooks() {
  return {.defaults = Defaults,
          .prepare_create = PrepareCreate,
          .prepare_update = PrepareUpdate,
          .prepare_status = PrepareStatus,
          .admit_create = AdmitCreate,
          .validate = Validate,
          .validate_update = ValidateUpdate,
          .validate_status = ValidateStatus,
          .warn = WarnOfNode,
          .created_with_status = true};
}

}  // namespace kp::apiserver
