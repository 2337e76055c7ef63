#include "reference/kubelet/pods/resize.h"

#include <algorithm>

#include "reference/api/policy/qos_class.h"
#include "reference/api/policy/quota_use.h"
#include "reference/kubelet/pods/pod_totals.h"

namespace kp::kubelet {

using api::Quantity;
using api::Value;

namespace {

constexpr const char* kLists[] = {"initContainers", "containers"};
constexpr const char* kCompute[] = {"cpu", "memory"};

std::string NumberOf(const char* resource, const Quantity& amount) {
  return std::to_string(resource == std::string_view("cpu") ? amount.MilliValue() : amount.Value());
}

}  // namespace

bool HaveSameResources(const Value& pod, const Value& other) {
  if (pod["spec"]["resources"] != other["spec"]["resources"]) return false;
  return std::ranges::all_of(kLists, [&](const char* list) {
    const auto own = pod["spec"][list].items();
    const auto theirs = other["spec"][list].items();
    const auto same = [](const Value& a, const Value& b) { return a["resources"] == b["resources"]; };
    return std::ranges::equal(own, theirs, same);
  });
}

Value WithResourcesOf(const Value& pod, const Value& other) {
  const Value& shared = other["spec"]["resources"];
  Value spec = shared.is_null() ? pod["spec"].Without("resources") : pod["spec"].With("resources", shared);
  for (const char* list : kLists) {
    const size_t count = std::min(spec[list].size(), other["spec"][list].size());
    for (size_t i = 0; i < count; ++i) {
      const Value& resources = other["spec"][list][i]["resources"];
      spec = spec.With(list, spec[list].WithItem(i, spec[list][i].With("resources", resources)));
    }
  }
  return pod.With("spec", spec);
}

std::optional<ResizeTrouble> WhyNotResized(const Value& pod, const std::vector<Value>& others,
                                           const std::map<std::string, std::string>& node_resources) {
  api::QuotaUse wanted = TotalRequestsOf(pod);
  api::QuotaUse used;
  for (const Value& other : others) {
    for (const auto& [name, amount] : TotalRequestsOf(other)) used[name] += amount;
  }
  for (const bool alone : {true, false}) {
    for (const char* name : kCompute) {
      const auto has = node_resources.find(name);
      if (has == node_resources.end()) continue;
      const Quantity capacity = Quantity::OrZero(has->second);
      if ((alone ? wanted[name] : wanted[name] + used[name]) <= capacity) continue;
      const std::string asked = std::string(name) + ", requested: " + NumberOf(name, wanted[name]);
      const std::string most = ", capacity: " + NumberOf(name, capacity);
      if (alone) return ResizeTrouble{"Infeasible", "Node didn't have enough capacity: " + asked + most};
      return ResizeTrouble{
          "Deferred", "Node didn't have enough resource: " + asked + ", used: " + NumberOf(name, used[name]) + most};
    }
  }
  return std::nullopt;
}

ResizeRank RankOfResize(const Value& pod, const Value& wanted, WallTime since) {
  api::QuotaUse before = TotalRequestsOf(pod);
  api::QuotaUse after = TotalRequestsOf(wanted);
  return {.grows = std::ranges::any_of(kCompute, [&](const char* name) { return after[name] > before[name]; }),
          .negated_priority = -pod["spec"]["priority"].AsInt(),
          .is_burstable = api::QosClassOf(pod["spec"]) != "Guaranteed",
          .since = since};
}

ResizeWay WayOfResize(const Value& before, const Value& after) {
  ResizeWay way = ResizeWay::kNone;
  for (const char* name : kCompute) {
    const auto differs = [&](const char* part) {
      return before["resources"][part][name] != after["resources"][part][name];
    };
    if (!differs("requests") && !differs("limits")) continue;
    way = std::max(way, ResizeWay::kInPlace);
    for (const Value& policy : after["resizePolicy"].items()) {
      if (policy["resourceName"].AsString() == name && policy["restartPolicy"].AsString() == "RestartContainer")
        return ResizeWay::kRestart;
    }
  }
  return way;
}

}  // namespace kp::kubelet
