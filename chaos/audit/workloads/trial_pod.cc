#include "chaos/audit/workloads/trial_pod.h"

#include <algorithm>

#include "chaos/audit/workloads/pod_evidence.h"
#include "chaos/audit/workloads/pod_inputs.h"
#include "chaos/experiments/host/guarded_traffic.h"
#include "chaos/experiments/host/local_runs.h"
#include "chaos/experiments/runner/cluster/cluster_reads.h"
#include "chaos/experiments/runner/forecast/pod_data.h"
#include "fixtures/backends/awaited_call.h"
#include "reference/api/views/pod.h"
#include "reference/client/resources.h"

namespace kp::chaos::audit {

using api::Obj;
using api::Value;

namespace {

// Without a readiness probe, a container that is about to exit is ready, too.
constexpr Duration kSteadyTime = 3s;
// An application may exit once or twice while it waits for something.
constexpr int64_t kMostRestarts = 2;
constexpr char kHasNoController[] = "the pod has no controller";
constexpr char kUntried[] =
    "the API server accepts a new pod, and no ConfigMap or Secret is known to be missing, but none was started";

bool HasExited(const Value& pod) {
  return std::ranges::any_of(std::array{"initContainerStatuses", "containerStatuses"}, [&](const char* list) {
    return std::ranges::any_of(pod["status"][list].items(), [](const Value& status) {
      return !status["state"].Has("running") && status["lastState"]["terminated"]["exitCode"].AsInt() != 0;
    });
  });
}

bool HasCrashedTooOften(const Value& pod) {
  return std::ranges::any_of(std::array{"initContainerStatuses", "containerStatuses"}, [&](const char* list) {
    return std::ranges::any_of(pod["status"][list].items(),
                               [](const Value& status) { return status["restartCount"].AsInt() > kMostRestarts; });
  });
}

bool LacksImage(const Value& pod) {
  const std::string why = WhyPodIsNotReady(pod);
  return why.starts_with("ErrImage") || why.starts_with("ImagePullBackOff");
}

// A replacement would have the room of the pod that it replaces.
bool LacksRoom(const Value& pod) {
  const api::PodView view(pod);
  const Value& scheduled = view.Condition("PodScheduled");
  const auto says = [&](const char* words) { return scheduled["message"].AsString().find(words) != std::string::npos; };
  const bool is_crowded = std::ranges::any_of(
      std::array{"Insufficient ", "Too many pods", "free ports", "anti-affinity", "topology spread"}, says);
  return (scheduled["reason"].AsString() == "Unschedulable" && is_crowded) || view.Reason().starts_with("OutOf") ||
         view.Reason() == "NodePorts";
}

PodTrial Failed(fixtures::Cluster& cluster, const Value& pod, bool is_broken) {
  const auto events = FetchList(cluster, client::kEvents, pod["metadata"]["namespace"].str(),
                                {.field_selector = "involvedObject.name=" + pod["metadata"]["name"].str()});
  return {Status(Code::kFailedPrecondition, "an additional pod does not become ready: " + WhyPodIsNotReady(pod)),
          is_broken, EvidenceOfPod(cluster, pod, events.ok() ? *events : std::vector<Value>(), 24h)};
}

PodTrial AwaitStart(fixtures::Cluster& cluster, const client::ObjectRef& ref, Duration timeout,
                    const std::string& stopped_by) {
  Value pod;
  Time unready = cluster.env().Now();
  const auto is_steady = [&] { return cluster.env().Now() - unready >= kSteadyTime; };
  PollCluster(cluster, timeout + kSteadyTime, [&] {
    const auto read = FetchObject(cluster, ref);
    if (read.ok()) pod = *read;
    const api::PodView view(pod);
    if (!read.ok() || view.Condition("ContainersReady")["status"].AsString() != "True") unready = cluster.env().Now();
    return is_steady() || LacksRoom(pod) || HasCrashedTooOften(pod) || view.HasEnded() || !stopped_by.empty() ||
           read.status().code() == Code::kNotFound;
  });
  if (!stopped_by.empty()) return {Status(Code::kAborted, "the audit was stopped " + stopped_by)};
  if (LacksRoom(pod)) return {kUntried + std::string(", because the nodes have no room for an additional one")};
  if (is_steady()) return {"the additional pod " + ref.name + " became ready"};
  // A pod that runs without becoming ready may be waiting to be listed in its Service, which this one never is.
  return Failed(cluster, pod, HasCrashedTooOften(pod) || HasExited(pod) || LacksImage(pod));
}

Result<Value> Create(fixtures::Cluster& cluster, const Value& pod, const client::WriteOptions& options) {
  return CreateObject(cluster, {client::kPods, pod["metadata"]["namespace"].str(), "", ""}, pod, options);
}

PodTrial RunTrialPod(fixtures::Cluster& cluster, const Ground& ground, const Value& pod, const std::string& id,
                     Duration timeout, const std::function<void()>& meanwhile) {
  const client::ObjectRef ref = client::RefTo(client::kPods, pod);
  const UndoGuard guard(ground, id, ref.ns);
  // The journal needs only the name, and the template may contain credentials.
  const Value named = pod.Without("spec").With("metadata", Obj({{"name", ref.name}, {"namespace", ref.ns}}));
  const auto journal = OpenJournalOfPod(cluster, ref.name, named, id);
  if (!journal.ok()) return {journal.status()};
  std::string stopped_by;
  StopListener stop(cluster, LocalRun::StoppedBy, [&](const std::string& who) { stopped_by = who; });
  stop.ReadJournal(JournalOf(id, journal->ns));
  const auto created = Create(cluster, pod, {});
  PodTrial trial = created.ok() ? AwaitStart(cluster, ref, timeout, stopped_by) : PodTrial{created.status()};
  stop.ReadJournal({});
  Status removed = Undo(cluster, *journal);
  const Duration grace = std::chrono::seconds(pod["spec"]["terminationGracePeriodSeconds"].AsInt(30));
  if (removed.ok() && trial.shown.ok()) meanwhile();
  if (removed.ok() && stopped_by.empty()) removed = AwaitRemoval(cluster, ref, grace + timeout);
  if (removed.ok() || !trial.shown.ok()) return trial;
  return {Status(removed.code(), "the additional pod " + ref.name + " cannot be removed: " + removed.message())};
}

}  // namespace

std::string WhyNoAdditionalPod(const Target& target) {
  const Value& strategy = target.object["spec"]["strategy"];
  const Value& surge = strategy["rollingUpdate"]["maxSurge"];
  if (target.kind == "Pod") return kHasNoController;
  if (target.kind == "StatefulSet") return "each pod of a StatefulSet has an identity";
  if (target.kind == "DaemonSet") return "a DaemonSet has one pod on each node";
  if (strategy["type"].AsString() == "Recreate") return "the strategy Recreate forbids an additional pod";
  if (target.replicas() == 1 && (surge == Value(0) || surge == Value("0%"))) return "maxSurge forbids a second pod";
  return HasPersistentVolume(target.pod_template()) ? "it would write to the persistent volume of the others" : "";
}

Value TrialPodManifest(const Target& target, const std::string& name) {
  const Value& model = target.pod_template();
  Value spec = model["spec"].With(
      "readinessGates", model["spec"]["readinessGates"].Append(Obj({{"conditionType", "chaos.kubeproof/never"}})));
  for (const Value& claim : target.object["spec"]["volumeClaimTemplates"].items()) {
    const Value& volume = claim["metadata"]["name"];
    std::vector<Value> volumes = {Obj({{"name", volume}, {"persistentVolumeClaim", Obj({{"claimName", name}})}})};
    std::ranges::copy_if(spec["volumes"].items(), std::back_inserter(volumes),
                         [&](const Value& each) { return each["name"] != volume; });
    spec = spec.With("volumes", Value::Array(std::move(volumes)));
  }
  for (const char* list : {"initContainers", "containers"}) {
    Value containers;
    for (const Value& each : spec[list].items())
      containers = containers.Append(each.With("terminationMessagePolicy", "FallbackToLogsOnError"));
    if (!containers.is_null()) spec = spec.With(list, containers);
  }
  Value metadata = Obj({{"name", name}, {"namespace", target.ns}});
  for (const char* field : {"labels", "annotations"}) {
    if (model["metadata"].Has(field)) metadata = metadata.With(field, model["metadata"][field]);
  }
  return Obj({{"apiVersion", "v1"},
              {"kind", "Pod"},
              {"metadata", metadata.Without({"labels", "pod-template-hash"})},
              {"spec", spec}});
}

std::string DescribeTrialPod(const Target& target, const AuditOptions& options) {
  if (options.skips_trial_pod) return "no new pod is tried before pods are taken away, because of --skip-trial-pod";
  const std::string why = WhyNoAdditionalPod(target);
  return why.empty() ? "first, the containers of one additional pod must become ready; it never counts as ready, and "
                       "is removed again"
                     : "no additional pod is started before pods are taken away, because " + why;
}

PodTrial TryNewPod(fixtures::Cluster& cluster, const Ground& ground, const Target& target, const AuditOptions& options,
                   const std::function<void()>& meanwhile) {
  if (target.kind == "Pod") return {.shown = Status(Code::kFailedPrecondition, kHasNoController), .is_broken = true};
  if (options.skips_trial_pod) return {DescribeTrialPod(target, options)};
  const std::string id = cluster.env().random().NameSuffix(8);
  const Value pod = TrialPodManifest(target, "kubeproof-trial-" + id);
  if (Status found = CheckInputsOf(pod, cluster); !found.ok()) return {.shown = found, .is_broken = true};
  const Status accepted = Create(cluster, pod, {.dry_run = true}).status();
  // text of: the API server
  if (accepted.message().find("exceeded quota") != std::string::npos)
    return {std::string("no additional pod was started, because a quota has no room for it")};
  if (!accepted.ok()) return {Status(accepted.code(), "the API server refuses a new pod: " + accepted.message())};
  if (!WhyNoAdditionalPod(target).empty()) return {std::string(kUntried)};
  // With the template's priority, it could preempt other pods.
  const Value modest =
      pod.With("spec", pod["spec"].Without("priorityClassName").Without("priority").Without("preemptionPolicy"));
  return RunTrialPod(cluster, ground, modest, id, options.recover_within, meanwhile);
}

}  // namespace kp::chaos::audit
