// Behaviours while their cluster is upgraded. A test meets one step each time that it waits for something, and is
// repeated on new clusters until it has met all steps, there and back.
#include <utility>

#include "chaos/experiments/upgrade/upgrade_rounds.h"
#include "conformance/engine/sim_host.h"
#include "fixtures/backends/start_cluster.h"
#include "reference/base/mutant.h"

namespace kp::conformance {

using conformance::Entry;
using conformance::Job;
using reports::Outcome;
using reports::TestResult;

namespace {

// Where a step took an answer that the test cannot do without, it comes at another moment next.
constexpr uint64_t kMostMoments = 8;

Disturbance DisturbanceOf(chaos::UpgradeRounds& rounds) {
  Disturbance disturbance;
  disturbance.gate.settle = [&] { return rounds.Settle(); };
  disturbance.gate.spare = [&](std::string_view) { rounds.SpareKubelets(); };
  disturbance.gate.overlapped = [&](Time since) { return rounds.Overlapped(since); };
  disturbance.gate.resume = [&] { rounds.Start(); };
  disturbance.begins_after_setup = true;
  disturbance.begin = [&] { rounds.Start(); };
  disturbance.end = [&] { return rounds.End(); };
  disturbance.log = [&] { return rounds.TakeLog(); };
  return disturbance;
}

class UpgradeHost : public BackendHost {
 public:
  explicit UpgradeHost(std::unique_ptr<BackendHost> usual)
      : BackendHost(usual->backend(), usual->shape()), usual_(std::move(usual)) {
    facts_.server = KubernetesVersion(shape_.release) + " to " + KubernetesVersion(shape_.upgrade_to) + " of kubeproof";
  }

  Capabilities Offers(const Entry& entry) const override { return usual_->Offers(entry); }

  std::optional<reports::Lack> Lacks(const Entry& entry) override {
    if (entry.area() == kStoreArea) return "the store is not upgraded";
    if (BreaksByItself(entry)) return "it stops components itself";
    Capabilities afterwards = Offers(entry);
    afterwards["minor-release"] = shape_.upgrade_to;
    return NotApplicable(entry, name(), afterwards);
  }

  JobReport Run(const Job& job, const Entry& entry) override {
    Job attempt = job;
    for (size_t first = 0;;) {
      const Result<std::unique_ptr<fixtures::Cluster>> cluster = MakeClusterFor(job, entry);
      if (!cluster.ok()) return FailedSetup(job, cluster.status().message());
      chaos::UpgradeRounds rounds(**cluster, shape_.release, shape_.upgrade_to,
                                  StableHash(job.behaviour.name(), job.seed) + first * kMostMoments + attempt.salt);
      if (!rounds.SkipTo(first)) return FailedSetup(job, "it is not healthy " + rounds.When());
      TestResult result = RunJob(attempt, **cluster, DisturbanceOf(rounds));
      if (result.outcome == Outcome::kInconclusive && ++attempt.salt < kMostMoments) continue;
      if (result.outcome == Outcome::kFail) result.message = rounds.When() + ": " + result.message;
      if (result.outcome != Outcome::kPass || !rounds.Left()) return result;
      first = *rounds.Left();
      attempt.salt = 0;
    }
  }

 private:
  Result<std::unique_ptr<fixtures::Cluster>> MakeClusterFor(const Job& job, const Entry& entry) const {
    const fixtures::SimClusterOptions options = SimOptions(shape_, entry, job);
    if (backend() == fixtures::Backend::kSim) return fixtures::StartCluster(options);
    return fixtures::StartCluster(fixtures::ProcessClusterOptions{.members = options.members,
                                                                  .nodes = options.nodes,
                                                                  .mutant = ActiveMutant(),
                                                                  .release = options.release,
                                                                  .static_pods = options.static_pods,
                                                                  .dual_stack = options.dual_stack});
  }

  const std::unique_ptr<BackendHost> usual_;
};

}  // namespace

std::unique_ptr<BackendHost> MakeUpgradeHost(std::unique_ptr<BackendHost> usual) {
  return std::make_unique<UpgradeHost>(std::move(usual));
}

}  // namespace kp::conformance
