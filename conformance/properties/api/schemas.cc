#include "conformance/properties/api/schemas.h"

#include <algorithm>
#include <cmath>

#include "conformance/behaviours/api/custom.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance::schemas {
namespace {

constexpr char kPreserves[] = "x-kubernetes-preserve-unknown-fields";
constexpr char kEmbedded[] = "x-kubernetes-embedded-resource";
constexpr char kIntOrString[] = "x-kubernetes-int-or-string";
constexpr char kListType[] = "x-kubernetes-list-type";
constexpr char kListKeys[] = "x-kubernetes-list-map-keys";

// A schema has the `base` of its shape, and up to two of the `limits`.
constexpr char kShapes[] = R"(
  integer:
    base: {type: integer}
    values: [1, 2, 3, 0, 4, -2]
    limits: [{minimum: 1}, {minimum: 0, exclusiveMinimum: true}, {maximum: 3}, {maximum: 0}, {multipleOf: 2},
             {maximum: 3, exclusiveMaximum: true}, {enum: [1, 2]}, {not: {enum: [2]}}, {format: int32},
             {oneOf: [{minimum: 2}, {multipleOf: 2}]}, {anyOf: [{maximum: 1}, {minimum: 3}, {minimum: 4}]},
             {allOf: [{minimum: 1}, {maximum: 2}]}, {oneOf: [{maximum: 2}, {minimum: 4}, {multipleOf: 2}]},
             {allOf: [{minimum: 0}, {not: {enum: [1]}}, {anyOf: [{maximum: 2}, {minimum: 4}]}]}]
  number:
    base: {type: number}
    values: [1, 1.5, 2, 2.5, 0.75, -1.5]
    limits: [{minimum: 1}, {minimum: 1.5}, {minimum: 1.5, exclusiveMinimum: true}, {maximum: 1.5}, {multipleOf: 0.5},
             {maximum: 2, exclusiveMaximum: true}, {enum: [1, 2.5]}, {minimum: -1}, {multipleOf: 2},
             {maximum: 2, minimum: 1, exclusiveMinimum: true}, {format: float}]
  string:
    base: {type: string}
    values: [a, ab, ba, '', abc, A, éé]
    limits: [{minLength: 1}, {minLength: 3}, {maxLength: 2}, {maxLength: 0}, {pattern: '^a'}, {pattern: b},
             {enum: [a, '']}, {not: {pattern: b}}, {oneOf: [{pattern: '^a'}, {pattern: b}]}, {format: unknown},
             {minLength: 2, maxLength: 2}]
  boolean: {base: {type: boolean}, values: [true, false], limits: [{enum: [false]}]}
  int-or-string:
    base: {x-kubernetes-int-or-string: true}
    values: [1, a, 4, abc]
    limits: [{maximum: 3}, {maxLength: 2}, {pattern: b}, {anyOf: [{type: integer}, {type: string}]}]
  any: {base: {x-kubernetes-preserve-unknown-fields: true, nullable: true}, values: [1, {z: null}, [{z: 1}]]}
  list:
    base: {type: array}
    limits: [{minItems: 1}, {minItems: 2}, {maxItems: 2}, {maxItems: 0}, {x-kubernetes-list-type: atomic},
             {not: {maxItems: 1}}, {anyOf: [{items: {maximum: 2, maxLength: 1}}, {minItems: 3}]}]
  set: {base: {type: array, x-kubernetes-list-type: set}, limits: [{maxItems: 2}]}
  keyed-list:
    base: {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [k]}
    limits: [{x-kubernetes-list-map-keys: [k, l]}, {minItems: 2}]
  map: {base: {type: object}, limits: [{minProperties: 1}, {maxProperties: 1}, {required: [a]},
        {x-kubernetes-preserve-unknown-fields: true}, {x-kubernetes-map-type: atomic}]}
  struct:
    base: {type: object}
    limits: [{required: [a]}, {required: [a, b]}, {minProperties: 2}, {maxProperties: 1},
             {x-kubernetes-preserve-unknown-fields: true}, {x-kubernetes-preserve-unknown-fields: true},
             {oneOf: [{required: [a]}, {required: [b]}]}, {not: {required: [b]}}, {x-kubernetes-map-type: atomic},
             {anyOf: [{required: [a, b]}, {maxProperties: 0}]},
             {allOf: [{properties: {a: {maximum: 1, maxLength: 1}}}]}]
  embedded:
    base: {type: object, x-kubernetes-embedded-resource: true}
    limits: [{x-kubernetes-preserve-unknown-fields: true}, {required: [a]}]
)";

// The implicit fields of an embedded resource, each with its valid and its invalid values.
constexpr char kImplicitFields[] = R"(
  apiVersion: [[v1, example.com/v1], [null, '', a/b/c]]
  kind: [[Part], [null, '', a b]]
  metadata: [[null, {name: a, labels: {a: b}}, {generateName: a, namespace: b, annotations: {a: b c}}, {name: a, z: 1}],
             [{name: a/b}, {labels: {a: b c}}, {name: a, labels: {a b: c}}, {annotations: {a b: c}}, {namespace: a.b}]]
)";

Value DrawSchema(Draw& draw, int depth);

Value DrawShape(Draw& draw, const std::string& shape, int depth) {
  const Value options = Yaml(kShapes)[shape];
  Value schema = options["base"];
  std::vector<Value> limits = {nullptr};
  limits.insert(limits.end(), options["limits"].items().begin(), options["limits"].items().end());
  for (const Value& limit : {draw.Pick("first", limits), draw.Flag("both") ? draw.Pick("second", limits) : Value()}) {
    for (const api::Member& keyword : limit.members()) schema = schema.With(keyword.key.text(), keyword.value);
  }
  const auto child = [&](std::string_view name) {
    return draw.One(name, [&](Draw& inner) { return DrawSchema(inner, depth + 1); });
  };
  if (shape == "list") return schema.With("items", child("items").Without("default"));
  if (shape == "map") return schema.With("additionalProperties", child("values"));
  if (shape == "struct" || shape == "embedded")
    return schema.With("properties", Obj({{"a", child("a")}, {"b", child("b")}}));
  if (shape == "set") {
    return schema.With(
        "items",
        draw.Pick("items",
                  {Yaml("{type: integer}"), Yaml("{type: string, maxLength: 2}"),
                   Yaml("{type: array, items: {type: boolean}}"),
                   Yaml("{type: object, x-kubernetes-map-type: atomic, additionalProperties: {type: boolean}}")}));
  }
  if (shape != "keyed-list") return schema;
  const Value item =
      Yaml("{type: object, required: [k], properties: {k: {type: boolean}, l: {type: boolean, default: true}}}");
  return schema.With(
      "items", item.With({"properties", "a"}, child("a"))
                   .With({"properties", "k", "type"}, draw.Pick("key", {"boolean", "boolean", "string", "integer"})));
}

Value DrawSchema(Draw& draw, int depth) {
  std::vector<Value> shapes = {"integer", "integer", "number", "string", "string", "boolean", "int-or-string", "any"};
  for (int i = depth; i < 2; ++i) {
    shapes.insert(shapes.end(), {"struct", "struct", "list", "keyed-list", "map", "embedded", "set"});
  }
  Value schema = DrawShape(draw, draw.Text("shape", shapes), depth);
  // OpenAPI 3.0.0 leaves open whether these keywords apply to null.
  const bool lists_values = std::ranges::any_of(std::vector{"enum", "not", "oneOf", "anyOf", "allOf"},
                                                [&](const char* keyword) { return schema.Has(keyword); });
  if (!lists_values && draw.Flag("nullable", 3)) schema = schema.With("nullable", true);
  if (!schema.Has("nullable") && draw.Flag("not-nullable", 6)) schema = schema.With("nullable", false);
  if (depth == 0 || draw.Flag("no-default")) return schema;
  // A default must be valid and pruned, with and without the defaults inside it.
  const Value value = draw.One("default", [&](Draw& inner) { return DrawValue(inner, schema); });
  const Value complete = Normalized(schema, value);
  const bool is_kept = value == complete || (value == Value::EmptyObject() && FlawsOf(schema, complete).empty());
  const bool is_valid = !value.is_null() && FlawsOf(schema, value).empty() && LostFractionIn(schema, value).empty();
  return is_kept && is_valid ? schema.With("default", value) : schema;
}

const Value& SchemaOfMember(const Value& schema, std::string_view key) {
  return schema["properties"].Has(key) ? schema["properties"][key] : schema["additionalProperties"];
}

bool HasType(const Value& schema, const Value& value) {
  if (schema.Has(kIntOrString)) return value.is_int() || value.is_string();
  const std::string type = schema["type"].str();
  return type.empty() || (type == "integer" && value.is_int()) || (type == "number" && value.is_number()) ||
         (type == "string" && value.is_string()) || (type == "boolean" && value.is_bool()) ||
         (type == "array" && value.is_array()) || (type == "object" && value.is_object());
}

Value IdentityOf(const Value& schema, const Value& item) {
  Value keys;
  for (const Value& key : schema[kListKeys].items()) keys = keys.Append(item[key.AsString()]);
  return schema.Has(kListKeys) ? keys : item;
}

bool Satisfies(const Value& schema, std::string_view keyword, const Value& value) {
  const Value& limit = schema[keyword];
  const auto is_met = [&](const Value& branch) { return FlawsOf(branch, value).empty(); };
  if (keyword == "enum") return std::ranges::count(limit.items(), value) > 0;
  if (keyword == "not") return !is_met(limit);
  if (keyword == "allOf") return std::ranges::all_of(limit.items(), is_met);
  if (keyword == "anyOf") return std::ranges::any_of(limit.items(), is_met);
  if (keyword == "oneOf") return std::ranges::count_if(limit.items(), is_met) == 1;
  if (value.is_number()) {
    const double excess = value.AsDouble() - limit.AsDouble();
    if (keyword == "minimum") return schema.Has("exclusiveMinimum") ? excess > 0 : excess >= 0;
    if (keyword == "maximum") return schema.Has("exclusiveMaximum") ? excess < 0 : excess <= 0;
    return keyword != "multipleOf" || std::fmod(value.AsDouble(), limit.AsDouble()) == 0;
  }
  const std::string text = value.str();
  if (keyword == "pattern" && value.is_string()) return ("^" + text).find(limit.str()) != std::string::npos;
  const int64_t characters = std::ranges::count_if(text, [](char byte) { return (byte & 0xC0) != 0x80; });
  const int64_t size = value.is_string() ? characters : static_cast<int64_t>(value.size());
  if (keyword.ends_with(value.is_string() ? "Length" : value.is_array() ? "Items" : "Properties") && limit.is_int()) {
    return keyword.starts_with("min") ? size >= limit.AsInt() : size <= limit.AsInt();
  }
  if (keyword == "required") {
    return std::ranges::all_of(limit.items(), [&](const Value& key) { return value.Has(key.AsString()); });
  }
  if (keyword == kEmbedded) {
    return std::ranges::none_of(Yaml(kImplicitFields).members(), [&](const api::Member& field) {
      return std::ranges::count(field.value[1].items(), value.Get(field.key)) > 0;
    });
  }
  if (keyword != kListType || limit == Value("atomic")) return true;
  return std::ranges::all_of(value.items(), [&](const Value& item) {
    const auto is_same = [&](const Value& other) { return IdentityOf(schema, other) == IdentityOf(schema, item); };
    return std::ranges::count_if(value.items(), is_same) == 1;
  });
}

}  // namespace

Value DrawProperties(Context& t, int count) {
  const auto generate = [count](Draw& draw) {
    Value properties;
    for (int i = 0; i < count; ++i) {
      const std::string name = "p" + std::to_string(i);
      properties = properties.With(name, draw.One(name, [](Draw& inner) { return DrawSchema(inner, 0); }));
    }
    return properties;
  };
  OptionUse use;
  const std::optional<Input> input = Input::Generate(generate, StableHash(t.id(), t.generation().seed), use);
  if (!input) t.NotApplicable("this build of kubeproof lacks RapidCheck");
  return input->value();
}

Value VersionFor(std::string_view name, const Value& properties) {
  return things::VersionWith("{type: object}")
      .With("name", name)
      .With({"schema", "openAPIV3Schema", "properties", "spec", "properties"}, properties);
}

Value VersionWithStatus(std::string_view name, const Value& properties) {
  return VersionFor(name, properties)
      .With({"schema", "openAPIV3Schema", "properties", "status"},
            Obj({{"type", "object"}, {"properties", properties}}))
      .With("subresources", Yaml("{status: {}}"));
}

Value LaxVersion() {
  return VersionFor("v1", {}).With({"schema", "openAPIV3Schema"}, Obj({{"type", "object"}, {kPreserves, true}}));
}

Context::ApiResult TryStanza(Context& t, const client::Resource& resource, const std::string& name,
                             const std::string& stanza, const Value& value) {
  const Value patch = Arr({Obj({{"op", "add"}, {"path", "/" + stanza}, {"value", value}})});
  return t.Patch(resource, name, client::PatchType::kJson, patch, stanza == "status" ? stanza : "", {.dry_run = true});
}

Value Placed(const Value& frame, const Value& part) {
  if (frame == Value("$")) return part;
  Value result = frame;
  for (size_t i = 0; i < frame.items().size(); ++i) result = result.WithItem(i, Placed(frame[i], part));
  for (const api::Member& member : frame.members()) result = result.With(member.key.text(), Placed(member.value, part));
  return result;
}

Value Merged(const Value& value, const Value& patch) {
  if (!patch.is_object()) return patch;
  Value result = value.is_object() ? value : Value::EmptyObject();
  for (const api::Member& member : patch.members()) {
    const std::string_view key = member.key.text();
    result = member.value.is_null() ? result.Without(key) : result.With(key, Merged(value[key], member.value));
  }
  return result;
}

Value DrawValue(Draw& draw, const Value& schema) {
  const int64_t oddity = draw.Between("oddity", 0, 19);
  if (oddity >= 18) return nullptr;
  if (oddity == 17) return Yaml("['1', 1, 1.5, true, [], {}]")[static_cast<size_t>(draw.Between("other", 0, 5))];
  if (schema.Has("items"))
    return draw.List("items", 0, 3, [&](Draw& inner) { return DrawValue(inner, schema["items"]); });
  if (schema["type"] != Value("object")) {
    const std::string shape = schema.Has(kIntOrString) ? "int-or-string" : std::string(schema["type"].AsString("any"));
    const Value values = Yaml(kShapes)[shape]["values"];
    return values[static_cast<size_t>(draw.Between("value", 0, static_cast<int64_t>(values.size()) - 1))];
  }
  Value object = Value::EmptyObject();
  for (const char* key : {"a", "b", "k", "l"}) {
    const Value& member = SchemaOfMember(schema, key);
    const bool is_absent = member.is_null() || (*key > 'b' && !schema.Has("properties")) ||
                           draw.Between(std::string("has-") + key, 0, *key == 'k' ? 9 : 2) == 0;
    if (!is_absent) object = object.With(key, draw.One(key, [&](Draw& inner) { return DrawValue(inner, member); }));
  }
  // Only an embedded resource knows the names of the implicit fields.
  const size_t unknown = static_cast<size_t>(draw.Between("unknown", 0, 11));
  if (schema.Has("properties") && unknown >= 7) {
    const Value name = Yaml("[z, z, kind, metadata, apiVersion]")[schema.Has(kEmbedded) ? 0 : unknown - 7];
    object = object.With(name.AsString(), Yaml("{a: 1, b: null}"));
  }
  if (!schema.Has(kEmbedded)) return object;
  for (const Value fields = Yaml(kImplicitFields); const api::Member& field : fields.members()) {
    const std::string key(field.key.text());
    const Value& values = field.value[draw.Between("invalid-" + key, 0, 5) / 5 == 0 ? 0 : 1];
    const Value& value = values[static_cast<size_t>(draw.Between(key, 0, static_cast<int64_t>(values.size()) - 1))];
    // The text does not say whether the unknown fields of metadata are preserved.
    if (!value.is_null())
      object = object.With(key, schema.Has(kPreserves) && value.Has("z") ? value.Without("z") : value);
  }
  return object;
}

Value Normalized(const Value& schema, const Value& value) {
  Value result = value;
  if (!HasType(schema, value) || !schema.Has("type")) return result;
  for (size_t i = 0; i < value.items().size(); ++i) result = result.WithItem(i, Normalized(schema["items"], value[i]));
  for (const api::Member& member : value.members()) {
    const std::string_view key = member.key.text();
    const Value& inner = SchemaOfMember(schema, key);
    const bool is_preserved = schema.Has(kPreserves) || (schema.Has(kEmbedded) && Yaml(kImplicitFields).Has(key));
    if (schema.Has(kEmbedded) && key == "metadata") {
      result = result.With(key, member.value.Without("z"));
    } else if (inner.is_null()) {
      if (!is_preserved) result = result.Without(key);
    } else if (!member.value.is_null() || inner["nullable"].AsBool()) {
      result = result.With(key, Normalized(inner, member.value));
    } else {
      result = inner.Has("default") ? result.With(key, Normalized(inner, inner["default"])) : result.Without(key);
    }
  }
  for (const api::Member& property : schema["properties"].members()) {
    if (result.Has(property.key.text()) || !property.value.Has("default")) continue;
    result = result.With(property.key.text(), Normalized(property.value, property.value["default"]));
  }
  return result;
}

bool HasPrunedField(const Value& schema, const Value& value) {
  if (!schema.Has("type")) return false;
  const auto is_in_item = [&](const Value& item) { return HasPrunedField(schema["items"], item); };
  const auto is_in_member = [&](const api::Member& member) {
    const std::string_view key = member.key.text();
    if (schema.Has(kEmbedded) && Yaml(kImplicitFields).Has(key)) return member.value.Has("z");
    const Value& inner = SchemaOfMember(schema, key);
    return inner.is_null() ? !schema.Has(kPreserves) : HasPrunedField(inner, member.value);
  };
  return std::ranges::any_of(value.items(), is_in_item) || std::ranges::any_of(value.members(), is_in_member);
}

std::vector<Flaw> FlawsOf(const Value& schema, const Value& value, const std::string& path) {
  if (schema.is_null() || (value.is_null() && schema["nullable"].AsBool())) return {};
  if (!HasType(schema, value)) return {{path, "type", value}};
  std::vector<Flaw> flaws;
  const auto add = [&](const std::vector<Flaw>& more) { flaws.insert(flaws.end(), more.begin(), more.end()); };
  for (const api::Member& keyword : schema.members()) {
    if (!Satisfies(schema, keyword.key.text(), value)) flaws.push_back({path, std::string(keyword.key.text()), value});
  }
  const size_t own = flaws.size();
  for (const Value& item : value.items()) {
    add(FlawsOf(schema["items"], item, path + (schema.Has(kListKeys) ? api::ToJson(IdentityOf(schema, item)) : "[]")));
  }
  for (size_t i = own; i < flaws.size() && !schema.Has(kListKeys); ++i) flaws[i].list = value;
  for (const api::Member& member : value.members()) {
    add(FlawsOf(SchemaOfMember(schema, member.key.text()), member.value, path + "." + std::string(member.key.text())));
  }
  return flaws;
}

std::string_view LostFractionIn(const Value& schema, const Value& value) {
  const auto truncated = [](const Value& number) { return Value(static_cast<int64_t>(number.AsDouble())); };
  for (const char* keyword : {"minimum", "maximum", "multipleOf"}) {
    if (!value.is_int() || !schema.Has(keyword)) continue;
    if (Satisfies(schema.With(keyword, truncated(schema[keyword])), keyword, value) !=
        Satisfies(schema, keyword, value))
      return "bounds-are-truncated-for-integers";
  }
  if (value.is_number() && schema["type"] == Value("number") && schema.Has("enum") &&
      !Satisfies(schema, "enum", value) && Satisfies(schema, "enum", truncated(value))) {
    return "enum-ignores-the-fraction-of-a-number";
  }
  std::string_view name;
  for (const Value& item : value.items()) name = std::max(name, LostFractionIn(schema["items"], item));
  for (const api::Member& member : value.members())
    name = std::max(name, LostFractionIn(SchemaOfMember(schema, member.key.text()), member.value));
  return name;
}

}  // namespace kp::conformance::schemas
