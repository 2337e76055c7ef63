#include "conformance/behaviours/cases/requests.h"

#include <utility>

#include "fixtures/servers/forwarded_port.h"
#include "fixtures/servers/selected_metrics.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reference/client/exec_call.h"
#include "reference/client/gzip.h"
#include "reference/client/refusal.h"

namespace kp::conformance::cases {
namespace {

using transport::HttpClientRequest;
using transport::HttpResponse;

// It is longer than the API server lets a request take.
constexpr Duration kTimeout = 90s;
constexpr int64_t kMostCopies = 50;

HttpClientRequest RequestOf(std::string_view line, const Value& step) {
  const size_t space = line.find(' ');
  const Value& body = step["body"];
  HttpClientRequest request{.method = std::string(line.substr(0, space)),
                            .target = std::string(line.substr(space + 1)),
                            .headers = {{"accept", step["accept"].AsString("application/json")}},
                            .body = body.is_null() || body.is_string() ? body.str() : api::ToJson(body),
                            .timeout = kTimeout};
  const std::string_view type = step["type"].AsString(request.body.empty() ? "" : "application/json");
  if (!type.empty()) request.headers.Add("content-type", type);
  for (const auto& [name, values] : step["headers"].members()) {
    const Value list = values.is_array() ? values : Arr({values});
    for (const Value& value : list.items()) request.headers.Add(Lower(name.text()), value.AsString());
  }
  return request;
}

// The events of a watch, one in each line.
Value EventsIn(std::string_view text) {
  std::vector<Value> events;
  for (const std::string_view line : Split(text, '\n')) {
    if (const Result<Value> event = api::ParseJson(line); event.ok()) events.push_back(*event);
  }
  return Value::Array(std::move(events));
}

Value Described(const HttpResponse& response, const Value& step) {
  Value headers = Value::EmptyObject();
  for (const auto& [name, value] : response.headers.fields()) {
    const std::string key = Lower(name);
    headers = headers.With(key, headers.Has(key) ? headers[key].str() + "\n" + std::string(value) : std::string(value));
  }
  const Result<HttpResponse> plain = client::Decompressed(response);
  const std::string_view text = plain.ok() ? std::string_view(plain->body) : "";
  if (step.Has("metrics") && response.status == 200)
    return fixtures::SelectMetrics(text, step["metrics"]).With("status", response.status).With("headers", headers);
  const Result<Value> parsed = api::ParseJson(text);
  const Value described = Obj({{"status", response.status},
                               {"headers", headers},
                               {"text", text},
                               {"size", static_cast<int64_t>(response.body.size())},
                               {"body", parsed.ok() ? *parsed : Value()}});
  const bool is_watch = step["request"].AsString().find("watch=") != std::string_view::npos;
  return is_watch ? described.With("events", EventsIn(text)) : described;
}

}  // namespace

fixtures::Identity IdentityOf(const Value& as) {
  fixtures::Identity identity{.user = as["user"].str(),
                              .bearer_token = as["token"].str(),
                              .anonymous = as["anonymous"].AsBool(),
                              .acts_as = as["impersonates"].str()};
  for (const Value& group : as["groups"].items()) identity.groups.push_back(group.str());
  for (const Value& group : as["impersonatedGroups"].items()) identity.acts_as_groups.push_back(group.str());
  return identity;
}

// A request, which its destruction cancels.
class Requests::Call final : private transport::HttpStreamHandler {
 public:
  Call(client::KubeClient& client, const HttpClientRequest& request, int64_t& ended_calls)
      : ended_calls_(ended_calls), call_(client::Relay(client, request, this)) {}

  const HttpResponse& response() const { return response_; }
  const Status& outcome() const { return outcome_; }
  // Its place among the calls that have ended, from 1. It is 0 until then.
  int64_t order() const { return order_; }

 private:
  void OnHeaders(int status, const transport::Headers& headers) override { response_ = {status, headers, ""}; }
  void OnData(std::string_view bytes) override { response_.body += bytes; }
  void OnEnd(const Status& status) override {
    outcome_ = status;
    order_ = ++ended_calls_;
  }

  int64_t& ended_calls_;
  HttpResponse response_;
  Status outcome_;
  int64_t order_ = 0;
  std::unique_ptr<transport::HttpCall> call_;
};

// The requests of one step. Each member uses those before it.
struct Requests::Batch {
  std::unique_ptr<runtime::Env> forwarding;
  std::unique_ptr<client::KubeClient> client;  // null for the cluster's own
  std::vector<std::unique_ptr<Call>> calls;
};

Requests::Requests(Context& t, Variables& variables) : t_(t), variables_(variables) {}
Requests::~Requests() = default;

Context::ApiResult Requests::Send(std::string_view line, const Value& step) {
  const HttpClientRequest request = RequestOf(line, step);
  if (step.Has("background")) {
    const Batch* batch = (background_[step["save"].str()] = Start(request, step)).get();
    variables_.SetReader(step["save"].str(), [batch, step] {
      std::vector<Value> responses;
      for (const auto& call : batch->calls)
        responses.push_back(Described(call->response(), step).With("order", call->order()));
      return Value::Array(std::move(responses));
    });
    return Value();
  }
  const auto response = step.Has("headers") || step.Has("forward")
                            ? SendOnce(request, step)
                            : t_.Raw(request.method, request.target, std::string(request.headers.Get("content-type")),
                                     std::string(request.headers.Get("accept")), request.body);
  if (!response.ok()) return response.error();
  return Described(*response, step);
}

std::unique_ptr<Requests::Batch> Requests::Start(const HttpClientRequest& request, const Value& step) {
  const int64_t copies = step["background"].AsInt(1);
  if (copies > kMostCopies) t_.Fail("the test sends too many requests at once");
  const bool is_own =
      request.method == "GET" || request.method == "POST" || request.target.find(t_.ns()) != std::string::npos;
  if (!is_own) t_.Fail("the test changes an object outside its namespace: " + request.target);
  auto batch = std::make_unique<Batch>();
  Result<std::unique_ptr<client::KubeClient>> client = std::unique_ptr<client::KubeClient>();
  if (const Value& to = step["forward"]; to.is_object()) {
    const int port = static_cast<int>(to["port"].AsInt());
    batch->forwarding = fixtures::ForwardingEnv(t_.cluster().env(), t_.cluster().client(),
                                                {to.Has("in") ? to["in"].str() : t_.ns(), to["pod"].str(), port});
    // The server never gets the credentials of the kubeconfig, because its certificate is not verified.
    client::KubeClientOptions options{.servers = {"localhost:" + std::to_string(port)}, .http2 = false};
    options.bearer_token = step["as"]["token"].str();
    if (to["tls"].AsBool()) options.tls = {.mode = transport::TlsOptions::Mode::kTls, .insecure = true};
    client = client::KubeClient::Create(*batch->forwarding, options);
  } else if (step.Has("as")) {
    client = t_.cluster().ClientAs(IdentityOf(step["as"]));
  }
  if (!client.ok()) t_.NotApplicable("cannot act as another user: " + client.status().message());
  batch->client = std::move(*client);
  for (int64_t i = 0; i < copies; ++i) {
    batch->calls.push_back(
        std::make_unique<Call>(batch->client ? *batch->client : t_.cluster().client(), request, ended_calls_));
  }
  return batch;
}

api::ApiResult<HttpResponse> Requests::SendOnce(const HttpClientRequest& request, const Value& step) {
  std::unique_ptr<Batch> batch;
  t_.Once([&] {
    batch = Start(request, step);
    t_.cluster().Pump([&] { return batch->calls[0]->order() > 0; }, kTimeout);
  });
  const Call& call = *batch->calls[0];
  if (call.order() == 0) return client::Unreachable({Code::kDeadlineExceeded, "no answer"});
  if (!call.outcome().ok()) return client::Unreachable(call.outcome());
  const bool is_of_other = step.Has("forward") || request.headers.Has("impersonate-user");
  if (call.response().status >= 400 && !is_of_other) t_.CheckRefusal(client::RefusalOf(call.response()));
  return call.response();
}

}  // namespace kp::conformance::cases
