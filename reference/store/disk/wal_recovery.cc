#include "reference/store/disk/wal_recovery.h"

#include <algorithm>

namespace kp::store {
namespace {

Status Damaged(const SegmentFile& file, size_t offset, std::string_view what) {
  return Status(Code::kDataLoss, "wal: " + file.name + " offset " + std::to_string(offset) + ": " + std::string(what));
}

constexpr raft::Term kUnknownTerm = UINT64_MAX;

// What the records say, one after another.
class Replay {
 public:
  Status Apply(const WalRecord& record) {
    return std::visit([this](const auto& value) { return On(value); }, record);
  }

  Status On(const WalMetadata& metadata) {
    metadata_ = metadata.bytes;
    return Status::Ok();
  }

  Status On(const WalStart& start) {
    if (TermAt(start.index) == start.term) {
      entries_.resize(start.index - base_.index);
    } else {
      entries_.clear();
      base_ = start;
    }
    return Status::Ok();
  }

  Status On(const raft::HardState& state) {
    if (state.term < hard_state_.term) return Status(Code::kDataLoss, "term goes back");
    hard_state_ = state;
    return Status::Ok();
  }

  Status On(const raft::Entry& entry) {
    if (entry.index > last() + 1) {
      return Status(Code::kDataLoss, "entry " + std::to_string(entry.index) + " after entry " + std::to_string(last()));
    }
    if (entry.index <= base_.index) {
      // The oldest segment begins after entries that were not committed then and were overwritten
      // later; the segment that held them is gone, because a snapshot covers their indexes.
      base_ = {entry.index - 1, kUnknownTerm};
      entries_.clear();
    }
    entries_.resize(entry.index - base_.index - 1);
    entries_.push_back(entry);
    return Status::Ok();
  }

  // Without the entries that the snapshot holds, or that it contradicts.
  Result<raft::Recovered> Finish(const std::optional<raft::Snapshot>& snapshot) && {
    raft::Recovered recovered;
    recovered.hard_state = hard_state_;
    if (snapshot) recovered.start = snapshot->meta;
    const raft::SnapshotMeta& start = recovered.start;
    if (base_.index > start.index) {
      return Status(Code::kDataLoss, "wal: the log begins after entry " + std::to_string(base_.index) +
                                         ", the newest snapshot ends at " + std::to_string(start.index));
    }
    if (TermAt(start.index) == start.term) {
      entries_.erase(entries_.begin(), entries_.begin() + static_cast<ptrdiff_t>(start.index - base_.index));
      recovered.entries = std::move(entries_);
    }
    if (recovered.hard_state.term < start.term) {
      // The snapshot outlived the batch that said so: no vote of that term was ever given.
      recovered.hard_state.term = start.term;
      recovered.hard_state.vote = raft::kNoNode;
    }
    const raft::Index last = start.index + recovered.entries.size();
    if (recovered.hard_state.commit > last) {
      return Status(Code::kDataLoss, "wal: commit index " + std::to_string(recovered.hard_state.commit) +
                                         " beyond the last entry " + std::to_string(last));
    }
    return recovered;
  }

  raft::Index last() const { return base_.index + entries_.size(); }
  const std::string& metadata() const { return metadata_; }

 private:
  std::optional<raft::Term> TermAt(raft::Index index) const {
    if (index == base_.index) return base_.term;
    if (index < base_.index || index > last()) return std::nullopt;
    return entries_[index - base_.index - 1].term;
  }

  std::string metadata_;
  WalStart base_;
  raft::HardState hard_state_;
  std::vector<raft::Entry> entries_;
};

// Segments in front of a gap were being removed when the process died: they come before a
// snapshot, or else the log that is left begins too late and Replay::Finish says so.
size_t FirstConnected(const std::vector<SegmentFile>& segments) {
  size_t first = 0;
  for (size_t i = 1; i < segments.size(); ++i) {
    if (segments[i].number != segments[i - 1].number + 1) first = i;
  }
  return first;
}

class Recovery {
 public:
  Recovery(std::vector<SegmentFile> segments, SegmentReader read)
      : segments_(std::move(segments)), read_(std::move(read)) {}

  Result<WalContents> Run(std::optional<raft::Snapshot> snapshot) {
    const size_t first = FirstConnected(segments_);
    for (size_t i = 0; i < first; ++i) contents_.segments.push_back({segments_[i].number, 0});
    loaded_ = first;
    for (size_t i = first; i < segments_.size(); ++i) {
      // The next header says where this segment ends.
      if (Status status = LoadUpTo(i + 1); !status.ok()) return status;
      if (Status status = ReadSegment(i, i == first); !status.ok()) return status;
      // The entries take as much again.
      segments_[i].bytes.clear();
      segments_[i].bytes.shrink_to_fit();
    }
    contents_.fresh = !any_batch_ && !snapshot;
    contents_.metadata = replay_.metadata();
    auto recovered = std::move(replay_).Finish(snapshot);
    if (!recovered.ok()) return recovered.error();
    contents_.raft = std::move(*recovered);
    contents_.snapshot = std::move(snapshot);
    const auto& entries = contents_.raft.entries;
    position().last_index = entries.empty() ? contents_.raft.start.index : entries.back().index;
    position().last_term = entries.empty() ? contents_.raft.start.term : entries.back().term;
    return std::move(contents_);
  }

 private:
  WalPosition& position() { return contents_.position; }

  Status LoadUpTo(size_t last) {
    for (; read_ && loaded_ <= last && loaded_ < segments_.size(); ++loaded_) {
      Result<std::string> bytes = read_(segments_[loaded_]);
      if (!bytes.ok()) return bytes.error();
      segments_[loaded_].bytes = std::move(*bytes);
    }
    return Status::Ok();
  }

  Status ReadSegment(size_t i, bool first) {
    const SegmentFile& file = segments_[i];
    const bool last = i + 1 == segments_.size();
    auto header = DecodeSegmentHeader(file.bytes);
    if (header.ok() && header->number != file.number)
      header = Status(Code::kDataLoss, "segment header of another file");
    if (!header.ok()) {
      // A segment that was being made when the process died: its first sector never was written, or its first batch
      // was not, which is written together with the header.
      const std::string_view front = std::string_view(file.bytes).substr(0, kSegmentHeaderSize);
      const std::string_view rest = std::string_view(file.bytes).substr(front.size());
      const bool unwritten = front.find_first_not_of('\0') == front.npos || rest.find_first_not_of('\0') == rest.npos;
      if (last && unwritten && !first && !HoldsLaterBatch(file.bytes, position().next_sequence)) return Skip(file);
      if (last && unwritten && first && !HoldsLaterBatch(file.bytes, 1) && file.number == 1) return Skip(file);
      return Damaged(file, 0, header.error().message());
    }
    if (first) {
      position().next_sequence = header->first_sequence;
      position().chain = header->chain;
    } else if (header->first_sequence != position().next_sequence || header->chain != position().chain ||
               header->previous_end != position().previous_end) {
      return Damaged(file, 0, "segment does not follow the one before it");
    }
    std::string_view bytes = file.bytes;
    // Of the others the next header says how far they count; they may have been cut to that.
    if (last && bytes.size() < header->size) return Damaged(file, bytes.size(), "file cut short");
    if (!last) {
      const auto next = DecodeSegmentHeader(segments_[i + 1].bytes);
      if (next.ok() && next->previous_end <= bytes.size()) bytes = bytes.substr(0, next->previous_end);
    }
    return ReadBatches(file, bytes, i);
  }

  Status ReadBatches(const SegmentFile& file, std::string_view bytes, size_t i) {
    WalContents::Segment segment{file.number, 0};
    size_t offset = kSegmentHeaderSize;
    contents_.last_write = 0;
    while (offset < bytes.size()) {
      auto batch = DecodeBatch(bytes.substr(offset), position().next_sequence, position().chain);
      if (!batch.ok()) {
        if (Status status = AdmitTornTail(file, bytes, offset, i, batch.error()); !status.ok()) return status;
        break;
      }
      for (size_t j = 0; j < batch->records.size(); ++j) {
        const WalRecord& record = batch->records[j];
        if (Status status = replay_.Apply(record); !status.ok()) return Damaged(file, offset, status.message());
        if (const auto* entry = std::get_if<raft::Entry>(&record)) {
          segment.max_index = std::max(segment.max_index, entry->index);
          contents_.places.Add(*entry, file.number, offset + batch->ends[j] - entry->size());
        }
      }
      any_batch_ = true;
      if (offset > kSegmentHeaderSize) contents_.last_write = offset;
      offset += batch->size;
      ++position().next_sequence;
      position().chain = batch->chain;
    }
    position().previous_end = offset;
    position().next_segment = file.number + 1;
    contents_.segments.push_back(segment);
    return Status::Ok();
  }

  Status AdmitTornTail(const SegmentFile& file, std::string_view bytes, size_t offset, size_t i, const Status& what) {
    if (Status status = LoadUpTo(segments_.size()); !status.ok()) return status;
    // Later batches, here or in a later segment that has any, prove that this one was durable.
    bool later = HoldsLaterBatch(bytes.substr(offset + 1), position().next_sequence);
    for (size_t j = i + 1; j < segments_.size(); ++j) {
      later = later || DecodeSegmentHeader(segments_[j].bytes).ok() ||
              HoldsLaterBatch(segments_[j].bytes, position().next_sequence);
    }
    if (later || !IsUnfinished(bytes, offset)) return Damaged(file, offset, what.message());
    const size_t end = bytes.find_last_not_of('\0');
    contents_.torn_bytes += end == bytes.npos || end < offset ? 0 : end + 1 - offset;
    return Status::Ok();
  }

  Status Skip(const SegmentFile& file) {
    const size_t end = file.bytes.find_last_not_of('\0');
    contents_.torn_bytes += end == std::string::npos ? 0 : end + 1;
    position().next_segment = file.number;  // made again
    return Status::Ok();
  }

  std::vector<SegmentFile> segments_;
  SegmentReader read_;
  size_t loaded_ = 0;  // the first segment that `read_` has not been called for
  WalContents contents_;
  Replay replay_;
  bool any_batch_ = false;
};

}  // namespace

void EntryPlaces::Add(const raft::Entry& entry, uint64_t segment, uint64_t offset) {
  while (!written_.empty() && written_.back().index >= entry.index) written_.pop_back();
  if (offset + entry.size() <= UINT32_MAX) written_.push_back({entry.index, entry.term, segment << 32 | offset});
}

// The term matters, because the file may still have an entry that a new leader has replaced.
ValuePlace EntryPlaces::Take(const raft::Entry& entry) {
  ValuePlace place = kNoPlace;
  for (; !written_.empty() && written_.front().index <= entry.index; written_.pop_front()) {
    if (written_.front().index == entry.index && written_.front().term == entry.term) place = written_.front().place;
  }
  return place;
}

Result<WalContents> RecoverWal(std::vector<SegmentFile> segments, std::optional<raft::Snapshot> snapshot,
                               SegmentReader read) {
  return Recovery(std::move(segments), std::move(read)).Run(std::move(snapshot));
}

}  // namespace kp::store
