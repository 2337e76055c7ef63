#include "reference/store/disk/old_values_file.h"

#include <utility>

#include "reference/base/crc32c.h"
#include "reference/store/disk/data_folder.h"

namespace kp::store {
namespace {

constexpr size_t kWriteBytes = 128 << 10;
constexpr uint64_t kScratchBytes = 32 << 20;
// Scratch files leave this much of the disk to the log, because a failed write to the log ends the member.
constexpr size_t kReservedBytes = 4 << 20;
// Small segments must not use up the file descriptors.
constexpr size_t kMostOpenFiles = 200;

uint64_t FileOf(ValuePlace place) { return place >> 32; }
uint64_t OffsetOf(ValuePlace place) { return place & UINT32_MAX; }

}  // namespace

std::optional<ValuePlace> OldValuesFile::Put(std::string_view value, ValuePlace in_log) {
  if (UseSegment(FileOf(in_log), value.size())) return in_log;
  if (tail_.size() >= kWriteBytes) {
    const Status written = Write();
    if (!written.ok() && !std::exchange(failing_, true)) {
      env_.Log(runtime::Severity::kWarning, "store", "old values stay in memory: " + written.message());
    }
    if (!written.ok()) return std::nullopt;
    failing_ = false;
  }
  const ValuePlace place = scratch_ << 32 | (tail_begin_ + tail_.size());
  tail_.append(value);
  pieces_[scratch_].used_bytes += value.size();
  return place;
}

bool OldValuesFile::UseSegment(uint64_t number, size_t bytes) {
  if (number <= last_retired_segment_ || number >= kFirstScratch) return false;
  auto piece = pieces_.find(number);
  if (piece == pieces_.end()) {
    if (pieces_.size() >= kMostOpenFiles) return false;
    // A volatile disk shares this handle with the log, which may still write to the file.
    auto file = env_.disk().Open(log_directory_ + "/" + SegmentName(number), runtime::Disk::OpenMode::kReadWrite);
    if (!file.ok()) return false;
    piece = pieces_.emplace(number, Piece{std::move(*file)}).first;
  }
  piece->second.used_bytes += bytes;
  return true;
}

Status OldValuesFile::Write() {
  if (free_space_ && std::cmp_less(free_space_(), tail_.size() + kReservedBytes)) {
    return {Code::kResourceExhausted, "the disk of " + directory_ + " is almost full"};
  }
  Piece& piece = pieces_.at(scratch_);
  if (!piece.file) {
    const std::string path = directory_ + "/old-values.tmp";
    auto file = env_.disk().Open(path, runtime::Disk::OpenMode::kCreate);
    if (!file.ok()) return file.error();
    if (Status status = env_.disk().Remove(path); !status.ok()) return status;
    piece.file = std::move(*file);
  }
  if (Status status = piece.file->Write(tail_begin_, tail_); !status.ok()) return status;
  tail_begin_ += tail_.size();
  tail_.clear();
  if (tail_begin_ < kScratchBytes) return {};
  piece.retired = true;
  Review(scratch_);
  BeginScratch();
  return {};
}

void OldValuesFile::BeginScratch() {
  ++scratch_;
  tail_.clear();
  tail_begin_ = 0;
}

std::string OldValuesFile::Get(ValuePlace place, size_t size, uint32_t checksum) const {
  if (FileOf(place) == scratch_ && OffsetOf(place) >= tail_begin_) {
    return tail_.substr(OffsetOf(place) - tail_begin_, size);
  }
  Result<std::string> read = pieces_.at(FileOf(place)).file->Read(OffsetOf(place), size);
  if (read.ok() && read->size() == size && Crc32c(*read) == checksum) return std::move(*read);
  // The process ends before any client receives this value.
  const std::string& directory = FileOf(place) < kFirstScratch ? log_directory_ : directory_;
  env_.Fail("store", "the disk of " + directory + " returned an old value that differs from what was written");
  return std::string(size, '\0');
}

void OldValuesFile::Drop(ValuePlace place, size_t size) {
  pieces_.at(FileOf(place)).used_bytes -= size;
  Review(FileOf(place));
}

bool OldValuesFile::IsInSparseFile(ValuePlace place) const { return sparse_.contains(FileOf(place)); }

bool OldValuesFile::RetireSegment(uint64_t number) {
  last_retired_segment_ = number;
  const auto piece = pieces_.find(number);
  if (piece == pieces_.end()) return false;
  piece->second.retired = true;
  Review(number);
  return true;
}

// Closes the file if it is unused, and notes whether it is sparse.
void OldValuesFile::Review(uint64_t number) {
  const Piece& piece = pieces_.at(number);
  if (piece.used_bytes == 0) {
    pieces_.erase(number);
    sparse_.erase(number);
    if (number == scratch_) BeginScratch();
  } else if (piece.retired && 2 * piece.used_bytes < piece.file->Size()) {
    sparse_.insert(number);
  }
}

}  // namespace kp::store
