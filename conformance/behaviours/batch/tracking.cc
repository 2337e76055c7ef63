// The records that Jobs keep of their pods, and CronJobs of their Jobs.
#include "conformance/behaviour.h"
#include "conformance/behaviours/apps/revisions.h"
#include "conformance/behaviours/lost_answers.h"
#include "conformance/behaviours/pods/pods.h"
#include "conformance/behaviours/pods/reported_status.h"

namespace kp::conformance {
namespace {

Value TaskJob() {
  const Value pod = PodTemplate(Obj({{"app", "task"}}), {"exit", "0"}).With({"spec", "restartPolicy"}, "Never");
  return Named("task").With("spec", Obj({{"template", pod}}));
}

void AwaitTaskComplete(Context& t) {
  t.EventuallyObject(client::kJobs, "task", "it is complete",
                     [](const Value& job) { return HasCondition(job, "Complete", "True"); });
}

}  // namespace

BEHAVIOUR("batch/job/without-completions-completes-while-suspended") {
  t.MustCreate(client::kJobs, TaskJob().With({"spec", "completions"}, 0).With({"spec", "suspend"}, true));
  AwaitTaskComplete(t);
}

BEHAVIOUR("batch/job/gets-no-pod-after-it-is-complete") {
  NeedPodsThatEnd(t);
  t.KeepContainersAlive();
  const auto pods = WatchPods(t, "app=task");
  t.MustCreate(client::kJobs, TaskJob());
  AwaitTaskComplete(t);
  t.Cite("56277386ae");
  t.Eventually("the watch has reported its pod", [&] { return !CreatedPods(*pods).empty(); });
  t.Always("only one pod was created", [&] { return CreatedPods(*pods).size() == 1; });
}

BEHAVIOUR("batch/job/reports-status-during-its-back-off") {
  // So many failures delay the replacements by more than five minutes.
  constexpr int kFailures = 6;
  const Value job = TaskJob().With({"spec", "parallelism"}, kFailures + 1).With({"spec", "backoffLimit"}, 10);
  t.MustCreate(client::kJobs, WithUnscheduledPods(job));
  const std::vector<std::string> pods = AwaitActivePods(t, "app=task", kFailures + 1);
  ReportReady(t, pods.back());
  const Value failed = Obj({{"status", Obj({{"phase", "Failed"}})}});
  for (size_t i = 0; i < kFailures; ++i) {
    t.Must(t.Patch(client::kPods, pods[i], client::PatchType::kMerge, failed, "status"), "report a pod as failed");
  }
  t.EventuallyObject(client::kJobs, "task", "it counts the failed, active and ready pods", [&](const Value& now) {
    const Value& status = now["status"];
    const auto active = static_cast<int64_t>(ActivePods(t, "app=task").size());
    return status["failed"].AsInt() == kFailures && status["active"].AsInt() == active && status["ready"].AsInt() == 1;
  });
}

BEHAVIOUR("batch/job/leaves-its-finalizer-on-pods-of-other-kinds") {
  const Value other = t.MustCreate(client::kConfigMaps, ConfigMap("other"));
  const Value owner = Obj(
      {{"apiVersion", "v1"}, {"kind", "ConfigMap"}, {"name", "other"}, {"uid", UidOf(other)}, {"controller", true}});
  const auto tracked = [](std::string_view name) {
    return IdlePod(name).With({"metadata", "finalizers"}, Arr({"batch.kubernetes.io/job-tracking"}));
  };
  t.MustCreate(client::kPods, tracked("owned").With({"metadata", "ownerReferences"}, Arr({owner})));
  t.MustCreate(client::kPods, tracked("orphan"));
  for (const char* name : {"owned", "orphan"}) t.MustDelete(client::kPods, name);
  t.EventuallyGone(client::kPods, "orphan");
  t.Always("the finalizer keeps the pod that has a controller", [&] { return t.Get(client::kPods, "owned").ok(); });
  RemoveFinalizers(t, client::kPods, "owned");
}

BEHAVIOUR("batch/cronjob/records-a-job-that-already-exists") {
  const Value job = Obj({{"spec", WithUnscheduledPods(TaskJob())["spec"]}});
  t.MustCreate(client::kCronJobs, Named("yearly").With("spec", Obj({{"schedule", "0 0 1 7 *"}, {"jobTemplate", job}})));
  const Value long_ago = FormatRfc3339(t.cluster().env().Wall() - 2 * 365 * 24h);
  const Value overdue = Obj({{"status", Obj({{"lastScheduleTime", long_ago}, {"active", nullptr}})}});
  for (const char* step : {"make a run overdue", "restore that status, as if the controller's update had failed"}) {
    t.Step(step);
    t.Must(t.Patch(client::kCronJobs, "yearly", client::PatchType::kMerge, overdue, "status"), "write the status");
    t.EventuallyObject(client::kCronJobs, "yearly", "the status has the Job and its time", [&](const Value& cron) {
      return cron["status"]["active"].size() == 1 && cron["status"]["lastScheduleTime"] != long_ago;
    });
  }
}

BEHAVIOUR("batch/job/success-policy-needs-completions") {
  const Value job = TaskJob()
                        .With({"spec", "completionMode"}, "Indexed")
                        .With({"spec", "parallelism"}, 2)
                        .With({"spec", "successPolicy", "rules"}, Arr({Obj({{"succeededIndexes", "0"}})}));
  const client::ObjectRef jobs = {client::kJobs, t.ns(), "", ""};
  const auto result = SendAbortable(t, [&](const auto& done) {
    t.cluster().client().Create(jobs, job.With("apiVersion", "batch/v1").With("kind", "Job"), {}, done);
  });
  t.ExpectInvalid(result, "spec.completions");
}

}  // namespace kp::conformance
