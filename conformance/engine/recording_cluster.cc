#include "conformance/engine/recording_cluster.h"

#include <utility>

#include "reference/api/codecs/json.h"
#include "reference/client/exec_call.h"

namespace kp::conformance {
namespace {

using api::Value;
using client::ObjectDone;
using client::ObjectRef;
using client::PathOf;

class RecordingClient final : public client::KubeClient, public client::StreamingClient {
 public:
  RecordingClient(RecordingCluster& recorder, client::KubeClient& client) : recorder_(recorder), client_(client) {}

  void Get(const ObjectRef& ref, ObjectDone done) override {
    recorder_.Record("GET", PathOf(ref));
    client_.Get(ref, std::move(done));
  }
  void List(const ObjectRef& ref, const client::ListOptions& options, ObjectDone done) override {
    recorder_.Record("GET", PathOf(ref));
    client_.List(ref, options, std::move(done));
  }
  void Create(const ObjectRef& ref, const Value& object, const client::WriteOptions& options,
              ObjectDone done) override {
    recorder_.Record("POST", PathOf(ref) + (options.dry_run ? "?dryRun=All" : ""), object);
    client_.Create(ref, object, options, std::move(done));
  }
  void Update(const ObjectRef& ref, const Value& object, const client::WriteOptions& options,
              ObjectDone done) override {
    recorder_.Record("PUT", PathOf(ref), object);
    client_.Update(ref, object, options, std::move(done));
  }
  void Patch(const ObjectRef& ref, client::PatchType type, const Value& patch, const client::WriteOptions& options,
             ObjectDone done) override {
    recorder_.Record(type == client::PatchType::kApply ? "APPLY" : "PATCH", PathOf(ref), patch);
    client_.Patch(ref, type, patch, options, std::move(done));
  }
  void Delete(const ObjectRef& ref, const client::DeleteOptions& options, ObjectDone done) override {
    recorder_.Record("DELETE", PathOf(ref));
    client_.Delete(ref, options, std::move(done));
  }
  std::unique_ptr<client::KubeWatch> Watch(const ObjectRef& ref, const client::WatchOptions& options,
                                           client::KubeWatchHandler* handler) override {
    recorder_.Record("GET", PathOf({ref.resource, ref.ns, "", ""}) + "?watch=true");
    return client_.Watch(ref, options, handler);
  }
  void Raw(const std::string& method, const std::string& target, const std::string& content_type,
           const std::string& accept, std::string body,
           Completion<api::ApiResult<transport::HttpResponse>> done) override {
    const Result<Value> object = api::ParseJson(body);
    const bool applies = method == "PATCH" && content_type.starts_with("application/apply-patch");
    // The run itself looks around by such requests, and carries on if they are refused.
    if (method == "GET" || (method == "POST" && target.ends_with("/pods?dryRun=All"))) {
      recorder_.RecordOptional(method, target);
    } else {
      recorder_.Record(applies ? "APPLY" : method, target, object.ok() ? *object : Value());
    }
    client_.Raw(method, target, content_type, accept, std::move(body), std::move(done));
  }
  void Exec(const client::ExecRequest& request, ObjectDone done) override {
    recorder_.Record("GET", "/api/v1/namespaces/" + request.ns + "/pods/" + request.pod + "/exec");
    client::Exec(client_, request, std::move(done));
  }
  std::unique_ptr<transport::HttpCall> DialWebSocket(const std::string& target, const std::string& protocols,
                                                     client::UpgradeDone done) override {
    recorder_.Record("GET", target);
    return client::DialWebSocket(client_, target, protocols, std::move(done));
  }
  std::unique_ptr<transport::HttpCall> Relay(transport::HttpClientRequest request,
                                             transport::HttpStreamHandler* handler) override {
    recorder_.Record(request.method, request.target);
    return client::Relay(client_, std::move(request), handler);
  }

 private:
  RecordingCluster& recorder_;
  client::KubeClient& client_;
};

}  // namespace

RecordingCluster::RecordingCluster(fixtures::SimCluster& cluster, Options options)
    : cluster_(cluster),
      options_(std::move(options)),
      client_(std::make_unique<RecordingClient>(*this, cluster.client())) {}

void RecordingCluster::Need(const Permission& permission) {
  if (!has_ended_ && !is_optional_) demands_.needed.insert(permission);
  demands_.granted.insert(permission);
}

void RecordingCluster::Record(std::string_view method, std::string_view target, const Value& object) {
  const ApiRequest request = ParseApiRequest(method == "APPLY" ? "PATCH" : method, target, options_.mark);
  const Permission& permission = request.permission;
  // No rule can name the verb of a method that the API does not know.
  if (permission.verb.empty()) return;
  Need(permission);
  const auto grant = [&](const char* verb) {
    demands_.granted.insert({verb, permission.group, permission.resource, permission.ns});
  };
  for (const Permission& implied : ImpliedBy(permission)) demands_.granted.insert(implied);
  const bool is_whole = permission.resource.find('/') == std::string::npos;
  // These create the object if it does not exist.
  if (is_whole && (method == "APPLY" || method == "PUT")) grant("create");
  // The end of the run removes what a test has left behind, and its finalizers.
  const bool may_store = permission.verb == "create" || method == "APPLY";
  const bool is_stored = is_whole && may_store && !permission.resource.ends_with("reviews") &&
                         target.find("dryRun=All") == std::string_view::npos;
  if (is_stored && permission.ns.empty()) {
    for (const char* verb : {"list", "delete"}) grant(verb);
  }
  if (is_whole && !object["metadata"]["finalizers"].empty()) {
    for (const char* verb : {"list", "patch"}) grant(verb);
  }
  // The author of an admission policy must be able to read its parameters. The API server does not know a new custom
  // kind yet, and then asks about all resources. Source: authz.go in pkg/registry/admissionregistration of Kubernetes.
  if (object["spec"]["paramKind"]["apiVersion"].AsString().find(options_.mark) != std::string_view::npos) {
    Need({"get", "*", "*"});
    demands_.granted.insert({"list", "*", "*"});
  }
  if (has_ended_) return;
  if (options_.keeps_writes && method != "GET")
    demands_.writes.push_back(api::ToJson(api::Obj({{"method", method}, {"target", target}, {"body", object}})));
  if (!request.api.empty()) demands_.apis.insert(request.api);
  const Value& level = object["metadata"]["labels"]["pod-security.kubernetes.io/enforce"];
  if (permission.resource == "namespaces" && !level.is_null()) demands_.levels.insert(level.str());
}

void RecordingCluster::RecordOptional(std::string_view method, std::string_view target) {
  is_optional_ = true;
  Record(method, target);
  is_optional_ = false;
}

// A user's cluster offers other users only by impersonation.
Result<std::unique_ptr<client::KubeClient>> RecordingCluster::ClientAs(const fixtures::Identity& identity) {
  const bool has_credentials = identity.foreign || identity.anonymous || !identity.bearer_token.empty();
  const std::string& user = identity.user.empty() ? identity.acts_as : identity.user;
  if (!has_credentials && !identity.is_proxy && !user.empty()) {
    const bool is_account = user.starts_with("system:serviceaccount:");
    Need(is_account ? Permission{"impersonate", "", "serviceaccounts", std::string(kTestNamespace)}
                    : Permission{"impersonate", "", "users"});
    if (!(identity.user.empty() ? identity.acts_as_groups : identity.groups).empty()) {
      Need({"impersonate", "", "groups"});
    }
  }
  return cluster_.ClientAs(identity);
}

bool RecordingCluster::Has(std::string_view capability) const {
  if (capability == "disruption") return options_.disruptive;
  if (options_.backend != fixtures::Backend::kRemote) return cluster_.Has(capability);
  return capability == "identities" || (capability == "fast-time" && options_.slow);
}

}  // namespace kp::conformance
