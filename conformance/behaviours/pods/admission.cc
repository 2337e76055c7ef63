// What the API makes of a pod before any node has it.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/controllers/scenario.h"
#include "conformance/behaviours/pods/pods.h"
#include "conformance/behaviours/pods/pull_policy.h"
#include "conformance/test_image.h"
#include "reference/client/resources.h"

namespace kp::conformance {

using client::kPods;

namespace {

Value Resources(const Value& requests, const Value& limits) {
  Value resources = Value::EmptyObject();
  if (!requests.is_null()) resources = resources.With("requests", requests);
  if (!limits.is_null()) resources = resources.With("limits", limits);
  return resources;
}

Value WithResources(const Value& pod, const Value& resources) {
  return pod.With({"spec", "containers"}, Arr({pod["spec"]["containers"][0].With("resources", resources)}));
}

std::string QosOf(Context& t, std::string_view name, const Value& resources) {
  return t.MustCreate(kPods, WithResources(IdlePod(name), resources)).At({"status", "qosClass"}).str();
}

Value TolerationFor(const Value& pod, std::string_view key) {
  for (const Value& toleration : pod["spec"]["tolerations"].items()) {
    if (toleration["key"].AsString() == key) return toleration;
  }
  return Value();
}

// What pods without a class have: a cluster may have a class for them.
Value UsualClass(Context& t) {
  for (const Value& each : t.MustList(client::kPriorityClasses)) {
    if (each["globalDefault"].AsBool()) return each;
  }
  return Obj({{"value", 0}, {"preemptionPolicy", "PreemptLowerPriority"}});
}

// The volume that a container has where clients look for their token.
std::string TokenMountOf(const Value& container) {
  for (const Value& mount : container["volumeMounts"].items()) {
    if (mount["mountPath"].AsString() == "/var/run/secrets/kubernetes.io/serviceaccount") return mount["name"].str();
  }
  return "";
}

}  // namespace

BEHAVIOUR("pods/defaults/of-the-pod") {
  t.LeaveAlone(PodAspect::kScheduling);
  t.LeaveAlone(PodAspect::kSecurity);
  Value pod = t.MustCreate(kPods, IdlePod("p").Without({"spec", "terminationGracePeriodSeconds"}));
  const Value& spec = pod["spec"];
  t.Cite("4545a55ea7 64edfc0881");
  t.ExpectEq(spec["restartPolicy"], "Always", "restartPolicy");
  t.Cite("69ef632889 d4f4fac9e8");
  t.ExpectEq(spec["dnsPolicy"], "ClusterFirst", "dnsPolicy");
  t.Cite("0a9e84db14 0e3c82430e 5a8aa64d13");
  t.ExpectEq(spec["terminationGracePeriodSeconds"], 30, "terminationGracePeriodSeconds");
  t.Cite("2c893be4dd ed9161b172 f3e9c69812");
  t.ExpectEq(spec["schedulerName"], "default-scheduler", "schedulerName");
  t.Cite("bb8a47914b");
  t.ExpectEq(spec["enableServiceLinks"], true, "enableServiceLinks");
  t.EndCitation();
  t.Expect(spec["securityContext"].is_object(), "there is a securityContext");
  t.ExpectEq(spec["serviceAccountName"], "default", "serviceAccountName");
  const Value usual = UsualClass(t);
  t.Cite("54f53b54b5 9621a8762e");
  t.ExpectEq(spec["priority"], usual["value"], "priority");
  t.Cite("673815a70d");
  t.ExpectEq(spec["preemptionPolicy"], usual["preemptionPolicy"], "preemptionPolicy");
  t.Cite("b0d324136a");
  t.ExpectEq(pod.At({"status", "phase"}), "Pending", "the first phase");
}

BEHAVIOUR("pods/defaults/of-containers") {
  const Value cores = Obj({{"resource", "limits.cpu"}});
  Value moving = Obj({{"name", "moving"},
                      {"image", TestRepository()},
                      {"ports", Arr({Obj({{"containerPort", 80}})})},
                      {"env", Arr({Obj({{"name", "A"}, {"valueFrom", Obj({{"resourceFieldRef", cores}})}})})},
                      {"livenessProbe", Obj({{"httpGet", Obj({{"port", 80}})}})}});
  Value fixed = Obj({{"name", "fixed"}, {"image", UnusedImage("v1")}});
  const Value sent = IdlePod("p")
                         .With({"spec", "containers"}, Arr({moving, fixed}))
                         .With({"spec", "volumes"}, Arr({Obj({{"name", "scratch"}})}));
  // A template gets the same defaults, and admission does not replace its pull policy.
  const Value pod = AlwaysPullsImages(t) ? t.MustCreate(client::kPodTemplates,
                                                        Named("p").With({"template", "spec"}, sent["spec"]))["template"]
                                         : t.MustCreate(kPods, sent);
  moving = ContainerOf(pod, "moving");
  fixed = ContainerOf(pod, "fixed");
  t.Cite("173bb72371");
  t.ExpectEq(moving["imagePullPolicy"], "Always", "imagePullPolicy of an image without tag");
  t.Cite("2420a27a57");
  t.ExpectEq(fixed["imagePullPolicy"], "IfNotPresent", "imagePullPolicy of an image with a tag");
  t.Cite("378205d0a8 f4e6a97824");
  t.ExpectEq(moving["terminationMessagePath"], "/dev/termination-log", "terminationMessagePath");
  t.Cite("073cc8e85d 6d46f052b0 d368d0e93c");
  t.ExpectEq(moving["terminationMessagePolicy"], "File", "terminationMessagePolicy");
  t.Cite("2a1d8d87a5");
  t.ExpectEq(moving["ports"][0]["protocol"], "TCP", "protocol of a port");
  t.EndCitation();
  t.ExpectEq(moving["env"][0]["valueFrom"]["resourceFieldRef"]["divisor"], "0", "divisor of an amount");
  const Value& probe = moving["livenessProbe"];
  t.Cite("a293512ff2 dc18939c8f");
  t.ExpectEq(probe["timeoutSeconds"], 1, "timeoutSeconds of a probe");
  t.Cite("beda1c3e5e d5f75552bd");
  t.ExpectEq(probe["periodSeconds"], 10, "periodSeconds of a probe");
  t.Cite("18edd2a532 a9c991f7b1");
  t.ExpectEq(probe["successThreshold"], 1, "successThreshold of a probe");
  t.Cite("0de2d2f779 ecb510f045");
  t.ExpectEq(probe["failureThreshold"], 3, "failureThreshold of a probe");
  t.Cite("9d929c6152");
  t.ExpectEq(probe["httpGet"]["path"], "/", "path of an HTTP probe");
  t.Cite("040cdb8928 538c85d1fd");
  t.ExpectEq(probe["httpGet"]["scheme"], "HTTP", "scheme of an HTTP probe");
  t.EndCitation();
  const auto volumes = pod["spec"]["volumes"].items();
  const auto scratch = std::ranges::find(volumes, Value("scratch"), [](const Value& each) { return each["name"]; });
  t.Expect(scratch != volumes.end(), "the pod has its volume");
  t.ExpectEq((*scratch)["emptyDir"], Value::EmptyObject(), "a volume without source");
}

BEHAVIOUR("pods/admission/annotated-profiles-become-fields") {
  const Value idle = IdlePod("p");
  const std::string key = "container.apparmor.security.beta.kubernetes.io/";
  const std::string name = idle["spec"]["containers"][0]["name"].str();
  const Value annotated = idle.With({"metadata", "annotations", key + name}, "runtime/default");
  const Value pod = t.Must(t.Create(kPods, annotated, {.dry_run = true}), "create a pod with the annotation");
  t.ExpectEq(ContainerOf(pod, name)["securityContext"]["appArmorProfile"]["type"], "RuntimeDefault",
             "the container's profile");
}

BEHAVIOUR("pods/admission/tolerates-lost-nodes-for-five-minutes") {
  Value own = Obj({{"key", "node.kubernetes.io/not-ready"},
                   {"operator", "Exists"},
                   {"effect", "NoExecute"},
                   {"tolerationSeconds", 7}});
  Value pod = t.MustCreate(kPods, IdlePod("p"));
  std::string setting;
  t.Cite("12caf81571 497716652b c5338b9cc8 f03b4818bf");
  for (std::string_view key : {"node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"}) {
    Value toleration = TolerationFor(pod, key);
    t.ExpectEq(toleration["effect"], "NoExecute", "effect of the toleration of " + std::string(key));
    t.ExpectEq(toleration["operator"], "Exists", "operator of the toleration of " + std::string(key));
    const Value& seconds = toleration["tolerationSeconds"];
    if (IsRemote(t) && seconds.is_int() && seconds != Value(300)) {
      setting = "--default-" + std::string(key.substr(key.find('/') + 1)) +
                "-toleration-seconds=" + std::to_string(seconds.AsInt());
    } else {
      t.ExpectEq(seconds, 300, "seconds of the toleration of " + std::string(key));
    }
  }
  t.Step("the pod's own toleration is kept");
  pod = t.MustCreate(kPods, IdlePod("own").With({"spec", "tolerations"}, Arr({own})));
  t.ExpectEq(TolerationFor(pod, "node.kubernetes.io/not-ready")["tolerationSeconds"], 7, "the pod's own seconds");
  const auto tolerations = pod["spec"]["tolerations"].items();
  t.ExpectEq(std::ranges::count_if(tolerations, [&](const Value& each) { return each["key"] == own["key"]; }), 1,
             "tolerations of nodes that are not ready");
  t.Cite("497716652b f03b4818bf");
  if (!setting.empty())
    t.NotApplicable(reports::Inferred("default-toleration-seconds",
                                      "a default toleration does not last 300 seconds, as with " + setting));
}

BEHAVIOUR("pods/admission/mounts-a-token-of-its-account") {
  // Hardened clusters turn the token off for the ServiceAccounts that do not ask for it.
  t.MustCreate(client::kServiceAccounts, Named("robot").With("automountServiceAccountToken", true));
  Value idle = IdlePod("p").With({"spec", "serviceAccountName"}, "robot");
  const Value container = idle["spec"]["containers"][0];
  idle = idle.With({"spec", "containers"}, Arr({container, container.With("name", "second")}))
             .With({"spec", "initContainers"}, Arr({container.With("name", "first")}));
  Value pod = t.MustCreate(kPods, idle);
  t.Cite("17404b578c 368dd401b5 6b73d2898c 70e6c9517a 9c990d3ec6 d3b5d8ca21 f4cd899630");
  std::string volume = TokenMountOf(ContainerOf(pod, "c"));
  t.Expect(volume.starts_with("kube-api-access-"), "a volume is mounted where clients look for the token");
  t.ExpectEq(TokenMountOf(ContainerOf(pod, "second")), volume, "the same in the second container");
  t.ExpectEq(TokenMountOf(ContainerOf(pod, "first")), volume, "and in the init container");
  Value sources;
  for (const Value& v : pod["spec"]["volumes"].items()) {
    if (v["name"].AsString() == volume) sources = v["projected"]["sources"];
  }
  bool token = false;
  bool root = false;
  bool ns = false;
  for (const Value& source : sources.items()) {
    token |= source["serviceAccountToken"]["path"].AsString() == "token";
    root |= source["configMap"]["name"].AsString() == "kube-root-ca.crt";
    ns |= source["downwardAPI"]["items"][0]["path"].AsString() == "namespace";
  }
  t.Expect(token && root && ns, "the volume holds token, ca.crt and namespace");
  t.EndCitation();
  pod = t.MustCreate(kPods,
                     idle.With({"metadata", "name"}, "without").With({"spec", "automountServiceAccountToken"}, false));
  t.Expect(TokenMountOf(ContainerOf(pod, "c")).empty(), "no mount if the pod opts out");
}

BEHAVIOUR("pods/admission/priority-comes-from-a-class") {
  try {
    const Value pod = t.MustCreate(kPods, IdlePod("p").With({"spec", "priorityClassName"}, "system-cluster-critical"));
    t.ExpectEq(pod["spec"]["priority"], 2000000000, "the priority of the class");
  } catch (const TestEnd& end) {
    // Some clusters keep the classes of the system to some namespaces, by a quota.
    if (end.message.find("insufficient quota") == std::string::npos) throw;
    t.Step("left out: " + end.message);
  }
  t.Cite("3e135f0e82 dbc6547de9");
  t.ExpectError(t.Create(kPods, IdlePod("own").With({"spec", "priority"}, 7)), 403, "Forbidden",
                "must not be provided in pod spec");
  t.Cite("75ae37851c");
  t.ExpectError(t.Create(kPods, IdlePod("none").With({"spec", "priorityClassName"}, "no-such-class")), 403, "Forbidden",
                "no PriorityClass with name no-such-class was found");
}

BEHAVIOUR("pods/resources/requests-default-to-limits") {
  Value limits = Obj({{"cpu", "200m"}, {"memory", "64Mi"}});
  Value pod = t.MustCreate(kPods, WithResources(IdlePod("p"), Resources(Obj({{"cpu", "100m"}}), limits)));
  const Value& requests = ContainerOf(pod, "c")["resources"]["requests"];
  t.Cite("3809ac05b2");
  t.ExpectEq(requests["cpu"], "100m", "the request that was given");
  t.Cite("0ff6832c50 3809ac05b2");
  t.ExpectEq(requests["memory"], "64Mi", "the request that was not given");
}

BEHAVIOUR("pods/resources/request-above-limit-is-refused") {
  Value resources = Resources(Obj({{"cpu", "300m"}}), Obj({{"cpu", "200m"}}));
  t.Cite("fdf531148e");
  api::ApiStatus status = t.MustFail(t.Create(kPods, WithResources(IdlePod("p"), resources)), 422, "Invalid",
                                     "must be less than or equal to cpu limit");
  t.Expect(NamesField(status, "spec.containers[0].resources.requests"),
           "the cause names spec.containers[0].resources.requests: " + status.ToString());
  t.EndCitation();
  t.ExpectError(t.Get(kPods, "p"), 404, "NotFound");
}

BEHAVIOUR("pods/resources/class-of-service") {
  NeedNoSidecars(t);
  t.LeaveAlone(PodAspect::kResources);
  Value full = Obj({{"cpu", "100m"}, {"memory", "64Mi"}});
  t.Cite("10043cf07e 68c4eb7ed0 dc47136e06");
  t.ExpectEq(QosOf(t, "none", Value::EmptyObject()), "BestEffort", "class of a pod that asks for nothing");
  t.Cite("10043cf07e dc47136e06 e2ec1a5833");
  t.ExpectEq(QosOf(t, "equal", Resources(full, full)), "Guaranteed", "class of a pod whose requests are its limits");
  t.Cite("0ff6832c50 10043cf07e dc47136e06");
  t.ExpectEq(QosOf(t, "limits", Resources(Value(), full)), "Guaranteed", "class of a pod with limits alone");
  t.Cite("10043cf07e dc47136e06 dfffd56ba9");
  t.ExpectEq(QosOf(t, "less", Resources(Obj({{"cpu", "50m"}}), full)), "Burstable",
             "class of a pod that asks for less than its limit");
  t.Cite("10043cf07e dc47136e06");
  t.ExpectEq(QosOf(t, "cpu", Resources(Obj({{"cpu", "50m"}}), Obj({{"cpu", "50m"}}))), "Burstable",
             "class of a pod without memory limit");
}

BEHAVIOUR("pods/update/image-may-change-others-may-not") {
  Value pod = t.MustCreate(kPods, IdlePod("p"));
  Value image = Arr({Obj({{"name", "c"}, {"image", UnusedImage("v2")}})});
  Value changed = t.MustPatch(kPods, "p", client::PatchType::kStrategic, Obj({{"spec", Obj({{"containers", image}})}}));
  t.ExpectEq(TagOf(ContainerOf(changed, "c")["image"]), "v2", "the image's tag");
  t.Cite("b695461e2d");
  for (const Value& spec : {Obj({{"restartPolicy", "Never"}}), Obj({{"terminationGracePeriodSeconds", 99}}),
                            Obj({{"hostname", "other"}})}) {
    api::ApiStatus status = t.MustFail(t.Patch(kPods, "p", client::PatchType::kMerge, Obj({{"spec", spec}})), 422,
                                       "Invalid", "pod updates may not change fields");
    t.Expect(NamesField(status, "spec"), "the cause names spec: " + status.ToString());
  }
  t.ExpectEq(t.MustGet(kPods, "p")["spec"], changed["spec"], "the spec after the refused updates");
}

BEHAVIOUR("pods/update/deadline-may-only-shrink") {
  t.MustCreate(kPods, IdlePod("p").With({"spec", "activeDeadlineSeconds"}, 100));
  auto set = [&](int seconds) {
    return t.Patch(kPods, "p", client::PatchType::kMerge, Obj({{"spec", Obj({{"activeDeadlineSeconds", seconds}})}}));
  };
  t.ExpectEq(t.Must(set(50), "lower the deadline")["spec"]["activeDeadlineSeconds"], 50, "the lower deadline");
  t.ExpectInvalid(set(60), "spec.activeDeadlineSeconds", "must be less than or equal to previous value");
}

BEHAVIOUR("pods/update/counts-changes-of-the-spec") {
  t.KeepContainersAlive();
  const Value limited = Pod("p").With({"spec", "activeDeadlineSeconds"}, 5000);
  const Value made = t.MustCreate(kPods, limited.With({"metadata", "generation"}, 100));
  t.Cite("0cf828c0df");
  t.ExpectEq(made["metadata"]["generation"], 1, "the generation of a new pod, whatever it asks for");
  t.EndCitation();
  AwaitReadyPod(t, "p");
  const auto patch = [&](const Value& change) {
    return t.MustPatch(kPods, "p", client::PatchType::kMerge, change)["metadata"]["generation"].AsInt();
  };
  const auto await_seen = [&](int64_t generation) {
    t.EventuallyObject(kPods, "p", "its node has seen generation " + std::to_string(generation), [&](const Value& pod) {
      return pod["status"]["observedGeneration"].AsInt() == generation &&
             ConditionOf(pod, "Ready")["observedGeneration"].AsInt() == generation;
    });
  };
  await_seen(1);
  const auto mark = [](const Value& meta) { return Obj({{"metadata", meta}}); };
  t.ExpectEq(patch(mark(Obj({{"annotations", Obj({{"a", "b"}})}}))), int64_t{1}, "after a change of its metadata");
  t.ExpectEq(patch(mark(Obj({{"generation", 7}}))), int64_t{1}, "after an attempt to set it");
  constexpr int kChanges = 499;
  t.Cite("0cf828c0df");
  for (int i = 1; i <= kChanges; ++i) patch(Obj({{"spec", Obj({{"activeDeadlineSeconds", 5000 - i}})}}));
  t.ExpectEq(t.MustGet(kPods, "p")["metadata"]["generation"], 1 + kChanges, "after many changes of its spec");
  t.Cite("188939ca51 573edb9a05 8d0b498075 ced986af65");
  await_seen(1 + kChanges);
  t.EndCitation();
  client::DeleteOptions patient;
  patient.grace_period_seconds = 60;
  t.MustDelete(kPods, "p", patient);
  t.ExpectEq(t.MustGet(kPods, "p")["metadata"]["generation"], 2 + kChanges, "when it is being deleted");
}

BEHAVIOUR("pods/update/gates-may-only-go") {
  const auto gates = [](std::initializer_list<Value> names) {
    std::vector<Value> list;
    for (const Value& name : names) list.push_back(Obj({{"name", name}}));
    return Obj({{"schedulingGates", Value::Array(std::move(list))}});
  };
  const auto change = [&](const Value& spec) {
    return t.Patch(kPods, "p", client::PatchType::kMerge, Obj({{"spec", spec}}));
  };
  const Value pod = Pod("p").With({"spec", "schedulingGates"}, gates({"a", "b"})["schedulingGates"]);
  t.ExpectInvalid(t.Create(kPods, pod.With({"spec", "nodeName"}, "n")), "spec.nodeName",
                  "cannot be set until all schedulingGates have been cleared");
  t.MustCreate(kPods, pod.With({"spec", "nodeSelector"}, Obj({{"disk", "ssd"}})));
  t.Cite("7296da2975");
  const api::ApiStatus refused = t.MustFail(change(gates({"a", "c"})), 422, "Invalid", "only deletion is allowed");
  t.Expect(NamesField(refused, "spec.schedulingGates[1].name"), "the cause names the gate: " + refused.ToString());
  t.ExpectInvalid(change(Obj({{"nodeSelector", Obj({{"disk", "hdd"}})}})), "spec.nodeSelector",
                  "only additions to spec.nodeSelector");
  t.Must(change(Obj({{"nodeSelector", Obj({{"kubeproof.test/no-node", "has-this"}})}})),
         "narrow the choice of its node");
  t.Must(change(gates({"b"})), "remove a gate");
  t.Must(change(gates({})), "remove the last one");
  t.ExpectInvalid(change(gates({"b"})), "spec.schedulingGates", "only deletion is allowed");
  t.EndCitation();
  t.ExpectInvalid(change(Obj({{"nodeSelector", Obj({{"other", "label"}})}})), "spec",
                  "pod updates may not change fields");
}

BEHAVIOUR("pods/admission/reuses-an-existing-token-volume") {
  const Value pod = scenario::Merged(
      IdlePod("p"), "spec: {automountServiceAccountToken: true, volumes: [{name: kube-api-access-own, emptyDir: {}}]}");
  const Value made = t.Must(t.Create(kPods, pod, {.dry_run = true}), "create the pod");
  t.ExpectEq(TokenMountOf(ContainerOf(made, "c")), "kube-api-access-own", "the volume at the path of the token");
  const auto is_token = [](const Value& volume) { return volume["name"].AsString().starts_with("kube-api-access-"); };
  t.Expect(std::ranges::count_if(made["spec"]["volumes"].items(), is_token) == 1, "no second token volume is added");
}

BEHAVIOUR("pods/admission/enforces-mountable-secrets") {
  t.LeaveAlone(PodAspect::kPullSecrets);
  using scenario::Merged;
  t.MustCreate(client::kServiceAccounts,
               Merged(Named("robot"), "secrets: [{name: listed}], imagePullSecrets: [{name: listed}]")
                   .With({"metadata", "annotations", "kubernetes.io/enforce-mountable-secrets"}, "true"));
  const Value pod = IdlePod("p").Without({"spec", "imagePullSecrets"}).With({"spec", "serviceAccountName"}, "robot");
  const auto with_container = [&](const std::string& fields) {
    return pod.With({"spec", "containers"}, Arr({Merged(Container("c"), fields)}));
  };
  const auto pods_using = [&](const std::string& secret) {
    return std::vector<Value>{
        Merged(pod, "spec: {volumes: [{name: v, secret: {secretName: " + secret + "}}]}"),
        Merged(pod, "spec: {imagePullSecrets: [{name: " + secret + "}]}"),
        with_container("env: [{name: A, valueFrom: {secretKeyRef: {key: k, name: " + secret + "}}}]"),
        with_container("envFrom: [{secretRef: {name: " + secret + "}}]")};
  };
  t.Cite("1907a52a1d 3c7773bdc1 d6391d2dbb e2e12d2bf9 e420b8f7a2");
  for (const Value& each : pods_using("listed"))
    t.Must(t.Create(kPods, each, {.dry_run = true}), "use a listed Secret");
  t.Cite("1907a52a1d 3c7773bdc1 c26ae6e486 d6391d2dbb e2e12d2bf9 e420b8f7a2");
  for (const Value& each : pods_using("other")) {
    t.ExpectError(t.Create(kPods, each, {.dry_run = true}), 403, "Forbidden", "does not reference");
  }
  t.EndCitation();
  t.MustCreate(kPods, pod);
  const Value debugger =
      Merged(Obj({{"image", Container("c")["image"]}}), "name: debugger, envFrom: [{secretRef: {name: other}}]");
  const Value patch = Obj({}).With({"spec", "ephemeralContainers"}, Arr({debugger}));
  t.Eventually("an ephemeral container cannot use the other Secret", [&] {
    const auto result = t.Patch(kPods, "p", client::PatchType::kMerge, patch, "ephemeralcontainers", {.dry_run = true});
    return !result.ok() && t.Says(result.error().message(), "does not reference");
  });
}

BEHAVIOUR("pods/update/removing-the-last-gate-may-only-narrow") {
  t.MustCreate(kPods, scenario::Merged(scenario::UnscheduledPod("p"),
                                       "spec: {schedulingGates: [{name: a}], nodeSelector: {disk: ssd}}"));
  const auto release = [&](const std::string& selector) {
    return t.Patch(kPods, "p", client::PatchType::kMerge,
                   scenario::Fields("spec: {schedulingGates: null, nodeSelector: {" + selector + "}}"));
  };
  for (const char* selector : {"disk: hdd", "disk: null"}) {
    t.ExpectInvalid(release(selector), "spec.nodeSelector", "only additions to spec.nodeSelector");
  }
  scenario::ExpectFields(t, t.Must(release("rack: a"), "remove the gate and add an entry"),
                         "spec: {schedulingGates: null, nodeSelector: {disk: ssd, rack: a}}");
}

}  // namespace kp::conformance
