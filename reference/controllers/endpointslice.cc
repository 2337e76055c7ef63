// EndpointSlices (discovery.k8s.io/v1) of each Service with a selector: the addresses of its pods, and how ready they
// are. Source: kubernetes pkg/controller/endpointslice, staging/src/k8s.io/endpointslice.
#include <algorithm>
#include <map>
#include <optional>

#include "reference/api/views/endpoints.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/endpoints/endpoint_hints.h"
#include "reference/controllers/endpoints/slice_planner.h"
#include "reference/controllers/endpoints/topology_hints.h"

namespace kp::controllers {
namespace {

using api::EndpointSliceView;
using api::Obj;
using api::ServicePortView;
using api::ServiceView;
using api::Value;
using client::kEndpointSlices;
using client::kPods;
using client::kServices;

constexpr Duration kLookForNodes = 1s;

Value EndpointOf(const ClusterView& view, const ServicePod& entry, const std::string& address, const Value& hints) {
  Value endpoint = Obj(
      {{"addresses", api::Arr({address})},
       {"conditions", Obj({{"ready", entry.ready}, {"serving", entry.serving}, {"terminating", entry.terminating}})},
       {"targetRef", TargetRefTo(entry.pod)}});
  const std::string_view zone = ZoneOf(view, entry.pod);
  if (!entry.pod.NodeName().empty()) endpoint = endpoint.With("nodeName", entry.pod.NodeName());
  if (!zone.empty()) endpoint = endpoint.With("zone", zone);
  if (!entry.hostname.empty()) endpoint = endpoint.With("hostname", entry.hostname);
  return hints.is_null() ? endpoint : endpoint.With("hints", hints);
}

// The node may be younger than our copy of the nodes, so such a Service is looked at again.
// Source: k8s.io/endpointslice v0.37.0 reconciler.go, reconcileByAddressType.
void LeaveOutWithoutNode(const ClusterView& view, std::vector<ServicePod>& pods, Plan& plan) {
  const auto has_no_node = [&](const ServicePod& entry) {
    return view.Get(client::kNodes, entry.pod.NodeName()).is_null();
  };
  if (std::erase_if(pods, has_no_node) > 0) plan.RequeueAfter(kLookForNodes);
}

// The same for the same ports in another order (endpointslice/util, NewPortMapKey).
std::string PortsKey(const Value& ports) {
  std::vector<std::string> keys;
  for (const ServicePortView port : ports.items()) {
    keys.push_back(std::string(port.Name()) + "/" + std::string(port.Protocol()) + "/" + std::to_string(port.Port()));
  }
  std::ranges::sort(keys);
  return Join(keys, ",");
}

// Pods that serve on the same ports, with the slices for these ports.
struct Group {
  Value ports = Value::EmptyArray();
  std::map<std::string, Value> endpoints;  // by uid of the pod
  std::vector<Value> slices;
};

// By their ports.
std::map<std::string, Group> GroupsOf(const ClusterView& view, const std::vector<ServicePod>& pods,
                                      api::IpFamily family, std::map<std::string, Value>& hints) {
  std::map<std::string, Group> groups;
  for (const ServicePod& entry : pods) {
    const std::string address = AddressOf(entry.pod, family);
    if (address.empty()) continue;
    Group& group = groups[PortsKey(entry.ports)];
    group.ports = entry.ports;
    const std::string uid(entry.pod.Uid());
    group.endpoints.emplace(uid, EndpointOf(view, entry, address, hints[uid]));
  }
  return groups;
}

void PlanFamily(const ServiceView& service, api::IpFamily family, std::map<std::string, Group> groups,
                const std::vector<Value>& slices, Plan& plan) {
  std::vector<Value> stale;
  for (const Value& slice : slices) {
    const auto group = groups.find(PortsKey(slice["ports"]));
    (group == groups.end() ? stale : group->second.slices).push_back(slice);
  }
  SlicePlanner planner(service, family, plan);
  // A Service without pods keeps one empty slice, which says that it was looked at.
  if (groups.empty() && stale.empty()) planner.Create(Value::EmptyArray(), {});
  if (groups.empty() && !stale.empty()) {
    planner.Empty(stale[0]);
    stale.erase(stale.begin());
  }
  for (auto& [ports_key, group] : groups) planner.Place(group.ports, std::move(group.endpoints), group.slices);
  for (const Value& slice : stale) planner.Drop(slice);
  planner.Finish();
}

class EndpointSliceController : public Controller {
 public:
  std::string_view name() const override { return "endpointslice"; }

  std::vector<Watch> watches() const override {
    return {{kServices, WakeItself},
            {kPods, WakeServicesOfPod},
            {kEndpointSlices, WakeServiceOfSlice},
            {client::kNodes, WakeTopologyAware}};
  }

  Plan Reconcile(const ClusterView& view, const std::string& key, WallTime) const override {
    Plan plan;
    const ServiceView service(view.Get(kServices, key));
    if (service.IsAbsent()) return plan;
    auto pods = PodsOf(view, service);
    if (!pods) return plan;
    if (!service.PublishNotReadyAddresses()) LeaveOutWithoutNode(view, *pods, plan);
    std::map<std::string, Value> hints = HintsOf(view, service, *pods, plan);
    const std::vector<api::IpFamily> families = FamiliesOf(service);
    std::map<api::IpFamily, std::vector<Value>> slices;
    // An earlier Service of this name has left them behind, and proxies would go on using them.
    for (const Value& object : view.Uncontrolled(kEndpointSlices, service.Namespace())) {
      const EndpointSliceView orphan(object);
      if (IsOurs(orphan) && orphan.ServiceName() == service.Name() && !service.IsBeingDeleted()) {
        plan.writes.push_back(Write::DeleteThis(kEndpointSlices, object));
      }
    }
    std::optional<ToldPods> told;
    for (const Value& slice : view.ControlledBy(kEndpointSlices, service.Uid())) {
      if (!IsOurs(EndpointSliceView(slice))) continue;
      if (!told) told.emplace();
      for (const Value& endpoint : slice["endpoints"].items()) {
        told->emplace(endpoint["targetRef"]["uid"].str(), endpoint["conditions"]["serving"].AsBool());
      }
      const auto family = api::ParseIpFamily(EndpointSliceView(slice).AddressType());
      if (family && std::ranges::find(families, *family) != families.end()) {
        slices[*family].push_back(slice);
      } else {
        plan.writes.push_back(Write::DeleteThis(kEndpointSlices, slice));
      }
    }
    for (const api::IpFamily family : families) {
      PlanFamily(service, family, GroupsOf(view, *pods, family, hints), slices[family], plan);
    }
    // New slices would keep a foreground deletion from ending.
    if (service.IsBeingDeleted()) {
      std::erase_if(plan.writes, [](const Write& write) { return write.verb == Write::Verb::kCreate; });
    }
    const std::string time = ChangeTime(service, *pods, told);
    for (Write& write : plan.writes) {
      if (write.verb != Write::Verb::kDelete) write.body = WithChangeTime(write.body, time);
    }
    if (plan.writes.empty()) plan.events.clear();
    return plan;
  }

 private:
  static bool IsOurs(const EndpointSliceView& slice) { return slice.Label(kSliceManagedBy) == kSliceManager; }

  static void WakeServiceOfSlice(const Change& change, const ClusterView&, Keys& keys) {
    // A slice whose labels have changed also concerns the Service that has lost it.
    const EndpointSliceView old(change.old);
    if (IsOurs(old) && !change.now.is_null() && old.Labels() != EndpointSliceView(change.now).Labels())
      keys.insert(client::MakeKey(old.Namespace(), old.ServiceName()));
    const EndpointSliceView slice(change.object());
    if (!IsOurs(slice)) return;
    keys.insert(client::MakeKey(slice.Namespace(), slice.ServiceName()));
  }

  // Each endpoint names the zone of its node.
  static void WakeByZone(const Change& change, const ClusterView& view, Keys& keys) {
    const auto zone = [](const Value& node) { return node["metadata"]["labels"]["topology.kubernetes.io/zone"]; };
    if (!change.old.is_null() && !change.now.is_null() && zone(change.old) == zone(change.now)) return;
    const auto is_there = [&](const Value& endpoint) {
      return endpoint["nodeName"] == change.object()["metadata"]["name"];
    };
    for (const Value& slice : view.List(kEndpointSlices, "")) {
      if (std::ranges::any_of(slice["endpoints"].items(), is_there)) WakeServiceOfSlice({slice, slice}, view, keys);
    }
  }

  // The CPU of each zone decides how zones share the endpoints of such Services.
  static void WakeTopologyAware(const Change& change, const ClusterView& view, Keys& keys) {
    WakeByZone(change, view, keys);
    if (CpuOfNode(change.old) == CpuOfNode(change.now)) return;
    for (const Value& service : view.List(kServices, "")) {
      if (WantsTopologyHints(service)) keys.insert(client::KeyOf(service));
    }
  }
};

}  // namespace

std::unique_ptr<Controller> MakeEndpointSliceController(const ControllerOptions&) {
  return std::make_unique<EndpointSliceController>();
}

}  // namespace kp::controllers
