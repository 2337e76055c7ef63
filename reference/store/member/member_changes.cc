#include "reference/store/member/member_changes.h"

#include <map>
#include <utility>

#include "reference/base/strings.h"
#include "reference/store/messages/binary.h"
#include "reference/store/messages/errors.h"

namespace kp::store {
namespace {

// etcd's HealthInterval: a peer counts as healthy once it has been connected that long.
constexpr Duration kHealthy = 5s;
// How much of the leader's log a learner must hold before it may vote (etcd's readyPercent).
constexpr double kReadyShare = 0.9;
constexpr size_t kMaxWaiting = 64;
// A removed member stays up a little: its vote may be what the others need to learn of the removal.
constexpr Duration kStopAfterRemoval = 1s;

raft::ChangeType RaftType(MemberChange::Type type) {
  switch (type) {
    case MemberChange::Type::kAddLearner: return raft::ChangeType::kAddLearner;
    case MemberChange::Type::kRemove: return raft::ChangeType::kRemove;
    default: return raft::ChangeType::kAddVoter;
  }
}

}  // namespace

size_t MemberChanges::ConnectedVoters() const {
  size_t count = 0;
  for (const uint64_t id : membership_.Voters()) {
    const std::optional<Time> since = peers_.ConnectedSince(id);
    if (id == options_.self || (since && env_.Now() - *since >= kHealthy)) ++count;
  }
  return count;
}

// etcdserver/server.go, mayAddMember and mayRemoveMember.
Status MemberChanges::Check(const MemberChange& change) const {
  if (!options_.strict_reconfig_check) return {};
  const uint64_t id = change.member.id;
  const size_t voters = membership_.Voters().size();
  switch (change.type) {
    case MemberChange::Type::kAdd:
      if (!membership_.MayAddVoter()) return ErrorNotEnoughStarted();
      return ConnectedVoters() == voters ? Status() : ErrorUnhealthy();
    case MemberChange::Type::kAddLearner: return ConnectedVoters() == voters ? Status() : ErrorUnhealthy();
    case MemberChange::Type::kRemove: {
      const MemberDescription* member = membership_.Find(id);
      if (member != nullptr && member->learner) return {};
      if (!membership_.MayRemoveVoter(id)) return ErrorNotEnoughStarted();
      // A member that is down is part of no present quorum.
      if (id != options_.self && !peers_.Connected(id)) return {};
      return ConnectedVoters() - 1 >= 1 + (voters - 1) / 2 ? Status() : ErrorUnhealthy();
    }
    default: return {};
  }
}

bool MemberChanges::InSync(uint64_t learner) const {
  const auto progress = node_.progress().find(learner);
  if (progress == node_.progress().end()) return true;  // no member: refused when it is applied
  return static_cast<double>(progress->second.match) >= static_cast<double>(node_.log().last()) * kReadyShare;
}

Status MemberChanges::Propose(const MemberChange& change, const raft::Buffer& bytes) {
  if (!change.reconfigures()) return node_.Propose(bytes);
  // What will be refused when it is applied need not be a configuration change.
  if (!membership_.Check(change, options_.max_learners).ok()) return node_.Propose(bytes);
  if (change.type == MemberChange::Type::kPromote) {
    if (!InSync(change.member.id)) return ErrorLearnerNotReady();
    if (options_.strict_reconfig_check && !membership_.MayPromoteLearner()) return ErrorNotEnoughStarted();
  }
  const Status status = node_.ProposeChange({RaftType(change.type), change.member.id, *bytes});
  if (status.code() == Code::kFailedPrecondition) return {Code::kUnavailable, status.message()};
  return status;
}

// A member that does not lead any more says nothing: the sender finds out who does.
void MemberChanges::OnForwarded(uint64_t from, const Proposal& proposal, std::string_view payload, Time deadline) {
  const Result<MemberChange> change = DecodeMemberChange(proposal.request);
  if (node_.role() != raft::Role::kLeader || !change.ok()) return;
  const raft::Buffer bytes = raft::MakeBuffer(std::string(payload));
  const Status status = Propose(*change, bytes);
  if (status.ok()) return;
  if (status.code() == Code::kUnavailable) {
    if (waiting_.size() < kMaxWaiting) waiting_.push_back({from, bytes, deadline});
    return;
  }
  BinaryWriter out;
  out.Number(proposal.id.origin);
  out.Number(proposal.id.sequence);
  out.Number(static_cast<uint64_t>(status.code()));
  out.Text(status.message());
  peers_.Send(from, FrameType::kRefuse, out.bytes());
}

void MemberChanges::Retry() {
  if (waiting_.empty()) return;  // a new deque would allocate memory at each tick
  for (const Waiting& waiting : std::exchange(waiting_, {})) {
    if (waiting.deadline <= env_.Now()) continue;
    const Result<Proposal> proposal = DecodeProposal(*waiting.bytes);
    if (proposal.ok()) OnForwarded(waiting.from, *proposal, *waiting.bytes, waiting.deadline);
  }
}

Status MemberChanges::Apply(const MemberChange& change, const raft::ConfigurationChange* reconfiguration) {
  if (Status status = membership_.Check(change, options_.max_learners); !status.ok()) return status;
  // It was proposed as one that would be refused, and the refused one before it has made room for it.
  if (change.reconfigures() && reconfiguration == nullptr) return ErrorUnhealthy();
  if (reconfiguration != nullptr) node_.ApplyChange(*reconfiguration);
  membership_.Apply(change);
  if (change.reconfigures()) {
    env_.Log(runtime::Severity::kInfo, "store", "members are " + node_.configuration().ToString() + " now");
  }
  OnMembers();
  return {};
}

// The peers are those whom the replicated state names; before a joining member has caught up, also those whom it was
// told of.
void MemberChanges::OnMembers() {
  std::map<uint64_t, Peer> peers;
  const auto add = [&](const MemberDescription& member) {
    const auto urls = ParseUrls(Join(member.peer_urls, ","));
    if (urls.ok() && !membership_.Removed(member.id)) peers[member.id] = {member.id, *urls};
  };
  for (const MemberDescription& member : options_.known) add(member);
  for (const MemberDescription& member : membership_.List()) add(member);
  std::vector<Peer> list;
  for (auto& [id, peer] : peers) list.push_back(std::move(peer));
  peers_.SetPeers(list, membership_.removed());
  if (membership_.Removed(options_.self)) OnRemoved();
}

void MemberChanges::OnRemoved() {
  if (std::exchange(removed_, true)) return;
  env_.Log(runtime::Severity::kError, "store",
           "the member has been permanently removed from the cluster; the data-dir " + options_.data_dir +
               " used by this member must be removed");
  env_.After(kStopAfterRemoval, alive_.Wrap([this] {
    if (options_.on_removed) return options_.on_removed();
    env_.Fail("store", "the member has been permanently removed from the cluster");
  }));
}

std::optional<MemberChange> MemberChanges::ToPublish() const {
  const MemberDescription* self = membership_.Find(options_.self);
  if (self == nullptr) return std::nullopt;
  // This is asked at each tick.
  if (self->name == options_.name && self->client_urls.size() == 1 && self->client_urls[0] == options_.client_urls) {
    return std::nullopt;
  }
  MemberChange change{MemberChange::Type::kPublish, *self};
  change.member.name = options_.name;
  change.member.client_urls.clear();
  for (const std::string_view url : Split(options_.client_urls, ',')) change.member.client_urls.emplace_back(url);
  if (change.member == *self) return std::nullopt;
  return change;
}

}  // namespace kp::store
