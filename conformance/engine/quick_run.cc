#include "conformance/engine/quick_run.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "conformance/catalogue.h"
#include "conformance/guest/add_ons.h"
#include "fixtures/host/environment/user_network.h"
#include "reference/api/codecs/plain_text.h"
#include "reference/base/strings.h"
#include "reference/runtime/joined_files.h"

namespace kp::conformance {

std::vector<std::pair<std::string_view, std::string_view>> EmbeddedQuickSelection();

std::set<std::string> QuickSelection(const std::vector<std::string>& required_add_ons) {
  const auto is_optional = [&](const Need& need) {
    return std::ranges::count(kAddOns, need.capability) > 0 &&
           std::ranges::count(required_add_ons, need.capability) == 0;
  };
  const auto& entries = BuiltinCatalogue().entries;
  std::set<std::string> ids;
  for (const std::string_view line : Split(EmbeddedQuickSelection().front().second, '\n')) {
    const auto found = entries.find(std::string(line));
    if (found != entries.end() && std::ranges::none_of(found->second.needs, is_optional)) ids.insert(found->first);
  }
  return ids;
}

std::vector<ReachTarget> ReachTargets(const ClusterShape& shape, runtime::Disk& disk) {
  std::vector<ReachTarget> targets;
  for (const std::string& text : shape.reach) {
    targets.push_back(*ParseReachTarget(text));
    const std::string path = fixtures::Authorities(disk);
    if (const auto pem = api::PemText(runtime::ReadFileOrFolder(disk, path), path); pem.ok())
      targets.back().ca_pem = *pem;
  }
  return targets;
}

void AddQuickEvidence(const ClusterShape& shape, const HealthReport& health, reports::Claim& claim) {
  claim.statement += ", and its components work";
  claim.limits.insert(claim.limits.begin(), "this was a quick run");
  if (!health.outages.empty()) return;
  for (const std::string& limit : health.limits) claim.Limit(limit);
  // The consent covers neither a check that did not take place, nor an image or address that the user has named.
  if (shape.allow_no_pods && health.nodes == 0 && !shape.image.is_named && shape.reach.empty() &&
      health.has_taken_place) {
    for (const std::string& gap : health.gaps) claim.Limit(gap);
    claim.Limit("no node was checked");
    return;
  }
  claim.Needs("nodes passed the health check",
              {.count = health.nodes, .one = "node passed the health check", .why = "none ran its pod"});
  for (const std::string& gap : health.gaps) claim.Doubt(gap);
}

}  // namespace kp::conformance
