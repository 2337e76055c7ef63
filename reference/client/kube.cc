#include "reference/client/kube.h"

#include <map>

#include "reference/api/codecs/compact.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/utf8.h"
#include "reference/base/strings.h"
#include "reference/client/client_options.h"
#include "reference/client/exec_call.h"
#include "reference/client/gzip.h"
#include "reference/client/received.h"
#include "reference/client/refusal.h"
#include "reference/client/renewal.h"
#include "reference/client/resources.h"
#include "reference/client/server_place.h"
#include "reference/transport/forward_proxy.h"
#include "reference/transport/http.h"
#include "reference/transport/proxied_env.h"
#include "reference/transport/renewable.h"
#include "reference/wire/websocket_handshake.h"

namespace kp::client {
namespace {

using api::ApiResult;
using api::ApiStatus;
using api::Value;
using transport::Headers;
using transport::HttpClientRequest;
using transport::HttpResponse;

// Appends "?a=b&c=d" with what is set.
class Query {
 public:
  void Add(std::string_view name, std::string_view value) {
    if (value.empty()) return;
    text_ += text_.empty() ? "?" : "&";
    text_ += name;
    text_ += "=";
    text_ += PercentEncode(value);
  }
  const std::string& text() const { return text_; }

 private:
  std::string text_;
};

std::string_view ContentTypeOf(PatchType type) {
  switch (type) {
    case PatchType::kJson: return "application/json-patch+json";
    case PatchType::kMerge: return "application/merge-patch+json";
    case PatchType::kStrategic: return "application/strategic-merge-patch+json";
    case PatchType::kApply: return "application/apply-patch+yaml";
  }
  return "";
}

Query QueryOf(const ListOptions& options) {
  Query query;
  query.Add("labelSelector", options.label_selector);
  query.Add("fieldSelector", options.field_selector);
  query.Add("resourceVersion", options.resource_version);
  query.Add("resourceVersionMatch", options.resource_version_match);
  if (options.limit > 0) query.Add("limit", std::to_string(options.limit));
  query.Add("continue", options.continue_token);
  return query;
}

Query QueryOf(const WatchOptions& options) {
  Query query;
  query.Add("watch", "true");
  query.Add("labelSelector", options.label_selector);
  query.Add("fieldSelector", options.field_selector);
  query.Add("resourceVersion", options.resource_version);
  if (options.allow_bookmarks) query.Add("allowWatchBookmarks", "true");
  if (options.send_initial_events) {
    query.Add("sendInitialEvents", "true");
    query.Add("resourceVersionMatch", "NotOlderThan");
  }
  if (options.timeout_seconds > 0) query.Add("timeoutSeconds", std::to_string(options.timeout_seconds));
  return query;
}

Query QueryOf(const WriteOptions& options) {
  Query query;
  if (options.dry_run) query.Add("dryRun", "All");
  query.Add("fieldManager", options.field_manager);
  query.Add("fieldValidation", options.field_validation);
  if (options.force) query.Add("force", "true");
  return query;
}

Value BodyOf(const DeleteOptions& options) {
  Value body = api::Obj({{"apiVersion", "v1"}, {"kind", "DeleteOptions"}});
  switch (options.propagation) {
    case Propagation::kDefault: break;
    case Propagation::kBackground: body = body.With("propagationPolicy", "Background"); break;
    case Propagation::kForeground: body = body.With("propagationPolicy", "Foreground"); break;
    case Propagation::kOrphan: body = body.With("propagationPolicy", "Orphan"); break;
  }
  if (options.grace_period_seconds >= 0) body = body.With("gracePeriodSeconds", options.grace_period_seconds);
  if (!options.precondition_uid.empty()) {
    body = body.With({"preconditions", "uid"}, options.precondition_uid);
  }
  if (!options.precondition_resource_version.empty()) {
    body = body.With({"preconditions", "resourceVersion"}, options.precondition_resource_version);
  }
  return body;
}

ApiResult<Value> ObjectOf(const Result<HttpResponse>& response) {
  if (!response.ok()) return Unreachable(response.status());
  if (response->status >= 400) return RefusalOf(*response);
  Result<Value> parsed = api::ParseJson(response->body);
  if (!parsed.ok())
    return Unreachable(Status(Code::kDataLoss, "the response is not JSON: " + parsed.status().message()));
  return *parsed;
}

std::vector<std::pair<std::string, std::string>> IdentityOf(const KubeClientOptions& options) {
  std::vector<std::pair<std::string, std::string>> headers;
  const auto add = [&](std::string name, const std::string& value) {
    if (!value.empty()) headers.emplace_back(std::move(name), value);
  };
  if (!options.bearer_token.empty()) {
    add("authorization", "Bearer " + options.bearer_token);
  } else if (!options.password.empty()) {
    add("authorization", "Basic " + Base64Encode(options.password));
  }
  add("impersonate-user", options.impersonate_user);
  add("impersonate-uid", options.impersonate_uid);
  for (const std::string& group : options.impersonate_groups) add("impersonate-group", group);
  for (const auto& [key, value] : options.impersonate_extra) {
    headers.emplace_back("impersonate-extra-" + Lower(wire::EscapeHeaderName(key)), value);
  }
  headers.insert(headers.end(), options.headers.begin(), options.headers.end());
  return headers;
}

// The transport names the host after TlsOptions::server_name, but a kubeconfig's tls-server-name is only for TLS.
std::string HostHeaderOf(const KubeClientOptions& options) {
  const bool has_address = options.servers.size() == 1 && !options.servers[0].starts_with("unix:");
  return has_address && !options.tls.server_name.empty() ? PlaceOfServer(options.servers[0]).address : "";
}

EventType EventTypeOf(std::string_view name) {
  if (name == "ADDED") return EventType::kAdded;
  if (name == "MODIFIED") return EventType::kModified;
  if (name == "DELETED") return EventType::kDeleted;
  if (name == "BOOKMARK") return EventType::kBookmark;
  return EventType::kError;
}

// Cuts the stream into lines, one event each.
class WatchCall : public KubeWatch, private transport::HttpStreamHandler {
 public:
  WatchCall(KubeWatchHandler* handler, const WatchOptions& options)
      : handler_(handler), received_(options.received), known_(options.known) {}

  void Open(transport::HttpClient& client, HttpClientRequest request) {
    call_ = client.Stream(std::move(request), this);
  }

 private:
  // Whoever went on would never hear of that change; after an error event the objects are listed anew.
  void GiveUp(const std::string& why) {
    const std::weak_ptr<char> alive = token_;
    handler_->OnEvent(EventType::kError, Value());
    if (alive.expired()) return;
    call_.reset();
    handler_->OnEnd(Unreachable({Code::kDataLoss, why}));
  }

  void OnHeaders(int status, const Headers& headers) override {
    status_ = status;
    if (status != 200) headers_ = headers;
  }

  void OnData(std::string_view bytes) override {
    buffer_ += bytes;
    if (status_ != 200) return;
    // The handler may destroy this watch in the middle of a batch.
    std::weak_ptr<char> alive = token_;
    size_t start = 0;
    for (;;) {
      size_t end = buffer_.find('\n', start);
      if (end == std::string::npos) break;
      const std::string_view line = std::string_view(buffer_).substr(start, end - start);
      const bool is_delta = known_ && (line.starts_with("MODIFIED ") || line.starts_with("DELETED "));
      const Result<Value> event = is_delta    ? ReceivedDelta(line, known_)
                                  : received_ ? ReceivedEvent(line)
                                              : api::ParseJson(line);
      start = end + 1;
      if (!event.ok())
        return GiveUp((is_delta ? "an event cannot be read: " : "an event is not JSON: ") + event.status().message());
      handler_->OnEvent(EventTypeOf((*event)["type"].AsString()), (*event)["object"]);
      if (alive.expired()) return;
    }
    buffer_.erase(0, start);
  }

  void OnEnd(const Status& status) override {
    if (!status.ok()) return handler_->OnEnd(Unreachable(status));
    if (status_ >= 400) return handler_->OnEnd(RefusalOf({status_, headers_, buffer_}));
    handler_->OnEnd(ApiStatus());
  }

  KubeWatchHandler* handler_;
  const bool received_;
  const std::function<const Value&(std::string_view)> known_;
  std::string buffer_;
  int status_ = 0;
  Headers headers_;
  std::shared_ptr<char> token_ = std::make_shared<char>();
  std::unique_ptr<transport::HttpCall> call_;
};

class HttpKubeClient : public KubeClient, public StreamingClient, public KeepsOptions, public transport::Renewable {
 public:
  // `proxied` is null, or what `env` refers to.
  HttpKubeClient(runtime::Env& env, std::unique_ptr<runtime::Env> proxied, std::unique_ptr<transport::HttpClient> http,
                 const KubeClientOptions& options)
      : proxied_(std::move(proxied)),
        env_(env),
        options_(options),
        base_(PlaceOfServer(options.servers.empty() ? "" : options.servers[0]).path),
        host_(HostHeaderOf(options)),
        http_(std::move(http)),
        identity_(IdentityOf(options)) {}

  const KubeClientOptions* options() const override { return &options_; }

  void Get(const ObjectRef& ref, ObjectDone done) override { Call("GET", PathOf(ref), "", "", std::move(done)); }

  void List(const ObjectRef& ref, const ListOptions& options, ObjectDone done) override {
    Call("GET", PathOf(ref) + QueryOf(options).text(), "", "", std::move(done));
  }

  void Create(const ObjectRef& ref, const Value& object, const WriteOptions& options, ObjectDone done) override {
    Call("POST", PathOf(ref) + QueryOf(options).text(), "application/json", api::ToJson(object), std::move(done),
         options);
  }

  void Update(const ObjectRef& ref, const Value& object, const WriteOptions& options, ObjectDone done) override {
    Call("PUT", PathOf(ref) + QueryOf(options).text(), "application/json", api::ToJson(object), std::move(done),
         options);
  }

  void Patch(const ObjectRef& ref, PatchType type, const Value& patch, const WriteOptions& options,
             ObjectDone done) override {
    Call("PATCH", PathOf(ref) + QueryOf(options).text(), ContentTypeOf(type), api::ToJson(patch), std::move(done),
         options);
  }

  void Delete(const ObjectRef& ref, const DeleteOptions& options, ObjectDone done) override {
    Call("DELETE", PathOf(ref), "application/json", api::ToJson(BodyOf(options)), std::move(done));
  }

  std::unique_ptr<KubeWatch> Watch(const ObjectRef& ref, const WatchOptions& options,
                                   KubeWatchHandler* handler) override {
    auto watch = std::make_unique<WatchCall>(handler, options);
    HttpClientRequest request = MakeRequest("GET", PathOf(ref) + QueryOf(options).text(), "", "application/json", "");
    if (options.known) request.headers.Add(api::kCompactHeader, "1");
    watch->Open(*http_, std::move(request));
    return watch;
  }

  void Exec(const ExecRequest& exec, ObjectDone done) override {
    std::string target = PathOf({kPods, exec.ns, exec.pod, "exec"}) + "?stdout=true&stderr=true";
    if (!exec.input.empty()) target += "&stdin=true";
    if (!exec.container.empty()) target += "&container=" + PercentEncode(exec.container);
    for (const std::string& word : exec.command) target += "&command=" + PercentEncode(word);
    const uint64_t id = ++last_exec_;
    // The call is on the stack when it ends.
    const auto ended = [this, id, done = std::move(done)](ApiResult<Value> result) {
      env_.Post(alive_.Wrap([this, id] { execs_.erase(id); }));
      done(std::move(result));
    };
    auto& call = execs_[id];
    call = std::make_unique<ExecCall>(env_, exec.input, ended);
    call->Start(*this, target);
  }

  std::unique_ptr<transport::HttpCall> DialWebSocket(const std::string& target, const std::string& protocols,
                                                     UpgradeDone done) override {
    // The API server passes the header on to the kubelet, whose streams have no media type.
    HttpClientRequest request = MakeRequest("GET", target, "", "application/json, */*", "");
    Random keys = env_.random().Fork("client/websocket");
    wire::AddWebSocketRequest(protocols, keys, request.headers);
    const std::string& server = options_.servers[++last_socket_ % options_.servers.size()];
    return transport::DialUpgrade(env_, PlaceOfServer(server).address, options_.tls, std::move(request),
                                  std::move(done));
  }

  std::unique_ptr<transport::HttpCall> Relay(HttpClientRequest request,
                                             transport::HttpStreamHandler* handler) override {
    request.target = base_ + request.target;
    if (!host_.empty() && !request.headers.Has("host")) request.headers.Add("host", host_);
    for (const auto& [name, value] : identity_) request.headers.Add(name, value);
    return http_->Stream(std::move(request), handler);
  }

  void Raw(const std::string& method, const std::string& target, const std::string& content_type,
           const std::string& accept, std::string body, Completion<ApiResult<HttpResponse>> done) override {
    Send(MakeRequest(method, target, content_type, accept, std::move(body)),
         [done = std::move(done)](Result<HttpResponse> response) {
           if (response.ok()) return done(std::move(*response));
           done(Unreachable(response.status()));
         });
  }

  Status Renew(const transport::TlsOptions& tls) override {
    const Status renewed = transport::RenewCertificate(*http_, tls);
    if (renewed.ok()) options_.tls = tls;
    return renewed;
  }

 private:
  HttpClientRequest MakeRequest(std::string method, const std::string& target, std::string_view content_type,
                                std::string_view accept, std::string body) {
    HttpClientRequest request;
    request.method = std::move(method);
    request.target = base_ + target;
    request.body = std::move(body);
    request.timeout = options_.timeout;
    if (!host_.empty()) request.headers.Add("host", host_);
    if (!accept.empty()) request.headers.Add("accept", accept);
    if (!content_type.empty()) request.headers.Add("content-type", content_type);
    for (const auto& [name, value] : identity_) request.headers.Add(name, value);
    return request;
  }

  void Call(std::string method, const std::string& target, std::string_view content_type, std::string body,
            ObjectDone done, const WriteOptions& options = {}) {
    // A termination message may contain any bytes, but servers accept only UTF-8.
    body = api::ReplaceInvalidUtf8(std::move(body));
    HttpClientRequest request =
        MakeRequest(std::move(method), target, content_type, "application/json", std::move(body));
    if (options.compact) request.headers.Add(api::kCompactHeader, "1");
    Send(std::move(request), [done = std::move(done)](Result<HttpResponse> response) { done(ObjectOf(response)); });
  }

  // Only the pages of lists are large enough to be worth compressing. The simulator's servers do not compress.
  void Send(HttpClientRequest request, Completion<Result<HttpResponse>> done) {
    const auto has = [&](const char* text) { return request.target.find(text) != std::string::npos; };
    const bool wants_gzip = request.method == "GET" && options_.tls.mode != transport::TlsOptions::Mode::kPassThrough &&
                            (has("?limit=") || has("&limit="));
    if (!wants_gzip) return http_->Send(std::move(request), std::move(done));
    request.headers.Add("accept-encoding", "gzip");
    http_->Send(std::move(request),
                [done = std::move(done)](Result<HttpResponse> response) { done(Decompressed(std::move(response))); });
  }

  const std::unique_ptr<runtime::Env> proxied_;
  runtime::Env& env_;
  KubeClientOptions options_;
  const std::string base_;  // in front of each path
  const std::string host_;  // "": the transport chooses it
  uint64_t last_exec_ = 0;
  uint64_t last_socket_ = 0;
  std::map<uint64_t, std::unique_ptr<ExecCall>> execs_;
  std::unique_ptr<transport::HttpClient> http_;
  const std::vector<std::pair<std::string, std::string>> identity_;  // headers
  Alive alive_;
};

}  // namespace

Result<std::unique_ptr<KubeClient>> KubeClient::Create(runtime::Env& env, const KubeClientOptions& options) {
  transport::HttpClientOptions http;
  for (const std::string& server : options.servers) http.endpoints.push_back(PlaceOfServer(server).address);
  http.tls = options.tls;
  http.http2 = options.http2;
  http.user_agent = options.user_agent;
  if (http.tls.alpn.empty())
    http.tls.alpn = http.http2 ? std::vector<std::string>{"h2", "http/1.1"} : std::vector<std::string>{"http/1.1"};
  std::unique_ptr<runtime::Env> proxied;
  if (!options.proxy.empty()) {
    auto made = transport::MakeProxiedEnv(env, options.proxy, options.tls);
    if (!made.ok()) return made.status();
    proxied = std::move(*made);
  }
  runtime::Env& way = proxied ? *proxied : env;
  transport::HttpClientOptions cleartext = http;
  cleartext.tls.server_name.clear();  // it is only for TLS
  const auto forward = transport::ForwardProxy::For(options.proxy, cleartext, options.tls);
  auto client = forward ? forward->MakeClient(env) : transport::HttpClient::Create(way, http);
  if (!client.ok()) return client.status();
  return std::unique_ptr<KubeClient>(new HttpKubeClient(way, std::move(proxied), std::move(*client), options));
}

Status RenewCertificate(KubeClient& client, const transport::TlsOptions& tls) {
  return dynamic_cast<transport::Renewable&>(client).Renew(tls);
}

ApiStatus Unreachable(const Status& transport_error) {
  return ApiStatus(599, "Unreachable", transport_error.ToString());
}

bool IsUnreachable(const ApiStatus& status) { return status.reason() == "Unreachable"; }

std::string PathOf(const ObjectRef& ref) {
  const Resource& resource = ref.resource;
  std::string path;
  path.reserve(127);
  path.append(resource.group.empty() ? "/api" : "/apis/").append(resource.group).append("/").append(resource.version);
  if (resource.namespaced && !ref.ns.empty()) path.append("/namespaces/").append(PercentEncode(ref.ns));
  path.append("/").append(resource.plural);
  if (!ref.name.empty()) path.append("/").append(PercentEncode(ref.name));
  if (!ref.subresource.empty()) path.append("/").append(ref.subresource);
  return path;
}

}  // namespace kp::client
