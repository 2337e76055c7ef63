#include <algorithm>
#include <set>

#include "conformance/behaviour.h"
#include "conformance/behaviours/absence.h"
#include "conformance/behaviours/pods/pods.h"

namespace kp::conformance {

using client::kJobs;
using client::kPods;

namespace {

constexpr char kSelector[] = "job-name=sum";
constexpr char kIndex[] = "batch.kubernetes.io/job-completion-index";

Value Job(const std::vector<std::string>& args) {
  const Value pod = PodTemplate(Obj({{"app", "sum"}}), args).With({"spec", "restartPolicy"}, "Never");
  return Obj({{"apiVersion", "batch/v1"},
              {"kind", "Job"},
              {"metadata", Obj({{"name", "sum"}})},
              {"spec", Obj({{"template", pod}})}});
}

Value IndexedJob(int completions, const std::vector<std::string>& args) {
  return Job(args).With({"spec", "completionMode"}, "Indexed").With({"spec", "completions"}, completions);
}

Value AwaitCondition(Context& t, std::string_view type) {
  return t.EventuallyObject(kJobs, "sum", std::string(type) + " is true",
                            [&](const Value& job) { return HasCondition(job, type, "True"); });
}

// The first condition says why the Job is about to end, and the second that it has.
Value ExpectFailure(Context& t, std::string_view reason) {
  const Value job = AwaitCondition(t, "Failed");
  t.ExpectEq(ConditionOf(job, "FailureTarget")["reason"], reason, "the reason of FailureTarget");
  t.ExpectEq(ConditionOf(job, "Failed")["reason"], reason, "the reason of Failed");
  t.Expect(job["status"]["completionTime"].is_null(), "there is no completionTime");
  return job;
}
Value ExpectSuccess(Context& t, std::string_view reason) {
  const Value job = AwaitCondition(t, "Complete");
  t.ExpectEq(ConditionOf(job, "SuccessCriteriaMet")["reason"], reason, "the reason of SuccessCriteriaMet");
  t.Expect(!job["status"]["completionTime"].is_null(), "there is a completionTime");
  return job;
}

void Suspend(Context& t, bool suspended) {
  t.MustPatch(kJobs, "sum", client::PatchType::kMerge, Obj({{"spec", Obj({{"suspend", suspended}})}}));
}

bool HasEnded(const Value& pod) { return HasPhase(pod, "Succeeded") || HasPhase(pod, "Failed"); }

}  // namespace

BEHAVIOUR("batch/job/runs-until-enough-pods-have-succeeded") {
  NeedPodsThatEnd(t);
  const auto pods = t.Watch(kPods);
  t.MustCreate(kJobs, Job({"exit", "0"}).With({"spec", "completions"}, 3).With({"spec", "parallelism"}, 2));
  t.Cite(
      "10751c66ad 1d868c1708 406acc8888 4f444afb7b 4f56c91f5f 6434b5d6ec 69074d9e1b 7203f00d2c 9237f0a622 ac53152fa0 "
      "be6705fbd9 c5e4806b8d c6b40f4c57 f4cf6de3d3");
  t.ExpectEq(ExpectSuccess(t, "CompletionsReached")["status"]["succeeded"], 3, "pods that have succeeded");
  t.Cite("4f444afb7b");
  t.Step("replay the history of the pods: never more than 2 at work");
  std::set<std::string> active;
  for (const WatchRecord& record : pods->events()) {
    const bool is_over = record.type == client::EventType::kDeleted || HasEnded(record.object);
    is_over ? active.erase(UidOf(record.object)) : active.insert(UidOf(record.object)).second;
    t.Expect(active.size() <= 2, "at most 2 pods at work, not " + std::to_string(active.size()));
  }
}

BEHAVIOUR("batch/job/gives-up-at-its-backoff-limit") {
  NeedPodsThatEnd(t);
  t.KeepContainersAlive();
  t.MustCreate(kJobs, Job({"exit", "1"}).With({"spec", "backoffLimit"}, 0));
  t.Cite("00e97b5c80 0619145daa 296f91b4cd 406acc8888 6c9aa8d1dc a0f75f284a d2d4992907 dd06e9e282");
  t.ExpectEq(ExpectFailure(t, "BackoffLimitExceeded")["status"]["failed"], 1, "pods that have failed");
}

BEHAVIOUR("batch/job/waits-before-it-tries-again") {
  NeedPodsThatEnd(t);
  t.KeepContainersAlive();
  t.Cite("298fdc119c 91676ddeb7");
  // A controller that restarts forgets how long it has to wait.
  t.Once([&] {
    t.MustCreate(kJobs, Job({"exit", "1"}).With({"spec", "backoffLimit"}, 1));
    ExpectFailure(t, "BackoffLimitExceeded");
  });
  t.Cite("42d79ffcec b5da2b6815");
  std::vector<Value> pods = t.MustList(kPods, {.label_selector = kSelector});
  t.Cite("298fdc119c 42d79ffcec 56277386ae 91676ddeb7 b5da2b6815");
  t.ExpectEq(pods.size(), size_t{2}, "number of pods");
  t.EndCitation();
  const auto created = [](const Value& pod) { return pod["metadata"]["creationTimestamp"]; };
  std::ranges::sort(pods, {}, [&](const Value& pod) { return created(pod).str(); });
  t.Expect(SecondsBetween(created(pods[0]), created(pods[1])) >= 10, "the second one came 10 s after the first");
}

BEHAVIOUR("batch/job/stops-at-its-deadline") {
  t.MustCreate(kJobs, Job({}).With({"spec", "activeDeadlineSeconds"}, 1));
  ExpectFailure(t, "DeadlineExceeded");
  t.Expect(ActivePods(t, kSelector).empty(), "no pod runs any more");
}

BEHAVIOUR("batch/job/gives-each-pod-an-index") {
  NeedPodsThatEnd(t);
  t.MustCreate(kJobs, IndexedJob(2, {"exit", "0"}).With({"spec", "parallelism"}, 2));
  t.Cite("9c6bfc2195");
  t.ExpectEq(ExpectSuccess(t, "CompletionsReached")["status"]["completedIndexes"], "0,1", "completedIndexes");
  t.Cite("d77f79751e");
  std::set<std::string> hosts;
  t.Cite("5da9c845fb d77f79751e");
  for (const Value& pod : t.MustList(kPods, {.label_selector = kSelector})) {
    const std::string index = pod["metadata"]["annotations"][kIndex].str();
    t.ExpectEq(pod["metadata"]["labels"][kIndex], index, "the label with the index");
    t.ExpectEq(ContainerOf(pod, "c")["env"][0]["name"], "JOB_COMPLETION_INDEX", "the variable");
    t.ExpectEq(pod["spec"]["hostname"], "sum-" + index, "the host name");
    hosts.insert("sum-" + index);
  }
  t.Expect(hosts == std::set<std::string>{"sum-0", "sum-1"}, "there are pods with both indexes");
}

BEHAVIOUR("batch/job/counts-failures-by-index") {
  NeedPodsThatEnd(t);
  t.KeepContainersAlive();
  t.MustCreate(kJobs, IndexedJob(2, {"exit", "1"}).With({"spec", "backoffLimitPerIndex"}, 0));
  t.Cite("0ef5f5a7b4");
  t.ExpectEq(ExpectFailure(t, "FailedIndexes")["status"]["failedIndexes"], "0,1", "failedIndexes");
}

BEHAVIOUR("batch/job/fails-by-its-failure-policy") {
  NeedPodsThatEnd(t);
  t.KeepContainersAlive();
  const Value codes = Obj({{"operator", "In"}, {"values", Arr({42})}});
  const Value rule = Obj({{"action", "FailJob"}, {"onExitCodes", codes}});
  t.MustCreate(kJobs, Job({"exit", "42"}).With({"spec", "podFailurePolicy"}, Obj({{"rules", Arr({rule})}})));
  t.Cite("a55ecb811a");
  ExpectFailure(t, "PodFailurePolicy");
  t.ExpectEq(t.MustList(kPods, {.label_selector = kSelector}).size(), size_t{1}, "number of pods");
}

BEHAVIOUR("batch/job/succeeds-by-its-success-policy") {
  NeedPodsThatEnd(t);
  const Value policy = Obj({{"rules", Arr({Obj({{"succeededIndexes", "0"}})})}});
  t.MustCreate(kJobs, IndexedJob(2, {"exit", "0"}).With({"spec", "successPolicy"}, policy));
  t.Cite("0d188925c1");
  t.ExpectEq(ExpectSuccess(t, "SuccessPolicy")["status"]["completedIndexes"], "0", "completedIndexes");
}

BEHAVIOUR("batch/job/rests-while-suspended") {
  t.KeepContainersAlive();
  t.MustCreate(kJobs, Job({}).With({"spec", "parallelism"}, 2));
  t.Cite("059102ee39 10751c66ad");
  t.Eventually("two pods", [&] { return ActivePods(t, kSelector).size() == 2; });
  t.EndCitation();
  const Value first_start = t.EventuallyObject(kJobs, "sum", "it has started", [](const Value& started) {
    return !started["status"]["startTime"].is_null();
  })["status"]["startTime"];
  Suspend(t, true);
  t.Cite("b012875f3e");
  const Value job = AwaitCondition(t, "Suspended");
  t.ExpectEq(ConditionOf(job, "Suspended")["reason"], "JobSuspended", "the reason");
  t.EndCitation();
  t.Eventually("the pods are gone", [&] { return t.MustList(kPods, {.label_selector = kSelector}).empty(); });
  // This also lets the clock pass the second of the first start.
  t.Always(
      "no pod is created", [&] { return ActivePods(t, kSelector).empty(); }, 1s);
  Suspend(t, false);
  t.Eventually("two pods again", [&] { return ActivePods(t, kSelector).size() == 2; });
  t.Cite("b012875f3e");
  t.EventuallyObject(kJobs, "sum", "it has a new start time, and no pod counts as failed", [&](const Value& resumed) {
    const Value& status = resumed["status"];
    return HasCondition(resumed, "Suspended", "False") && !status["startTime"].is_null() &&
           status["startTime"] != first_start && status["failed"].AsInt() == 0;
  });
}

BEHAVIOUR("batch/job/replaces-pods-after-their-end-when-asked") {
  t.KeepContainersAlive();
  const Value job = Job({"stubborn"}).With({"spec", "template", "spec", "terminationGracePeriodSeconds"}, 2);
  t.MustCreate(kJobs, job.With({"spec", "podReplacementPolicy"}, "Failed"));
  t.Eventually("its pod runs", [&] {
    const std::vector<Value> pods = ActivePods(t, kSelector);
    return pods.size() == 1 && IsReady(pods[0]);
  });
  const auto pods = t.Watch(kPods);
  const std::string first = UidOf(ActivePods(t, kSelector)[0]);
  t.MustDelete(kPods, NameOf(ActivePods(t, kSelector)[0]));
  const auto is_next = [&](const WatchRecord& record) {
    return record.type == client::EventType::kAdded && UidOf(record.object) != first;
  };
  // The back-off counts from a time that another clock has given.
  t.InTime([&] {
    t.Eventually("another pod takes its place", [&] { return std::ranges::any_of(pods->events(), is_next); });
  });
  bool has_ended = false;
  for (const WatchRecord& record : pods->events()) {
    if (is_next(record)) t.Expect(has_ended, "the first pod has ended before there is another");
    has_ended |=
        UidOf(record.object) == first && (record.type == client::EventType::kDeleted || HasEnded(record.object));
  }
}

BEHAVIOUR("batch/job/counts-pods-that-others-delete") {
  t.KeepContainersAlive();
  t.MustCreate(kJobs, Job({"exit", "0", "--after=1s"}));
  t.Eventually("its pod", [&] { return ActivePods(t, kSelector).size() == 1; });
  t.Cite("6a0305d23f 8d34ea1683");
  t.Once([&] {
    WhileAway(t, kControllers, [&] {
      const std::string pod = NameOf(t.MustList(kPods, {.label_selector = kSelector}).at(0));
      AwaitPhase(t, pod, "Succeeded");
      t.MustDelete(kPods, pod);
    });
    t.ExpectEq(ExpectSuccess(t, "CompletionsReached")["status"]["succeeded"], 1, "pods that have succeeded");
  });
  t.Cite("8d34ea1683");
  t.Eventually("the pod is gone, and was not replaced",
               [&] { return t.MustList(kPods, {.label_selector = kSelector}).empty(); });
}

BEHAVIOUR("batch/job/leaves-jobs-of-other-controllers") {
  t.MustCreate(kJobs, Job({}).With({"spec", "managedBy"}, "example.com/queue"));
  t.Always(
      "it has no pods and no status",
      [&] {
        return t.MustList(kPods, {.label_selector = kSelector}).empty() &&
               t.MustGet(kJobs, "sum")["status"]["startTime"].is_null();
      },
      1s);
}

BEHAVIOUR("batch/job/goes-when-its-time-is-over") {
  NeedPodsThatEnd(t);
  t.MustCreate(kJobs, Job({"exit", "0"}).With({"spec", "ttlSecondsAfterFinished"}, 0));
  t.Cite("aba1b8fd0d");
  t.EventuallyGone(kJobs, "sum");
  t.EndCitation();
  t.Eventually("its pods are gone, too", [&] { return t.MustList(kPods, {.label_selector = kSelector}).empty(); });
}

}  // namespace kp::conformance
