#include "conformance/engine/sim_host.h"

#include <algorithm>

#include "chaos/api/component_doors.h"
#include "chaos/faults/nemesis.h"
#include "conformance/engine/fault_tally.h"
#include "conformance/engine/job_order.h"
#include "fixtures/backends/start_cluster.h"
#include "reference/api/schema.h"

namespace kp::conformance {

using conformance::Entry;
using conformance::Job;
using reports::Outcome;
using reports::TestResult;

namespace {

// What a failed test shows of the components' logs.
constexpr size_t kShownLogLines = 60;
constexpr size_t kShownDebugLines = 2000;  // asked for
// Where a fault took an answer that a test cannot do without, it meets other faults next.
constexpr uint64_t kMostAttempts = 8;

TestResult NotReady(const Job& job) { return FailedSetup(job, "the cluster was not ready in time"); }

TestResult RunInReadySim(fixtures::SimCluster& cluster, const ClusterShape& shape, const Entry& entry, const Job& job);

// Under faults, each test has a start of its own, for variety. The store alone starts too fast to gain anything.
bool SharesStart(const ClusterShape& shape, const Entry& entry) {
  return !shape.faults && shape.experiment.empty() && entry.area() != kStoreArea;
}

// This stops compiling when an option is added.
std::string KeyOfOptions(const fixtures::SimClusterOptions& options) {
  const auto& [seed, members, apiservers, nodes, managers, store_only, dns, static_pods, release, joining, cloud,
               storage_driver, device_driver, ingress, outside_identities, audited, way_to_api, least_severity,
               kept_draws, tls, metrics_ports, dual_stack, disabled_admission] = options;
  CHECK(!way_to_api && kept_draws == 0 && disabled_admission.empty());
  std::string key = std::to_string(seed) + " ";
  for (const int number : {members, apiservers, nodes, managers, release, static_cast<int>(least_severity)}) {
    key += std::to_string(number) + " ";
  }
  for (const bool flag : {store_only, dns, static_pods, joining, cloud, storage_driver, device_driver, ingress,
                          outside_identities, audited, tls, metrics_ports, dual_stack}) {
    key += flag ? '1' : '0';
  }
  return key;
}

class SimHost : public BackendHost {
 public:
  explicit SimHost(const ClusterShape& shape) : BackendHost(fixtures::Backend::kSim, shape) {}

  Status Survey() override {
    facts_.server = fixtures::SimulatedIdentity(shape_.release);
    api::RegistryOf(shape_.release);  // otherwise each worker would parse the schemas, and restore them after each test
    return ReadExperimentOf(shape_, experiment_);
  }
  // A cluster of a job's own is as large as its behaviour needs.
  Capabilities Offers(const Entry& entry) const override {
    return {{"nodes", std::max<int64_t>(shape_.nodes, NeededNodes(entry))},
            {"members", std::max<int64_t>(shape_.members, Needed(entry, "members"))},
            {"apiservers", std::max<int64_t>(1, Needed(entry, "apiservers"))},
            {"fast-time", 1},
            {"faults", 1},
            {"store", 1},
            {"alone", 1},
            {"disruption", 1},
            {"dns", 1},
            {HasTwoFamilies(shape_, entry) ? "dual-stack" : "single-stack", 1},
            {"ingress", 1},
            {"static-pods", 1},
            {"joining-node", 1},
            {"cloud", 1},
            {"load-balancer", 1},
            {"default-storage-class", 1},
            {"metrics-api", 1},
            {"network-policies", 1},
            {"storage-driver", 1},
            {"device-driver", 1},
            {"outside-identities", 1},
            {"audit-webhook", 1},
            {"metrics-ports", 1},
            {"identities", 1},
            {"logs", 1},
            {"simulated-runtime", 1},
            {"minor-release", shape_.release}};
  }
  Schedule MakeSchedule(const ScheduleRequest& request) override {
    const auto key = [this, &plan = request.plan](size_t index) {
      const PlannedJob planned = plan.At(index);
      return SimStartKey(shape_, *planned.entry, planned.job);
    };
    // This starts the cluster in a worker, for the next call of Run. A job has the same result without it.
    const auto prepare = [this, key, &plan = request.plan](size_t index) {
      const PlannedJob planned = plan.At(index);
      auto started = fixtures::StartCluster<fixtures::SimCluster>(SimOptions(shape_, *planned.entry, planned.job));
      prepared_key_ = key(index);
      prepared_ = started.ok() ? *std::move(started) : nullptr;
    };
    return InPlanOrder(request, *this, {key, prepare});
  }

  JobReport Run(const Job& job, const Entry& entry) override {
    if (experiment_ && !BreaksByItself(entry)) return RunUnderExperiment(job, entry);
    if (prepared_) {
      CHECK(std::exchange(prepared_key_, "used") == SimStartKey(shape_, entry, job));
      return RunInReadySim(*prepared_, shape_, entry, job);
    }
    Job attempt = job;
    while (true) {
      // tidy: allow start, because the result shows the log of a cluster that does not become ready
      fixtures::SimCluster cluster(SimOptions(shape_, entry, job));
      TestResult result = RunInSim(cluster, shape_, entry, attempt);
      if (!shape_.faults || result.outcome != Outcome::kInconclusive || ++attempt.salt == kMostAttempts) return result;
    }
  }

 private:
  TestResult RunUnderExperiment(const Job& job, const Entry& entry) const {
    const auto api = experiment_->BreaksApi() ? std::make_shared<chaos::BrokenApi>() : nullptr;
    fixtures::SimClusterOptions options = SimOptions(shape_, entry, job);
    options.members = std::max(options.members, experiment_->members);
    options.nodes = std::max(options.nodes, experiment_->nodes);
    if (api) options.way_to_api = chaos::ThroughDoors(api, /*guarded=*/false);
    const auto cluster = fixtures::StartCluster(options);
    if (!cluster.ok()) return NotReady(job);
    return conformance::RunUnderExperiment(*experiment_, **cluster, api.get(), job);
  }

  std::optional<chaos::Experiment> experiment_;
  std::unique_ptr<fixtures::SimCluster> prepared_;
  std::string prepared_key_;
};

TestResult RunBroken(fixtures::SimCluster& cluster, const Job& job) {
  chaos::Nemesis nemesis(cluster, {.seed = StableHash(job.behaviour.name(), job.seed) ^ job.salt});
  TestResult result = RunJob(job, cluster, DisturbanceOf(nemesis));
  NoteFaults(nemesis, result);
  for (const auto& [effect, count] : cluster.faults()->Effects()) {
    if (count > 0) result.timeline.push_back({{}, std::string(kFaultEffects), effect, std::to_string(count)});
  }
  return result;
}

void ShowLog(fixtures::SimCluster& cluster, runtime::Severity level, TestResult& result) {
  const auto& lines = cluster.world().log_lines();
  const size_t shown = level < runtime::Severity::kWarning ? kShownDebugLines : kShownLogLines;
  const size_t first = lines.size() > shown ? lines.size() - shown : 0;
  const Duration end = result.timeline.empty() ? Duration(0) : result.timeline.back().at;
  for (size_t i = first; i < lines.size(); ++i) result.timeline.push_back({end, "log", "line", lines[i]});
}

TestResult WithWorld(fixtures::SimCluster& cluster, const ClusterShape& shape, TestResult result) {
  if (cluster.has_tls())
    result.timeline.insert(result.timeline.begin(), {{}, std::string(kWorld), "tls", "on every connection"});
  if (result.outcome == Outcome::kFail) ShowLog(cluster, shape.log_level, result);
  return result;
}

TestResult RunInReadySim(fixtures::SimCluster& cluster, const ClusterShape& shape, const Entry& entry, const Job& job) {
  const bool has_nemesis = shape.faults && !BreaksByItself(entry);
  return WithWorld(cluster, shape, has_nemesis ? RunBroken(cluster, job) : RunJob(job, cluster));
}

}  // namespace

Disturbance DisturbanceOf(chaos::Nemesis& nemesis) {
  Disturbance disturbance;
  disturbance.gate.settle = [&] { return nemesis.Settle(); };
  disturbance.gate.spare = [&](std::string_view component) { nemesis.Spare(component); };
  disturbance.gate.overlapped = [&](Time since) { return nemesis.Overlapped(since); };
  disturbance.gate.resume = [&] { nemesis.Start(); };
  disturbance.begin = [&] { nemesis.Start(); };
  disturbance.end = [&] { return nemesis.Settle(); };
  disturbance.log = [&] { return nemesis.log(); };
  return disturbance;
}

fixtures::SimClusterOptions SimOptions(const ClusterShape& shape, const Entry& entry, const Job& job) {
  fixtures::SimClusterOptions options;
  const uint64_t own_seed = StableHash(job.behaviour.name(), job.seed);
  options.seed = SharesStart(shape, entry) ? job.seed : own_seed;
  options.tls =
      shape.tls == TlsChoice::kDrawn ? Random(own_seed).Fork("tls").Below(10) == 0 : shape.tls == TlsChoice::kAlways;
  options.least_severity = shape.log_level;
  options.members = static_cast<int>(std::max<int64_t>(shape.members, Needed(entry, "members")));
  options.nodes = static_cast<int>(std::max<int64_t>(shape.nodes, NeededNodes(entry)));
  // The caches of several API servers disagree for a moment, which is what histories look for.
  const int64_t apiservers = entry.area() == "histories" ? 2 : 1;
  options.apiservers = static_cast<int>(std::max(apiservers, Needed(entry, "apiservers")));
  options.dual_stack = HasTwoFamilies(shape, entry);
  options.dns = Needed(entry, "dns") > 0;
  options.ingress = Needed(entry, "ingress") > 0;
  options.static_pods = Needed(entry, "static-pods") > 0;
  options.joining = Needed(entry, "joining-node") > 0;
  options.cloud =
      Needed(entry, "cloud") + Needed(entry, "load-balancer") > 0 || entry.id.starts_with("services/load-balancer/");
  options.storage_driver = Needed(entry, "storage-driver") > 0;
  options.device_driver = Needed(entry, "device-driver") > 0;
  options.outside_identities = Needed(entry, "outside-identities") > 0;
  options.audited = Needed(entry, "audit-webhook") > 0;
  options.metrics_ports = Needed(entry, "metrics-ports") > 0;
  options.tls = options.tls && !options.outside_identities;
  options.store_only = entry.area() == kStoreArea;
  options.release = shape.release;
  return options;
}

std::string SimStartKey(const ClusterShape& shape, const Entry& entry, const Job& job) {
  return SharesStart(shape, entry) ? KeyOfOptions(SimOptions(shape, entry, job)) : "";
}

TestResult RunInSim(fixtures::SimCluster& cluster, const ClusterShape& shape, const Entry& entry, const Job& job) {
  return cluster.AwaitReady() ? RunInReadySim(cluster, shape, entry, job) : WithWorld(cluster, shape, NotReady(job));
}

std::unique_ptr<BackendHost> MakeSimHost(const ClusterShape& shape) { return std::make_unique<SimHost>(shape); }

}  // namespace kp::conformance
