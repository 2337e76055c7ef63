#include "reference/runtime/posix/processor_time.h"

#include <ctime>
#include <fstream>
#include <string>

namespace kp::runtime::posix {

Duration ProcessorTimeOf(pid_t pid) {
  clockid_t clock{};
  timespec time{};
  if (clock_getcpuclockid(pid, &clock) != 0 || clock_gettime(clock, &time) != 0) return Duration(0);
  return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
}

bool IsRunnable(pid_t pid) {
  std::string stat;  // "PID (NAME) STATE ...", where the name may hold anything
  std::getline(std::ifstream("/proc/" + std::to_string(pid) + "/stat"), stat, '\0');
  const size_t name_end = stat.rfind(')');
  return name_end != std::string::npos && stat.compare(name_end, 3, ") R") == 0;
}

}  // namespace kp::runtime::posix
