#include "reference/containers/registry/fetch.h"

#include <algorithm>

#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reference/containers/registry/retry.h"
#include "reference/transport/forward_proxy.h"
#include "reference/transport/proxied_env.h"

namespace kp::containers {
namespace {

constexpr int kMostRedirects = 10;
constexpr int kMostBreaks = 5;
constexpr size_t kLargestToken = 1 << 20;
constexpr Duration kPatience = 30s;       // for the first bytes, and for more of them
constexpr size_t kSlowestUpload = 65536;  // bytes a second
constexpr Duration kLongestStall = 5min;  // of an upload; a registry needs time to verify a large layer

// What a registry says in the body of an error: {"errors": [{"code": "TOOMANYREQUESTS", "message": ...}]}, in the way
// of containerd core/remotes/docker/errcode.go. Pages for people say nothing here.
std::string ReasonIn(const std::string& complaint) {
  const auto document = api::ParseJson(complaint);
  if (!document.ok()) return "";
  const api::Value& error = (*document)["errors"][0];
  std::string code = Lower(error["code"].AsString());
  std::ranges::replace(code, '_', ' ');
  const std::string message = error["message"].str();
  if (message.find('\n') != std::string::npos) return "";
  const bool says_more = !message.empty() && Lower(message) != code;
  return (code.empty() ? "" : ": " + code) + (says_more ? ": " + message : "");
}

bool Reads(const RegistryRequest& request) { return request.method == "GET" || request.method == "HEAD"; }

std::vector<std::string> ScopesFor(const Challenge& challenge, const std::string& own) {
  std::vector<std::string> scopes;
  if (!own.empty()) scopes.push_back(own);
  for (const std::string_view scope : Split(challenge.scope, ' ')) {
    // "repository:web:pull" is a part of "repository:web:pull,push".
    if (!own.starts_with(scope)) scopes.emplace_back(scope);
  }
  return scopes;
}

std::optional<transport::ForwardProxy> ForwardProxyFor(const FetchOptions& fetch,
                                                       const transport::HttpClientOptions& server) {
  const std::string url = fetch.proxy ? fetch.proxy("http://" + server.endpoints[0]) : "";
  return transport::ForwardProxy::For(url, server, {.ca_pem = fetch.ca_pem});
}

}  // namespace

Fetcher::Fetcher(runtime::Env& env, FetchOptions options)
    : env_(env), options_(std::move(options)), silence_(env), pause_(env) {}
Fetcher::~Fetcher() = default;

void Fetcher::Get(const Url& url, const std::string& accept, Sink sink, Completion<Status> done) {
  RegistryRequest request{"GET", url, {}, ""};
  if (!accept.empty()) request.headers.Add("accept", accept);
  Fetch(std::move(request), std::move(sink), std::move(done));
}

void Fetcher::Send(RegistryRequest request, Completion<Status> done) {
  Fetch(
      std::move(request), [](std::string_view) { return Status::Ok(); }, std::move(done));
}

Result<Url> Fetcher::Next() const {
  const Url& url = request_.url;
  auto other = url.Resolve(next_);
  // Behind a proxy that ends TLS, a registry may take itself for an open one.
  if (other.ok() && other->host == url.host) other->secure |= url.secure;
  // What has a digest may come from anywhere: no other content is taken.
  if (other.ok() && url.secure && !other->secure && !request_.size)
    return Status(Code::kUnavailable, url.host + " sends us to cleartext");
  return other;
}

void Fetcher::Fetch(RegistryRequest request, Sink sink, Completion<Status> done) {
  request_ = std::move(request);
  start_ = request_.url;
  sink_ = std::move(sink);
  done_ = std::move(done);
  received_ = 0;
  sink_full_ = compressed_ = was_answered_ = false;
  digest_.clear();
  port_80_failure_.clear();
  status_ = tries_ = breaks_ = 0;
  Begin();
}

void Fetcher::Begin() {
  request_.url = start_;
  on_registry_ = !request_.elsewhere;
  request_.url.secure |= local_tls_ && on_registry_;
  authorized_ = false;
  redirects_ = 0;
  Ask();
}

transport::HttpClientOptions Fetcher::ClientOptionsFor(const Url& url) const {
  transport::HttpClientOptions options;
  options.endpoints = {url.Address()};
  options.http2 = url.secure;
  options.dial_timeout = options_.dial_timeout;
  if (!url.HasPort()) options.tls.server_name = url.host;  // the request names the host without a port, too
  if (url.secure) {
    options.tls.mode = transport::TlsOptions::Mode::kTls;
    options.tls.ca_pem = options_.ca_pem;
    options.tls.insecure = options_.unverified || (local_tls_ && on_registry_ && !options_.on_unverified);
    options.tls.certificate_pem = options_.certificate_pem;
    options.tls.key_pem = options_.key_pem;
  }
  return options;
}

Result<std::unique_ptr<transport::HttpCall>> Fetcher::Call(transport::HttpClientRequest request) {
  transport::HttpClientOptions options = ClientOptionsFor(request_.url);
  const std::string server = (request_.url.secure ? "https://" : "http://") + options.endpoints[0];
  const auto forward = request_.url.secure ? std::nullopt : ForwardProxyFor(options_, options);
  if (forward) {
    options = forward->options();
    request = forward->Rewrite(std::move(request));
  }
  const auto env = forward ? Result<runtime::Env*>(&env_) : EnvTo(server);
  if (!env.ok()) return env.status();
  if (request_.upload) return transport::Upload(**env, options, std::move(request), *request_.upload, answer_.get());
  auto& client = clients_[server];
  if (client == nullptr) {
    auto made = transport::HttpClient::Create(**env, options);
    if (!made.ok()) return made.status();
    client = std::move(*made);
  }
  return client->Stream(std::move(request), answer_.get());
}

Result<runtime::Env*> Fetcher::EnvTo(const std::string& server) {
  const std::string proxy = options_.proxy ? options_.proxy(server) : "";
  if (proxy.empty()) return &env_;
  auto& env = proxied_[proxy];
  if (env != nullptr) return env.get();
  transport::TlsOptions tls;
  tls.mode = transport::TlsOptions::Mode::kTls;
  tls.ca_pem = options_.ca_pem;
  auto made = transport::MakeProxiedEnv(env_, proxy, tls);
  if (!made.ok()) return made.status();
  env = std::move(*made);
  return env.get();
}

void Fetcher::Ask() {
  transport::HttpClientRequest request;
  request.method = request_.method;
  request.target = request_.url.target;
  request.headers = request_.headers;
  request.body = request_.body;
  const size_t size = request_.upload ? static_cast<size_t>(request_.upload->size) : request_.body.size();
  request.timeout = std::min<Duration>(kPatience + static_cast<int64_t>(size / kSlowestUpload) * 1s, kLongestStall);
  for (const auto& [name, value] : options_.headers.fields()) {
    if (on_registry_) request.headers.Add(name, value);
  }
  if (on_registry_ && !authorization_.empty()) request.headers.Set("authorization", authorization_);
  request.headers.Add("accept-encoding", "identity");
  if (received_ > 0 && !compressed_) request.headers.Add("range", "bytes=" + std::to_string(received_) + "-");
  answer_ = std::make_unique<Answer>(
      received_, Answer::Receiver{[this](std::string_view bytes) { return Take(bytes); }, [this] { AwaitMore(); },
                                  [this](const Status& ended) {
                                    silence_.Stop();
                                    env_.Post(alive_.Wrap([this, ended] { OnAnswer(ended); }));
                                  }});
  auto call = Call(std::move(request));
  if (!call.ok()) return Finish(call.status());
  answer_->Hold(std::move(*call));
}

Status Fetcher::Take(std::string_view bytes) {
  received_ += static_cast<int64_t>(bytes.size());
  Status taken = sink_(bytes);
  sink_full_ = !taken.ok();
  return taken;
}

void Fetcher::AwaitMore() {
  silence_.Start(kPatience, [this] {
    answer_->OnEnd(
        {Code::kDeadlineExceeded, request_.url.host + " sent nothing more for " + FormatDuration(kPatience)});
  });
}

void Fetcher::OnAnswer(const Status& ended) {
  const int status = answer_->status();
  was_answered_ = status != 0;
  status_ = status;
  if (const auto proxy =
          request_.url.secure ? std::nullopt : ForwardProxyFor(options_, ClientOptionsFor(request_.url))) {
    const std::string name = "proxy " + proxy->options().endpoints[0];
    if (status == 407) return Finish({Code::kUnavailable, name + " refuses: 407 Proxy Authentication Required"});
    if (!was_answered_ && ended.message().starts_with("dial "))
      return OnLoss({ended.code(), ended.message() + " (" + name + ")"});
  }
  const bool is_verified = request_.url.secure && !options_.unverified;
  if (options_.on_unverified && was_answered_ && on_registry_ && !is_verified && !WantsTls()) {
    options_.on_unverified(request_.url.host);
  }
  compressed_ |= answer_->compressed();
  if (answer_->has_content() && request_.size && !sink_full_) return OnPart(ended);
  if (!ended.ok()) return OnLoss(ended);
  next_ = answer_->Header("location");
  digest_ = answer_->Header("docker-content-digest");
  if (answer_->has_content() || (request_.method != "GET" && status / 100 == 2)) return Finish(Status::Ok());
  switch (status) {
    case 301:
    case 302:
    case 303:
    case 307:
    case 308: return Follow();
    case 401:
      if (for_tokens_ || !on_registry_ || authorized_) break;
      return Authorize();
    default: break;
  }
  if (WantsTls()) {
    local_tls_ = true;
    return Begin();
  }
  const auto wait =
      request_.once ? std::nullopt
                    : WaitBeforeRetry(status, Reads(request_) || for_tokens_, ++tries_, answer_->Header("retry-after"));
  if (wait) return pause_.Start(*wait, [this] { Ask(); });
  OnRefusal(status);
}

// Without an answer, as when a storage starts again. Source: containerd core/remotes/docker/resolver.go,
// doWithTransportRetries.
void Fetcher::OnLoss(const Status& ended) {
  const bool cannot_connect = !was_answered_ && ended.message().starts_with("dial ");
  if (cannot_connect && options_.tries_port_443 && on_registry_ && !request_.url.secure && !request_.url.HasPort()) {
    port_80_failure_ = ended.message();
    local_tls_ = true;
    return Begin();
  }
  if (cannot_connect && !port_80_failure_.empty()) {
    local_tls_ = false;
    return Finish({ended.code(), port_80_failure_ + "; " + ended.message()});
  }
  const bool unanswered = !was_answered_ && !request_.once && ended.message().starts_with("connection lost");
  const auto wait = unanswered ? WaitBeforeRetry(503, Reads(request_) || for_tokens_, ++tries_, "") : std::nullopt;
  if (!wait) return Finish(ended);
  pause_.Start(*wait, [this] { Begin(); });
}

// Registries of this machine, and mirrors that want it, are asked in cleartext, and TLS servers say in words what they
// think of that. Nobody vouches for such a registry. Source: containerd core/remotes/docker/config/hosts.go,
// ConfigureHosts.
bool Fetcher::WantsTls() const {
  const bool says_so =
      (request_.method == "HEAD" && !request_.once) || answer_->complaint().find("HTTPS") != std::string::npos;
  return answer_->status() == 400 && says_so && on_registry_ && !for_tokens_ && !request_.url.secure;
}

// Connections break. What is missing is asked for where the request began: an address that a registry gives for a part
// may be good for one request.
void Fetcher::OnPart(const Status& ended) {
  if (received_ >= *request_.size) return Finish(Status::Ok());
  if (++breaks_ <= kMostBreaks) return Begin();
  Finish(!ended.ok() ? ended
                     : Status(Code::kUnavailable, request_.url.host + " sent " + std::to_string(received_) + " of " +
                                                      std::to_string(*request_.size) + " bytes"));
}

void Fetcher::OnRefusal(int status) {
  // The query of an upload is the registry's own state, which is long and means nothing to the user.
  const std::string& target = request_.url.target;
  const std::string where = request_.url.host + (request_.upload ? target.substr(0, target.find('?')) : target);
  const std::string reason = ReasonIn(answer_->complaint());
  if (status == 404) {
    return Finish({Code::kNotFound, where + ": not found" + (request_.method == "GET" ? "" : reason)});
  }
  if (status == 413) {
    return Finish({Code::kUnavailable, where + ": status 413" + reason +
                                           "; raise the limit on the size of requests in the registry or its proxy, "
                                           "such as client_max_body_size in nginx"});
  }
  // OAuth2 rejects an expired refresh token with 400 (RFC 6749, section 5.2).
  const bool is_bad_grant = status == 400 && for_tokens_ && request_.method == "POST";
  if (status != 401 && status != 403 && !is_bad_grant) {
    return Finish({Code::kUnavailable, where + ": status " + std::to_string(status) + reason});
  }
  // Some registries say so of what they do not have, too.
  Finish({Code::kPermissionDenied, where + ": authorization failed" + reason +
                                       (options_.login ? "" : " (no login was given: " + options_.login_from + ")")});
}

// Blobs often lie elsewhere. Who we are is told to the registry alone.
void Fetcher::Follow() {
  const Url& url = request_.url;
  if (++redirects_ > kMostRedirects) return Finish({Code::kUnavailable, url.host + " sends us round in circles"});
  const auto next = Next();
  if (!next.ok()) return Finish(next.status());
  on_registry_ &= next->host == url.host && next->secure == url.secure;
  if (for_tokens_ && !on_registry_ && !request_.body.empty()) {
    return Finish({Code::kUnavailable, url.host + " redirects the identity token to another server, " + next->host});
  }
  request_.url = *next;
  Ask();
}

void Fetcher::Authorize() {
  authorized_ = true;
  const auto challenge = ChooseChallenge(answer_->Headers("www-authenticate"));
  if (!challenge.ok()) return Finish(challenge.status());
  if (challenge->scheme == "bearer") return AnswerBearer(*challenge);
  if (!options_.login) {
    return Finish(
        {Code::kPermissionDenied, request_.url.host + " asks for a login, and none was given: " + options_.login_from});
  }
  if (options_.login->user.empty() && options_.login->password.empty()) {
    return Finish(
        {Code::kPermissionDenied, request_.url.host + " asks for a user and a password, and the login has none"});
  }
  authorization_ = options_.login->Header();
  Ask();
}

// A token for this repository, from whom the registry names. Source: the distribution project's token authentication.
void Fetcher::AnswerBearer(const Challenge& challenge) {
  const Login login = options_.login.value_or(Login());
  if (!login.registry_token.empty()) {
    authorization_ = "Bearer " + login.registry_token;
    return Ask();
  }
  const auto realm = Url::Parse(challenge.realm);
  if (!realm.ok()) return Finish(realm.status());
  if (request_.url.secure && !realm->secure) {
    return Finish({Code::kPermissionDenied, request_.url.host + " requests the credentials in cleartext"});
  }
  if (!login.identity_token.empty()) return PostRefreshToken(*realm, challenge);
  GetToken(*realm, challenge);
}

void Fetcher::GetToken(Url realm, const Challenge& challenge) {
  const auto add = [&target = realm.target](const std::string& name, const std::string& value) {
    if (value.empty()) return;
    target += (target.find('?') == std::string::npos ? "?" : "&") + name + "=" + PercentEncode(value);
  };
  add("service", challenge.service);
  for (const std::string& scope : ScopesFor(challenge, options_.scope)) add("scope", scope);
  RequestToken({"GET", realm, {}, ""}, [this](const Status& ended) { OnToken(ended); });
}

// Source: the distribution project's docs/content/spec/auth/oauth.md. A token server without OAuth2 answers 404, or
// rejects the request in another way (containerd core/remotes/docker/authorizer.go), and may still accept a password.
void Fetcher::PostRefreshToken(const Url& realm, const Challenge& challenge) {
  const std::string form = "grant_type=refresh_token&client_id=kubeproof&service=" + PercentEncode(challenge.service) +
                           "&scope=" + PercentEncode(Join(ScopesFor(challenge, options_.scope), " ")) +
                           "&refresh_token=" + PercentEncode(options_.login->identity_token);
  RequestToken(
      {"POST", realm, {{"content-type", "application/x-www-form-urlencoded"}}, form},
      [this, realm, challenge](const Status& ended) {
        const bool has_password = !options_.login->password.empty();
        if (ended.code() == Code::kNotFound || (!ended.ok() && has_password)) return GetToken(realm, challenge);
        if (ended.code() != Code::kPermissionDenied) return OnToken(ended);
        Finish({Code::kPermissionDenied, "no token for " + request_.url.host +
                                             ": authorization failed: the identity token was rejected; log in again"});
      });
}

void Fetcher::RequestToken(RegistryRequest request, Completion<Status> done) {
  if (tokens_ == nullptr) {
    FetchOptions options = options_;
    options.scope.clear();
    options.tries_port_443 = false;
    tokens_ = std::make_unique<Fetcher>(env_, std::move(options));
    tokens_->for_tokens_ = true;
  }
  const std::optional<Login>& login = options_.login;
  const bool sends_password =
      request.method == "GET" && login && (login->identity_token.empty() || !login->password.empty());
  tokens_->authorization_ = sends_password ? login->Header() : "";
  token_.clear();
  const auto take = [this](std::string_view bytes) {
    token_ += bytes;
    return token_.size() <= kLargestToken ? Status::Ok() : Status(Code::kResourceExhausted, "a token is too large");
  };
  tokens_->Fetch(std::move(request), take, std::move(done));
}

void Fetcher::OnToken(const Status& ended) {
  const std::string none = "no token for " + request_.url.host + ": ";
  const bool refused = ended.code() == Code::kPermissionDenied || ended.code() == Code::kNotFound;
  if (!ended.ok() && !refused) return Finish({ended.code(), none + ended.message()});
  const auto document = api::ParseJson(refused ? "" : token_);
  std::string token = document.ok() ? (*document)["token"].str() : "";
  if (token.empty() && document.ok()) token = (*document)["access_token"].str();
  if (token.empty()) return Finish({Code::kPermissionDenied, none + "authorization failed"});
  // Until it is refused: then there is another.
  authorization_ = "Bearer " + token;
  Ask();
}

void Fetcher::Finish(const Status& status) {
  env_.Post(alive_.Wrap([this, status] {
    answer_.reset();
    std::exchange(done_, nullptr)(status);
  }));
}

}  // namespace kp::containers
