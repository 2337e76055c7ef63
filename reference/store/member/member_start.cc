// How a member starts: from its flags, what its data folder holds, or both.
#include <algorithm>
#include <set>
#include <utility>

#include "reference/raft/configuration_change.h"
#include "reference/store/disk/data_folder.h"
#include "reference/store/disk/file_names.h"
#include "reference/store/member/member.h"

namespace kp::store {
namespace {

struct Members {
  raft::Configuration configuration;  // at the end of the log
  std::set<raft::NodeId> mentioned;   // in all of it
};

// A change that was refused when it was applied may count in the configuration here. So every member that the log
// mentions is removed: once more perhaps, which changes nothing.
Result<Members> MembersOf(const raft::Recovered& recovered) {
  Members members{recovered.start.configuration, recovered.start.configuration.All()};
  for (const raft::Entry& entry : recovered.entries) {
    if (entry.type != raft::EntryType::kConfiguration) continue;
    const Result<raft::ConfigurationChange> change = raft::DecodeChange(entry.bytes());
    if (!change.ok()) return change.error();
    for (const raft::ChangeStep& step : change->steps) members.mentioned.insert(step.node);
    Result<raft::Configuration> next = raft::Apply(members.configuration, *change);
    if (next.ok()) members.configuration = std::move(*next);
  }
  return members;
}

}  // namespace

Member::Member(runtime::Env& env, MemberOptions options)
    : env_(env),
      options_(std::move(options)),
      origin_(env.random().Fork("store/origin").Next()),
      tokens_(options_.auth_token_ttl),
      hub_(state_.keys, options_.watch),
      disk_(options_.free_space),
      tick_(env),
      watch_timer_(env) {}

Result<std::unique_ptr<Member>> Member::Create(runtime::Env& env, const MemberOptions& options) {
  std::unique_ptr<Member> member(new Member(env, options));
  if (Status status = member->Recover(); !status.ok()) return status;
  auto peers = Peers::Create(env,
                             {.cluster = member->options_.cluster.id,
                              .self = member->options_.self,
                              .peer_urls = options.peer_urls,
                              .server_tls = options.peer_server_tls,
                              .client_tls = options.peer_client_tls,
                              .allowed_names = options.peer_allowed_names},
                             member.get());
  if (!peers.ok()) return peers.error();
  member->peers_ = std::move(*peers);
  member->MakeParts();
  return member;
}

Status Member::Recover() {
  if (Status status = env_.disk().MakeDirectories(options_.data_dir); !status.ok()) return status;
  Result<std::string> log_directory = FindLogDirectory(env_.disk(), options_.data_dir, options_.wal_dir);
  if (!log_directory.ok()) return log_directory.error();
  wal_ = std::make_unique<Wal>(
      env_,
      WalOptions{.directory = options_.data_dir,
                 .log_directory = std::move(*log_directory),
                 .metadata = EncodeIdentity({options_.cluster.id, options_.self, Describe(options_.cluster)}),
                 .segment_bytes = options_.wal_segment_bytes,
                 .preallocate = options_.preallocate_log,
                 .free_space = options_.free_space,
                 .retire_segment = [this](uint64_t number) { return old_values_->RetireSegment(number); }},
      [this](uint64_t append_id) {
        node_->OnAppended(append_id);
        ScheduleTurn();
      });
  AdoptKeys({});
  Result<WalContents> contents = wal_->Recover();
  if (!contents.ok()) return contents.error();
  if (Status status = AdoptIdentity(*contents); !status.ok()) return status;
  if (contents->snapshot) {
    if (Status status = LoadState(*contents->snapshot->data); !status.ok()) return status;
    applied_ = contents->snapshot->meta.index;
  }
  raft::Recovered recovered = std::move(contents->raft);
  if (recovered.start.configuration.voters.empty()) {
    for (const ClusterMember& member : options_.cluster.members) recovered.start.configuration.voters.insert(member.id);
  }
  if (options_.force_new_cluster && !contents->fresh) {
    if (Status status = RemoveOthers(&recovered); !status.ok()) return status;
  }
  const raft::Options raft_options{
      .id = options_.self,
      .election_ticks = static_cast<int>(std::max<int64_t>(options_.election_timeout / options_.heartbeat_interval, 2)),
      .pre_vote = options_.pre_vote,
  };
  node_.emplace(raft_options, env_.random().Fork("store/raft"), std::move(recovered));
  return {};
}

Status Member::AdoptIdentity(const WalContents& contents) {
  const Result<Identity> identity = DecodeIdentity(contents.metadata);
  if (!identity.ok()) return identity.error();
  if (contents.fresh && options_.joins_existing && options_.known.empty()) {
    return {Code::kFailedPrecondition, "data-dir " + options_.data_dir +
                                           " holds a log that was never begun; remove it, so that the member can join"};
  }
  // The flags of one that joined say nothing of its ids, which the cluster gave it.
  const bool same = identity->cluster == options_.cluster.id && identity->self == options_.self;
  if (!contents.fresh && !same && !options_.joins_existing && !options_.force_new_cluster) {
    return {Code::kFailedPrecondition,
            "data-dir " + options_.data_dir + " belongs to member " + HexName(identity->self) + " of cluster " +
                HexName(identity->cluster) + ", the flags describe member " + HexName(options_.self) + " of cluster " +
                HexName(options_.cluster.id) +
                " (where the data is right and the members have changed since: --initial-cluster-state existing)"};
  }
  Result<Cluster> cluster = ToCluster(identity->cluster, identity->bootstrap);
  if (!cluster.ok()) return cluster.error();
  options_.cluster = std::move(*cluster);
  options_.self = identity->self;
  state_.membership = Membership(identity->bootstrap);
  return {};
}

Status Member::LoadState(std::string_view bytes) {
  Result<ReplicatedState> state = DecodeState(bytes);
  if (!state.ok()) return state.error();
  state_.ledger = std::move(state->ledger);
  state_.membership = std::move(state->membership);
  state_.auth = std::move(state->auth);
  AdoptKeys(std::move(state->keys));
  hub_.OnStoreReplaced();
  return {};
}

void Member::AdoptKeys(Mvcc keys) {
  state_.keys = std::move(keys);
  old_values_ = std::make_shared<OldValuesFile>(env_, options_.data_dir, wal_->log_directory(), options_.free_space);
  state_.keys.KeepOldValuesIn(old_values_, {options_.old_values_in_memory, options_.values_in_memory});
}

// --force-new-cluster: the one member that is left of a cluster goes on alone.
//
// As in etcd, by changes at the end of the log that remove the others. But nothing is cut off before: the log counts as
// committed as a whole, since writes may have been acknowledged after the last commit index was written down.
Status Member::RemoveOthers(raft::Recovered* recovered) {
  const Result<Members> members = MembersOf(*recovered);
  if (!members.ok()) return members.error();
  const raft::Configuration& configuration = members->configuration;
  if (!configuration.All().contains(options_.self)) {
    return {Code::kFailedPrecondition, "force-new-cluster: data-dir " + options_.data_dir +
                                           " is of a member that has been removed or that never got the data"};
  }
  std::vector<raft::ConfigurationChange> changes;
  const auto add = [&](raft::ChangeType type, const MemberChange& change) {
    const uint64_t sequence = ++last_sequence_;
    const std::string request = EncodeMemberChange(change);
    changes.emplace_back(type, change.member.id,
                         EncodeProposal({.id = {origin_, sequence},
                                         .finished_below = sequence,
                                         .kind = CommandKind::kMembers,
                                         .request = request}));
  };
  if (configuration.joint()) changes.push_back(raft::ConfigurationChange::Leave());
  // First, since somebody has to vote at any time.
  if (!configuration.voters.contains(options_.self)) {
    add(raft::ChangeType::kAddVoter, {MemberChange::Type::kPromote, {.id = options_.self}});
  }
  for (const raft::NodeId id : members->mentioned) {
    if (id != options_.self) add(raft::ChangeType::kRemove, {MemberChange::Type::kRemove, {.id = id}});
  }
  if (changes.empty()) return {};
  env_.Log(runtime::Severity::kWarning, "store", "going on alone; the members were " + configuration.ToString());

  raft::Index last = recovered->start.index + recovered->entries.size();
  std::vector<raft::Entry> entries;
  for (const raft::ConfigurationChange& change : changes) {
    entries.push_back({recovered->hard_state.term, ++last, raft::EntryType::kConfiguration,
                       raft::MakeBuffer(raft::EncodeChange(change))});
  }
  recovered->hard_state.commit = last;
  recovered->entries.insert(recovered->entries.end(), entries.begin(), entries.end());
  // Whatever is acknowledged from now on is written behind it.
  wal_->Append(0, {.hard_state = recovered->hard_state, .snapshot = {}, .entries = std::move(entries)});
  return {};
}

void Member::MakeParts() {
  const auto wake = [this] { ScheduleTurn(); };
  snapshots_.emplace(options_, *node_, *wal_, state_, wake);
  snapshots_->OnLoaded(applied_);
  sender_.emplace(env_, *node_, *peers_, state_, wake);
  leases_.emplace(env_, options_, *node_, *peers_, state_.keys,
                  LeaseKeeper::Hooks{.read_barrier = [this](Completion<Status> done) { ReadBarrier(std::move(done)); },
                                     .revoke = [this](LeaseId id) { RevokeLease(id); }});
  changes_.emplace(env_, options_, state_.membership, *node_, *peers_);
  changes_->OnMembers();
  transfers_.emplace(env_, state_.membership, *node_, *peers_);
}

void Member::Start() {
  leases_->OnStateReplaced();
  // With the loop's first turn, when all members that start together can be dialled.
  env_.Post(alive_.Wrap([this] { peers_->Start(); }));
  // Alone there is nobody to wait for.
  if (node_->configuration().voters.size() == 1) node_->Campaign();
  tick_.Start(options_.heartbeat_interval, [this] { Tick(); });
  ScheduleTurn();
}

}  // namespace kp::store
