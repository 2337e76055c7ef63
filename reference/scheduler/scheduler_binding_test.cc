// What a scheduler writes about the pods that it places, and about those that have to wait.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/scheduler/test_api.h"

namespace kp::scheduler {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using testing::ElementsAre;
using testing::IsEmpty;

constexpr char kPods[] = "/api/v1/namespaces/default/pods/";

std::string Binds(const std::string& pod) { return std::string("POST ") + kPods + pod + "/binding"; }
std::string Tells(const std::string& pod) { return std::string("PATCH ") + kPods + pod + "/status"; }

TEST(SchedulerBinding, APodGetsItsNodeInTheServersWords) {
  SchedulerStage stage;
  stage.Put("nodes", Node("a"));
  stage.Put("pods", Pod("p", "1"));
  stage.Start();
  ASSERT_EQ(stage.writes.size(), 1U);
  EXPECT_EQ(stage.writes[0].what, Binds("p"));
  EXPECT_EQ(stage.writes[0].body, Obj({{"apiVersion", "v1"},
                                       {"kind", "Binding"},
                                       {"metadata", Obj({{"name", "p"}, {"namespace", "default"}, {"uid", "p"}})},
                                       {"target", Obj({{"apiVersion", "v1"}, {"kind", "Node"}, {"name", "a"}})}}));
  EXPECT_THAT(stage.events, ElementsAre("Scheduled: Successfully assigned default/p to a"));
  EXPECT_EQ(stage.scheduler->bound(), 1U);
  EXPECT_EQ(stage.agent, "kube-scheduler/v1.37.0");
}

TEST(SchedulerBinding, WaitsForResponsesBeforeItSendsVeryMany) {
  SchedulerStage stage;
  for (int i = 0; i < 30; ++i) stage.Put("nodes", Node("n" + std::to_string(i)));
  for (int i = 0; i < 300; ++i) stage.Put("pods", Pod("p" + std::to_string(i), "0"));
  uint64_t most_unanswered = 0;
  stage.answer = [&](const std::string&) {
    most_unanswered = std::max(most_unanswered, stage.writes.size() - stage.scheduler->bound());
    return 200;
  };
  stage.Start();
  EXPECT_EQ(stage.scheduler->bound(), 300U);
  EXPECT_LE(most_unanswered, 256U);
}

TEST(SchedulerBinding, MayPatchThePodInstead) {
  SchedulerStage stage;
  stage.options.bind_by_patch = true;
  stage.Put("nodes", Node("a"));
  stage.Put("pods", Pod("p", "1"));
  stage.Start();
  ASSERT_EQ(stage.writes.size(), 1U);
  EXPECT_EQ(stage.writes[0].what, std::string("PATCH ") + kPods + "p");
  EXPECT_EQ(stage.writes[0].body, Obj({{"metadata", Obj({{"uid", "p"}})}, {"spec", Obj({{"nodeName", "a"}})}}));
}

TEST(SchedulerBinding, PlacesOnlyPodsThatAreItsOwnAndWait) {
  SchedulerStage stage;
  stage.Put("nodes", Node("a"));
  stage.Put("pods", Pod("gated", "1").With({"spec", "schedulingGates"}, Arr({Obj({{"name", "g"}})})));
  stage.Put("pods", Pod("others", "1").With({"spec", "schedulerName"}, "other"));
  stage.Put("pods", Pod("going", "1").With({"metadata", "deletionTimestamp"}, "2025-01-01T00:00:00Z"));
  stage.Put("pods", Pod("placed", "1", "a"));
  stage.Start();
  EXPECT_THAT(stage.Written(), IsEmpty());
  stage.Put("pods", Pod("gated", "1"));
  EXPECT_THAT(stage.Written(), ElementsAre(Binds("gated")));
}

TEST(SchedulerBinding, APodThatFitsNowhereIsToldOnce) {
  SchedulerStage stage;
  stage.Put("nodes", Node("a"));
  stage.Put("pods", Pod("p", "9"));
  stage.Start();
  const std::string message =
      "0/1 nodes are available: 1 Insufficient cpu. preemption: 0/1 nodes are available: 1 Preemption is not helpful "
      "for scheduling.";
  const Value condition = Obj({{"type", "PodScheduled"},
                               {"status", "False"},
                               {"reason", "Unschedulable"},
                               {"message", message},
                               {"observedGeneration", 0},
                               {"lastTransitionTime", "2025-01-01T00:00:00Z"}});
  ASSERT_EQ(stage.writes.size(), 1U);
  EXPECT_EQ(stage.writes[0].what, Tells("p"));
  EXPECT_EQ(stage.writes[0].body,
            Obj({{"metadata", Obj({{"uid", "p"}})},
                 {"status", Obj({{"conditions", Arr({condition})}, {"nominatedNodeName", nullptr}})}}));
  EXPECT_THAT(stage.events, ElementsAre("FailedScheduling: " + message));
  stage.writes.clear();
  stage.Put("pods", Pod("p", "9").With({"status", "conditions"}, Arr({condition})));
  stage.Run(5s);
  EXPECT_EQ(stage.events.size(), 1U) << "its own note is no reason to try again";
  const Value node = Node("a");
  stage.Put("nodes", node.With({"status", "conditions"}, Arr({Obj({{"type", "Ready"}})})));
  stage.Run(5s);
  EXPECT_EQ(stage.events.size(), 1U) << "nor is a heartbeat";
  stage.Put("nodes", node.With({"metadata", "labels", "a"}, "b"));
  stage.Run(5s);
  EXPECT_EQ(stage.events.size(), 1U) << "nor a label, which gives it no cpu";
  EXPECT_THAT(stage.writes, IsEmpty()) << "which the pod says already";
  stage.Run(5min);
  EXPECT_EQ(stage.events.size(), 2U) << "but after minutes it is tried in any case";
  stage.Put("nodes", Node("b", "10"));
  EXPECT_THAT(stage.Written(), ElementsAre(Binds("p")));
}

TEST(SchedulerBinding, WhatTheServerDidNotTakeIsToldAgain) {
  SchedulerStage stage;
  int failures = 1;
  stage.answer = [&](const std::string&) { return failures-- > 0 ? 503 : 200; };
  stage.Put("nodes", Node("a"));
  stage.Put("pods", Pod("p", "9"));
  stage.Start();
  stage.Run(2s);
  EXPECT_THAT(stage.Written(), ElementsAre(Tells("p"), Tells("p")));
}

TEST(SchedulerBinding, ARefusedBindingLeavesTheRoomToOthers) {
  SchedulerStage stage;
  stage.answer = [](const std::string& what) { return what == Binds("first") ? 403 : 200; };
  stage.Put("nodes", Node("a", "1"));
  stage.Put("pods", Pod("first", "1").With({"spec", "priority"}, 1));
  stage.Put("pods", Pod("second", "1"));
  stage.Start();
  stage.Run(2s);
  EXPECT_THAT(stage.Written(), testing::IsSupersetOf({Binds("first"), Binds("second")}));
}

// The pod may have the node.
TEST(SchedulerBinding, ABindingOfWhichNobodyKnowsKeepsTheRoomAndIsSentAgain) {
  for (const int code : {503, 409}) {
    SchedulerStage stage;
    stage.answer = [code](const std::string& what) { return what == Binds("first") ? code : 200; };
    stage.Put("nodes", Node("a", "1"));
    stage.Put("pods", Pod("first", "1").With({"spec", "priority"}, 1));
    stage.Put("pods", Pod("second", "1"));
    stage.Start();
    EXPECT_THAT(stage.Written(), ElementsAre(Binds("first"), Tells("second")));
    stage.Run(1s);
    EXPECT_THAT(stage.Written(), testing::Contains(Binds("first")));
    // Somebody deletes it meanwhile.
    stage.Remove("pods", "default/first");
    stage.Run(2s);
    EXPECT_THAT(stage.Written(), ElementsAre(Binds("second")));
  }
}

TEST(SchedulerBinding, RoomThatBecomesFreeIsUsed) {
  SchedulerStage stage;
  stage.Put("nodes", Node("a", "1"));
  stage.Put("pods", Pod("there", "1", "a"));
  stage.Put("pods", Pod("waits", "1"));
  stage.Start();
  EXPECT_THAT(stage.Written(), ElementsAre(Tells("waits")));
  stage.Put("pods", Pod("there", "1", "a").With({"status", "phase"}, "Succeeded"));
  stage.Run(2s);
  EXPECT_THAT(stage.Written(), ElementsAre(Binds("waits")));
  stage.Put("pods", Pod("next", "1"));
  EXPECT_THAT(stage.Written(), ElementsAre(Tells("next"))) << "what is on its way counts";
  stage.Remove("nodes", "a");
  stage.Put("nodes", Node("b"));
  stage.Run(2s);
  EXPECT_THAT(stage.Written(), ElementsAre(Binds("next")));
}

TEST(SchedulerBinding, PodsThatWantNeighboursAreTriedWhenTheseCome) {
  const Value near = Obj({{"labelSelector", Obj({{"matchLabels", Obj({{"app", "db"}})}})}, {"topologyKey", "host"}});
  SchedulerStage stage;
  stage.Put("namespaces", Obj({{"metadata", Obj({{"name", "default"}})}}));
  stage.Put("nodes", Node("a", "4", Obj({{"host", "a"}})));
  stage.Put("pods", Pod("web", "1")
                        .With({"spec", "affinity", "podAffinity", "requiredDuringSchedulingIgnoredDuringExecution"},
                              Arr({near})));
  stage.Start();
  EXPECT_THAT(stage.Written(), ElementsAre(Tells("web")));
  stage.Run(2s);
  stage.Put("pods", Pod("x", "1", "a"));
  stage.Run(2s);
  EXPECT_EQ(stage.events.size(), 1U) << "one of another kind does not help";
  stage.Put("pods", Pod("x", "1", "a").With({"metadata", "labels"}, Obj({{"app", "db"}})));
  stage.Run(100ms);
  EXPECT_THAT(stage.Written(), ElementsAre(Binds("web")));
}

TEST(SchedulerBinding, AClaimLearnsItsNodeBeforeThePodIsBound) {
  SchedulerStage stage;
  const Value claim = Obj({{"metadata", Obj({{"name", "c"}, {"namespace", "default"}, {"uid", "c"}})},
                           {"spec", Obj({{"storageClassName", "local"}})},
                           {"status", Obj({{"phase", "Pending"}})}});
  const Value volumes = Arr({Obj({{"persistentVolumeClaim", Obj({{"claimName", "c"}})}})});
  stage.Put("storageclasses", Obj({{"metadata", Obj({{"name", "local"}})},
                                   {"provisioner", "x"},
                                   {"volumeBindingMode", "WaitForFirstConsumer"}}));
  stage.Put("persistentvolumeclaims", claim);
  stage.Put("nodes", Node("a"));
  const Value pod = Pod("p", "1").With({"spec", "volumes"}, volumes);
  stage.Put("pods", pod);
  stage.Start();
  ASSERT_EQ(stage.writes.size(), 2U);
  const Value selected = Obj({{"volume.kubernetes.io/selected-node", "a"}});
  EXPECT_EQ(stage.writes[0].what, "PATCH /api/v1/namespaces/default/persistentvolumeclaims/c");
  EXPECT_EQ(stage.writes[0].body, Obj({{"metadata", Obj({{"annotations", selected}})}}));
  EXPECT_EQ(stage.writes[1].what, Tells("p"));
  EXPECT_EQ(stage.writes[1].body["status"], Obj({{"nominatedNodeName", "a"}}));
  stage.writes.clear();
  stage.Put("pods", pod.With({"status", "nominatedNodeName"}, "a"));
  stage.Put("persistentvolumeclaims", claim.With({"metadata", "annotations"}, selected));
  stage.Run(2s);
  EXPECT_THAT(stage.writes, IsEmpty()) << "it knows";
  stage.Put("persistentvolumes", Obj({{"metadata", Obj({{"name", "v"}})}}));
  stage.Put("persistentvolumeclaims", claim.With({"status", "phase"}, "Bound").With({"spec", "volumeName"}, "v"));
  stage.Run(2s);
  EXPECT_THAT(stage.Written(), ElementsAre(Binds("p")));
}

TEST(SchedulerElection, AsksForALeaseOfItsName) {
  for (const auto& [name, lease] : {std::pair("default-scheduler", "kube-scheduler"), {"mine", "mine"}}) {
    SchedulerStage stage;
    stage.options.leader_elect = true;
    stage.options.identity = "me";
    stage.options.scheduler_name = name;
    stage.answer = [](const std::string&) { return 503; };
    stage.Start();
    EXPECT_FALSE(stage.scheduler->leading());
    ASSERT_FALSE(stage.writes.empty());
    EXPECT_EQ(stage.writes[0].what,
              std::string("PUT /apis/coordination.k8s.io/v1/namespaces/kube-system/leases/") + lease);
    EXPECT_EQ(stage.writes[0].body["spec"]["holderIdentity"], Value("me"));
  }
}

TEST(SchedulerElection, EndsWhenItsLeaseIsLost) {
  SchedulerStage stage;
  stage.options.leader_elect = true;
  int renewals = 1;
  stage.answer = [&](const std::string&) { return renewals-- > 0 ? 200 : 503; };
  stage.Start();
  EXPECT_TRUE(stage.scheduler->leading());
  stage.Run(11s);
  EXPECT_EQ(stage.world().failure("scheduler"), "scheduler: leader election lost") << "another one may lead";
}

}  // namespace
}  // namespace kp::scheduler
