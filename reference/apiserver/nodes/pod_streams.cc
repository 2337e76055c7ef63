#include "reference/apiserver/nodes/pod_streams.h"

#include <utility>

#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Value;

namespace {

// The kubelet's names for what core/v1 PodExecOptions calls otherwise.
std::string QueryForKubelet(const transport::HttpRequest& request) {
  std::string query;
  char separator = '?';
  for (const auto& [name, kubelets] :
       {std::pair{"stdin", "input"}, {"stdout", "output"}, {"stderr", "error"}, {"tty", "tty"}}) {
    if (QueryFlag(request, name)) query += std::exchange(separator, '&') + std::string(kubelets) + "=1";
  }
  for (const auto& [name, value] : request.query) {
    if (name == "command") query += std::exchange(separator, '&') + ("command=" + PercentEncode(value));
  }
  return query;
}

// Of a client that forwards by channels: it names the ports when it connects (core/v1 PodPortForwardOptions).
ApiResult<std::string> PortsForKubelet(const transport::HttpRequest& request) {
  std::string ports;
  for (const auto& [name, value] : request.query) {
    if (name != "ports") continue;
    for (std::string_view port : Split(value, ',')) {
      const int64_t number = ParseInt(port).value_or(-1);
      if (number < 0 || number > 65535) return ApiStatus::BadRequest("ports: " + Quote(port) + " is not a port");
      ports += (ports.empty() ? "?port=" : ",") + std::to_string(number);
    }
  }
  return ports;
}

// Upstream passes the Accept header on to the kubelet, whose streams have no media type, unless it translates version 5
// of the protocol itself. Observed on Kubernetes 1.34.3.
bool AcceptsStream(const transport::HttpRequest& request) {
  const std::string_view accept = request.headers.Get("accept");
  return accept.empty() || accept.find("*/*") != std::string_view::npos ||
         request.headers.Get("sec-websocket-protocol").find("v5.channel.k8s.io") != std::string_view::npos;
}

void OnNoAnswer(Call& call, const Status& why) {
  call.Answer(ApiStatus::InternalError("the kubelet does not answer: " + why.message()));
}

void OnRefusal(Call& call, const transport::HttpResponse& answer) {
  const Result<Value> refusal = api::ParseJson(answer.body);
  call.Answer(refusal.ok() ? ApiStatus::FromValue(*refusal) : ApiStatus::FromHttp(answer.status, answer.body));
}

}  // namespace

PodStreams::PodStreams(runtime::Env& env, Storage& storage, const Kubelets& kubelets)
    : storage_(storage), kubelets_(kubelets), upgrades_(env) {}

bool PodStreams::Knows(const RequestInfo& info) {
  return info.resource == "pods" &&
         (info.subresource == "exec" || info.subresource == "attach" || info.subresource == "portforward");
}

void PodStreams::Serve(const SharedCall& call) {
  if (call->info.verb != "get" && call->info.verb != "create") return call->Answer(ApiStatus::MethodNotAllowed());
  if (!kubelets_.enabled()) {
    return call->Answer(ApiStatus::ServiceUnavailable("this apiserver has no client certificate for kubelets"));
  }
  storage_.Get({call->kind, call->info.ns, call->info.name}, alive_.Wrap([this, call](ApiResult<Value> pod) {
    const ApiStatus status = pod.ok() ? Open(call, *pod) : pod.error();
    if (!status.ok()) call->Answer(status);
  }));
}

ApiResult<std::string> PodStreams::TargetOf(const Call& call, const Value& pod) {
  const std::string which = "/" + call.info.ns + "/" + call.info.name;
  if (call.info.subresource == "portforward") {
    const ApiResult<std::string> ports = PortsForKubelet(call.request);
    return ports.ok() ? ApiResult<std::string>("/portForward" + which + *ports) : ports;
  }
  const ApiResult<std::string> container = ContainerOf(pod, call.request.Query("container"));
  if (!container.ok()) return container.error();
  return "/" + call.info.subresource + which + "/" + *container + QueryForKubelet(call.request);
}

// Success: the answer will come.
ApiStatus PodStreams::Open(const SharedCall& call, const Value& pod) {
  const ApiResult<std::string> target = TargetOf(*call, pod);
  if (!target.ok()) return target.error();
  const ApiResult<std::string> address = kubelets_.AddressFor(pod);
  if (!address.ok()) return address.error();
  if (IsUpgrade(call->request) && !AcceptsStream(call->request)) return ApiStatus::NotAcceptable({"*/*"});
  transport::HttpClientRequest request{.method = call->request.method, .target = *target};
  request.headers = AboutUpgrade(call->request.headers);
  kubelets_.Reach(*address, [&] {
    upgrades_.Join(call, {.address = *address,
                          .tls = kubelets_.tls(),
                          .request = std::move(request),
                          .fail = OnNoAnswer,
                          .refuse = OnRefusal});
  });
  return {};
}

}  // namespace kp::apiserver
