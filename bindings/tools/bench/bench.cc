#include "bindings/tools/bench/bench.h"

#include <sys/resource.h>

#include <algorithm>

namespace kp::cli {

double Median(std::vector<double> values) {
  std::ranges::sort(values);
  const size_t middle = values.size() / 2;
  return values.size() % 2 == 1 ? values[middle] : (values[middle - 1] + values[middle]) / 2;
}

std::vector<double> Measure::Judged() const {
  if (peer.empty()) return rounds;
  std::vector<double> ratios;
  for (size_t i = 0; i < rounds.size(); ++i) ratios.push_back(rounds[i] / peer[i]);
  return ratios;
}

namespace {

double CpuSecondsUsedBy(int who) {
  rusage usage{};
  getrusage(who, &usage);
  const auto seconds = [](const timeval& t) { return static_cast<double>(t.tv_sec) + 1e-6 * double(t.tv_usec); };
  return seconds(usage.ru_utime) + seconds(usage.ru_stime);
}

}  // namespace

double CpuSeconds() { return CpuSecondsUsedBy(RUSAGE_SELF); }
double CpuSecondsWithChildren() { return CpuSeconds() + CpuSecondsUsedBy(RUSAGE_CHILDREN); }

// This is not part of the command line, because that is never optimized.
bool IsOptimised() {
#ifdef __OPTIMIZE__
  return true;
#else
  return false;
#endif
}

}  // namespace kp::cli
