// Measurements of the project itself: what `kubeproof tool bench` prints. Nothing asserts them.
#pragma once

#include <string>
#include <vector>

#include "bindings/tools/bench/limits.h"
#include "fixtures/backends/stock/stock_options.h"
#include "reference/base/status.h"

namespace kp::cli {

// The defaults of --pods.
inline constexpr int kApiPods = 5000;
inline constexpr int kScalePods = 150'000;

struct BenchOptions {
  int rounds = 0;  // 0: the bench's own
  // Small enough for a test: shows that the bench works, not how fast anything is.
  bool quick = false;
  // Of the store: "etcd" measures a stock one beside ours.
  std::string peer;
  // One part of the store's ("single", "cluster", "watch") or of the scheduler's ("basic", "affinity", "preemption").
  std::string part;
  // The peers of the api, nodes and store benchmarks.
  fixtures::StockOptions stock;
  std::string etcd;
  int pods = 0;  // of the api and scale benchmarks; 0 is the default
  MachineLimits limits;
};

// One figure of a bench, as often as it was measured.
struct Measure {
  std::string what;
  std::string unit;  // "s", "MB", "x real time"
  std::vector<double> rounds;
  // The peer's, of the same rounds.
  std::vector<double> peer;
  double limit = 0;         // the best figure that this machine allows, or 0 if there is no simple one
  bool is_context = false;  // it describes a peer or the load, so it cannot be a regression

  // The rounds, or their ratios to the peer's.
  std::vector<double> Judged() const;
};

double Median(std::vector<double> values);

using Measures = std::vector<Measure>;
Result<Measures> BenchUp(const BenchOptions& options);
Result<Measures> BenchSim(const BenchOptions& options);
Result<Measures> BenchDeployment(const BenchOptions& options);
Result<Measures> BenchStatefulSet(const BenchOptions& options);
Result<Measures> BenchJobs(const BenchOptions& options);
Result<Measures> BenchNodes(const BenchOptions& options);
Result<Measures> BenchScale(const BenchOptions& options);
Result<Measures> BenchConform(const BenchOptions& options);
Result<Measures> BenchNode(const BenchOptions& options);
Result<Measures> BenchProxy(const BenchOptions& options);
Result<Measures> BenchDns(const BenchOptions& options);
Result<Measures> BenchScheduler(const BenchOptions& options);
Result<Measures> BenchRun(const BenchOptions& options);
Result<Measures> BenchStore(const BenchOptions& options);
Result<Measures> BenchCheck(const BenchOptions& options);
Result<Measures> BenchApi(const BenchOptions& options);
Result<Measures> BenchCustom(const BenchOptions& options);
Result<Measures> BenchEnvtest(const BenchOptions& options);
Result<Measures> BenchCel(const BenchOptions& options);

// Whether the compiler has optimized the code that is measured.
bool IsOptimised();

// Seconds of processor that this process has used.
double CpuSeconds();
// Including the children that it has waited for.
double CpuSecondsWithChildren();

}  // namespace kp::cli
