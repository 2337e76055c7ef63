// Saves the state on disk now and then, and lets go of the log behind it.
#pragma once

#include <functional>
#include <optional>

#include "reference/base/completion.h"
#include "reference/raft/node.h"
#include "reference/store/backup/state_image.h"
#include "reference/store/disk/wal.h"
#include "reference/store/member/member_options.h"
#include "reference/store/member/space.h"

namespace kp::store {

class SnapshotKeeper {
 public:
  // `on_overtaken` runs when a snapshot was given up, so that another can be begun.
  SnapshotKeeper(const MemberOptions& options, raft::Node& node, Wal& wal, const ReplicatedState& state,
                 std::function<void()> on_overtaken)
      : options_(options), node_(node), wal_(wal), state_(state), on_overtaken_(std::move(on_overtaken)) {}

  // The state was loaded from a snapshot at `index`, at the start or from another member.
  void OnLoaded(raft::Index index) {
    begun_index_ = saved_index_ = index;
    state_bytes_ = static_cast<uint64_t>(state_.keys.size_bytes());
  }
  void OnApplied(size_t entry_bytes) { log_bytes_ += entry_bytes + 64; }  // as the store counts what a version takes
  // Before the state is compacted or replaced: what is not written by then cannot be any more.
  void Overtake() { saver_.reset(); }

  // True: a snapshot was begun.
  bool MaybeSave(raft::Index applied, const DiskSpace& disk);
  void TrimLog(raft::Index applied);

 private:
  SnapshotSource StateInPieces();
  void OnSaved(raft::Index index);

  const MemberOptions& options_;
  raft::Node& node_;
  Wal& wal_;
  const ReplicatedState& state_;
  const std::function<void()> on_overtaken_;
  raft::Index begun_index_ = 0;  // of the newest snapshot that is durable or being saved
  raft::Index saved_index_ = 0;  // of the newest that is durable
  uint64_t log_bytes_ = 0;       // since the last one was begun
  uint64_t state_bytes_ = 0;     // at that time
  bool saving_ = false;
  std::optional<Mvcc::Serializer> saver_;  // of the snapshot that is being saved; none: the state went on without it
  int overtaken_ = 0;                      // in a row
  Alive alive_;
};

}  // namespace kp::store
