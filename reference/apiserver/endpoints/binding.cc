// Binding: a pod gets its node, once. POST pods/<name>/binding and POST bindings.
#include "reference/apiserver/endpoints/endpoint.h"
#include "reference/apiserver/kinds/core/pod/pod_binding.h"
#include "reference/apiserver/rest/body.h"
#include "reference/apiserver/rest/part_admission.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Value;

namespace {

// Upstream hands these errors on as they are, which makes a 500 of them (BindingREST.Create).
ApiStatus Aggregated(const api::FieldCauses& causes) {
  std::vector<std::string> texts;
  for (const api::FieldCause& cause : causes) texts.push_back(cause.field + ": " + cause.message);
  return {500, "", texts.size() == 1 ? texts[0] : "[" + Join(texts, ", ") + "]"};
}

}  // namespace

void CreateBinding(Backend& backend, const SharedCall& call) {
  const std::string& pod = call->info.name;  // "" where the collection is meant
  ApiResult<Value> binding = ReadObject(*call, backend.registry, api::BuiltinKind("", "v1", "Binding"));
  if (!binding.ok()) return call->Answer(binding.error());
  const Value& meta = (*binding)["metadata"];
  const std::string name = pod.empty() ? meta["name"].str() : pod;
  const Value& target = (*binding)["target"];
  if (!pod.empty() && meta["name"].AsString() != pod) {
    return call->Answer(ApiStatus::BadRequest("name in URL does not match name in Binding object"));
  }
  api::FieldCauses causes;
  if (!target["kind"].empty() && target["kind"] != Value("Node") && target["kind"] != Value("Minion")) {
    causes.push_back(api::NotSupportedCause("target.kind", target["kind"], {"Node", "<empty>"}));
  }
  if (target["name"].empty()) causes.push_back(api::RequiredCause("target.name"));
  if (!causes.empty()) return call->Answer(Aggregated(causes));
  const ObjectKey key{&api::BuiltinKind("", "v1", "Pod"), call->info.ns, name};
  // Upstream's admission looks only at bindings of pods, not of the collection, and at targets that have a kind.
  const bool has_place =
      !pod.empty() && target["kind"] == Value("Node") && backend.registry.release() >= kFirstToLabelTopology;
  const auto bind = [&backend, call, key, has_place](const Value& admitted) {
    const auto decide = [&backend, name = key.name, has_place, admitted](const Value& current) -> ApiResult<Decision> {
      if (current.is_null()) return ApiStatus::NotFound("", "pods", name);
      const Value placed = has_place ? WithTopologyOf(backend.storage, admitted["target"]["name"], admitted) : admitted;
      ApiResult<Value> bound = BindPod(current, placed, backend.env.Wall());
      if (!bound.ok()) return bound.error();
      return Decision::Write(*bound);
    };
    backend.storage.Modify(key, decide, {.dry_run = call->dry_run()},
                           backend.alive.Wrap([call](const ApiResult<Outcome>& outcome) {
                             call->Answer(outcome.ok() ? ApiStatus::Success(201) : outcome.error());
                           }));
  };
  AdmitPart(backend, call, {"CREATE", {"", "v1", "Binding"}, *binding}, bind);
}

}  // namespace kp::apiserver
