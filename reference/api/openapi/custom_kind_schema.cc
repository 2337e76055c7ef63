#include "reference/api/openapi/custom_kind_schema.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "reference/api/custom_schema.h"
#include "reference/api/openapi/openapi_schema.h"

namespace kp::api {
namespace {

constexpr char kPreserve[] = "x-kubernetes-preserve-unknown-fields";
constexpr char kObjectMeta[] = "io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta";

// `change` is applied to each level, the outer one first.
template <typename Change>
Value Changed(const Value& given, const Change& change) {
  Value schema = change(given.Without("example").Without("externalDocs").Without("$schema"));
  std::vector<Member> properties;
  for (const Member& property : schema["properties"].members()) {
    properties.push_back({property.key, Changed(property.value, change)});
  }
  if (!properties.empty()) schema = schema.With("properties", Value::Object(std::move(properties)));
  for (const char* part : {"items", "additionalProperties"}) {
    if (schema[part].is_object()) schema = schema.With(part, Changed(schema[part], change));
  }
  return schema;
}

Value WithTypeAndMetadata(const Value& schema, const Value& metadata) {
  const Value type = TypeProperties();
  return schema.With({"properties", "apiVersion"}, type["apiVersion"])
      .With({"properties", "kind"}, type["kind"])
      .With({"properties", "metadata"}, metadata.With("description", "Standard object's metadata."));
}

Value WithEmbedded(const Value& schema, const Value& metadata) {
  if (!schema["x-kubernetes-embedded-resource"].AsBool()) return schema;
  Value required = schema["required"];
  for (const char* name : {"kind", "apiVersion"}) {
    if (std::ranges::count(required.items(), Value(name)) == 0) required = required.Append(name);
  }
  return WithTypeAndMetadata(schema, metadata).With("required", required);
}

// Clients that do not know the extension see the choice too.
Value WithChoiceOfTypes(const Value& schema) {
  const Value either = Arr({Obj({{"type", "integer"}}), Obj({{"type", "string"}})});
  const bool has_it = schema["anyOf"] == either || schema["allOf"][0]["anyOf"] == either;
  if (!schema["x-kubernetes-int-or-string"].AsBool() || has_it) return schema;
  if (!schema.Has("anyOf")) return schema.With("anyOf", either);
  Value all = Arr({Obj({{"anyOf", either}})});
  for (const Value& branch : schema["allOf"].items()) all = all.Append(branch);
  return schema.With("allOf", all);
}

Value ForV2(const Value& newer) {
  Value schema = newer.Without("allOf").Without("anyOf").Without("oneOf").Without("not").Without("nullable");
  schema = schema.Without("default");
  if (newer["nullable"].AsBool() || newer[kPreserve].AsBool()) {
    schema = schema.Without("items").Without("properties");
    const bool is_container = newer["type"] == Value("array") || newer["type"] == Value("object");
    if (newer["nullable"].AsBool() || is_container) schema = schema.Without("type");
  }
  Value required;
  for (const Value& name : schema["required"].items()) {
    const bool may_be_null = schema["properties"][name.AsString()]["nullable"].AsBool() ||
                             schema["additionalProperties"]["nullable"].AsBool();
    if (!may_be_null) required = required.Append(name);
  }
  return required.is_null() ? schema.Without("required") : schema.With("required", required);
}

Value OfKind(const Kind& kind, const Value& schema) {
  const Value gvk = Obj({{"group", kind.gvk.group}, {"kind", kind.gvk.kind}, {"version", kind.gvk.version}});
  Value named = schema.With("x-kubernetes-group-version-kind", Arr({gvk}));
  Value fields;
  for (const auto& field : kind.selectable) fields = fields.Append(Obj({{"fieldPath", field.path}}));
  return fields.is_null() ? named : named.With("x-kubernetes-selectable-fields", fields);
}

}  // namespace

Value CustomKindSchemaV3(const Kind& kind) {
  const Value metadata = Obj({{"allOf", Arr({OpenApiRef(kObjectMeta)})}});
  const auto change = [&metadata](const Value& level) { return WithEmbedded(WithChoiceOfTypes(level), metadata); };
  return OfKind(kind, WithTypeAndMetadata(Changed(CustomSchemaOf(kind)->source(), change), metadata));
}

Value CustomKindSchemaV2(const Kind& kind) {
  const Value& source = CustomSchemaOf(kind)->source();
  if (source[kPreserve].AsBool()) return OfKind(kind, Obj({{"type", "object"}}));
  const Value metadata = Obj({{"$ref", std::string("#/definitions/") + kObjectMeta}});
  const auto change = [&metadata](const Value& level) {
    return level[kPreserve].AsBool() ? ForV2(level) : WithEmbedded(ForV2(level), metadata);
  };
  return OfKind(kind, WithTypeAndMetadata(Changed(source, change), metadata));
}

}  // namespace kp::api
