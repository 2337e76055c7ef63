#include "chaos/run/run.h"

#include <optional>

#include "chaos/faults/await_healthy.h"
#include "chaos/run/driver.h"
#include "chaos/run/live_checker.h"
#include "chaos/run/workload_source.h"
#include "properties/workloads/key_space.h"

namespace kp::chaos {

Result<RunResult> Run(fixtures::Cluster& cluster, const RunOptions& options) {
  if (options.clients < 1) return Status(Code::kInvalidArgument, "expected at least one client");
  const std::string_view needed = options.workload.on_api ? "apiserver" : "store";
  if (!cluster.Has(needed)) {
    return Status(Code::kUnimplemented, "workload " + options.workload.name + " needs " + std::string(needed) +
                                            ", which this cluster does not offer");
  }
  if (Status able = CheckFaults(options.faults, cluster); !able.ok()) return able;
  RunResult result;
  Injector injector(cluster, options.seed);
  std::optional<LiveChecker> judge;
  if (options.until_bad) judge.emplace(options.workload.checkers);
  const auto observe = [&](const std::vector<history::Event>& events) {
    return (!judge || judge->Accepts(events)) && (!options.observe || options.observe(events));
  };
  Driver driver(cluster, {.clients = options.clients, .open = options.workload.open, .observe = observe}, injector);
  WorkloadSource load(options.workload, {.time = options.time, .rate = options.rate, .faults = options.faults},
                      options.seed);
  driver.Play(load);
  Series heal(kNemesisThread, {history::Event{.function = "heal"}});
  driver.Play(heal);
  if (!driver.stopped()) {
    result.recovered = AwaitHealthy(cluster, options.recovery);
    Series last(0, workloads::InOwnKeySpace(options.workload.last));
    if (result.recovered) driver.Play(last);
  }
  result.stopped = driver.stopped();
  // The effect of a fault is counted when it ends, and a driver that has stopped ends none.
  if (result.stopped) injector.HealAll();
  result.faults = injector.tallies();
  result.events = driver.TakeEvents();
  return result;
}

}  // namespace kp::chaos
