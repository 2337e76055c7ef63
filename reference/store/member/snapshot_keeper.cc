#include "reference/store/member/snapshot_keeper.h"

#include <algorithm>
#include <utility>

namespace kp::store {
namespace {

// After so many snapshots in a row that a compaction overtook, the next one is taken in one piece.
constexpr int kMostOvertaken = 3;
constexpr uint64_t kLargeState = 8 << 20;

}  // namespace

// A snapshot writes the whole state, so besides the entries the log's bytes must have earned it: its cost
// per write then stays bounded however large the state is. A large one must also halve what a restart reads,
// which it does not while the history is uncompacted.
bool SnapshotKeeper::MaybeSave(raft::Index applied, const DiskSpace& disk) {
  const uint64_t entries = applied - begun_index_;
  if (saving_ || entries < options_.snapshot_count) return false;
  const auto size = static_cast<uint64_t>(state_.keys.size_bytes());
  const bool earned = log_bytes_ >= size && (size < kLargeState || state_bytes_ + log_bytes_ >= 2 * size);
  if (!earned && entries < 10 * options_.snapshot_count) return false;
  if (!disk.HasRoomFor(state_.keys.size_bytes())) return false;
  saving_ = true;
  log_bytes_ = 0;
  state_bytes_ = size;
  begun_index_ = applied;
  wal_.SaveSnapshot(node_.MetaAt(applied), StateInPieces(), alive_.Wrap([this](raft::Index index) { OnSaved(index); }));
  return true;
}

SnapshotSource SnapshotKeeper::StateInPieces() {
  saver_.emplace(state_.keys);
  return [this, at_once = overtaken_ >= kMostOvertaken, head = EncodeStateHead(state_)](size_t size,
                                                                                        std::string& out) mutable {
    if (!saver_) return SnapshotPiece::kGone;
    out.append(std::exchange(head, ""));
    return saver_->Next(at_once ? SIZE_MAX : size, out) ? SnapshotPiece::kLast : SnapshotPiece::kMore;
  };
}

// Index 0: the state was compacted or replaced meanwhile.
void SnapshotKeeper::OnSaved(raft::Index index) {
  saving_ = false;
  saver_.reset();
  overtaken_ = index == 0 ? overtaken_ + 1 : 0;
  if (index == 0) {
    begun_index_ = saved_index_;
    return on_overtaken_();
  }
  saved_index_ = std::max(saved_index_, index);
  if (index > options_.catch_up_entries) node_.Compact(index - options_.catch_up_entries + 1);
}

// The log in memory is for members that are behind; the log on disk keeps what a restart needs. So a member that is
// alone keeps none in memory. Others keep as much as between two snapshots, also where a large state is saved more
// rarely than that.
void SnapshotKeeper::TrimLog(raft::Index applied) {
  // A member that gets a snapshot needs all that has come since, or it would need another one, and so on.
  const bool awaited = std::any_of(node_.progress().begin(), node_.progress().end(), [](const auto& item) {
    const raft::Progress& progress = item.second;
    return progress.state == raft::Progress::State::kSnapshot ||
           (progress.state == raft::Progress::State::kProbe && progress.recent_active);
  });
  if (awaited) return;
  const bool alone = node_.progress().empty() && node_.role() == raft::Role::kLeader;
  const uint64_t kept = alone ? 0 : options_.snapshot_count + options_.catch_up_entries;
  const raft::Index done = std::min(applied, node_.log().stable());
  const uint64_t step = alone ? std::min<uint64_t>(options_.catch_up_entries, 500) : options_.catch_up_entries;
  if (done > node_.log().offset() + kept + step) node_.Compact(done - kept + 1);
}

}  // namespace kp::store
