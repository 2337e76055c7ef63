#include "conformance/behaviours/nodes/open_nodes.h"

#include <algorithm>

#include "conformance/test_image.h"

namespace kp::conformance {

std::vector<Value> RealNodes(Context& t) {
  std::vector<Value> nodes;
  for (const Value& node : t.MustList(client::kNodes)) {
    if (!node.At({"status", "nodeInfo", "kubeletVersion"}).empty()) nodes.push_back(node);
  }
  t.Expect(!nodes.empty(), "there is a node");
  return nodes;
}

std::vector<Value> NodesWithSubnets(Context& t) {
  std::vector<Value> nodes = RealNodes(t);
  const auto has_subnet = [](const Value& node) { return !node["spec"]["podCIDR"].empty(); };
  if (IsRemote(t) && std::ranges::none_of(nodes, has_subnet)) t.NotApplicable("the cluster gives its nodes no podCIDR");
  return nodes;
}

std::vector<Value> OpenNodes(Context& t, size_t count) {
  std::vector<Value> nodes = t.MustList(client::kNodes);
  std::erase_if(nodes, [](const Value& node) { return !TakesTestPods(node); });
  if (nodes.size() < count) t.NotApplicable("needs " + std::to_string(count) + " nodes that accept pods");
  t.random().Shuffle(nodes);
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

Value IdleDaemonSpec(Context& t, int count) {
  if (!MayRegisterNodes(t)) {
    const std::vector<Value> nodes = OpenNodes(t, static_cast<size_t>(count));
    return PodOnOneOf("p", nodes)["spec"].With("schedulerName", "no-such-scheduler");
  }
  const std::string ns = t.ns();
  for (int i = 0; i < count; ++i) BareNode(t, {.labels = Obj({{"test", ns}})});
  return PodForLabel("p", "test", ns)["spec"];
}

Value OnFewNodes(Context& t, const Value& spec) {
  constexpr int kFew = 3;
  if (!IsRemote(t) || std::ranges::count_if(t.MustList(client::kNodes), TakesTestPods) <= kFew) return spec;
  return WithRequiredTerms(Obj({{"spec", spec}}), Arr({TermFor(OpenNodes(t, kFew))}))["spec"];
}

}  // namespace kp::conformance
