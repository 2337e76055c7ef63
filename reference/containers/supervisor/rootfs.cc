#include "reference/containers/supervisor/rootfs.h"

#include <fcntl.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>

#include "reference/containers/kernel/files.h"
#include "reference/containers/kernel/mount_calls.h"
#include "reference/containers/supervisor/devices.h"
#include "reference/containers/supervisor/group_mounts.h"
#include "reference/containers/supervisor/layers.h"
#include "reference/containers/supervisor/mounting.h"
#include "reference/containers/supervisor/node_mounts.h"

namespace kp::containers {
namespace {

// A mount's own limits: a second mount of the same place must not lift them, and may not in a user namespace.
unsigned long LimitsOf(const std::string& path) {
  struct statvfs found {};
  if (statvfs(path.c_str(), &found) != 0) return 0;
  unsigned long flags = 0;
  for (const auto& [has, flag] : {std::pair<unsigned long, unsigned long>(ST_NOSUID, MS_NOSUID),
                                  {ST_NODEV, MS_NODEV},
                                  {ST_NOEXEC, MS_NOEXEC},
                                  {ST_NOATIME, MS_NOATIME},
                                  {ST_NODIRATIME, MS_NODIRATIME},
                                  {ST_RELATIME, MS_RELATIME}}) {
    if ((found.f_flag & has) != 0) flags |= flag;
  }
  return flags;
}

Status BindVolume(int root, const MountSpec& spec) {
  const Result<Fd> source = OpenSource(spec);
  struct stat found {};
  if (!source.ok()) return source.status();
  if (fstat(source->get(), &found) != 0) return SystemError("mount " + spec.source);
  auto target = MakeInRoot(root, spec.target, S_ISDIR(found.st_mode) ? Missing::kFolder : Missing::kFile);
  if (!target.ok()) return target.status();
  // By descriptors: nothing that somebody puts in the way meanwhile can lead the mount elsewhere.
  const std::string at = "/proc/self/fd/" + std::to_string(target->get());
  if (!spec.propagation.empty()) return MountFromNode(spec, at);
  const std::string from = "/proc/self/fd/" + std::to_string(source->get());
  if (mount(from.c_str(), at.c_str(), nullptr, MS_BIND | MS_REC, nullptr) == 0) return Status::Ok();
  return SystemError("mount " + spec.source + " on " + spec.target);
}

Status MountVolume(int root, const MountSpec& spec) {
  const Status bound = BindVolume(root, spec);
  if (!bound.ok() || !spec.read_only) return bound;
  // What is there now, not what lies below it.
  const Fd mounted = OpenInRoot(root, spec.target, O_PATH);
  const std::string same = "/proc/self/fd/" + std::to_string(mounted.get());
  const unsigned long limits = LimitsOf(same) | (spec.no_programs ? uint64_t{MS_NOEXEC} : 0);
  if (mount(nullptr, same.c_str(), nullptr, MS_REMOUNT | MS_BIND | MS_RDONLY | limits, nullptr) != 0)
    return SystemError("make " + spec.target + " read-only");
  if (spec.recursive_read_only && MakeTreeReadOnly(mounted.get()) != 0)
    return SystemError("make the mounts below " + spec.target + " read-only");
  return Status::Ok();
}

// On itself: a mount of its own stays as it is when the root becomes read-only, and has the image's files.
Status KeepWritable(int root, const std::string& folder) {
  const auto target = MakeInRoot(root, folder, Missing::kFolder);
  if (!target.ok()) return target.status();
  const std::string same = "/proc/self/fd/" + std::to_string(target->get());
  return Mount(same.c_str(), same, nullptr, MS_BIND, nullptr);
}

Status MountKernel(const std::string& root, const ContainerSpec& container) {
  for (const char* folder : {"/proc", "/sys", "/dev"}) {
    if (mkdir((root + folder).c_str(), 0755) != 0 && errno != EEXIST) return SystemError("make " + root + folder);
  }
  const unsigned long sys = kHarmless | (container.privileged ? 0 : uint64_t{MS_RDONLY});
  Status status = Mount("proc", root + "/proc", "proc", kHarmless, nullptr);
  if (status.ok()) status = Mount("sysfs", root + "/sys", "sysfs", sys, nullptr);
  if (status.ok()) status = MountGroups(root, container.privileged ? GroupAccess::kWritable : GroupAccess::kReadOnly);
  return status.ok() ? MountDevices(root, container) : status;
}

// What this kernel does not have needs no cover.
Status CoverKernel(const std::string& root, const ContainerSpec& container) {
  const std::string nothing = root + "/dev/null";
  Status status;
  for (const std::string& path : container.hidden) {
    struct stat found {};
    if (!status.ok() || stat((root + path).c_str(), &found) != 0) continue;
    status = S_ISDIR(found.st_mode) ? Mount("tmpfs", root + path, "tmpfs", MS_RDONLY, nullptr)
                                    : Mount(nothing.c_str(), root + path, nullptr, MS_BIND, nullptr);
  }
  for (const std::string& path : container.read_only_paths) {
    const std::string at = root + path;
    if (!status.ok() || access(at.c_str(), F_OK) != 0) continue;
    status = Mount(at.c_str(), at, nullptr, MS_BIND | MS_REC, nullptr);
    if (status.ok()) status = Mount(at.c_str(), at, nullptr, MS_REMOUNT | MS_BIND | MS_RDONLY | kHarmless, nullptr);
  }
  return status;
}

}  // namespace

Status EnterRoot(const ContainerSpec& container, const std::string& folder) {
  const std::string root = folder + "/root";
  Status status = MountLayers(container, folder);
  if (status.ok()) status = MountKernel(root, container);
  if (!status.ok()) return status;
  {
    const Fd top(open(root.c_str(), O_PATH | O_DIRECTORY | O_CLOEXEC));
    for (const std::string& volume : container.volumes) {
      if (Status kept = KeepWritable(top.get(), volume); !kept.ok()) return kept;
    }
    for (const MountSpec& mount : container.mounts) {
      if (Status mounted = MountVolume(top.get(), mount); !mounted.ok()) return mounted;
    }
  }
  if (Status covered = CoverKernel(root, container); !covered.ok()) return covered;
  if (chdir(root.c_str()) != 0) return SystemError("enter the container's files");
  // The old root lands on top of the new one and is taken off: no folder for it is needed.
  if (syscall(SYS_pivot_root, ".", ".") != 0) return SystemError("change the root");
  if (umount2(".", MNT_DETACH) != 0) return SystemError("leave the old root");
  if (chdir("/") != 0) return SystemError("enter the new root");
  if (!container.read_only_root) return Status::Ok();
  return Mount("root", "/", nullptr, MS_REMOUNT | MS_BIND | MS_RDONLY | LimitsOf("/"), nullptr);
}

}  // namespace kp::containers
