// A namespace is held by spec.finalizers until the namespace controller has emptied it.
#include "reference/apiserver/kinds/field_checks.h"
#include "reference/apiserver/kinds/hooks.h"

namespace kp::apiserver {

using api::ApiStatus;
using api::FieldCauses;
using api::Value;

namespace {

constexpr std::string_view kNameLabel = "kubernetes.io/metadata.name";

Value WithNameLabel(const Value& object) {
  return object.With({"metadata", "labels", kNameLabel}, object["metadata"]["name"]);
}

Value PrepareCreate(const HookContext&, const Value& object) {
  const Value& finalizers = object["spec"]["finalizers"];
  Value out = object.With({"status", "phase"}, "Active");
  for (const Value& finalizer : finalizers.items()) {
    if (finalizer == Value("kubernetes")) return out;
  }
  return out.With({"spec", "finalizers"}, finalizers.Append("kubernetes"));
}

// Only /finalize changes spec.finalizers.
Value PrepareUpdate(const HookContext&, const Value& object, const Value& old) {
  return old["spec"].is_null() ? object.Without("spec") : object.With("spec", old["spec"]);
}

ApiStatus AdmitDelete(const HookContext&, const Value& object) {
  const std::string_view name = object["metadata"]["name"].AsString();
  if (name == "default" || name == "kube-system" || name == "kube-public") {
    return ApiStatus::Forbidden("", "namespaces", name, "this namespace may not be deleted");
  }
  return {};
}

FieldCauses Validate(const Value& object) {
  FieldCauses causes;
  for (const Value& finalizer : object["spec"]["finalizers"].items()) {
    CheckText(finalizer, "spec.finalizers", api::CheckQualifiedName, causes);
    CheckText(finalizer, "spec.finalizers", api::CheckOwnFinalizer, causes);
  }
  return causes;
}

// The phase tells whether it is being deleted, and nothing else.
FieldCauses ValidateStatus(const Value& object, const Value&) {
  const std::string phase = object["metadata"]["deletionTimestamp"].empty() ? "Active" : "Terminating";
  if (object["status"]["phase"] == Value(phase)) return {};
  return {api::InvalidCause(
      "status.Phase", object["status"]["phase"],
      "may only be '" + phase + "' " + (phase == "Active" ? "until" : "once") + " the namespace is being deleted")};
}

bool Held(const Value& object) { return !object["spec"]["finalizers"].empty(); }

Value MarkDeleting(const Value& object) { return object.With({"status", "phase"}, "Terminating"); }

}  // namespace

KindHooks NamespaceHooks() {
  return {.defaults = WithNameLabel,
          .prepare_create = PrepareCreate,
          .prepare_update = PrepareUpdate,
          .admit_delete = AdmitDelete,
          .check_name = api::CheckDns1123Label,
          .validate = Validate,
          .validate_status = ValidateStatus,
          .held = Held,
          .mark_deleting = MarkDeleting,
          .returns_deleted = true};
}

}  // namespace kp::apiserver
