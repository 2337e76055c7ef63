// Pods that say little about the load of a workload: new ones, and those without metrics.
#include "conformance/behaviour.h"
#include "conformance/behaviours/autoscaling/scaling.h"

namespace kp::conformance {

using client::kDeployments;
using client::kHorizontalPodAutoscalers;
using client::kPods;
using client::kReplicaSets;

BEHAVIOUR("autoscaling/replicas/take-unready-pods-for-idle") {
  t.KeepContainersAlive();  // one that has just started has used little
  constexpr int kReplicas = 4;
  const Value labels = Obj({{"app", "web"}});
  const Value gate = Obj({{"conditionType", "kubeproof.test/gate"}});
  const Value pod = PodTemplate(labels, {"burn", "--cpu=0.1"}).With({"spec", "readinessGates"}, Arr({gate}));
  const Value requests = Obj({{"requests", Obj({{"cpu", "20m"}})}});
  const Value container = pod["spec"]["containers"][0].With("resources", requests);
  t.MustCreate(kDeployments, Deployment("web", kReplicas, labels)
                                 .With({"spec", "template"}, pod.With({"spec", "containers"}, Arr({container}))));
  t.Eventually("its pods are there", [&] { return ActivePods(t, "app=web").size() == size_t{kReplicas}; });
  const std::string first = NameOf(ActivePods(t, "app=web")[0]);
  t.Step("let one pod become ready, which uses five times what it requests");
  const Value open = Obj({{"type", "kubeproof.test/gate"}, {"status", "True"}});
  t.Must(t.Patch(kPods, first, client::PatchType::kStrategic, Obj({{"status", Obj({{"conditions", Arr({open})}})}}),
                 "status"),
         "open its gate");
  t.EventuallyObject(kPods, first, "it is ready", IsReady);
  t.MustCreate(kHorizontalPodAutoscalers, WithoutWaiting(Autoscaler({CpuMetric(400)})));
  t.Cite("8bbb8239ae dd5b0d905d");
  AwaitCondition(t, "ScalingActive", "True ValidMetricFound", "web", 180s);
  t.Always(
      "it has as many pods: that one alone would need two", [&] { return ReplicasOf(t) == int64_t{kReplicas}; }, 60s);
}

BEHAVIOUR("autoscaling/replicas/take-unmeasured-pods-for-busy") {
  const Value labels = Obj({{"app", "web"}});
  t.MustCreate(kPods, WithMetrics(Pod("measured", labels, {"http", "--port=8080", "requests=2"})));
  t.EventuallyObject(kPods, "measured", "it is ready", IsReady);
  t.MustCreate(kReplicaSets, ReplicaSet("web", 2, labels));
  t.EventuallyObject(kReplicaSets, "web", "it has another pod, which has no metrics",
                     [](const Value& set) { return set["status"]["readyReplicas"].AsInt() == 2; });
  const Value target = Obj({{"type", "AverageValue"}, {"averageValue", "10"}});
  const Value metric = Obj({{"metric", Obj({{"name", "requests"}})}, {"target", target}});
  const Value scaler = WithoutWaiting(Autoscaler({Obj({{"type", "Pods"}, {"pods", metric}})}));
  t.MustCreate(kHorizontalPodAutoscalers, scaler.With({"spec", "scaleTargetRef", "kind"}, "ReplicaSet"));
  t.Cite("8bbb8239ae dd5b0d905d f25004392a");
  AwaitCondition(t, "ScalingActive", "True ValidMetricFound");
  t.Always(
      "there are two, although the pod with metrics does little", [&] { return ReplicasOf(t, kReplicaSets) == 2; },
      40s);
}

}  // namespace kp::conformance
