#include "bindings/tools/bench/bench_chaos.h"

#include <signal.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <optional>

#include "chaos/agent/host/call_tracer.h"
#include "chaos/agent/host/helper_process.h"
#include "chaos/experiments/host/seed_series.h"
#include "chaos/experiments/runner/experiment_run.h"
#include "fixtures/host/processes/own_process.h"
#include "fixtures/injection/disks/sync_orders.h"

namespace kp::cli {
namespace {

constexpr std::string_view kTenFaults = R"(
apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: ten-faults}
spec:
  cluster: {members: 3, nodes: 3}
  load: {workload: kube-register, rate: 50}
  steadyState:
  - {name: the API answers, path: /readyz, mayFailFor: 10s}
  faults:
  - {fault: kill, target: leader, at: 0s-1s, for: 1s}
  - {fault: pause, target: kubelet-node-1, at: 1s-2s, for: 1s}
  - {fault: delay, target: one, at: 2s-3s, for: 1s}
  - {fault: partition, target: follower, at: 3s-4s, for: 1s}
  - {fault: kill, target: scheduler, at: 4s-5s, for: 1s}
  - {fault: loss, target: one, at: 5s-6s, for: 1s}
  - {fault: clock-skew, target: one, at: 5s-6s, for: 1s}
  - {fault: power-cut, target: one, at: 6s-7s, for: 1s}
  - {fault: reset, target: apiserver, at: 7s-8s}
  - {fault: stall-disk, target: one, at: 8s, for: 1s}
)";

// As in a long series of `chaos run --seeds`.
Result<double> SeedsASecond(const chaos::Experiment& experiment, uint64_t first, uint64_t count) {
  const double start = CpuSecondsWithChildren();
  const chaos::Ground ground;
  const auto work = [&](uint64_t seed, chaos::GroundCluster& made) {
    const chaos::ExperimentResult result = chaos::PlayExperiment(experiment, *made.cluster, {.seed = seed});
    return result.outcome == reports::Outcome::kFail ? "seed " + std::to_string(seed) + " failed: " + result.message
                                                     : "done";
  };
  std::string failure;
  const size_t ended =
      chaos::RunSeeds({experiment, ground, first, count, /*workers=*/1}, work, [&](const std::string& text) {
        if (text != "done" && failure.empty()) failure = text;
      });
  if (ended < count) failure = "seed " + std::to_string(first + ended) + " crashed or did not start";
  if (!failure.empty()) return Status(Code::kDataLoss, failure);
  return static_cast<double>(count) / (CpuSecondsWithChildren() - start);
}

// The median of short series, which other processes seldom interrupt. The call does nothing: it has no file.
double MicrosecondsOfCall(long call, int series) {
  constexpr int kCalls = 20;
  std::vector<double> times;
  for (int i = 0; i < series; ++i) {
    const Duration start = chaos::SinceBoot();
    for (int made = 0; made < kCalls; ++made) syscall(call, -1);
    times.push_back(Seconds(chaos::SinceBoot() - start) * 1e6 / kCalls);
  }
  return Median(times);
}

// What each call takes longer than without a fault, in microseconds.
struct CallCosts {
  double intercepted = 0;
  double other = 0;
};

class FailingSyncs : public chaos::CallTracer::Handler {
  chaos::CallVerdict OnCall(const chaos::TracedCall& call) override {
    return {.result = call.number == SYS_fsync ? std::optional<int64_t>(-EIO) : std::nullopt};
  }
  void OnReturn(const chaos::TracedCall&, int64_t) override {}
};

Result<chaos::HelperProcess> TraceThisProcess() {
  prctl(PR_SET_PTRACER, PR_SET_PTRACER_ANY);
  return chaos::HelperProcess::Start("", [self = getpid()](chaos::HelperLink& link) {
    FailingSyncs handler;
    chaos::CallTracer tracer(handler);
    Status attached = tracer.Attach({self}, chaos::CallTracer::Children::kTraced);
    if (!attached.ok()) return attached;
    link.Ready(0);
    tracer.Run();
  });
}

enum class Interception : unsigned char { kSeccomp, kPtrace };

// Nothing where this machine does not allow it.
std::optional<CallCosts> MeasureCalls(Interception by, int series) {
  void* memory = mmap(nullptr, sizeof(CallCosts), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (memory == MAP_FAILED) return std::nullopt;
  auto* shared = static_cast<CallCosts*>(memory);
  const fixtures::ProcessEnd end = fixtures::InOwnProcess([&] {
    const double bare = MicrosecondsOfCall(SYS_close, series);
    const auto measure = [&] {
      *shared = {MicrosecondsOfCall(SYS_fsync, series) - bare, MicrosecondsOfCall(SYS_close, series) - bare};
      return 0;
    };
    if (by == Interception::kPtrace) {
      const auto tracer = TraceThisProcess();
      if (tracer.ok()) _exit(measure());  // the tracer ends with this process
      return 1;
    }
    const std::string orders = "/proc/self/fd/" + std::to_string(memfd_create("orders", 0));
    return fixtures::SuperviseSyncs(orders).ok() ? measure() : 1;
  });
  const CallCosts costs = *shared;
  munmap(memory, sizeof(CallCosts));
  return end.signal.empty() && end.code == 0 ? std::optional(costs) : std::nullopt;
}

}  // namespace

Result<Measures> BenchChaos(const BenchOptions& options) {
  const auto experiment = chaos::Experiment::Parse(kTenFaults);
  if (!experiment.ok()) return experiment.status();
  Measures measures = {{"10 s, 10 faults, 50 requests a second", "seeds/core-s"},
                       {"seccomp: a call that is hit", "us more"},
                       {"seccomp: another call", "us more"},
                       {"ptrace: a call that is hit", "us more"},
                       {"ptrace: another call", "us more"}};
  const uint64_t seeds = options.quick ? 1 : 16;
  for (int round = 0; round < options.rounds; ++round) {
    const auto speed = SeedsASecond(*experiment, (2 + static_cast<uint64_t>(round)) * 16, seeds);
    if (!speed.ok()) return speed.status();
    measures[0].rounds.push_back(*speed);
    for (const auto& [by, row] :
         {std::pair(Interception::kSeccomp, size_t{1}), std::pair(Interception::kPtrace, size_t{3})}) {
      const std::optional<CallCosts> costs = MeasureCalls(by, options.quick ? 3 : 300);
      if (!costs) continue;
      measures[row].rounds.push_back(costs->intercepted);
      measures[row + 1].rounds.push_back(costs->other);
    }
  }
  std::erase_if(measures, [](const Measure& measure) { return measure.rounds.empty(); });
  return measures;
}

}  // namespace kp::cli
