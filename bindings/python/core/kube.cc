// The Kubernetes API: HTTP requests, applies and watches. Paths and bodies are made in kubeproof/kube.py.
#include <deque>

#include "bindings/python/core/held_cluster.h"
#include "bindings/python/core/method.h"
#include "fixtures/install/applier.h"
#include "reference/api/codecs/json.h"

namespace kp::python {
namespace {

struct Kube : Object {
  HeldCluster held;
  std::unique_ptr<client::KubeClient> own;  // of another identity than the admin's
  client::KubeClient& client() const { return own ? *own : held->cluster().client(); }
};

class Watch : public Awaited, public client::KubeWatchHandler {
 public:
  Watch(const Kube& kube, const client::ObjectRef& ref, const client::WatchOptions& options) : held_(kube.held) {
    watch_ = kube.client().Watch(ref, options, this);
  }
  void OnEvent(client::EventType type, api::Value object) override {
    events_.push_back({type, std::move(object)});
    Notify();
  }
  void OnEnd(const api::ApiStatus& status) override {
    end_ = status;
    Notify();
  }
  bool ready() const override { return !events_.empty() || end_; }

  // [type, object], or null when the watch has ended.
  api::Value Take() override {
    if (events_.empty()) return nullptr;
    const auto [type, object] = std::move(events_.front());
    events_.pop_front();
    static constexpr const char* kNames[] = {"ADDED", "MODIFIED", "DELETED", "BOOKMARK", "ERROR"};
    return api::Arr({kNames[static_cast<size_t>(type)], object});
  }
  // Null while it runs; then a Status object.
  api::Value End() const { return end_ ? end_->ToValue() : api::Value(); }
  void Cancel() { watch_.reset(); }

 private:
  HeldCluster held_;
  std::deque<std::pair<client::EventType, api::Value>> events_;
  std::optional<api::ApiStatus> end_;
  std::unique_ptr<client::KubeWatch> watch_;
};

api::Value MakeKube(Session& session, int64_t number, const HeldCluster& held, const std::string& user,
                    const std::vector<std::string>& groups, const std::string& token, bool anonymous) {
  if (!held->cluster().Has("apiserver"))
    Raise({Code::kUnimplemented, "this cluster has only a store and no API server"});
  auto kube = std::make_shared<Kube>();
  kube->held = held;
  const fixtures::Identity identity{.user = user, .groups = groups, .bearer_token = token, .anonymous = anonymous};
  if (!identity.empty()) kube->own = Must(held->cluster().ClientAs(identity));
  session.Keep(number, std::move(kube));
  return nullptr;
}

// [status, content type, body]
api::Value ResponseValue(const api::ApiResult<transport::HttpResponse>& response) {
  if (!response.ok()) throw Failure{"Unreachable", {response.error().message()}};
  return api::Arr({response->status, response->headers.Get("content-type"), response->body});
}

api::Value Request(Session& session, int64_t number, const std::shared_ptr<Kube>& kube, const std::string& method,
                   const std::string& target, const std::string& content_type, const std::string& accept,
                   const std::string& body) {
  auto pending = std::make_shared<Pending>();
  session.Keep(number, pending);
  kube->client().Raw(method, target, content_type, accept, body,
                     Into<api::ApiResult<transport::HttpResponse>>(pending, ResponseValue));
  return nullptr;
}

api::Value ApplyObject(Session& session, int64_t number, const std::shared_ptr<Kube>& kube, const std::string& group,
                       const std::string& version, const std::string& plural, const std::string& ns,
                       const std::string& json, const api::Value& query) {
  const api::Value object = Must(api::ParseJson(json));
  auto pending = std::make_shared<Pending>();
  session.Keep(number, pending);
  fixtures::StartApply(
      kube->client(), {{group, version, plural, !ns.empty()}, ns, object["metadata"]["name"].str(), ""}, object,
      {.method = fixtures::ApplyMethod::kPreferServerSide,
       .field_manager = query["fieldManager"].str(),
       .field_validation = query["fieldValidation"].str(),
       .force = query.Has("force"),
       .dry_run = query.Has("dryRun")},
      Into<fixtures::ApplyResult>(pending, [](const auto& result) { return ResponseValue(result.response); }));
  return nullptr;
}

api::Value OpenWatch(Session& session, int64_t number, const std::shared_ptr<Kube>& kube, const std::string& group,
                     const std::string& version, const std::string& plural, const std::string& ns,
                     const std::string& labels, const std::string& fields, const std::string& resource_version) {
  const client::ObjectRef ref{{group, version, plural, !ns.empty()}, ns, "", ""};
  const client::WatchOptions options{
      .label_selector = labels, .field_selector = fields, .resource_version = resource_version};
  session.Keep(number, std::make_shared<Watch>(*kube, ref, options));
  return nullptr;
}

api::Value EndOfWatch(Session&, const std::shared_ptr<Watch>& watch) { return watch->End(); }

api::Value CancelWatch(Session&, const std::shared_ptr<Watch>& watch) {
  watch->Cancel();
  return nullptr;
}

}  // namespace

void AddKube(Methods& methods) {
  methods["kube"] = MethodOf(MakeKube);
  methods["kube.request"] = MethodOf(Request);
  methods["kube.apply"] = MethodOf(ApplyObject);
  methods["kube.watch"] = MethodOf(OpenWatch);
  methods["watch.end"] = MethodOf(EndOfWatch);
  methods["watch.cancel"] = MethodOf(CancelWatch);
}

}  // namespace kp::python
