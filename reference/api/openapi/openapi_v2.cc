#include "reference/api/openapi/openapi_v2.h"

#include <map>

#include "reference/api/custom_schema.h"
#include "reference/api/openapi/custom_kind_schema.h"
#include "reference/api/openapi/openapi.h"
#include "reference/base/kubernetes_version.h"
#include "reference/base/strings.h"

namespace kp::api {
namespace {

Value SchemaOf(const Value& newer);

Value SchemasOf(const Value& newer) {
  std::vector<Member> schemas;
  for (const Member& member : newer.members()) schemas.push_back({member.key, SchemaOf(member.value)});
  return Value::Object(std::move(schemas));
}

Value ReferenceOf(const Value& newer) {
  std::string_view name = newer["$ref"].AsString();
  ConsumePrefix(name, "#/components/schemas/");
  return "#/definitions/" + std::string(name);
}

Value SchemaOf(const Value& newer) {
  const Value& wrapped = newer["allOf"][0];
  if (!wrapped.is_null() || newer.Has("$ref")) {
    Value reference = Obj({{"$ref", ReferenceOf(wrapped.is_null() ? newer : wrapped)}});
    for (const char* kept : {"description", "x-kubernetes-patch-strategy"}) {
      if (newer.Has(kept)) reference = reference.With(kept, newer[kept]);
    }
    return reference;
  }
  Value schema = newer;
  // There is no choice of types: a number or a text counts as text.
  if (newer.Has("oneOf")) schema = schema.Without("oneOf").With("type", "string");
  if (newer.Has("properties")) schema = schema.With("properties", SchemasOf(newer["properties"]));
  for (const char* part : {"items", "additionalProperties"}) {
    if (newer.Has(part)) schema = schema.With(part, SchemaOf(newer[part]));
  }
  return schema;
}

Value ParameterOf(const Value& newer) {
  Value parameter = newer.Without("schema");
  for (const Member& member : newer["schema"].members()) parameter = parameter.With(member.key.text(), member.value);
  return parameter;
}

// A body is one of the parameters.
Value OperationOf(const Value& newer) {
  std::vector<Value> parameters;
  std::vector<Value> consumes;
  for (const Member& content : newer["requestBody"]["content"].members()) {
    if (consumes.empty()) {
      parameters.push_back(
          Obj({{"name", "body"}, {"in", "body"}, {"required", true}, {"schema", SchemaOf(content.value["schema"])}}));
    }
    consumes.emplace_back(content.key.text());
  }
  for (const Value& parameter : newer["parameters"].items()) parameters.push_back(ParameterOf(parameter));
  std::vector<Member> responses;
  for (const Member& response : newer["responses"].members()) {
    Value older = response.value.Without("content");
    const auto contents = response.value["content"].members();
    if (!contents.empty()) older = older.With("schema", SchemaOf(contents[0].value["schema"]));
    responses.push_back({response.key, std::move(older)});
  }
  Value operation = newer.Without("requestBody").With("parameters", Value::Array(std::move(parameters)));
  if (!consumes.empty()) operation = operation.With("consumes", Value::Array(std::move(consumes)));
  return operation.With("responses", Value::Object(std::move(responses)));
}

Value PathOf(const Value& newer) {
  std::vector<Member> path;
  for (const Member& member : newer.members()) {
    if (member.key.text() != "parameters") path.push_back({member.key, OperationOf(member.value)});
  }
  std::vector<Value> parameters;
  for (const Value& parameter : newer["parameters"].items()) parameters.push_back(ParameterOf(parameter));
  return Value::Object(std::move(path)).With("parameters", Value::Array(std::move(parameters)));
}

}  // namespace

Value OpenApiV2Document(const Registry& registry) {
  std::vector<Member> paths;
  std::map<std::string, Value> schemas;
  for (const GroupVersion& group_version : registry.group_versions()) {
    const Value newer = OpenApiDocument(registry, group_version);
    for (const Member& path : newer["paths"].members()) paths.push_back({path.key, PathOf(path.value)});
    // A type that several groups use is in the document of each; that of its
    // own group says which kind it is.
    for (const Member& schema : newer["components"]["schemas"].members()) {
      const bool own = schema.value.Has("x-kubernetes-group-version-kind");
      Value& there = schemas[std::string(schema.key.text())];
      if (own || there.is_null()) there = SchemaOf(schema.value);
    }
  }
  for (const Kind* kind : registry.kinds()) {
    if (CustomSchemaOf(*kind) != nullptr) schemas[kind->message->openapi_name] = CustomKindSchemaV2(*kind);
  }
  std::vector<Member> definitions;
  for (auto& [name, schema] : schemas) definitions.push_back({Key(name), std::move(schema)});
  return Obj({{"swagger", "2.0"},
              {"info", Obj({{"title", "Kubernetes"}, {"version", KubernetesVersion(registry.release())}})},
              {"paths", Value::Object(std::move(paths))},
              {"definitions", Value::Object(std::move(definitions))}});
}

}  // namespace kp::api
