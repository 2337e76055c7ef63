#include "properties/property.h"

#include <algorithm>

#include "properties/checkers/judgement.h"
#include "properties/checkers/known_bugs.h"
#include "properties/controllers/late_scaling.h"
#include "properties/controllers/late_watches.h"
#include "properties/history/saved_recordings.h"
#include "properties/linearizability/judgement.h"
#include "properties/linearizability/model.h"
#include "properties/raft/explore.h"
#include "properties/raft/known_bugs.h"
#include "properties/raft/safety.h"
#include "properties/raft/scenarios.h"
#include "properties/store/campaign.h"
#include "properties/store/known_bugs.h"
#include "properties/store/lease_plays.h"
#include "properties/store/member_scripts.h"
#include "properties/store/scripts.h"
#include "properties/wal/lives.h"
#include "properties/wire/scripts.h"

namespace kp::properties {
namespace {

constexpr size_t kRaftSteps = 500;

std::optional<std::string> RaftSafety(uint64_t seed) { return RunSchedule(DrawSchedule(seed, kRaftSteps)); }

std::optional<std::string> RaftProgress(uint64_t seed) { return RunScheduleAndHeal(DrawSchedule(seed, kRaftSteps)); }

std::optional<std::string> RaftSwarm(uint64_t seed) { return RunScheduleAndHealACore(DrawSwarm(seed, kRaftSteps)); }

// `kubeproof tool explore raft` tries larger ones.
std::optional<std::string> RaftSmallScope() { return Explore({.terms = 2, .commands = 0, .messages = 2}).violation; }

std::optional<std::string> StoreCampaign(uint64_t seed) {
  const std::string violation = RunCampaign({.seed = seed, .virtual_seconds = 10}).violation;
  return violation.empty() ? std::nullopt : std::optional(violation);
}

// One that plays a script through and draws nothing.
Property Play(const char* id, const char* law, std::optional<std::string> (*script)()) {
  return {id, law, 1, [script](uint64_t) { return script(); }};
}

// The bugs that others had, each as a law: ours never does that.
void AddKnownBugs(std::vector<Property>& properties) {
  const auto add = [&](const char* prefix, const std::vector<KnownBug>& bugs) {
    for (const KnownBug& bug : bugs) {
      Property law = Play("", bug.source, bug.play);
      law.id = std::string(prefix) + bug.name;
      if (bug.dies != nullptr) law.stops = bug.dies;
      properties.push_back(std::move(law));
    }
  };
  add("properties/raft/never-", KnownBugs());
  add("properties/store/never-", RestartBugs());
  add("properties/store/never-", CatchUpBugs());
  add("properties/judge/never-", checkers::KnownBugs());
}

// Who judges is judged: each model's histories, and each kind of transactions.
void AddJudges(std::vector<Property>& properties) {
  constexpr int kSeeds = 500;
  constexpr const char* kLaw = "verdicts match a search through every order, and their certificates are valid";
  for (const linearizability::ModelKind& kind : linearizability::ModelKinds()) {
    properties.push_back({"properties/judge/" + kind.name, kLaw, kSeeds,
                          [name = kind.name](uint64_t seed) { return linearizability::Misjudged(name, seed); }});
  }
  for (const checkers::Judge& judge : checkers::Judges()) {
    properties.push_back({std::string("properties/judge/") + judge.checker, kLaw, kSeeds, judge.misjudged});
  }
}

}  // namespace

const std::vector<Property>& AllProperties() {
  static const std::vector<Property> properties = [] {
    std::vector<Property> all = {
        {"properties/controllers/autoscaler-does-not-hunt",
         "an autoscaler keeps its bounds and its pace, and comes to rest", 20, ScaleWithoutHunting},
        {"properties/controllers/daemonset-one-pod-per-node", "a DaemonSet never has two pods for one node", 20,
         KeepOnePodPerNode},
        {"properties/controllers/job-counts-each-pod-once", "a Job's counters are exact, whenever its controller stops",
         20, CountEachPodOnce},
        {"properties/controllers/own-writes", "a controller never decides on a state older than its last write", 20,
         KeepReplicas},
        {"properties/controllers/statefulset-changes-pods-in-order", "a StatefulSet changes one pod after the other",
         20, ChangePodsInOrder},
        Play("properties/raft/delayed-shorter-append", "a delayed append removes no acknowledged entry",
             DelayedShorterAppend),
        Play("properties/raft/figure-eight", "an entry of an earlier term is not committed by counting", FigureEight),
        {"properties/history/recordings-survive-their-file",
         "a recording is read from its binary file as it was written", 200, history::LostInItsFile},
        {"properties/raft/progress", "after faults, a new proposal reaches all members", 300, RaftProgress},
        {"properties/raft/safety", "Raft's five safety properties and linearizable reads", 2000, RaftSafety},
        Play("properties/raft/pre-vote-unseats-nobody",
             "a candidate that cannot win a pre-vote does not disturb the leader", PreVoteUnseatsNobody),
        Play("properties/raft/small-scope", "no order of deliveries and elections violates an invariant",
             RaftSmallScope),
        {"properties/raft/swarm", "safe with all settings, and a majority makes progress", 300, RaftSwarm},
        Play("properties/raft/undurable-leader", "a leader that forgets in a crash counts for no quorum",
             UndurableLeader),
        {"properties/store/campaign", "histories are strictly serializable, and watches deliver all of them", 12,
         StoreCampaign},
        Play("properties/store/changes-keep-the-quorum", "membership changes never lose the quorum",
             ChangesKeepTheQuorum),
        Play("properties/store/failed-locks-leave-the-queue", "a lock request that failed does not block others",
             FailedLocksLeaveTheQueue),
        Play("properties/store/learners-are-not-promoted-empty", "a learner is only promoted when it has the log",
             LearnersAreNotPromotedEmpty),
        Play("properties/store/last-member-keeps-its-writes",
             "a member that continues alone has every acknowledged write", TheLastMemberKeepsItsWrites),
        Play("properties/store/members-take-no-more-than-they-apply",
             "a member that lags behind rejects writes until it has caught up", MembersTakeNoMoreThanTheyApply),
        Play("properties/store/other-clusters-stay-out", "members of other clusters are rejected",
             OtherClustersStayOut),
        Play("properties/store/removed-members-are-remembered", "a removed member stays removed",
             RemovedMembersAreRemembered),
        Play("properties/store/snapshots-carry-their-checksum", "a snapshot ends with its checksum",
             SnapshotsCarryTheirChecksum),
        Play("properties/store/compaction-keeps-its-revision", "a compaction only drops older events",
             CompactionKeepsItsRevision),
        Play("properties/store/former-leaders-end-no-lease", "only the leader ends leases", FormerLeadersEndNoLease),
        Play("properties/store/leases-of-a-snapshot-end", "a lease gets its full time after a restart, and not more",
             LeasesOfASnapshotEnd),
        Play("properties/store/lease-lasts-its-time", "no lease ends before its time", LeaseLastsItsTime),
        Play("properties/store/progress-comes-after-events",
             "a progress notification never arrives before the events it covers", ProgressComesAfterEvents),
        Play("properties/store/range-says-that-there-is-more", "responses have the flag `more`",
             RangeSaysThatThereIsMore),
        Play("properties/store/slow-watcher-sees-all", "a watcher that fell behind misses nothing", SlowWatcherSeesAll),
        {"properties/wal/lives", "data reported as durable survives crashes and damage", 2000, LiveAndCrash},
        Play("properties/wire/revoked-stay-out", "revoked certificates are rejected", RevokedStayOut),
        Play("properties/wire/status-must-come", "a call without a status has failed", StatusMustCome),
    };
    AddKnownBugs(all);
    AddJudges(all);
    std::ranges::sort(all, {}, &Property::id);
    return all;
  }();
  return properties;
}

const Property* FindProperty(std::string_view id) {
  const auto found = std::ranges::find(AllProperties(), id, &Property::id);
  return found == AllProperties().end() ? nullptr : &*found;
}

std::optional<Violation> Check(const Property& property, uint64_t first, int seeds) {
  for (uint64_t seed = first; seed < first + static_cast<uint64_t>(seeds); ++seed) {
    if (std::optional<std::string> text = property.violation(seed)) return Violation{seed, std::move(*text)};
  }
  return std::nullopt;
}

}  // namespace kp::properties
