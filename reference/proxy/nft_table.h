// The rules of Services of one address family as a table of nf_tables. It is made of maps, not of a chain of rules per
// Service.
//
//   services    frontend            -> goto the chain for its kind
//   endpoints   frontend . number   -> endpoint
//
// Where the node's own clients reach other endpoints, two more maps lead them there: local-clients and
// cluster-endpoints.
//
// A kind is how many endpoints there are, and what else happens on the way. Its chain draws a number and sends the
// connection where the map says: a packet meets the same few rules however many Services there are, and an endpoint
// that comes or goes is a change of elements.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "reference/proxy/nft_parts.h"
#include "reference/proxy/rule_book.h"

namespace kp::proxy {

class NftTable {
 public:
  static constexpr char kName[] = "kubeproof-services";

  // kProcess: the kernel takes the table away with the socket that made it.
  enum class Owner : unsigned char { kNobody, kProcess };
  // kIpvs: virtual servers of IPVS send connections to endpoints. The table does what else happens on the way, and
  // refuses what no server takes.
  enum class Balancer : unsigned char { kTable, kIpvs };
  explicit NftTable(Owner owner = Owner::kNobody, Balancer balancer = Balancer::kTable,
                    IpFamily family = IpFamily::kIpv4)
      : owner_(owner), balancer_(balancer), family_(family) {}

  // One transaction each, as bytes for the kernel. `Replace` leaves nothing of what an earlier process made.
  std::string Replace(const Rules& rules);
  // "" when nothing changes. If the kernel refuses it, only Replace goes on from there.
  std::string Change(const Difference& difference);
  // Takes the table away.
  static std::string Remove(IpFamily family = IpFamily::kIpv4);

 private:
  // What all connections to a frontend have in common.
  struct Kind {
    size_t endpoints = 0;  // that the table chooses from
    bool masquerade = false;
    bool guarded = false;
    int affinity_seconds = 0;
    bool local = false;         // for the node's own clients
    std::string Chain() const;  // "masquerade-to-3"
  };
  using Elements = std::map<std::string, std::vector<NftElement>>;  // by map or set

  Kind KindOf(const Target& target) const;
  static Kind KindOf(const Target& target, const LocalClients& clients);
  void Collect(const Frontend& frontend, const Target& target, Elements& elements) const;
  void MakeSets(NftBatch& batch) const;
  static void MakeBaseChains(NftBatch& batch);
  void NeedChains(NftBatch& batch, const Target& target);
  void NeedChain(NftBatch& batch, const Kind& kind);
  static void Write(NftBatch& batch, int message, const Elements& elements);

  Owner owner_;
  Balancer balancer_;
  IpFamily family_;
  std::set<std::string> chains_;
};

}  // namespace kp::proxy
