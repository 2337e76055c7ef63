// The back end of local processes: one cluster that all tests share, or one of a test's own.
#include <unistd.h>

#include <algorithm>

#include "chaos/api/component_doors.h"
#include "chaos/faults/nemesis.h"
#include "conformance/engine/clean_up.h"
#include "conformance/engine/container_lacks.h"
#include "conformance/engine/fault_tally.h"
#include "conformance/engine/job_order.h"
#include "conformance/guest/guest_run.h"
#include "fixtures/backends/processes/process_ingress.h"
#include "fixtures/backends/start_cluster.h"
#include "fixtures/host/processes/start_slot.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"
#include "reference/containers/host_features.h"
#include "reference/containers/kernel/cgroup.h"
#include "reference/containers/kernel/interruption.h"

namespace kp::conformance {

using conformance::Capabilities;
using conformance::Entry;
using conformance::Job;
using reports::TestResult;

namespace {

// A stock API server that is killed more often than this never serves.
constexpr Duration kStockRestart = 20s;

// The capabilities that the shared cluster lacks, and a cluster of a test's own has.
constexpr const char* kOfOwnCluster[] = {
    "alone", "faults", "ingress", "apiservers", "audit-webhook", "outside-identities", "metrics-ports", "joining-node"};

// How many stock control planes may start at once.
int StartSlots() { return std::max(1, static_cast<int>(sysconf(_SC_NPROCESSORS_ONLN)) / 2); }

TestResult SetupFailed(const Job& job, const Status& status) { return FailedSetup(job, status.message()); }

// Null for a behaviour that does not need it.
Result<std::unique_ptr<fixtures::ProcessIngress>> OfferIngressFor(const Entry& entry,
                                                                  fixtures::ProcessCluster& cluster) {
  if (Needed(entry, "ingress") == 0) return std::unique_ptr<fixtures::ProcessIngress>();
  auto offer = fixtures::ProcessIngress::Offer(cluster, {});
  const Status status = offer.ok() ? (*offer)->AwaitClass() : offer.status();
  if (!status.ok()) return status;
  return offer;
}

Status TryIpv6() {
  const auto network = containers::ClusterNetwork::Create(1);
  return network.ok() ? (*network)->AddIpv6() : network.status();
}

class ProcessHost : public BackendHost {
 public:
  explicit ProcessHost(const ClusterShape& shape) : BackendHost(fixtures::Backend::kProcess, shape) {
    if (shape.traced)
      facts_.remarks = "containers run without namespaces here, and have no " + std::string(containers::kLacksOfTraced);
  }

  Status Start(const std::vector<const Entry*>&) override {
    auto cluster = fixtures::StartCluster<fixtures::ProcessCluster>(OptionsFor(shape_.members, shape_.nodes));
    if (!cluster.ok()) return cluster.status();
    shared_ = std::move(*cluster);
    facts_.server = shared_->ServerIdentity() + (shape_.traced ? ", containers without namespaces" : "");
    // Under faults every test has its own cluster, and is expected to be slow.
    if (!stock_.any() || shape_.faults || experiment_) return Status::Ok();
    shared_settings_.mark = DrawMark(shared_->env().random());
    const auto has_own_cluster = [this](const Entry& entry) {
      return NeedsOwnCluster(entry) || NeedsMoreFamilies(entry);
    };
    guest_ = std::make_shared<GuestRun>(*shared_, shared_settings_,
                                        GuestOptions{.interrupted = containers::IsInterrupted,
                                                     .is_disposable = true,
                                                     .has_own_cluster = has_own_cluster,
                                                     .most_own_clusters = 4 * StartSlots()});
    return Status::Ok();
  }
  Capabilities Offers(const Entry& entry) const override {
    Capabilities offers = {{"nodes", std::max<int64_t>(shape_.nodes, NeededNodes(entry))},
                           {"members", shape_.members},
                           {"store", 1},
                           {"alone", 1},
                           {"disruption", 1},
                           {"dns", 1},
                           {"static-pods", 1},
                           {"default-storage-class", 1},
                           {"metrics-api", 1},
                           {"network-policies", 1},
                           {"identities", 1},
                           {"audit-webhook", 1},
                           {"outside-identities", 1},
                           {"metrics-ports", 1},
                           {"apiservers", std::max<int64_t>(shape_.apiservers, Needed(entry, "apiservers"))},
                           {"simulated-runtime", 1},
                           {"minor-release", stock_.any() ? stock_.release.minor : shape_.release}};
    offers[HasTwoFamilies(shape_, entry) ? "dual-stack" : "single-stack"] = 1;
    if (shape_.slow) offers["fast-time"] = 1;
    // These add-ons are parts of the bundled components.
    using enum fixtures::StockComponent;
    if (!fixtures::HasLocalStorage(stock_)) offers.erase("default-storage-class");
    if (stock_.Has(kKubelet)) offers["joining-node"] = 1;
    if (shape_.real_containers && !stock_.Has(kApiserver)) offers.erase("apiservers");
    if (stock_.Has(kApiserver)) offers.erase("metrics-api");
    if (shape_.real_containers) offers.erase("simulated-runtime");
    if (shape_.real_containers) offers["logs"] = 1;
    if (shape_.real_containers && shape_.etcd_servers.empty()) offers["ingress"] = 1;
    if (!shape_.etcd_servers.empty()) {
      for (const char* of_own_cluster : kOfOwnCluster) offers.erase(of_own_cluster);
      if (shape_.ip_family != "dual") offers.erase("dual-stack");
    } else {
      offers["faults"] = 1;
      offers["members"] = std::max<int64_t>(shape_.members, Needed(entry, "members"));
    }
    return offers;
  }
  Status Survey() override {
    Result<fixtures::StockOptions> stock = shape_.stock.Resolve();
    if (!stock.ok()) return stock.status();
    stock_ = *std::move(stock);
    // Bundled components beside stock ones may hide a known deviation, so a mix is a version of its own.
    const bool is_whole = std::ranges::includes(stock_.components, fixtures::StockControlPlane());
    if (stock_.any()) facts_.version = stock_.release.version.substr(1) + (is_whole ? "" : "+mixed");
    return ReadExperimentOf(shape_, experiment_);
  }
  Schedule MakeSchedule(const ScheduleRequest& request) override {
    Schedule schedule = guest_ ? AtPaceOf(guest_, request, *this) : InPlanOrder(request, *this);
    // Each test has its own cluster then, and stock components that restart keep a core busy.
    if (stock_.any() && !guest_ && request.workers == 0) schedule.pool.workers = fixtures::Cores();
    // On a busy machine a stock component may lose its Lease and exit. The cluster starts it again only while it is
    // pumped.
    schedule.before_job = [this] {
      if (stock_.any()) shared_->posix_env().RunFor(1ms);
      if (dual_stack_ != nullptr) dual_stack_->posix_env().RunFor(1ms);
    };
    return schedule;
  }
  JobReport Run(const Job& job, const Entry& entry) override {
    if (experiment_ && !BreaksByItself(entry)) return RunUnderExperiment(job, entry);
    if (NeedsOwnCluster(entry) || (NeedsMoreFamilies(entry) && dual_stack_ == nullptr))
      return RunAlone(job, entry, OwnOptionsFor(entry, shape_.members, shape_.nodes));
    fixtures::RemoteClusterOptions options = (NeedsMoreFamilies(entry) ? dual_stack_ : shared_)->ForWorkers();
    if (shape_.slow) options.capabilities.insert("fast-time");
    options.capabilities.insert("disruption");
    auto cluster = fixtures::StartCluster(std::move(options));
    if (!cluster.ok()) return SetupFailed(job, cluster.status());
    if (guest_ && !NeedsMoreFamilies(entry)) return guest_->Run(job, **cluster);
    // The names of an earlier run may still be in use there.
    Job salted = job;
    salted.salt = (*cluster)->env().random().Next();
    return RunJob(salted, **cluster);
  }
  std::optional<reports::Lack> Lacks(const Entry& entry) override {
    if (stock_.any() && entry.area() == kStoreArea) return "it checks the store and not Kubernetes";
    if (stock_.any() && Needed(entry, "ingress") + Needed(entry, "network-policies") > 0) {
      return "it checks a bundled add-on and not Kubernetes";
    }
    if (guest_ && NeedsMoreFamilies(entry) && !NeedsOwnCluster(entry) && !shape_.real_containers) ShareDualStack(entry);
    if (!shape_.real_containers) return std::nullopt;
    if (stock_.Has(fixtures::StockComponent::kKubelet)) {
      if (entry.id.starts_with("services/policies/")) return "nodes with stock kubelets enforce no NetworkPolicies";
      if (entry.id.starts_with("storage/volume/lies-where-")) return "the volumes of stock kubelets have no topology";
      if (HasTwoFamilies(shape_, entry)) return "nodes with stock kubelets have no IPv6";
      return std::nullopt;
    }
    if (!shape_.cni.empty() && entry.id.starts_with("services/policies/"))
      return "with --cni, the nodes enforce no NetworkPolicies";
    if (Needed(entry, "dual-stack") > 0) {
      if (!ipv6_)
        ipv6_ = shape_.traced ? Status(Code::kUnimplemented, "containers run without namespaces here, and have no IPv6")
                              : TryIpv6();
      if (!ipv6_->ok()) return ipv6_->message();
    }
    return LackOfContainers(entry.id, {shape_.traced, has_groups_});
  }
  ClusterFacts Facts() const override { return WithHealth(facts_, guest_, *this); }

 private:
  // A cluster of a test's own.
  Result<std::unique_ptr<fixtures::ProcessCluster>> StartReady(const Job& job,
                                                               fixtures::ProcessClusterOptions options) const {
    containers::Fd slot;
    if (stock_.any())
      slot = fixtures::TakeStartSlot(shared_->folder(), StartSlots(), StableHash(job.behaviour.name(), job.seed));
    return fixtures::StartCluster<fixtures::ProcessCluster>(std::move(options));
  }

  fixtures::ProcessClusterOptions OptionsFor(int members, int nodes) const {
    fixtures::ProcessClusterOptions options;
    options.members = members;
    options.nodes = nodes;
    options.mutant = ActiveMutant();
    options.real_containers = shape_.real_containers;
    options.traced = shape_.traced;
    options.static_pods = true;
    options.cni = shape_.cni;
    options.dual_stack = shape_.ip_family == "dual";
    options.release = shape_.release;
    options.apiservers = shape_.apiservers;
    options.stock = stock_;
    options.etcd = shape_.etcd_binary;
    options.breakable_store = !options.etcd.empty();
    for (std::string_view server : Split(shape_.etcd_servers, ',')) {
      ConsumePrefix(server, "http://");
      if (!server.empty()) options.etcd_servers.emplace_back(server);
    }
    return options;
  }

  bool NeedsMoreFamilies(const Entry& entry) const {
    return HasTwoFamilies(shape_, entry) && shape_.ip_family != "dual";
  }

  // Stock components start slowly, so the tests with IPv6 share a second cluster. If it fails, each starts its own.
  void ShareDualStack(const Entry& entry) {
    if (std::exchange(has_tried_dual_stack_, true)) return;
    auto started = fixtures::StartCluster<fixtures::ProcessCluster>(OwnOptionsFor(entry, shape_.members, shape_.nodes));
    if (started.ok()) dual_stack_ = std::move(*started);
  }

  bool NeedsOwnCluster(const Entry& entry) const {
    const auto needs = [&](const char* capability) { return Needed(entry, capability) > 0; };
    return shape_.faults || NeededNodes(entry) > shape_.nodes || Needed(entry, "members") > shape_.members ||
           std::ranges::any_of(kOfOwnCluster, needs);
  }

  fixtures::ProcessClusterOptions OwnOptionsFor(const Entry& entry, int members, int nodes) const {
    fixtures::ProcessClusterOptions options = OptionsFor(std::max(members, static_cast<int>(Needed(entry, "members"))),
                                                         std::max(nodes, static_cast<int>(NeededNodes(entry))));
    options.apiservers = std::max(options.apiservers, static_cast<int>(Needed(entry, "apiservers")));
    options.dual_stack = HasTwoFamilies(shape_, entry);
    options.store_only = entry.area() == kStoreArea;
    // Only such a store has links that a test can cut.
    options.breakable_store |= !options.store_only && Needed(entry, "members") > 1 && Needed(entry, "fast-time") > 0;
    options.audited = Needed(entry, "audit-webhook") > 0;
    options.outside_identities = Needed(entry, "outside-identities") > 0;
    options.metrics = Needed(entry, "metrics-ports") > 0;
    options.joining = Needed(entry, "joining-node") > 0;
    return options;
  }

  // On a cluster of its own, which it may break.
  TestResult RunAlone(const Job& job, const Entry& entry, fixtures::ProcessClusterOptions options) const {
    auto started = StartReady(job, std::move(options));
    if (!started.ok()) return SetupFailed(job, started.status());
    fixtures::ProcessCluster& cluster = **started;
    const auto ingress = OfferIngressFor(entry, cluster);
    if (!ingress.ok()) return SetupFailed(job, ingress.status());
    if (!shape_.faults || BreaksByItself(entry)) return RunJob(job, cluster);
    chaos::NemesisOptions nemesis_options{.seed = StableHash(job.behaviour.name(), job.seed)};
    if (stock_.any()) {
      nemesis_options.schedule.slow_restart = kStockRestart;
      nemesis_options.recovery = fixtures::kStockStartTimeout;
    }
    chaos::Nemesis nemesis(cluster, std::move(nemesis_options));
    Disturbance disturbance = DisturbanceOf(nemesis);
    for (std::function<bool()>* heal : {&disturbance.gate.settle, &disturbance.end}) {
      *heal = [&, heal_faults = *heal] {
        return heal_faults() && cluster.AwaitStockComponents(fixtures::kStockStartTimeout).ok();
      };
    }
    TestResult result = RunJob(job, cluster, disturbance);
    NoteFaults(nemesis, result);
    return result;
  }

  TestResult RunUnderExperiment(const Job& job, const Entry& entry) const {
    const auto api = experiment_->BreaksApi() ? std::make_shared<chaos::BrokenApi>() : nullptr;
    fixtures::ProcessClusterOptions options = OwnOptionsFor(entry, experiment_->members, experiment_->nodes);
    options.breakable_store = true;
    if (api) options.way_to_api = chaos::ThroughDoors(api, /*guarded=*/true);
    auto started = StartReady(job, std::move(options));
    if (!started.ok()) return SetupFailed(job, started.status());
    const auto ingress = OfferIngressFor(entry, **started);
    if (!ingress.ok()) return SetupFailed(job, ingress.status());
    return conformance::RunUnderExperiment(*experiment_, **started, api.get(), job);
  }

  fixtures::StockOptions stock_;
  std::optional<chaos::Experiment> experiment_;
  const bool has_groups_ = !containers::FindWritableHierarchies().empty();
  std::optional<Status> ipv6_;  // why real containers have none
  std::unique_ptr<fixtures::ProcessCluster> shared_;
  std::unique_ptr<fixtures::ProcessCluster> dual_stack_;
  bool has_tried_dual_stack_ = false;
  TestSettings shared_settings_ = settings_;  // Only tests on the shared cluster get a mark.
  std::shared_ptr<GuestRun> guest_;           // with stock components
};

}  // namespace

std::unique_ptr<BackendHost> MakeProcessHost(const ClusterShape& shape) { return std::make_unique<ProcessHost>(shape); }

}  // namespace kp::conformance
