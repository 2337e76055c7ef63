#include "conformance/properties/admission/pod_changes.h"

#include <algorithm>

#include "conformance/test_image.h"
#include "conformance/trials/draw.h"
#include "reference/api/patch/merge_patch.h"

namespace kp::conformance {
namespace {

// Merge patches of the `pod`, of one `container`, of that one's `own` security context, or of the `context` of either.
// Those with `runs` need a container that keeps running.
constexpr char kChanges[] = R"(
- context: {runAsNonRoot: false}
- context: {runAsNonRoot: null}
- context: {runAsUser: 0}
- context: {runAsUser: 1, runAsGroup: 0}
- context: {seccompProfile: null}
- context: {seccompProfile: {type: Unconfined}}
- context: {seccompProfile: {type: Localhost, localhostProfile: p},
            appArmorProfile: {type: Localhost, localhostProfile: p}}
- context: {appArmorProfile: {type: Unconfined}}
- context: {appArmorProfile: {type: RuntimeDefault}, seLinuxOptions: {type: container_t, level: s0}}
- context: {seLinuxOptions: {type: container_init_t, user: ''}, windowsOptions: {hostProcess: false}}
- context: {seLinuxOptions: {type: container_kvm_t}}
- context: {seLinuxOptions: {type: container_engine_t}}
- context: {seLinuxOptions: {type: spc_t}}
- context: {seLinuxOptions: {type: container_t, user: u}}
- context: {seLinuxOptions: {role: r}}
- own: {privileged: true, allowPrivilegeEscalation: null}
- own: {privileged: false, procMount: Default, capabilities: {add: [NET_BIND_SERVICE], drop: [KILL, ALL]}}
- own: {allowPrivilegeEscalation: true}
- own: {allowPrivilegeEscalation: null}
- own: {capabilities: null}
- own: {capabilities: {drop: [NET_RAW, all]}}
- own: {capabilities: {add: [NET_BIND_SERVICE, CHOWN]}}
- own: {capabilities: {add: [AUDIT_WRITE, CHOWN, DAC_OVERRIDE, FOWNER, FSETID, KILL, MKNOD, NET_BIND_SERVICE, SETFCAP,
                             SETGID, SETPCAP, SETUID, SYS_CHROOT]}}
- own: {capabilities: {add: [NET_BIND_SERVICE, NET_RAW]}}
- own: {capabilities: {add: [SYS_ADMIN, CHOWN]}}
- own: {capabilities: {add: [ALL]}}
- own: {capabilities: {add: [CHOWN, NET_ADMIN, KILL]}}
- own: {capabilities: {add: [SYS_PTRACE]}}
- own: {capabilities: {add: [CAP_CHOWN]}}
- own: {capabilities: {add: [CHOWN, NET_BIND_SERVICE]}}
- own: {capabilities: {drop: [ALL, KILL]}}
- container: {securityContext: null}
- container: {ports: [{containerPort: 80, hostPort: 1, protocol: UDP}, {containerPort: 81}]}
- {container: {ports: [{containerPort: 80, hostPort: 0}], readinessProbe: {httpGet: {port: 80, host: ''}}}, runs: true}
- container: {ports: [{containerPort: 80}, {containerPort: 81, hostPort: 8081}]}
- {pod: {spec: {hostUsers: false}}, own: {procMount: Unmasked}}
- {pod: {spec: {hostUsers: false}}, context: {runAsUser: 0, runAsNonRoot: false}}
- {pod: {spec: {hostUsers: true}}, context: {runAsUser: 0}}
- pod: {spec: {hostUsers: false}}
- pod: {spec: {hostNetwork: true}}
- pod: {spec: {hostPID: true}}
- pod: {spec: {hostIPC: true}}
- pod: {spec: {hostNetwork: true, securityContext: {windowsOptions: {hostProcess: true}}}}
- pod: {spec: {hostNetwork: false, hostPID: false, hostIPC: false, shareProcessNamespace: true}}
- {pod: {spec: {os: {name: linux}}}, own: {capabilities: null}}
- pod: {spec: {volumes: [{name: a, emptyDir: {}}, {name: b, hostPath: {path: /kubeproof.test}}]}}
- pod: {spec: {volumes: [{name: a, emptyDir: {}}, {name: b, nfs: {server: kubeproof.test, path: /}}]}}
- pod: {spec: {volumes: [{name: a, fc: {wwids: [a]}}]}}
- pod: {spec: {volumes: [{name: a, image: {reference: kubeproof.test/a}}]}}
- pod: {spec: {volumes: [{name: a, configMap: {name: a}}, {name: b, csi: {driver: kubeproof.test}},
    {name: c, downwardAPI: {}}, {name: d, emptyDir: {}}, {name: e, persistentVolumeClaim: {claimName: a}},
    {name: f, projected: {sources: []}}, {name: g, secret: {secretName: a}}, {name: h, ephemeral: {volumeClaimTemplate:
      {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}}}]}}
- pod: {metadata: {annotations: {container.apparmor.security.beta.kubernetes.io/c: unconfined}}}
- pod: {metadata: {annotations: {container.apparmor.security.beta.kubernetes.io/c: runtime/default}}}
- pod: {metadata: {annotations: {container.apparmor.security.beta.kubernetes.io/c: localhost/p}}}
- pod: {metadata: {annotations: {container.apparmor.security.beta.kubernetes.io/c: runtime/default,
    container.apparmor.security.beta.kubernetes.io/second: unconfined}}}
- pod: {metadata: {annotations: {container.apparmor.security.beta.kubernetes.io/init: unconfined}}}
- pod: {metadata: {annotations: {kubeproof.test/c: unconfined}}}
- sysctls: [kernel.shmmax, kernel.shm_rmid_forced]
- sysctls: [net.ipv4.tcp_syncookies_2]
- sysctls: [net.ipv4.tcp_max_syn_backlog]
- sysctls: [net.core.somaxconn]
- sysctls: [kernel.shm_rmid_forced, net.ipv4.ip_local_port_range, net.ipv4.ip_unprivileged_port_start,
            net.ipv4.tcp_syncookies, net.ipv4.ping_group_range]
- sysctls: [net.ipv4.tcp_syncookies, kernel.msgmax]
- sysctls: [net.ipv4.tcp_rmem, net.ipv4.tcp_wmem]
- sysctls: [net.ipv4.ip_local_reserved_ports]
- sysctls: [net.ipv4.tcp_keepalive_time, net.ipv4.tcp_fin_timeout, net.ipv4.tcp_keepalive_intvl,
            net.ipv4.tcp_keepalive_probes]
- pod: {spec: {volumes: [{name: a, hostPath: {path: /kubeproof.test}}, {name: b, emptyDir: {}}]}}
- pod: {spec: {volumes: [{name: a, iscsi: {targetPortal: kubeproof.test, iqn: 'iqn.2001-04.test.kubeproof:a', lun: 0}},
    {name: b, emptyDir: {}}]}}
- pod: {spec: {volumes: [{name: a, flexVolume: {driver: kubeproof.test/a}}]}}
- pod: {spec: {volumes: [{name: a, gitRepo: {repository: kubeproof.test}}]}}
- {pod: {spec: {os: {name: linux}}}, own: {allowPrivilegeEscalation: null}}
- {pod: {spec: {hostUsers: false}}, own: {capabilities: {add: [SYS_ADMIN]}}}
- {windows: true, pod: {spec: {hostNetwork: true}}}
- {windows: true}
- {windows: true, context: {runAsNonRoot: null}}
)";

constexpr char kEdges[] = R"(
- {version: 8, level: restricted, own: {allowPrivilegeEscalation: true}}
- {version: 19, level: restricted, context: {seccompProfile: null}}
- {version: 22, level: restricted, own: {capabilities: null}}
- {version: 23, level: restricted, context: {runAsUser: 0}}
- {version: 25, level: restricted, windows: true}
- {version: 27, level: baseline, sysctls: [net.ipv4.ip_local_reserved_ports]}
- {version: 29, level: baseline, sysctls: [net.ipv4.tcp_keepalive_time]}
- {version: 29, level: baseline, sysctls: [net.ipv4.tcp_fin_timeout]}
- {version: 29, level: baseline, sysctls: [net.ipv4.tcp_keepalive_intvl]}
- {version: 29, level: baseline, sysctls: [net.ipv4.tcp_keepalive_probes]}
- {version: 31, level: baseline, context: {seLinuxOptions: {type: container_engine_t}}}
- {version: 34, level: baseline, container: {livenessProbe: {tcpSocket: {port: 80, host: kubeproof.test}}}, runs: true}
)";

}  // namespace

const std::vector<Value>& PodChanges() {
  static const auto* const kAll = [] {
    const Value listed = Yaml(kChanges);
    auto* changes = new std::vector(listed.items().begin(), listed.items().end());
    for (const char* action : {"httpGet", "tcpSocket"}) {
      const Value handler = Value().With(action, Yaml("{port: 80, host: kubeproof.test}"));
      for (const std::string field : {"livenessProbe", "readinessProbe", "startupProbe", "postStart", "preStop"}) {
        const Value container =
            field.ends_with("Probe") ? Obj({{field, handler}}) : Value().With({"lifecycle", field}, handler);
        changes->push_back(Obj({{"container", container}, {"runs", true}}));
      }
    }
    return changes;
  }();
  return *kAll;
}

Value PodChangesAtEdges() { return Yaml(kEdges); }

std::vector<Value> PlacesOf(const Value& change) {
  if (!change.Has("container") && !change.Has("own") && !change.Has("context")) return {"c"};
  std::vector<Value> places = {"c", "second", "sidecar"};
  if (!change.Has("runs")) places.emplace_back("init");
  // Ephemeral containers have no ports, and cannot change their pod.
  if (!change.Has("container") && !change.Has("pod") && !change.Has("windows")) places.emplace_back("ephemeral");
  if (change.Has("context")) places.emplace_back("pod");
  return places;
}

Value SecuredPod(const std::string& name, const Value& changes, std::string_view inherits) {
  const bool is_windows = std::ranges::any_of(changes.items(), [](const Value& each) { return each.Has("windows"); });
  const Value shared =
      Yaml(is_windows ? "{runAsNonRoot: true}" : "{runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}");
  Value context = is_windows ? Obj({}) : Yaml("{allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}");
  if (inherits != "yes") context = api::ApplyMergePatch(context, shared);
  Value pod = Pod(name)
                  .With({"spec", "schedulerName"}, "kubeproof-none")
                  .With({"spec", "securityContext"}, inherits == "no" ? Obj({}) : shared);
  if (is_windows) pod = pod.With({"spec", "os", "name"}, "windows");
  const auto container = [&](const char* place) {
    Value made = TestContainer(place, {}).With("securityContext", context);
    for (const Value& change : changes.items()) {
      if (change["place"] != Value(place)) continue;
      if (change.Has("container")) made = api::ApplyMergePatch(made, change["container"]);
      if (change.Has("own") || change.Has("context"))
        made = api::ApplyMergePatch(made, Obj({{"securityContext", change[change.Has("own") ? "own" : "context"]}}));
    }
    return made;
  };
  pod = pod.With({"spec", "containers"}, Arr({container("c"), container("second")}))
            .With({"spec", "initContainers"},
                  Arr({container("init"), container("sidecar").With("restartPolicy", "Always")}));
  for (const Value& change : changes.items()) {
    if (change.Has("pod")) pod = api::ApplyMergePatch(pod, change["pod"]);
    if (change["place"] == Value("pod"))
      pod = api::ApplyMergePatch(pod, Value().With({"spec", "securityContext"}, change["context"]));
    if (change["place"] == Value("ephemeral"))
      pod = pod.With({"spec", "ephemeralContainers"}, Arr({container("ephemeral")}));
    Value sysctls;
    for (const Value& sysctl : change["sysctls"].items())
      sysctls = sysctls.Append(Obj({{"name", sysctl}, {"value", "1"}}));
    if (!sysctls.empty()) pod = pod.With({"spec", "securityContext", "sysctls"}, sysctls);
  }
  return pod;
}

}  // namespace kp::conformance
