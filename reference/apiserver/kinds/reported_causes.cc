// Source: the answers of kube-apiserver 1.34.3 and 1.37.3, and pkg/apis/*/validation of the releases up to 1.37.
#include "reference/apiserver/kinds/reported_causes.h"

#include <algorithm>
#include <set>

#include "reference/apiserver/kinds/field_pattern.h"

namespace kp::apiserver {
namespace {

using api::FieldCause;
using api::FieldCauses;
using api::Value;

constexpr int kStill = kNewestRelease + 1;

// The end of a field path that is reported under another name. "[]" stands for any index.
struct Renaming {
  int until;              // the first release that has our name
  std::string_view kind;  // "" for all
  std::string_view ours;
  std::string_view reported;
  std::string_view reason = {};  // only of such causes
};

constexpr std::string_view kForbidden = "FieldValueForbidden";
constexpr std::string_view kDuplicate = "FieldValueDuplicate";
constexpr Renaming kRenamings[] = {
    {kStill, "", ".gcePersistentDisk.pdName", ".persistentDisk.pdName"},
    {kStill, "", ".gcePersistentDisk.partition", ".persistentDisk.partition"},
    {kStill, "", "].cephfs", "].cephFS", kForbidden},
    {kStill, "", "].downwardAPI", "].downwarAPI", kForbidden},
    {kStill, "", ".downwardAPI.items[].fieldRef.fieldPath", ".downwardAPI.fieldRef.fieldPath"},
    {kStill, "Deployment", "spec.strategy.type", "spec.strategy"},
    {kStill, "DaemonSet", "spec.updateStrategy.type", "spec.updateStrategy"},
    {37, "", "metadata.ownerReferences[].apiVersion", "metadata.ownerReferences.apiVersion"},
    {37, "", "metadata.ownerReferences[].kind", "metadata.ownerReferences.kind"},
    {37, "", "metadata.ownerReferences[].name", "metadata.ownerReferences.name"},
    {37, "", "metadata.ownerReferences[].uid", "metadata.ownerReferences.uid"},
    {37, "", "metadata.ownerReferences[]", "metadata.ownerReferences"},
};

// Where `pattern` begins if `path` ends with it.
std::optional<size_t> StartOfEnding(std::string_view path, std::string_view pattern) {
  size_t at = path.size();
  for (size_t i = pattern.size(); i-- > 0;) {
    while (pattern[i] == '[' && at > 0 && path[at - 1] >= '0' && path[at - 1] <= '9') --at;
    if (at == 0 || path[--at] != pattern[i]) return std::nullopt;
  }
  return at;
}

void Rename(const api::Kind& kind, int release, FieldCause& cause) {
  for (const Renaming& rule : kRenamings) {
    const bool applies = release < rule.until && (rule.kind.empty() || rule.kind == kind.gvk.kind) &&
                         (rule.reason.empty() || rule.reason == cause.reason);
    const std::optional<size_t> start = applies ? StartOfEnding(cause.field, rule.ours) : std::nullopt;
    if (start) cause.field = cause.field.substr(0, *start) + std::string(rule.reported);
  }
  if (release < 37 && kind.gvk.group == "resource.k8s.io" && StartOfEnding(cause.field, ".constraints[]"))
    cause.field += ".matchAttribute";
  if (kind.gvk.kind == "CustomResourceDefinition" && cause.field.ends_with(".$schema")) {
    constexpr std::string_view kRoot = "openAPIV3Schema";
    cause.field.resize(cause.field.find(kRoot) + kRoot.size());
  }
  if (release >= 37 && cause.reason == kDuplicate) {
    const bool names_key =
        StartOfEnding(cause.field, "status.reservedFor[].uid") ||
        (kind.gvk.kind == "PodDisruptionBudget" && StartOfEnding(cause.field, "status.conditions[].type"));
    if (names_key) cause.field.resize(cause.field.rfind('.'));
  }
  if (release >= 35) return;
  if (kind.gvk.kind == "RuntimeClass" && cause.reason != kDuplicate &&
      cause.field.starts_with("scheduling.tolerations[")) {
    cause.field.insert(cause.field.find('.'), ".tolerations");
  }
  const auto ends_with = [&](std::string_view pattern) { return StartOfEnding(cause.field, pattern).has_value(); };
  if (kind.gvk.group != "resource.k8s.io") return;
  if (cause.reason == kDuplicate &&
      (ends_with("devices.requests[]") || ends_with(".firstAvailable[]") || ends_with("spec.devices[]")))
    cause.field += ".name";
}

bool IsBelow(std::string_view field, std::string_view parent) {
  return field.size() > parent.size() && field.starts_with(parent) &&
         (field[parent.size()] == '.' || field[parent.size()] == '[');
}

// The contents of a volume source, handler or backend that is forbidden as a second choice are not checked.
void DropBelowSecondChoices(FieldCauses& causes) {
  constexpr std::string_view kConflicts[] = {"may not specify more than 1", "is forbidden when subject kind is not",
                                             "cannot set both resource and service", "exactly one of url or service",
                                             "may not be set for ExternalName services"};
  std::vector<std::string> forbidden;
  for (const FieldCause& cause : causes) {
    const auto says = [&](std::string_view words) { return cause.message.find(words) != std::string::npos; };
    // All members of a projected volume's source are checked.
    if (std::ranges::any_of(kConflicts, says) && !says("per source")) forbidden.push_back(cause.field);
  }
  std::erase_if(causes, [&](const FieldCause& cause) {
    return std::ranges::any_of(forbidden, [&](const std::string& parent) { return IsBelow(cause.field, parent); });
  });
}

// Declarative validation also refuses a member of a union if the discriminator is invalid.
void CheckUnionsOfLevel(const Checked& spec) {
  const auto check = [](const Checked& parent, const char* member, std::string_view one, std::string_view other) {
    const std::string_view type = parent["type"].text();
    if (type != one && type != other && parent[member].is_set()) parent[member].Forbidden("");
  };
  check(spec, "limited", "Limited", "Exempt");
  check(spec["limited"]["limitResponse"], "queuing", "Queue", "Reject");
}

// An invalid volume does not exist for the containers that use it.
void AddUsesOfInvalidVolumes(const Checked& spec, const FieldCauses& found) {
  std::set<std::string_view> invalid;
  std::set<std::string_view> valid;
  for (const Checked& volume : spec["volumes"]) {
    const std::string path = volume.path();
    const auto is_about = [&](const FieldCause& cause) { return cause.field == path || IsBelow(cause.field, path); };
    (std::ranges::any_of(found, is_about) ? invalid : valid).insert(volume["name"].text());
  }
  ForEachField(spec, "containers|initContainers|ephemeralContainers.volumeMounts|volumeDevices.name",
               [&](const Checked& name) {
                 if (invalid.contains(name.text()) && !valid.contains(name.text())) name.NotFound();
               });
}

}  // namespace

FieldCauses AsReported(const api::Kind& kind, const Value& object, FieldCauses causes) {
  if (causes.empty()) return causes;
  DropBelowSecondChoices(causes);
  if (const std::string_view pattern = PodSpecPattern(kind); !pattern.empty()) {
    const FieldCauses found = causes;
    ForEachField(Checked(object, "", causes), pattern,
                 [&](const Checked& spec) { AddUsesOfInvalidVolumes(spec, found); });
  }
  const int release = kind.today == nullptr ? kNewestRelease : kind.release;
  if (release >= 37 && kind.gvk.kind == "PriorityLevelConfiguration") {
    CheckUnionsOfLevel(Checked(object["spec"], "spec", causes));
  }
  for (FieldCause& cause : causes) Rename(kind, release, cause);
  return causes;
}

}  // namespace kp::apiserver
