// The status subresource of custom resources.
#include "conformance/behaviour.h"
#include "conformance/behaviours/api/custom.h"
#include "conformance/behaviours/validation/rules.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {

using client::PatchType;
using things::OwnKind;
using things::Parsed;

namespace {

Value VersionsWithMaximum(int maximum) {
  const Value status = Parsed("{type: object, properties: {size: {type: integer}, phase: {type: string}}}")
                           .With({"properties", "size", "maximum"}, maximum);
  return Arr({things::VersionWith("{type: object}")
                  .With({"schema", "openAPIV3Schema", "properties", "status"}, status)
                  .With("subresources", Parsed("{status: {}}"))});
}

// With one object, "a".
OwnKind DefineWithMaximum(Context& t, int maximum) {
  const OwnKind kind = things::Define(t, VersionsWithMaximum(maximum));
  t.MustCreate(kind.resource, kind.Object("a", "{}"));
  return kind;
}

Value StatusPatch(std::string_view status) { return Obj({{"status", Parsed(status)}}); }

}  // namespace

BEHAVIOUR("api/custom/status-errors-name-the-whole-path") {
  const OwnKind kind = DefineWithMaximum(t, 10);
  ExpectRefused(t, Changed{kind.resource, "a", "status"},
                {{"a size above the maximum", StatusPatch("{size: 11}"), "status.size"}});
}

BEHAVIOUR("api/custom/unchanged-status-passes-new-limits") {
  const OwnKind kind = DefineWithMaximum(t, 10);
  t.Must(t.Patch(kind.resource, "a", PatchType::kMerge, StatusPatch("{size: 9}"), "status"), "write the status");
  t.Must(things::Redefine(t, kind, VersionsWithMaximum(5)), "lower the maximum");
  t.Eventually("the new maximum is in effect", [&] {
    const auto tried =
        t.Patch(kind.resource, "a", PatchType::kMerge, StatusPatch("{size: 8}"), "status", {.dry_run = true});
    return !tried.ok() && tried.error().IsInvalid();
  });
  ExpectAccepted(t, Changed{kind.resource, "a", "status"}, {{"another field", StatusPatch("{phase: Ready}")}});
}

BEHAVIOUR("api/custom/applying-the-status-owns-no-metadata") {
  const OwnKind kind = DefineWithMaximum(t, 10);
  const Value configuration =
      WithLabels(kind.Object("a", "{}"), Obj({{"tier", "web"}})).Without("spec").With("status", Parsed("{size: 1}"));
  const Value applied =
      t.Must(t.Patch(kind.resource, "a", PatchType::kApply, configuration, "status", {.field_manager = "operator"}),
             "apply the status");
  t.Expect(!applied["metadata"]["labels"].Has("tier"), "the label is ignored");
  Value owned;
  for (const Value& entry : applied["metadata"]["managedFields"].items()) {
    if (entry["manager"] == Value("operator")) owned = entry["fieldsV1"];
  }
  t.Expect(owned.Has("f:status") && !owned.Has("f:metadata"),
           "the manager owns only the status: " + api::ToJson(owned));
}

BEHAVIOUR("api/custom/scale-omits-an-empty-selector") {
  const Value version = things::VersionWith("{type: object, properties: {size: {type: integer}}}");
  const Value scale =
      Parsed("{specReplicasPath: .spec.size, statusReplicasPath: .status.size, labelSelectorPath: .status.selector}");
  const OwnKind kind = things::Define(t, Arr({version.With({"subresources", "scale"}, scale)}));
  t.MustCreate(kind.resource, kind.Object("a", "{size: 1}"));
  t.ExpectEq(t.Must(t.Get(kind.resource, "a", "scale"), "read the scale")["status"], Obj({{"replicas", 0}}),
             "its status");
}

BEHAVIOUR("api/custom/status-lists-reject-duplicates") {
  const Value lists = Parsed(R"(
atomic: {type: array, items: {type: integer}}
set: {type: array, items: {type: integer}, x-kubernetes-list-type: set}
map:
  type: array
  x-kubernetes-list-type: map
  x-kubernetes-list-map-keys: [name]
  items: {type: object, required: [name], properties: {name: {type: string}, size: {type: integer}}}
)");
  const Value version =
      VersionsWithMaximum(10)[0].With({"schema", "openAPIV3Schema", "properties", "status", "properties"}, lists);
  const OwnKind kind = things::Define(t, Arr({version}));
  t.MustCreate(kind.resource, kind.Object("a", "{}"));
  const Changed status{kind.resource, "a", "status"};
  ExpectAccepted(t, status,
                 {{"distinct entries", StatusPatch("{set: [1, 2], map: [{name: a}, {name: b}]}")},
                  {"a duplicate in an atomic list", StatusPatch("{atomic: [1, 1]}")}});
  ExpectRefused(t, status,
                {{"a duplicate in a set", StatusPatch("{set: [1, 2, 1]}"), "status.set[2]", "FieldValueDuplicate"},
                 {"a duplicate key", StatusPatch("{map: [{name: a, size: 1}, {name: a, size: 2}]}"), "status.map[1]",
                  "FieldValueDuplicate"}});
}

}  // namespace kp::conformance
