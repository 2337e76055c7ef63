// Webhooks are asked about more than plain objects: connections, subresources, kinds and their objects.
#include "conformance/behaviour.h"
#include "conformance/behaviours/api/webhooks.h"
#include "conformance/behaviours/exchange.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kCustomResourceDefinitions;

namespace {

WebhookAnswer DenyAll(const Value& question) { return Deny(question, Obj({{"message", "not-here"}})); }

Value VersionOfThings(std::string_view name, bool stored) {
  const Value schema = *api::ParseYaml(
      "{type: object, properties: {data: {type: object, properties: "
      "{start: {type: string}, one: {type: string}}}}}");
  return Obj({{"name", name}, {"served", true}, {"storage", stored}, {"schema", Obj({{"openAPIV3Schema", schema}})}});
}

Value ThingDefinition(const std::string& group) {
  return Named("things." + group)
      .With("apiVersion", "apiextensions.k8s.io/v1")
      .With("kind", "CustomResourceDefinition")
      .With("spec", Obj({{"group", group},
                         {"scope", "Namespaced"},
                         {"names", Obj({{"plural", "things"}, {"kind", "Thing"}})},
                         {"versions", Arr({VersionOfThings("v1", true), VersionOfThings("v2", false)})}}));
}

Value Thing(const std::string& group, std::string_view name, const Value& data) {
  return Named(name).With("apiVersion", group + "/v1").With("kind", "Thing").With("data", data);
}

// Of a group of its own; served as v1 and v2, stored as v1.
client::Resource DefineThings(Context& t) {
  const std::string group = t.UniqueName("g") + ".example.com";
  t.MustCreate(kCustomResourceDefinitions, ThingDefinition(group));
  const client::Resource things{group, "v1", "things", true};
  t.Eventually("its objects are served", [&] { return t.List(things).ok(); });
  return things;
}

Value ForThings(const OwnWebhook& webhook, const client::Resource& things, const Value& operations) {
  const Value rule = Obj({{"operations", operations},
                          {"apiGroups", Arr({things.group})},
                          {"apiVersions", Arr({"v1"})},
                          {"resources", Arr({"things"})}});
  return webhook.Hook("things", operations, Arr({"things"})).With("rules", Arr({rule}));
}

// Creates the Service "hook" with the address of the server as its endpoint, and returns its clientConfig.
Value ExposeByHand(Context& t, const OwnWebhook& webhook) {
  const std::string address = webhook.server().Address();
  const size_t colon = address.find(':');
  const Value port = Obj({{"name", "https"}, {"port", *ParseInt(address.substr(colon + 1))}, {"protocol", "TCP"}});
  t.MustCreate(client::kServices, Named("hook").With("spec", Obj({{"ports", Arr({port.With("port", 443)})}})));
  const Value endpoint = Obj({{"addresses", Arr({address.substr(0, colon)})}});
  t.MustCreate(client::kEndpointSlices, Named("hook")
                                            .With({"metadata", "labels"}, Obj({{"kubernetes.io/service-name", "hook"}}))
                                            .With("addressType", "IPv4")
                                            .With("ports", Arr({port}))
                                            .With("endpoints", Arr({endpoint})));
  return Obj({{"service", Obj({{"namespace", t.ns()}, {"name", "hook"}, {"path", "/check"}})},
              {"caBundle", webhook.server().CaBundle()}});
}

}  // namespace

BEHAVIOUR("api/webhook/is-asked-about-connections") {
  const OwnWebhook webhook(t, DenyAll);
  Configure(t, WebhookKind::kValidating, Arr({webhook.Hook("attach", Arr({"CONNECT"}), Arr({"pods/attach"}))}));
  const std::string path = PathTo(t, client::kPods, "a") + "/attach?container=c&stdin=true";
  Exchange answer;
  t.Cite("350778358e 5cc46f1e66");
  t.Eventually("attaching is refused", [&] {
    answer = Send(t, "POST", path);
    return answer.text.find("not-here") != std::string::npos;
  });
  t.ExpectEq(int64_t{answer.status}, int64_t{400}, "status");
  const Value& request = webhook.questions().back()["request"];
  t.ExpectEq(request["operation"], "CONNECT", "operation");
  t.Cite("350778358e");
  t.ExpectEq(request["subResource"], "attach", "subResource");
  t.EndCitation();
  t.ExpectEq(request["name"], "a", "name");
  t.ExpectEq(request["kind"]["kind"], "PodAttachOptions", "kind");
  t.ExpectEq(request["object"]["container"], "c", "the container that is asked for");
}

BEHAVIOUR("api/webhook/is-asked-about-subresources") {
  const OwnWebhook webhook(t, DenyAll);
  const Value both = Arr({"CREATE", "UPDATE"});
  Configure(t, WebhookKind::kValidating, Arr({webhook.Hook("parts", both, Arr({"pods/eviction", "pods/status"}))}));
  const Value pod = Pod("a").With({"spec", "schedulerName"}, "nobody");
  t.MustCreate(client::kPods, pod);
  const Value eviction = Named("a").With("apiVersion", "policy/v1").With("kind", "Eviction");
  t.Eventually("an eviction is refused", [&] {
    const auto tried = t.CreateAt({client::kPods, t.ns(), "a", "eviction"}, eviction);
    return !tried.ok() && tried.error().message().find("not-here") != std::string::npos;
  });
  t.ExpectEq(webhook.questions().back()["request"]["kind"]["kind"], "Eviction", "kind");
  const Value status = Obj({{"status", Obj({{"message", "changed"}})}});
  t.ExpectErrorWithOwnText(t.Patch(client::kPods, "a", client::PatchType::kMerge, status, "status"), 400, "",
                           "not-here");
  t.MustPatch(client::kPods, "a", client::PatchType::kMerge, Obj({{"metadata", Obj({{"labels", Obj({{"a", "b"}})}})}}));
}

BEHAVIOUR("api/webhook/refuses-custom-objects") {
  const OwnWebhook webhook(t, [](const Value& question) {
    const Value& request = question["request"];
    const Value& object = request["object"].is_null() ? request["oldObject"] : request["object"];
    return object["data"]["start"].AsString() == "no" ? DenyAll(question) : Allow(question);
  });
  const client::Resource things = DefineThings(t);
  const Value bad = Thing(things.group, "a", Obj({{"start", "no"}}));
  t.MustCreate(things, bad);
  t.MustCreate(things, Thing(things.group, "b", Obj({{"start", "yes"}})));
  const std::string name =
      Configure(t, WebhookKind::kValidating, Arr({ForThings(webhook, things, Arr({"CREATE", "UPDATE", "DELETE"}))}));
  t.Cite("d8d17a2574");
  (void)AwaitWebhookRefusal(t, things, bad.With({"metadata", "name"}, "c"));
  const Value change = Obj({{"data", Obj({{"start", "no"}})}});
  t.ExpectErrorWithOwnText(t.Patch(things, "b", client::PatchType::kMerge, change), 400, "", "not-here");
  t.ExpectErrorWithOwnText(t.Delete(things, "a"), 400, "", "not-here");
  t.EndCitation();
  t.Step("another version of the same objects");
  const client::Resource second{things.group, "v2", "things", true};
  t.Cite("27e55bbaa4 5de3aa3241");
  t.ExpectErrorWithOwnText(t.Patch(second, "b", client::PatchType::kMerge, change), 400, "", "not-here");
  t.EndCitation();
  const Value& request = webhook.questions().back()["request"];
  t.ExpectEq(request["kind"]["version"], "v1", "the version that the rule names");
  t.ExpectEq(request["requestKind"]["version"], "v2", "the version of the request");
  t.ExpectEq(request["object"]["apiVersion"], things.group + "/v1", "apiVersion of the object");
  t.MustDelete(client::kValidatingWebhookConfigurations, name);
  t.Eventually("it can be deleted", [&] { return t.Delete(things, "a").ok(); });
}

BEHAVIOUR("api/webhook/changes-custom-objects") {
  const OwnWebhook webhook(t, [](const Value& question) {
    if (question["request"]["object"]["data"]["start"].is_null()) return Allow(question);
    return Change(question, SetKey("one", "yes").Append(SetKey("unknown", "yes")[0]));
  });
  const client::Resource things = DefineThings(t);
  Configure(t, WebhookKind::kMutating, Arr({ForThings(webhook, things, Arr({"CREATE", "UPDATE"}))}));
  const Value start = Obj({{"start", "yes"}});
  t.Cite("d8d17a2574");
  t.Eventually("the webhook is in effect", [&] {
    const auto tried = t.Create(things, Thing(things.group, "a", start), {.dry_run = true});
    return tried.ok() && (*tried)["data"] != start;
  });
  t.ExpectEq(t.MustCreate(things, Thing(things.group, "a", start))["data"], Obj({{"start", "yes"}, {"one", "yes"}}),
             "what the schema knows of the change");
  t.Step("another stored version");
  const Value change = Arr({Obj({{"op", "replace"}, {"path", "/spec/versions/0/storage"}, {"value", false}}),
                            Obj({{"op", "replace"}, {"path", "/spec/versions/1/storage"}, {"value", true}})});
  t.MustPatch(kCustomResourceDefinitions, "things." + things.group, client::PatchType::kJson, change);
  t.Eventually("the object is changed all the same", [&] {
    const Value data = Obj({{"data", Obj({{"start", "again"}, {"one", "no"}})}});
    const auto patched = t.Patch(things, "a", client::PatchType::kMerge, data);
    return patched.ok() && (*patched)["data"] == Obj({{"start", "again"}, {"one", "yes"}});
  });
}

BEHAVIOUR("api/webhook/refuses-definitions") {
  const OwnWebhook webhook(t, DenyAll);
  const std::string mark = t.UniqueName("mark");
  const Value labels = Obj({{"webhook", mark}});
  const Value rule = Obj({{"operations", Arr({"CREATE"})},
                          {"apiGroups", Arr({"apiextensions.k8s.io"})},
                          {"apiVersions", Arr({"*"})},
                          {"resources", Arr({"customresourcedefinitions"})}});
  Configure(t, WebhookKind::kValidating,
            Arr({webhook.Hook("definitions", Arr({"CREATE"}), Arr({"none"}))
                     .With("rules", Arr({rule}))
                     .With("objectSelector", Obj({{"matchLabels", labels}}))}));
  const Value definition = ThingDefinition(t.UniqueName("g") + ".example.com").With({"metadata", "labels"}, labels);
  t.Cite("2027d63771 3b8dd313dc 4dc4640253 aa9582f808");
  const api::ApiStatus refusal = AwaitWebhookRefusal(t, kCustomResourceDefinitions, definition);
  t.Expect(refusal.message().find("not-here") != std::string::npos, refusal.message());
}

BEHAVIOUR("api/webhook/is-found-by-its-service") {
  const std::string service = "hook." + t.ns() + ".svc";
  const OwnWebhook webhook(t, DenyAll, service);
  const Value place = NeedsRelay(t) ? webhook.ClientConfig("/check") : ExposeByHand(t, webhook);
  Configure(t, WebhookKind::kValidating,
            Arr({webhook.Hook("served", Arr({"CREATE"}), Arr({"configmaps"})).With("clientConfig", place)}));
  t.Cite("10c9e8bdfd 2d25f7a10e 761eb5afaa");
  t.Eventually("the webhook is in effect", [&] {
    const auto tried = t.Create(kConfigMaps, ConfigMap("a"), {.dry_run = true});
    return !tried.ok() && tried.error().message().find("not-here") != std::string::npos;
  });
}

BEHAVIOUR("api/webhook/is-asked-at-a-plain-path") {
  const auto say_where = [](const std::string& path, const Value& question) {
    return Deny(question, Obj({{"message", "asked-at-" + path}}));
  };
  const auto server = fixtures::WebhookServer::Start(t.cluster(), say_where);
  if (!server.ok()) t.Fail(server.status().message());
  const OwnWebhook other(t, Allow);
  const Value place =
      Obj({{"url", "https://" + (*server)->Address() + "//of/./sites//"}, {"caBundle", (*server)->CaBundle()}});
  Configure(t, WebhookKind::kValidating,
            Arr({other.Hook("plain", Arr({"CREATE"}), Arr({"configmaps"})).With("clientConfig", place)}));
  const api::ApiStatus refusal = AwaitWebhookRefusal(t, kConfigMaps, ConfigMap("a"));
  t.Expect(refusal.message().find("asked-at-/of/sites") != std::string::npos, refusal.message());
}

}  // namespace kp::conformance
