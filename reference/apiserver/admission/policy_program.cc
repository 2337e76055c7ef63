#include "reference/apiserver/admission/policy_program.h"

#include <algorithm>
#include <initializer_list>
#include <optional>
#include <utility>

#include "reference/api/field_cause.h"
#include "reference/base/strings.h"
#include "reference/cel/library/access.h"

namespace kp::apiserver {

using api::Value;
using cel::Type;
using TypeKind = cel::Type::Kind;

namespace {

Type ObjectOf(const std::string& name, std::initializer_list<const char*> texts, Type::Fields others = {}) {
  for (const char* text : texts) others[text] = Type::Of(TypeKind::kString);
  return Type::Object("kubernetes." + name, std::move(others));
}

// Source: BuildRequestType in k8s.io/apiserver v0.37.0 pkg/admission/plugin/cel/compile.go.
Type RequestType() {
  const Type kind = ObjectOf("GroupVersionKind", {"group", "version", "kind"});
  const Type resource = ObjectOf("GroupVersionResource", {"group", "version", "resource"});
  const Type user =
      ObjectOf("UserInfo", {"username", "uid"},
               {{"groups", Type::Parse("list(string)")}, {"extra", Type::Parse("map(string, list(string))")}});
  return ObjectOf("AdmissionRequest", {"subResource", "requestSubResource", "name", "namespace", "operation"},
                  {{"kind", kind},
                   {"requestKind", kind},
                   {"resource", resource},
                   {"requestResource", resource},
                   {"userInfo", user},
                   {"dryRun", Type::Of(TypeKind::kBool)},
                   {"options", Type()}});
}

// Source: BuildNamespaceType, likewise.
Type NamespaceType() {
  const Type time = Type::Of(TypeKind::kTimestamp);
  const Type texts = Type::Parse("list(string)");
  const Type labels = Type::Parse("map(string, string)");
  const Type metadata = ObjectOf("NamespaceMetadata", {"name", "generateName", "namespace", "UID", "resourceVersion"},
                                 {{"labels", labels},
                                  {"annotations", labels},
                                  {"creationTimestamp", time},
                                  {"deletionTimestamp", time},
                                  {"deletionGracePeriodSeconds", Type::Of(TypeKind::kInt)},
                                  {"generation", Type::Of(TypeKind::kInt)},
                                  {"finalizers", texts}});
  const Type condition =
      ObjectOf("NamespaceCondition", {"status", "type", "message", "reason"}, {{"lastTransitionTime", time}});
  return ObjectOf("Namespace", {},
                  {{"metadata", metadata},
                   {"spec", ObjectOf("NamespaceSpec", {}, {{"finalizers", texts}})},
                   {"status", ObjectOf("NamespaceStatus", {"phase"}, {{"conditions", Type::ListOf(condition)}})}});
}

class Compiler {
 public:
  explicit Compiler(const PolicyProgram::Complain& complain) : complain_(complain) {
    for (const char* name : {"object", "oldObject", "params"}) environment_.variables[name] = Type();
    environment_.variables["request"] = RequestType();
    environment_.variables["namespaceObject"] = NamespaceType();
    environment_.variables["authorizer"] = Type::Parse(cel::kAuthorizerType);
    environment_.variables["authorizer.requestResource"] = Type::Parse(cel::kResourceCheckType);
  }

  // `types` are those that it may have; none for any.
  std::optional<cel::Program> Read(const std::string& path, std::string_view expression,
                                   std::initializer_list<TypeKind> types) const {
    Result<cel::Program> program = cel::Program::Compile(expression, environment_);
    if (!program.ok()) {
      complain_(path, "compilation failed: " + program.status().message());
      return std::nullopt;
    }
    const Type& type = program->type();
    if (types.size() == 0 || std::ranges::find(types, type.kind) != types.end()) return std::move(*program);
    // Only audit annotations have a choice.
    const std::string wanted = types.size() == 1 ? Type::Of(*types.begin()).ToString() : "one of [string null_type]";
    complain_(path, "must evaluate to " + wanted + " but got " + type.ToString());
    // An earlier release of this server may have stored it.
    return type.Is(TypeKind::kDyn) ? std::optional(std::move(*program)) : std::nullopt;
  }

  // One that makes objects. `wanted` is the type of what it evaluates to.
  std::optional<cel::Program> ReadMutation(const std::string& path, std::string_view expression,
                                           const std::string& wanted) const {
    cel::Environment environment = environment_;
    environment.objects = true;
    Result<cel::Program> program = cel::Program::Compile(expression, environment);
    if (!program.ok()) {
      complain_(path, "compilation failed: " + program.status().message());
      return std::nullopt;
    }
    const Type& type = program->type();
    if (type.ToString() == wanted) return std::move(*program);
    complain_(path, "must evaluate to " + wanted + " but got " + type.ToString());
    return std::nullopt;
  }

  // Later expressions may use it.
  void Declare(const std::string& name, const Type& type) {
    fields_[name] = type;
    environment_.variables["variables"] = Type::Object("kubernetes.variables", fields_);
  }

  Compiler Without(std::initializer_list<const char*> variables) const {
    Compiler narrower = *this;
    for (const char* name : variables) narrower.environment_.variables.erase(name);
    return narrower;
  }

 private:
  const PolicyProgram::Complain& complain_;
  cel::Environment environment_;
  Type::Fields fields_;
};

}  // namespace

PolicyProgram PolicyProgram::Compile(const Value& spec, const Complain& complain) {
  PolicyProgram policy;
  Compiler compiler = spec.Has("paramKind") ? Compiler(complain) : Compiler(complain).Without({"params"});
  const auto each = [&spec](std::string_view list, const auto& read) {
    size_t index = 0;
    for (const Value& item : spec[list].items()) read(item, api::IndexPath(std::string(list), index++));
  };
  each("matchConditions", [&](const Value& condition, const std::string& path) {
    auto program = compiler.Read(path + ".expression", condition["expression"].AsString(), {TypeKind::kBool});
    if (program)
      policy.conditions.push_back({condition["name"].str(), std::move(*program), condition["expression"].str()});
  });
  each("variables", [&](const Value& variable, const std::string& path) {
    auto program = compiler.Read(path + ".expression", variable["expression"].AsString(), {});
    compiler.Declare(variable["name"].str(), program ? program->type() : Type());
    if (program)
      policy.variables.push_back({variable["name"].str(), std::move(*program), variable["expression"].str()});
  });
  each("validations", [&](const Value& rule, const std::string& path) {
    auto program = compiler.Read(path + ".expression", rule["expression"].AsString(), {TypeKind::kBool});
    std::vector<cel::Program> message;
    if (const Value& text = rule["messageExpression"]; !text.empty()) {
      auto made = compiler.Without({"authorizer", "authorizer.requestResource"})
                      .Read(path + ".messageExpression", text.AsString(), {TypeKind::kString});
      if (made) message.push_back(std::move(*made));
    }
    if (program) policy.rules.push_back({std::move(*program), std::move(message), rule});
  });
  each("mutations", [&](const Value& mutation, const std::string& path) {
    const bool applies = mutation["patchType"].AsString() == "ApplyConfiguration";
    const std::string field = applies ? "applyConfiguration" : "jsonPatch";
    const Value& expression = mutation[field]["expression"];
    auto program = compiler.ReadMutation(path + "." + field + ".expression", expression.AsString(),
                                         applies ? "Object" : "list(JSONPatch)");
    if (program) policy.mutations.push_back({std::move(*program), expression.str(), applies});
  });
  each("auditAnnotations", [&](const Value& annotation, const std::string& path) {
    const Value& expression = annotation["valueExpression"];
    auto program =
        compiler.Read(path + ".valueExpression", expression.AsString(), {TypeKind::kString, TypeKind::kNull});
    if (program) policy.notes.push_back({annotation["key"].str(), std::move(*program), expression.str()});
  });
  return policy;
}

}  // namespace kp::apiserver
