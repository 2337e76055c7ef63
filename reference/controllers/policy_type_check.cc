// Warns in the status of a ValidatingAdmissionPolicy of expressions that do not fit the kinds that it is about.
// Sources: k8s.io/apiserver v0.37.0 pkg/admission/plugin/policy/validating/typechecking.go;
// kubernetes pkg/controller/validatingadmissionpolicystatus.
#include <map>
#include <optional>
#include <set>

#include "reference/api/schema.h"
#include "reference/cel/library/access.h"
#include "reference/cel/program.h"
#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/custom/declared_type.h"

namespace kp::controllers {
namespace {

using api::FieldType;
using api::Obj;
using api::Value;
using cel::Type;
using client::kCustomResourceDefinitions;
using client::kValidatingAdmissionPolicies;

constexpr size_t kMostKinds = 10;

using TypesOfKinds = std::map<api::GroupVersionKind, Type>;

Type TypeOfMessage(const api::Message& message);

Type TypeOfElement(const api::Field& field) {
  switch (field.type) {
    case FieldType::kString:
    case FieldType::kDuration: return Type::Of(Type::Kind::kString);
    case FieldType::kInt32:
    case FieldType::kInt64: return Type::Of(Type::Kind::kInt);
    case FieldType::kBool: return Type::Of(Type::Kind::kBool);
    case FieldType::kBytes: return Type::Of(Type::Kind::kBytes);
    case FieldType::kTime:
    case FieldType::kMicroTime: return Type::Of(Type::Kind::kTimestamp);
    case FieldType::kMessage: return field.message->list_wrapper ? Type() : TypeOfMessage(*field.message);
    default: return {};
  }
}

Type TypeOfMessage(const api::Message& message) {
  Type::Fields fields;
  if (message.is_kind) fields["apiVersion"] = fields["kind"] = Type::Of(Type::Kind::kString);
  for (const api::Field* field : message.json_fields()) {
    Type type = TypeOfElement(*field);
    if (field->shape == api::FieldShape::kList) type = Type::ListOf(type);
    if (field->shape == api::FieldShape::kMap) type = Type::MapOf(Type::Of(Type::Kind::kString), type);
    fields[custom::EscapedName(field->name)] = fields[field->name] = type;
  }
  return Type::Object(message.name, std::move(fields));
}

// Nothing for a kind that is not served.
std::optional<Type> TypeOfKind(const ClusterView& view, const api::GroupVersionKind& gvk) {
  if (const api::Kind* kind = api::BuiltinRegistry().FindKind(gvk)) return TypeOfMessage(*kind->message);
  for (const Value& definition : view.List(kCustomResourceDefinitions, "")) {
    const Value& spec = definition["spec"];
    if (spec["group"].AsString() != gvk.group || spec["names"]["kind"].AsString() != gvk.kind) continue;
    for (const Value& version : spec["versions"].items()) {
      if (version["name"].AsString() != gvk.version || !version["served"].AsBool()) continue;
      const auto declared =
          custom::DeclaredTypeOf(custom::WithTypeAndName(version["schema"]["openAPIV3Schema"]), gvk.kind);
      if (!declared || declared->type.fields == nullptr) return std::nullopt;
      Type::Fields fields = *declared->type.fields;
      fields["metadata"] = TypeOfMessage(*api::BuiltinRegistry().FindMessage("", "ObjectMeta"));
      return Type::Object(gvk.kind, std::move(fields));
    }
  }
  return std::nullopt;
}

api::GroupVersionKind KindOf(const ClusterView& view, const api::GroupVersion& served, const std::string& resource) {
  if (const api::Kind* kind = api::BuiltinRegistry().FindResource(served, resource)) return kind->gvk;
  const Value& definition = view.Get(kCustomResourceDefinitions, resource + "." + served.group);
  return {served.group, served.version, definition["spec"]["names"]["kind"].str()};
}

std::set<std::string> Ascending(const Value& names) {
  std::set<std::string> sorted;
  for (const Value& name : names.items()) sorted.insert(name.str());
  return sorted;
}

// Wildcards and subresources name none.
TypesOfKinds KindsOf(const ClusterView& view, const Value& spec) {
  TypesOfKinds kinds;
  for (const Value& rule : spec["matchConstraints"]["resourceRules"].items()) {
    for (const std::string& group : Ascending(rule["apiGroups"])) {
      for (const std::string& version : Ascending(rule["apiVersions"])) {
        for (const std::string& resource : Ascending(rule["resources"])) {
          const api::GroupVersionKind gvk = KindOf(view, {group, version}, resource);
          const std::optional<Type> type = kinds.size() < kMostKinds ? TypeOfKind(view, gvk) : std::nullopt;
          if (type) kinds.emplace(gvk, *type);
        }
      }
    }
  }
  return kinds;
}

cel::Environment EnvironmentOf(const Value& spec, const Type& object, const Type& parameters) {
  cel::Environment environment;
  environment.variables = {{"object", object},
                           {"oldObject", object},
                           {"params", parameters},
                           {"request", Type()},
                           {"namespaceObject", Type()},
                           {"authorizer", Type::Parse(cel::kAuthorizerType)},
                           {"authorizer.requestResource", Type::Parse(cel::kResourceCheckType)}};
  Type::Fields variables;
  for (const Value& variable : spec["variables"].items()) {
    const auto program = cel::Program::Compile(variable["expression"].AsString(), environment);
    variables[variable["name"].str()] = program.ok() ? program->type() : Type();
    environment.variables["variables"] = Type::Object("kubernetes.variables", variables);
  }
  return environment;
}

Value TypeCheckingOf(const ClusterView& view, const Value& spec) {
  const Type parameters = TypeOfKind(view, api::GroupVersionKind::Of(spec["paramKind"])).value_or(Type());
  std::map<std::string, cel::Environment> environments;
  for (const auto& [gvk, type] : KindsOf(view, spec)) {
    environments[gvk.group + "/" + gvk.version + ", Kind=" + gvk.kind] = EnvironmentOf(spec, type, parameters);
  }
  Value warnings;
  for (size_t i = 0; i < spec["validations"].size(); ++i) {
    for (const std::string field : {"expression", "messageExpression"}) {
      const Value& expression = spec["validations"][i][field];
      if (expression.empty()) continue;
      std::string text;
      for (const auto& [kind, environment] : environments) {
        const auto program = cel::Program::Compile(expression.AsString(), environment);
        if (!program.ok()) text += (text.empty() ? "" : "\n") + kind + ": " + program.status().message() + "\n";
      }
      const std::string path = "spec.validations[" + std::to_string(i) + "]." + field;
      if (!text.empty()) warnings = warnings.Append(Obj({{"fieldRef", path}, {"warning", text}}));
    }
  }
  return warnings.is_null() ? Value::EmptyObject() : Obj({{"expressionWarnings", warnings}});
}

class PolicyTypeCheck : public Controller {
 public:
  std::string_view name() const override { return "validatingadmissionpolicy-status"; }
  // As in Kubernetes, a policy is checked once for each generation, also if a definition changes later.
  std::vector<Watch> watches() const override {
    return {{kValidatingAdmissionPolicies, WakeItself}, {kCustomResourceDefinitions}};
  }

  Plan Reconcile(const ClusterView& view, const std::string& key, WallTime) const override {
    Plan plan;
    const Value& policy = view.Get(kValidatingAdmissionPolicies, key);
    const int64_t generation = policy["metadata"]["generation"].AsInt();
    if (generation <= policy["status"]["observedGeneration"].AsInt()) return plan;
    plan.SetStatus(kValidatingAdmissionPolicies, policy,
                   policy["status"]
                       .With("observedGeneration", generation)
                       .With("typeChecking", TypeCheckingOf(view, policy["spec"])));
    return plan;
  }
};

}  // namespace

std::unique_ptr<Controller> MakePolicyTypeCheck(const ControllerOptions&) {
  return std::make_unique<PolicyTypeCheck>();
}

}  // namespace kp::controllers
