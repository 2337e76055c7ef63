// Reads and writes of objects that are missing or being deleted, and other corners of single requests.
#include "conformance/behaviour.h"
#include "conformance/behaviours/api/webhooks.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/behaviours/validation/pods.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kPods;
using client::PatchType;

namespace {

WallTime DeletionTimeOf(Context& t, const Value& object) {
  const Result<WallTime> time = ParseRfc3339(object["metadata"]["deletionTimestamp"].AsString());
  t.Expect(time.ok(), "the object has a deletionTimestamp");
  return *time;
}

}  // namespace

BEHAVIOUR("api/object/update-of-a-deleted-object-is-404") {
  const Value made = t.MustCreate(kConfigMaps, ConfigMap("a"));
  t.MustDelete(kConfigMaps, "a");
  t.ExpectError(t.Update(kConfigMaps, made), 404, "NotFound");
}

BEHAVIOUR("api/list/exact-future-version-is-504") {
  const Value made = t.MustCreate(kConfigMaps, ConfigMap("a"));
  const std::string future = std::to_string(ParseInt(VersionOf(made)).value_or(0) + 1'000'000'000);
  t.Once([&] {
    const api::ApiStatus refusal = t.MustFail(
        t.List(kConfigMaps, {.resource_version = future, .resource_version_match = "Exact"}), 504, "Timeout");
    t.Expect(refusal.HasCause("ResourceVersionTooLarge"), "the cause: " + refusal.ToString());
  });
}

BEHAVIOUR("api/list/empty-lists-have-items") {
  const std::string nothing = "?labelSelector=" + t.UniqueName("absent");
  for (const client::Resource& resource :
       {kConfigMaps, client::kValidatingAdmissionPolicies, client::kValidatingAdmissionPolicyBindings}) {
    const Exchange list = MustSend(t, "GET", PathTo(t, resource) + nothing, 200);
    t.Expect(list.body["items"].is_array(), "the list has items: " + list.text);
  }
}

BEHAVIOUR("api/watch/of-one-namespace-by-its-path") {
  const client::Resource path{"", "v1", "watch/namespaces/" + t.ns(), false};
  // Without a version, the context would first list this path, and wait for the end of a stream.
  const auto watcher = t.Watch(path, {.resource_version = "0"});
  t.Eventually("the watch delivers the namespace", [&] { return !watcher->events().empty(); });
  t.MustPatch(client::kNamespaces, t.ns(), PatchType::kMerge, Json(R"({"metadata": {"annotations": {"a": "b"}}})"));
  t.Eventually("the watch delivers the change",
               [&] { return watcher->events().back().object["metadata"]["annotations"].Has("a"); });
}

BEHAVIOUR("api/delete/shorter-grace-period-does-not-end-in-the-past") {
  WallTime began;
  WallTime deadline;
  // Both times come from the clock of the API server, which no fault may shift in between.
  t.Once([&] {
    // No kubelet completes the deletion. The pod garbage collector does, but only after 40 seconds.
    t.MustCreate(kPods, Pod("p").With({"spec", "nodeName"}, t.UniqueName("absent")));
    began = DeletionTimeOf(t, t.Must(t.Delete(kPods, "p", {.grace_period_seconds = 100}), "delete the pod")) - 100s;
    t.Sleep(3s);
    deadline = DeletionTimeOf(t, t.Must(t.Delete(kPods, "p", {.grace_period_seconds = 1}), "delete the pod again"));
    t.MustDelete(kPods, "p", {.grace_period_seconds = 0});
  });
  t.Expect(deadline >= began + 3s, "deletionTimestamp " + FormatRfc3339(deadline) +
                                       " is not before the second deletion, at " + FormatRfc3339(began + 3s));
}

BEHAVIOUR("api/discovery/openapi-requires-the-key-of-pod-ips") {
  const Value schemas = MustSend(t, "GET", "/openapi/v3/api/v1", 200).body["components"]["schemas"];
  t.ExpectEq(schemas["io.k8s.api.core.v1.PodStatus"]["properties"]["podIPs"]["x-kubernetes-list-map-keys"], Arr({"ip"}),
             "the keys of podIPs");
  t.ExpectEq(schemas["io.k8s.api.core.v1.PodIP"]["required"], Arr({"ip"}), "the required fields of PodIP");
}

BEHAVIOUR("api/webhook/undecodable-patch-can-be-ignored") {
  const OwnWebhook webhook(t, [](const Value& question) { return Change(question, "no list of operations"); });
  const Value hook = webhook.Hook("garbled", Arr({"CREATE"}), Arr({"configmaps"}));
  Configure(t, WebhookKind::kMutating, Arr({hook.With("failurePolicy", "Ignore")}));
  api::ApiStatus refusal;
  t.Cite("513eb455c3 fdf12a58bc");
  t.Eventually("the webhook is called", [&] {
    refusal = RefusalOf(t, kConfigMaps, ConfigMap("a"));
    return !webhook.questions().empty();
  });
  t.Expect(refusal.ok(), "the ConfigMap is accepted: " + refusal.ToString());
}

}  // namespace kp::conformance
