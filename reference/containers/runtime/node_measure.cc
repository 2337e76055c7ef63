#include "reference/containers/runtime/node_measure.h"

#include <sys/statvfs.h>

#include <algorithm>
#include <limits>

#include "reference/base/strings.h"
#include "reference/containers/kernel/files.h"

namespace kp::containers {

using kubelet::Room;

namespace {

std::string TextOfKernel(const std::string& path) {
  const auto text = ReadFile(path);
  return text.ok() ? *text : "";
}

struct FileSystem {
  Room disk;
  Room files;  // unknown where it makes them as they are needed
};

FileSystem FileSystemOf(const std::string& folder) {
  struct statvfs found {};
  if (statvfs(folder.c_str(), &found) != 0) return {};
  const auto bytes = [&found](fsblkcnt_t blocks) { return static_cast<int64_t>(blocks * found.f_frsize); };
  return {{bytes(found.f_blocks), bytes(found.f_bavail)},
          {static_cast<int64_t>(found.f_files), static_cast<int64_t>(found.f_ffree)}};
}

// Source: kubernetes pkg/kubelet/stats/pidlimit/pidlimit_linux.go.
Room Processes() {
  int64_t most = std::numeric_limits<int64_t>::max();
  for (const char* limit : {"/proc/sys/kernel/pid_max", "/proc/sys/kernel/threads-max"})
    most = std::min(most, ParseInt(Trim(TextOfKernel(limit))).value_or(most));
  // "1.36 3.49 4.53 2/3518 3715089": the second number of the fourth word.
  const std::string load = TextOfKernel("/proc/loadavg");
  const size_t slash = load.find('/');
  if (slash == std::string::npos || most == std::numeric_limits<int64_t>::max()) return {};
  const auto running = ParseInt(load.substr(slash + 1, load.find(' ', slash) - slash - 1));
  return running ? Room{most, std::max<int64_t>(most - *running, 0)} : Room{};
}

}  // namespace

// Free is also what holds files that nobody has read of late.
Room MemoryOf(std::string_view meminfo) {
  constexpr int64_t kKilobyte = 1024;
  const auto bytes = [meminfo](std::string_view name) -> int64_t {
    for (std::string_view line : Split(meminfo, '\n')) {
      if (!ConsumePrefix(line, name)) continue;
      return ParseInt(Trim(line.substr(0, line.find("kB")))).value_or(0) * kKilobyte;
    }
    return 0;
  };
  return {bytes("MemTotal:"), bytes("MemFree:") + bytes("Inactive(file):")};
}

kubelet::NodeRoom MeasureMachine(const std::string& folder, const std::string& images) {
  const FileSystem own = FileSystemOf(folder);
  const FileSystem other = images.empty() ? own : FileSystemOf(images);
  return {.memory = MemoryOf(TextOfKernel("/proc/meminfo")),
          .disk = own.disk,
          .files = own.files,
          .image_disk = other.disk,
          .image_files = other.files,
          .processes = Processes()};
}

}  // namespace kp::containers
