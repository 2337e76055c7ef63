#include "reference/metrics/process_stats.h"

#include <sys/auxv.h>

#include <string>

#include "reference/base/proc_stat.h"
#include "reference/base/strings.h"

namespace kp::metrics {
namespace {

// Files of /proc have no size until they are read.
constexpr size_t kMostBytes = 64 * 1024;
// The numbers of fields of /proc/self/stat.
constexpr size_t kUserTicks = 14;
constexpr size_t kSystemTicks = 15;
constexpr size_t kVirtualBytes = 23;
constexpr size_t kResidentPages = 24;
constexpr double kTicksPerSecond = 100;  // Linux's USER_HZ, on every machine that this is built for

std::optional<std::string> ReadFile(runtime::Disk& disk, const std::string& path) {
  const auto file = disk.Open(path, runtime::Disk::OpenMode::kRead);
  if (!file.ok()) return std::nullopt;
  auto text = (*file)->Read(0, kMostBytes);
  if (!text.ok()) return std::nullopt;
  return std::move(*text);
}

uint64_t MostFiles(const std::string& limits) {
  const size_t line = limits.find("Max open files");
  if (line == std::string::npos) return 0;
  const size_t digit = limits.find_first_of("0123456789", line);
  if (digit == std::string::npos) return 0;
  return static_cast<uint64_t>(ParseInt(limits.substr(digit, limits.find(' ', digit) - digit)).value_or(0));
}

}  // namespace

std::optional<ProcessStats> ReadProcessStats(runtime::Disk& disk) {
  const ProcStat stat(ReadFile(disk, "/proc/self/stat").value_or(""));
  if (stat.empty()) return std::nullopt;
  ProcessStats stats;
  stats.cpu_seconds = static_cast<double>(stat[kUserTicks] + stat[kSystemTicks]) / kTicksPerSecond;
  stats.virtual_bytes = stat[kVirtualBytes];
  stats.resident_bytes = stat[kResidentPages] * getauxval(AT_PAGESZ);
  if (const auto names = disk.List("/proc/self/fd"); names.ok()) stats.open_files = names->size();
  if (const auto limits = ReadFile(disk, "/proc/self/limits")) stats.most_files = MostFiles(*limits);
  return stats;
}

}  // namespace kp::metrics
