// Source: kubernetes pkg/apis/core/validation ValidatePodSpecificAnnotations, ValidatePodSpecificAnnotationUpdates,
// validateSeccompAnnotationsAndFields, validateAppArmorAnnotationsAndFieldsMatchOnCreate.
#include "reference/apiserver/kinds/core/pod/pod_annotations.h"

#include <algorithm>

#include "reference/apiserver/kinds/core/pod/pod_paths.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::Value;

namespace {

constexpr std::string_view kMirror = "kubernetes.io/config.mirror";
constexpr std::string_view kDeletionCost = "controller.kubernetes.io/pod-deletion-cost";
constexpr std::string_view kAppArmor = "container.apparmor.security.beta.kubernetes.io/";
constexpr std::string_view kSeccomp = "container.seccomp.security.alpha.kubernetes.io/";
constexpr std::string_view kPodSeccomp = "seccomp.security.alpha.kubernetes.io/pod";
constexpr const char* kContainerLists[] = {"initContainers", "containers", "ephemeralContainers"};

// No sign but '-', no leading zeros.
bool IsCost(std::string_view text) {
  const auto number = ParseInt(text);
  const bool plain = text == "0" || text.starts_with('-') || text >= "1";
  return number && plain && *number >= INT32_MIN && *number <= INT32_MAX;
}

void CheckSeccomp(const Checked& annotation) {
  std::string_view profile = annotation.text();
  if (profile == "runtime/default" || profile == "docker/default" || profile == "unconfined") return;
  if (!ConsumePrefix(profile, "localhost/")) return annotation.Invalid("must be a valid seccomp profile");
  const Value file(profile);
  CheckRelativePath(annotation.Holding(file));
}

void CheckAppArmor(const Checked& annotation, std::string_view container, const Value& spec) {
  const bool found = std::ranges::any_of(kContainerLists, [&](const char* list) {
    const auto all = spec[list].items();
    return std::ranges::any_of(all, [&](const Value& each) { return each["name"].AsString() == container; });
  });
  if (!found) annotation.Invalid("container not found");
  const std::string_view profile = annotation.text();
  if (profile.empty() || profile == "runtime/default" || profile == "unconfined") return;
  if (!profile.starts_with("localhost/")) annotation.Invalid("invalid AppArmor profile name");
}

// A profile is a field today; an annotation beside it says the same.
void CheckMatch(const Checked& profile, const Value& annotation) {
  if (!profile.is_set() || annotation.is_null()) return;
  std::string_view said = annotation.AsString();
  const std::string_view type = profile["type"].text();
  const bool same = type == "Unconfined"       ? said == "unconfined"
                    : type == "RuntimeDefault" ? said == "runtime/default" || said == "docker/default"
                                               : ConsumePrefix(said, "localhost/");
  if (!same) {
    profile["type"].Forbidden("type in annotation and field must match");
  } else if (type == "Localhost" && profile["localhostProfile"].text() != said) {
    profile["localhostProfile"].Forbidden("profile in annotation and field must match");
  }
}

void CheckFields(const Checked& spec, const Value& annotations) {
  const Checked of_pod = spec["securityContext"];
  CheckMatch(of_pod["seccompProfile"], annotations[kPodSeccomp]);
  for (const char* list : kContainerLists) {
    for (const Checked& container : spec[list]) {
      const std::string name = container["name"].value().str();
      const Checked own = container["securityContext"];
      CheckMatch(own["seccompProfile"], annotations[std::string(kSeccomp) + name]);
      const Checked& inherited = own["appArmorProfile"].is_set() ? own : of_pod;
      if (spec["os"]["name"].text() == "windows") continue;
      CheckMatch(own["appArmorProfile"].Holding(inherited["appArmorProfile"].value()),
                 annotations[std::string(kAppArmor) + name]);
    }
  }
}

bool StaysAsMade(std::string_view key) { return key == kMirror || key.starts_with(kAppArmor); }

}  // namespace

void CheckPodAnnotations(const Checked& annotations, const Checked& spec) {
  for (const api::Member& member : annotations.value().members()) {
    const std::string_view key = member.key.text();
    const Checked annotation = annotations.Entry(key);
    if (key == kMirror && spec["nodeName"].empty()) {
      annotation.Invalid("must set spec.nodeName if mirror pod annotation is set");
    } else if (key == kDeletionCost && !IsCost(annotation.text())) {
      annotation.Invalid("must be a 32bit integer");
    } else if (key == kPodSeccomp || key.starts_with(kSeccomp)) {
      CheckSeccomp(annotations[key]);
    } else if (key.starts_with(kAppArmor)) {
      CheckAppArmor(annotation, key.substr(kAppArmor.size()), spec.value());
    }
  }
  if (!annotations.empty()) CheckFields(spec, annotations.value());
}

void CheckPodAnnotationsUpdate(const Checked& annotations, const Value& old) {
  const auto complain = [&](std::string_view key) {
    annotations.Entry(key).Forbidden("may not be added, changed or removed");
  };
  for (const api::Member& member : old.members()) {
    const std::string_view key = member.key.text();
    if (StaysAsMade(key) && annotations.value()[key] != member.value) complain(key);
  }
  for (const api::Member& member : annotations.value().members()) {
    const std::string_view key = member.key.text();
    if (StaysAsMade(key) && !old.Has(key)) complain(key);
  }
}

}  // namespace kp::apiserver
