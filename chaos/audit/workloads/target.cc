#include "chaos/audit/workloads/target.h"

#include <algorithm>

#include "chaos/experiments/runner/cluster/cluster_reads.h"
#include "chaos/experiments/runner/cluster/workload_status.h"
#include "chaos/experiments/runner/traffic/route.h"
#include "reference/api/names.h"
#include "reference/api/views/pod.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"

namespace kp::chaos::audit {

using api::Obj;
using api::Value;

namespace {

Result<Target> FetchPod(fixtures::Cluster& cluster, const Target& target) {
  const auto pod = FetchObject(cluster, {client::kPods, target.ns, target.name, ""});
  if (pod.status().code() == Code::kNotFound)
    return Status(Code::kNotFound, "there is no " + target.ToString() + " in the namespace " + target.ns);
  if (!pod.ok()) return pod.status();
  const auto owner = api::PodView(*pod).ControllerOf();
  if (!owner) return Target::OfPod(*pod);
  return Status(Code::kInvalidArgument, "expected deployment/NAME, statefulset/NAME or daemonset/NAME; " +
                                            target.ToString() + " belongs to the " + std::string(owner->kind) + " " +
                                            std::string(owner->name));
}

}  // namespace

Result<Target> Target::Parse(const std::string& text, const std::string& ns) {
  if (!api::CheckDns1123Label(ns).empty())
    return Status(Code::kInvalidArgument, Quote(ns) + " is not a valid namespace");
  const std::vector<std::string_view> parts = Split(text, '/');
  std::string type = Lower(parts.front());
  if (type.ends_with(".apps")) type.resize(type.rfind('.'));
  const bool has_name = parts.size() == 2 && api::CheckDns1123Subdomain(parts.back()).empty();
  for (const auto& [kind, alias] : {std::pair("Deployment", "deploy"), {"StatefulSet", "sts"}, {"DaemonSet", "ds"}}) {
    if (has_name && (type == alias || type == Lower(kind) || type == Lower(kind) + "s")) {
      return Target{kind, std::string(parts.back()), ns};
    }
  }
  return Status(Code::kInvalidArgument,
                "expected deployment/NAME, statefulset/NAME or daemonset/NAME, got " + Quote(text));
}

Result<Target> Target::ParseWithPods(const std::string& text, const std::string& ns) {
  std::string_view name = text;
  if (!ConsumePrefix(name, "pod/") && !ConsumePrefix(name, "pods/") && !ConsumePrefix(name, "po/"))
    return Parse(text, ns);
  auto target = Parse("deployment/" + std::string(name), ns);
  if (target.ok()) target->kind = "Pod";
  return target;
}

Target Target::OfPod(const Value& pod) {
  const Value& metadata = pod["metadata"];
  const Value spec =
      Obj({{"replicas", 1}, {"selector", Obj({{"matchLabels", metadata["labels"]}})}, {"template", pod}});
  return {"Pod", metadata["name"].str(), metadata["namespace"].str(), Obj({{"spec", spec}}), {pod}};
}

std::string Target::ToString() const { return Lower(kind) + "/" + name; }
std::string Target::selector() const { return PodSelectorOf(object, kind).ToString(); }

int64_t Target::replicas() const {
  return (kind == "DaemonSet" ? object["status"]["desiredNumberScheduled"] : object["spec"]["replicas"]).AsInt();
}

bool Target::HasRole(const Value& pod) const { return role.is_null() || ServiceSelects(role, pod); }

int64_t Target::serving_replicas() const {
  if (role.is_null()) return replicas();
  return std::max<int64_t>(1, std::ranges::count_if(pods, [this](const Value& pod) { return HasRole(pod); }));
}

bool Target::Owns(const Value& pod) const {
  const api::PodView view(pod);
  const auto owner = view.ControllerOf();
  if (!owner) return false;
  if (kind != "Deployment") return owner->kind == kind && owner->name == name;
  return owner->kind == "ReplicaSet" && owner->name == name + "-" + std::string(view.Label("pod-template-hash"));
}

Value Target::Reference() const { return Obj({{"apiVersion", "apps/v1"}, {"kind", kind}, {"name", name}}); }

std::string Target::Expression(std::string of_deployment) const {
  const auto replace = [&](std::string_view field, std::string_view with) {
    for (size_t at = 0; (at = of_deployment.find(field, at)) != std::string::npos; at += with.size()) {
      of_deployment.replace(at, field.size(), with);
    }
  };
  if (kind == "DaemonSet") {
    replace("status.availableReplicas", "status.numberAvailable");
    replace("status.readyReplicas", "status.numberReady");
    replace("spec.replicas", "status.desiredNumberScheduled");
  }
  return of_deployment;
}

Value Target::AvailabilityProbe(Duration may_fail_for) const {
  return Obj({{"name", kAvailabilityProbe},
              {"object", Reference()},
              {"expect", Expression("self.status.availableReplicas >= self.spec.replicas")},
              {"mayFailFor", FormatDuration(may_fail_for)}});
}

Value Target::TerminationProbe(Duration may_fail_for) const {
  return Obj({{"name", "no pod is terminating"},
              {"object", Obj({{"apiVersion", "v1"}, {"kind", "Pod"}, {"selector", selector()}})},
              {"expect", "self.items.all(pod, !has(pod.metadata.deletionTimestamp))"},
              {"mayFailFor", FormatDuration(may_fail_for)}});
}

Value Target::ExperimentWith(const std::string& title, const Value& spec) const {
  return Obj({{"apiVersion", "chaos.kubeproof/v1"},
              {"kind", "Experiment"},
              {"metadata", Obj({{"name", title}})},
              {"spec", spec.With("namespace", ns)}});
}

int64_t RestartsOf(const Value& pod) {
  int64_t restarts = 0;
  for (const char* list : {"containerStatuses", "initContainerStatuses"}) {
    for (const Value& container : pod["status"][list].items()) restarts += container["restartCount"].AsInt();
  }
  return restarts;
}

Result<Target> FetchTarget(fixtures::Cluster& cluster, Target target) {
  if (target.kind == "Pod") return FetchPod(cluster, target);
  const auto object = FetchObject(cluster, {{"apps", "v1", Lower(target.kind) + "s"}, target.ns, target.name, ""});
  if (object.status().code() == Code::kNotFound) {
    return Status(Code::kNotFound, "there is no " + target.ToString() + " in the namespace " + target.ns);
  }
  if (!object.ok()) return object.status();
  target.object = *object;
  if (target.replicas() == 0) return Status(Code::kFailedPrecondition, target.ToString() + " has no replicas");
  const auto pods = FetchList(cluster, client::kPods, target.ns, {.label_selector = target.selector()});
  if (!pods.ok()) return pods.status();
  target.pods.clear();
  for (const Value& each : *pods) {
    const api::PodView pod(each);
    if (pod.HasEnded() || pod.IsBeingDeleted()) continue;
    if (!target.Owns(each)) {
      return Status(Code::kFailedPrecondition, "the selector of " + target.ToString() + " also matches the pod " +
                                                   std::string(pod.Name()) +
                                                   ", which it does not own; faults would hit that pod, too");
    }
    target.pods.push_back(each);
  }
  return target;
}

}  // namespace kp::chaos::audit
