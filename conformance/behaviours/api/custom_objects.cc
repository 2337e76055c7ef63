// Objects of custom kinds: nulls, updates, and schemas that change after them.
#include "conformance/behaviour.h"
#include "conformance/behaviours/api/custom.h"
#include "conformance/behaviours/exchange.h"

namespace kp::conformance {

namespace {

things::OwnKind DefineSpec(Context& t, std::string_view spec) {
  return things::Define(t, Arr({things::VersionWith(spec)}));
}

Context::ApiResult PatchSpecOf(Context& t, const things::OwnKind& kind, std::string_view spec) {
  return t.Patch(kind.resource, "a", client::PatchType::kMerge, Obj({{"spec", things::Parsed(spec)}}));
}

}  // namespace

BEHAVIOUR("api/custom/nulls-count-as-missing") {
  const things::OwnKind kind = DefineSpec(t, R"(
    type: object
    properties: {plain: {type: string}, usual: {type: string, default: a}, maybe: {type: string, nullable: true, default: a}})");
  const Value made = t.MustCreate(kind.resource, kind.Object("a", "{plain: null, usual: null, maybe: null}"));
  t.ExpectEq(made["spec"], things::Parsed("{usual: a, maybe: null}"), "spec");
}

BEHAVIOUR("api/custom/reads-follow-the-schema-of-today") {
  const things::OwnKind kind = DefineSpec(t, "{type: object, properties: {gone: {type: integer}}}");
  t.MustCreate(kind.resource, kind.Object("a", "{gone: 1}"));
  const Value later = things::VersionWith("{type: object, properties: {more: {type: integer, default: 2}}}");
  t.Cite("1dde9a4ce0");
  t.Must(things::Redefine(t, kind, Arr({later})), "change the schema");
  const Value read = t.EventuallyObject(kind.resource, "a", "it has the new default",
                                        [](const Value& now) { return now["spec"].Has("more"); });
  t.ExpectEq(read["spec"], things::Parsed("{more: 2}"), "spec");
}

BEHAVIOUR("api/custom/unchanged-values-pass-new-limits") {
  const things::OwnKind kind = DefineSpec(t, "{type: object, x-kubernetes-preserve-unknown-fields: true}");
  t.MustCreate(kind.resource, kind.Object("a", "{limited: 9, ruled: 9}"));
  const Value stricter = things::VersionWith(R"(
    type: object
    properties:
      limited: {type: integer, maximum: 1}
      ruled: {type: integer, x-kubernetes-validations: [{rule: self <= 1}]}
      other: {type: integer})");
  t.Must(things::Redefine(t, kind, Arr({stricter})), "add limits");
  t.Eventually("the limits hold for new objects",
               [&] { return !t.Create(kind.resource, kind.Object("b", "{limited: 9}"), {.dry_run = true}).ok(); });
  t.Must(PatchSpecOf(t, kind, "{other: 1}"), "change another field");
  ExpectCause(t, t.MustFail(PatchSpecOf(t, kind, "{limited: 8}"), 422, "Invalid"), "spec.limited");
  ExpectCause(t, t.MustFail(PatchSpecOf(t, kind, "{ruled: 8}"), 422, "Invalid"), "spec.ruled");
}

BEHAVIOUR("api/custom/rules-can-ask-for-a-missing-old-value") {
  const things::OwnKind kind = DefineSpec(t, R"(
    type: object
    properties: {size: {type: integer}}
    x-kubernetes-validations: [{rule: oldSelf.hasValue() || self.size == 0, optionalOldSelf: true, message: starts-at-0}])");
  t.ExpectErrorWithOwnText(t.Create(kind.resource, kind.Object("a", "{size: 1}")), 422, "Invalid", "starts-at-0");
  t.MustCreate(kind.resource, kind.Object("a", "{size: 0}"));
  t.Must(PatchSpecOf(t, kind, "{size: 1}"), "change it");
}

BEHAVIOUR("api/custom/updates-need-a-resource-version") {
  const things::OwnKind kind = DefineSpec(t, "{type: object}");
  const Value made = t.MustCreate(kind.resource, kind.Object("a", "{}"));
  const auto blind = t.Update(kind.resource, made.Without({"metadata", "resourceVersion"}));
  ExpectCause(t, t.MustFail(blind, 422, "Invalid"), "metadata.resourceVersion");
  t.MustUpdate(kind.resource, made);
}

BEHAVIOUR("api/custom/unknown-fields-have-their-own-managers") {
  const things::OwnKind kind = DefineSpec(t, "{type: object, x-kubernetes-preserve-unknown-fields: true}");
  const auto apply = [&](const char* manager, std::string_view spec) {
    return t.Patch(kind.resource, "a", client::PatchType::kApply, kind.Object("a", spec), "",
                   {.field_manager = manager});
  };
  t.Must(apply("one", "{deep: {a: 1}, list: [1]}"), "apply");
  t.ExpectEq(t.Must(apply("two", "{deep: {b: 2}}"), "apply another field")["spec"],
             things::Parsed("{deep: {a: 1, b: 2}, list: [1]}"), "spec");
  t.ExpectConflict(apply("two", "{list: [2]}"), ".spec.list");
}

}  // namespace kp::conformance
