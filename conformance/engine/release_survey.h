// The releases that a user's cluster consists of, and what follows from them for its verdicts.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "conformance/catalogue.h"
#include "conformance/known_deviations.h"
#include "reports/claim.h"
#include "reports/reason.h"
#include "reports/results.h"

namespace kp::conformance {

// The lists in conformance/expected begin with this release. The catalogue ends with kNewestRelease.
inline constexpr int kOldestJudgedRelease = 29;
class ClusterRelease {
 public:
  ClusterRelease() = default;
  // `identity` is that of the API server, and `kubelets` are the versions of the nodes that take test pods.
  ClusterRelease(std::string_view identity, const std::vector<std::string>& kubelets);

  // Another API server behind the same address, as during an upgrade. The oldest release counts as the served one.
  void AddServer(std::string_view identity);

  // The minor number of the release whose behaviour the API server offers.
  std::optional<int64_t> served() const { return served_; }
  // "1.34.3" of "v1.34.3-eks-1234".
  const std::string& version() const { return version_; }

  // Lines for people; "" for a cluster of one release that can be judged.
  std::string ToText() const;
  // Why the kubelets are too old for the behaviour.
  std::optional<reports::Lack> Lacks(const Entry& entry) const;
  // Those of the API server's version, and those that the cluster's other releases may add.
  reports::AcceptanceEntries KnownBugs() const;
  // On a release that cannot be judged, a failure becomes inconclusive.
  void Reconsider(reports::TestResult& result) const;
  // Such a result prevents a pass.
  void Qualify(const reports::RunRecord& run, reports::Claim& claim) const;

 private:
  // "" if the release can be judged.
  std::string WhyUnjudged() const;
  bool Emulates() const;

  std::string version_;
  std::optional<int64_t> served_;
  std::set<std::string> other_versions_;  // of API servers
  std::string old_kubelet_;               // the oldest version, if its release is older than the served one
};

}  // namespace kp::conformance
