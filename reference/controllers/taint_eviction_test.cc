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

constexpr Duration kForEver = -1s;

Value Taint(std::string_view key, std::string_view value = "", std::string_view effect = "NoExecute") {
  return Obj({{"key", key}, {"value", value}, {"effect", effect}});
}

// Pods on the node "n", seen by a controller at a time that the test sets.
class TaintEvictionTest : public testing::Test {
 protected:
  TaintEvictionTest() {
    view_.Set(kPods, &pods_);
    view_.Set(kNodes, &nodes_);
    view_.set_steady(Time{1h});
    Put("p");
  }
  void SetTaints(const Value& taints) {
    nodes_["n"] = Obj({{"metadata", Obj({{"name", "n"}})}, {"spec", Obj({{"taints", taints}})}});
  }
  void Put(const std::string& name, const Value& tolerations = Value(), std::string_view uid = "u") {
    pods_["d/" + name] = Obj({{"metadata", Obj({{"name", name}, {"namespace", "d"}, {"uid", uid}})},
                              {"spec", Obj({{"nodeName", "n"}, {"tolerations", tolerations}})}});
  }
  Plan Look(Duration after = {}) {
    view_.set_steady(view_.steady() + after);
    return controller_->Reconcile(view_, "d/p", *ParseRfc3339("2025-01-01T00:00:00Z"));
  }
  // How long the pod stays.
  Duration Stay(const Value& taints, const Value& tolerations) {
    controller_ = MakeTaintEvictionController({});
    SetTaints(taints);
    Put("p", tolerations);
    const Plan plan = Look();
    return !plan.writes.empty() ? 0s : plan.requeue_after.value_or(kForEver);
  }
  std::set<std::string> Woken(const client::Resource& resource, const Value& old, const Value& now) {
    return WokenBy(resource, old, now, *controller_, view_);
  }

  ClusterView::Objects pods_, nodes_;
  ClusterView view_;
  std::unique_ptr<Controller> controller_ = MakeTaintEvictionController({});
};

// core/v1 Toleration.
TEST_F(TaintEvictionTest, ATolerationMatchesByKeyValueAndEffect) {
  const Value taints = Arr({Taint("k", "v")});
  const struct {
    Value toleration;
    Duration stay;
  } cases[] = {
      {Obj({{"key", "k"}, {"value", "v"}}), kForEver},
      {Obj({{"key", "k"}, {"value", "v"}, {"effect", "NoExecute"}}), kForEver},
      {Obj({{"key", "k"}, {"value", "v"}, {"effect", "NoSchedule"}}), 0s},
      {Obj({{"key", "k"}, {"operator", "Equal"}, {"value", "w"}}), 0s},
      {Obj({{"key", "x"}, {"value", "v"}}), 0s},
      {Obj({{"key", "k"}, {"operator", "Exists"}}), kForEver},
      {Obj({{"key", "x"}, {"operator", "Exists"}}), 0s},
      {Obj({{"operator", "Exists"}}), kForEver},
      {Obj({{"value", "v"}}), 0s},
      {Obj({{"operator", "Exists"}, {"tolerationSeconds", 30}}), 30s},
      {Obj({{"operator", "Exists"}, {"tolerationSeconds", -5}}), 0s},
  };
  for (const auto& c : cases) {
    EXPECT_EQ(Stay(taints, Arr({c.toleration})), c.stay) << &c - cases;
  }
  EXPECT_EQ(Stay(taints, Value()), 0s);
  EXPECT_EQ(Stay(Arr({Taint("k", "v", "NoSchedule")}), Value()), kForEver) << "it is there already";
}

TEST_F(TaintEvictionTest, OfSeveralTaintsTheFirstToEndTheStayCounts) {
  const auto tolerating = [](std::string_view key, int seconds) {
    return Obj({{"key", key}, {"operator", "Exists"}, {"tolerationSeconds", seconds}});
  };
  const Value always = Obj({{"key", "c"}, {"operator", "Exists"}});
  EXPECT_EQ(Stay(Arr({Taint("a"), Taint("b"), Taint("c")}), Arr({tolerating("a", 20), tolerating("b", 10), always})),
            10s);
}

TEST_F(TaintEvictionTest, APodIsMarkedAndThenDeleted) {
  SetTaints(Arr({Taint("k")}));
  const Plan marks = Look();
  ASSERT_EQ(marks.writes.size(), 1U);
  EXPECT_EQ(marks.writes[0].ref.subresource, "status");
  const Value condition = Obj({{"type", "DisruptionTarget"},
                               {"status", "True"},
                               {"reason", "DeletionByTaintManager"},
                               {"message", "Taint manager: deleting due to NoExecute taint"},
                               {"observedGeneration", 0},
                               {"lastTransitionTime", "2025-01-01T00:00:00Z"}});
  EXPECT_EQ(marks.writes[0].body,
            Obj({{"metadata", Obj({{"uid", "u"}})}, {"status", Obj({{"conditions", Arr({condition})}})}}));
  ASSERT_TRUE(marks.requeue_after.has_value());
  pods_["d/p"] = pods_["d/p"].With("status", marks.writes[0].body["status"]);
  const Plan deletes = Look(*marks.requeue_after);
  ASSERT_EQ(deletes.writes.size(), 1U);
  EXPECT_EQ(deletes.writes[0].verb, Write::Verb::kDelete);
  EXPECT_EQ(deletes.writes[0].event->message, "Marking for deletion Pod d/p");
  pods_["d/p"] = pods_["d/p"].With({"metadata", "deletionTimestamp"}, "2025-01-01T00:00:00Z");
  EXPECT_TRUE(Look().empty());
}

TEST_F(TaintEvictionTest, TheTimeRunsFromWhenTheTaintWasSeen) {
  const Value tolerations = Arr({Obj({{"operator", "Exists"}, {"tolerationSeconds", 10}})});
  const Value taints = Arr({Taint("k")});
  SetTaints(taints);
  Put("p", tolerations);
  EXPECT_EQ(Look().requeue_after, 10s);
  EXPECT_EQ(Look(4s).requeue_after, 6s);
  SetTaints(Value());
  EXPECT_FALSE(Look(1s).requeue_after.has_value()) << "it is called off";
  SetTaints(taints);
  EXPECT_EQ(Look(1s).requeue_after, 10s);
  Put("p", tolerations, "another");
  EXPECT_EQ(Look(4s).requeue_after, 10s) << "a pod that was made anew";
  EXPECT_FALSE(Look(10s).writes.empty());
}

TEST_F(TaintEvictionTest, WakesByTaintsAndByPodsThatGetANode) {
  const Value pod = pods_["d/p"];
  const Value waiting = pod.Without({"spec", "nodeName"});
  EXPECT_THAT(Woken(kPods, waiting, pod), ElementsAre("d/p"));
  EXPECT_THAT(Woken(kPods, pod, pod.With("status", Obj({{"phase", "Running"}}))), IsEmpty());
  EXPECT_THAT(Woken(kPods, Value(), waiting), IsEmpty());
  EXPECT_THAT(Woken(kPods, pod, Value()), ElementsAre("d/p")) << "to forget it";
  pods_["d/q"] = pod.With({"metadata", "name"}, "q").With({"spec", "nodeName"}, "m");
  for (const auto& [key, each] : pods_) view_.OnChange(kPods, {}, each);
  SetTaints(Value());
  const Value node = nodes_["n"];
  EXPECT_THAT(Woken(kNodes, node, node.With({"spec", "taints"}, Arr({Taint("k")}))), ElementsAre("d/p"));
  EXPECT_THAT(Woken(kNodes, node, node.With("status", Obj({{"x", 1}}))), IsEmpty());
}

}  // namespace
}  // namespace kp::controllers
