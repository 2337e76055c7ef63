#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/framework/test_view.h"
#include "reference/controllers/framework/test_wake.h"

namespace kp::controllers {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using client::kControllerRevisions;
using client::kDaemonSets;
using client::kNodes;
using client::kPods;
using testing::ElementsAre;
using testing::IsEmpty;

const WallTime kNow = *ParseRfc3339("2025-01-02T00:00:00Z");
constexpr char kLongAgo[] = "2025-01-01T00:00:00Z";

Value Labels() { return Obj({{"app", "agent"}}); }
Value Template(std::string_view image) {
  return Obj({{"metadata", Obj({{"labels", Labels()}})},
              {"spec", Obj({{"containers", Arr({Obj({{"name", "c"}, {"image", image}})})}})}});
}
Value Taint(std::string_view key, std::string_view effect) { return Obj({{"key", key}, {"effect", effect}}); }

class DaemonSetTest : public testing::Test {
 protected:
  DaemonSetTest() {
    const Value spec = Obj({{"selector", Obj({{"matchLabels", Labels()}})},
                            {"updateStrategy", Rolling(Obj({{"maxUnavailable", 1}}))},
                            {"template", Template("one")}});
    const Value annotations = Obj({{"deprecated.daemonset.template.generation", "7"}});
    world_.Put(kDaemonSets,
               Obj({{"apiVersion", "apps/v1"},
                    {"kind", "DaemonSet"},
                    {"metadata", Obj({{"name", "agent"}, {"namespace", "n"}, {"annotations", annotations}})},
                    {"spec", spec}}));
    Revise("one", 1);
    for (const char* name : {"a", "b", "c"}) PutNode(name);
  }
  static Value Rolling(const Value& limits) { return Obj({{"type", "RollingUpdate"}, {"rollingUpdate", limits}}); }
  const Value& Set() { return world_.Get(kDaemonSets, "n/agent"); }
  void Change(api::Path path, const Value& value) { world_.Put(kDaemonSets, Set().With(path, value)); }
  void PutNode(std::string_view name, const Value& taints = Value(), const Value& labels = Value()) {
    world_.Put(kNodes,
               Obj({{"metadata", Obj({{"name", name}, {"labels", labels}})}, {"spec", Obj({{"taints", taints}})}}));
  }
  static Value Owned(const Value& object) {
    const Value owner = Obj({{"apiVersion", "apps/v1"}, {"kind", "DaemonSet"}, {"name", "agent"}, {"uid", "agent"}});
    return object.With({"metadata", "namespace"}, "n")
        .With({"metadata", "ownerReferences"}, Arr({owner.With("controller", true)}));
  }
  // The revision with the image as its hash, which is the template from now on.
  void Revise(const std::string& image, int number) {
    Change({"spec", "template"}, Template(image));
    const Value data = Obj({{"spec", Obj({{"template", Template(image).With("$patch", "replace")}})}});
    const Value labels = Labels().With("controller-revision-hash", image);
    world_.Put(kControllerRevisions, Owned(Obj({{"metadata", Obj({{"name", "agent-" + image}, {"labels", labels}})},
                                                {"data", data},
                                                {"revision", number}})));
  }
  // The pod of a node, named "IMAGE-NODE".
  static Value Pod(const std::string& node, const std::string& image = "one", std::string_view phase = "Running") {
    const Value ready = Obj({{"type", "Ready"}, {"status", "True"}, {"lastTransitionTime", kLongAgo}});
    const Value labels = Labels().With("controller-revision-hash", image);
    return Owned(Obj({{"metadata", Obj({{"name", image + "-" + node}, {"labels", labels}})},
                      {"spec", Obj({{"nodeName", node}})},
                      {"status", Obj({{"phase", phase}, {"conditions", Arr({ready})}})}}));
  }
  void PutPods(const std::string& image = "one") {
    for (const char* node : {"a", "b", "c"}) world_.Put(kPods, Pod(node, image));
  }
  static Value Unready(const Value& pod) { return pod.With({"status", "conditions"}, Value::EmptyArray()); }
  static Value Going(const Value& pod) { return pod.With({"metadata", "deletionTimestamp"}, kLongAgo); }
  Plan Look(Duration after = {}) {
    world_.view().set_steady(world_.view().steady() + after);
    return controller_->Reconcile(world_.view(), "n/agent", kNow);
  }
  // What it plans beside its status. Pods are named by their node when they are created.
  std::vector<std::string> Steps(Duration after = {}) {
    std::vector<std::string> steps;
    const Plan plan = Look(after);
    const std::vector<std::string> texts = Texts(plan);
    for (size_t i = 0; i < texts.size(); ++i) {
      if (plan.writes[i].ref.subresource == "status") continue;
      steps.push_back(plan.writes[i].verb == Write::Verb::kCreate ? "create on " + NodeOf(plan.writes[i].body)
                                                                  : texts[i]);
    }
    return steps;
  }
  static std::string NodeOf(const Value& pod) {
    const Value& required = pod["spec"]["affinity"]["nodeAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"];
    return required["nodeSelectorTerms"][0]["matchFields"][0]["values"][0].str();
  }

  TestView world_{{kDaemonSets, kPods, kNodes, kControllerRevisions}};
  std::unique_ptr<Controller> controller_ = MakeDaemonSetController({});
};

TEST_F(DaemonSetTest, RunsAPodOnEachNode) {
  EXPECT_THAT(Steps(), ElementsAre("create on a", "create on b", "create on c"));
  const Value pod = Look().writes.at(0).body;
  EXPECT_EQ(pod["metadata"]["generateName"], Value("agent-"));
  EXPECT_EQ(pod["metadata"]["labels"],
            Labels().With("controller-revision-hash", "one").With("pod-template-generation", "7"));
  EXPECT_FALSE(pod["spec"].Has("nodeName")) << "the scheduler binds it";
  EXPECT_EQ(pod["spec"]["tolerations"].size(), 6U);
  world_.Put(kPods, Pod("a"));
  // One that waits for its node counts for it.
  world_.Put(kPods, Owned(pod.With({"metadata", "name"}, "waiting").With({"spec", "affinity"}, [&] {
               return Look().writes.at(0).body["spec"]["affinity"];
             }())));
  EXPECT_THAT(Steps(), ElementsAre("create on c"));
  PutNode("d");
  EXPECT_THAT(Steps(), ElementsAre("create on c", "create on d"));
}

TEST_F(DaemonSetTest, ChoosesNodesAsTheSchedulerDoes) {
  PutNode("a", Arr({Taint("mine", "NoSchedule")}));
  PutNode("b", Arr({Taint("node.kubernetes.io/unschedulable", "NoSchedule"),
                    Taint("node.kubernetes.io/not-ready", "NoExecute")}));
  PutNode("c", Arr({Taint("node.kubernetes.io/network-unavailable", "NoSchedule")}));
  EXPECT_THAT(Steps(), ElementsAre("create on b"));
  Change({"spec", "template", "spec", "hostNetwork"}, true);
  world_.Put(
      kControllerRevisions,
      world_.Get(kControllerRevisions, "n/agent-one").With({"data", "spec", "template", "spec", "hostNetwork"}, true));
  EXPECT_THAT(Steps(), ElementsAre("create on b", "create on c"));
  PutNode("c", Value(), Obj({{"disk", "fast"}}));
  Change({"spec", "template", "spec", "nodeSelector"}, Obj({{"disk", "fast"}}));
  world_.Put(kControllerRevisions,
             world_.Get(kControllerRevisions, "n/agent-one")
                 .With({"data", "spec", "template", "spec", "nodeSelector"}, Obj({{"disk", "fast"}})));
  EXPECT_THAT(Steps(), ElementsAre("create on c"));
}

TEST_F(DaemonSetTest, TakesPodsFromNodesThatNoLongerFit) {
  PutPods();
  PutNode("a", Arr({Taint("mine", "NoSchedule")}));
  PutNode("b", Arr({Taint("mine", "NoExecute")}));
  world_.Remove(kNodes, "c");
  EXPECT_THAT(Steps(), ElementsAre("delete pods one-b")) << "that of c goes with its node";
  const Value status = StatusIn(Look());
  EXPECT_EQ(status["numberMisscheduled"], Value(2));
  EXPECT_EQ(status["desiredNumberScheduled"], Value(0));
}

TEST_F(DaemonSetTest, KeepsTheOldestPodOfANode) {
  PutPods();
  world_.Put(kPods, Pod("a")
                        .With({"metadata", "name"}, "twin")
                        .With({"metadata", "uid"}, "twin")
                        .With({"metadata", "creationTimestamp"}, kLongAgo));
  EXPECT_THAT(Steps(), ElementsAre("delete pods twin"));
}

TEST_F(DaemonSetTest, ReplacesFailedPodsMoreAndMoreSlowly) {
  PutPods();
  world_.view().set_steady(Time{1h});
  const auto fail = [&](const std::string& uid) {
    world_.Put(kPods, Pod("a", "one", "Failed").With({"metadata", "uid"}, uid));
  };
  fail("1");
  EXPECT_THAT(Steps(), ElementsAre("delete pods one-a"));
  EXPECT_THAT(Steps(), ElementsAre("delete pods one-a")) << "the same plan for the same view";
  EXPECT_EQ(Look().events.at(0).reason, "FailedDaemonPod");
  fail("2");
  EXPECT_THAT(Steps(), IsEmpty());
  EXPECT_EQ(Look().requeue_after, 1s);
  EXPECT_THAT(Steps(1s), ElementsAre("delete pods one-a"));
  fail("3");
  EXPECT_THAT(Steps(1s), IsEmpty());
  EXPECT_THAT(Steps(1s), ElementsAre("delete pods one-a"));
  fail("4");
  EXPECT_THAT(Steps(31min), ElementsAre("delete pods one-a"));
  fail("5");
  EXPECT_THAT(Steps(1s), ElementsAre("delete pods one-a")) << "long ago is forgotten";
}

TEST_F(DaemonSetTest, ReplacesOldPodsNodeByNode) {
  PutPods();
  Revise("two", 2);
  Change({"metadata", "annotations"}, Value());
  EXPECT_THAT(Steps(), ElementsAre("delete pods one-a"));
  world_.Put(kPods, Going(Pod("a")));
  EXPECT_THAT(Steps(), IsEmpty()) << "one is missing";
  world_.Remove(kPods, "n/one-a");
  EXPECT_THAT(Steps(), ElementsAre("create on a"));
  world_.Put(kPods, Unready(Pod("a", "two")));
  EXPECT_THAT(Steps(), IsEmpty());
  world_.Put(kPods, Pod("a", "two"));
  EXPECT_THAT(Steps(), ElementsAre("delete pods one-b"));
  world_.Put(kPods, Unready(Pod("c")));
  EXPECT_THAT(Steps(), ElementsAre("delete pods one-c")) << "that costs nothing";
  Change({"spec", "updateStrategy"}, Obj({{"type", "OnDelete"}}));
  EXPECT_THAT(Steps(), IsEmpty());
}

TEST_F(DaemonSetTest, StartsNewPodsFirstWhereItMaySurge) {
  PutPods();
  Revise("two", 2);
  Change({"metadata", "annotations"}, Value());
  Change({"spec", "updateStrategy"}, Rolling(Obj({{"maxSurge", "50%"}, {"maxUnavailable", 0}})));
  EXPECT_THAT(Steps(), ElementsAre("create on a", "create on b"));
  world_.Put(kPods, Unready(Pod("a", "two")));
  EXPECT_THAT(Steps(), ElementsAre("create on b"));
  world_.Put(kPods, Pod("a", "two"));
  world_.Put(kPods, Unready(Pod("b", "two")));
  EXPECT_THAT(Steps(), ElementsAre("delete pods one-a"));
  world_.Remove(kPods, "n/one-a");
  world_.Put(kPods, Unready(Pod("c")));
  EXPECT_THAT(Steps(), ElementsAre("create on c")) << "the old one is not available anyway";
}

TEST_F(DaemonSetTest, CountsNodes) {
  PutPods();
  world_.Put(kPods, Unready(Pod("c")));
  PutNode("d");
  const Value status = StatusIn(Look());
  EXPECT_EQ(status, Obj({{"currentNumberScheduled", 3},
                         {"numberMisscheduled", 0},
                         {"desiredNumberScheduled", 4},
                         {"numberReady", 2},
                         {"updatedNumberScheduled", 3},
                         {"numberAvailable", 2},
                         {"numberUnavailable", 2},
                         {"observedGeneration", 0}}));
  world_.Remove(kNodes, "d");
  Change({"status"}, StatusIn(Look()));
  EXPECT_TRUE(Look().empty());
}

TEST_F(DaemonSetTest, WakesWhenANodeMayFitBetter) {
  const auto woken = [&](const Value& old, const Value& now) {
    return WokenBy(kNodes, old, now, *controller_, world_.view());
  };
  const Value node = Obj({{"metadata", Obj({{"name", "a"}})}});
  EXPECT_THAT(woken(Value(), node), ElementsAre("n/agent"));
  EXPECT_THAT(woken(node, Value()), ElementsAre("n/agent"));
  EXPECT_THAT(woken(node, node.With({"metadata", "labels"}, Labels())), ElementsAre("n/agent"));
  EXPECT_THAT(woken(node, node.With({"spec", "taints"}, Arr({Taint("x", "NoSchedule")}))), ElementsAre("n/agent"));
  EXPECT_THAT(woken(node, node.With({"status", "phase"}, "x")), IsEmpty());
}

TEST_F(DaemonSetTest, WritesItsStatusAlthoughItsPodsAreRefused) {
  const Plan plan = Look();
  ASSERT_TRUE(plan.if_refused);
  const Value& status = plan.if_refused->write.body["status"];
  EXPECT_TRUE(status.Has("observedGeneration"));
  EXPECT_EQ(status["desiredNumberScheduled"], Value(3));
}

}  // namespace
}  // namespace kp::controllers
