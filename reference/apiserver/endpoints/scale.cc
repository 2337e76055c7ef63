// The scale subresource: replicas of a workload as an autoscaling/v1 Scale, whatever the workload is.
#include "reference/api/custom_schema.h"
#include "reference/api/selectors/selector.h"
#include "reference/apiserver/apply/field_managers.h"
#include "reference/apiserver/apply/scale_managers.h"
#include "reference/apiserver/custom/object_rules.h"
#include "reference/apiserver/endpoints/endpoint.h"
#include "reference/apiserver/rest/body.h"
#include "reference/apiserver/rest/configuration.h"
#include "reference/apiserver/rest/object_patch.h"
#include "reference/apiserver/rest/part_admission.h"
#include "reference/apiserver/rest/update.h"
#include "reference/apiserver/rest/write_steps.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Value;

namespace {

const api::Kind& ScaleKind() { return api::BuiltinKind("autoscaling", "v1", "Scale"); }

// Where the numbers are that a Scale is about.
struct Places {
  std::string replicas = "spec.replicas";
  std::string status_replicas = "status.replicas";
  std::string selector;  // of a text; built-in kinds have an object, in spec.selector
};

Places PlacesOf(const api::Kind& kind) {
  const api::CustomMessage* custom = api::CustomMessageOf(kind);
  if (custom == nullptr) return {};
  const auto bare = [](const std::string& path) { return path.substr(path.starts_with('.') ? 1 : 0); };
  return {bare(custom->scale.replicas), bare(custom->scale.status_replicas), bare(custom->scale.selector)};
}

Value WithNumber(const Value& object, std::string_view path, int64_t number) {
  const size_t dot = path.find('.');
  const std::string_view name = path.substr(0, dot);
  return object.With(
      name, dot == std::string_view::npos ? Value(number) : WithNumber(object[name], path.substr(dot + 1), number));
}

std::optional<std::string> SelectorOf(const api::Kind& kind, const Places& places, const Value& object) {
  if (api::CustomMessageOf(kind) != nullptr) {
    return places.selector.empty() ? std::nullopt : std::optional(AtScalePath(object, places.selector).str());
  }
  const Value& labels = object["spec"]["selector"];
  const Result<api::Selector> selector = kind.gvk.kind == "ReplicationController"
                                             ? api::Selector::FromLabels(labels)
                                             : api::Selector::FromLabelSelector(labels);
  return selector.ok() ? std::optional(selector->ToString()) : std::nullopt;
}

Value ScaleOf(const api::Kind& kind, const Value& object) {
  const Places places = PlacesOf(kind);
  Value meta = api::Obj({});
  for (std::string_view key : {"name", "namespace", "uid", "resourceVersion", "creationTimestamp"}) {
    if (object["metadata"].Has(key)) meta = meta.With(key, object["metadata"][key]);
  }
  const Value managers = ManagersOfScale(kind, object["metadata"]["managedFields"]);
  if (!managers.is_null()) meta = meta.With("managedFields", managers);
  Value status = api::Obj({{"replicas", AtScalePath(object, places.status_replicas).AsInt()}});
  if (const auto selector = SelectorOf(kind, places, object); selector && !selector->empty())
    status = status.With("selector", *selector);
  const int64_t replicas = AtScalePath(object, places.replicas).AsInt();
  return api::Obj({{"apiVersion", "autoscaling/v1"},
                   {"kind", "Scale"},
                   {"metadata", meta},
                   {"spec", replicas == 0 ? Value::EmptyObject() : api::Obj({{"replicas", replicas}})},
                   {"status", status}});
}

// `current` with the replicas of `scale`; checks what a Scale must satisfy.
ApiResult<Value> WithScale(const api::Kind& kind, const Value& current, const Value& scale) {
  const Value& wanted = scale["metadata"];
  const Value& held = current["metadata"];
  const std::string_view name = held["name"].AsString();
  const int64_t replicas = scale["spec"]["replicas"].AsInt();
  if (replicas < 0) {
    return ApiStatus::Invalid("autoscaling", "Scale", name,
                              {api::InvalidCause("spec.replicas", replicas, "must be greater than or equal to 0")});
  }
  if (!wanted["uid"].empty() && wanted["uid"] != held["uid"]) {
    return ApiStatus::Conflict(kind.gvk.group, kind.plural + "/scale", name,
                               "Precondition failed: UID in precondition: " + wanted["uid"].str() +
                                   ", UID in object meta: " + held["uid"].str());
  }
  return WithNumber(current, PlacesOf(kind).replicas, replicas)
      .With({"metadata", "resourceVersion"},
            wanted["resourceVersion"].empty() ? held["resourceVersion"] : wanted["resourceVersion"]);
}

// What a request makes of the Scale of an object, with the managers of its replicas where it is an apply.
using Rescale = std::function<ApiResult<Applied>(const Value& scale)>;

ApiResult<Rescale> RescaleOf(const SharedCall& call, const api::Registry& registry, WallTime now) {
  if (call->info.verb == "update") {
    const ApiResult<Value> body = ReadObject(*call, registry, ScaleKind());
    if (!body.ok()) return body.error();
    return Rescale([wanted = *body](const Value&) { return Applied{.object = wanted, .managers = {}}; });
  }
  const ApiResult<PatchForm> form = PatchFormOf(*call);
  if (!form.ok()) return form.error();
  if (*form != PatchForm::kApply) {
    const ApiResult<PatchBody> body = PatchBody::Parse(*call, *form);
    if (!body.ok()) return body.error();
    return Rescale([call, body = *body](const Value& scale) -> ApiResult<Applied> {
      const ApiResult<Value> patched = PatchObject(*call, ScaleKind(), scale, body);
      if (!patched.ok()) return patched.error();
      return Applied{.object = *patched, .managers = {}};
    });
  }
  const ApiResult<Value> configuration = ReadConfiguration(*call, ScaleKind());
  if (!configuration.ok()) return configuration.error();
  if (ApiStatus keys = CheckConfigurationKeys(*call); !keys.ok()) return keys;
  return Rescale([call, now, configuration = *configuration](const Value& scale) {
    FieldWriter writer = WriterOf(*call, now);
    writer.kind = &ScaleKind();
    return ApplyConfiguration(writer, scale, configuration, QueryFlag(call->request, "force"),
                              [](const Value& object) { return DecodeApplied(ScaleKind(), object); });
  });
}

}  // namespace

void AnswerScale(Backend& backend, const SharedCall& call) {
  const auto answer = [&backend, call](const ApiResult<Value>& object) {
    if (!object.ok()) return call->Answer(object.error());
    const api::CustomMessage* custom = api::CustomMessageOf(*call->kind);
    if (custom != nullptr && AtScalePath(*object, custom->scale.replicas).is_null()) {
      return call->Answer(
          ApiStatus::InternalError("the spec replicas field \"" + custom->scale.replicas + "\" does not exist"));
    }
    // Clients do not see who owns the replicas.
    call->AnswerObject(200, ScaleKind(), ScaleOf(*call->kind, *object).Without({"metadata", "managedFields"}),
                       backend.env.Wall());
  };
  if (call->info.verb == "get") return backend.storage.Get(KeyOf(*call), backend.alive.Wrap(answer));
  const ApiResult<Rescale> rescale = RescaleOf(call, backend.registry, backend.env.Wall());
  if (!rescale.ok()) return call->Answer(rescale.error());
  const auto decide = [&backend, call, rescale = *rescale](const Value& current) -> ApiResult<Decision> {
    const api::Kind& kind = *call->kind;
    if (current.is_null()) return ApiStatus::NotFound(kind.gvk.group, kind.plural, call->info.name);
    const ApiResult<Applied> scale = rescale(ScaleOf(kind, current));
    if (!scale.ok()) return scale.error();
    const ApiResult<Value> named = WithAddress(*call, scale->object);
    if (!named.ok()) return named.error();
    const HookContext context = backend.ContextOf(call);
    const ApiResult<Value> admitted =
        AdmitForm({context, kind, "UPDATE", *named, ScaleOf(kind, current), "scale", ScaleKind().gvk});
    if (!admitted.ok()) return admitted.error();
    const ApiResult<Value> scaled = WithScale(kind, current, *admitted);
    if (!scaled.ok()) return scaled.error();
    if (!IsApply(*call)) return Decided(kind, Changed(backend, call, *scaled, current));
    const ApiResult<Value> built = BuildUpdate(backend.ContextOf(call), kind, WriteTarget{}, *scaled, current);
    if (!built.ok()) return built.error();
    const Value& held = current["metadata"]["managedFields"];
    return Decided(kind, Settled(*built, ManagersAfterScale(kind, held, scale->managers), current));
  };
  backend.Modify(call, decide, [answer](const ApiResult<Outcome>& outcome) {
    if (!outcome.ok()) return answer(outcome.error());
    answer(outcome->object);
  });
}

}  // namespace kp::apiserver
