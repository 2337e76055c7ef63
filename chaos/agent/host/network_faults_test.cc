#include "chaos/agent/host/network_faults.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>

#include "chaos/agent/host/helper_process.h"
#include "reference/addons/dns/message.h"
#include "reference/proxy/kernel/command.h"
#include "reference/proxy/kernel/test_network.h"

namespace kp::chaos {
namespace {

using containers::Fd;
using ::testing::HasSubstr;
using enum NodeFaultKind;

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

  void Begin(const char* pod, const NodeFault& fault) {
    End();
    record_.emplace(*UndoRecord::Open(journal_, "test"));
    auto begun = HitPackets(fault, {.network = network_->PathOfPod(pod), .iptables = iptables_}, "test", *record_);
    CHECK(begun.ok()) << begun.status().message();
    fault_ = std::move(*begun);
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

  Fd Dial(uint16_t port, int type = SOCK_STREAM) {
    std::string error;
    Fd dialled = network_->Dial(kCustomer, kShop, port, error, type);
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

TEST_F(StreamFaultsTest, CutSliceOrCloseLate) {
  Begin(kShop, {.kind = kCutStream, .port = 80, .size = 12});
  EXPECT_EQ(Ask("GET /"), "HTTP/1.1 200[Connection reset by peer]");
  for (const NodeFault& fault : {NodeFault{.kind = kSliceStream, .port = 80, .size = 4, .amount = 5ms},
                                 NodeFault{.kind = kSlowClose, .port = 80, .amount = 50ms}}) {
    Begin(kShop, fault);
    const Duration start = SinceBoot();
    EXPECT_EQ(Ask("GET /"), kResponse);
    EXPECT_GE(SinceBoot() - start, 50ms);
  }
}

}  // namespace
}  // namespace kp::chaos
