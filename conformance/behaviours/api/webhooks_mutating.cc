// Webhooks that change objects.
#include "conformance/behaviour.h"
#include "conformance/behaviours/api/webhooks.h"
#include "conformance/guest/pod_rules.h"
#include "conformance/test_image.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kMutatingWebhookConfigurations;

namespace {

const Value kStart = Obj({{"start", "yes"}});

// Adds `added` to a ConfigMap that has `wanted`.
OwnWebhook::Decide AddsAfter(const std::string& wanted, const std::string& added) {
  return [wanted, added](const Value& question) {
    const Value& data = question["request"]["object"]["data"];
    const bool changes = data.Has(wanted) && !data.Has(added);
    return changes ? Change(question, SetKey(added, "yes")) : Allow(question);
  };
}

}  // namespace

BEHAVIOUR("api/webhook/changes-objects-in-turn") {
  const OwnWebhook first(t, AddsAfter("start", "one"));
  const OwnWebhook second(t, AddsAfter("one", "two"));
  const Value resources = Arr({"configmaps"});
  const Value operations = Arr({"CREATE", "UPDATE"});
  t.Step("configurations by their names, and webhooks in their order");
  Configure(t, WebhookKind::kMutating, Arr({second.Hook("second", operations, resources)}), "b");
  const std::string name = Configure(t, WebhookKind::kMutating, Arr({first.Hook("first", operations, resources)}), "a");
  t.Cite(
      "00f13406f8 2d9b050f80 61b37fd3f8 6684539e57 66eb5ab678 6905ce0b34 7ecf666cfa 9ca82a5a58 a1d7a04d3b ac5c6fe7a3 "
      "ca22e00a98 dfa0befa1e e9b36be62b e9f1c9e80e");
  t.Eventually("both are in effect", [&] {
    const auto tried = t.Create(kConfigMaps, ConfigMap("a", kStart), {.dry_run = true});
    return tried.ok() && (*tried)["data"] == Obj({{"start", "yes"}, {"one", "yes"}, {"two", "yes"}});
  });
  t.Cite(
      "1641e9f263 2d9b050f80 61b37fd3f8 6684539e57 66eb5ab678 6905ce0b34 6e3aa29dd8 7ecf666cfa 9ca82a5a58 a1d7a04d3b "
      "ac5c6fe7a3 ca22e00a98 df41ca8994 dfa0befa1e e9b36be62b e9f1c9e80e");
  t.MustCreate(kConfigMaps, ConfigMap("a", kStart));
  t.ExpectEq(t.MustGet(kConfigMaps, "a")["data"], Obj({{"start", "yes"}, {"one", "yes"}, {"two", "yes"}}),
             "what is stored");
  t.Cite("1641e9f263 6e3aa29dd8");
  t.Step("a change");
  t.MustCreate(kConfigMaps, ConfigMap("b", Obj({{"other", "yes"}})));
  t.MustPatch(kConfigMaps, "b", client::PatchType::kMerge, Obj({{"data", kStart}}));
  t.ExpectEq(t.MustGet(kConfigMaps, "b")["data"]["two"], "yes", "the last key after a patch");
  t.EndCitation();
  t.Step("it is about updates only");
  t.Cite("6ad4412453");
  t.MustPatch(kMutatingWebhookConfigurations, name, client::PatchType::kJson,
              Arr({Obj({{"op", "replace"}, {"path", "/webhooks/0/rules/0/operations"}, {"value", Arr({"UPDATE"})}})}));
  t.Eventually("new objects stay as they are", [&] {
    const auto tried = t.Create(kConfigMaps, ConfigMap("c", kStart), {.dry_run = true});
    return tried.ok() && (*tried)["data"] == kStart;
  });
}

BEHAVIOUR("api/webhook/changed-objects-get-defaults") {
  const Value plain = Obj({{"name", "added"}, {"image", UnusedImage("latest")}});
  const Value container = CurrentPodRules().enabled ? FitContainer(plain, CurrentFitOptions()) : plain;
  const OwnWebhook webhook(t, [container](const Value& question) {
    return Change(question, Arr({Obj({{"op", "add"}, {"path", "/spec/initContainers"}, {"value", Arr({container})}})}));
  });
  Configure(t, WebhookKind::kMutating, Arr({webhook.Hook("init", Arr({"CREATE"}), Arr({"pods"}))}));
  Value changed;
  t.Eventually("the webhook is in effect", [&] {
    const auto tried = t.Create(client::kPods, Pod("a"), {.dry_run = true});
    if (tried.ok()) changed = ContainerOf(*tried, "added");
    return !changed.is_null();
  });
  t.ExpectEq(changed["name"], "added", "name");
  t.ExpectEq(changed["terminationMessagePolicy"], "File", "a default");
  t.Step("what the webhook saw");
  const Value& object = webhook.questions().back()["request"]["object"];
  t.Expect(object["metadata"]["uid"].empty() && !object["metadata"]["managedFields"].empty(),
           "the object has no uid yet, but managers");
}

BEHAVIOUR("api/webhook/what-it-makes-must-be-valid") {
  const OwnWebhook webhook(t, [](const Value& question) { return Change(question, SetKey("no/key", "x")); });
  const OwnWebhook broken(t, [](const Value& question) {
    return Change(question, Arr({Obj({{"op", "remove"}, {"path", "/data/none"}})}));
  });
  Configure(t, WebhookKind::kMutating,
            Arr({webhook.Hook("wrong", Arr({"CREATE"}), Arr({"configmaps"})),
                 broken.Hook("broken", Arr({"CREATE"}), Arr({"secrets"}))}));
  t.ExpectEq(int64_t{AwaitWebhookRefusal(t, kConfigMaps, ConfigMap("a", kStart)).code()}, int64_t{500},
             "code for a path that is not there");
  const api::ApiStatus refusal = RefusalOf(t, client::kSecrets, Named("a").With("stringData", kStart));
  t.ExpectEq(refusal.reason(), "InternalError", "reason");
  t.ExpectSays(refusal.message(), "Internal error occurred: ");
}

BEHAVIOUR("api/webhook/is-asked-again-after-changes") {
  const OwnWebhook first(t, AddsAfter("late", "seen"));
  const OwnWebhook second(t, AddsAfter("start", "late"));
  const Value resources = Arr({"configmaps"});
  const Value curious = first.Hook("first", Arr({"CREATE"}), resources);
  const Value other = second.Hook("second", Arr({"CREATE"}), resources);
  t.Step("with reinvocationPolicy Never");
  const std::string name = Configure(t, WebhookKind::kMutating, Arr({curious, other}));
  t.Cite("2bc472944b 9e9f615fb7");
  t.ExpectEq(AwaitChange(t, ConfigMap("a", kStart))["data"], Obj({{"start", "yes"}, {"late", "yes"}}),
             "the first one comes too early");
  t.EndCitation();
  t.Step("with reinvocationPolicy IfNeeded");
  t.MustPatch(kMutatingWebhookConfigurations, name, client::PatchType::kJson,
              Arr({Obj({{"op", "replace"}, {"path", "/webhooks/0/reinvocationPolicy"}, {"value", "IfNeeded"}})}));
  t.Cite("fc79690a97");
  t.Eventually("it sees the change of the second one", [&] {
    const auto tried = t.Create(kConfigMaps, ConfigMap("a", kStart), {.dry_run = true});
    return tried.ok() && (*tried)["data"]["seen"] == Value("yes");
  });
}

}  // namespace kp::conformance
