// Each rule names the release that changed it; what came before 1.30 is left out.
#include "reference/apiserver/kinds/older_rules.h"

#include <algorithm>
#include <string>

#include "reference/api/ip_address.h"
#include "reference/apiserver/kinds/checked.h"
#include "reference/apiserver/kinds/field_pattern.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::FieldCause;
using api::FieldCauses;
using api::Value;

namespace {

// StrictIPCIDRValidation.
constexpr int kStrictAddresses = 36;

// Leading zeros do not matter, and neither does an IPv4 address that is written as an IPv6 one.
// Source: k8s.io/utils/net/parse.go, ParseIPSloppy.
bool IsLooseAddress(std::string_view text) {
  if (text.find(':') != std::string_view::npos) return !api::AddressBytes(text).empty();
  std::vector<std::string> parts;
  for (std::string_view part : Split(text, '.')) {
    while (part.size() > 1 && part.front() == '0') part.remove_prefix(1);
    parts.emplace_back(part);
  }
  return !api::AddressBytes(Join(parts, ".")).empty();
}

// The text in `Invalid value: "010.0.0.1": must be ...`.
std::string_view QuotedValue(std::string_view message) {
  const size_t open = message.find('"');
  const size_t close = message.find("\": ", open + 1);
  const bool quoted = open != std::string_view::npos && close != std::string_view::npos;
  return quoted ? message.substr(open + 1, close - open - 1) : std::string_view();
}

bool IsStrictAddressRule(const FieldCause& cause) {
  const std::string_view value = QuotedValue(cause.message);
  if (cause.message.find("must be a valid IP address") != std::string::npos) return IsLooseAddress(value);
  if (cause.message.find("must not have bits set beyond the prefix length") != std::string::npos) return true;
  if (cause.message.find("must be a valid CIDR value") == std::string::npos) return false;
  const size_t slash = value.find('/');
  if (slash == std::string_view::npos || !IsLooseAddress(value.substr(0, slash))) return false;
  const int64_t most = value.find(':') == std::string_view::npos ? 32 : 128;
  const int64_t prefix = ParseInt(value.substr(slash + 1)).value_or(-1);
  return prefix >= 0 && prefix <= most;
}

// Templates could leave the reference of an image volume open.
bool IsMissingImageReference(const FieldCause& cause) {
  return cause.reason == "FieldValueRequired" && cause.field.ends_with(".image.reference");
}

// A rule that was dropped, or that allowed less.
struct OlderRule {
  int until;  // the release that no longer had it
  std::string_view group;
  std::string_view kind;
  void (*check)(const Checked& object);
};

// RelaxedServiceNameValidation.
void CheckServiceName(const Checked& object) {
  const Checked name = object["metadata"]["name"];
  // What is wrong with it today as well is among the causes already.
  if (api::CheckDns1123Label(name.text()).empty()) name.Invalid(api::CheckDns1035Label(name.text()));
}

// PreferSameTrafficDistribution.
void CheckTraffic(const Checked& object) {
  const Checked traffic = object["spec"]["trafficDistribution"];
  const bool is_newer = traffic.text() == "PreferSameZone" || traffic.text() == "PreferSameNode";
  if (is_newer) traffic.NotSupported({"PreferClose"});
}

// RelaxedEnvironmentVariableValidation.
// Source: k8s.io/apimachinery/pkg/util/validation, IsEnvVarName.
void CheckVariables(const Checked& object) {
  constexpr std::string_view kDigits = "0123456789";
  constexpr std::string_view kAllowed = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._";
  for (const char* list : {"initContainers", "containers"}) {
    for (const Checked& container : object["spec"][list]) {
      for (const Checked& variable : container["env"]) {
        const std::string_view name = variable["name"].text();
        if (name.empty() || !api::CheckEnvVarName(name).empty()) continue;
        const bool plain = name.find_first_not_of(kAllowed) == std::string_view::npos;
        if (plain && kDigits.find(name.front()) == std::string_view::npos) continue;
        variable["name"].Invalid(
            "a valid environment variable name must consist of alphabetic characters, digits, '_', '-', or '.', and "
            "must not start with a digit (e.g. 'my.env-name',  or 'MY_ENV.NAME',  or 'MyEnvName1', regex used for "
            "validation is '[-._a-zA-Z][-._a-zA-Z0-9]*')");
      }
    }
  }
}

// HPAScaleToZero.
void CheckMinReplicas(const Checked& object) {
  const Checked least = object["spec"]["minReplicas"];
  if (least.value() == Value(0)) least.Invalid("must be greater than or equal to 1");
}

// ContainerRestartRules.
void CheckRestartPolicies(const Checked& spec) {
  ForEachField(spec, "containers.restartPolicy",
               [](const Checked& policy) { policy.Forbidden("may not be set for non-init containers"); });
  ForEachField(spec, "initContainers.restartPolicy", [](const Checked& policy) {
    if (policy.text() == "Never" || policy.text() == "OnFailure") policy.NotSupported({"Always"});
  });
}

// SELinuxMount.
void CheckSeLinuxPolicy(const Checked& spec) {
  const Checked policy = spec["securityContext"]["seLinuxChangePolicy"];
  if (policy.text() == "MountOption") policy.NotSupported({"Recursive"});
}

// One cause for the whole spec stands for those of its immutable fields.
void JoinImmutableFields(FieldCauses& causes) {
  const auto is_immutable = [](const FieldCause& cause) {
    return cause.field.starts_with("spec.") && cause.message.ends_with("field is immutable");
  };
  if (std::erase_if(causes, is_immutable) == 0) return;
  causes.push_back(api::ForbiddenCause(
      "spec",
      "updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', "
      "'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden"));
}

// MutableCSINodeAllocatableCount.
void CheckAllocatableStays(const Checked& drivers, const Value& old) {
  for (const Checked& driver : drivers) {
    for (const Value& before : old.items()) {
      if (driver["name"].value() != before["name"] || driver["allocatable"].value() == before["allocatable"]) continue;
      drivers.Holding(driver.value()).Invalid("field is immutable");
    }
  }
}

// InPlacePodVerticalScalingInitContainers. Only a resize gets here without another cause.
void CheckInitResourcesStay(const Checked& spec, const Value& old) {
  for (size_t i = 0; i < old["initContainers"].size(); ++i) {
    const Value& before = old["initContainers"][i];
    if (before["restartPolicy"].AsString() != "Always" &&
        spec.value()["initContainers"][i]["resources"] != before["resources"])
      spec.Forbidden("resources for non-sidecar init containers are immutable");
  }
}

// Fields that an update does not validate again, mostly because they are immutable.
struct CheckedAtCreation {
  int since;  // the first release in which this was observed
  std::string_view kind;
  std::string_view prefix;
};

constexpr CheckedAtCreation kCheckedAtCreation[] = {
    {0, "StatefulSet", "spec.volumeClaimTemplates["},
    {37, "CustomResourceDefinition", "metadata.name"},
    {37, "Job", "spec.template.metadata.labels["},
    {37, "PersistentVolumeClaim", "spec.dataSource.apiGroup"},
    {37, "PersistentVolumeClaim", "spec.dataSourceRef.apiGroup"},
    {37, "ResourceClaim", "spec."},
};

constexpr OlderRule kOlderRules[] = {
    {37, "autoscaling", "HorizontalPodAutoscaler", CheckMinReplicas},
    {36, "", "Service", CheckServiceName},
    {34, "", "Service", CheckTraffic},
    {32, "", "Pod", CheckVariables},
};

}  // namespace

FieldCauses AsOfRelease(const api::Kind& kind, const Value& object, FieldCauses causes) {
  if (kind.today == nullptr) return causes;
  if (kind.release < kStrictAddresses) std::erase_if(causes, IsStrictAddressRule);
  for (const OlderRule& rule : kOlderRules) {
    const bool holds = kind.release < rule.until && rule.group == kind.gvk.group && rule.kind == kind.gvk.kind;
    if (holds) rule.check(Checked(object, "", causes));
  }
  if (const std::string_view pods = PodSpecPattern(kind); !pods.empty()) {
    if (kind.release < 34) ForEachField(Checked(object, "", causes), pods, CheckRestartPolicies);
    if (kind.release < 37) ForEachField(Checked(object, "", causes), pods, CheckSeLinuxPolicy);
  }
  if (kind.release < 37 && kind.gvk.kind != "Pod") std::erase_if(causes, IsMissingImageReference);
  if (kind.release >= 35) return causes;
  // The length of a label was counted in "characters".
  constexpr std::string_view kBytes = " bytes";
  for (FieldCause& cause : causes) {
    if (cause.message.find("must be no more than") == std::string::npos || !cause.message.ends_with(kBytes)) continue;
    cause.message.replace(cause.message.size() - kBytes.size(), kBytes.size(), " characters");
  }
  return causes;
}

FieldCauses UpdateAsOfRelease(const api::Kind& kind, const Value& object, const Value& old, FieldCauses causes) {
  for (const CheckedAtCreation& rule : kCheckedAtCreation) {
    if (causes.empty() || rule.kind != kind.gvk.kind || (kind.today != nullptr && kind.release < rule.since)) continue;
    std::erase_if(causes, [&](const FieldCause& cause) { return cause.field.starts_with(rule.prefix); });
  }
  if (kind.gvk.kind == "Pod" && kind.today != nullptr && kind.release < 36 && causes.empty()) {
    CheckInitResourcesStay(Checked(object["spec"], "spec", causes), old["spec"]);
  }
  if (kind.gvk.kind == "StatefulSet" && kind.today != nullptr && kind.release < 37) JoinImmutableFields(causes);
  if (kind.gvk.kind == "CSINode" && kind.today != nullptr && kind.release < 35) {
    CheckAllocatableStays(Checked(object["spec"]["drivers"], "spec.drivers", causes), old["spec"]["drivers"]);
  }
  return causes;
}

bool IsWarningOfLater(std::string_view warning, const api::Kind& kind) {
  if (kind.today == nullptr) return false;
  if (warning.starts_with("spec.externalIPs is deprecated")) return kind.release < 36;
  if (warning.starts_with("spec.serviceAccountTokenInSecrets")) return kind.release < 35;
  if (warning.find("PreferClose is deprecated") != std::string_view::npos) return kind.release < 35;
  const size_t deprecated = warning.find("deprecated");
  const size_t release = deprecated == std::string_view::npos ? deprecated : warning.find("v1.", deprecated);
  if (release == std::string_view::npos) return false;
  const std::string_view number = warning.substr(release + 3);
  return ParseInt(number.substr(0, number.find_first_not_of("0123456789"))).value_or(0) > kind.release;
}

}  // namespace kp::apiserver
