// Locks, elections and tokens, as a client gets them.
#include "reference/store/auth.pb.h"
#include "reference/store/election.pb.h"
#include "reference/store/lock.pb.h"
#include "reference/store/messages/errors.h"
#include "reference/store/services/test_services.h"

namespace kp::store {
namespace {

class ContestTest : public ServicesTest {
 protected:
  template <typename Request>
  StreamCall Ask(const std::string& method, const Request& request) {
    StreamCall call = Open(method);
    call.handler->OnMessage(request.SerializeAsString());
    world.RunFor(100ms);
    return call;
  }
  void Grant(LeaseId id, int64_t ttl = 600) {
    const LeaseGrantRequest grant{.id = id, .ttl = ttl};
    ASSERT_TRUE(Call("/etcdserverpb.Lease/LeaseGrant", EncodeRequest(grant)).ok());
  }
};

TEST_F(ContestTest, ALockIsTheKeyOfItsLease) {
  Grant(0x1f);
  Grant(0x2f);
  v3lockpb::LockRequest request;
  request.set_name("l");
  request.set_lease(0x1f);
  const StreamCall first = Ask("/v3lockpb.Lock/Lock", request);
  ASSERT_TRUE(first.client->end && first.client->end->ok());
  v3lockpb::LockResponse held;
  ASSERT_TRUE(held.ParseFromString(first.client->messages.at(0)));
  EXPECT_EQ(held.key(), "l/1f");
  EXPECT_EQ(held.header().revision(), member->store().revision());
  request.set_lease(0x2f);
  const StreamCall second = Ask("/v3lockpb.Lock/Lock", request);
  EXPECT_FALSE(second.client->end);
  v3lockpb::UnlockRequest unlock;
  unlock.set_key(held.key());
  const auto unlocked = Tell<v3lockpb::UnlockResponse>("/v3lockpb.Lock/Unlock", unlock.SerializeAsString());
  EXPECT_EQ(unlocked.header().revision(), member->store().revision());
  world.RunFor(100ms);
  ASSERT_TRUE(second.client->end && second.client->end->ok());
  ASSERT_TRUE(held.ParseFromString(second.client->messages.at(0)));
  EXPECT_EQ(held.key(), "l/2f");
  EXPECT_EQ(held.header().revision(), member->store().revision());
}

// etcd's server orphans the session of a lock before it waits (api/v3lock/lock.go).
TEST_F(ContestTest, WaitingRenewsNoLease) {
  Grant(0x1f);
  Grant(0x2f, 3);
  v3lockpb::LockRequest request;
  request.set_name("l");
  request.set_lease(0x1f);
  ASSERT_TRUE(Ask("/v3lockpb.Lock/Lock", request).client->end);
  request.set_lease(0x2f);
  const StreamCall second = Ask("/v3lockpb.Lock/Lock", request);
  EXPECT_FALSE(second.client->end);
  world.RunFor(10s);
  EXPECT_EQ(second.client->end, ErrorSessionExpired());
}

// Of etcd's errors the text is left.
TEST_F(ContestTest, RefusalsHaveNoCode) {
  v3lockpb::LockRequest request;
  request.set_name("l");
  request.set_lease(0x1f);
  const StreamCall refused = Ask("/v3lockpb.Lock/Lock", request);
  EXPECT_EQ(refused.client->end, Status(Code::kUnknown, ErrorLeaseNotFound().message()));
  EXPECT_EQ(Call("/v3lockpb.Lock/Unlock", "").status(), Status(Code::kUnknown, ErrorEmptyKey().message()));
  EXPECT_EQ(Call("/v3lockpb.Lock/Unlock", "\xff").status(), ErrorMalformed());
}

TEST_F(ContestTest, ALeaderKnowsHisKey) {
  Grant(0x1f);
  v3electionpb::CampaignRequest request;
  request.set_name("e");
  request.set_lease(0x1f);
  request.set_value("me");
  const StreamCall campaign = Ask("/v3electionpb.Election/Campaign", request);
  v3electionpb::CampaignResponse won;
  ASSERT_TRUE(won.ParseFromString(campaign.client->messages.at(0)));
  EXPECT_EQ(won.leader().name(), "e");
  EXPECT_EQ(won.leader().key(), "e/1f");
  EXPECT_EQ(won.leader().lease(), 0x1f);
  EXPECT_EQ(won.leader().rev(), member->store().revision());
  v3electionpb::LeaderRequest question;
  question.set_name("e");
  v3electionpb::LeaderResponse told;
  ASSERT_TRUE(told.ParseFromString(*Call("/v3electionpb.Election/Leader", question.SerializeAsString())));
  EXPECT_EQ(told.kv().ShortDebugString(),
            "key: \"e/1f\" create_revision: 2 mod_revision: 2 version: 1 value: \"me\" lease: 31");
}

TEST_F(ContestTest, WhoBringsNoLeaseGetsOneOfAMinute) {
  v3lockpb::LockRequest request;
  request.set_name("l");
  const StreamCall call = Ask("/v3lockpb.Lock/Lock", request);
  const std::string key = call.client->Told<v3lockpb::LockResponse>().key();
  ASSERT_EQ(member->store().leases().size(), 1U);
  const auto& [id, lease] = *member->store().leases().begin();
  EXPECT_EQ(lease.ttl, 60);
  EXPECT_EQ(lease.keys, std::set<std::string>{key});
  char name[32];
  std::snprintf(name, sizeof(name), "l/%llx", static_cast<unsigned long long>(id));
  EXPECT_EQ(key, name);
}

TEST_F(ContestTest, ASecondCampaignOfALeaseProclaimsItsValue) {
  Grant(0x1f);
  v3electionpb::CampaignRequest request;
  request.set_name("e");
  request.set_lease(0x1f);
  request.set_value("one");
  const StreamCall first = Ask("/v3electionpb.Election/Campaign", request);
  first.handler->OnMessage(request.SerializeAsString());  // a call has one request
  world.RunFor(100ms);
  EXPECT_EQ(first.client->messages.size(), 1U);
  const Revision created = member->store().revision();
  EXPECT_EQ(first.client->Told<v3electionpb::CampaignResponse>().leader().rev(), created);
  request.set_value("two");
  const StreamCall second = Ask("/v3electionpb.Election/Campaign", request);
  const auto won = second.client->Told<v3electionpb::CampaignResponse>();
  EXPECT_EQ(won.leader().rev(), created);
  EXPECT_EQ(won.header().revision(), created + 1);
  EXPECT_EQ(member->store().Range({.key = "e/1f"})->kvs.at(0)->value(), "two");
}

TEST_F(ContestTest, ProclaimsAndResignsByTheKeyThatWasWon) {
  const std::string service = "/v3electionpb.Election/";
  Grant(0x1f);
  v3electionpb::CampaignRequest campaign;
  campaign.set_name("e");
  campaign.set_lease(0x1f);
  const auto won = Ask(service + "Campaign", campaign).client->Told<v3electionpb::CampaignResponse>();
  const Status no_key{Code::kUnknown, ErrorEmptyKey().message()};
  v3electionpb::ProclaimRequest proclaim;
  EXPECT_EQ(Call(service + "Proclaim", proclaim.SerializeAsString()).status(), ErrorMissingLeaderKey());
  proclaim.mutable_leader();
  EXPECT_EQ(Call(service + "Proclaim", proclaim.SerializeAsString()).status(), no_key);
  *proclaim.mutable_leader() = won.leader();
  proclaim.set_value("new");
  const auto proclaimed = Tell<v3electionpb::ProclaimResponse>(service + "Proclaim", proclaim.SerializeAsString());
  EXPECT_EQ(proclaimed.header().revision(), member->store().revision());
  const KeyValuePtr kv = member->store().Range({.key = "e/1f"})->kvs.at(0);
  EXPECT_EQ(kv->value(), "new");
  EXPECT_EQ(kv->lease(), 0x1f) << "it still goes with its lease";
  v3electionpb::ResignRequest resign;
  EXPECT_EQ(Call(service + "Resign", resign.SerializeAsString()).status(), ErrorMissingLeaderKey());
  resign.mutable_leader();
  EXPECT_EQ(Call(service + "Resign", resign.SerializeAsString()).status(), no_key);
  *resign.mutable_leader() = won.leader();
  const auto resigned = Tell<v3electionpb::ResignResponse>(service + "Resign", resign.SerializeAsString());
  EXPECT_EQ(resigned.header().revision(), member->store().revision());
  EXPECT_EQ(member->store().Range({.key = "e/1f"})->count, 0);
  EXPECT_EQ(Call(service + "Proclaim", proclaim.SerializeAsString()).status(), ErrorElectionNotLeader());
  v3electionpb::LeaderRequest question;
  question.set_name("e");
  EXPECT_EQ(Call(service + "Leader", question.SerializeAsString()).status(), ErrorElectionNoLeader());
}

TEST_F(ContestTest, AnObserverHearsOfEachProclamationOnce) {
  v3electionpb::LeaderRequest question;
  question.set_name("e");
  const StreamCall observer = Ask("/v3electionpb.Election/Observe", question);
  EXPECT_TRUE(observer.client->messages.empty()) << "nobody leads";
  for (const LeaseId lease : {0x1f, 0x2f}) {
    Grant(lease);
    v3electionpb::CampaignRequest campaign;
    campaign.set_name("e");
    campaign.set_lease(lease);
    campaign.set_value("by " + std::to_string(lease));
    const StreamCall call = Ask("/v3electionpb.Election/Campaign", campaign);
    EXPECT_EQ(observer.client->messages.size(), 1U) << "the second waits";
    if (lease == 0x2f) call.handler->OnEnd();
  }
  observer.handler->OnMessage(question.SerializeAsString());
  v3lockpb::UnlockRequest unlock;
  unlock.set_key("e/1f");
  ASSERT_TRUE(Call("/v3lockpb.Lock/Unlock", unlock.SerializeAsString()).ok());
  world.RunFor(100ms);
  EXPECT_EQ(observer.client->messages.size(), 1U) << "who left has no place any more";
  const auto told = observer.client->Told<v3electionpb::LeaderResponse>();
  EXPECT_EQ(told.kv().value(), "by 31");
  EXPECT_EQ(told.header().revision(), told.kv().mod_revision());
  observer.handler->OnEnd();
}

TEST_F(ContestTest, APasswordIsGoodForATokenThatAllMembersKnow) {
  etcdserverpb::AuthUserAddRequest root;
  root.set_name("root");
  root.set_password("secret");
  ASSERT_TRUE(Call("/etcdserverpb.Auth/UserAdd", root.SerializeAsString()).ok());
  Change({.verb = AuthCommand::Verb::kUserGrantRole, .user = "root", .role = "root"});
  Change({.verb = AuthCommand::Verb::kEnable});
  etcdserverpb::AuthenticateRequest login;
  login.set_name("root");
  login.set_password("wrong");
  EXPECT_EQ(Call("/etcdserverpb.Auth/Authenticate", login.SerializeAsString()).status(), ErrorAuthFailed());
  login.set_password("secret");
  const Result<std::string> answer = Call("/etcdserverpb.Auth/Authenticate", login.SerializeAsString());
  ASSERT_TRUE(answer.ok()) << answer.status().ToString();
  etcdserverpb::AuthenticateResponse given;
  ASSERT_TRUE(given.ParseFromString(*answer));
  EXPECT_EQ(member->tokens().Find(given.token(), env.Now()), "root");
}

}  // namespace
}  // namespace kp::store
