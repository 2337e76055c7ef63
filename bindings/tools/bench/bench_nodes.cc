// Many simulated nodes: Deployments on real processes, from the requests until all of their pods are Ready.
#include "bindings/tools/bench/bench.h"
#include "bindings/tools/bench/create_all.h"
#include "bindings/tools/bench/workloads.h"
#include "fixtures/backends/stores/store_group.h"
#include "fixtures/host/processes/cluster_cost.h"
#include "reference/client/resources.h"

namespace kp::cli {
namespace {

struct Load {
  int nodes = 0;
  int deployments = 0;
  int pods_of_each = 0;
  int pods() const { return deployments * pods_of_each; }
};

struct Cost {
  double pods_a_second = 0;
  double milliseconds = 0;  // of processor time a pod
  double megabytes = 0;
};

// On a cluster of its own: what is left of others would slow it down.
Result<Cost> OneRound(const Load& load, fixtures::ProcessClusterOptions options) {
  options.program = "/proc/self/exe";
  options.nodes = load.nodes;
  auto cluster = fixtures::ProcessCluster::Start(options);
  if (!cluster.ok()) return cluster.status();
  if (Status ready = (*cluster)->AwaitReady(300s); !ready.ok()) return ready;
  WorkloadWatch ready(**cluster, client::kDeployments, ReadyReplicasOf);
  const double cpu = fixtures::ClusterCpuSeconds();
  const Time begin = (*cluster)->env().Now();
  const auto make = [&load](int i) {
    return NewObject{client::kDeployments,
                     ReplicatedWorkload("Deployment", "bench-" + std::to_string(i), load.pods_of_each)};
  };
  if (Status created = CreateAll(**cluster, load.deployments, make); !created.ok()) return created;
  if (Status running = ready.Await(load.pods(), 600s); !running.ok()) return running;
  return Cost{.pods_a_second = load.pods() / Seconds((*cluster)->env().Now() - begin),
              .milliseconds = 1000 * (fixtures::ClusterCpuSeconds() - cpu) / load.pods(),
              .megabytes = fixtures::ClusterMegabytes()};
}

// The stock control plane, with the same simulated nodes.
Result<Cost> StockRound(const Load& load, const BenchOptions& bench) {
  fixtures::ProcessClusterOptions options;
  options.stock = bench.stock;
  options.stock.rate_limits = false;
  if (bench.etcd.empty()) return OneRound(load, options);
  const auto folder = fixtures::GuardedFolder::Make("/proc/self/exe");
  if (!folder.ok()) return folder.status();
  runtime::posix::PosixEnv env({.name = "bench"});
  const auto etcd = fixtures::StoreGroup::Start(
      env, {.kind = fixtures::StoreKind::kEtcd, .folder = (*folder)->path(), .program = bench.etcd});
  if (!etcd.ok()) return etcd.status();
  options.etcd_servers = (*etcd)->endpoints();
  return OneRound(load, options);
}

Result<Measures> Measured(const BenchOptions& options, const Load& load) {
  const std::string what = std::to_string(load.pods()) + " pods to Running, " + std::to_string(load.nodes) + " nodes";
  Measure rate{what, "pods/s"};
  Measure cpu{"processor time of each, all processes", "ms"};
  Measure memory{"proportional set size of all processes", "MB"};
  for (int i = 0; i < options.rounds; ++i) {
    const Result<Cost> round = OneRound(load, {});
    if (!round.ok()) return round.status();
    rate.rounds.push_back(round->pods_a_second);
    cpu.rounds.push_back(round->milliseconds);
    memory.rounds.push_back(round->megabytes);
    if (!options.stock.Has(fixtures::StockComponent::kScheduler)) continue;
    const Result<Cost> peer = StockRound(load, options);
    if (!peer.ok()) return Status(peer.status().code(), "the stock control plane: " + peer.status().message());
    rate.peer.push_back(peer->pods_a_second);
    cpu.peer.push_back(peer->milliseconds);
    memory.peer.push_back(peer->megabytes);
  }
  return Measures{rate, cpu, memory};
}

// More than a hundred nodes share a process.
constexpr Load kQuick = {.nodes = 101, .deployments = 2, .pods_of_each = 100};

}  // namespace

Result<Measures> BenchNodes(const BenchOptions& options) {
  return Measured(options, options.quick ? kQuick : Load{1000, 1, 10'000});
}

// The largest cluster that Kubernetes is made for: https://kubernetes.io/docs/setup/best-practices/cluster-large/
Result<Measures> BenchScale(const BenchOptions& options) {
  BenchOptions alone = options;
  alone.stock = {};
  const int pods = options.pods > 0 ? static_cast<int>(options.pods) : kScalePods;
  const Load load = {
      .nodes = std::max(pods / 30, kQuick.nodes), .deployments = (pods + 249) / 250, .pods_of_each = 250};
  return Measured(alone, options.quick ? kQuick : load);
}

}  // namespace kp::cli
