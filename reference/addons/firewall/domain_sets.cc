#include "reference/addons/firewall/domain_sets.h"

#include <linux/netfilter/nf_tables.h>

#include <algorithm>
#include <set>

#include "reference/addons/firewall/policy_table.h"
#include "reference/api/policy/egress_domains.h"
#include "reference/base/random.h"

namespace kp::firewall {
namespace {

// Programs use an answer for longer than its TTL.
constexpr Duration kDomainGrace = 5min;
constexpr Duration kLongestTtl = 24h;

}  // namespace

std::string SetOfDomain(const std::string& pattern) { return "domain-" + std::to_string(StableHash(pattern)); }

std::vector<std::string> AllowAnswer(const std::string& name, const std::vector<api::Ip>& addresses, Duration ttl,
                                     const HasSet& has_set) {
  const auto lifetime =
      std::chrono::duration_cast<std::chrono::milliseconds>(std::min(ttl, kLongestTtl) + kDomainGrace);
  std::vector<std::string> transactions;
  for (const api::IpFamily family : api::kIpFamilies) {
    std::vector<proxy::NftElement> elements;
    for (const api::Ip& address : std::set(addresses.begin(), addresses.end())) {
      if (address.family() != family) continue;
      elements.push_back(
          {.key = proxy::NftKey().Address(address).bytes(), .timeout_ms = static_cast<uint64_t>(lifetime.count())});
    }
    if (elements.empty()) continue;
    for (const std::string& pattern : api::PatternsMatching(name)) {
      if (!has_set(family, SetOfDomain(pattern))) continue;
      proxy::NftBatch batch;
      batch.UseFamily(family);
      // Adding an element that exists does not renew it in all kernels, and a missing one cannot be deleted.
      for (const int message : {NFT_MSG_NEWSETELEM, NFT_MSG_DELSETELEM, NFT_MSG_NEWSETELEM}) {
        proxy::WriteElements(batch, PolicyTable::kName, SetOfDomain(pattern), message, elements);
      }
      transactions.push_back(batch.Finish());
    }
  }
  return transactions;
}

}  // namespace kp::firewall
