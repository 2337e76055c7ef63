// What becomes of the pods of a workload that is deleted.
#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/behaviours/gc/collector.h"

namespace kp::conformance {

using client::kPods;
using client::Propagation;

namespace {

struct WorkloadKind {
  const client::Resource& resource;
  const char* kind;
};

const WorkloadKind kWithPods[] = {{client::kReplicationControllers, "ReplicationController"},
                                  {client::kReplicaSets, "ReplicaSet"},
                                  {client::kDeployments, "Deployment"}};

Value IdleTemplate(const Value& labels) {
  return PodTemplate(labels).With({"spec", "nodeSelector"}, Obj({{"no-such-label", "x"}}));
}

// With two pods, which no node takes and which have a finalizer if `held`.
Value StartWorkload(Context& t, const WorkloadKind& workload, const std::string& name, bool held = false) {
  const Value labels = Obj({{"of", name}});
  Value pods = IdleTemplate(labels);
  if (held) pods = pods.With({"metadata", "finalizers"}, Arr({"example.com/hold"}));
  Value object = Deployment(name, 2, labels)
                     .With("kind", workload.kind)
                     .With("apiVersion", workload.resource.GroupVersion())
                     .With({"spec", "template"}, pods);
  if (object["kind"] == Value("ReplicationController")) object = object.With({"spec", "selector"}, labels);
  const Value made = t.MustCreate(workload.resource, object);
  t.Eventually("it has two pods", [&] { return ActivePods(t, "of=" + name).size() == 2; });
  if (workload.resource == client::kDeployments) AwaitCollector(t, client::kReplicaSets);
  AwaitCollector(t, kPods);
  return made;
}

std::vector<Value> PodsOfWorkload(Context& t, const std::string& name) {
  return t.MustList(kPods, {.label_selector = "of=" + name});
}

void ExpectOrphans(Context& t, const client::Resource& resource, const std::string& name) {
  t.EventuallyGone(resource, name);
  t.Always(
      "its two pods stay", [&] { return ActivePods(t, "of=" + name).size() == 2; }, 2s);
}

void ExpectNoController(Context& t, const std::vector<Value>& objects) {
  for (const Value& object : objects) t.Expect(ControllerOf(object).is_null(), NameOf(object) + " has no controller");
}

}  // namespace

BEHAVIOUR("gc/workload/background-takes-its-pods") {
  for (const WorkloadKind& workload : kWithPods) {
    t.Step(workload.kind);
    StartWorkload(t, workload, "w");
    t.MustDelete(workload.resource, "w", {.propagation = Propagation::kBackground});
    t.EventuallyGone(workload.resource, "w");
    t.Eventually("its pods go with it", [&] { return PodsOfWorkload(t, "w").empty(); });
  }
  t.Eventually("no ReplicaSet is left", [&] { return t.MustList(client::kReplicaSets).empty(); });
}

BEHAVIOUR("gc/workload/foreground-takes-its-pods-first") {
  for (const WorkloadKind& workload : kWithPods) {
    t.Step(workload.kind);
    StartWorkload(t, workload, "w", true);
    t.MustDelete(workload.resource, "w", {.propagation = Propagation::kForeground});
    t.Eventually("its pods are being deleted", [&] { return ActivePods(t, "of=w").empty(); });
    t.Always(
        "it stays as long as they do", [&] { return IsTerminating(t.MustGet(workload.resource, "w")); }, 500ms);
    for (const Value& pod : PodsOfWorkload(t, "w")) {
      t.MustPatch(kPods, NameOf(pod), client::PatchType::kMerge, Obj({{"metadata", Obj({{"finalizers", Value()}})}}));
    }
    t.EventuallyGone(workload.resource, "w");
    t.Expect(PodsOfWorkload(t, "w").empty(), "its pods are gone before it");
  }
}

BEHAVIOUR("gc/workload/orphan-leaves-its-pods") {
  for (const WorkloadKind& workload : kWithPods) {
    t.Step(workload.kind);
    const std::string name = t.UniqueName("w");
    StartWorkload(t, workload, name);
    t.MustDelete(workload.resource, name, {.propagation = Propagation::kOrphan});
    ExpectOrphans(t, workload.resource, name);
    const bool has_set = workload.resource == client::kDeployments;
    ExpectNoController(t, has_set ? t.MustList(client::kReplicaSets) : ActivePods(t, "of=" + name));
  }
}

BEHAVIOUR("gc/workload/older-kinds-leave-their-pods-by-default") {
  t.Step("a ReplicationController");
  StartWorkload(t, kWithPods[0], "w");
  t.Cite("27fe231f10");
  MustSend(t, "DELETE", PathTo(t, client::kReplicationControllers, "w"), 200);
  ExpectOrphans(t, client::kReplicationControllers, "w");
  ExpectNoController(t, ActivePods(t, "of=w"));
  t.EndCitation();
  t.Step("a Job");
  const Value pods = IdleTemplate(Obj({{"of", "job"}})).With({"spec", "restartPolicy"}, "Never");
  t.MustCreate(client::kJobs, Obj({{"apiVersion", "batch/v1"},
                                   {"kind", "Job"},
                                   {"metadata", Obj({{"name", "job"}})},
                                   {"spec", Obj({{"parallelism", 2}, {"completions", 2}, {"template", pods}})}}));
  t.Eventually("it has two pods", [&] { return ActivePods(t, "of=job").size() == 2; });
  AwaitCollector(t, kPods);
  MustSend(t, "DELETE", PathTo(t, client::kJobs, "job"), 200);
  t.Cite("cc19e5c1b3");
  ExpectOrphans(t, client::kJobs, "job");
  ExpectNoController(t, ActivePods(t, "of=job"));
}

BEHAVIOUR("gc/workload/cronjobs-take-their-jobs") {
  const Value pods = IdleTemplate(Obj({{"of", "cron"}})).With({"spec", "restartPolicy"}, "Never");
  const Value cron = t.MustCreate(
      client::kCronJobs,
      Obj({{"apiVersion", "batch/v1"},
           {"kind", "CronJob"},
           {"metadata", Obj({{"name", "cron"}})},
           {"spec", Obj({{"schedule", "0 0 1 7 *"}, {"jobTemplate", Obj({{"spec", Obj({{"template", pods}})}})}})}}));
  // As if it had last run two years ago.
  const std::string year = std::to_string(std::stoi(FormatRfc3339(t.cluster().env().Wall())) - 2);
  t.Must(t.Patch(client::kCronJobs, "cron", client::PatchType::kMerge,
                 Obj({{"status", Obj({{"lastScheduleTime", year + "-07-01T00:00:00Z"}})}}), "status"),
         "write that it last ran long ago");
  t.Eventually("its Job has a pod", [&] { return ActivePods(t, "of=cron").size() == 1; });
  MustSend(t, "DELETE", PathTo(t, client::kCronJobs, "cron"), 200);
  t.Eventually("the Job and its pod go with it",
               [&] { return t.MustList(client::kJobs).empty() && PodsOfWorkload(t, "cron").empty(); });
}

BEHAVIOUR("gc/workload/a-job-warns-that-its-pods-stay") {
  const Value job =
      Obj({{"apiVersion", "batch/v1"},
           {"kind", "Job"},
           {"metadata", Obj({{"name", "j"}})},
           {"spec",
            Obj({{"suspend", true}, {"template", IdleTemplate(Value()).With({"spec", "restartPolicy"}, "Never")}})}});
  const auto warning = [&](const std::string& query) {
    t.MustCreate(client::kJobs, job);
    const Exchange answer = MustSend(t, "DELETE", PathTo(t, client::kJobs, "j") + query, 200);
    const std::string text(answer.headers.Get("warning"));
    t.EventuallyGone(client::kJobs, "j");
    return text;
  };
  t.ExpectSays(warning(""), "child pods are preserved by default");
  t.ExpectEq(warning("?propagationPolicy=Background"), "", "the warning, if the client says what it wants");
}

}  // namespace kp::conformance
