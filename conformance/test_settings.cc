#include "conformance/test_settings.h"

#include <algorithm>

#include "reference/api/selectors/node_selector.h"
#include "reference/api/selectors/toleration.h"
#include "reference/api/views/conditions.h"

namespace kp::conformance {

using api::Value;

FitOptions TestSettings::fit_options() const {
  return {.patch = rules.patch,
          .defaulted = rules.defaulted,
          .injected = rules.sidecars.names,
          .omitted = rules.omitted,
          .forces_pulls = rules.forces_pulls,
          .image = image};
}

bool TestSettings::Tolerates(const Value& taint) const {
  return taint["effect"] == Value("PreferNoSchedule") || api::Tolerated(rules.patch["spec"]["tolerations"], taint);
}

bool TestSettings::TakesPods(const Value& node) const {
  const auto is_tolerated = [this](const Value& taint) { return Tolerates(taint); };
  const auto is_on_node = [&](const api::Member& label) {
    return node["metadata"]["labels"][label.key.text()] == label.value;
  };
  const Value& spec = rules.patch["spec"];
  const Value& required = spec["affinity"]["nodeAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"];
  return !node["spec"]["unschedulable"].AsBool() && api::HasCondition(node, "Ready", "True") &&
         std::ranges::all_of(node["spec"]["taints"].items(), is_tolerated) &&
         api::AllowsNode(spec["nodeSelector"], required, node) &&
         std::ranges::all_of(image.nodes.members(), is_on_node);
}

}  // namespace kp::conformance
