// How much of a disk folders take.
#pragma once

#include <time.h>

#include <map>
#include <string>
#include <vector>

#include "reference/kubelet/runtime.h"
#include "reference/runtime/env.h"

namespace kp::containers {

// As du(1) counts: holes in files are free, and a file with several names counts once. Folders themselves count
// nothing. Those that were changed before `since` are left out.
int64_t DiskBytesIn(const std::string& folder, const timespec& since = {});

// Of each volume and container the folders that count for it.
struct DiskFolders {
  std::map<std::string, std::vector<std::string>> volumes;
  std::map<std::string, std::vector<std::string>> containers;
  // Of containers whose root has the files of their image: the folders that supervisor/guest_files.h makes.
  std::map<std::string, std::string> roots;
};
// Beside the loop: there may be many files.
void MeasureFolders(runtime::Env& env, DiskFolders folders, Completion<kubelet::DiskUse> done);

}  // namespace kp::containers
