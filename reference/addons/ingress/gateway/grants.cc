#include "reference/addons/ingress/gateway/grants.h"

#include <algorithm>

namespace kp::ingress::gateway {

Objection CheckGrants(const Objects& grants, const Referral& referral) {
  const std::string ns = referral.to.Namespace(referral.from_namespace);
  if (ns == referral.from_namespace) return std::nullopt;
  const auto is_source = [&referral](const ReferenceView& from) {
    return from.Is(kGroup, referral.from_kind) && from.Namespace("") == referral.from_namespace;
  };
  const auto is_target = [&referral](const ReferenceView& to) {
    return to.Is("", referral.to_kind) && (to.Name().empty() || to.Name() == referral.to.Name());
  };
  for (auto at = grants.lower_bound(ns + "/"); at != grants.end() && at->first.starts_with(ns + "/"); ++at) {
    const GrantView grant(at->second);
    if (std::ranges::any_of(grant.From(), is_source) && std::ranges::any_of(grant.To(), is_target)) return std::nullopt;
  }
  return Reason{"RefNotPermitted", "no ReferenceGrant allows " + std::string(referral.from_kind) +
                                       "s of the namespace " + std::string(referral.from_namespace) + " to use the " +
                                       std::string(referral.to_kind) + " " + referral.to.Key(ns)};
}

}  // namespace kp::ingress::gateway
