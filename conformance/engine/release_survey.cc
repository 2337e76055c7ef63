#include "conformance/engine/release_survey.h"

#include <algorithm>

#include "conformance/guest/guest_run.h"
#include "conformance/guest/served_release.h"
#include "reference/base/kubernetes_version.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

using conformance::Entry;
using conformance::MinorRelease;
using reports::AcceptanceEntry;

std::string ReleaseName(int64_t minor) { return "1." + std::to_string(minor); }

std::string WithoutVendor(std::string_view version) {
  if (!ConsumePrefix(version, "v")) return "";
  return std::string(version.substr(0, version.find_first_not_of("0123456789.")));
}

// The other behaviours with pods need no more of a node than that it starts and stops containers.
bool DependsOnKubelet(const Entry& entry) {
  constexpr std::string_view kOfNodes[] = {
      "pods/", "nodes/", "config/", "services/", "storage/", "api/streams/", "scheduling/devices/"};
  return RunsPods(entry) && !entry.id.starts_with("pods/budget/") &&
         std::ranges::any_of(kOfNodes, [&](std::string_view prefix) { return entry.id.starts_with(prefix); });
}

// A bug that only one of two releases has may show on a cluster that has parts of both, and need not.
template <typename Concerns>
void MixIn(reports::AcceptanceEntries& known, const std::string& version, const Concerns& concerns) {
  const reports::AcceptanceEntries others = BuiltinDeviations(version);
  for (AcceptanceEntry& bug : known) {
    if (concerns(bug) && std::ranges::count(others, bug.rule, &AcceptanceEntry::rule) == 0)
      bug.if_stale = AcceptanceEntry::IfStale::kIgnore;
  }
  for (const AcceptanceEntry& bug : others) {
    if (!concerns(bug) || std::ranges::count(known, bug.rule, &AcceptanceEntry::rule) > 0) continue;
    known.push_back(bug);
    known.back().if_stale = AcceptanceEntry::IfStale::kIgnore;
  }
}

}  // namespace

ClusterRelease::ClusterRelease(std::string_view identity, const std::vector<std::string>& kubelets)
    : version_(WithoutVendor(identity)), served_(ServedRelease(identity)) {
  std::optional<int64_t> oldest = served_;
  for (const std::string& kubelet : kubelets) {
    const std::optional<int64_t> release = MinorRelease(kubelet);
    if (!release || !oldest || *release >= *oldest) continue;
    oldest = release;
    old_kubelet_ = WithoutVendor(kubelet);
  }
}

void ClusterRelease::AddServer(std::string_view identity) {
  std::string version = WithoutVendor(identity);
  const std::optional<int64_t> served = ServedRelease(identity);
  if (!served || !served_) return;
  if (*served < *served_) {
    served_ = served;
    std::swap(version, version_);
    if (MinorRelease(old_kubelet_) >= served_) old_kubelet_.clear();
  }
  other_versions_.insert(version);
  other_versions_.erase(version_);
}

bool ClusterRelease::Emulates() const { return served_ && served_ != MinorRelease(version_); }

std::string ClusterRelease::WhyUnjudged() const {
  if (served_ && *served_ >= kOldestJudgedRelease && *served_ <= kNewestRelease) return "";
  return "kubeproof cannot judge " + (served_ ? "Kubernetes " + ReleaseName(*served_) : "an unknown release") +
         ", only " + ReleaseName(kOldestJudgedRelease) + " to " + ReleaseName(kNewestRelease);
}

std::string ClusterRelease::ToText() const {
  std::vector<std::string> lines;
  if (Emulates())
    lines.push_back("release: the API server offers the behaviour of " + ReleaseName(served_.value_or(0)));
  if (!other_versions_.empty()) {
    lines.push_back("release: the API servers have several versions: " + version_ + ", " +
                    Join({other_versions_.begin(), other_versions_.end()}, ", "));
  }
  if (!old_kubelet_.empty()) lines.push_back("release: the oldest kubelet that takes test pods is " + old_kubelet_);
  if (const std::string why = WhyUnjudged(); !why.empty()) {
    lines.push_back("warning: " + why + "; the tests run, but if one of them fails, the run has no verdict");
  }
  return Join(lines, "\n");
}

std::optional<reports::Lack> ClusterRelease::Lacks(const Entry& entry) const {
  const std::optional<int64_t> kubelet = MinorRelease(old_kubelet_);
  if (!kubelet || MinorRelease(entry.since).value_or(0) <= *kubelet || !DependsOnKubelet(entry)) return std::nullopt;
  return reports::Lack(reports::Reason::kOldKubelet,
                       "needs kubelets of Kubernetes " + entry.since + ", but one is " + old_kubelet_);
}

reports::AcceptanceEntries ClusterRelease::KnownBugs() const {
  reports::AcceptanceEntries known;
  if (!version_.empty()) known = BuiltinDeviations(version_);
  if (!served_) return known;
  const int64_t nearest = std::clamp<int64_t>(*served_, kOldestJudgedRelease, kNewestRelease);
  if (Emulates() || nearest != *served_) {
    MixIn(known, ReleaseName(nearest) + ".0", [](const AcceptanceEntry&) { return true; });
  }
  for (const std::string& version : other_versions_) MixIn(known, version, [](const AcceptanceEntry&) { return true; });
  if (!old_kubelet_.empty()) {
    MixIn(known, old_kubelet_,
          [](const AcceptanceEntry& bug) { return DependsOnKubelet(BuiltinCatalogue().entries.at(bug.rule)); });
  }
  return known;
}

void ClusterRelease::Reconsider(reports::TestResult& result) const {
  const std::string why = WhyUnjudged();
  if (why.empty() || result.outcome != reports::Outcome::kFail) return;
  result.outcome = reports::Outcome::kInconclusive;
  result.reason = reports::Reason::kUnjudgedRelease;
  reports::PutExcuse(result, why + std::string(kMayBeWhy));
}

void ClusterRelease::Qualify(const reports::RunRecord& run, reports::Claim& claim) const {
  const std::string why = WhyUnjudged();
  if (why.empty()) return;
  const auto failed = std::ranges::count(run.results, reports::Reason::kUnjudgedRelease, &reports::TestResult::reason);
  if (failed == 0) {
    claim.Limit(why);
  } else {
    claim.Doubt(std::to_string(failed) + (failed == 1 ? " test" : " tests") + " did not pass, and " + why);
  }
}

}  // namespace kp::conformance
