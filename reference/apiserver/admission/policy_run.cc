#include "reference/apiserver/admission/policy_run.h"

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <utility>

#include "reference/api/selectors/selector.h"
#include "reference/apiserver/storage/storage.h"

namespace kp::apiserver {

using api::Value;

namespace {

// Source: RuntimeCELCostBudget in k8s.io/apiserver/pkg/apis/cel.
constexpr uint64_t kBudget = 10'000'000;

// The objects of the kind that a policy takes its parameters from.
struct ParameterSource {
  const WatchCache* cache;
  bool namespaced;
  std::string resource;
};

std::optional<ParameterSource> SourceOf(const api::GroupVersionKind& gvk, const Storage& storage) {
  if (const api::Kind* kind = api::BuiltinRegistry().FindKind(gvk)) {
    if (!kind->served || kind->storage.empty()) return std::nullopt;
    return ParameterSource{&storage.Cache(*kind), kind->namespaced, kind->plural};
  }
  static const api::Kind& definitions = api::BuiltinKind("apiextensions.k8s.io", "v1", "CustomResourceDefinition");
  for (const auto& [name, entry] : storage.Cache(definitions).objects()) {
    const Value& spec = entry.object["spec"];
    const Value& names = entry.object["status"]["acceptedNames"];
    if (spec["group"].AsString() != gvk.group || names["kind"].AsString() != gvk.kind) continue;
    const bool is_served = std::ranges::any_of(spec["versions"].items(), [&gvk](const Value& version) {
      return version["name"].AsString() == gvk.version && version["served"].AsBool();
    });
    const auto cache = storage.caches().find(gvk.group + "/" + names["plural"].str());
    if (!is_served || cache == storage.caches().end() || !cache->second->ready()) break;
    return ParameterSource{cache->second.get(), spec["scope"].AsString() == "Namespaced", names["plural"].str()};
  }
  return std::nullopt;
}

}  // namespace

std::string ResourceOfParameters(const api::GroupVersionKind& gvk, const Storage& storage) {
  const std::optional<ParameterSource> source = SourceOf(gvk, storage);
  return source ? source->resource : "";
}

const PolicyProgram& ProgramOf(const Value& policy) {
  constexpr size_t kMost = 256;
  struct Compiled {
    Value spec;
    std::shared_ptr<const PolicyProgram> program;
  };
  static auto& known = *new std::map<std::string, Compiled>();
  if (known.size() > kMost) known.clear();
  // The generation would not identify the spec: simulated clusters share this cache, and equal seeds give equal UIDs.
  Compiled& compiled = known[policy["metadata"]["uid"].str()];
  if (compiled.program == nullptr || compiled.spec != policy["spec"]) {
    compiled.spec = policy["spec"];
    compiled.program = std::make_shared<const PolicyProgram>(
        PolicyProgram::Compile(compiled.spec, [](const std::string&, const std::string&) {}));
  }
  return *compiled.program;
}

std::vector<Value> ParametersOf(const AdmissionRequest& request, const Value& policy, const Value& binding,
                                std::string& problem) {
  const Value& kind_ref = policy["spec"]["paramKind"];
  const Value& ref = binding["spec"]["paramRef"];
  if (kind_ref.is_null()) return {Value()};
  const std::optional<ParameterSource> kind = SourceOf(api::GroupVersionKind::Of(kind_ref), *request.context.storage);
  if (!kind) {
    problem = "paramKind kind `" + kind_ref["apiVersion"].str() + ", Kind=" + kind_ref["kind"].str() + "` not known";
    return {};
  }
  if (ref.is_null()) return {Value()};
  std::string ns = ref["namespace"].str();
  if (!ns.empty() && !kind->namespaced) {
    problem = "paramRef.namespace must not be provided for a cluster-scoped `paramKind`";
    return {};
  }
  if (ns.empty() && kind->namespaced && request.kind.namespaced) ns = request.NamespaceName();
  if (ns.empty() && kind->namespaced) {
    problem = "cannot use namespaced paramRef in policy binding that matches cluster-scoped resources";
    return {};
  }
  std::vector<Value> found;
  if (const Value& name = ref["name"]; !name.empty()) {
    const WatchCache::Entry* entry = kind->cache->Find((kind->namespaced ? ns + "/" : "") + name.str());
    if (entry != nullptr) found.push_back(entry->object);
  } else if (const auto selector = api::Selector::FromLabelSelector(ref["selector"]); selector.ok()) {
    for (const auto& [key, entry] : kind->cache->objects()) {
      const Value& meta = entry.object["metadata"];
      if ((!kind->namespaced || meta["namespace"].AsString() == ns) && selector->Matches(meta["labels"])) {
        found.push_back(entry.object);
      }
    }
  }
  if (found.empty() && ref["parameterNotFoundAction"].AsString() == "Deny") {
    problem = "no params found for policy binding with `Deny` parameterNotFoundAction";
  }
  return found;
}

std::string FailedExpression(std::string_view expression, const cel::Value& error) {
  return "expression '" + std::string(expression) + "' resulted in error: " + std::string(error.text());
}

PolicyRun::PolicyRun(const PolicyProgram& program, cel::Variables variables)
    : program_(program), variables_(std::move(variables)), left_(kBudget) {}

bool PolicyRun::IsMet(std::vector<std::string>& errors) {
  for (const NamedProgram& condition : program_.conditions) {
    const cel::Value holds = ValueOf(condition.program);
    if (holds.IsFalse()) return false;
    if (holds.is_error()) errors.push_back(FailedExpression(condition.text, holds));
  }
  return true;
}

void PolicyRun::SetVariables() {
  std::vector<std::pair<cel::Value, cel::Value>> values;
  for (const NamedProgram& variable : program_.variables) {
    variables_["variables"] = cel::Value::Map(values);
    values.emplace_back(cel::Value::String(variable.name), ValueOf(variable.program));
  }
  variables_["variables"] = cel::Value::Map(std::move(values));
}

void PolicyRun::SetObject(cel::Value object) {
  variables_["object"] = std::move(object);
  SetVariables();
}

cel::Value PolicyRun::ValueOf(const cel::Program& program) {
  const auto [value, cost] = program.Evaluate(variables_, std::min(left_, kMostCostOfExpression));
  left_ -= std::min(cost, left_);
  return value;
}

}  // namespace kp::apiserver
