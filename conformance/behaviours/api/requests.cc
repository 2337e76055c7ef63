// What a request may ask for, and how it is answered when it may not.
#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kPods;
using client::kReplicaSets;
using client::kServiceAccounts;
using client::kServices;
using client::PatchType;

namespace {

constexpr const char* kJson = "application/json";
constexpr const char* kApplied = "application/apply-patch+yaml";

// "a=1" of the data, in the body of a ConfigMap without a name.
constexpr const char* kNameless = R"({"apiVersion":"v1","kind":"ConfigMap","data":{"a":"1"}})";

api::ApiStatus StatusOf(const Exchange& exchange) { return api::ApiStatus::FromValue(exchange.body); }

std::string Warnings(const Exchange& exchange) {
  std::string text;
  for (std::string_view warning : exchange.headers.All("warning")) text += std::string(warning) + "\n";
  return text;
}

}  // namespace

BEHAVIOUR("api/request/body-of-a-change-has-the-name") {
  const Value made = t.MustCreate(kConfigMaps, ConfigMap("a"));
  const auto refuse = [&](const std::string& method, const std::string& name, const std::string& type) {
    const std::string path = PathTo(t, kConfigMaps, name) + "?fieldManager=ann";
    const Exchange answer = MustSend(t, method, path, 400, {.content_type = type, .body = kNameless});
    t.ExpectSays(answer.body["message"].AsString(),
                 "the name of the object (" + name + " based on URL) was undeterminable: name must be provided");
  };
  refuse("PUT", "a", kJson);
  t.ExpectEq(t.MustGet(kConfigMaps, "a"), made, "the object");
  t.Step("apply to a name that no object has");
  refuse("PATCH", "b", kApplied);
  t.ExpectError(t.Get(kConfigMaps, "b"), 404, "NotFound");
}

BEHAVIOUR("api/request/timeouts-are-durations") {
  const Value made = t.MustCreate(kConfigMaps, ConfigMap("a"));
  const std::string path = PathTo(t, kConfigMaps, "a") + "?timeout=";
  t.ExpectEq(MustSend(t, "GET", path + "10s", 200).body, made, "the object");
  MustSend(t, "GET", path + "10", 400);
}

BEHAVIOUR("api/request/managers-have-short-names") {
  const std::string long_name(129, 'm');
  const Value made = t.MustCreate(kConfigMaps, ConfigMap("a"));
  const Value patch = Obj({{"data", Obj({{"k", "1"}})}});
  const auto refuse = [&](const api::ApiResult<Value>& answer, std::string_view options) {
    const api::ApiStatus status = t.MustFail(answer, 422, "Invalid", options);
    ExpectCause(t, status, "fieldManager", "FieldValueTooLong");
  };
  refuse(t.Create(kConfigMaps, ConfigMap("b"), {.field_manager = long_name}), "CreateOptions.meta.k8s.io");
  refuse(t.Update(kConfigMaps, made, "", {.field_manager = long_name}), "UpdateOptions.meta.k8s.io");
  refuse(t.Patch(kConfigMaps, "a", PatchType::kMerge, patch, "", {.field_manager = long_name}),
         "PatchOptions.meta.k8s.io");
  t.ExpectError(t.Get(kConfigMaps, "b"), 404, "NotFound");
  const api::ApiStatus odd =
      t.MustFail(t.Create(kConfigMaps, ConfigMap("b"), {.field_manager = "a\nb"}), 422, "Invalid");
  ExpectCause(t, odd, "fieldManager", "FieldValueInvalid");
  t.Must(t.Create(kConfigMaps, ConfigMap("b"), {.field_manager = long_name.substr(1)}), "128 characters are taken");
}

BEHAVIOUR("api/request/version-of-the-future-is-504") {
  const Value made = t.MustCreate(kConfigMaps, ConfigMap("a"));
  const std::string path = PathTo(t, kConfigMaps, "a") + "?resourceVersion=";
  t.Cite("07b990eb29 36c7231c77 7a7f776c43");
  t.ExpectEq(MustSend(t, "GET", path + VersionOf(made), 200).body, made, "an object that is as new as asked");
  t.Once([&] {
    const std::string future = std::to_string(ParseInt(VersionOf(made)).value_or(0) + 1'000'000);
    const api::ApiStatus status = StatusOf(MustSend(t, "GET", path + future, 504));
    t.ExpectEq(status.reason(), "Timeout", "the reason");
    t.Expect(status.HasCause("ResourceVersionTooLarge"), "the cause: " + status.ToString());
  });
}

BEHAVIOUR("api/request/new-objects-have-no-version") {
  const Value config = ConfigMap("a").With({"metadata", "resourceVersion"}, "5");
  t.Must(t.Create(kConfigMaps, config, {.dry_run = true}), "a dry run, which does not reach the store");
  t.Once([&] {
    t.ExpectError(t.Create(kConfigMaps, config), 500, "", "resourceVersion should not be set on objects to be created");
  });
  t.ExpectError(t.Get(kConfigMaps, "a"), 404, "NotFound");
}

BEHAVIOUR("api/request/owners-that-stand-twice-become-one") {
  const std::string owner = R"({"apiVersion":"v1","kind":"Pod","name":"p","uid":"1"})";
  const std::string body = R"({"metadata":{"name":"a","ownerReferences":[)" + owner + "," + owner + "]}}";
  const Exchange answer =
      MustSend(t, "POST", PathTo(t, kConfigMaps) + "?dryRun=All", 201, {.content_type = kJson, .body = body});
  t.ExpectEq(answer.body.At({"metadata", "ownerReferences"}).size(), size_t{1}, "the owners");
  t.ExpectSays(Warnings(answer), "duplicate UID(s) observed: 1");
}

BEHAVIOUR("api/request/fields-that-kinds-do-not-select-by") {
  const std::string nodes = "/api/v1/nodes?fieldSelector=metadata.namespace%3Dx";
  MustSend(t, "GET", nodes, 400);
  MustSend(t, "GET", "/api/v1/namespaces?fieldSelector=metadata.namespace%3Dx", 400);
  MustSend(t, "GET", PathTo(t, kConfigMaps) + "?fieldSelector=metadata.namespace%3Dx", 200);
  t.Step("a selector that pods support, although no pod has the value");
  MustSend(t, "GET", PathTo(t, kPods) + "?fieldSelector=status.podIPs%3Dx", 200);
}

BEHAVIOUR("api/request/deletions-are-no-fields") {
  const Value made = t.MustCreate(kConfigMaps, ConfigMap("a"));
  const auto refuse = [&](std::string_view field, const Value& value) {
    const Value wanted = made.With({"metadata", field}, value);
    ExpectCause(t, t.MustFail(t.Update(kConfigMaps, wanted), 422, "Invalid"), "metadata." + std::string(field));
  };
  refuse("deletionTimestamp", "2020-01-01T00:00:00Z");
  refuse("deletionGracePeriodSeconds", 3);
  t.ExpectEq(t.MustGet(kConfigMaps, "a"), made, "the object");
}

BEHAVIOUR("api/apply/names-its-type") {
  const auto refuse = [&](const std::string& body, const std::string& type) {
    const Exchange answer = MustSend(t, "PATCH", PathTo(t, kConfigMaps, "a") + "?fieldManager=ann", 400,
                                     {.content_type = kApplied, .body = body});
    t.ExpectSays(answer.body["message"].AsString(), "invalid object type: " + type);
  };
  refuse(R"({"apiVersion":"v1","metadata":{"name":"a"}})", "/v1, Kind=");
  refuse(R"({"apiVersion":"apps/v1","kind":"ConfigMap","metadata":{"name":"a"}})", "apps/v1, Kind=ConfigMap");
  t.ExpectError(t.Get(kConfigMaps, "a"), 404, "NotFound");
}

BEHAVIOUR("api/patch/that-makes-no-object-is-422") {
  const Value made = t.MustCreate(kReplicaSets, ReplicaSet("web", 0, Obj({{"app", "web"}})));
  const Value words = Obj({{"spec", Obj({{"replicas", "many"}})}});
  t.Cite("7cbed6ae4f");
  for (PatchType type : {PatchType::kMerge, PatchType::kStrategic}) {
    ExpectCause(t, t.MustFail(t.Patch(kReplicaSets, "web", type, words), 422, "Invalid"), "patch", "FieldValueInvalid");
  }
  t.EndCitation();
  t.Step("an unknown operation");
  t.ExpectError(t.Patch(kReplicaSets, "web", PatchType::kJson, Arr({Obj({{"op", "jump"}, {"path", "/spec"}})})), 422,
                "Invalid");
  t.ExpectEq(t.MustGet(kReplicaSets, "web")["spec"], made["spec"], "the spec");
}

BEHAVIOUR("api/delete/options-in-the-body-are-all") {
  t.MustCreate(kConfigMaps, ConfigMap("a"));
  t.MustCreate(kConfigMaps, ConfigMap("b"));
  const std::string query = "?dryRun=All&uid=1";
  MustSend(t, "DELETE", PathTo(t, kConfigMaps, "a") + "?dryRun=All", 200);
  t.MustGet(kConfigMaps, "a");
  MustSend(t, "DELETE", PathTo(t, kConfigMaps, "b") + "?uid=1", 409);
  MustSend(t, "DELETE", PathTo(t, kConfigMaps, "a") + query, 200,
           {.content_type = kJson, .body = R"({"kind":"DeleteOptions","apiVersion":"v1"})"});
  t.ExpectError(t.Get(kConfigMaps, "a"), 404, "NotFound");
}

BEHAVIOUR("api/delete/some-kinds-answer-what-was-there") {
  const Value service = t.MustCreate(kServices, Service("a", Obj({{"app", "web"}})));
  const Value account = t.MustCreate(kServiceAccounts, Named("robot"));
  const client::Resource templates{"", "v1", "podtemplates"};
  const Value pods = t.MustCreate(templates, Named("a").With("template", PodTemplate(Obj({{"app", "web"}}))));
  t.Once([&] {
    for (const auto& [resource, made] :
         {std::pair(kServices, service), std::pair(kServiceAccounts, account), std::pair(templates, pods)}) {
      const Value gone = MustSend(t, "DELETE", PathTo(t, resource, NameOf(made)), 200).body;
      t.ExpectEq(gone["kind"], made["kind"], "the kind of the answer");
      t.ExpectEq(UidOf(gone), UidOf(made), "its uid");
    }
  });
}

BEHAVIOUR("api/object/name-of-one-that-is-going") {
  t.MustCreate(kConfigMaps, ConfigMap("a").With({"metadata", "finalizers"}, Arr({"kubeproof.test/hold"})));
  t.Once(
      [&] { t.ExpectError(t.Create(kConfigMaps, ConfigMap("a")), 409, "AlreadyExists", "configmaps \"a\" already"); });
  t.MustDelete(kConfigMaps, "a");
  t.ExpectError(t.Create(kConfigMaps, ConfigMap("a")), 409, "AlreadyExists",
                "object is being deleted: configmaps \"a\"");
  t.MustPatch(kConfigMaps, "a", PatchType::kMerge, Obj({{"metadata", Obj({{"finalizers", nullptr}})}}));
}

}  // namespace kp::conformance
