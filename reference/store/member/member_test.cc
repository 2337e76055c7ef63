// A member without servers, alone in the simulator: what it does with what it is asked for, and how soon.
#include "reference/store/member/member.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <utility>

#include "reference/runtime/sim/world.h"
#include "reference/store/disk/data_folder.h"
#include "reference/store/etcd.pb.h"
#include "reference/store/messages/errors.h"
#include "reference/store/server.h"

namespace kp::store {
namespace {

using Outcome = std::shared_ptr<std::optional<Status>>;

class MemberTest : public testing::Test {
 protected:
  static MemberOptions OptionsOf(const std::string& initial_cluster) {
    return *ToMemberOptions({.name = "a",
                             .data_dir = "/data",
                             .listen_client_urls = "http://10.0.0.1:2379",
                             .initial_advertise_peer_urls = "http://10.0.0.1:2380",
                             .initial_cluster = initial_cluster});
  }
  // The second time: a new life, on what the last one has written.
  void Begin() {
    if (std::exchange(member, nullptr)) {
      world.Crash("a", runtime::sim::CrashKind::kKill);
      world.Restart("a");
      env = &world.env("a");
    }
    auto made = Member::Create(*env, options);
    ASSERT_TRUE(made.ok()) << made.status().ToString();
    member = std::move(*made);
    member->Start();
    world.RunFor(50ms);
  }

  Outcome Propose(CommandKind kind, const std::string& request, const Command& command) {
    auto outcome = std::make_shared<std::optional<Status>>();
    member->Propose(kind, request, command, Caller::Nobody(),
                    [outcome](const Result<Response>& result) { *outcome = result.status(); });
    return outcome;
  }
  Outcome Put(const std::string& key, const std::string& value, LeaseId lease = 0) {
    etcdserverpb::PutRequest request;
    request.set_key(key);
    request.set_value(value);
    request.set_lease(lease);
    return Propose(CommandKind::kPut, request.SerializeAsString(),
                   PutRequest{.key = key, .value = value, .lease = lease});
  }
  // "": it was done.
  std::string Wait(const Outcome& outcome) {
    EXPECT_TRUE(world.RunUntil([&] { return outcome->has_value(); }, 20s).ok());
    return outcome->value_or(Status(Code::kUnknown, "no answer")).message();
  }
  template <typename Request>
  std::string Do(CommandKind kind, const Request& request) {
    return Wait(Propose(kind, EncodeRequest(request), request));
  }
  void PutUntil(raft::Index index) {
    while (member->applied_index() < index) ASSERT_EQ(Wait(Put("k", "v")), "");
  }
  bool HasSnapshot() {
    const auto names = *env->disk().List("/data");
    return std::any_of(names.begin(), names.end(), [](const std::string& name) { return name.ends_with(".snap"); });
  }

  runtime::sim::World world{{.seed = 1}};
  runtime::Env* env = &world.Spawn("a", "10.0.0.1");
  MemberOptions options = OptionsOf("a=http://10.0.0.1:2380");
  std::unique_ptr<Member> member;
};

// Its first tick comes after 100 ms.
TEST_F(MemberTest, LeadsAtOnceAndAnswersWhatCameBefore) {
  member = std::move(*Member::Create(*env, options));
  member->Start();
  const Outcome put = Put("k", "v");
  std::optional<Status> read;
  std::optional<Result<int64_t>> renewed;
  member->ReadBarrier([&](const Status& status) { read = status; });
  member->LeaseRenew(7, [&](const Result<int64_t>& seconds) { renewed = seconds; });
  world.RunFor(50ms);
  EXPECT_TRUE(member->is_leader());
  ASSERT_TRUE(put->has_value() && read && renewed);
  EXPECT_TRUE((*put)->ok() && read->ok());
  EXPECT_EQ(**renewed, 0) << "there is no such lease";
  const MemberDescription* self = member->membership().Find(member->options().self);
  EXPECT_EQ(self->client_urls, std::vector<std::string>{"http://10.0.0.1:2379"}) << "it tells where it serves clients";
}

TEST_F(MemberTest, ReadsThatComeTogetherShareARound) {
  Begin();
  const MemberCounters before = member->counters();
  int answered = 0;
  for (int i = 0; i < 100; ++i) {
    member->ReadBarrier([&](const Status& status) { answered += status.ok(); });
  }
  world.RunFor(10ms);
  EXPECT_EQ(answered, 100);
  EXPECT_EQ(member->counters().reads, before.reads + 100);
  EXPECT_EQ(member->counters().read_rounds, before.read_rounds + 1);
}

TEST_F(MemberTest, WithoutALeaderSoManyWaitAndSoLong) {
  options = OptionsOf("a=http://10.0.0.1:2380,b=http://10.0.0.2:2380,c=http://10.0.0.3:2380");
  options.max_waiting = 2;
  member = std::move(*Member::Create(*env, options));
  member->Start();
  std::map<std::string, int> outcomes;
  const auto note = [&](const std::string& what, const Status& status) { ++outcomes[what + status.message()]; };
  for (int i = 0; i < 3; ++i) {
    const PutRequest put{.key = "k"};
    member->Propose(CommandKind::kPut, "", put, Caller::Nobody(),
                    [&](const Result<Response>& result) { note("put: ", result.status()); });
    member->ReadBarrier([&](const Status& status) { note("read: ", status); });
    member->LeaseRenew(7, [&](const Result<int64_t>& seconds) { note("lease: ", seconds.status()); });
  }
  member->ChangeMembers({MemberChange::Type::kPublish, {.id = 1}},
                        [&](const Result<Response>& result) { note("change: ", result.status()); });
  std::map<std::string, int> expected;
  for (const char* what : {"put: ", "read: ", "lease: ", "change: "}) {
    expected[what + ErrorTooManyRequests().message()] = 1;
  }
  world.RunFor(6900ms);
  EXPECT_EQ(outcomes, expected);
  for (const char* what : {"put: ", "read: ", "lease: "}) expected[what + ErrorTimeout().message()] = 2;
  world.RunFor(200ms);
  EXPECT_EQ(outcomes, expected);
  member->CheckInvariants();
}

TEST_F(MemberTest, ARequestMayBeAsLargeAsItIsSaid) {
  options.max_request_bytes = 100;
  Begin();
  EXPECT_EQ(Wait(Put("k", std::string(95, 'v'))), "");
  EXPECT_EQ(Wait(Put("k", std::string(96, 'v'))), ErrorRequestTooLarge().message());
}

TEST_F(MemberTest, TheFirstWriteBeyondTheQuotaRaisesAnAlarm) {
  for (const int64_t quota : {355, 356}) {
    options.data_dir = "/data-" + std::to_string(quota);
    options.quota_bytes = quota;
    Begin();
    // Key, value and 256 bytes.
    EXPECT_EQ(Wait(Put("k", std::string(99, 'v'))), quota == 356 ? "" : ErrorNoSpace().message());
  }
  EXPECT_TRUE(member->store().alarms().empty());
  EXPECT_EQ(Wait(Put("k", std::string(99, 'v'))), ErrorNoSpace().message());
  world.RunFor(10ms);
  EXPECT_EQ(member->store().alarms(), (std::set<AlarmMember>{{member->options().self, AlarmType::kNoSpace}}));
  EXPECT_EQ(Do(CommandKind::kLeaseGrant, LeaseGrantRequest{.id = 7, .ttl = 60}), ErrorNoSpace().message());
  EXPECT_EQ(Do(CommandKind::kDeleteRange, DeleteRangeRequest{.key = "k"}), "");
}

TEST_F(MemberTest, ATransactionCostsWhatItsDearestBranchPuts) {
  options.quota_bytes = 1000;
  const PutRequest large{.key = "k", .value = std::string(900, 'v')};
  const PutRequest small{.key = "k"};
  const auto nested = std::make_shared<const TxnRequest>(TxnRequest{.success = {small}, .failure = {large}});
  for (const TxnRequest& txn : {TxnRequest{.success = {large}}, TxnRequest{.failure = {large}},
                                TxnRequest{.success = {nested}, .failure = {small}}}) {
    options.data_dir += "-next";  // where there is no alarm yet
    Begin();
    EXPECT_EQ(Do(CommandKind::kTxn, TxnRequest{.success = {DeleteRangeRequest{.key = "k"}}}), "");
    EXPECT_EQ(Wait(Propose(CommandKind::kTxn, "", txn)), ErrorNoSpace().message());
  }
}

TEST_F(MemberTest, ADiskThatIsNearlyFullTakesNoNewData) {
  int64_t space = 1 << 20;
  options.free_space = [&space] { return space; };
  Begin();
  EXPECT_EQ(Wait(Put("k", "v")), "");
  world.RunFor(100ms);
  --space;
  EXPECT_EQ(Wait(Put("k", "v")), ErrorNoSpace().message());
  EXPECT_EQ(Do(CommandKind::kDeleteRange, DeleteRangeRequest{.key = "k"}), "");
  ++space;
  EXPECT_EQ(Wait(Put("k", "v")), ErrorNoSpace().message()) << "the disk is asked ten times a second";
  world.RunFor(100ms);
  EXPECT_EQ(Wait(Put("k", "v")), "");
}

TEST_F(MemberTest, CountsWhatItDoes) {
  Begin();
  const MemberCounters before = member->counters();
  EXPECT_EQ(Wait(Put("a", "1")), "");
  EXPECT_EQ(Wait(Put("a", "1", 99)), ErrorLeaseNotFound().message());
  const TxnRequest two{.success = {PutRequest{.key = "b"}, PutRequest{.key = "c"}}};
  EXPECT_EQ(Do(CommandKind::kTxn, two), "");
  EXPECT_EQ(Do(CommandKind::kDeleteRange, DeleteRangeRequest{.key = "a", .range_end = "c"}), "");
  const MemberCounters& now = member->counters();
  EXPECT_EQ(now.proposals, before.proposals + 4);
  EXPECT_EQ(now.proposals_failed, before.proposals_failed + 1);
  EXPECT_EQ(now.applied, before.applied + 4);
  EXPECT_EQ(now.puts, before.puts + 3);
}

TEST_F(MemberTest, ALeaseEndsInTime) {
  Begin();
  ASSERT_EQ(Do(CommandKind::kLeaseGrant, LeaseGrantRequest{.id = 7, .ttl = 1}), "");
  ASSERT_EQ(Wait(Put("k", "v", 7)), "");
  world.RunFor(980ms);
  EXPECT_EQ(member->store().keys(), 1U);
  world.RunFor(50ms);
  EXPECT_TRUE(member->store().leases().empty());
  EXPECT_EQ(member->store().Range({.key = "k"})->count, 0);
}

// --- Snapshots

TEST_F(MemberTest, ASnapshotIsTakenOnceEntriesAndBytesHaveEarnedIt) {
  options.snapshot_count = 10;
  Begin();
  ASSERT_EQ(Wait(Put("large", std::string(100000, 'v'))), "");
  const std::pair<raft::Index, uint64_t> cases[] = {{9, 0}, {10, 1}, {109, 1}, {110, 2}};
  for (const auto& [index, snapshots] : cases) {
    PutUntil(index);
    ASSERT_EQ(member->applied_index(), index);
    EXPECT_EQ(member->counters().snapshots, snapshots) << index;
  }
}

TEST_F(MemberTest, ASnapshotIsTakenWhereThereIsRoomForIt) {
  int64_t space = 1 << 20;
  options.free_space = [&space] { return space; };
  options.snapshot_count = 10;
  Begin();
  PutUntil(20);
  EXPECT_EQ(member->counters().snapshots, 0U);
  space = 2 << 20;
  PutUntil(21);
  EXPECT_EQ(member->counters().snapshots, 1U);
}

// A compaction ends what is being written. After three in a row the snapshot does not wait for anything any more.
TEST_F(MemberTest, ASnapshotIsTakenHoweverOftenTheStoreIsCompacted) {
  int64_t space = 1 << 20;
  options.free_space = [&space] { return space; };
  options.snapshot_count = 10;
  Begin();
  for (int i = 0; i < 20; ++i) ASSERT_EQ(Wait(Put("large-" + std::to_string(i), std::string(100000, 'v'))), "");
  PutUntil(110);
  space = 100 << 20;
  for (uint64_t attempt = 1; attempt <= 4; ++attempt) {
    ASSERT_TRUE(world.RunUntil([&] { return member->counters().snapshots == attempt; }, 1s).ok());
    EXPECT_FALSE(HasSnapshot());
    (void)Put("k", "v");
    ASSERT_EQ(Do(CommandKind::kCompact, CompactRequest{.revision = member->store().revision() + 1}), "");
  }
  world.RunFor(100ms);
  EXPECT_TRUE(HasSnapshot());
  EXPECT_EQ(member->counters().snapshots, 4U);
  const std::string state = member->store().Serialize();
  Begin();
  EXPECT_TRUE(member->store().Serialize() == state);
}

TEST_F(MemberTest, ALifeBeginsWithAllThatTheLastOneHad) {
  options.snapshot_count = 10;
  Begin();
  ASSERT_EQ(Do(CommandKind::kAuth, AuthCommand{.verb = AuthCommand::Verb::kUserAdd, .user = "ann"}), "");
  ASSERT_EQ(Do(CommandKind::kLeaseGrant, LeaseGrantRequest{.id = 7, .ttl = 60}), "");
  ASSERT_EQ(Wait(Put("leased", "v", 7)), "");
  PutUntil(35);
  world.RunFor(50ms);
  ASSERT_TRUE(HasSnapshot());
  const std::string state = member->store().Serialize();
  Begin();
  EXPECT_TRUE(member->store().Serialize() == state);
  EXPECT_TRUE(member->auth().users().contains("ann"));
  EXPECT_EQ(member->membership().members().size(), 1U);
  world.RunFor(59s);
  EXPECT_EQ(member->store().leases().size(), 1U) << "it has its whole time again";
  world.RunFor(5s);
  EXPECT_TRUE(member->store().leases().empty());
}

TEST_F(MemberTest, OldValuesWaitOnTheDisk) {
  options.old_values_in_memory = 0;
  Begin();
  ASSERT_EQ(Wait(Put("k", "old")), "");
  ASSERT_EQ(Wait(Put("k", "new")), "");
  world.RunFor(10ms);
  EXPECT_TRUE(member->store().events().back().previous->aside());
  EXPECT_EQ(member->store().Range({.key = "k", .revision = 2})->kvs.at(0)->value(), "old");
}

TEST_F(MemberTest, ValuesAreReadFromTheLogAndChecked) {
  options.values_in_memory = 0;
  Begin();
  ASSERT_EQ(Wait(Put("k", "the value")), "");
  const ValuePlace place = member->store().events().back().kv->place();
  Begin();
  EXPECT_EQ(member->store().events().back().kv->place(), place);
  EXPECT_EQ(member->store().Range({.key = "k"})->kvs.at(0)->value(), "the value");
  const std::string segment = "/data/" + SegmentName(1);
  ASSERT_TRUE(world.disk("a").FlipBit(segment, env->disk().ReadAll(segment)->find("the value"), 0));
  (void)member->store().Range({.key = "k"});
  EXPECT_FALSE(env->disk().Exists(segment)) << "the process has ended";
}

TEST_F(MemberTest, ValuesOutliveTheirSegments) {
  options.values_in_memory = 0;
  options.snapshot_count = 2;
  options.wal_segment_bytes = 4096;
  options.preallocate_log = true;
  Begin();
  const auto value = [](int i) { return std::string(i < 50 ? 1000 : 10, 'v') + std::to_string(i); };
  for (int i = 0; i < 300; ++i) ASSERT_EQ(Wait(Put(std::to_string(i), value(i))), "");
  ASSERT_FALSE(env->disk().Exists("/data/" + SegmentName(5)));
  for (int i = 0; i < 300; ++i) {
    ASSERT_EQ(member->store().Range({.key = std::to_string(i)})->kvs.at(0)->value(), value(i));
  }
}

TEST_F(MemberTest, ALargeSnapshotWaitsUntilItHalvesTheData) {
  options.snapshot_count = 12;
  Begin();
  for (int i = 0; i < 12; ++i) ASSERT_EQ(Wait(Put("k", std::string(1 << 20, 'v'))), "");
  EXPECT_EQ(member->counters().snapshots, 0U);
  ASSERT_EQ(Do(CommandKind::kCompact, CompactRequest{.revision = member->store().revision()}), "");
  EXPECT_EQ(member->counters().snapshots, 1U);
}

// --- Watches

struct Sink : WatchSink {
  void OnReply(const WatchReply& reply) override { events += reply.events().size(); }
  bool Ready() const override { return ready; }
  size_t events = 0;
  bool ready = true;
};

TEST_F(MemberTest, AWatcherIsToldAtOnce) {
  Begin();
  Sink sink;
  const auto stream = member->OpenWatch(&sink);
  member->HandleWatch(stream, WatchCreate{.key = "k"});
  ASSERT_EQ(Wait(Put("k", "1")), "");
  EXPECT_EQ(sink.events, 1U);
  sink.ready = false;
  ASSERT_EQ(Wait(Put("k", "2")), "");
  EXPECT_EQ(sink.events, 1U);
  sink.ready = true;
  world.RunFor(6ms);
  EXPECT_EQ(sink.events, 2U) << "one whose stream was full is looked at again soon";
  // In one write of the log: the events go out before they are compacted.
  (void)Put("k", "3");
  (void)Put("k", "4");
  ASSERT_EQ(Do(CommandKind::kCompact, CompactRequest{.revision = member->store().revision() + 2}), "");
  EXPECT_EQ(sink.events, 4U);
  member->CloseWatch(stream);
  ASSERT_EQ(Wait(Put("k", "5")), "");
  EXPECT_EQ(sink.events, 4U);
}

TEST_F(MemberTest, AWatcherOfThePastCatchesUpWithoutAPause) {
  Begin();
  Outcome last;
  for (int i = 0; i < 3000; ++i) last = Put("k", "v");
  ASSERT_EQ(Wait(last), "");
  Sink sink;
  member->HandleWatch(member->OpenWatch(&sink), WatchCreate{.key = "k", .start_revision = 2});
  world.RunFor(1ms);
  EXPECT_EQ(sink.events, 3000U);
}

// --- Starts that make no sense

TEST_F(MemberTest, ALogThatDoesNotSayWhoseItIsIsRefused) {
  Wal wal(*env, {.directory = "/data", .metadata = "x"}, [](uint64_t) {});
  ASSERT_TRUE(wal.Recover().ok());
  wal.Append(1, {.hard_state = raft::HardState{1, raft::kNoNode, 0}});
  world.RunFor(50ms);
  EXPECT_EQ(Member::Create(*env, options).status().message(), "wal: malformed identity of the member");
}

TEST_F(MemberTest, WhoJoinsNeedsToKnowWhom) {
  options.joins_existing = true;
  EXPECT_EQ(Member::Create(*env, options).status().message(),
            "data-dir /data holds a log that was never begun; remove it, so that the member can join");
}

TEST_F(MemberTest, ANewMemberIsNotTheLastOfACluster) {
  options = OptionsOf("a=http://10.0.0.1:2380,b=http://10.0.0.2:2380,c=http://10.0.0.3:2380");
  options.force_new_cluster = true;
  Begin();
  world.RunFor(3s);
  EXPECT_FALSE(member->has_leader());
}

}  // namespace
}  // namespace kp::store
