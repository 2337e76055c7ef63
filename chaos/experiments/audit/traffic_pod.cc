#include "chaos/experiments/audit/traffic_pod.h"

#include <algorithm>
#include <optional>

#include "chaos/experiments/install/cluster_reads.h"
#include "chaos/experiments/runner/cluster/awaited_call.h"
#include "chaos/experiments/runner/faults/rollout_break.h"
#include "chaos/operators/world.h"
#include "reference/api/codecs/yaml.h"
#include "reference/api/views/pod.h"
#include "reference/client/resources.h"

namespace kp::chaos::audit {

using api::Arr;
using api::Obj;
using api::Value;

namespace {

constexpr Duration kPodStartTime = 2min;
constexpr Duration kLogTime = 20s;
// In batches, each of which is a second.
constexpr size_t kWarmUp = 10;
constexpr size_t kBaseline = 4;
constexpr size_t kCalm = 3;

// It meets the restricted Pod Security Standard, and has limits in case the namespace has a quota.
constexpr std::string_view kTrafficPod = R"(
apiVersion: v1
kind: Pod
metadata: {labels: {chaos.kubeproof/traffic: "true"}}
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  automountServiceAccountToken: false
  nodeSelector: {kubernetes.io/os: linux}
  securityContext: {runAsNonRoot: true, runAsUser: 65532, seccompProfile: {type: RuntimeDefault}}
  containers:
  - name: traffic
    imagePullPolicy: IfNotPresent
    terminationMessagePolicy: FallbackToLogsOnError
    resources: {requests: {cpu: 100m, memory: 64Mi}, limits: {cpu: 500m, memory: 128Mi}}
    securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
)";

Value TrafficManifest(const AuditPlan& plan, const PlannedCheck& check, const std::string& run_id) {
  const Subject& subject = plan.subject;
  const TrafficOptions& traffic = subject.traffic;
  const Value pod = *api::ParseYaml(kTrafficPod);
  const Duration longest =
      2 * kPodStartTime + kRolloutTimeout + plan.options.duration + 2 * plan.options.recover_within;
  Value spec = pod["spec"].With("activeDeadlineSeconds", Millis(longest) / 1000);
  Value container = spec["containers"][0]
                        .With("image", subject.image)
                        .With("command", Arr({"kubeproof", "chaos", "traffic", "--address=" + traffic.address,
                                              "--host=" + traffic.host, "--path=" + traffic.path,
                                              "--rate=" + std::to_string(traffic.rate),
                                              "--request-timeout=" + FormatDuration(traffic.timeout)}));
  if (!subject.agent_pod.is_null())
    container = container.With("imagePullPolicy", subject.agent_pod["containers"][0]["imagePullPolicy"]);
  if (subject.agent_pod.Has("nodeSelector")) spec = spec.With("nodeSelector", subject.agent_pod["nodeSelector"]);
  for (const char* field : {"tolerations", "imagePullSecrets"}) {
    const Value& value = subject.target.pod_template()["spec"][field];
    if (!value.is_null()) spec = spec.With(field, value);
  }
  // OpenShift assigns a user from the namespace's range, and rejects all others.
  const auto has_scc = [](const Value& each) { return each["metadata"]["annotations"].Has("openshift.io/scc"); };
  if (std::ranges::any_of(subject.target.pods, has_scc)) spec = spec.Without({"securityContext", "runAsUser"});
  if (!check.node.empty()) {
    const Value elsewhere = Obj({{"key", "metadata.name"}, {"operator", "NotIn"}, {"values", Arr({check.node})}});
    spec =
        spec.With({"affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution", "nodeSelectorTerms"},
                  Arr({Obj({{"matchFields", Arr({elsewhere})}})}));
  }
  return pod.With({"metadata", "name"}, "kubeproof-traffic-" + run_id)
      .With({"metadata", "namespace"}, subject.target.ns)
      .With("spec", spec.With("containers", Arr({container})));
}

}  // namespace

TrafficPod::TrafficPod(fixtures::Cluster& cluster, const AuditPlan& plan, const PlannedCheck& check,
                       const std::string& run_id, std::function<bool()> is_stopped)
    : cluster_(cluster),
      manifest_(TrafficManifest(plan, check, run_id)),
      traffic_(plan.subject.traffic),
      is_stopped_(std::move(is_stopped)) {}

client::ObjectRef TrafficPod::ref() const { return client::RefTo(client::kPods, manifest_); }

Status TrafficPod::Start() {
  if (Status created = World(cluster_).Apply(manifest_); !created.ok()) return created;
  // The network of a new pod may need a moment. After the first clean second, any failure rules out a verdict.
  size_t first = 0;
  const Status measured = Await(kPodStartTime, [&] {
    while (first < batches_.size() && !batches_[first].error.empty()) ++first;
    return first >= kWarmUp || batches_.size() >= first + kBaseline;
  });
  if (!measured.ok()) return measured;
  baseline_ = batches_.size();
  const Measurement before = Measure(std::span(batches_).subspan(first >= kWarmUp ? 0 : first));
  if (before.failed == 0 && before.redirects > 0) {
    return {Code::kFailedPrecondition,
            std::to_string(before.redirects) + " of " + std::to_string(before.requests) +
                " responses are redirects, which do not show that the workload works; choose another --path"};
  }
  if (before.failed == 0) return Status::Ok();
  return {Code::kFailedPrecondition, std::to_string(before.failed) + " of " + std::to_string(before.requests) + " " +
                                         traffic_.unit() + " failed without any fault (" + before.error +
                                         "); check --port, --path, --tcp and NetworkPolicies"};
}

Status TrafficPod::AwaitRecovery(Duration timeout) {
  // Results appear in order, so a request that hangs holds back all later ones.
  std::optional<size_t> known;
  return Await(timeout + traffic_.timeout + kLogTime, [&] {
    if (!known) known = batches_.size();
    return batches_.size() >= *known + kCalm && Measure(std::span(batches_).last(kCalm)).failed == 0;
  });
}

Measurement TrafficPod::Measured() const { return Measure(std::span(batches_).subspan(baseline_)); }

Status TrafficPod::ReadLog() {
  const auto pod = FetchObject(cluster_, ref());
  if (pod.status().code() == Code::kNotFound) return {Code::kAborted, "it was deleted"};
  if (!pod.ok()) return pod.status();
  if (const std::string why = WhyPodIsNotReady(*pod); !why.empty()) {
    return {api::PodView(*pod).HasEnded() ? Code::kAborted : Code::kUnavailable, why};
  }
  const auto log = AwaitCall(cluster_, [&](const client::ObjectDone& done) {
    cluster_.client().Raw("GET", client::PathOf(ref()) + "/log?container=traffic", "", "*/*", "",
                          [done](const auto& answer) {
                            if (!answer.ok()) return done(answer.error());
                            done(Arr({answer->status, answer->body}));
                          });
  });
  if (!log.ok()) return log.status();
  if ((*log)[0].AsInt() != 200) return {Code::kUnavailable, "its log cannot be read: " + (*log)[1].str()};
  std::vector<TrafficBatch> batches = ParseTrafficLog((*log)[1].AsString());
  if (batches.size() < batches_.size() || (!batches.empty() && batches.front().from != 0s)) {
    return {Code::kAborted, "its log was truncated"};
  }
  batches_ = std::move(batches);
  return Status::Ok();
}

Status TrafficPod::Await(Duration timeout, const std::function<bool()>& done) {
  Status read;
  std::optional<Time> grown;
  const bool ended = PollCluster(cluster_, timeout, [&] {
    if (is_stopped_()) return true;
    const size_t known = batches_.size();
    read = ReadLog();
    if (batches_.size() > known) grown = cluster_.env().Now();
    return is_stopped_() || read.code() == Code::kAborted || (read.ok() && done());
  });
  if (is_stopped_()) return {Code::kAborted, "the audit was stopped"};
  if (!read.ok()) return {Code::kUnavailable, "the traffic pod: " + read.message()};
  if (ended) return Status::Ok();
  if (!grown || cluster_.env().Now() - *grown > kLogTime)
    return {Code::kUnavailable, "the traffic pod reports no results"};
  return {Code::kDeadlineExceeded, traffic_.unit() + " kept failing after the pods had recovered"};
}

}  // namespace kp::chaos::audit
