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
using client::kJobs;
using client::kPods;
using testing::ElementsAre;
using testing::IsEmpty;

const WallTime kNow = *ParseRfc3339("2025-01-02T00:00:00Z");
constexpr char kJustNow[] = "2025-01-02T00:00:00Z";
constexpr char kTracked[] = "batch.kubernetes.io/job-tracking";
constexpr char kIndex[] = "batch.kubernetes.io/job-completion-index";

Value Labels() { return Obj({{"job-name", "sum"}}); }
Value Condition(std::string_view type, std::string_view reason = "") {
  return Obj({{"type", type}, {"status", "True"}, {"reason", reason}, {"message", "m"}});
}

class JobTest : public testing::Test {
 protected:
  JobTest() {
    const Value container = Obj({{"name", "c"}, {"image", "i"}});
    const Value pod_template = Obj({{"metadata", Obj({{"labels", Labels()}})},
                                    {"spec", Obj({{"containers", Arr({container})}, {"restartPolicy", "Never"}})}});
    world_.Put(kJobs, Obj({{"apiVersion", "batch/v1"},
                           {"kind", "Job"},
                           {"metadata", Obj({{"name", "sum"}, {"namespace", "n"}})},
                           {"spec", Obj({{"completions", 3},
                                         {"parallelism", 2},
                                         {"backoffLimit", 6},
                                         {"selector", Obj({{"matchLabels", Labels()}})},
                                         {"template", pod_template}})}}));
  }
  const Value& Job() { return world_.Get(kJobs, "n/sum"); }
  void Change(api::Path path, const Value& value) { world_.Put(kJobs, Job().With(path, value)); }
  void BeIndexed() { Change({"spec", "completionMode"}, "Indexed"); }
  Value Pod(const std::string& name, std::string_view phase = "Running", int index = -1) {
    const Value owner =
        Obj({{"apiVersion", "batch/v1"}, {"kind", "Job"}, {"name", "sum"}, {"uid", "sum"}, {"controller", true}});
    Value meta = Obj({{"name", name},
                      {"namespace", "n"},
                      {"labels", Labels()},
                      {"finalizers", Arr({kTracked})},
                      {"creationTimestamp", kJustNow},
                      {"ownerReferences", Arr({owner})}});
    if (index >= 0) meta = meta.With({"annotations", kIndex}, std::to_string(index));
    return world_.Put(kPods, Obj({{"metadata", meta}, {"status", Obj({{"phase", phase}})}}));
  }
  // As the kubelet ends it.
  void End(const std::string& name, std::string_view phase) {
    world_.Put(kPods, world_.Get(kPods, "n/" + name).With({"status", "phase"}, phase));
  }
  void LetGo(const std::string& name) {
    world_.Put(kPods, world_.Get(kPods, "n/" + name).Without({"metadata", "finalizers"}));
  }
  Plan Look(Duration after = {}) { return controller_->Reconcile(world_.view(), "n/sum", kNow + after); }
  // What it plans; a new status is stored.
  std::vector<std::string> Step(Duration after = {}) {
    const Plan plan = Look(after);
    if (const Value status = StatusIn(plan); !status.is_null()) Change({"status"}, status);
    return Texts(plan);
  }
  Value Status(std::string_view field) { return Job()["status"][field]; }
  std::vector<std::string> Conditions() {
    std::vector<std::string> list;
    const Value conditions = Status("conditions");
    for (const Value& condition : conditions.items()) {
      list.push_back(condition["type"].str() + "=" + condition["status"].str() + " " + condition["reason"].str());
    }
    return list;
  }

  TestView world_{{kJobs, kPods}};
  std::unique_ptr<Controller> controller_ = MakeJobController({});
};

TEST_F(JobTest, RunsAsManyPodsAsItMay) {
  EXPECT_THAT(Step(), ElementsAre("create pods sum-", "create pods sum-", "update jobs/status sum"));
  EXPECT_EQ(Job()["status"], Obj({{"startTime", kJustNow},
                                  {"active", 2},
                                  {"ready", 0},
                                  {"terminating", 0},
                                  {"uncountedTerminatedPods", Value::EmptyObject()}}));
  EXPECT_EQ(Look().writes.at(0).body["metadata"]["finalizers"], Arr({kTracked}));
  Pod("a");
  Pod("b");
  EXPECT_THAT(Step(), IsEmpty());
  Change({"spec", "parallelism"}, 5);
  EXPECT_THAT(Texts(Look()), ElementsAre("create pods sum-", "update jobs/status sum")) << "no more than are needed";
}

TEST_F(JobTest, ReportsReadyPodsASecondLater) {
  Pod("a");
  Pod("b");
  Step();
  const Value ready = Obj({{"type", "Ready"}, {"status", "True"}, {"lastTransitionTime", kJustNow}});
  world_.Put(kPods, world_.Get(kPods, "n/a").With({"status", "conditions"}, Arr({ready})));
  EXPECT_THAT(Step(), IsEmpty());
  EXPECT_EQ(Look().requeue_after, Duration(1s));
  EXPECT_THAT(Step(1s), ElementsAre("update jobs/status sum"));
  EXPECT_EQ(Status("ready"), Value(1));
}

// The three steps are in sync.h.
TEST_F(JobTest, CountsAPodInThreeSteps) {
  Change({"spec", "completions"}, 1);
  Pod("a", "Succeeded");
  EXPECT_THAT(Step(), ElementsAre("update jobs/status sum"));
  EXPECT_EQ(Status("uncountedTerminatedPods"), Obj({{"succeeded", Arr({"a"})}}));
  EXPECT_THAT(Conditions(), ElementsAre("SuccessCriteriaMet=True CompletionsReached"));
  EXPECT_THAT(Step(), ElementsAre("patch pods a"));
  EXPECT_THAT(Step(), ElementsAre("patch pods a")) << "it waits until the finalizer is gone";
  EXPECT_EQ(Status("succeeded"), Value());
  LetGo("a");
  const Plan last = Look();
  EXPECT_EQ(last.writes.at(0).event->reason, "Completed");
  EXPECT_THAT(Step(), ElementsAre("update jobs/status sum"));
  EXPECT_EQ(Status("succeeded"), Value(1));
  EXPECT_EQ(Status("uncountedTerminatedPods"), Value::EmptyObject());
  EXPECT_EQ(Status("completionTime"), Value(kJustNow));
  EXPECT_THAT(Conditions(),
              ElementsAre("SuccessCriteriaMet=True CompletionsReached", "Complete=True CompletionsReached"));
  EXPECT_TRUE(Look().empty());
}

TEST_F(JobTest, CountsPodsThatAreGone) {
  Change({"status"}, Obj({{"startTime", kJustNow},
                          {"failed", 1},
                          {"uncountedTerminatedPods", Obj({{"succeeded", Arr({"x", "y"})}, {"failed", Arr({"z"})}})}}));
  Step();
  EXPECT_EQ(Status("succeeded"), Value(2));
  EXPECT_EQ(Status("failed"), Value(2));
}

TEST_F(JobTest, WaitsLongerAfterEachFailure) {
  Pod("a", "Failed");
  Pod("b");
  EXPECT_THAT(Step(), ElementsAre("update jobs/status sum"));
  EXPECT_EQ(Look().requeue_after, 10s);
  EXPECT_THAT(Step(), ElementsAre("patch pods a"));
  world_.Remove(kPods, "n/a");
  EXPECT_THAT(Step(9s), ElementsAre("update jobs/status sum")) << "it is counted, and not forgotten";
  EXPECT_THAT(Step(10s), ElementsAre("create pods sum-", "update jobs/status sum"));
  Pod("c", "Failed");
  Step(10s);
  EXPECT_EQ(Look(10s).requeue_after, 10s) << "20 s from the second one on";
  End("b", "Succeeded");
  EXPECT_EQ(Look(10s).requeue_after, std::nullopt) << "a success ends the row";
}

TEST_F(JobTest, FailsAfterTooManyFailures) {
  Change({"spec", "backoffLimit"}, 0);
  Pod("a", "Failed");
  Pod("b");
  EXPECT_THAT(Step(), ElementsAre("delete pods b", "update jobs/status sum"));
  EXPECT_THAT(Conditions(), ElementsAre("FailureTarget=True BackoffLimitExceeded"));
  EXPECT_EQ(Status("uncountedTerminatedPods"), Obj({{"failed", Arr({"a", "b"})}})) << "all of its pods have failed";
  EXPECT_EQ(Status("terminating"), Value(1));
  world_.Put(kPods, world_.Get(kPods, "n/b").With({"metadata", "deletionTimestamp"}, kJustNow));
  EXPECT_THAT(Step(), ElementsAre("patch pods a", "patch pods b"));
  LetGo("a");
  LetGo("b");
  Step();
  EXPECT_EQ(Status("failed"), Value(2));
  EXPECT_EQ(Conditions().size(), 1U) << "a pod still runs";
  world_.Remove(kPods, "n/b");
  EXPECT_EQ(Look().writes.at(0).event->reason, "BackoffLimitExceeded");
  Step();
  EXPECT_THAT(Conditions(), ElementsAre("FailureTarget=True BackoffLimitExceeded", "Failed=True BackoffLimitExceeded"));
  EXPECT_EQ(Status("completionTime"), Value());
}

TEST_F(JobTest, FailsAtItsDeadline) {
  Pod("a");
  Pod("b");
  Change({"spec", "activeDeadlineSeconds"}, 60);
  Step();
  EXPECT_EQ(Look(20s).requeue_after, 40s);
  Step(60s);
  EXPECT_THAT(Conditions(), ElementsAre("FailureTarget=True DeadlineExceeded"));
}

TEST_F(JobTest, OneSuccessIsEnoughWhereNoNumberIsGiven) {
  world_.Put(kJobs, Job().Without({"spec", "completions"}));
  Pod("a", "Succeeded");
  Pod("b");
  Step();
  EXPECT_THAT(Conditions(), IsEmpty()) << "the other pod finishes its work";
  End("b", "Failed");
  Step();
  EXPECT_THAT(Conditions(), ElementsAre("SuccessCriteriaMet=True CompletionsReached"));
}

TEST_F(JobTest, NeedsNoPodsForNoCompletions) {
  Change({"spec", "completions"}, 0);
  EXPECT_THAT(Step(), ElementsAre("update jobs/status sum"));
  EXPECT_THAT(Step(), ElementsAre("update jobs/status sum"));
  EXPECT_EQ(Conditions().size(), 2U);
  EXPECT_TRUE(Look().empty());
}

TEST_F(JobTest, CreatesNoPodWhileAReleasedOneStillRuns) {
  Pod("a");
  Pod("b");
  Step();
  LetGo("a");
  EXPECT_THAT(Step(), ElementsAre("delete pods a", "update jobs/status sum"));
}

TEST_F(JobTest, TakesSurplusPodsWithoutCountingThem) {
  Pod("a");
  Pod("b");
  Step();
  Change({"spec", "suspend"}, true);
  EXPECT_THAT(Step(), ElementsAre("patch pods a", "patch pods b", "update jobs/status sum"));
  EXPECT_THAT(Conditions(), ElementsAre("Suspended=True JobSuspended"));
  EXPECT_EQ(Status("startTime"), Value());
  LetGo("a");
  LetGo("b");
  EXPECT_THAT(Step(), ElementsAre("delete pods a", "delete pods b", "update jobs/status sum"));
  world_.Remove(kPods, "n/a");
  world_.Remove(kPods, "n/b");
  Step();
  EXPECT_EQ(Status("failed"), Value());
  Change({"spec", "suspend"}, false);
  EXPECT_THAT(Step(5s), ElementsAre("create pods sum-", "create pods sum-", "update jobs/status sum"));
  EXPECT_THAT(Conditions(), ElementsAre("Suspended=False JobResumed"));
  EXPECT_EQ(Status("startTime"), Value("2025-01-02T00:00:05Z"));
}

TEST_F(JobTest, WaitsForTheEndOfAPodWhereAsked) {
  Pod("a");
  const Value pod = Pod("b");
  Step();
  world_.Put(kPods, pod.With({"metadata", "deletionTimestamp"}, kJustNow));
  EXPECT_THAT(Texts(Look(10s)), ElementsAre("create pods sum-", "update jobs/status sum"));
  Change({"spec", "podReplacementPolicy"}, "Failed");
  EXPECT_THAT(Step(10s), ElementsAre("update jobs/status sum"));
  EXPECT_EQ(Status("terminating"), Value(1));
  EXPECT_EQ(Status("uncountedTerminatedPods"), Value::EmptyObject());
  EXPECT_TRUE(Look(10s).empty());
}

TEST_F(JobTest, GivesEachPodAnIndex) {
  BeIndexed();
  const Plan plan = Look();
  EXPECT_THAT(Texts(plan), ElementsAre("create pods sum-0-", "create pods sum-1-", "update jobs/status sum"));
  const Value& pod = plan.writes[1].body;
  EXPECT_EQ(pod["metadata"]["labels"][kIndex], Value("1"));
  EXPECT_EQ(pod["metadata"]["annotations"][kIndex], Value("1"));
  EXPECT_EQ(pod["spec"]["hostname"], Value("sum-1"));
  const Value source = Obj({{"fieldRef", Obj({{"fieldPath", "metadata.labels['" + std::string(kIndex) + "']"}})}});
  EXPECT_EQ(pod["spec"]["containers"][0]["env"], Arr({Obj({{"name", "JOB_COMPLETION_INDEX"}, {"valueFrom", source}})}));
  Pod("a", "Succeeded", 0);
  Pod("b", "Running", 1);
  Pod("twin", "Succeeded", 0);
  EXPECT_THAT(Step(), ElementsAre("create pods sum-2-", "update jobs/status sum"));
  EXPECT_EQ(Status("completedIndexes"), Value("0"));
  EXPECT_EQ(Status("succeeded"), Value(1)) << "an index counts once";
  Pod("c", "Running", 1);
  EXPECT_THAT(Step(), ElementsAre("patch pods b", "patch pods a", "patch pods twin")) << "two pods with the same index";
}

TEST_F(JobTest, CountsFailuresByIndex) {
  BeIndexed();
  Change({"spec", "backoffLimitPerIndex"}, 1);
  Change({"spec", "backoffLimit"}, 2147483647);
  Pod("a", "Failed", 0);
  Pod("b", "Running", 1);
  EXPECT_THAT(Step(), ElementsAre("update jobs/status sum")) << "index 0 waits for its retry, and is the next one";
  EXPECT_EQ(Look().requeue_after, 10s);
  EXPECT_EQ(Status("failed"), Value()) << "the pod stays until the next one knows of it";
  const Plan retry = Look(10s);
  EXPECT_THAT(Texts(retry), ElementsAre("create pods sum-0-", "update jobs/status sum"));
  EXPECT_EQ(retry.writes[0].body["metadata"]["annotations"]["batch.kubernetes.io/job-index-failure-count"], Value("1"));
  world_.Put(
      kPods,
      Pod("c", "Failed", 0).With({"metadata", "annotations", "batch.kubernetes.io/job-index-failure-count"}, "1"));
  Step(10s);
  EXPECT_EQ(Status("failedIndexes"), Value("0"));
  EXPECT_THAT(Conditions(), IsEmpty()) << "the others go on";
  End("b", "Succeeded");
  Pod("d", "Succeeded", 2);
  Step(10s);
  EXPECT_THAT(Conditions(), ElementsAre("FailureTarget=True FailedIndexes"));
}

TEST_F(JobTest, FollowsItsPodFailurePolicy) {
  const auto rule = [](std::string_view action, std::string_view op, int code) {
    return Obj({{"action", action}, {"onExitCodes", Obj({{"operator", op}, {"values", Arr({code})}})}});
  };
  const Value disrupted = Obj({{"type", "DisruptionTarget"}, {"status", "True"}});
  Change({"spec", "podFailurePolicy", "rules"}, Arr({Obj({{"action", "Ignore"}, {"onPodConditions", Arr({disrupted})}}),
                                                     rule("Count", "In", 1), rule("FailJob", "NotIn", 2)}));
  Change({"spec", "backoffLimit"}, 1);
  const auto end = [&](const std::string& name, int code) {
    const Value status = Obj({{"name", "c"}, {"state", Obj({{"terminated", Obj({{"exitCode", code}})}})}});
    world_.Put(kPods, Pod(name, "Failed").With({"status", "containerStatuses"}, Arr({status})));
  };
  world_.Put(kPods, Pod("a", "Failed").With({"status", "conditions"}, Arr({disrupted})));
  EXPECT_THAT(Step(), ElementsAre("patch pods a", "update jobs/status sum")) << "it does not count";
  EXPECT_EQ(Status("uncountedTerminatedPods"), Value::EmptyObject());
  end("b", 1);
  Step();
  EXPECT_EQ(Status("uncountedTerminatedPods"), Obj({{"failed", Arr({"b"})}}));
  EXPECT_THAT(Conditions(), IsEmpty());
  end("c", 3);
  Step();
  EXPECT_THAT(Conditions(), ElementsAre("FailureTarget=True PodFailurePolicy"));
  EXPECT_EQ(Status("conditions")[0]["message"],
            Value("Container c for pod n/c failed with exit code 3 matching FailJob rule at index 2"));
}

TEST_F(JobTest, FollowsItsSuccessPolicy) {
  BeIndexed();
  Change({"spec", "parallelism"}, 3);
  Change({"spec", "successPolicy", "rules"}, Arr({Obj({{"succeededIndexes", "1-2"}, {"succeededCount", 1}})}));
  Pod("a", "Succeeded", 0);
  Pod("b", "Running", 1);
  Pod("c", "Running", 2);
  Step();
  EXPECT_THAT(Conditions(), IsEmpty());
  End("c", "Succeeded");
  EXPECT_THAT(Step(), ElementsAre("delete pods b", "update jobs/status sum"));
  EXPECT_THAT(Conditions(), ElementsAre("SuccessCriteriaMet=True SuccessPolicy"));
  world_.Put(kPods, world_.Get(kPods, "n/b").With({"metadata", "deletionTimestamp"}, kJustNow));
  EXPECT_THAT(Step(), ElementsAre("patch pods a", "patch pods b", "patch pods c"));
  EXPECT_EQ(Status("failed"), Value()) << "nobody needs that pod any more";
}

TEST_F(JobTest, LeavesPodsThatAreToOutliveIt) {
  Change({"spec", "parallelism"}, 1);
  Pod("a");
  Step();
  Change({"metadata", "deletionTimestamp"}, kJustNow);
  EXPECT_THAT(Step(), ElementsAre("patch pods a"));
  LetGo("a");
  EXPECT_THAT(Step(), IsEmpty());
}

TEST_F(JobTest, LetsPodsGoThatNoJobWillCount) {
  const Value pod = Pod("a");
  const auto woken = [&](const client::Resource& resource, const Value& old, const Value& now) {
    return WokenBy(resource, old, now, *controller_, world_.view());
  };
  const auto let_go = [&] { return Texts(controller_->Reconcile(world_.view(), "stray:n/a", kNow)); };
  EXPECT_THAT(woken(kPods, Value(), pod), ElementsAre("n/sum"));
  EXPECT_THAT(let_go(), IsEmpty());
  const Value job = Job();
  world_.Remove(kJobs, "n/sum");
  EXPECT_THAT(woken(kJobs, job, Value()), ElementsAre("n/sum", "stray:n/a"));
  EXPECT_THAT(let_go(), ElementsAre("patch pods a"));
  EXPECT_EQ(controller_->Reconcile(world_.view(), "stray:n/a", kNow).guards.size(), 1U) << "the Job may be new";
  world_.Put(kJobs, job.With({"status", "conditions"}, Arr({Condition("Complete")})));
  EXPECT_THAT(let_go(), ElementsAre("patch pods a"));
  world_.Put(kJobs, job.With({"spec", "managedBy"}, "example.com/queue"));
  EXPECT_THAT(let_go(), IsEmpty());
  EXPECT_TRUE(Look().empty());
}

TEST_F(JobTest, StartsAlthoughItsPodsAreRefused) {
  const Plan plan = Look();
  ASSERT_TRUE(plan.if_refused);
  const Value status = plan.if_refused->write.body["status"];
  EXPECT_EQ(status["startTime"], Value(kJustNow));
  EXPECT_FALSE(status.Has("active"));
  Change({"status"}, status);
  EXPECT_FALSE(Look().if_refused) << "the status is written once";
}

}  // namespace
}  // namespace kp::controllers
