#include "reference/apiserver/kinds/core/resource_names.h"

#include <set>

#include "reference/api/names.h"
#include "reference/api/quantity.h"
#include "reference/apiserver/kinds/field_checks.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Quantity;
using api::Value;

namespace {

const std::set<std::string_view> kCounted = {"configmaps",     "persistentvolumeclaims", "pods",
                                             "resourcequotas", "replicationcontrollers", "secrets",
                                             "services",       "services.loadbalancers", "services.nodeports"};
const std::set<std::string_view> kMeasured = {
    "cpu",          "memory",          "ephemeral-storage",          "limits.cpu",       "limits.memory",
    "requests.cpu", "requests.memory", "requests.ephemeral-storage", "requests.storage", "limits.ephemeral-storage"};

bool HasDomain(std::string_view name) { return name.find('/') != std::string_view::npos; }

bool CheckQualified(std::string_view name, const std::string& field, FieldCauses& causes) {
  const size_t before = causes.size();
  CheckText(Value(name), field, api::CheckQualifiedName, causes);
  return causes.size() == before;
}

}  // namespace

bool IsNativeResource(std::string_view name) {
  return !HasDomain(name) || name.find("kubernetes.io/") != std::string_view::npos;
}

bool IsHugePageResource(std::string_view name) { return name.starts_with("hugepages-"); }

// Its name must still be one with "requests." before it, as quotas write it.
bool IsExtendedResource(std::string_view name) {
  return !IsNativeResource(name) && !name.starts_with("requests.") &&
         api::CheckQualifiedName("requests." + std::string(name)).empty();
}

bool IsOvercommitAllowed(std::string_view name) { return IsNativeResource(name) && !IsHugePageResource(name); }

bool IsStandardQuotaResource(std::string_view name) {
  return kCounted.contains(name) || kMeasured.contains(name) || IsHugePageResource(name) ||
         name.starts_with("requests.hugepages-");
}

void CheckResourceName(std::string_view name, const std::string& field, FieldCauses& causes) {
  if (!CheckQualified(name, field, causes)) return;
  if (HasDomain(name) || IsStandardQuotaResource(name) || name == "storage") return;
  causes.push_back(api::InvalidCause(field, name, "must be a standard resource type or fully qualified"));
}

void CheckContainerResourceName(std::string_view name, const std::string& field, FieldCauses& causes) {
  CheckResourceName(name, field, causes);
  if (!HasDomain(name)) {
    if (name == "cpu" || name == "memory" || name == "ephemeral-storage" || IsHugePageResource(name)) return;
    causes.push_back(api::InvalidCause(field, name, "must be a standard resource for containers"));
  } else if (!IsNativeResource(name) && !IsExtendedResource(name)) {
    causes.push_back(api::InvalidCause(field, name, "doesn't follow extended resource name standard"));
  }
}

void CheckQuotaResourceName(std::string_view name, const std::string& field, FieldCauses& causes) {
  CheckResourceName(name, field, causes);
  if (HasDomain(name) || IsStandardQuotaResource(name)) return;
  causes.push_back(api::InvalidCause(field, name, "must be a standard resource for quota"));
}

void CheckResourceAmount(std::string_view name, const Value& amount, const std::string& field, FieldCauses& causes) {
  const Quantity quantity = Quantity::OrZero(amount);
  if (quantity.Sign() < 0) causes.push_back(api::InvalidCause(field, amount, "must be greater than or equal to 0"));
  // As in Kubernetes, a count whose thousandths overflow is not whole.
  if ((kCounted.contains(name) || IsExtendedResource(name)) && quantity.MilliValue() % 1000 != 0) {
    causes.push_back(api::InvalidCause(field, amount, "must be an integer"));
  }
}

}  // namespace kp::apiserver
