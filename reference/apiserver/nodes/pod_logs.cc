#include "reference/apiserver/nodes/pod_logs.h"

#include <optional>
#include <utility>
#include <vector>

#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reference/transport/websocket_responder.h"
#include "reference/wire/websocket_handshake.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Value;

namespace {

// What a kubelet has refused, in words or as a Status.
// Source: k8s.io/apiserver/pkg/registry/generic/rest/response_checker.go.
ApiStatus RefusalOf(int code, const std::string& text, const std::string& pod) {
  const Result<Value> status = api::ParseJson(text);
  if (status.ok() && (*status)["kind"] == Value("Status")) return ApiStatus::FromValue(*status);
  if (code == 400) return ApiStatus::BadRequest(text);
  if (code == 500) return ApiStatus::InternalError(text);
  if (code == 404) return {404, "NotFound", "the server could not find the requested resource ( pods " + pod + ")"};
  return ApiStatus::FromHttp(code, text);
}

// What is no number the kubelet refuses.
// Source: kubernetes pkg/apis/core/validation/validation.go, ValidatePodLogOptions.
api::FieldCauses CheckOptions(const transport::HttpRequest& request) {
  api::FieldCauses causes;
  const auto check = [&](const char* field, int64_t least, const char* rule) {
    const auto number = ParseInt(request.Query(field));
    if (number && *number < least) causes.push_back(api::InvalidCause(field, *number, rule));
  };
  check("tailLines", 0, "must be greater than or equal to 0");
  check("limitBytes", 1, "must be greater than 0");
  if (request.HasQuery("sinceSeconds") && request.HasQuery("sinceTime")) {
    causes.push_back(api::ForbiddenCause("", "at most one of `sinceTime` or `sinceSeconds` may be specified"));
  } else {
    check("sinceSeconds", 1, "must be greater than 0");
  }
  return causes;
}

constexpr std::string_view kBase64Protocol = "base64.binary.k8s.io";

// What a WebSocket for a log speaks; nothing where the client offers only others.
// Source: NewDefaultReaderProtocols of k8s.io/streaming, pkg/httpstream/wsstream/stream.go.
std::optional<std::string> ProtocolOf(const transport::Headers& headers) {
  const std::vector<std::string> offered = wire::OfferedProtocols(headers);
  if (offered.empty()) return "";
  for (const std::string& protocol : offered) {
    if (protocol == "binary.k8s.io" || protocol == kBase64Protocol) return protocol;
  }
  return std::nullopt;
}

// One log on its way from a kubelet to a client.
class Transfer : public Relay {
 public:
  Transfer(runtime::Env& env, SharedCall call, std::unique_ptr<transport::HttpClient> kubelet)
      : Relay(std::move(call), std::move(kubelet)), env_(env) {}

  void OnHeaders(int status, const transport::Headers&) override {
    status_ = status;
    if (status != 200) return;
    if (wire::IsWebSocketRequest(call_->request.headers)) return OpenSocket();
    Begin(200, {{"content-type", "text/plain"}, {"cache-control", "no-cache, private"}});
  }
  void OnData(std::string_view bytes) override {
    if (status_ == 200) return as_base64_ ? Pass(Base64Encode(bytes)) : Pass(bytes);
    refusal_ += bytes;
  }
  // A log that breaks off is reset, so that the client does not take it for whole.
  void OnEnd(const Status& status) override {
    if (refused_) return;
    if (status_ == 200) {
      if (status.ok()) call_->responder->End();
    } else if (!status.ok()) {
      call_->Answer(ApiStatus::InternalError("the kubelet does not answer: " + status.message()));
    } else {
      call_->Answer(RefusalOf(status_, refusal_, call_->info.name));
    }
    Finish();
  }

 private:
  // Whose messages are pieces of the log, after an empty one.
  void OpenSocket() {
    const transport::Headers& headers = call_->request.headers;
    const std::optional<std::string> protocol = ProtocolOf(headers);
    std::string fault = wire::FaultOfWebSocketRequest(headers);
    if (fault.empty() && !protocol) fault = "none of the requested WebSocket protocols is supported";
    auto socket = fault.empty()
                      ? transport::AcceptWebSocket(env_, *call_->responder, wire::WebSocketAnswer(headers, *protocol),
                                                   {.text = *protocol == kBase64Protocol})
                      : nullptr;
    if (!socket) {
      status_ = 0;
      refused_ = true;
      if (fault.empty()) fault = "unable to upgrade: the connection does not speak HTTP/1.1";
      call_->Answer(protocol ? ApiStatus::BadRequest(fault) : ApiStatus(403, "Forbidden", fault));
      return Finish();
    }
    as_base64_ = *protocol == kBase64Protocol;
    SwitchTo(std::move(socket));
    Begin(101, {});
    Pass("");
  }

  runtime::Env& env_;
  int status_ = 0;
  bool as_base64_ = false;
  bool refused_ = false;  // the WebSocket
  std::string refusal_;
};

}  // namespace

PodLogs::PodLogs(runtime::Env& env, Storage& storage, const Kubelets& kubelets)
    : env_(env), storage_(storage), kubelets_(kubelets), relays_(env) {}

bool PodLogs::Knows(const RequestInfo& info) {
  return info.resource == "pods" && info.subresource == "log" && info.rest.empty() && info.verb == "get";
}

void PodLogs::Serve(const SharedCall& call) {
  if (!kubelets_.enabled()) {
    return call->Answer(ApiStatus::BadRequest("logs are not served by this cluster's nodes"));
  }
  if (api::FieldCauses causes = CheckOptions(call->request); !causes.empty()) {
    return call->Answer(ApiStatus::Invalid("", "PodLogOptions", call->info.name, std::move(causes)));
  }
  storage_.Get({call->kind, call->info.ns, call->info.name}, alive_.Wrap([this, call](ApiResult<Value> pod) {
    const ApiStatus status = pod.ok() ? Open(call, *pod) : pod.error();
    if (!status.ok()) call->Answer(status);
  }));
}

// Success: the answer will come.
ApiStatus PodLogs::Open(const SharedCall& call, const Value& pod) {
  const ApiResult<std::string> container = ContainerOf(pod, call->request.Query("container"));
  if (!container.ok()) return container.error();
  if (pod["spec"]["nodeName"].empty()) {  // it has said nothing yet
    call->AnswerBytes(204, {}, "");
    return {};
  }
  const ApiResult<std::string> address = kubelets_.AddressFor(pod);
  if (!address.ok()) return address.error();
  auto kubelet = transport::HttpClient::Create(env_, {.endpoints = {*address}, .tls = kubelets_.tls(), .http2 = false});
  if (!kubelet.ok()) return ApiStatus::InternalError(kubelet.status().message());

  std::string target = "/containerLogs/" + call->info.ns + "/" + call->info.name + "/" + *container;
  char separator = '?';
  for (const auto& [key, value] : call->request.query) {
    if (key == "container") continue;
    target += std::exchange(separator, '&') + PercentEncode(key) + "=" + PercentEncode(value);
  }
  kubelets_.Reach(*address, [&] {
    relays_.Start(std::make_unique<Transfer>(env_, call, std::move(*kubelet)),
                  {.target = std::move(target), .headers = {}, .body = ""});
  });
  return {};
}

}  // namespace kp::apiserver
