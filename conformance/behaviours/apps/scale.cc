// The subresource by which people and autoscalers change the number of pods.
#include "conformance/behaviour.h"
#include "conformance/behaviours/objects.h"

namespace kp::conformance {

namespace {

// Its pods stay pending, as no node takes them.
Value Scalable(const client::Resource& resource, std::string_view kind) {
  const Value labels = Obj({{"scaled", kind}});
  Value object = Deployment("scaled", 1, labels)
                     .With("kind", kind)
                     .With("apiVersion", resource.GroupVersion())
                     .With({"spec", "template", "spec", "nodeSelector"}, Obj({{"no-such-label", "x"}}));
  if (kind == "StatefulSet") object = object.With({"spec", "podManagementPolicy"}, "Parallel");
  return kind == "ReplicationController" ? object.With({"spec", "selector"}, labels) : object;
}

}  // namespace

BEHAVIOUR("apps/scale/each-workload-has-one") {
  const std::pair<const client::Resource&, const char*> workloads[] = {
      {client::kDeployments, "Deployment"},
      {client::kReplicaSets, "ReplicaSet"},
      {client::kStatefulSets, "StatefulSet"},
      {client::kReplicationControllers, "ReplicationController"}};
  for (const auto& workload : workloads) {
    const client::Resource& resource = workload.first;
    const std::string kind = workload.second;
    t.Step(kind);
    t.MustCreate(resource, Scalable(resource, kind));
    const auto await_pods = [&](size_t count) {
      t.Eventually("the " + kind + " has " + std::to_string(count) + " pods",
                   [&] { return ActivePods(t, "scaled=" + kind).size() == count; });
    };
    t.Cite("c3d9c2068c");
    await_pods(1);
    const auto scale = [&] { return t.Must(t.Get(resource, "scaled", "scale"), "read the scale of the " + kind); };
    t.Cite("c3d9c2068c d02de93c1a");
    const Value first = scale();
    t.ExpectEq(first["spec"]["replicas"], 1, "replicas in the scale of a new " + kind);
    t.Cite("476bd8c529 c3d9c2068c d02de93c1a");
    t.ExpectEq(first["status"]["selector"], "scaled=" + kind, "its selector");
    t.Cite("246ae7911b a121af76ce c3d9c2068c d02de93c1a");
    t.Eventually("an update of the latest scale is taken", [&] {
      return t.Update(resource, scale().With({"spec", "replicas"}, 2), "scale").ok();
    });
    await_pods(2);
    if (!t.UnderFaults()) {
      t.ExpectError(t.Update(resource, first.With({"spec", "replicas"}, 5), "scale"), 409, "Conflict");
    }
    t.Must(t.Patch(resource, "scaled", client::PatchType::kMerge, Obj({{"spec", Obj({{"replicas", 3}})}}), "scale"),
           "patch the scale");
    await_pods(3);
    t.Cite("246ae7911b a121af76ce d02de93c1a");
    t.ExpectEq(t.MustGet(resource, "scaled")["spec"]["replicas"], 3, "replicas of the " + kind);
    t.EndCitation();
  }
}

}  // namespace kp::conformance
