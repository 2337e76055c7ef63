#include <sys/fsuid.h>
#include <sys/wait.h>

#include "chaos/agent/host/pooled_connections.h"
#include "chaos/agent/host/socket_owners.h"
#include "chaos/agent/host/test_networks.h"

namespace kp::chaos {
namespace {

using containers::Fd;
using ::testing::HasSubstr;
using enum fixtures::FaultKind;

constexpr char kResponse[] = "HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nopen";

class StreamFaultsTest : public NetworkFaultsTest {
 protected:
  enum class Server : unsigned char { kAnswers, kIsNotAsked };
  // All that the client gets.
  std::string Ask(const std::string& request, Server server = Server::kAnswers) {
    const Fd client = Dial(80);
    Send(client, request + " HTTP/1.1\r\nConnection: keep-alive\r\n\r\n");
    if (server == Server::kAnswers) {
      const Fd accepted = network_->AcceptAt(kShop);
      request_ = Receive(accepted);
      Send(accepted, kResponse);
    }
    std::string all;
    for (std::string part; !all.ends_with("]") && !(part = Receive(client)).empty();) all += part;
    return all;
  }

  std::string request_;  // as the server got it
};

TEST_F(StreamFaultsTest, AnswerTheRequestsThatAreMeant) {
  Begin(kShop, {.kind = kHttpError, .port = 80, .path = "/cart/*", .method = "GET", .status = 429, .body = "later"});
  EXPECT_EQ(Ask("GET /cart/7?x=1", Server::kIsNotAsked),
            "HTTP/1.1 429 Injected\r\nContent-Length: 5\r\nConnection: close\r\n\r\nlater");
  EXPECT_EQ(Ask("PUT /cart/7"), kResponse);
  EXPECT_EQ(Ask("GET /health"), kResponse);
  EXPECT_EQ(request_, "GET /health HTTP/1.1\r\nConnection: close\r\n\r\n");
  EXPECT_EQ(Ask("not HTTP"), kResponse);
  EXPECT_EQ(fault_->Effect(), "hit 1 connection");
  End();
  EXPECT_EQ(Ask("GET /cart/7"), kResponse);
}

TEST_F(StreamFaultsTest, AbortDelayOrRewrite) {
  Begin(kCustomer, {.kind = kHttpAbort, .port = 80, .direction = "out"});
  EXPECT_EQ(Ask("GET /", Server::kIsNotAsked), "[Connection reset by peer]");
  Begin(kCustomer, {.kind = kHttpDelay, .port = 80, .amount = 50ms, .direction = "out"});
  const Duration start = SinceBoot();
  EXPECT_EQ(Ask("GET /"), kResponse);
  EXPECT_GE(SinceBoot() - start, 50ms);
  Begin(kShop, {.kind = kHttpRewrite, .port = 80, .status = 500, .headers = {{"Age", "9"}}});
  EXPECT_EQ(Ask("GET /"), "HTTP/1.1 500 Injected\r\nContent-Length: 4\r\nAge: 9\r\n\r\nopen");
  Begin(kShop, {.kind = kHttpRewrite, .port = 80, .body = "closed"});
  EXPECT_EQ(Ask("GET /"), "HTTP/1.1 200 OK\r\nContent-Length: 6\r\nConnection: close\r\n\r\nclosed");
}

TEST_F(StreamFaultsTest, SpareAndCountTheConnectionsThatWereOpen) {
  const Fd client = Dial(80);
  const Fd server = network_->AcceptAt(kShop);
  Begin(kShop, {.kind = kHttpError, .port = 80});
  Send(client, "GET / HTTP/1.1\r\n\r\n");
  EXPECT_EQ(Receive(server), "GET / HTTP/1.1\r\n\r\n");
  EXPECT_TRUE(Ask("GET /", Server::kIsNotAsked).starts_with("HTTP/1.1 503"));
  EXPECT_EQ(fault_->Effect(), "hit 1 connection, and spared 1 open connection");
}

TEST_F(StreamFaultsTest, CloseAPooledConnectionOnlyAfterItsResponse) {
  const Fd client = Dial(80);
  const Fd server = network_->AcceptAt(kShop);
  Send(client, "GET / HTTP/1.1\r\n\r\n");
  ASSERT_EQ(Receive(server), "GET / HTTP/1.1\r\n\r\n");
  PooledConnections pooled;
  pooled.Add(OpenConnectionsTo(PathOf(kShop), {.port = 80, .direction = Direction::kIn}), {getpid()}, Direction::kIn);
  const auto close_within = [&](int turns) {
    for (int turn = 0; turn < turns && pooled.spared() > 0; ++turn, poll(nullptr, 0, 1)) pooled.CloseIdle();
    return pooled.spared() == 0;
  };
  EXPECT_FALSE(close_within(50));
  Send(server, kResponse);
  EXPECT_TRUE(close_within(5000));
  EXPECT_EQ(Receive(client), kResponse);
  EXPECT_EQ(Receive(client), "");
}

TEST_F(StreamFaultsTest, HitAConnectionThatWasIdleBeforeItsFirstRequest) {
  Begin(kShop, {.kind = kHttpError, .port = 80});
  const Fd client = Dial(80);
  const Fd server = network_->AcceptAt(kShop);  // the proxy has given up waiting for a request
  Send(client, "GET / HTTP/1.1\r\n\r\n");
  EXPECT_TRUE(Receive(client).starts_with("HTTP/1.1 503"));
}

TEST_F(StreamFaultsTest, LetARequestInFlightFinishWhenTheyEnd) {
  Begin(kShop, {.kind = kHttpDelay, .port = 80, .amount = 1h});
  const Fd client = Dial(80);
  Send(client, "GET / HTTP/1.1\r\n\r\n");
  shutdown(client.get(), SHUT_WR);
  ASSERT_EQ(AwaitEffect(), "hit 1 connection");
  const pid_t server = fork();
  if (server == 0) {
    const Fd accepted = network_->AcceptAt(kShop);
    Receive(accepted);
    Send(accepted, kResponse);
    _exit(0);
  }
  End();
  EXPECT_EQ(Receive(client), kResponse);
  kill(server, SIGKILL);
  waitpid(server, nullptr, 0);
}

TEST_F(StreamFaultsTest, CutSliceOrCloseLate) {
  Begin(kShop, {.kind = kCutStream, .port = 80, .size = 12});
  EXPECT_EQ(Ask("GET /"), "HTTP/1.1 200[Connection reset by peer]");
  for (const Fault& fault : {Fault{.kind = kSliceStream, .port = 80, .size = 4, .amount = 5ms},
                             Fault{.kind = kSlowClose, .port = 80, .amount = 50ms}}) {
    Begin(kShop, fault);
    const Duration start = SinceBoot();
    EXPECT_EQ(Ask("GET /"), kResponse);
    EXPECT_GE(SinceBoot() - start, 50ms);
  }
}

// The test plays a sidecar, to which NAT rules like Istio's redirect the connections of a pod.
class MeshFaultsTest : public NetworkFaultsTest {
 protected:
  static constexpr uid_t kSidecarUser = 1337;

  void SetUp() override {
    if (access(kLegacy, X_OK) != 0) GTEST_SKIP() << "needs " << kLegacy;
    NetworkFaultsTest::SetUp();
  }
  Fd SidecarSocket(const char* address, uint16_t port) const {
    const containers::NetworkVisit visit(PathOf(pod_));
    setfsuid(user_);
    Fd made(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
    setfsuid(0);
    const timeval timeout{5, 0};
    for (const int option : {SO_RCVTIMEO, SO_SNDTIMEO})
      setsockopt(made.get(), SOL_SOCKET, option, &timeout, sizeof timeout);
    const sockaddr_in own{AF_INET, htons(port), {inet_addr(address)}};
    CHECK(bind(made.get(), reinterpret_cast<const sockaddr*>(&own), sizeof own) == 0);
    CHECK(port == 0 || listen(made.get(), 8) == 0);
    return made;
  }
  void AddSidecar(const char* pod, uid_t user = kSidecarUser) {
    pod_ = pod;
    user_ = user;
    inbound_ = SidecarSocket("0.0.0.0", 15006);
    outbound_ = SidecarSocket("0.0.0.0", 15001);
    for (const char* rule :
         {"PREROUTING -p tcp -j REDIRECT --to-ports 15006", "OUTPUT -s 127.0.0.6 -j RETURN",
          "OUTPUT -p tcp -o lo ! -d 127.0.0.1 -m owner --uid-owner 1337 -j REDIRECT --to-ports 15006",
          "OUTPUT -p tcp ! -o lo -m owner ! --uid-owner 1337 -j REDIRECT --to-ports 15001"}) {
      Execute(pod, std::string(kLegacy) + " -t nat -A " + rule);
    }
  }
  // Sends a request from the sidecar to the shop, and returns the response as the sidecar receives it.
  std::string Forward(const char* source) {
    const Fd upstream = SidecarSocket(source, 0);
    const sockaddr_in shop{AF_INET, htons(80), {inet_addr(kShop)}};
    EXPECT_EQ(connect(upstream.get(), reinterpret_cast<const sockaddr*>(&shop), sizeof shop), 0);
    Send(upstream, "GET / HTTP/1.1\r\n\r\n");
    const Fd application = network_->AcceptAt(kShop);
    EXPECT_THAT(Receive(application), HasSubstr("GET /"));
    Send(application, kResponse);
    return Receive(upstream);
  }

  std::string pod_;
  uid_t user_ = 0;
  Fd inbound_;
  Fd outbound_;
};

TEST_F(MeshFaultsTest, HitIncomingRequestsAfterTheSidecar) {
  AddSidecar(kShop);
  Begin(kShop, {.kind = kHttpRewrite, .port = 80, .status = 500});
  const Fd client = Dial(80);
  Send(client, "encrypted");
  EXPECT_EQ(Receive(Fd(accept(inbound_.get(), nullptr, nullptr))), "encrypted");
  EXPECT_THAT(Forward("127.0.0.6"), HasSubstr("500 Injected"));
}

TEST_F(MeshFaultsTest, HitOutgoingRequestsOnceBeforeTheSidecar) {
  AddSidecar(kCustomer);
  Begin(kCustomer, {.kind = kHttpRewrite, .port = 80, .direction = "out", .status = 500});
  const Fd client = Dial(80);
  Send(client, "GET / HTTP/1.1\r\n\r\n");
  const Fd sidecar(accept(outbound_.get(), nullptr, nullptr));
  EXPECT_THAT(Receive(sidecar), HasSubstr("GET /"));
  EXPECT_EQ(Forward("0.0.0.0"), kResponse);
  Send(sidecar, kResponse);
  EXPECT_THAT(Receive(client), HasSubstr("500 Injected"));
}

TEST_F(MeshFaultsTest, SelectPacketsByThePortThatTheClientHasDialled) {
  AddSidecar(kShop);
  for (const char* iptables : {"", kLegacy}) {
    iptables_ = iptables;
    Begin(kShop, {.kind = kPartition, .port = 80});
    Dial(81);
    EXPECT_EQ(network_->Connect(kCustomer, kShop, 80), "no answer");
  }
}

TEST_F(MeshFaultsTest, RefuseWhatTheSidecarHides) {
  AddSidecar(kShop);
  EXPECT_THAT(TryToBegin(kShop, {.kind = kHttpAbort, .peer = kCustomer, .port = 80}).message(), HasSubstr("hides"));
  AddSidecar(kCustomer, 0);
  EXPECT_THAT(TryToBegin(kCustomer, {.kind = kHttpAbort, .port = 80}).message(), HasSubstr("runs as root"));
}

}  // namespace
}  // namespace kp::chaos
