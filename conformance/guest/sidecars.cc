#include "conformance/guest/sidecars.h"

#include <algorithm>

#include "conformance/guest/pod_rules.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using api::Value;

Sidecars SidecarsIn(const Value& sent, const Value& made) {
  Sidecars sidecars;
  for (const std::string_view list : {"containers", "initContainers", "volumes"}) {
    const auto items = made["spec"][list].items();
    for (size_t i = 0; i < items.size(); ++i) {
      const auto is_same = [&](const Value& own) { return own["name"] == items[i]["name"]; };
      if (std::ranges::any_of(sent["spec"][list].items(), is_same)) {
        if (!sidecars.offsets.Has(list)) sidecars.offsets = sidecars.offsets.With(list, i);
        continue;
      }
      if (list != "volumes") sidecars.names.insert(items[i]["name"].str());
      sidecars.have_requests = sidecars.have_requests || !items[i]["resources"]["requests"].empty();
      if (list == "containers") sidecars.ordinary.insert(items[i]["name"].str());
    }
  }
  return sidecars;
}

const Sidecars& InjectedSidecars() { return CurrentPodRules().sidecars; }

std::string_view OwnPhase(const Value& pod, const Sidecars& sidecars) {
  const std::string_view phase = pod["status"]["phase"].AsString();
  const std::string_view policy = pod["spec"]["restartPolicy"].AsString();
  if (phase != "Running" || policy == "Always") return phase;
  bool has_sidecar = false;
  bool has_failed = false;
  for (const Value& status : pod["status"]["containerStatuses"].items()) {
    if (sidecars.ordinary.contains(status["name"].str())) {
      has_sidecar = true;
      continue;
    }
    if (!status["state"].Has("terminated")) return phase;
    has_failed = has_failed || status["state"]["terminated"]["exitCode"].AsInt() != 0;
  }
  if (!has_sidecar || (has_failed && policy != "Never")) return phase;
  return has_failed ? "Failed" : "Succeeded";
}

std::string FieldAfterInjection(std::string_view field, const Sidecars& sidecars) {
  for (const auto& [list, offset] : sidecars.offsets.members()) {
    const std::string prefix = "spec." + std::string(list.text()) + "[";
    std::string_view rest = field;
    const size_t end = field.find(']');
    if (!ConsumePrefix(rest, prefix) || end == std::string_view::npos) continue;
    const int64_t index = ParseInt(rest.substr(0, end - prefix.size())).value_or(0);
    return prefix + std::to_string(index + offset.AsInt()) + std::string(field.substr(end));
  }
  return std::string(field);
}

}  // namespace kp::conformance
