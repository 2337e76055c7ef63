// The life of a CustomResourceDefinition, and its published schemas.
#include "conformance/behaviour.h"
#include "conformance/behaviours/api/custom.h"
#include "conformance/behaviours/exchange.h"

namespace kp::conformance {

namespace {

constexpr char kAnySpec[] = "{type: object, x-kubernetes-preserve-unknown-fields: true}";

Value AwaitCondition(Context& t, const std::string& name, const std::string& type, const std::string& status) {
  const auto holds = [&](const Value& now) { return ConditionOf(now, type)["status"] == Value(status); };
  return t.EventuallyObject(client::kCustomResourceDefinitions, name, type + " is " + status, holds);
}

}  // namespace

BEHAVIOUR("api/custom/names-cannot-be-shared") {
  const Value versions = Arr({things::VersionWith(kAnySpec)});
  const things::OwnKind first = things::Define(t, versions);
  const client::Resource others{first.resource.group, "v1", "others", true};
  const std::string name = "others." + others.group;
  const Value names = Obj({{"plural", "others"}, {"kind", "Other"}, {"shortNames", Arr({"things"})}});
  t.MustCreate(
      client::kCustomResourceDefinitions,
      things::Definition(others.group, versions).With({"metadata", "name"}, name).With({"spec", "names"}, names));
  t.Cite("5359082f08");
  const Value waiting = AwaitCondition(t, name, "NamesAccepted", "False");
  t.ExpectEq(ConditionOf(waiting, "NamesAccepted")["reason"], "ShortNamesConflict", "reason");
  t.ExpectEq(ConditionOf(waiting, "Established")["status"], "False", "Established");
  t.EndCitation();
  t.ExpectError(t.List(others), 404, "");
  t.Step("the name becomes free");
  t.MustDelete(client::kCustomResourceDefinitions, first.definition);
  t.ExpectEq(AwaitCondition(t, name, "Established", "True")["status"]["acceptedNames"]["shortNames"], Arr({"things"}),
             "accepted short names");
  t.Eventually("its objects are served", [&] { return t.List(others).ok(); });
}

BEHAVIOUR("api/custom/ending-kinds-take-no-objects") {
  const things::OwnKind kind = things::Define(t, Arr({things::VersionWith(kAnySpec)}));
  t.MustCreate(kind.resource, kind.Object("a", "{}").With({"metadata", "finalizers"}, Arr({"example.com/hold"})));
  t.MustDelete(client::kCustomResourceDefinitions, kind.definition);
  t.Cite("5359082f08");
  AwaitCondition(t, kind.definition, "Terminating", "True");
  t.EndCitation();
  t.Eventually("new objects are refused", [&] {
    const auto tried = t.Create(kind.resource, kind.Object("b", "{}"), {.dry_run = true});
    return !tried.ok() && t.Says(tried.error().message(), "definition is terminating");
  });
  t.EventuallyObject(kind.resource, "a", "the old one is being deleted", IsTerminating);
  // An answer that is lost cannot be asked for again, because the kind goes with the object.
  t.Once([&] {
    t.MustPatch(kind.resource, "a", client::PatchType::kMerge, Obj({{"metadata", Obj({{"finalizers", nullptr}})}}));
  });
  t.EventuallyGone(client::kCustomResourceDefinitions, kind.definition);
}

BEHAVIOUR("api/custom/published-schemas-describe-type-and-metadata") {
  const things::OwnKind kind = things::Define(t, Arr({things::VersionWith(kAnySpec)}));
  Value schemas;
  t.Eventually("the OpenAPI document of the group is served", [&] {
    schemas = Send(t, "GET", "/openapi/v3/apis/" + kind.resource.GroupVersion()).body["components"]["schemas"];
    return !schemas.empty();
  });
  const auto members = schemas.members();
  const auto thing =
      std::ranges::find_if(members, [](const api::Member& each) { return each.key.text().ends_with(".v1.Thing"); });
  t.Expect(thing != members.end(), "the document has the kind");
  t.ExpectSays(thing->value["properties"]["apiVersion"]["description"].AsString(), "APIVersion defines");
  t.ExpectSays(thing->value["properties"]["metadata"]["description"].AsString(), "Standard object's metadata");
  const Value& metadata = schemas["io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta"]["properties"];
  t.ExpectSays(metadata["creationTimestamp"]["description"].AsString(), "CreationTimestamp is a timestamp");
}

BEHAVIOUR("api/custom/documents-have-the-schema") {
  const char* spec = "{type: object, properties: {colour: {type: string, enum: [red, blue], maxLength: 4}}}";
  const things::OwnKind kind = things::Define(t, Arr({things::VersionWith(spec)}));
  Value published;
  t.Cite("1e6e2e4aae 431efc8b1c");
  t.Eventually("the document of its version has the kind", [&] {
    const Exchange document = Send(t, "GET", "/openapi/v3/apis/" + kind.resource.GroupVersion());
    for (const api::Member& schema : document.body["components"]["schemas"].members()) {
      if (schema.key.text().ends_with(".v1.Thing")) published = schema.value;
    }
    return !published.is_null();
  });
  t.ExpectEq(published["properties"]["spec"], things::Parsed(spec), "schema of the spec");
}

BEHAVIOUR("api/custom/watches-end-when-the-definition-changes") {
  const things::OwnKind kind = things::Define(t, Arr({things::VersionWith(kAnySpec)}));
  t.MustCreate(kind.resource, kind.Object("a", "{}"));
  t.Once([&] {
    auto watcher = t.Watch(kind.resource);
    t.Eventually("the watch has begun", [&] { return !watcher->events().empty(); });
    t.Must(things::Redefine(t, kind, Arr({things::VersionWith("{type: object}")})), "change the schema");
    t.Eventually("the watch ends", [&] { return watcher->ended(); });
  });
}

BEHAVIOUR("api/custom/versions-may-share-selectable-fields") {
  const auto version = [](const std::string& properties) {
    return things::VersionWith("{type: object, properties: {" + properties + "}}")
        .With("selectableFields", things::Parsed("[{jsonPath: .spec.mode}]"));
  };
  const Value second = version("mode: {type: string}, size: {type: integer}").With("name", "v2").With("storage", false);
  things::Define(t, Arr({version("mode: {type: string}"), second}));
}

}  // namespace kp::conformance
