#include "reference/containers/supervisor/privileges.h"

#include <grp.h>
#include <linux/capability.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <optional>
#include <set>

#include "reference/base/strings.h"
#include "reference/containers/kernel/files.h"

namespace kp::containers {
namespace {

constexpr int kMostCapabilities = 64;

// The line of a file such as /etc/passwd whose field `column` is `key`.
std::optional<std::vector<std::string_view>> FindEntry(std::string_view file, size_t column, std::string_view key) {
  for (std::string_view line : Split(file, '\n')) {
    auto fields = Split(line, ':');
    if (fields.size() > 3 && fields[column] == key) return fields;
    if (fields.size() == 3 && column < 3 && fields[column] == key) return fields;
  }
  return std::nullopt;
}

Status SetCapabilities(uint64_t wanted) {
  for (int capability = 0; capability < kMostCapabilities; ++capability) {
    const bool known = prctl(PR_CAPBSET_READ, capability, 0, 0, 0) >= 0;
    if (!known) break;
    if ((wanted >> capability & 1) == 0 && prctl(PR_CAPBSET_DROP, capability, 0, 0, 0) != 0) {
      return SystemError("drop a capability");
    }
  }
  return Status::Ok();
}

// After the change of user. Effective are those of root only, as for any program that another user starts.
Status KeepCapabilities(uint64_t wanted, bool root) {
  __user_cap_header_struct header{_LINUX_CAPABILITY_VERSION_3, 0};
  __user_cap_data_struct has[2]{};
  if (syscall(SYS_capget, &header, has) != 0) return SystemError("read capabilities");
  for (int half = 0; half < 2; ++half) {
    const auto bits = static_cast<uint32_t>(wanted >> (32 * half)) & has[half].permitted;
    has[half].permitted = root ? bits : 0;
    has[half].effective = root ? bits : 0;
    has[half].inheritable = 0;
  }
  if (syscall(SYS_capset, &header, has) != 0) return SystemError("set capabilities");
  return Status::Ok();
}

Status Filter(const std::string& program) {
  if (program.empty()) return Status::Ok();
  sock_fprog filter{};
  filter.len = static_cast<unsigned short>(program.size() / sizeof(sock_filter));
  filter.filter = reinterpret_cast<sock_filter*>(const_cast<char*>(program.data()));
  if (syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, 0, &filter) != 0) return SystemError("filter system calls");
  return Status::Ok();
}

Status Limit(const std::vector<ResourceLimit>& limits) {
  for (const ResourceLimit& limit : limits) {
    const rlimit values{static_cast<rlim_t>(limit.soft), static_cast<rlim_t>(limit.hard)};
    if (setrlimit(static_cast<__rlimit_resource>(limit.resource), &values) != 0) return SystemError("set a limit");
  }
  return Status::Ok();
}

// Source: containerd pkg/oci/spec_opts.go, WithAdditionalGIDs.
std::vector<uint32_t> GroupsOf(std::string_view name, std::string_view groups) {
  std::vector<uint32_t> found;
  for (std::string_view line : Split(groups, '\n')) {
    const auto fields = Split(line, ':');
    if (fields.size() < 4 || fields[0] == name) continue;
    const auto members = Split(fields[3], ',');
    const auto number = ParseInt(fields[2]);
    if (number && std::ranges::find(members, name) != members.end()) found.push_back(static_cast<uint32_t>(*number));
  }
  return found;
}

// Its own, those that the pod wants, and perhaps those of its image.
std::vector<gid_t> AllGroups(const ProcessSpec& process, const Identity& identity) {
  std::set<gid_t> groups(process.groups.begin(), process.groups.end());
  groups.insert(identity.group);
  if (process.image_groups) groups.insert(identity.groups.begin(), identity.groups.end());
  return {groups.begin(), groups.end()};
}

}  // namespace

Result<Identity> Identify(const std::string& user, const std::string& passwd, const std::string& groups) {
  Identity identity;
  const size_t colon = user.find(':');
  const std::string name = user.substr(0, colon);
  const auto number = ParseInt(name);
  if (number) identity.user = static_cast<uint32_t>(*number);
  const auto entry = FindEntry(passwd, number || name.empty() ? 2 : 0, name.empty() ? "0" : name);
  if (!number && !name.empty() && !entry) {
    return Status(Code::kInvalidArgument, "unable to find user " + name + ": no matching entries in passwd file");
  }
  if (entry) {
    identity.user = static_cast<uint32_t>(ParseInt((*entry)[2]).value_or(0));
    identity.group = static_cast<uint32_t>(ParseInt((*entry)[3]).value_or(0));
    if (entry->size() > 5 && !(*entry)[5].empty()) identity.home = std::string((*entry)[5]);
    identity.groups = GroupsOf((*entry)[0], groups);
  }
  if (colon == std::string::npos) return identity;
  const std::string group = user.substr(colon + 1);
  if (auto gid = ParseInt(group)) {
    identity.group = static_cast<uint32_t>(*gid);
  } else if (auto found = FindEntry(groups, 0, group); found && found->size() > 2) {
    identity.group = static_cast<uint32_t>(ParseInt((*found)[2]).value_or(0));
  } else {
    return Status(Code::kInvalidArgument, "unable to find group " + group + ": no matching entries in group file");
  }
  return identity;
}

UserReport UserOf(const ProcessSpec& process, const Identity& identity) {
  const std::vector<gid_t> groups = AllGroups(process, identity);
  return {identity.user, identity.group, {groups.begin(), groups.end()}};
}

Status Restrict(const ProcessSpec& process, const Identity& identity) {
  if (Status limited = Limit(process.limits); !limited.ok()) return limited;
  if (Status made = MakeFolders(process.folder); !made.ok() && made.code() != Code::kAlreadyExists) return made;
  if (chdir(process.folder.c_str()) != 0) return SystemError("chdir to cwd (" + Quote(process.folder) + ")");
  const auto wanted = static_cast<uint64_t>(process.capabilities);
  // Without no_new_privs the filter needs a capability that is about to go.
  if (!process.no_new_privileges) {
    if (Status filtered = Filter(process.seccomp); !filtered.ok()) return filtered;
  }
  if (Status dropped = SetCapabilities(wanted); !dropped.ok()) return dropped;
  const std::vector<gid_t> groups = AllGroups(process, identity);
  const auto may_set = ReadFile("/proc/self/setgroups");
  const bool fixed = may_set.ok() && may_set->starts_with("deny");  // a user namespace without more than one group
  if (!fixed && setgroups(groups.size(), groups.data()) != 0) return SystemError("set groups");
  if (setresgid(identity.group, identity.group, identity.group) != 0) return SystemError("set the group");
  if (setresuid(identity.user, identity.user, identity.user) != 0) return SystemError("set the user");
  if (Status kept = KeepCapabilities(wanted, identity.user == 0); !kept.ok()) return kept;
  if (!process.no_new_privileges) return Status::Ok();
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0) return SystemError("forbid new privileges");
  return Filter(process.seccomp);
}

}  // namespace kp::containers
