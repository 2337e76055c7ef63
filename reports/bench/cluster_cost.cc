#include "reports/bench/cluster_cost.h"

#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <string>

#include "reference/base/time.h"
#include "reference/containers/kernel/files.h"
#include "reference/runtime/posix/processor_time.h"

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

std::vector<int> WithDescendants(int pid) {
  std::vector<int> pids = {pid};
  for (size_t i = 0; i < pids.size(); ++i) {
    // Each thread has its own list of children.
    const std::string tasks = "/proc/" + std::to_string(pids[i]) + "/task/";
    for (const std::string& thread : containers::NamesIn(tasks)) {
      std::ifstream children(tasks + thread + "/children");
      for (int child = 0; children >> child;) pids.push_back(child);
    }
  }
  return pids;
}

double DirectoryMegabytes(const std::string& directory) {
  namespace fs = std::filesystem;
  double megabytes = 0;
  std::error_code error;  // files come and go meanwhile
  for (fs::directory_iterator entry(directory, error); entry != fs::directory_iterator(); entry.increment(error)) {
    struct stat file {};
    if (lstat(entry->path().c_str(), &file) != 0 || file.st_nlink == 0) continue;
    megabytes += S_ISDIR(file.st_mode)
                     ? DirectoryMegabytes(entry->path())
                     : 512e-6 * static_cast<double>(file.st_blocks) / static_cast<double>(file.st_nlink);
  }
  return megabytes;
}

size_t ClusterProcesses() { return WithDescendants(getpid()).size() - 1; }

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
