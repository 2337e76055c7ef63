#include "reference/kubelet/runtime/pod_addresses.h"

namespace kp::kubelet {
namespace {

std::string At(const api::Cidr& subnet, uint32_t number) {
  return subnet.first.WithLow(subnet.first.low() + number).ToString();
}

}  // namespace

void PodAddresses::SetSubnets(std::vector<api::Cidr> subnets) {
  if (subnets != subnets_) next_ = kFirst;
  subnets_ = std::move(subnets);
}

Result<std::string> PodAddresses::Take() {
  // As a CNI plugin that is not set up: the pod waits. An address of our own making could be another node's.
  if (subnets_.empty()) return Status(Code::kUnavailable, "network is not ready: the node has no pod subnet");
  for (uint32_t tries = kFirst; tries <= kLast; ++tries) {
    std::string address = At(subnets_[0], next_);
    next_ = next_ >= kLast ? kFirst : next_ + 1;
    if (taken_.insert(address).second) return address;
  }
  return Status(Code::kResourceExhausted, "no address left in the pod subnet");
}

std::string PodAddresses::SecondOf(const std::string& address) const {
  const std::optional<api::Ip> first = api::Ip::Parse(address);
  if (subnets_.size() < 2 || !first) return "";
  return At(subnets_[1], first->low() - subnets_[0].first.low());
}

}  // namespace kp::kubelet
