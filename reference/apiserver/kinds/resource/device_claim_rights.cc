#include "reference/apiserver/kinds/resource/device_claim_rights.h"

#include <algorithm>
#include <set>
#include <string>

#include "reference/apiserver/auth/authz.h"
#include "reference/base/strings.h"

namespace kp::apiserver {
namespace {

using api::Value;

constexpr int kFirstWithClaimRights = 36;

// The states of devices go with their allocation, which needs no right of a driver.
std::set<std::string> DriversWithChanges(const Value& status, const Value& old) {
  std::set<std::string> drivers;
  const auto add_missing = [&drivers](const Value& from, const Value& in) {
    for (const Value& device : from.items()) {
      if (std::ranges::count(in.items(), device) == 0) drivers.insert(device["driver"].str());
    }
  };
  add_missing(status["devices"], old["devices"]);
  if (status.Has("allocation")) add_missing(old["devices"], status["devices"]);
  return drivers;
}

// Whether the user is the ServiceAccount of a pod on the only node that has the devices.
bool IsOnAllocatedNode(const User& user, const Value& allocation) {
  const auto nodes = user.extra.find("authentication.kubernetes.io/node-name");
  if (!user.name.starts_with(kServiceAccountPrefix) || nodes == user.extra.end() || nodes->second.size() != 1)
    return false;
  const Value only = api::Obj({{"key", "metadata.name"}, {"operator", "In"}, {"values", api::Arr({nodes->second[0]})}});
  return allocation["nodeSelector"]["nodeSelectorTerms"] == api::Arr({api::Obj({{"matchFields", api::Arr({only})}})});
}

}  // namespace

api::FieldCauses CheckClaimStatusRights(const HookContext& context, const Value& status, const Value& old) {
  if (context.release < kFirstWithClaimRights || context.authorizer == nullptr) return {};
  const Attributes request = AttributesOf(*context.user, *context.request);
  api::FieldCauses causes;
  const auto require = [&](const Attributes& right, const char* field, const std::string& part,
                           const std::string& verbs) {
    const Verdict verdict = context.authorizer->Authorize(right);
    if (verdict.allowed) return;
    const std::string needed = "resource=" + Quote("resourceclaims/" + right.subresource) + ", verb=" + Quote(verbs);
    causes.push_back(api::ForbiddenCause(field, "changing " + part + " requires " + needed +
                                                    " permission: " + RefusalOf(right, verdict.reason).message()));
  };
  if (status["allocation"] != old["allocation"] || status["reservedFor"] != old["reservedFor"]) {
    Attributes binding = request;
    binding.subresource = "binding";
    binding.ns = binding.name = "";
    require(binding, "status", "status.allocation or status.reservedFor", request.verb);
  }
  for (const std::string& name : DriversWithChanges(status, old)) {
    Attributes driver = request;
    driver.subresource = "driver";
    driver.name = name;
    driver.verb = "associated-node:" + request.verb;
    const bool is_associated = IsOnAllocatedNode(*context.user, status["allocation"]);
    if (is_associated && context.authorizer->Authorize(driver).allowed) continue;
    const std::string tried = is_associated ? driver.verb + " " : "";
    driver.verb = "arbitrary-node:" + request.verb;
    require(driver, "status.devices", "status.devices", "[" + tried + driver.verb + "]");
  }
  return causes;
}

}  // namespace kp::apiserver
