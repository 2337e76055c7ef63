#include "reference/controllers/endpoints/service_pods.h"

#include <algorithm>

#include "reference/api/views/addresses.h"
#include "reference/api/views/conditions.h"
#include "reference/client/resources.h"

namespace kp::controllers {

using api::ContainerPortView;
using api::ContainerView;
using api::Obj;
using api::PodView;
using api::ServicePortView;
using api::ServiceView;
using api::Value;

namespace {

bool HasPodsOfItsOwn(const ServiceView& service) { return !service.Selector().empty() && !service.IsExternalName(); }

bool Selects(const ServiceView& service, const PodView& pod) {
  return HasPodsOfItsOwn(service) && std::ranges::all_of(service.Selector().members(), [&](const api::Member& want) {
           return pod.Labels()[want.key.text()] == want.value;
         });
}

// Containers that serve: ordinary ones and sidecars.
std::vector<ContainerView> ServingContainers(const PodView& pod) {
  std::vector<ContainerView> containers(pod.Containers().begin(), pod.Containers().end());
  for (const ContainerView container : pod.InitContainers()) {
    if (container.IsSidecar()) containers.push_back(container);
  }
  return containers;
}

// The number of a target port in this pod; null when the pod has no port of that name.
// Source: kubernetes staging/src/k8s.io/endpointslice/utils.go, FindPort.
Value ResolvePort(const ServicePortView& port, const PodView& pod) {
  const Value& target = port.TargetPort();
  if (target.is_null() || target == Value(0)) return port.Port();
  if (target.is_int()) return target;
  for (const ContainerView& container : ServingContainers(pod)) {
    for (const ContainerPortView exposed : container.Ports()) {
      const bool same_protocol = exposed.Protocol() == port.Protocol();
      if (exposed.Name() == target.AsString() && same_protocol) return exposed.ContainerPort();
    }
  }
  return Value();
}

Value PortsOf(const ServiceView& service, const PodView& pod) {
  std::vector<Value> ports;
  for (const ServicePortView port : service.Ports()) {
    const Value number = ResolvePort(port, pod);
    if (number.is_null()) continue;
    const Value resolved = Obj({{"name", port.Name()}, {"port", number}, {"protocol", port.Protocol()}});
    const Value& protocol = port.AppProtocol();
    ports.push_back(protocol.is_null() ? resolved : resolved.With("appProtocol", protocol));
  }
  return Value::Array(std::move(ports));
}

}  // namespace

std::optional<std::vector<ServicePod>> PodsOf(const ClusterView& view, const ServiceView& service) {
  if (!HasPodsOfItsOwn(service)) return std::nullopt;
  const bool publish = service.PublishNotReadyAddresses();
  std::vector<ServicePod> pods;
  for (const PodView& pod : view.List<PodView>(client::kPods, service.Namespace())) {
    if (pod.HasEnded() || pod.PodIp().empty()) continue;
    if (!Selects(service, pod)) continue;
    ServicePod entry{pod, PortsOf(service, pod), false, pod.IsReady(), pod.IsBeingDeleted(), ""};
    entry.ready = publish || (entry.serving && !entry.terminating);
    if (pod.Subdomain() == service.Name()) entry.hostname = pod.Hostname();
    pods.push_back(std::move(entry));
  }
  return pods;
}

std::vector<api::IpFamily> FamiliesOf(const ServiceView& service) {
  std::vector<api::IpFamily> families;
  for (const Value& name : service.Spec()["ipFamilies"].items()) {
    if (const auto family = api::ParseIpFamily(name.AsString())) families.push_back(*family);
  }
  if (families.empty()) families.push_back(api::Ip::Parse(service.ClusterIp()).value_or(api::Ip()).family());
  return families;
}

std::string AddressOf(const PodView& pod, api::IpFamily family) {
  const std::optional<api::Ip> address = api::OfFamily(api::PodIpsOf(pod.object()), family);
  return address ? address->ToString() : "";
}

void WakeServicesOfPod(const Change& change, const ClusterView& view, Keys& keys) {
  for (const Value* state : {&change.old, &change.now}) {
    if (state->is_null()) continue;
    const PodView pod(*state);
    for (const ServiceView& service : view.List<ServiceView>(client::kServices, pod.Namespace())) {
      if (Selects(service, pod)) keys.insert(client::KeyOf(service.object()));
    }
  }
}

std::string ChangeTime(const ServiceView& service, const std::vector<ServicePod>& pods,
                       const std::optional<ToldPods>& told) {
  if (!told) return service.Metadata()["creationTimestamp"].str();
  std::string earliest;
  for (const ServicePod& entry : pods) {
    const auto before = told->find(std::string(entry.pod.Uid()));
    if (before != told->end() && before->second == entry.serving) continue;
    const std::string changed = api::ConditionOf(entry.pod.object(), "Ready")["lastTransitionTime"].str();
    if (!changed.empty() && (earliest.empty() || changed < earliest)) earliest = changed;
  }
  return earliest;
}

Value WithChangeTime(const Value& endpoints, const std::string& time) {
  constexpr std::string_view kTime = "endpoints.kubernetes.io/last-change-trigger-time";
  if (!time.empty()) return endpoints.With({"metadata", "annotations", kTime}, time);
  const Value& annotations = endpoints["metadata"]["annotations"];
  return annotations.Has(kTime) ? endpoints.With({"metadata", "annotations"}, annotations.Without(kTime)) : endpoints;
}

Value TargetRefTo(const PodView& pod) {
  return Obj({{"kind", "Pod"}, {"namespace", pod.Namespace()}, {"name", pod.Name()}, {"uid", pod.Uid()}});
}

}  // namespace kp::controllers
