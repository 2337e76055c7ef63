#include "reference/containers/kernel/cgroup.h"

#include <linux/magic.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <set>

#include "reference/base/strings.h"
#include "reference/containers/kernel/delegated_group.h"
#include "reference/containers/kernel/device_filter.h"
#include "reference/containers/kernel/files.h"

namespace kp::containers {
namespace {

// blkio has no limit here: it lets a fault slow down the disks of one container.
constexpr std::string_view kWanted[] = {"blkio", "cpu", "cpuacct", "devices", "memory", "pids"};

constexpr char kGroups[] = "/sys/fs/cgroup";

// null, zero, full, random, urandom, tty, ptmx and terminals. All others can be made and not used.
// Source: runc libcontainer/specconv/spec_linux.go, AllowedDevices.
constexpr const char* kHarmlessDevices[] = {"c *:* m",   "b *:* m",   "c 1:3 rwm", "c 1:5 rwm", "c 1:7 rwm",
                                            "c 1:8 rwm", "c 1:9 rwm", "c 5:0 rwm", "c 5:2 rwm", "c 136:* rwm"};

std::vector<std::string> Wanted(const std::vector<std::string_view>& names) {
  std::vector<std::string> wanted;
  for (std::string_view name : names) {
    if (std::ranges::find(kWanted, name) != std::end(kWanted)) wanted.emplace_back(name);
  }
  return wanted;
}

constexpr char kEndTogether[] = "memory.oom.group";
constexpr char kSwap[] = "memory.swap.max";
constexpr char kWithSwap[] = "memory.memsw.limit_in_bytes";

// Where the kernel counts it.
Status WriteIfThere(const std::string& path, const std::string& text) {
  const Status written = WriteSetting(path, text);
  return written.code() == Code::kNotFound ? Status::Ok() : written;
}

bool Has(const CgroupHierarchy& hierarchy, std::string_view controller) {
  return std::ranges::find(hierarchy.controllers, controller) != hierarchy.controllers.end();
}

// The number after `key` in lines of "key number"; the first number for "".
int64_t NumberIn(const std::string& path, std::string_view key) {
  const auto text = ReadFile(path);
  if (!text.ok()) return 0;
  for (std::string_view line : Split(*text, '\n')) {
    if (!key.empty() && !(ConsumePrefix(line, key) && ConsumePrefix(line, " "))) continue;
    return ParseInt(Trim(line)).value_or(0);
  }
  return 0;
}

// Own group of a version 1 controller, from lines of "4:memory:/some/group".
std::string OwnGroup(std::string_view own_groups, std::string_view controller) {
  for (std::string_view line : Split(own_groups, '\n')) {
    const auto parts = Split(line, ':');
    if (parts.size() < 3) continue;
    const auto controllers = Split(parts[1], ',');
    if (std::ranges::find(controllers, controller) != controllers.end()) return std::string(parts[2]);
  }
  return "/";
}

// With version 2, only the machine's root cgroup may have both processes and children with controllers. That of a
// cgroup namespace has the file cgroup.type, like any other. A process outside this PID namespace is listed as 0.
std::vector<std::string> ProcessesInTheWay(const CgroupHierarchy& hierarchy) {
  if (!hierarchy.unified || access((hierarchy.folder + "/cgroup.type").c_str(), F_OK) != 0) return {};
  const auto listed = ReadFile(hierarchy.folder + "/cgroup.procs");
  if (!listed.ok() || listed->empty()) return {};
  const std::vector<std::string_view> pids = Split(Trim(*listed), '\n');
  return {pids.begin(), pids.end()};
}

Status CheckMovable(const CgroupHierarchy& hierarchy, const std::vector<std::string>& pids) {
  if (std::ranges::count(pids, "0") == 0) return Status::Ok();
  return {Code::kFailedPrecondition,
          hierarchy.folder + " has processes of another PID namespace; move them to a cgroup below it"};
}

// Docker does the same before it runs inside a container. Source: hack/dind in moby.
Status MoveProcessesOutOfTheWay(const CgroupHierarchy& hierarchy) {
  constexpr int kMostRounds = 100;  // they may fork meanwhile
  const std::string init = hierarchy.folder + "/init";
  for (int round = 0; round < kMostRounds; ++round) {
    const std::vector<std::string> pids = ProcessesInTheWay(hierarchy);
    if (Status movable = CheckMovable(hierarchy, pids); pids.empty() || !movable.ok()) return movable;
    if (mkdir(init.c_str(), 0755) != 0 && errno != EEXIST) return SystemError("make group " + init);
    for (const std::string& pid : pids) (void)WriteSetting(init + "/cgroup.procs", pid);  // it may have ended
  }
  return {Code::kFailedPrecondition, "the processes of " + hierarchy.folder + " cannot be moved to " + init};
}

}  // namespace

std::vector<CgroupHierarchy> ParseHierarchies(std::string_view mountinfo, std::string_view own_groups,
                                              std::string_view unified_controllers) {
  std::vector<CgroupHierarchy> found;
  for (std::string_view line : Split(mountinfo, '\n')) {
    // "36 32 0:31 / /sys/fs/cgroup/memory rw,relatime shared:14 - cgroup cgroup rw,memory"
    const size_t dash = line.find(" - ");
    if (dash == std::string_view::npos) continue;
    const auto before = Split(line.substr(0, dash), ' ');
    const auto after = Split(line.substr(dash + 3), ' ');
    if (before.size() < 5 || after.size() < 3) continue;
    CgroupHierarchy hierarchy{std::string(before[4]), {}, after[0] == "cgroup2"};
    if (after[0] == "cgroup") {
      hierarchy.controllers = Wanted(Split(after[2], ','));
      if (hierarchy.controllers.empty()) continue;
      std::string own = OwnGroup(own_groups, hierarchy.controllers[0]);
      // What the mount shows begins at its root.
      std::string_view rest = own;
      if (before[3] != "/" && ConsumePrefix(rest, before[3])) own = std::string(rest);
      if (own != "/") hierarchy.folder += own;
    } else if (hierarchy.unified) {
      hierarchy.controllers = Wanted(Split(Trim(unified_controllers), ' '));
      hierarchy.folder += DelegatedGroup(OwnGroup(own_groups, ""));
    }
    if (!hierarchy.controllers.empty()) found.push_back(std::move(hierarchy));
  }
  return found;
}

bool HasUnifiedGroups() {
  struct statfs found {};
  return statfs(kGroups, &found) == 0 && found.f_type == CGROUP2_SUPER_MAGIC;
}

// Source: kubernetes pkg/kubelet/kuberuntime/kuberuntime_container_linux.go, calculateLinuxResources and
// ConfigureNoSwap.
std::map<std::string, std::string> UnifiedSettings() {
  if (!HasUnifiedGroups()) return {};
  std::map<std::string, std::string> settings = {{kEndTogether, "1"}};
  const auto own = ReadFile("/proc/self/cgroup");  // "0::/some/group"
  const std::string group = own.ok() ? OwnGroup(*own, "") : "/";
  if (access((kGroups + group + "/" + kSwap).c_str(), F_OK) == 0) settings[kSwap] = "0";
  return settings;
}

std::vector<CgroupHierarchy> FindHierarchies() {
  const auto mountinfo = ReadFile("/proc/self/mountinfo");
  const auto own = ReadFile("/proc/self/cgroup");
  if (!mountinfo.ok() || !own.ok()) return {};
  std::string unified;
  const std::string delegated = DelegatedGroup(OwnGroup(*own, ""));
  for (const std::string& folder : {kGroups + delegated, kGroups + std::string("/unified")}) {
    const auto controllers = ReadFile(folder + "/cgroup.controllers");
    if (controllers.ok()) unified = *controllers;
  }
  return ParseHierarchies(*mountinfo, *own, unified);
}

std::vector<CgroupHierarchy> FindWritableHierarchies() {
  std::vector<CgroupHierarchy> hierarchies = FindHierarchies();
  std::erase_if(hierarchies, [](const CgroupHierarchy& hierarchy) {
    return !Cgroup({hierarchy}, "kubeproof-probe-" + std::to_string(getpid())).Probe().ok();
  });
  return hierarchies;
}

int64_t WeightOfShares(int64_t shares) { return 1 + (std::clamp<int64_t>(shares, 2, 262144) - 2) * 9999 / 262142; }

Cgroup::Cgroup(std::vector<CgroupHierarchy> hierarchies, std::string name)
    : hierarchies_(std::move(hierarchies)), name_(std::move(name)) {}

// Its last part, below those that exist by now.
Status Cgroup::CreateIn(const CgroupHierarchy& hierarchy) const {
  if (Status moved = MoveProcessesOutOfTheWay(hierarchy); !moved.ok()) return moved;
  std::string folder = hierarchy.folder;
  for (std::string_view part : Split(name_, '/')) {
    // Controllers reach a group of version 2 only when the one above hands them on.
    for (const std::string& controller : hierarchy.controllers) {
      if (!hierarchy.unified) break;
      Status enabled = WriteSetting(folder + "/cgroup.subtree_control", "+" + controller);
      if (!enabled.ok()) return enabled;
    }
    folder += "/" + std::string(part);
    if (mkdir(folder.c_str(), 0755) != 0 && errno != EEXIST) return SystemError("make group " + folder);
  }
  return Status::Ok();
}

Status Cgroup::Create() {
  for (const CgroupHierarchy& hierarchy : hierarchies_) {
    Status created = CreateIn(hierarchy);
    // Who removed the last group below one above removes that, too, perhaps just now.
    for (int tries = 0; created.code() == Code::kNotFound && tries < 100; ++tries) created = CreateIn(hierarchy);
    if (!created.ok()) return created;
  }
  return Status::Ok();
}

Status Cgroup::Probe() const {
  for (const CgroupHierarchy& hierarchy : hierarchies_) {
    const std::string folder = hierarchy.folder + "/" + name_;
    if (mkdir(folder.c_str(), 0755) != 0) return SystemError("make group " + folder);
    if (rmdir(folder.c_str()) != 0) return SystemError("remove group " + folder);
    if (Status movable = CheckMovable(hierarchy, ProcessesInTheWay(hierarchy)); !movable.ok()) return movable;
    if (const auto type = ReadFile(hierarchy.folder + "/cgroup.type"); type.ok() && Trim(*type) != "domain") {
      return {Code::kFailedPrecondition,
              hierarchy.folder + " has the type " + Quote(Trim(*type)) + ", and needs \"domain\""};
    }
  }
  return Status::Ok();
}

Status Cgroup::Limit(const CgroupLimits& limits) {
  Status written = LimitTotal(limits);
  for (const CgroupHierarchy& hierarchy : hierarchies_) {
    if (!hierarchy.unified || !Has(hierarchy, "memory")) continue;
    const std::string folder = hierarchy.folder + "/" + name_ + "/";
    if (written.ok()) written = WriteIfThere(folder + kEndTogether, "1");
    if (written.ok()) written = WriteIfThere(folder + kSwap, "0");
  }
  return written;
}

Status Cgroup::LimitTotal(const CgroupLimits& limits) {
  for (const CgroupHierarchy& hierarchy : hierarchies_) {
    const std::string folder = hierarchy.folder + "/" + name_ + "/";
    std::vector<std::pair<std::string, std::string>> settings;
    const auto put = [&](std::string_view controller, int64_t value, const char* first, const char* second,
                         const std::string& text) {
      if (value > 0 && Has(hierarchy, controller)) settings.emplace_back(hierarchy.unified ? second : first, text);
    };
    const std::string quota = std::to_string(limits.cpu_quota_micros);
    const std::string shares =
        std::to_string(hierarchy.unified ? WeightOfShares(limits.cpu_shares) : std::max<int64_t>(limits.cpu_shares, 2));
    put("cpu", limits.cpu_shares, "cpu.shares", "cpu.weight", shares);
    put("cpu", limits.cpu_quota_micros, "cpu.cfs_quota_us", "cpu.max", hierarchy.unified ? quota + " 100000" : quota);
    put("memory", limits.memory_bytes, "memory.limit_in_bytes", "memory.max", std::to_string(limits.memory_bytes));
    put("pids", limits.processes, "pids.max", "pids.max", std::to_string(limits.processes));
    // Memory alone may never have a higher limit than with what is swapped out: that one grows first.
    const bool grows =
        !hierarchy.unified && Has(hierarchy, "memory") && limits.memory_bytes > NumberIn(folder + kWithSwap, "");
    if (grows) {
      const Status grown = WriteIfThere(folder + kWithSwap, std::to_string(limits.memory_bytes));
      if (!grown.ok()) return grown;
    }
    for (const auto& [file, text] : settings) {
      if (Status written = WriteSetting(folder + file, text); !written.ok()) return written;
    }
    if (hierarchy.unified || !Has(hierarchy, "memory") || limits.memory_bytes <= 0) continue;
    const Status written = WriteIfThere(folder + kWithSwap, std::to_string(limits.memory_bytes));
    if (!written.ok()) return written;
  }
  return Status::Ok();
}

Status Cgroup::LimitDevices(const std::vector<std::string>& others) {
  std::vector<std::string> allowed(std::begin(kHarmlessDevices), std::end(kHarmlessDevices));
  for (const std::string& device : others) allowed.push_back(device + " rwm");
  for (const CgroupHierarchy& hierarchy : hierarchies_) {
    const std::string folder = hierarchy.folder + "/" + name_;
    if (hierarchy.unified) {
      const Status filtered = FilterDevices(folder, allowed);
      // In a container it takes more than its root may. What limits that one holds for those in it, too.
      const bool forbidden = filtered.code() == Code::kPermissionDenied || filtered.code() == Code::kUnimplemented;
      if (!filtered.ok() && !forbidden) return filtered;
    } else if (Has(hierarchy, "devices")) {
      Status status = WriteSetting(folder + "/devices.deny", "a");
      for (const std::string& device : allowed) {
        if (status.ok()) status = WriteSetting(folder + "/devices.allow", device);
      }
      if (!status.ok()) return status;
    }
  }
  return Status::Ok();
}

Status Cgroup::Join() {
  for (const CgroupHierarchy& hierarchy : hierarchies_) {
    Status joined = WriteSetting(hierarchy.folder + "/" + name_ + "/cgroup.procs", "0");
    if (!joined.ok()) return joined;
  }
  return Status::Ok();
}

int64_t Cgroup::OomKills() const {
  for (const CgroupHierarchy& hierarchy : hierarchies_) {
    if (!Has(hierarchy, "memory")) continue;
    return NumberIn(hierarchy.folder + "/" + name_ + (hierarchy.unified ? "/memory.events" : "/memory.oom_control"),
                    "oom_kill");
  }
  return 0;
}

CgroupUsage Cgroup::Usage() const {
  CgroupUsage usage;
  for (const CgroupHierarchy& hierarchy : hierarchies_) {
    const std::string folder = hierarchy.folder + "/" + name_ + "/";
    const auto number = [&](const char* file, std::string_view key) {
      return static_cast<uint64_t>(std::max<int64_t>(NumberIn(folder + file, key), 0));
    };
    if (hierarchy.unified) usage.cpu_nanos = 1000 * number("cpu.stat", "usage_usec");
    if (Has(hierarchy, "cpuacct")) usage.cpu_nanos = number("cpuacct.usage", "");
    if (Has(hierarchy, "pids")) usage.processes = number("pids.current", "");
    if (!Has(hierarchy, "memory")) continue;
    // The working set: what cannot be given back without writing.
    const uint64_t all = number(hierarchy.unified ? "memory.current" : "memory.usage_in_bytes", "");
    const uint64_t idle = number("memory.stat", hierarchy.unified ? "inactive_file" : "total_inactive_file");
    usage.inactive_bytes = std::min(all, idle);
    usage.memory_bytes = all - usage.inactive_bytes;
    usage.rss_bytes = number("memory.stat", hierarchy.unified ? "anon" : "total_rss");
    usage.swap_bytes = hierarchy.unified ? number("memory.swap.current", "") : number("memory.stat", "total_swap");
  }
  return usage;
}

std::vector<int> Cgroup::Processes() const {
  std::set<int> pids;
  for (const CgroupHierarchy& hierarchy : hierarchies_) {
    const auto text = ReadFile(hierarchy.folder + "/" + name_ + "/cgroup.procs");
    if (!text.ok()) continue;
    for (std::string_view line : Split(*text, '\n')) {
      if (auto pid = ParseInt(line)) pids.insert(static_cast<int>(*pid));
    }
  }
  return {pids.begin(), pids.end()};
}

std::vector<std::string> Cgroup::Children() const {
  std::set<std::string> names;
  for (const CgroupHierarchy& hierarchy : hierarchies_) {
    for (std::string& name : FoldersIn(hierarchy.folder + "/" + name_)) names.insert(std::move(name));
  }
  return {names.begin(), names.end()};
}

Status Cgroup::Remove() {
  Status status;
  for (const CgroupHierarchy& hierarchy : hierarchies_) {
    const std::string folder = hierarchy.folder + "/" + name_;
    if (rmdir(folder.c_str()) == 0 || errno == ENOENT) continue;
    status = errno == EBUSY || errno == ENOTEMPTY ? Status(Code::kFailedPrecondition, folder + " is in use")
                                                  : SystemError("remove group " + folder);
  }
  return status;
}

Status Cgroup::RemoveUpwards() {
  if (Status removed = Remove(); !removed.ok()) return removed;
  for (size_t end = name_.rfind('/'); end != std::string::npos; end = name_.rfind('/', end - 1)) {
    if (!Cgroup(hierarchies_, name_.substr(0, end)).Remove().ok()) break;
  }
  return Status::Ok();
}

}  // namespace kp::containers
