// CEL rules of a CRD. One CRD has each rule of a table in each kind of place, because CRDs are expensive.
#include <algorithm>

#include "conformance/behaviours/api/custom.h"
#include "conformance/properties/api/schemas.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {
namespace {

constexpr Rule kRuleHolds{
    "A value is accepted exactly if the rule of its schema is true of it. A rule with oldSelf applies only if the "
    "same place had a value before, unless it has optionalOldSelf.",
    "tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#validation-rules"};
constexpr Rule kRuleReport{
    "A failed rule is reported with its reason, at its fieldPath, and with the result of its messageExpression. If "
    "that is empty or has a line break, the message is used.",
    "tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#the-messageexpression-field"};

// Each scope has three values. A string such as yny says of each whether the rule is true (y) or false (n): `holds`
// without an old value, and `after` for each of the three as the old value. `says` is a part of the error's message.
constexpr char kRuleScopes[] = R"(
  - schema: {type: integer}
    values: [1, 2, 0]
    rules:
      - {rule: 'self > 0', holds: yyn, messageExpression: '"it-is-" + "zero"', message: unused, says: it-is-zero}
      - {rule: 'self >= oldSelf', holds: yyy, after: [yyn, nyn, yyy], reason: FieldValueForbidden}
      - {rule: 'oldSelf.hasValue() || self == 1', optionalOldSelf: true, holds: ynn, after: [yyy, yyy, yyy]}
  - schema: {type: number}
    values: [2, 1.5, 2.5]
    rules: [{rule: 'self / 2.0 >= 1.0', holds: yny, messageExpression: '""', message: too-low, says: too-low}]
  - schema: {type: boolean}
    values: [true, false, true]
    rules: [{rule: self, holds: yny, messageExpression: '"a\nb"', message: is-off, says: is-off}]
  - schema: {type: string, maxLength: 8}
    values: [ab, éé, abc]
    rules:
      - {rule: 'size(self) == 2', holds: yyn, reason: FieldValueRequired, message: not-two, says: not-two}
      - {rule: 'self == oldSelf', holds: yyy, after: [ynn, nyn, nny]}
  - schema: {type: string, format: byte, maxLength: 8}
    values: [YQ==, YWJj, Yg==]
    rules: [{rule: 'size(self) == 1', holds: yny}]
  - schema: {type: string, format: date}
    values: ['2024-02-29', '2024-03-01', '2023-12-31']
    rules: [{rule: 'self < timestamp("2024-03-01T00:00:00Z")', holds: yny}]
  - schema: {type: string, format: duration}
    values: [60m, 1h, 61m]
    rules: [{rule: 'self == duration("1h")', holds: yyn}]
  - schema: {x-kubernetes-int-or-string: true}
    values: [1, '1', a]
    rules: [{rule: 'type(self) == string ? self == "a" : self == 1', holds: yny}]
  - schema: {type: array, maxItems: 3, items: {type: integer}}
    values: [[1, 2], [2, 1], []]
    rules: [{rule: 'self.exists(x, x == 2)', holds: yyn}, {rule: 'self == oldSelf', holds: yyy, after: [ynn, nyn, nny]}]
  - schema: {type: array, maxItems: 3, x-kubernetes-list-type: set, items: {type: integer}}
    values: [[1, 2], [2, 1], [1]]
    rules:
      - {rule: 'self == oldSelf', holds: yyy, after: [yyn, yyn, nny]}
      - {rule: 'size(oldSelf + self) == size(oldSelf)', holds: yyy, after: [yyy, yyy, nny]}
  - schema: {type: array, maxItems: 3, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [k],
             items: {type: object, required: [k], properties: {k: {type: integer}, a: {type: integer}}}}
    values: [[{k: 1, a: 1}, {k: 2}], [{k: 2}, {k: 1, a: 1}], [{k: 1, a: 2}, {k: 2}]]
    rules:
      - {rule: 'self == oldSelf', holds: yyy, after: [yyn, yyn, nny]}
      - {rule: 'self.exists(item, has(item.a) && item.a == 1)', holds: yyn}
  - schema: {type: object, maxProperties: 3, additionalProperties: {type: integer}}
    values: [{a: 1}, {a: 0, b: 1}, {}]
    rules: [{rule: '"a" in self', holds: yyn}, {rule: 'self.all(key, self[key] > 0)', holds: yny}]
  - schema:
      type: object
      properties: {a: {type: integer, nullable: true}, d: {type: integer, default: 1}}
    values: [{a: 0}, {a: null, d: 1}, {d: 2}]
    rules:
      - {rule: 'has(self.a)', holds: ynn, fieldPath: .a}
      - {rule: 'self.d == 1', holds: yyn, fieldPath: .d}
      - {rule: '!has(oldSelf.a) || has(self.a)', holds: yyy, after: [ynn, yyy, yyy]}
  - schema:
      type: object
      x-kubernetes-preserve-unknown-fields: true
      properties: {namespace: {type: integer}, a-b.c/d__e: {type: integer}}
    values: [{namespace: 1, z: 1}, {a-b.c/d__e: 1}, {namespace: 1, a-b.c/d__e: 0}]
    rules:
      - {rule: 'has(self.__namespace__)', holds: yny}
      - {rule: 'has(self.a__dash__b__dot__c__slash__d__underscores__e)', holds: nyy}
  - schema: {type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true}
    values: [{apiVersion: v1, kind: A, metadata: {name: a}}, {apiVersion: v2, kind: A, metadata: {name: b}},
             {apiVersion: v1, kind: B, metadata: {name: b, generateName: b}}]
    rules:
      - {rule: 'self.kind == "A" && self.apiVersion == "v1"', holds: ynn}
      - {rule: 'self.metadata.name == "a" || has(self.metadata.generateName)', holds: yny}
)";

// A field of the spec is {place, rule, values}.
Value RuledFields() {
  Value fields;
  for (const Value scopes = Yaml(kRuleScopes); const Value& scope : scopes.items()) {
    for (const Value& rule : scope["rules"].items()) {
      for (const std::string place : {"field", "embedded", "map", "keyed-list", "list"}) {
        // The items of a list without keys have no old values.
        if (place != "list" || !rule.Has("after"))
          fields = fields.Append(scope.Without("rules").With("rule", rule).With("place", place));
      }
    }
  }
  return fields;
}

Value SchemaOfRuledField(const Value& field) {
  const Value rule = field["rule"].Without("holds").Without("after").Without("says");
  const Value node = field["schema"].With("x-kubernetes-validations", Arr({rule}));
  const std::string place = field["place"].str();
  if (place == "field") return node;
  if (place == "map") return Yaml("{type: object, maxProperties: 2}").With("additionalProperties", node);
  if (place == "list") return Yaml("{type: array, maxItems: 2}").With("items", node);
  if (place == "embedded")
    return Yaml("{type: object, x-kubernetes-embedded-resource: true}").With({"properties", "v"}, node);
  return Yaml(
             "{type: array, maxItems: 2, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [k],"
             " items: {type: object, required: [k], properties: {k: {type: string, maxLength: 8}}}}")
      .With({"items", "properties", "v"}, node);
}

// The field with its value number `choice`. Maps and lists with keys have it under `key`.
Value PlacedValue(const Value& field, const Value& choice, const std::string& key) {
  const Value& value = field["values"][static_cast<size_t>(choice.AsInt())];
  const std::string place = field["place"].str();
  if (place == "field") return value;
  if (place == "map") return Obj({{key, value}});
  if (place == "list") return Arr({value});
  if (place == "embedded") return Yaml("{apiVersion: v1, kind: Part}").With("v", value);
  const Value item = Obj({{"k", key}, {"v", value}});
  return key == "old" ? Arr({item}) : Arr({Obj({{"k", "first"}}), item});
}

bool IsTrueOf(const Value& truths, const Value& choice) {
  return truths.str()[static_cast<size_t>(choice.AsInt())] == 'y';
}

void JudgeRule(Trial& t, const Value& field, const std::string& what, const Context::ApiResult& result, bool holds) {
  const std::string whole = "with the schema " + api::ToJson(SchemaOfRuledField(field)) + ", " + what;
  const bool is_invalid = !result.ok() && !result.error().causes().empty();
  t.Equal(kRuleHolds, whole,
          result.ok()  ? "accepted"
          : is_invalid ? "invalid"
                       : result.error().ToString(),
          holds ? "accepted" : "invalid");
  t.Saw(holds ? "accepted" : "invalid");
  if (holds) return;
  const Value& rule = field["rule"];
  const api::FieldCause& cause = result.error().causes()[0];
  t.Equal(kRuleReport, whole + " has a reason that", cause.reason, rule["reason"].AsString("FieldValueInvalid"));
  if (!cause.field.ends_with(rule["fieldPath"].str()))
    t.Equal(kRuleReport, whole + " has a path whose end", cause.field, rule["fieldPath"]);
  if (cause.message.find(rule["says"].str()) == std::string::npos)
    t.Equal(kRuleReport, whole + " has a message that", cause.message, rule["says"]);
}

void CheckRuledFields(Trial& t, const things::OwnKind& kind, const Value& fields, const Value& input) {
  const Value object = kind.Object(t.Name("a"), "{}");
  Value spec = Value::EmptyObject();
  Value stored;  // the number of the value, by the name of the field
  for (const Value& drawn : input.items()) {
    const Value& field = fields[static_cast<size_t>(drawn["field"].AsInt())];
    const std::string name = "p" + api::ToJson(drawn["field"]);
    if (!drawn.Has("old") || stored.Has(name)) continue;
    const Value value = PlacedValue(field, drawn["old"], "old");
    if (IsTrueOf(field["rule"]["holds"], drawn["old"])) {
      spec = spec.With(name, value);
      stored = stored.With(name, drawn["old"]);
    } else {
      JudgeRule(t, field, "the creation of " + api::ToJson(value),
                t.Create(kind.resource, object.With({"spec", name}, value), {.dry_run = true}), false);
    }
  }
  t.MustCreate(kind.resource, object.With("spec", spec));
  for (const Value& drawn : input.items()) {
    const Value& field = fields[static_cast<size_t>(drawn["field"].AsInt())];
    const std::string name = "p" + api::ToJson(drawn["field"]);
    const Value value = PlacedValue(field, drawn["new"], drawn["key"].str());
    const bool has_keys = field["place"] == Value("map") || field["place"] == Value("keyed-list");
    const bool has_old = stored.Has(name) && (!has_keys || drawn["key"] == Value("old"));
    const Value& rule = field["rule"];
    const Value& truths =
        has_old && rule.Has("after") ? rule["after"][static_cast<size_t>(stored[name].AsInt())] : rule["holds"];
    const Value patch = Arr({Obj({{"op", "add"}, {"path", "/spec/" + name}, {"value", value}})});
    JudgeRule(t, field, "the change from " + api::ToJson(spec[name]) + " to " + api::ToJson(value),
              t.Patch(kind.resource, t.Name("a"), client::PatchType::kJson, patch, "", {.dry_run = true}),
              IsTrueOf(truths, drawn["new"]));
  }
}

}  // namespace

BEHAVIOUR("properties/api/validation-rules") {
  const Value fields = RuledFields();
  Value properties;
  for (size_t i = 0; i < fields.size(); ++i)
    properties = properties.With("p" + std::to_string(i), SchemaOfRuledField(fields[i]));
  const things::OwnKind kind = things::Define(t, Arr({schemas::VersionFor("v1", properties)}));
  const auto change = [&](Draw& draw) {
    Value drawn = Obj({{"field", draw.Between("field", 0, static_cast<int64_t>(fields.size()) - 1)},
                       {"new", draw.Between("new", 0, 2)},
                       {"key", draw.Pick("key", {"old", "old", "new"})}});
    draw.Set(drawn, "old", {nullptr, 0, 0, 1, 1, 2, 2});
    return drawn;
  };
  CheckModel(t, {.generate = [&](Draw& draw) { return draw.List("changes", 1, 24, change); },
                 .check = [&](Trial& trial, const Value& input) { CheckRuledFields(trial, kind, fields, input); },
                 .outcomes = {"accepted", "invalid"},
                 .trials = 50});
}

}  // namespace kp::conformance
