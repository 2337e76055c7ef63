#include "chaos/experiments/runner/probes/object_schema.h"

#include <algorithm>
#include <map>
#include <memory>
#include <utility>
#include <vector>

#include "fixtures/suggestion.h"
#include "reference/api/openapi/openapi.h"
#include "reference/api/openapi/openapi_schema.h"
#include "reference/base/strings.h"
#include "reference/cel/checker.h"
#include "reference/cel/parser.h"
#include "reports/literal_text.h"

namespace kp::chaos {
namespace {

using api::Obj;
using api::Value;
using cel::Expr;
using cel::Type;

constexpr char kObjectMeta[] = "io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta";

// Returns the name of the definition that the schema refers to, or "".
std::string ReferenceIn(const Value& schema) {
  const std::string reference = (schema.Has("$ref") ? schema : schema["allOf"][0])["$ref"].str();
  return reference.substr(reference.rfind('/') + 1);
}

Value Dereferenced(const Value& schema, const Value& definitions) {
  const std::string name = ReferenceIn(schema);
  return name.empty() ? schema : definitions[name];
}

// Returns a sentence if an object of this schema cannot have the field, and "" otherwise.
std::string WhyUnknown(const Value& schema, const std::string& field) {
  const bool is_open = schema["x-kubernetes-preserve-unknown-fields"].AsBool() ||
                       (schema.Has("additionalProperties") && schema["additionalProperties"] != Value(false));
  if (is_open || schema["properties"].empty() || schema["properties"].Has(field)) return "";
  std::vector<std::string> names;
  for (const api::Member& property : schema["properties"].members()) names.emplace_back(property.key.text());
  const std::string advice = fixtures::DidYouMean(field, names);
  return "unknown field " + Quote(field) + (advice.empty() ? "; expected one of " + Join(names, ", ") : advice);
}

template <typename Visit>
void ForEachPart(Expr& expr, const Visit& visit) {
  for (const cel::ExprPtr& part : expr.parts) ForEachPart(*part, visit);
  if (const cel::Loop* loop = expr.loop.get()) {
    for (const cel::ExprPtr* part : {&loop->range, &loop->initial, &loop->step, &loop->result})
      ForEachPart(**part, visit);
  }
  visit(expr);
}

bool IsLiteral(const Expr& expr, cel::Value::Kind kind) {
  return expr.kind == Expr::Kind::kLiteral && expr.literal.Is(kind);
}

class ExpressionCheck {
 public:
  explicit ExpressionCheck(const Value& definitions) : definitions_(definitions) {}

  Status Run(const std::string& text, const Value& root) {
    const Result<cel::ExprPtr> expr = cel::Parse(text);
    if (!expr.ok()) return expr.status();
    // JSON can have null in place of any value, such as the endpoints of an empty EndpointSlice.
    ForEachPart(**expr, [](Expr& part) {
      if (IsLiteral(part, cel::Value::Kind::kNull))
        part = std::move(*cel::Call(part.at, "dyn", cel::New(Expr::Kind::kLiteral, part.at)));
    });
    const Type self = TypeOf(root);
    Result<cel::Checking> checked =
        cel::Check(text, **expr, {.variables = {{"self", self}, {"before", self}}, .homogeneous = false});
    if (!checked.ok()) return checked.status();
    types_ = std::move(checked->types);
    std::string problem;
    ForEachPart(**expr, [&](const Expr& part) {
      if (problem.empty()) problem = ProblemOf(part);
    });
    return problem.empty() ? Status::Ok() : Status(Code::kInvalidArgument, reports::Printable(problem));
  }

 private:
  struct Access {
    Value schema;  // of the object; null if the expression reads no field, or if the schema is not known
    std::string field;
  };

  // The values are JSON, so an object is a map with known keys, and a timestamp is a string.
  Type TypeOf(const Value& schema) {
    if (const std::string name = ReferenceIn(schema); !name.empty()) {
      // A definition that contains itself has the type dyn there.
      if (named_.emplace(name, Type()).second) named_[name] = TypeOf(definitions_[name]);
      return named_[name];
    }
    const std::string_view type = schema["type"].AsString();
    if (type == "string" && schema["format"] != Value("int-or-string")) return Type::Of(Type::Kind::kString);
    if (type == "integer") return Type::Of(Type::Kind::kInt);
    if (type == "boolean") return Type::Of(Type::Kind::kBool);
    if (type == "array") return Type::ListOf(TypeOf(schema["items"]));
    if (!schema.Has("properties") && !schema.Has("additionalProperties")) return {};
    Type::Fields fields;
    for (const auto& [name, property] : schema["properties"].members()) fields.emplace(name.text(), TypeOf(property));
    Type map = Type::MapOf(Type::Of(Type::Kind::kString), TypeOf(schema["additionalProperties"]));
    map.fields = std::make_shared<const Type::Fields>(std::move(fields));
    schemas_[map.fields] = schema;
    return map;
  }

  // For a.b, has(a.b), a.?b, a['b'], a[?'b'] and 'b' in a.
  Access AccessOf(const Expr& expr) const {
    const auto access = [this](const Expr& object, std::string_view field) -> Access {
      const auto found = types_.find(&object);
      if (found == types_.end()) return {};
      const Type& type = found->second.Is(Type::Kind::kOptional) ? found->second.parts[0] : found->second;
      return {type.fields == nullptr ? Value() : schemas_.at(type.fields), std::string(field)};
    };
    if (expr.kind == Expr::Kind::kSelect) return access(*expr.parts[0], expr.name);
    const bool is_index =
        expr.name == cel::kOptionalSelect || expr.name == cel::kIndex || expr.name == cel::kOptionalIndex;
    if (!is_index && expr.name != cel::kIn) return {};
    const Expr& key = *expr.parts[is_index ? 1 : 0];
    return IsLiteral(key, cel::Value::Kind::kString) ? access(*expr.parts[is_index ? 0 : 1], key.literal.text())
                                                     : Access();
  }

  // Returns a sentence if `operand` is a field with an enum, and can never equal `literal`.
  std::string WhyNeverEqual(const Expr& operand, const Expr& literal) const {
    if (!IsLiteral(literal, cel::Value::Kind::kString) || literal.literal.text().empty()) return "";
    if (operand.kind == Expr::Kind::kCall && operand.name == "orValue")
      return operand.parts[1]->literal == literal.literal ? "" : WhyNeverEqual(*operand.parts[0], literal);
    const Access access = AccessOf(operand);
    const Value property = Dereferenced(access.schema["properties"][access.field], definitions_);
    std::vector<std::string> values;
    for (const Value& value : property["enum"].items()) values.push_back(value.str());
    // The schemas of the built-in kinds describe these values only in prose.
    if (values.empty() && access.field == "status" && access.schema["properties"].Has("lastTransitionTime"))
      values = {"True", "False", "Unknown"};
    if (values.empty() || std::ranges::count(values, literal.literal.text()) > 0) return "";
    return access.field + " is never " + Quote(literal.literal.text()) + "; expected one of " + Join(values, ", ");
  }

  std::string ProblemOf(const Expr& expr) const {
    const Access access = AccessOf(expr);
    std::string problem = WhyUnknown(access.schema, access.field);
    const auto compare = [&](const Expr& operand, const Expr& literal) {
      if (problem.empty()) problem = WhyNeverEqual(operand, literal);
    };
    if (expr.name == cel::kEquals || expr.name == "_!=_") {
      compare(*expr.parts[0], *expr.parts[1]);
      compare(*expr.parts[1], *expr.parts[0]);
    } else if (expr.name == cel::kIn && expr.parts[1]->kind == Expr::Kind::kList) {
      for (const cel::ExprPtr& item : expr.parts[1]->parts) compare(*expr.parts[0], *item);
    }
    return problem;
  }

  const Value& definitions_;
  std::map<std::string, Type> named_;
  std::map<std::shared_ptr<const Type::Fields>, Value> schemas_;
  std::unordered_map<const Expr*, Type> types_;
};

Status CheckValue(const Value& value, const Value& written, const Value& definitions, const std::string& path) {
  const Value schema = Dereferenced(written, definitions);
  for (const auto& [key, member] : value.members()) {
    const std::string name(key.text());
    if (const std::string why = WhyUnknown(schema, name); !why.empty())
      return {Code::kInvalidArgument, reports::Printable(path + ": " + why)};
    const Value& inner = schema["properties"].Has(name) ? schema["properties"][name] : schema["additionalProperties"];
    if (Status known = CheckValue(member, inner, definitions, path + "." + name); !known.ok()) return known;
  }
  for (size_t i = 0; i < value.items().size(); ++i) {
    Status known = CheckValue(value[i], schema["items"], definitions, path + "[" + std::to_string(i) + "]");
    if (!known.ok()) return known;
  }
  return Status::Ok();
}

Value WithTypeAndMetadata(const Value& schema, const Value& metadata) {
  const Value text = Obj({{"type", "string"}});
  return schema.With({"properties", "apiVersion"}, text)
      .With({"properties", "kind"}, text)
      .With({"properties", "metadata"}, metadata);
}

}  // namespace

std::optional<ObjectSchema> ObjectSchema::FromDocument(const Value& document, const api::GroupVersionKind& kind) {
  const Value& definitions = document["components"]["schemas"];
  const Value wanted = Obj({{"group", kind.group}, {"version", kind.version}, {"kind", kind.kind}});
  for (const auto& [name, schema] : definitions.members()) {
    if (std::ranges::count(schema["x-kubernetes-group-version-kind"].items(), wanted) > 0)
      return ObjectSchema(schema, definitions);
  }
  return std::nullopt;
}

std::optional<ObjectSchema> ObjectSchema::FromDefinition(const Value& definition, const api::GroupVersionKind& kind) {
  const Value& spec = definition["spec"];
  const bool defines = definition["kind"] == Value("CustomResourceDefinition") && spec["group"] == Value(kind.group) &&
                       spec["names"]["kind"] == Value(kind.kind);
  const auto versions = spec["versions"].items();
  const auto version = std::ranges::find(versions, kind.version, [](const Value& each) { return each["name"].str(); });
  if (!defines || version == versions.end() || !(*version)["schema"]["openAPIV3Schema"].is_object())
    return std::nullopt;
  // Any group's document has the definition of ObjectMeta, and this one is short.
  const Value document = api::OpenApiDocument(api::BuiltinRegistry(), {"coordination.k8s.io", "v1"});
  return ObjectSchema(WithTypeAndMetadata((*version)["schema"]["openAPIV3Schema"], api::OpenApiRef(kObjectMeta)),
                      document["components"]["schemas"]);
}

ObjectSchema ObjectSchema::AsList() const {
  const Value list = Obj({{"properties", Obj({{"items", Obj({{"type", "array"}, {"items", root_}})}})}});
  return ObjectSchema(WithTypeAndMetadata(list, Value::EmptyObject()), definitions_);
}

Status ObjectSchema::CheckExpression(const std::string& text) const {
  return ExpressionCheck(definitions_).Run(text, root_);
}

Status ObjectSchema::CheckPatch(const Value& patch) const { return CheckValue(patch, root_, definitions_, "patch"); }

}  // namespace kp::chaos
