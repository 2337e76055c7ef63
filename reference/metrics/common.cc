#include "reference/metrics/common.h"

#include "reference/metrics/process_stats.h"

namespace kp::metrics {

void AddProcess(Page& page, runtime::Disk& disk) {
  const std::optional<ProcessStats> stats = ReadProcessStats(disk);
  if (!stats) return;
  page.Counter("process_cpu_seconds_total", "User and system CPU time.").Add(stats->cpu_seconds);
  page.Gauge("process_resident_memory_bytes", "Resident memory.").Add(stats->resident_bytes);
  page.Gauge("process_virtual_memory_bytes", "Virtual memory.").Add(stats->virtual_bytes);
  page.Gauge("process_open_fds", "Open file descriptors.").Add(stats->open_files);
  page.Gauge("process_max_fds", "The limit of open file descriptors.").Add(stats->most_files);
}

void AddLeadership(Page& page, std::string_view lease, bool leading) {
  page.Gauge("leader_election_master_status", "1 while this instance holds the lease, otherwise 0.")
      .Add(leading, Labels({{"name", lease}}));
}

}  // namespace kp::metrics
