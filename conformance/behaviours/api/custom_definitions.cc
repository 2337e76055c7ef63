// What a CustomResourceDefinition may say, and its own life.
#include "conformance/behaviour.h"
#include "conformance/behaviours/api/custom.h"
#include "conformance/behaviours/exchange.h"

namespace kp::conformance {

namespace {

constexpr char kAnySpec[] = "{type: object, x-kubernetes-preserve-unknown-fields: true}";

Context::ApiResult TrySchema(Context& t, std::string_view spec) {
  const Value definition = things::Definition(t.UniqueName("g") + ".example.com", Arr({things::VersionWith(spec)}));
  return t.Create(client::kCustomResourceDefinitions, definition, {.dry_run = true});
}

// `field` is below the schema of the spec. A schema that all versions have is named as spec.validation.
void ExpectSchemaRefused(Context& t, std::string_view spec, const std::string& field, std::string_view text) {
  const api::ApiStatus status = t.MustFail(TrySchema(t, spec), 422, "Invalid", text);
  ExpectCause(t, status, "spec.validation.openAPIV3Schema.properties[spec]." + field);
}

Value AwaitCondition(Context& t, const std::string& name, const std::string& type, const std::string& status) {
  const auto holds = [&](const Value& now) { return ConditionOf(now, type)["status"] == Value(status); };
  return t.EventuallyObject(client::kCustomResourceDefinitions, name, type + " is " + status, holds);
}

}  // namespace

BEHAVIOUR("api/custom/schemas-must-be-structural") {
  ExpectSchemaRefused(t, "{type: object, properties: {a: {}}}", "properties[a].type", "must not be empty");
  ExpectSchemaRefused(t, "{type: array}", "items", "must be specified");
  ExpectSchemaRefused(t, "{type: integer, anyOf: [{type: integer}]}", "anyOf[0].type", "to be structural");
  ExpectSchemaRefused(t, "{type: array, items: {type: object}, x-kubernetes-list-type: map}",
                      "x-kubernetes-list-map-keys", "must not be empty");
  t.Must(TrySchema(t, "{x-kubernetes-int-or-string: true, anyOf: [{type: integer}, {type: string}]}"),
         "define a number or a string");
}

BEHAVIOUR("api/custom/defaults-must-be-valid") {
  ExpectSchemaRefused(t, "{type: integer, minimum: 1, default: 0}", "default", "greater than or equal to 1");
  ExpectSchemaRefused(t, "{type: object, default: {a: 1}}", "default", "must not have unknown fields");
  t.Must(TrySchema(t, "{type: integer, minimum: 1, default: 1}"), "define a valid default");
}

BEHAVIOUR("api/custom/rules-must-fit-the-schema") {
  const auto with = [](const std::string& rule) {
    return "{type: object, properties: {size: {type: integer}}, x-kubernetes-validations: [{rule: \"" + rule + "\"}]}";
  };
  const std::string field = "x-kubernetes-validations[0].rule";
  t.Cite("d68b7d1e75");
  ExpectSchemaRefused(t, with("self.sise > 0"), field, "undefined field 'sise'");
  ExpectSchemaRefused(t, with("self.size == 'a'"), field, "no matching overload");
  ExpectSchemaRefused(t, with("self.size"), field, "must evaluate to a bool");
  t.Cite("46a7434fb4 c890c88176 d68b7d1e75 db470e464a ea30763ee8 edc38928c1");
  t.Must(TrySchema(t, with("self.size > 0")), "define a rule that fits");
}

BEHAVIOUR("api/custom/costly-rules-are-refused") {
  const std::string rules = "x-kubernetes-validations: [{rule: \"self.all(a, a.contains('b'))\"}]";
  t.Cite("cf1879cb4b");
  ExpectSchemaRefused(t, "{type: array, items: {type: string}, " + rules + "}", "x-kubernetes-validations[0].rule",
                      "estimated rule cost exceeds budget");
  t.Must(TrySchema(t, "{type: array, maxItems: 25, items: {type: string, maxLength: 10}, " + rules + "}"),
         "define the same rule for values with limits");
}

BEHAVIOUR("api/custom/groups-of-kubernetes-need-approval") {
  const Value definition = things::Definition(t.UniqueName("g") + ".k8s.io", Arr({things::VersionWith(kAnySpec)}));
  const auto create = [&](const Value& object) {
    return t.Create(client::kCustomResourceDefinitions, object, {.dry_run = true});
  };
  ExpectCause(t, t.MustFail(create(definition), 422, "Invalid"), "metadata.annotations[api-approved.kubernetes.io]");
  t.Must(create(definition.With({"metadata", "annotations", "api-approved.kubernetes.io"}, "unapproved, a test")),
         "define it with the annotation");
}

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

BEHAVIOUR("api/custom/stored-versions-cannot-be-dropped") {
  const Value older = things::VersionWith(kAnySpec);
  const Value newer = older.With("name", "v2");
  const things::OwnKind kind = things::Define(t, Arr({older}));
  t.Cite("beb6be5a51");
  const Value both = t.Must(things::Redefine(t, kind, Arr({older.With("storage", false), newer})), "store in v2");
  t.ExpectEq(both["status"]["storedVersions"], Arr({"v1", "v2"}), "stored versions");
  t.Cite("d99492f369");
  ExpectCause(t, t.MustFail(things::Redefine(t, kind, Arr({newer})), 422, "Invalid"), "status.storedVersions[0]");
  t.Step("the status says that nothing is stored in v1 any more");
  t.Cite("d99492f369 dad2f12b16");
  const Value migrated = Obj({{"status", Obj({{"storedVersions", Arr({"v2"})}})}});
  t.Must(t.Patch(client::kCustomResourceDefinitions, kind.definition, client::PatchType::kMerge, migrated, "status"),
         "write the status");
  t.Must(things::Redefine(t, kind, Arr({newer})), "drop v1");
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

BEHAVIOUR("api/custom/definitions-take-any-condition") {
  const things::OwnKind kind = things::Define(t, Arr({things::VersionWith(kAnySpec)}));
  const Value add = Obj({{"op", "add"}, {"path", "/status/conditions/-"}, {"value", Obj({{"message", "added"}})}});
  const Value patched = t.Must(t.Patch(client::kCustomResourceDefinitions, kind.definition, client::PatchType::kJson,
                                       Arr({add}), "status", {.dry_run = true}),
                               "add a condition without a type and a status");
  const Value& conditions = patched["status"]["conditions"];
  t.ExpectEq(conditions[conditions.size() - 1]["message"], "added", "the last condition's message");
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

BEHAVIOUR("api/custom/deprecated-versions-warn") {
  const Value older = things::VersionWith(kAnySpec).With("deprecated", true);
  const Value newer = things::VersionWith(kAnySpec).With("name", "v2").With("storage", false);
  const things::OwnKind kind = things::Define(t, Arr({older, newer}));
  t.Cite("c9c003431d");
  const std::string warning(MustSend(t, "GET", PathTo(t, kind.resource), 200).headers.Get("warning"));
  const std::string group = kind.resource.group;
  t.ExpectSays(warning, "299 - \"" + group + "/v1 Thing is deprecated; use " + group + "/v2 Thing\"");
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
