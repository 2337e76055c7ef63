#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/framework/test_wake.h"

namespace kp::controllers {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using client::kNodes;
using client::kPods;
using testing::ElementsAre;
using testing::IsEmpty;

// The pod "p" of the node "n".
class PodGcTest : public testing::Test {
 protected:
  PodGcTest() {
    view_.Set(kPods, &pods_);
    view_.Set(kNodes, &nodes_);
    nodes_["n"] = node_;
  }
  Plan Look(const Value& pod, Duration since_start = {}) {
    pods_["d/p"] = pod;
    view_.set_steady(Time{since_start});
    return controller_->Reconcile(view_, "d/p", now_);
  }
  // "mark", "delete" or "".
  std::string Step(const Value& pod) {
    const Plan plan = Look(pod);
    if (plan.writes.empty()) return "";
    EXPECT_EQ(plan.writes.size(), 1U);
    return plan.writes[0].verb == Write::Verb::kDelete ? "delete" : "mark";
  }
  std::set<std::string> Woken(const client::Resource& resource, const Value& old, const Value& now) {
    return WokenBy(resource, old, now, *controller_, view_);
  }

  WallTime now_ = *ParseRfc3339("2025-01-01T00:00:01Z");
  const Value pod_ =
      Obj({{"metadata", Obj({{"name", "p"}, {"namespace", "d"}, {"uid", "u"}})}, {"spec", Obj({{"nodeName", "n"}})}});
  const Value waiting_ = pod_.With("spec", Obj({}));
  const Value going_ = pod_.With({"metadata", "deletionTimestamp"}, "2025-01-01T00:00:00Z");
  const Value node_ = Obj({{"metadata", Obj({{"name", "n"}})},
                           {"status", Obj({{"conditions", Arr({Obj({{"type", "Ready"}, {"status", "True"}})})}})}});
  const Value taint_ = Obj({{"key", "node.kubernetes.io/out-of-service"}, {"effect", "NoExecute"}});
  const Value tainted_ = node_.With({"spec", "taints"}, Arr({taint_}));
  const Value out_of_service_ = tainted_.Without("status");
  ClusterView::Objects pods_, nodes_;
  ClusterView view_;
  std::unique_ptr<Controller> controller_ = MakePodGcController({});
};

TEST_F(PodGcTest, APodOfANodeThatIsGoneFailsAndIsDeleted) {
  nodes_.clear();
  EXPECT_EQ(Look(pod_).requeue_after, 40s) << "the node may come back";
  const Plan marks = Look(pod_, 40s);
  ASSERT_EQ(marks.writes.size(), 1U);
  EXPECT_EQ(client::PathOf(marks.writes[0].ref), "/api/v1/namespaces/d/pods/p/status");
  const Value condition = Obj({{"type", "DisruptionTarget"},
                               {"status", "True"},
                               {"reason", "DeletionByPodGC"},
                               {"message", "PodGC: node no longer exists"},
                               {"observedGeneration", 0},
                               {"lastTransitionTime", FormatRfc3339(now_)}});
  const Value status = Obj({{"phase", "Failed"}, {"conditions", Arr({condition})}});
  EXPECT_EQ(marks.writes[0].body, Obj({{"metadata", Obj({{"uid", "u"}})}, {"status", status}}));
  EXPECT_TRUE(marks.requeue_after.has_value());
  const Plan deletes = Look(pod_.With("status", status.With("phase", "Running")), 41s);
  ASSERT_EQ(deletes.writes.size(), 1U) << "also when its kubelet says that it runs";
  EXPECT_EQ(deletes.writes[0].delete_options.grace_period_seconds, 0);
  EXPECT_EQ(deletes.writes[0].delete_options.precondition_uid, "u");
  for (const Plan* plan : {&marks, &deletes}) {
    ASSERT_EQ(plan->guards.size(), 1U) << "the copies may lack the node";
    EXPECT_EQ(client::PathOf(RefOf(plan->guards[0])), "/api/v1/nodes/n");
  }
}

TEST_F(PodGcTest, ANodeThatCameBackIsMissingAnewWhenItGoesAgain) {
  nodes_.clear();
  Look(pod_);
  Woken(kNodes, Value(), node_);
  EXPECT_EQ(Look(pod_, 50s).requeue_after, 40s);
  EXPECT_EQ(Look(pod_, 90s).writes.size(), 1U);
}

TEST_F(PodGcTest, TheOldestEndedPodsGoWhereThereAreTooMany) {
  ControllerOptions options;
  options.ended_pods = 2;
  controller_ = MakePodGcController(options);
  const auto ended = [&](const std::string& name, const char* created, const char* reason = "") {
    const Value status = Obj({{"phase", "Failed"}, {"reason", reason}});
    const Value pod = pod_.With({"metadata", "name"}, name).With({"metadata", "creationTimestamp"}, created);
    return pods_["d/" + name] = pod.With("status", status);
  };
  const auto deleted = [&](Duration since_start) {
    std::vector<std::string> names;
    view_.set_steady(Time{since_start});
    const Plan plan = controller_->Reconcile(view_, "ended", {});
    for (const Write& write : plan.writes) names.push_back(write.ref.name);
    return names;
  };
  const Value old = ended("old", "2025-01-01T00:00:00Z");
  EXPECT_THAT(Woken(kPods, pod_, old), ElementsAre("ended"));
  EXPECT_THAT(Woken(kPods, old, old), IsEmpty());
  ended("new", "2025-01-01T00:00:02Z");
  pods_["d/p"] = pod_;
  EXPECT_THAT(deleted(0s), IsEmpty());
  ended("middle", "2025-01-01T00:00:01Z");
  ended("evicted", "2025-01-01T00:00:03Z", "Evicted");
  EXPECT_THAT(deleted(5s), IsEmpty()) << "they were counted just now";
  EXPECT_THAT(deleted(20s), ElementsAre("evicted", "old"));
}

TEST_F(PodGcTest, ATerminatingPodIsDeletedWhereNoKubeletCanEndIt) {
  EXPECT_EQ(Step(pod_), "");
  EXPECT_EQ(Step(going_), "") << "its kubelet does";
  EXPECT_EQ(Step(waiting_), "");
  const Value unscheduled = going_.With("spec", Obj({}));
  EXPECT_EQ(Step(unscheduled), "") << "it has only just been deleted";
  now_ += 1s;
  EXPECT_EQ(Step(unscheduled), "mark");
  EXPECT_EQ(Step(unscheduled.With({"status", "phase"}, "Failed")), "delete");
  nodes_["n"] = tainted_;
  EXPECT_EQ(Step(going_), "") << "its node is ready";
  nodes_["n"] = out_of_service_;
  EXPECT_EQ(Step(pod_), "");
  EXPECT_EQ(Step(going_), "mark");
  EXPECT_EQ(Look(going_).writes[0].body["status"], Obj({{"phase", "Failed"}}));
  EXPECT_EQ(Step(going_.With({"status", "phase"}, "Succeeded")), "delete");
  pods_.clear();
  EXPECT_TRUE(controller_->Reconcile(view_, "d/p", {}).empty());
}

TEST_F(PodGcTest, WakesByPodsAndNodesThatMayNeedIt) {
  pods_ = {{"d/p", pod_}, {"d/q", waiting_.With({"metadata", "name"}, "q")}};
  for (const auto& [key, pod] : pods_) view_.OnChange(kPods, {}, pod);
  EXPECT_THAT(Woken(kPods, waiting_, pod_), ElementsAre("d/p"));
  EXPECT_THAT(Woken(kPods, pod_, pod_), IsEmpty());
  EXPECT_THAT(Woken(kPods, pod_, going_), ElementsAre("d/p"));
  EXPECT_THAT(Woken(kPods, going_, Value()), IsEmpty());
  EXPECT_THAT(Woken(kNodes, node_, Value()), ElementsAre("d/p"));
  EXPECT_THAT(Woken(kNodes, node_, tainted_), IsEmpty());
  EXPECT_THAT(Woken(kNodes, tainted_, out_of_service_), ElementsAre("d/p"));
  EXPECT_THAT(Woken(kNodes, out_of_service_, out_of_service_), IsEmpty());
}

}  // namespace
}  // namespace kp::controllers
