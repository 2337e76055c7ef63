// A request goes through Handle, Enqueue, Authorize and Route, in this order; how the server starts follows.
#include "reference/apiserver/server.h"

#include "reference/api/codecs/json.h"
#include "reference/api/codecs/protobuf_codec.h"
#include "reference/api/custom_schema.h"
#include "reference/apiserver/addresses/ip_range.h"
#include "reference/apiserver/addresses/service_addresses.h"
#include "reference/apiserver/addresses/service_ranges.h"
#include "reference/apiserver/aggregation/aggregator.h"
#include "reference/apiserver/audit/trail.h"
#include "reference/apiserver/auth/impersonation.h"
#include "reference/apiserver/auth/issuer_documents.h"
#include "reference/apiserver/auth/policy_cache.h"
#include "reference/apiserver/auth/protocol_token.h"
#include "reference/apiserver/auth/trust_config.h"
#include "reference/apiserver/bootstrap.h"
#include "reference/apiserver/custom/custom_kinds.h"
#include "reference/apiserver/fairness/fairness.h"
#include "reference/apiserver/health.h"
#include "reference/apiserver/kinds/feature_gates.h"
#include "reference/apiserver/metrics.h"
#include "reference/apiserver/nodes/http_proxy.h"
#include "reference/apiserver/nodes/metrics_api.h"
#include "reference/apiserver/nodes/pod_logs.h"
#include "reference/apiserver/nodes/pod_streams.h"
#include "reference/apiserver/podmetrics/pod_metrics_api.h"
#include "reference/apiserver/rest/call.h"
#include "reference/apiserver/rest/documents.h"
#include "reference/apiserver/rest/part_admission.h"
#include "reference/apiserver/rest/request_timeout.h"
#include "reference/apiserver/rest/rest.h"
#include "reference/apiserver/storage/compaction.h"
#include "reference/apiserver/webhooks/webhook_client.h"
#include "reference/apiserver/webhooks/webhooks.h"
#include "reference/base/strings.h"
#include "reference/client/etcd_failover.h"
#include "reference/metrics/common.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Value;

namespace {

// Their objects have no form in protobuf here.
bool IsInProtobuf(const api::Kind& kind) {
  return api::CustomSchemaOf(kind) == nullptr && kind.gvk.group != "apiextensions.k8s.io";
}

bool AcceptsOnlyProtobuf(const Call& call) {
  return std::ranges::all_of(ParseAccept(call.request.headers.Get("accept")),
                             [](const MediaRange& range) { return range.type == api::kProtobufMediaType; });
}

// Whether `path` is in one of the trees that the server has, all of which are read-only.
bool IsInOwnTree(std::string_view path) {
  constexpr std::string_view kRoots[] = {"",        ".well-known", "api",    "apis",   "healthz", "livez",
                                         "metrics", "openapi",     "openid", "readyz", "version"};
  ConsumePrefix(path, "/");
  return std::ranges::count(kRoots, path.substr(0, path.find('/'))) > 0;
}

// As upstream's.
constexpr size_t kMaxBody = 3 * 1024 * 1024;

// The body of an answer to a request that was refused before it was read.
std::string Refusal(int status) {
  if (status != 413) return api::ToJson(ApiStatus::FromHttp(status, "").ToValue());
  return api::ToJson(ApiStatus::RequestEntityTooLarge("limit is " + std::to_string(kMaxBody)).ToValue());
}

ApiStatus NoSuchResource(const RequestInfo& info) {
  if (info.group != "policy" || info.resource != "podsecuritypolicies") return ApiStatus::PathNotFound();
  return {404, "NotFound",
          "the server could not find the requested resource: PodSecurityPolicy was removed in Kubernetes 1.25; label "
          "namespaces with pod-security.kubernetes.io/enforce instead"};
}

// What the audit log says of a version that is on its way out. `call` has a warning of one that a cluster defines.
// Source: k8s.io/apiserver v0.37.3 pkg/endpoints/metrics/metrics.go, MonitorRequest.
void NoteDeprecation(const Call& call) {
  const std::string_view warning = DeprecationOf(*call.kind);
  if (warning.empty() && call.custom_deprecation.empty()) return;
  call.audit->Annotate("k8s.io/deprecated", "true");
  constexpr std::string_view kEnd = "unavailable in v";
  const size_t end = warning.find(kEnd);
  if (end == std::string_view::npos) return;
  const std::string_view release = warning.substr(end + kEnd.size());
  call.audit->Annotate("k8s.io/removed-release", release.substr(0, release.find('+')));
}

class ServerImpl : public Server {
 public:
  ServerImpl(runtime::Env& env, const ServerOptions& options, std::unique_ptr<client::EtcdClient> store);
  Status Init();

  void Handle(transport::HttpRequest request, std::shared_ptr<transport::HttpResponder> responder) override;
  Status Listen(runtime::Task on_ready) override;
  Status ListenAlso(const std::string& address) override { return http_->Listen(address); }
  std::string Address() const override { return http_ ? http_->Address() : options_.address; }
  bool ready() const override { return ready_; }
  void Start(runtime::Task on_ready) override;

 private:
  static bool IsWatch(const Call& call) { return call.info.verb == "watch"; }
  void Refuse(const SharedCall& call, const ApiStatus& status);
  void Enqueue(const SharedCall& call);
  void Deny(const SharedCall& call, const ApiStatus& status, void (ServerImpl::*again)(const SharedCall&));
  void Authorize(const SharedCall& call);
  void Route(const SharedCall& call);
  void TakeCustomKind(Call& call) const;
  std::vector<const api::Kind*> EquivalentsOf(const api::Kind& kind) const;
  void ServePath(const SharedCall& call);
  void Track(const SharedCall& call);
  void AddHealthChecks();
  void OnStorageReady();
  void OnBootstrapped();

  runtime::Env& env_;
  ServerOptions options_;
  const api::Registry& registry_;
  std::unique_ptr<client::EtcdClient> store_;
  Storage storage_;
  WebhookClient webhook_client_;
  CustomKinds custom_kinds_;
  PolicyCache policy_;
  Authorizer authorizer_;
  Impersonation impersonation_;
  Fairness fairness_;
  std::unique_ptr<Authenticator> authenticator_;
  ServiceAddresses addresses_;
  Webhooks webhooks_;
  std::unique_ptr<Backend> backend_;
  Kubelets kubelets_;
  PodLogs pod_logs_;
  PodStreams pod_streams_;
  HttpProxy http_proxy_;
  MetricsApi metrics_api_;
  PodMetricsApi pod_metrics_api_;
  Aggregator aggregator_;
  std::unique_ptr<IssuerDocuments> issuer_documents_;
  std::unique_ptr<Documents> documents_;
  uint64_t documented_ = 0;  // the generation of kinds that they describe
  Random random_;
  Health health_;
  Metrics metrics_;
  Compaction compaction_;
  std::unique_ptr<Bootstrap> bootstrap_;
  std::unique_ptr<transport::HttpServer> http_;
  std::shared_ptr<AuditTrail> audit_;  // null: nothing is recorded
  bool ready_ = false;
  runtime::Task on_ready_;
  Alive alive_;
};

}  // namespace

// A request: may it come in, and who sends it?
void ServerImpl::Handle(transport::HttpRequest request, std::shared_ptr<transport::HttpResponder> responder) {
  auto call = std::make_shared<Call>(std::move(request), std::move(responder));
  // Source: k8s.io/apiserver/pkg/endpoints/filters, WithAuditInit.
  call->audit_id = call->request.headers.Get("audit-id");
  if (call->audit_id.empty()) call->audit_id = random_.Uuid();
  Track(call);
  const bool probe = call->info.path.starts_with("/healthz") || call->info.path.starts_with("/livez") ||
                     call->info.path.starts_with("/readyz");
  if (!ready_ && !probe) {
    return call->Answer(ApiStatus::ServiceUnavailable("the server is starting").WithRetryAfter(1));
  }
  if (ApiStatus status = CheckTimeout(call->request, call->info); !status.ok()) return Refuse(call, status);
  if (ApiStatus status = TakeProtocolToken(call->request); !status.ok()) return call->Answer(status);
  authenticator_->Authenticate(call->request, alive_.Wrap([this, call](ApiResult<User> user) {
    if (!user.ok()) return Refuse(call, user.error());
    call->user = *user;
    call->real_user = std::move(*user);
    ForgetIdentity(call->request.headers, options_.authentication.proxy);
    if (audit_ == nullptr) return Enqueue(call);
    audit_->Begin(call, alive_.Wrap([this, call] { Enqueue(call); }));
  }));
}

// Before anybody knows who sent it.
void ServerImpl::Refuse(const SharedCall& call, const ApiStatus& status) {
  if (audit_ != nullptr) audit_->Refuse(*call);
  call->Answer(status);
}

// Applies impersonation, then waits for its turn in the queues of priority and fairness.
void ServerImpl::Enqueue(const SharedCall& call) {
  const ApiStatus status = impersonation_.Apply(*call);
  if (!status.ok()) return Deny(call, status, &ServerImpl::Enqueue);
  fairness_.Admit(call, alive_.Wrap([this, call] { Authorize(call); }));
}

// A webhook that is still to be asked may see it differently: then it is decided `again`.
void ServerImpl::Deny(const SharedCall& call, const ApiStatus& status, void (ServerImpl::*again)(const SharedCall&)) {
  if (authorizer_.WaitForWebhooks(alive_.Wrap([this, call, again] { (this->*again)(call); }))) return;
  call->Answer(status);
}

// May this user do that, and is there such a resource?
void ServerImpl::Authorize(const SharedCall& call) {
  if (ApiStatus status = authorizer_.Check(*call); !status.ok()) return Deny(call, status, &ServerImpl::Authorize);
  if (aggregator_.Serve(call)) return;
  if (MetricsApi::KnowsModel(call->info)) return metrics_api_.ServeModel(call);
  if (PodMetricsApi::Knows(call->info)) return pod_metrics_api_.Serve(call);
  if (!call->info.is_resource) return ServePath(call);
  const RequestInfo& info = call->info;
  call->kind = registry_.FindResource({info.group, info.version}, info.resource);
  if (call->kind == nullptr) TakeCustomKind(*call);
  if (!call->kind || !call->kind->served) return call->Answer(NoSuchResource(info));
  if (!info.subresource.empty() && !call->kind->FindSubresource(info.subresource)) {
    return call->Answer(ApiStatus::PathNotFound());
  }
  if (call->audit != nullptr) NoteDeprecation(*call);
  Route(call);
}

// One that the cluster defines.
void ServerImpl::TakeCustomKind(Call& call) const {
  const auto found = custom_kinds_.Find({call.info.group, call.info.version}, call.info.resource);
  if (found == nullptr) return;
  call.kind = &found->kind;
  call.custom_deprecation = found->deprecation;
  // The definition may change meanwhile: the kind stays for as long as anybody can answer the request.
  const auto both = std::make_shared<std::pair<decltype(found), decltype(call.responder)>>(found, call.responder);
  call.responder = {both, both->second.get()};
}

// Other kinds with the same objects: mostly other versions.
std::vector<const api::Kind*> ServerImpl::EquivalentsOf(const api::Kind& kind) const {
  const api::CustomMessage* custom = api::CustomMessageOf(kind);
  std::vector<const api::Kind*> found;
  for (const api::Kind* other : custom != nullptr ? custom->siblings : registry_.kinds()) {
    if (other != &kind && other->served && other->storage == kind.storage) found.push_back(other);
  }
  return found;
}

// Who answers? Kubelets and pods in their own form, all others in the one that the client accepts: the verbs on
// resources first of all (rest/create.cc for a POST).
void ServerImpl::Route(const SharedCall& call) {
  const RequestInfo& info = call->info;
  if (PodLogs::Knows(info)) return pod_logs_.Serve(call);
  if (PodStreams::Knows(info)) {
    // Also with GET, as a WebSocket begins: to read pods is not to change them.
    const ApiStatus status = authorizer_.CheckVerb(*call, "create");
    if (!status.ok()) return Deny(call, status, &ServerImpl::Route);
    return AdmitPart(*backend_, call, ConnectionOf(*call), [this, call](const Value&) { pod_streams_.Serve(call); });
  }
  if (HttpProxy::Knows(info)) {
    return AdmitPart(*backend_, call, ConnectionOf(*call), [this, call](const Value&) { http_proxy_.Serve(call); });
  }
  const Answer answer = IsWatch(*call)                ? Answer::kWatch
                        : call->kind->HasVerb("list") ? Answer::kObject
                                                      : Answer::kReview;
  const std::optional<MediaForm> form = Negotiate(call->request, answer);
  if (!form) {
    return call->Answer(ApiStatus::NotAcceptable(AcceptableTypes(call->request.headers.Get("accept"), answer)));
  }
  call->form = *form;
  const bool is_object = form->shape == Shape::kObject;
  if (is_object && form->syntax == Syntax::kProtobuf && !IsInProtobuf(*call->kind)) {
    call->form.syntax = Syntax::kJson;
    if (api::CustomSchemaOf(*call->kind) != nullptr && AcceptsOnlyProtobuf(*call)) {
      return call->Answer(ApiStatus::NotAcceptable(std::vector<std::string>{"application/json", "application/yaml"}));
    }
  }
  if (call->request.HasQuery("includeObject")) call->form.include = call->request.Query("includeObject");
  if (MetricsApi::Knows(info)) return metrics_api_.Serve(call);
  ServeResource(*backend_, call);
}

void ServerImpl::ServePath(const SharedCall& call) {
  if (call->info.verb != "get" && call->info.verb != "head" && IsInOwnTree(call->info.path)) {
    return call->Answer(ApiStatus::MethodNotAllowed());
  }
  if (documented_ != custom_kinds_.generation()) {
    documents_ = std::make_unique<Documents>(
        custom_kinds_.all(), aggregator_.directory(), options_.address, options_.architecture,
        issuer_documents_ ? issuer_documents_->Paths() : std::vector<std::string>());
    documented_ = custom_kinds_.generation();
  }
  if (health_.Serve(call) || documents_->Serve(*call)) return;
  if (issuer_documents_ && issuer_documents_->Serve(*call)) return;
  if (call->info.path == "/metrics") {
    metrics::Page page;
    metrics_.Write(page, storage_);
    fairness_.WriteMetrics(page);
    webhooks_.WriteMetrics(page);
    WriteGateMetrics(page, options_.admission.feature_gates);
    // A server that does not listen is a part of some other program.
    if (http_ != nullptr) metrics::AddProcess(page, env_.disk());
    return call->AnswerText(200, metrics::kContentType, page.Take());
  }
  call->AnswerText(404, "text/plain; charset=utf-8", "404 page not found\n");
}

// Measures and logs the request once it is answered.
void ServerImpl::Track(const SharedCall& call) {
  call->on_answered = alive_.Wrap([this, weak = std::weak_ptr<Call>(call), started = env_.Now()](int code) {
    const SharedCall answered = weak.lock();
    if (!answered) return;
    const Duration took = env_.Now() - started;
    metrics_.OnAnswered(*answered, code, took);
    if (!env_.Logs(runtime::Severity::kDebug)) return;
    env_.Log(
        runtime::Severity::kDebug, "apiserver",
        answered->Where() + " " + std::to_string(code) + " " + FormatDuration(took) + " user=" + answered->user.name);
  });
}

ServerImpl::ServerImpl(runtime::Env& env, const ServerOptions& options, std::unique_ptr<client::EtcdClient> store)
    : env_(env),
      options_(options),
      registry_(api::RegistryOf(options.release)),
      store_(std::move(store)),
      storage_(env, *store_, api::BuiltinRegistry()),
      webhook_client_(env, storage_, options.tls.mode, options.visit_pods),
      custom_kinds_(env, storage_, webhook_client_, registry_),
      policy_(storage_),
      authorizer_(policy_.policy(), policy_.nodes(), options.authorization),
      impersonation_(authorizer_, options.release),
      fairness_(env, storage_, options.max_requests_in_flight),
      addresses_(env, *store_,
                 {options.service_cidr, options.node_port_first, options.node_port_last,
                  [this] { return ServiceRanges(storage_); }}),
      webhooks_(
          env, storage_, webhook_client_, [this](const api::Kind& kind) { return EquivalentsOf(kind); },
          options.admission),
      kubelets_(storage_, registry_, options.kubelet_tls, options.kubelet_address_types, options.visit_kubelet),
      pod_logs_(env, storage_, kubelets_),
      pod_streams_(env, storage_, kubelets_),
      http_proxy_(env, storage_, kubelets_, options.visit_pods),
      metrics_api_(env, storage_, registry_, kubelets_),
      pod_metrics_api_(env, storage_, registry_, kubelets_, options.visit_pods),
      aggregator_(env, storage_, registry_, options.proxy_tls, options.visit_pods),
      random_(env.random().Fork("apiserver/requests")),
      health_(env.Wall()),
      compaction_(env, *store_, options.compaction_interval) {
  storage_.SetAllocator(api::BuiltinKind("", "v1", "Service"), addresses_);
  AddHealthChecks();
}

Status ServerImpl::Init() {
  auto authenticator = Authenticator::Create(env_, storage_, options_.authentication);
  if (!authenticator.ok()) return authenticator.status();
  authenticator_ = std::move(*authenticator);
  if (Status connected = authorizer_.ConnectWebhooks(env_); !connected.ok()) return connected;
  auto audit = AuditTrail::Open(env_, options_.audit);
  if (!audit.ok()) return audit.status();
  audit_ = std::move(*audit);
  TokenIssuer issuer{.issuer = options_.authentication.issuer, .audiences = options_.authentication.audiences};
  if (issuer.audiences.empty()) issuer.audiences = {issuer.issuer};
  if (!options_.service_account_signing_key.empty()) {
    auto signer = wire::JwtSigner::Create(options_.service_account_signing_key);
    if (!signer.ok())
      return Status(signer.status().code(), "service account signing key: " + signer.status().message());
    issuer.signer = std::move(*signer);
  }
  backend_.reset(new Backend{.env = env_,
                             .storage = storage_,
                             .registry = registry_,
                             .policy = policy_.policy(),
                             .authorizer = authorizer_,
                             .authenticator = *authenticator_,
                             .webhooks = webhooks_,
                             .admission = options_.admission,
                             .tokens = std::move(issuer),
                             .random = env_.random().Fork("apiserver/objects"),
                             .lister = Lister(env_, storage_),
                             .encoded_items = EncodedItems(env_),
                             .watches = {},
                             .last_watch = 0,
                             .alive = {}});
  return Status::Ok();
}

Status ServerImpl::Listen(runtime::Task on_ready) {
  auto http = transport::HttpServer::Create(
      env_, {.tls = options_.tls, .max_body = kMaxBody, .refusal = Refusal},
      alive_.Wrap([this](transport::HttpRequest request, std::shared_ptr<transport::HttpResponder> responder) {
        Handle(std::move(request), std::move(responder));
      }));
  if (!http.ok()) return http.status();
  http_ = std::move(*http);
  if (Status status = http_->Listen(options_.address); !status.ok()) return status;
  Start(std::move(on_ready));
  return Status::Ok();
}

void ServerImpl::Start(runtime::Task on_ready) {
  on_ready_ = std::move(on_ready);
  storage_.Start(alive_.Wrap([this] { custom_kinds_.Start(alive_.Wrap([this] { OnStorageReady(); })); }));
}

void ServerImpl::OnStorageReady() {
  const std::string address = Address();
  const size_t colon = address.rfind(':');
  BootstrapOptions bootstrap{.advertise_address = options_.advertise_address};
  if (bootstrap.advertise_address.empty()) {
    const std::optional<api::Ip> bound = api::ParseHostIp(address);
    bootstrap.advertise_address = bound ? bound->ToString() : address.substr(0, colon);
  }
  bootstrap.port = static_cast<int>(ParseInt(address.substr(colon + 1)).value_or(6443));
  if (const auto ranges = ParseServiceRanges(options_.service_cidr); ranges.ok()) {
    bootstrap.service_address = ranges->front().first.Next().ToString();
    bootstrap.service_cidr = options_.service_cidr;
  }
  if (!options_.tls.ca_pem.empty() || !options_.tls.proxy_ca_pem.empty()) {
    bootstrap.trust = TrustConfig(options_.tls.ca_pem, options_.tls.proxy_ca_pem, options_.authentication.proxy);
  }
  issuer_documents_ = std::make_unique<IssuerDocuments>(
      options_.authentication.issuer, options_.service_account_keys_url,
      bootstrap.advertise_address + ":" + std::to_string(bootstrap.port), options_.authentication.service_account_keys);
  bootstrap_ = std::make_unique<Bootstrap>(env_, storage_, bootstrap);
  auto both = alive_.Wrap([this, left = std::make_shared<int>(2)] {
    // The roles are in the store; they count once the cache has them.
    if (--*left == 0) policy_.WhenBootstrapped(env_, alive_.Wrap([this] { OnBootstrapped(); }));
  });
  bootstrap_->Start(both);
  aggregator_.Start(both);
}

void ServerImpl::OnBootstrapped() {
  ready_ = true;
  compaction_.Start();
  if (on_ready_) std::exchange(on_ready_, nullptr)();
}

void ServerImpl::AddHealthChecks() {
  health_.Add("ping", [](auto done) { done(""); });
  health_.Add("etcd", [this](auto done) {
    store_->Range({.key = "/registry/health", .keys_only = true},
                  alive_.Wrap([done](Result<client::EtcdRangeResult> result) { done(result.status().message()); }));
  });
  health_.Add(
      "informer-sync", [this](auto done) { done(storage_.ready() ? "" : "caches are being filled"); }, true);
  health_.Add("poststarthook/rbac/bootstrap-roles", [this](auto done) { done(ready_ ? "" : "not finished"); });
}

Result<std::unique_ptr<Server>> Server::Create(runtime::Env& env, const ServerOptions& options) {
  auto store = client::CreateFailoverClient(env, options.store);
  if (!store.ok()) return store.status();
  return CreateOver(env, options, std::move(*store));
}

Result<std::unique_ptr<Server>> Server::CreateOver(runtime::Env& env, const ServerOptions& options,
                                                   std::unique_ptr<client::EtcdClient> store) {
  const Result<std::vector<api::Cidr>> ranges = ParseServiceRanges(options.service_cidr);
  if (!ranges.ok()) return ranges.status();
  ServerOptions complete = options;
  complete.admission.service_families.clear();
  for (const api::Cidr& range : *ranges) complete.admission.service_families.push_back(range.family());
  auto server =
      std::make_unique<ServerImpl>(env, complete, MakeEncryptedStore(env, std::move(store), options.encryption));
  if (Status status = server->Init(); !status.ok()) return status;
  return std::unique_ptr<Server>(std::move(server));
}

}  // namespace kp::apiserver
