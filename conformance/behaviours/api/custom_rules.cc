// CEL validation rules of CRDs: their library, their estimated cost and their errors.
#include "conformance/behaviour.h"
#include "conformance/behaviours/api/custom.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/behaviours/validation/rules.h"

namespace kp::conformance {

using client::kCustomResourceDefinitions;
using things::OwnKind;
using things::VersionWith;

namespace {

Value DefinitionOf(Context& t, const Value& version) {
  return things::Definition(t.UniqueName("g") + ".example.com", Arr({version}));
}

void ExpectWithinBudget(Context& t, const Value& version) {
  t.Must(t.Create(kCustomResourceDefinitions, DefinitionOf(t, version), {.dry_run = true}), "create the CRD");
}

}  // namespace

BEHAVIOUR("api/custom/rules-find-subnets-in-a-cidr") {
  const OwnKind kind = things::Define(t, Arr({VersionWith(R"y(
    type: string
    maxLength: 43
    x-kubernetes-validations: [{rule: "cidr('10.0.0.0/8').containsCIDR(self)"}])y")}));
  t.Cite("3769c729dd eea4da4045");
  ExpectAccepted(t, kind.resource,
                 {{"the range itself", kind.Object("a", "10.0.0.0/8")},
                  {"its first subnet", kind.Object("a", "10.0.0.0/16")},
                  {"a later subnet", kind.Object("a", "10.1.0.0/16")}});
  ExpectRefused(t, kind.resource,
                {{"a wider range", kind.Object("a", "10.0.0.0/7"), "spec"},
                 {"another range", kind.Object("a", "11.1.0.0/16"), "spec"}});
}

BEHAVIOUR("api/custom/rules-compare-sets-by-their-items") {
  const OwnKind kind = things::Define(t, Arr({VersionWith(R"y(
    type: array
    maxItems: 4
    items: {type: integer}
    x-kubernetes-list-type: set
    x-kubernetes-validations:
    - {rule: "self == [2, 1]", message: the order matters}
    - {rule: "!(self == [1, 1])", message: the set equals a list that lacks one of its items})y")}));
  t.MustCreate(kind.resource, kind.Object("a", "[1, 2]"));
}

BEHAVIOUR("api/custom/each-rule-has-its-own-field-path") {
  const OwnKind kind = things::Define(t, Arr({VersionWith(R"y(
    type: object
    properties: {width: {type: integer}, height: {type: integer}}
    x-kubernetes-validations:
    - {rule: self.width > 0, fieldPath: .width}
    - {rule: self.height > 0, fieldPath: .height})y")}));
  t.Cite("676f1b799f c0e3fe308d");
  const api::ApiStatus refusal =
      t.MustFail(t.Create(kind.resource, kind.Object("a", "{width: 0, height: 0}")), 422, "Invalid");
  ExpectCause(t, refusal, "spec.width");
  ExpectCause(t, refusal, "spec.height");
}

BEHAVIOUR("api/custom/comparing-quantities-and-urls-is-cheap") {
  ExpectWithinBudget(t, VersionWith(R"y(
    type: string
    maxLength: 40
    x-kubernetes-validations:
    - rule: quantity(self) == quantity('1Gi')
    - rule: url(self) == url('https://example.com'))y"));
}

BEHAVIOUR("api/custom/max-length-bounds-the-cost-of-int-or-string") {
  ExpectWithinBudget(t, VersionWith(R"y(
    type: array
    maxItems: 1000
    items:
      x-kubernetes-int-or-string: true
      maxLength: 10
      x-kubernetes-validations: [{rule: "type(self) == int || self.matches('^[0-9]+%$')"}])y"));
}

BEHAVIOUR("api/custom/max-items-bounds-the-cost-of-a-mapped-list") {
  ExpectWithinBudget(t, VersionWith(R"y(
    type: array
    maxItems: 10
    items: {type: integer}
    x-kubernetes-validations: [{rule: "self.map(x, x * 2).exists(y, y == 4)"}])y"));
}

BEHAVIOUR("api/custom/length-of-names-bounds-the-cost-of-rules") {
  const Value version = VersionWith("{type: array, maxItems: 100, items: {type: string, maxLength: 10}}");
  const Value rule = Obj({{"rule", "self.spec.all(part, self.metadata.name.contains(part))"}});
  ExpectWithinBudget(t, version.With({"schema", "openAPIV3Schema", "x-kubernetes-validations"}, Arr({rule})));
}

BEHAVIOUR("api/custom/number-formats-cause-no-warning") {
  const Value version = VersionWith(R"y(
    type: object
    properties:
      count: {type: integer, format: int32}
      bytes: {type: integer, format: int64}
      ratio: {type: number, format: float}
      share: {type: number, format: double})y");
  t.ExpectEq(WarningsOf(t, kCustomResourceDefinitions, DefinitionOf(t, version)), "", "the warnings");
}

}  // namespace kp::conformance
