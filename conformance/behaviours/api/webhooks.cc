#include "conformance/behaviours/api/webhooks.h"

#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kConfigMaps;

namespace {

WebhookAnswer AnswerTo(const Value& question, const Value& response) {
  return WebhookAnswer::Of(Obj({{"apiVersion", question["apiVersion"]},
                                {"kind", question["kind"]},
                                {"response", response.With("uid", question["request"]["uid"])}}));
}

}  // namespace

WebhookAnswer Allow(const Value& question) { return AnswerTo(question, Obj({{"allowed", true}})); }

WebhookAnswer Deny(const Value& question, const Value& status) {
  const Value refusal = Obj({{"allowed", false}});
  return AnswerTo(question, status.is_null() ? refusal : refusal.With("status", status));
}

WebhookAnswer Change(const Value& question, const Value& json_patch) {
  return AnswerTo(
      question, Obj({{"allowed", true}, {"patchType", "JSONPatch"}, {"patch", Base64Encode(api::ToJson(json_patch))}}));
}

Value SetKey(std::string_view key, std::string_view value) {
  return Arr({Obj({{"op", "add"}, {"path", "/data/" + std::string(key)}, {"value", value}})});
}

OwnWebhook::OwnWebhook(Context& t, Decide decide, const std::string& service) : t_(t) {
  const std::string relay = NeedsRelay(t) ? "webhook-" + t.random().NameSuffix(5) : "";
  auto server = fixtures::WebhookServer::Start(
      t.cluster(),
      [kept = questions_, decide = std::move(decide)](const std::string&, const Value& question) {
        kept->push_back(question);
        return decide(question);
      },
      relay.empty() ? service : relay + "." + t.ns() + ".svc");
  if (!server.ok()) t.Fail(server.status().message());
  server_ = std::move(*server);
  if (relay.empty()) return;
  relay_ = std::make_unique<RelayedService>(t, relay, server_->Address());
  relay_->Expose();
}

Value OwnWebhook::ClientConfig(const std::string& path) const {
  const Value trust = Obj({{"caBundle", server_->CaBundle()}});
  return relay_ ? trust.With("service", relay_->Reference(path))
                : trust.With("url", "https://" + server_->Address() + path);
}

Value OwnWebhook::Hook(std::string_view name, const Value& operations, const Value& resources) const {
  return HookFor(t_, name, operations, resources).With("clientConfig", ClientConfig("/" + std::string(name)));
}

Value HookFor(Context& t, std::string_view name, const Value& operations, const Value& resources) {
  const Value rule = Obj(
      {{"operations", operations}, {"apiGroups", Arr({""})}, {"apiVersions", Arr({"v1"})}, {"resources", resources}});
  return Obj({{"name", std::string(name) + ".example.com"},
              {"rules", Arr({rule})},
              {"namespaceSelector", Obj({{"matchLabels", Obj({{"kubernetes.io/metadata.name", t.ns()}})}})},
              {"sideEffects", "None"},
              {"admissionReviewVersions", Arr({"v1"})}});
}

std::string Configure(Context& t, WebhookKind kind, const Value& webhooks, std::string_view stem) {
  const bool mutating = kind == WebhookKind::kMutating;
  const std::string name = t.UniqueName(stem);
  t.MustCreate(mutating ? client::kMutatingWebhookConfigurations : client::kValidatingWebhookConfigurations,
               Named(name)
                   .With("apiVersion", "admissionregistration.k8s.io/v1")
                   .With("kind", mutating ? "MutatingWebhookConfiguration" : "ValidatingWebhookConfiguration")
                   .With("webhooks", webhooks));
  return name;
}

api::ApiStatus RefusalOf(Context& t, const client::Resource& resource, const Value& object) {
  api::ApiStatus refusal;
  t.Once([&] {
    const auto tried = t.Create(resource, object, {.dry_run = true});
    if (!tried.ok()) refusal = tried.error();
  });
  return refusal;
}

api::ApiStatus AwaitWebhookRefusal(Context& t, const client::Resource& resource, const Value& object) {
  api::ApiStatus refusal;
  t.Eventually("the webhook is in effect", [&] {
    refusal = RefusalOf(t, resource, object);
    return !refusal.ok();
  });
  return refusal;
}

Value AwaitChange(Context& t, const Value& config_map) {
  Value changed;
  t.Eventually("the webhook is in effect", [&] {
    const auto tried = t.Create(kConfigMaps, config_map, {.dry_run = true});
    if (tried.ok()) changed = *tried;
    return tried.ok() && (*tried)["data"] != config_map["data"];
  });
  return changed;
}

void AwaitNoWebhook(Context& t) {
  const Value object = ConfigMap("free", Obj({{"key", "value"}}));
  t.Eventually("no webhook is in effect", [&] {
    const auto tried = t.Create(kConfigMaps, object, {.dry_run = true});
    return tried.ok() && (*tried)["data"] == object["data"];
  });
}

}  // namespace kp::conformance
