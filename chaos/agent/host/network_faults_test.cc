#include "chaos/agent/host/network_faults.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <net/if.h>
#include <sys/fsuid.h>
#include <sys/wait.h>
#include <unistd.h>

#include <filesystem>

#include "chaos/agent/host/helper_process.h"
#include "chaos/agent/host/packet_selection.h"
#include "reference/addons/dns/message.h"
#include "reference/base/strings.h"
#include "reference/containers/network/network_visit.h"
#include "reference/proxy/kernel/command.h"
#include "reference/proxy/kernel/test_network.h"

namespace kp::chaos {
namespace {

using containers::Fd;
using ::testing::HasSubstr;
using enum fixtures::FaultKind;

constexpr char kShop[] = "10.244.2.2";
constexpr char kCustomer[] = "10.244.1.2";
constexpr char kLegacy[] = "/usr/sbin/iptables-legacy";

// Two pods on two nodes, and one fault at a time.
class NetworkFaultsTest : public testing::Test {
 protected:
  void SetUp() override {
    if (!proxy::TestNetwork::Possible()) GTEST_SKIP() << "needs root";
    if (!iptables_.empty() && access(iptables_.c_str(), X_OK) != 0) GTEST_SKIP() << "needs " << iptables_;
    const Status able = CanHitPackets(Means::kPacketQueue, {.iptables = iptables_});
    if (able.code() == Code::kUnimplemented) GTEST_SKIP() << able.message();
    network_.emplace();
    for (const char* pod : {kShop, kCustomer}) network_->AddPod(pod);
    network_->Serve(kShop, 80);
    server_ = network_->Socket(kShop, SOCK_DGRAM);
    const sockaddr_in any{.sin_family = AF_INET, .sin_port = htons(53)};
    ASSERT_EQ(bind(server_.get(), reinterpret_cast<const sockaddr*>(&any), sizeof any), 0);
    client_ = Dial(53, SOCK_DGRAM);
    Send("first");  // the pods learn each other's addresses
    ASSERT_EQ(Receive(server_), "first");
  }
  void TearDown() override {
    End();
    std::filesystem::remove_all(journal_);
  }

  std::string PathOf(const std::string& where) const {
    return where.starts_with("node-") ? network_->PathOf(where.back() - '0') : network_->PathOfPod(where);
  }
  void Execute(const std::string& where, const std::string& command) const {
    const std::vector<std::string_view> words = Split(command, ' ');
    const auto done = proxy::RunCommandNow(PathOf(where), {words.begin(), words.end()}, "");
    CHECK(done.ok()) << command << ": " << done.status().message();
  }
  Status TryToBegin(const char* where, const Fault& fault) {
    End();
    record_.emplace(*UndoRecord::Open(journal_, "test"));
    auto begun = HitPackets(fault, {.network = PathOf(where), .iptables = iptables_}, "test", *record_);
    if (begun.ok()) fault_ = std::move(*begun);
    return begun.status();
  }
  void Begin(const char* where, const Fault& fault) {
    const Status begun = TryToBegin(where, fault);
    CHECK(begun.ok()) << begun.message();
  }
  void End() {
    fault_.reset();
    record_.reset();
  }
  // It is counted a moment after it is done.
  std::string AwaitEffect() const {
    for (int turn = 0; turn < 5000 && fault_->Effect().empty(); ++turn) poll(nullptr, 0, 1);
    return fault_->Effect();
  }

  Fd Dial(uint16_t port, int type = SOCK_STREAM) { return Dial(kCustomer, kShop, port, type); }
  Fd Dial(const char* from, const char* to, uint16_t port, int type = SOCK_STREAM) {
    std::string error;
    Fd dialled = network_->Dial(from, to, port, error, type);
    EXPECT_EQ(error, "");
    return dialled;
  }
  static void Send(const Fd& to, const std::string& text) { send(to.get(), text.data(), text.size(), MSG_NOSIGNAL); }
  void Send(const std::string& text) const { Send(client_, text); }
  // "" at the end of a stream, and an error in brackets.
  static std::string Receive(const Fd& from, int flags = 0) {
    char buffer[2000];
    const ssize_t size = recv(from.get(), buffer, sizeof buffer, flags);
    return size < 0 ? "[" + std::string(strerror(errno)) + "]" : std::string(buffer, static_cast<size_t>(size));
  }

  // What the client gets when the server says that the name has the address 1.1.1.1.
  dns::Message Resolve(const std::string& name) {
    dns::Message message{.id = 7, .questions = {{*dns::Name::Parse(name)}}};
    Send(dns::Encode(message));
    sockaddr_in peer{};
    socklen_t size = sizeof peer;
    recvfrom(server_.get(), nullptr, 0, 0, reinterpret_cast<sockaddr*>(&peer), &size);
    message.response = true;
    message.answers = {{message.questions[0].name, dns::Type::kA, 30, "\1\1\1\1"}};
    const std::string bytes = dns::Encode(message);
    sendto(server_.get(), bytes.data(), bytes.size(), 0, reinterpret_cast<sockaddr*>(&peer), size);
    return dns::Decode(Receive(client_)).value();
  }

  std::string iptables_;
  const std::string journal_ = testing::TempDir() + "kubeproof-network-faults-" + std::to_string(getpid());
  std::optional<proxy::TestNetwork> network_;
  Fd server_;
  Fd client_;
  std::optional<UndoRecord> record_;
  std::unique_ptr<HostFault> fault_;
};

class PacketFaultsTest : public NetworkFaultsTest, public testing::WithParamInterface<const char*> {
 protected:
  PacketFaultsTest() { iptables_ = GetParam(); }
};
INSTANTIATE_TEST_SUITE_P(ByNfTablesAndIptables, PacketFaultsTest, testing::Values("", kLegacy));

TEST_P(PacketFaultsTest, DropOrReset) {
  Begin(kShop, {.kind = kPartition, .port = 53, .direction = "out"});
  Send("passes");
  EXPECT_EQ(Receive(server_), "passes");
  Begin(kShop, {.kind = kPartition, .port = 53, .direction = "in"});
  Send("lost");
  EXPECT_EQ(AwaitEffect(), "hit 1 packet");
  Begin(kShop, {.kind = kReset, .peer = kCustomer});
  EXPECT_EQ(network_->Connect(kCustomer, kShop, 80), "Connection refused");
  End();
  Send("healed");
  EXPECT_EQ(Receive(server_), "healed");
  if (iptables_.empty()) return;
  const auto rules = proxy::RunCommandNow(network_->PathOfPod(kShop), {iptables_ + "-save"}, "");
  EXPECT_THAT(rules.value(), testing::Not(HasSubstr("kubeproof")));
}

TEST_P(PacketFaultsTest, DoNotCountWhatTheKernelSendsToMaintainALink) {
  if (access("/sbin/ip", X_OK) != 0) GTEST_SKIP() << "needs iproute2";
  if (access("/proc/net/if_inet6", F_OK) != 0) GTEST_SKIP() << "needs IPv6";
  Execute(kCustomer, "/sbin/ip address add fe80::2/64 dev eth0 nodad");
  Begin(kCustomer, {.kind = kPartition});
  {
    const containers::NetworkVisit visit(PathOf(kCustomer));
    const Fd igmp(socket(AF_INET, SOCK_RAW, IPPROTO_IGMP));
    const sockaddr_in routers{.sin_family = AF_INET, .sin_addr = {htonl(0xe0000016)}};
    const unsigned char report[8] = {0x22};
    EXPECT_EQ(sendto(igmp.get(), report, 8, 0, reinterpret_cast<const sockaddr*>(&routers), sizeof routers), 8);
    const Fd icmp(socket(AF_INET6, SOCK_RAW, IPPROTO_ICMPV6));
    sockaddr_in6 all{.sin6_family = AF_INET6, .sin6_scope_id = if_nametoindex("eth0")};
    all.sin6_addr.s6_addr[0] = 0xff;
    all.sin6_addr.s6_addr[1] = all.sin6_addr.s6_addr[15] = 2;
    for (const unsigned char type : {133, 143}) {
      const unsigned char message[8] = {type};
      EXPECT_EQ(sendto(icmp.get(), message, 8, 0, reinterpret_cast<const sockaddr*>(&all), sizeof all), 8);
    }
  }
  EXPECT_EQ(fault_->Effect(), "");
  Send("lost");
  EXPECT_THAT(AwaitEffect(), ::testing::StartsWith("hit 1 packet"));
}

TEST_P(PacketFaultsTest, HitEachOfSeveralPeersAndNoOther) {
  const std::string others = "192.0.2.1,2001:db8::1,198.51.100.0/24";
  Begin(kShop, {.kind = kPartition, .peer = others});
  Send("passes");
  EXPECT_EQ(Receive(server_), "passes");
  Begin(kShop, {.kind = kPartition, .peer = others + "," + kCustomer});
  Send("lost");
  EXPECT_EQ(AwaitEffect(), "hit 1 packet");
  End();
  Send("healed");
  EXPECT_EQ(Receive(server_), "healed");
}

TEST_P(PacketFaultsTest, PassOnceTheirProcessHasEnded) {
  Begin(kCustomer, {.kind = kPartition});
  fault_.reset();  // and nobody reads the journal
  Send("healed");
  EXPECT_EQ(Receive(server_), "healed");
}

TEST_P(PacketFaultsTest, DelayDuplicateOrCorrupt) {
  Begin(kCustomer, {.kind = kDelay, .peer = kShop, .amount = 50ms});
  const Duration start = SinceBoot();
  Send("late");
  EXPECT_EQ(Receive(server_), "late");
  EXPECT_GE(SinceBoot() - start, 50ms);
  Begin(kCustomer, {.kind = kDuplicate, .port = 53});
  Send("twice");
  EXPECT_EQ(Receive(server_), "twice");
  EXPECT_EQ(Receive(server_), "twice");
  Begin(kCustomer, {.kind = kCorrupt, .port = 53});
  Send("its checksum is wrong");
  EXPECT_EQ(AwaitEffect(), "hit 1 packet");
  End();
  Send("intact");
  EXPECT_EQ(Receive(server_), "intact");
}

TEST_P(PacketFaultsTest, LosePacketsWithoutAnErrorForTheirSender) {
  const int on = 1;
  ASSERT_EQ(setsockopt(client_.get(), IPPROTO_IP, IP_RECVERR, &on, sizeof on), 0);  // reports local drops, too
  const std::string datagram(1000, 'x');
  for (const Fault& fault :
       {Fault{.kind = kPartition}, Fault{.kind = kLoss, .probability = 0.9}, Fault{.kind = kBandwidth, .size = 1000}}) {
    Begin(kCustomer, fault);
    for (int i = 0; i < 20; ++i) ASSERT_EQ(send(client_.get(), datagram.data(), datagram.size(), 0), 1000) << errno;
    EXPECT_THAT(AwaitEffect(), HasSubstr("hit"));
    int arrived = 0;
    while (Receive(server_, MSG_DONTWAIT) == datagram) ++arrived;
    EXPECT_LT(arrived, 15);
  }
}

TEST_P(PacketFaultsTest, SpareTheAgentBehindAServiceAddress) {
  if (access(kLegacy, X_OK) != 0) GTEST_SKIP() << "needs " << kLegacy;
  Execute("node-1", std::string(kLegacy) + " -t nat -A OUTPUT -p tcp -d 10.96.0.1 -j DNAT --to 10.244.2.2:80");
  Execute("node-1", std::string(kLegacy) + " -t nat -A POSTROUTING -j MASQUERADE --random-fully");
  for (const FaultKind kind : {kPartition, kReset}) {
    End();
    ASSERT_EQ(setegid(kSparedGroup), 0);
    const Fd watch = Dial("node-1", "10.96.0.1", 443);
    const Fd server = network_->AcceptAt(kShop);
    Begin("node-1", {.kind = kind});
    Send(server, "an event");
    EXPECT_EQ(Receive(watch), "an event");
    EXPECT_THAT(network_->Connect("node-1", "10.96.0.1", 443), HasSubstr("10.244.2.2 saw"));
    ASSERT_EQ(setegid(getgid()), 0);
    EXPECT_EQ(network_->Connect("node-1", "10.96.0.1", 443), kind == kReset ? "Connection refused" : "no answer");
  }
}

TEST_P(PacketFaultsTest, SpareTheTrafficInsideANode) {
  network_->AddPod("10.244.2.3");
  Begin("node-2", {.kind = kPartition});
  EXPECT_THAT(network_->Connect("node-2", kShop, 80), HasSubstr("10.244.2.2 saw"));
  EXPECT_EQ(network_->Connect("10.244.2.3", kShop, 80), "10.244.2.2 saw 10.244.2.3");
  EXPECT_EQ(network_->Connect(kCustomer, kShop, 80), "no answer");
}

TEST_P(PacketFaultsTest, HitForwardedPacketsInTheirDirectionOnly) {
  Begin("node-1", {.kind = kPartition, .direction = "in"});
  Send("leaves");
  EXPECT_EQ(Receive(server_), "leaves");
  Begin("node-2", {.kind = kPartition, .direction = "out"});
  Send("comes");
  EXPECT_EQ(Receive(server_), "comes");
  Begin("node-1", {.kind = kDelay, .port = 53, .amount = 10ms});
  Resolve("shop.example.com");
  EXPECT_EQ(fault_->Effect(), "hit 1 packet");
}

TEST_P(PacketFaultsTest, HitPacketsOfAnOverlayNetworkOnce) {
  if (access("/sbin/ip", X_OK) != 0) GTEST_SKIP() << "needs iproute2";
  for (const int node : {1, 2}) {
    const std::string name = "node-" + std::to_string(node);
    const std::string other = std::to_string(3 - node);
    Execute(name, "/sbin/ip link add overlay up type vxlan id 1 dstport 4789 remote " +
                      containers::ClusterNetwork::AddressOf(3 - node));
    Execute(name, "/sbin/ip route add 10.244." + other + ".0/24 via 10.244." + other + ".1 dev overlay onlink");
    const containers::NetworkVisit visit(PathOf(name));
    ASSERT_TRUE(visit.status().ok() &&
                containers::WriteSetting("/proc/sys/net/ipv4/conf/overlay/forwarding", "1").ok());
  }
  Resolve("shop.example.com");
  for (const char* peer : {"", kShop}) {
    Begin("node-1", {.kind = kDelay, .peer = peer, .amount = 1s});
    const Duration start = SinceBoot();
    Resolve("shop.example.com");
    EXPECT_EQ((SinceBoot() - start) / 1s, 1) << peer;
  }
}

TEST_P(PacketFaultsTest, HitTheDnsClientsOfANodeAndNotItsDnsServer) {
  network_->AddPod("10.244.2.3");
  Begin("node-2", {.kind = kWrongDns});
  EXPECT_EQ(Resolve("shop.example.com").answers.size(), 1U);
  client_ = Dial("10.244.2.3", kShop, 53, SOCK_DGRAM);
  EXPECT_EQ(Resolve("shop.example.com").rcode, dns::Rcode::kNameError);
}

TEST_P(PacketFaultsTest, HitTheServerPortsOfANodeAlsoOnLoopback) {
  network_->Serve("node-2", 80);
  const std::string node = containers::ClusterNetwork::AddressOf(2);
  Begin("node-2", {.kind = kReset, .ports = {80}});
  EXPECT_EQ(network_->Connect("node-2", "127.0.0.1", 80), "Connection refused");
  EXPECT_EQ(network_->Connect("node-1", node, 80), "Connection refused");
  EXPECT_THAT(network_->Connect("node-2", kShop, 80), HasSubstr("10.244.2.2 saw"));
  EXPECT_THAT(network_->Connect(kCustomer, kShop, 80), HasSubstr("10.244.2.2 saw"));
  Begin("node-2", {.kind = kDelay, .amount = 10ms, .ports = {80}});
  const Fd client = Dial("node-2", "127.0.0.1", 80);
  EXPECT_EQ(fault_->Effect(), "hit 1 packet");
  EXPECT_EQ(TryToBegin("node-2", {.kind = kReset, .port = 81, .ports = {80}}).code(), Code::kInvalidArgument);
}

TEST_F(NetworkFaultsTest, HandlePacketsOfEverySize) {
  Begin(kCustomer, {.kind = kDuplicate, .port = 53});
  for (size_t size = 1001; size > 50; size -= 37) {
    const std::string datagram(size, 'x');
    Send(datagram);
    ASSERT_EQ(Receive(server_), datagram);
    ASSERT_EQ(Receive(server_), datagram);
  }
  EXPECT_TRUE(fault_->Renew().ok());
}

TEST_F(NetworkFaultsTest, ReorderPackets) {
  Begin(kCustomer, {.kind = kReorder, .port = 53, .probability = 0.5, .amount = 100ms});
  const std::string sent = "abcdefghijklmnopqrstuvwxyz";
  for (const char letter : sent) Send(std::string(1, letter));
  std::string received;
  for (size_t i = 0; i < sent.size(); ++i) received += Receive(server_);
  EXPECT_NE(received, sent);
  std::ranges::sort(received);
  EXPECT_EQ(received, sent);
}

TEST_F(NetworkFaultsTest, GiveWrongAnswersForSomeNames) {
  Begin(kCustomer, {.kind = kWrongDns, .host = "*.example.com", .answer = "10.9.8.7"});
  EXPECT_EQ(dns::DataText(Resolve("Shop.Example.com").answers.at(0)), "10.9.8.7");
  EXPECT_EQ(dns::DataText(Resolve("shop.example.org").answers.at(0)), "1.1.1.1");
  Begin(kCustomer, {.kind = kWrongDns});
  EXPECT_EQ(Resolve("shop.example.org").rcode, dns::Rcode::kNameError);
  Begin(kCustomer, {.kind = kWrongDns, .answer = "SERVFAIL"});
  EXPECT_EQ(Resolve("shop.example.org").rcode, dns::Rcode::kServerFailure);
}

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
