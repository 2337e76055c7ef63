// More of StatefulSets: how pods wait for each other, and what becomes of their claims.
#include <algorithm>
#include <map>

#include "conformance/behaviour.h"
#include "conformance/behaviours/apps/revisions.h"
#include "conformance/behaviours/lost_answers.h"
#include "conformance/behaviours/pods/pods.h"

namespace kp::conformance {

using client::kPersistentVolumeClaims;
using client::kPods;
using client::kStatefulSets;

namespace {

constexpr char kMembers[] = "app=member";
constexpr char kGate[] = "kubeproof.test/gate";

Value MemberSet(int replicas) {
  return Deployment("m", replicas, Obj({{"app", "member"}}))
      .With("kind", "StatefulSet")
      .With({"spec", "serviceName"}, "none");
}

// No node takes its pods.
Value IdleMemberSet(int replicas) {
  return MemberSet(replicas)
      .With({"spec", "podManagementPolicy"}, "Parallel")
      .With({"spec", "template", "spec", "nodeSelector"}, Obj({{"no-such-label", "x"}}));
}

void ScaleMembers(Context& t, int replicas) {
  t.MustPatch(kStatefulSets, "m", client::PatchType::kMerge, Obj({{"spec", Obj({{"replicas", replicas}})}}));
}

std::vector<std::string> Members(Context& t) {
  std::vector<std::string> names;
  for (const Value& pod : t.MustList(kPods, {.label_selector = kMembers})) names.push_back(NameOf(pod));
  std::ranges::sort(names);
  return names;
}

// Pods with this gate are ready only when the test says so.
void SetGate(Context& t, const std::string& pod, bool open) {
  t.EventuallyObject(kPods, pod, "its containers are ready",
                     [](const Value& now) { return HasCondition(now, "ContainersReady", "True"); });
  const Value condition = Obj({{"type", kGate}, {"status", open ? "True" : "False"}});
  t.Must(t.Patch(kPods, pod, client::PatchType::kStrategic, Obj({{"status", Obj({{"conditions", Arr({condition})}})}}),
                 "status"),
         "set the gate of " + pod);
  t.EventuallyObject(kPods, pod, open ? "it is ready" : "it is not ready",
                     [&](const Value& now) { return IsReady(now) == open; });
}

void KeepsMembers(Context& t, const std::vector<std::string>& names) {
  t.Always(
      "nothing happens to the others", [&] { return Members(t) == names; }, 1s);
}

}  // namespace

BEHAVIOUR("apps/statefulset/waits-for-each-unready-pod") {
  t.KeepContainersAlive();
  t.MustCreate(kStatefulSets, MemberSet(2).With({"spec", "template", "spec", "readinessGates"},
                                                Arr({Obj({{"conditionType", kGate}})})));
  t.Cite("34abd05dbd");
  t.Eventually("the first pod", [&] { return Members(t) == std::vector<std::string>{"m-0"}; });
  SetGate(t, "m-0", false);
  KeepsMembers(t, {"m-0"});
  SetGate(t, "m-0", true);
  t.Eventually("the second pod", [&] { return Members(t).size() == 2; });
  SetGate(t, "m-1", true);
  t.Step("the first pod is not ready any more");
  SetGate(t, "m-0", false);
  ScaleMembers(t, 1);
  KeepsMembers(t, {"m-0", "m-1"});
  SetGate(t, "m-0", true);
  t.EventuallyGone(kPods, "m-1");
}

BEHAVIOUR("apps/statefulset/stops-all-at-once-when-parallel") {
  t.MustCreate(kStatefulSets, IdleMemberSet(3));
  t.Eventually("3 pods that wait", [&] { return Members(t).size() == 3; });
  ScaleMembers(t, 0);
  t.Eventually("all are gone, although none was ready", [&] { return Members(t).empty(); });
}

BEHAVIOUR("apps/statefulset/replaces-several-at-once-when-asked") {
  t.KeepContainersAlive();
  t.MustCreate(kStatefulSets,
               MemberSet(3).With({"spec", "updateStrategy", "rollingUpdate"}, Obj({{"maxUnavailable", 2}})));
  t.EventuallyObject(kStatefulSets, "m", "its pods are available",
                     [](const Value& set) { return set["status"]["availableReplicas"].AsInt() == 3; });
  const auto pods = WatchPods(t, kMembers);
  Restart(t, kStatefulSets, "m");
  t.Cite("0ba0eec9b9 4bb6b11a88 f694309e98");
  t.Eventually("all three are new", [&] { return CreatedPods(*pods).size() >= 3; });
  t.Step("replay the history of the pods");
  std::map<std::string, bool> serves = {{"m-0", true}, {"m-1", true}, {"m-2", true}};
  int64_t fewest = 3;
  for (const WatchRecord& record : pods->events()) {
    serves[NameOf(record.object)] =
        record.type != client::EventType::kDeleted && IsReady(record.object) && !IsTerminating(record.object);
    fewest = std::min<int64_t>(fewest, std::ranges::count_if(serves, [](const auto& pod) { return pod.second; }));
  }
  t.ExpectEq(fewest, 1, "pods that were ready at every moment");
}

BEHAVIOUR("apps/statefulset/restores-a-missing-claim") {
  const Value claim = Named("data").With("spec", Obj({{"accessModes", Arr({"ReadWriteOnce"})},
                                                      {"storageClassName", "none.example.com"},
                                                      {"resources", Obj({{"requests", Obj({{"storage", "1Mi"}})}})}}));
  t.MustCreate(kStatefulSets, IdleMemberSet(1).With({"spec", "volumeClaimTemplates"}, Arr({claim})));
  t.EventuallyObject(kPods, "m-0", "it waits for its claim", [](const Value&) { return true; });
  const std::string first = UidOf(t.MustGet(kPersistentVolumeClaims, "data-m-0"));
  t.MustDelete(kPersistentVolumeClaims, "data-m-0");
  t.EventuallyObject(kPersistentVolumeClaims, "data-m-0", "there is another one",
                     [&](const Value& now) { return UidOf(now) != first; });
}

BEHAVIOUR("apps/statefulset/tells-of-created-and-deleted-pods") {
  const Value set = t.MustCreate(kStatefulSets, IdleMemberSet(1));
  AwaitEvent(t, set, "SuccessfulCreate", "Pod m-0 in StatefulSet m successful");
  ScaleMembers(t, 0);
  AwaitEvent(t, set, "SuccessfulDelete", "Pod m-0 in StatefulSet m successful");
}

}  // namespace kp::conformance
