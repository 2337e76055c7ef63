#include "reference/runtime/posix/processor_time.h"

#include <ctime>
#include <fstream>
#include <string>

#include "reference/base/proc_stat.h"

namespace kp::runtime::posix {

Duration ProcessorTimeOf(pid_t pid) {
  clockid_t clock{};
  timespec time{};
  if (clock_getcpuclockid(pid, &clock) != 0 || clock_gettime(clock, &time) != 0) return Duration(0);
  return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
}

bool IsRunnable(pid_t pid) {
  std::string stat;
  std::getline(std::ifstream("/proc/" + std::to_string(pid) + "/stat"), stat, '\0');
  return ProcStat(stat).state() == "R";
}

}  // namespace kp::runtime::posix
