// The system calls open_tree(2), move_mount(2) and mount_setattr(2), which glibc declares only since 2.36.
#pragma once

#include <fcntl.h>
#include <sys/mount.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <cstdint>

#ifndef OPEN_TREE_CLONE
#include <linux/mount.h>
#endif

namespace kp::containers {

inline int OpenTree(int directory, const char* path, unsigned flags) {
  return static_cast<int>(syscall(SYS_open_tree, directory, path, flags));
}

inline int MoveMount(int from_directory, const char* from_path, int to_directory, const char* to_path, unsigned flags) {
  return static_cast<int>(syscall(SYS_move_mount, from_directory, from_path, to_directory, to_path, flags));
}

inline constexpr long kMountSetattr = 442;  // on every architecture, since Linux 5.12

// Makes a mount and all mounts below it read-only.
inline int MakeTreeReadOnly(int mount) {
  const uint64_t attributes[4] = {MOUNT_ATTR_RDONLY};  // struct mount_attr, which begins with the flags to set
  return static_cast<int>(
      syscall(kMountSetattr, mount, "", AT_EMPTY_PATH | AT_RECURSIVE, attributes, sizeof attributes));
}

// A kernel that has the call rejects the size 0 before it looks at anything else.
inline bool CanMakeTreesReadOnly() {
  return syscall(kMountSetattr, -1, "", 0, nullptr, size_t{0}) != 0 && errno == EINVAL;
}

}  // namespace kp::containers
