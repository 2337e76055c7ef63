#include "bindings/tools/bench/store_usage.h"

#include <linux/perf_event.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <sstream>

#include "reference/base/strings.h"
#include "reference/runtime/posix/processor_time.h"

namespace kp::cli {
namespace {

std::string KernelText(const std::string& path) {
  std::ifstream in(path);
  std::ostringstream text;
  text << in.rdbuf();
  return text.str();
}

// "VmRSS:      1234 kB" in files of `key: number` lines.
double FieldOf(const std::string& text, std::string_view key) {
  std::istringstream words(text);
  for (std::string word; words >> word;) {
    double value = 0;
    if (word == key && words >> value) return value;
  }
  return 0;
}

}  // namespace

double CpuSecondsOf(int pid) { return std::chrono::duration<double>(runtime::posix::ProcessorTimeOf(pid)).count(); }

StoreUsage StoreUsage::operator-(const StoreUsage& earlier) const {
  return {cpu_seconds - earlier.cpu_seconds, written_bytes - earlier.written_bytes, syncs - earlier.syncs,
          resident_bytes, syncs_known};
}

// One counter per thread and call; threads that are made later inherit them.
SyncCounter::SyncCounter(int pid) {
  std::error_code none;
  for (const char* call : {"sys_enter_fsync", "sys_enter_fdatasync"}) {
    const std::string id = KernelText("/sys/kernel/tracing/events/syscalls/" + std::string(call) + "/id");
    const std::optional<int64_t> event = ParseInt(Trim(id));
    if (!event) continue;
    perf_event_attr attributes{};
    attributes.size = sizeof attributes;
    attributes.type = PERF_TYPE_TRACEPOINT;
    attributes.config = static_cast<uint64_t>(*event);
    attributes.inherit = 1;
    for (const auto& task : std::filesystem::directory_iterator("/proc/" + std::to_string(pid) + "/task", none)) {
      const std::optional<int64_t> thread = ParseInt(task.path().filename().string());
      if (!thread) continue;
      const long fd = syscall(SYS_perf_event_open, &attributes, *thread, -1, -1, PERF_FLAG_FD_CLOEXEC);
      if (fd >= 0) descriptors_.push_back(static_cast<int>(fd));
    }
  }
}

SyncCounter::~SyncCounter() {
  for (const int fd : descriptors_) close(fd);
}

double SyncCounter::Read() const {
  double total = 0;
  for (const int fd : descriptors_) {
    uint64_t count = 0;
    if (read(fd, &count, sizeof count) == sizeof count) total += static_cast<double>(count);
  }
  return total;
}

StoreMeter::StoreMeter(const fixtures::StoreGroup& group) {
  for (const int pid : group.Pids()) members_.push_back({pid, std::make_unique<SyncCounter>(pid)});
}

StoreUsage StoreMeter::Read() const {
  StoreUsage total;
  total.syncs_known = true;
  for (const Member& member : members_) {
    const std::string proc = "/proc/" + std::to_string(member.pid);
    total.cpu_seconds += CpuSecondsOf(member.pid);
    total.written_bytes += FieldOf(KernelText(proc + "/io"), "write_bytes:");
    total.resident_bytes += FieldOf(KernelText(proc + "/status"), "VmRSS:") * 1024;
    total.syncs_known = total.syncs_known && member.syncs->known();
    total.syncs += member.syncs->Read();
  }
  return total;
}

}  // namespace kp::cli
