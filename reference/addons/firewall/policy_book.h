// The NetworkPolicies of a cluster, with the pods and namespaces that they are about, and what follows for each node.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "reference/addons/firewall/node_rules.h"

namespace kp::firewall {

class PolicyBook {
 public:
  PolicyBook() = default;
  PolicyBook(const PolicyBook&) = delete;
  PolicyBook& operator=(const PolicyBook&) = delete;

  // Each takes the object as it is now; null: it is gone. False when that makes no difference to any rule.
  bool SetPolicy(const std::string& key, const api::Value& policy);
  bool SetNamespace(const std::string& name, const api::Value& ns);
  bool SetPod(const std::string& key, const api::Value& pod);

  bool empty() const { return policies_.empty(); }
  NodeRules RulesOf(std::string_view node) const;
  // Of the pod with this address; "" for none.
  std::string NodeOf(const Ip& address) const;

 private:
  struct Port {
    Protocol protocol;
    uint16_t number;
    std::string name;
    bool operator==(const Port&) const = default;
  };
  // One that has an address of its own.
  struct Pod {
    std::string ns;
    std::string node;
    std::vector<Ip> addresses;
    api::Value labels;
    std::vector<Port> ports;
    bool operator==(const Pod&) const = default;
  };
  struct Group {
    PeerChoice choice;
    NodeRules::Addresses members;  // null: to be looked up
  };

  static std::optional<Pod> Read(const api::Value& object);
  bool Selects(const PeerChoice& choice, const Pod& pod) const;
  void Forget(const Pod& pod);
  void Forget(const Policy& policy, const std::string& ns);
  const std::vector<const Policy*>& PoliciesOf(const Pod& pod) const;
  std::string GroupOf(const PeerChoice& choice) const;
  void AddPermits(const Policy& policy, const std::vector<Allowance>& allowances, NodeRules& rules,
                  std::vector<Permit>& permits) const;
  std::string ListFor(const Pod& pod, std::optional<std::vector<Allowance>> Policy::*direction, std::string name,
                      NodeRules& rules) const;

  void DropUnused(const NodeRules& rules) const;

  std::map<std::string, std::map<std::string, Policy>> policies_;  // by namespace and key
  std::map<std::string, api::Value> namespaces_;                   // their labels
  std::map<std::string, Pod> pods_;
  mutable std::map<std::string, Group> groups_;
  mutable std::map<const Pod*, std::vector<const Policy*>> selecting_;  // of the pods that have been looked up
};

}  // namespace kp::firewall
