// The exact bounds of ResourceQuotas and LimitRanges, and the objects to which they apply.
#include "conformance/behaviour.h"
#include "conformance/behaviours/api/custom.h"
#include "conformance/behaviours/config/bounds.h"
#include "conformance/behaviours/controllers/scenario.h"
#include "conformance/behaviours/pods/pods.h"
#include "conformance/behaviours/storage/storage.h"
#include "reference/api/quantity.h"

namespace kp::conformance {

using client::kLimitRanges;
using client::kPersistentVolumeClaims;
using client::kPods;
using client::kResourceQuotas;
using client::kServices;
using client::PatchType;
using things::Parsed;

namespace {

Value IdlePodWith(std::string_view resources) {
  return IdlePod("a").With({"spec", "containers"}, Arr({Container("c").With("resources", Parsed(resources))}));
}

// An empty `denial` expects success.
void ExpectAdmission(Context& t, const Context::ApiResult& result, std::string_view denial) {
  if (!denial.empty()) return t.ExpectError(result, 403, "Forbidden", denial);
  t.Must(result, "a request within the bounds");
}

void TryPod(Context& t, const Value& pod, std::string_view denial) {
  ExpectAdmission(t, t.Create(kPods, pod, {.dry_run = true}), denial);
}

void AwaitPodDenial(Context& t, const Value& pod, const std::string& denial) {
  t.Eventually("a pod is rejected with: " + denial, [&] {
    const auto result = t.Create(kPods, pod, {.dry_run = true});
    return !result.ok() && t.Says(result.error().message(), denial);
  });
}

// Waits for the usage of the quota "q". Kubernetes may count from a stale cache, and then not again for minutes, so
// this raises the limit after each count with another result.
void AwaitRecount(Context& t, const std::string& resource, const std::string& expected) {
  t.Eventually("the usage of " + resource + " is " + expected, [&] {
    const Value quota = t.MustGet(kResourceQuotas, "q");
    if (quota["status"]["used"][resource] == Value(expected)) return true;
    const Value& hard = quota["spec"]["hard"];
    if (quota["status"]["hard"] != hard) return false;
    const api::Quantity raised = api::Quantity::OrZero(hard[resource]) + api::Quantity::FromInt(1);
    t.MustPatch(kResourceQuotas, "q", PatchType::kMerge, Obj({}).With({"spec", "hard", resource}, raised.ToString()));
    return false;
  });
}

Value RangeOf(std::string_view limits) { return Named("range").With({"spec", "limits"}, Parsed(limits)); }

}  // namespace

BEHAVIOUR("config/quota/bounds-each-compute-resource-exactly") {
  t.LeaveAlone(PodAspect::kEphemeralStorage);
  LimitUse(t, "q",
           Parsed("{requests.ephemeral-storage: 1Gi, limits.ephemeral-storage: 2Gi, hugepages-2Mi: 4Mi, "
                  "requests.kubeproof.test/widgets: '2'}"));
  t.Cite("6a8a5752af af2b426e4d f923d5f717");
  for (const auto& [resources, denial] : {
           std::pair("{}", ""),
           {"{requests: {ephemeral-storage: 1024Mi}, limits: {ephemeral-storage: 2Gi}}", ""},
           {"{limits: {ephemeral-storage: 1025Mi}}", "requested: requests.ephemeral-storage=1025Mi"},
           {"{requests: {ephemeral-storage: 1Gi}, limits: {ephemeral-storage: 3Gi}}",
            "requested: limits.ephemeral-storage=3Gi"},
           {"{limits: {memory: 1Gi, hugepages-2Mi: 4Mi}}", ""},
           {"{limits: {memory: 1Gi, hugepages-2Mi: 6Mi}}", "requested: hugepages-2Mi=6Mi"},
           {"{limits: {kubeproof.test/widgets: '2', kubeproof.test/others: '9'}}", ""},
           {"{limits: {kubeproof.test/widgets: '3'}}", "requested: requests.kubeproof.test/widgets=3"},
       }) {
    t.Step(resources);
    TryPod(t, IdlePodWith(resources), denial);
  }
}

BEHAVIOUR("config/quota/all-scopes-must-match") {
  LimitUse(t, "q", Parsed("{pods: '0'}"), Parsed(R"({scopes: [NotTerminating], scopeSelector: {matchExpressions: [
      {scopeName: PriorityClass, operator: NotIn, values: [unused]},
      {scopeName: CrossNamespacePodAffinity, operator: Exists}]}})"));
  const Value local = Parsed("{topologyKey: kubernetes.io/hostname}");
  t.Cite("0c809857e0 167e060f89 3f992605a4 8e75bf5bbe 98c3303b86 be8235613f");
  for (const char* kind : {"podAffinity", "podAntiAffinity"}) {
    t.Step(kind);
    for (const Value& term :
         {local, local.With("namespaces", Arr({"other"})), local.With("namespaceSelector", Obj({}))}) {
      const Value required = Obj({{"requiredDuringSchedulingIgnoredDuringExecution", Arr({local, term})}});
      const Value preferred = Obj({{"preferredDuringSchedulingIgnoredDuringExecution",
                                    Arr({Obj({{"weight", 1}, {"podAffinityTerm", term}})})}});
      for (const Value& affinity : {required, preferred}) {
        const Value pod = IdlePod("a").With({"spec", "affinity", kind}, affinity);
        TryPod(t, pod, term == local ? "" : "exceeded quota: q");
        TryPod(t, pod.With({"spec", "activeDeadlineSeconds"}, 60), "");
      }
    }
  }
}

BEHAVIOUR("config/quota/updates-are-charged-the-difference") {
  const auto service = [](int count) {
    Value ports;
    for (int i = 1; i <= count; ++i) ports = ports.Append(Obj({{"name", "p" + std::to_string(i)}, {"port", i}}));
    return Named("s").With("spec", Obj({{"type", "NodePort"}, {"ports", ports}}));
  };
  CreateCountableService(t, service(2));
  const auto await_limit = [&](const char* limit) {
    AwaitKnown(t, kResourceQuotas, [&](const Value& quota) {
      return quota["status"]["hard"]["services.nodeports"] == Value(limit) &&
             quota["status"]["used"]["services.nodeports"] == Value("2");
    });
  };
  const auto update = [&](const Value& patch, std::string_view denial) {
    ExpectAdmission(t, t.Patch(kServices, "s", PatchType::kMerge, patch, "", {.dry_run = true}), denial);
  };
  LimitUse(t, "q", Parsed("{services: '1', services.nodeports: '3', services.loadbalancers: '0'}"));
  await_limit("3");
  update(service(3), "");
  update(service(4), "requested: services.nodeports=2");
  update(Parsed("{spec: {type: LoadBalancer}}"), "requested: services.loadbalancers=1, used");
  t.Step("lower one limit below the usage, and remove another");
  t.MustPatch(kResourceQuotas, "q", PatchType::kMerge,
              Parsed("{spec: {hard: {services.nodeports: '0', services.loadbalancers: null}}}"));
  await_limit("0");
  update(service(3), "requested: services.nodeports=1");
  update(service(1), "");
  update(Parsed("{spec: {type: LoadBalancer}}"), "");
}

BEHAVIOUR("config/quota/charges-defaults-and-overhead") {
  NeedNoSidecars(t);
  t.LeaveAlone(PodAspect::kResources);
  const std::string runtime = t.UniqueName("runtime");
  t.MustCreate({"node.k8s.io", "v1", "runtimeclasses", false},
               Named(runtime).With("handler", "runc").With({"overhead", "podFixed", "cpu"}, "50m"));
  t.MustCreate(kLimitRanges, RangeOf("[{type: Container, default: {cpu: 300m}, defaultRequest: {cpu: 100m}}]"));
  LimitUse(t, "q", Parsed("{cpu: 200m, limits.cpu: 600m}"));
  const Value pod = IdlePod("a").With({"spec", "containers"}, Arr({Container("a"), Container("b")}));
  t.Cite("585dc5a779 eb10f17bed");
  AwaitPodDenial(t, pod.With({"spec", "runtimeClassName"}, runtime), "requested: cpu=250m,limits.cpu=650m");
  TryPod(t, pod, "");
}

BEHAVIOUR("config/limits/bounds-are-inclusive-and-follow-edits") {
  NeedNoSidecars(t);
  t.LeaveAlone(PodAspect::kResources);
  t.MustCreate(kLimitRanges, RangeOf(R"([{type: PersistentVolumeClaim, min: {storage: 1Gi}},
      {type: Container, min: {cpu: 100m}, max: {cpu: '1'}, maxLimitRequestRatio: {cpu: 2500m}},
      {type: Pod, min: {memory: 1Mi}, max: {memory: 1Gi}}])"));
  t.Cite("b9bc3e9b95");
  AwaitPodDenial(t, IdlePodWith("{}"), "minimum memory usage per Pod is 1Mi.  No request");
  for (const auto& [resources, denial] : {
           std::pair("{limits: {cpu: 100m, memory: 1Mi}}", ""),
           {"{limits: {cpu: 1000m, memory: 1024Mi}}", ""},
           {"{limits: {cpu: 99m, memory: 1Mi}}", "minimum cpu usage per Container"},
           {"{limits: {cpu: 1001m, memory: 1Mi}}", "maximum cpu usage per Container"},
           {"{limits: {memory: 1023Ki}}", "minimum memory usage per Pod"},
           {"{requests: {memory: 1Mi}}", "No limit is specified"},
           {"{requests: {cpu: 100m}, limits: {cpu: 250m, memory: 1Mi}}", ""},
           {"{requests: {cpu: 100m}, limits: {cpu: 251m, memory: 1Mi}}", "ratio"},
       }) {
    t.Step(resources);
    TryPod(t, IdlePodWith(resources), denial);
  }
  t.EndCitation();
  t.Step("replace the limits");
  t.MustPatch(kLimitRanges, "range", PatchType::kMerge, RangeOf("[{type: Container, max: {cpu: '2'}}]"));
  AwaitPodDenial(t, IdlePodWith("{limits: {cpu: '3'}}"), "per Container is 2");
  const Value pod = t.Must(t.Create(kPods, IdlePodWith("{}"), {.dry_run = true}), "create a pod without resources");
  t.ExpectEq(pod["spec"]["containers"][0]["resources"]["limits"]["cpu"], "2", "the new default");
}

BEHAVIOUR("config/limits/do-not-reach-a-namespace-with-a-similar-name") {
  NeedNoSidecars(t);
  t.LeaveAlone(PodAspect::kResources);
  const std::string other = NameOf(t.MustCreate(client::kNamespaces, Named(t.ns() + "x")));
  const auto await_denial = [&](const Value& pod, std::string_view denial) {
    t.Eventually("the other namespace rejects the pod", [&] {
      const auto result = t.CreateAt({kPods, other, "", ""}, pod, {.dry_run = true});
      return !result.ok() && t.Says(result.error().message(), denial);
    });
  };
  t.Must(t.CreateAt({kLimitRanges, other, "", ""}, RangeOf("[{type: Container, max: {cpu: 80m}}]")), "create a range");
  t.Must(t.CreateAt({kResourceQuotas, other, "", ""}, Named("q").With({"spec", "hard", "pods"}, "0")),
         "create a quota");
  const Value pod = IdlePodWith("{limits: {cpu: 100m}}");
  t.Cite("7e7683ba9b");
  await_denial(pod, "maximum cpu usage");
  t.Cite("7e7683ba9b b030c3dcf7 b272208766 c446018e70");
  await_denial(IdlePodWith("{}"), "exceeded quota");
  t.MustCreate(kPods, pod);
}

BEHAVIOUR("config/quota/counts-a-shrinking-pod-by-its-status") {
  NeedNoSidecars(t);
  t.LeaveAlone(PodAspect::kResources);
  const Value container = Container("c").With({"resources", "requests", "cpu"}, "100m");
  t.MustCreate(kPods, scenario::UnscheduledPod("a").With({"spec", "containers"}, Arr({container})));
  t.MustCreate(kResourceQuotas, Named("q").With({"spec", "hard", "requests.cpu"}, "1"));
  for (const std::string cpu : {"300m", "100m"}) {
    scenario::EditStatus(t, kPods, "a", "containerStatuses: [{name: c, resources: {requests: {cpu: " + cpu + "}}}]");
    AwaitRecount(t, "requests.cpu", cpu);
  }
  scenario::EditStatus(t, kPods, "a",
                       "containerStatuses: [{name: c, resources: {requests: {cpu: 50m}}}], "
                       "conditions: [{type: PodResizePending, status: 'True', reason: Infeasible}]");
  AwaitRecount(t, "requests.cpu", "50m");
}

BEHAVIOUR("config/quota/counts-the-allocated-size-of-a-claim") {
  t.MustCreate(kPersistentVolumeClaims, Claim("a", t.UniqueName("absent"), "1Gi"));
  scenario::EditStatus(t, kPersistentVolumeClaims, "a", "allocatedResources: {storage: 3Gi}");
  t.MustCreate(kResourceQuotas, Named("q").With({"spec", "hard", "requests.storage"}, "5Gi"));
  AwaitRecount(t, "requests.storage", "3Gi");
}

BEHAVIOUR("config/quota/selects-claims-by-their-attributes-class") {
  LimitUse(t, "q", Parsed("{persistentvolumeclaims: '0'}"), Parsed(R"({scopeSelector: {matchExpressions: [
      {scopeName: VolumeAttributesClass, operator: In, values: [gold]}]}})"));
  const Value claim = Claim("a", t.UniqueName("absent"), "1Gi");
  const auto create = [&](const Value& object) { return t.Create(kPersistentVolumeClaims, object, {.dry_run = true}); };
  t.Cite("4eb50e27d6 6dde0ccdaa");
  ExpectAdmission(t, create(claim.With({"spec", "volumeAttributesClassName"}, "gold")), "exceeded quota: q");
  t.Cite("6dde0ccdaa");
  ExpectAdmission(t, create(claim.With({"spec", "volumeAttributesClassName"}, "silver")), "");
  ExpectAdmission(t, create(claim), "");
}

BEHAVIOUR("config/limits/apply-to-every-update-of-a-claim") {
  t.MustCreate(kPersistentVolumeClaims, Claim("a", t.UniqueName("absent"), "3Gi"));
  t.MustCreate(kLimitRanges, RangeOf("[{type: PersistentVolumeClaim, max: {storage: 2Gi}}]"));
  const Value patch = Parsed("{metadata: {labels: {a: b}}}");
  t.Eventually("a new label is rejected", [&] {
    const auto result = t.Patch(kPersistentVolumeClaims, "a", PatchType::kMerge, patch, "", {.dry_run = true});
    return !result.ok() && t.Says(result.error().message(), "maximum storage usage");
  });
  t.MustDelete(kPersistentVolumeClaims, "a");
  t.EventuallyGone(kPersistentVolumeClaims, "a");
}

}  // namespace kp::conformance
