// Source: kubernetes pkg/apis/core/validation validatePodSpecSecurityContext, ValidateSecurityContext, validateSysctls,
// validateHostUsers; k8s.io/component-helpers/node/util/sysctl.
#include "reference/apiserver/kinds/core/pod/pod_security.h"

#include <algorithm>
#include <set>

#include "reference/apiserver/kinds/core/pod/pod_paths.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::Value;

namespace {

void CheckSeccomp(const Checked& profile) {
  const Checked file = profile["localhostProfile"];
  if (profile["type"].text() != "Localhost") {
    if (file.is_set()) file.Invalid("can only be set when seccomp type is Localhost");
  } else if (!file.is_set()) {
    file.Required("must be set when seccomp type is Localhost");
  } else {
    CheckRelativePath(file);
  }
}

void CheckAppArmor(const Checked& profile) {
  constexpr int64_t kMaxPath = 4095;
  const Checked name = profile["localhostProfile"];
  if (profile["type"].text() != "Localhost") {
    if (name.is_set()) name.Invalid("can only be set when AppArmor type is Localhost");
  } else if (name.empty()) {
    name.Required("must be set when AppArmor type is Localhost");
  } else {
    if (Trim(name.text()) != name.text()) name.Invalid("must not be padded with whitespace");
    if (static_cast<int64_t>(name.text().size()) > kMaxPath) name.TooLong(kMaxPath);
  }
}

// "net.ipv4.tcp_syncookies", also with slashes.
bool IsSysctlName(std::string_view name) {
  const auto is_end = [](char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'); };
  if (name.empty() || name.size() > 253 || !is_end(name.front()) || !is_end(name.back())) return false;
  for (size_t i = 0; i < name.size(); ++i) {
    const char c = name[i];
    if (is_end(c) || c == '-' || c == '_') continue;
    if ((c != '.' && c != '/') || !is_end(name[i - 1]) || !is_end(name[i + 1])) return false;
  }
  return true;
}

// The first of '.' and '/' says which of them separates the parts.
std::string WithDots(std::string_view name) {
  std::string out(name);
  const size_t first = name.find_first_of("./");
  if (first == std::string_view::npos || name[first] == '.') return out;
  for (char& c : out) c = c == '/' ? '.' : c == '.' ? '/' : c;
  return out;
}

bool IsOfIpc(std::string_view name) {
  static const std::set<std::string_view> kNames = {
      "kernel.msg", "kernel.msgmax", "kernel.msgmnb", "kernel.msgmni", "kernel.sem",
      "kernel.shm", "kernel.shmall", "kernel.shmmax", "kernel.shmmni", "kernel.shm_rmid_forced"};
  return kNames.contains(name) || name.starts_with("fs.mqueue.");
}

void CheckSysctls(const Checked& sysctls, const Value& spec) {
  std::set<std::string_view> names;
  for (const Checked& sysctl : sysctls) {
    const Checked name = sysctl["name"];
    if (name.empty()) continue;  // the schema requires it
    if (!IsSysctlName(name.text())) {
      name.Invalid("must have at most 253 characters and consist of lower-case words between dots or slashes");
    } else if (!names.insert(name.text()).second) {
      name.Duplicate();
    }
    const std::string dotted = WithDots(name.text());
    if (spec["hostNetwork"].AsBool() && dotted.starts_with("net.")) {
      name.Invalid("may not be specified when 'hostNetwork' is true");
    }
    if (spec["hostIPC"].AsBool() && IsOfIpc(dotted)) name.Invalid("may not be specified when 'hostIPC' is true");
  }
}

// A user namespace of its own does not go with the node's other namespaces.
void CheckHostUsers(const Checked& spec) {
  if (spec["hostUsers"].flag(true)) return;
  constexpr char kWhy[] = "when `hostUsers` is false";
  if (spec["hostNetwork"].flag()) spec["hostNetwork"].Forbidden(kWhy);
  if (spec["hostPID"].flag()) spec["HostPID"].Forbidden(kWhy);
  if (spec["hostIPC"].flag()) spec["HostIPC"].Forbidden(kWhy);
  for (const char* list : {"initContainers", "containers", "ephemeralContainers"}) {
    for (const Checked& container : spec[list]) {
      if (!container["volumeDevices"].empty()) container["volumeDevices"].Forbidden(kWhy);
    }
  }
}

}  // namespace

void CheckPodSecurity(const Checked& spec) {
  const Checked context = spec["securityContext"];
  CheckSysctls(context["sysctls"], spec.value());
  if (context["seccompProfile"].is_set()) CheckSeccomp(context["seccompProfile"]);
  if (context["appArmorProfile"].is_set()) CheckAppArmor(context["appArmorProfile"]);
  if (context["windowsOptions"].is_set()) CheckWindowsOptions(context["windowsOptions"]);
  if (spec["shareProcessNamespace"].flag() && spec["hostPID"].flag()) {
    spec["shareProcessNamespace"].Invalid("ShareProcessNamespace and HostPID cannot both be enabled");
  }
  CheckHostUsers(spec);
}

void CheckContainerSecurity(const Checked& container, const Value& spec) {
  const Checked context = container["securityContext"];
  if (context["procMount"].text() == "Unmasked" && spec["hostUsers"].AsBool(true)) {
    context["procMount"].Invalid("`hostUsers` must be false to use `Unmasked`");
  }
  if (context["seccompProfile"].is_set()) CheckSeccomp(context["seccompProfile"]);
  if (context["appArmorProfile"].is_set()) CheckAppArmor(context["appArmorProfile"]);
  if (context["windowsOptions"].is_set()) CheckWindowsOptions(context["windowsOptions"]);
  if (context["allowPrivilegeEscalation"].flag(true)) return;
  if (context["privileged"].flag()) {
    context.Invalid("cannot set `allowPrivilegeEscalation` to false and `privileged` to true");
  }
  for (const Checked& capability : context["capabilities"]["add"]) {
    if (capability.text() != "CAP_SYS_ADMIN") continue;
    context.Invalid("cannot set `allowPrivilegeEscalation` to false and `capabilities.Add` CAP_SYS_ADMIN");
  }
}

}  // namespace kp::apiserver
