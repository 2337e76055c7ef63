// Source: kubernetes pkg/apis/core/validation ValidatePodStatusUpdate.
#include <algorithm>
#include <set>
#include <string_view>

#include "reference/api/formats.h"
#include "reference/apiserver/kinds/core/pod/pod_annotations.h"
#include "reference/apiserver/kinds/core/pod/pod_update.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

void CheckConditions(const Checked& conditions) {
  for (const Checked& condition : conditions) {
    const Value& type = condition["type"].value();
    condition["Type"].Holding(type).Invalid(api::CheckQualifiedName(type.AsString()));
  }
}

void CheckNominatedNode(const Checked& name, const Value& old) {
  if (name.empty() || name.value() == old["status"]["nominatedNodeName"]) return;
  name.Invalid(api::CheckDns1123Subdomain(name.text()));
  if (!old["spec"]["nodeName"].empty()) name.Forbidden("may not be set on pods that are already bound to a node");
}

bool RulesSay(const Value& container, std::string_view action, int64_t exit_code) {
  return std::ranges::any_of(container["restartPolicyRules"].items(), [&](const Value& rule) {
    const Value& codes = rule["exitCodes"];
    const auto values = codes["values"].items();
    const bool listed = std::ranges::find(values, Value(exit_code)) != values.end();
    return rule["action"].AsString() == action && listed == (codes["operator"].AsString() == "In");
  });
}

bool Restarts(const Value& container, const Value& spec, int64_t exit_code) {
  if (RulesSay(container, "Restart", exit_code)) return true;
  const Value& own = container["restartPolicy"];
  const std::string_view policy = (own.empty() ? spec["restartPolicy"] : own).AsString();
  return policy == "Always" || (policy == "OnFailure" && exit_code != 0);
}

bool CanRestartAll(const Value& containers) {
  return std::ranges::any_of(containers.items(), [](const Value& container) {
    return std::ranges::any_of(container["restartPolicyRules"].items(),
                               [](const Value& rule) { return rule["action"].AsString() == "RestartAllContainers"; });
  });
}

const Value& Named(const Value& list, const Value& name) {
  static const Value kNone;
  const auto items = list.items();
  const auto found = std::ranges::find_if(items, [&](const Value& item) { return item["name"] == name; });
  return found == items.end() ? kNone : *found;
}

// A container that has ended, and that nothing starts again, stays ended.
void CheckEnds(const Checked& statuses, const Value& old, const Value& spec, std::string_view list) {
  for (size_t i = 0; i < old.size(); ++i) {
    const Value& ended = old[i]["state"]["terminated"];
    if (ended.is_null()) continue;
    const Value& now = Named(statuses.value(), old[i]["name"]);
    if (now.is_null() || now["state"].Has("terminated")) continue;
    const bool ephemeral = list == "ephemeralContainers";
    if (!ephemeral && Restarts(Named(spec[list], old[i]["name"]), spec, ended["exitCode"].AsInt())) continue;
    statuses.Item(i)["state"].Forbidden("may not be transitioned to non-terminated state");
  }
}

void CheckClaims(const Checked& statuses, const Value& claims) {
  std::set<std::string_view> names;
  for (const Checked& status : statuses) {
    const Checked name = status["name"];
    if (Named(claims, name.value()).is_null()) {
      name.Invalid("must match the name of an entry in `spec.resourceClaims`");
    }
    if (!names.insert(name.text()).second) name.Duplicate();
    const Checked claim = status["resourceClaimName"];
    if (claim.is_set()) claim.Invalid(api::CheckDns1123Subdomain(claim.text()));
  }
}

// The names under which the status of `container` may report the health of devices.
std::set<std::string> DeviceSourcesOf(const Value& container, const Value& extended_claim) {
  std::set<std::string> names;
  for (const api::Member& request : container["resources"]["requests"].members()) names.emplace(request.key.text());
  for (const Value& claim : container["resources"]["claims"].items()) {
    names.insert("claim:" + claim["name"].str() + (claim["request"].empty() ? "" : "/" + claim["request"].str()));
  }
  for (const Value& mapping : extended_claim["requestMappings"].items()) {
    if (mapping["containerName"] != container["name"]) continue;
    names.insert("claim:" + extended_claim["resourceClaimName"].str() + "/" + mapping["requestName"].str());
  }
  return names;
}

void CheckHealthOfDevices(const Checked& devices) {
  constexpr size_t kMaxMessageBytes = 1024;
  std::set<std::string_view> ids;
  for (const Checked& device : devices) {
    const std::string_view health = device["health"].text();
    if (health != "Healthy" && health != "Unhealthy" && health != "Unknown") {
      device["health"].NotSupported({"Healthy", "Unhealthy", "Unknown"});
    }
    if (device["message"].text().size() > kMaxMessageBytes) device["message"].TooLong(kMaxMessageBytes);
    if (!ids.insert(device["resourceID"].text()).second) device["resourceID"].Duplicate();
  }
}

void CheckDeviceReports(const Checked& statuses, const Value& containers, const Value& extended_claim) {
  for (const Checked& status : statuses) {
    for (const Checked& report : status["allocatedResourcesStatus"]) {
      const Value& container = Named(containers, status["name"].value());
      if (!container.is_null() && !DeviceSourcesOf(container, extended_claim).contains(report["name"].value().str())) {
        report["name"].Invalid("must match one of the container's resource requests or claims");
      }
      CheckHealthOfDevices(report["resources"]);
    }
  }
}

// One of each family; the first is also said alone.
void CheckAddresses(const Checked& addresses) {
  constexpr size_t kFamilies = 2;
  bool mixed = false;
  for (const Checked& address : addresses) {
    const Value& ip = address["ip"].value();
    address.Holding(ip).Invalid(api::CheckFormat("ip", ip.AsString()));
    const auto is_v6 = [](const Value& text) { return text.AsString().find(':') != std::string_view::npos; };
    mixed = mixed || is_v6(ip) != is_v6(addresses.value()[0]["ip"]);
  }
  if (addresses.size() > kFamilies || (addresses.size() == kFamilies && !mixed)) {
    addresses.Invalid("may specify no more than one IP for each IP family");
  }
}

}  // namespace

FieldCauses CheckPodStatusUpdate(const Value& object, const Value& old) {
  FieldCauses causes;
  const Checked metadata(object["metadata"], "metadata", causes);
  CheckPodAnnotationsUpdate(metadata["annotations"], old["metadata"]["annotations"]);
  const Checked now(object["status"], "status", causes);
  const Value& before = old["status"];
  const Value& spec = old["spec"];
  CheckConditions(now["conditions"]);
  CheckNominatedNode(now["nominatedNodeName"], old);
  if (!before["qosClass"].empty() && now["qosClass"].value() != before["qosClass"]) {
    now["qosClass"].Invalid("field is immutable");
  }
  if (!CanRestartAll(spec["containers"]) && !CanRestartAll(spec["initContainers"])) {
    CheckEnds(now["containerStatuses"], before["containerStatuses"], spec, "containers");
    CheckEnds(now["initContainerStatuses"], before["initContainerStatuses"], spec, "initContainers");
  }
  CheckEnds(now["ephemeralContainerStatuses"], before["ephemeralContainerStatuses"], spec, "ephemeralContainers");
  CheckClaims(now["resourceClaimStatuses"], spec["resourceClaims"]);
  const Value& extended_claim = object["status"]["extendedResourceClaimStatus"];
  CheckDeviceReports(now["containerStatuses"], spec["containers"], extended_claim);
  CheckDeviceReports(now["initContainerStatuses"], spec["initContainers"], extended_claim);
  for (const Checked& status : now["ephemeralContainerStatuses"]) {
    const Checked reports = status["allocatedResourcesStatus"];
    if (!reports.empty()) reports.Forbidden("ephemeral containers have no devices");
  }
  CheckAddresses(now["podIPs"]);
  if (now["podIP"].empty() && !now["podIPs"].empty()) {
    now["podIPs"].Invalid("podIP and podIPs must either both be set or both be unset");
  }
  CheckAddresses(now["hostIPs"]);
  if (const Checked hosts = now["hostIPs"]; !hosts.empty() && hosts.Item(0)["ip"].text() != now["hostIP"].text()) {
    hosts.Item(0)["ip"].Invalid("must be equal to `hostIP`");
  }
  return causes;
}

}  // namespace kp::apiserver
