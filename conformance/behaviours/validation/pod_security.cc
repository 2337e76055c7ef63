#include "conformance/behaviour.h"
#include "conformance/behaviours/validation/pods.h"

namespace kp::conformance {

using client::kPods;

namespace {

Value OfPod(std::string_view context) { return PodWith(In(R"({"securityContext": {%}})", context)); }
Value OfContainer(std::string_view context) { return ContainerWith(In(R"({"securityContext": {%}})", context)); }
Value Sysctl(std::string_view name) { return OfPod(In(R"("sysctls": [{"name": "%", "value": "1"}])", name)); }
Value Windows(std::string_view fields) { return PodWith(In(R"({"os": {"name": "windows"}%})", fields)); }

}  // namespace

BEHAVIOUR("validation/pods/security") {
  t.LeaveAlone(PodAspect::kSecurity);
  const std::string pod = "spec.securityContext";
  const std::string container = "spec.containers[0].securityContext";
  ExpectAccepted(t, kPods,
                 {{"a user", OfPod(R"("runAsUser": 0, "fsGroup": 2147483647, "supplementalGroups": [1])")},
                  {"all privileges", OfContainer(R"("privileged": true, "allowPrivilegeEscalation": true)")},
                  {"no more privileges", OfContainer(R"("allowPrivilegeEscalation": false)")},
                  {"a profile of the runtime", OfPod(R"("seccompProfile": {"type": "RuntimeDefault"})")},
                  {"a profile of the node",
                   OfContainer(R"("seccompProfile": {"type": "Localhost", "localhostProfile": "a/b"})")}});
  t.Cite("7d9363e075 b1b51b91f7 eb88237170");
  ExpectRefused(
      t, kPods,
      {{"a user below zero", OfPod(R"("runAsUser": -1)"), pod + ".runAsUser"},
       {"a group that is too high", OfPod(R"("runAsGroup": 2147483648)"), pod + ".runAsGroup"},
       {"a group of files below zero", OfPod(R"("fsGroup": -1)"), pod + ".fsGroup"},
       {"another group below zero", OfPod(R"("supplementalGroups": [1, -1])"), pod + ".supplementalGroups[1]"},
       {"a container's user below zero", OfContainer(R"("runAsUser": -1)"), container + ".runAsUser"},
       {"an unknown change of owners", OfPod(R"("fsGroupChangePolicy": "Some")"), pod + ".fsGroupChangePolicy",
        kNotSupported},
       {"all privileges, and no more", OfContainer(R"("privileged": true, "allowPrivilegeEscalation": false)"),
        container},
       {"a way to all privileges, and no more",
        OfContainer(R"("capabilities": {"add": ["CAP_SYS_ADMIN"]}, "allowPrivilegeEscalation": false)"), container},
       {"an unknown profile", OfPod(R"("seccompProfile": {"type": "Some"})"), pod + ".seccompProfile.type",
        kNotSupported},
       {"a profile of the node without a name", OfPod(R"("seccompProfile": {"type": "Localhost"})"),
        pod + ".seccompProfile.localhostProfile", kRequired},
       {"a profile outside", OfPod(R"("seccompProfile": {"type": "Localhost", "localhostProfile": "../a"})"),
        pod + ".seccompProfile.localhostProfile"},
       {"a name of no profile", OfPod(R"("seccompProfile": {"type": "Unconfined", "localhostProfile": "a"})"),
        pod + ".seccompProfile.localhostProfile"},
       {"an AppArmor profile without a name", OfContainer(R"("appArmorProfile": {"type": "Localhost"})"),
        container + ".appArmorProfile.localhostProfile", kRequired, 30}});
}

BEHAVIOUR("validation/pods/runtime-classes") {
  const client::WriteOptions dry{.dry_run = true};
  t.Must(t.Create(kPods, PodWith(R"({"runtimeClassName": null})"), dry), "a pod of no class");
  t.Cite("6fe719f6ef");
  t.ExpectError(t.Create(kPods, PodWith(R"({"runtimeClassName": "of-nobody"})"), dry), 403, "Forbidden", "of-nobody");
  t.EndCitation();
  t.ExpectError(t.Create(kPods, PodWith(R"({"overhead": {"cpu": "1m"}})"), dry), 403, "Forbidden", "Overhead");
}

BEHAVIOUR("validation/pods/kernel-settings") {
  t.LeaveAlone(PodAspect::kSecurity);
  const std::string first = "spec.securityContext.sysctls[0].name";
  constexpr char kOfNode[] = R"({"%": true, "securityContext": {"sysctls": [{"name": "@", "value": "1"}]}})";
  const auto of_node = [&](std::string_view space, std::string_view name) {
    std::string text = In(kOfNode, space);
    return PodWith(text.replace(text.find('@'), 1, name));
  };
  ExpectAccepted(t, kPods,
                 {{"with dots", Sysctl("net.ipv4.ip_local_port_range")},
                  {"with slashes", Sysctl("net/ipv4/ip_local_port_range")},
                  {"of messages, on the node's network", of_node("hostNetwork", "kernel.shm_rmid_forced")}});
  t.Cite("2c7825bcf0");
  ExpectRefused(t, kPods,
                {{"no name", Sysctl(""), first, kRequired},
                 {"a name with a space", Sysctl("a b"), first},
                 {"a name in capitals", Sysctl("Kernel.a"), first},
                 {"twins", OfPod(R"("sysctls": [{"name": "a", "value": "1"}, {"name": "a", "value": "2"}])"),
                  "spec.securityContext.sysctls[1].name", kDuplicate},
                 {"the node's network", of_node("hostNetwork", "net.ipv4.tcp_syncookies"), first},
                 {"the node's messages", of_node("hostIPC", "kernel.shm_rmid_forced"), first}});
}

BEHAVIOUR("validation/pods/operating-system") {
  t.LeaveAlone(PodAspect::kSecurity);
  const std::string pod = "spec.securityContext";
  t.Cite("1bd06e5958 5c4c352c3b 9b08674e40 c9f996584a");
  ExpectAccepted(
      t, kPods,
      {{"Linux with a user", PodWith(R"({"os": {"name": "linux"}, "securityContext": {"runAsUser": 1}})")},
       {"Windows with a user", Windows(R"(, "securityContext": {"windowsOptions": {"runAsUserName": "A\\b"}})")}});
  t.Cite(
      "092c4f203d 1bd06e5958 1fb639e6d6 4cd9683a7b 5c4c352c3b 9cb71e5f13 adc80de6d1 bb15f86589 c9f996584a cefc369320 "
      "ef7ba5c28a");
  ExpectRefused(
      t, kPods,
      {{"no name", PodWith(R"({"os": {}})"), "spec.os.name", kRequired},
       {"another one", PodWith(R"({"os": {"name": "plan9"}})"), "spec.os", kNotSupported},
       {"Windows with a user of Linux", Windows(R"(, "securityContext": {"runAsUser": 1})"), pod + ".runAsUser",
        kForbidden},
       {"Windows with a group of files", Windows(R"(, "securityContext": {"fsGroup": 1})"), pod + ".fsGroup",
        kForbidden},
       {"Windows with the node's processes", Windows(R"(, "hostPID": true)"), "spec.hostPID", kForbidden},
       {"Windows with capabilities", Windows(R"(, "containers": [{"name": "c", "image": "b", "securityContext": {
            "capabilities": {"add": ["A"]}}}])"),
        "spec.containers[0].securityContext.capabilities", kForbidden},
       {"Linux with a user of Windows",
        PodWith(R"({"os": {"name": "linux"}, "securityContext": {"windowsOptions": {"runAsUserName": "a"}}})"),
        pod + ".windowsOptions", kForbidden},
       {"a user of Windows with a colon", OfPod(R"("windowsOptions": {"runAsUserName": "a:b"})"),
        pod + ".windowsOptions.runAsUserName"}});
}

}  // namespace kp::conformance
