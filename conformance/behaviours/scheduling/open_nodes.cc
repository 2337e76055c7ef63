#include "conformance/behaviours/scheduling/open_nodes.h"

#include <utility>

#include "conformance/test_image.h"

namespace kp::conformance {

std::vector<Value> OpenNodes(Context& t, size_t count) {
  std::vector<Value> nodes = t.MustList(client::kNodes);
  std::erase_if(nodes, [](const Value& node) { return !TakesTestPods(node) || HostnameOf(node).is_null(); });
  if (nodes.size() < count) t.NotApplicable("needs " + std::to_string(count) + " nodes that accept pods");
  for (size_t i = 0; i < count; ++i) std::swap(nodes[i], nodes[i + t.random().Next() % (nodes.size() - i)]);
  nodes.resize(count);
  return nodes;
}

Value HostnameOf(const Value& node) { return node["metadata"]["labels"][kHostnameLabel]; }

Value TermFor(const std::vector<Value>& nodes) {
  Value hostnames = Value::EmptyArray();
  for (const Value& node : nodes) hostnames = hostnames.Append(HostnameOf(node));
  return Obj({{"matchExpressions", Arr({Obj({{"key", kHostnameLabel}, {"operator", "In"}, {"values", hostnames}})})}});
}

Value WithRequiredTerms(const Value& pod, const Value& terms) {
  return pod.With({"spec", "affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution"},
                  Obj({{"nodeSelectorTerms", terms}}));
}

Value PodOnOneOf(std::string_view name, const std::vector<Value>& nodes) {
  return WithRequiredTerms(Pod(name), Arr({TermFor(nodes)}));
}

}  // namespace kp::conformance
