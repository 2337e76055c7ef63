#include "conformance/guest/health/system_pods.h"

#include <algorithm>
#include <set>

#include "conformance/context.h"
#include "conformance/guest/health/cluster_records.h"
#include "conformance/guest/health/evidence.h"
#include "reference/api/views/conditions.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"

namespace kp::conformance::health {
namespace {

using api::Value;

constexpr size_t kMostExplained = 4;
constexpr Duration kRecentRestart = 10min;
// A new pod may be pulling a large image, or waiting for its node's other agents.
constexpr Duration kTimeToStart = 3min;

struct Program {
  std::string_view component;
  std::string_view labels;  // of its pods in kube-system, as kubeadm and most distributions set them
  std::string_view lease;
  bool is_on_each_node = false;
};
constexpr Program kPrograms[] = {
    {"api-server", "component=etcd", ""},
    {"controller-manager", "component=kube-controller-manager", "kube-controller-manager"},
    {"controllers", "component=kube-controller-manager", "kube-controller-manager"},
    {"scheduler", "component=kube-scheduler", "kube-scheduler"},
    {"service-proxy", "k8s-app=kube-proxy", "", true},
    {"dns", "k8s-app=kube-dns", ""},
};

bool IsCritical(const Value& pod_spec) { return pod_spec["priorityClassName"].AsString().starts_with("system-"); }
bool IsInSystemNamespace(const Value& object) {
  return object["metadata"]["namespace"].AsString().starts_with("kube-");
}
std::string FullName(const Value& object) { return object["metadata"]["namespace"].str() + "/" + NameOf(object); }

bool HasFailingContainer(const Value& pod) {
  for (const char* list : {"initContainerStatuses", "containerStatuses"}) {
    for (const Value& status : pod["status"][list].items()) {
      const std::string_view reason = status["state"]["waiting"]["reason"].AsString();
      const bool is_refused = !reason.empty() && reason != "ContainerCreating" && reason != "PodInitializing";
      if (!status["ready"].AsBool() && (is_refused || status["restartCount"].AsInt() > 0)) return true;
    }
  }
  return false;
}

class SystemPods {
 public:
  SystemPods(Examination& exam, const std::vector<Value>& nodes) : exam_(exam) {
    for (const Value& node : nodes) {
      if (node["spec"]["unschedulable"].AsBool() || !api::HasCondition(node, "Ready", "True")) {
        closed_nodes_.insert(NameOf(node));
      }
    }
  }

  void Check() {
    std::set<std::string> namespaces = {"kube-system"};
    for (const client::Resource& kind : {client::kDaemonSets, client::kDeployments, client::kStatefulSets}) {
      for (const Value& workload : exam_.List("the system's " + kind.plural, client::PathOf({kind, "", "", ""}))) {
        if (!IsInSystemNamespace(workload) && !IsCritical(workload["spec"]["template"]["spec"])) continue;
        if (workload["metadata"]["namespace"].AsString().starts_with("kubeproof-")) continue;
        namespaces.insert(workload["metadata"]["namespace"].str());
        if (LacksPods(workload)) workloads_.emplace_back(kind, workload);
      }
    }
    int64_t seen = 0;
    for (const std::string& ns : namespaces) {
      for (const Value& pod : exam_.List("the system pods", client::PathOf({client::kPods, ns, "", ""}))) {
        if (!IsInSystemNamespace(pod) && !IsCritical(pod["spec"])) continue;
        ++seen;
        if (IsUnready(pod)) pods_.push_back(pod);
        NoteRestart(pod);
      }
    }
    exam_.report().coverage["system-pods"] = CountOf(seen, "system pod");
    exam_.AwaitFor([this] { return Refresh(); }, exam_.patience());
    Report();
  }

 private:
  // The controller has not even created them. Other causes show in the pods.
  static bool LacksPods(const Value& workload) {
    const Value& status = workload["status"];
    if (status.Has("desiredNumberScheduled")) {
      return status["currentNumberScheduled"].AsInt() < status["desiredNumberScheduled"].AsInt();
    }
    return workload["spec"]["replicas"].AsInt() > 0 && status["replicas"].AsInt() == 0;
  }

  // Pods that have ended are replaced by their controllers, or belong to Jobs.
  bool IsUnready(const Value& pod) const {
    const Value& phase = pod["status"]["phase"];
    return !pod.is_null() && phase != Value("Succeeded") && phase != Value("Failed") &&
           pod["spec"]["restartPolicy"] == Value("Always") && !pod["metadata"].Has("deletionTimestamp") &&
           !api::HasCondition(pod, "Ready", "True") && !closed_nodes_.contains(pod["spec"]["nodeName"].str());
  }

  // A replica that no node accepts is usual on small clusters.
  bool Fails(const Value& pod) {
    const bool is_new = exam_.AgeOf(pod["metadata"]["creationTimestamp"]).value_or(0s) < kTimeToStart;
    return IsCritical(pod["spec"]) && !pod["spec"]["nodeName"].empty() && (!is_new || HasFailingContainer(pod));
  }

  void NoteRestart(const Value& pod) {
    for (const Value& status : pod["status"]["containerStatuses"].items()) {
      const Value& ended = status["lastState"]["terminated"];
      if (!status["ready"].AsBool() || exam_.AgeOf(ended["finishedAt"]).value_or(kRecentRestart) >= kRecentRestart)
        continue;
      restarted_.push_back(FullName(pod) + " (" + CountOf(status["restartCount"].AsInt(), "restart") + ", " +
                           ended["reason"].str() + ")");
    }
  }

  // Returns whether nothing is left that would fail the check.
  bool Refresh() {
    std::vector<DirectRequest> requests;
    for (const Value& pod : pods_) requests.push_back({.target = client::PathOf(client::RefTo(client::kPods, pod))});
    requests.resize(std::min<size_t>(requests.size(), 20));
    const std::vector<Response> now = exam_.CallAll(requests, 4, 10s);
    for (size_t i = 0; i < now.size(); ++i) {
      if (now[i].ok() || now[i].error().IsNotFound()) pods_[i] = now[i].ok() ? *now[i] : Value();
    }
    const size_t recovered = std::erase_if(pods_, [this](const Value& pod) { return !IsUnready(pod); });
    for (auto& [kind, workload] : workloads_) workload = exam_.Read(client::PathOf(client::RefTo(kind, workload)));
    std::erase_if(workloads_, [](const auto& each) { return !LacksPods(each.second); });
    const auto is_critical = [](const auto& each) { return IsCritical(each.second["spec"]["template"]["spec"]); };
    return recovered == 0 && std::ranges::none_of(pods_, [this](const Value& pod) { return Fails(pod); }) &&
           std::ranges::none_of(workloads_, is_critical);
  }

  void Report() {
    std::stable_partition(pods_.begin(), pods_.end(), [this](const Value& pod) { return Fails(pod); });
    std::vector<std::string> others;
    for (size_t i = 0; i < pods_.size(); ++i) {
      const Value& pod = pods_[i];
      const Evidence evidence = i < kMostExplained ? EvidenceOfPod(exam_, pod) : Evidence();
      if (Fails(pod)) {
        exam_.Fail({"system-pods", "critical pods are not ready:", FullName(pod), evidence.cause, evidence.lines});
      } else if (i < kMostExplained) {
        const std::string cause = evidence.cause.empty() ? "" : ": " + evidence.cause;
        exam_.Warn({"system-pods", "the system pod " + FullName(pod) + " is not ready" + cause, evidence.lines});
      } else {
        others.push_back(FullName(pod));
      }
    }
    if (!others.empty()) exam_.Warn({"system-pods", "further system pods are not ready: " + Enumerate(others)});
    if (!restarted_.empty()) exam_.Warn({"system-pods", "system pods have restarted lately: " + Enumerate(restarted_)});
    for (const auto& [kind, workload] : workloads_) {
      std::string cause = api::ConditionOf(workload, "ReplicaFailure")["message"].str();
      if (cause.empty())
        cause = LatestWarning(EventsOf(exam_, workload["metadata"]["namespace"].str(), NameOf(workload)));
      const std::string name = kind.plural + "/" + FullName(workload);
      std::vector<std::string> details;
      if (!cause.empty())
        details = {"the controller's message: " + fixtures::PrivateText(cause).Reference("events.log")};
      if (IsCritical(workload["spec"]["template"]["spec"])) {
        exam_.Fail({"system-pods", "critical pods are not created for", name, "", details});
      } else {
        exam_.Warn({"system-pods", "pods are not created for " + name, details});
      }
    }
  }

  Examination& exam_;
  std::set<std::string> closed_nodes_;
  std::vector<Value> pods_;
  std::vector<std::pair<client::Resource, Value>> workloads_;
  std::vector<std::string> restarted_;
};

std::vector<std::string> RecordsOf(Examination& exam, const Program& program, const std::string& node) {
  std::vector<std::string> lines;
  if (!program.lease.empty()) {
    const std::string path = client::PathOf({client::kLeases, "kube-system", std::string(program.lease), ""});
    if (std::string text = ExpiredLease(exam, ReadDirectly(exam.cluster(), path)); !text.empty()) lines.push_back(text);
  }
  const std::string query = "?labelSelector=" + PercentEncode(program.labels);
  const Value list = ReadDirectly(exam.cluster(), client::PathOf({client::kPods, "kube-system", "", ""}) + query);
  std::vector<Value> pods(list["items"].items().begin(), list["items"].items().end());
  if (program.is_on_each_node && !node.empty() && !pods.empty()) {
    std::erase_if(pods, [&](const Value& pod) { return pod["spec"]["nodeName"] != Value(node); });
    if (pods.empty()) lines.push_back(node + " has no pod with the label " + std::string(program.labels));
  }
  pods.resize(std::min<size_t>(pods.size(), 2));
  for (const Value& pod : pods) {
    if (const fixtures::PrivateText errors = RecentErrorsOf(exam, pod); !errors.empty())
      lines.push_back("errors in the log of " + NameOf(pod) + ": " + errors.Reference("errors.log"));
  }
  return lines;
}

}  // namespace

void CheckSystemPods(Examination& exam, const std::vector<Value>& nodes) { SystemPods(exam, nodes).Check(); }

void AddLogsOfSuspects(Examination& exam) {
  for (const Program& program : kPrograms) {
    const auto trouble = std::ranges::find(exam.troubles(), program.component, &Trouble::component);
    if (trouble == exam.troubles().end()) continue;
    for (std::string& line : RecordsOf(exam, program, trouble->node)) trouble->details.push_back(std::move(line));
  }
}

}  // namespace kp::conformance::health
