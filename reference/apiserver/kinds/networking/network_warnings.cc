// Source: kubernetes pkg/api/service/warnings.go GetWarningsForService, pkg/api/node GetWarningsForRuntimeClass;
// nodeWarnings, endpointsWarnings and warnOnDeprecatedAddressType in pkg/registry/*/strategy.go.
#include "reference/apiserver/kinds/warnings.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::Value;

namespace {

// Fields that mean nothing without an address of the cluster.
void WarnOfHeadless(const Checked& spec, Warnings& out) {
  if (!spec["loadBalancerIP"].empty()) out.texts.emplace_back("spec.loadBalancerIP is ignored for headless services");
  if (!spec["externalIPs"].empty()) out.texts.emplace_back("spec.externalIPs is ignored for headless services");
  if (spec["sessionAffinity"].text() != "None") {
    out.texts.emplace_back("spec.SessionAffinity is ignored for headless services");
  }
}

}  // namespace

std::vector<std::string> WarnOfService(const Value& object, const Value& /*old*/) {
  api::FieldCauses causes;
  Warnings out;
  const Checked spec(object["spec"], "spec", causes);
  const bool is_name = spec["type"].text() == "ExternalName";
  const bool headless = spec["type"].text() == "ClusterIP" && spec["clusterIP"].text() == "None";
  if (object["metadata"]["annotations"].Has("service.kubernetes.io/topology-aware-hints")) {
    out.texts.emplace_back(
        "annotation service.kubernetes.io/topology-aware-hints is deprecated, please use "
        "service.kubernetes.io/topology-mode instead");
  }
  for (const Checked& address : spec["clusterIPs"]) WarnOfAddress(address, out);
  if (headless) WarnOfHeadless(spec, out);
  for (const Checked& address : spec["externalIPs"]) WarnOfAddress(address, out);
  if (!spec["externalIPs"].empty() && !headless && !is_name) {
    out.texts.emplace_back("spec.externalIPs is deprecated and may no longer be implemented in some clusters");
  }
  WarnOfAddress(spec["loadBalancerIP"], out);
  for (const Checked& range : spec["loadBalancerSourceRanges"]) WarnOfRange(range, out);
  if (is_name && !spec["externalIPs"].empty()) {
    out.texts.emplace_back(R"(spec.externalIPs is ignored when spec.type is "ExternalName")");
  }
  if (!is_name && !spec["externalName"].empty()) {
    out.texts.emplace_back(R"(spec.externalName is ignored when spec.type is not "ExternalName")");
  }
  if (spec["trafficDistribution"].text() == "PreferClose") {
    out.Say(spec["trafficDistribution"], R"("PreferClose" is deprecated; use "PreferSameZone")");
  }
  return out.texts;
}

std::vector<std::string> WarnOfEndpoints(const Value& object, const Value& /*old*/) {
  api::FieldCauses causes;
  Warnings out;
  for (const Checked& subset : Checked(object["subsets"], "subsets", causes)) {
    for (const char* list : {"addresses", "notReadyAddresses"}) {
      for (const Checked& address : subset[list]) WarnOfAddress(address["ip"], out);
    }
  }
  return out.texts;
}

// Addresses in another form than RFC 5952's are refused there.
std::vector<std::string> WarnOfSlice(const Value& object, const Value& old) {
  if (!old.is_null() || object["addressType"].AsString() != "FQDN") return {};
  return {"spec.addressType: FQDN endpoints are deprecated"};
}

std::vector<std::string> WarnOfNode(const Value& object, const Value& /*old*/) {
  api::FieldCauses causes;
  Warnings out;
  const Checked spec(object["spec"], "spec", causes);
  if (spec["configSource"].is_set()) out.Say(spec["configSource"], "the feature is removed");
  if (!spec["externalID"].empty()) {
    out.Say(spec["externalID"], "this field is deprecated, and is unused by Kubernetes");
  }
  for (const Checked& range : spec["podCIDRs"]) WarnOfRange(range, out);
  return out.texts;
}

std::vector<std::string> WarnOfRuntimeClass(const Value& object, const Value& /*old*/) {
  std::vector<std::string> texts;
  for (const api::Member& label : object["scheduling"]["nodeSelector"].members()) {
    const std::string_view about = AboutNodeLabel(label.key.text());
    if (!about.empty()) texts.push_back("scheduling.nodeSelector: " + std::string(about));
  }
  return texts;
}

}  // namespace kp::apiserver
