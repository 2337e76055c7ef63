// Source: kubernetes pkg/apis/core/validation ValidateEnv, ValidateEnvFrom, validateObjectFieldSelector,
// validateContainerResourceFieldSelector; pkg/apis/core/pods ConvertDownwardAPIFieldLabel.
#include "reference/apiserver/kinds/core/pod/pod_environment.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "reference/api/quantity.h"
#include "reference/apiserver/kinds/core/pod/pod_paths.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::Value;

namespace {

const std::vector<std::string> kVariableFields = {
    "metadata.name", "metadata.namespace", "metadata.uid", "spec.nodeName", "spec.serviceAccountName",
    "status.hostIP", "status.hostIPs",     "status.podIP", "status.podIPs"};
const std::vector<std::string> kFileFields = {"metadata.annotations", "metadata.labels", "metadata.name",
                                              "metadata.namespace", "metadata.uid"};
// Known, and for neither of them.
const std::vector<std::string> kOtherFields = {"spec.restartPolicy", "spec.schedulerName", "status.phase"};
const std::vector<std::string> kResources = {"limits.cpu",   "limits.ephemeral-storage",   "limits.memory",
                                             "requests.cpu", "requests.ephemeral-storage", "requests.memory"};

bool IsOneOf(const std::vector<std::string>& list, std::string_view text) {
  return std::ranges::find(list, text) != list.end();
}

// "metadata.labels['app']" -> {"metadata.labels", "app"}.
std::optional<std::pair<std::string_view, std::string_view>> Subscripted(std::string_view path) {
  const size_t open = path.find("['");
  if (open == std::string_view::npos || open == 0 || !path.ends_with("']")) return std::nullopt;
  return std::pair(path.substr(0, open), path.substr(open + 2, path.size() - open - 4));
}

bool IsHugePages(std::string_view resource) {
  return resource.starts_with("limits.hugepages-") || resource.starts_with("requests.hugepages-");
}

void CheckDivisor(const Checked& reference) {
  const Checked divisor = reference["divisor"];
  const api::Quantity unit = api::Quantity::OrZero(divisor.value());
  const std::string_view resource = reference["resource"].text();
  if (unit.IsZero() || (!IsOneOf(kResources, resource) && !IsHugePages(resource))) return;
  static const std::vector<std::string> kCpu = {"1", "1m"};
  static const std::vector<std::string> kBytes = {"1",   "1k",  "1M",  "1G",  "1T",  "1P", "1E",
                                                  "1Ki", "1Mi", "1Gi", "1Ti", "1Pi", "1Ei"};
  const std::vector<std::string>& units = resource.ends_with(".cpu") ? kCpu : kBytes;
  if (!IsOneOf(units, unit.ToString())) {
    divisor.Invalid("only divisor's values " + Join(units, ", ") + " are supported with this resource");
  }
}

void CheckKeyRef(const Checked& reference) {
  reference["name"].Invalid(api::CheckDns1123Subdomain(reference["name"].text()));
  if (!reference["key"].empty()) reference["key"].Invalid(api::CheckConfigKey(reference["key"].text()));
}

// A variable in a file that an init container wrote.
void CheckFileKeyRef(const Checked& reference, const Value& volumes) {
  CheckPath(reference["path"]);
  const Checked name = reference["volumeName"];
  if (name.empty()) return;
  const auto all = volumes.items();
  const auto volume = std::ranges::find_if(all, [&](const Value& each) { return each["name"] == name.value(); });
  if (volume == all.end()) {
    name.NotFound();
  } else if (!volume->Has("emptyDir")) {
    name.Invalid("referenced volume must be of type emptyDir");
  }
}

void CheckSource(const Checked& variable, const Value& volumes) {
  const Checked source = variable["valueFrom"];
  if (!source.is_set()) return;
  size_t sources = 0;
  for (const char* name : {"fieldRef", "resourceFieldRef", "configMapKeyRef", "secretKeyRef", "fileKeyRef"}) {
    sources += source[name].is_set() ? 1 : 0;
  }
  if (source["fieldRef"].is_set()) CheckFieldRef(source["fieldRef"], FieldUse::kVariable);
  if (source["resourceFieldRef"].is_set()) CheckResourceFieldRef(source["resourceFieldRef"], FieldUse::kVariable);
  if (source["configMapKeyRef"].is_set()) CheckKeyRef(source["configMapKeyRef"]);
  if (source["secretKeyRef"].is_set()) CheckKeyRef(source["secretKeyRef"]);
  if (source["fileKeyRef"].is_set()) CheckFileKeyRef(source["fileKeyRef"], volumes);
  const Value nothing("");
  const Checked whole = source.Holding(nothing);
  if (sources == 0) {
    whole.Invalid(
        "must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`, `secretKeyRef` or `fileKeyRef`");
  } else if (!variable["value"].empty()) {
    whole.Invalid("may not be specified when `value` is not empty");
  } else if (sources > 1) {
    whole.Invalid("may not have more than one field specified at a time");
  }
}

// What is wrong with the number of sources is reported of the whole list.
void CheckEnvFrom(const Checked& list) {
  const Value nothing("");
  for (const Checked& each : list) {
    size_t sources = 0;
    for (const char* name : {"configMapRef", "secretRef"}) {
      if (!each[name].is_set()) continue;
      ++sources;
      const Checked of = each[name]["name"];
      if (of.empty()) {
        of.Required();
      } else {
        of.Invalid(api::CheckDns1123Subdomain(api::MaskTrailingDash(of.text())));
      }
    }
    if (sources == 0) list.Holding(nothing).Invalid("must specify one of: `configMapRef` or `secretRef`");
    if (sources > 1) list.Holding(nothing).Invalid("may not have more than one field specified at a time");
  }
}

}  // namespace

void CheckFieldRef(const Checked& reference, FieldUse use) {
  const Checked path = reference["fieldPath"];
  if (path.empty()) return;  // the schema requires it
  if (reference["apiVersion"].text() != "v1")
    return path.Invalid("error converting fieldPath: unsupported pod version");
  if (const auto part = Subscripted(path.text())) {
    const auto& [field, key] = *part;
    if (field == "metadata.annotations") return reference.Invalid(api::CheckQualifiedName(Lower(key)));
    if (field == "metadata.labels") return reference.Invalid(api::CheckQualifiedName(key));
    return path.Invalid("error converting fieldPath: field label does not support subscript");
  }
  const std::vector<std::string>& known = use == FieldUse::kFile ? kFileFields : kVariableFields;
  // Older clients say spec.host.
  const std::string_view field = path.text() == "spec.host" ? "spec.nodeName" : path.text();
  if (IsOneOf(known, field)) return;
  if (IsOneOf(kVariableFields, field) || IsOneOf(kFileFields, field) || IsOneOf(kOtherFields, field)) {
    path.NotSupported(known);
  } else {
    path.Invalid("error converting fieldPath: field label not supported: " + std::string(field));
  }
}

void CheckResourceFieldRef(const Checked& reference, FieldUse use) {
  const Checked resource = reference["resource"];
  if (use == FieldUse::kFile && reference["containerName"].empty()) {
    reference["containerName"].Required();
  } else if (!resource.empty() && !IsOneOf(kResources, resource.text()) && !IsHugePages(resource.text())) {
    resource.NotSupported(kResources);
  }
  CheckDivisor(reference);
}

void CheckEnvironment(const Checked& container, const Value& volumes) {
  for (const Checked& variable : container["env"]) CheckSource(variable, volumes);
  CheckEnvFrom(container["envFrom"]);
}

}  // namespace kp::apiserver
