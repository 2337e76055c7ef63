#include "reference/addons/dns/server.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/addons/dns/stream_frames.h"
#include "reference/addons/dns/test_datagrams.h"
#include "reference/api/codecs/json.h"
#include "reference/runtime/sim/test_peer.h"
#include "reference/runtime/sim/world.h"
#include "reference/transport/http.h"

namespace kp::dns {
namespace {

using runtime::sim::TestPeer;
using testing::Contains;
using testing::HasSubstr;

std::string Query(uint16_t id, std::string_view name = "web.shop.svc.cluster.local") {
  return Encode({.id = id, .questions = {{*Name::Parse(name), Type::kA}}, .edns = Edns{512, 0, ""}});
}

// Without an apiserver, so all that it can say of the cluster is that it does not know yet.
class ServerTest : public testing::Test {
 protected:
  void Start(runtime::Datagrams* datagrams, const std::string& apiserver = "10.0.0.9:6443") {
    auto server = Server::Create(env_, datagrams, {.client = {.servers = {apiserver}}, .resolvers = {"10.0.0.8:53"}});
    ASSERT_TRUE(server.ok()) << server.status().ToString();
    server_ = std::move(*server);
    const Status listens = server_->Listen("10.0.0.1:53");
    ASSERT_TRUE(listens.ok()) << listens.ToString();
  }

  std::unique_ptr<TestPeer> Connect() {
    std::unique_ptr<TestPeer> client;
    client_.network().Dial("10.0.0.1:53", 1s, [&](auto stream) {
      if (stream.ok()) client = std::make_unique<TestPeer>(std::move(*stream));
    });
    EXPECT_TRUE(world_.RunUntil([&] { return client != nullptr; }, 1s).ok());
    return client;
  }

  runtime::sim::World world_{{.least_severity = runtime::Severity::kDebug}};
  runtime::Env& env_ = world_.Spawn("dns", "10.0.0.1");
  runtime::Env& client_ = world_.Spawn("client", "10.0.0.2");
  TestDatagrams datagrams_;
  std::unique_ptr<Server> server_;
};

TEST_F(ServerTest, AnswersAllQuestionsOfAStream) {
  Start(nullptr);
  EXPECT_EQ(server_->Address(), "10.0.0.1:53");
  const auto client = Connect();
  std::string no_question = Query(6);
  no_question[2] = static_cast<char>(0x80);  // but an answer
  const std::string questions = Framed(no_question) + Framed(Query(7)) + Framed(Query(8));
  client->stream->Write(questions.substr(0, 10));
  world_.RunFor(1s);
  EXPECT_EQ(client->received, "");
  client->stream->Write(questions.substr(10));
  world_.RunFor(1s);
  for (const uint16_t id : {7, 8}) {
    std::string answer;
    ASSERT_TRUE(TakeFrame(client->received, answer));
    EXPECT_EQ(Decode(answer)->id, id);
    EXPECT_EQ(Decode(answer)->rcode, Rcode::kServerFailure);
  }
  EXPECT_EQ(client->received, "");
}

TEST_F(ServerTest, LeavesStreamsThatAreIdle) {
  Start(nullptr);
  const auto silent = Connect();
  const auto client = Connect();
  for (int i = 0; i < 3; ++i) {
    client->stream->Write(Framed(Query(7)));
    world_.RunFor(6s);
  }
  EXPECT_TRUE(silent->closed);
  EXPECT_FALSE(client->closed);
  world_.RunFor(5s);
  EXPECT_TRUE(client->closed);
}

TEST_F(ServerTest, HasSoManyStreamsAtATimeAndNoMore) {
  Start(nullptr);
  std::vector<std::unique_ptr<TestPeer>> clients(1000);
  for (auto& client : clients) client = Connect();
  auto last = Connect();
  world_.RunFor(1s);
  EXPECT_TRUE(last->closed);
  EXPECT_FALSE(clients.back()->closed);
  clients.front().reset();
  world_.RunFor(1s);
  last = Connect();
  world_.RunFor(1s);
  EXPECT_FALSE(last->closed);
}

TEST_F(ServerTest, AnswersPacketsAtTheSamePort) {
  Start(&datagrams_);
  ASSERT_TRUE(server_->Listen("10.0.0.1:54").ok());
  EXPECT_THAT(datagrams_.bound, testing::ElementsAre("10.0.0.1:53", "10.0.0.1:54"));
  datagrams_.Bring("10.0.0.2:1000", Query(7), "10.0.0.1:53");
  ASSERT_EQ(datagrams_.packets.size(), 1);
  EXPECT_EQ(datagrams_.packets[0].to, "10.0.0.2:1000");
  EXPECT_EQ(Decode(datagrams_.packets[0].bytes)->rcode, Rcode::kServerFailure);
  datagrams_.Bring("10.0.0.2:1000", "nonsense", "10.0.0.1:54");
  EXPECT_EQ(datagrams_.packets.size(), 1) << "there is nothing to say";
}

TEST_F(ServerTest, PassesOnWhatOthersSay) {
  Start(&datagrams_);
  datagrams_.Bring("10.0.0.2:1000", Query(7, "example.com"));
  ASSERT_EQ(datagrams_.packets.size(), 1);
  EXPECT_EQ(datagrams_.packets[0].to, "10.0.0.8:53");
  Message answer = *Decode(datagrams_.packets[0].bytes);
  answer.response = true;
  answer.rcode = Rcode::kNameError;
  datagrams_.Bring("10.0.0.8:53", Encode(answer));
  ASSERT_EQ(datagrams_.packets.size(), 2);
  EXPECT_EQ(datagrams_.packets[1].to, "10.0.0.2:1000");
  answer.id = 7;
  EXPECT_EQ(datagrams_.packets[1].bytes, Encode(answer));
  EXPECT_THAT(world_.log_lines(), testing::Not(Contains(HasSubstr("forwarding"))));
}

// Over UDP the answer may have been cut short: that is why it asks by a stream.
TEST_F(ServerTest, PassesQuestionsOfStreamsOnByStreams) {
  runtime::Env& resolver = world_.Spawn("resolver", "10.0.0.8");
  std::unique_ptr<TestPeer> asker;
  const auto listener = resolver.network().Listen("10.0.0.8:53", [&](std::unique_ptr<runtime::Stream> stream) {
    asker = std::make_unique<TestPeer>(std::move(stream));
  });
  ASSERT_TRUE(listener.ok());
  Start(&datagrams_);
  const auto client = Connect();
  client->stream->Write(Framed(Query(7, "example.com")));
  world_.RunFor(1s);
  EXPECT_TRUE(datagrams_.packets.empty());
  ASSERT_NE(asker, nullptr);
  std::string question;
  ASSERT_TRUE(TakeFrame(asker->received, question));
  EXPECT_EQ(Decode(question)->questions[0].name.Text(), "example.com");
}

TEST_F(ServerTest, SaysThatOthersAreSilent) {
  Start(&datagrams_);
  datagrams_.Bring("10.0.0.2:1000", Query(7, "example.com"));
  world_.RunFor(10s);
  const TestDatagrams::Packet& last = datagrams_.packets.back();
  EXPECT_EQ(last.to, "10.0.0.2:1000");
  EXPECT_EQ(Decode(last.bytes)->id, 7);
  EXPECT_EQ(Decode(last.bytes)->rcode, Rcode::kServerFailure);
  EXPECT_THAT(last.bytes, testing::EndsWith("none of 10.0.0.8:53 answers"));
  EXPECT_THAT(world_.log_lines(), Contains(HasSubstr("forwarding: none of 10.0.0.8:53 answers")));
}

TEST_F(ServerTest, PutsWhatOthersSayBehindAnAlias) {
  runtime::Env& apiserver = world_.Spawn("apiserver", "10.0.0.9");
  std::vector<std::shared_ptr<transport::HttpResponder>> watches;
  const auto answer = [&](const transport::HttpRequest& request, const std::shared_ptr<transport::HttpResponder>& to) {
    if (request.HasQuery("watch")) return watches.push_back(to);
    const char* far = R"({"metadata":{"name":"far","namespace":"shop"},
                          "spec":{"type":"ExternalName","externalName":"www.example.com"}})";
    to->Send(200, {{"content-type", "application/json"}},
             R"({"metadata":{"resourceVersion":"5"},"items":[)" +
                 std::string(request.path.ends_with("/services") ? far : "") + "]}");
  };
  const auto http = std::move(*transport::HttpServer::Create(apiserver, {}, answer));
  ASSERT_TRUE(http->Listen("10.0.0.9:6443").ok());
  Start(&datagrams_);
  world_.RunFor(1s);
  ASSERT_TRUE(server_->ready());
  datagrams_.Bring("10.0.0.2:1000", Query(7, "far.shop.svc.cluster.local"));
  ASSERT_EQ(datagrams_.packets.size(), 1);
  Message told = *Decode(datagrams_.packets[0].bytes);
  told.response = true;
  told.answers = {{*Name::Parse("www.example.com"), Type::kA, 60, std::string("\300\0\2\1", 4)}};
  datagrams_.Bring("10.0.0.8:53", Encode(told));
  ASSERT_EQ(datagrams_.packets.size(), 2);
  const auto combined = Decode(datagrams_.packets[1].bytes);
  ASSERT_EQ(combined->answers.size(), 2);
  EXPECT_EQ(DataText(combined->answers[0]), "www.example.com");
  EXPECT_EQ(DataText(combined->answers[1]), "192.0.2.1");
}

TEST_F(ServerTest, SaysWhatItCannotBeginWith) {
  const client::KubeClientOptions there = {.servers = {"10.0.0.9:6443"}};
  EXPECT_THAT(Server::Create(env_, nullptr, {.client = there, .domain = "a..b"}).status().message(),
              HasSubstr("is not a domain name"));
  const client::KubeClientOptions broken = {
      .servers = {"10.0.0.9:6443"}, .tls = {.mode = transport::TlsOptions::Mode::kTls, .ca_pem = "no certificate"}};
  EXPECT_FALSE(Server::Create(env_, nullptr, {.client = broken}).ok());
  Start(&datagrams_);
  EXPECT_EQ(server_->Listen("10.0.0.1:53").message(), "listen 10.0.0.1:53: address already in use");
  datagrams_.refuses = true;
  EXPECT_EQ(server_->Listen("10.0.0.1:54").message(), "bind 10.0.0.1:54: no");
}

}  // namespace
}  // namespace kp::dns
