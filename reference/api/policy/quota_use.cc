#include "reference/api/policy/quota_use.h"

#include <algorithm>
#include <array>
#include <vector>

#include "reference/api/policy/qos_class.h"
#include "reference/api/views/storage.h"
#include "reference/base/strings.h"

namespace kp::api {
namespace {

constexpr std::string_view kOfClass = ".storageclass.storage.k8s.io/";
constexpr std::string_view kDevicesOfClass = ".deviceclass.resource.k8s.io/devices";
constexpr std::string_view kDeviceClaims = "resourceclaims.resource.k8s.io";
constexpr int64_t kMostDevicesOfClaim = 32;

// Counted by their plain names, too, as it was before there were names with count/.
constexpr std::array<std::string_view, 6> kOldCounts = {
    "configmaps", "persistentvolumeclaims", "replicationcontrollers", "resourcequotas", "secrets", "services"};
// Of containers; a request without a prefix is one as well.
constexpr std::array<std::string_view, 3> kComputed = {"cpu", "memory", "ephemeral-storage"};

bool IsOneOf(const auto& list, std::string_view name) { return std::ranges::find(list, name) != list.end(); }

// ---- pods ----

void Add(QuotaUse& sum, const QuotaUse& more) {
  for (const auto& [name, amount] : more) sum[name] += amount;
}

void RaiseTo(QuotaUse& most, const QuotaUse& other) {
  for (const auto& [name, amount] : other) most[name] = std::max(most[name], amount);
}

// Without a limit there is nothing for the overhead to add to.
QuotaUse SumOf(const Value& spec, std::string_view part) {
  QuotaUse sum = PodUse(spec, part);
  for (const auto& [name, amount] : AmountsOf(spec["overhead"])) {
    if (part == "requests" || sum.contains(name)) sum[name] += amount;
  }
  return sum;
}

Value RaisedTo(Value amounts, const Value& others) {
  if (amounts.empty()) return others;
  if (amounts == others) return amounts;
  for (const Member& other : others.members()) {
    const std::string_view name = other.key.text();
    if (Quantity::OrZero(amounts[name]) < Quantity::OrZero(other.value)) amounts = amounts.With(name, other.value);
  }
  return amounts;
}

bool HasInfeasibleResize(const Value& pod) {
  return std::ranges::any_of(pod["status"]["conditions"].items(), [](const Value& condition) {
    return condition["type"].AsString() == "PodResizePending" && condition["reason"].AsString() == "Infeasible";
  });
}

Value HeldContainer(Value container, const Value& status, bool is_infeasible) {
  for (const std::string_view part : {"requests", "limits"}) {
    Value held = RaisedTo(is_infeasible ? Value() : container["resources"][part], status["resources"][part]);
    if (part == "requests") held = RaisedTo(std::move(held), status["allocatedResources"]);
    if (held != container["resources"][part]) container = container.With({"resources", part}, std::move(held));
  }
  return container;
}

void AddCompute(const Value& spec, QuotaUse& use) {
  for (const auto& [name, amount] : SumOf(spec, "requests")) {
    if (IsOneOf(kComputed, name) || name.starts_with("hugepages-")) use[name] = amount;
    use["requests." + name] = amount;
  }
  for (const auto& [name, amount] : SumOf(spec, "limits")) {
    if (IsOneOf(kComputed, name)) use["limits." + name] = amount;
  }
}

bool HasEnded(const Value& pod, WallTime now) {
  const std::string_view phase = pod["status"]["phase"].AsString();
  if (phase == "Succeeded" || phase == "Failed") return true;
  const Result<WallTime> end = ParseRfc3339(pod["metadata"]["deletionTimestamp"].AsString());
  return end.ok() && *end < now;
}

// Whether the pod says as a whole what it needs.
bool SpeaksForItself(const Value& spec) {
  return !spec["resources"]["requests"].empty() || !spec["resources"]["limits"].empty();
}

bool LooksAtOtherNamespaces(const Value& affinity) {
  const auto looks = [](const Value& term) { return !term["namespaces"].empty() || term.Has("namespaceSelector"); };
  for (std::string_view side : {"podAffinity", "podAntiAffinity"}) {
    for (const Value& term : affinity[side]["requiredDuringSchedulingIgnoredDuringExecution"].items()) {
      if (looks(term)) return true;
    }
    for (const Value& term : affinity[side]["preferredDuringSchedulingIgnoredDuringExecution"].items()) {
      if (looks(term["podAffinityTerm"])) return true;
    }
  }
  return false;
}

bool SelectsClass(const Value& requirement, const Value& name) {
  const std::string_view wanted = requirement["operator"].AsString("Exists");
  if (wanted == "Exists") return !name.empty();
  if (wanted == "DoesNotExist") return name.empty();
  const auto& values = requirement["values"].items();
  const bool named = std::any_of(values.begin(), values.end(), [&](const Value& value) { return value == name; });
  return named == (wanted == "In");
}

bool Holds(const Value& requirement, const Value& spec) {
  const std::string_view scope = requirement["scopeName"].AsString();
  const bool ends = spec.Has("activeDeadlineSeconds");
  if (scope == "Terminating") return ends;
  if (scope == "NotTerminating") return !ends;
  if (scope == "BestEffort") return QosClassOf(spec) == "BestEffort";
  if (scope == "NotBestEffort") return QosClassOf(spec) != "BestEffort";
  if (scope == "PriorityClass") return SelectsClass(requirement, spec["priorityClassName"]);
  return scope == "CrossNamespacePodAffinity" && LooksAtOtherNamespaces(spec["affinity"]);
}

// ---- others ----

void AddPorts(const Value& spec, QuotaUse& use) {
  const std::string_view type = spec["type"].AsString();
  const bool balanced = type == "LoadBalancer";
  const auto& ports = spec["ports"].items();
  auto count = static_cast<int64_t>(ports.size());
  // Numbers that will be handed out count before they are.
  if (balanced && !spec["allocateLoadBalancerNodePorts"].AsBool(true)) {
    count = std::count_if(ports.begin(), ports.end(), [](const Value& port) { return port["nodePort"].AsInt() != 0; });
  }
  use["services.nodeports"] = Quantity::FromInt(balanced || type == "NodePort" ? count : 0);
  use["services.loadbalancers"] = Quantity::FromInt(balanced ? 1 : 0);
}

bool HoldsForClaim(const Value& requirement, const Value& claim) {
  if (requirement["scopeName"].AsString() != "VolumeAttributesClass") return false;
  const std::set<std::string> classes = AttributesClassesOf(claim);
  if (classes.empty()) return SelectsClass(requirement, Value());
  return std::ranges::any_of(classes, [&](const std::string& name) { return SelectsClass(requirement, Value(name)); });
}

// An expansion may still succeed after the request was lowered, so the allocated size counts if it is larger.
void AddStorage(const Value& claim, QuotaUse& use) {
  const Value& spec = claim["spec"];
  const Quantity allocated = Quantity::OrZero(claim["status"]["allocatedResources"]["storage"]);
  const Quantity asked = std::max(Quantity::OrZero(spec["resources"]["requests"]["storage"]), allocated);
  use["requests.storage"] = asked;
  const std::string name = StorageClassNameOf(claim).str();
  if (name.empty()) return;
  use[name + std::string(kOfClass) + "requests.storage"] = asked;
  use[name + std::string(kOfClass) + "persistentvolumeclaims"] = Quantity::FromInt(1);
}

QuotaUse DevicesOf(const Value& request) {
  const bool wants_all = request["allocationMode"].AsString() == "All";
  return {{request["deviceClassName"].str() + std::string(kDevicesOfClass),
           Quantity::FromInt(wants_all ? kMostDevicesOfClaim : request["count"].AsInt())}};
}

// A claim is charged for the most devices of each class that it could get, whether or not it is allocated.
// Source: kubernetes pkg/quota/v1/evaluator/core/resource_claims.go.
void AddDevices(const Value& claim, QuotaUse& use) {
  for (const Value& request : claim["spec"]["devices"]["requests"].items()) {
    QuotaUse largest = request.Has("exactly") ? DevicesOf(request["exactly"]) : QuotaUse();
    for (const Value& alternative : request["firstAvailable"].items()) RaiseTo(largest, DevicesOf(alternative));
    Add(use, largest);
  }
}

}  // namespace

QuotaUse AmountsOf(const Value& list) {
  QuotaUse amounts;
  for (const Member& member : list.members()) amounts[std::string(member.key.text())] = Quantity::OrZero(member.value);
  return amounts;
}

QuotaUse ContainersUse(const Value& spec, std::string_view part) {
  QuotaUse sum;
  QuotaUse sidecars;
  QuotaUse most;
  for (const Value& container : spec["containers"].items()) Add(sum, AmountsOf(container["resources"][part]));
  for (const Value& container : spec["initContainers"].items()) {
    const QuotaUse own = AmountsOf(container["resources"][part]);
    const bool stays = container["restartPolicy"].AsString() == "Always";
    QuotaUse together = own;
    Add(together, sidecars);
    RaiseTo(most, together);
    if (stays) Add(sum, own);
    if (stays) sidecars = together;
  }
  RaiseTo(sum, most);
  return sum;
}

QuotaUse PodUse(const Value& spec, std::string_view part) {
  QuotaUse use = ContainersUse(spec, part);
  for (const auto& [name, amount] : AmountsOf(spec["resources"][part])) use[name] = amount;
  return use;
}

QuotaUse QuotaUseOf(std::string_view resource, const Value& object, WallTime now) {
  const Quantity one = Quantity::FromInt(1);
  QuotaUse use = {{"count/" + std::string(resource), one}};
  if (IsOneOf(kOldCounts, resource)) use[std::string(resource)] = one;
  if (resource == "services") AddPorts(object["spec"], use);
  if (resource == "persistentvolumeclaims") AddStorage(object, use);
  if (resource == kDeviceClaims) AddDevices(object, use);
  if (resource == "pods" && !HasEnded(object, now)) {
    use["pods"] = one;
    AddCompute(WithHeldResources(object)["spec"], use);
  }
  return use;
}

bool IsLimitOf(std::string_view limit, std::string_view resource) {
  if (ConsumePrefix(limit, "count/")) return limit == resource;
  if (limit.find(kOfClass) != std::string_view::npos || limit == "requests.storage") {
    return resource == "persistentvolumeclaims";
  }
  if (limit.ends_with(kDevicesOfClass)) return resource == kDeviceClaims;
  if (limit.starts_with("services.")) return resource == "services";
  return limit == "pods" || !IsOneOf(kOldCounts, limit) ? resource == "pods" : limit == resource;
}

// Source: k8s.io/component-helpers/resource, PodRequests.
Value HeldPodLevelRequests(const Value& pod) {
  const Value& requests = pod["spec"]["resources"]["requests"];
  const Value& status = pod["status"];
  if (requests.empty() || status["resources"].is_null()) return requests;
  const Value held = RaisedTo(RaisedTo(HasInfeasibleResize(pod) ? Value() : requests, status["resources"]["requests"]),
                              status["allocatedResources"]);
  Value result = requests;
  for (const Member& request : requests.members()) {
    const std::string_view name = request.key.text();
    if (held.Has(name)) result = result.With(name, held[name]);
  }
  return result;
}

// Source: k8s.io/component-helpers/resource, PodRequests and PodLimits.
Value WithHeldResources(const Value& pod) {
  const bool is_infeasible = HasInfeasibleResize(pod);
  Value result = pod;
  for (const auto& [list, statuses] :
       {std::pair("containers", "containerStatuses"), {"initContainers", "initContainerStatuses"}}) {
    const Value& containers = pod["spec"][list];
    for (const Value& status : pod["status"][statuses].items()) {
      if (status["resources"].is_null()) continue;
      for (size_t i = 0; i < containers.size(); ++i) {
        if (containers[i]["name"] != status["name"]) continue;
        const Value held = HeldContainer(containers[i], status, is_infeasible);
        if (held != containers[i]) result = result.With({"spec", list}, result["spec"][list].WithItem(i, held));
      }
    }
  }
  return result;
}

std::set<std::string> AttributesClassesOf(const Value& claim) {
  const Value& status = claim["status"];
  std::set<std::string> names = {claim["spec"]["volumeAttributesClassName"].str(),
                                 status["currentVolumeAttributesClassName"].str(),
                                 status["modifyVolumeStatus"]["targetVolumeAttributesClassName"].str()};
  names.erase("");
  return names;
}

bool IsInScope(const Value& quota, std::string_view resource, const Value& object) {
  const Value& spec = quota["spec"];
  const auto& scopes = spec["scopes"].items();
  const auto& more = spec["scopeSelector"]["matchExpressions"].items();
  if (scopes.empty() && more.empty()) return true;
  const auto holds = [&](const Value& requirement) {
    if (resource == "persistentvolumeclaims") return HoldsForClaim(requirement, object);
    return resource == "pods" && Holds(requirement, object["spec"]);
  };
  return std::all_of(more.begin(), more.end(), holds) &&
         std::all_of(scopes.begin(), scopes.end(), [&](const Value& scope) {
           return holds(Obj({{"scopeName", scope}}));
         });
}

// Only for these, which upstream calls a mistake of old, and where the pod does not say it for all.
std::string UnsaidLimits(const Value& hard, const Value& pod) {
  if (SpeaksForItself(pod["spec"])) return "";
  std::vector<std::string> unsaid;
  for (const std::string_view limit :
       {"cpu", "limits.cpu", "limits.memory", "memory", "requests.cpu", "requests.memory"}) {
    if (!hard.Has(limit)) continue;
    const std::string_view part = limit.starts_with("limits.") ? "limits" : "requests";
    const std::string_view name = limit.substr(limit.find('.') + 1);
    std::vector<std::string> containers;
    for (std::string_view list : {"containers", "initContainers"}) {
      for (const Value& container : pod["spec"][list].items()) {
        if (!container["resources"][part].Has(name)) containers.push_back(container["name"].str());
      }
    }
    if (!containers.empty()) unsaid.push_back(std::string(limit) + " for: " + Join(containers, ","));
  }
  return Join(unsaid, "; ");
}

}  // namespace kp::api
