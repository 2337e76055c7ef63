#include "reference/apiserver/kinds/core/pod/pod_resize.h"

#include <algorithm>
#include <string>

#include "reference/api/policy/qos_class.h"
#include "reference/api/policy/quota_use.h"
#include "reference/apiserver/kinds/checked.h"
#include "reference/apiserver/kinds/core/limits.h"
#include "reference/apiserver/kinds/core/pod/pod_defaults.h"
#include "reference/apiserver/storage/storage.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

constexpr const char* kLists[] = {"initContainers", "containers"};
constexpr const char* kParts[] = {"requests", "limits"};
// InPlacePodLevelResourcesVerticalScaling is enabled by default since this release.
constexpr int kFirstToResizeWithPodResources = 36;

// Checks that nothing was removed. `what` names the resources in the message.
void CheckKept(const Checked& resources, const Value& before, const std::string& what) {
  for (const char* part : kParts) {
    const auto is_kept = [&](const api::Member& member) { return resources.value()[part].Has(member.key.text()); };
    if (!std::ranges::all_of(before[part].members(), is_kept))
      resources[part].Forbidden(what + " " + part + " cannot be removed");
  }
}

const Value& NameOf(const Value& container) { return container["name"]; }

// Whether these are the containers of `old`, in their order. Source: validatePodResizeContainerOrdering.
bool CheckOrder(const Checked& spec, const Value& old) {
  bool kept = true;
  for (const std::string list : {"containers", "initContainers"}) {
    const Checked containers = spec[list];
    if (containers.size() != old[list].size()) {
      containers.Forbidden(list + " may not be added or removed on resize");
      kept = false;
      continue;
    }
    for (size_t i = 0; i < old[list].size(); ++i) {
      const Checked name = containers.Item(i)["name"];
      if (name.value() == NameOf(old[list][i])) continue;
      name.Forbidden(list + " may not be renamed or reordered on resize");
      kept = false;
    }
  }
  return kept;
}

Value WithoutCompute(const Value& amounts) {
  const Value rest = amounts.Without("cpu").Without("memory");
  return rest.empty() ? Value() : rest;
}

bool ChangesMoreThanCompute(const Value& resources, const Value& before) {
  return resources["claims"] != before["claims"] || std::ranges::any_of(kParts, [&](const char* part) {
           return WithoutCompute(resources[part]) != WithoutCompute(before[part]);
         });
}

void CheckPodLevel(const Checked& spec, const Value& before) {
  const Checked resources = spec["resources"];
  if (!before.is_null() && !resources.is_set()) return resources.Forbidden("pod-level resources cannot be removed");
  CheckKept(resources, before, "pod-level resource");
  if (ChangesMoreThanCompute(resources.value(), before))
    spec.Forbidden("only cpu and memory resources are mutable at pod-level");
}

Value WithPodLevelOf(const Value& spec, const Value& other) {
  return other.Has("resources") ? spec.With("resources", other["resources"]) : spec.Without("resources");
}

// Source: kubernetes plugin/pkg/admission/podresize, the plugin PodResizeValidator.
api::ApiStatus CheckRoomOnNode(const HookContext& context, const Value& pod) {
  constexpr int kFirstWithPlugin = 36;
  const std::string name = pod["spec"]["nodeName"].str();
  if (context.release < kFirstWithPlugin || name.empty()) return {};
  const Value node = context.Find({&api::BuiltinKind("", "v1", "Node"), "", name});
  const auto forbid = [&](const std::string& why) {
    return api::ApiStatus::Forbidden("", "pods", pod["metadata"]["name"].AsString(), why);
  };
  if (node.is_null()) return forbid("node " + Quote(name) + " not found");
  api::QuotaUse requests = api::PodUse(pod["spec"], "requests");
  for (const auto& [resource, amount] : api::AmountsOf(pod["spec"]["overhead"])) requests[resource] += amount;
  std::vector<std::string> shortages;
  for (const std::string resource : {"cpu", "memory"}) {
    const api::Quantity allocatable = api::Quantity::OrZero(node["status"]["allocatable"][resource]);
    if (requests[resource] <= allocatable) continue;
    const auto number = [&](const api::Quantity& amount) {
      return std::to_string(resource == "cpu" ? amount.MilliValue() : amount.Value());
    };
    shortages.push_back(resource + ", requested: " + number(requests[resource]) +
                        ", allocatable: " + number(allocatable));
  }
  if (shortages.empty()) return {};
  return forbid("node didn't have enough allocatable resources: " + Join(shortages, "; "))
      .WithCause({"NodeCapacity", "", ""});
}

}  // namespace

Value WithResourcesOf(const Value& pod, const Value& other) {
  Value spec = WithPodLevelOf(pod["spec"], other["spec"]);
  for (const char* list : kLists) {
    const Value& before = pod["spec"][list];
    const Value& wanted = other["spec"][list];
    // Other containers, or another order, are for CheckResize to refuse.
    if (!std::ranges::equal(before.items(), wanted.items(), {}, NameOf, NameOf)) {
      spec = spec.With(list, wanted);
      continue;
    }
    for (size_t i = 0; i < before.size(); ++i) {
      for (const char* field : {"resources", "resizePolicy"}) {
        if (wanted[i][field] == before[i][field]) continue;
        spec = spec.With(list, spec[list].WithItem(i, spec[list][i].With(field, wanted[i][field])));
      }
    }
  }
  return pod.With("spec", spec);
}

Value PrepareResize(const HookContext& context, const Value& pod, const Value& old) {
  Value spec = WithRequestsFromLimits(pod["spec"]);
  // A client that does not know the field leaves it out.
  const bool is_left_out = !spec.Has("resources") && context.release >= kFirstToCompletePodResources;
  if (is_left_out || context.release < kFirstToResizeWithPodResources) spec = WithPodLevelOf(spec, old["spec"]);
  return pod.With("spec", WithPodLevelDefaults(spec, context.release));
}

api::ApiStatus AdmitResize(const HookContext& context, const Value& pod) {
  const Value& shared = pod["spec"]["resources"];
  if (context.release < kFirstToResizeWithPodResources && shared["requests"].size() + shared["limits"].size() > 0) {
    return api::ApiStatus::Invalid("", "Pod", pod["metadata"]["name"].AsString(),
                                   {api::ForbiddenCause("[]", "pods with pod-level resources cannot be resized")});
  }
  if (api::ApiStatus room = CheckRoomOnNode(context, pod); !room.ok()) return room;
  return CheckLimits(LimitRangesIn(context, pod), "pods", pod);
}

FieldCauses CheckResize(const Value& pod, const Value& old) {
  FieldCauses causes;
  const Checked spec = Checked(pod, "", causes)["spec"];
  if (old["metadata"]["annotations"].Has("kubernetes.io/config.mirror")) {
    spec.Forbidden("static pods cannot be resized");
    return causes;
  }
  if (old["spec"]["os"]["name"].AsString() == "windows")
    return {api::ForbiddenCause("[]", "windows pods cannot be resized")};
  const Value qos(api::QosClassOf(pod["spec"]));
  if (qos != Value(api::QosClassOf(old["spec"])))
    spec.Holding(qos).Invalid("Pod QOS Class may not change as a result of resizing");
  CheckPodLevel(spec, old["spec"]["resources"]);
  if (!CheckOrder(spec, old["spec"])) return causes;
  for (const char* list : kLists) {
    for (size_t i = 0; i < old["spec"][list].size(); ++i) {
      const Value& before = old["spec"][list][i]["resources"];
      const Checked resources = spec[list].Item(i)["resources"];
      if (!std::ranges::equal(pod["spec"][list][i]["resizePolicy"].items(),
                              old["spec"][list][i]["resizePolicy"].items())) {
        spec.Forbidden("only cpu and memory resources are mutable");
        continue;
      }
      CheckKept(resources, before, "resource");
      if (ChangesMoreThanCompute(resources.value(), before))
        spec.Forbidden("only cpu and memory resources are mutable");
    }
  }
  return causes;
}

}  // namespace kp::apiserver
