// What a Service may say. Source: kubernetes pkg/apis/core/validation/validation.go: validateService.
#include <set>

#include "reference/api/ip_address.h"
#include "reference/apiserver/kinds/core/service_fields.h"
#include "reference/apiserver/kinds/field_checks.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

constexpr std::string_view kSourceRanges = "service.beta.kubernetes.io/load-balancer-source-ranges";
constexpr std::string_view kTopologyMode = "service.kubernetes.io/topology-mode";
constexpr std::string_view kTopologyHints = "service.kubernetes.io/topology-aware-hints";

void CheckTarget(const Value& target, const std::string& field, FieldCauses& causes) {
  if (target.is_string()) return CheckText(target, field, api::CheckPortName, causes);
  if (target.AsInt() < 1 || target.AsInt() > 65535) {
    causes.push_back(api::InvalidCause(field, target, "must be between 1 and 65535, inclusive"));
  }
}

void CheckPorts(const Value& service, FieldCauses& causes) {
  const Value& spec = service["spec"];
  const Value& ports = spec["ports"];
  if (ports.empty() && !IsHeadless(service) && spec["type"] != Value("ExternalName")) {
    causes.push_back(api::RequiredCause("spec.ports"));
  }
  std::set<std::string> names;
  std::set<std::string> node_ports;
  for (size_t i = 0; i < ports.size(); ++i) {
    const std::string path = api::IndexPath("spec.ports", i);
    const Value& port = ports[i];
    if (port["name"].empty() && ports.size() > 1) causes.push_back(api::RequiredCause(path + ".name"));
    if (!port["name"].empty() && !names.insert(port["name"].str()).second) {
      causes.push_back(api::DuplicateCause(path + ".name", port["name"]));
    }
    CheckTarget(port["targetPort"], path + ".targetPort", causes);
    const Value& node_port = port["nodePort"];
    if (node_port.AsInt() == 0) continue;
    if (spec["type"] == Value("ClusterIP")) {
      causes.push_back(api::ForbiddenCause(path + ".nodePort", "may not be used when `type` is 'ClusterIP'"));
    }
    if (!node_ports.insert(port["protocol"].str() + std::to_string(node_port.AsInt())).second) {
      causes.push_back(api::DuplicateCause(path + ".nodePort", node_port));
    }
  }
}

void CheckExternalName(const Value& spec, FieldCauses& causes) {
  for (std::string_view field : {"clusterIPs", "ipFamilies", "ipFamilyPolicy"}) {
    if (spec[field].empty()) continue;
    causes.push_back(api::ForbiddenCause(api::ChildPath("spec", field), "may not be set for ExternalName services"));
  }
  std::string_view name = spec["externalName"].AsString();
  if (name.ends_with('.')) name.remove_suffix(1);
  RequireText(Value(name), "spec.externalName", api::CheckDns1123Subdomain, causes);
}

void CheckSourceRanges(const Value& service, FieldCauses& causes) {
  const bool balanced = service["spec"]["type"] == Value("LoadBalancer");
  constexpr std::string_view kOnly = "may only be used when `type` is 'LoadBalancer'";
  const Value& ranges = service["spec"]["loadBalancerSourceRanges"];
  // With a capital letter, as upstream's.
  const std::string path = "spec.LoadBalancerSourceRanges";
  if (!ranges.empty()) {
    if (!balanced) causes.push_back(api::ForbiddenCause(path, kOnly));
    for (size_t i = 0; i < ranges.size(); ++i) {
      CheckText(Value(Trim(ranges[i].AsString())), api::IndexPath(path, i), api::CheckCidr, causes);
    }
    return;
  }
  const Value& annotation = service["metadata"]["annotations"][kSourceRanges];
  if (annotation.is_null()) return;
  const std::string key = api::KeyPath("metadata.annotations", kSourceRanges);
  if (!balanced) causes.push_back(api::ForbiddenCause(key, kOnly));
  if (Trim(annotation.AsString()).empty()) return;
  for (std::string_view range : Split(annotation.AsString(), ',')) {
    CheckText(Value(Trim(range)), key, api::CheckCidr, causes);
  }
}

// Fields for traffic from outside, which not each Service gets.
void CheckTraffic(const Value& service, FieldCauses& causes) {
  const Value& spec = service["spec"];
  if (!IsExternallyAccessible(service) && !spec["externalTrafficPolicy"].empty()) {
    causes.push_back(api::InvalidCause("spec.externalTrafficPolicy", spec["externalTrafficPolicy"],
                                       "may only be set for externally-accessible services"));
  }
  if (!NeedsHealthCheck(service) && spec["healthCheckNodePort"].AsInt() != 0) {
    causes.push_back(
        api::InvalidCause("spec.healthCheckNodePort", spec["healthCheckNodePort"],
                          "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'"));
  }
  if (spec["type"] == Value("LoadBalancer")) return;
  for (std::string_view field : {"allocateLoadBalancerNodePorts", "loadBalancerClass"}) {
    if (spec[field].is_null()) continue;
    causes.push_back(
        api::ForbiddenCause(api::ChildPath("spec", field), "may only be used when `type` is 'LoadBalancer'"));
  }
}

void CheckIngress(const Value& ingress, const std::string& path, FieldCauses& causes) {
  const Value& mode = ingress["ipMode"];
  if (!ingress["ip"].empty()) {
    CheckText(ingress["ip"], path + ".ip", api::CheckIp, causes);
  } else if (!mode.is_null()) {
    causes.push_back(api::ForbiddenCause(path + ".ipMode", "may not be specified when `ip` is not set"));
  }
  if (!ingress["ip"].empty() && mode != Value("VIP") && mode != Value("Proxy")) {
    causes.push_back(api::NotSupportedCause(path + ".ipMode", mode, {"Proxy", "VIP"}));
  }
  if (ingress["hostname"].empty()) return;
  CheckText(ingress["hostname"], path + ".hostname", api::CheckDns1123Subdomain, causes);
  if (api::IpAddress::Parse(ingress["hostname"].AsString())) {
    causes.push_back(
        api::InvalidCause(path + ".hostname", ingress["hostname"], "must be a DNS name, not an IP address"));
  }
}

}  // namespace

FieldCauses CheckService(const Value& service) {
  const Value& spec = service["spec"];
  const Value& type = spec["type"];
  FieldCauses causes = type == Value("ExternalName") ? FieldCauses() : CheckFamilies(service);
  CheckPorts(service, causes);
  if (type == Value("ExternalName")) CheckExternalName(spec, causes);
  if (IsHeadless(service) && MayHaveNodePorts(service)) {
    causes.push_back(
        api::InvalidCause("spec.clusterIPs[0]", "None", "may not be set to 'None' for " + type.str() + " services"));
  }
  CheckLabels(spec["selector"], "spec.selector", causes);
  CheckSourceRanges(service, causes);
  CheckTraffic(service, causes);
  const Value& annotations = service["metadata"]["annotations"];
  if (annotations.Has(kTopologyMode) && annotations.Has(kTopologyHints) &&
      annotations[kTopologyMode] != annotations[kTopologyHints]) {
    causes.push_back(
        api::InvalidCause(api::KeyPath("metadata.annotations", kTopologyMode), annotations[kTopologyMode],
                          "must match " + api::KeyPath("annotations", kTopologyHints) + " when both are specified"));
  }
  return causes;
}

FieldCauses CheckServiceStatus(const Value& service, const Value&) {
  FieldCauses causes;
  const std::string path = "status.loadBalancer.ingress";
  const Value& ingress = service["status"]["loadBalancer"]["ingress"];
  if (service["spec"]["type"] != Value("LoadBalancer")) {
    if (!ingress.empty()) {
      causes.push_back(api::ForbiddenCause(path, "may only be used when `spec.type` is 'LoadBalancer'"));
    }
    return causes;
  }
  for (size_t i = 0; i < ingress.size(); ++i) CheckIngress(ingress[i], api::IndexPath(path, i), causes);
  return causes;
}

}  // namespace kp::apiserver
