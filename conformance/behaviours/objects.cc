#include "conformance/behaviours/objects.h"

#include <algorithm>

#include "conformance/test_image.h"
#include "reference/base/strings.h"

namespace kp::conformance {

namespace {

Value PodSpec(const std::vector<std::string>& args) {
  return TestPodSpec(Arr({TestContainer("c", args)})).With("terminationGracePeriodSeconds", 5);
}

Value Workload(std::string_view kind, std::string_view name, int replicas, const Value& labels) {
  return Obj({{"apiVersion", "apps/v1"},
              {"kind", kind},
              {"metadata", Obj({{"name", name}, {"labels", labels}})},
              {"spec", Obj({{"replicas", replicas},
                            {"selector", Obj({{"matchLabels", labels}})},
                            {"template", PodTemplate(labels)}})}});
}

}  // namespace

bool IsRemote(Context& t) { return t.cluster().backend() == fixtures::Backend::kRemote; }

bool HasStockApiserver(Context& t) { return IsRemote(t) || t.cluster().Has("stock-apiserver"); }

Value Named(std::string_view name) { return Obj({{"metadata", Obj({{"name", name}})}}); }

Value WithLabels(const Value& object, const Value& labels) {
  Value all = object.At({"metadata", "labels"});
  if (all.is_null()) all = Value::EmptyObject();
  for (const api::Member& label : labels.members()) all = all.With(label.key.text(), label.value);
  return object.With({"metadata", "labels"}, all);
}

Value Pod(std::string_view name, const Value& labels, const std::vector<std::string>& args) {
  Value pod =
      Obj({{"apiVersion", "v1"}, {"kind", "Pod"}, {"metadata", Obj({{"name", name}})}, {"spec", PodSpec(args)}});
  return labels.is_null() ? pod : WithLabels(pod, labels);
}

Value PodTemplate(const Value& labels, const std::vector<std::string>& args) {
  return Obj({{"metadata", Obj({{"labels", labels}})}, {"spec", PodSpec(args)}});
}

Value ReplicaSet(std::string_view name, int replicas, const Value& labels) {
  return Workload("ReplicaSet", name, replicas, labels);
}

Value Deployment(std::string_view name, int replicas, const Value& labels) {
  return Workload("Deployment", name, replicas, labels);
}

Value ConfigMap(std::string_view name, const Value& data) {
  Value map = Obj({{"apiVersion", "v1"}, {"kind", "ConfigMap"}, {"metadata", Obj({{"name", name}})}});
  return data.is_null() ? map : map.With("data", data);
}

Value Service(std::string_view name, const Value& selector, int port) {
  Value service = Obj({{"apiVersion", "v1"},
                       {"kind", "Service"},
                       {"metadata", Obj({{"name", name}})},
                       {"spec", Obj({{"ports", Arr({Obj({{"port", port}, {"protocol", "TCP"}})})}})}});
  return selector.is_null() ? service : service.With({"spec", "selector"}, selector);
}

std::string NameOf(const Value& object) { return object.At({"metadata", "name"}).str(); }
std::string UidOf(const Value& object) { return object.At({"metadata", "uid"}).str(); }
std::string VersionOf(const Value& object) { return object.At({"metadata", "resourceVersion"}).str(); }
bool IsTerminating(const Value& object) { return !object.At({"metadata", "deletionTimestamp"}).is_null(); }

const Value& ControllerOf(const Value& object KP_BORROWED) {
  for (const Value& owner : object.At({"metadata", "ownerReferences"}).items()) {
    if (owner["controller"].AsBool()) return owner;
  }
  static const auto* null = new Value();
  return *null;
}

bool IsReady(const Value& pod) { return HasCondition(pod, "Ready", "True"); }

const Value& ContainerOf(const Value& pod KP_BORROWED, std::string_view name) {
  for (const std::string_view list : {"initContainers", "containers"}) {
    for (const Value& container : pod["spec"][list].items()) {
      if (container["name"].AsString() == name) return container;
    }
  }
  static const auto* null = new Value();
  return *null;
}

std::string OnlyContainer() { return InjectedSidecars().ordinary.empty() ? "" : "c"; }

void NeedPodsThatEnd(Context& t) {
  if (InjectedSidecars().ordinary.empty()) return;
  t.NotApplicable("needs pods that end, and the cluster injects the container " + *InjectedSidecars().ordinary.begin() +
                  ", which keeps them running");
}

void NeedNoSidecars(Context& t) {
  if (InjectedSidecars().names.empty()) return;
  t.NotApplicable("depends on all containers of a pod, and the cluster injects the container " +
                  *InjectedSidecars().names.begin());
}

std::vector<Value> ActivePods(Context& t, const std::string& selector) {
  std::vector<Value> pods = t.MustList(client::kPods, {.label_selector = selector});
  std::erase_if(pods, [](const Value& pod) {
    std::string_view phase = pod.At({"status", "phase"}).AsString();
    return IsTerminating(pod) || phase == "Succeeded" || phase == "Failed";
  });
  return pods;
}

std::vector<Value> SetsOf(Context& t, const Value& deployment) {
  std::vector<Value> sets = t.MustList(client::kReplicaSets);
  std::erase_if(sets, [&](const Value& set) { return ControllerOf(set)["uid"].AsString() != UidOf(deployment); });
  auto revision = [](const Value& set) {
    return ParseInt(set.At({"metadata", "annotations", "deployment.kubernetes.io/revision"}).AsString()).value_or(0);
  };
  std::sort(sets.begin(), sets.end(), [&](const Value& a, const Value& b) { return revision(a) < revision(b); });
  return sets;
}

Value AwaitRollout(Context& t, const std::string& name) {
  return t.EventuallyObject(client::kDeployments, name, "the rollout is complete", [](const Value& d) {
    int64_t wanted = d.At({"spec", "replicas"}).AsInt();
    const Value& status = d["status"];
    return status["observedGeneration"].AsInt() >= d.At({"metadata", "generation"}).AsInt() &&
           status["updatedReplicas"].AsInt() == wanted && status["replicas"].AsInt() == wanted &&
           status["availableReplicas"].AsInt() == wanted;
  });
}

std::vector<Value> EventsAbout(Context& t, const Value& object, std::string_view reason) {
  std::vector<Value> events = t.MustList(client::kEvents, {.field_selector = "involvedObject.uid=" + UidOf(object)});
  std::erase_if(events,
                [&](const Value& event) { return event["reason"].AsString() != reason || IsAboutSidecar(event); });
  return events;
}

bool IsAboutSidecar(const Value& event) {
  const std::string_view path = event["involvedObject"]["fieldPath"].AsString();  // "spec.containers{c}"
  return std::ranges::any_of(InjectedSidecars().names,
                             [&](const std::string& name) { return path.ends_with("{" + name + "}"); });
}

}  // namespace kp::conformance
