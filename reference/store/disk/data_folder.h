// The files of a member's data folder.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "reference/runtime/env.h"
#include "reference/store/disk/wal_recovery.h"

namespace kp::store {

inline constexpr std::string_view kSegmentSuffix = ".wal";
std::string SegmentName(uint64_t number);

struct DataFolder {
  std::vector<SegmentFile> segments;  // by number
  std::string snapshot_name;          // the newest; "": none
  std::string snapshot_bytes;
  std::vector<std::string> leftovers;  // paths of what a crash cut off: nobody needs them
};

// Where the log of a data folder is: in the folder itself, or where it was begun with --wal-dir, which the folder
// remembers (see Wal), so that nobody starts without it. `wanted` counts for a new log, and may be "" at any time.
// kFailedPrecondition when it is elsewhere, or gone.
Result<std::string> FindLogDirectory(runtime::Disk& disk, const std::string& directory, const std::string& wanted);

// `log_directory` holds the segments; it may be the same. ListDataFolder leaves their bytes empty.
Result<DataFolder> ListDataFolder(runtime::Disk& disk, const std::string& directory, const std::string& log_directory);
Result<DataFolder> ReadDataFolder(runtime::Disk& disk, const std::string& directory, const std::string& log_directory);
// Its newest snapshot, if there is one. kDataLoss "wal: FILE: what".
Result<std::optional<raft::Snapshot>> SnapshotOf(const DataFolder& folder);

}  // namespace kp::store
