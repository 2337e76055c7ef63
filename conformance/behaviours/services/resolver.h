// The cluster's DNS: asked by the tester where he can reach it, else by a program in a pod, which any cluster lets in.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/context.h"
#include "fixtures/clients/dns_client.h"

namespace kp::conformance {

class Resolver {
 public:
  explicit Resolver(Context& t);

  // The data of the records in order, or the outcome when it is an error: {"NXDOMAIN"}.
  std::vector<std::string> Ask(const std::string& name, std::string_view type = "A");
  // That of all names in the cluster: "cluster.local".
  const std::string& domain() const { return domain_; }
  // "web.shop.svc.cluster.local".
  std::string NameOf(std::string_view service) const;

 private:
  Result<fixtures::DnsAnswer> AskInPod(const std::string& name, std::string_view type);

  Context& t_;
  const bool is_near_;
  std::string domain_;
};

}  // namespace kp::conformance
