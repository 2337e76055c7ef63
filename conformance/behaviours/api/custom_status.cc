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

}  // namespace kp::conformance
