// Workloads and faults by name, run as `kubeproof history record` does.
#include <cstdio>

#include "bindings/python/core/held_cluster.h"
#include "bindings/python/core/history.h"
#include "bindings/python/core/method.h"
#include "chaos/run/run.h"
#include "properties/workloads/key_space.h"

namespace kp::python {
namespace {

// How many events pass before Ctrl-C takes effect.
constexpr int kStopPeriod = 500;

// Keeps the history: [number of its events, names of the workload's checkers, whether the cluster recovered,
// [name, number of effects] for each fault]
api::Value Run(Session& session, int64_t number, const HeldCluster& held, const std::string& workload,
               const std::string& faults, int clients, double seconds, double rate, uint64_t seed) {
  chaos::RunOptions options{.workload = Must(workloads::FindWorkload(workload)),
                            .faults = Must(chaos::ParseFaults(faults)),
                            .clients = clients,
                            .time = FromSeconds(seconds),
                            .rate = rate,
                            .seed = seed,
                            .until_bad = true};
  options.observe = [&session, &held, seen = 0](const auto&) mutable {
    if (++seen % kStopPeriod != 0) return true;
    TurnRealClusters(session, *held);
    return !session.IsStopped();
  };
  workloads::FreshKeySpace key_space(held->cluster());
  chaos::RunResult done = Must(chaos::Run(held->cluster(), options));
  if (const Status deleted = key_space.DeleteObjects(); !deleted.ok()) {
    std::fprintf(stderr, "kubeproof: left behind: %s\n", deleted.message().c_str());
  }
  const size_t count = done.events.size();
  session.Keep(number, std::make_shared<History>(std::move(done.events)));
  const std::vector<std::string>& checkers = options.workload.checkers;
  std::vector<api::Value> effects;
  for (const chaos::FaultSpec& fault : options.faults)
    effects.push_back(api::Arr({fault.name(), done.faults[fault.name()].bit}));
  return api::Arr({count, api::Value::Array({checkers.begin(), checkers.end()}), done.recovered,
                   api::Value::Array(std::move(effects))});
}

api::Value Workloads(Session&) {
  std::vector<api::Value> names;
  for (const workloads::Workload& workload : workloads::Workloads()) {
    names.push_back(api::Arr({workload.name, workload.summary}));
  }
  return api::Value::Array(std::move(names));
}

}  // namespace

void AddRuns(Methods& methods) {
  methods["run"] = MethodOf(Run);
  methods["workloads"] = MethodOf(Workloads);
}

}  // namespace kp::python
