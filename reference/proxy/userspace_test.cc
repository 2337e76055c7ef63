// Connections through a proxy that takes them itself, in a simulated network.
#include "reference/proxy/userspace.h"

#include <gtest/gtest.h>

#include <set>

#include "reference/runtime/sim/test_peer.h"
#include "reference/runtime/sim/world.h"

namespace kp::proxy {
namespace {

using runtime::Stream;
using runtime::sim::TestPeer;

constexpr uint32_t kNode = 0x0a000001;
constexpr Endpoint kPod = {0x0a000002, 8080};
constexpr uint32_t kClient = 0x0a000003;
constexpr uint32_t kRefused = 0x0a000009;  // the node must not take it for its own

class PlayedNode : public NodeSockets {
 public:
  explicit PlayedNode(std::set<Ip>& held) : held_(held) {}
  void Inside(const std::function<void()>& open) override { open(); }
  Status Hold(const Ip& address) override {
    if (address >= kRefused) return Status(Code::kPermissionDenied, "not " + address.ToString());
    held_.insert(address);
    return Status::Ok();
  }

 private:
  std::set<Ip>& held_;
};

class UserspaceTest : public testing::Test {
 protected:
  void SetUp() override {
    world_.Spawn("node", FormatIpv4(kNode));
    world_.Spawn("pod", kPod.address.ToString());
    world_.Spawn("client", FormatIpv4(kClient));
    listener_ = std::move(*world_.env("pod").network().Listen(Text(kPod), [this](std::unique_ptr<Stream> stream) {
      served_.push_back(std::make_unique<TestPeer>(std::move(stream)));
    }));
    backend_ = std::make_unique<UserspaceBackend>(world_.env("node"), std::make_unique<PlayedNode>(held_));
  }

  Status Follow(const std::map<Frontend, Target>& targets) {
    std::optional<Status> answer;
    backend_->Replace({.targets = targets}, [&](const Status& status) { answer = status; });
    EXPECT_FALSE(answer) << "not from inside of the call";
    world_.RunFor(1ms);
    return answer.value_or(Status(Code::kDeadlineExceeded, "no answer"));
  }

  // Null where nobody takes it.
  std::unique_ptr<TestPeer> Connect(uint16_t port) {
    std::unique_ptr<TestPeer> client;
    world_.env("client").network().Dial(Text(Endpoint{kNode, port}), 1s, [&](Result<std::unique_ptr<Stream>> stream) {
      if (stream.ok()) client = std::make_unique<TestPeer>(std::move(*stream));
    });
    world_.RunFor(1s);
    return client;
  }

  runtime::sim::World world_{{}};
  std::set<Ip> held_;
  std::unique_ptr<runtime::Listener> listener_;
  std::vector<std::unique_ptr<TestPeer>> served_;
  std::unique_ptr<UserspaceBackend> backend_;
};

constexpr Frontend kWeb = {kNode, Protocol::kTcp, 80};

TEST_F(UserspaceTest, PassesBytesOnBothWaysUntilAnEnd) {
  ASSERT_TRUE(Follow({{kWeb, {.endpoints = {kPod}}}}).ok());
  EXPECT_EQ(held_, std::set<Ip>{kNode});
  const auto client = Connect(80);
  ASSERT_NE(client, nullptr);
  ASSERT_EQ(served_.size(), 1u);
  client->stream->Write("how are you?");
  served_[0]->stream->Write("well");
  world_.RunFor(1s);
  EXPECT_EQ(served_[0]->received, "how are you?");
  EXPECT_EQ(client->received, "well");
  served_[0]->stream->Write("goodbye");
  served_[0]->stream->Close();
  world_.RunFor(1s);
  EXPECT_EQ(client->received, "wellgoodbye");
  ASSERT_TRUE(client->closed);
  EXPECT_TRUE(client->closed->ok());
}

TEST_F(UserspaceTest, AClientThatBreaksOffIsHeardAtThePod) {
  ASSERT_TRUE(Follow({{kWeb, {.endpoints = {kPod}}}}).ok());
  auto client = Connect(80);
  ASSERT_EQ(served_.size(), 1u);
  client.reset();
  world_.RunFor(1s);
  ASSERT_TRUE(served_[0]->closed);
  EXPECT_FALSE(served_[0]->closed->ok());
}

TEST_F(UserspaceTest, FrontendsThatNobodyServesTakeNoConnections) {
  constexpr Frontend kDatagrams = {kNode, Protocol::kUdp, 53};
  ASSERT_TRUE(Follow({{kWeb, {.endpoints = {kPod}}}, {kDatagrams, {.endpoints = {kPod}}}}).ok());
  const auto client = Connect(80);
  ASSERT_NE(client, nullptr);
  EXPECT_EQ(Connect(53), nullptr);
  ASSERT_TRUE(Follow({{kWeb, {}}}).ok());
  EXPECT_EQ(Connect(80), nullptr);
  client->stream->Write("still there");
  world_.RunFor(1s);
  EXPECT_EQ(served_[0]->received, "still there");
  ASSERT_TRUE(Follow({{kWeb, {.endpoints = {kPod}}}}).ok());
  EXPECT_NE(Connect(80), nullptr);
  ASSERT_TRUE(Follow({}).ok());
  EXPECT_EQ(Connect(80), nullptr);
}

TEST_F(UserspaceTest, ResetsClientsThatNobodyMayOrCanServe) {
  constexpr Frontend kGuarded = {kNode, Protocol::kTcp, 81};
  const Endpoint nobody{kPod.address, 9};
  const Cidr others{kPod.address, 32};
  ASSERT_TRUE(Follow({{kWeb, {.endpoints = {nobody}}}, {kGuarded, {.endpoints = {kPod}, .allowed = {others}}}}).ok());
  for (const uint16_t port : {80, 81}) {
    const auto client = Connect(port);
    ASSERT_NE(client, nullptr);
    ASSERT_TRUE(client->closed) << port;
    EXPECT_FALSE(client->closed->ok());
  }
  EXPECT_TRUE(served_.empty());
  const Cidr own{kClient, 32};
  ASSERT_TRUE(Follow({{kGuarded, {.endpoints = {kPod}, .allowed = {own}}}}).ok());
  const auto client = Connect(81);
  EXPECT_EQ(served_.size(), 1u);
}

TEST_F(UserspaceTest, TellsTheFirstFrontendThatFailsAndServesTheOthers) {
  const Target target{.endpoints = {kPod}};
  const Status told = Follow({{kWeb, target}, {{kRefused, Protocol::kTcp, 80}, target}, {{kRefused + 1}, target}});
  EXPECT_EQ(told.message(), "not 10.0.0.9");
  EXPECT_NE(Connect(80), nullptr);
  EXPECT_EQ(Follow({{{kClient, Protocol::kTcp, 80}, target}}).message(),
            "listen 10.0.0.3:80: cannot assign requested address");
}

TEST_F(UserspaceTest, FollowsChangesOfTheRuleBook) {
  RuleBook book;
  const Difference difference = book.Set("default/web", {.targets = {{kWeb, {.endpoints = {kPod}}}}});
  backend_->Change(book, difference, [](const Status&) {});
  EXPECT_NE(Connect(80), nullptr);
}

TEST_F(UserspaceTest, ASlowReaderSlowsTheWriterDown) {
  ASSERT_TRUE(Follow({{kWeb, {.endpoints = {kPod}}}}).ok());
  const auto client = Connect(80);
  ASSERT_EQ(served_.size(), 1u);
  served_[0]->stream->PauseReading(true);
  const std::string much(1 << 20, 'x');
  for (int i = 0; i < 8; ++i) {
    client->stream->Write(much);
    world_.RunFor(10ms);
  }
  EXPECT_GT(client->stream->BufferedBytes(), much.size());
  served_[0]->stream->PauseReading(false);
  world_.RunFor(1s);
  EXPECT_EQ(served_[0]->received.size(), 8 * much.size());
}

// For users that keep it a while longer.
TEST_F(UserspaceTest, ASpliceEndsOnce) {
  std::vector<std::unique_ptr<Stream>> ends;
  const auto keep = [&](Result<std::unique_ptr<Stream>> stream) { ends.push_back(std::move(*stream)); };
  for (int i = 0; i < 2; ++i) world_.env("node").network().Dial(Text(kPod), 1s, keep);
  world_.RunFor(1s);
  ASSERT_EQ(served_.size(), 2u);
  int ended = 0;
  transport::Splice splice(std::move(ends[0]), std::move(ends[1]), [&] { ++ended; });
  splice.Start();
  served_[0].reset();
  world_.RunFor(1s);
  served_[1].reset();
  world_.RunFor(1s);
  EXPECT_EQ(ended, 1);
}

}  // namespace
}  // namespace kp::proxy
