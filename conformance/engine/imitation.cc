#include "conformance/engine/imitation.h"

#include <algorithm>

#include "conformance/guest/direct_call.h"
#include "conformance/guest/pod_additions.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

using api::Arr;
using api::Obj;
using api::Value;

// The API server reads classes and webhooks from its caches.
constexpr Duration kTimeToTakeEffect = 1s;

fixtures::WebhookAnswer AnswerWithAdditions(const Value& review, const Value& additions) {
  const Value pod = WithAdditions(review["request"]["object"], additions, InjectedSidecars());
  Value patch;
  for (const std::string part : {"metadata", "spec"}) {
    patch = patch.Append(Obj({{"op", "add"}, {"path", "/" + part}, {"value", pod[part]}}));
  }
  const Value response = Obj({{"uid", review["request"]["uid"]},
                              {"allowed", true},
                              {"patchType", "JSONPatch"},
                              {"patch", Base64Encode(api::ToJson(patch))}});
  return fixtures::WebhookAnswer::Of(review.Without("request").With("response", response));
}

}  // namespace

Imitation::Imitation(fixtures::SimCluster& world, const Surroundings& surroundings, const Options& options)
    : RecordingCluster(world, {options.mark, options.backend, /*slow=*/true, /*disruptive=*/true}),
      world_(world),
      surroundings_(surroundings),
      settings_(options) {}

bool Imitation::Install() {
  for (const auto& [resource, object] : surroundings_.objects) {
    if (resource.namespaced) continue;
    if (!CallDirectly(world_, {"POST", client::PathOf({resource, "", "", ""}), object}).ok()) return false;
  }
  if (!surroundings_.pod_additions.is_null() && !InstallWebhook()) return false;
  world_.Pump([] { return false; }, kTimeToTakeEffect);
  return true;
}

bool Imitation::InstallWebhook() {
  auto server = fixtures::WebhookServer::Start(world_, [this](const std::string&, const Value& review) {
    return AnswerWithAdditions(review, surroundings_.pod_additions);
  });
  if (!server.ok()) return false;
  webhook_ = *std::move(server);
  const Value rule = Obj({{"operations", Arr({"CREATE"})},
                          {"apiGroups", Arr({""})},
                          {"apiVersions", Arr({"v1"})},
                          {"resources", Arr({"pods"})}});
  const Value webhook = Obj(
      {{"name", "surroundings.kubeproof.test"},
       {"admissionReviewVersions", Arr({"v1"})},
       {"sideEffects", "None"},
       {"rules", Arr({rule})},
       {"clientConfig", Obj({{"url", "https://" + webhook_->Address() + "/"}, {"caBundle", webhook_->CaBundle()}})}});
  const Value configuration = Obj({{"metadata", Obj({{"name", "surroundings"}})}, {"webhooks", Arr({webhook})}});
  return CallDirectly(world_,
                      {"POST", "/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations", configuration})
      .ok();
}

bool Imitation::Pump(const std::function<bool()>& done, Duration budget) {
  const bool is_done = world_.Pump(done, budget);
  if (surroundings_.objects.empty() && !settings_.writes_after_wait) return is_done;
  FurnishNamespaces();
  if (settings_.writes_after_wait && !furnished_.empty() && waits_++ >= *settings_.writes_after_wait) {
    for (const ForeignWrite& write : surroundings_.writes) Write(write);
  }
  return is_done;
}

void Imitation::FurnishNamespaces() {
  const Value namespaces = ReadDirectly(world_, "/api/v1/namespaces?labelSelector=" + std::string(kRunLabel));
  for (const Value& each : namespaces["items"].items()) {
    const std::string ns = each["metadata"]["name"].str();
    if (!furnished_.insert(ns).second) continue;
    for (const auto& [resource, object] : surroundings_.objects) {
      // A test may already have deleted the namespace.
      if (resource.namespaced) (void)CallDirectly(world_, {"POST", client::PathOf({resource, ns, "", ""}), object});
    }
    world_.Pump([] { return false; }, kTimeToTakeEffect);
  }
}

// A finalizer is removed again as soon as its object is being deleted.
void Imitation::Write(const ForeignWrite& write) {
  const Value list = ReadDirectly(world_, client::PathOf({write.resource, "", "", ""}));
  for (const Value& object : list["items"].items()) {
    const Value& metadata = object["metadata"];
    const std::string ns = metadata["namespace"].str();
    if (!furnished_.contains(write.resource.namespaced ? ns : metadata["name"].str())) continue;
    const bool is_finalizer = write.field == "finalizers";
    Value value = is_finalizer ? metadata[write.field].Append(write.key) : Obj({{write.key, "true"}});
    if (metadata.Has("deletionTimestamp")) {
      std::vector<Value> others(metadata["finalizers"].items().begin(), metadata["finalizers"].items().end());
      if (!is_finalizer || std::erase(others, Value(write.key)) == 0) continue;
      value = Value::Array(std::move(others));
    } else if (!written_.insert(metadata["uid"].str() + write.key).second) {
      continue;
    }
    (void)CallDirectly(world_, {"PATCH", client::PathOf({write.resource, ns, metadata["name"].str(), ""}),
                                Value().With({"metadata", write.field}, value)});
  }
}

}  // namespace kp::conformance
