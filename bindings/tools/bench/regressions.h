// `kubeproof tool bench --compare`: finds the rows that got worse by more than their noise.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "bindings/tools/bench/bench.h"

namespace kp::cli {

struct Regression {
  double before = 0;  // medians
  double after = 0;
};

class Baseline {
 public:
  // Reads the output of `kubeproof tool bench -o json`.
  static Result<Baseline> Parse(std::string_view json);

  // Fails if the earlier run measured something else. `default_pods` is 0 for a benchmark that ignores --pods.
  Status CheckOptions(const BenchOptions& options, int default_pods) const;
  // Both runs need the row, with at least three rounds each, because the spread of the rounds is the noise.
  bool CanCompare(const std::string& bench, const Measure& measure) const;
  // A row got worse if its median did by more than 5%, and either its best round is worse than the worst earlier one,
  // or all rounds got worse by a similar factor.
  std::optional<Regression> Compare(const std::string& bench, const Measure& measure) const;

 private:
  std::map<std::pair<std::string, std::string>, std::vector<double>> rounds_;  // by benchmark and row
  // Files of older releases do not have these.
  std::optional<bool> quick_;
  std::optional<int64_t> pods_;
};

}  // namespace kp::cli
