#include "reference/addons/firewall/judgement.h"

#include <utility>

#include "reference/client/object_key.h"

namespace kp::firewall {

namespace {

// `rules` has those of the nodes that were asked before.
Judgement JudgeWith(std::map<std::string, NodeRules>& rules, const PolicyBook& book,
                    const std::map<Ip, std::string>& nodes, const Traffic& traffic, const Ip& seen_from) {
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
  for (const std::string& node : {from, to}) {
    if (!rules.contains(node)) rules.emplace(node, book.RulesOf(node));
  }
  judgement.egress = DecideEgress(rules.at(from), traffic);
  Traffic seen = traffic;
  if (!seen_from.is_unspecified() && from != to) seen.from = seen_from;
  judgement.ingress = DecideIngress(rules.at(to), seen);
  return judgement;
}

}  // namespace

Judgement Judge(const PolicyBook& book, const std::map<Ip, std::string>& nodes, const Traffic& traffic,
                const Ip& seen_from) {
  std::map<std::string, NodeRules> rules;
  return JudgeWith(rules, book, nodes, traffic, seen_from);
}

Judgement Judge(const ClusterLists& lists, const Traffic& traffic, const Ip& seen_from) {
  return KeptRules().Judge(lists, traffic, seen_from);
}

void KeptRules::Update(Objects& known, const std::vector<api::Value>& current,
                       bool (PolicyBook::*set)(const std::string&, const api::Value&)) {
  Objects earlier = std::exchange(known, {});
  bool changes_rules = false;
  for (const api::Value& object : current) {
    const std::string key = client::KeyOf(object);
    known[key] = object;
    const auto old = earlier.extract(key);
    if (!old || old.mapped() != object) changes_rules |= (book_.*set)(key, object);
  }
  for (const auto& [key, gone] : earlier) changes_rules |= (book_.*set)(key, {});
  if (changes_rules) rules_.clear();
}

Judgement KeptRules::Judge(const ClusterLists& lists, const Traffic& traffic, const Ip& seen_from) {
  Update(policies_, lists.policies, &PolicyBook::SetPolicy);
  Update(namespaces_, lists.namespaces, &PolicyBook::SetNamespace);
  Update(pods_, lists.pods, &PolicyBook::SetPod);
  std::map<Ip, std::string> nodes;
  for (const api::Value& node : lists.nodes) {
    for (const api::Value& each : node["status"]["addresses"].items()) {
      if (const auto address = Ip::Parse(each["address"].AsString())) nodes[*address] = client::KeyOf(node);
    }
  }
  return JudgeWith(rules_, book_, nodes, traffic, seen_from);
}

}  // namespace kp::firewall
