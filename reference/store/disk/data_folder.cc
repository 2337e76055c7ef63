#include "reference/store/disk/data_folder.h"

#include <algorithm>
#include <utility>

#include "reference/base/strings.h"
#include "reference/store/disk/file_names.h"
#include "reference/store/disk/snapshot_file.h"
#include "reference/store/disk/wal_spare.h"

namespace kp::store {
namespace {

std::optional<uint64_t> SegmentNumber(std::string_view name) {
  if (!name.ends_with(kSegmentSuffix)) return std::nullopt;
  return ParseHexName(name.substr(0, name.size() - kSegmentSuffix.size()));
}

Result<bool> HoldsSegments(runtime::Disk& disk, const std::string& directory) {
  const auto names = disk.List(directory);
  if (!names.ok()) return names.error();
  return std::any_of(names->begin(), names->end(), [](const auto& name) { return SegmentNumber(name).has_value(); });
}

bool IsOwnTemporary(const std::string& name) {
  if (!name.ends_with(".tmp")) return false;
  const std::string stem = name.substr(0, name.rfind('.'));
  return stem == kLogPlaceName || stem == "old-values" || SnapshotFileIndex(stem);
}

}  // namespace

Result<std::string> FindLogDirectory(runtime::Disk& disk, const std::string& directory, const std::string& wanted) {
  const Result<bool> here = HoldsSegments(disk, directory);
  if (!here.ok()) return here.error();
  const std::string note = directory + "/" + kLogPlaceName;
  const bool noted = disk.Exists(note);
  // A new log beside them would look like a store that has lost everything.
  const std::string etcd_data = directory + "/member/snap/db";
  if (!noted && !*here && disk.Exists(etcd_data)) {
    return Status(Code::kFailedPrecondition,
                  "data-dir " + directory + " holds the data of an etcd; `kubeproof tool component store restore " +
                      etcd_data + " --skip-hash-check --data-dir NEW` makes a folder of it that this store can use");
  }
  if (!noted && !*here) return wanted.empty() ? directory : wanted;
  Result<std::string> known = noted ? disk.ReadAll(note) : Result<std::string>(directory);
  if (!known.ok()) return known;
  known = std::string(Trim(*known));  // an editor ends it with a line break
  if (!wanted.empty() && wanted != *known) {
    return Status(Code::kFailedPrecondition, "wal-dir " + wanted + ": the log of data-dir " + directory + " is in " +
                                                 *known + "; to move it, move its files and write the new place into " +
                                                 note);
  }
  // The note is younger than the first segment. To go on without the log would be to forget votes and writes.
  const Result<bool> there = HoldsSegments(disk, *known);
  if (!there.ok() || !*there) {
    return Status(Code::kFailedPrecondition, "wal-dir " + *known + " lacks the log of data-dir " + directory +
                                                 "; is the device that holds it mounted?");
  }
  return known;
}

std::string SegmentName(uint64_t number) { return HexName(number) + std::string(kSegmentSuffix); }

Result<DataFolder> ListDataFolder(runtime::Disk& disk, const std::string& directory, const std::string& log_directory) {
  auto names = disk.List(directory);
  if (!names.ok()) return names.error();
  DataFolder folder;
  raft::Index newest = 0;
  for (const std::string& name : *names) {
    if (const auto index = SnapshotFileIndex(name); index && *index > newest) {
      folder.snapshot_name = name;
      newest = *index;
    }
    if (IsOwnTemporary(name)) folder.leftovers.push_back(directory + "/" + name);
  }
  names = disk.List(log_directory);
  if (!names.ok()) return names.error();
  for (const std::string& name : *names) {
    if (name == kSpareName) folder.leftovers.push_back(log_directory + "/" + name);
    if (const auto number = SegmentNumber(name)) folder.segments.push_back({name, *number, ""});
  }
  if (newest == 0) return folder;
  auto bytes = disk.ReadAll(directory + "/" + folder.snapshot_name);
  if (!bytes.ok()) return bytes.error();
  folder.snapshot_bytes = std::move(*bytes);
  return folder;
}

Result<DataFolder> ReadDataFolder(runtime::Disk& disk, const std::string& directory, const std::string& log_directory) {
  Result<DataFolder> folder = ListDataFolder(disk, directory, log_directory);
  if (!folder.ok()) return folder;
  for (SegmentFile& segment : folder->segments) {
    auto bytes = disk.ReadAll(log_directory + "/" + segment.name);
    if (!bytes.ok()) return bytes.error();
    segment.bytes = std::move(*bytes);
  }
  return folder;
}

Result<std::optional<raft::Snapshot>> SnapshotOf(const DataFolder& folder) {
  if (folder.snapshot_name.empty()) return std::optional<raft::Snapshot>();
  auto decoded = DecodeSnapshotFile(folder.snapshot_bytes);
  if (!decoded.ok()) {
    return Status(decoded.error().code(), "wal: " + folder.snapshot_name + ": " + decoded.error().message());
  }
  return std::optional<raft::Snapshot>(std::move(*decoded));
}

}  // namespace kp::store
