#include "reference/apiserver/aggregation/extension_proxy.h"

#include <algorithm>
#include <utility>

#include "reference/apiserver/audit/record.h"
#include "reference/apiserver/auth/proxy_identity.h"
#include "reference/base/strings.h"

namespace kp::apiserver {
namespace {

constexpr Duration kPatience = 60s;
// Clients wait for what all servers say of themselves before they do anything.
constexpr Duration kDiscoveryPatience = 5s;

// In the words of Go's http.Error.
void AnswerPlainly(Call& call, int code, const std::string& text) {
  call.AnswerText(code, "text/plain; charset=utf-8", text + "\n");
}

void AnswerUnreachable(Call& call, const Status& why) {
  AnswerPlainly(call, 503, "error trying to reach service: " + why.message());
}

class ExtensionAnswer : public Relay {
 public:
  using Relay::Relay;

  void OnHeaders(int status, const transport::Headers& headers) override {
    is_started_ = true;
    is_redirect_ = status >= 300 && status < 400 && headers.Has("location");
    if (is_redirect_) {
      AnswerPlainly(*call_, 502, "the backend attempted to redirect this request, which is not permitted");
    } else {
      Begin(status, PassedOn(headers));
    }
  }
  void OnData(std::string_view bytes) override {
    if (!is_redirect_) Pass(bytes);
  }
  // An answer that breaks off is reset, so that the client does not take it for whole.
  void OnEnd(const Status& status) override {
    if (!is_started_) {
      AnswerUnreachable(*call_, status);
    } else if (status.ok() && !is_redirect_) {
      call_->responder->End();
    } else if (call_->audit != nullptr) {
      call_->audit->Abort();
    }
    Finish();
  }

 private:
  bool is_started_ = false;
  bool is_redirect_ = false;
};

// The client's address behind those that proxies before this server have noted.
void AddForwarded(const std::string& peer, transport::Headers& headers) {
  const std::string client = peer.substr(0, peer.rfind(':'));
  const std::string before(headers.Get("x-forwarded-for"));
  headers.Set("x-forwarded-for", before.empty() ? client : before + ", " + client);
}

}  // namespace

ExtensionProxy::ExtensionProxy(runtime::Env& env, ExtensionServers& servers)
    : servers_(servers), relays_(env), upgrades_(env) {}

void ExtensionProxy::Serve(const SharedCall& call, const api::ApiServiceView& api) {
  const api::ApiResult<ServicePlaces> places =
      api.IsAvailable() ? servers_.PlacesOf(api) : api::ApiStatus::ServiceUnavailable("");
  if (!places.ok()) return AnswerPlainly(*call, 503, "service unavailable");
  const std::string& address = servers_.Choose(*places);
  const bool is_discovery = !call->info.is_resource && std::ranges::count(call->info.path, '/') == 3;
  transport::HttpClientRequest request{.method = call->request.method,
                                       .target = call->request.target,
                                       .headers = PassedOn(call->request.headers),
                                       .body = call->request.body,
                                       .timeout = is_discovery ? kDiscoveryPatience : kPatience};
  SpeakFor(call->user, request.headers);
  AddForwarded(call->request.peer.address, request.headers);
  request.headers.Set("audit-id", call->audit_id);
  if (IsUpgrade(call->request)) {
    return servers_.Visit(*places, [&] { Join(call, api, address, std::move(request)); });
  }
  auto client = servers_.ClientOf(api, address);
  if (!client.ok()) return AnswerPlainly(*call, 500, client.status().message());
  servers_.Visit(
      *places, [&] { relays_.Start(std::make_unique<ExtensionAnswer>(call, std::move(*client)), std::move(request)); });
}

void ExtensionProxy::Join(const SharedCall& call, const api::ApiServiceView& api, const std::string& address,
                          transport::HttpClientRequest request) {
  for (const char* name : {"connection", "upgrade"}) {
    request.headers.Set(name, std::string(call->request.headers.Get(name)));
  }
  request.body.clear();
  upgrades_.Join(call, {.address = address,
                        .tls = servers_.TlsFor(api),
                        .request = std::move(request),
                        .fail = AnswerUnreachable,
                        .refuse = [](Call& refused, const transport::HttpResponse& answer) {
                          refused.AnswerBytes(answer.status, PassedOn(answer.headers), answer.body);
                        }});
}

}  // namespace kp::apiserver
