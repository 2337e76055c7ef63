#include "chaos/experiments/runner/forecast/object_forecast.h"

#include <algorithm>

#include "chaos/experiments/runner/cluster/workload_status.h"
#include "chaos/experiments/runner/faults/object_faults.h"
#include "fixtures/backends/awaited_call.h"
#include "fixtures/backends/node_pods.h"
#include "fixtures/install/applier.h"
#include "reference/base/strings.h"
#include "reference/client/object_key.h"
#include "reference/client/resources.h"

namespace kp::chaos {

using api::Value;

namespace {

client::ObjectRef PodsOrNodes(const ObjectFault& fault) {
  return {fault.on_nodes() ? client::kNodes : client::kPods, fault.on_nodes() ? "" : fault.ns, "", ""};
}

Result<std::vector<Value>> ListCandidates(const ObjectFault& fault, const Safety& safety, fixtures::Cluster& cluster) {
  const auto objects = AwaitList(cluster, PodsOrNodes(fault));
  return objects.ok() ? CandidatesOf(fault, safety, *objects) : objects.status();
}

// Programs, operators and other faults can create anything.
bool MayAppearLater(const PlannedBreak& planned, const Experiment& experiment) {
  const ObjectFault& fault = *planned.object;
  const auto changes = [&](const PlannedBreak& other) {
    return other.name != planned.name && other.object && other.object->of_one();
  };
  if (planned.trigger || !experiment.programs.empty() || std::ranges::any_of(experiment.faults, changes)) return true;
  if (fault.on_nodes() && planned.hosting.is_null()) return false;
  const auto selector = api::Selector::Parse(fault.on_nodes() ? planned.hosting["selector"].str() : fault.selector);
  return selector.ok() && std::ranges::any_of(experiment.objects, [&](const Value& object) {
           const bool starts_no_pods = object["apiVersion"].AsString() == "v1" && object["kind"].AsString() != "Pod" &&
                                       !object["spec"].Has("template");
           if (starts_no_pods && !fault.of_one()) return false;
           const Value& labels = object["spec"]["template"]["metadata"]["labels"];
           // Controllers add labels of their own, so only a different value rules a template out.
           return std::ranges::all_of(selector->requirements(), [&](const api::Requirement& each) {
             return !labels.Has(each.key) || each.Matches(labels);
           });
         });
}

Status CheckPermission(fixtures::Cluster& cluster, const std::string& verb, const client::ObjectRef& ref) {
  const client::Resource reviews = {"authorization.k8s.io", "v1", "selfsubjectaccessreviews", false};
  const Value attributes = api::Obj({{"verb", verb},
                                     {"resource", ref.resource.plural},
                                     {"subresource", ref.subresource},
                                     {"namespace", ref.ns},
                                     {"name", ref.name}});
  const Value question = api::Obj({{"apiVersion", "authorization.k8s.io/v1"},
                                   {"kind", "SelfSubjectAccessReview"},
                                   {"spec", api::Obj({{"resourceAttributes", attributes}})}});
  const auto review = CreateObject(cluster, {reviews, "", "", ""}, question);
  if (!review.ok() || (*review)["status"]["allowed"].AsBool()) return Status::Ok();
  return {Code::kPermissionDenied, "you do not have permission to " + verb + " " + ref.resource.plural +
                                       (ref.subresource.empty() ? "" : "/" + ref.subresource) +
                                       (ref.ns.empty() ? "" : " in " + ref.ns)};
}

Status CheckTargets(const PlannedBreak& planned, const Experiment& experiment, fixtures::Cluster& cluster) {
  const ObjectFault& fault = *planned.object;
  if (!fault.of_one()) {
    client::ObjectRef ref = PodsOrNodes(fault);
    if (!fault.names.empty()) ref.name = fault.names.front();
    if (fault.kind == FaultKind::kEvictPods) ref.subresource = "eviction";
    const char* verb = fault.kind == FaultKind::kDeletePods ? "delete" : ref.subresource.empty() ? "patch" : "create";
    if (Status allowed = CheckPermission(cluster, verb, ref); !allowed.ok()) return allowed;
  }
  if (MayAppearLater(planned, experiment)) return Status::Ok();
  if (fault.of_one()) {
    const auto ref = fixtures::Applier(cluster).RefTo(fault.object);
    if (!ref.ok()) return ref.status();
    const auto object = FetchObject(cluster, *ref);
    return object.ok() && fault.kind == FaultKind::kRestartWorkload ? CheckRollsOut(*object) : object.status();
  }
  const auto placed = WithHostingNodes(planned, cluster);
  return placed.ok() ? ListCandidates(*placed->object, experiment.safety.On(cluster.backend()), cluster).status()
                     : placed.status();
}

std::string ForeseeOnNode(const std::string& node, const Value& pods, const ObjectFault& fault, const Safety& safety) {
  std::map<PodFate, std::vector<std::string>> names;
  for (const Value& pod : pods.items()) {
    if (pod["spec"]["nodeName"].AsString() != node) continue;
    const PodFate fate = FateOf(pod, fault, safety);
    const bool has_data =
        std::ranges::any_of(pod["spec"]["volumes"].items(), [](const Value& volume) { return volume.Has("emptyDir"); });
    const char* loss = pod["metadata"]["ownerReferences"].empty() ? " (permanently)"
                       : has_data                                 ? " (with its emptyDir)"
                                                                  : "";
    names[fate].push_back(client::KeyOf(pod) + (fate == PodFate::kEvicted ? loss : ""));
  }
  std::string line =
      "on " + node + ", evicts " +
      (names.contains(PodFate::kEvicted) ? Join(names[PodFate::kEvicted], ", ") : "none of the current pods");
  const std::string but = fault.kind == FaultKind::kDrain ? "; skips " : "; is refused because of ";
  if (names.contains(PodFate::kProtected)) line += but + Join(names[PodFate::kProtected], ", ") + " (protected)";
  if (names.contains(PodFate::kWithoutOwner)) line += but + Join(names[PodFate::kWithoutOwner], ", ") + " (no owner)";
  return line;
}

}  // namespace

Result<PlannedBreak> WithHostingNodes(PlannedBreak fault, fixtures::Cluster& cluster) {
  if (fault.hosting.is_null()) return fault;
  const std::string ns = fault.hosting["namespace"].str();
  const std::string selector = fault.hosting["selector"].str();
  const auto pods = AwaitList(cluster, {client::kPods, ns, "", ""}, {.label_selector = selector});
  if (!pods.ok()) return pods.status();
  std::vector<std::string>& names = fault.node ? fault.node->names : fault.object->names;
  std::set<std::string> hosts;
  for (const Value& pod : pods->items()) {
    const std::string node = pod["spec"]["nodeName"].str();
    const bool runs = pod["status"]["phase"].AsString() == "Running" && pod["metadata"]["deletionTimestamp"].is_null();
    if (runs && (names.empty() || std::ranges::count(names, node) > 0)) hosts.insert(node);
  }
  if (hosts.empty()) return Status(Code::kNotFound, "no node runs pods in " + ns + " with " + selector);
  names.assign(hosts.begin(), hosts.end());
  if (fault.object) fault.object->hosting = fault.hosting;
  return fault;
}

Status CheckObjectFault(const PlannedBreak& fault, const Experiment& experiment, fixtures::Cluster& cluster) {
  const Status found = CheckTargets(fault, experiment, cluster);
  const char* hint =
      found.code() == Code::kNotFound ? "; for a target that appears later, use `when` or `optional: true`" : "";
  return found.ok() ? found : Status(found.code(), fault.ToString() + ": " + found.message() + hint);
}

Result<std::vector<std::string>> ForeseeObjectFault(const ObjectFault& fault, const Safety& safety,
                                                    fixtures::Cluster& cluster) {
  std::vector<std::string> lines;
  const auto candidates = ListCandidates(fault, safety, cluster);
  if (candidates.status().code() == Code::kNotFound) return std::vector{"at present, " + candidates.status().message()};
  if (!candidates.ok()) return candidates.status();
  std::vector<std::string> nodes;
  for (const Value& object : *candidates) nodes.push_back(object["metadata"]["name"].str());
  const auto list_pods = [&](client::ObjectDone done) {
    fixtures::ListPodsOnNodes(cluster.client(), nodes, std::move(done));
  };
  const auto pods = EmptiesNodes(fault) ? AwaitCall(cluster, list_pods) : Result<Value>(Value());
  if (!pods.ok()) return pods.status();
  for (const Value& object : *candidates) {
    const std::string name = object["metadata"]["name"].str();
    if (EmptiesNodes(fault)) lines.push_back(ForeseeOnNode(name, *pods, fault, safety));
    if (!fault.info().Has(fixtures::kLasts) && object["metadata"]["ownerReferences"].empty())
      lines.push_back(name + " has no owner, and would not be replaced");
  }
  return lines;
}

}  // namespace kp::chaos
