// The benchmarks of `kubeproof tool bench`.
#pragma once

#include <string>
#include <vector>

namespace kp::cli {

std::vector<std::string> BenchmarkNames();

}  // namespace kp::cli
