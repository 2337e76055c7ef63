// One member of the store: Raft, log, state machine, leases and watches on one Env.
//
// Everything that comes in (a client's request, a peer's frame, a completed sync, a tick) is handed to the part that it
// concerns, and one turn at the end of the loop's round carries the consequences out, so that whatever came together is
// written, sent and read together.
//
// member.cc follows a write from the request to the answer; member_cluster.cc has what comes from the other members,
// member_start.cc how a member starts.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "reference/base/completion.h"
#include "reference/raft/node.h"
#include "reference/runtime/env.h"
#include "reference/store/backup/state_image.h"
#include "reference/store/cluster/cluster.h"
#include "reference/store/cluster/join.h"
#include "reference/store/cluster/membership.h"
#include "reference/store/cluster/peers.h"
#include "reference/store/disk/old_values_file.h"
#include "reference/store/disk/wal.h"
#include "reference/store/member/leader_transfers.h"
#include "reference/store/member/lease_keeper.h"
#include "reference/store/member/member_changes.h"
#include "reference/store/member/member_options.h"
#include "reference/store/member/pending_reads.h"
#include "reference/store/member/snapshot_keeper.h"
#include "reference/store/member/snapshot_sender.h"
#include "reference/store/member/space.h"
#include "reference/store/messages/caller.h"
#include "reference/store/messages/codec.h"
#include "reference/store/metrics/round_trips.h"
#include "reference/store/state/auth_tokens.h"
#include "reference/store/state/watch_hub.h"

namespace kp::store {

struct MemberCounters {
  uint64_t proposals = 0;
  uint64_t proposals_failed = 0;
  uint64_t applied = 0;
  uint64_t puts = 0;
  uint64_t leader_changes = 0;
  uint64_t reads = 0;
  uint64_t read_rounds = 0;
  uint64_t snapshots = 0;
  uint64_t snapshots_installed = 0;
};

class Member : private PeerHandler {
 public:
  // Recovers what the data folder holds. kDataLoss names a damaged file and its offset;
  // kFailedPrecondition: the folder belongs to another member or cluster.
  static Result<std::unique_ptr<Member>> Create(runtime::Env& env, const MemberOptions& options);
  ~Member() override = default;
  Member(const Member&) = delete;
  Member& operator=(const Member&) = delete;

  Status ListenPeers(const Url& url) { return peers_->Listen(url); }
  // Takes part from now on.
  void Start();

  // `command` is what `request` decodes to. Answered once it is committed and applied here. kUnavailable
  // leaves its outcome unknown. Whether the caller may is decided where it is applied.
  void Propose(CommandKind kind, std::string_view request, Command command, Caller caller,
               Completion<Result<Response>> done);
  // Completes once this member's state is at least as new as any acknowledged before the call.
  void ReadBarrier(Completion<Status> done);
  // The granted time in seconds, 0 for a lease that is not there; by the leader, wherever it is.
  void LeaseRenew(LeaseId id, Completion<Result<int64_t>> done);
  void LeaseTimeToLive(const LeaseTimeToLiveRequest& request, Completion<Result<LeaseTimeToLiveResponse>> done);

  WatchHub::StreamId OpenWatch(WatchSink* sink) { return hub_.Open(sink); }
  void CloseWatch(WatchHub::StreamId stream) { hub_.Close(stream); }
  void HandleWatch(WatchHub::StreamId stream, const WatchRequest& request);

  // Adds, removes, promotes a member or gives it other peer URLs; answered once that is applied here.
  void ChangeMembers(const MemberChange& change, Completion<Result<Response>> done);
  // Makes `to` the leader; done once it is.
  void MoveLeader(uint64_t to, Completion<Status> done);
  // Hands leadership to the member that is furthest, so that a planned stop costs no election. Does nothing when
  // this one does not lead or has nobody to hand it to.
  void ResignLeadership();

  const Mvcc& store() const { return state_.keys; }
  const Auth& auth() const { return state_.auth; }
  const Membership& membership() const { return state_.membership; }
  AuthTokens& tokens() { return tokens_; }
  const WatchHub& hub() const { return hub_; }
  const raft::Node& raft() const { return *node_; }
  const Wal& wal() const { return *wal_; }
  const Peers& peers() const { return *peers_; }
  const MemberOptions& options() const { return options_; }
  const MemberCounters& counters() const { return counters_; }
  const RoundTrips& round_trips() const { return round_trips_; }
  uint64_t applied_index() const { return applied_; }
  size_t pending_proposals() const { return pending_.size(); }
  bool has_leader() const { return node_->leader() != raft::kNoNode; }
  bool is_leader() const { return node_->role() == raft::Role::kLeader; }
  bool is_learner() const;
  ReplyHeader Header(Revision revision) const { return {options_.cluster.id, options_.self, revision, node_->term()}; }

  void CheckInvariants() const;

 private:
  enum class Route : uint8_t {
    kAnywhere,   // forwarded to the leader, and to the next one when it changes
    kLocalOnly,  // this leader's own doing, void once it leads no more
  };
  // A proposal of this member that has no answer yet.
  struct Pending {
    Command command;
    std::optional<MemberChange> change;  // instead of a command
    Caller caller;
    Route route = Route::kAnywhere;
    Completion<Result<Response>> done;
    raft::Buffer bytes;        // EncodeProposal
    raft::Term sent_term = 0;  // 0: waits for a leader
    Time deadline{};
  };

  Member(runtime::Env& env, MemberOptions options);
  Status Recover();
  Status AdoptIdentity(const WalContents& contents);
  Status RemoveOthers(raft::Recovered* recovered);
  Status LoadState(std::string_view bytes);
  void AdoptKeys(Mvcc keys);
  void MakeParts();

  bool HasSpaceFor(const Command& command);
  void Submit(CommandKind kind, std::string_view request, Pending pending);
  void Dispatch(uint64_t sequence, Pending& pending);
  void ScheduleTurn();
  void Turn();
  void CarryOut(raft::Ready ready);
  void SendMessages(std::vector<raft::Message> messages);
  void Apply(const raft::Entry& entry);
  void ApplyProposal(std::string_view bytes, raft::Index index, const raft::ConfigurationChange* reconfiguration);
  Result<Response> ApplyCommand(const Command& command, const Caller& caller);
  Result<Response> ApplyAuth(const AuthCommand& command);
  void Finish(uint64_t sequence, Result<Response> result);
  void PumpWatches();

  void Tick();
  void ExpireWaiting();
  void DispatchWaiting();
  void RevokeLease(LeaseId id);
  void OnSoftState(const raft::SoftState& state);
  void InstallSnapshot(const raft::Snapshot& snapshot);
  void OnForwardedProposal(uint64_t from, std::string_view payload);
  void OnRefused(std::string_view payload);
  void MaybePublish();

  void OnPeerFrame(uint64_t from, FrameType type, std::string_view payload) override;
  void OnPeerUp(uint64_t id) override;
  void OnPeerDown(uint64_t id) override;
  void OnBulkSent(uint64_t to, const Status& outcome) override;
  void OnRemovedFromCluster() override { changes_->OnRemoved(); }
  std::string DescribeCluster() const override;

  Time RequestDeadline() const { return env_.Now() + 5s + 2 * options_.election_timeout; }

  runtime::Env& env_;
  MemberOptions options_;  // as started with; identity and first members as the log says
  uint64_t origin_ = 0;    // of this life's proposals
  ReplicatedState state_;
  AuthTokens tokens_;
  WatchHub hub_;
  DiskSpace disk_;
  MemberCounters counters_;
  RoundTrips round_trips_;
  std::unique_ptr<Wal> wal_;
  std::shared_ptr<OldValuesFile> old_values_;
  std::optional<raft::Node> node_;
  std::unique_ptr<Peers> peers_;

  raft::Index applied_ = 0;
  uint64_t last_sequence_ = 0;
  std::map<uint64_t, Pending> pending_;  // by sequence, which is by deadline too
  PendingReads reads_;
  // Made by MakeParts, when log, Raft and peers are there.
  std::optional<SnapshotKeeper> snapshots_;
  std::optional<SnapshotSender> sender_;
  std::optional<LeaseKeeper> leases_;
  std::optional<MemberChanges> changes_;
  std::optional<LeaderTransfers> transfers_;

  bool turn_scheduled_ = false;
  bool publishing_ = false;
  runtime::Timer tick_;
  runtime::Timer watch_timer_;
  Time watch_wake_{};  // when it is due
  Alive alive_;
};

}  // namespace kp::store
