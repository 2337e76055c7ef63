#include "reference/kubelet/pods/downward_api.h"

#include <algorithm>
#include <vector>

#include "reference/api/quantity.h"
#include "reference/base/strings.h"

namespace kp::kubelet {

using api::Quantity;
using api::Value;

namespace {

// Huge pages always have a limit. Source: kubernetes pkg/api/v1/resource, MergeContainerResourceLimits.
Quantity AllOf(std::string_view resource, const NodeFacts& node) {
  if (resource == "cpu") return Quantity::FromMilli(node.milli_cpu);
  if (resource == "memory") return Quantity::FromInt(node.memory_bytes);
  return resource == "ephemeral-storage" ? Quantity::FromInt(node.storage_bytes) : Quantity();
}

}  // namespace

std::string FieldOf(const Value& pod, std::string_view path, const NodeFacts& node) {
  if (path == "spec.nodeName") return node.name;
  if (path == "status.hostIP") return node.ip;
  if (path == "status.hostIPs") return node.second_ip.empty() ? node.ip : node.ip + "," + node.second_ip;
  if (path == "status.podIPs") {
    const std::string second = pod["status"]["podIPs"][1]["ip"].str();
    return pod["status"]["podIP"].str() + (second.empty() ? "" : "," + second);
  }
  const size_t key = path.find("['");
  if (key != std::string_view::npos) {
    const std::string_view map = path.substr(0, key);
    const std::string_view name = path.substr(key + 2, path.size() - key - 4);
    return pod["metadata"][map.substr(map.find('.') + 1)][name].str();
  }
  const size_t dot = path.find('.');
  const Value& field = pod[path.substr(0, dot)][path.substr(dot + 1)];
  if (!field.is_object()) return field.str();
  std::vector<std::string> lines;
  for (const api::Member& member : field.members())
    lines.push_back(std::string(member.key.text()) + "=" + Quote(member.value.AsString()));
  return Join(lines, "\n");
}

std::string ResourceOf(const Value& pod, const Value& container, const Value& reference, const NodeFacts& node) {
  Value asked = container;
  for (std::string_view list : {"containers", "initContainers"}) {
    for (const Value& each : pod["spec"][list].items()) {
      if (!reference["containerName"].empty() && each["name"] == reference["containerName"]) asked = each;
    }
  }
  std::string_view name = reference["resource"].AsString();  // "limits.cpu"
  const bool limit = ConsumePrefix(name, "limits.");
  if (!limit) ConsumePrefix(name, "requests.");
  Quantity amount = Quantity::OrZero(asked["resources"][limit ? "limits" : "requests"][name]);
  if (limit && amount.IsZero()) amount = Quantity::OrZero(pod["spec"]["resources"]["limits"][name]);
  if (limit && amount.IsZero()) amount = AllOf(name, node);
  const Quantity unit = Quantity::OrZero(reference["divisor"]);
  const int64_t divisor = unit.IsZero() ? 1000 : std::max<int64_t>(unit.MilliValue(), 1);
  if (name == "cpu") return std::to_string((amount.MilliValue() + divisor - 1) / divisor);
  // Thousandths of a byte would not fit the large amounts.
  const int64_t whole = std::max<int64_t>(divisor / 1000, 1);
  return std::to_string((amount.Value() + whole - 1) / whole);
}

}  // namespace kp::kubelet
