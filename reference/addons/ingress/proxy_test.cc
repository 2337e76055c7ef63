#include "reference/addons/ingress/proxy.h"

#include <gmock/gmock.h>

#include <deque>

#include "reference/transport/test_stage.h"
#include "reference/transport/test_stream.h"
#include "reference/wire/http2.h"
#include "reference/wire/tls.h"

namespace kp::ingress {
namespace {

using testing::EndsWith;
using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

constexpr char kGet[] = "GET / HTTP/1.1\r\nhost: x\r\n\r\n";
constexpr char kPost[] = "POST / HTTP/1.1\r\nhost: x\r\ncontent-length: 2\r\n\r\nhi";
constexpr char kOk[] = "HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\nok";
constexpr size_t kLarge = 16 << 20;

// One end of a connection, which the test speaks for.
struct Peer : transport::StreamListener {
  explicit Peer(std::unique_ptr<runtime::Stream> connected) : stream(std::move(connected)) { stream->SetHandler(this); }
  std::unique_ptr<runtime::Stream> stream;
};

// A client of HTTP/2.
struct Http2Peer : wire::Http2Events {
  explicit Http2Peer(Peer& connection) : peer(connection) {}
  void OnHead(int32_t id, wire::Http2Head head) override { statuses[id] = head.status; }
  void OnData(int32_t id, std::string_view bytes) override { bodies[id] += bytes; }
  void OnTrailers(int32_t, wire::Headers) override {}
  void OnEnd(int32_t) override {}
  void OnStreamClosed(int32_t id, uint32_t code) override { closed[id] = code; }

  int32_t Open(const std::string& method) {
    return *session.SubmitRequest({method, "/", "http", "x"}, method == "GET");
  }
  void Exchange() {
    CHECK(session.Receive(std::exchange(peer.heard, {}), {}).ok());
    std::string out;
    session.Pull(kLarge, &out);
    peer.stream->Write(out);
  }

  Peer& peer;
  wire::Http2Session session{wire::Http2Session::Role::kClient, {.pausable = true}, this};
  std::map<int32_t, int> statuses;
  std::map<int32_t, std::string> bodies;
  std::map<int32_t, uint32_t> closed;
};

class ProxyTest : public testing::Test {
 protected:
  ProxyTest() {
    listener_ = *stage_.client().network().Listen("10.0.0.1:8080", [this](std::unique_ptr<runtime::Stream> stream) {
      backends_.emplace_back(std::move(stream));
    });
    CHECK(proxy_.Listen("10.0.0.2:80", Scheme::kHttp).ok() && proxy_.Listen("10.0.0.2:443", Scheme::kHttps).ok());
  }
  void SetUp() override { RouteTo({"10.0.0.1:8080"}); }

  void RouteTo(std::vector<std::string> endpoints) {
    proxy_.Apply({.sites = {{"x", {.fallback = "web"}}}, .backends = {{"web", std::move(endpoints)}}});
  }
  void Run(Duration time = 50ms) {
    stage_.Until([] { return false; }, time);
  }
  void Run(Http2Peer& client, int rounds = 3) {
    for (int i = 0; i < rounds; ++i) {
      client.Exchange();
      Run();
    }
  }
  void Say(Peer& peer, std::string_view bytes) {
    peer.stream->Write(bytes);
    Run();
  }
  void Close(Peer& peer) {
    peer.stream->Close();
    Run();
  }
  Peer& Connect(std::string_view first, const std::string& port = "80") {
    stage_.client().network().Dial("10.0.0.2:" + port, 1s, [this](Result<std::unique_ptr<runtime::Stream>> stream) {
      clients_.emplace_back(std::move(*stream));
    });
    Run();
    Say(clients_.back(), first);
    return clients_.back();
  }
  // Until the proxy takes no more. How much it has taken.
  size_t Flood(Peer& peer) {
    const std::string piece(64 * 1024, 'a');
    size_t sent = 0;
    for (; sent < kLarge && peer.stream->BufferedBytes() == 0; sent += piece.size()) Say(peer, piece);
    return sent;
  }

  transport::Stage stage_{{"sim", transport::TlsOptions::Mode::kNone, false}};
  Proxy proxy_{stage_.server()};
  std::unique_ptr<runtime::Listener> listener_;
  std::deque<Peer> backends_;  // connections, in their order
  std::deque<Peer> clients_;
};

class GatewayPortTest : public ProxyTest {
 protected:
  // At the port 81. The backend "gone" refuses connections.
  void Serve(const Filters& filters, std::optional<Duration> timeout = {}) {
    const Rule rule{{}, std::make_shared<const Action>(Action{{}, {{"web", 1, filters}}, timeout})};
    Table table{.backends = {{"web", {"10.0.0.1:8080"}}, {"gone", {"10.0.0.1:1"}}}};
    table.ports["10.0.0.2:81"].listeners[""].rules[""] = {rule};
    CHECK(proxy_.ListenAt(table.ports).empty());
    proxy_.Apply(std::move(table));
  }
};

TEST_F(GatewayPortTest, MirrorsTheBodyAndWaitsForNoMirror) {
  Serve({.mirrors = {{"gone"}, {"web"}}});
  Peer& client = Connect(kPost, "81");
  ASSERT_EQ(backends_.size(), 2);
  EXPECT_THAT(backends_[0].heard, EndsWith("hi"));
  EXPECT_EQ(backends_[0].heard, backends_[1].heard);
  for (Peer& backend : backends_) Say(backend, kOk);
  EXPECT_THAT(client.heard, StartsWith("HTTP/1.1 200"));
  Run(2min);
  EXPECT_EQ(client.heard.rfind("HTTP/1.1"), 0);
}

TEST_F(GatewayPortTest, EndsARequestAtItsTimeoutAlsoInTheMiddleOfTheResponse) {
  Serve({}, 1s);
  Peer& waiting = Connect(kGet, "81");
  Peer& reading = Connect(kGet, "81");
  Say(backends_.at(1), "HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\no");
  Run(1s);
  EXPECT_THAT(waiting.heard, StartsWith("HTTP/1.1 504"));
  EXPECT_TRUE(reading.end);
}

TEST_F(GatewayPortTest, WaitsWithoutLimitForATimeoutOfZero) {
  Serve({}, 0s);
  Peer& client = Connect(kGet, "81");
  Run(10min);
  Say(backends_.at(0), kOk);
  EXPECT_THAT(client.heard, StartsWith("HTTP/1.1 200"));
}

TEST_F(GatewayPortTest, FinishesTheRequestsOfAPortThatHasGone) {
  Serve({});
  Peer& client = Connect(kGet, "81");
  EXPECT_TRUE(proxy_.ListenAt({{"10.0.0.2:80", {}}}).contains("10.0.0.2:80"));  // which Ingresses have
  RouteTo({"10.0.0.1:8080"});
  Say(backends_.at(0), kOk);
  Say(client, kGet);
  EXPECT_THAT(client.heard, testing::MatchesRegex("HTTP/1.1 200 .*okHTTP/1.1 404 .*"));
}

TEST_F(ProxyTest, AnswersPipelinedRequestsInOrderOverOneConnection) {
  Peer& client =
      Connect(std::string(kPost) + "GET / HTTP/1.1\r\nhost: unknown\r\n\r\nHEAD / HTTP/1.1\r\nhost: x\r\n\r\n");
  EXPECT_THAT(backends_.at(0).heard, EndsWith("\r\n\r\nhi"));
  Say(backends_[0], std::string("HTTP/1.1 103 Early Hints\r\n\r\n") + kOk);
  Say(backends_[0], "HTTP/1.1 202 Accepted\r\ncontent-length: 9\r\n\r\n");
  EXPECT_THAT(client.heard,
              testing::MatchesRegex("HTTP/1.1 200 .*okHTTP/1.1 404 .*HTTP/1.1 202 .*content-length: 9\r\n.*\r\n\r\n"));
  EXPECT_EQ(backends_.size(), 1);
}

TEST_F(ProxyTest, StreamsChunksInBothDirections) {
  Peer& client = Connect("PUT / HTTP/1.1\r\nhost: x\r\nexpect: 100-continue\r\ntransfer-encoding: chunked\r\n\r\n");
  EXPECT_EQ(client.heard, wire::kHttp1Continue);
  Say(client, "2\r\nhi\r\n");
  EXPECT_THAT(backends_.at(0).heard, EndsWith("\r\n\r\n2\r\nhi\r\n"));
  Say(client, "0\r\n\r\n");
  Say(backends_[0], "HTTP/1.0 200 OK\r\n\r\nevent");
  EXPECT_THAT(client.heard, EndsWith("\r\n\r\n5\r\nevent\r\n"));
  Run(10min);
  Close(backends_[0]);
  EXPECT_THAT(client.heard, EndsWith("event\r\n0\r\n\r\n"));
  EXPECT_FALSE(client.end);
}

TEST_F(ProxyTest, SendsNoChunksToHttp10) {
  Peer& client = Connect("GET / HTTP/1.0\r\nhost: x\r\n\r\n");
  Say(backends_.at(0), "HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n2\r\nok\r\n0\r\n\r\n");
  EXPECT_THAT(client.heard, EndsWith("connection: close\r\n\r\nok"));
  EXPECT_EQ(client.end, Status::Ok());
}

TEST_F(ProxyTest, RepeatsAnIdempotentRequestAFewTimes) {
  Peer& client = Connect(kGet);
  for (size_t i = 0; i < 4; ++i) {
    EXPECT_EQ(client.heard, "");
    EXPECT_EQ(backends_.at(i).heard, backends_[0].heard);
    Close(backends_[i]);
  }
  EXPECT_THAT(client.heard, StartsWith("HTTP/1.1 502"));
}

TEST_F(ProxyTest, NeverRepeatsAPostThatWasSent) {
  Peer& client = Connect(kPost);
  Close(backends_.at(0));
  EXPECT_THAT(client.heard, StartsWith("HTTP/1.1 502"));
  EXPECT_EQ(backends_.size(), 1);
}

TEST_F(ProxyTest, SendsNoPostOverAConnectionThatMayBeAboutToClose) {
  Peer& client = Connect(kGet);
  Say(backends_.at(0), kOk);
  Run(2s);
  Say(client, kPost);
  EXPECT_EQ(backends_[0].end, Status::Ok());
  EXPECT_THAT(backends_.at(1).heard, StartsWith("POST"));
}

TEST_F(ProxyTest, WaitsAMomentForNewEndpointsWhenAllRefuse) {
  RouteTo({"10.0.0.1:1"});
  Connect(kPost);
  RouteTo({"10.0.0.1:8080"});
  Run(200ms);
  EXPECT_THAT(backends_.at(0).heard, EndsWith("hi"));
}

TEST_F(ProxyTest, FinishesARequestWhoseEndpointHasLeft) {
  Peer& client = Connect(kGet);
  RouteTo({});
  Say(backends_.at(0), kOk);
  EXPECT_THAT(client.heard, EndsWith("ok"));
  EXPECT_EQ(backends_[0].end, Status::Ok());
}

TEST_F(ProxyTest, SaysWhyThereIsNoResponse) {
  Peer& client = Connect(kGet);
  Run(61s);
  EXPECT_THAT(std::exchange(client.heard, ""), StartsWith("HTTP/1.1 504"));
  Say(client, kGet);
  Say(backends_.at(1), "SSH-2.0\r\n");
  EXPECT_THAT(std::exchange(client.heard, ""), HasSubstr("502 Bad Gateway: the backend sent a malformed response"));
  RouteTo({"10.0.0.1:1", "10.9.9.9:1"});
  Say(client, kGet);
  Run(10s);
  EXPECT_THAT(std::exchange(client.heard, ""), HasSubstr("502 Bad Gateway: no endpoint"));
  RouteTo({});
  Say(client, kGet);
  EXPECT_THAT(client.heard, StartsWith("HTTP/1.1 503"));
}

TEST_F(ProxyTest, RefusesWhatItCannotRead) {
  EXPECT_THAT(Connect("POST / HTTP/1.1\r\nhost: x\r\ncontent-length: 1\r\ntransfer-encoding: chunked\r\n\r\n").heard,
              StartsWith("HTTP/1.1 400"));
  EXPECT_THAT(Connect("GET / HTTP/1.1\r\na: " + std::string(70000, 'a')).heard, StartsWith("HTTP/1.1 431"));
  EXPECT_THAT(Connect(kGet, "443").heard, HasSubstr("this port is for HTTPS"));
  EXPECT_TRUE(Connect("\x16not a ClientHello", "443").end);
  EXPECT_TRUE(backends_.empty());
  EXPECT_EQ(proxy_.connections(), 0);
}

TEST_F(ProxyTest, ShowsThatAResponseBrokeOff) {
  Peer& client = Connect(kGet);
  Say(backends_.at(0), "HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n2\r\nok\r\n");
  Close(backends_[0]);
  EXPECT_THAT(client.heard, EndsWith("2\r\nok\r\n"));
  EXPECT_TRUE(client.end);
}

TEST_F(ProxyTest, ReusesNeitherConnectionAfterAnEarlyResponse) {
  Peer& client = Connect("POST / HTTP/1.1\r\nhost: x\r\ncontent-length: 100\r\n\r\n");
  Say(backends_.at(0), "HTTP/1.1 413 Too Large\r\ncontent-length: 0\r\n\r\n");
  EXPECT_THAT(client.heard, StartsWith("HTTP/1.1 413"));
  EXPECT_TRUE(client.end && backends_[0].end);
}

TEST_F(ProxyTest, CancelsTheRequestOfAClientThatLeft) {
  Close(Connect(kGet));
  EXPECT_TRUE(backends_.at(0).end);
  EXPECT_EQ(proxy_.connections(), 0);
}

TEST_F(ProxyTest, ClosesConnectionsWithoutARequest) {
  Connect("");
  Connect("GET / HT");
  Connect("\x16\x03\x01", "443");
  Run(70s);
  EXPECT_EQ(proxy_.connections(), 3);
  Run(30s);
  EXPECT_EQ(proxy_.connections(), 0);
}

TEST_F(ProxyTest, ReadsEachSideOnlyAsFastAsTheOtherTakesIt) {
  const std::string length = "content-length: " + std::to_string(kLarge) + "\r\n\r\n";
  Peer& client = Connect("POST / HTTP/1.1\r\nhost: x\r\n" + length);
  Peer& backend = backends_.at(0);
  for (const auto& [from, to] : {std::pair(&client, &backend), {&backend, &client}}) {
    if (from == &backend) Say(backend, "HTTP/1.1 200 OK\r\n" + length);
    to->heard.clear();
    to->stream->PauseReading(true);
    const size_t sent = Flood(*from);
    EXPECT_LT(sent, kLarge / 2);
    to->stream->PauseReading(false);
    Say(*from, std::string(kLarge - sent, 'a'));
    Run(1s);
    EXPECT_EQ(to->heard.size(), kLarge);
  }
}

TEST_F(ProxyTest, TunnelsAWebSocket) {
  Peer& client =
      Connect("GET / HTTP/1.1\r\nhost: x\r\nconnection: keep-alive, Upgrade\r\nupgrade: websocket\r\n\r\nearly ");
  EXPECT_THAT(backends_.at(0).heard, HasSubstr("connection: Upgrade\r\nupgrade: websocket\r\n"));
  Say(backends_[0], "HTTP/1.1 101 Switching Protocols\r\nconnection: Upgrade\r\nupgrade: websocket\r\n\r\nfirst ");
  Run(10min);
  RouteTo({});
  Say(client, "ping");
  Say(backends_[0], "pong");
  EXPECT_THAT(backends_[0].heard, EndsWith("\r\n\r\nearly ping"));
  EXPECT_THAT(client.heard, EndsWith("upgrade: websocket\r\n\r\nfirst pong"));
  Close(client);
  EXPECT_TRUE(backends_[0].end);
  EXPECT_EQ(proxy_.connections(), 0);
}

TEST_F(ProxyTest, OpensNoTunnelThatNobodyAskedFor) {
  Peer& client = Connect(kGet);
  Say(backends_.at(0), "HTTP/1.1 101 Switching Protocols\r\n\r\n");
  EXPECT_THAT(client.heard, StartsWith("HTTP/1.1 502"));
}

TEST_F(ProxyTest, HoldsBackOneUploadOfHttp2WhileOtherStreamsGoOn) {
  Http2Peer client(Connect(""));
  const int32_t upload = client.Open("POST");
  Run(client);
  backends_.at(0).stream->PauseReading(true);
  client.session.SubmitData(upload, wire::Share(std::string(kLarge, 'a')));
  client.session.SubmitEnd(upload);
  Run(client, 200);
  EXPECT_GT(client.session.BufferedBytes(upload), kLarge / 2);
  const int32_t other = client.Open("GET");
  Run(client);
  EXPECT_THAT(backends_.at(1).heard, Not(HasSubstr("chunked")));
  Say(backends_[1], kOk);
  backends_[0].stream->PauseReading(false);
  Run(client, 200);
  EXPECT_EQ(client.bodies[other], "ok");
  EXPECT_TRUE(backends_[0].heard.size() > kLarge && backends_[0].heard.ends_with("a\r\n0\r\n\r\n"));
}

TEST_F(ProxyTest, ReadsAResponseOnlyAsFastAsAStreamOfHttp2TakesIt) {
  Http2Peer client(Connect(""));
  const int32_t id = client.Open("GET");
  Run(client);
  Say(backends_.at(0), "HTTP/1.1 200 OK\r\ncontent-length: " + std::to_string(kLarge) + "\r\n\r\n");
  const size_t sent = Flood(backends_[0]);
  EXPECT_LT(sent, kLarge / 2);
  Say(backends_[0], std::string(kLarge - sent, 'a'));
  Run(client, 30);
  EXPECT_EQ(client.bodies[id].size(), kLarge);
}

TEST_F(ProxyTest, PassesOnThatAStreamOfHttp2BrokeOff) {
  Http2Peer client(Connect(""));
  const int32_t cancelled = client.Open("GET");
  Run(client);
  const int32_t broken = client.Open("GET");
  client.session.Reset(cancelled, wire::kHttp2Cancel);
  Run(client);
  EXPECT_TRUE(backends_.at(0).end);
  Say(backends_.at(1), "HTTP/1.1 200 OK\r\ncontent-length: 9\r\n\r\nok");
  Close(backends_[1]);
  Run(client);
  EXPECT_EQ(client.statuses[broken], 200);
  EXPECT_EQ(client.closed[broken], wire::kHttp2InternalError);
}

TEST_F(ProxyTest, ReadsAClientHelloThatComesByteByByte) {
  const auto tls = wire::TlsSession::Client(*wire::TlsConfig::Client({.insecure = true}), "x", stage_.client().Wall());
  ASSERT_TRUE(tls->Handshake().ok());
  Peer& client = Connect("", "443");
  // A post-quantum key share makes it 1,500 bytes long, and all must arrive within the timeout of the handshake.
  for (const char byte : std::string(tls->Output())) {
    client.stream->Write({&byte, 1});
    Run(2ms);
  }
  Run();
  tls->Feed(client.heard);
  EXPECT_TRUE(tls->Handshake().ok() && tls->established());
}

class StartingProxyTest : public ProxyTest {
  void SetUp() override {}
};

TEST_F(StartingProxyTest, LetsRequestsWaitForTheFirstTable) {
  Peer& client = Connect(kGet);
  EXPECT_EQ(client.heard, "");
  RouteTo({"10.0.0.1:8080"});
  Run();
  EXPECT_EQ(backends_.size(), 1);
}

}  // namespace
}  // namespace kp::ingress
