// Kinds that a cluster defines itself.
#include "conformance/behaviours/api/custom.h"

#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/config/bounds.h"
#include "conformance/behaviours/exchange.h"
#include "reference/api/codecs/yaml.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kCustomResourceDefinitions;
using things::Definition;
using things::OwnKind;
using things::Parsed;

namespace {

constexpr char kSchema[] = R"(
  type: object
  properties:
    spec:
      type: object
      required: [size]
      x-kubernetes-validations:
      - {rule: self.size <= self.most, message: more-than-the-most}
      - {rule: self.size >= oldSelf.size, message: it-cannot-shrink}
      properties:
        size: {type: integer, minimum: 1}
        most: {type: integer, default: 5}
        color: {type: string, enum: [red, blue]}
        name: {type: string, pattern: '^[a-z]+$', maxLength: 5}
        extra: {type: object, x-kubernetes-preserve-unknown-fields: true}
        inner: {type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true}
        ports:
          type: array
          x-kubernetes-list-type: map
          x-kubernetes-list-map-keys: [port]
          items: {type: object, required: [port], properties: {port: {type: integer}, note: {type: string}}}
    status:
      type: object
      properties: {size: {type: integer}, selector: {type: string}}
)";

constexpr char kParts[] = R"(
  status: {}
  scale: {specReplicasPath: .spec.size, statusReplicasPath: .status.size, labelSelectorPath: .status.selector}
)";

Value Version(std::string_view name, bool stored) {
  const Value column = Obj({{"name", "Size"}, {"type", "integer"}, {"jsonPath", ".spec.size"}});
  return Obj({{"name", name},
              {"served", true},
              {"storage", stored},
              {"schema", Obj({{"openAPIV3Schema", Parsed(kSchema)}})},
              {"subresources", Parsed(kParts)},
              {"additionalPrinterColumns", Arr({column})}});
}

OwnKind Define(Context& t) { return things::Define(t, Arr({Version("v1", true)})); }

}  // namespace

namespace things {

Value Parsed(std::string_view yaml) { return *api::ParseYaml(yaml); }

Value OwnKind::Object(std::string_view name, std::string_view spec) const {
  return Named(name).With("apiVersion", resource.GroupVersion()).With("kind", "Thing").With("spec", Parsed(spec));
}

Value VersionWith(std::string_view spec) {
  const Value schema = Obj({{"type", "object"}, {"properties", Obj({{"spec", Parsed(spec)}})}});
  return Obj({{"name", "v1"}, {"served", true}, {"storage", true}, {"schema", Obj({{"openAPIV3Schema", schema}})}});
}

Value Definition(const std::string& group, const Value& versions) {
  const Value names = Obj({{"plural", "things"}, {"kind", "Thing"}, {"shortNames", Arr({"th"})}});
  return Obj({{"apiVersion", "apiextensions.k8s.io/v1"},
              {"kind", "CustomResourceDefinition"},
              {"metadata", Obj({{"name", "things." + group}})},
              {"spec", Obj({{"group", group}, {"scope", "Namespaced"}, {"names", names}, {"versions", versions}})}});
}

// A moment after it is established, every server knows it.
OwnKind Define(Context& t, const Value& versions) {
  const std::string group = t.UniqueName("g") + ".example.com";
  const OwnKind kind{{group, "v1", "things", true}, "things." + group};
  t.MustCreate(kCustomResourceDefinitions, Definition(group, versions));
  t.EventuallyObject(kCustomResourceDefinitions, kind.definition, "it is established",
                     [](const Value& now) { return ConditionOf(now, "Established")["status"].AsString() == "True"; });
  t.Eventually("its objects are served", [&] { return t.List(kind.resource).ok(); });
  return kind;
}

Context::ApiResult Redefine(Context& t, const OwnKind& kind, const Value& versions) {
  return t.Patch(kCustomResourceDefinitions, kind.definition, client::PatchType::kMerge,
                 Obj({{"spec", Obj({{"versions", versions}})}}));
}

}  // namespace things

BEHAVIOUR("api/custom/kinds-are-served-like-others") {
  t.Cite("3182c18b70");
  const OwnKind kind = Define(t);
  t.Step("discovery");
  t.Cite("3182c18b70 4e45aef2e2 eeea0fd221");
  t.Eventually("the documents have it", [&] {
    return Send(t, "GET", "/apis/" + kind.resource.GroupVersion()).status == 200 &&
           Send(t, "GET", "/openapi/v3/apis/" + kind.resource.GroupVersion()).status == 200;
  });
  t.Cite("4e45aef2e2 eeea0fd221");
  const Exchange listed = MustSend(t, "GET", "/apis/" + kind.resource.GroupVersion(), 200);
  t.ExpectEq(listed.body["resources"][0]["name"], "things", "resource");
  t.Cite("c356f3ebb1");
  t.ExpectEq(listed.body["resources"][0]["shortNames"], Arr({"th"}), "short names");
  t.EndCitation();
  const Exchange document = MustSend(t, "GET", "/openapi/v3/apis/" + kind.resource.GroupVersion(), 200);
  const std::string path = "/apis/" + kind.resource.GroupVersion() + "/namespaces/{namespace}/things/{name}";
  const Value forms = document.body["paths"][path]["patch"]["requestBody"]["content"];
  t.Expect(forms.Has("application/merge-patch+json") && !forms.Has("application/strategic-merge-patch+json"),
           "clients are told to send merge patches");
  t.Step("a whole life");
  t.Cite("27dfd0a9b6 2c34818d94 312d1b0065 6d7d6fb95c 9cd187347d baf088e0a8 e730a1c0f5 f93b4c7361");
  const Value made = t.MustCreate(kind.resource, kind.Object("a", "{size: 1}"));
  t.ExpectEq(made["metadata"]["generation"], int64_t{1}, "generation");
  t.Cite("2c34818d94 312d1b0065 6d7d6fb95c 9cd187347d baf088e0a8 e730a1c0f5 f93b4c7361");
  auto watcher = t.Watch(kind.resource, {.resource_version = VersionOf(made)});
  t.Cite("2c34818d94 312d1b0065 6d7d6fb95c 9cd187347d baf088e0a8 e730a1c0f5 f93b4c7361 ffd5e39be6");
  t.MustPatch(kind.resource, "a", client::PatchType::kMerge, Obj({{"spec", Obj({{"size", 2}})}}));
  t.ExpectEq(t.MustGet(kind.resource, "a")["metadata"]["generation"], int64_t{2}, "generation after a change");
  t.Cite("2c34818d94 312d1b0065 6d7d6fb95c 9cd187347d baf088e0a8 e730a1c0f5 f93b4c7361");
  t.Eventually("a watch tells the change", [&] { return !watcher->events().empty(); });
  t.Expect(t.MustList(kind.resource).size() == 1, "a list has it");
  t.EndCitation();
  t.ExpectError(t.Patch(kind.resource, "a", client::PatchType::kStrategic, Obj({})), 415, "UnsupportedMediaType");
  t.Step("the definition goes, with its objects");
  t.Cite("1dde9a4ce0");
  t.MustDelete(kCustomResourceDefinitions, kind.definition);
  t.EventuallyGone(kCustomResourceDefinitions, kind.definition);
  t.Eventually("nothing is served", [&] {
    const auto answer = t.List(kind.resource);
    return !answer.ok() && answer.error().code() == 404;
  });
  t.Step("the same definition comes back, without the old objects");
  t.MustCreate(kCustomResourceDefinitions, Definition(kind.resource.group, Arr({Version("v1", true)})));
  t.Eventually("its objects are served again", [&] { return t.List(kind.resource).ok(); });
  t.Expect(t.MustList(kind.resource).empty(), "no object is left");
  t.MustCreate(kind.resource, kind.Object("a", "{size: 1}"));
}

BEHAVIOUR("api/custom/schemas-decide-what-is-stored") {
  const OwnKind kind = Define(t);
  t.Cite("6549156518 65903bb6f6 9a4e86bc00 ed8fe1f0d2 f93b4c7361");
  const Value made = t.MustCreate(kind.resource, kind.Object("a", "{size: 1, unknown: 1, extra: {any: [1]}}"));
  t.ExpectEq(made["spec"], Parsed("{size: 1, most: 5, extra: {any: [1]}}"), "spec, with a default and what it knows");
  t.Cite("6549156518 65903bb6f6 f93b4c7361");
  const auto refused = [&](std::string_view spec, std::string_view field, std::string_view text) {
    const api::ApiStatus status = t.MustFail(t.Create(kind.resource, kind.Object("b", spec)), 422, "Invalid", text);
    ExpectCause(t, status, field);
  };
  refused("{size: x}", "spec.size", "must be of type integer");
  refused("{}", "spec.size", "Required value");
  refused("{size: 0}", "spec.size", "should be greater than or equal to 1");
  refused("{size: 1, color: green}", "spec.color", "supported values: \"red\", \"blue\"");
  refused("{size: 1, name: B}", "spec.name", "should match '^[a-z]+$'");
  refused("{size: 1, ports: [{port: 1}, {port: 1}]}", "spec.ports[1]", "Duplicate value");
}

BEHAVIOUR("api/custom/rules-are-held") {
  const OwnKind kind = Define(t);
  t.Cite("69270e8059 759edb7335 9c3bd87529 bb89144428 e04fe236b8 ed8fe1f0d2");
  t.ExpectErrorWithOwnText(t.Create(kind.resource, kind.Object("a", "{size: 6}")), 422, "Invalid",
                           "more-than-the-most");
  t.MustCreate(kind.resource, kind.Object("a", "{size: 3}"));
  const auto resize = [&](int size) {
    return t.Patch(kind.resource, "a", client::PatchType::kMerge, Obj({{"spec", Obj({{"size", size}})}}));
  };
  t.ExpectErrorWithOwnText(resize(2), 422, "Invalid", "it-cannot-shrink");
  t.Expect(resize(4).ok(), "it can grow");
}

BEHAVIOUR("api/custom/parts-are-written-on-their-own") {
  t.Cite("20777ae7ae 8922172e6c");
  const OwnKind kind = Define(t);
  t.EndCitation();
  t.MustCreate(kind.resource, kind.Object("a", "{size: 1}").With("status", Obj({{"size", 9}})));
  t.Expect(t.MustGet(kind.resource, "a")["status"].is_null(), "a create leaves the status out");
  const Value status = Obj({{"status", Obj({{"size", 7}, {"selector", "a=b"}})}, {"spec", Obj({{"size", 5}})}});
  t.Cite("6128b6679f");
  const Value written =
      t.Must(t.Patch(kind.resource, "a", client::PatchType::kMerge, status, "status"), "write the status");
  t.ExpectEq(written["spec"]["size"], int64_t{1}, "size in the spec");
  t.ExpectEq(written["metadata"]["generation"], int64_t{1}, "generation");
  t.Cite("5e81f43459 6128b6679f");
  const Value scale =
      t.Must(t.Patch(kind.resource, "a", client::PatchType::kMerge, Obj({{"spec", Obj({{"replicas", 3}})}}), "scale"),
             "scale it");
  t.ExpectEq(scale["status"], Obj({{"replicas", 7}, {"selector", "a=b"}}), "status of its scale");
  t.ExpectEq(t.MustGet(kind.resource, "a")["spec"]["size"], int64_t{3}, "size");
}

BEHAVIOUR("api/custom/versions-show-the-same-objects") {
  const OwnKind kind = things::Define(t, Arr({Version("v1", false), Version("v2", true)}));
  const client::Resource newer{kind.resource.group, "v2", "things", true};
  t.MustCreate(kind.resource, kind.Object("a", "{size: 2}"));
  t.Cite("00f6f018fa 131fc7c085 1f01650806 39f0723051 be164a2d18");
  const Value first = t.MustGet(kind.resource, "a");
  const Value second = t.MustGet(newer, "a");
  t.ExpectEq(first["apiVersion"], kind.resource.GroupVersion(), "apiVersion in the older version");
  t.ExpectEq(second["apiVersion"], newer.GroupVersion(), "apiVersion in the newer one");
  t.Cite("be164a2d18");
  t.ExpectEq(first["spec"], second["spec"], "spec");
  t.EndCitation();
  t.ExpectEq(t.MustGet(kCustomResourceDefinitions, kind.definition)["status"]["storedVersions"], Arr({"v2"}),
             "versions that are stored");
}

BEHAVIOUR("api/custom/lists-merge-as-their-schema-says") {
  const OwnKind kind = Define(t);
  const auto apply = [&](std::string_view manager, std::string_view spec) {
    return t.Must(t.Patch(kind.resource, "a", client::PatchType::kApply, kind.Object("a", spec), "",
                          {.field_manager = std::string(manager)}),
                  "apply");
  };
  apply("one", "{size: 1, ports: [{port: 1, note: x}]}");
  const Value both = apply("two", "{size: 1, ports: [{port: 2}]}");
  t.ExpectEq(both["spec"]["ports"], Parsed("[{port: 1, note: x}, {port: 2}]"), "ports of both");
  t.ExpectEq(apply("one", "{size: 1}")["spec"]["ports"], Parsed("[{port: 2}]"), "ports that are left");
}

BEHAVIOUR("api/custom/tables-have-their-columns") {
  const OwnKind kind = Define(t);
  t.MustCreate(kind.resource, kind.Object("a", "{size: 4}"));
  t.Cite("316ef3d473 6d41127e25");
  const Exchange table =
      MustSend(t, "GET", PathTo(t, kind.resource), 200, {.accept = "application/json;as=Table;v=v1;g=meta.k8s.io"});
  t.ExpectEq(table.body["columnDefinitions"][1]["name"], "Size", "column");
  t.ExpectEq(table.body["rows"][0]["cells"], Arr({"a", 4}), "cells");
}

BEHAVIOUR("gc/custom/owners-take-their-dependents") {
  const OwnKind kind = Define(t);
  const Value owner = t.MustCreate(kind.resource, kind.Object("owner", "{size: 1}"));
  const Value reference = Obj({{"apiVersion", kind.resource.GroupVersion()},
                               {"kind", "Thing"},
                               {"name", "owner"},
                               {"uid", UidOf(owner)},
                               {"controller", true}});
  const Value meta = Obj({{"name", "owned"}, {"ownerReferences", Arr({reference})}});
  t.MustCreate(kConfigMaps, ConfigMap("owned").With("metadata", meta));
  t.MustCreate(kind.resource, kind.Object("owned", "{size: 1}").With("metadata", meta));
  t.Always(
      "they stay with their owner", [&] { return t.Get(kConfigMaps, "owned").ok(); }, 500ms);
  t.MustDelete(kind.resource, "owner");
  t.EventuallyGone(kConfigMaps, "owned");
  t.EventuallyGone(kind.resource, "owned");
}

BEHAVIOUR("namespaces/delete/takes-objects-of-custom-kinds") {
  const OwnKind kind = Define(t);
  const std::string ns = t.UniqueName("custom");
  t.MustCreate(client::kNamespaces, Named(ns));
  const client::ObjectRef ref{kind.resource, ns, "", ""};
  const Value held = kind.Object("a", "{size: 1}").With({"metadata", "finalizers"}, Arr({"example.com/hold"}));
  t.Must(t.CreateAt(ref, held), "create an object there");
  t.Cite("221bfef4fd f1d76f7193");
  t.MustDelete(client::kNamespaces, ns);
  t.Eventually("the object is being deleted", [&] {
    const auto object = t.GetAt({kind.resource, ns, "a", ""});
    return object.ok() && IsTerminating(*object);
  });
  t.Expect(t.Get(client::kNamespaces, ns).ok(), "the namespace waits for it");
  const std::string path = "/apis/" + kind.resource.GroupVersion() + "/namespaces/" + ns + "/things/a";
  MustSend(t, "PATCH", path, 200,
           {.accept = "application/json",
            .content_type = "application/merge-patch+json",
            .body = R"({"metadata":{"finalizers":null}})"});
  t.EventuallyGone(client::kNamespaces, ns);
}

BEHAVIOUR("config/quota/counts-objects-of-custom-kinds") {
  const OwnKind kind = Define(t);
  const std::string limit = "count/" + kind.resource.QualifiedName();
  const auto await_used = [&](std::string_view amount) {
    t.EventuallyObject(
        client::kResourceQuotas, "q", std::string(amount) + " are used",
        [&](const Value& quota) { return quota["status"]["used"][limit].AsString() == amount; }, 90s);
  };
  t.MustCreate(kind.resource, kind.Object("before", "{size: 1}"));
  t.MustCreate(client::kResourceQuotas, Named("q").With({"spec", "hard", limit}, "2"));
  // The controller discovers new kinds twice a minute, and then leaves their quotas alone until these change, or for
  // five minutes. Source: Sync and NewController in pkg/controller/resourcequota/resource_quota_controller.go.
  int changes = 0;
  t.Eventually(
      "the quota controller discovers the kind",
      [&] {
        t.Sleep(std::min(++changes * 100ms, 2000ms));
        if (t.MustGet(client::kResourceQuotas, "q")["status"]["used"].Has(limit)) return true;
        const Value hard = Obj({{"count/secrets", std::to_string(100 + changes)}});
        t.MustPatch(client::kResourceQuotas, "q", client::PatchType::kMerge, Obj({{"spec", Obj({{"hard", hard}})}}));
        return false;
      },
      90s);
  await_used("1");
  AwaitKnown(t, client::kResourceQuotas, [&](const Value& quota) { return quota["status"]["used"].Has(limit); });
  t.Cite("f709cbaa43");
  t.Once([&] {
    t.MustCreate(kind.resource, kind.Object("fits", "{size: 1}"));
    t.ExpectError(t.Create(kind.resource, kind.Object("surplus", "{size: 1}")), 403, "Forbidden", "exceeded quota");
  });
  t.EndCitation();
  t.MustDelete(kind.resource, "before");
  await_used("1");
}

BEHAVIOUR("api/custom/definitions-are-checked") {
  const std::string group = t.UniqueName("g") + ".example.com";
  const Value good = Definition(group, Arr({Version("v1", true)}));
  const auto refused = [&](const Value& definition, std::string_view field) {
    ExpectCause(t, t.MustFail(t.Create(kCustomResourceDefinitions, definition, {.dry_run = true}), 422, "Invalid"),
                field);
  };
  refused(good.With({"metadata", "name"}, "things"), "metadata.name");
  t.Cite("fadee87bd4");
  refused(good.With({"spec", "versions"}, Arr({Version("v1", false)})), "spec.versions");
  t.EndCitation();
  refused(good.With({"spec", "versions"}, Arr({Version("v1", true).Without("schema")})),
          "spec.versions[0].schema.openAPIV3Schema");
  t.Step("a rule far down that is none");
  Value schema = Obj({{"type", "object"}, {"x-kubernetes-validations", Arr({Obj({{"rule", "self.none("}})})}});
  std::string place = ".x-kubernetes-validations[0].rule";
  for (int depth = 0; depth < 10; ++depth) {
    schema = Obj({{"type", "object"}, {"properties", Obj({{"a", schema}})}});
    place.insert(0, ".properties[a]");
  }
  refused(good.With({"spec", "versions"}, Arr({Version("v1", true).With({"schema", "openAPIV3Schema"}, schema)})),
          "spec.validation.openAPIV3Schema" + place);
}

BEHAVIOUR("api/custom/strict-validation-names-fields") {
  const OwnKind kind = Define(t);
  const auto create = [&](std::string_view meta, std::string_view spec, int code) {
    const std::string body = R"({"apiVersion": ")" + kind.resource.GroupVersion() +
                             R"(", "kind": "Thing", "metadata": {"name": "a")" + std::string(meta) +
                             R"(}, "spec": {"size": 1)" + std::string(spec) + "}}";
    return MustSend(t, "POST", PathTo(t, kind.resource) + "?fieldValidation=Strict", code,
                    {.content_type = "application/json", .body = body});
  };
  const auto refused = [&](std::string_view meta, std::string_view spec, const std::string& complaint) {
    const std::string message = create(meta, spec, 400).body["message"].str();
    t.ExpectSays(message, "strict decoding error: " + complaint);
  };
  refused("", R"(, "unknown": 1)", "unknown field \"spec.unknown\"");
  refused("", R"(, "extra": {"a": 1, "a": 2})", "duplicate field \"spec.extra.a\"");
  refused(R"(, "colour": "red")", "", "unknown field \"metadata.colour\"");
  refused("", R"(, "inner": {"apiVersion": "v1", "kind": "Pod", "metadata": {"colour": "red"}})",
          "unknown field \"spec.inner.metadata.colour\"");
  create("", R"(, "extra": {"a": 1}, "inner": {"apiVersion": "v1", "kind": "Pod", "spec": {}})", 201);
}

BEHAVIOUR("api/custom/fields-select") {
  const Value field = Obj({{"jsonPath", ".spec.color"}});
  const OwnKind kind = things::Define(t, Arr({Version("v1", true).With("selectableFields", Arr({field}))}));
  t.MustCreate(kind.resource, kind.Object("a", "{size: 1, color: red}"));
  const Value last = t.MustCreate(kind.resource, kind.Object("b", "{size: 1, color: blue}"));
  t.ExpectEq(NamesOf(t.MustList(kind.resource, {.field_selector = "spec.color=red"})), "a", "red ones");
  t.ExpectError(t.List(kind.resource, {.field_selector = "spec.size=1"}), 400, "BadRequest");
  auto watcher = t.Watch(kind.resource, {.field_selector = "spec.color=red", .resource_version = VersionOf(last)});
  t.MustPatch(kind.resource, "a", client::PatchType::kMerge, Obj({{"spec", Obj({{"color", "blue"}})}}));
  t.Eventually("a watch sees it leave",
               [&] { return !watcher->events().empty() && watcher->events()[0].type == client::EventType::kDeleted; });
}

BEHAVIOUR("api/custom/versions-come-and-go") {
  const Value older = Version("v1", true);
  const OwnKind kind = things::Define(t, Arr({older, Version("v2", false)}));
  const std::string document = "/openapi/v3/apis/" + kind.resource.group + "/v2";
  t.Eventually("the other version has a document", [&] { return Send(t, "GET", document).status == 200; });
  const auto is_defined = [&] {
    const Value whole = Send(t, "GET", "/openapi/v2").body;
    return std::ranges::any_of(whole["definitions"].members(), [&](const api::Member& definition) {
      const Value& of = definition.value["x-kubernetes-group-version-kind"][0];
      return of["group"].AsString() == kind.resource.group && of["version"].AsString() == "v2";
    });
  };
  t.Eventually("and a definition in OpenAPI 2", is_defined);
  const Value versions = Arr({older, Version("v2", false).With("served", false)});
  t.Cite("83ffd95e8b");
  t.Must(things::Redefine(t, kind, versions), "stop serving v2");
  t.Eventually("the other version is gone", [&] { return !t.List({kind.resource.group, "v2", "things", true}).ok(); });
  t.EndCitation();
  // Kubernetes 1.34 keeps the version's own document of OpenAPI 3.
  t.Eventually("so is its definition in OpenAPI 2", [&] { return !is_defined(); });
  t.Expect(t.List(kind.resource).ok(), "the first one stays");
}

}  // namespace kp::conformance
