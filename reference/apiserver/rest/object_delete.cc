#include "reference/apiserver/rest/object_delete.h"

#include <algorithm>
#include <vector>

#include "reference/apiserver/auth/node_restriction.h"
#include "reference/apiserver/rest/request_info.h"
#include "reference/apiserver/webhooks/in_turn.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Value;

namespace {

constexpr std::string_view kOrphanFinalizer = "orphan";
constexpr std::string_view kForegroundFinalizer = "foregroundDeletion";

// The query of a request without a body, as a DeleteOptions object.
// Source: k8s.io/apimachinery/pkg/apis/meta/v1, Convert_url_Values_To_v1_DeleteOptions.
ApiResult<Value> OptionsInQuery(const transport::HttpRequest& request) {
  Value options = Value::EmptyObject();
  const ApiResult<std::optional<int64_t>> grace = QueryNumber(request, "gracePeriodSeconds");
  if (!grace.ok()) return grace.error();
  if (*grace) options = options.With("gracePeriodSeconds", **grace);
  if (request.HasQuery("orphanDependents")) {
    options = options.With("orphanDependents", QueryFlag(request, "orphanDependents"));
  }
  if (request.HasQuery("dryRun")) options = options.With("dryRun", Value::Array({Value(request.Query("dryRun"))}));
  const auto take = [&](std::string_view name, api::Path path) {
    if (!request.Query(name).empty()) options = options.With(path, request.Query(name));
  };
  take("propagationPolicy", {"propagationPolicy"});
  take("uid", {"preconditions", "uid"});
  take("resourceVersion", {"preconditions", "resourceVersion"});
  return options;
}

api::FieldCauses CheckOptions(const Value& options) {
  api::FieldCauses causes;
  const Value& policy = options["propagationPolicy"];
  if (options["orphanDependents"].is_bool() && !policy.is_null()) {
    causes.push_back(
        api::InvalidCause("propagationPolicy", policy, "orphanDependents and deletionPropagation cannot be both set"));
  }
  if (!policy.is_null() && policy != Value("Foreground") && policy != Value("Background") &&
      policy != Value("Orphan")) {
    // In this order, which is not that of the alphabet.
    causes.push_back({"FieldValueNotSupported", "propagationPolicy",
                      "Unsupported value: " + Quote(policy.AsString()) +
                          R"(: supported values: "Foreground", "Background", "Orphan", "nil")"});
  }
  const Value& dry_run = options["dryRun"];
  if (std::ranges::any_of(dry_run.items(), [](const Value& asked) { return asked != Value("All"); })) {
    causes.push_back(api::NotSupportedCause("dryRun", dry_run, {"All"}));
  }
  return causes;
}

Propagation PropagationOf(const Value& options) {
  const std::string_view policy = options["propagationPolicy"].AsString();
  if (policy == "Orphan") return Propagation::kOrphan;
  if (policy == "Background") return Propagation::kBackground;
  if (policy == "Foreground") return Propagation::kForeground;
  if (!options["orphanDependents"].is_bool()) return Propagation::kDefault;
  return options["orphanDependents"].AsBool() ? Propagation::kOrphan : Propagation::kBackground;
}

// The words of a deletion, which are not those of other preconditions; the conflict is about the kind.
// Source: k8s.io/apiserver/pkg/registry/rest, BeforeDelete.
ApiStatus CheckPreconditions(const api::Kind& kind, const Preconditions& wanted, const Value& current) {
  const Value& meta = current["metadata"];
  const auto conflict = [&](std::string_view what, const std::string& asked, const Value& held, std::string_view then) {
    const std::string name(what);
    return ApiStatus::Conflict(kind.gvk.group, kind.gvk.kind, meta["name"].AsString(),
                               "the " + name + " in the precondition (" + asked + ") does not match the " + name +
                                   " in record (" + held.str() + "). The object might have been " + std::string(then));
  };
  if (!wanted.uid.empty() && meta["uid"].AsString() != wanted.uid) {
    return conflict("UID", wanted.uid, meta["uid"], "deleted and then recreated");
  }
  if (!wanted.resource_version.empty() && meta["resourceVersion"].AsString() != wanted.resource_version) {
    return conflict("ResourceVersion", wanted.resource_version, meta["resourceVersion"], "modified");
  }
  return {};
}

// An object whose finalizers the options take away goes at once, but by then upstream has lost its version, and finds
// none that the client could ask for.
// Source: k8s.io/apiserver/pkg/registry/generic/registry, Store.Delete.
ApiStatus CheckVersionOfFreed(const api::Kind& kind, const DeleteOptions& options, const Value& current) {
  const Value& meta = current["metadata"];
  if (meta["finalizers"].empty() || options.dry_run || options.preconditions.resource_version.empty()) return {};
  return PreconditionFailed(
      kind, current,
      "ResourceVersion in precondition: , ResourceVersion in object meta: " + meta["resourceVersion"].str());
}

// The finalizers that stand for a propagation come and go with the options; kDefault leaves them.
Value WithPropagation(const Value& object, Propagation propagation) {
  if (propagation == Propagation::kDefault) return object;
  std::vector<Value> finalizers;
  for (const Value& finalizer : object["metadata"]["finalizers"].items()) {
    if (finalizer != Value(kOrphanFinalizer) && finalizer != Value(kForegroundFinalizer))
      finalizers.push_back(finalizer);
  }
  if (propagation == Propagation::kOrphan) finalizers.emplace_back(kOrphanFinalizer);
  if (propagation == Propagation::kForeground) finalizers.emplace_back(kForegroundFinalizer);
  if (finalizers.empty()) return object.Without({"metadata", "finalizers"});
  return object.With({"metadata", "finalizers"}, Value::Array(std::move(finalizers)));
}

// What a deletion does that leaves the choice to the server: an earlier one may have made it, else it depends on the
// kind. Source: k8s.io/apiserver/pkg/registry/generic/registry, shouldOrphanDependents.
Propagation DefaultPropagation(const KindHooks& hooks, const Value& object) {
  const auto chooses = [](const Value& finalizer) {
    return finalizer == Value(kOrphanFinalizer) || finalizer == Value(kForegroundFinalizer);
  };
  if (!hooks.orphans_dependents || std::ranges::any_of(object["metadata"]["finalizers"].items(), chooses)) {
    return Propagation::kDefault;
  }
  return Propagation::kOrphan;
}

Value Marked(const KindHooks& hooks, const Value& object, WallTime now, int64_t grace) {
  Value meta = object["metadata"];
  meta = meta.With("deletionTimestamp", FormatRfc3339(now + std::chrono::seconds(grace)));
  meta = meta.With("deletionGracePeriodSeconds", grace);
  if (meta["generation"].AsInt() > 0) meta = meta.With("generation", meta["generation"].AsInt() + 1);
  const Value marked = object.With("metadata", meta);
  return hooks.mark_deleting ? hooks.mark_deleting(marked) : marked;
}

// A deletion that is under way can only be hastened, and not to a time that has passed. A shorter period that is
// already over becomes one second, so that the deletion stays graceful.
// Source: k8s.io/apiserver/pkg/registry/rest, BeforeDelete.
Value Hastened(const Value& object, WallTime now, int64_t grace) {
  const Value& meta = object["metadata"];
  const Result<WallTime> deadline = ParseRfc3339(meta["deletionTimestamp"].AsString());
  const int64_t before = meta["deletionGracePeriodSeconds"].AsInt();
  if (!deadline.ok() || grace >= before) return object;
  const WallTime sooner = *deadline - std::chrono::seconds(before - grace);
  return object.With({"metadata", "deletionTimestamp"}, FormatRfc3339(std::max(sooner, now)))
      .With({"metadata", "deletionGracePeriodSeconds"}, sooner < now ? std::min<int64_t>(grace, 1) : grace);
}

// What policies and webhooks have against it.
ApiStatus Review(const AdmissionRequest& request) {
  if (request.context.reviews != nullptr) {
    const ApiResult<Value> mutated = request.context.reviews->Mutate(request, nullptr);
    if (!mutated.ok()) return mutated.error();
  }
  const ApiResult<Value> valid = ValidateInTurn(request);
  return valid.ok() ? ApiStatus() : valid.error();
}

}  // namespace

ApiResult<DeleteOptions> DeleteOptions::Parse(const transport::HttpRequest& request, const Value& body) {
  const ApiResult<Value> given = body.is_null() ? OptionsInQuery(request) : body;
  if (!given.ok()) return given.error();
  if (api::FieldCauses causes = CheckOptions(*given); !causes.empty()) {
    return ApiStatus::Invalid("meta.k8s.io", "DeleteOptions", "", std::move(causes));
  }
  DeleteOptions options;
  const Value& grace = (*given)["gracePeriodSeconds"];
  // Less than nothing is a second.
  if (grace.is_int()) options.grace_seconds = grace.AsInt() < 0 ? 1 : grace.AsInt();
  options.propagation = PropagationOf(*given);
  options.preconditions.uid = (*given)["preconditions"]["uid"].str();
  options.preconditions.resource_version = (*given)["preconditions"]["resourceVersion"].str();
  options.dry_run = !(*given)["dryRun"].empty();
  options.sent = *given;
  options.cascades = (*given)["orphanDependents"].is_bool() && !(*given)["orphanDependents"].AsBool();
  return options;
}

ApiResult<Decision> DecideDelete(const HookContext& context, const api::Kind& kind, const DeleteOptions& options,
                                 const Value& current) {
  const KindHooks& hooks = HooksOf(kind);
  if (ApiStatus status = RestrictNodeDelete(context, kind, current); !status.ok()) return status;
  if (ApiStatus status = CheckPreconditions(kind, options.preconditions, current); !status.ok()) return status;
  if (hooks.admit_delete) {
    if (ApiStatus status = hooks.admit_delete(context, current); !status.ok()) return status;
  }
  const bool marked = !current["metadata"]["deletionTimestamp"].empty();
  const int64_t left = current["metadata"]["deletionGracePeriodSeconds"].AsInt();
  // A deletion that waits takes no new options but a shorter wait.
  const bool hastens = options.grace_seconds && *options.grace_seconds < left;
  if (marked && left > 0 && !hastens) return Decision::Keep(current);
  // An eviction is asked for as something else.
  if (context.request != nullptr && context.request->subresource.empty()) {
    const AdmissionRequest request{context, kind, "DELETE", Value(), current, "", {}, options.sent};
    if (ApiStatus status = Review(request); !status.ok()) return status;
  }
  const int64_t grace = hooks.grace_seconds ? hooks.grace_seconds(current, options.grace_seconds) : 0;
  const bool chosen = options.propagation != Propagation::kDefault;
  const Value held = WithPropagation(current, chosen ? options.propagation : DefaultPropagation(hooks, current));
  const Value object = marked ? Hastened(held, context.now, grace) : Marked(hooks, held, context.now, grace);
  const bool kept = !object["metadata"]["finalizers"].empty() || (hooks.held && hooks.held(object));
  const bool waits = object["metadata"]["deletionGracePeriodSeconds"].AsInt() > 0;
  if (!kept && !waits && !hooks.grace_seconds) {
    if (ApiStatus status = CheckVersionOfFreed(kind, options, current); !status.ok()) return status;
  }
  if (!kept && !waits) return Decision::Delete(current);
  return Decision::Write(object);
}

}  // namespace kp::apiserver
