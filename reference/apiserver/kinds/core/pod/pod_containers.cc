// Source: kubernetes pkg/apis/core/validation validateContainerCommon, validateContainers, validateInitContainers,
// validateEphemeralContainers, validateContainerRestartPolicy, ValidatePodEphemeralContainersUpdate.
#include "reference/apiserver/kinds/core/pod/pod_containers.h"

#include <algorithm>
#include <set>

#include "reference/apiserver/kinds/core/pod/pod_environment.h"
#include "reference/apiserver/kinds/core/pod/pod_probes.h"
#include "reference/apiserver/kinds/core/pod/pod_resources.h"
#include "reference/apiserver/kinds/core/pod/pod_security.h"
#include "reference/apiserver/kinds/core/pod/pod_volumes.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

using Names = std::set<std::string_view>;

void CheckPorts(const Checked& ports) {
  Names names;
  for (const Checked& port : ports) {
    const Checked number = port["containerPort"];
    if (number.number() == 0) {
      number.Required();
    } else if (number.number() < 1 || number.number() > 65535) {
      number.Invalid("must be between 1 and 65535, inclusive");
    }
    if (!port["name"].empty() && !names.insert(port["name"].text()).second) port["name"].Duplicate();
  }
}

// Of containers that run at one time. `taken` has the ports so far.
void CheckHostPorts(const Checked& container, std::set<std::string>& taken) {
  for (const Checked& port : container["ports"]) {
    const Checked host = port["hostPort"];
    if (host.number() == 0) continue;
    const std::string key =
        port["protocol"].value().str() + "/" + port["hostIP"].value().str() + "/" + std::to_string(host.number());
    const Value text(key);
    if (!taken.insert(key).second) host.Holding(text).Duplicate();
  }
}

void CheckOneOf(const Checked& text, const std::vector<std::string>& known) {
  if (std::ranges::find(known, text.text()) == known.end()) text.NotSupported(known);
}

void CheckRestartRules(const Checked& container) {
  constexpr size_t kMaxRules = 20;
  constexpr size_t kMaxCodes = 255;
  const Checked rules = container["restartPolicyRules"];
  if (!rules.empty() && !container["restartPolicy"].is_set()) {
    container["restartPolicy"].Required("must specify restartPolicy when restart rules are used");
  }
  if (rules.size() > kMaxRules) rules.TooMany(kMaxRules);
  for (const Checked& rule : rules) {
    const Checked codes = rule["exitCodes"];
    CheckOneOf(rule["action"], {"Restart", "RestartAllContainers"});
    if (!codes.is_set()) {
      codes.Required("must be specified");
      continue;
    }
    CheckOneOf(codes["operator"], {"In", "NotIn"});
    if (codes["values"].size() > kMaxCodes) codes["values"].TooMany(kMaxCodes);
  }
}

void CheckAny(const Checked& container, const Value& spec) {
  if (container["image"].empty()) container["image"].Required();
  CheckPorts(container["ports"]);
  CheckEnvironment(container, spec["volumes"]);
  CheckMounts(container, spec["volumes"]);
  CheckContainerResources(container, spec);
  CheckContainerSecurity(container, spec);
}

// One that ends by itself has nothing to be probed.
void CheckInit(const Checked& container, const Value& spec) {
  if (container["restartPolicy"].text() == "Always") return CheckProbesAndHooks(container, spec);
  for (const char* field : {"lifecycle", "livenessProbe", "readinessProbe", "startupProbe"}) {
    if (!container[field].is_set()) continue;
    container[field].Forbidden("may not be set for init containers without restartPolicy=Always");
  }
  for (const Checked& policy : container["resizePolicy"]) {
    if (policy["restartPolicy"].text() != "RestartContainer") continue;
    policy["restartPolicy"].Invalid("must not be set to 'RestartContainer' for non-sidecar initContainers");
  }
}

void CheckEphemeral(const Checked& container, const Names& others) {
  constexpr char kWhy[] = "cannot be set for an Ephemeral Container";
  const Checked target = container["targetContainerName"];
  if (!target.empty() && !others.contains(target.text())) target.NotFound();
  for (const char* field : {"ports", "resources", "livenessProbe", "readinessProbe", "startupProbe", "lifecycle",
                            "resizePolicy", "restartPolicy", "restartPolicyRules"}) {
    const Checked value = container[field];
    if (value.is_set() && (!value.empty() || !value.value().is_array())) {
      if (std::string_view(field) != "resources" || !value.empty()) value.Forbidden(kWhy);
    }
  }
  for (const Checked& mount : container["volumeMounts"]) {
    for (const char* field : {"subPath", "subPathExpr"}) {
      if (!mount[field].empty()) mount[field].Forbidden(kWhy);
    }
  }
}

Names NamesOf(const Checked& containers) {
  Names names;
  for (const Checked& container : containers) names.insert(container["name"].text());
  return names;
}

// Twins within a list are the schema's.
void CheckName(const Checked& name, const Names& others) {
  if (!name.empty() && others.contains(name.text())) name.Duplicate();
}

}  // namespace

void CheckContainers(const Checked& spec) {
  std::set<std::string> taken;
  for (const Checked& container : spec["containers"]) {
    CheckAny(container, spec.value());
    CheckRestartRules(container);
    CheckProbesAndHooks(container, spec.value());
    CheckHostPorts(container, taken);
  }
  Names names = NamesOf(spec["containers"]);
  for (const Checked& container : spec["initContainers"]) {
    CheckName(container["name"], names);
    CheckAny(container, spec.value());
    CheckRestartRules(container);
    CheckInit(container, spec.value());
    std::set<std::string> own;  // they run one by one
    CheckHostPorts(container, own);
  }
  names.merge(NamesOf(spec["initContainers"]));
  for (const Checked& container : spec["ephemeralContainers"]) {
    CheckName(container["name"], names);
    CheckAny(container, spec.value());
    CheckEphemeral(container, names);
  }
}

Value WithEphemeralContainersOf(const Value& pod, const Value& other) {
  const Value& containers = other["spec"]["ephemeralContainers"];
  return containers.empty() ? pod.Without({"spec", "ephemeralContainers"})
                            : pod.With({"spec", "ephemeralContainers"}, containers);
}

FieldCauses CheckEphemeralContainers(const Value& pod, const Value& old) {
  FieldCauses causes;
  const Checked containers = Checked(pod, "", causes)["spec"]["ephemeralContainers"];
  if (old["metadata"]["annotations"].Has("kubernetes.io/config.mirror")) {
    containers.Forbidden("static pods do not support ephemeral containers");
  }
  const auto now = containers.value().items();
  for (const Value& before : old["spec"]["ephemeralContainers"].items()) {
    if (std::ranges::find(now, before) != now.end()) continue;
    containers.Forbidden("existing ephemeral containers \"" + before["name"].str() + "\" may not be changed\n");
  }
  return causes;
}

}  // namespace kp::apiserver
