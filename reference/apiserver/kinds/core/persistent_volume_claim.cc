// Claims: the default class, and what of a claim never changes. Source: kubernetes pkg/apis/core/validation
// ValidatePersistentVolumeClaimUpdate, plugin/pkg/admission/storage.
#include <algorithm>

#include "reference/api/object_rules.h"
#include "reference/api/policy/default_class.h"
#include "reference/api/quantity.h"
#include "reference/api/views/storage.h"
#include "reference/apiserver/kinds/core/limits.h"
#include "reference/apiserver/kinds/core/resource_names.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/apiserver/kinds/storage/storage_rules.h"
#include "reference/apiserver/kinds/warnings.h"
#include "reference/apiserver/storage/storage.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::FieldCauses;
using api::Quantity;
using api::Value;

namespace {

const WatchCache& Classes(const HookContext& context) {
  return context.storage->Cache(api::BuiltinKind("storage.k8s.io", "v1", "StorageClass"));
}

std::string DefaultClass(const HookContext& context) {
  std::vector<Value> classes;
  for (const auto& [key, entry] : Classes(context).objects()) classes.push_back(entry.object);
  return api::DefaultClassOf(classes);
}

bool IsKnownSource(const Value& source) {
  const std::string_view kind = source["kind"].AsString();
  const std::string_view group = source["apiGroup"].AsString();
  return (kind == "PersistentVolumeClaim" && group.empty()) ||
         (kind == "VolumeSnapshot" && group == "snapshot.storage.k8s.io");
}

// dataSource and dataSourceRef say the same, whichever of them a client knows. The older one drops without a word what
// it does not know, and no claim is filled from another namespace.
// Source: kubernetes pkg/api/persistentvolumeclaim/util.go.
Value WithSources(const Value& object) {
  Value spec = object["spec"];
  if (!spec["dataSourceRef"]["namespace"].empty()) spec = spec.Without("dataSourceRef");
  if (!spec.Has("dataSourceRef")) {
    if (!IsKnownSource(spec["dataSource"])) return object.With("spec", spec.Without("dataSource"));
    spec = spec.With("dataSourceRef", spec["dataSource"]);
  }
  if (!spec.Has("dataSource")) spec = spec.With("dataSource", spec["dataSourceRef"].Without("namespace"));
  return object.With("spec", spec);
}

Value PrepareCreate(const HookContext&, const Value& object) {
  return WithSources(object).With({"status", "phase"}, "Pending");
}

// A client may know only one of the two fields.
Value PrepareUpdate(const HookContext&, const Value& object, const Value& /*old*/) {
  const Value& spec = object["spec"];
  return spec.Has("dataSource") == spec.Has("dataSourceRef") ? object : WithSources(object);
}

ApiResult<Value> AdmitCreate(const HookContext& context, const Value& object) {
  const ApiStatus limited = CheckLimits(LimitRangesIn(context, object), "persistentvolumeclaims", object);
  if (!limited.ok()) return limited;
  const Value kept = WithFinalizer(object, "kubernetes.io/pvc-protection");
  if (!api::StorageClassNameOf(object).is_null()) return kept;
  const std::string name = DefaultClass(context);
  return name.empty() ? kept : kept.With({"spec", "storageClassName"}, name);
}

Quantity Asked(const Value& object) { return Quantity::OrZero(object["spec"]["resources"]["requests"]["storage"]); }

FieldCauses ValidateUpdate(const Value& object, const Value& old);

// LimitRanger and PersistentVolumeClaimResize. LimitRanges exempt a terminating claim, so that it can lose its
// finalizers.
ApiResult<Value> AdmitUpdate(const HookContext& context, const Value& object, const Value& old) {
  // Both plugins run after validation, which will refuse such a change.
  static const api::Kind& kind = api::BuiltinKind("", "v1", "PersistentVolumeClaim");
  if (!ValidateUpdate(object, api::ApplyDefaults(kind, old)).empty()) return object;
  if (old["metadata"]["deletionTimestamp"].empty()) {
    const ApiStatus limited = CheckLimits(LimitRangesIn(context, object), "persistentvolumeclaims", object);
    if (!limited.ok()) return limited;
  }
  if (Asked(object) <= Asked(old)) return object;
  if (old["status"]["phase"].AsString() != "Bound") return object;
  const WatchCache::Entry* found = Classes(context).Find(api::StorageClassNameOf(old).AsString());
  if (found != nullptr && found->object["allowVolumeExpansion"].AsBool()) return object;
  return ApiStatus::Forbidden("", "persistentvolumeclaims", object["metadata"]["name"].AsString(),
                              "only dynamically provisioned pvc can be resized and the storageclass that provisions "
                              "the pvc must support resize");
}

void CheckSource(const Checked& source) {
  if (!source.is_set()) return;
  const Checked group = source["apiGroup"];
  if (!group.empty()) return group.Invalid(api::CheckDns1123Subdomain(group.text()));
  if (source["kind"].text() == "PersistentVolumeClaim") return;
  source.Holding(source["kind"].value())
      .Invalid("must be 'PersistentVolumeClaim' when referencing the default apiGroup");
}

FieldCauses Validate(const Value& object) {
  FieldCauses causes;
  CheckClaimSpec({object["spec"], "spec", causes});
  return causes;
}

// The volume is written by whoever binds the claim, a class once there is a default one. Of a bound claim the size and
// the attributes' class may change.
FieldCauses ValidateUpdate(const Value& object, const Value& old) {
  Value spec = object["spec"];
  Value before = old["spec"];
  FieldCauses causes;
  if (before["volumeName"].empty()) {
    spec = spec.Without("volumeName");
    before = before.Without("volumeName");
  }
  if (!before.Has("storageClassName")) spec = spec.Without("storageClassName");
  if (object["status"]["phase"].AsString() == "Bound") {
    spec = spec.With({"resources", "requests", "storage"}, before["resources"]["requests"]["storage"])
               .Without("volumeAttributesClassName");
    before = before.Without("volumeAttributesClassName");
  }
  if (spec != before) {
    causes.push_back(api::ForbiddenCause("spec",
                                         "spec is immutable after creation except resources.requests and "
                                         "volumeAttributesClassName for bound claims"));
  }
  // Smaller again is right where growing has failed.
  const Quantity held = Quantity::OrZero(old["status"]["capacity"]["storage"]);
  if (Asked(object) < Asked(old) && Asked(object) <= held) {
    causes.push_back(
        api::ForbiddenCause("spec.resources.requests.storage", "field can not be less than status.capacity"));
  }
  if (object["spec"]["volumeMode"] != old["spec"]["volumeMode"]) {
    causes.push_back(api::InvalidCause("volumeMode", object["spec"]["volumeMode"], "field is immutable"));
  }
  if (old["spec"]["volumeAttributesClassName"] == object["spec"]["volumeAttributesClassName"]) return causes;
  if (old["status"].Has("currentVolumeAttributesClassName") && object["spec"]["volumeAttributesClassName"].empty()) {
    causes.push_back(api::ForbiddenCause("spec.volumeAttributesClassName", "a class that is in use can not be unset"));
  }
  return causes;
}

FieldCauses ValidateStatus(const Value& object, const Value&) {
  static const std::vector<std::string> kStates = {"ControllerResizeInProgress", "ControllerResizeInfeasible",
                                                   "NodeResizePending", "NodeResizeInProgress", "NodeResizeInfeasible"};
  FieldCauses causes;
  const Value& status = object["status"];
  for (const char* list : {"capacity", "allocatedResources"}) {
    for (const api::Member& amount : status[list].members()) {
      const std::string at = api::KeyPath(api::ChildPath("status", list), amount.key.text());
      CheckResourceAmount("storage", amount.value, at, causes);
    }
  }
  for (const char* list : {"allocatedResources", "allocatedResourceStatuses"}) {
    for (const api::Member& entry : status[list].members()) {
      const std::string_view name = entry.key.text();
      const api::NameErrors errors = api::CheckQualifiedName(name);
      for (const std::string& error : errors)
        causes.push_back(api::InvalidCause(api::ChildPath("status", list), Value(name), error));
      const bool is_custom = name.find('/') != name.npos && name.find("kubernetes.io/") == name.npos;
      if (name == "storage" || is_custom || !errors.empty()) continue;
      causes.push_back(api::NotSupportedCause(api::ChildPath("status", list), Value(name), {"storage"}));
    }
  }
  for (const api::Member& state : status["allocatedResourceStatuses"].members()) {
    if (std::find(kStates.begin(), kStates.end(), state.value.AsString()) != kStates.end()) continue;
    causes.push_back(api::NotSupportedCause("status.allocatedResourceStatuses", Value(state.key.text()), kStates));
  }
  return causes;
}

}  // namespace

void CheckClaimSpec(const Checked& spec) {
  CheckAccessModes(spec, "at least 1 access mode is required");
  CheckClassNames(spec);
  const Checked source = spec["dataSource"];
  CheckSource(source);
  CheckSource(spec["dataSourceRef"]);
  if (source.is_set() && spec["dataSourceRef"].is_set() &&
      spec["dataSourceRef"].value().Without("namespace") != source.value()) {
    const Value path(source.path());
    spec.Holding(path).Invalid("must match dataSourceRef");
  }
  const Checked asked = spec["resources"].Entry("storage").Holding(spec["resources"]["requests"]["storage"].value());
  if (!asked.is_set()) return asked.Required();
  CheckStorageAmount(asked);
}

KindHooks PersistentVolumeClaimHooks() {
  return {.prepare_create = PrepareCreate,
          .prepare_update = PrepareUpdate,
          .admit_create = AdmitCreate,
          .admit_update = AdmitUpdate,
          .validate = Validate,
          .validate_update = ValidateUpdate,
          .validate_status = ValidateStatus,
          .warn = WarnOfClaim,
          .returns_deleted = true};
}

}  // namespace kp::apiserver
