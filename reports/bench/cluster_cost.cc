#include "reports/bench/cluster_cost.h"

#include <unistd.h>

#include <fstream>
#include <string>

#include "reference/base/time.h"
#include "reference/runtime/posix/processor_time.h"
#include "reports/bench/bench.h"

namespace kp::cli {
namespace {

// The kernel counts in units of 1024 bytes.
double MegabytesOf(int pid) {
  std::ifstream lines("/proc/" + std::to_string(pid) + "/smaps_rollup");
  double kilobytes = 0;
  for (std::string word; lines >> word;) {
    if (word == "Pss:") lines >> kilobytes;
  }
  return kilobytes * 1.024 / 1000;
}

}  // namespace

double ClusterCpuSeconds() {
  double seconds = 0;
  for (int pid : WithDescendants(getpid())) {
    if (pid != getpid()) seconds += Seconds(runtime::posix::ProcessorTimeOf(pid));
  }
  return seconds;
}

double ProportionalSetSize(int pid) {
  double megabytes = 0;
  for (int each : WithDescendants(pid)) megabytes += MegabytesOf(each);
  return megabytes;
}

double ClusterMegabytes() { return ProportionalSetSize(getpid()) - MegabytesOf(getpid()); }

}  // namespace kp::cli
