// What members ask of each other and tell each other, and what becomes of it when a connection breaks.
#include "reference/raft/message.h"
#include "reference/store/disk/file_names.h"
#include "reference/store/member/test_members.h"
#include "reference/store/messages/binary.h"
#include "reference/store/services/test_services.h"

namespace kp::store {
namespace {

using runtime::sim::CrashKind;
using runtime::sim::Direction;

class MemberCalls : public Members {};

TEST_F(MemberCalls, WhatIsLostOnItsWayToTheLeaderIsSentAgain) {
  Begin(3);
  const int leader = Leader();
  const int asked = (leader + 1) % 3;
  world.network().Partition({Name(asked)}, {Name(leader)}, Direction::kForward);
  std::optional<Status> granted;
  std::optional<Result<int64_t>> renewed;
  const LeaseGrantRequest grant{.id = 7, .ttl = 60};
  Find(asked)->Propose(CommandKind::kLeaseGrant, EncodeRequest(grant), grant, Caller::Nobody(),
                       [&](const Result<Response>& result) { granted = result.status(); });
  Find(asked)->LeaseRenew(9, [&](const Result<int64_t>& seconds) { renewed = seconds; });
  world.RunFor(10ms);
  world.network().ResetStreams(Name(asked), Name(leader));
  world.network().HealAll();
  world.RunFor(1s);
  ASSERT_TRUE(granted && renewed);
  EXPECT_TRUE(granted->ok()) << granted->ToString();
  EXPECT_EQ(**renewed, 0) << "there is no such lease";
}

TEST_F(MemberCalls, ASnapshotThatIsCutOffIsSentAgainSoon) {
  Begin(3);
  const int leader = Leader();
  const int late = (leader + 1) % 3;
  const uint64_t id = IdOf(late);
  world.Crash(Name(late), CrashKind::kKill);
  world.RunFor(3s);  // the leader's log waits for it no more
  Put(4, 1 << 20);
  Put(120);
  world.Restart(Name(late));
  const auto needs_the_state = [&] {
    return Find(leader)->raft().progress().at(id).state == raft::Progress::State::kSnapshot;
  };
  ASSERT_TRUE(world.RunUntil(needs_the_state, 20s).ok());
  world.network().Partition({Name(leader)}, {Name(late)}, Direction::kForward);
  world.RunFor(200ms);
  world.network().ResetStreams(Name(leader), Name(late));
  world.network().HealAll();
  EXPECT_TRUE(world.RunUntil([&] { return CaughtUp(late); }, 5s).ok());
}

TEST_F(MemberCalls, ALeaderTellsHowFarTheOthersAre) {
  Begin(3);
  const int leader = Leader();
  Member& member = *Find(leader);
  Services services(world.env(Name(leader)), member);
  const auto answer = std::make_shared<PageAnswer>();
  services.MetricsPages()({.method = "GET", .path = "/metrics"}, answer);
  ASSERT_TRUE(answer->ended);
  const auto says = [&](const std::string& line) { return answer->body.find("\n" + line + "\n") != std::string::npos; };
  EXPECT_TRUE(says("# TYPE etcd_network_peer_round_trip_time_seconds histogram"));
  for (const int other : {(leader + 1) % 3, (leader + 2) % 3}) {
    EXPECT_TRUE(Find(other)->round_trips().times().empty()) << "only heartbeats are measured";
    const uint64_t id = IdOf(other);
    const std::string to = "{To=\"" + HexName(id) + "\"} ";
    EXPECT_TRUE(says("etcd_network_peer_sent_bytes_total" + to + std::to_string(member.peers().sent_bytes()[id])));
    EXPECT_TRUE(says("etcd_network_peer_received_bytes_total{From=\"" + HexName(id) + "\"} " +
                     std::to_string(member.peers().received_bytes()[id])));
    const metrics::Histogram times = member.round_trips().times().at(id);
    uint64_t count = 0;
    for (const uint64_t more : times.counts()) count += more;
    EXPECT_GE(count, 55U) << "ten heartbeats a second";
    EXPECT_LT(times.sum(), count * 2ms);
    EXPECT_TRUE(says("etcd_network_peer_round_trip_time_seconds_count" + to + std::to_string(count)));
  }
}

// A member of another kind, say.
class Stranger : public PeerHandler {
 public:
  std::unique_ptr<Peers> peers;
  std::vector<std::string> answers;  // to calls about leases

 private:
  void OnPeerFrame(uint64_t, FrameType type, std::string_view payload) override {
    if (type == FrameType::kLeaseReply) answers.emplace_back(payload);
  }
  void OnPeerUp(uint64_t) override {}
  void OnPeerDown(uint64_t) override {}
  void OnBulkSent(uint64_t, const Status&) override {}
  void OnRemovedFromCluster() override {}
  std::string DescribeCluster() const override { return ""; }
};

TEST_F(MemberCalls, WhatMakesNoSenseIsIgnored) {
  Begin(1);
  ASSERT_EQ(Add(0, 1, Type::kAddLearner), "");
  const uint64_t leader = IdOf(0);
  const PeerOptions options{.cluster = Find(0)->options().cluster.id, .self = 1001, .peer_urls = PeerUrl(1)};
  Stranger stranger;
  stranger.peers = std::move(*Peers::Create(world.Spawn("stranger", Host(1)), options, &stranger));
  ASSERT_TRUE(stranger.peers->Listen({false, Host(1) + ":2380"}).ok());
  stranger.peers->SetPeers({{leader, {{false, Host(0) + ":2380"}}}}, {});
  stranger.peers->Start();
  world.RunFor(3s);  // the leader has dialled it again
  const std::string of_another = raft::EncodeMessage({.type = raft::MessageType::kHeartbeatReply, .from = 5});
  BinaryWriter question;
  question.Number(1);
  question.Text("ttl");
  question.Signed(7);
  question.Number(0);
  const std::pair<FrameType, std::string> frames[] = {{FrameType::kRaft, "?"},
                                                      {FrameType::kRaft, of_another},
                                                      {FrameType::kLeaseCall, question.bytes() + "?"},
                                                      {FrameType::kLeaseReply, "?"},
                                                      {FrameType::kRefuse, "?"},
                                                      {FrameType::kTellMembers, "?"},
                                                      {FrameType::kLeaseCall, question.bytes()}};
  for (const auto& [type, payload] : frames) ASSERT_TRUE(stranger.peers->Send(leader, type, payload));
  world.RunFor(1s);
  EXPECT_EQ(stranger.answers.size(), 1U);
  EXPECT_EQ(Leader(), 0);
  size_t ignored = 0;
  for (const std::string& line : world.log_lines()) ignored += line.find("ignored a malformed message") != line.npos;
  EXPECT_EQ(ignored, 2U);
}

}  // namespace
}  // namespace kp::store
