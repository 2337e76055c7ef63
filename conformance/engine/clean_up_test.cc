#include "conformance/engine/clean_up.h"

#include <gtest/gtest.h>

#include "fixtures/backends/awaited_call.h"
#include "fixtures/backends/cluster/run_lease.h"
#include "fixtures/backends/simulated/sim_cluster.h"
#include "reference/client/resources.h"

namespace kp::conformance {
namespace {

using api::Obj;

const std::string kMark = "kubeproof-b4n5lt";

class CleanUpOfRuns : public testing::Test {
 protected:
  void SetUp() override {
    ASSERT_TRUE(cluster_.AwaitReady(30s));
    Create({client::kNamespaces, "", "", ""}, Obj({{"metadata", Obj({{"name", kMark + "-kp-a"}})}}));
  }

  void Create(const client::ObjectRef& collection, const api::Value& object) {
    const auto created = fixtures::AwaitCall(
        cluster_, [&](client::ObjectDone done) { cluster_.client().Create(collection, object, {}, std::move(done)); });
    ASSERT_TRUE(created.ok()) << created.status().message();
  }

  bool Exists(const client::ObjectRef& ref) {
    return fixtures::AwaitCall(cluster_, [&](client::ObjectDone done) { cluster_.client().Get(ref, std::move(done)); })
        .ok();
  }
  bool HasNamespace() { return Exists({client::kNamespaces, "", kMark + "-kp-a", ""}); }

  CleanUpEnd CleanUp(const std::string& mark) {
    return RemoveEndedRuns(cluster_, mark, kTimeToGo, [] { return false; }).value();
  }

  void Wait(Duration time) {
    cluster_.Pump([] { return false; }, time);
  }

  // A Lease whose holder has this error in its clock.
  void CreateLease(Duration skew) {
    Create(LeaseOf(""), Obj({{"metadata", Obj({{"name", kMark}, {"labels", LeaseLabelsOf(kMark)}})},
                             {"spec", Obj({{"holderIdentity", kMark},
                                           {"leaseDurationSeconds", 30},
                                           {"renewTime", FormatRfc3339Micro(cluster_.env().Wall() + skew)}})}}));
  }

  fixtures::SimCluster cluster_{{.seed = 1, .nodes = 0}};
};

TEST_F(CleanUpOfRuns, SparesARunThatRenewsItsLease) {
  const fixtures::RunLease lease(cluster_, LeaseOf(kMark), LeaseLabelsOf(kMark));
  Wait(2min);
  EXPECT_EQ(CleanUp("").in_progress, std::set{kMark});
  EXPECT_EQ(CleanUp(kMark).in_progress, std::set{kMark});
  EXPECT_TRUE(HasNamespace());
  EXPECT_FALSE(fixtures::IsLeaseLost(cluster_, LeaseOf(kMark)));
}

TEST_F(CleanUpOfRuns, SparesARunWhoseClockIsBehind) {
  CreateLease(-24h);
  std::optional<fixtures::RunLease> lease;
  runtime::Timer renewal(cluster_.env());
  renewal.Start(25s, [&] { lease.emplace(cluster_, LeaseOf(kMark)); });
  EXPECT_EQ(CleanUp("").in_progress, std::set{kMark});
  EXPECT_TRUE(HasNamespace());
}

TEST_F(CleanUpOfRuns, RemovesAKilledRunWhoseClockWasAhead) {
  CreateLease(24h);
  EXPECT_TRUE(CleanUp("").in_progress.empty());
  EXPECT_FALSE(HasNamespace());
  EXPECT_FALSE(Exists(LeaseOf(kMark)));
}

TEST_F(CleanUpOfRuns, RemovesARunWithoutALeaseOnlyByItsName) {
  const CleanUpEnd end = CleanUp("");
  EXPECT_EQ(end.unknown, std::set{kMark});
  EXPECT_FALSE(DescribeSpared(end, "").ok());
  EXPECT_TRUE(HasNamespace());
  EXPECT_TRUE(DescribeSpared(CleanUp(kMark), kMark).ok());
  EXPECT_FALSE(HasNamespace());
}

TEST_F(CleanUpOfRuns, ARunDoesNotTakeBackALeaseThatWasReleased) {
  const fixtures::RunLease lease(cluster_, LeaseOf(kMark), LeaseLabelsOf(kMark));
  Wait(10s);
  fixtures::ReleaseLease(cluster_, LeaseOf(kMark));
  Wait(10s);
  EXPECT_TRUE(fixtures::IsLeaseLost(cluster_, LeaseOf(kMark)));
}

}  // namespace
}  // namespace kp::conformance
