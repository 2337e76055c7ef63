// Edits of Jobs and CronJobs, and policies with several rules.
#include "conformance/behaviour.h"
#include "conformance/behaviours/config/bounds.h"
#include "conformance/behaviours/controllers/scenario.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "reference/base/strings.h"

namespace kp::conformance::scenario {

using client::kCronJobs;
using client::kJobs;
using client::kPods;

namespace {

void AwaitOutcome(Context& t, const std::string& job, const std::string& type, const std::string& reason) {
  const Value ended = t.EventuallyObject(kJobs, job, "it has the condition " + type,
                                         [&](const Value& now) { return HasCondition(now, type, "True"); });
  t.ExpectEq(ConditionOf(ended, type)["reason"], reason, "the reason of the Job " + job);
}

void AwaitActiveIndexes(Context& t, std::string_view expected) {
  const auto read = [&] {
    Words indexes;
    for (const Value& pod : ActivePods(t, "app=task")) {
      indexes.push_back(pod["metadata"]["annotations"]["batch.kubernetes.io/job-completion-index"].str());
    }
    return indexes;
  };
  AwaitWords(t, "the indexes of the active pods", read, expected);
}

// The status of a container that ended so long ago that any back-off is over.
std::string Exited(Context& t, const std::string& container, int code) {
  return "{name: " + container + ", state: {terminated: {exitCode: " + std::to_string(code) +
         ", finishedAt: " + Ago(t, 1h) + "}}}";
}

void FailPod(Context& t, const std::string& pod, int code) {
  EditStatus(t, kPods, pod, "phase: Failed, containerStatuses: [" + Exited(t, "c", code) + "]");
}

// Its pods have the init container "init", and the containers "c" and "d".
Value JobWithThreeContainers(Context& t, const std::string& name, int pods, const Value& second = Container("d")) {
  return IdleWorkload(t, kJobs, name, pods)
      .With({"spec", "template", "spec", "initContainers"}, Arr({Container("init")}))
      .With({"spec", "template", "spec", "containers"}, Arr({Container("c"), second}));
}

// Its last and next times are months away. Its Jobs have the label cron=NAME.
Value CreateYearly(Context& t, const std::string& name, const std::string& spec = "") {
  const int64_t month = ParseInt(FormatRfc3339(t.cluster().env().Wall() + 180 * 24h).substr(5, 2)).value_or(1);
  const Value job = IdleWorkload(t, kJobs, name, 1).With("metadata", Fields("labels: {cron: " + name + "}"));
  const Value plain = Obj({{"schedule", "0 0 1 " + std::to_string(month) + " *"}, {"jobTemplate", job}});
  return t.MustCreate(kCronJobs, Named(name).With("spec", Merged(plain, spec)));
}

void MakeOverdue(Context& t, const std::string& cron) {
  t.Once([&] { EditStatus(t, kCronJobs, cron, "lastScheduleTime: " + Ago(t, 365 * 24h)); });
}

Value JobOf(Context& t, const Value& cron, const std::string& name) {
  const Value job =
      Merged(cron["spec"]["jobTemplate"],
             "metadata: {name: " + name +
                 ", annotations: {batch.kubernetes.io/cronjob-scheduled-timestamp: " + Ago(t, 365 * 24h) + "}}");
  return WithOwners(job, Arr({ReferenceTo(cron).With("controller", true)}));
}

// Creates a Job that no controller manages, and reports that it started and ended at `time`.
void CreateFinished(Context& t, const Value& job, const std::string& outcome, const std::string& time) {
  // A short default from admission would delete a Job that finished hours ago.
  const Value created = t.MustCreate(kJobs, Merged(job, "spec: {managedBy: kubeproof.test/none}"));
  constexpr char kTimeToLive[] = "ttlSecondsAfterFinished";
  if (IsRemote(t) && created["spec"][kTimeToLive] != job["spec"][kTimeToLive]) {
    const Value day = Value().With({"spec", kTimeToLive}, 86400);
    const Value patched = t.MustPatch(kJobs, NameOf(job), client::PatchType::kMerge, day);
    if (!job["spec"][kTimeToLive].is_null() || patched["spec"][kTimeToLive] != Value(86400)) {
      t.NotApplicable(reports::Inferred("mutating-admission",
                                        "the Job has another ttlSecondsAfterFinished, as when admission replaces it"));
    }
  }
  const std::string rest = ", status: 'True', lastTransitionTime: " + time + "}";
  const std::string start = outcome == "Complete"
                                ? "completionTime: " + time + ", conditions: [{type: SuccessCriteriaMet"
                                : "conditions: [{type: FailureTarget";
  EditStatus(t, kJobs, NameOf(job), start + rest + ", {type: " + outcome + rest + "], startTime: " + time);
}

}  // namespace

BEHAVIOUR("batch/job/follows-edits-of-its-parallelism") {
  const Words pods = StartWorkload(t, kJobs, "task", 4);
  EditStatus(t, kPods, pods[0], "phase: Succeeded");
  ReportReady(t, pods[2], 1h);
  AwaitFields(t, kJobs, "task", "status: {active: 3, ready: 1, succeeded: 1}");
  t.Cite("3d09e75edc");
  Edit(t, kJobs, "task", "spec: {parallelism: 1}");
  t.ExpectEq(AwaitActivePods(t, "app=task", 1)[0], pods[2], "the remaining pod, which should be the ready one");
  Edit(t, kJobs, "task", "spec: {parallelism: 0}");
  AwaitFields(t, kJobs, "task", "status: {active: 0, ready: 0, conditions: null}");
  Edit(t, kJobs, "task", "spec: {parallelism: 9}");
  AwaitFields(t, kJobs, "task", "status: {active: 3, succeeded: 1, failed: 0}");
}

BEHAVIOUR("batch/job/counts-pods-while-new-ones-are-refused") {
  const std::string pod = StartWorkload(t, kJobs, "task", 1, "completions: 2")[0];
  LimitUse(t, "none", Fields("pods: '0'"));
  EditStatus(t, kPods, pod, "phase: Succeeded");
  AwaitFields(t, kJobs, "task", "status: {succeeded: 1}");
  t.Cite("c2c5f7df97");
  AwaitFields(t, kPods, pod, "metadata: {finalizers: null}");
}

BEHAVIOUR("batch/job/keeps-the-pod-that-was-ready-first") {
  const Words pods = StartWorkload(t, kJobs, "task", 3);
  Edit(t, kPods, pods[0], "metadata: {annotations: {controller.kubernetes.io/pod-deletion-cost: '-1'}}");
  ReportReady(t, pods[0], 3h + 1min);
  ReportReady(t, pods[1], 3h);
  ReportReady(t, pods[2], 3h);
  AwaitFields(t, kJobs, "task", "status: {ready: 3}");
  Edit(t, kJobs, "task", "spec: {parallelism: 1}");
  t.ExpectEq(AwaitActivePods(t, "app=task", 1)[0], pods[0], "the remaining pod");
}

BEHAVIOUR("batch/job/forgets-indexes-beyond-its-new-size") {
  const Words pods = StartWorkload(t, kJobs, "task", 6, "completionMode: Indexed");
  for (const size_t index : {0U, 2U, 3U, 4U}) EditStatus(t, kPods, pods[index], "phase: Succeeded");
  t.Cite("4f56c91f5f e528174532 fd898df553");
  AwaitFields(t, kJobs, "task", "status: {completedIndexes: '0,2-4', succeeded: 4}");
  t.EndCitation();
  AwaitFields(t, kPods, pods[4], "metadata: {finalizers: null}");
  Edit(t, kJobs, "task", "spec: {parallelism: 4, completions: 4}");
  AwaitFields(t, kJobs, "task", "status: {completedIndexes: '0,2,3', succeeded: 3, failed: 0}");
  AwaitActiveIndexes(t, "1");
  Edit(t, kJobs, "task", "spec: {parallelism: 5, completions: 5}");
  AwaitActiveIndexes(t, "1 4");
}

BEHAVIOUR("batch/job/replaces-pods-with-a-duplicate-or-invalid-index") {
  const Words pods = StartWorkload(t, kJobs, "task", 4, "completionMode: Indexed");
  ReportReady(t, pods[0], 1h);
  size_t next = 1;
  for (const std::string index : {"'0'", "'4'", "null"}) {
    Edit(t, kPods, pods[next++], "metadata: {annotations: {batch.kubernetes.io/job-completion-index: " + index + "}}");
    AwaitActiveIndexes(t, "0 1 2 3");
  }
  t.Expect(!IsGoing(t, pods[0]), "the ready pod of index 0 has stayed");
  AwaitFields(t, kJobs, "task", "status: {active: 4, failed: 0}");
}

BEHAVIOUR("batch/job/gives-the-index-to-every-container") {
  const Value own = Merged(Container("d"), "env: [{name: JOB_COMPLETION_INDEX, value: own}]");
  const std::string name(60, 'j');
  t.MustCreate(kJobs, Merged(JobWithThreeContainers(t, name, 1, own), "spec: {completionMode: Indexed}"));
  const Value pod = t.MustGet(kPods, AwaitActivePods(t, "app=" + name, 1)[0]);
  t.Expect(NameOf(pod).find("j-0-") != std::string::npos, "the shortened name of the pod contains its index");
  std::string found;
  for (const char* list : {"initContainers", "containers"}) {
    for (const Value& container : pod["spec"][list].items()) {
      for (const Value& variable : container["env"].items()) {
        if (variable["name"] != Value("JOB_COMPLETION_INDEX")) continue;
        found += container["name"].str() + "=" + (variable.Has("valueFrom") ? "index" : variable["value"].str()) + ";";
      }
    }
  }
  t.ExpectEq(found, "init=index;c=index;d=own;", "JOB_COMPLETION_INDEX by container");
}

BEHAVIOUR("batch/job/applies-the-first-failure-rule-that-matches") {
  struct Case {
    std::string name;
    std::string rules;
    bool fails_job;
    int init_code = 0;
  };
  const std::string codes = "{action: FailJob, onExitCodes: {operator: ";
  const std::string conditions = "{action: FailJob, onPodConditions: ";
  const std::vector<Case> cases = {
      {"second-value", codes + "In, values: [3, 7]}}", true},
      {"named-container", codes + "In, values: [7], containerName: d}}", true},
      {"other-container", codes + "In, values: [7], containerName: c}}", false},
      {"init-container", codes + "In, values: [9]}}", true, 9},
      {"not-in", codes + "NotIn, values: [3]}}", true},
      {"not-in-ignores-zero", codes + "NotIn, values: [7]}}", false},
      {"second-rule", codes + "In, values: [3]}}, " + codes + "In, values: [7]}}", true},
      {"count-first", "{action: Count, onExitCodes: {operator: In, values: [7]}}, " + codes + "In, values: [7]}}",
       false},
      {"second-condition", conditions + "[{type: Other, status: 'True'}, {type: Valid, status: 'False'}]}", true},
      {"other-status", conditions + "[{type: Valid, status: 'True'}]}", false}};
  for (const Case& each : cases) {
    t.MustCreate(kJobs, Merged(JobWithThreeContainers(t, each.name, 1),
                               "spec: {backoffLimit: 0, podFailurePolicy: {rules: [" + each.rules + "]}}"));
  }
  for (const Case& each : cases) {
    const std::string pod = AwaitActivePods(t, "app=" + each.name, 1)[0];
    EditStatus(t, kPods, pod,
               "phase: Failed, conditions: [{type: Valid, status: 'False'}], initContainerStatuses: [" +
                   Exited(t, "init", each.init_code) + "], containerStatuses: [" + Exited(t, "c", 0) + ", " +
                   Exited(t, "d", 7) + "]");
  }
  t.Cite("0e9f8be7a8 8f6a943cf9 a7a09892df c64f0c9397 dd06e9e282");
  for (const Case& each : cases) {
    AwaitOutcome(t, each.name, "Failed", each.fails_job ? "PodFailurePolicy" : "BackoffLimitExceeded");
  }
}

BEHAVIOUR("batch/job/adds-up-the-restarts-of-all-containers") {
  t.MustCreate(kJobs, Merged(JobWithThreeContainers(t, "task", 2),
                             "spec: {backoffLimit: 4, template: {spec: {restartPolicy: OnFailure}}}"));
  const Words pods = AwaitActivePods(t, "app=task", 2);
  EditStatus(t, kPods, pods[0], "containerStatuses: [{name: c, restartCount: 1}, {name: d, restartCount: 2}]");
  ReportReady(t, pods[0], 1h);
  t.Cite("6c9aa8d1dc a0f75f284a");
  AwaitFields(t, kJobs, "task", "status: {active: 2, ready: 1, conditions: null}");
  EditStatus(t, kPods, pods[1], "initContainerStatuses: [{name: init, restartCount: 1}]");
  AwaitOutcome(t, "task", "Failed", "BackoffLimitExceeded");
}

BEHAVIOUR("batch/job/fails-when-a-limit-is-lowered") {
  StartWorkload(t, kJobs, "late", 2, "activeDeadlineSeconds: 3600");
  FailPod(t, StartWorkload(t, kJobs, "failing", 1, "backoffLimit: 1")[0], 1);
  t.Cite("296f91b4cd 6434b5d6ec");
  AwaitFields(t, kJobs, "failing", "status: {active: 1, failed: 1, conditions: null}");
  t.EndCitation();
  Edit(t, kJobs, "failing", "spec: {backoffLimit: 0}");
  Edit(t, kJobs, "late", "spec: {activeDeadlineSeconds: 1}");
  t.Cite("d20be04d00");
  AwaitOutcome(t, "failing", "Failed", "BackoffLimitExceeded");
  t.EndCitation();
  AwaitOutcome(t, "late", "Failed", "DeadlineExceeded");
  t.Cite("d20be04d00");
  for (const std::string job : {"failing", "late"}) {
    AwaitFields(t, kJobs, job, "status: {active: 0, failed: 2, completionTime: null}");
    AwaitActivePods(t, "app=" + job, 0);
  }
}

BEHAVIOUR("batch/job/a-success-rule-counts-only-its-own-indexes") {
  const Words pods = StartWorkload(t, kJobs, "task", 6,
                                   "completionMode: Indexed, successPolicy: {rules: [{succeededIndexes: '0,3'}, "
                                   "{succeededIndexes: '1-2,5', succeededCount: 2}]}");
  for (const size_t index : {0U, 1U, 4U}) EditStatus(t, kPods, pods[index], "phase: Succeeded");
  t.Cite("01099f669e 3d0e2e817e bd14ff696d c2fdcda2a7 c8b138790c fd5519dc43");
  AwaitFields(t, kJobs, "task", "status: {succeeded: 3, active: 3, conditions: null}");
  EditStatus(t, kPods, pods[5], "phase: Succeeded");
  AwaitOutcome(t, "task", "Complete", "SuccessPolicy");
  AwaitFields(t, kJobs, "task", "status: {completedIndexes: '0,1,4,5', active: 0}");
}

BEHAVIOUR("batch/job/ignored-failures-do-not-use-up-an-index") {
  const Words pods =
      StartWorkload(t, kJobs, "task", 2,
                    "completionMode: Indexed, backoffLimitPerIndex: 1, maxFailedIndexes: 1, "
                    "podFailurePolicy: {rules: [{action: Ignore, onExitCodes: {operator: In, values: [7]}}]}");
  std::string pod = pods[1];
  t.Cite("8f1838a47e");
  for (const auto& [code, counts] : {std::pair(7, "0/1"), std::pair(1, "1/1"), std::pair(7, "1/2")}) {
    FailPod(t, pod, code);
    pod = AwaitActivePods(t, "batch.kubernetes.io/job-completion-index=1", 1)[0];
    const Value notes = t.MustGet(kPods, pod)["metadata"]["annotations"];
    t.ExpectEq(notes["batch.kubernetes.io/job-index-failure-count"].str() + "/" +
                   notes["batch.kubernetes.io/job-index-ignored-failure-count"].str(),
               counts, "counted/ignored failures in the annotations of the next pod");
  }
  FailPod(t, pod, 1);
  t.Cite("2272a0cf70 8f1838a47e b3a56b7bc5");
  AwaitFields(t, kJobs, "task", "status: {failedIndexes: '1', failed: 2, active: 1, conditions: null}");
  t.EndCitation();
  EditStatus(t, kPods, pods[0], "phase: Succeeded");
  AwaitOutcome(t, "task", "Failed", "FailedIndexes");
}

BEHAVIOUR("batch/job/follows-edits-of-its-time-to-live") {
  const auto job = [&](const std::string& name, const std::string& ttl) {
    return Merged(IdleWorkload(t, kJobs, name, 1),
                  "metadata: {labels: {ttl: a}}, spec: {ttlSecondsAfterFinished: " + ttl + "}");
  };
  const std::string ended = Ago(t, 2h);
  t.MustCreate(kJobs, job("running", "0"));
  CreateFinished(t, job("complete", "null"), "Complete", ended);
  CreateFinished(t, job("failed", "10800"), "Failed", ended);
  CreateFinished(t, job("kept", "10800"), "Complete", ended);
  t.Cite("a7a6bf5064 d1fa989f54");
  for (const char* name : {"complete", "failed"}) {
    Edit(t, kJobs, name, "spec: {ttlSecondsAfterFinished: 3600}");
    t.EventuallyGone(kJobs, name);
  }
  AwaitNames(t, kJobs, "ttl", "kept running");
}

BEHAVIOUR("batch/cronjob/lower-history-limits-delete-its-oldest-jobs") {
  const Value cron = CreateYearly(t, "own", "suspend: true, failedJobsHistoryLimit: 3");
  const Value other = CreateYearly(t, "other");
  const std::string last_success = Ago(t, 2h);
  t.MustCreate(kJobs, JobOf(t, cron, "running"));
  CreateFinished(t, JobOf(t, other, "foreign"), "Complete", Ago(t, 1h));
  CreateFinished(t, JobOf(t, cron, "bad-a"), "Failed", Ago(t, 1h));
  CreateFinished(t, JobOf(t, cron, "bad-b"), "Failed", Ago(t, 5h));
  CreateFinished(t, JobOf(t, cron, "good-a"), "Complete", last_success);
  CreateFinished(t, JobOf(t, cron, "good-b"), "Complete", Ago(t, 4h));
  CreateFinished(t, JobOf(t, cron, "good-c"), "Complete", Ago(t, 3h));
  t.Cite("54256e5e3c");
  AwaitFields(t, kCronJobs, "own", "status: {lastSuccessfulTime: " + last_success + "}");
  t.EndCitation();
  Edit(t, kCronJobs, "own", "spec: {successfulJobsHistoryLimit: 2}");
  t.Cite("33fd181c59 5dda00ab66 74bba0573b");
  AwaitNames(t, kJobs, "cron", "bad-a bad-b foreign good-a good-c running");
  t.EndCitation();
  Edit(t, kCronJobs, "own", "spec: {successfulJobsHistoryLimit: 0}");
  t.Cite("039ad2bd39");
  AwaitNames(t, kJobs, "cron", "bad-a bad-b foreign running");
  t.EndCitation();
  Edit(t, kCronJobs, "own", "spec: {failedJobsHistoryLimit: 1}");
  t.Cite("239e982688 5dda00ab66 63b0bb0c70");
  AwaitNames(t, kJobs, "cron", "bad-a foreign running");
  t.EndCitation();
  ExpectFields(t, t.MustGet(kCronJobs, "own"), "status: {lastSuccessfulTime: " + last_success + "}");
}

BEHAVIOUR("batch/cronjob/starts-an-overdue-job-once-an-edit-allows-it") {
  struct Case {
    std::string name;
    std::string before;
    std::string after;
    std::string jobs;
  };
  const std::vector<Case> cases = {
      {"replace", "concurrencyPolicy: Forbid", "concurrencyPolicy: Replace", "new"},
      {"allow", "concurrencyPolicy: Forbid", "concurrencyPolicy: Allow", "new old old"},
      {"resume", "suspend: true", "suspend: false", "new old old"},
      {"deadline", "startingDeadlineSeconds: 60", "startingDeadlineSeconds: null", "new old old"}};
  for (const Case& each : cases) {
    const Value cron = CreateYearly(t, each.name, each.before);
    Value active;
    for (const char* prefix : {"old-a-", "old-b-"}) {
      const Value job = t.MustCreate(kJobs, JobOf(t, cron, prefix + each.name));
      active = active.Append(ReferenceTo(job).With("namespace", t.ns()));
    }
    AwaitActivePods(t, "app=" + each.name, 2);
    t.Must(
        t.Patch(kCronJobs, each.name, client::PatchType::kMerge, Value().With({"status", "active"}, active), "status"),
        "record two active Jobs");
    MakeOverdue(t, each.name);
  }
  t.Cite("c2c9ea8013 d7c4269b80");
  t.Always(
      "no Job starts", [&] { return t.MustList(kJobs).size() == 2 * cases.size(); }, kBriefly);
  t.EndCitation();
  const auto age = [](const Value& job) { return std::string(NameOf(job).starts_with("old-") ? "old" : "new"); };
  for (const Case& each : cases) {
    Edit(t, kCronJobs, each.name, "spec: {" + each.after + "}");
    AwaitEach(t, kJobs, "cron=" + each.name, age, each.jobs);
  }
  t.Step("the pods of the replaced Jobs are deleted as well");
  AwaitActivePods(t, "app=replace", 1);
}

BEHAVIOUR("batch/cronjob/cleans-up-while-new-jobs-are-refused") {
  const Value cron = CreateYearly(t, "yearly");
  t.MustCreate(kJobs, JobOf(t, cron, "old"));
  const std::string pod = AwaitActivePods(t, "app=yearly", 1)[0];
  LimitUse(t, "none", Fields("count/jobs.batch: '0'"));
  MakeOverdue(t, "yearly");
  EditStatus(t, kPods, pod, "phase: Succeeded");
  t.EventuallyObject(kCronJobs, "yearly", "it has a lastSuccessfulTime",
                     [](const Value& now) { return now["status"].Has("lastSuccessfulTime"); });
  Edit(t, kCronJobs, "yearly", "spec: {successfulJobsHistoryLimit: 0}");
  t.EventuallyGone(kJobs, "old");
}

BEHAVIOUR("batch/cronjob/does-not-repeat-a-deleted-job") {
  CreateYearly(t, "yearly", "jobTemplate: {metadata: {annotations: {note: a}}}");
  MakeOverdue(t, "yearly");
  const Value before = AwaitFields(t, kCronJobs, "yearly", "status: {active: [{kind: Job}]}")["status"];
  const std::string job = before["active"][0]["name"].str();
  t.Cite("0659249e49 71a837e168 88f39a2536");
  ExpectFields(t, t.MustGet(kJobs, job), "metadata: {labels: {cron: yearly}, annotations: {note: a}}");
  t.Cite("71a837e168");
  AwaitActivePods(t, "app=yearly", 1);
  t.EndCitation();
  t.MustDelete(kJobs, job, {.propagation = client::Propagation::kBackground});
  t.Cite("b63ed15352");
  const Value after = AwaitFields(t, kCronJobs, "yearly", "status: {active: null, lastSuccessfulTime: null}")["status"];
  t.EndCitation();
  t.ExpectEq(after["lastScheduleTime"], before["lastScheduleTime"], "lastScheduleTime");
  t.Always(
      "no Job starts", [&] { return t.MustList(kJobs).empty(); }, kBriefly);
}

BEHAVIOUR("batch/job/may-be-placed-as-it-is-resumed") {
  t.MustCreate(kJobs, Merged(IdleWorkload(t, kJobs, "task", 1), "spec: {suspend: true}"));
  Edit(t, kJobs, "task", "spec: {suspend: false, template: {spec: {nodeSelector: {rack: a}}}}");
  t.Cite("aab9e7ad6e");
  ExpectFields(t, t.MustGet(kPods, AwaitActivePods(t, "app=task", 1)[0]), "spec: {nodeSelector: {rack: a}}");
  t.EndCitation();
  const Value move = Fields("spec: {template: {spec: {nodeSelector: {rack: b}}}}");
  t.ExpectInvalid(t.Patch(kJobs, "task", client::PatchType::kMerge, move), "spec.template", "field is immutable");
}

}  // namespace kp::conformance::scenario
