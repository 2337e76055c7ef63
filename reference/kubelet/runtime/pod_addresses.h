// The addresses that a node gives its pods. A pod has the same number in the subnet of each family.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "reference/api/cidr.h"
#include "reference/base/status.h"

namespace kp::kubelet {

class PodAddresses {
 public:
  // The primary one first.
  void SetSubnets(std::vector<api::Cidr> subnets);
  const std::vector<api::Cidr>& subnets() const { return subnets_; }

  // One of the primary subnet. It goes round the numbers 2 to 254, so that an address is not given again at once.
  Result<std::string> Take();
  // What the pod with this address has in the second subnet; "" where there is none.
  std::string SecondOf(const std::string& address) const;
  void Keep(const std::string& address) { taken_.insert(address); }
  void Free(const std::string& address) { taken_.erase(address); }

 private:
  static constexpr uint32_t kFirst = 2;  // after the gateway
  static constexpr uint32_t kLast = 254;

  std::vector<api::Cidr> subnets_;
  uint32_t next_ = kFirst;
  std::set<std::string> taken_;
};

}  // namespace kp::kubelet
