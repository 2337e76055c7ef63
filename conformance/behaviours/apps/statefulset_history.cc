// The revisions of a StatefulSet.
#include <limits>

#include "conformance/behaviour.h"
#include "conformance/behaviours/apps/revisions.h"
#include "conformance/behaviours/lost_answers.h"
#include "conformance/behaviours/pods/reported_status.h"

namespace kp::conformance {
namespace {

Value SetUpdatedOnDelete(int replicas) {
  return WithUnscheduledPods(Deployment("db", replicas, Obj({{"app", "db"}})))
      .With("kind", "StatefulSet")
      .With({"spec", "serviceName"}, "db")
      .With({"spec", "updateStrategy"}, Obj({{"type", "OnDelete"}}));
}

Value AwaitObservedSet(Context& t) {
  return t.EventuallyObject(client::kStatefulSets, "db", "the controller has observed the spec", [](const Value& set) {
    return set["status"]["observedGeneration"] == set["metadata"]["generation"];
  });
}

}  // namespace

BEHAVIOUR("apps/statefulset/a-deleted-revision-is-made-again") {
  t.MustCreate(client::kStatefulSets, SetUpdatedOnDelete(0));
  AwaitObservedSet(t);
  const auto has_revision = [&] { return t.MustList(client::kControllerRevisions).size() == 1; };
  t.Always("there is one revision", has_revision, 1s);
  t.Cite("78854217d4");
  t.MustDelete(client::kControllerRevisions, NameOf(t.MustList(client::kControllerRevisions).at(0)));
  t.EndCitation();
  t.Eventually("there is one revision again", has_revision);
}

BEHAVIOUR("apps/statefulset/ordinals-do-not-overflow") {
  const Value set = SetUpdatedOnDelete(2)
                        .With({"spec", "podManagementPolicy"}, "Parallel")
                        .With({"spec", "ordinals", "start"}, std::numeric_limits<int32_t>::max());
  const auto created = t.Create(client::kStatefulSets, set);
  if (created.ok()) {
    AwaitActivePods(t, "app=db", 2);
  } else {
    t.ExpectError(created, 422, "Invalid");
  }
}

BEHAVIOUR("apps/statefulset/a-negative-history-limit-keeps-all-revisions") {
  t.MustCreate(client::kStatefulSets, SetUpdatedOnDelete(0).With({"spec", "revisionHistoryLimit"}, -1));
  AwaitObservedSet(t);
  for (const char* mark : {"1", "2"}) {
    Restart(t, client::kStatefulSets, "db", mark);
    AwaitObservedSet(t);
  }
  t.Always("there are three revisions", [&] { return t.MustList(client::kControllerRevisions).size() == 3; });
}

BEHAVIOUR("apps/statefulset/an-update-on-delete-completes") {
  t.MustCreate(client::kStatefulSets, SetUpdatedOnDelete(1));
  AwaitActivePods(t, "app=db", 1);
  AwaitObservedSet(t);
  Restart(t, client::kStatefulSets, "db");
  const std::string update = AwaitObservedSet(t)["status"]["updateRevision"].str();
  t.MustDelete(client::kPods, "db-0");
  t.EventuallyObject(client::kPods, "db-0", "the pod has the new revision",
                     [&](const Value& pod) { return RevisionOf(pod) == update; });
  ReportReady(t, "db-0");
  t.Cite("06685e6d48");
  t.EventuallyObject(client::kStatefulSets, "db", "currentRevision is the new revision",
                     [&](const Value& set) { return set["status"]["currentRevision"].AsString() == update; });
}

BEHAVIOUR("apps/statefulset/restores-the-name-label-of-a-pod") {
  constexpr char kLabel[] = "statefulset.kubernetes.io/pod-name";
  const Value set = t.MustCreate(client::kStatefulSets, SetUpdatedOnDelete(1));
  AwaitActivePods(t, "app=db", 1);
  ReportReady(t, "db-0");
  t.ExpectEq(t.MustGet(client::kPods, "db-0")["metadata"]["generateName"], "db-", "the pod's generateName");
  t.Once([&] {
    t.MustPatch(client::kPods, "db-0", client::PatchType::kMerge,
                WithLabels(Value::EmptyObject(), Obj({{kLabel, "x"}})));
    t.EventuallyObject(client::kPods, "db-0", "the label is back",
                       [&](const Value& pod) { return pod["metadata"]["labels"][kLabel].AsString() == "db-0"; });
    AwaitEvent(t, set, "SuccessfulUpdate", "db-0");
  });
}

}  // namespace kp::conformance
