// Which pods are a controller's own: it takes back those that lost their owner, and lets go of those with other labels.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/gc/collector.h"
#include "conformance/behaviours/lost_answers.h"
#include "conformance/behaviours/nodes/open_nodes.h"

namespace kp::conformance {

using client::kDaemonSets;
using client::kJobs;
using client::kPods;
using client::kReplicationControllers;
using client::kStatefulSets;

namespace {

constexpr char kOwned[] = "app=owned";
const client::DeleteOptions kLeavePods{.propagation = client::Propagation::kOrphan};

Value OwnedLabels() { return Obj({{"app", "owned"}}); }

// `replicas` below 0: a kind without them.
Value OwnerOf(std::string_view kind, int replicas) {
  const Value owner = Deployment("owner", replicas, OwnedLabels()).With("kind", kind);
  return replicas < 0 ? owner.Without({"spec", "replicas"}) : owner;
}

void AwaitOwner(Context& t, const std::string& pod, const Value& owner) {
  t.EventuallyObject(kPods, pod, "it belongs to " + owner["kind"].str() + " " + NameOf(owner),
                     [&](const Value& now) { return ControllerOf(now)["uid"].AsString() == UidOf(owner); });
}

void ExpectRelease(Context& t, const std::string& pod) {
  t.Step("take pod " + pod + " so that the selector no longer matches");
  t.MustPatch(kPods, pod, client::PatchType::kMerge, WithLabels(Obj({}), Obj({{"app", "free"}})));
  const Value free = t.EventuallyObject(kPods, pod, "it has no controller",
                                        [](const Value& now) { return ControllerOf(now).is_null(); });
  t.Expect(!IsTerminating(free), "it stays");
}

// Deletes the owner without its pods, and creates it again; the new one.
Value CreateAgain(Context& t, const client::Resource& resource, const Value& owner) {
  AwaitCollector(t, kPods);
  t.MustDelete(resource, NameOf(owner), kLeavePods);
  t.EventuallyGone(resource, NameOf(owner));
  for (const Value& pod : ActivePods(t, kOwned)) t.Expect(ControllerOf(pod).is_null(), NameOf(pod) + " is an orphan");
  return t.MustCreate(resource, owner);
}

std::vector<std::string> UidsOfOwned(Context& t) {
  std::vector<std::string> uids;
  for (const Value& pod : ActivePods(t, kOwned)) uids.push_back(UidOf(pod));
  std::ranges::sort(uids);
  return uids;
}

}  // namespace

BEHAVIOUR("apps/replicationcontroller/adopts-and-releases-pods") {
  t.MustCreate(kPods, Pod("orphan", OwnedLabels()));
  // See apps/replicaset/adopts-matching-orphan.
  AwaitBound(t, "orphan");
  const Value labels = OwnedLabels();
  const Value owner =
      t.MustCreate(kReplicationControllers,
                   Obj({{"apiVersion", "v1"},
                        {"kind", "ReplicationController"},
                        {"metadata", Obj({{"name", "owner"}})},
                        {"spec", Obj({{"replicas", 1}, {"selector", labels}, {"template", PodTemplate(labels)}})}}));
  t.Cite("23ea20d58e 4a6c45ece6 5d1b1124b6 620a50e622 68dea3996b 94ab6fc64b 9b04013583 c803377ad1");
  t.Eventually("it has adopted the pod, or one of its own took the place", [&] {
    const std::vector<Value> pods = ActivePods(t, kOwned);
    return pods.size() == 1 && ControllerOf(pods[0])["uid"].AsString() == UidOf(owner);
  });
  const std::string pod = NameOf(ActivePods(t, kOwned)[0]);
  t.Expect(pod == "orphan" || t.UnderFaults(), "the orphan is the one that stays");
  t.Cite("4a6c45ece6 5d1b1124b6 620a50e622 68dea3996b 94ab6fc64b 9b04013583");
  ExpectRelease(t, pod);
  t.Eventually("another pod takes its place", [&] { return ActivePods(t, kOwned).size() == 1; });
}

BEHAVIOUR("apps/statefulset/takes-its-pods-back") {
  t.KeepContainersAlive();
  const Value wanted = OwnerOf("StatefulSet", 2).With({"spec", "serviceName"}, "none");
  const auto await_pods = [&](const Value& set) {
    for (const char* pod : {"owner-0", "owner-1"}) AwaitOwner(t, pod, set);
    t.EventuallyObject(kStatefulSets, "owner", "its two pods are ready",
                       [](const Value& now) { return now["status"]["readyReplicas"].AsInt() == 2; });
  };
  await_pods(t.MustCreate(kStatefulSets, wanted));
  const std::vector<std::string> before = UidsOfOwned(t);
  t.Cite("d093e07937");
  await_pods(CreateAgain(t, kStatefulSets, wanted));
  t.Always(
      "they are the same pods", [&] { return UidsOfOwned(t) == before; }, 1s);
  ExpectRelease(t, "owner-1");
}

BEHAVIOUR("apps/daemonset/takes-its-pods-back") {
  const Value spec = IdleDaemonSpec(t, 1);
  const Value wanted = OwnerOf("DaemonSet", -1).With({"spec", "template", "spec"}, spec);
  const auto await_pod = [&](const Value& set) {
    t.Eventually("it has one pod", [&] { return ActivePods(t, kOwned).size() == 1; });
    AwaitOwner(t, NameOf(ActivePods(t, kOwned)[0]), set);
  };
  await_pod(t.MustCreate(kDaemonSets, wanted));
  const std::vector<std::string> before = UidsOfOwned(t);
  t.Cite("4e08cb7069 85b7620119 9dec7aa8d1 e26cb3a2c2");
  await_pod(CreateAgain(t, kDaemonSets, wanted));
  t.Always(
      "it is the same pod", [&] { return UidsOfOwned(t) == before; }, 1s);
  t.Cite("16e39566e5 85b7620119 9dec7aa8d1");
  ExpectRelease(t, NameOf(ActivePods(t, kOwned)[0]));
  t.Eventually("the node gets another one", [&] { return ActivePods(t, kOwned).size() == 1; });
}

BEHAVIOUR("batch/job/adopts-and-releases-pods") {
  t.KeepContainersAlive();
  const Value pod = PodTemplate(OwnedLabels()).With({"spec", "restartPolicy"}, "Never");
  const Value job = t.MustCreate(kJobs, Obj({{"apiVersion", "batch/v1"},
                                             {"kind", "Job"},
                                             {"metadata", Obj({{"name", "owner"}})},
                                             {"spec", Obj({{"parallelism", 2}, {"template", pod}})}}));
  const std::string selector = "batch.kubernetes.io/controller-uid=" + UidOf(job);
  t.Cite("0a9428d205 ce9189941e f420b37df0");
  t.Eventually("it has two pods", [&] { return ActivePods(t, selector).size() == 2; });
  t.Cite("ce9189941e");
  const std::string name = NameOf(ActivePods(t, selector)[0]);
  t.Step("take the owner from pod " + name);
  t.MustPatch(kPods, name, client::PatchType::kMerge,
              Obj({{"metadata", Obj({{"ownerReferences", Value::EmptyArray()}})}}));
  t.Cite("098948d87b 3530dc5175 ce9189941e");
  AwaitOwner(t, name, job);
  t.Cite("3530dc5175 ce9189941e");
  t.Step("take the Job's labels from it");
  const Value none = Obj({{"batch.kubernetes.io/controller-uid", Value()}, {"controller-uid", Value()}});
  t.MustPatch(kPods, name, client::PatchType::kMerge, WithLabels(Obj({}), none));
  t.EventuallyObject(kPods, name, "it has no controller", [](const Value& now) { return ControllerOf(now).is_null(); });
  t.Eventually("another pod takes its place", [&] { return ActivePods(t, selector).size() == 2; });
}

}  // namespace kp::conformance
