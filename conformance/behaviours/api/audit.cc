// The audit log: what a policy makes the API server record.
#include <string>
#include <vector>

#include "conformance/behaviour.h"
#include "conformance/behaviours/api/webhooks.h"
#include "conformance/behaviours/auth/grants.h"
#include "conformance/behaviours/exchange.h"
#include "fixtures/servers/audit_receiver.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kConfigMaps;
using fixtures::AuditReceiver;

namespace {

std::unique_ptr<AuditReceiver> StartReceiver(Context& t) {
  auto receiver = AuditReceiver::Start(t.cluster());
  if (!receiver.ok()) t.NotApplicable(receiver.status().message());
  return std::move(*receiver);
}

// Somebody who may do everything, and whose requests are recorded at the level of `group`.
fixtures::Identity Recorded(std::string_view group) {
  return {.user = "recorded", .groups = {"system:masters", std::string(group)}};
}

// All events of the request that was answered so, by their stages.
std::vector<Value> EventsOf(Context& t, const AuditReceiver& receiver, const Exchange& answer,
                            std::string_view last = "ResponseComplete") {
  const std::string_view id = answer.headers.Get("audit-id");
  t.Eventually("the event of the stage " + std::string(last) + " arrives", [&] {
    const std::vector<Value> events = receiver.EventsOf(id);
    return !events.empty() && events.back()["stage"] == Value(last);
  });
  return receiver.EventsOf(id);
}

std::string StagesOf(const std::vector<Value>& events) {
  std::string stages;
  for (const Value& event : events) stages += (stages.empty() ? "" : " ") + event["stage"].str();
  return stages;
}

// The events of a completed request, which must have exactly these stages. An earlier one may arrive after the last.
std::vector<Value> ExpectStages(Context& t, const AuditReceiver& receiver, const Exchange& answer,
                                std::string_view stages) {
  const size_t count = Split(stages, ' ').size();
  std::vector<Value> events;
  t.Eventually("the events of the stages " + std::string(stages) + " arrive", [&] {
    events = receiver.EventsOf(answer.headers.Get("audit-id"));
    return events.size() >= count && events.back()["stage"] == Value("ResponseComplete");
  });
  t.ExpectEq(StagesOf(events), stages, "stages");
  return events;
}

// The last event of a request by somebody of `group`.
Value LastEvent(Context& t, const AuditReceiver& receiver, std::string_view group, const std::string& method,
                const std::string& target, const ExchangeOptions& options = {}) {
  Exchange answer;
  t.Once([&] { t.As(Recorded(group), [&] { answer = Send(t, method, target, options); }); });
  return EventsOf(t, receiver, answer).back();
}

ExchangeOptions Json(const Value& body) { return {.content_type = "application/json", .body = api::ToJson(body)}; }

const Value kStart = Obj({{"start", "yes"}});

}  // namespace

BEHAVIOUR("api/audit/levels-decide-how-much-is-recorded") {
  const auto receiver = StartReceiver(t);
  for (const auto& [group, has_request, has_response] : {std::tuple(AuditReceiver::kMetadata, false, false),
                                                         {AuditReceiver::kRequest, true, false},
                                                         {AuditReceiver::kResponse, true, true}}) {
    const std::string name = std::string(group.substr(group.find(':') + 1));
    t.Step("a new ConfigMap, with the level " + name);
    const Value event = LastEvent(t, *receiver, group, "POST", PathTo(t, kConfigMaps), Json(ConfigMap(name, kStart)));
    t.ExpectEq(event["objectRef"]["name"], name, "the object's name");
    t.ExpectEq(event["requestObject"]["data"], has_request ? kStart : Value(), "what was sent");
    t.ExpectEq(event["responseObject"]["data"], has_response ? kStart : Value(), "what was answered");
    t.ExpectEq(!event["responseObject"]["metadata"]["uid"].empty(), has_response, "the answer has a uid");
  }
}

BEHAVIOUR("api/audit/the-first-matching-rule-counts") {
  const auto receiver = StartReceiver(t);
  t.MustCreate(kConfigMaps, ConfigMap("a", kStart));
  const std::string path = PathTo(t, kConfigMaps, "a");
  t.Once([&] {
    t.As(Recorded(AuditReceiver::kMetadata), [&] {
      const Exchange patched =
          MustSend(t, "PATCH", path, 200, {.content_type = "application/merge-patch+json", .body = "{}"});
      EventsOf(t, *receiver, MustSend(t, "GET", path, 200));
      t.Expect(receiver->EventsOf(patched.headers.Get("audit-id")).empty(), "a rule before it leaves patches out");
    });
    const Exchange other = MustSend(t, "GET", path, 200);
    LastEvent(t, *receiver, AuditReceiver::kMetadata, "GET", path);
    t.Expect(receiver->EventsOf(other.headers.Get("audit-id")).empty(), "no rule is about the requests of others");
  });
}

BEHAVIOUR("api/audit/events-say-who-did-what") {
  const auto receiver = StartReceiver(t);
  const std::string path = PathTo(t, kConfigMaps, "none") + "?dryRun=All";
  const Value event = LastEvent(t, *receiver, AuditReceiver::kMetadata, "DELETE", path);
  t.Expect(!event.Has("kind"), "the items of an EventList do not repeat its kind");
  t.ExpectEq(event["level"], "Metadata", "level");
  t.ExpectEq(event["verb"], "delete", "verb");
  t.ExpectEq(event["requestURI"], path, "requestURI");
  t.ExpectEq(event["user"]["username"], "recorded", "the user's name");
  t.ExpectEq(event["user"]["groups"], Arr({"system:masters", AuditReceiver::kMetadata, "system:authenticated"}),
             "the user's groups");
  t.ExpectEq(event["objectRef"],
             Obj({{"resource", "configmaps"}, {"namespace", t.ns()}, {"name", "none"}, {"apiVersion", "v1"}}),
             "objectRef");
  t.ExpectEq(event["responseStatus"]["code"], 404, "the code of the answer");
  t.ExpectEq(event["responseStatus"]["reason"], "NotFound", "its reason");
  t.ExpectEq(event["sourceIPs"].size(), 1, "addresses of the client");
  t.Expect(!event["userAgent"].empty(), "there is a user agent");
  constexpr std::string_view kTime = "2025-01-01T00:00:00.000000Z";
  for (const char* field : {"requestReceivedTimestamp", "stageTimestamp"}) {
    t.ExpectEq(event[field].AsString().size(), kTime.size(), std::string("digits of ") + field);
  }
}

BEHAVIOUR("api/audit/tells-why-requests-are-allowed") {
  const auto receiver = StartReceiver(t);
  const std::string user = NewUser(t);
  Grant(t, user, "reader", Arr({Rule({"get"}, {""}, {"configmaps"})}));
  const fixtures::Identity identity{.user = user, .groups = {std::string(AuditReceiver::kMetadata)}};
  AwaitMayGet(t, user, {kConfigMaps, t.ns(), "a", ""}, true, "the role is in effect");
  t.Once([&] {
    t.As(identity, [&] {
      const auto notes_of = [&](const client::Resource& resource, int status) {
        return EventsOf(t, *receiver, MustSend(t, "GET", PathTo(t, resource, "a"), status)).back()["annotations"];
      };
      t.ExpectEq(notes_of(kConfigMaps, 404),
                 Obj({{"authorization.k8s.io/decision", "allow"},
                      {"authorization.k8s.io/reason", "RBAC: allowed by RoleBinding \"reader/" + t.ns() +
                                                          "\" of Role \"reader\" to User \"" + user + "\""}}),
                 "annotations of a request that is allowed");
      t.ExpectEq(notes_of(client::kSecrets, 403),
                 Obj({{"authorization.k8s.io/decision", "forbid"}, {"authorization.k8s.io/reason", ""}}),
                 "annotations of one that is not");
    });
  });
}

BEHAVIOUR("api/audit/watches-begin-and-end") {
  const auto receiver = StartReceiver(t);
  t.Once([&] {
    t.As(Recorded(AuditReceiver::kMetadata), [&] {
      const std::string path = PathTo(t, kConfigMaps);
      ExpectStages(t, *receiver, MustSend(t, "GET", path, 200), "RequestReceived ResponseComplete");
      const std::vector<Value> watch =
          ExpectStages(t, *receiver, MustSend(t, "GET", path + "?watch=1&timeoutSeconds=2", 200),
                       "RequestReceived ResponseStarted ResponseComplete");
      t.Expect(watch[1]["stageTimestamp"].AsString() < watch[2]["stageTimestamp"].AsString(),
               "the last stage is the watch's end");
    });
  });
}

BEHAVIOUR("api/audit/failed-logins-are-recorded") {
  const auto receiver = StartReceiver(t);
  t.Once([&] {
    t.As({.bearer_token = "nobody's"}, [&] {
      const Exchange answer = MustSend(t, "GET", std::string(AuditReceiver::kPath), 401);
      const std::vector<Value> events = EventsOf(t, *receiver, answer, "ResponseStarted");
      t.ExpectEq(events.size(), 1, "events");
      t.ExpectEq(events[0]["user"], Value::EmptyObject(), "user");
      t.ExpectEq(events[0]["responseStatus"]["code"], 401, "the code of the answer");
    });
  });
}

BEHAVIOUR("api/audit/names-who-is-impersonated") {
  const auto receiver = StartReceiver(t);
  fixtures::Identity identity = Recorded(AuditReceiver::kMetadata);
  identity.acts_as = NewUser(t);
  identity.acts_as_groups = {"others"};
  t.Cite("26ae06dd7e");
  t.Once([&] {
    t.As(identity, [&] {
      const Value event = EventsOf(t, *receiver, MustSend(t, "GET", "/version", 200)).back();
      t.ExpectEq(event["user"]["username"], "recorded", "who sent the request");
      t.ExpectEq(event["impersonatedUser"]["username"], identity.acts_as, "whom the request was made for");
      t.ExpectEq(event["impersonatedUser"]["groups"], Arr({"others", "system:authenticated"}), "that user's groups");
    });
  });
}

BEHAVIOUR("api/audit/leaves-out-what-the-policy-omits") {
  const auto receiver = StartReceiver(t);
  for (const auto& [group, stages, has_managers] :
       {std::tuple(AuditReceiver::kResponse, "RequestReceived ResponseComplete", true),
        {AuditReceiver::kBriefly, "ResponseComplete", false}}) {
    const fixtures::Identity identity = Recorded(group);
    Exchange answer;
    t.Once([&] {
      t.As(identity, [&] {
        answer = MustSend(t, "POST", PathTo(t, kConfigMaps) + "?dryRun=All", 201, Json(ConfigMap("a", kStart)));
      });
    });
    const std::vector<Value> events = ExpectStages(t, *receiver, answer, stages);
    t.ExpectEq(events.back()["responseObject"]["metadata"].Has("managedFields"), has_managers,
               "the object has managed fields");
  }
}

BEHAVIOUR("api/audit/has-what-patches-and-deletions-ask-for") {
  const auto receiver = StartReceiver(t);
  t.MustCreate(client::kSecrets, Named("a"));
  const std::string path = PathTo(t, client::kSecrets, "a");
  const Value patch = Obj({{"metadata", Obj({{"labels", kStart}})}});
  const Value patched = LastEvent(t, *receiver, AuditReceiver::kRequest, "PATCH", path,
                                  {.content_type = "application/merge-patch+json", .body = api::ToJson(patch)});
  t.ExpectEq(patched["requestObject"], patch, "the patch");
  const Value options = Obj({{"apiVersion", "v1"}, {"kind", "DeleteOptions"}, {"propagationPolicy", "Orphan"}});
  const Value deleted = LastEvent(t, *receiver, AuditReceiver::kRequest, "DELETE", path, Json(options));
  // Kubernetes records them under the name of an internal version.
  t.ExpectEq(deleted["requestObject"].Without("apiVersion"), options.Without("apiVersion"),
             "the options of the deletion");
}

BEHAVIOUR("api/audit/has-what-pod-standards-say") {
  const auto receiver = StartReceiver(t);
  const std::string prefix = "pod-security.kubernetes.io/";
  t.Must(t.Patch(client::kNamespaces, t.ns(), client::PatchType::kMerge,
                 Obj({{"metadata",
                       Obj({{"labels", Obj({{prefix + "enforce", "baseline"}, {prefix + "audit", "restricted"}})}})}})),
         "label the namespace");
  const Value notes = LastEvent(t, *receiver, AuditReceiver::kMetadata, "POST",
                                PathTo(t, client::kPods) + "?dryRun=All", Json(Pod("a")))["annotations"];
  t.ExpectEq(notes[prefix + "enforce-policy"], "baseline:latest", "the standard that pods must meet");
  t.Cite("902761838d");
  const std::string violations = notes[prefix + "audit-violations"].str();
  t.Expect(violations.starts_with("would violate PodSecurity \"restricted:latest\": allowPrivilegeEscalation != false"),
           "the violations of the other one are recorded: " + violations);
}

BEHAVIOUR("api/audit/has-what-policies-say") {
  const auto receiver = StartReceiver(t);
  const std::string name = t.UniqueName("policy");
  const Value rule = Obj({{"operations", Arr({"CREATE"})},
                          {"apiGroups", Arr({""})},
                          {"apiVersions", Arr({"v1"})},
                          {"resources", Arr({"configmaps"})}});
  const Value here = Obj({{"matchLabels", Obj({{"kubernetes.io/metadata.name", t.ns()}})}});
  const Value note = Obj({{"key", "started"}, {"valueExpression", "'it is ' + object.data.start"}});
  const Value policy = Obj({{"matchConstraints", Obj({{"namespaceSelector", here}, {"resourceRules", Arr({rule})}})},
                            {"validations", Arr({Obj({{"expression", "false"}, {"message", "never"}})})},
                            {"auditAnnotations", Arr({note})}});
  t.MustCreate(client::kValidatingAdmissionPolicies, Named(name).With("spec", policy));
  t.MustCreate(client::kValidatingAdmissionPolicyBindings,
               Named(name).With("spec", Obj({{"policyName", name}, {"validationActions", Arr({"Audit"})}})));
  Value notes;
  t.Eventually("the policy is in effect", [&] {
    notes = LastEvent(t, *receiver, AuditReceiver::kMetadata, "POST", PathTo(t, kConfigMaps) + "?dryRun=All",
                      Json(ConfigMap("a", kStart)))["annotations"];
    return notes.Has(name + "/started");
  });
  t.ExpectEq(notes[name + "/started"], "it is yes", "the policy's own annotation");
  t.Cite("a523e65065");
  const auto failures = api::ParseJson(notes["validation.policy.admission.k8s.io/validation_failure"].AsString());
  t.Expect(failures.ok(), "the broken rule is recorded");
  t.ExpectEq(*failures,
             Arr({Obj({{"message", "never"},
                       {"policy", name},
                       {"binding", name},
                       {"expressionIndex", 0},
                       {"validationActions", Arr({"Audit"})}})}),
             "the broken rule");
}

BEHAVIOUR("api/audit/has-what-webhooks-say") {
  const auto receiver = StartReceiver(t);
  const OwnWebhook webhook(t, [](const Value& question) {
    const Value review = *api::ParseJson(Change(question, SetKey("added", "yes")).body);
    return WebhookAnswer::Of(review.With({"response", "auditAnnotations"}, Obj({{"reason", "it was missing"}})));
  });
  const std::string configuration =
      Configure(t, WebhookKind::kMutating, Arr({webhook.Hook("adds", Arr({"CREATE"}), Arr({"configmaps"}))}));
  Value notes;
  t.Eventually("the webhook is in effect", [&] {
    notes = LastEvent(t, *receiver, AuditReceiver::kRequest, "POST", PathTo(t, kConfigMaps) + "?dryRun=All",
                      Json(ConfigMap("a", kStart)))["annotations"];
    return notes.Has("mutation.webhook.admission.k8s.io/round_0_index_0");
  });
  const auto mutation = api::ParseJson(notes["mutation.webhook.admission.k8s.io/round_0_index_0"].AsString());
  t.Expect(mutation.ok(), "the annotation is JSON");
  t.ExpectEq((*mutation)["configuration"], configuration, "the configuration");
  t.ExpectEq((*mutation)["mutated"], true, "mutated");
  const std::string name = (*mutation)["webhook"].str();
  t.ExpectEq(notes[name + "/reason"], "it was missing", "the webhook's own annotation");
  const auto patch = api::ParseJson(notes["patch.webhook.admission.k8s.io/round_0_index_0"].AsString());
  t.Expect(patch.ok(), "the patch is recorded");
  t.ExpectEq((*patch)["patch"], SetKey("added", "yes"), "the patch");
}

}  // namespace kp::conformance
