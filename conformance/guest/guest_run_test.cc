#include "conformance/guest/guest_run.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "conformance/guest/direct_call.h"
#include "conformance/test_image.h"
#include "fixtures/backends/simulated/sim_cluster.h"

namespace kp::conformance {
namespace {

using api::Obj;
using api::Value;
using reports::Outcome;
using reports::TestResult;
using testing::HasSubstr;

constexpr char kRunMark[] = "kubeproof-7x2kfq";

Value ObjectNamed(const char* name) { return Obj({{"metadata", Obj({{"name", name}})}}); }

void CreatesConfigMap(Context& t) { t.MustCreate(client::kConfigMaps, ObjectNamed("a")); }
void CreatesAccount(Context& t) { t.MustCreate(client::kServiceAccounts, ObjectNamed("a")); }
void LeavesFinalizer(Context& t) {
  t.MustCreate(client::kConfigMaps, ObjectNamed("a").With({"metadata", "finalizers"}, api::Arr({"example.com/hold"})));
}
void RunsStubbornPod(Context& t) {
  const Value spec =
      TestPodSpec(api::Arr({TestContainer("c", {"stubborn"})})).With("terminationGracePeriodSeconds", 600);
  t.MustCreate(client::kPods, ObjectNamed("p").With("spec", spec));
  t.EventuallyObject(client::kPods, "p", "it runs",
                     [](const Value& p) { return p["status"]["phase"] == Value("Running"); });
}
void TimesOut(Context& t) {
  t.Eventually("the impossible", [] { return false; });
}
// The controller manager is paused for most of the wait, so that it reacts late.
void TimesOutUnderLoad(Context& t) {
  EXPECT_TRUE(t.cluster().faults()->Pause("controller-manager-0").ok());
  t.Sleep(20s);
  EXPECT_TRUE(t.cluster().faults()->Resume("controller-manager-0").ok());
  TimesOut(t);
}
void TimesOutAfterSlowNamespace(Context& t) {
  const Value held = ObjectNamed("a").With({"metadata", "finalizers"}, api::Arr({"other.io/hold"}));
  t.MustCreate(client::kConfigMaps, held);
  t.MustDelete(client::kNamespaces, t.ns());
  t.Sleep(40s);
  t.MustPatch(client::kConfigMaps, "a", client::PatchType::kMerge, held.With({"metadata", "finalizers"}, nullptr));
  TimesOut(t);
}
void FailsUnderLoad(Context& t) {
  EXPECT_THROW(TimesOutUnderLoad(t), TestEnd);
  t.ExpectEq(1, 2, "the number");
}

class GuestRunTest : public testing::Test {
 protected:
  void SetUp() override { ASSERT_TRUE(cluster_.AwaitReady(30s)); }

  // Runs `count` tests with this body, one at a time, and returns their final results and those of the outages.
  std::vector<TestResult> RunTests(const Entry& entry, size_t count, void (*body)(Context&)) {
    std::map<size_t, const Entry*> tests;
    for (size_t i = 0; i < count; ++i) tests[i] = &entry;
    guest_.Begin({&entry}, {&entry}, hooks_);
    guest_.Add(tests);
    std::vector<TestResult> results;
    const Time end = cluster_.env().Now() + 1h;
    while (guest_.Poll() && cluster_.env().Now() < end) {
      const std::optional<size_t> next = guest_.Next();
      if (!next) {
        cluster_.Pump([] { return false; }, 1s);
        continue;
      }
      ++attempts_;
      const Time began = cluster_.env().Now();
      JobReport report = guest_.Run({.behaviour = {.id = entry.id, .body = body}}, cluster_);
      report.was_killed = is_killed_;
      report.result.duration = cluster_.env().Now() - began;
      if (note_faults_) note_faults_(report, began);
      if (auto judged = guest_.Judge(*next, std::move(report))) results.push_back(std::move(*judged));
    }
    guest_.CheckFailures();
    guest_.Finish();
    for (TestResult& outage : guest_.Outages("remote")) results.push_back(std::move(outage));
    return results;
  }

  size_t NamespacesOfTests(Duration after) {
    cluster_.Pump([] { return false; }, after);
    const Value list = ReadDirectly(cluster_, "/api/v1/namespaces");
    return static_cast<size_t>(std::ranges::count_if(list["items"].items(), [](const Value& ns) {
      return ns["metadata"]["name"].AsString().starts_with(std::string(kRunMark) + "-kp-");
    }));
  }

  static size_t Passes(const std::vector<TestResult>& results) {
    return static_cast<size_t>(std::ranges::count(results, Outcome::kPass, &TestResult::outcome));
  }

  const Entry api_{.id = "api/a/b"};
  const Entry pods_{.id = "pods/a/b", .needs = {{"nodes", 1}}};
  const Entry alone_{.id = "apps/a/b"};
  fixtures::SimCluster cluster_{{.seed = 1, .nodes = 2}};
  const TestSettings settings_{.mark = kRunMark};
  GuestRun guest_{
      cluster_,
      settings_,
      {.has_own_cluster = [this](const Entry& entry) { return &entry == &alone_; }, .most_own_clusters = 1}};
  GuestRun::Hooks hooks_;
  bool is_killed_ = false;
  std::function<void(JobReport&, Time began)> note_faults_;
  int attempts_ = 0;
};

TEST_F(GuestRunTest, AnInjectedFaultIsNoOverloadThatExcusesATimeout) {
  note_faults_ = [](JobReport& report, Time began) { report.disturbances = {{began, began + 21s}}; };
  const std::vector<TestResult> results = RunTests(api_, 1, TimesOutUnderLoad);
  ASSERT_EQ(results.size(), 1U);
  EXPECT_EQ(results[0].outcome, Outcome::kFail);
  EXPECT_EQ(attempts_, 1);
}

TEST_F(GuestRunTest, NoTestFollowsAFaultFromWhichTheClusterHasNotRecovered) {
  note_faults_ = [](JobReport& report, Time) { report.lost_recovery = "etcd is not ready"; };
  const std::vector<TestResult> results = RunTests(api_, 3, CreatesConfigMap);
  EXPECT_EQ(attempts_, 1);
  EXPECT_EQ(results.back().outcome, Outcome::kFail);
  EXPECT_THAT(results.back().message, HasSubstr("did not recover from the faults: etcd is not ready"));
}

TEST_F(GuestRunTest, PassesAnEmptiedNamespaceOn) {
  EXPECT_EQ(Passes(RunTests(api_, 3, CreatesConfigMap)), 3U);
  EXPECT_EQ(NamespacesOfTests(10s), 1U);
}

TEST_F(GuestRunTest, DeletesANamespaceWithOtherTraces) {
  EXPECT_EQ(Passes(RunTests(api_, 3, CreatesAccount)), 3U);
  EXPECT_EQ(NamespacesOfTests(10s), 0U);
}

TEST_F(GuestRunTest, RemovesTheFinalizersOfATest) {
  EXPECT_EQ(Passes(RunTests(api_, 2, LeavesFinalizer)), 2U);
  EXPECT_EQ(NamespacesOfTests(10s), 0U);
}

TEST_F(GuestRunTest, RemovesPodsWithoutTheirGracePeriod) {
  EXPECT_EQ(Passes(RunTests(pods_, 1, RunsStubbornPod)), 1U);
  EXPECT_EQ(NamespacesOfTests(30s), 0U);
}

TEST_F(GuestRunTest, StopsBeforeTooManyNamespacesAreTerminating) {
  const auto leaves_foreign_finalizer = [](Context& t) {
    t.MustCreate(client::kConfigMaps, ObjectNamed("a").With({"metadata", "finalizers"}, api::Arr({"other.io/hold"})));
  };
  const std::vector<TestResult> results = RunTests(api_, 40, leaves_foreign_finalizer);
  EXPECT_LE(NamespacesOfTests(0s), size_t{kMostTerminatingNamespaces});
  EXPECT_GT(Passes(results), 10U);
  EXPECT_EQ(results.back().id, "cluster/health/namespaces");
  EXPECT_THAT(results.back().message, HasSubstr("other.io/hold"));
}

TEST_F(GuestRunTest, ATimeoutOnAHealthyClusterIsAFailure) {
  const std::vector<TestResult> results = RunTests(pods_, 1, TimesOut);
  ASSERT_EQ(results.size(), 1U) << results.back().message;
  EXPECT_EQ(results[0].outcome, Outcome::kFail);
  EXPECT_EQ(attempts_, 1);
}

TEST_F(GuestRunTest, ATestThatIsKilledWithItsOwnClusterIsRepeatedOnceAndThenInconclusive) {
  is_killed_ = true;
  EXPECT_EQ(RunTests(alone_, 1, TimesOut).at(0).outcome, Outcome::kInconclusive);
  EXPECT_EQ(attempts_, 2);
}

TEST_F(GuestRunTest, ATestThatIsKilledOnTheHealthySharedClusterFails) {
  is_killed_ = true;
  EXPECT_EQ(RunTests(api_, 1, TimesOut).at(0).outcome, Outcome::kFail);
}

TEST_F(GuestRunTest, AWaitThatTimesOutOnATestsOwnClusterFails) {
  EXPECT_EQ(RunTests(alone_, 1, TimesOut).at(0).outcome, Outcome::kFail);
}

TEST_F(GuestRunTest, ATimeoutUnderLoadIsRepeatedOnceAndThenInconclusive) {
  const std::vector<TestResult> results = RunTests(api_, 1, TimesOutUnderLoad);
  ASSERT_EQ(results.size(), 1U) << results.back().message;
  EXPECT_EQ(results[0].outcome, Outcome::kInconclusive);
  EXPECT_THAT(results[0].message, HasSubstr("measured during the test: a controller's reaction took up to "));
  EXPECT_EQ(attempts_, 2);
}

TEST_F(GuestRunTest, AnExpectedTimeoutIsNotRepeatedUnderLoad) {
  hooks_.is_known_failure = [](const TestResult&) { return true; };
  EXPECT_EQ(RunTests(pods_, 1, TimesOutUnderLoad).back().outcome, Outcome::kFail);
  EXPECT_EQ(attempts_, 1);
  EXPECT_EQ(guest_.health().nodes, 0);
}

TEST_F(GuestRunTest, ASlowNamespaceExcusesATestOfNamespaces) {
  const TestResult result = RunTests({.id = "namespaces/a/b"}, 1, TimesOutAfterSlowNamespace).back();
  EXPECT_EQ(result.outcome, Outcome::kInconclusive);
  EXPECT_THAT(result.message, HasSubstr("deleting a namespace took up to "));
}

TEST_F(GuestRunTest, ASlowNamespaceExcusesNoOtherTest) {
  EXPECT_EQ(RunTests(api_, 1, TimesOutAfterSlowNamespace).back().outcome, Outcome::kFail);
}

TEST_F(GuestRunTest, AWrongValueUnderLoadIsAFailure) {
  const std::vector<TestResult> results = RunTests(api_, 1, FailsUnderLoad);
  ASSERT_EQ(results.size(), 1U) << results.back().message;
  EXPECT_EQ(results[0].outcome, Outcome::kFail);
}

struct Breakage {
  const char* process;
  const char* component;
  const char* words;
  int attempts;  // of three tests
};

class BrokenClusterTest : public GuestRunTest, public testing::WithParamInterface<Breakage> {};

TEST_P(BrokenClusterTest, FailsWithItsCause) {
  ASSERT_TRUE(cluster_.faults()->Kill(GetParam().process).ok());
  const std::vector<TestResult> results = RunTests(pods_, 3, TimesOut);
  ASSERT_EQ(results.size(), static_cast<size_t>(GetParam().attempts) + 1) << results.back().message;
  for (const TestResult& result : results) EXPECT_EQ(result.outcome, Outcome::kFail) << result.message;
  EXPECT_EQ(results.back().id, "cluster/health/" + std::string(GetParam().component));
  EXPECT_THAT(results.back().message, HasSubstr(GetParam().words));
}

INSTANTIATE_TEST_SUITE_P(Processes, BrokenClusterTest,
                         testing::Values(Breakage{"scheduler-0", "scheduler", "the scheduler does not work", 1},
                                         Breakage{"controller-manager-0", "controller-manager",
                                                  "none of its controllers reacted", 1},
                                         Breakage{"kubelet-node-2", "kubelet", "node-2", 3}));

TEST(PodTestsAtOnce, AreFewerWhilePodsStartSlowly) {
  EXPECT_EQ(PodTestsAtOnce(2, 2s), 10);
  EXPECT_EQ(PodTestsAtOnce(100, 2s), 12);
  EXPECT_EQ(PodTestsAtOnce(2, 12s), 5);
  EXPECT_EQ(PodTestsAtOnce(2, 5min), 2);
}

TEST(OverloadDuring, NeedsSlowReactionsForAFifthOfThePeriod) {
  const auto at = [](Duration time) { return Time(time); };
  const ReactionTimes times = {{Reaction::kWrite, at(0s), at(2s)},
                               {Reaction::kPodStart, at(10s), at(19s)},
                               {Reaction::kPodStart, at(100s), at(115s)},
                               {Reaction::kController, at(101s), at(114s)}};
  EXPECT_EQ(OverloadDuring(times, at(0s), at(90s)), "");
  EXPECT_EQ(OverloadDuring(times, at(30s), at(120s)), "") << "reactions at the same time count once";
  EXPECT_EQ(OverloadDuring(times, at(60s), at(120s)),
            "a controller's reaction took up to 13s, starting a pod took up to 15s");
  EXPECT_EQ(OverloadDuring(times, at(116s), at(120s)), "");
}

}  // namespace
}  // namespace kp::conformance
