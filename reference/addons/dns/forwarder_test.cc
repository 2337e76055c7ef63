#include "reference/addons/dns/forwarder.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/addons/dns/message.h"
#include "reference/addons/dns/stream_frames.h"
#include "reference/addons/dns/test_datagrams.h"
#include "reference/runtime/sim/test_peer.h"
#include "reference/runtime/sim/world.h"

namespace kp::dns {
namespace {

using runtime::sim::World;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;

std::string Query(uint16_t id, std::string_view name) {
  return Encode({.id = id, .recursion_desired = true, .questions = {{*Name::Parse(name), Type::kA}}});
}

// What a resolver says to a query that it received.
std::string AnswerTo(const std::string& query, std::string_view name = "") {
  Message message = *Decode(query);
  message.response = true;
  if (!name.empty()) message.questions[0].name = *Name::Parse(name);
  message.answers = {{message.questions[0].name, Type::kA, 60, std::string("\x0a\0\0\x01", 4)}};
  return Encode(message);
}

class ForwarderTest : public testing::Test {
 protected:
  void Ask(uint16_t id, std::string_view name, Transport transport = Transport::kUdp) {
    forwarder_.Ask(Query(id, name), transport,
                   [this](const Result<std::string>& answer) { answers_.push_back(answer); });
  }

  World world_{{.seed = 3}};
  runtime::Env& env_ = world_.Spawn("dns", "10.0.0.1");
  TestDatagrams resolvers_;
  Forwarder forwarder_{env_, &resolvers_, {"10.0.0.2:53", "10.0.0.3:53"}};
  std::vector<Result<std::string>> answers_;
};

TEST_F(ForwarderTest, AnswersUnderTheIdOfTheClient) {
  Ask(7, "example.com");
  Ask(7, "example.org");
  ASSERT_EQ(resolvers_.packets.size(), 2);
  const std::string first = resolvers_.packets[0].bytes;
  const std::string second = resolvers_.packets[1].bytes;
  EXPECT_EQ(Decode(first)->questions[0].name.Lower(), Name::Parse("example.com")->Lower());
  EXPECT_NE(Decode(first)->id, Decode(second)->id);
  resolvers_.Bring("10.0.0.2:53", AnswerTo(second));
  resolvers_.Bring("10.0.0.2:53", AnswerTo(first));
  ASSERT_EQ(answers_.size(), 2);
  for (const Result<std::string>& answer : answers_) EXPECT_EQ(Decode(*answer)->id, 7);
  EXPECT_EQ(Decode(*answers_[0])->answers[0].name.Lower(), Name::Parse("example.org")->Lower());
  world_.RunFor(60s);
  EXPECT_EQ(answers_.size(), 2);
  EXPECT_EQ(resolvers_.packets.size(), 2) << "an answered question is not repeated";
}

TEST_F(ForwarderTest, AsksEachResolverTwiceThenGivesUp) {
  Ask(7, "example.com");
  world_.RunFor(7s);
  EXPECT_TRUE(answers_.empty());
  world_.RunFor(2s);
  EXPECT_THAT(resolvers_.asked(), ElementsAre("10.0.0.2:53", "10.0.0.3:53", "10.0.0.2:53", "10.0.0.3:53"));
  EXPECT_EQ(resolvers_.packets[0].bytes, resolvers_.packets[3].bytes);
  ASSERT_EQ(answers_.size(), 1);
  EXPECT_EQ(answers_[0].status().code(), Code::kDeadlineExceeded);
}

TEST_F(ForwarderTest, BelievesOnlyWhoWasAskedAndWhatWasAsked) {
  Ask(7, "example.com");
  EXPECT_THAT(resolvers_.bound, ElementsAre("0.0.0.0:0"));
  const std::string query = resolvers_.packets[0].bytes;
  resolvers_.Bring("10.0.0.3:53", AnswerTo(query));                 // the other resolver
  resolvers_.Bring("10.0.0.2:53", AnswerTo(query, "example.org"));  // another name
  resolvers_.Bring("10.0.0.2:53", query);                           // no answer
  resolvers_.Bring("10.0.0.2:53", query.substr(0, 5));
  Message other = *Decode(AnswerTo(query));
  other.questions[0].type = Type::kAaaa;
  resolvers_.Bring("10.0.0.2:53", Encode(other));  // another type
  other.questions.clear();
  resolvers_.Bring("10.0.0.2:53", Encode(other));  // to nothing
  std::string other_id = AnswerTo(query);
  other_id[1] ^= 1;
  resolvers_.Bring("10.0.0.2:53", other_id);
  EXPECT_TRUE(answers_.empty());
  resolvers_.Bring("10.0.0.2:53", AnswerTo(query));
  EXPECT_EQ(answers_.size(), 1);
}

TEST_F(ForwarderTest, TakesALateAnswerOfTheOneThatIsAskedNow) {
  Ask(7, "example.com");
  world_.RunFor(3s);
  ASSERT_EQ(resolvers_.packets.size(), 2);
  resolvers_.Bring("10.0.0.3:53", AnswerTo(resolvers_.packets[1].bytes));
  EXPECT_EQ(answers_.size(), 1);
}

TEST_F(ForwarderTest, BelievesNothingAboutAQuestionThatItCannotRead) {
  std::string question = Query(7, "example.com");
  question.pop_back();
  forwarder_.Ask(question, Transport::kUdp, [this](const Result<std::string>& answer) { answers_.push_back(answer); });
  std::string answer = AnswerTo(Query(7, "example.com"));
  std::copy_n(resolvers_.packets[0].bytes.begin(), 2, answer.begin());
  resolvers_.Bring("10.0.0.2:53", answer);
  EXPECT_TRUE(answers_.empty());
}

TEST_F(ForwarderTest, GoesOnWhereNoPacketCanBeSent) {
  resolvers_.refuses = true;
  Ask(7, "example.com");
  resolvers_.refuses = false;
  EXPECT_THAT(world_.log_lines(), Contains(HasSubstr("bind 0.0.0.0:0: no")));
  world_.RunFor(3s);
  EXPECT_THAT(resolvers_.asked(), ElementsAre("10.0.0.3:53"));
}

TEST_F(ForwarderTest, AResolverWithoutAnAddressIsPassedOver) {
  Forwarder forwarder(env_, &resolvers_, {"nowhere", "10.0.0.4:53"});
  forwarder.Ask(Query(9, "example.com"), Transport::kUdp, [](const Result<std::string>&) {});
  EXPECT_TRUE(resolvers_.packets.empty());
  world_.RunFor(3s);
  EXPECT_THAT(resolvers_.asked(), ElementsAre("10.0.0.4:53"));
}

TEST_F(ForwarderTest, SpeaksFromAnAddressOfTheKindThatItAsks) {
  Forwarder forwarder(env_, &resolvers_, {"[fd00::1]:53"});
  forwarder.Ask(Query(9, "example.com"), Transport::kUdp, [](const Result<std::string>&) {});
  EXPECT_THAT(resolvers_.bound, ElementsAre("[::]:0"));
}

TEST_F(ForwarderTest, HasSoManyQuestionsAtATimeAndNoMore) {
  for (int i = 0; i < 10'000; ++i) Ask(7, "example.com");
  world_.RunFor(1ms);
  EXPECT_TRUE(answers_.empty());
  Ask(7, "example.com");
  EXPECT_TRUE(answers_.empty()) << "not from inside of the call";
  world_.RunFor(1ms);
  ASSERT_EQ(answers_.size(), 1);
  EXPECT_EQ(answers_[0].status().message(), "too many questions");
}

// What resolvers do with the streams that they get.
TEST_F(ForwarderTest, AsksTheNextWhereAStreamGivesNoAnswer) {
  runtime::Env& first = world_.Spawn("first", "10.0.0.2");
  runtime::Env& second = world_.Spawn("second", "10.0.0.3");
  Ask(9, "example.com", Transport::kTcp);
  world_.RunFor(1s);
  ASSERT_EQ(answers_.size(), 1) << "both refuse, twice";
  EXPECT_EQ(answers_[0].status().message(), "none of 10.0.0.2:53, 10.0.0.3:53 answers");

  std::vector<std::unique_ptr<runtime::Stream>> streams;
  auto closing = first.network().Listen("10.0.0.2:53", [&](std::unique_ptr<runtime::Stream> stream) {
    stream->Close();
    streams.push_back(std::move(stream));
  });
  std::vector<std::unique_ptr<runtime::sim::TestPeer>> peers;
  auto answering = second.network().Listen("10.0.0.3:53", [&](std::unique_ptr<runtime::Stream> stream) {
    peers.push_back(std::make_unique<runtime::sim::TestPeer>(std::move(stream)));
  });
  answers_.clear();
  // Several, since an answer and the end of its stream come together now and then.
  for (uint16_t id = 0; id < 10; ++id) Ask(id, "example.com", Transport::kTcp);
  world_.RunFor(1s);
  ASSERT_EQ(peers.size(), 10);
  for (const auto& peer : peers) {
    std::string query;
    ASSERT_TRUE(TakeFrame(peer->received, query));
    peer->stream->Write(Framed(AnswerTo(query)));
    peer->stream->Close();
  }
  world_.RunFor(10s);
  ASSERT_EQ(answers_.size(), 10);
  for (const Result<std::string>& answer : answers_) EXPECT_TRUE(answer.ok());
  EXPECT_EQ(peers.size(), 10) << "nobody is asked again";
}

TEST_F(ForwarderTest, AWrongAnswerOnAStreamIsNone) {
  runtime::Env& resolver = world_.Spawn("resolver", "10.0.0.2");
  std::unique_ptr<runtime::sim::TestPeer> peer;
  auto listener = resolver.network().Listen("10.0.0.2:53", [&](std::unique_ptr<runtime::Stream> stream) {
    peer = std::make_unique<runtime::sim::TestPeer>(std::move(stream));
  });
  Ask(9, "example.com", Transport::kTcp);
  world_.RunFor(1s);
  ASSERT_NE(peer, nullptr);
  std::string query;
  ASSERT_TRUE(TakeFrame(peer->received, query));
  peer->stream->Write(Framed(AnswerTo(query, "example.org")));
  world_.RunFor(1s);
  EXPECT_TRUE(answers_.empty());
}

TEST_F(ForwarderTest, AsksOverAStreamWhatWasAskedOverOne) {
  runtime::Env& resolver = world_.Spawn("resolver", "10.0.0.3");
  std::vector<std::unique_ptr<runtime::sim::TestPeer>> peers;
  auto listener = resolver.network().Listen("10.0.0.3:53", [&](std::unique_ptr<runtime::Stream> stream) {
    peers.push_back(std::make_unique<runtime::sim::TestPeer>(std::move(stream)));
  });
  ASSERT_TRUE(listener.ok());
  Ask(9, "example.com", Transport::kTcp);
  ASSERT_TRUE(world_.RunUntil([&] { return !peers.empty() && !peers[0]->received.empty(); }, 10s).ok());
  std::string query;
  ASSERT_TRUE(TakeFrame(peers[0]->received, query));
  const std::string frame = Framed(AnswerTo(query));
  peers[0]->stream->Write(frame.substr(0, 10));
  world_.RunFor(100ms);
  EXPECT_TRUE(answers_.empty());
  peers[0]->stream->Write(frame.substr(10));
  world_.RunFor(100ms);
  ASSERT_EQ(answers_.size(), 1);
  EXPECT_EQ(Decode(*answers_[0])->id, 9);
  EXPECT_TRUE(resolvers_.packets.empty());
}

TEST_F(ForwarderTest, AsksOverAStreamWhereThereIsNothingElse) {
  runtime::Env& resolver = world_.Spawn("resolver", "10.0.0.3");
  std::unique_ptr<runtime::sim::TestPeer> peer;
  auto listener = resolver.network().Listen("10.0.0.3:53", [&](std::unique_ptr<runtime::Stream> stream) {
    peer = std::make_unique<runtime::sim::TestPeer>(std::move(stream));
  });
  Forwarder forwarder(env_, nullptr, {"10.0.0.3:53"});
  forwarder.Ask(Query(9, "example.com"), Transport::kUdp, [](const Result<std::string>&) {});
  EXPECT_TRUE(world_.RunUntil([&] { return peer && !peer->received.empty(); }, 10s).ok());
}

TEST(ResolversIn, ReadsServersButOneself) {
  EXPECT_THAT(ResolversIn("search a\nnameserver 10.0.0.2\nnameserver fd00::1\n#nameserver 1.1.1.1\nnameserver x\n", {}),
              ElementsAre("10.0.0.2:53", "[fd00::1]:53"));
  EXPECT_THAT(ResolversIn("nameserver 10.0.0.2\nnameserver 10.0.0.3", {"10.0.0.2:53"}), ElementsAre("10.0.0.3:53"));
  EXPECT_THAT(ResolversIn("nameserver 1.0.0.1\nnameserver 1.0.0.2\nnameserver 1.0.0.3\nnameserver 1.0.0.4", {}),
              ElementsAre("1.0.0.1:53", "1.0.0.2:53", "1.0.0.3:53"));
}

}  // namespace
}  // namespace kp::dns
