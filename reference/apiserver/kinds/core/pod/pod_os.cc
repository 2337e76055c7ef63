// Source: kubernetes pkg/apis/core/validation validateOS, validateLinux, validateWindows,
// validateWindowsSecurityContextOptions, validateWindowsHostProcessPod.
#include <algorithm>
#include <optional>

#include "reference/apiserver/kinds/core/pod/pod_security.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::Value;

namespace {

constexpr const char* kContainerLists[] = {"initContainers", "containers", "ephemeralContainers"};

void CheckLinux(const Checked& spec) {
  constexpr char kWhy[] = "windows options cannot be set for a linux pod";
  const auto check = [&](const Checked& context) {
    if (context["windowsOptions"].is_set()) context["windowsOptions"].Forbidden(kWhy);
  };
  check(spec["securityContext"]);
  for (const char* list : kContainerLists) {
    for (const Checked& container : spec[list]) check(container["securityContext"]);
  }
}

void Forbid(const Checked& part, std::initializer_list<const char*> fields) {
  for (const char* field : fields) {
    const Checked value = part[field];
    if (value.is_set() && value.value() != Value(false)) value.Forbidden("cannot be set for a windows pod");
  }
}

void CheckWindows(const Checked& spec) {
  Forbid(spec["securityContext"],
         {"appArmorProfile", "seLinuxOptions", "seccompProfile", "fsGroup", "fsGroupChangePolicy", "sysctls",
          "runAsUser", "runAsGroup", "supplementalGroups", "supplementalGroupsPolicy", "seLinuxChangePolicy"});
  Forbid(spec, {"hostPID", "hostIPC"});
  for (const char* field : {"hostUsers", "shareProcessNamespace"}) {
    if (spec[field].is_set()) spec[field].Forbidden("cannot be set for a windows pod");
  }
  for (const char* list : kContainerLists) {
    for (const Checked& container : spec[list]) {
      const Checked context = container["securityContext"];
      Forbid(context, {"appArmorProfile", "seLinuxOptions", "seccompProfile", "capabilities", "procMount", "runAsUser",
                       "runAsGroup"});
      for (const char* field : {"readOnlyRootFilesystem", "privileged", "allowPrivilegeEscalation"}) {
        if (context[field].is_set()) context[field].Forbidden("cannot be set for a windows pod");
      }
    }
  }
}

// All containers are processes of the host, or none.
void CheckHostProcesses(const Checked& spec) {
  const Value& of_pod = spec["securityContext"]["windowsOptions"]["hostProcess"].value();
  size_t containers = 0;
  size_t of_host = 0;
  for (const char* list : kContainerLists) {
    for (const Checked& container : spec[list]) {
      const Checked own = container["securityContext"]["windowsOptions"]["hostProcess"];
      if (own.is_set() && !of_pod.is_null() && own.value() != of_pod) {
        own.Invalid("pod hostProcess value must be identical if both are specified");
      }
      ++containers;
      of_host += own.flag(of_pod.AsBool()) ? 1 : 0;
    }
  }
  if (of_host == 0) return;
  const Value nothing("");
  if (of_host != containers) {
    spec.Holding(nothing).Invalid(
        "If pod contains any hostProcess containers then all containers must be HostProcess containers");
  }
  if (!spec["hostNetwork"].flag()) {
    const Value off(false);
    spec["hostNetwork"].Holding(off).Invalid("hostNetwork must be true if pod contains any hostProcess containers");
  }
}

bool IsDomain(std::string_view domain) {
  const bool is_netbios = !domain.empty() && domain.size() <= 15 && domain.front() != '.' &&
                          domain.find_first_of("\\/:*?\"<>|") == std::string_view::npos;
  const auto labels = Split(domain, '.');
  return is_netbios || std::ranges::all_of(
                           labels, [](std::string_view label) { return api::CheckDns1123Label(Lower(label)).empty(); });
}

// What is wrong with "DOMAIN\USER" or "USER".
std::optional<std::string> UserNameProblem(std::string_view name) {
  constexpr size_t kMaxDomain = 255;
  constexpr size_t kMaxUser = 104;
  if (name.empty()) return "runAsUserName cannot be an empty string";
  if (std::ranges::any_of(name, [](unsigned char c) { return c < ' ' || c == 127; })) {
    return "runAsUserName cannot contain control characters";
  }
  const auto parts = Split(name, '\\');
  if (parts.size() > 2) return "runAsUserName cannot contain more than one backslash";
  if (parts.size() == 2 && parts[0].size() > kMaxDomain) {
    return "runAsUserName's Domain length must be under 256 characters";
  }
  if (parts.size() == 2 && !IsDomain(parts[0])) {
    return "runAsUserName's Domain doesn't match the NetBios nor the DNS format";
  }
  const std::string_view user = parts.back();
  if (user.empty()) return "runAsUserName's User cannot be empty";
  if (user.size() > kMaxUser) return "runAsUserName's User length must not be longer than 104 characters";
  if (user.find_first_not_of(". ") == std::string_view::npos) {
    return "runAsUserName's User cannot contain only periods or spaces";
  }
  if (user.find_first_of("\"/\\:;|=,+*?<>@[]") != std::string_view::npos) {
    return "runAsUserName's User cannot contain the following characters: \"/\\:;|=,+*?<>@[]";
  }
  return std::nullopt;
}

}  // namespace

void CheckWindowsOptions(const Checked& options) {
  constexpr size_t kMaxSpec = 64 * 1024;
  const Checked name = options["gmsaCredentialSpecName"];
  if (name.is_set()) name.Invalid(api::CheckDns1123Subdomain(name.text()));
  const Checked credentials = options["gmsaCredentialSpec"];
  if (credentials.is_set() && credentials.empty()) credentials.Invalid("gmsaCredentialSpec cannot be an empty string");
  if (credentials.text().size() > kMaxSpec) credentials.Invalid("gmsaCredentialSpec size must be under 64 KiB");
  const Checked user = options["runAsUserName"];
  if (!user.is_set()) return;
  if (const auto problem = UserNameProblem(user.text())) user.Invalid(*problem);
}

void CheckOs(const Checked& spec) {
  CheckHostProcesses(spec);
  const Checked os = spec["os"];
  if (!os.is_set()) return;
  const Checked name = os["name"];
  if (name.empty()) {
    name.Required();
  } else if (name.text() == "linux") {
    CheckLinux(spec);
  } else if (name.text() == "windows") {
    CheckWindows(spec);
  } else {
    os.Holding(name.value()).NotSupported({"linux", "windows"});
  }
}

}  // namespace kp::apiserver
