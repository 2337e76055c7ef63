#include "conformance/engine/release_survey.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "conformance/guest/served_release.h"

namespace kp::conformance {
namespace {

using reports::AcceptanceEntry;
using reports::Outcome;

const Entry& EntryNamed(const std::string& id) { return BuiltinCatalogue().entries.at(id); }

TEST(ClusterRelease, IsTheServedOneAndKeepsTheVersionOfTheBinary) {
  const ClusterRelease release("v1.34.3-eks-113cf36 serving 1.32 at host:6443", {});
  EXPECT_EQ(release.served(), 32);
  EXPECT_EQ(release.version(), "1.34.3");
  EXPECT_EQ(ServedRelease("v1.33.2+k3s1 at host:6443"), 33);
  EXPECT_EQ(ServedRelease("kube-apiserver v1.33.4; the rest: v1.33.0 of kubeproof, local processes"), 33);
  EXPECT_EQ(ServedRelease("kubeproof, local processes"), std::nullopt);
}

TEST(ClusterRelease, JudgesEveryReleaseForWhichKnownBugsAreListed) {
  EXPECT_FALSE(BuiltinDeviations("1." + std::to_string(kOldestJudgedRelease) + ".0").empty());
  EXPECT_TRUE(BuiltinDeviations("1." + std::to_string(kOldestJudgedRelease - 1) + ".0").empty());
}

TEST(ClusterRelease, KeepsAFailureOnlyInsideTheJudgedRange) {
  for (const auto& [identity, outcome] : {std::pair("v1.28.9 at h", Outcome::kInconclusive),
                                          {"v1.29.0 at h", Outcome::kFail},
                                          {"v1.37.9 at h", Outcome::kFail},
                                          {"v1.99.0 at h", Outcome::kInconclusive},
                                          {"v1.99.0 serving 1.37 at h", Outcome::kFail},
                                          {"unknown version at h", Outcome::kInconclusive}}) {
    reports::TestResult result{.outcome = Outcome::kFail};
    ClusterRelease(identity, {}).Reconsider(result);
    EXPECT_EQ(result.outcome, outcome) << identity;
  }
}

TEST(ClusterRelease, LeavesOutOnlyWhatAnOldKubeletLacks) {
  const ClusterRelease release("v1.34.3 at h", {"v1.34.3", "v1.32.1-eks-1", "v1.33.0"});
  EXPECT_EQ(release.Lacks(EntryNamed("pods/resize/containers-run-on"))->message,
            "needs kubelets of Kubernetes 1.33, but one is 1.32.1");
  EXPECT_EQ(release.Lacks(EntryNamed("pods/sidecar/must-be-ready-too")), std::nullopt);
  EXPECT_EQ(release.Lacks(EntryNamed("batch/job/counts-failures-by-index")), std::nullopt);
}

TEST(ClusterRelease, ToleratesTheBugsOfAnEmulatedReleaseWithoutRequiringThem) {
  const reports::AcceptanceEntries own = BuiltinDeviations("1.34.3");
  const reports::AcceptanceEntries mixed = ClusterRelease("v1.34.3 serving 1.31 at h", {}).KnownBugs();
  EXPECT_GT(mixed.size(), own.size());
  for (const AcceptanceEntry& bug : mixed) {
    EXPECT_TRUE(bug.if_stale == AcceptanceEntry::IfStale::kIgnore ||
                std::ranges::count(own, bug.rule, &AcceptanceEntry::rule) > 0)
        << bug.rule;
  }
  EXPECT_EQ(ClusterRelease("v1.34.3 at h", {"v1.34.3"}).KnownBugs().size(), own.size());
}

}  // namespace
}  // namespace kp::conformance
