// More of Jobs: what single indexes may do, and when few pods are enough.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/lost_answers.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/validation/rules.h"

namespace kp::conformance {

using client::kJobs;
using client::kPods;

namespace {

constexpr char kOfTask[] = "job-name=task";

Value Task(const std::vector<std::string>& args) {
  const Value pod = PodTemplate(Obj({{"app", "task"}}), args).With({"spec", "restartPolicy"}, "Never");
  return Obj({{"apiVersion", "batch/v1"},
              {"kind", "Job"},
              {"metadata", Obj({{"name", "task"}})},
              {"spec", Obj({{"template", pod}})}});
}

// Its pods end with their index as exit code, so that the first one succeeds and the others fail.
Value TaskByIndex(int completions, int limit_per_index) {
  return Task({"exit", "$(JOB_COMPLETION_INDEX)"})
      .With({"spec", "completionMode"}, "Indexed")
      .With({"spec", "completions"}, completions)
      .With({"spec", "parallelism"}, completions)
      .With({"spec", "backoffLimitPerIndex"}, limit_per_index);
}

// A rule for pods that end with 1.
Value RuleForOne(std::string_view action) {
  const Value codes = Obj({{"operator", "In"}, {"values", Arr({1})}});
  return Obj({{"rules", Arr({Obj({{"action", action}, {"onExitCodes", codes}})})}});
}

// The Job as it has ended, for this reason.
Value AwaitEnd(Context& t, std::string_view type, std::string_view reason, Duration within = 30s) {
  const Value job = t.EventuallyObject(
      kJobs, "task", std::string(type) + " is true", [&](const Value& now) { return HasCondition(now, type, "True"); },
      within);
  const bool failed = type == "Failed";
  if (reason == "CompletionsReached" && !IsSince(t, 31)) return job;  // which brought the condition to all Jobs
  t.ExpectEq(ConditionOf(job, failed ? "FailureTarget" : "SuccessCriteriaMet")["reason"], reason, "the reason");
  return job;
}

}  // namespace

BEHAVIOUR("batch/job/tries-each-index-as-often-as-it-may") {
  NeedPodsThatEnd(t);
  t.KeepContainersAlive();
  t.MustCreate(kJobs, TaskByIndex(3, 1));
  t.Cite("429068c157");
  const Value job = AwaitEnd(t, "Failed", "FailedIndexes", 60s);
  t.Cite("429068c157 aec72a13dd");
  t.ExpectEq(job["status"]["completedIndexes"], "0", "completedIndexes");
  t.Cite("3a9e9a4432 429068c157 9040ef7b73 aec72a13dd b9407f8243");
  t.ExpectEq(job["status"]["failedIndexes"], "1,2", "failedIndexes");
  t.Cite("00e97b5c80 429068c157");
  t.ExpectEq(job["status"]["failed"], 4, "pods that have failed: two for each of these indexes");
}

BEHAVIOUR("batch/job/gives-an-index-up-by-its-failure-policy") {
  NeedPodsThatEnd(t);
  t.KeepContainersAlive();
  t.MustCreate(kJobs, TaskByIndex(2, 5).With({"spec", "podFailurePolicy"}, RuleForOne("FailIndex")));
  t.Cite("0ef5f5a7b4 51ebe51530");
  const Value job = AwaitEnd(t, "Failed", "FailedIndexes");
  t.ExpectEq(job["status"]["failedIndexes"], "1", "failedIndexes");
  t.ExpectEq(job["status"]["failed"], 1, "pods that have failed");
}

BEHAVIOUR("batch/job/ends-with-too-many-failed-indexes") {
  NeedPodsThatEnd(t);
  t.KeepContainersAlive();
  // One after the other, so that the last one still runs when the third one is too many.
  const Value pods = Task({"exit", "$(JOB_COMPLETION_INDEX)", "--after=$(JOB_COMPLETION_INDEX)s"})["spec"]["template"];
  t.MustCreate(kJobs, TaskByIndex(10, 0).With({"spec", "maxFailedIndexes"}, 1).With({"spec", "template"}, pods));
  t.Cite("b3a56b7bc5");
  const Value job = AwaitEnd(t, "Failed", "MaxFailedIndexesExceeded");
  // Nodes may start the pods in any order, so any two indexes but 0 can be the first to fail.
  const std::string failed = job["status"]["failedIndexes"].str();
  t.Expect(!failed.starts_with("0") && failed.find_first_of(",-") != std::string::npos,
           "failedIndexes has at least two indexes and not 0, but it is " + failed);
  t.EndCitation();
  t.Expect(ActivePods(t, kOfTask).empty(), "no pod runs any more");
}

BEHAVIOUR("batch/job/leaves-disrupted-pods-out-of-account") {
  t.KeepContainersAlive();
  const Value disrupted = Obj({{"type", "DisruptionTarget"}, {"status", "True"}});
  const Value rule = Obj({{"action", "Ignore"}, {"onPodConditions", Arr({disrupted})}});
  // It fails when it is stopped.
  t.MustCreate(kJobs, Task({"stubborn"})
                          .With({"spec", "template", "spec", "terminationGracePeriodSeconds"}, 1)
                          .With({"spec", "backoffLimit"}, 0)
                          .With({"spec", "podFailurePolicy"}, Obj({{"rules", Arr({rule})}})));
  t.Eventually("its pod runs", [&] {
    const std::vector<Value> pods = ActivePods(t, kOfTask);
    return pods.size() == 1 && IsReady(pods[0]);
  });
  const Value first = ActivePods(t, kOfTask)[0];
  t.Must(t.CreateAt(
             {kPods, t.ns(), NameOf(first), "eviction"},
             Obj({{"apiVersion", "policy/v1"}, {"kind", "Eviction"}, {"metadata", Obj({{"name", NameOf(first)}})}})),
         "evict the pod");
  t.Cite("dc96a81532");
  // The back-off counts from the container's end, by the clock of its node.
  t.InTime([&] {
    t.Eventually("another one takes its place", [&] {
      const std::vector<Value> pods = ActivePods(t, kOfTask);
      return pods.size() == 1 && UidOf(pods[0]) != UidOf(first);
    });
  });
  t.Expect(ConditionOf(t.MustGet(kJobs, "task"), "FailureTarget").is_null(), "the Job goes on");
}

BEHAVIOUR("batch/job/restarts-containers-in-place-when-asked") {
  NeedPodsThatEnd(t);
  t.KeepContainersAlive();
  const Value mount = Obj({{"name", "v"}, {"mountPath", "/v"}});
  const Value pod = Task({"mark", "/v/f"})["spec"]["template"]["spec"];
  const Value container = pod["containers"][0].With("volumeMounts", Arr({mount}));
  t.MustCreate(kJobs,
               Task({}).With({"spec", "template", "spec"},
                             pod.With("restartPolicy", "OnFailure")
                                 .With("containers", Arr({container}))
                                 .With("volumes", Arr({Obj({{"name", "v"}, {"emptyDir", Value::EmptyObject()}})}))));
  t.Cite("714d1e32ef");
  const Value job = AwaitEnd(t, "Complete", "CompletionsReached");
  t.ExpectEq(job["status"]["succeeded"], 1, "pods that have succeeded");
  t.Expect(job["status"]["failed"].AsInt() == 0, "none has failed");
  const std::vector<Value> pods = t.MustList(kPods, {.label_selector = kOfTask});
  t.ExpectEq(pods.size(), size_t{1}, "number of pods");
  t.ExpectEq(RestartsOf(pods[0], "c"), int64_t{1}, "restarts of its container");
}

BEHAVIOUR("batch/job/one-success-is-enough-without-a-number") {
  NeedPodsThatEnd(t);
  const Value job = Task({"exit", "0"}).With({"spec", "parallelism"}, 2);
  t.MustCreate(kJobs, job);
  t.Cite("27d2a038f9");
  const Value done = AwaitEnd(t, "Complete", "CompletionsReached");
  t.Expect(done["spec"]["completions"].is_null(), "it has no completions");
  const int64_t succeeded = done["status"]["succeeded"].AsInt();
  t.Expect(succeeded == 1 || succeeded == 2, "one or both of its pods have succeeded");
  t.EndCitation();
  t.MustDelete(kJobs, "task", {.propagation = client::Propagation::kBackground});
  t.EventuallyGone(kJobs, "task");
  t.Step("a Job that needs no pod");
  t.MustCreate(kJobs, job.With({"spec", "completions"}, 0));
  t.Expect(AwaitEnd(t, "Complete", "CompletionsReached")["status"]["succeeded"].AsInt() == 0, "none was needed");
}

BEHAVIOUR("batch/job/succeeds-by-a-number-of-indexes") {
  NeedPodsThatEnd(t);
  const Value some = Obj({{"succeededCount", 1}});
  const Value all = Obj({{"succeededIndexes", "0-1"}});
  for (const Value& rule : {some, all}) {
    t.MustCreate(kJobs, Task({"exit", "0"})
                            .With({"spec", "completionMode"}, "Indexed")
                            .With({"spec", "completions"}, 2)
                            .With({"spec", "parallelism"}, rule == all ? 2 : 1)
                            .With({"spec", "successPolicy"}, Obj({{"rules", Arr({rule})}})));
    t.Cite("5aaf6eeba5 881cbf97f5");
    const Value job = AwaitEnd(t, "Complete", "SuccessPolicy");
    t.ExpectEq(job["status"]["completedIndexes"], rule == all ? "0,1" : "0", "completedIndexes");
    t.EndCitation();
    t.MustDelete(kJobs, "task", {.propagation = client::Propagation::kBackground});
    t.EventuallyGone(kJobs, "task");
  }
}

BEHAVIOUR("batch/job/tells-of-its-life") {
  const Value pod = Task({})["spec"]["template"].With({"spec", "nodeSelector"}, Obj({{"no-such-label", "x"}}));
  const Value job = t.MustCreate(kJobs, Task({}).With({"spec", "template"}, pod));
  AwaitEvent(t, job, "SuccessfulCreate", "Created pod: task-");
  const auto suspend = [&](bool suspended) {
    t.MustPatch(kJobs, "task", client::PatchType::kMerge, Obj({{"spec", Obj({{"suspend", suspended}})}}));
  };
  suspend(true);
  AwaitEvent(t, job, "Suspended", "Job suspended");
  AwaitEvent(t, job, "SuccessfulDelete", "Deleted pod: task-");
  suspend(false);
  AwaitEvent(t, job, "Resumed", "Job resumed");
}

}  // namespace kp::conformance
