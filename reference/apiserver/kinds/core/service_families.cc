// Address families of Services: ipFamilies, ipFamilyPolicy and the clusterIPs that go with them.
// Source: kubernetes pkg/registry/core/service/storage/alloc.go (initIPFamilyFields),
// pkg/apis/core/validation/validation.go (ValidateServiceClusterIPsRelatedFields).
#include <algorithm>
#include <optional>
#include <set>

#include "reference/api/ip_address.h"
#include "reference/apiserver/kinds/core/service_fields.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::IpAddress;
using api::Value;

namespace {

// Whoever makes its endpoints decides about the families, so the cluster's own do not matter.
bool IsOnlyAName(const Value& service) {
  return service["spec"]["clusterIP"] == Value("None") && service["spec"]["selector"].empty();
}

Value FamilyOf(const Value& address) {
  const std::optional<IpAddress> parsed = IpAddress::Parse(address.AsString());
  return parsed && !parsed->is_v4() ? "IPv6" : "IPv4";
}

Value OtherThan(const Value& family) { return family == Value("IPv4") ? "IPv6" : "IPv4"; }

// A name that is no family's is refused by the schema.
bool Lacks(const std::vector<api::IpFamily>& cluster, const Value& name) {
  const std::optional<api::IpFamily> family = api::ParseIpFamily(name.AsString());
  return family && std::ranges::find(cluster, *family) == cluster.end();
}

// Such a Service neither gains nor loses an address because the cluster has gained or lost a family.
bool StillPrefersBoth(const Value& service, const Value& old) {
  const auto is_same = [&](const char* field) { return service["spec"][field] == old["spec"][field]; };
  return service["spec"]["ipFamilyPolicy"] == Value("PreferDualStack") && is_same("ipFamilyPolicy") &&
         is_same("type") && is_same("clusterIPs") && is_same("ipFamilies");
}

void CheckAddressList(const Value& spec, FieldCauses& causes) {
  const std::string path = "spec.clusterIPs";
  const Value& addresses = spec["clusterIPs"];
  const Value& first = spec["clusterIP"];
  if (first.empty() && !addresses.empty()) {
    causes.push_back(api::InvalidCause(path, addresses, "must be empty when `clusterIP` is not specified"));
  } else if (!first.empty() && addresses[0] != first) {
    causes.push_back(api::InvalidCause(path, addresses, "first value must match `clusterIP`"));
  }
  if (addresses.size() > 2) causes.push_back(api::InvalidCause(path, addresses, "may only hold up to 2 values"));
  std::set<std::string> families;
  for (size_t i = 0; i < addresses.size(); ++i) {
    if (addresses[i] == Value("None") && addresses.size() > 1) {
      causes.push_back(api::InvalidCause(path, addresses, "'None' must be the first and only value"));
      return;
    }
    const Value family = FamilyOf(addresses[i]);
    const Value& expected = spec["ipFamilies"][i];
    if (!families.insert(family.str()).second) {
      causes.push_back(api::InvalidCause(path, addresses, "may specify no more than one IP for each IP family"));
    }
    if (addresses[i] != Value("None") && api::ParseIpFamily(expected.AsString()) && family != expected) {
      causes.push_back(api::InvalidCause(api::IndexPath(path, i), addresses[i],
                                         "expected an " + expected.str() + " value as indicated by `ipFamilies`"));
    }
  }
}

}  // namespace

Value WithFamilies(const Value& service) {
  const Value& spec = service["spec"];
  if (spec["type"] == Value("ExternalName")) return service;
  const bool only_a_name = IsOnlyAName(service);
  Value out = service;
  if (spec["ipFamilyPolicy"].is_null()) {
    out = out.With({"spec", "ipFamilyPolicy"}, only_a_name ? "RequireDualStack" : "SingleStack");
  }
  Value families = spec["ipFamilies"];
  if (families.empty()) families = api::Arr({FamilyOf(spec["clusterIPs"][0])});
  if (only_a_name && families.size() == 1 && out["spec"]["ipFamilyPolicy"] != Value("SingleStack")) {
    families = families.Append(OtherThan(families[0]));
  }
  return out.With({"spec", "ipFamilies"}, families);
}

FieldCauses CheckFamilies(const Value& service) {
  FieldCauses causes;
  const Value& spec = service["spec"];
  CheckAddressList(spec, causes);
  const Value& policy = spec["ipFamilyPolicy"];
  const Value& families = spec["ipFamilies"];
  const std::string path = "spec.ipFamilies";
  for (size_t i = 1; i < families.size(); ++i) {
    const bool repeats = families[i] == families[0] || families[i] == families[i - 1];
    if (repeats) causes.push_back(api::DuplicateCause(api::IndexPath(path, i), families[i]));
  }
  if (!causes.empty()) return causes;  // the policy is only compared with valid lists
  if (policy == Value("SingleStack") && (families.size() > 1 || spec["clusterIPs"].size() > 1)) {
    causes.push_back(api::InvalidCause(
        "spec.ipFamilyPolicy", policy,
        "must be 'RequireDualStack' or 'PreferDualStack' when multiple IP families or cluster IPs are specified"));
  }
  return causes;
}

Value WithClusterFamilies(const Value& service, const Value& old, const std::vector<api::IpFamily>& cluster) {
  const Value& spec = service["spec"];
  if (spec["type"] == Value("ExternalName") || StillPrefersBoth(service, old)) return service;
  Value families = spec["ipFamilies"].empty() ? Value::EmptyArray() : spec["ipFamilies"];
  // CheckServiceUpdate refuses to drop a family in this way.
  if (!families.empty() && families.size() < old["spec"]["ipFamilies"].size()) return service;
  const Value addresses = spec["clusterIPs"].empty() ? api::Arr({spec["clusterIP"]}) : spec["clusterIPs"];
  for (size_t i = families.size(); i < std::min<size_t>(addresses.size(), 2); ++i) {
    const Value family = FamilyOf(addresses[i]);
    if (!IpAddress::Parse(addresses[i].AsString()) || (i > 0 && family == families[0])) break;
    families = families.Append(family);
  }
  if (families.empty()) families = api::Arr({api::NameOf(cluster[0])});
  const bool wants_both = spec["ipFamilyPolicy"].AsString("SingleStack") != "SingleStack";
  if (wants_both && families.size() == 1 && cluster.size() == 2) families = families.Append(OtherThan(families[0]));
  return service.With({"spec", "ipFamilies"}, families);
}

FieldCauses CheckClusterFamilies(const Value& service, const Value& old, const std::vector<api::IpFamily>& cluster) {
  const Value& spec = service["spec"];
  if (spec["type"] == Value("ExternalName") || IsOnlyAName(service) || StillPrefersBoth(service, old)) return {};
  if (!CheckFamilies(service).empty()) return {};  // these are reported instead
  FieldCauses causes;
  if (const Value& policy = spec["ipFamilyPolicy"]; policy == Value("RequireDualStack") && cluster.size() < 2) {
    causes.push_back(
        api::InvalidCause("spec.ipFamilyPolicy", policy, "this cluster is not configured for dual-stack services"));
  }
  const Value& families = spec["ipFamilies"];
  for (size_t i = 0; i < families.size(); ++i) {
    if (!Lacks(cluster, families[i])) continue;
    causes.push_back(
        api::InvalidCause(api::IndexPath("spec.ipFamilies", i), families[i], "not configured on this cluster"));
  }
  return causes;
}

}  // namespace kp::apiserver
