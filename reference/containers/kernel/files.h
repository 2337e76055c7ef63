// Files and folders of the machine, for the parts of the container runtime that live on kernel interfaces. A
// component's own data goes through runtime::Disk.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "reference/base/status.h"

namespace kp::containers {

// An open descriptor, closed with its owner.
class Fd {
 public:
  Fd() = default;
  explicit Fd(int fd) : fd_(fd) {}
  ~Fd() { Reset(); }
  Fd(Fd&& other) noexcept : fd_(std::exchange(other.fd_, -1)) {}
  Fd& operator=(Fd&& other) noexcept {
    if (this != &other) Reset(std::exchange(other.fd_, -1));
    return *this;
  }
  int get() const { return fd_; }
  explicit operator bool() const { return fd_ >= 0; }
  int Release() { return std::exchange(fd_, -1); }
  void Reset(int fd = -1);

 private:
  int fd_ = -1;
};

// "mount overlay on /x: no such device", with the code that fits errno.
Status SystemError(std::string_view what, int error);
Status SystemError(std::string_view what);  // of errno

Result<std::string> ReadFile(const std::string& path);
// Into a file that exists, in one write: how the kernel wants its settings.
Status WriteSetting(const std::string& path, std::string_view text);
// Replaces the file in one step.
Status WriteFile(const std::string& path, std::string_view text, unsigned mode = 0644);
// Sorted, without those that begin with a dot; nothing for a missing folder.
std::vector<std::string> NamesIn(const std::string& folder);
std::vector<std::string> FoldersIn(const std::string& folder);
// With those above it; an existing one is fine.
Status MakeFolders(const std::string& path, unsigned mode = 0755);
// Opens `path` as a process would whose root is the folder `root`: neither "..", nor a link leads out of it.
Fd OpenInRoot(int root, const std::string& path, int flags);
// The same, and makes what is missing: folders, and at the end a folder or an empty file.
enum class Missing : unsigned char { kFolder, kFile };
Result<Fd> MakeInRoot(int root, const std::string& path, Missing last, unsigned folder_mode = 0755);
// With all it holds, never through a symbolic link or into a mount. A missing one is fine.
Status RemoveTree(const std::string& path);

}  // namespace kp::containers
