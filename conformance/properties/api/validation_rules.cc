// CEL rules of a CRD. One CRD has each rule of a table in several kinds of places, because CRDs are expensive.
// Its version v1 accepts anything, so that stored values can violate the rules of v2.
#include <algorithm>

#include "conformance/behaviours/api/custom.h"
#include "conformance/properties/api/batch.h"
#include "conformance/properties/api/schemas.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {
namespace {

constexpr Rule kRuleHolds{
    "A value is accepted exactly if the rule of its schema is true of it. A rule with oldSelf applies only if the "
    "same place had a value before, unless it has optionalOldSelf. Any other rule ignores an unchanged value.",
    "tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#validation-rules",
    "672310088f 7e281e681b 9a24f6e267 f8ed90daa0 9d0a041280 56d4d5a38a 30d65445d5 b5049f30b8 5449f61f12 f7298155ff "
    "a3788a9710 ed1e844e31 552f265b19 fe64e76bca 80a4fb1180 9c503cdb71 19b0d0da80 78a62be92b 030720a3d4 5845a93192 "
    "932b618f8c 0586451a4e eec8882ff1 a4b69ee63a 03af214b1b 8dd5dc5c6e 61b4a4e62b b11344922d 0d5358548a 6572c42c20 "
    "dbe3b94e41 a44bbd14f8 2613114cb6 ad2110b2a5 e4eafa6bea 273040979c e3ee04539f 96d10585e0 9790d48605 6b92a13ad9 "
    "3a0d70f33b 508b652db2 e6f5c72422 eadee668ed 9fac679342 7f82e2fa4d 4155284d3b 775582b3ce"};
constexpr Rule kRuleReport{
    "A failed rule is reported with its reason, at its fieldPath, and with the result of its messageExpression. If "
    "that fails, is blank or has a line break, the message is used, or else the text of the rule.",
    "tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#the-messageexpression-field",
    "933178ba60 4f69e66c7a 5254274edf 0b11a67121 e3be0343c4 bfa79f278a 5a6c13791e 6f2df56cb4 cce129e7a4 d582b0c71a "
    "f3f2065754 e2950e3cf4 b2fb5a2d6c 0b673cc6d2 c865725594 c1837cb757 67f865e941 458c0e69bf 3d2b335ae5 1c4a3c0def"};

// Each scope has three values. A string such as yny says of each whether the rule is true (y) or false (n): `holds`
// without an old value, and `after` for each of the three as the old value. `says` is a part of the error's message.
// `unsaid` names a contradiction that changes it. `opaque` marks values with unknown fields, which are not ratcheted.
constexpr char kRuleScopes[] = R"(
  - schema: {type: integer}
    values: [1, 2, 0]
    rules:
      - {rule: 'self > 0', holds: yyn, messageExpression: '"it-is-" + "zero"', message: unused, says: it-is-zero}
      - {rule: 'self >= oldSelf', holds: yyy, after: [yyn, nyn, yyy], reason: FieldValueForbidden}
      - {rule: 'oldSelf.hasValue() || self == 1', optionalOldSelf: true, holds: ynn, after: [yyy, yyy, yyy]}
      - {rule: 'self > oldSelf', holds: yyy, after: [nyn, nnn, yyn], says: 'failed rule: self > oldSelf',
         messageExpression: '" "'}
      - {rule: 'self > oldSelf.orValue(1)', optionalOldSelf: true, holds: nyn, after: [nyn, nnn, yyn],
         messageExpression: 'oldSelf.orValue(1) >= self ? "no-more" : "other"', says: no-more,
         unsaid: message-expressions-lack-optional-old-self}
      - {rule: 'self != oldSelf', optionalOldSelf: false, holds: yyy, after: [nyy, yny, yyn],
         messageExpression: 'self == oldSelf ? "the-same" : "other"', says: the-same}
      - {rule: 'self != 0', holds: yyn, messageExpression: '1 / self > 0 ? "a" : "b"', message: is-zero, says: is-zero}
      - {rule: 'self == 1', holds: ynn, reason: FieldValueDuplicate}
      - {rule: 'self < 2', holds: yny, reason: FieldValueInvalid, says: 'failed rule: self < 2'}
      - {rule: '"oldSelf" != "" && self > 1', holds: nyn, reason: FieldValueForbidden, message: low, says: low}
  - schema: {type: integer, format: int64}
    values: [9007199254740993, 9007199254740992, -1]
    rules: [{rule: 'self % 2 == 1', holds: ynn}]
  - schema: {type: number, format: float}
    values: [1, 0.5, 3]
    rules: [{rule: 'type(self) == double && self + 0.5 < 2.0', holds: yyn}]
  - schema: {type: string, format: date-time}
    values: ['2024-03-01T01:00:00+01:00', '2024-03-01T00:00:00Z', '2024-03-01T00:00:00.5Z']
    rules:
      - {rule: 'self == timestamp("2024-03-01T00:00:00Z")', holds: yyn}
      - {rule: 'self <= oldSelf', holds: yyy, after: [yyn, yyn, yyy]}
  - schema: {type: array, maxItems: 3, items: {type: number}}
    values: [[1, 2], [1.5, 1.5], [1]]
    rules: [{rule: 'self.sum() == 3.0 && self[0] / 2.0 > 0.0', holds: yyn}]
  - schema: {type: object, maxProperties: 3, additionalProperties: {type: string, format: duration}}
    values: [{a-b: 1h}, {a-b: 2 days, c: 1s}, {a__dash__b: 1h}]
    rules:
      - {rule: '"a-b" in self && self["a-b"] >= duration("1h")', holds: yyn}
      - {rule: 'self == oldSelf', holds: yyy, after: [ynn, nyn, nny]}
  - schema: {type: array, maxItems: 3, x-kubernetes-list-type: set, items: {type: string, maxLength: 2}}
    values: [[b, a], [c, a, d], [a, b]]
    rules:
      - {rule: '(self + ["d", "a", "e"]).map(x, x) == ["b", "a", "d", "e"]', holds: ynn}
      - {rule: 'self == ["a", "b"]', holds: yny}
      - {rule: 'self != oldSelf', holds: yyy, after: [nyn, yny, nyn]}
  - schema:
      type: object
      properties:
        a: {type: object, properties: {b: {type: integer}, c.d: {type: integer}}}
        m: {type: object, maxProperties: 2, additionalProperties: {type: integer}}
        l: {type: array, maxItems: 2, x-kubernetes-list-type: set, items: {type: integer}}
    values: [{a: {b: 1}, l: [1, 2]}, {a: {b: 1}, l: [2, 1]}, {a: {b: 1, c.d: 1}, l: [1, 2], m: {k: 1}}]
    rules:
      - {rule: '!has(self.m)', holds: yyn, fieldPath: .m.k}
      - {rule: '!has(self.m) || self.m.k == 0', holds: yyn, fieldPath: ".m['k']"}
      - {rule: '!has(self.a.c__dot__d)', holds: yyn, fieldPath: ".a['c.d']"}
      - {rule: 'self.?m.k.orValue(0) < self.a.b', holds: yyn, fieldPath: .a.b}
      - {rule: 'self == oldSelf', holds: yyy, after: [yyn, yyn, nny], fieldPath: .l}
  - schema:
      type: object
      properties: {if: {type: integer}, sprint: {type: integer}, in: {type: integer}, _a: {type: integer},
                   'true': {type: integer}, return: {type: integer}}
    values: [{if: 1, sprint: 1, _a: 1}, {in: 1, 'true': 1, return: 1}, {if: 1, in: 1}]
    rules:
      - {rule: 'has(self.__if__) && has(self.sprint) && has(self._a)', holds: ynn}
      - {rule: 'has(self.__in__) && has(self.__true__) && has(self.__return__)', holds: nyn}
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
      - {rule: '(oldSelf + self)[0].k == 1 && size(oldSelf + self) == 2', holds: yyy, after: [yyy, nnn, yyy]}
      - {rule: '(oldSelf + self).exists(item, has(item.a) && item.a == 2)', holds: yyy, after: [nny, nny, nny]}
  - schema: {type: array, maxItems: 3, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [k, l],
             items: {type: object, required: [k, l], properties: {k: {type: integer}, l: {type: integer}}}}
    values: [[{k: 1, l: 1}, {k: 1, l: 2}], [{k: 1, l: 2}, {k: 1, l: 1}], [{k: 3, l: 1}, {k: 1, l: 2}, {k: 2, l: 1}]]
    rules:
      - {rule: 'self == oldSelf', holds: yyy, after: [yyn, yyn, nny]}
      - {rule: '(oldSelf + self).map(item, item.k) == [1, 1, 3, 2]', holds: yyy, after: [nny, nny, nnn]}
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
    opaque: true
    values: [{namespace: 1, z: 1}, {a-b.c/d__e: 1}, {namespace: 1, a-b.c/d__e: 0}]
    rules:
      - {rule: 'has(self.__namespace__)', holds: yny}
      - {rule: 'has(self.a__dash__b__dot__c__slash__d__underscores__e)', holds: nyy}
  - schema: {type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true}
    opaque: true
    values: [{apiVersion: v1, kind: A, metadata: {name: a}}, {apiVersion: v2, kind: A, metadata: {name: b}},
             {apiVersion: v1, kind: B, metadata: {name: b, generateName: b}}]
    rules:
      - {rule: 'self.kind == "A" && self.apiVersion == "v1"', holds: ynn}
      - {rule: 'self.metadata.name == "a" || has(self.metadata.generateName)', holds: yny}
)";

// The places of a rule. Each has the schema around that of the rule, and values around that of the rule: the `old` one,
// one in which it is in the `same` place, and one in which it is in an `other` place. `at` has the paths to the last
// two.
constexpr char kRulePlaces[] = R"(
  - {schema: $, old: $, same: $, at: ['']}
  - {schema: {type: object, maxProperties: 2, additionalProperties: $}, old: {a: $}, same: {a: $}, other: {A: $},
     at: [.a, .A]}
  - schema: {type: array, maxItems: 3, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [k],
             items: {type: object, required: [k], properties: {k: {type: string, maxLength: 8}, v: $}}}
    old: [{k: a, v: $}, {k: ab}]
    same: [{k: b}, {k: ab}, {k: a, v: $}]
    other: [{k: ab, v: $}, {k: a}]
    at: [.2.v, .0.v]
  - {schema: {type: array, maxItems: 2, items: $}, old: [$], same: [$], at: ['.0'], uncorrelated: true}
  - {schema: {type: object, x-kubernetes-embedded-resource: true, properties: {v: $}},
     old: {apiVersion: v1, kind: A, v: $}, same: {apiVersion: v1, kind: A, metadata: {name: a}, v: $}, at: [.v]}
  - schema:
      type: object
      maxProperties: 1
      additionalProperties:
        {type: array, maxItems: 3, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [k, l],
         items: {type: object, required: [k, l], properties: {k: {type: integer}, l: {type: integer}, v: $}}}
    old: {a: [{k: 1, l: 2}, {k: 1, l: 11, v: $}, {k: 2, l: 11}]}
    same: {a: [{k: 1, l: 11, v: $}, {k: 1, l: 2}]}
    other: {a: [{k: 1, l: 2}, {k: 11, l: 1, v: $}]}
    at: [.a.0.v, .a.1.v]
  - {schema: {type: object, nullable: true, properties: {v: $, w: {type: integer}}}, old: {v: $, w: 1},
     same: {v: $, w: 2}, at: [.v]}
)";

// The fields of the spec and of the status, by their names. Each is a scope with one `rule` and its `place`.
Value RuledFields(size_t seed) {
  const Value places = Yaml(kRulePlaces);
  Value fields = Yaml("{spec: {}, status: {}}");
  size_t count = 0;
  for (const Value scopes = Yaml(kRuleScopes); const Value& scope : scopes.items()) {
    for (const Value& rule : scope["rules"].items()) {
      for (const char* stanza : {"spec", "spec", "status"}) {
        const Value& place = places[(seed + ++count) % places.size()];
        const bool is_allowed = !place.Has("uncorrelated") || !rule.Has("after");
        fields = fields.With({stanza, "p" + std::to_string(count)},
                             scope.Without("rules").With("rule", rule).With("place", is_allowed ? place : places[0]));
      }
    }
  }
  return fields;
}

Value SchemaOfRuledField(const Value& field) {
  Value rules = Arr({field["rule"].Without("holds").Without("after").Without("says").Without("unsaid")});
  // A transition rule must not affect its neighbours.
  if (field["place"]["schema"].is_string()) rules = Arr({Yaml("{rule: 'true || oldSelf == self'}"), rules[0]});
  return schemas::Placed(field["place"]["schema"], field["schema"].With("x-kubernetes-validations", rules));
}

bool IsTrueOf(const Value& truths, const Value& choice) {
  return truths.str()[static_cast<size_t>(choice.AsInt())] == 'y';
}

Value ChosenValue(const Value& field, const Value& choice) {
  return field["values"][static_cast<size_t>(choice.AsInt())];
}

void CheckReport(Trial& t, const std::string& what, const Value& rule, const std::string& path,
                 const api::FieldCause& cause) {
  t.Equal(kRuleReport, what + " has a reason that", cause.reason, rule["reason"].AsString("FieldValueInvalid"));
  t.Equal(kRuleReport, what + " has a path that", DottedPath(cause.field), DottedPath(path + rule["fieldPath"].str()));
  if (cause.message.find(rule["says"].str()) == std::string::npos)
    t.Equal(kRuleReport, what + " has a message that", cause.message, rule["says"], rule["unsaid"].str());
}

// The changes have the numbers of an `old` and a `new` value, and may move the value to another place.
void CheckRuledFields(Trial& t, const things::OwnKind& kind, const Value& all, const Value& input) {
  const bool is_creation = input["way"] == Value("create");
  const std::string stanza = is_creation ? "spec" : input["way"].str();
  const client::Resource strict{kind.resource.group, "v2", kind.resource.plural};
  const Value object = kind.Object(t.Name("a"), "{}");
  const auto send = [&](const Value& value) {
    if (!is_creation) return schemas::TryStanza(t, strict, t.Name("a"), stanza, value);
    return t.Create(strict, object.With("apiVersion", strict.GroupVersion()).With("spec", value), {.dry_run = true});
  };
  Value stored = Value::EmptyObject();
  Batch batch{kRuleHolds, send, [&](const Batch::Case& each) {
                return "with the schema " + api::ToJson(SchemaOfRuledField(all[stanza][each.name])) +
                       ", the change from " + api::ToJson(stored[each.name]) + " to " + api::ToJson(each.value);
              }};
  std::map<std::string, std::string> paths;
  for (const Value& change : input["changes"].items()) {
    const std::string name = change["name"].str();
    const Value& field = all[stanza][name];
    const Value& rule = field["rule"];
    const Value& place = field["place"];
    const bool is_stored = !is_creation && change.Has("old");
    const bool moves = change["moves"].AsBool() && place.Has("other");
    const bool has_old = is_stored && !moves;
    const Value value = ChosenValue(field, change["new"]);
    const bool is_ratcheted = has_old && !rule.Has("after") && value == ChosenValue(field, change["old"]);
    const bool holds = IsTrueOf(
        has_old && rule.Has("after") ? rule["after"][static_cast<size_t>(change["old"].AsInt())] : rule["holds"],
        change["new"]);
    if (is_ratcheted && !holds && field.Has("opaque")) continue;
    if (!paths.emplace(name, stanza + "." + name + place["at"][moves ? 1 : 0].str()).second) continue;
    if (is_stored) {
      const Value old = schemas::Normalized(field["schema"], ChosenValue(field, change["old"]));
      stored = stored.With(name, schemas::Placed(place["old"], old));
    }
    batch.Add({name, schemas::Placed(place[moves ? "other" : "same"], value), holds || is_ratcheted});
    if (is_ratcheted && !holds) t.Saw("ratcheted");
  }
  if (!is_creation) t.MustCreate(kind.resource, object.With(stanza, stored));
  Postponed postponed;
  Batch::Answers answers = batch.Judge(t, postponed);
  for (const auto& entry : batch.cases) {
    const Batch::Case& each = entry.second;
    if (each.is_valid) continue;
    const Value& rule = all[stanza][each.name]["rule"];
    postponed.Check([&] {
      CheckReport(t, "the error of " + api::ToJson(rule), rule, paths[each.name], answers.causes[each.name]);
    });
  }
  postponed.Finish();
}

}  // namespace

BEHAVIOUR("properties/api/validation-rules") {
  const Value all = RuledFields(t.generation().seed);
  Value version = schemas::VersionWithStatus("v2", Value::EmptyObject()).With("storage", false);
  for (const char* stanza : {"spec", "status"}) {
    for (const api::Member& field : all[stanza].members()) {
      version = version.With({"schema", "openAPIV3Schema", "properties", stanza, "properties", field.key.text()},
                             SchemaOfRuledField(field.value));
    }
  }
  const things::OwnKind kind = things::Define(t, Arr({schemas::LaxVersion(), version}));
  const auto generate = [&](Draw& draw) {
    const std::string way = draw.Text("way", {"create", "spec", "spec", "spec", "status"});
    const api::View<api::Member> fields = all[way == "status" ? "status" : "spec"].members();
    const auto change = [&](Draw& inner) {
      const int64_t number = inner.Between("field", 0, static_cast<int64_t>(fields.size()) - 1);
      Value drawn = Obj({{"name", fields[static_cast<size_t>(number)].key.text()},
                         {"new", inner.Between("new", 0, 2)},
                         {"moves", inner.Flag("moves", 4)}});
      inner.Set(drawn, "old", {nullptr, 0, 0, 1, 1, 2, 2});
      return drawn;
    };
    return Obj({{"way", way}, {"changes", draw.List("changes", 1, 160, change)}});
  };
  CheckModel(t, {.generate = generate,
                 .check = [&](Trial& trial, const Value& input) { CheckRuledFields(trial, kind, all, input); },
                 .outcomes = {"accepted", "invalid", "ratcheted"},
                 .trials = 50});
}

}  // namespace kp::conformance
