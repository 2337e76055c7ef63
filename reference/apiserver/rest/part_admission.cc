#include "reference/apiserver/rest/part_admission.h"

#include <utility>
#include <vector>

#include "reference/apiserver/admission/mutating_policies.h"
#include "reference/apiserver/webhooks/in_turn.h"

namespace kp::apiserver {

using api::ApiResult;
using api::Value;

ApiResult<Value> AdmitForm(const AdmissionRequest& request) {
  Reviews* reviews = request.context.reviews;
  AdmissionRequest changed = request;
  if (request.operation == "CONNECT") {
    if (const ApiResult<Value> admitted = MutatingPolicies().Run(request); !admitted.ok()) return admitted;
  }
  if (reviews != nullptr) {
    const ApiResult<Value> mutated = reviews->Mutate(request, nullptr);
    if (!mutated.ok()) return mutated;
    changed.object = *mutated;
  }
  return ValidateInTurn(changed);
}

void AdmitPart(Backend& backend, const SharedCall& call, const AdmittedPart& part,
               const std::function<void(const Value&)>& then) {
  if (call->reviews == nullptr) call->reviews = backend.ReviewsOf(*call);
  const HookContext context = backend.ContextOf(call);
  const ApiResult<Value> admitted =
      AdmitForm({context, *call->kind, part.operation, part.object, Value(), call->info.subresource, part.form});
  if (admitted.ok()) return then(*admitted);
  const auto again = [&backend, call, part, then] { AdmitPart(backend, call, part, then); };
  if (call->reviews != nullptr && call->reviews->WaitFor(backend.alive.Wrap(again))) return;
  call->Answer(admitted.error());
}

// Source: NewConnectOptions in kubernetes pkg/registry/core/{pod,service,node}/storage.
AdmittedPart ConnectionOf(const Call& call) {
  const std::string& part = call.info.subresource;
  std::string kind = call.kind->gvk.kind;
  Value options = api::Obj({{"apiVersion", "v1"}});
  if (part == "proxy") {
    kind += "ProxyOptions";
    if (!call.info.rest.empty()) options = options.With("path", call.info.rest);
  } else if (part == "portforward") {
    kind += "PortForwardOptions";
  } else {
    kind += part == "exec" ? "ExecOptions" : "AttachOptions";
    for (const char* flag : {"stdin", "stdout", "stderr", "tty"}) {
      if (QueryFlag(call.request, flag)) options = options.With(flag, true);
    }
    if (!call.request.Query("container").empty()) options = options.With("container", call.request.Query("container"));
    std::vector<Value> command;
    for (const auto& [name, value] : call.request.query) {
      if (name == "command") command.emplace_back(value);
    }
    if (!command.empty()) options = options.With("command", Value::Array(std::move(command)));
  }
  return {"CONNECT", {"", "v1", kind}, options.With("kind", kind)};
}

}  // namespace kp::apiserver
