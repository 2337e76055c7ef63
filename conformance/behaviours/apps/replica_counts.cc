// More of Deployments, ReplicaSets and ReplicationControllers: how they share out pods, and what they report.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/objects.h"

namespace kp::conformance {

using client::kDeployments;
using client::kReplicationControllers;
using client::kResourceQuotas;
using client::PatchType;

namespace {

Value SharedLabels() { return Obj({{"app", "shared"}}); }

void AllowPods(Context& t, const char* number) {
  t.MustCreate(kResourceQuotas, Obj({{"apiVersion", "v1"},
                                     {"kind", "ResourceQuota"},
                                     {"metadata", Obj({{"name", "few"}})},
                                     {"spec", Obj({{"hard", Obj({{"pods", number}})}})}}));
  t.EventuallyObject(kResourceQuotas, "few", "the quota is in effect",
                     [](const Value& quota) { return !quota["status"]["used"].empty(); });
}

bool HasFailure(Context& t, const Value& workload) {
  const Value& failure = ConditionOf(workload, "ReplicaFailure");
  return failure["status"] == Value("True") && failure["reason"] == Value("FailedCreate") &&
         t.Says(failure["message"].AsString(), "exceeded quota: few");
}

void Resize(Context& t, const client::Resource& resource, int replicas) {
  t.MustPatch(resource, "shared", PatchType::kMerge, Obj({{"spec", Obj({{"replicas", replicas}})}}));
}

Value Controller(int replicas) {
  const Value labels = SharedLabels();
  return Obj({{"apiVersion", "v1"},
              {"kind", "ReplicationController"},
              {"metadata", Obj({{"name", "shared"}})},
              {"spec", Obj({{"replicas", replicas}, {"selector", labels}, {"template", PodTemplate(labels)}})}});
}

}  // namespace

BEHAVIOUR("apps/deployment/shares-a-new-size-in-proportion") {
  t.KeepContainersAlive();
  const Value steps = Obj({{"maxSurge", 2}, {"maxUnavailable", 0}});
  t.MustCreate(kDeployments,
               Deployment("shared", 4, SharedLabels()).With({"spec", "strategy", "rollingUpdate"}, steps));
  const Value deployment = AwaitRollout(t, "shared");
  t.Step("a template whose pods fit on no node");
  const Value nowhere = Obj({{"nodeSelector", Obj({{"no-such-label", "x"}})}});
  t.MustPatch(kDeployments, "shared", PatchType::kMerge,
              Obj({{"spec", Obj({{"template", Obj({{"spec", nowhere}})}})}}));
  const auto await_sizes = [&](int64_t old_size, int64_t new_size) {
    t.Eventually("the sets have " + std::to_string(old_size) + " and " + std::to_string(new_size) + " replicas", [&] {
      const std::vector<Value> sets = SetsOf(t, deployment);
      return sets.size() == 2 && sets[0]["spec"]["replicas"] == Value(old_size) &&
             sets[1]["spec"]["replicas"] == Value(new_size);
    });
  };
  t.Cite("0c27b25989");
  await_sizes(4, 2);
  Resize(t, kDeployments, 8);
  await_sizes(7, 3);
  t.EndCitation();
  for (const Value& set : SetsOf(t, deployment)) {
    const Value& notes = set["metadata"]["annotations"];
    t.Cite("b8271acbfd faca1c8f9b");
    t.ExpectEq(notes["deployment.kubernetes.io/desired-replicas"], "8", "the annotation with the desired replicas");
    t.Cite("4ee3994493 52d60e6ff5");
    t.ExpectEq(notes["deployment.kubernetes.io/max-replicas"], "10", "the annotation with the most replicas");
    t.EndCitation();
  }
}

BEHAVIOUR("apps/deployment/says-why-it-has-no-pods") {
  AllowPods(t, "0");
  t.Cite("a655c1166e d3d4acbed6");
  t.MustCreate(kDeployments, Deployment("shared", 1, SharedLabels()));
  t.Cite("2881ccee5b a655c1166e d3d4acbed6");
  t.EventuallyObject(kDeployments, "shared", "its condition has the reason of its ReplicaSet",
                     [&](const Value& now) { return HasFailure(t, now); });
}

BEHAVIOUR("apps/replicationcontroller/says-why-it-lacks-pods") {
  AllowPods(t, "2");
  t.MustCreate(kReplicationControllers, Controller(3));
  t.EventuallyObject(kReplicationControllers, "shared", "its condition has the reason",
                     [&](const Value& now) { return HasFailure(t, now); });
  Resize(t, kReplicationControllers, 2);
  t.EventuallyObject(kReplicationControllers, "shared", "the condition is gone with the third replica",
                     [](const Value& now) { return ConditionOf(now, "ReplicaFailure").is_null(); });
}

BEHAVIOUR("apps/replicationcontroller/reports-status") {
  t.KeepContainersAlive();
  t.MustCreate(kReplicationControllers, Controller(2));
  t.Cite("062d503f41");
  const Value set = t.EventuallyObject(kReplicationControllers, "shared", "both pods are available",
                                       [](const Value& now) { return now["status"]["availableReplicas"] == Value(2); });
  t.Cite("062d503f41 73690bcb52");
  for (const char* count : {"replicas", "fullyLabeledReplicas", "readyReplicas"}) {
    t.ExpectEq(set["status"][count], 2, count);
  }
  t.Cite("062d503f41 b84bb1d9ec");
  t.ExpectEq(set["status"]["observedGeneration"], set["metadata"]["generation"], "observedGeneration");
}

BEHAVIOUR("apps/replicaset/stops-at-the-first-refusal") {
  AllowPods(t, "0");
  const Value set = t.MustCreate(client::kReplicaSets, ReplicaSet("shared", 200, SharedLabels()));
  t.EventuallyObject(client::kReplicaSets, "shared", "the server has refused a pod",
                     [&](const Value& now) { return HasFailure(t, now); });
  t.Eventually("events tell it", [&] { return !EventsAbout(t, set, "FailedCreate").empty(); });
  t.Sleep(1s);
  int64_t refused = 0;
  for (const Value& event : EventsAbout(t, set, "FailedCreate")) {
    refused += std::max<int64_t>(1, event["count"].AsInt());
  }
  t.Expect(refused < 20, "a few pods were tried, not " + std::to_string(refused));
}

BEHAVIOUR("apps/deployment/counts-terminating-pods") {
  // No kubelet finishes a deletion on this node.
  const Value spec = PodFor("p", BareNode(t))["spec"].With("terminationGracePeriodSeconds", 30);
  const Value deployment =
      t.MustCreate(kDeployments, Deployment("shared", 3, SharedLabels()).With({"spec", "template", "spec"}, spec));
  const auto await_counts = [&](int active, int terminating) {
    const auto has_counts = [&](const Value& workload) {
      return workload["status"]["replicas"] == Value(active) &&
             workload["status"]["terminatingReplicas"] == Value(terminating);
    };
    const std::string what = std::to_string(active) + " replicas and " + std::to_string(terminating) + " terminating";
    t.EventuallyObject(kDeployments, "shared", what, has_counts);
    t.EventuallyObject(client::kReplicaSets, NameOf(SetsOf(t, deployment).at(0)), what, has_counts);
  };
  await_counts(3, 0);
  for (const Value& pod : ActivePods(t, "app=shared")) AwaitBound(t, NameOf(pod));
  Resize(t, kDeployments, 1);
  t.Cite("17c796e592 544fde49bb 9d4e3efcc4 d240bc4067 f7ca3702b6 fc6c9694b4 fccd861b2a");
  await_counts(1, 2);
  t.EndCitation();
  t.Step("remove the terminating pods");
  for (const Value& pod : t.MustList(client::kPods)) {
    if (IsTerminating(pod)) t.MustDelete(client::kPods, NameOf(pod), {.grace_period_seconds = 0});
  }
  t.Cite("17c796e592 fccd861b2a");
  await_counts(1, 0);
}

}  // namespace kp::conformance
