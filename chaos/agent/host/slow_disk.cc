#include "chaos/agent/host/slow_disk.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>

#include "chaos/agent/host/processes.h"
#include "reference/base/strings.h"

namespace kp::chaos {

using containers::Fd;
using containers::ReadFile;

namespace {

// "8:0" of each disk, and not of its parts, which have the same limits.
std::vector<std::string> Disks() {
  std::vector<std::string> disks;
  for (const std::string& name : containers::NamesIn("/sys/block")) {
    const bool is_memory = name.starts_with("ram") || name.starts_with("zram");
    if (name.starts_with("loop") && access(("/sys/block/" + name + "/loop").c_str(), F_OK) != 0) continue;  // unused
    const auto number = ReadFile("/sys/block/" + name + "/dev");
    if (!is_memory && number.ok()) disks.emplace_back(Trim(*number));
  }
  return disks;
}

struct Limit {
  std::string file;
  std::string disk;
  std::string text;  // what follows the disk
  std::string none;  // the same without a limit
};

// What follows "8:0 " in a file of such lines; "" without one.
std::string SettingOf(const std::string& file, const std::string& disk) {
  const auto text = ReadFile(file);
  if (!text.ok()) return "";
  for (std::string_view line : Split(*text, '\n')) {
    if (ConsumePrefix(line, disk + " ")) return std::string(line);
  }
  return "";
}

// Version 2 has all limits in one file, version 1 a file for each.
std::vector<Limit> LimitsOf(int pid, const std::vector<std::string>& containers, int64_t bytes_a_second) {
  const std::string bytes = std::to_string(bytes_a_second);
  std::vector<Limit> limits;
  for (const GroupFolder& group : GroupsOf(pid)) {
    if (!IsOfContainers(group.folder, containers)) continue;
    const std::string together = group.folder + "/io.max";
    for (const std::string& disk : Disks()) {
      if (group.controller.empty() && access(together.c_str(), F_OK) == 0) {
        limits.push_back({together, disk, "rbps=" + bytes + " wbps=" + bytes, "rbps=max wbps=max"});
      }
      if (group.controller != "blkio") continue;
      for (const char* name : {"read", "write"}) {
        limits.push_back({group.folder + "/blkio.throttle." + name + "_bps_device", disk, bytes, "0"});
      }
    }
  }
  return limits;
}

// Two faults that begin at the same time would each take the limit of the other for what was there before.
std::vector<Fd> LockGroups(int pid) {
  std::vector<Fd> locks;
  for (const GroupFolder& group : GroupsOf(pid)) {
    if (!group.controller.empty() && group.controller != "blkio") continue;
    locks.emplace_back(open(group.folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    flock(locks.back().get(), LOCK_EX);
  }
  return locks;
}

}  // namespace

Status LimitDisks(int pid, const std::vector<std::string>& containers, int64_t bytes_a_second, UndoRecord& record) {
  const std::vector<Limit> limits = LimitsOf(pid, containers, bytes_a_second);
  if (limits.empty()) return {Code::kUnimplemented, "the container has no cgroup that can limit disk I/O"};
  const std::vector<Fd> locks = LockGroups(pid);
  for (const Limit& limit : limits) {
    const std::string other = record.OtherFaultOn(limit.file, limit.disk);
    if (!other.empty())
      return {Code::kAlreadyExists, "the fault " + other + " already limits the container's disk I/O"};
    const std::string before = SettingOf(limit.file, limit.disk);
    const std::string restored = limit.disk + " " + (before.empty() ? limit.none : before);
    if (Status noted = record.Add(RestoreSetting(limit.file, restored)); !noted.ok()) return noted;
    if (Status set = containers::WriteSetting(limit.file, limit.disk + " " + limit.text); !set.ok()) return set;
  }
  return Status::Ok();
}

int64_t DiskBytes(int pid) {
  int64_t bytes = 0;
  for (const GroupFolder& group : GroupsOf(pid)) {
    // "Total 4096"
    if (group.controller == "blkio") {
      bytes += ParseInt(SettingOf(group.folder + "/blkio.throttle.io_service_bytes", "Total")).value_or(0);
    }
    if (!group.controller.empty()) continue;
    const auto text = ReadFile(group.folder + "/io.stat");  // "8:0 rbytes=4096 wbytes=0 rios=1 ..."
    if (!text.ok()) continue;
    for (const std::string_view line : Split(*text, '\n')) {
      for (std::string_view word : Split(line, ' ')) {
        if (ConsumePrefix(word, "rbytes=") || ConsumePrefix(word, "wbytes=")) bytes += ParseInt(word).value_or(0);
      }
    }
  }
  return bytes;
}

}  // namespace kp::chaos
