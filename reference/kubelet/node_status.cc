#include "reference/kubelet/node_status.h"

#include <algorithm>

namespace kp::kubelet {

using api::Obj;
using api::Value;

namespace {

// Upstream's nodeStatusMaxImages and MaxNamesPerImageInNodeStatus.
constexpr size_t kMostImages = 50;
constexpr size_t kMostNames = 5;

// Source: kubernetes pkg/kubelet/nodestatus/setters.go.
struct PressureTexts {
  Pressure pressure;
  std::string_view reason;
  std::string_view message;
  std::string_view no_reason;
  std::string_view no_message;
};
constexpr PressureTexts kPressureTexts[] = {
    {Pressure::kMemory, "KubeletHasInsufficientMemory", "kubelet has insufficient memory available",
     "KubeletHasSufficientMemory", "kubelet has sufficient memory available"},
    {Pressure::kDisk, "KubeletHasDiskPressure", "kubelet has disk pressure", "KubeletHasNoDiskPressure",
     "kubelet has no disk pressure"},
    {Pressure::kProcesses, "KubeletHasInsufficientPID", "kubelet has insufficient PID available",
     "KubeletHasSufficientPID", "kubelet has sufficient PID available"}};

// Others advertise extended resources by adding them to the capacity.
// Source: kubernetes pkg/kubelet/nodestatus/setters.go, MachineInfo.
Value ResourceList(const Value& capacity, const NodeOptions& options) {
  Value list = capacity.is_object() ? capacity : Value::EmptyObject();
  for (const auto& [name, amount] : options.resources) list = list.With(name, amount);
  return list;
}

Value Condition(const Value& before, std::string_view type, bool holds, std::string_view reason,
                std::string_view message, WallTime now) {
  std::string status = holds ? "True" : "False";
  Value since = FormatRfc3339(now);
  for (const Value& old : before.items()) {
    if (old["type"].AsString() == type && old["status"].AsString() == status) since = old["lastTransitionTime"];
  }
  return Obj({{"type", type},
              {"status", status},
              {"reason", reason},
              {"message", message},
              {"lastHeartbeatTime", FormatRfc3339(now)},
              {"lastTransitionTime", since}});
}

}  // namespace

Value NewNode(const NodeOptions& options) {
  Value labels = Obj({{"kubernetes.io/hostname", options.name},
                      {"kubernetes.io/os", "linux"},
                      {"kubernetes.io/arch", options.architecture},
                      {"beta.kubernetes.io/os", "linux"},
                      {"beta.kubernetes.io/arch", "amd64"}});
  for (const auto& [key, value] : options.labels) labels = labels.With(key, value);
  Value node =
      Obj({{"apiVersion", "v1"}, {"kind", "Node"}, {"metadata", Obj({{"name", options.name}, {"labels", labels}})}});
  std::vector<Value> taints = options.taints;
  if (options.external_cloud) {
    taints.push_back(
        Obj({{"key", "node.cloudprovider.kubernetes.io/uninitialized"}, {"value", "true"}, {"effect", "NoSchedule"}}));
  }
  if (!taints.empty()) node = node.With({"spec", "taints"}, Value::Array(std::move(taints)));
  if (options.register_unschedulable) node = node.With({"spec", "unschedulable"}, true);
  return node;
}

Value NodeInEvents(const std::string& name) {
  return Obj({{"apiVersion", "v1"}, {"kind", "Node"}, {"metadata", Obj({{"name", name}, {"uid", name}})}});
}

Value NodeStatus(const Value& node, const NodeOptions& options, const std::string& runtime_version,
                 const Pressures& pressures, WallTime now) {
  const Value& before = node["status"]["conditions"];
  std::vector<Value> conditions;
  for (const PressureTexts& texts : kPressureTexts) {
    const bool holds = pressures.contains(texts.pressure);
    conditions.push_back(Condition(before, ConditionOf(texts.pressure), holds, holds ? texts.reason : texts.no_reason,
                                   holds ? texts.message : texts.no_message, now));
  }
  conditions.push_back(Condition(before, "Ready", true, "KubeletReady", "kubelet is posting ready status", now));
  // Others report about the node, too.
  for (const Value& condition : before.items()) {
    const auto is_same = [&condition](const Value& own) { return own["type"] == condition["type"]; };
    if (std::ranges::none_of(conditions, is_same)) conditions.push_back(condition);
  }
  Value resources = ResourceList(node["status"]["capacity"], options);
  std::vector<Value> addresses = {Obj({{"type", "InternalIP"}, {"address", options.ip}}),
                                  Obj({{"type", "Hostname"}, {"address", options.name}})};
  if (!options.second_ip.empty()) {
    addresses.insert(addresses.begin() + 1, addresses[0].With("address", options.second_ip));
  }
  // An ExternalIP would say that the node's ports answer there.
  if (!options.server_host.empty()) {
    addresses.push_back(Obj({{"type", "InternalDNS"}, {"address", options.server_host}}));
  }
  const Value& known = node["status"]["addresses"];
  const bool are_given = options.external_cloud && !known.empty();
  return Obj({{"addresses", are_given ? known : Value::Array(std::move(addresses))},
              {"capacity", resources},
              {"allocatable", resources},
              {"conditions", Value::Array(std::move(conditions))},
              {"daemonEndpoints", Obj({{"kubeletEndpoint", Obj({{"Port", options.port}})}})},
              {"nodeInfo", Obj({{"architecture", options.architecture},
                                {"operatingSystem", "linux"},
                                {"osImage", "Debian GNU/Linux 12 (bookworm)"},
                                {"kernelVersion", options.kernel},
                                {"kubeletVersion", KubernetesVersion(options.release)},
                                {"kubeProxyVersion", options.release < 33 ? KubernetesVersion(options.release) : ""},
                                {"containerRuntimeVersion", runtime_version},
                                {"machineID", options.name},
                                {"systemUUID", options.name},
                                {"bootID", options.boot_id.empty() ? options.name : options.boot_id}})}});
}

// Source: k8s.io/component-helpers nodedeclaredfeatures/features.
Value DeclaredFeatures(int release) {
  if (release < 36) return Value::EmptyArray();
  return api::Arr({"InPlacePodLevelResourcesVerticalScaling", "InPlacePodVerticalScalingInitContainers",
                   "RestartAllContainersOnContainerExits"});
}

Value NodeImages(std::vector<NodeImage> images) {
  std::ranges::sort(images, [](const NodeImage& a, const NodeImage& b) {
    return a.bytes != b.bytes ? a.bytes > b.bytes : a.names > b.names;
  });
  std::vector<Value> list;
  for (const NodeImage& image : images) {
    if (list.size() == kMostImages) break;
    // Its tag has moved to another. The API would keep null instead of an empty list.
    if (image.names.empty()) continue;
    std::vector<Value> names(image.names.begin(), image.names.begin() + std::min(image.names.size(), kMostNames));
    list.push_back(Obj({{"names", Value::Array(std::move(names))}, {"sizeBytes", image.bytes}}));
  }
  return Value::Array(std::move(list));
}

bool SameNodeStatus(const Value& a, const Value& b) {
  const auto timeless = [](const Value& status) {
    std::vector<Value> conditions;
    for (const Value& condition : status["conditions"].items()) {
      conditions.push_back(condition.Without("lastHeartbeatTime").Without("lastTransitionTime"));
    }
    return status.With("conditions", Value::Array(std::move(conditions)));
  };
  return timeless(a) == timeless(b);
}

Value NodeLease(const NodeOptions& options, const std::string& node_uid, WallTime now) {
  Value owner = Obj({{"apiVersion", "v1"}, {"kind", "Node"}, {"name", options.name}, {"uid", node_uid}});
  return Obj({{"apiVersion", "coordination.k8s.io/v1"},
              {"kind", "Lease"},
              {"metadata",
               Obj({{"name", options.name}, {"namespace", "kube-node-lease"}, {"ownerReferences", api::Arr({owner})}})},
              {"spec", Obj({{"holderIdentity", options.name},
                            {"leaseDurationSeconds", 40},
                            {"renewTime", FormatRfc3339Micro(now)}})}});
}

}  // namespace kp::kubelet
