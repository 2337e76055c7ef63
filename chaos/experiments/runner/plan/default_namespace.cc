#include "chaos/experiments/runner/plan/default_namespace.h"

#include "chaos/experiments/runner/plan/experiment.h"

namespace kp::chaos {

using api::Value;

namespace {

Value WithNamespaceIn(const Value& parent, const char* field, const Value& ns) {
  return parent[field].is_null() || parent[field].Has("namespace") ? parent : parent.With({field, "namespace"}, ns);
}

Value FaultInNamespace(Value fault, const Value& ns) {
  const FaultInfo* info = FindFault(fault["fault"].AsString(), Scope::kObject);
  const bool on_nodes =
      fault["objects"]["kind"].AsString() == "Node" || (info != nullptr && info->Has(fixtures::kOnNodes));
  if (!on_nodes && info != nullptr && info->Takes("objects") && fault["objects"].is_null()) {
    fault = fault.With("objects", Value::EmptyObject());
  }
  if (!on_nodes) fault = WithNamespaceIn(fault, "objects", ns);
  if (fault["objects"].Has("hosting")) fault = fault.With("objects", WithNamespaceIn(fault["objects"], "hosting", ns));
  if (fault["peers"]["kind"].AsString() != "Node") fault = WithNamespaceIn(fault, "peers", ns);
  return WithNamespaceIn(WithNamespaceIn(fault, "object", ns), "when", ns);
}

}  // namespace

Value WithNamespaces(const Value& experiment) {
  Value spec = experiment["spec"];
  const Value ns = spec["namespace"];
  if (ns.is_null() || ns.AsString() == kNamespaceOfContext) return experiment;
  for (const std::string_view list : {"objects", "steadyState", "abortIf", "faults"}) {
    std::vector<Value> items;
    for (const Value& item : spec[list].items()) {
      items.push_back(list == "faults" ? FaultInNamespace(item, ns)
                                       : WithNamespaceIn(item, list == "objects" ? "metadata" : "object", ns));
    }
    if (!items.empty()) spec = spec.With(list, Value::Array(std::move(items)));
  }
  return experiment.With("spec", spec);
}

}  // namespace kp::chaos
