// What NetworkPolicies say about one connection, on the nodes at both of its ends.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "reference/addons/firewall/policy_book.h"

namespace kp::firewall {

struct Judgement {
  Decision egress;
  Decision ingress;
  bool allowed() const { return egress.allowed && ingress.allowed; }
};

// `nodes` by their addresses. `seen_from` is whom the other node sees where the first one puts its own address in the
// place of the pod's; unspecified: the pod.
Judgement Judge(const PolicyBook& book, const std::map<Ip, std::string>& nodes, const Traffic& traffic,
                const Ip& seen_from = {});

// All of a kind, as the API lists them.
struct ClusterLists {
  const std::vector<api::Value>& policies;
  const std::vector<api::Value>& namespaces;
  const std::vector<api::Value>& pods;
  const std::vector<api::Value>& nodes;
};
Judgement Judge(const ClusterLists& lists, const Traffic& traffic, const Ip& seen_from = {});

// Judges one connection after another with rules that it updates as a node's firewall does: only for the objects that
// have changed. So it also shows rules that are out of date.
class KeptRules {
 public:
  Judgement Judge(const ClusterLists& lists, const Traffic& traffic, const Ip& seen_from = {});

 private:
  using Objects = std::map<std::string, api::Value>;  // by key
  void Update(Objects& known, const std::vector<api::Value>& current,
              bool (PolicyBook::*set)(const std::string&, const api::Value&));

  PolicyBook book_;
  Objects policies_;
  Objects namespaces_;
  Objects pods_;
  std::map<std::string, NodeRules> rules_;  // by node
};

}  // namespace kp::firewall
