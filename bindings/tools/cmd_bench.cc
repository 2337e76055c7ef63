// kubeproof tool bench: how fast the project is on this machine.

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <nlohmann/json.hpp>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/tools/bench/bench.h"
#include "bindings/tools/bench/bench_chaos.h"
#include "bindings/tools/bench/bench_network.h"
#include "bindings/tools/bench/regressions.h"
#include "bindings/tools/benchmark_names.h"
#include "fixtures/backends/releases/stock_release.h"
#include "reference/base/strings.h"
#include "reference/containers/kernel/files.h"

namespace kp::cli {

namespace {

struct Bench {
  const char* name;
  Result<Measures> (*run)(const BenchOptions& options);
  int rounds = 3;
  int pods = 0;  // the default of --pods, if it applies
};

constexpr Bench kBenches[] = {{"up", BenchUp},
                              {"sim", BenchSim},
                              {"deployment", BenchDeployment},
                              {"statefulset", BenchStatefulSet},
                              {"jobs", BenchJobs},
                              {"nodes", BenchNodes},
                              {"scale", BenchScale, 1, kScalePods},
                              {"conform", BenchConform},
                              {"scheduler", BenchScheduler},
                              {"node", BenchNode},
                              {"proxy", BenchProxy},
                              {"dns", BenchDns},
                              {"network", BenchNetwork},
                              {"run", BenchRun},
                              {"store", BenchStore, 7},
                              {"check", BenchCheck, 5},
                              {"api", BenchApi, 5, kApiPods},
                              {"custom", BenchCustom},
                              {"envtest", BenchEnvtest},
                              {"cel", BenchCel},
                              {"traffic", BenchTraffic},
                              {"chaos", BenchChaos}};

// Three digits that matter.
std::string Figure(double value) {
  char text[32];
  std::snprintf(text, sizeof text, value >= 100 ? "%.0f" : value >= 10 ? "%.1f" : value >= 1 ? "%.2f" : "%.3f", value);
  return text;
}

// What else the machine was doing decides how much a figure says.
double LoadAverage() {
  double load = 0;
  return getloadavg(&load, 1) == 1 ? load : 0;
}

void PrintHeading(const MachineLimits& limits) {
  if (!IsOptimised()) std::printf("This build is not optimized, so it is slower than a release.\n");
  std::printf("Load average at the start: %.1f\n", LoadAverage());
  std::printf(
      "Limits: a synced write takes %s us and a loopback round trip %s us; memory is copied at %s GB/s, sent at %s "
      "GB/s and encrypted at %s GB/s\n",
      Figure(1e6 * limits.sync_seconds).c_str(), Figure(1e6 * limits.round_trip_seconds).c_str(),
      Figure(limits.copied_bytes_per_second / 1e9).c_str(), Figure(limits.sent_bytes_per_second / 1e9).c_str(),
      Figure(limits.encrypted_bytes_per_second / 1e9).c_str());
}

// Beside a peer the ratio is what counts: what the machine does otherwise hits both.
void PrintRowsWithPeer(const char* bench, const Measures& measures) {
  std::printf("%-7s %-40s %-6s %9s %9s %8s %8s %8s %9s\n", "BENCH", "WHAT", "UNIT", "OURS", "PEER", "RATIO", "LEAST",
              "MOST", "LIMIT");
  for (const Measure& measure : measures) {
    const std::vector<double> ratios = measure.Judged();
    std::printf("%-7s %-40s %-6s %9s %9s %8s %8s %8s %9s\n", bench, measure.what.c_str(), measure.unit.c_str(),
                Figure(Median(measure.rounds)).c_str(), Figure(Median(measure.peer)).c_str(),
                Figure(Median(ratios)).c_str(), Figure(std::ranges::min(ratios)).c_str(),
                Figure(std::ranges::max(ratios)).c_str(), measure.limit > 0 ? Figure(measure.limit).c_str() : "");
  }
  std::fflush(stdout);
}

void PrintRows(const char* bench, const Measures& measures) {
  if (!measures.empty() && !measures.front().peer.empty()) return PrintRowsWithPeer(bench, measures);
  std::printf("%-11s %-40s %10s %10s %10s  %s\n", "BENCH", "WHAT", "MEDIAN", "LEAST", "MOST", "UNIT");
  for (const Measure& measure : measures) {
    std::printf("%-11s %-40s %10s %10s %10s  %s\n", bench, measure.what.c_str(), Figure(Median(measure.rounds)).c_str(),
                Figure(std::ranges::min(measure.rounds)).c_str(), Figure(std::ranges::max(measure.rounds)).c_str(),
                measure.unit.c_str());
  }
  std::fflush(stdout);
}

nlohmann::ordered_json ToJson(const char* bench, const Measure& measure) {
  nlohmann::ordered_json row = {{"bench", bench}, {"what", measure.what}, {"unit", measure.unit}};
  row["median"] = Median(measure.rounds);
  row["rounds"] = measure.rounds;
  if (measure.limit > 0) row["limit"] = measure.limit;
  if (!measure.peer.empty()) {
    row["peer"] = {{"median", Median(measure.peer)}, {"rounds", measure.peer}};
    row["ratio"] = {{"median", Median(measure.Judged())}, {"rounds", measure.Judged()}};
  }
  return row;
}

void PrintJson(const BenchOptions& options, double load, const nlohmann::ordered_json& rows) {
  const nlohmann::ordered_json all = {{"optimised", IsOptimised()},
                                      {"loadAverage", load},
                                      {"quick", options.quick},
                                      {"pods", options.pods},
                                      {"measures", rows}};
  std::printf("%s\n", all.dump(2).c_str());
}

// Of one bench that has parts.
Status CheckPart(const std::string& part, const std::vector<const Bench*>& chosen) {
  if (part.empty()) return Status::Ok();
  std::vector<std::string_view> parts = {"single", "cluster", "watch"};
  if (chosen.size() == 1 && std::string_view(chosen[0]->name) == "scheduler")
    parts = {"basic", "affinity", "preemption"};
  if (std::ranges::find(parts, part) != parts.end()) return Status::Ok();
  return {Code::kInvalidArgument,
          "--part: expected " + std::string(parts[0]) + ", " + std::string(parts[1]) + " or " + std::string(parts[2])};
}

// Collects the rows that got worse than those of --compare.
class Comparison {
 public:
  Status Load(const std::string& path, const BenchOptions& options, const std::vector<const Bench*>& chosen) {
    const Result<std::string> text = containers::ReadFile(path);
    const Result<Baseline> baseline = text.ok() ? Baseline::Parse(*text) : text.status();
    if (!baseline.ok()) return baseline.status();
    baseline_ = *baseline;
    for (const Bench* bench : chosen) {
      if (Status same = baseline_.CheckOptions(options, bench->pods); !same.ok()) return same;
    }
    return {};
  }

  void Add(const char* bench, const Measure& measure, nlohmann::ordered_json& row) {
    ++rows_;
    if (!baseline_.CanCompare(bench, measure)) return;
    ++compared_;
    const std::optional<Regression> worse = baseline_.Compare(bench, measure);
    row["worse"] = worse.has_value();
    if (!worse) return;
    lines_.push_back("worse: " + std::string(bench) + ", " + measure.what + ": from " + Figure(worse->before) + " to " +
                     Figure(worse->after) + " " + measure.unit);
  }

  void Print(std::FILE* out) const {
    for (const std::string& line : lines_) std::fprintf(out, "%s\n", line.c_str());
    std::fprintf(out, "%zu of %d compared rows got worse.\n", lines_.size(), compared_);
    if (rows_ == compared_) return;
    std::fprintf(out, "Rows that were not compared: %d. A row needs a unique name and three rounds in both runs.\n",
                 rows_ - compared_);
  }

 private:
  Baseline baseline_;
  int rows_ = 0;
  int compared_ = 0;
  std::vector<std::string> lines_;
};

// Measures the machine, and finds the binaries of --kubernetes.
Status CompleteBenchOptions(const std::string& kubernetes, const std::vector<const Bench*>& chosen,
                            BenchOptions& options) {
  const Result<MachineLimits> limits = MachineLimits::Take(options.quick ? 3 : 101);
  if (limits.ok()) options.limits = *limits;
  if (!limits.ok() || kubernetes.empty()) return limits.status();
  const bool needs_all = std::ranges::count(chosen, &BenchNodes, &Bench::run) > 0;
  options.stock.components =
      needs_all ? fixtures::StockControlPlane() : fixtures::StockComponents{fixtures::StockComponent::kApiserver};
  const Result<fixtures::StockRelease> release = fixtures::FindStockRelease(kubernetes, options.stock.components);
  if (!release.ok()) return {release.status().code(), "--kubernetes: " + release.status().message()};
  options.stock.release = *release;
  return Status::Ok();
}

// With peers, those that are measured beside them. The stock control plane needs minutes for a round of `nodes`.
std::vector<const Bench*> DefaultBenches(const std::string& kubernetes, const std::string& etcd) {
  std::vector<const Bench*> chosen;
  for (const Bench& bench : kBenches) {
    const bool has_peer = (bench.run == BenchApi && !kubernetes.empty()) || (bench.run == BenchStore && !etcd.empty());
    if (has_peer || (kubernetes.empty() && etcd.empty())) chosen.push_back(&bench);
  }
  return chosen;
}

int Usage(const std::string& message) { return Complain("tool bench", message, kUsage); }

}  // namespace

std::vector<std::string> BenchmarkNames() {
  std::vector<std::string> names;
  for (const Bench& bench : kBenches) names.emplace_back(bench.name);
  return names;
}

int RunBench(int argc, char** argv) {
  // Names come first, then flags.
  std::vector<const Bench*> chosen;
  int first = 1;
  for (; first < argc && argv[first][0] != '-'; ++first) {
    const auto* found = std::ranges::find(kBenches, std::string_view(argv[first]), &Bench::name);
    if (found == std::end(kBenches))
      return Usage("unknown benchmark " + Quote(argv[first]) + "; expected some of " + Join(BenchmarkNames(), ", "));
    chosen.push_back(found);
  }
  const bool all = chosen.empty();
  BenchOptions options;
  std::string output;
  std::string kubernetes;
  std::string baseline;
  Flags flags("tool bench");
  flags.Text("o", &output);
  flags.Integer("rounds", &options.rounds);
  flags.Boolean("quick", &options.quick);
  flags.Text("peer", &options.peer);
  flags.Text("part", &options.part);
  flags.Text("kubernetes", &kubernetes);
  flags.Text("etcd", &options.etcd);
  flags.Integer("pods", &options.pods);
  flags.Text("compare", &baseline);
  if (Status status = flags.Parse(argc - first + 1, argv + first - 1); !status.ok()) {
    return Usage(status.message());
  }
  if (!output.empty() && output != "json") return Usage("-o: expected json");
  if (options.rounds < 0 || options.rounds > 100) return Usage("--rounds: expected 1 to 100");
  if (!options.peer.empty() && options.peer != "etcd") return Usage("--peer: expected etcd");
  if (options.pods < 0 || options.pods > 200'000) return Usage("--pods: expected 1 to 200000");
  if (all) chosen = DefaultBenches(kubernetes, options.etcd);
  if (!options.etcd.empty() && kubernetes.empty() && std::ranges::count(chosen, &BenchStore, &Bench::run) == 0) {
    return Usage("--etcd needs --kubernetes, or the store benchmark");
  }
  if (Status status = CheckPart(options.part, chosen); !status.ok()) return Usage(status.message());
  Comparison comparison;
  if (Status status = baseline.empty() ? Status::Ok() : comparison.Load(baseline, options, chosen); !status.ok()) {
    return Usage("--compare: " + status.message());
  }
  if (Status status = CompleteBenchOptions(kubernetes, chosen, options); !status.ok()) {
    return Complain("tool bench", status.message(), kEnvironment);
  }
  nlohmann::ordered_json rows = nlohmann::ordered_json::array();
  const double load = LoadAverage();
  if (output.empty()) PrintHeading(options.limits);
  for (const Bench* bench : chosen) {
    BenchOptions chosen_options = options;
    if (options.rounds == 0) chosen_options.rounds = bench->rounds;
    const Result<Measures> measures = bench->run(chosen_options);
    if (!measures.ok()) {
      const bool is_missing = measures.status().code() == Code::kNotFound;
      const int code = Complain("tool bench", std::string(bench->name) + ": " + measures.status().message(),
                                is_missing ? kEnvironment : kFailures);
      // A missing program ends only its own benchmark, unless the user asked for it.
      if (all && kubernetes.empty() && options.etcd.empty() && is_missing) continue;
      return code;
    }
    if (output.empty()) PrintRows(bench->name, *measures);
    for (const Measure& measure : *measures) {
      comparison.Add(bench->name, measure, rows.emplace_back(ToJson(bench->name, measure)));
    }
  }
  if (!baseline.empty()) comparison.Print(output.empty() ? stdout : stderr);
  if (output == "json") PrintJson(options, load, rows);
  return kPass;
}

}  // namespace kp::cli
