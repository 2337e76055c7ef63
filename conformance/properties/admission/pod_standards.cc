#include "conformance/properties/admission/pod_standards.h"

#include <algorithm>
#include <vector>

#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

using api::Value;

// An absent or empty value is among any words.
bool IsAmong(const Value& value, std::string_view words) {
  return value.empty() || std::ranges::count(Split(words, ' '), value.AsString()) > 0;
}

bool AreAmong(const Value& values, std::string_view words) {
  return std::ranges::all_of(values.items(), [&](const Value& each) { return IsAmong(each, words); });
}

class Inspection {
 public:
  Inspection(const Value& pod, const Standard& standard, const Reading& reading)
      : pod_(pod), spec_(pod["spec"]), version_(standard.version), reading_(reading) {
    for (const char* list : {"initContainers", "containers", "ephemeralContainers"}) {
      containers_.insert(containers_.end(), spec_[list].items().begin(), spec_[list].items().end());
    }
    // Before 1.35, a feature gate decides whether user namespaces relax controls.
    if (!spec_["hostUsers"].AsBool(true)) for_host_users_ = version_ >= 35 ? Compliance::kMet : Compliance::kUnclear;
    if (standard.level == "privileged") return;
    CheckBaselineOfPod();
    CheckBaselineOfContext(spec_["securityContext"]);
    for (const Value& container : containers_) CheckBaselineOfContainer(container);
    if (standard.level == "restricted") CheckRestricted();
  }

  Compliance result() const { return result_; }

 private:
  void Require(bool holds, Compliance otherwise = Compliance::kViolated) {
    if (!holds) result_ = std::max(result_, otherwise);
  }

  void CheckBaselineOfPod() {
    for (const char* field : {"hostNetwork", "hostPID", "hostIPC"}) Require(!spec_[field].AsBool());
    for (const Value& volume : spec_["volumes"].items()) Require(!volume.Has("hostPath"));
    for (const api::Member& annotation : pod_["metadata"]["annotations"].members()) {
      if (!annotation.key.text().starts_with("container.apparmor.security.beta.kubernetes.io/")) continue;
      Require(IsAmong(annotation.value, "runtime/default") || annotation.value.AsString().starts_with("localhost/"));
    }
    std::string safe =
        "kernel.shm_rmid_forced net.ipv4.ip_local_port_range net.ipv4.ip_unprivileged_port_start "
        "net.ipv4.tcp_syncookies net.ipv4.ping_group_range";
    if (version_ >= 27) safe += " net.ipv4.ip_local_reserved_ports";
    if (version_ >= 29) {
      safe +=
          " net.ipv4.tcp_keepalive_time net.ipv4.tcp_fin_timeout net.ipv4.tcp_keepalive_intvl "
          "net.ipv4.tcp_keepalive_probes";
    }
    if (version_ >= 32 && reading_.contains(kAllowsBufferSysctls)) safe += " net.ipv4.tcp_rmem net.ipv4.tcp_wmem";
    for (const Value& sysctl : spec_["securityContext"]["sysctls"].items()) Require(IsAmong(sysctl["name"], safe));
  }

  void CheckBaselineOfContext(const Value& context) {
    Require(!context["windowsOptions"]["hostProcess"].AsBool());
    Require(IsAmong(context["appArmorProfile"]["type"], "RuntimeDefault Localhost"));
    // The field is new in 1.19.
    Require(IsAmong(context["seccompProfile"]["type"], "RuntimeDefault Localhost"),
            version_ >= 19 ? Compliance::kViolated : Compliance::kUnclear);
    const Value& selinux = context["seLinuxOptions"];
    Require(IsAmong(selinux["type"], "container_t container_init_t container_kvm_t") ||
            (version_ >= 31 && IsAmong(selinux["type"], "container_engine_t")));
    Require(selinux["user"].empty() && selinux["role"].empty());
  }

  void CheckBaselineOfContainer(const Value& container) {
    const Value& context = container["securityContext"];
    CheckBaselineOfContext(context);
    Require(!context["privileged"].AsBool());
    Require(AreAmong(context["capabilities"]["add"],
                     "AUDIT_WRITE CHOWN DAC_OVERRIDE FOWNER FSETID KILL MKNOD NET_BIND_SERVICE SETFCAP SETGID SETPCAP "
                     "SETUID SYS_CHROOT"));
    Require(IsAmong(context["procMount"], "Default"), for_host_users_);
    for (const Value& port : container["ports"].items()) Require(port["hostPort"].AsInt() == 0);
    for (const Value& handler : {container["livenessProbe"], container["readinessProbe"], container["startupProbe"],
                                 container["lifecycle"]["postStart"], container["lifecycle"]["preStop"]}) {
      Require(version_ < 34 || (handler["httpGet"]["host"].empty() && handler["tcpSocket"]["host"].empty()));
    }
  }

  void CheckRestricted() {
    for (const Value& volume : spec_["volumes"].items()) {
      const auto is_allowed = [&](const api::Member& source) {
        return IsAmong(source.key.text(),
                       "name configMap csi downwardAPI emptyDir ephemeral persistentVolumeClaim projected secret");
      };
      Require(std::ranges::all_of(volume.members(), is_allowed) || volume.Has("image"));
      Require(!volume.Has("image"),
              reading_.contains(kAllowsImageVolumes) ? Compliance::kUnclear : Compliance::kViolated);
    }
    const Value& of_pod = spec_["securityContext"];
    Require(of_pod["runAsNonRoot"].AsBool(true) && (version_ < 23 || of_pod["runAsUser"].AsInt(1) != 0),
            for_host_users_);
    for (const Value& container : containers_) {
      const Value& context = container["securityContext"];
      Require(context["runAsNonRoot"].AsBool(of_pod["runAsNonRoot"].AsBool()), for_host_users_);
      Require(version_ < 23 || context["runAsUser"].AsInt(1) != 0, for_host_users_);
      Require(IsAmong(context["procMount"], "Default"), version_ >= 35 ? Compliance::kViolated : Compliance::kUnclear);
      if (version_ >= 25 && spec_["os"]["name"] == Value("windows")) continue;
      Require(version_ < 8 || !context["allowPrivilegeEscalation"].AsBool(true));
      Require(version_ < 19 || context.Has("seccompProfile") || of_pod.Has("seccompProfile"));
      const Value& capabilities = context["capabilities"];
      Require(version_ < 22 || (std::ranges::count(capabilities["drop"].items(), Value("ALL")) > 0 &&
                                AreAmong(capabilities["add"], "NET_BIND_SERVICE")));
    }
  }

  const Value& pod_;
  const Value& spec_;
  int64_t version_;
  const Reading& reading_;
  std::vector<Value> containers_;
  Compliance for_host_users_ = Compliance::kViolated;  // of a control that user namespaces relax
  Compliance result_ = Compliance::kMet;
};

}  // namespace

Compliance ComplianceOf(const Value& pod, const Standard& standard, const Reading& reading) {
  return Inspection(pod, standard, reading).result();
}

}  // namespace kp::conformance
