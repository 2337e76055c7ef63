// The files of a simulated node, by path. They are gone when its process is.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "reference/kubelet/runtime/containers.h"
#include "reference/kubelet/runtime/volumes.h"

namespace kp::kubelet {

// Returns a shared copy of `value`, and reuses a recent one if that is equal. Replicas have the same files and
// programs, so thousands of nodes in one process keep those once.
template <typename T, typename Equal = std::equal_to<T>>
std::shared_ptr<const T> Shared(T value, Equal equal = {}) {
  static std::array<std::shared_ptr<const T>, 16> recent;
  static size_t next = 0;
  for (const auto& known : recent) {
    if (known != nullptr && equal(*known, value)) return known;
  }
  return recent[next++ % recent.size()] = std::make_shared<const T>(std::move(value));
}

class SimFiles {
 public:
  void MakeFolder(const std::string& path) { folders_.insert(path); }
  // A folder, or a file.
  bool HasFolder(const std::string& path) const;
  bool HasFile(const std::string& path) const { return files_.contains(path); }
  // Null when there is none.
  const std::string* Read(const std::string& path) const;
  // A file that is there keeps its mode and owners.
  void Write(const std::string& path, std::string content);
  // As WriteVolume gets it, with whom it may be read by.
  void Write(const std::string& path, VolumeFile file);
  // Mode and owners, as WriteVolume got them or as programs create files. Without the content.
  VolumeFile About(const std::string& path) const;
  bool MayRead(const std::string& path, const Security& who) const;
  // Only the check of a subPath follows links.
  void Link(const std::string& path, std::string target);
  std::optional<std::string> LinkTargetAt(const std::string& path) const;  // a LinkReader
  void GiveToGroup(const std::string& folder, int64_t group);
  void Remove(const std::string& folder);
  int64_t BytesIn(const std::string& folder) const;

 private:
  struct File {
    std::shared_ptr<const std::string> content;
    unsigned mode = VolumeFile().mode;
    std::optional<int64_t> group;
    std::optional<int64_t> user;
  };

  std::set<std::string> folders_;
  std::map<std::string, File> files_;
};

}  // namespace kp::kubelet
