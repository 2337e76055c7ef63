// Source: kubernetes pkg/registry/core/pod/strategy.go applyAppArmorVersionSkew; pkg/api/pod/util.go
// ApparmorFieldForAnnotation; pkg/api/pod/warnings.go.
#include "reference/apiserver/kinds/core/pod/pod_profiles.h"

#include "reference/base/strings.h"

namespace kp::apiserver {

using api::Value;

namespace {

constexpr std::string_view kAppArmor = "container.apparmor.security.beta.kubernetes.io/";
constexpr std::string_view kSeccomp = "container.seccomp.security.alpha.kubernetes.io/";
constexpr std::string_view kPodSeccomp = "seccomp.security.alpha.kubernetes.io/pod";
constexpr std::string_view kUseAppArmor = R"(deprecated since v1.30; use the "appArmorProfile" field instead)";
constexpr std::string_view kUseSeccomp = R"(non-functional in v1.27+; use the "seccompProfile" field instead)";
constexpr size_t kMaxProfileBytes = 4095;

// Null for what names none.
Value FieldFor(std::string_view annotation) {
  if (annotation == "unconfined") return api::Obj({{"type", "Unconfined"}});
  if (annotation == "runtime/default") return api::Obj({{"type", "RuntimeDefault"}});
  const bool local = ConsumePrefix(annotation, "localhost/") && !annotation.empty();
  if (!local || Trim(annotation) != annotation || annotation.size() > kMaxProfileBytes) return {};
  return api::Obj({{"type", "Localhost"}, {"localhostProfile", annotation}});
}

bool IsSame(const Value& a, const Value& b) {
  return a["type"] == b["type"] && a["localhostProfile"] == b["localhostProfile"];
}

}  // namespace

Value WithAppArmorFields(const HookContext& context, const Value& pod) {
  const Value& annotations = pod["metadata"]["annotations"];
  const Value& spec = pod["spec"];
  if (annotations.empty() || spec["os"]["name"].AsString() == "windows") return pod;
  Value out = pod;
  for (const char* list : {"initContainers", "containers"}) {
    for (size_t i = 0; i < spec[list].size(); ++i) {
      const Value& container = spec[list][i];
      const std::string key = std::string(kAppArmor) + container["name"].str();
      if (!annotations.Has(key) || container["securityContext"].Has("appArmorProfile")) continue;
      const Value profile = FieldFor(annotations[key].AsString());
      if (!profile.is_null() && IsSame(profile, spec["securityContext"]["appArmorProfile"])) continue;
      if (!profile.is_null()) {
        const Value named = container.With({"securityContext", "appArmorProfile"}, profile);
        out = out.With({"spec", list}, out["spec"][list].WithItem(i, named));
      }
      if (context.warnings == nullptr) continue;
      context.warnings->push_back(api::KeyPath("metadata.annotations", key) + ": " + std::string(kUseAppArmor));
    }
  }
  return out;
}

void WarnOfPodProfile(const Checked& pod, Warnings& out) {
  const Checked annotation = pod["metadata"]["annotations"].Entry(kPodSeccomp);
  if (annotation.is_set() && !pod["spec"]["securityContext"]["seccompProfile"].is_set()) {
    out.Say(annotation, kUseSeccomp);
  }
}

void WarnOfContainerProfile(const Checked& pod, const Checked& container, Warnings& out) {
  const Checked annotations = pod["metadata"]["annotations"];
  if (annotations.empty()) return;
  const std::string name = container["name"].value().str();
  const Checked own = container["securityContext"];
  const std::string of_seccomp = std::string(kSeccomp) + name;
  const Checked seccomp = annotations.Entry(of_seccomp);
  if (seccomp.is_set() && !own["seccompProfile"].is_set()) out.Say(seccomp, kUseSeccomp);
  // Of a pod itself it is told when the field is set.
  if (pod.path().empty() || own["appArmorProfile"].is_set()) return;
  const std::string of_app_armor = std::string(kAppArmor) + name;
  const Checked app_armor = annotations.Entry(of_app_armor);
  if (!app_armor.is_set()) return;
  const Checked inherited = pod["spec"]["securityContext"]["appArmorProfile"];
  if (inherited.is_set() && IsSame(inherited.value(), FieldFor(app_armor.text()))) return;
  out.Say(app_armor, kUseAppArmor);
}

}  // namespace kp::apiserver
