#include "reference/api/policy/egress_domains.h"

#include <gtest/gtest.h>

namespace kp::api {
namespace {

EgressDomains DomainsIn(const std::string& list, const char* type = "Egress") {
  return EgressDomainsOf(Obj({{"spec", Obj({{"policyTypes", Arr({type})}})}})
                             .With({"metadata", "annotations", kEgressDomainsAnnotation}, list));
}

TEST(EgressDomains, AreSeparatedByCommasOrLines) {
  const EgressDomains domains = DomainsIn("API.example.com.:443, *.example.org\r\ntime.example.net:123/UDP,\n");
  EXPECT_EQ(domains.allowed, (std::vector<EgressDomain>{
                                 {"api.example.com", 443}, {"*.example.org", 0}, {"time.example.net", 123, "UDP"}}));
  EXPECT_TRUE(domains.warnings.empty());
}

TEST(EgressDomains, AMistakeAllowsNothing) {
  for (const char* wrong : {"*", "*.", "a.*.org", "a..org", "https://a.org", "a.org:", "a.org:0", "a.org:65536",
                            "a.org:1/icmp", "a.org:1:2", "a.org b.org", "192.0.2.1"}) {
    const EgressDomains domains = DomainsIn(wrong);
    EXPECT_TRUE(domains.allowed.empty()) << wrong;
    EXPECT_EQ(domains.warnings.size(), 1U) << wrong;
  }
  EXPECT_EQ(DomainsIn("a.org", "Ingress").warnings.size(), 1U);
}

TEST(EgressDomains, AWildcardMatchesNamesBelowItsDomain) {
  EXPECT_EQ(PatternsMatching("A.b.org"), (std::vector<std::string>{"a.b.org", "*.b.org", "*.org"}));
}

}  // namespace
}  // namespace kp::api
