#include "reference/apiserver/custom/object_rules.h"

#include <algorithm>
#include <limits>
#include <string>
#include <utility>

#include "reference/api/custom_schema.h"
#include "reference/api/names.h"
#include "reference/apiserver/rest/metadata_rules.h"
#include "reference/base/strings.h"
#include "reference/custom/structural_schema.h"
#include "reference/custom/value_check.h"

namespace kp::apiserver {

using api::ChildPath;
using api::FieldCauses;
using api::Value;

namespace {

void Append(FieldCauses& causes, const FieldCauses& more) { causes.insert(causes.end(), more.begin(), more.end()); }

void CheckReplicas(const Value& object, const std::string& path, FieldCauses& causes) {
  const Value& replicas = AtScalePath(object, path);
  if (replicas.is_null()) return;
  constexpr int64_t kMost = std::numeric_limits<int32_t>::max();
  if (!replicas.is_int()) {
    causes.push_back(api::InvalidCause(path, 0, path + " accessor error: the value is not of the type int64"));
  } else if (replicas.AsInt() < 0) {
    causes.push_back(api::InvalidCause(path, replicas, "should be a non-negative integer"));
  } else if (replicas.AsInt() > kMost) {
    causes.push_back(api::InvalidCause(path, replicas, "should be less than or equal to " + std::to_string(kMost)));
  }
}

void CheckScaleSelector(const Value& object, const std::string& path, FieldCauses& causes) {
  const Value& selector = AtScalePath(object, path);
  if (selector.is_null() || selector.is_string()) return;
  causes.push_back(api::InvalidCause(path, "", path + " accessor error: the value is not of the type string"));
}

void CheckTypeOfEmbedded(const Value& object, const std::string& path, FieldCauses& causes) {
  for (const char* field : {"apiVersion", "kind"}) {
    const Value& value = object[field];
    if (!object.Has(field)) {
      causes.push_back(api::RequiredCause(ChildPath(path, field)));
    } else if (!value.is_string() || value.empty()) {
      const char* why = value.is_string() ? "must not be empty" : "must be a string";
      causes.push_back(api::InvalidCause(ChildPath(path, field), value, why));
    }
  }
  if (const Value& version = object["apiVersion"]; std::ranges::count(version.AsString(), '/') > 1) {
    causes.push_back(
        api::InvalidCause(ChildPath(path, "apiVersion"), version, "unexpected GroupVersion string: " + version.str()));
  }
  const Value& kind = object["kind"];
  const api::NameErrors errors = api::CheckDns1035Label(Lower(kind.AsString()));
  if (kind.AsString().empty() || errors.empty()) return;
  causes.push_back(api::InvalidCause(ChildPath(path, "kind"), kind,
                                     "may have mixed case, but should otherwise match: " + Join(errors, ",")));
}

void CheckEmbedded(const custom::SchemaNode& node, const Value& value, const std::string& path, FieldCauses& causes) {
  if (node.is_resource && !path.empty() && value.is_object()) {
    CheckTypeOfEmbedded(value, path, causes);
    for (api::FieldCause& cause : CheckEmbeddedMetadata(value["metadata"])) {
      cause.field = ChildPath(path, cause.field);
      causes.push_back(std::move(cause));
    }
  }
  for (const api::Member& member : value.members()) {
    const std::string_view name = member.key.text();
    const custom::SchemaNode* below = node.Of(name);
    if (below == nullptr || !below->has_embedded) continue;
    CheckEmbedded(*below, member.value, node.others ? api::KeyPath(path, name) : ChildPath(path, name), causes);
  }
  for (size_t i = 0; node.items && i < value.items().size(); ++i) {
    CheckEmbedded(*node.items, value[i], api::IndexPath(path, i), causes);
  }
}

// Unlike that of built-in kinds, a write of the status changes neither labels nor annotations.
Value KeepMetadata(const HookContext&, const Value& object, const Value& old) {
  Value kept = object;
  for (const char* field : {"labels", "annotations"}) {
    const Value& held = old["metadata"][field];
    kept = held.is_null() ? kept.Without({"metadata", field}) : kept.With({"metadata", field}, held);
  }
  return kept;
}

std::vector<std::string> WarnOfFinalizers(const Value& object, const Value& old) {
  std::vector<std::string> warnings;
  for (const Value& finalizer : object["metadata"]["finalizers"].items()) {
    const std::string_view name = finalizer.AsString();
    const bool is_old = std::ranges::count(old["metadata"]["finalizers"].items(), finalizer) > 0;
    if (is_old || api::CheckOwnFinalizer(name).empty()) continue;
    warnings.push_back("metadata.finalizers: " + Quote(name) + ": prefer a domain-qualified finalizer name " +
                       (name.find('.') == std::string_view::npos ? "" : "including a path (/) ") +
                       "to avoid accidental conflicts with other finalizer writers");
  }
  return warnings;
}

}  // namespace

custom::BrokenRules CheckCustomObject(const CustomWrite& write, FieldCauses causes) {
  const auto& [kind, object, old, of_status, release] = write;
  const api::CustomMessage& message = *api::CustomMessageOf(kind);
  const custom::SchemaNode& root = custom::RootOf(*message.schema);
  // A patch may have changed them.
  for (const auto& [field, wanted] : {std::pair("kind", kind.gvk.kind), {"apiVersion", kind.api_version()}}) {
    if (object[field].AsString() != wanted)
      causes.push_back(api::InvalidCause(field, object[field].AsString(), "must be " + wanted));
  }
  if (!of_status) {
    Append(causes, custom::CheckValue(root, object, old, ""));
    CheckReplicas(object, message.scale.replicas, causes);
  } else if (const custom::SchemaNode* status = root.Of("status"); status != nullptr && object.Has("status")) {
    Append(causes, custom::CheckValue(*status, object["status"], old["status"], "status"));
  }
  CheckReplicas(object, message.scale.status_replicas, causes);
  // A stored object may be older than this rule.
  if (AtScalePath(object, message.scale.selector) != AtScalePath(old, message.scale.selector))
    CheckScaleSelector(object, message.scale.selector, causes);
  if (!of_status && root.has_embedded) CheckEmbedded(root, object, "", causes);
  const FieldCauses duplicates = custom::FindDuplicates(root, object, "");
  if (!duplicates.empty() && custom::FindDuplicates(root, old, "").empty()) Append(causes, duplicates);
  if (root.has_rules && custom::PreventsRules(causes)) {
    causes.push_back(api::InvalidCause(custom::kNoField, Value(),
                                       "some validation rules were not checked because the object was invalid; correct "
                                       "the existing errors to complete validation"));
    return {std::move(causes), {}};
  }
  custom::BrokenRules broken = custom::CheckRules(root, object, old, "", release);
  broken.causes.insert(broken.causes.begin(), causes.begin(), causes.end());
  return broken;
}

const Value& AtScalePath(const Value& object, std::string_view path) {
  static const Value kNone;
  ConsumePrefix(path, ".");
  if (path.empty()) return kNone;
  const Value* at = &object;
  for (const std::string_view name : Split(path, '.')) at = &(*at)[name];
  return *at;
}

KindHooks CustomObjectHooks() {
  return {.prepare_status = KeepMetadata, .warn = WarnOfFinalizers, .version_required = true};
}

}  // namespace kp::apiserver
