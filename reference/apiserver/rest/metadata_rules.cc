#include "reference/apiserver/rest/metadata_rules.h"

#include <algorithm>

#include "reference/api/names.h"
#include "reference/apiserver/kinds/field_checks.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/apiserver/rest/owner_references.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

// Events of the core group are hardly checked, for the sake of old clients.
bool IsOldEvent(const api::Kind& kind) { return kind.gvk.group.empty() && kind.gvk.kind == "Event"; }

TextCheck NameCheckOf(const api::Kind& kind) { return HooksOf(kind).check_name; }

void CheckName(const api::Kind& kind, const Value& meta, FieldCauses& causes) {
  const TextCheck check = NameCheckOf(kind);
  const std::string prefix = meta["generateName"].str();
  if (!prefix.empty()) {
    for (const std::string& error : check(api::MaskTrailingDash(prefix))) {
      causes.push_back(api::InvalidCause("metadata.generateName", prefix, error));
    }
  }
  if (meta["name"].empty()) {
    causes.push_back(api::RequiredCause("metadata.name", "name or generateName is required"));
    return;
  }
  CheckText(meta["name"], "metadata.name", check, causes);
}

void CheckAnnotations(const Value& annotations, FieldCauses& causes) {
  size_t total = 0;
  for (const api::Member& annotation : annotations.members()) {
    total += annotation.key.text().size() + annotation.value.AsString().size();
    std::string key(annotation.key.text());
    std::transform(key.begin(), key.end(), key.begin(), [](char c) { return c >= 'A' && c <= 'Z' ? c + 32 : c; });
    for (const std::string& error : api::CheckQualifiedName(key)) {
      causes.push_back(api::InvalidCause("metadata.annotations", Value(annotation.key.text()), error));
    }
  }
  if (total > api::kMaxAnnotationBytes) {
    causes.push_back(api::TooLongCause("metadata.annotations", static_cast<int64_t>(api::kMaxAnnotationBytes)));
  }
}

bool HasItem(const Value& list, const Value& item) {
  return std::any_of(list.items().begin(), list.items().end(), [&](const Value& held) { return held == item; });
}

// Those without a domain are the server's own. Some kinds, old events and custom kinds are not checked for that.
bool KnowsFinalizers(const api::Kind& kind) {
  constexpr std::string_view kLenientGroups[] = {
      "admissionregistration.k8s.io", "apiextensions.k8s.io", "apiregistration.k8s.io",
      "coordination.k8s.io",          "node.k8s.io",          "policy"};
  const bool is_lenient = std::ranges::find(kLenientGroups, kind.gvk.group) != std::end(kLenientGroups);
  return !is_lenient && !IsOldEvent(kind) && api::BuiltinRegistry().FindKind(kind.gvk) != nullptr;
}

void CheckFinalizers(const api::Kind& kind, const Value& finalizers, FieldCauses& causes) {
  const std::string path = "metadata.finalizers";
  for (size_t i = 0; i < finalizers.size(); ++i) {
    CheckText(finalizers[i], path, api::CheckQualifiedName, causes);
    if (KnowsFinalizers(kind)) CheckText(finalizers[i], api::IndexPath(path, i), api::CheckOwnFinalizer, causes);
  }
  if (HasItem(finalizers, "orphan") && HasItem(finalizers, "foregroundDeletion")) {
    causes.push_back(api::InvalidCause(path, finalizers, "finalizer orphan and foregroundDeletion cannot be both set"));
  }
}

}  // namespace

Value StampNew(const api::Kind& kind, const Value& object, Random& random, WallTime now) {
  Value meta = object["metadata"].is_object() ? object["metadata"] : Value::EmptyObject();
  for (std::string_view key : {"deletionTimestamp", "deletionGracePeriodSeconds", "selfLink", "resourceVersion"}) {
    meta = meta.Without(key);
  }
  meta = meta.With("uid", random.Uuid()).With("creationTimestamp", FormatRfc3339(now));
  if (kind.has_generation) meta = meta.With("generation", 1);
  return object.With("metadata", meta);
}

Value GenerateName(const Value& object, Random& random) {
  std::string base = object["metadata"]["generateName"].str();
  if (base.size() > api::kMaxGenerateNameBase) base.resize(api::kMaxGenerateNameBase);
  return object.With({"metadata", "name"}, base + random.NameSuffix(5));
}

Value KeepIdentity(const Value& object, const Value& old) {
  Value meta = object["metadata"];
  for (std::string_view key :
       {"uid", "creationTimestamp", "generation", "deletionTimestamp", "deletionGracePeriodSeconds", "managedFields"}) {
    const Value& kept = old["metadata"][key];
    meta = kept.is_null() ? meta.Without(key) : meta.With(key, kept);
  }
  return object.With("metadata", meta.Without("selfLink"));
}

FieldCauses CheckMetadata(const api::Kind& kind, const Value& object) {
  FieldCauses causes;
  const Value& meta = object["metadata"];
  CheckName(kind, meta, causes);
  if (kind.namespaced && meta["namespace"].empty()) causes.push_back(api::RequiredCause("metadata.namespace"));
  if (meta["generation"].AsInt() < 0) {
    causes.push_back(
        api::InvalidCause("metadata.generation", meta["generation"], "must be greater than or equal to 0"));
  }
  CheckLabels(meta["labels"], "metadata.labels", causes);
  CheckAnnotations(meta["annotations"], causes);
  for (api::FieldCause& cause : CheckOwners(meta["ownerReferences"])) causes.push_back(std::move(cause));
  CheckFinalizers(kind, meta["finalizers"], causes);
  return causes;
}

FieldCauses CheckEmbeddedMetadata(const Value& metadata) {
  FieldCauses causes;
  if (!metadata["name"].empty()) CheckText(metadata["name"], "metadata.name", api::CheckPathSegment, causes);
  if (const Value& ns = metadata["namespace"]; !ns.empty())
    CheckText(ns, "metadata.namespace", api::CheckDns1123Label, causes);
  CheckLabels(metadata["labels"], "metadata.labels", causes);
  CheckAnnotations(metadata["annotations"], causes);
  for (api::FieldCause& cause : CheckOwners(metadata["ownerReferences"])) causes.push_back(std::move(cause));
  return causes;
}

FieldCauses CheckMetadataUpdate(const Value& object, const Value& sent, const Value& old) {
  FieldCauses causes;
  const Value& held = old["metadata"];
  std::vector<std::string> added;
  for (const Value& finalizer : object["metadata"]["finalizers"].items()) {
    if (!HasItem(held["finalizers"], finalizer)) added.push_back(Quote(finalizer.AsString()));
  }
  if (!held["deletionTimestamp"].empty() && !added.empty()) {
    std::ranges::sort(added);
    added.erase(std::unique(added.begin(), added.end()), added.end());
    causes.push_back(api::ForbiddenCause(
        "metadata.finalizers",
        "no new finalizers can be added if the object is being deleted, found new finalizers []string{" +
            Join(added, ", ") + "}"));
  }
  // What a deletion has set stays, whatever is sent; only it sets them.
  const bool deleted = !held["deletionTimestamp"].empty();
  for (std::string_view field : {"uid", "deletionTimestamp", "deletionGracePeriodSeconds"}) {
    const Value& value = sent["metadata"][field];
    if (value.is_null() || value == Value("") || value == held[field]) continue;
    if (field == "deletionTimestamp" && deleted) continue;
    causes.push_back(api::InvalidCause(api::ChildPath("metadata", field), value, "field is immutable"));
  }
  return causes;
}

}  // namespace kp::apiserver
