#include "reference/containers/volumes/disk_use.h"

#include <sys/stat.h>

#include <filesystem>
#include <memory>
#include <set>
#include <utility>

namespace kp::containers {

namespace {

// The last file that is made before the program starts.
int64_t BytesWrittenIn(const std::string& container) {
  struct stat start {};
  if (stat((container + "/hostname").c_str(), &start) != 0) return 0;
  return DiskBytesIn(container + "/root", start.st_mtim);
}

}  // namespace

int64_t DiskBytesIn(const std::string& folder, const timespec& since) {
  constexpr int64_t kBlock = 512;  // of st_blocks, whatever the file system's own are
  int64_t bytes = 0;
  std::set<std::pair<dev_t, ino_t>> shared;
  std::error_code error;
  const std::filesystem::recursive_directory_iterator end;
  for (std::filesystem::recursive_directory_iterator at(folder, error); !error && at != end; at.increment(error)) {
    struct stat found {};
    // It may have gone meanwhile.
    if (lstat(at->path().c_str(), &found) != 0 || S_ISDIR(found.st_mode)) continue;
    const timespec& changed = found.st_mtim;
    if (std::pair(changed.tv_sec, changed.tv_nsec) < std::pair(since.tv_sec, since.tv_nsec)) continue;
    if (found.st_nlink > 1 && !shared.insert({found.st_dev, found.st_ino}).second) continue;
    bytes += found.st_blocks * kBlock;
  }
  return bytes;
}

void MeasureFolders(runtime::Env& env, DiskFolders folders, Completion<kubelet::DiskUse> done) {
  const auto use = std::make_shared<kubelet::DiskUse>();
  const auto measure = [use, folders = std::move(folders)] {
    for (const auto& [part, sums] :
         {std::pair(&folders.volumes, &use->volumes), std::pair(&folders.containers, &use->containers)}) {
      for (const auto& [name, list] : *part) {
        for (const std::string& folder : list) (*sums)[name] += DiskBytesIn(folder);
      }
    }
    for (const auto& [name, place] : folders.roots) use->containers[name] += BytesWrittenIn(place);
  };
  env.Compute(measure, [use, done = std::move(done)] { done(std::move(*use)); });
}

}  // namespace kp::containers
