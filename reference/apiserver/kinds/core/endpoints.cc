// Endpoints and EndpointSlices: the addresses behind a Service.
// Source: kubernetes pkg/apis/core/validation ValidateEndpoints, pkg/apis/discovery/validation ValidateEndpointSlice.
#include <optional>
#include <set>

#include "reference/api/ip_address.h"
#include "reference/apiserver/kinds/field_checks.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/apiserver/kinds/warnings.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::IpAddress;
using api::Value;

namespace {

constexpr size_t kMaxEndpoints = 1000;
constexpr size_t kMaxAddresses = 100;
constexpr size_t kMaxPorts = 20000;
constexpr size_t kMaxTopologyLabels = 16;
constexpr size_t kMaxHints = 8;

FieldCauses ValidateEndpoints(const Value& object) {
  FieldCauses causes;
  const Value& subsets = object["subsets"];
  for (size_t i = 0; i < subsets.size(); ++i) {
    const std::string path = api::IndexPath("subsets", i);
    const Value& ports = subsets[i]["ports"];
    if (subsets[i]["addresses"].empty() && subsets[i]["notReadyAddresses"].empty()) {
      causes.push_back(api::RequiredCause(path, "must specify `addresses` or `notReadyAddresses`"));
    }
    for (size_t j = 0; j < ports.size() && ports.size() > 1; ++j) {
      if (ports[j]["name"].empty()) causes.push_back(api::RequiredCause(api::IndexPath(path + ".ports", j) + ".name"));
    }
  }
  return causes;
}

// True when there are too many, which ends the check of a list.
bool CheckSize(const Value& list, const std::string& field, size_t most, FieldCauses& causes) {
  if (list.size() <= most) return false;
  causes.push_back(api::TooManyCause(field, static_cast<int64_t>(list.size()), static_cast<int64_t>(most)));
  return true;
}

void CheckDomain(const Value& address, const std::string& field, FieldCauses& causes) {
  std::string_view name = address.AsString();
  if (name.ends_with('.')) name.remove_suffix(1);
  RequireText(Value(name), field, api::CheckDns1123Subdomain, causes);
  if (!name.empty() && name.find('.') == std::string_view::npos) {
    causes.push_back(
        api::InvalidCause(field, address, "should be a domain with at least two segments separated by dots"));
  }
}

void CheckSliceAddress(const Value& address, const Value& type, const std::string& list, size_t index,
                       FieldCauses& causes) {
  const std::string field = api::IndexPath(list, index);
  if (type == Value("FQDN")) return CheckDomain(address, field, causes);
  if (type != Value("IPv4") && type != Value("IPv6")) return;  // the schema reports the type
  CheckText(address, field, api::CheckEndpointIp, causes);
  const std::optional<IpAddress> parsed = IpAddress::Parse(address.AsString());
  if (!parsed) return;
  if (parsed->is_v4() != (type == Value("IPv4"))) {
    causes.push_back(api::InvalidCause(list, address, "must be an " + type.str() + " address"));
  } else if (!parsed->is_v4() && parsed->ToString() != address.AsString()) {
    causes.push_back(
        api::InvalidCause(field, address, "must be in canonical form (" + Quote(parsed->ToString()) + ")"));
  }
}

void CheckHints(const Value& hints, const std::string& path, TextCheck check, FieldCauses& causes) {
  if (CheckSize(hints, path, kMaxHints, causes)) return;
  std::set<std::string> names;
  for (size_t i = 0; i < hints.size(); ++i) {
    const std::string field = api::IndexPath(path, i) + ".name";
    const Value& name = hints[i]["name"];
    if (!names.insert(name.str()).second) causes.push_back(api::DuplicateCause(field, name));
    CheckText(name, field, check, causes);
  }
}

void CheckEndpoint(const Value& endpoint, const Value& type, const std::string& path, FieldCauses& causes) {
  const Value& addresses = endpoint["addresses"];
  CheckSize(addresses, path + ".addresses", kMaxAddresses, causes);
  for (size_t i = 0; i < addresses.size(); ++i) {
    CheckSliceAddress(addresses[i], type, path + ".addresses", i, causes);
  }
  CheckSize(endpoint["deprecatedTopology"], path + ".deprecatedTopology", kMaxTopologyLabels, causes);
  CheckLabels(endpoint["deprecatedTopology"], path + ".deprecatedTopology", causes);
  CheckHints(endpoint["hints"]["forZones"], path + ".hints.forZones", api::CheckLabelValue, causes);
  CheckHints(endpoint["hints"]["forNodes"], path + ".hints.forNodes", api::CheckDns1123Subdomain, causes);
}

void CheckSlicePorts(const Value& ports, FieldCauses& causes) {
  if (CheckSize(ports, "ports", kMaxPorts, causes)) return;
  std::set<std::string> names;
  for (size_t i = 0; i < ports.size(); ++i) {
    const std::string field = api::IndexPath("ports", i) + ".name";
    const Value& name = ports[i]["name"];
    if (!name.empty()) CheckText(name, field, api::CheckDns1123Label, causes);
    if (!names.insert(name.str()).second) causes.push_back(api::DuplicateCause(field, name));
  }
}

FieldCauses ValidateSlice(const Value& object) {
  FieldCauses causes;
  CheckSlicePorts(object["ports"], causes);
  const Value& endpoints = object["endpoints"];
  if (CheckSize(endpoints, "endpoints", kMaxEndpoints, causes)) return causes;
  for (size_t i = 0; i < endpoints.size(); ++i) {
    CheckEndpoint(endpoints[i], object["addressType"], api::IndexPath("endpoints", i), causes);
  }
  return causes;
}

// The v1 API ignores writes to deprecatedTopology. Source: kubernetes pkg/registry/discovery/endpointslice/strategy.go.
Value PrepareSlice(const HookContext& /*context*/, const Value& object) {
  Value out = object;
  const Value& endpoints = object["endpoints"];
  for (size_t i = 0; i < endpoints.size(); ++i) {
    if (!endpoints[i].Has("deprecatedTopology")) continue;
    out = out.With("endpoints", out["endpoints"].WithItem(i, endpoints[i].Without("deprecatedTopology")));
  }
  return out;
}

Value PrepareSliceUpdate(const HookContext& context, const Value& object, const Value& old) {
  return object["endpoints"] == old["endpoints"] ? object : PrepareSlice(context, object);
}

}  // namespace

KindHooks EndpointsHooks() {
  return {.validate = ValidateEndpoints,
          .warn = WarnOfEndpoints,
          .create_on_update = true,
          .deprecation = "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice"};
}

KindHooks EndpointSliceHooks() {
  return {.prepare_create = PrepareSlice,
          .prepare_update = PrepareSliceUpdate,
          .validate = ValidateSlice,
          .warn = WarnOfSlice,
          .generation_covers = "labels"};
}

}  // namespace kp::apiserver
