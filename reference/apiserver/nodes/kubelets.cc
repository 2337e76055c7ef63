#include "reference/apiserver/nodes/kubelets.h"

#include <algorithm>
#include <vector>

#include "reference/base/strings.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Value;

ApiResult<std::string> ContainerOf(const Value& pod, std::string_view named) {
  std::vector<std::string> names;
  const std::string name = pod["metadata"]["name"].str();
  for (const char* list : {"initContainers", "containers", "ephemeralContainers"}) {
    for (const Value& container : pod["spec"][list].items()) names.push_back(container["name"].str());
  }
  if (!named.empty()) {
    if (std::ranges::find(names, named) != names.end()) return std::string(named);
    return ApiStatus::BadRequest("container " + std::string(named) + " is not valid for pod " + name);
  }
  const Value& containers = pod["spec"]["containers"];
  if (containers.size() == 1) return containers[0]["name"].str();
  return ApiStatus::BadRequest("a container name must be specified for pod " + name + ", choose one of: [" +
                               Join(names, " ") + "]");
}

std::string KubeletAddress(const Value& node, const std::vector<std::string>& types) {
  const int64_t port = node.At({"status", "daemonEndpoints", "kubeletEndpoint", "Port"}).AsInt();
  for (const std::string& type : types) {
    for (const Value& address : node["status"]["addresses"].items()) {
      if (address["type"].AsString() == type && port > 0) return address["address"].str() + ":" + std::to_string(port);
    }
  }
  return "";
}

ApiResult<std::string> Kubelets::AddressFor(const Value& pod) const {
  const std::string node = pod["spec"]["nodeName"].str();
  if (!node.empty()) return AddressOf(node);
  return ApiStatus::BadRequest("pod " + pod["metadata"]["name"].str() + " does not have a host assigned");
}

ApiResult<std::string> Kubelets::AddressOf(const std::string& name) const {
  const api::Kind* nodes = registry_.FindResource({"", "v1"}, "nodes");
  const WatchCache::Entry* node = storage_.Cache(*nodes).Find(name);
  if (node == nullptr) return ApiStatus::NotFound("", "nodes", name);
  std::string address = KubeletAddress(node->object, address_types_);
  if (address.empty())
    return ApiStatus::InternalError("node " + Quote(name) + " has not reported the address of its kubelet");
  return address;
}

}  // namespace kp::apiserver
