#include "chaos/agent/host/file_system.h"

#include <linux/magic.h>
#include <sys/stat.h>
#include <sys/statfs.h>

namespace kp::chaos {

Result<FileSystem> FileSystemOf(const containers::Fd& file) {
  struct stat status {};
  struct statfs system {};
  if (fstat(file.get(), &status) != 0 || fstatfs(file.get(), &system) != 0)
    return containers::SystemError("identify a file system");
  return FileSystem{status.st_dev, system.f_type, system.f_blocks};
}

bool MayShareSpace(const FileSystem& volume, const FileSystem& other) {
  // An overlay has a device number and a type of its own, but reports the size of the file system below it.
  if (volume.device == other.device || volume.type == OVERLAYFS_SUPER_MAGIC) return true;
  if (other.type == OVERLAYFS_SUPER_MAGIC) return volume.blocks == other.blocks;
  // With other types, several device numbers can draw on one pool, as the subvolumes of Btrfs do.
  const bool has_own_space =
      volume.type == EXT4_SUPER_MAGIC || volume.type == XFS_SUPER_MAGIC || volume.type == TMPFS_MAGIC;
  return volume.type == other.type && !has_own_space;
}

}  // namespace kp::chaos
