// Webhooks that do not answer as they should.
#include "conformance/behaviour.h"
#include "conformance/behaviours/api/webhooks.h"
#include "conformance/behaviours/exchange.h"
#include "fixtures/backends/cluster/await.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {

using client::kConfigMaps;

namespace {

WebhookAnswer Hanging(const Value&) { return {.how = WebhookAnswer::How::kNever, .body = {}, .delay = {}}; }

const Value kCreate = Arr({"CREATE"});
const Value kObjects = Arr({"configmaps"});

}  // namespace

BEHAVIOUR("api/webhook/failures-refuse-or-are-ignored") {
  struct Failure {
    std::string name;
    OwnWebhook::Decide decide;
    std::string why;
  };
  const auto without = [](std::string_view field) {
    return [field](const Value& question) {
      const Value review = *api::ParseJson(Allow(question).body);
      return WebhookAnswer::Of(field == "uid" ? review.With({"response", "uid"}, "other") : review.Without(field));
    };
  };
  const std::vector<Failure> failures = {
      {"nonsense", [](const Value&) { return WebhookAnswer{.body = "hello", .delay = {}}; }, "json parse error"},
      {"empty", [](const Value&) { return WebhookAnswer{.body = "", .delay = {}}; }, "0-length response"},
      {"error", [](const Value&) { return WebhookAnswer{.status = 500, .body = "no", .delay = {}}; },
       "has prevented the request from succeeding"},
      {"hang-up",
       [](const Value&) { return WebhookAnswer{.how = WebhookAnswer::How::kHangUp, .body = {}, .delay = {}}; },
       "failed to call webhook: Post \"https://"},
      {"uid", without("uid"), "received invalid webhook response: expected response.uid="},
      {"response", without("response"), "webhook response was absent"},
      {"kind", without("kind"), "expected webhook response of admission.k8s.io/v1, Kind=AdmissionReview"},
  };
  std::string current;
  const OwnWebhook webhook(t, [&](const Value& question) {
    for (const Failure& failure : failures) {
      if (failure.name == current) return failure.decide(question);
    }
    return Deny(question);
  });
  const Value hook = webhook.Hook("failing", kCreate, kObjects);
  Configure(t, WebhookKind::kValidating, Arr({hook}));
  (void)AwaitWebhookRefusal(t, kConfigMaps, ConfigMap("a"));
  const std::string start = "Internal error occurred: failed calling webhook \"failing.example.com\": ";
  t.Cite("0b29d605a8 19eb89eaa3 d9f97b9799");
  for (const Failure& failure : failures) {
    current = failure.name;
    const std::string message = RefusalOf(t, kConfigMaps, ConfigMap("a")).message();
    t.ExpectSays(message, start);
    t.ExpectSays(message, failure.why);
  }
  t.EndCitation();
  t.Step("with failurePolicy Ignore");
  const OwnWebhook ignored(t, [](const Value&) { return WebhookAnswer{.body = "hello", .delay = {}}; });
  current = "";
  Configure(t, WebhookKind::kValidating,
            Arr({ignored.Hook("ignored", kCreate, Arr({"secrets"})).With("failurePolicy", "Ignore")}));
  t.Cite("0c25bd1af6 3d6f11b587 7d1515b64b");
  t.Eventually("it is asked", [&] {
    t.Expect(RefusalOf(t, client::kSecrets, Named("a")).ok(), "its failure does not matter");
    return !ignored.questions().empty();
  });
}

BEHAVIOUR("api/webhook/must-be-who-it-is-trusted-to-be") {
  const OwnWebhook webhook(t, Allow);
  const OwnWebhook other(t, Allow);
  const Value hook = webhook.Hook("strange", kCreate, kObjects);
  Configure(t, WebhookKind::kValidating, Arr({hook.With({"clientConfig", "caBundle"}, other.server().CaBundle())}));
  t.Cite("0ef0e5157e");
  const api::ApiStatus refusal = AwaitWebhookRefusal(t, kConfigMaps, ConfigMap("a"));
  t.ExpectSays(refusal.message(), "tls: failed to verify certificate: x509: ");
  t.Expect(webhook.questions().empty(), "the webhook learns nothing");
}

BEHAVIOUR("api/webhook/that-cannot-be-reached-closes-the-door") {
  const Value here = Obj({{"matchLabels", Obj({{"kubernetes.io/metadata.name", t.ns()}})}});
  const Value rule =
      Obj({{"operations", kCreate}, {"apiGroups", Arr({""})}, {"apiVersions", Arr({"v1"})}, {"resources", kObjects}});
  const Value service = Obj({{"namespace", t.ns()}, {"name", "none"}});
  const Value hook = Obj({{"name", "closed.example.com"},
                          {"clientConfig", Obj({{"service", service}})},
                          {"rules", Arr({rule})},
                          {"namespaceSelector", here},
                          {"sideEffects", "None"},
                          {"admissionReviewVersions", Arr({"v1"})}});
  Configure(t, WebhookKind::kValidating, Arr({hook}));
  t.Cite("0c25bd1af6 4a2463b92e e2b8f5d73b f20be713ed");
  const api::ApiStatus refusal = AwaitWebhookRefusal(t, kConfigMaps, ConfigMap("a"));
  t.ExpectEq(int64_t{refusal.code()}, int64_t{500}, "code");
  t.EndCitation();
  t.ExpectSays(refusal.message(), "service \"none\" not found");
}

BEHAVIOUR("api/webhook/has-its-time") {
  const OwnWebhook webhook(t, [](const Value& question) {
    WebhookAnswer answer = Allow(question);
    answer.delay = 2s;
    return answer;
  });
  const Value hook = webhook.Hook("slow", kCreate, kObjects).With("timeoutSeconds", 1);
  const std::string name = Configure(t, WebhookKind::kValidating, Arr({hook}));
  t.Cite("0c25bd1af6 19eb89eaa3 2f019bd0dd 790d4b2288 b39f0e158c");
  const api::ApiStatus refusal = AwaitWebhookRefusal(t, kConfigMaps, ConfigMap("a"));
  t.ExpectSays(refusal.message(), "?timeout=1s\": context deadline exceeded");
  t.Cite("0c25bd1af6 2f019bd0dd 790d4b2288 b39f0e158c");
  const auto set = [&](std::string_view field, const Value& value) {
    t.MustPatch(client::kValidatingWebhookConfigurations, name, client::PatchType::kJson,
                Arr({Obj({{"op", "replace"}, {"path", "/webhooks/0/" + std::string(field)}, {"value", value}})}));
  };
  const auto is_accepted = [&] { return RefusalOf(t, kConfigMaps, ConfigMap("a")).ok(); };
  t.Step("where its failure does not matter");
  set("failurePolicy", "Ignore");
  t.Eventually("the request goes on without it", is_accepted);
  t.Cite("2f019bd0dd");
  t.Step("with enough time");
  set("timeoutSeconds", 20);
  set("failurePolicy", "Fail");
  t.Eventually("it is waited for", is_accepted);
}

BEHAVIOUR("api/webhook/keeps-nobody-else-waiting") {
  const OwnWebhook webhook(t, Hanging);
  const Value hook = webhook.Hook("hanging", kCreate, kObjects).With("timeoutSeconds", 3);
  Configure(t, WebhookKind::kValidating, Arr({hook}));
  t.Eventually("a request waits",
               [&] { return !RefusalOf(t, kConfigMaps, ConfigMap("a")).ok() && !webhook.questions().empty(); });
  // A busy server may lose this race now and then, but one that waits for the webhook never wins it.
  t.Eventually("another request is answered sooner", [&] {
    const size_t before = webhook.questions().size();
    const fixtures::Pending<Context::ApiResult> answer;
    t.cluster().client().Create({client::kConfigMaps, t.ns(), "", ""}, ConfigMap("a"), {}, answer);
    t.cluster().Pump([&] { return webhook.questions().size() > before; }, 2s);
    const bool is_waiting = webhook.questions().size() > before;
    t.Must(t.Create(client::kSecrets, Named("a"), {.dry_run = true}), "create a Secret");
    const bool is_sooner = is_waiting && !answer.result();
    t.Expect(answer.Await(t.cluster(), 10s).has_value(), "the request ends with the webhook's time");
    return is_sooner;
  });
}

BEHAVIOUR("api/webhook/dry-runs-have-no-side-effects") {
  const OwnWebhook webhook(t, Allow);
  const OwnWebhook marker(t, [](const Value& question) { return Deny(question); });
  // Only configurations of old may have webhooks with effects.
  const Value effective = webhook.Hook("acts", kCreate, kObjects).With("sideEffects", "NoneOnDryRun");
  Configure(t, WebhookKind::kValidating, Arr({effective, marker.Hook("marker", kCreate, Arr({"secrets"}))}));
  (void)AwaitWebhookRefusal(t, client::kSecrets, Named("a"));
  t.Cite("addd69350e bf523aee44");
  t.Expect(t.Create(kConfigMaps, ConfigMap("a"), {.dry_run = true}).ok(), "a dry run");
  t.ExpectEq(webhook.questions().back()["request"]["dryRun"], true, "the webhook is told");
  t.MustCreate(kConfigMaps, ConfigMap("a"));
  t.ExpectEq(webhook.questions().back()["request"]["dryRun"], false, "dryRun of another request");
}

BEHAVIOUR("api/webhook/warns-clients") {
  const OwnWebhook webhook(t, [](const Value& question) {
    const Value review = *api::ParseJson(Allow(question).body);
    return WebhookAnswer::Of(review.With({"response", "warnings"}, Arr({"this-is-\"old\""})));
  });
  Configure(t, WebhookKind::kValidating, Arr({webhook.Hook("warns", kCreate, kObjects)}));
  std::string warning;
  t.Cite("7b1a40f4db");
  t.Eventually("a warning comes with the answer", [&] {
    const Exchange answer =
        Send(t, "POST", PathTo(t, kConfigMaps) + "?dryRun=All",
             {.accept = "application/json", .content_type = "application/json", .body = api::ToJson(ConfigMap("a"))});
    t.ExpectEq(int64_t{answer.status}, int64_t{201}, "status");
    warning = answer.headers.Get("warning");
    return !warning.empty();
  });
  t.ExpectEq(warning, "299 - \"this-is-\\\"old\\\"\"", "warning");
}

BEHAVIOUR("api/webhook/configurations-get-defaults-and-are-checked") {
  const Value hook = Obj({{"name", "check.example.com"},
                          {"clientConfig", Obj({{"url", "https://webhook.test/check"}})},
                          {"sideEffects", "None"},
                          {"admissionReviewVersions", Arr({"v1"})}});
  const auto create = [&t](const Value& webhook) {
    return t.Create(client::kValidatingWebhookConfigurations,
                    Named(t.UniqueName("hook")).With("webhooks", Arr({webhook})), {.dry_run = true});
  };
  const Value filled = t.Must(create(hook), "configure it")["webhooks"][0];
  t.Cite("f7e2724f25");
  t.ExpectEq(filled["failurePolicy"], "Fail", "failurePolicy");
  t.Cite("27e55bbaa4 c148996ede");
  t.ExpectEq(filled["matchPolicy"], "Equivalent", "matchPolicy");
  t.Cite("09d5620e3e");
  t.ExpectEq(filled["timeoutSeconds"], 10, "timeoutSeconds");
  t.EndCitation();
  t.ExpectInvalid(create(hook.With("timeoutSeconds", 31)), "webhooks[0].timeoutSeconds");
  t.ExpectInvalid(create(hook.Without("sideEffects")), "webhooks[0].sideEffects");
  t.ExpectInvalid(create(hook.With({"clientConfig", "url"}, "https://webhook.test/check?a=b")),
                  "webhooks[0].clientConfig.url", "query parameters are not permitted");
}

}  // namespace kp::conformance
