// CRDs as objects of the API, and what discovery and OpenAPI publish about their kinds.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/api/custom.h"
#include "conformance/behaviours/exchange.h"

namespace kp::conformance {

using client::kCustomResourceDefinitions;

namespace {

constexpr char kSpecWithSize[] =
    "{type: object, description: How large., required: [size], properties: {size: {type: integer}}}";
constexpr char kSpecWithName[] = "{type: object, properties: {name: {type: string}}}";
constexpr char kOpenObject[] = "{type: object, x-kubernetes-preserve-unknown-fields: true}";

Value VersionWithRoot(std::string_view schema) {
  return things::VersionWith(kOpenObject).With({"schema", "openAPIV3Schema"}, things::Parsed(schema));
}

// The definition of a kind in a document of OpenAPI 2; null if it has none.
Value DefinitionIn(const Value& document, const std::string& group, std::string_view version, std::string_view kind) {
  const Value wanted = Arr({Obj({{"group", group}, {"version", version}, {"kind", kind}})});
  for (const api::Member& definition : document["definitions"].members()) {
    if (definition.value["x-kubernetes-group-version-kind"] == wanted) return definition.value;
  }
  return {};
}

// The document has megabytes, so it is read less often than objects are.
void AwaitOpenApi(Context& t, const std::string& what, const std::function<bool(const Value&)>& holds) {
  t.Eventually("OpenAPI 2 " + what, [&] {
    if (holds(MustSend(t, "GET", "/openapi/v2", 200).body)) return true;
    t.Sleep(500ms);
    return false;
  });
}

Value AwaitPublished(Context& t, const std::string& group, const std::string& version,
                     const std::string& kind = "Thing") {
  Value found;
  AwaitOpenApi(t, "has " + kind + " in " + version, [&](const Value& document) {
    found = DefinitionIn(document, group, version, kind);
    return !found.is_null();
  });
  return found;
}

void ExpectPublishedSpec(Context& t, const Value& definition, std::string_view spec) {
  t.ExpectEq(definition["properties"]["spec"], things::Parsed(spec), "the published schema of the spec");
}

}  // namespace

BEHAVIOUR("api/custom/each-version-and-kind-is-published") {
  const things::OwnKind kind =
      things::Define(t, Arr({things::VersionWith(kSpecWithSize),
                             things::VersionWith(kSpecWithName).With("name", "v2").With("storage", false)}));
  const std::string group = kind.resource.group;
  const Value sibling = things::Definition(group, Arr({things::VersionWith(kSpecWithName)}));
  t.MustCreate(kCustomResourceDefinitions,
               sibling.With({"metadata", "name"}, "others." + group)
                   .With({"spec", "names"}, Obj({{"plural", "others"}, {"kind", "Other"}})));
  const things::OwnKind stranger = things::Define(t, Arr({things::VersionWith(kSpecWithName)}));
  t.Cite("1e6e2e4aae");
  ExpectPublishedSpec(t, AwaitPublished(t, group, "v1"), kSpecWithSize);
  ExpectPublishedSpec(t, AwaitPublished(t, group, "v2"), kSpecWithName);
  ExpectPublishedSpec(t, AwaitPublished(t, group, "v1", "Other"), kSpecWithName);
  ExpectPublishedSpec(t, AwaitPublished(t, stranger.resource.group, "v1"), kSpecWithName);
  t.EndCitation();
  t.Step("rename v2 to v3");
  const Value renamed = things::VersionWith(kSpecWithName).With("name", "v3").With("storage", false);
  t.Must(things::Redefine(t, kind, Arr({things::VersionWith(kSpecWithSize), renamed})), "rename the version");
  ExpectPublishedSpec(t, AwaitPublished(t, group, "v3"), kSpecWithName);
  AwaitOpenApi(t, "has v1, and no longer v2", [&](const Value& document) {
    return DefinitionIn(document, group, "v2", "Thing").is_null() &&
           !DefinitionIn(document, group, "v1", "Thing").is_null();
  });
  t.Step("delete one CRD of the group");
  t.MustDelete(kCustomResourceDefinitions, kind.definition);
  AwaitOpenApi(t, "has only the other kind", [&](const Value& document) {
    return DefinitionIn(document, group, "v1", "Thing").is_null() &&
           !DefinitionIn(document, group, "v1", "Other").is_null();
  });
}

BEHAVIOUR("api/custom/open-schemas-take-any-field") {
  const Value at_root = VersionWithRoot(
      "{type: object, x-kubernetes-preserve-unknown-fields: true, properties: {known: {type: string}}}");
  const Value nested = things::VersionWith(
      "{type: object, x-kubernetes-preserve-unknown-fields: true, properties: {known: {type: string}}}");
  for (const Value& version : {VersionWithRoot(kOpenObject), at_root, nested}) {
    const things::OwnKind kind = things::Define(t, Arr({version}));
    const Value published = AwaitPublished(t, kind.resource.group, "v1");
    const Value& open = version == nested ? published["properties"]["spec"] : published;
    t.Expect(!open.Has("properties"), "OpenAPI 2 lists no fields there, for clients would refuse all others");
    t.Cite("ff3f5801a4");
    const Value object = kind.Object("a", "{unknown: [{deep: 1}]}");
    t.Cite("9723ffda95 ff3f5801a4");
    t.ExpectEq(t.Must(t.Create(kind.resource, object, {.field_validation = "Strict"}), "create an object")["spec"],
               object["spec"], "the spec of the new object");
    const Value other = kind.Object("b", "{other: {deep: true}}");
    const client::WriteOptions strict{.field_manager = "test", .field_validation = "Strict"};
    t.Must(t.Patch(kind.resource, "b", client::PatchType::kApply, other, "", strict), "apply an object");
    t.ExpectEq(t.MustGet(kind.resource, "b")["spec"], other["spec"], "the spec of the applied object");
    t.EndCitation();
  }
}

BEHAVIOUR("api/custom/kinds-are-in-aggregated-discovery") {
  const things::OwnKind kind = things::Define(t, Arr({things::VersionWith(kSpecWithName)}));
  const ExchangeOptions aggregated{.accept = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"};
  Value version;
  t.Eventually("the document has the group", [&] {
    const Value document = MustSend(t, "GET", "/apis", 200, aggregated).body;
    for (const Value& group : document["items"].items()) {
      if (NameOf(group) == kind.resource.group) version = group["versions"][0];
    }
    return !version["resources"].empty();
  });
  t.ExpectEq(version["version"], "v1", "version");
  const Value& resource = version["resources"][0];
  t.ExpectEq(resource["resource"], "things", "resource");
  t.Cite("fcfede1755");
  t.ExpectEq(resource["responseKind"]["kind"], "Thing", "kind");
  t.EndCitation();
  t.ExpectEq(resource["scope"], "Namespaced", "scope");
  t.ExpectEq(resource["shortNames"], Arr({"th"}), "shortNames");
}

BEHAVIOUR("api/custom/definitions-are-listed-and-have-a-status") {
  const std::string mark = t.UniqueName("mark");
  std::vector<std::string> names;
  for (int i = 0; i < 3; ++i) {
    const Value definition =
        things::Definition(t.UniqueName("g") + ".example.com", Arr({things::VersionWith(kOpenObject)}));
    names.push_back(NameOf(t.MustCreate(kCustomResourceDefinitions, WithLabels(definition, Obj({{"kp", mark}})))));
  }
  std::ranges::sort(names);
  t.ExpectEq(NamesOf(t.MustList(kCustomResourceDefinitions, {.label_selector = "kp=" + mark})),
             names[0] + " " + names[1] + " " + names[2], "the CRDs with the label");
  t.Step("update and patch the status of one");
  const auto with_condition = [](const Value& crd, const char* type) {
    const Value& old = crd["status"]["conditions"];
    const Value added = Obj({{"type", type}, {"status", "True"}});
    return crd.With({"status", "conditions"}, old.is_null() ? Arr({added}) : old.Append(added));
  };
  Value written;
  const auto is_written = [&](const Context::ApiResult& result) {
    if (!result.ok() && result.error().code() == 409) return false;
    written = t.Must(result, "write the status");
    return true;
  };
  const auto latest = [&] { return t.Must(t.Get(kCustomResourceDefinitions, names[0], "status"), "get the status"); };
  t.Eventually("the latest status is updated", [&] {
    const Value changed = with_condition(latest(), "Updated");
    return is_written(t.Update(kCustomResourceDefinitions, changed, "status"));
  });
  t.Expect(HasCondition(written, "Updated", "True"), "the update has added its condition");
  t.Eventually("the latest status is patched", [&] {
    const Value changed = with_condition(latest(), "Patched");
    return is_written(t.Patch(kCustomResourceDefinitions, names[0], client::PatchType::kMerge, changed, "status"));
  });
  t.Expect(HasCondition(written, "Patched", "True"), "the patch has added its condition");
  t.Step("delete them as a collection");
  MustSend(t, "DELETE", PathTo(t, kCustomResourceDefinitions) + "?labelSelector=kp%3D" + mark, 200);
  for (const std::string& name : names) t.EventuallyGone(kCustomResourceDefinitions, name);
}

BEHAVIOUR("api/custom/objects-are-watched-by-name") {
  const things::OwnKind kind = things::Define(t, Arr({things::VersionWith(kSpecWithName)}));
  const std::string version = VersionOf(t.Must(t.List(kind.resource), "list"));
  t.Cite("baf088e0a8");
  for (const char* name : {"a", "b"}) t.MustCreate(kind.resource, kind.Object(name, "{}"));
  for (const char* name : {"a", "b"}) t.MustDelete(kind.resource, name);
  t.Cite("380dfb06d1 baf088e0a8");
  for (const std::string name : {"a", "b"}) {
    const client::WatchOptions options{
        .field_selector = "metadata.name=" + name, .resource_version = version, .allow_bookmarks = false};
    auto watch = t.Watch(kind.resource, options);
    t.Eventually("the watch of " + name + " has two events", [&] {
      if (watch->ended()) watch = t.Watch(kind.resource, options);
      return watch->events().size() >= 2;
    });
    const std::vector<WatchRecord>& events = watch->events();
    t.Expect(events[0].type == client::EventType::kAdded && events[1].type == client::EventType::kDeleted,
             "they are ADDED and DELETED");
    t.ExpectEq(NameOf(events[0].object) + NameOf(events[1].object), name + name, "the names in them");
  }
}

}  // namespace kp::conformance
