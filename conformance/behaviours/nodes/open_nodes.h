// Nodes of the cluster itself, unlike those that tests create (nodes.h).
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/behaviours/nodes/nodes.h"

namespace kp::conformance {

inline constexpr std::string_view kHostnameLabel = "kubernetes.io/hostname";

// Those that have a kubelet.
std::vector<Value> RealNodes(Context& t);
// The same, for tests of podCIDRs. Many network plugins assign addresses without them; the test is then not applicable.
std::vector<Value> NodesWithSubnets(Context& t);

// A random choice among the nodes that accept the tests' pods. The test is not applicable if there are fewer.
std::vector<Value> OpenNodes(Context& t, size_t count);
// The value of kHostnameLabel, which in some clouds is not the name of the node.
Value HostnameOf(const Value& node);
// A term of node affinity that matches these nodes.
Value TermFor(const std::vector<Value>& nodes);
Value WithRequiredTerms(const Value& pod, const Value& terms);
// A pod that only these nodes can run.
Value PodOnOneOf(std::string_view name, const std::vector<Value>& nodes);
// The pod spec for a DaemonSet that has `count` pods, which never run. Where MayRegisterNodes allows it, the nodes are
// new and have the label test=NAMESPACE. Otherwise they are the cluster's, and no scheduler handles the pods.
Value IdleDaemonSpec(Context& t, int count);
// The pod spec for a DaemonSet whose pods run. On a large cluster of a user, it selects three nodes.
Value OnFewNodes(Context& t, const Value& spec);

}  // namespace kp::conformance
