#include "reference/controllers/deployment/status.h"

#include <gtest/gtest.h>

#include "reference/controllers/deployment/test_deployment.h"

namespace kp::controllers {
namespace {

using api::Arr;
using api::Obj;
using api::Value;

const WallTime kNow = *ParseRfc3339("2025-01-02T00:00:00Z");

Value Status(int replicas, int updated, int ready, int available) {
  return Obj({{"replicas", replicas},
              {"updatedReplicas", updated},
              {"readyReplicas", ready},
              {"availableReplicas", available}});
}

Value StatusOf(const Value& deployment, const std::vector<Value>& sets, const Value& new_set, Plan& plan) {
  return DeploymentStatus(api::DeploymentView(deployment), ReplicaSetList(sets.begin(), sets.end()),
                          api::WorkloadView(new_set), kNow, plan);
}

// A Deployment with a deadline of ten minutes, whose roll-out to the set "web-new" was last heard of a minute ago.
class DeploymentProgress : public testing::Test {
 protected:
  // "STATUS REASON: MESSAGE" of the condition Progressing, as it follows from what the new set tells.
  std::string Now(const Value& told, const Value& old_set = Value()) {
    std::vector<Value> sets = {set_.With("status", told)};
    if (!old_set.is_null()) sets.push_back(old_set);
    plan_ = {};
    const Value status = StatusOf(deployment_, sets, new_set_.is_null() ? new_set_ : sets[0], plan_);
    const Value progressing = api::ConditionOf(Obj({{"status", status}}), "Progressing");
    return progressing["status"].str() + " " + progressing["reason"].str() + ": " + progressing["message"].str();
  }
  void Before(const Value& status, std::string_view reason = "ReplicaSetUpdated", Duration ago = 1min,
              std::string_view condition = "True") {
    const std::string since = FormatRfc3339(kNow - ago);
    const Value progressing = Obj({{"type", "Progressing"},
                                   {"status", condition},
                                   {"reason", reason},
                                   {"message", "ReplicaSet \"web-new\" was seen"},
                                   {"lastUpdateTime", since},
                                   {"lastTransitionTime", since}});
    deployment_ = deployment_.With("status", status.With("conditions", Arr({progressing})));
  }

  const Value set_ = ReplicaSet({"new", 2, 4, 0});
  Value new_set_ = set_;
  Value deployment_ = Deployment().With({"spec", "progressDeadlineSeconds"}, 600);
  Plan plan_;
};

TEST_F(DeploymentProgress, AnyGainCounts) {
  constexpr char kProgress[] = "True ReplicaSetUpdated: ReplicaSet \"web-new\" is progressing.";
  constexpr char kNone[] = "True Stalled: ReplicaSet \"web-new\" was seen";
  const Value before = Status(3, 2, 1, 1);
  const Value old_set = ReplicaSet({"old", 1, 1, 0}).With("status", Obj({{"replicas", 1}}));
  const struct {
    Value now;
    bool gains;
  } cases[] = {
      {Obj({{"replicas", 2}, {"readyReplicas", 1}, {"availableReplicas", 1}}), false},
      {Obj({{"replicas", 3}, {"readyReplicas", 1}, {"availableReplicas", 1}}), true},
      {Obj({{"replicas", 2}, {"readyReplicas", 2}, {"availableReplicas", 1}}), true},
      {Obj({{"replicas", 2}, {"readyReplicas", 1}, {"availableReplicas", 2}}), true},
      {Obj({{"replicas", 1}, {"readyReplicas", 0}, {"availableReplicas", 0}}), false},
  };
  for (const auto& c : cases) {
    Before(before, "Stalled");
    EXPECT_EQ(Now(c.now, old_set), c.gains ? kProgress : kNone) << c.now["replicas"].AsInt();
  }
  Before(before, "Stalled");
  EXPECT_EQ(Now(cases[0].now), kProgress) << "an old pod is gone";
}

TEST_F(DeploymentProgress, ItsTimeIsOverAfterTheDeadline) {
  const Value same = Status(2, 2, 1, 1);
  Before(same, "ReplicaSetUpdated", 9min + 50s);
  EXPECT_EQ(Now(same), "True ReplicaSetUpdated: ReplicaSet \"web-new\" was seen");
  EXPECT_EQ(plan_.requeue_after, 11s) << "it looks again then";
  Before(same, "ReplicaSetUpdated", 10min);
  EXPECT_EQ(Now(same), "False ProgressDeadlineExceeded: ReplicaSet \"web-new\" has timed out progressing.");
  EXPECT_FALSE(plan_.requeue_after.has_value());
  Before(same, "ReplicaSetUpdated", -1h);
  Now(same);
  EXPECT_EQ(plan_.requeue_after, 10min + 1s) << "the clock was set, and there is no more than all of the time";
}

// Also when the one before it never got a pod.
TEST_F(DeploymentProgress, ANewSetHasTheWholeTime) {
  const Value none = Status(0, 0, 0, 0);
  Before(none, "NewReplicaSetCreated", 9min + 50s);
  const Value said = deployment_["status"]["conditions"][0].With("message", "Created new replica set \"web-old\"");
  deployment_ = deployment_.With({"status", "conditions"}, Arr({said}));
  EXPECT_EQ(Now(none), "True NewReplicaSetCreated: Created new replica set \"web-new\"");
  EXPECT_FALSE(plan_.requeue_after.has_value()) << "that status wakes its controller";
}

TEST_F(DeploymentProgress, IsCompleteWithAllPodsNewAndAvailable) {
  Before(Status(4, 4, 4, 3));
  EXPECT_EQ(Now(Status(4, 4, 4, 4)),
            "True NewReplicaSetAvailable: ReplicaSet \"web-new\" has successfully progressed.");
  const Value all = Status(4, 4, 4, 4).With("observedGeneration", 2);
  const Value deployment = Deployment().With({"metadata", "generation"}, 2);
  const auto is_complete = [&](const Value& status) {
    return IsComplete(api::DeploymentView(deployment.With("status", status)));
  };
  EXPECT_TRUE(is_complete(all));
  EXPECT_FALSE(is_complete(all.With("updatedReplicas", 3)));
  EXPECT_FALSE(is_complete(all.With("replicas", 5)));
  EXPECT_FALSE(is_complete(all.With("availableReplicas", 3)));
  EXPECT_FALSE(is_complete(all.With("observedGeneration", 1)));
}

TEST_F(DeploymentProgress, ACompleteOneStaysSoWhilePodsComeAndGo) {
  Before(Status(4, 4, 4, 4), "NewReplicaSetAvailable");
  EXPECT_EQ(Now(Status(4, 4, 3, 3)), "True NewReplicaSetAvailable: ReplicaSet \"web-new\" was seen");
  EXPECT_FALSE(plan_.requeue_after.has_value()) << "no deadline runs";
  const Value old_set = ReplicaSet({"old", 1, 1, 1});
  EXPECT_EQ(Now(Status(4, 4, 3, 3), old_set), "True NewReplicaSetAvailable: ReplicaSet \"web-new\" was seen");
  EXPECT_FALSE(plan_.requeue_after.has_value());
}

TEST_F(DeploymentProgress, PauseAndResumptionAreTold) {
  const Value same = Status(2, 2, 1, 1);
  Before(same);
  deployment_ = deployment_.With({"spec", "paused"}, true);
  EXPECT_EQ(Now(same), "Unknown DeploymentPaused: Deployment is paused");
  Before(same, "ProgressDeadlineExceeded", 1h, "False");
  EXPECT_EQ(Now(same), "False ProgressDeadlineExceeded: ReplicaSet \"web-new\" was seen") << "that stays";
  Before(same, "DeploymentPaused", 1h, "Unknown");
  deployment_ = deployment_.With({"spec", "paused"}, false);
  EXPECT_EQ(Now(same), "Unknown DeploymentResumed: Deployment is resumed");
}

TEST_F(DeploymentProgress, WithoutANewSetItIsTheDeploymentThatIsSpokenOf) {
  new_set_ = Value();
  Before(Status(4, 0, 0, 0));
  EXPECT_EQ(Now(Status(4, 0, 1, 0)), "True ReplicaSetUpdated: Deployment \"web\" is progressing.");
}

TEST(DeploymentStatus, CountsThePodsOfAllSets) {
  const std::vector<Value> sets = {
      ReplicaSet({"old", 1, 2, 0}).With("status", Status(2, 0, 2, 1)),
      ReplicaSet({"new", 2, 3, 0}).With("status", Status(3, 0, 1, 1)),
  };
  Plan plan;
  const Value deployment = Deployment().With({"metadata", "generation"}, 7);
  const Value status = StatusOf(deployment, sets, sets[1], plan);
  const Value available = Obj({{"type", "Available"},
                               {"status", "False"},
                               {"reason", "MinimumReplicasUnavailable"},
                               {"message", "Deployment does not have minimum availability."},
                               {"lastUpdateTime", "2025-01-02T00:00:00Z"},
                               {"lastTransitionTime", "2025-01-02T00:00:00Z"}});
  EXPECT_EQ(status, Obj({{"observedGeneration", 7},
                         {"replicas", 5},
                         {"updatedReplicas", 3},
                         {"readyReplicas", 3},
                         {"availableReplicas", 2},
                         {"unavailableReplicas", 3},
                         {"conditions", Arr({available})}}));
  const std::vector<Value> enough = {sets[0], ReplicaSet({"new", 2, 3, 2})};
  const Value better = StatusOf(deployment, enough, enough[1], plan);
  EXPECT_EQ(better["conditions"][0]["message"], Value("Deployment has minimum availability.")) << "three of four";
}

TEST(DeploymentStatus, TellsWhyASetGetsNoPods) {
  const auto failing = [](std::string_view image, std::string_view message) {
    const Value failure =
        Obj({{"type", "ReplicaFailure"}, {"status", "True"}, {"reason", "FailedCreate"}, {"message", message}});
    return ReplicaSet({image, 1, 4, 0}).With({"status", "conditions"}, Arr({failure}));
  };
  const Value good = ReplicaSet({"new", 2, 4, 0});
  const auto told = [](const Value& deployment, const std::vector<Value>& sets) {
    Plan plan;
    return StatusOf(deployment, sets, sets.back(), plan);
  };
  const auto message = [](const Value& status) {
    return api::ConditionOf(Obj({{"status", status}}), "ReplicaFailure")["message"].str();
  };
  EXPECT_EQ(message(told(Deployment(), {failing("a", "a"), failing("b", "b"), good})), "a");
  EXPECT_EQ(message(told(Deployment(), {failing("a", "a"), failing("new", "n")})), "n") << "the new one's comes first";
  const Value status = told(Deployment(), {failing("new", "n")});
  EXPECT_EQ(told(Deployment().With("status", status), {good})["conditions"].size(), 1U) << "it is gone with the reason";
}

}  // namespace
}  // namespace kp::controllers
