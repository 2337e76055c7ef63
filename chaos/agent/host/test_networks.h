// The fixture of the tests of network faults.
#pragma once

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <net/if.h>
#include <unistd.h>

#include <filesystem>

#include "chaos/agent/host/helper_process.h"
#include "chaos/agent/host/network_faults.h"
#include "chaos/agent/host/packet_selection.h"
#include "reference/addons/dns/message.h"
#include "reference/base/strings.h"
#include "reference/containers/network/network_visit.h"
#include "reference/proxy/kernel/command.h"
#include "reference/proxy/kernel/test_network.h"

namespace kp::chaos {

inline constexpr char kShop[] = "10.244.2.2";
inline constexpr char kCustomer[] = "10.244.1.2";
inline constexpr char kLegacy[] = "/usr/sbin/iptables-legacy";

// Two pods on two nodes, and one fault at a time.
class NetworkFaultsTest : public testing::Test {
 protected:
  using Fd = containers::Fd;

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

}  // namespace kp::chaos
