#include "reference/containers/kernel/files.h"

#include <dirent.h>
#include <fcntl.h>
#include <linux/openat2.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "reference/containers/kernel/path_walk.h"

namespace kp::containers {
namespace {

constexpr int kDeepestTree = 4096;

Code CodeOf(int error) {
  switch (error) {
    case ENOENT: return Code::kNotFound;
    case EEXIST: return Code::kAlreadyExists;
    case EPERM:
    case EACCES: return Code::kPermissionDenied;
    case ENOSPC:
    case EDQUOT:
    case ENOMEM: return Code::kResourceExhausted;
    case EINVAL: return Code::kInvalidArgument;
    default: return Code::kUnavailable;
  }
}

std::vector<std::string> List(const std::string& folder, bool only_folders) {
  std::vector<std::string> names;
  DIR* entries = opendir(folder.c_str());
  if (entries == nullptr) return names;
  while (const dirent* entry = readdir(entries)) {
    if (entry->d_name[0] != '.' && (!only_folders || entry->d_type == DT_DIR)) names.emplace_back(entry->d_name);
  }
  closedir(entries);
  std::ranges::sort(names);
  return names;
}

// A bind mount can have the same device number as its parent. Linux reports the attribute since 5.8.
bool IsMountPoint(const Fd& directory) {
  struct statx found {};
  return statx(directory.get(), "", AT_EMPTY_PATH, 0, &found) == 0 &&
         (found.stx_attributes & STATX_ATTR_MOUNT_ROOT) != 0;
}

// Removes what the folder of `fd` holds. `device` keeps it from what is mounted inside.
Status RemoveContent(Fd folder, dev_t device, int depth) {
  if (depth > kDeepestTree) return {Code::kResourceExhausted, "folders nested too deeply"};
  DIR* entries = fdopendir(folder.get());
  if (entries == nullptr) return SystemError("read a folder");
  const int at = folder.Release();
  Status status;
  while (status.ok()) {
    const dirent* entry = readdir(entries);
    if (entry == nullptr) break;
    const std::string_view name = entry->d_name;
    if (name == "." || name == "..") continue;
    if (unlinkat(at, entry->d_name, 0) == 0 || errno == ENOENT) continue;
    if (errno != EISDIR && errno != EPERM) {
      status = SystemError("remove " + std::string(name));
      break;
    }
    Fd inner(openat(at, entry->d_name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC));
    struct stat found {};
    if (!inner || fstat(inner.get(), &found) != 0) {
      status = SystemError("open " + std::string(name));
    } else if (found.st_dev != device || IsMountPoint(inner)) {
      status = {Code::kFailedPrecondition, std::string(name) + " is mounted"};
    } else {
      status = RemoveContent(std::move(inner), device, depth + 1);
      if (status.ok() && unlinkat(at, entry->d_name, AT_REMOVEDIR) != 0 && errno != ENOENT) {
        status = SystemError("remove " + std::string(name));
      }
    }
  }
  closedir(entries);
  return status;
}

}  // namespace

void Fd::Reset(int fd) {
  if (fd_ >= 0) close(fd_);
  fd_ = fd;
}

Status SystemError(std::string_view what, int error) {
  std::string reason = std::strerror(error);
  reason[0] = static_cast<char>(reason[0] | 0x20);
  return {CodeOf(error), std::string(what) + ": " + reason};
}

Status SystemError(std::string_view what) { return SystemError(what, errno); }

Result<std::string> ReadFile(const std::string& path) {
  Fd file(open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (!file) return SystemError("open " + path);
  std::string text;
  char buffer[16384];
  for (;;) {
    const ssize_t size = read(file.get(), buffer, sizeof buffer);
    if (size < 0 && errno == EINTR) continue;
    if (size < 0) return SystemError("read " + path);
    if (size == 0) return text;
    text.append(buffer, static_cast<size_t>(size));
  }
}

Status WriteSetting(const std::string& path, std::string_view text) {
  Fd file(open(path.c_str(), O_WRONLY | O_CLOEXEC));
  if (!file) return SystemError("open " + path);
  const ssize_t size = write(file.get(), text.data(), text.size());
  if (size != static_cast<ssize_t>(text.size())) return SystemError("write " + std::string(text) + " to " + path);
  return Status::Ok();
}

Status WriteFile(const std::string& path, std::string_view text, unsigned mode) {
  const std::string fresh = path + ".new";
  Fd file(open(fresh.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, mode));
  if (!file) return SystemError("create " + fresh);
  while (!text.empty()) {
    const ssize_t size = write(file.get(), text.data(), text.size());
    if (size < 0 && errno == EINTR) continue;
    if (size < 0) return SystemError("write " + fresh);
    text.remove_prefix(static_cast<size_t>(size));
  }
  file.Reset();
  if (rename(fresh.c_str(), path.c_str()) != 0) return SystemError("rename " + fresh);
  return Status::Ok();
}

std::vector<std::string> NamesIn(const std::string& folder) { return List(folder, false); }

std::vector<std::string> FoldersIn(const std::string& folder) { return List(folder, true); }

Status MakeFolders(const std::string& path, unsigned mode) {
  for (size_t end = path.find('/', 1);; end = path.find('/', end + 1)) {
    const std::string part = path.substr(0, end);
    if (mkdir(part.c_str(), mode) != 0 && errno != EEXIST) return SystemError("make folder " + part);
    if (end == std::string::npos) return Status::Ok();
  }
}

Fd OpenInRoot(int root, const std::string& path, int flags) {
  open_how how{};
  how.flags = static_cast<uint64_t>(flags | O_CLOEXEC);
  how.resolve = RESOLVE_IN_ROOT | RESOLVE_NO_MAGICLINKS;
  Fd opened(static_cast<int>(syscall(SYS_openat2, root, path.c_str(), &how, sizeof how)));
  // Linux before 5.6 does not have the call, and containers may not know it: their filters then say EPERM.
  // It gives up on ".." with EAGAIN if anything on the machine is renamed or mounted during the call.
  if (opened || (errno != ENOSYS && errno != EPERM && errno != EAGAIN)) return opened;
  return WalkInRoot(root, path, flags);
}

Result<Fd> MakeInRoot(int root, const std::string& target, Missing missing, unsigned folder_mode) {
  if (Fd there = OpenInRoot(root, target, O_PATH)) return Result<Fd>(std::move(there));
  std::string path;
  size_t start = 0;
  Fd parent = OpenInRoot(root, "/", O_PATH);
  while (start < target.size()) {
    const size_t end = std::min(target.find('/', start), target.size());
    const std::string part = target.substr(start, end - start);
    start = end + 1;
    if (part.empty() || part == ".") continue;
    const bool last = target.find_first_not_of('/', end) == std::string::npos;
    path += "/" + part;
    Fd next = OpenInRoot(root, path, O_PATH);
    if (!next) {
      const bool is_file = last && missing == Missing::kFile;
      if (is_file) {
        Fd made(openat(parent.get(), part.c_str(), O_CREAT | O_EXCL | O_WRONLY | O_CLOEXEC, 0644));
        if (!made) return SystemError("make " + target);
      } else if (mkdirat(parent.get(), part.c_str(), 0755) != 0) {
        return SystemError("make " + target);
      }
      next = OpenInRoot(root, path, O_PATH);
      // Not by creation: that leaves out what the process's mask forbids.
      const std::string made = "/proc/self/fd/" + std::to_string(next.get());
      if (next && !is_file && chmod(made.c_str(), folder_mode & 07777) != 0) return SystemError("open " + target);
    }
    if (!next) return SystemError("open " + target);
    parent = std::move(next);
  }
  return Result<Fd>(std::move(parent));
}

Status RemoveTree(const std::string& path) {
  Fd folder(open(path.c_str(), O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC));
  if (!folder) {
    if (errno == ENOENT || unlink(path.c_str()) == 0) return Status::Ok();
    return SystemError("open " + path);
  }
  struct stat found {};
  if (fstat(folder.get(), &found) != 0) return SystemError("stat " + path);
  if (IsMountPoint(folder)) return {Code::kFailedPrecondition, "remove " + path + ": it is mounted"};
  Status emptied = RemoveContent(std::move(folder), found.st_dev, 0);
  if (!emptied.ok()) return {emptied.code(), "remove " + path + ": " + emptied.message()};
  if (rmdir(path.c_str()) != 0 && errno != ENOENT) return SystemError("remove " + path);
  return Status::Ok();
}

}  // namespace kp::containers
