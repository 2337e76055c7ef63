#include "reference/apiserver/kinds/core/pod/pod_gates.h"

#include <algorithm>

#include "reference/apiserver/kinds/core/pod/pod_binding.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

constexpr char kRequired[] = "requiredDuringSchedulingIgnoredDuringExecution";

// The old requirements come first, and all count. A term without any fits no node, and so must stay.
bool OnlyNarrows(const Value& term, const Value& old) {
  if (old["matchExpressions"].empty() && old["matchFields"].empty()) return term == old;
  const auto keeps = [&](std::string_view list) {
    const auto now = term[list].items();
    const auto before = old[list].items();
    return now.size() >= before.size() && std::equal(before.begin(), before.end(), now.begin());
  };
  return keeps("matchExpressions") && keeps("matchFields");
}

void CheckAffinity(const Value& affinity, const Value& old, FieldCauses& causes) {
  const std::string path = std::string("spec.affinity.nodeAffinity.") + kRequired + ".nodeSelectorTerms";
  const Value& terms = affinity[kRequired]["nodeSelectorTerms"];
  const Value& before = old[kRequired]["nodeSelectorTerms"];
  if (before.empty()) return;
  if (terms.size() != before.size()) {
    causes.push_back(
        api::InvalidCause(path, terms, "no additions/deletions to non-empty NodeSelectorTerms list are allowed"));
    return;
  }
  for (size_t i = 0; i < terms.size(); ++i) {
    if (OnlyNarrows(terms[i], before[i])) continue;
    causes.push_back(
        api::InvalidCause(api::IndexPath(path, i), terms[i], "only additions are allowed (no mutations or deletions)"));
  }
}

}  // namespace

Value WithGatedCondition(const Value& pod, WallTime now) {
  if (pod["spec"]["schedulingGates"].empty()) return pod;
  return WithPodCondition(pod,
                          api::Obj({{"type", "PodScheduled"},
                                    {"status", "False"},
                                    {"reason", "SchedulingGated"},
                                    {"message", "Scheduling is blocked due to non-empty scheduling gates"}}),
                          now);
}

FieldCauses CheckGatesUpdate(const Value& spec, const Value& old) {
  FieldCauses causes;
  const auto before = old["schedulingGates"].items();
  for (size_t i = 0; i < spec["schedulingGates"].size(); ++i) {
    const Value& gate = spec["schedulingGates"][i];
    if (std::ranges::find(before, gate) != before.end()) continue;
    causes.push_back(
        api::ForbiddenCause(api::ChildPath(api::IndexPath("spec.schedulingGates", i), "name"),
                            "only deletion is allowed, but found new scheduling gate '" + gate["name"].str() + "'"));
  }
  if (before.empty()) return causes;
  const auto selected = old["nodeSelector"].members();
  if (!std::ranges::all_of(
          selected, [&](const api::Member& label) { return spec["nodeSelector"][label.key.text()] == label.value; })) {
    causes.push_back(api::InvalidCause("spec.nodeSelector", spec["nodeSelector"],
                                       "only additions to spec.nodeSelector are allowed (no mutations or deletions)"));
  }
  CheckAffinity(spec["affinity"]["nodeAffinity"], old["affinity"]["nodeAffinity"], causes);
  return causes;
}

Value WithOldGates(const Value& spec, const Value& old) {
  const auto with_old = [](const Value& object, const Value& before, std::string_view field) {
    return before[field].is_null() ? object.Without(field) : object.With(field, before[field]);
  };
  const Value out = with_old(spec, old, "schedulingGates");
  if (old["schedulingGates"].empty()) return out;
  const Value affinity =
      with_old(spec["affinity"].is_null() ? Value::EmptyObject() : spec["affinity"], old["affinity"], "nodeAffinity");
  const Value chosen = with_old(out, old, "nodeSelector");
  return affinity.empty() ? with_old(chosen, old, "affinity") : chosen.With("affinity", affinity);
}

}  // namespace kp::apiserver
