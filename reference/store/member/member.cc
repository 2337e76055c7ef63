// The way of a write through a member, from top to bottom:
//
//   Propose   refuses what there is no room for, and remembers who waits for the answer
//   Dispatch  gives it to Raft here, or sends it to the member that leads
//   Turn      once per turn of the loop, carries out what Raft has ready: messages to the other members, entries to the
//             log on disk, and entries that a majority has written to Apply
//   Apply     carries the command out on this member's state
//   Finish    answers the client, if this member has proposed it
//   PumpWatches  sends the events to those who watch
#include "reference/store/member/member.h"

#include <algorithm>
#include <utility>

#include "reference/base/check.h"
#include "reference/raft/configuration_change.h"
#include "reference/raft/message.h"
#include "reference/store/messages/errors.h"
#include "reference/store/state/auth_access.h"

namespace kp::store {
namespace {

// How soon a full watch stream is looked at again.
constexpr Duration kBlockedWatchRetry = 5ms;
// How much history one turn writes away. More than a turn adds, except in the first ones after a start.
constexpr size_t kOldValuesInOneTurn = 4 << 20;

}  // namespace

void Member::Propose(CommandKind kind, std::string_view request, Command command, Caller caller,
                     Completion<Result<Response>> done) {
  Status refused;
  if (request.size() > options_.max_request_bytes) refused = ErrorRequestTooLarge();
  if (node_->log().commit() > applied_ + options_.max_apply_lag) refused = ErrorTooManyRequests();
  if (pending_.size() >= options_.max_waiting) refused = ErrorTooManyRequests();
  if (refused.ok() && !HasSpaceFor(command)) refused = ErrorNoSpace();
  if (!refused.ok()) {
    return env_.Post(alive_.Wrap([done = std::move(done), refused] { done(refused); }));
  }
  Submit(kind, request, {.command = std::move(command), .caller = std::move(caller), .done = std::move(done)});
}

// The first write over the quota raises the alarm that refuses all further ones, until someone has compacted and
// disarmed it.
bool Member::HasSpaceFor(const Command& command) {
  const int64_t cost = CostOf(command);
  if (cost == 0) return true;
  if (state_.keys.size_bytes() + cost <= options_.quota_bytes) return !disk_.IsShort(env_.Now());
  if (!state_.keys.HasAlarm(AlarmType::kNoSpace)) {
    const AlarmRequest alarm{AlarmRequest::Action::kActivate, options_.self, AlarmType::kNoSpace};
    Submit(CommandKind::kAlarm, EncodeRequest(alarm),
           {.command = alarm, .caller = Caller::Cluster(), .done = [](const Result<Response>&) {}});
  }
  return false;
}

void Member::Submit(CommandKind kind, std::string_view request, Pending pending) {
  ++counters_.proposals;
  const uint64_t sequence = ++last_sequence_;
  const uint64_t finished_below = pending_.empty() ? sequence : pending_.begin()->first;
  pending.bytes =
      raft::MakeBuffer(EncodeProposal({{origin_, sequence}, finished_below, kind, pending.caller, request}));
  pending.deadline = RequestDeadline();
  Dispatch(sequence, pending_.emplace(sequence, std::move(pending)).first->second);
  ScheduleTurn();
}

// A proposal that finds no leader waits; DispatchWaiting comes back to it.
void Member::Dispatch(uint64_t sequence, Pending& pending) {
  if (is_leader()) {
    const Status status =
        pending.change ? changes_->Propose(*pending.change, pending.bytes) : node_->Propose(pending.bytes);
    // A learner that has not caught up yet, say: waiting would not help.
    if (status.code() == Code::kFailedPrecondition && pending.change) {
      return env_.Post(alive_.Wrap([this, sequence, status] { Finish(sequence, status); }));
    }
    if (status.code() == Code::kResourceExhausted) {
      return env_.Post(alive_.Wrap([this, sequence] { Finish(sequence, ErrorTooManyRequests()); }));
    }
    if (status.ok()) pending.sent_term = node_->term();
    return;
  }
  if (pending.route == Route::kLocalOnly) {
    return env_.Post(alive_.Wrap([this, sequence] { Finish(sequence, ErrorLeaderChanged()); }));
  }
  if (has_leader() && peers_->Send(node_->leader(), FrameType::kPropose, *pending.bytes)) {
    pending.sent_term = node_->term();
  }
}

void Member::ScheduleTurn() {
  if (std::exchange(turn_scheduled_, true)) return;
  env_.Post(alive_.Wrap([this] {
    turn_scheduled_ = false;
    Turn();
  }));
}

void Member::Turn() {
  if (reads_.StartRound(*node_)) ++counters_.read_rounds;
  // Bounded: each Ready makes progress, and what a turn itself brings up waits for the next one.
  for (int i = 0; i < 16 && node_->HasReady(); ++i) CarryOut(node_->TakeReady());
  if (node_->HasReady()) ScheduleTurn();
  reads_.Complete(applied_);
  transfers_->Complete();
  PumpWatches();
  state_.keys.PutOldValuesAside(kOldValuesInOneTurn);
  if (snapshots_->MaybeSave(applied_, disk_)) ++counters_.snapshots;
  snapshots_->TrimLog(applied_);
}

void Member::CarryOut(raft::Ready ready) {
  // First to the network: the leader's followers write while it does.
  SendMessages(std::move(ready.messages));
  if (ready.snapshot) InstallSnapshot(*ready.snapshot);
  if (ready.append_id != 0) {
    wal_->Append(ready.append_id, {std::move(ready.hard_state), std::move(ready.snapshot), std::move(ready.entries)});
  }
  if (ready.soft_state) OnSoftState(*ready.soft_state);
  for (const raft::Entry& entry : ready.committed) Apply(entry);
  if (!ready.committed.empty()) {
    leases_->ScheduleExpiry();
    node_->OnApplied(applied_);
  }
  reads_.OnConfirmed(ready.read_states);
  reads_.OnLost(ready.lost_reads);
}

void Member::SendMessages(std::vector<raft::Message> messages) {
  for (raft::Message& message : messages) {
    const raft::NodeId to = message.to;
    if (message.type == raft::MessageType::kSnapshot) {
      sender_->Send(std::move(message), applied_);
    } else if (!peers_->Send(to, FrameType::kRaft, EncodeMessage(message))) {
      node_->ReportUnreachable(to);
    } else if (message.type == raft::MessageType::kHeartbeat) {
      round_trips_.OnHeartbeat(to, env_.Now());
    }
  }
}

void Member::Apply(const raft::Entry& entry) {
  CHECK_EQ(entry.index, applied_ + 1);
  const ValuePlace place = wal_->TakePlace(entry);
  if (entry.type == raft::EntryType::kConfiguration) {
    const Result<raft::ConfigurationChange> change = raft::DecodeChange(entry.bytes());
    if (!change.ok()) return env_.Fail("store", change.error().ToString());
    // Without a proposal it is a step of Raft's own, which leaves a joint configuration.
    if (DecodeProposal(change->context).ok()) {
      ApplyProposal(change->context, entry.index, &*change);
    } else {
      node_->ApplyChange(*change);
    }
  } else if (entry.size() > 0) {
    const Revision before = state_.keys.revision();
    ApplyProposal(entry.bytes(), entry.index, nullptr);
    if (place != kNoPlace && state_.keys.revision() != before) state_.keys.NoteLogPlace(entry.bytes(), place);
  }
  applied_ = entry.index;
  snapshots_->OnApplied(entry.size());
  // A restart applies much of the log in one turn, and its values should not pile up.
  if (++counters_.applied % 1024 == 0) state_.keys.PutOldValuesAside(kOldValuesInOneTurn);
}

void Member::ApplyProposal(std::string_view bytes, raft::Index index,
                           const raft::ConfigurationChange* reconfiguration) {
  const Result<Proposal> proposal = DecodeProposal(bytes);
  if (!proposal.ok()) return env_.Fail("store", proposal.error().ToString());
  const auto own = proposal->id.origin == origin_ ? pending_.find(proposal->id.sequence) : pending_.end();
  if (!state_.ledger.Admit(*proposal, index)) {
    // Applied before, in a snapshot perhaps: it happened, and how it ended is no longer known.
    if (own != pending_.end()) Finish(own->first, ErrorTimeout());
    return;
  }
  if (proposal->kind == CommandKind::kMembers) {
    const Result<MemberChange> change = DecodeMemberChange(proposal->request);
    if (!change.ok()) return env_.Fail("store", change.error().ToString());
    const Status status = changes_->Apply(*change, reconfiguration);
    if (own == pending_.end()) return;
    return Finish(own->first, status.ok() ? Result<Response>(Response(PlainResponse{state_.keys.revision()})) : status);
  }
  if (own != pending_.end()) {
    Result<Response> result = ApplyCommand(own->second.command, own->second.caller);
    return Finish(own->first, std::move(result));
  }
  Result<Command> command = DecodeCommand(proposal->kind, proposal->request);
  if (!command.ok()) {
    return env_.Fail("store", "entry " + std::to_string(index) + ": " + command.error().message());
  }
  (void)ApplyCommand(*command, proposal->caller);
}

Result<Response> Member::ApplyCommand(const Command& command, const Caller& caller) {
  const Status allowed = Access(state_.auth, state_.keys, caller).Check(command);
  if (!allowed.ok()) return allowed;
  if (const auto* auth = std::get_if<AuthCommand>(&command)) return ApplyAuth(*auth);
  if (!std::holds_alternative<AlarmRequest>(command)) {
    if (state_.keys.HasAlarm(AlarmType::kCorrupt)) return ErrorCorrupt();
    if (CostOf(command) > 0 && state_.keys.HasAlarm(AlarmType::kNoSpace)) return ErrorNoSpace();
  }
  // What compaction drops is used first: events go out, and snapshots that need it are finished or given up.
  if (std::holds_alternative<CompactRequest>(command)) {
    hub_.Pump(env_.Now());
    sender_->MakeAllNow();
    snapshots_->Overtake();
  }
  const Revision before = state_.keys.revision();
  Result<Response> result = state_.keys.Apply(command);
  if (!result.ok()) return result;
  const std::deque<Event>& events = state_.keys.events();
  for (size_t i = events.size(); i > 0 && events[i - 1].revision() > before; --i) {
    counters_.puts += events[i - 1].is_delete() ? 0 : 1;
  }
  if (const auto* grant = std::get_if<LeaseGrantRequest>(&command)) leases_->OnGranted(grant->id, grant->ttl);
  if (const auto* revoke = std::get_if<LeaseRevokeRequest>(&command)) leases_->OnRevoked(revoke->id);
  return result;
}

// Users and roles are stored beside the keys: alarms do not stop their changes.
Result<Response> Member::ApplyAuth(const AuthCommand& command) {
  const bool was_enabled = state_.auth.enabled();
  if (Status status = state_.auth.Apply(command); !status.ok()) return status;
  using Verb = AuthCommand::Verb;
  if (command.verb == Verb::kAuthenticate) tokens_.Assign(command.token, command.user, env_.Now());
  if (command.verb == Verb::kUserDelete || command.verb == Verb::kUserChangePassword) tokens_.Revoke(command.user);
  if (was_enabled && !state_.auth.enabled()) tokens_.Clear();
  return Response(PlainResponse{state_.keys.revision()});
}

void Member::Finish(uint64_t sequence, Result<Response> result) {
  auto entry = pending_.find(sequence);
  if (entry == pending_.end()) return;
  const Completion<Result<Response>> done = std::move(entry->second.done);
  pending_.erase(entry);
  if (!result.ok()) ++counters_.proposals_failed;
  done(std::move(result));
}

void Member::HandleWatch(WatchHub::StreamId stream, const WatchRequest& request) {
  hub_.Handle(stream, request, env_.Now());
  ScheduleTurn();
}

void Member::PumpWatches() {
  const WatchHub::Outcome outcome = hub_.Pump(env_.Now());
  if (outcome == WatchHub::Outcome::kMore) ScheduleTurn();
  std::optional<Time> wake = hub_.NextProgress();
  if (outcome == WatchHub::Outcome::kBlocked) wake = env_.Now() + kBlockedWatchRetry;
  if (!wake) return watch_timer_.Stop();
  if (std::exchange(watch_wake_, *wake) == *wake && watch_timer_.pending()) return;
  watch_timer_.Start(std::max(*wake - env_.Now(), Duration(0)), [this] { ScheduleTurn(); });
}

}  // namespace kp::store
