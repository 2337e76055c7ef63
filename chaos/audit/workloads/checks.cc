#include "chaos/audit/workloads/checks.h"

#include <algorithm>
#include <array>

#include "reference/base/strings.h"

namespace kp::chaos::audit {
namespace {

using enum Check;
using enum State;

struct CheckRow {
  Check check;
  std::string name;
  std::vector<Situation> situations;
};

// In the order in which they run.
const std::vector<CheckRow>& Rows() {
  static const std::vector<Situation> kReplacement = {{kGone}, {kStarting}, {kMoved}, {kEmptied}};
  static const std::vector<CheckRow> kRows = {
      {kNodeLoss, "node-loss", {{kHung}}},
      {kZoneLoss, "zone-loss", {{kHung}}},
      {kDrain, "drain", kReplacement},
      {kPodLoss, "pod-loss", kReplacement},
      {kRollout, "rollout", kReplacement},
      {kDependencyDown, "dependency-down", {{kServing, kGone}}},
      {kDependencyOutage, "dependency-outage", {{kServing, kHung}}},
      {kDependencyFailover, "dependency-failover", {{kServing, kVanished}}},
      // A pod that survives no restart would otherwise seem to depend on the order in which it starts.
      {kContainerCrash, "container-crash", {{kGone}, {kStarting}, {kEmptied}}},
      {kStartWithoutDependency, "start-without-dependency", {{kStarting, kGone}}},
      {kDependencyLoss, "dependency-loss", {{kServing, kStarting}, {kServing, kMoved}, {kServing, kEmptied}}},
      {kHungPod, "hung-pod", {{kHung}}},
      {kSlowDependency, "slow-dependency", {{kServing, kSlow}}},
      {kDnsOutage, "dns-outage", {}},
      {kPodAndDependencyLoss, "pod-and-dependency-loss", {{kGone, kGone}, {kStarting, kStarting}}},
      {kSlowPod, "slow-pod", {{kSlow}}},
      {kPeakTraffic, "peak-traffic", {{kBusy}}},
      {kEviction, "eviction", kReplacement}};
  return kRows;
}

const CheckRow& RowOf(Check check) { return *std::ranges::find(Rows(), check, &CheckRow::check); }

}  // namespace

std::vector<Situation> AllSituations() {
  std::vector<Situation> all;
  const std::array states = {kStarting, kSlow, kHung, kGone, kMoved, kEmptied};
  all.reserve(2 * states.size());
  for (const State state : states) all.push_back({state, kServing});
  all.push_back({kBusy, kServing});
  for (const State state : states) all.push_back({kServing, state});
  all.push_back({kServing, kVanished});
  // Both go at once, and the new pod may start before its dependency or together with it.
  all.insert(all.end(), {{kGone, kGone}, {kStarting, kGone}, {kStarting, kStarting}});
  return all;
}

const std::vector<Situation>& SituationsOf(Check check) { return RowOf(check).situations; }

std::string NameOf(State state) {
  return std::array{"serving", "starting", "slow", "hung", "gone", "moved", "emptied", "busy", "vanished"}.at(
      static_cast<size_t>(state));
}

std::string NameOf(Check check) { return RowOf(check).name; }

std::vector<std::string> CheckNames() {
  std::vector<std::string> names(Rows().size());
  for (const CheckRow& row : Rows()) names.at(static_cast<size_t>(row.check)) = row.name;
  return names;
}

std::vector<Check> ChecksInRunOrder() {
  std::vector<Check> checks(Rows().size());
  std::ranges::transform(Rows(), checks.begin(), &CheckRow::check);
  return checks;
}

Result<std::set<Check>> ParseChecks(const std::vector<std::string>& names) {
  std::set<std::string> unknown(names.begin(), names.end());
  const bool has_default = unknown.erase("default") > 0 || names.empty();
  std::set<Check> checks;
  for (const CheckRow& row : Rows()) {
    if (unknown.erase(row.name) > 0 || (has_default && !HitsWholeNode(row.check))) checks.insert(row.check);
  }
  if (unknown.empty()) return checks;
  return Status(Code::kInvalidArgument,
                "--only: expected " + Join(CheckNames(), ", ") + " or default, got " + Quote(*unknown.begin()));
}

bool HitsWholeNode(Check check) { return check == kNodeLoss || check == kZoneLoss || check == kDrain; }

bool HitsDependencies(Check check) {
  return std::ranges::any_of(SituationsOf(check), [](const Situation& each) { return each.dependency != kServing; });
}

bool BreaksConnections(Check check) { return check == kDependencyDown || check == kDependencyFailover; }
bool ReplacesDependencies(Check check) { return check == kDependencyLoss || check == kPodAndDependencyLoss; }
bool NeedsRealWork(Check check) { return HitsDependencies(check) || check == kDnsOutage; }
bool ReplacesPods(Check check) { return std::ranges::count(SituationsOf(check), Situation{kMoved}) > 0; }

bool Widens(Check check) {
  return check == kSlowDependency || check == kDependencyOutage || check == kDependencyDown || check == kDnsOutage;
}

}  // namespace kp::chaos::audit
