// The pods that Pod Security admission rejects or warns of. Each starts as a restricted pod and gets a change or two.
// Only unchanged pods are stored, because ephemeral containers need one. No scheduler handles them.
#include <algorithm>

#include "conformance/behaviours/exchange.h"
#include "conformance/properties/admission/pod_standards.h"
#include "conformance/test_image.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"
#include "reference/api/patch/merge_patch.h"

namespace kp::conformance {
namespace {

constexpr Rule kModes{
    "A pod is rejected exactly if it violates the level and version of the mode enforce. A pod or a template gets a "
    "warning exactly if it violates those of the mode warn.",
    "concepts/security/pod-security-standards/#profile-details"};

// Merge patches of the `pod`, of one `container`, of that one's `own` security context, or of the `context` of either.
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
- container: {securityContext: null}
- container: {ports: [{containerPort: 80, hostPort: 0}], readinessProbe: {httpGet: {port: 80, host: ''}}}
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
- sysctls: [kernel.shm_rmid_forced, net.ipv4.ip_local_port_range, net.ipv4.ip_unprivileged_port_start,
            net.ipv4.tcp_syncookies, net.ipv4.ping_group_range]
- sysctls: [net.ipv4.tcp_syncookies, kernel.msgmax]
- sysctls: [net.ipv4.tcp_rmem, net.ipv4.tcp_wmem]
- sysctls: [net.ipv4.ip_local_reserved_ports]
- sysctls: [net.ipv4.tcp_keepalive_time, net.ipv4.tcp_fin_timeout, net.ipv4.tcp_keepalive_intvl,
            net.ipv4.tcp_keepalive_probes]
- {host: true}
- {host: true}
- {host: true}
- {host: true}
- {windows: true}
- {windows: true, context: {runAsNonRoot: null}}
)";

// The changes whose verdict differs between a version and the one before it.
constexpr char kEdges[] = R"(
- {version: 8, level: restricted, own: {allowPrivilegeEscalation: true}}
- {version: 19, level: restricted, context: {seccompProfile: null}}
- {version: 22, level: restricted, own: {capabilities: null}}
- {version: 23, level: restricted, context: {runAsUser: 0}}
- {version: 25, level: restricted, windows: true}
- {version: 27, level: baseline, sysctls: [net.ipv4.ip_local_reserved_ports]}
- {version: 29, level: baseline, sysctls: [net.ipv4.tcp_keepalive_time, net.ipv4.tcp_fin_timeout]}
- {version: 31, level: baseline, context: {seLinuxOptions: {type: container_engine_t}}}
- {version: 34, level: baseline, host: true}
)";

Value OneOfList(Draw& draw, const char* name, const char* yaml) {
  const Value list = Yaml(yaml);
  return draw.Pick(name, std::vector(list.items().begin(), list.items().end()));
}

Value DrawChange(Draw& draw, Value change) {
  if (change.Has("host")) {
    const Value handler =
        Value().With(draw.Text("handler", {"httpGet", "tcpSocket"}), Yaml("{port: 80, host: kubeproof.test}"));
    const std::string field =
        draw.Text("field", {"livenessProbe", "readinessProbe", "startupProbe", "postStart", "preStop"});
    change = Obj({{"container",
                   field.ends_with("Probe") ? Obj({{field, handler}}) : Value().With({"lifecycle", field}, handler)}});
  }
  std::vector<Value> places = {"c", "second", "sidecar"};
  // Other kinds of container have no probes, and ephemeral ones cannot change their pod.
  if (!change.Has("container")) places.emplace_back("init");
  if ((change.Has("own") || change.Has("context")) && !change.Has("pod") && !change.Has("windows"))
    places.emplace_back("ephemeral");
  if (change.Has("context")) places.insert(places.end(), {"pod", "pod"});
  return change.Without("version").Without("level").With("place", draw.Pick("place", places));
}

Value DrawQuery(Draw& draw, const Value& edge) {
  const auto any = [](Draw& in) { return DrawChange(in, OneOfList(in, "change", kChanges)); };
  Value changes = Arr({edge.is_null() ? draw.One("first", any) : DrawChange(draw, edge)});
  if (edge.is_null() && draw.Flag("two changes", 5)) changes = changes.Append(draw.One("second", any));
  const Value resource = !draw.Flag("template", 6)
                             ? "pods"
                             : draw.Pick("resource", {"deployments", "replicasets", "statefulsets", "daemonsets",
                                                      "jobs", "cronjobs", "replicationcontrollers", "podtemplates"});
  return Obj(
      {{"changes", changes}, {"resource", resource}, {"inherits", draw.Pick("inherits", {"yes", "no", "overrides"})}});
}

Value DrawLevels(Draw& draw) {
  const Value edge = draw.Flag("at an edge", 3) ? OneOfList(draw, "edge", kEdges) : Value();
  // A warning shows only if the pod is admitted, so the mode warn is mostly the stricter one.
  Value modes =
      OneOfList(draw, "levels",
                "[[baseline, restricted], [baseline, restricted], [baseline, restricted], [restricted, baseline], "
                "[restricted, restricted], [privileged, baseline], [baseline, privileged]]");
  Value versions =
      Arr({draw.Pick("enforce-version", {0, 0, 0, 24, 30, 35}), draw.Pick("warn-version", {0, 0, 0, 0, 21, 33})});
  Value queries = draw.List("queries", 2, 20, [](Draw& in) { return DrawQuery(in, {}); });
  if (!edge.is_null()) {
    const int64_t version = edge["version"].AsInt();
    modes = Arr({edge["level"], edge["level"]});
    const bool tightens = version < 25 || version == 34;
    versions = tightens ? Arr({version - 1, version}) : Arr({version, version - 1});
    queries = draw.List("at the edge", 1, 4, [&](Draw& in) { return DrawQuery(in, edge); }).Append(queries[0]);
  }
  return Obj({{"levels", modes}, {"versions", versions}, {"queries", queries}});
}

// With one container of each kind. `changes` are applied to the pod, and to the containers with their place as name.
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

Exchange CreateInDryRun(Trial& t, const std::string& plural, const Value& pod) {
  const Value labels = Obj({{"trial", t.prefix()}});
  const bool is_batch = plural.ends_with("jobs");
  const bool is_apps = plural.ends_with("sets") || plural == "deployments";
  const Value pod_template =
      WithLabels(Obj({{"metadata", pod["metadata"].Without("name")}, {"spec", pod["spec"]}}), labels);
  Value spec = Obj({{"template", is_batch ? pod_template.With({"spec", "restartPolicy"}, "Never") : pod_template}});
  if (is_apps) spec = spec.With({"selector", "matchLabels"}, labels);
  if (plural == "cronjobs") spec = Obj({{"schedule", "0 0 1 1 *"}, {"jobTemplate", Obj({{"spec", spec}})}});
  const Value object = plural == "pods" ? pod : plural == "podtemplates" ? spec : Obj({{"spec", spec}});
  return Send(
      t, "POST",
      PathTo(t, {is_batch  ? "batch"
                 : is_apps ? "apps"
                           : "",
                 "v1", plural}) +
          "?dryRun=All",
      {.content_type = "application/json", .body = api::ToJson(object.With({"metadata", "name"}, NameOf(pod)))});
}

// Other warnings have other causes, such as a deprecated annotation, but Pod Security may also word its own
// differently.
Value ResultOf(const Exchange& answer, bool& knows_wording) {
  if (answer.status >= 300) return answer.status == 403 ? "rejected" : answer.status == 422 ? "invalid" : answer.text;
  const auto warnings = answer.headers.All("warning");
  const auto is_own = [](std::string_view text) { return text.find("PodSecurity") != std::string_view::npos; };
  if (std::ranges::none_of(warnings, is_own))
    return warnings.empty() || knows_wording ? "admitted" : "admitted with another warning";
  knows_wording = true;
  return "admitted with a warning";
}

void CheckQuery(Trial& t, Judge& judge, const Value& query, const std::vector<Standard>& modes, bool& knows_wording) {
  Value pod = SecuredPod(t.Name("pod"), query["changes"], query["inherits"].AsString());
  const Value ephemeral = pod["spec"]["ephemeralContainers"];
  const std::string plural = ephemeral.is_null() ? query["resource"].str() : "pods";
  if (!ephemeral.is_null())
    pod = SecuredPod(t.Name("stored"), {}, "yes").With({"spec", "ephemeralContainers"}, ephemeral);
  Value judged;
  const auto send = [&] {
    const Exchange answer =
        ephemeral.is_null()
            ? CreateInDryRun(t, plural, pod)
            : Send(t, "PATCH", PathTo(t, client::kPods, NameOf(pod)) + "/ephemeralcontainers?dryRun=All",
                   {.content_type = "application/merge-patch+json",
                    .body = api::ToJson(Value().With({"spec", "ephemeralContainers"}, ephemeral))});
    // The server drops the fields of disabled features, and admission may harden a pod.
    judged = pod;
    const Value& spec = answer.body["spec"];
    for (const Value& made :
         {answer.body, answer.body["template"], spec["template"], spec.At({"jobTemplate", "spec", "template"})}) {
      if (made["spec"].Has("containers")) judged = made;
    }
    return ResultOf(answer, knows_wording);
  };
  const auto allowed = [&](const Reading& reading) {
    const Compliance enforced = plural == "pods" ? ComplianceOf(judged, modes[0], reading) : Compliance::kMet;
    const Compliance warned = ComplianceOf(judged, modes[1], reading);
    std::vector<Value> results = {"invalid"};  // some changes do not go together
    if (enforced != Compliance::kMet) results.emplace_back("rejected");
    if (enforced == Compliance::kViolated) return results;
    if (warned != Compliance::kMet) results.emplace_back("admitted with a warning");
    if (warned != Compliance::kViolated) results.emplace_back("admitted");
    results.emplace_back("admitted with another warning");
    return results;
  };
  const std::string result = judge.Await(kModes, "the pod " + api::ToJson(query), send, allowed).str();
  t.Saw(result.ends_with("warning") ? "warned" : result);
}

void CheckLevels(Trial& t, const Value& input, int64_t release, bool& knows_wording) {
  std::vector<Standard> modes;
  Value labels;
  for (const std::string mode : {"pod-security.kubernetes.io/enforce", "pod-security.kubernetes.io/warn"}) {
    const int64_t version = std::min(input["versions"][modes.size()].AsInt(), release);
    modes.push_back({input["levels"][modes.size()].str(), version == 0 ? release : version});
    labels = labels.With(mode, modes.back().level)
                 .With(mode + "-version", version == 0 ? "latest" : "v1." + std::to_string(version));
  }
  t.MustPatch(client::kNamespaces, t.ns(), client::PatchType::kMerge, Value().With({"metadata", "labels"}, labels));
  if (api::ToJson(input).find(R"("place":"ephemeral")") != std::string::npos)
    t.MustCreate(client::kPods, SecuredPod(t.Name("stored"), {}, "yes"));
  Judge judge(t, {kAllowsBufferSysctls, kAllowsImageVolumes});
  for (const Value& query : input["queries"].items()) CheckQuery(t, judge, query, modes, knows_wording);
  judge.Finish();
}

}  // namespace

BEHAVIOUR("properties/admission/pod-security") {
  NeedNoSidecars(t);
  t.LeaveAlone(PodAspect::kSecurity);
  t.LeaveAlone(PodAspect::kNamespaceLevel);
  const int64_t release = ReleaseOf(t);
  const Value plain =
      t.Must(t.Create(client::kPods, SecuredPod("plain", {}, "yes"), {.dry_run = true}), "create a restricted pod");
  if (ComplianceOf(plain, {"restricted", release}, {}) != Compliance::kMet)
    t.NotApplicable("admission adds fields to pods that the level restricted forbids");
  bool knows_wording = false;
  CheckModel(t, {.generate = DrawLevels,
                 .check = [&](Trial& trial, const Value& input) { CheckLevels(trial, input, release, knows_wording); },
                 .outcomes = {"admitted", "warned", "rejected"},
                 .trials = 90,
                 .at_once = 4,
                 .own_namespaces = true});
}

}  // namespace kp::conformance
