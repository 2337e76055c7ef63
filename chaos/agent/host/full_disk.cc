#include "chaos/agent/host/full_disk.h"

#include <fcntl.h>
#include <linux/magic.h>
#include <linux/major.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/statvfs.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

namespace kp::chaos {

using containers::Fd;
using containers::SystemError;

namespace {

constexpr int64_t kBlock = 4096;
constexpr int64_t kLargestPart = int64_t{1} << 30;

Result<Fd> OpenUnnamed(const Fd& folder, const std::string& path) {
  Fd file(openat(folder.get(), ".", O_TMPFILE | O_WRONLY | O_CLOEXEC, 0600));
  if (file || errno != EOPNOTSUPP) return file ? Result<Fd>(std::move(file)) : SystemError("create a file in " + path);
  // Older overlay file systems have none. An empty file is all that can be left.
  const std::string name = ".kubeproof-full-disk-" + std::to_string(getpid());
  file = Fd(openat(folder.get(), name.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600));
  if (!file || unlinkat(folder.get(), name.c_str(), 0) != 0) return SystemError("make " + name + " in " + path);
  return Result<Fd>(std::move(file));
}

}  // namespace

bool WouldFillMachine(const Fd& folder, int64_t bytes) {
  struct statfs disk {};
  if (fstatfs(folder.get(), &disk) != 0) return true;
  // A loop device is a file of limited size.
  if (struct stat file{}; fstat(folder.get(), &file) == 0 && major(file.st_dev) == LOOP_MAJOR) return false;
  const int64_t free = static_cast<int64_t>(disk.f_bavail) * disk.f_bsize;
  const int64_t taken = bytes == 0 ? free : std::min(bytes, free);
  const int64_t memory = sysconf(_SC_PHYS_PAGES) * sysconf(_SC_PAGESIZE);
  return disk.f_type == TMPFS_MAGIC ? taken > memory / 4 : taken == free;
}

Result<FullDisk> FullDisk::Fill(const Fd& folder, const std::string& path, int64_t bytes) {
  auto file = OpenUnnamed(folder, path);
  if (!file.ok()) return file.status();
  FullDisk disk(std::move(*file), bytes);
  disk.Refill();
  if (disk.taken_ == 0) return Status(Code::kUnavailable, "no space in " + path + " can be allocated");
  return disk;
}

int64_t FullDisk::Free() const {
  struct statvfs disk {};
  return fstatvfs(file_.get(), &disk) == 0 ? static_cast<int64_t>(disk.f_bavail * disk.f_frsize) : 0;
}

// Containers that run as root can also use the blocks that are reserved for root.
int64_t FullDisk::FreeForRoot() const {
  struct statvfs disk {};
  return fstatvfs(file_.get(), &disk) == 0 ? static_cast<int64_t>(disk.f_bfree * disk.f_frsize) : 0;
}

// In ever smaller parts, because a file system needs some room for itself.
void FullDisk::Refill() {
  for (int64_t part = kLargestPart; part >= kBlock;) {
    const int64_t left = wanted_ == 0 ? FreeForRoot() : std::min(FreeForRoot(), wanted_ - taken_);
    if (left < kBlock) return;
    part = std::min(part, left / kBlock * kBlock);
    if (fallocate(file_.get(), 0, taken_, part) == 0) {
      taken_ += part;
    } else {
      part /= 2;
    }
  }
}

}  // namespace kp::chaos
