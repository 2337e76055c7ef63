// The rules of a node's NetworkPolicies as tables of nf_tables, one for each address family that its isolated pods
// have.
//
//   ingress, egress    address of a pod -> goto the chain of its policies
//
// Such a chain has a rule for each way to be let through, and drops the rest. Peers and named ports are sets: a pod
// that comes or goes is a change of elements. A packet meets both directions, one after the other, behind the rules of
// Services.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "reference/addons/firewall/node_rules.h"
#include "reference/proxy/nft_parts.h"

namespace kp::firewall {

// The table of one family.
class FamilyTable {
 public:
  FamilyTable(api::IpFamily family, bool ends_with_process) : family_(family), ends_with_process_(ends_with_process) {}

  // Adds what leads to these rules from the last ones.
  void Set(proxy::NftBatch& batch, const NodeRules& rules);
  std::string Probe() const;
  void Forget() { whole_ = true; }
  // There is none that an earlier process could have left.
  void AssumeAbsent() { whole_ = false; }

 private:
  using Elements = std::vector<proxy::NftElement>;
  // What a set or a map has, sorted.
  struct Content {
    proxy::NftSet shape;
    Elements elements;
    NodeRules::Addresses group;  // that they were made of, if any
  };
  using Sets = std::map<std::string, Content>;
  using Lists = std::map<std::string, NodeRules::List>;

  struct Changes {
    std::map<std::string, Elements> gone;
    std::map<std::string, Elements> made;
  };

  std::set<Ip> IsolatedOf(const NodeRules& rules) const;
  Sets SetsOf(const NodeRules& rules) const;
  void Change(proxy::NftBatch& batch, const NodeRules& rules);
  void MakeTable(proxy::NftBatch& batch, int message, int flags) const;
  static void MakeFilters(proxy::NftBatch& batch);
  Changes MakeSets(proxy::NftBatch& batch, const Sets& sets) const;
  void MakeChains(proxy::NftBatch& batch, const Lists& lists) const;
  void FillChain(proxy::NftBatch& batch, const std::string& list, const std::vector<Permit>& permits) const;
  void DropUnused(proxy::NftBatch& batch, const Sets& sets, const Lists& lists) const;

  api::IpFamily family_;
  bool ends_with_process_;
  bool whole_ = true;
  Sets sets_;
  Lists lists_;
};

class PolicyTable {
 public:
  static constexpr char kName[] = "kubeproof-policies";
  // The kernel takes the tables away with the socket that made them.
  explicit PolicyTable(bool ends_with_process)
      : ipv4_(api::IpFamily::kIpv4, ends_with_process), ipv6_(api::IpFamily::kIpv6, ends_with_process) {}

  // A transaction that leads to these rules from the last ones, in both families at once. "" when nothing changes.
  std::string Set(const NodeRules& rules);
  // One that changes nothing, to see whether the kernel takes any for this family.
  std::string Probe(api::IpFamily family = api::IpFamily::kIpv4) const;
  // For a kernel without tables for IPv6: transactions name none, unless a pod needs one.
  void DoWithoutIpv6() { has_ipv6_ = false; }
  // The kernel did not take the last one, or somebody has been there: the next one is whole.
  void Forget();

 private:
  FamilyTable ipv4_;
  FamilyTable ipv6_;
  bool has_ipv6_ = true;
};

}  // namespace kp::firewall
