#include <algorithm>
#include <set>

#include "conformance/behaviour.h"
#include "conformance/behaviours/apps/revisions.h"
#include "conformance/behaviours/pods/pods.h"
#include "reference/api/views/pod.h"

namespace kp::conformance {

using client::kPersistentVolumeClaims;
using client::kPods;
using client::kStatefulSets;
using Names = std::vector<std::string>;

namespace {

constexpr char kSelector[] = "app=db";

Value Db(int replicas) {
  return Deployment("db", replicas, Obj({{"app", "db"}}))
      .With("kind", "StatefulSet")
      .With({"spec", "serviceName"}, "dbs");
}

// Its pods stay pending, as no node takes them.
Value IdleDb(int replicas) {
  return Db(replicas)
      .With({"spec", "podManagementPolicy"}, "Parallel")
      .With({"spec", "template", "spec", "nodeSelector"}, Obj({{"no-such-label", "x"}}));
}

Value WithClaims(const Value& set) {
  const Value spec = Obj({{"accessModes", Arr({"ReadWriteOnce"})},
                          {"storageClassName", ""},
                          {"resources", Obj({{"requests", Obj({{"storage", "1Mi"}})}})}});
  return set.With({"spec", "volumeClaimTemplates"}, Arr({Named("data").With("spec", spec)}));
}

Value AwaitDb(Context& t) {
  return t.EventuallyObject(kStatefulSets, "db", "the roll-out is complete", [](const Value& set) {
    const Value& status = set["status"];
    const int64_t wanted = set["spec"]["replicas"].AsInt();
    return status["observedGeneration"] == set["metadata"]["generation"] && status["replicas"].AsInt() == wanted &&
           status["availableReplicas"].AsInt() == wanted && status["updatedReplicas"].AsInt() == wanted &&
           status["currentRevision"] == status["updateRevision"];
  });
}

void Scale(Context& t, int replicas) {
  t.MustPatch(kStatefulSets, "db", client::PatchType::kMerge, Obj({{"spec", Obj({{"replicas", replicas}})}}));
}

std::vector<std::string> ClaimsOf(Context& t) {
  std::vector<std::string> names;
  for (const Value& claim : t.MustList(kPersistentVolumeClaims)) names.push_back(NameOf(claim));
  std::ranges::sort(names);
  return names;
}

}  // namespace

BEHAVIOUR("apps/statefulset/names-pods-by-their-numbers") {
  t.MustCreate(kStatefulSets, Db(2).With({"spec", "ordinals"}, Obj({{"start", 5}})));
  const Value set = AwaitDb(t);
  t.Cite("6c321c0f3e 7472789aea 7548fe80ab e054ccc06c");
  for (const std::string number : {"5", "6"}) {
    const std::string name = "db-" + number;
    const Value pod = t.MustGet(kPods, name);
    const Value& labels = pod["metadata"]["labels"];
    t.Cite("3469f66a07 6c321c0f3e 7472789aea 7548fe80ab 97315214bd e054ccc06c");
    t.ExpectEq(labels["statefulset.kubernetes.io/pod-name"], name, "the label with the name");
    t.Cite("11476bad4e 6c321c0f3e 7472789aea 7548fe80ab 9fe3159f71 e054ccc06c");
    t.ExpectEq(labels["apps.kubernetes.io/pod-index"], number, "the label with the number");
    t.Cite("6c321c0f3e 7472789aea 7548fe80ab e054ccc06c");
    t.ExpectEq(RevisionOf(pod), set["status"]["updateRevision"], "the label with the revision");
    t.ExpectEq(pod["spec"]["hostname"], name, "the host name");
    t.Cite("6c321c0f3e 7472789aea 7548fe80ab db955a58e8 e054ccc06c");
    t.ExpectEq(pod["spec"]["subdomain"], "dbs", "the subdomain");
    t.Cite("6c321c0f3e 7472789aea 7548fe80ab e054ccc06c");
  }
}

BEHAVIOUR("apps/statefulset/replaces-the-hostname-and-the-subdomain") {
  t.MustCreate(kStatefulSets, IdleDb(1)
                                  .With({"spec", "serviceName"}, "")
                                  .With({"spec", "template", "spec", "hostname"}, "own")
                                  .With({"spec", "template", "spec", "subdomain"}, "own"));
  const Value pod = t.EventuallyObject(kPods, "db-0", "it exists", [](const Value&) { return true; });
  t.ExpectEq(pod["spec"]["hostname"], "db-0", "the hostname");
  t.ExpectEq(pod["spec"]["subdomain"], Value(), "the subdomain");
}

BEHAVIOUR("apps/statefulset/starts-pods-in-order") {
  t.KeepContainersAlive();
  const auto pods = WatchPods(t, kSelector);
  t.MustCreate(kStatefulSets, Db(3));
  t.Cite("4ba2aabd89 7ea3b4f225");
  AwaitDb(t);
  t.Cite("23bb6330ac 34abd05dbd 5aa61f0460 7e3bd1b6a4 b73c575d55");
  t.Eventually("the watch has delivered all pods", [&] { return CreatedPods(*pods).size() >= 3; });
  std::set<std::string> ready;
  for (const WatchRecord& record : pods->events()) {
    const std::string name = NameOf(record.object);
    for (std::string before = "db-0"; before < name; ++before.back()) {
      t.Expect(ready.contains(before), before + " is ready before there is " + name);
    }
    if (IsReady(record.object)) ready.insert(name);
  }
}

BEHAVIOUR("apps/statefulset/stops-pods-from-the-last") {
  t.KeepContainersAlive();
  t.MustCreate(kStatefulSets, Db(3));
  AwaitDb(t);
  const auto pods = WatchPods(t, kSelector);
  Scale(t, 0);
  const auto gone = [&] {
    Names names;
    for (const WatchRecord& record : pods->events()) {
      if (record.type == client::EventType::kDeleted) names.push_back(NameOf(record.object));
    }
    return names;
  };
  t.Cite("34abd05dbd 5aa61f0460 7e3bd1b6a4 b73c575d55 d17c5335d2");
  t.Eventually("all pods are gone", [&] { return gone().size() == 3; });
  t.Expect(gone() == Names{"db-2", "db-1", "db-0"}, "they went from the last to the first");
  // The next one is asked to stop when the one before is gone.
  std::string last = "db-2";
  for (const WatchRecord& record : pods->events()) {
    if (IsTerminating(record.object)) t.Expect(NameOf(record.object) >= last, last + " is gone before the next stops");
    if (record.type == client::EventType::kDeleted) --last.back();
  }
}

BEHAVIOUR("apps/statefulset/starts-all-at-once-when-parallel") {
  t.MustCreate(kStatefulSets, IdleDb(3));
  t.Cite("3c8bc87245 44075fa63b 7ea3b4f225");
  t.Eventually("3 pods that wait", [&] { return ActivePods(t, kSelector).size() == 3; });
}

BEHAVIOUR("apps/statefulset/replaces-pods-from-the-last") {
  t.KeepContainersAlive();
  t.MustCreate(kStatefulSets, Db(3));
  AwaitDb(t);
  const auto pods = WatchPods(t, kSelector);
  Restart(t, kStatefulSets, "db");
  t.Cite("91ac753430 b9827f148b dc52928ea8 e4670c2ce3 e4779af914");
  AwaitDb(t);
  t.Eventually("the watch has delivered all new pods", [&] { return CreatedPods(*pods).size() >= 3; });
  t.Expect(CreatedPods(*pods) == Names{"db-2", "db-1", "db-0"}, "they were replaced from the last to the first");
}

BEHAVIOUR("apps/statefulset/keeps-pods-before-the-partition") {
  t.KeepContainersAlive();
  t.MustCreate(kStatefulSets, Db(3).With({"spec", "updateStrategy", "rollingUpdate"}, Obj({{"partition", 2}})));
  const std::string old = AwaitDb(t)["status"]["currentRevision"].str();
  const std::string middle = UidOf(t.MustGet(kPods, "db-1"));
  Restart(t, kStatefulSets, "db");
  t.Cite("389849c4ee f79fb140d3");
  const Value mixture = t.EventuallyObject(kStatefulSets, "db", "only the last pod is new", [](const Value& set) {
    const Value& status = set["status"];
    return status["updatedReplicas"].AsInt() == 1 && status["currentReplicas"].AsInt() == 2 &&
           status["readyReplicas"].AsInt() == 3;
  });
  t.Cite("389849c4ee c314978667 f79fb140d3");
  t.ExpectEq(RevisionOf(t.MustGet(kPods, "db-2")), mixture["status"]["updateRevision"], "revision of db-2");
  t.Cite("389849c4ee f79fb140d3");
  t.Always(
      "the pods before the partition stay",
      [&] {
        const Value pod = t.MustGet(kPods, "db-1");
        return UidOf(pod) == middle && !api::PodView(pod).IsBeingDeleted();
      },
      1s);
  t.EndCitation();
  const std::string uid = UidOf(t.MustGet(kPods, "db-0"));
  t.MustDelete(kPods, "db-0");
  const Value again = t.EventuallyObject(kPods, "db-0", "it is there again",
                                         [&](const Value& pod) { return UidOf(pod) != uid && IsReady(pod); });
  t.Cite("6d337dbf85");
  t.ExpectEq(RevisionOf(again), old, "revision of the new db-0");
}

BEHAVIOUR("apps/statefulset/leaves-updates-to-people") {
  t.KeepContainersAlive();
  t.MustCreate(kStatefulSets, Db(2).With({"spec", "updateStrategy"}, Obj({{"type", "OnDelete"}})));
  const std::string old = AwaitDb(t)["status"]["currentRevision"].str();
  Restart(t, kStatefulSets, "db");
  t.Cite("b9827f148b cf5494cd64");
  t.EventuallyObject(kStatefulSets, "db", "there is a new revision",
                     [&](const Value& set) { return set["status"]["updateRevision"].AsString() != old; });
  t.Always(
      "both pods stay", [&] { return ActivePods(t, "controller-revision-hash=" + old).size() == 2; }, 1s);
  t.EndCitation();
  t.MustDelete(kPods, "db-0");
  t.Cite("967ad5e918");
  t.EventuallyObject(kPods, "db-0", "the deleted one is new",
                     [&](const Value& pod) { return RevisionOf(pod) != old && IsReady(pod); });
  t.ExpectEq(RevisionOf(t.MustGet(kPods, "db-1")), old, "revision of the other");
}

BEHAVIOUR("apps/statefulset/returns-to-an-old-revision") {
  const Value first = t.MustCreate(kStatefulSets, Db(1));
  t.Cite("0fde5a9c76 b728146e94 e75cd6f7b1");
  ExpectOldRevisionAgain(
      t, first, [&] { AwaitDb(t); }, kStatefulSets);
}

BEHAVIOUR("apps/statefulset/replaces-a-failed-pod-under-its-name") {
  t.MustCreate(kStatefulSets, Db(1));
  AwaitDb(t);
  t.Cite("4ba2aabd89 676a6189e0 7548fe80ab");
  // See apps/replicaset/replaces-a-failed-pod.
  t.InTime([&] {
    const std::string uid = UidOf(t.MustGet(kPods, "db-0"));
    const Value failed = Obj({{"status", Obj({{"phase", "Failed"}})}});
    t.Must(t.Patch(kPods, "db-0", client::PatchType::kMerge, failed, "status"), "write the pod's status");
    t.EventuallyObject(kPods, "db-0", "a new pod runs",
                       [&](const Value& pod) { return UidOf(pod) != uid && IsReady(pod); });
  });
}

BEHAVIOUR("apps/statefulset/waits-for-min-ready-seconds") {
  t.KeepContainersAlive();
  t.MustCreate(kStatefulSets, Db(2).With({"spec", "minReadySeconds"}, 3));
  AwaitDb(t);
  const Value first = t.MustGet(kPods, "db-0");
  const Value& since = ConditionOf(first, "Ready")["lastTransitionTime"];
  t.Cite("6ebe24899b");
  // The two times are those of different clocks.
  t.Expect(SecondsBetween(since, t.MustGet(kPods, "db-1")["metadata"]["creationTimestamp"]) >= 2,
           "the second pod came 3 s after the first was ready");
}

BEHAVIOUR("apps/statefulset/gives-each-pod-its-claims") {
  t.MustCreate(kStatefulSets, WithClaims(IdleDb(2)));
  t.Cite("3c8bc87245 7472789aea 86b713886a c698f55ccb");
  t.Eventually("two claims", [&] { return ClaimsOf(t) == Names{"data-db-0", "data-db-1"}; });
  const Value pod = t.EventuallyObject(kPods, "db-1", "its pod is there", [](const Value&) { return true; });
  const auto is_volume = [](const Value& volume) {
    return volume["persistentVolumeClaim"]["claimName"].AsString() == "data-db-1";
  };
  t.Expect(std::ranges::any_of(pod["spec"]["volumes"].items(), is_volume), "the pod has its claim as a volume");
  t.EndCitation();
  Scale(t, 1);
  t.Cite("6212dc921a");
  t.EventuallyGone(kPods, "db-1");
  t.EndCitation();
  t.MustDelete(kStatefulSets, "db", {.propagation = client::Propagation::kBackground});
  t.EventuallyGone(kPods, "db-0");
  t.Cite("01ceb01623 347a31e0ae 4700e89f5c a66997d1a8 c698f55ccb");
  t.Always(
      "the claims stay", [&] { return ClaimsOf(t).size() == 2; }, 1s);
}

BEHAVIOUR("apps/statefulset/deletes-claims-when-asked") {
  const Value policy = Obj({{"whenScaled", "Delete"}, {"whenDeleted", "Delete"}});
  t.MustCreate(kStatefulSets, WithClaims(IdleDb(2)).With({"spec", "persistentVolumeClaimRetentionPolicy"}, policy));
  t.Eventually("two pods", [&] { return ActivePods(t, kSelector).size() == 2; });
  Scale(t, 1);
  t.Cite("01ceb01623 0acf467c08 1c0cb5e417");
  t.Eventually("the claim of the second pod goes with it", [&] { return ClaimsOf(t) == Names{"data-db-0"}; });
  t.EndCitation();
  t.MustDelete(kStatefulSets, "db", {.propagation = client::Propagation::kBackground});
  t.Cite("01ceb01623 0acf467c08 1c0cb5e417 4700e89f5c f2c69a7ca7");
  t.Eventually("the other goes with the StatefulSet", [&] { return ClaimsOf(t).empty(); });
}

}  // namespace kp::conformance
