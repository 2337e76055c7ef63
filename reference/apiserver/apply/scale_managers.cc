#include "reference/apiserver/apply/scale_managers.h"

#include <algorithm>
#include <utility>

#include "reference/api/custom_schema.h"
#include "reference/apiserver/apply/field_set.h"
#include "reference/apiserver/apply/managed_fields.h"

namespace kp::apiserver {

using api::Value;

namespace {

// The set of the one field at a path such as ".spec.replicas".
Value FieldAt(std::string_view path) {
  if (path.empty()) return Value::EmptyObject();
  const std::string_view name = path.substr(1, path.find('.', 1) - 1);
  return api::Obj({{"f:" + std::string(name), FieldAt(path.substr(1 + name.size()))}});
}

// Of the Scale, and of all built-in kinds that can be scaled.
constexpr std::string_view kReplicas = ".spec.replicas";

Value ReplicasOf(const api::Kind& parent) {
  const api::CustomMessage* custom = api::CustomMessageOf(parent);
  return FieldAt(custom == nullptr ? kReplicas : custom->scale.replicas);
}

bool Owns(const ManagerEntry& entry, const Value& field) { return !Intersection(entry.fields, field).is_null(); }

}  // namespace

Value ManagersOfScale(const api::Kind& parent, const Value& managed) {
  const Value replicas = ReplicasOf(parent);
  ManagerEntries entries = ReadManagers(managed);
  std::erase_if(entries, [&](const ManagerEntry& entry) { return !Owns(entry, replicas); });
  for (ManagerEntry& entry : entries) {
    entry.api_version = "autoscaling/v1";
    entry.fields = FieldAt(kReplicas);
  }
  return WriteManagers(std::move(entries));
}

Value ManagersAfterScale(const api::Kind& parent, const Value& managed, const Value& scaled) {
  const Value replicas = ReplicasOf(parent);
  ManagerEntries entries = ReadManagers(managed);
  ManagerEntries owners = ReadManagers(scaled);
  std::erase_if(owners, [](const ManagerEntry& entry) { return !Owns(entry, FieldAt(kReplicas)); });
  for (ManagerEntry& owner : owners) owner.api_version = parent.api_version();
  for (ManagerEntry& entry : entries) {
    if (!Owns(entry, replicas)) continue;
    const auto kept = std::ranges::find_if(owners, [&](const ManagerEntry& owner) { return owner.IsSame(entry); });
    if (kept == owners.end()) {
      entry.fields = Difference(entry.fields, replicas);
    } else {
      owners.erase(kept);
    }
  }
  for (ManagerEntry& owner : owners) {
    const auto old = std::ranges::find_if(entries, [&](const ManagerEntry& entry) { return entry.IsSame(owner); });
    owner.time = old == entries.end() ? "" : old->time;
    owner.fields = replicas;
    entries.push_back(std::move(owner));
  }
  return WriteManagers(std::move(entries));
}

}  // namespace kp::apiserver
