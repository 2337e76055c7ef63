// Source: kubernetes pkg/api/pod/warnings.go; WarningsOnCreate in pkg/registry/core/pod/strategy.go and
// pkg/registry/apps/*/strategy.go.
#include "reference/apiserver/kinds/core/pod/pod_warnings.h"

#include <set>
#include <utility>

#include "reference/apiserver/kinds/core/pod/pod_profiles.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::Value;

namespace {

using Text = std::pair<std::string_view, std::string_view>;

constexpr Text kOldAnnotations[] = {
    {"scheduler.alpha.kubernetes.io/critical-pod",
     R"(non-functional in v1.16+; use the "priorityClassName" field instead)"},
    {"security.alpha.kubernetes.io/sysctls", R"(non-functional in v1.11+; use the "sysctls" field instead)"},
    {"security.alpha.kubernetes.io/unsafe-sysctls", R"(non-functional in v1.11+; use the "sysctls" field instead)"},
};

void WarnOfTerm(const Checked& term, bool with_values, Warnings& out) {
  for (const Checked& expression : term["matchExpressions"]) {
    WarnOfNodeLabel(expression["key"], out);
    if (!with_values) continue;
    for (const Checked& value : expression["values"]) {
      for (const std::string& error : api::CheckLabelValue(value.text())) {
        out.Say(value, value.value().str() + " is invalid, " + error);
      }
    }
  }
}

void WarnOfSelector(const Checked& term, Warnings& out) {
  if (!term["labelSelector"].is_set()) {
    out.Say(term["labelSelector"], "a null labelSelector results in matching no pod");
  }
}

void WarnOfPlacement(const Checked& spec, Warnings& out) {
  for (const api::Member& label : spec["nodeSelector"].value().members()) {
    const std::string_view about = AboutNodeLabel(label.key.text());
    if (!about.empty()) out.Say(spec["nodeSelector"].Entry(label.key.text()), about);
  }
  const Checked nodes = spec["affinity"]["nodeAffinity"];
  for (const Checked& term : nodes["requiredDuringSchedulingIgnoredDuringExecution"]["nodeSelectorTerms"]) {
    WarnOfTerm(term, false, out);
  }
  for (const Checked& term : nodes["preferredDuringSchedulingIgnoredDuringExecution"]) {
    WarnOfTerm(term["preference"], true, out);
  }
  for (const char* kind : {"podAffinity", "podAntiAffinity"}) {
    const Checked pods = spec["affinity"][kind];
    for (const Checked& term : pods["requiredDuringSchedulingIgnoredDuringExecution"]) WarnOfSelector(term, out);
    for (const Checked& term : pods["preferredDuringSchedulingIgnoredDuringExecution"]) {
      WarnOfSelector(term["podAffinityTerm"], out);
    }
  }
  for (const Checked& constraint : spec["topologySpreadConstraints"]) {
    WarnOfNodeLabel(constraint["topologyKey"], out);
    WarnOfSelector(constraint, out);
  }
}

void WarnOfAnnotations(const Checked& annotations, Warnings& out) {
  for (const auto& [key, text] : kOldAnnotations) {
    if (annotations.value().Has(key)) out.Say(annotations.Entry(key), text);
  }
}

void WarnOfVolumes(const Checked& volumes, Warnings& out) {
  for (const Checked& volume : volumes) {
    for (const api::Member& source : volume.value().members()) WarnOfVolumeSource(volume, source.key.text(), out);
    const Checked claim = volume["ephemeral"]["volumeClaimTemplate"];
    if (claim.is_set()) WarnOfClaimSpec(claim["spec"], out);
  }
  WarnOfFiles(volumes, out);
}

void WarnOfDuplicates(const Checked& list, const char* field, Warnings& out) {
  std::set<std::string_view> seen;
  for (const Checked& item : list) {
    const Checked name = item[field];
    if (!seen.insert(name.text()).second) {
      out.Say(name, "duplicate " + std::string(field) + " " + Quote(name.text()));
    }
  }
}

void WarnOfFractions(const Checked& amounts, Warnings& out) {
  for (const char* name : {"memory", "ephemeral-storage"}) WarnOfFraction(amounts.Entry(name), out);
}

// The last definition counts, and may use the one before.
void WarnOfVariables(const Checked& variables, Warnings& out) {
  std::set<std::string_view> names;
  for (const Checked& variable : variables) {
    const std::string name = variable["name"].value().str();
    if (names.insert(variable["name"].text()).second) continue;
    const std::string_view value = variable["value"].text();
    const std::string reference = "$(" + name + ")";
    const bool extends = value != reference && value.find(reference) != std::string_view::npos;
    if (extends && !variable["valueFrom"].is_set()) continue;
    out.Say(variable, "hides previous definition of " + Quote(name) + ", which may be dropped when using apply");
  }
}

void WarnOfContainers(const Checked& pod, Warnings& out) {
  const Checked spec = pod["spec"];
  for (const char* list : {"initContainers", "containers", "ephemeralContainers"}) {
    for (const Checked& container : spec[list]) {
      WarnOfContainerProfile(pod, container, out);
      WarnOfFractions(container["resources"]["limits"], out);
      WarnOfFractions(container["resources"]["requests"], out);
      WarnOfVariables(container["env"], out);
    }
  }
  WarnOfPorts(spec, out);
}

void Warn(const Checked& pod, Warnings& out) {
  const Checked spec = pod["spec"];
  WarnOfPlacement(spec, out);
  WarnOfAnnotations(pod["metadata"]["annotations"], out);
  WarnOfVolumes(spec["volumes"], out);
  WarnOfDuplicates(spec["hostAliases"], "ip", out);
  WarnOfDuplicates(spec["imagePullSecrets"], "name", out);
  for (const Checked& secret : spec["imagePullSecrets"]) {
    if (secret["name"].empty()) out.Say(secret["name"], "invalid empty name \"\"");
  }
  WarnOfFractions(spec["overhead"], out);
  WarnOfPodProfile(pod, out);
  WarnOfContainers(pod, out);
  if (spec["terminationGracePeriodSeconds"].number() < 0) {
    out.Say(spec["terminationGracePeriodSeconds"],
            "must be >= 0; negative values are invalid and will be treated as 1");
  }
  for (const Checked& server : spec["dnsConfig"]["nameservers"]) WarnOfAddress(server, out);
  for (const Checked& alias : spec["hostAliases"]) WarnOfAddress(alias["ip"], out);
}

// Pods are named for it; `whose` says how.
void WarnOfName(const Checked& name, std::string_view whose, Warnings& out) {
  const api::NameErrors errors = api::CheckDns1123Label(name.text());
  if (errors.empty()) return;
  out.Say(name, "this is used in " + std::string(whose) +
                    ", which can result in surprising behavior; a DNS label is recommended: [" + Join(errors, " ") +
                    "]");
}

}  // namespace

std::vector<std::string> WarnOfPod(const Value& object, const Value& old) {
  if (!old.is_null()) return {};
  api::FieldCauses causes;
  const Checked pod(object, "", causes);
  Warnings out;
  WarnOfName(pod["metadata"]["name"], "the Pod's hostname", out);
  Warn(pod, out);
  return out.texts;
}

void WarnOfPodTemplate(const Checked& pod_template, Warnings& out) { Warn(pod_template, out); }

std::vector<std::string> WarnOfTemplate(const Value& object, const Value& old) {
  if (!old.is_null() && object["metadata"]["generation"] == old["metadata"]["generation"]) return {};
  api::FieldCauses causes;
  Warnings out;
  if (old.is_null()) WarnOfName(Checked(object, "", causes)["metadata"]["name"], "Pod names and hostnames", out);
  Warn(Checked(object["spec"]["template"], "spec.template", causes), out);
  return out.texts;
}

}  // namespace kp::apiserver
