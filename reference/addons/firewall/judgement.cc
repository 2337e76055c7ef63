#include "reference/addons/firewall/judgement.h"

#include "reference/client/object_key.h"

namespace kp::firewall {

Judgement Judge(const PolicyBook& book, const std::map<Ip, std::string>& nodes, const Traffic& traffic,
                const Ip& seen_from) {
  const auto node_of = [&](const Ip& address) {
    const auto node = nodes.find(address);
    return node != nodes.end() ? node->second : book.NodeOf(address);
  };
  const std::string from = node_of(traffic.from);
  const std::string to = node_of(traffic.to);
  Judgement judgement;
  // A pod and its own node are not kept apart.
  const bool with_node = nodes.contains(traffic.from) || nodes.contains(traffic.to);
  if (from == to && with_node && !from.empty()) return judgement;
  judgement.egress = DecideEgress(book.RulesOf(from), traffic);
  Traffic seen = traffic;
  if (!seen_from.is_unspecified() && from != to) seen.from = seen_from;
  judgement.ingress = DecideIngress(book.RulesOf(to), seen);
  return judgement;
}

Judgement Judge(const ClusterLists& lists, const Traffic& traffic, const Ip& seen_from) {
  PolicyBook book;
  for (const api::Value& policy : lists.policies) book.SetPolicy(client::KeyOf(policy), policy);
  for (const api::Value& ns : lists.namespaces) book.SetNamespace(client::KeyOf(ns), ns);
  for (const api::Value& pod : lists.pods) book.SetPod(client::KeyOf(pod), pod);
  std::map<Ip, std::string> nodes;
  for (const api::Value& node : lists.nodes) {
    for (const api::Value& each : node["status"]["addresses"].items()) {
      if (const auto address = Ip::Parse(each["address"].AsString())) nodes[*address] = client::KeyOf(node);
    }
  }
  return Judge(book, nodes, traffic, seen_from);
}

}  // namespace kp::firewall
