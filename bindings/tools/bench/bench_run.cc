// How many operations a run plays, records and judges in a second of processor time, wire and store included.
#include <algorithm>
#include <tuple>

#include "bindings/tools/bench/bench.h"
#include "chaos/run/judge.h"
#include "chaos/run/run.h"
#include "fixtures/backends/simulated/sim_cluster.h"

namespace kp::cli {
namespace {

struct Cost {
  double played = 0;  // operations per second of processor
  double judged = 0;
};

struct Shape {
  uint64_t seed;
  int members;
  std::string faults;
  Duration time;
  bool online = false;  // judged while it runs
};

Result<Cost> MeasureRun(const Shape& shape) {
  fixtures::SimCluster cluster({.seed = shape.seed, .members = shape.members, .store_only = true});
  if (!cluster.AwaitReady()) return Status(Code::kDeadlineExceeded, "the simulated store does not get ready");
  chaos::RunOptions options{.workload = *workloads::FindWorkload("register"), .time = shape.time, .seed = shape.seed};
  options.faults = *chaos::ParseFaults(shape.faults);
  options.until_bad = shape.online;
  const double start = CpuSeconds();
  const auto result = chaos::Run(cluster, options);
  if (!result.ok()) return result.error();
  const double played = CpuSeconds();
  const auto verdict = chaos::Judge(result->events, options.workload.checkers);
  if (!verdict.ok()) return verdict.error();
  if (verdict->valid != checkers::Valid::kTrue) return Status(Code::kDataLoss, "the run is not valid");
  const double operations = static_cast<double>(result->events.size()) / 2;
  return Cost{operations / (played - start), operations / std::max(CpuSeconds() - played, 1e-6)};
}

// In percent of the run's own. The same run each time, so the same history; what it takes beyond the least is the
// machine's doing.
Result<double> CostOfJudging(Shape shape) {
  double best[2] = {};
  for (int i = 0; i < 10; ++i) {
    shape.online = i % 2 == 1;
    const Result<Cost> cost = MeasureRun(shape);
    if (!cost.ok()) return cost.error();
    best[i % 2] = std::max(best[i % 2], cost->played);
  }
  return 100 * (best[0] / best[1] - 1);
}

}  // namespace

Result<Measures> BenchRun(const BenchOptions& options) {
  Measure one{"register, 1 member, 10 clients", "ops/core-s"};
  Measure three{"register, 3 members, 10 clients", "ops/core-s"};
  Measure faulted{"the same, a leader killed every 4 s", "ops/core-s"};
  Measure judged{"linearizability of it", "ops/core-s"};
  Measure online{"judged while it runs, more processor time", "%"};
  const Duration time = options.quick ? Duration(200ms) : Duration(10s);
  for (int i = 0; i < options.rounds; ++i) {
    const auto seed = static_cast<uint64_t>(i) + 1;
    for (const auto& [measure, members, faults] :
         {std::tuple(&one, 1, ""), std::tuple(&three, 3, ""), std::tuple(&faulted, 3, "kill:leader")}) {
      const Result<Cost> cost = MeasureRun({seed, members, faults, time});
      if (!cost.ok()) return cost.error();
      measure->rounds.push_back(cost->played);
      if (measure == &three) judged.rounds.push_back(cost->judged);
    }
    const Result<double> more = CostOfJudging({seed, 3, "", time});
    if (!more.ok()) return more.error();
    online.rounds.push_back(*more);
  }
  return Measures{one, three, faulted, judged, online};
}

}  // namespace kp::cli
