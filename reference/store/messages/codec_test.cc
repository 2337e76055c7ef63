#include "reference/store/messages/codec.h"

#include <gtest/gtest.h>

#include <functional>

#include "reference/store/etcd.pb.h"

namespace kp::store {
namespace {

namespace pb = etcdserverpb;

const ReplyHeader kHeader{.cluster = 0xfffffffffffffff1, .member = 2, .revision = 300, .term = 4};

KeyValuePtr Pair() {
  return KeyValue::Make({.key = "key",
                         .value = std::string(200, 'v'),
                         .create_revision = 5,
                         .mod_revision = 300,
                         .version = 2,
                         .lease = -1});
}

// The generated code is the oracle: what we write, it must read, and write in the same way.
template <typename Message>
Message Parsed(const std::string& bytes) {
  Message message;
  EXPECT_TRUE(message.ParseFromString(bytes));
  EXPECT_EQ(message.SerializeAsString(), bytes);
  return message;
}

TEST(Codec, RangeResponse) {
  const auto message =
      Parsed<pb::RangeResponse>(Encode(kHeader, RangeResponse{.kvs = {Pair(), Pair()}, .more = true, .count = 7}));
  EXPECT_EQ(message.header().cluster_id(), kHeader.cluster);
  EXPECT_EQ(message.header().revision(), 300);
  EXPECT_EQ(message.kvs(1).value().size(), 200U);
  EXPECT_EQ(message.kvs(1).lease(), -1);
  EXPECT_TRUE(message.more());
  EXPECT_EQ(message.count(), 7);
  const auto keys = Parsed<pb::RangeResponse>(Encode(kHeader, RangeResponse{.kvs = {Pair()}, .keys_only = true}));
  EXPECT_EQ(keys.kvs(0).key(), "key");
  EXPECT_EQ(keys.kvs(0).value(), "");
}

TEST(Codec, TxnResponseNests) {
  TxnResponse inner{.revision = 9, .succeeded = true, .responses = {PutResponse{.revision = 9, .previous = Pair()}}};
  TxnResponse outer{.responses = {RangeResponse{.revision = 8, .kvs = {Pair()}}, DeleteRangeResponse{.deleted = 3},
                                  std::make_shared<const TxnResponse>(inner)}};
  const auto message = Parsed<pb::TxnResponse>(Encode(kHeader, outer));
  EXPECT_FALSE(message.succeeded());
  EXPECT_EQ(message.responses(0).response_range().header().revision(), 8);
  EXPECT_EQ(message.responses(1).response_delete_range().deleted(), 3);
  EXPECT_EQ(message.responses(2).response_txn().responses(0).response_put().prev_kv().version(), 2);
}

TEST(Codec, OtherAnswers) {
  EXPECT_EQ(Parsed<pb::LeaseGrantResponse>(Encode(kHeader, LeaseGrantResponse{.id = 5, .ttl = 6})).ttl(), 6);
  EXPECT_EQ(Parsed<pb::LeaseTimeToLiveResponse>(Encode(kHeader, LeaseTimeToLiveResponse{.id = 5})).ttl(), -1);
  EXPECT_EQ(Parsed<pb::StatusResponse>(Encode(kHeader, StatusResponse{.version = "3.4.0", .leader = 9})).leader(), 9U);
  EXPECT_EQ(Parsed<pb::LeaseLeasesResponse>(EncodeLeases(kHeader, {3, 4})).leases(1).id(), 4);
  EXPECT_EQ(Parsed<pb::HashKVResponse>(EncodeHashKv(kHeader, 77, -1, 5)).compact_revision(), -1);
  const auto members = Parsed<pb::MemberListResponse>(
      Encode(kHeader, std::vector<MemberDescription>{{.id = 1, .name = "a", .client_urls = {"http://x"}}}));
  EXPECT_EQ(members.members(0).clienturls(0), "http://x");
}

// All fields, as protobuf's own reader sees them.
template <typename Message>
std::string Fields(const std::string& bytes) {
  auto message = Parsed<Message>(bytes);
  EXPECT_EQ(message.header().ShortDebugString(),
            "cluster_id: 18446744073709551601 member_id: 2 revision: 300 raft_term: 4");
  message.clear_header();
  return message.ShortDebugString();
}

TEST(Codec, NoFieldOfAnAnswerIsMissing) {
  const StatusResponse status{.version = "3.4.0",
                              .size = 1,
                              .size_in_use = 2,
                              .leader = 3,
                              .raft_index = 4,
                              .raft_term = 5,
                              .applied_index = 6,
                              .errors = {"a", "b"},
                              .learner = true,
                              .storage_version = "3.4",
                              .quota = 7};
  EXPECT_EQ(Fields<pb::StatusResponse>(Encode(kHeader, status)),
            "version: \"3.4.0\" dbSize: 1 leader: 3 raftIndex: 4 raftTerm: 5 raftAppliedIndex: 6 errors: \"a\" "
            "errors: \"b\" dbSizeInUse: 2 isLearner: true storageVersion: \"3.4\" dbSizeQuota: 7 "
            "downgradeInfo { }");
  const std::vector<MemberDescription> members{
      {.id = 1, .name = "a", .peer_urls = {"p", "q"}, .client_urls = {"c", "d"}, .learner = true}, {.id = 2}};
  EXPECT_EQ(Fields<pb::MemberListResponse>(Encode(kHeader, members)),
            "members { ID: 1 name: \"a\" peerURLs: \"p\" peerURLs: \"q\" clientURLs: \"c\" clientURLs: \"d\" "
            "isLearner: true } members { ID: 2 }");
  const AlarmResponse alarms{.alarms = {{7, AlarmType::kNoSpace}, {8, AlarmType::kCorrupt}}};
  EXPECT_EQ(Fields<pb::AlarmResponse>(Encode(kHeader, alarms)),
            "alarms { memberID: 7 alarm: NOSPACE } alarms { memberID: 8 alarm: CORRUPT }");
  const LeaseTimeToLiveResponse left{.id = 5, .ttl = 6, .granted_ttl = 7, .keys = {"a", "b"}};
  EXPECT_EQ(Fields<pb::LeaseTimeToLiveResponse>(Encode(kHeader, left)),
            "ID: 5 TTL: 6 grantedTTL: 7 keys: \"a\" keys: \"b\"");
  EXPECT_EQ(Fields<pb::LeaseGrantResponse>(Encode(kHeader, LeaseGrantResponse{.id = 5, .ttl = 6})), "ID: 5 TTL: 6");
  EXPECT_EQ(Fields<pb::LeaseKeepAliveResponse>(EncodeKeepAlive(kHeader, 5, 6)), "ID: 5 TTL: 6");
  EXPECT_EQ(Fields<pb::LeaseLeasesResponse>(EncodeLeases(kHeader, {3, 4})), "leases { ID: 3 } leases { ID: 4 }");
  EXPECT_EQ(Fields<pb::HashKVResponse>(EncodeHashKv(kHeader, 77, 8, 9)),
            "hash: 77 compact_revision: 8 hash_revision: 9");
  const WatchReply canceled{
      .watch_id = 3, .created = true, .canceled = true, .compact_revision = 9, .cancel_reason = "x"};
  EXPECT_EQ(Fields<pb::WatchResponse>(EncodeHead(kHeader, canceled)),
            "watch_id: 3 created: true canceled: true compact_revision: 9 cancel_reason: \"x\"");
}

template <typename Message, typename Request>
std::string Wire(const Request& request) {
  return Parsed<Message>(EncodeRequest(request)).ShortDebugString();
}

// They go through the log as if a client had sent them.
TEST(Codec, NoFieldOfOurOwnRequestsIsMissing) {
  const TxnRequest txn{.compares = {{.target = Compare::Target::kCreate, .key = "k", .number = 7}},
                       .success = {PutRequest{.key = "a", .value = "b", .lease = 3},
                                   RangeRequest{.key = "c",
                                                .range_end = "d",
                                                .limit = 1,
                                                .order = RangeRequest::Order::kAscend,
                                                .target = RangeRequest::Target::kCreate}},
                       .failure = {DeleteRangeRequest{.key = "e", .range_end = "f"}}};
  EXPECT_EQ(Wire<pb::TxnRequest>(txn),
            "compare { target: CREATE key: \"k\" create_revision: 7 } "
            "success { request_put { key: \"a\" value: \"b\" lease: 3 } } "
            "success { request_range { key: \"c\" range_end: \"d\" limit: 1 sort_order: ASCEND sort_target: CREATE } } "
            "failure { request_delete_range { key: \"e\" range_end: \"f\" } }");
  EXPECT_EQ(Wire<pb::DeleteRangeRequest>(DeleteRangeRequest{.key = "e", .range_end = "f"}),
            "key: \"e\" range_end: \"f\"");
  EXPECT_EQ(Wire<pb::LeaseGrantRequest>(LeaseGrantRequest{.id = 5, .ttl = 6}), "TTL: 6 ID: 5");
  EXPECT_EQ(Wire<pb::LeaseRevokeRequest>(LeaseRevokeRequest{.id = 5}), "ID: 5");
  EXPECT_EQ(Wire<pb::CompactionRequest>(CompactRequest{.revision = 5, .physical = true}), "revision: 5 physical: true");
  EXPECT_EQ(Wire<pb::AlarmRequest>(AlarmRequest{AlarmRequest::Action::kActivate, 9, AlarmType::kNoSpace}),
            "action: ACTIVATE memberID: 9 alarm: NOSPACE");
}

TEST(Codec, WatchReplyIsCutOnlyWhenTheWatcherAllowsIt) {
  WatchReply reply{.watch_id = 3, .revision = 300, .prev_kv = true};
  reply.batch = Batch(std::vector<Event>(3, {Pair(), Pair()}));
  const auto whole = Encode(kHeader, reply, 500);
  ASSERT_EQ(whole.size(), 1U);
  const auto message = Parsed<pb::WatchResponse>(whole[0]);
  EXPECT_EQ(message.events_size(), 3);
  EXPECT_EQ(message.events(2).prev_kv().key(), "key");
  reply.may_fragment = true;
  const auto pieces = Encode(kHeader, reply, 500);
  ASSERT_EQ(pieces.size(), 3U);
  EXPECT_TRUE(Parsed<pb::WatchResponse>(pieces[1]).fragment());
  EXPECT_FALSE(Parsed<pb::WatchResponse>(pieces[2]).fragment());
}

// Who watches the same keys shares a batch.
TEST(Codec, FormerPairsAreForThoseThatAsk) {
  for (const bool first : {false, true}) {
    const EventBatchPtr batch = Batch({{Pair(), Pair()}});
    for (const bool asks : {first, !first, first}) {
      EXPECT_EQ(Parsed<pb::WatchResponse>(*EncodeEvents(*batch, asks)).events(0).has_prev_kv(), asks);
    }
  }
}

TEST(Codec, AFragmentHoldsAsManyEventsAsItMay) {
  WatchReply reply{.may_fragment = true};
  reply.batch = Batch(std::vector<Event>(5, {Pair(), nullptr}));
  const size_t one = EncodeEvents(*Batch({{Pair(), nullptr}}), false)->size();
  for (const auto& [room, expected] : {std::pair{2 * one, 3U}, {2 * one - 1, 5U}, {5 * one, 1U}}) {
    EXPECT_EQ(Encode(kHeader, reply, room).size(), expected) << room;
  }
}

TEST(Codec, TombstoneIsADeleteEventWithKeyAndRevision) {
  const KeyValuePtr tombstone = KeyValue::Make({.key = "gone", .mod_revision = 8});
  WatchReply reply{.batch = Batch({{tombstone, nullptr}})};
  const auto message = Parsed<pb::WatchResponse>(Encode(kHeader, reply, 500)[0]);
  EXPECT_EQ(message.events(0).type(), mvccpb::Event::DELETE);
  EXPECT_EQ(message.events(0).kv().key(), "gone");
  EXPECT_EQ(message.events(0).kv().version(), 0);
}

TEST(Codec, TxnRequestKeepsItsTree) {
  pb::TxnRequest message;
  pb::Compare* compare = message.add_compare();
  compare->set_target(pb::Compare::VALUE);
  compare->set_key("k");
  compare->set_value("v");
  message.add_success()->mutable_request_txn()->add_failure()->mutable_request_put()->set_key("deep");
  message.add_failure();
  const Result<TxnRequest> txn = Decode<TxnRequest>(message.SerializeAsString());
  ASSERT_TRUE(txn.ok());
  EXPECT_EQ(txn->compares.at(0).value, "v");
  const auto& child = std::get<std::shared_ptr<const TxnRequest>>(txn->success.at(0));
  EXPECT_EQ(std::get<PutRequest>(child->failure.at(0)).key, "deep");
  EXPECT_TRUE(std::holds_alternative<std::monostate>(txn->failure.at(0)));
}

// Some are read field by field, others by protobuf.
TEST(Codec, EachFieldOfARequestIsRead) {
  pb::PutRequest put;
  put.set_key("k");
  put.set_value("v");
  put.set_lease(-3);
  for (int i = 0; i < 3; ++i) {
    put.set_prev_kv(i == 0);
    put.set_ignore_value(i == 1);
    put.set_ignore_lease(i == 2);
    const auto read = Decode<PutRequest>(put.SerializeAsString());
    ASSERT_TRUE(read.ok());
    EXPECT_EQ(read->key + read->value, "kv");
    EXPECT_EQ(read->lease, -3);
    EXPECT_EQ(read->prev_kv, i == 0);
    EXPECT_EQ(read->ignore_value, i == 1);
    EXPECT_EQ(read->ignore_lease, i == 2);
  }
  pb::RangeRequest range;
  range.set_key("a");
  range.set_range_end("b");
  range.set_limit(3);
  range.set_revision(4);
  for (const bool sorted : {false, true}) {
    if (sorted) {
      range.set_sort_order(pb::RangeRequest::DESCEND);
      range.set_sort_target(pb::RangeRequest::VALUE);
      range.set_min_mod_revision(5);
      range.set_max_mod_revision(6);
      range.set_min_create_revision(7);
      range.set_max_create_revision(8);
    }
    for (int i = 0; i < 3; ++i) {
      range.set_serializable(i == 0);
      range.set_keys_only(i == 1);
      range.set_count_only(i == 2);
      const auto read = Decode<RangeRequest>(range.SerializeAsString());
      ASSERT_TRUE(read.ok());
      EXPECT_EQ(read->key + read->range_end, "ab");
      EXPECT_EQ(read->limit, 3);
      EXPECT_EQ(read->revision, 4);
      EXPECT_EQ(read->serializable, i == 0);
      EXPECT_EQ(read->keys_only, i == 1);
      EXPECT_EQ(read->count_only, i == 2);
      EXPECT_EQ(read->order, sorted ? RangeRequest::Order::kDescend : RangeRequest::Order::kNone);
      EXPECT_EQ(read->target, sorted ? RangeRequest::Target::kValue : RangeRequest::Target::kKey);
      EXPECT_EQ(read->min_mod_revision, sorted ? 5 : 0);
      EXPECT_EQ(read->max_mod_revision, sorted ? 6 : 0);
      EXPECT_EQ(read->min_create_revision, sorted ? 7 : 0);
      EXPECT_EQ(read->max_create_revision, sorted ? 8 : 0);
    }
  }
}

TEST(Codec, AComparedNumberIsThatOfItsTarget) {
  const std::pair<pb::Compare::CompareTarget, std::function<void(pb::Compare&)>> cases[] = {
      {pb::Compare::VERSION, [](pb::Compare& compare) { compare.set_version(7); }},
      {pb::Compare::CREATE, [](pb::Compare& compare) { compare.set_create_revision(7); }},
      {pb::Compare::MOD, [](pb::Compare& compare) { compare.set_mod_revision(7); }},
      {pb::Compare::LEASE, [](pb::Compare& compare) { compare.set_lease(7); }}};
  for (const auto& [target, set] : cases) {
    for (const auto& [asked, ignored] : cases) {
      pb::TxnRequest message;
      pb::Compare& compare = *message.add_compare();
      compare.set_key("k");
      compare.set_target(asked);
      set(compare);
      const auto txn = Decode<TxnRequest>(message.SerializeAsString());
      ASSERT_TRUE(txn.ok());
      EXPECT_EQ(txn->compares.at(0).number, asked == target ? 7 : 0);
    }
  }
}

// An unknown field leaves the whole request to protobuf.
TEST(Codec, ADamagedTransactionIsReadAsProtobufReadsIt) {
  const std::string whole = EncodeRequest(TxnRequest{.compares = {{.result = Compare::Result::kLess,
                                                                   .target = Compare::Target::kMod,
                                                                   .key = "k",
                                                                   .range_end = "l",
                                                                   .number = 300}},
                                                     .success = {PutRequest{.key = "k", .value = "v", .lease = 9}},
                                                     .failure = {RangeRequest{.key = "k"}}});
  const std::string unknown_field = "\x78\x01";
  for (size_t at = 0; at < whole.size(); ++at) {
    for (int byte = 0; byte < 256; ++byte) {
      std::string bytes = whole;
      bytes[at] = static_cast<char>(byte);
      const auto read = Decode<TxnRequest>(bytes);
      const auto expected = Decode<TxnRequest>(unknown_field + bytes);
      ASSERT_EQ(read.ok(), expected.ok()) << byte << " at " << at;
      if (!read.ok()) continue;
      ASSERT_EQ(EncodeRequest(*read), EncodeRequest(*expected)) << byte << " at " << at;
    }
  }
}

TEST(Codec, AChangeOfUsersIsReadAsItWasWritten) {
  const AuthCommand command{.verb = AuthCommand::Verb::kRoleRevokePermission,
                            .user = "u",
                            .password_hash = "h",
                            .role = "r",
                            .permission = {Permission::Type::kReadWrite, "k", "l"},
                            .token = "t",
                            .auth_revision = 300};
  const std::string bytes = EncodeRequest(command);
  const auto read = DecodeAuthCommand(bytes);
  ASSERT_TRUE(read.ok());
  EXPECT_EQ(read->verb, command.verb);
  EXPECT_EQ(read->user + read->password_hash + read->role + read->token, "uhrt");
  EXPECT_EQ(read->permission.key + read->permission.range_end, "kl");
  EXPECT_EQ(read->permission.type, command.permission.type);
  EXPECT_EQ(read->auth_revision, 300U);
  for (size_t size = 0; size < bytes.size(); ++size) EXPECT_FALSE(DecodeAuthCommand(bytes.substr(0, size)).ok());
  EXPECT_FALSE(DecodeAuthCommand(bytes + "x").ok());
  AuthCommand unknown;
  unknown.permission.type = static_cast<Permission::Type>(3);
  EXPECT_FALSE(DecodeAuthCommand(EncodeRequest(unknown)).ok());
  for (const int verb : {0, 1, 12, 13}) {
    unknown = {.verb = static_cast<AuthCommand::Verb>(verb)};
    EXPECT_EQ(DecodeAuthCommand(EncodeRequest(unknown)).ok(), verb == 1 || verb == 12) << verb;
  }
}

TEST(Codec, MalformedRequestIsRefused) {
  EXPECT_EQ(Decode<PutRequest>("\x0a\xff").status().code(), Code::kInternal);
  EXPECT_EQ(DecodeCommand(static_cast<CommandKind>(99), "").status().code(), Code::kDataLoss);
}

}  // namespace
}  // namespace kp::store
