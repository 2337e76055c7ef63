// Endpoints (core/v1) of each Service with a selector: the same addresses as its EndpointSlices, in the older form that
// some clients read. Source: kubernetes pkg/controller/endpoint.
#include <algorithm>
#include <map>
#include <optional>

#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/endpoints/service_pods.h"

namespace kp::controllers {
namespace {

using api::MetadataView;
using api::Obj;
using api::ServiceView;
using api::Value;
using client::kEndpoints;
using client::kPods;
using client::kServices;

// Endpoints that a user wrote lack this label, and stay when there is no Service.
constexpr std::string_view kManagedBy = "endpoints.kubernetes.io/managed-by";
constexpr std::string_view kManager = "endpoint-controller";

Value EndpointAddressOf(const ServicePod& entry, const std::string& ip) {
  Value address = Obj({{"ip", ip}, {"targetRef", TargetRefTo(entry.pod)}});
  if (!entry.pod.NodeName().empty()) address = address.With("nodeName", entry.pod.NodeName());
  return entry.hostname.empty() ? address : address.With("hostname", entry.hostname);
}

// One subset for each set of ports, its addresses in the order of their IPs.
struct Subset {
  Value ports;
  std::map<std::string, Value> ready;
  std::map<std::string, Value> not_ready;

  Value ToValue() const {
    Value value = ports.empty() ? Value::EmptyObject() : Obj({{"ports", ports}});
    for (const auto& [name, addresses] : {std::pair("addresses", &ready), std::pair("notReadyAddresses", &not_ready)}) {
      std::vector<Value> list;
      for (const auto& [ip, address] : *addresses) list.push_back(address);
      if (!list.empty()) value = value.With(name, Value::Array(std::move(list)));
    }
    return value;
  }
};

// Regroups subsets so that each port occurs once. Ports share a subset if they have the same addresses.
std::vector<Subset> GroupedByPort(const std::vector<Subset>& subsets) {
  std::vector<Subset> single_ports;
  for (const Subset& subset : subsets) {
    for (const Value& port : subset.ports.items()) {
      const Value ports = api::Arr({port});
      auto same = std::ranges::find(single_ports, ports, &Subset::ports);
      if (same == single_ports.end()) same = single_ports.insert(same, Subset{ports, {}, {}});
      same->ready.insert(subset.ready.begin(), subset.ready.end());
      same->not_ready.insert(subset.not_ready.begin(), subset.not_ready.end());
    }
  }
  std::vector<Subset> groups;
  for (Subset& single : single_ports) {
    const auto same = std::ranges::find_if(groups, [&](const Subset& group) {
      return group.ready == single.ready && group.not_ready == single.not_ready;
    });
    if (same == groups.end()) {
      groups.push_back(std::move(single));
    } else {
      same->ports = same->ports.Append(single.ports[0]);
    }
  }
  return groups;
}

// Endpoints only hold the primary family of their Service.
std::vector<Subset> SubsetsOf(const ServiceView& service, const std::vector<ServicePod>& pods) {
  const api::IpFamily family = FamiliesOf(service)[0];
  std::vector<Subset> subsets;
  for (const ServicePod& entry : pods) {
    if (entry.terminating && !entry.ready) continue;
    if (entry.ports.empty() && !service.Spec()["ports"].empty()) continue;  // it has none of the named ports
    const std::string ip = AddressOf(entry.pod, family);
    if (ip.empty()) continue;
    auto same = std::ranges::find(subsets, entry.ports, &Subset::ports);
    if (same == subsets.end()) same = subsets.insert(subsets.end(), Subset{entry.ports, {}, {}});
    (entry.ready ? same->ready : same->not_ready).emplace(ip, EndpointAddressOf(entry, ip));
  }
  if (subsets.size() > 1) return GroupedByPort(subsets);
  return subsets;
}

// Leaves a thousand addresses, ready ones rather than others. Each subset keeps its share. Whether there were more.
bool Truncate(std::vector<Subset>& subsets) {
  constexpr size_t kMost = 1000;
  size_t ready = 0;
  size_t not_ready = 0;
  for (const Subset& subset : subsets) {
    ready += subset.ready.size();
    not_ready += subset.not_ready.size();
  }
  if (ready + not_ready <= kMost) return false;
  const bool cuts_ready = ready > kMost;
  const size_t room = cuts_ready ? kMost : kMost - ready;
  const size_t all = cuts_ready ? ready : not_ready;
  size_t left = room;
  for (Subset& subset : subsets) {
    auto& addresses = cuts_ready ? subset.ready : subset.not_ready;
    const size_t share = std::min(left, (addresses.size() * room + all - 1) / all);
    if (cuts_ready) subset.not_ready.clear();
    while (addresses.size() > share) addresses.erase(std::prev(addresses.end()));
    left -= addresses.size();
  }
  return true;
}

Value ToValue(const std::vector<Subset>& subsets) {
  std::vector<Value> list;
  for (const Subset& subset : subsets) list.push_back(subset.ToValue());
  return Value::Array(std::move(list));
}

// Who was there, and ready. Nothing for Endpoints that do not exist.
std::optional<ToldPods> ToldIn(const Value& endpoints) {
  if (endpoints.is_null()) return std::nullopt;
  ToldPods told;
  for (const Value& subset : endpoints["subsets"].items()) {
    for (const Value& address : subset["addresses"].items()) told.emplace(address["targetRef"]["uid"].str(), true);
    for (const Value& address : subset["notReadyAddresses"].items())
      told.emplace(address["targetRef"]["uid"].str(), false);
  }
  return told;
}

class EndpointsController : public Controller {
 public:
  std::string_view name() const override { return "endpoints"; }

  std::vector<Watch> watches() const override {
    return {{kServices, WakeItself}, {kPods, WakeServicesOfPod}, {kEndpoints, WakeAbandoned}};
  }

  Plan Reconcile(const ClusterView& view, const std::string& key, WallTime) const override {
    Plan plan;
    const ServiceView service(view.Get(kServices, key));
    const MetadataView endpoints(view.Get(kEndpoints, key));
    const auto [ns, name] = client::SplitKey(key);
    if (service.IsAbsent()) {
      const bool is_ours = endpoints.Label(kManagedBy) == kManager;
      if (!is_ours || endpoints.IsBeingDeleted()) return plan;
      plan.guards.push_back(ObjectIsAbsent{{kServices, ns, name, ""}});
      plan.writes.push_back(Write::DeleteThis(kEndpoints, endpoints.object()));
      return plan;
    }
    const auto pods = PodsOf(view, service);
    if (!pods || (service.IsBeingDeleted() && endpoints.IsAbsent())) return plan;
    const std::string time = ChangeTime(service, *pods, ToldIn(endpoints.object()));
    const Value next = Wanted(service, *pods, endpoints.object());
    if (endpoints.IsAbsent()) {
      plan.writes.push_back(Write::Create({kEndpoints, ns, "", ""}, WithChangeTime(next, time)));
    } else if (next != endpoints.object()) {
      plan.writes.push_back(Write::Update({kEndpoints, ns, name, ""}, WithChangeTime(next, time)));
    }
    return plan;
  }

 private:
  static Value Wanted(const ServiceView& service, const std::vector<ServicePod>& pods, const Value& had) {
    constexpr std::string_view kOverCapacity = "endpoints.kubernetes.io/over-capacity";
    Value next = had;
    if (had.is_null()) {
      next = Obj({{"apiVersion", "v1"},
                  {"kind", "Endpoints"},
                  {"metadata", Obj({{"name", service.Name()}, {"namespace", service.Namespace()}})}});
    }
    constexpr std::string_view kHeadless = "service.kubernetes.io/headless";
    const Value labels = service.Labels().With(kManagedBy, kManager);
    next = next.With({"metadata", "labels"},
                     service.IsHeadless() ? labels.With(kHeadless, "") : labels.Without(kHeadless));
    std::vector<Subset> subsets = SubsetsOf(service, pods);
    if (Truncate(subsets)) {
      next = next.With({"metadata", "annotations", kOverCapacity}, "truncated");
    } else if (next["metadata"]["annotations"].Has(kOverCapacity)) {
      next = next.Without({"metadata", "annotations", kOverCapacity});
    }
    // No subsets may be stored as an empty list or as none.
    if (!subsets.empty()) return next.With("subsets", ToValue(subsets));
    return next["subsets"].empty() ? next : next.Without("subsets");
  }

  // Endpoints have their Service's name. An edit stays until a pod or the Service changes, as in Kubernetes; those
  // whose Service was deleted while no controller ran are found when they are first seen.
  static void WakeAbandoned(const Change& change, const ClusterView& view, Keys& keys) {
    const std::string key = client::KeyOf(change.object());
    const bool is_edited = !change.old.is_null() && !change.now.is_null();
    const bool is_expected = !change.now.is_null() && !view.Get(kServices, key).is_null();
    if (!is_edited && !is_expected) keys.insert(key);
  }
};

}  // namespace

std::unique_ptr<Controller> MakeEndpointsController(const ControllerOptions&) {
  return std::make_unique<EndpointsController>();
}

}  // namespace kp::controllers
