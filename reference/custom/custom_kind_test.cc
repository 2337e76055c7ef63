#include "reference/custom/custom_kind.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/api/codecs/yaml.h"
#include "reference/api/object_rules.h"
#include "reference/api/tables/table.h"
#include "reference/custom/declared_type.h"
#include "reference/custom/rule_check.h"
#include "reference/custom/structural_schema.h"

namespace kp::custom {
namespace {

using api::Value;
using testing::ElementsAre;
using testing::HasSubstr;

Value FromYaml(std::string_view yaml) { return *api::ParseYaml(yaml); }

// A kind whose spec has these properties.
std::unique_ptr<CustomKind> KindWith(const std::string& properties, const std::string& more = "") {
  const Value version = FromYaml(
      "{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: "
      "{metadata: {type: object}, spec: {type: object, properties: {" +
      properties + "}}}}}" + more + "}");
  const Value definition =
      FromYaml("{spec: {group: example.com, scope: Namespaced, names: {plural: things, kind: Thing}}}");
  return MakeKind(definition.With({"spec", "versions"}, api::Arr({version})), version);
}

Value Thing(const std::string& spec) {
  return FromYaml("{apiVersion: example.com/v1, kind: Thing, metadata: {name: a, labels: {b: c}}, spec: {" + spec +
                  "}}");
}

std::string Complaints(const CustomKind& kind, const std::string& spec) {
  std::string text;
  for (const api::FieldCause& cause : api::Validate(kind.kind, Thing(spec))) {
    text += (text.empty() ? "" : "; ") + cause.field + ": " + cause.message;
  }
  return text;
}

TEST(CustomKind, LeavesOutWhatItsSchemaDoesNotKnow) {
  const auto kind = KindWith(
      "size: {type: integer}, list: {type: array, items: {type: object, properties: {a: {}}}}, "
      "pod: {type: object, x-kubernetes-embedded-resource: true}, "
      "all: {type: object, x-kubernetes-preserve-unknown-fields: true}, "
      "map: {type: object, additionalProperties: {type: string}}");
  api::DecodeReport report;
  const Value object =
      Thing("size: 1, other: 2, list: [{a: 1, b: 2}], pod: {kind: Pod, spec: {}}, all: {x: {y: 1}}, map: {k: v}");
  const Value known = api::Canonicalize(kind->kind, object, report);
  EXPECT_EQ(known["spec"], FromYaml("{size: 1, list: [{a: 1}], pod: {kind: Pod}, all: {x: {y: 1}}, map: {k: v}}"));
  EXPECT_EQ(known["metadata"], object["metadata"]);
  EXPECT_THAT(report.unknown_fields, ElementsAre("spec.list[0].b", "spec.other", "spec.pod.spec"));
}

TEST(CustomKind, HasDefaultsAtAllDepths) {
  const auto kind = KindWith(
      "a: {type: integer, default: 1}, none: {type: string, nullable: true, default: x}, "
      "deep: {type: object, default: {}, properties: {b: {type: string, default: c}}}, "
      "list: {type: array, items: {type: object, properties: {d: {type: boolean, default: false}}}}");
  EXPECT_EQ(api::ApplyDefaults(kind->kind, Thing("none: null, list: [{}]"))["spec"],
            FromYaml("{a: 1, none: null, deep: {b: c}, list: [{d: false}]}"));
}

TEST(CustomKind, ChecksValues) {
  const auto kind = KindWith(
      "size: {type: number, exclusiveMinimum: true, minimum: 0, multipleOf: 0.5}, "
      "either: {x-kubernetes-int-or-string: true, anyOf: [{type: integer}, {type: string}]}, "
      "when: {type: string, format: date-time}, s: {type: string, minLength: 2}, "
      "set: {type: array, x-kubernetes-list-type: set, maxItems: 2, items: {type: string}}, "
      "one: {type: object, oneOf: [{required: [a]}, {required: [b]}], properties: {a: {}, b: {}}}");
  EXPECT_EQ(Complaints(*kind, "size: 1.5, either: 1, when: '2025-01-01T00:00:00Z', s: äö, set: [a, b], one: {a: 1}"),
            "");
  EXPECT_EQ(Complaints(*kind, "either: x"), "");
  EXPECT_THAT(Complaints(*kind, "size: 0"),
              HasSubstr("spec.size: Invalid value: 0: spec.size in body should be greater than 0"));
  EXPECT_THAT(Complaints(*kind, "size: 0.7"), HasSubstr("should be a multiple of 0.5"));
  EXPECT_THAT(Complaints(*kind, "size: null"), HasSubstr("must be of type number: \"null\""));
  EXPECT_THAT(Complaints(*kind, "either: true"), HasSubstr("must be of type integer,string: \"boolean\""));
  EXPECT_THAT(Complaints(*kind, "when: soon"), HasSubstr("must be of type date-time"));
  EXPECT_THAT(Complaints(*kind, "s: ä"), HasSubstr("should be at least 2 chars long"));
  EXPECT_THAT(Complaints(*kind, "set: [a, a]"), HasSubstr("spec.set[1]: Duplicate value"));
  EXPECT_THAT(Complaints(*kind, "set: [a, b, c]"), HasSubstr("Too many: 3: must have at most 2 items"));
  EXPECT_THAT(Complaints(*kind, "one: {a: 1, b: 1}"), HasSubstr("one and only one schema (oneOf). Found 2 valid"));
}

TEST(CustomKind, HoldsRules) {
  const auto kind = KindWith(
      "max-size: {type: integer}, until: {type: string, format: date-time}, size: {type: integer, "
      "x-kubernetes-validations: "
      "[{rule: self >= oldSelf, message: it cannot shrink}]}, in: {type: object, x-kubernetes-validations: "
      "[{rule: \"self.a < 3\", messageExpression: \"'a is ' + string(self.a)\", fieldPath: .a}], properties: {a: "
      "{type: integer}}}");
  EXPECT_EQ(Complaints(*kind, "in: {a: 2}, size: 1"), "");
  EXPECT_EQ(Complaints(*kind, "in: {a: 3}"), "spec.in.a: Invalid value: a is 3");
  const SchemaNode& root = RootOf(*kind->message.schema);
  const auto changed = CheckRules(root, Thing("size: 1"), Thing("size: 2"), "").causes;
  ASSERT_EQ(changed.size(), 1U);
  EXPECT_EQ(changed[0].message, "Invalid value: 1: it cannot shrink");
  EXPECT_EQ(CheckRules(root, Thing("size: 1"), Thing("size: 2"), "", 34).causes.at(0).message,
            "Invalid value: \"integer\": it cannot shrink");
  EXPECT_TRUE(CheckRules(root, Thing("size: 1"), Thing(""), "").causes.empty()) << "there was none";
}

TEST(CustomKind, StopsAtARuleThatCostsTooMuch) {
  const auto kind = KindWith(
      "list: {type: array, items: {type: integer}, x-kubernetes-validations: "
      "[{rule: 'self.all(a, self.all(b, a == b))'}, {rule: 'false'}]}");
  std::string ones = "1";
  for (int i = 0; i < 500; ++i) ones += ", 1";
  EXPECT_EQ(Complaints(*kind, "list: [" + ones + "]"),
            "spec.list: Invalid value: \"array\": 'operation cancelled: actual cost limit exceeded': no further "
            "validation rules will be run due to call cost exceeds limit for rule: self.all(a, self.all(b, a == b))");
}

TEST(CustomKind, AddsListsWithKeysByTheirKeys) {
  const std::string list =
      "{type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [k], "
      "items: {type: object, properties: {k: {type: integer}, v: {type: integer}}}}";
  const auto kind = KindWith("in: {type: object, properties: {a: " + list +
                             "}, x-kubernetes-validations: [{rule: 'size(self.a + self.a) == size(self.a)'}]}");
  EXPECT_EQ(Complaints(*kind, "in: {a: [{k: 1, v: 1}, {k: 2}]}"), "");
}

TEST(CustomKind, NamesFieldsAsExpressionsCanWriteThem) {
  EXPECT_EQ(EscapedName("max-size"), "max__dash__size");
  EXPECT_EQ(EscapedName("a.b/c__d"), "a__dot__b__slash__c__underscores__d");
  EXPECT_EQ(EscapedName("in"), "__in__");
}

TEST(CustomKind, ShowsColumnsByTheirPaths) {
  const auto kind = KindWith("size: {type: integer}",
                             ", additionalPrinterColumns: [{name: Ready, type: string, jsonPath: "
                             "'.status.conditions[?(@.type==\"Ready\")].status'}, "
                             "{name: Since, type: date, jsonPath: .spec.since}]");
  const Value object =
      Thing("since: '2025-01-01T00:00:00Z'")
          .With("status", FromYaml("{conditions: [{type: Other, status: x}, {type: Ready, status: 'True'}]}"));
  const WallTime now = *ParseRfc3339("2025-01-01T00:05:00Z");
  EXPECT_EQ(api::RenderTable(kind->kind, object, {.now = now})["rows"][0]["cells"], api::Arr({"a", "True", "5m"}));
}

}  // namespace
}  // namespace kp::custom
