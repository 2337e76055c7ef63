// Webhooks that refuse requests.
#include "conformance/behaviour.h"
#include "conformance/behaviours/api/webhooks.h"
#include "conformance/behaviours/exchange.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kValidatingWebhookConfigurations;

namespace {

const Value kWrites = Arr({"CREATE", "UPDATE", "DELETE"});

WebhookAnswer DenyBad(const Value& question) {
  const Value& request = question["request"];
  const Value& object = request["object"].is_null() ? request["oldObject"] : request["object"];
  if (object["data"]["quality"].AsString() != "bad") return Allow(question);
  return Deny(question, Obj({{"code", 403}, {"reason", "Forbidden"}, {"message", "it-is-bad"}}));
}

Value OfQuality(std::string_view name, std::string_view quality) {
  return ConfigMap(name, Obj({{"quality", quality}}));
}

}  // namespace

BEHAVIOUR("api/webhook/refuses-writes") {
  const OwnWebhook webhook(t, DenyBad);
  const std::string name =
      Configure(t, WebhookKind::kValidating, Arr({webhook.Hook("quality", kWrites, Arr({"configmaps"}))}));
  t.Cite(
      "0ef0e5157e 2d9b050f80 356df69272 5cc46f1e66 6e3aa29dd8 81200b2ca3 9a46bb9536 a8b334cf5c ab149c37e9 caf2d5c3dc "
      "e9b36be62b");
  const api::ApiStatus refusal = AwaitWebhookRefusal(t, kConfigMaps, OfQuality("a", "bad"));
  t.ExpectSays(refusal.message(), "admission webhook \"quality.example.com\" denied the request: it-is-bad");
  t.ExpectEq(int64_t{refusal.code()}, int64_t{403}, "code");
  t.Cite("6e3aa29dd8 81200b2ca3 9a46bb9536 a8b334cf5c ab149c37e9");
  const std::string denied = "denied the request";
  t.Step("every way to write");
  t.Cite("1fd3c960b8 5cc46f1e66 6e3aa29dd8 81200b2ca3 9a46bb9536 a8b334cf5c ab149c37e9");
  const Value good = t.MustCreate(kConfigMaps, OfQuality("a", "good"));
  t.Cite("1fd3c960b8 5cc46f1e66 6e3aa29dd8 81200b2ca3 a8b334cf5c ab149c37e9");
  t.ExpectError(t.Update(kConfigMaps, good.With({"data", "quality"}, "bad")), 403, "Forbidden", denied);
  const Value change = Obj({{"data", Obj({{"quality", "bad"}})}});
  t.ExpectError(t.Patch(kConfigMaps, "a", client::PatchType::kMerge, change), 403, "Forbidden", denied);
  t.Cite("6e3aa29dd8 81200b2ca3 a8b334cf5c ab149c37e9");
  const Value applied = OfQuality("b", "bad").With("apiVersion", "v1").With("kind", "ConfigMap");
  t.ExpectError(t.Patch(kConfigMaps, "b", client::PatchType::kApply, applied, "", {.field_manager = "test"}), 403,
                "Forbidden", denied);
  t.ExpectEq(t.MustGet(kConfigMaps, "a")["data"]["quality"], "good", "what is stored");
  t.EndCitation();
  t.Step("without its configuration");
  t.MustDelete(kValidatingWebhookConfigurations, name);
  AwaitNoWebhook(t);
  t.MustCreate(kConfigMaps, OfQuality("b", "bad"));
}

BEHAVIOUR("api/webhook/refuses-deletions") {
  const OwnWebhook webhook(t, DenyBad);
  t.MustCreate(kConfigMaps, OfQuality("z", "bad").With({"metadata", "labels"}, Obj({{"old", "yes"}})));
  t.MustCreate(kConfigMaps, OfQuality("b", "good").With({"metadata", "labels"}, Obj({{"old", "yes"}})));
  const std::string name =
      Configure(t, WebhookKind::kValidating, Arr({webhook.Hook("quality", kWrites, Arr({"configmaps"}))}));
  (void)AwaitWebhookRefusal(t, kConfigMaps, OfQuality("c", "bad"));
  t.Cite("5cc46f1e66 81a3e35dee");
  t.ExpectErrorWithOwnText(t.Delete(kConfigMaps, "z"), 403, "Forbidden", "it-is-bad");
  t.EndCitation();
  // Upstream stops at the first refusal, so that object is the last one.
  t.Step("a collection: each object is asked about");
  const Exchange answer = Send(t, "DELETE", PathTo(t, kConfigMaps) + "?labelSelector=old%3Dyes");
  t.ExpectEq(int64_t{answer.status}, int64_t{403}, "status");
  t.EventuallyGone(kConfigMaps, "b");
  t.MustGet(kConfigMaps, "z");
  t.MustDelete(kValidatingWebhookConfigurations, name);
  t.Eventually("it can be deleted", [&] { return t.Delete(kConfigMaps, "z").ok(); });
}

BEHAVIOUR("api/webhook/receives-the-request") {
  const OwnWebhook webhook(t, [](const Value& question) { return Deny(question); });
  Configure(t, WebhookKind::kValidating, Arr({webhook.Hook("all", kWrites, Arr({"services"}))}));
  const Value service = Service("a", Obj({{"app", "web"}}));
  t.Cite("b7a11a049a");
  const api::ApiStatus refusal = AwaitWebhookRefusal(t, client::kServices, service);
  t.ExpectSays(refusal.message(), "admission webhook \"all.example.com\" denied the request without explanation");
  t.ExpectEq(int64_t{refusal.code()}, int64_t{400}, "code");
  const Value review = webhook.questions().back();
  t.ExpectEq(review["apiVersion"], "admission.k8s.io/v1", "apiVersion");
  const Value& request = review["request"];
  t.Expect(!request["uid"].empty(), "it has a uid");
  const Value kind = Obj({{"group", ""}, {"version", "v1"}, {"kind", "Service"}});
  t.ExpectEq(request["kind"], kind, "kind");
  t.ExpectEq(request["requestKind"], kind, "requestKind");
  const Value resource = Obj({{"group", ""}, {"version", "v1"}, {"resource", "services"}});
  t.ExpectEq(request["resource"], resource, "resource");
  t.ExpectEq(request["name"], "a", "name");
  t.ExpectEq(request["namespace"], t.ns(), "namespace");
  t.ExpectEq(request["operation"], "CREATE", "operation");
  t.EndCitation();
  t.ExpectEq(request["dryRun"], true, "dryRun");
  t.ExpectEq(request["options"]["kind"], "CreateOptions", "options");
  t.Expect(!request["userInfo"]["username"].empty(), "it says who asks");
  t.Cite("66eb5ab678");
  t.ExpectEq(request["object"]["spec"]["sessionAffinity"], "None", "a default of the object");
  t.Expect(!request["object"]["metadata"]["uid"].empty(), "the object is whole");
  t.EndCitation();
  t.Expect(request.Has("oldObject") && request["oldObject"].is_null(), "there is no old object");
  t.Expect(!request.Has("subResource") && !request.Has("requestSubResource"), "there is no subresource");
}

BEHAVIOUR("api/webhook/is-asked-about-what-its-rules-name") {
  OwnWebhook webhook(t, [](const Value& question) { return Deny(question); });
  const Value hook = webhook.Hook("strict", Arr({"UPDATE"}), Arr({"configmaps"}));
  const Value labelled = Obj({{"matchLabels", Obj({{"strict", "yes"}})}});
  const Value free = ConfigMap("free", Obj({{"key", "value"}}));
  t.MustCreate(kConfigMaps, free);
  const Value strict = ConfigMap("strict").With({"metadata", "labels"}, Obj({{"strict", "yes"}}));
  const Value made = t.MustCreate(kConfigMaps, strict);
  Configure(t, WebhookKind::kValidating, Arr({hook.With("objectSelector", labelled)}));
  const auto change = [&](const std::string& name, const Value& patch) {
    return t.Patch(kConfigMaps, name, client::PatchType::kMerge, patch, "", {.dry_run = true});
  };
  const Value data = Obj({{"data", Obj({{"key", "other"}})}});
  t.Cite("000608cb95 8e32062179");
  t.Eventually("the webhook is in effect", [&] { return !change("strict", data).ok(); });
  t.Step("another operation, another resource, another label");
  t.MustCreate(kConfigMaps, strict.With({"metadata", "name"}, "new"));
  t.MustCreate(client::kSecrets, Named("new").With({"metadata", "labels"}, Obj({{"strict", "yes"}})));
  t.Expect(change("free", data).ok(), "an object without the label is free");
  t.EndCitation();
  t.Step("an object that had the label, and one that gets it");
  t.Cite("5ff59c0dd0 9ade2ec573");
  const Value no_label = Obj({{"metadata", Obj({{"labels", Obj({{"strict", nullptr}})}})}});
  t.Expect(!change("strict", no_label).ok(), "the old labels count");
  const Value label = Obj({{"metadata", Obj({{"labels", Obj({{"strict", "yes"}})}})}});
  t.Expect(!change("free", label).ok(), "the new labels count");
  t.EndCitation();
  t.Step("another namespace");
  const Value here = Obj({{"matchLabels", Obj({{"kubernetes.io/metadata.name", "no-such-namespace"}})}});
  webhook.Forget();
  Configure(t, WebhookKind::kValidating,
            Arr({webhook.Hook("other", Arr({"CREATE"}), Arr({"secrets"})).With("namespaceSelector", here),
                 webhook.Hook("here", Arr({"CREATE"}), Arr({"podtemplates"}))}));
  t.Cite("171a1aad56 8530caef4b");
  (void)AwaitWebhookRefusal(t, client::kPodTemplates,
                            Named("a").With("template", PodTemplate(labelled["matchLabels"])));
  t.MustCreate(client::kSecrets, Named("free"));
}

BEHAVIOUR("api/webhook/follows-its-conditions") {
  const OwnWebhook webhook(t, [](const Value& question) { return Deny(question); });
  const auto with = [&](const Value& conditions) {
    return webhook.Hook("strict", Arr({"CREATE"}), Arr({"configmaps"})).With("matchConditions", conditions);
  };
  const auto condition = [](std::string_view name, std::string_view expression) {
    return Obj({{"name", name}, {"expression", expression}});
  };
  t.Step("an expression that is none");
  const std::string refused = t.UniqueName("hooks");
  for (const auto& [resource, kind] :
       {std::pair(client::kValidatingWebhookConfigurations, "ValidatingWebhookConfiguration"),
        std::pair(client::kMutatingWebhookConfigurations, "MutatingWebhookConfiguration")}) {
    const Value wrong = Named(refused)
                            .With("apiVersion", "admissionregistration.k8s.io/v1")
                            .With("kind", kind)
                            .With("webhooks", Arr({with(Arr({condition("a", "... [] bad expression")}))}));
    ExpectCause(t, t.MustFail(t.Create(resource, wrong), 422, "Invalid", "compilation failed"),
                "webhooks[0].matchConditions[0].expression");
  }
  t.Step("conditions");
  const Value skips = condition("not-free", "object.metadata.name != 'skip-me'");
  const std::string name = Configure(t, WebhookKind::kValidating, Arr({with(Arr({skips}))}));
  t.Cite("0a5e7d0fa2 18974d28a4 1ab5af55b4 5579fc3206 e936a5e3fa ef05ed2061");
  (void)AwaitWebhookRefusal(t, kConfigMaps, ConfigMap("a"));
  t.MustCreate(kConfigMaps, ConfigMap("skip-me"));
  t.EndCitation();
  t.Step("a condition that fails");
  const Value held = t.MustGet(kValidatingWebhookConfigurations, name);
  t.ExpectEq(held["webhooks"][0]["matchConditions"], Arr({skips}), "the conditions that are stored");
  t.MustPatch(kValidatingWebhookConfigurations, name, client::PatchType::kJson,
              Arr({Obj({{"op", "replace"},
                        {"path", "/webhooks/0/matchConditions"},
                        {"value", Arr({condition("broken", "object.data.none == 'x'")})}})}));
  t.Eventually("its failure refuses the request", [&] {
    const api::ApiStatus refusal = RefusalOf(t, kConfigMaps, ConfigMap("b", Obj({{"key", "value"}})));
    return t.Says(refusal.message(), "no such key: none");
  });
}

BEHAVIOUR("api/webhook/configurations-come-and-go-together") {
  const OwnWebhook webhook(t, [](const Value& question) { return Deny(question); });
  const std::string mark = t.UniqueName("mark");
  const Value labels = Obj({{"webhooks", mark}});
  const Value hook = webhook.Hook("none", Arr({"CREATE"}), Arr({"configmaps"}));
  for (int i = 0; i < 3; ++i) {
    const std::string name = Configure(t, WebhookKind::kValidating, Arr({hook}));
    t.MustPatch(kValidatingWebhookConfigurations, name, client::PatchType::kMerge,
                Obj({{"metadata", Obj({{"labels", labels}})}}));
  }
  t.Expect(t.MustList(kValidatingWebhookConfigurations, {.label_selector = "webhooks=" + mark}).size() == 3,
           "a list has all of them");
  (void)AwaitWebhookRefusal(t, kConfigMaps, ConfigMap("a"));
  MustSend(t, "DELETE",
           "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations?labelSelector=webhooks%3D" + mark,
           200);
  AwaitNoWebhook(t);
  t.MustCreate(kConfigMaps, ConfigMap("a"));
}

BEHAVIOUR("api/webhook/follows-its-configuration") {
  const OwnWebhook webhook(t, [](const Value& question) { return Deny(question); });
  const std::string name =
      Configure(t, WebhookKind::kValidating, Arr({webhook.Hook("none", Arr({"CREATE"}), Arr({"configmaps"}))}));
  t.Cite("6ad4412453");
  (void)AwaitWebhookRefusal(t, kConfigMaps, ConfigMap("a"));
  t.Step("it is about updates only");
  const Value held = t.MustGet(kValidatingWebhookConfigurations, name);
  const Value rule = held["webhooks"][0]["rules"][0].With("operations", Arr({"UPDATE"}));
  const Value changed = held["webhooks"].WithItem(0, held["webhooks"][0].With("rules", Arr({rule})));
  t.MustUpdate(kValidatingWebhookConfigurations, held.With("webhooks", changed));
  AwaitNoWebhook(t);
  t.Step("it is about creates again");
  t.MustPatch(kValidatingWebhookConfigurations, name, client::PatchType::kJson,
              Arr({Obj({{"op", "replace"}, {"path", "/webhooks/0/rules/0/operations"}, {"value", Arr({"CREATE"})}})}));
  (void)AwaitWebhookRefusal(t, kConfigMaps, ConfigMap("a"));
}

BEHAVIOUR("api/webhook/has-no-say-about-webhooks") {
  OwnWebhook webhook(t, [](const Value& question) { return Deny(question); });
  const Value rule = Obj({{"operations", Arr({"*"})},
                          {"apiGroups", Arr({"admissionregistration.k8s.io"})},
                          {"apiVersions", Arr({"*"})},
                          {"resources", Arr({"*"})}});
  // A namespaceSelector does not apply to configurations, so a label keeps those of others out of it.
  const std::string name = t.UniqueName("hooks");
  const Value labels = Obj({{"webhooks", name}});
  const Value about_all =
      webhook.Hook("all", Arr({"*"}), Arr({"configmaps"})).With({"objectSelector", "matchLabels"}, labels);
  Configure(t, WebhookKind::kValidating,
            Arr({about_all.With("rules", Arr({rule})), webhook.Hook("here", Arr({"*"}), Arr({"configmaps"}))}));
  (void)AwaitWebhookRefusal(t, kConfigMaps, ConfigMap("a"));
  webhook.Forget();
  t.MustCreate(client::kMutatingWebhookConfigurations,
               WithLabels(Named(name), labels).With("webhooks", Arr({about_all})));
  t.MustDelete(client::kMutatingWebhookConfigurations, name);
  // Controllers may write ConfigMaps in the namespace meanwhile.
  for (const Value& question : webhook.questions()) {
    t.ExpectEq(question["request"]["kind"]["kind"], "ConfigMap", "the kind that it is asked about");
  }
}

}  // namespace kp::conformance
