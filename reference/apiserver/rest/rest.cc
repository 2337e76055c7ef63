#include "reference/apiserver/rest/rest.h"

#include <algorithm>

#include "reference/apiserver/endpoints/endpoint.h"
#include "reference/apiserver/rest/object_patch.h"
#include "reference/apiserver/rest/write_options.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;

namespace {

// Verbs that need a name, those that must not have one, and scopes that do not fit: paths that upstream does
// not route.
bool IsRouted(const api::Kind& kind, const RequestInfo& info) {
  const bool every_namespace = kind.namespaced && info.ns.empty();
  if (every_namespace && info.verb != "list" && info.verb != "watch") return false;
  if (info.verb == "create") return info.name.empty() != !info.subresource.empty();
  if (info.verb == "update" || info.verb == "patch") return !info.name.empty();
  return true;
}

// Nothing is served there, whatever the method.
bool IsNowhere(const api::Kind& kind, const RequestInfo& info) {
  const bool misplaced = !kind.namespaced && !info.ns.empty() && kind.plural != "namespaces";
  return misplaced || !info.rest.empty();
}

}  // namespace

void ServeResource(Backend& backend, const SharedCall& call) {
  const RequestInfo& info = call->info;
  const api::Kind& kind = *call->kind;
  const auto not_allowed = [&] { return ApiStatus::MethodNotAllowed(kind.gvk.group, kind.plural, info.verb); };
  if (IsNowhere(kind, info)) return call->Answer(ApiStatus::PathNotFound());
  if (!IsRouted(kind, info)) return call->Answer(not_allowed());
  if (info.verb == "patch") {
    if (const ApiResult<PatchForm> form = PatchFormOf(*call); !form.ok()) return call->Answer(form.error());
  }
  if (ApiStatus status = CheckWriteOptions(*call); !status.ok()) return call->Answer(status);
  if (info.subresource.empty() && !kind.HasVerb(info.verb)) return call->Answer(not_allowed());
  const api::Subresource* part = kind.FindSubresource(info.subresource);
  if (part != nullptr && std::ranges::find(part->verbs, info.verb) == part->verbs.end()) {
    const std::string name = kind.plural + "/" + info.subresource;
    return call->Answer(ApiStatus::MethodNotAllowed(kind.gvk.group, name, info.verb));
  }
  if (const Endpoint endpoint = EndpointOf(kind, info.subresource)) return endpoint(backend, call);
  if (info.verb == "get") return GetResource(backend, call);
  if (info.verb == "update") return UpdateResource(backend, call);
  if (info.verb == "patch") return PatchResource(backend, call);
  if (!info.subresource.empty()) return call->Answer(not_allowed());
  if (info.verb == "list") return ListResource(backend, call);
  if (info.verb == "watch") return WatchResource(backend, call);
  if (info.verb == "create") return CreateResource(backend, call);
  if (info.verb == "delete") return DeleteResource(backend, call);
  if (info.verb == "deletecollection") return DeleteCollection(backend, call);
  call->Answer(not_allowed());
}

}  // namespace kp::apiserver
