// Jobs and StatefulSets on real processes, from the requests until they are complete or ready.
#include "bindings/tools/bench/bench.h"
#include "bindings/tools/bench/create_all.h"
#include "bindings/tools/bench/workloads.h"
#include "fixtures/host/processes/cluster_cost.h"
#include "reference/api/views/job.h"
#include "reference/client/resources.h"
#include "reference/containers/host_features.h"

namespace kp::cli {
namespace {

using api::Obj;
using api::Value;

constexpr Duration kLongest = 120s;

Value JobOfOnePod(const std::string& name) {
  const Value once = TemplateOf(name, {"exit", "0"}).With({"spec", "restartPolicy"}, "Never");
  return Obj({{"apiVersion", "batch/v1"},
              {"kind", "Job"},
              {"metadata", Obj({{"name", name}})},
              {"spec", Obj({{"template", once}})}});
}

int64_t IsComplete(const Value& job) { return api::JobView(job).CompletionTime().empty() ? 0 : 1; }

struct JobsCost {
  double seconds = 0;
  double milliseconds = 0;  // of processor time a Job
};

Result<JobsCost> CompleteJobs(int nodes, int jobs) {
  auto cluster = fixtures::ProcessCluster::Start({.program = "/proc/self/exe", .nodes = nodes});
  if (!cluster.ok()) return cluster.status();
  if (Status ready = (*cluster)->AwaitReady(kLongest); !ready.ok()) return ready;
  WorkloadWatch complete(**cluster, client::kJobs, IsComplete);
  const double cpu = fixtures::ClusterCpuSeconds();
  const Time begin = (*cluster)->env().Now();
  const auto make = [](int i) { return NewObject{client::kJobs, JobOfOnePod("bench-" + std::to_string(i))}; };
  if (Status created = CreateAll(**cluster, jobs, make); !created.ok()) return created;
  if (Status completed = complete.Await(jobs, kLongest); !completed.ok()) return completed;
  const double seconds = Seconds((*cluster)->env().Now() - begin);
  return JobsCost{seconds, 1000 * (fixtures::ClusterCpuSeconds() - cpu) / jobs};
}

Result<double> StartStatefulSet(int replicas) {
  if (const Status able = containers::CanRunContainers(); !able.ok()) {
    return Status(Code::kNotFound, "needs real containers, and this host lacks " + able.message());
  }
  auto cluster = fixtures::ProcessCluster::Start({.program = "/proc/self/exe", .real_containers = true});
  if (!cluster.ok()) return cluster.status();
  if (Status ready = (*cluster)->AwaitReady(kLongest); !ready.ok()) return ready;
  WorkloadWatch ready(**cluster, client::kStatefulSets, ReadyReplicasOf);
  const Time begin = (*cluster)->env().Now();
  const auto make = [replicas](int) {
    return NewObject{client::kStatefulSets, WithoutPull(ReplicatedWorkload("StatefulSet", "bench", replicas))};
  };
  if (Status created = CreateAll(**cluster, 1, make); !created.ok()) return created;
  if (Status running = ready.Await(replicas, kLongest); !running.ok()) return running;
  return Seconds((*cluster)->env().Now() - begin);
}

}  // namespace

Result<Measures> BenchJobs(const BenchOptions& options) {
  const int nodes = options.quick ? 2 : 200;
  const int jobs = options.quick ? 10 : 1000;
  const std::string what = std::to_string(jobs) + " Jobs of one pod each to Complete";
  Measure time{what + ", " + std::to_string(nodes) + " nodes", "s"};
  Measure cpu{"processor time of each, all processes", "ms"};
  for (int i = 0; i < options.rounds; ++i) {
    const Result<JobsCost> cost = CompleteJobs(nodes, jobs);
    if (!cost.ok()) return cost.status();
    time.rounds.push_back(cost->seconds);
    cpu.rounds.push_back(cost->milliseconds);
  }
  return Measures{time, cpu};
}

Result<Measures> BenchStatefulSet(const BenchOptions& options) {
  const int replicas = options.quick ? 3 : 50;
  Measure time{"StatefulSet of " + std::to_string(replicas) + " to Ready, real containers", "s"};
  for (int i = 0; i < options.rounds; ++i) {
    const Result<double> seconds = StartStatefulSet(replicas);
    if (!seconds.ok()) return seconds.status();
    time.rounds.push_back(*seconds);
  }
  return Measures{time};
}

}  // namespace kp::cli
