// How calls use their HTTP/2 connection, as its server sees it.
#include <gtest/gtest.h>

#include <optional>

#include "reference/transport/client_core.h"
#include "reference/transport/test_stage.h"
#include "reference/transport/test_stream.h"
#include "reference/wire/test_http2.h"

namespace kp::transport {
namespace {

// One connection of the server.
struct Peer : StreamListener {
  explicit Peer(std::unique_ptr<runtime::Stream> accepted) : stream(std::move(accepted)) { stream->SetHandler(this); }
  void OnData(std::string_view bytes) override {
    StreamListener::OnData(bytes);
    EXPECT_TRUE(side.session.Receive(bytes, Time()).ok());
    Say();
  }
  void Say() {
    if (const std::string bytes = side.Output(); !bytes.empty()) stream->Write(bytes);
  }
  void Answer(int32_t id) {
    side.session.SubmitResponse(id, 204, {}, true);
    Say();
  }
  size_t Pings() const {
    const auto byte = [this](size_t at) { return static_cast<uint8_t>(heard[at]); };
    size_t count = 0;
    const size_t preface = 24;
    for (size_t at = preface; at + 9 <= heard.size(); at += 9 + (byte(at) << 16 | byte(at + 1) << 8 | byte(at + 2))) {
      if (byte(at + 3) == wire::kPing && byte(at + 4) != wire::kAck) ++count;
    }
    return count;
  }

  wire::Side side{wire::Http2Session::Role::kServer};
  std::unique_ptr<runtime::Stream> stream;
};

struct Call : ClientCallEvents {
  void OnHeaders(int code, Headers) override { status = code; }
  void OnData(std::string_view bytes) override { data += bytes; }
  void OnEnd(const Status& reason, Headers fields, uint32_t code) override {
    end = reason;
    trailers = std::move(fields);
    reset_code = code;
  }
  int status = 0;
  std::string data;
  std::optional<Status> end;
  Headers trailers;
  uint32_t reset_code = 0;
};

class Http2Client : public testing::Test {
 protected:
  uint64_t Start(Call& call, HttpClientRequest request = {.target = "/", .timeout = 0s}, bool more = false) {
    return core->Start(std::move(request), more, false, &call);
  }
  void Wait(Duration time = 1s) { stage.world()->RunFor(time); }

  Stage stage{{"sim", TlsOptions::Mode::kNone, true}};
  std::vector<std::unique_ptr<Peer>> peers;
  std::unique_ptr<runtime::Listener> listener =
      std::move(*stage.server().network().Listen(stage.AnyPort(), [this](std::unique_ptr<runtime::Stream> stream) {
        peers.push_back(std::make_unique<Peer>(std::move(stream)));
      }));
  std::unique_ptr<ClientCore> core = std::move(*ClientCore::Create(
      stage.client(), {.endpoints = {listener->Address()}, .keepalive = 10s, .keepalive_timeout = 10s}));
  Call a, b, c;
};

TEST_F(Http2Client, CallsShareAConnection) {
  for (Call* call : {&a, &b, &c}) Start(*call);
  Wait();
  ASSERT_EQ(peers.size(), 1u);
  EXPECT_EQ(peers[0]->side.heads.size(), 3u);
  for (int32_t id : {5, 1, 3}) peers[0]->Answer(id);
  Wait();
  for (Call* call : {&a, &b, &c}) EXPECT_EQ(call->end, Status());
  peers[0]->stream->Close();
  Wait(1h);
  EXPECT_EQ(peers.size(), 1u) << "nobody needs another one";
  Start(a);
  Wait();
  EXPECT_EQ(peers.size(), 2u);
}

TEST_F(Http2Client, ACallBeyondTheServersLimitOfStreamsGetsAnotherConnection) {
  Start(a);
  Wait();
  std::vector<Call> watches(wire::Http2Limits().max_concurrent_streams - 1);
  for (Call& watch : watches) Start(watch);
  Wait();
  ASSERT_EQ(peers.size(), 1u);
  Start(b);
  Wait();
  ASSERT_EQ(peers.size(), 2u);
  peers[1]->Answer(1);
  Wait();
  EXPECT_EQ(b.end, Status());
}

TEST_F(Http2Client, SaysWhatIsAsked) {
  // In pieces, of which some come before the connection.
  const uint64_t early = Start(a, {.method = "POST", .target = "/", .body = "1"}, true);
  core->SendData(early, wire::Share("2"));
  core->CloseSend(early);
  const uint64_t open = Start(b, {.method = "POST", .target = "/", .body = "3"}, true);
  Wait();
  core->SendData(open, wire::Share("4"));
  Start(c, {.method = "PUT", .target = "/p?q", .headers = {{"host", "h"}, {"user-agent", "u"}}, .body = "567"});
  Wait();
  ASSERT_EQ(peers.size(), 1u);
  wire::Side& server = peers[0]->side;
  EXPECT_EQ(server.bodies, (std::map<int32_t, std::string>{{1, "12"}, {3, "34"}, {5, "567"}}));
  EXPECT_EQ(server.heads[1].scheme, "http");
  EXPECT_EQ(server.heads[1].authority, listener->Address());
  EXPECT_EQ(server.heads[1].headers.fields(), Headers({{"user-agent", "kubeproof"}}).fields());
  EXPECT_EQ(server.heads[3].headers.fields(), Headers({{"user-agent", "kubeproof"}}).fields());
  EXPECT_EQ(server.heads[5].method, "PUT");
  EXPECT_EQ(server.heads[5].target, "/p?q");
  EXPECT_EQ(server.heads[5].authority, "h");
  EXPECT_EQ(server.heads[5].headers.fields(), Headers({{"user-agent", "u"}, {"content-length", "3"}}).fields());
  EXPECT_TRUE(server.ended[1] && server.ended[5]);
  EXPECT_FALSE(server.ended[3]);
  core->CloseSend(open);
  Wait();
  EXPECT_TRUE(server.ended[3]);
}

TEST_F(Http2Client, HearsAllOfAnAnswer) {
  Start(a);
  Wait();
  wire::Http2Session& server = peers.at(0)->side.session;
  server.SubmitResponse(1, 200, {}, false);
  server.SubmitData(1, wire::Share("data"));
  peers[0]->Say();
  Wait();
  EXPECT_EQ(a.status, 200);
  EXPECT_EQ(a.data, "data");
  EXPECT_FALSE(a.end);
  server.SubmitTrailers(1, std::make_shared<Headers>(Headers{{"x", "y"}}));
  peers[0]->Say();
  Wait();
  EXPECT_EQ(a.end, Status());
  EXPECT_EQ(a.trailers.Get("x"), "y");
}

TEST_F(Http2Client, WhoHasAnsweredWantsNoMoreOfTheRequest) {
  Start(a, {.method = "POST", .target = "/"}, true);
  const uint64_t whole = Start(b, {.method = "POST", .target = "/"}, true);
  Wait();
  core->CloseSend(whole);
  Wait();
  for (int32_t id : {1, 3}) peers.at(0)->Answer(id);
  Wait();
  EXPECT_EQ(a.end, Status());
  EXPECT_EQ(b.end, Status());
  EXPECT_EQ(peers[0]->side.closed.at(1), wire::kHttp2Cancel);
  EXPECT_EQ(peers[0]->side.closed.at(3), wire::kHttp2NoError);
}

TEST_F(Http2Client, ResetsAreNamed) {
  const std::pair<uint32_t, std::string> cases[] = {{2, "INTERNAL_ERROR"}, {13, "HTTP_1_1_REQUIRED"}, {14, "14"}};
  int32_t id = 1;
  for (const auto& [code, name] : cases) {
    Start(a);
    Wait();
    peers.at(0)->side.session.Reset(id, code);
    peers[0]->Say();
    Wait();
    EXPECT_EQ(a.end, Status(Code::kUnavailable, "connection lost: stream reset by the peer: " + name));
    EXPECT_EQ(a.reset_code, code);
    id += 2;
  }
  EXPECT_EQ(peers.size(), 1u);
}

TEST_F(Http2Client, WritesAboveTheLastStreamOfAGoawayAreSentAgain) {
  Start(a, {.method = "POST", .target = "/a", .body = "1"});
  Start(b, {.method = "POST", .target = "/b", .headers = {{"host", "h"}, {"user-agent", "u"}}, .body = "23"});
  Wait();
  peers.at(0)->stream->Write(wire::Frame(wire::kGoaway, 0, 0, std::string("\0\0\0\1\0\0\0\0", 8)));
  Wait();
  ASSERT_EQ(peers.size(), 2u);
  wire::Side& server = peers[1]->side;
  EXPECT_EQ(server.bodies, (std::map<int32_t, std::string>{{1, "23"}})) << "the first write may have been processed";
  EXPECT_EQ(server.heads[1].target, "/b");
  EXPECT_EQ(server.heads[1].authority, "h");
  EXPECT_EQ(server.heads[1].headers.fields(), Headers({{"user-agent", "u"}, {"content-length", "2"}}).fields());
  for (const auto& peer : peers) peer->Answer(1);
  Wait();
  EXPECT_EQ(a.end, Status());
  EXPECT_EQ(b.end, Status());
}

TEST_F(Http2Client, ARequestThatIsAlwaysRefusedFailsAfterSevenAttempts) {
  Start(a);
  Wait();
  for (int32_t id = 1; id < 100 && !a.end; id += 2) {
    peers.at(0)->side.session.Reset(id, wire::kHttp2RefusedStream);
    peers[0]->Say();
    Wait();
  }
  EXPECT_EQ(peers[0]->side.heads.size(), 7u);
  EXPECT_EQ(a.end, Status(Code::kUnavailable, "connection lost: stream reset by the peer: REFUSED_STREAM"));
}

TEST_F(Http2Client, ARefusedRequestWithAStreamedBodyIsNotSentAgain) {
  Start(a, {.method = "POST", .target = "/"}, true);
  Wait();
  peers.at(0)->side.session.Reset(1, wire::kHttp2RefusedStream);
  peers[0]->Say();
  Wait();
  EXPECT_EQ(a.reset_code, wire::kHttp2RefusedStream);
  EXPECT_EQ(peers[0]->side.heads.size(), 1u);
}

TEST_F(Http2Client, CancelledCallsAreReset) {
  core->Cancel(Start(a));
  const uint64_t id = Start(b);
  Start(c);
  Wait();
  ASSERT_EQ(peers.size(), 1u);
  EXPECT_EQ(peers[0]->side.heads.size(), 2u) << "the first one was never sent";
  core->Cancel(id);
  core->Cancel(id);
  Wait();
  EXPECT_EQ(peers[0]->side.closed, (std::map<int32_t, uint32_t>{{1, wire::kHttp2Cancel}}));
  peers[0]->Answer(3);
  Wait();
  EXPECT_FALSE(a.end || b.end);
  EXPECT_EQ(c.end, Status());
}

TEST_F(Http2Client, AServerThatSaysGoodbyeEndsWhatItHas) {
  Start(a);
  Wait();
  const std::string last_stream_and_code("\0\0\0\1\0\0\0\0", 8);
  peers.at(0)->stream->Write(wire::Frame(wire::kGoaway, 0, 0, last_stream_and_code));
  Wait();
  Start(b);
  Wait();
  ASSERT_EQ(peers.size(), 2u);
  EXPECT_EQ(peers[1]->side.heads.size(), 1u);
  EXPECT_FALSE(peers[0]->end);
  peers[0]->Answer(1);
  Wait();
  EXPECT_EQ(a.end, Status());
  EXPECT_TRUE(peers[0]->end);
  EXPECT_FALSE(b.end || peers[1]->end);
}

TEST_F(Http2Client, AsksForSignsOfLifeWhileCallsAreOpen) {
  Start(a);
  Wait();
  peers.at(0)->Answer(1);
  Wait(1h);
  EXPECT_EQ(peers[0]->Pings(), 0u);
  Start(c);
  Wait(8s);
  Start(b);
  Wait(1s);
  EXPECT_EQ(peers[0]->Pings(), 0u);
  Wait(2s);
  EXPECT_EQ(peers[0]->Pings(), 1u);
  Wait(20s);
  EXPECT_EQ(peers[0]->Pings(), 2u);
  Wait(14s);
  peers[0]->Answer(5);
  Wait(7s);
  EXPECT_EQ(peers[0]->Pings(), 2u) << "something was heard 7 seconds ago";
  Wait(4s);
  EXPECT_EQ(peers[0]->Pings(), 3u);
  EXPECT_FALSE(c.end);
}

TEST_F(Http2Client, LeavesWithAGoodbye) {
  Start(a);
  Wait();
  core = nullptr;
  Wait();
  EXPECT_EQ(peers.at(0)->side.goaway, wire::kHttp2NoError);
  EXPECT_TRUE(peers[0]->end);
  EXPECT_FALSE(a.end) << "nobody listens any more";
}

TEST_F(Http2Client, AFloodOfFramesEndsTheConnection) {
  Start(a);
  Wait();
  std::string flood;
  for (int i = 0; i < 3000; ++i) flood += wire::Frame(wire::kPriority, 0, 1, std::string(5, '\0'));
  peers.at(0)->stream->Write(flood);
  Wait();
  EXPECT_EQ(a.end, Status(Code::kUnavailable, "connection lost: http2: too many control frames"));
  EXPECT_EQ(peers[0]->side.goaway, wire::kHttp2EnhanceYourCalm);
  EXPECT_TRUE(peers[0]->end);
}

}  // namespace
}  // namespace kp::transport
