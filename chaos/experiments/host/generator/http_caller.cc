#include <algorithm>

#include "chaos/experiments/host/generator/caller.h"
#include "reference/api/codecs/json.h"
#include "reference/base/network_error.h"
#include "reference/transport/client_core.h"
#include "reference/wire/grpc_frame.h"

namespace kp::chaos {
namespace {

using transport::ClientCore;

// A server may close an idle connection just as a request is sent on it. Clients then send a safe request again (RFC
// 9112, section 9.3.1). A connection that ends later than this was not idle.
constexpr Duration kIdleCloseWindow = 100ms;
constexpr int kMostRepeats = 2;
constexpr size_t kLargestReadBody = 1 << 20;
constexpr char kBoolHint[] = "it must be 1 or 0, as with `< bool 10`";

// grpc.health.v1.HealthCheckResponse{status: SERVING}
constexpr std::string_view kServing = "\x08\x01";

class HttpTrafficCall : public TrafficCall, private transport::ClientCallEvents {
 public:
  // `release` gets the client back if its connection is in a known state.
  HttpTrafficCall(runtime::Env& env, const TrafficRequest& kind,
                  std::shared_ptr<const transport::HttpClientRequest> request, std::shared_ptr<ClientCore> client,
                  std::function<void(std::shared_ptr<ClientCore>)> release)
      : TrafficCall(env),
        kind_(kind),
        request_(std::move(request)),
        client_(std::move(client)),
        release_(std::move(release)) {
    Send();
  }

  ~HttpTrafficCall() override {
    if (!has_ended_) client_->Cancel(id_);
    if (has_ended_ && release_) release_(std::move(client_));
  }

 private:
  void Send() { id_ = client_->Start(*request_, /*more=*/false, /*until_headers=*/false, this); }

  void OnHeaders(int status, wire::Headers headers) override {
    status_ = status;
    headers_ = std::move(headers);
  }

  void OnData(std::string_view bytes) override {
    const bool is_read = kind_.is_query || !kind_.expected.empty();
    const size_t kept = is_read ? kLargestReadBody : kind_.protocol == Protocol::kGrpc ? 16 : 0;
    bytes_ += std::ssize(bytes);
    body_ += bytes.substr(0, kept - body_.size());
  }

  void OnEnd(const Status& status, wire::Headers trailers, uint32_t) override {
    const bool is_lost = IsLostConnection(status.message());
    const bool may_have_been_idle = is_lost && status_ == 0 && env_.Now() - sent() < kIdleCloseWindow;
    const bool is_safe = kind_.method == "GET" || kind_.method == "HEAD";
    if (may_have_been_idle && is_safe && !release_ && repeats_++ < kMostRepeats)
      return env_.Post(alive_.Wrap([this] { Send(); }));
    has_ended_ = true;
    if (status.ok()) return End(kind_.protocol == Protocol::kGrpc ? JudgeGrpc(trailers) : JudgeHttp());
    if (IsMalformedResponse(status.message())) return End({.error = "the response is not HTTP/1"});
    const bool is_closed = IsClosedByPeer(status.message());
    End({.error = is_closed ? "the connection was closed before the end of the response" : status.message(),
         .is_cut = is_lost && !may_have_been_idle});
  }

  CallResult JudgeHttp() const {
    if (headers_.Has("grpc-status")) return {.error = "the server speaks gRPC"};
    if (kind_.is_query) return JudgeQuery();
    const bool is_good = kind_.status == 0 ? status_ < 400 : status_ == kind_.status;
    if (!is_good) return {.error = "HTTP status " + std::to_string(status_), .status = status_};
    if (kind_.status == 0 && status_ / 100 == 3 && status_ != 304)
      return {.status = status_, .is_redirect = true, .location = std::string(headers_.Get("location"))};
    if (body_.find(kind_.expected) == std::string::npos)
      return {.error = "the response lacks the expected text", .status = status_};
    return {.status = status_, .bytes = bytes_};
  }

  // Source: https://prometheus.io/docs/prometheus/latest/querying/api/#format-overview
  CallResult JudgeQuery() const {
    const auto parsed = api::ParseJson(body_);
    const api::Value response = parsed.ok() ? *parsed : api::Value();
    const auto unknown = [&](const std::string& why) {
      return CallResult{.error = why, .status = status_, .is_unknown = true};
    };
    if (response["status"].AsString() != "success") {
      return unknown("HTTP status " + std::to_string(status_) + ": " +
                     std::string(response["error"].AsString("this is not a response of Prometheus")));
    }
    const api::Value& result = response["data"]["result"];
    const bool is_scalar = response["data"]["resultType"].AsString() == "scalar";
    const api::Value samples = is_scalar ? api::Arr({api::Obj({{"value", result}})}) : result;
    if (samples.empty()) return unknown("the query has no result; " + std::string(kBoolHint));
    bool holds = true;
    for (const api::Value& sample : samples.items()) {
      const std::string value = sample["value"][1].str();
      if (value != "0" && value != "1") return unknown("the query's value is " + value + "; " + kBoolHint);
      holds = holds && value == "1";
    }
    return {.error = holds ? "" : "the query's value is 0", .status = status_};
  }

  CallResult JudgeGrpc(const wire::Headers& trailers) const {
    const std::optional<Status> outcome = wire::StatusOfTrailers(trailers.Has("grpc-status") ? trailers : headers_);
    if (!outcome) return {.error = "HTTP status " + std::to_string(status_) + " without a gRPC status"};
    if (!outcome->ok()) return {.error = "gRPC status " + outcome->ToString(), .status = status_};
    const bool is_down =
        kind_.path == kGrpcHealthCheck && body_ != wire::GrpcPrefix(kServing.size()) + std::string(kServing);
    return {.error = is_down ? "the health check does not report SERVING" : "", .status = status_};
  }

  const TrafficRequest& kind_;
  const std::shared_ptr<const transport::HttpClientRequest> request_;
  std::shared_ptr<ClientCore> client_;
  const std::function<void(std::shared_ptr<ClientCore>)> release_;
  uint64_t id_ = 0;
  int repeats_ = 0;
  bool has_ended_ = false;
  int status_ = 0;
  wire::Headers headers_;
  std::string body_;
  int64_t bytes_ = 0;
  Alive alive_;
};

transport::HttpClientRequest WireRequest(const GeneratorSettings& settings, const TrafficRequest& kind,
                                         const TrafficCredentials& credentials) {
  transport::HttpClientRequest request{.method = kind.method, .target = kind.path, .body = kind.body, .timeout = 0s};
  request.headers = {{"host", settings.host}, {"user-agent", "kubeproof-audit"}};
  if (kind.protocol == Protocol::kGrpc) {
    request.headers.Add("content-type", "application/grpc");
    request.headers.Add("te", "trailers");
    request.body.insert(0, wire::GrpcPrefix(kind.body.size()));
  } else if (!kind.body.empty()) {
    const bool is_json = kind.body.starts_with('{') || kind.body.starts_with('[');
    request.headers.Add("content-type", is_json ? "application/json" : "text/plain");
  }
  for (const auto* headers : {&settings.headers, &credentials.headers}) {
    for (const auto& [name, value] : *headers) request.headers.Set(name, value);
  }
  return request;
}

transport::HttpClientOptions ClientOptionsFor(const GeneratorSettings& settings, const TrafficRequest& kind,
                                              const TrafficCredentials& credentials, std::string_view host) {
  const bool needs_http2 = kind.protocol == Protocol::kGrpc || kind.version == "2";
  // The generator's own timeout comes first.
  transport::HttpClientOptions options{.http2 = needs_http2 || (kind.tls && kind.version.empty()),
                                       .dial_timeout = settings.timeout + 5s};
  if (!kind.tls) return options;
  options.tls = credentials.tls;
  options.tls.mode = transport::TlsOptions::Mode::kTls;
  // Like the kubelet's probes, requests without credentials accept any server.
  options.tls.insecure = options.tls.ca_pem.empty() && credentials.headers.empty();
  options.tls.server_name = settings.server_name.empty() ? host.substr(0, host.rfind(':')) : settings.server_name;
  if (needs_http2) options.tls.alpn = {"h2"};
  return options;
}

class HttpCaller : public TrafficCaller {
 public:
  HttpCaller(runtime::Env& env, const GeneratorSettings& settings, TrafficRequest kind,
             const TrafficCredentials& credentials)
      : env_(env),
        kind_(std::move(kind)),
        request_(WireRequest(settings, kind_, credentials)),
        last_request_(request_),
        options_(ClientOptionsFor(settings, kind_, credentials, request_.headers.Get("host"))) {
    // The server then closes the connection, so that no port of this pod stays in TIME_WAIT.
    if (!options_.http2) last_request_.headers.Set("connection", "close");
  }

  Result<std::unique_ptr<ClientCore>> NewClient(const std::string& address) {
    transport::HttpClientOptions options = options_;
    options.endpoints = {address};
    return ClientCore::Create(env_, std::move(options));
  }

  std::unique_ptr<TrafficCall> Start(const std::string& address, std::optional<int64_t> number) override {
    Clients& clients = clients_[address];
    if (number) {
      std::shared_ptr<ClientCore>& client = clients.persistent[*number];
      if (!client) client = *NewClient(address);
      return std::make_unique<HttpTrafficCall>(env_, kind_, Numbered(request_), client, nullptr);
    }
    if (clients.spare.empty()) clients.spare.emplace_back(*NewClient(address));
    std::shared_ptr<ClientCore> client = std::move(clients.spare.back());
    clients.spare.pop_back();
    const auto release = [this, address](std::shared_ptr<ClientCore> used) {
      used->Reset();
      clients_[address].spare.push_back(std::move(used));
    };
    return std::make_unique<HttpTrafficCall>(env_, kind_, Numbered(last_request_), std::move(client), release);
  }

  void KeepOnly(const std::vector<std::string>& addresses) override {
    std::erase_if(clients_, [&](const auto& entry) { return std::ranges::count(addresses, entry.first) == 0; });
  }

 private:
  std::shared_ptr<const transport::HttpClientRequest> Numbered(const transport::HttpClientRequest& request) {
    // Other requests are not copied, which would cost rate.
    if (!is_numbered_) return {std::shared_ptr<void>(), &request};
    auto numbered = std::make_shared<transport::HttpClientRequest>(request);
    const std::string number = std::to_string(++number_);
    for (std::string* text : {&numbered->target, &numbered->body}) {
      for (size_t at = 0; (at = text->find(kRequestNumber, at)) != std::string::npos;)
        text->replace(at, kRequestNumber.size(), number);
    }
    return numbered;
  }

  struct Clients {
    std::map<int64_t, std::shared_ptr<ClientCore>> persistent;
    std::vector<std::shared_ptr<ClientCore>> spare;  // without connections; a new one would parse the certificates
  };

  runtime::Env& env_;
  const TrafficRequest kind_;
  const transport::HttpClientRequest request_;
  transport::HttpClientRequest last_request_;  // of its connection
  const transport::HttpClientOptions options_;
  const bool is_numbered_ = kind_.protocol == Protocol::kHttp && !kind_.is_query &&
                            (kind_.path + kind_.body).find(kRequestNumber) != std::string::npos;
  // Several traffic pods may call one workload.
  int64_t number_ = env_.random().Between(1, 999'999) * 1'000'000;
  std::map<std::string, Clients> clients_;
};

}  // namespace

Result<std::unique_ptr<TrafficCaller>> MakeHttpCaller(runtime::Env& env, const GeneratorSettings& settings,
                                                      const TrafficRequest& request,
                                                      const TrafficCredentials& credentials) {
  auto caller = std::make_unique<HttpCaller>(env, settings, request, credentials);
  if (Status valid = caller->NewClient(settings.address).status(); !valid.ok()) return valid;
  return std::unique_ptr<TrafficCaller>(std::move(caller));
}

}  // namespace kp::chaos
