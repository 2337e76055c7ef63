// Storage drivers, and what they say of nodes.
// Source: kubernetes pkg/apis/storage/validation, ValidateCSIDriver, ValidateCSINode, ValidateCSIStorageCapacity.
#include <set>

#include "reference/apiserver/kinds/hooks.h"
#include "reference/apiserver/kinds/storage/storage_rules.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

constexpr size_t kMaxNameBytes = 63;
constexpr size_t kMaxNodeIdBytes = 256;
constexpr int64_t kMinUpdateSeconds = 10;
constexpr int64_t kMinTokenSeconds = 600;
constexpr int64_t kMaxTokenSeconds = int64_t{1} << 32;

void CheckTokens(const Checked& requests) {
  std::set<std::string_view> audiences;
  for (const Checked& request : requests) {
    const Checked seconds = request["expirationSeconds"];
    if (!audiences.insert(request["audience"].text()).second) {
      request["audience"].Duplicate();
    } else if (seconds.is_set() && seconds.number() < kMinTokenSeconds) {
      seconds.Invalid("may not specify a duration less than 10 minutes");
    } else if (seconds.number() > kMaxTokenSeconds) {
      seconds.Invalid("may not specify a duration larger than 2^32 seconds");
    }
  }
}

FieldCauses ValidateDriver(const Value& object) {
  FieldCauses causes;
  const Checked spec(object["spec"], "spec", causes);
  const Checked policy = spec["fsGroupPolicy"];
  const bool known = policy.text() == "File" || policy.text() == "None" || policy.text() == "ReadWriteOnceWithFSType";
  if (policy.is_set() && !known) policy.NotSupported({"File", "None", "ReadWriteOnceWithFSType"});
  CheckTokens(spec["tokenRequests"]);
  for (const Checked& mode : spec["volumeLifecycleModes"]) {
    if (mode.text() == "Persistent" || mode.text() == "Ephemeral") continue;
    spec["volumeLifecycleModes"].Holding(mode.value()).NotSupported({"Persistent", "Ephemeral"});
  }
  const Checked period = spec["nodeAllocatableUpdatePeriodSeconds"];
  if (period.is_set() && period.number() < kMinUpdateSeconds) {
    period.Invalid("must be greater than or equal to 10 seconds");
  }
  const Checked in_secrets = spec["serviceAccountTokenInSecrets"];
  if (in_secrets.is_set() && spec["tokenRequests"].empty()) {
    in_secrets.Invalid("serviceAccountTokenInSecrets is set but no tokenRequests are specified");
  }
  return causes;
}

// Nodes act upon these when a volume comes, and must act the same when it goes.
FieldCauses ValidateDriverUpdate(const Value& object, const Value& old) {
  FieldCauses causes;
  const Checked spec(object["spec"], "spec", causes);
  if (spec["attachRequired"].value() != old["spec"]["attachRequired"]) {
    // Upstream spells the field so.
    spec["attachedRequired"].Holding(spec["attachRequired"].value()).Invalid("field is immutable");
  }
  if (spec["volumeLifecycleModes"].value() != old["spec"]["volumeLifecycleModes"]) {
    spec["volumeLifecycleModes"].Invalid("field is immutable");
  }
  return causes;
}

std::vector<std::string> WarnOfDriver(const Value& object, const Value& old) {
  const Value& spec = object["spec"];
  const bool has_new_requests = !spec["tokenRequests"].empty() && spec["tokenRequests"] != old["spec"]["tokenRequests"];
  if (!has_new_requests || spec.Has("serviceAccountTokenInSecrets")) return {};
  return {
      "spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set to true to prevent possible "
      "logging of tokens in volume attributes"};
}

// Unlike those of other kinds, a new one has no generation.
api::ApiResult<Value> CountChange(const HookContext&, const Value& object, const Value& old) {
  if (object["spec"] == old["spec"]) return object;
  return object.With({"metadata", "generation"}, old["metadata"]["generation"].AsInt() + 1);
}

void CheckTopologyKeys(const Checked& driver) {
  std::set<std::string_view> seen;
  for (const Checked& key : driver["topologyKeys"]) {
    const Checked place = driver.Holding(key.value());
    if (key.empty()) place.Required();
    if (!seen.insert(key.text()).second) place.Duplicate();
    place.Invalid(api::CheckQualifiedName(key.text()));
  }
}

FieldCauses ValidateNode(const Value& object) {
  FieldCauses causes;
  for (const Checked& driver : Checked(object["spec"], "spec", causes)["drivers"]) {
    const Checked id = driver["nodeID"];
    const Checked count = driver["allocatable"]["count"];
    if (!driver["name"].empty()) CheckDriverName(driver["name"]);
    if (id.text().size() > kMaxNodeIdBytes) id.Invalid("must be 256 characters or less");
    if (count.number() < 0) count.Invalid("must be greater than or equal to 0");
    CheckTopologyKeys(driver);
  }
  return causes;
}

// A driver that is there stays as it is but for the number of volumes.
FieldCauses ValidateNodeUpdate(const Value& object, const Value& old) {
  FieldCauses causes;
  const Checked drivers = Checked(object["spec"], "spec", causes)["drivers"];
  for (const Value& before : old["spec"]["drivers"].items()) {
    for (const Checked& driver : drivers) {
      if (driver["name"].value() != before["name"]) continue;
      if (driver.value().Without("allocatable") == before.Without("allocatable")) continue;
      drivers.Holding(driver.value()).Invalid("field is immutable");
    }
  }
  return causes;
}

FieldCauses ValidateCapacity(const Value& object) {
  FieldCauses causes;
  const Checked root(object, "", causes);
  if (!root["storageClassName"].empty()) {
    root["storageClassName"].Invalid(api::CheckDns1123Subdomain(root["storageClassName"].text()));
  }
  if (root["capacity"].text().starts_with('-')) root["capacity"].Invalid("must be greater than or equal to 0");
  return causes;
}

}  // namespace

void CheckDriverName(const Checked& name) {
  if (name.text().size() > kMaxNameBytes) name.TooLong(kMaxNameBytes);
  name.Invalid(api::CheckDns1123Subdomain(Lower(name.text())));
}

KindHooks CsiDriverHooks() {
  return {.admit_update = CountChange,
          .validate = ValidateDriver,
          .validate_update = ValidateDriverUpdate,
          .warn = WarnOfDriver,
          .version_required = true,
          .returns_deleted = true};
}
KindHooks CsiNodeHooks() {
  return {.validate = ValidateNode,
          .validate_update = ValidateNodeUpdate,
          .version_required = true,
          .returns_deleted = true};
}
KindHooks CsiStorageCapacityHooks() { return {.validate = ValidateCapacity, .version_required = true}; }

}  // namespace kp::apiserver
