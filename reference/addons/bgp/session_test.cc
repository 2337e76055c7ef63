#include "reference/addons/bgp/session.h"

#include <gtest/gtest.h>

#include "reference/base/strings.h"
#include "reference/runtime/sim/test_peer.h"
#include "reference/runtime/sim/world.h"

namespace kp::bgp {
namespace {

constexpr Open kRouter{.as = 64513, .hold_seconds = 9, .identifier = 1};
constexpr uint32_t kAddress = 0xc0000201;  // 192.0.2.1

class SessionTest : public testing::Test {
 protected:
  void Start(uint32_t as = 64512) {
    session_ =
        std::make_unique<Session>(node_, SessionOptions{.peer = "10.0.0.2:179", .as = as, .peer_as = kRouter.as});
    session_->Announce({kAddress});
    world_.RunFor(100ms);
  }

  // The node's answers, but for keepalives: each its type and body, in hexadecimal.
  std::vector<std::string> Say(const std::string& bytes, Duration wait = 100ms) {
    router_->received.clear();
    router_->stream->Write(bytes);
    world_.RunFor(wait);
    std::vector<std::string> answers;
    for (std::string_view rest = router_->received; !rest.empty();) {
      const Frame frame = ReadFrame(rest);
      if (frame.size == 0) return {"malformed"};
      if (frame.type != Type::kKeepalive) answers.push_back(HexEncode(rest.substr(18, frame.size - 18)));
      rest.remove_prefix(frame.size);
    }
    return answers;
  }
  std::vector<std::string> Establish(const Open& open = kRouter) { return Say(EncodeOpen(open) + EncodeKeepalive()); }

  runtime::sim::World world_{{}};
  runtime::Env& node_ = world_.Spawn("node", "10.0.0.1");
  runtime::Env& router_env_ = world_.Spawn("router", "10.0.0.2");
  std::unique_ptr<runtime::sim::TestPeer> router_;
  std::unique_ptr<runtime::Listener> listener_ = std::move(*router_env_.network().Listen(
      "10.0.0.2:179", [this](auto stream) { router_ = std::make_unique<runtime::sim::TestPeer>(std::move(stream)); }));
  std::unique_ptr<Session> session_;
};

using Answers = std::vector<std::string>;
const std::string kOrigin = "40010100";
const std::string kNextHop = "4003040a000001";
const std::string kPrefix = "20c0000201";

TEST_F(SessionTest, AnnouncesAndWithdraws) {
  Start();
  EXPECT_EQ(Establish(), Answers{"0200000014" + kOrigin + "40020602010000fc00" + kNextHop + kPrefix});
  router_->received.clear();
  session_->Announce({});
  EXPECT_EQ(Say(EncodeKeepalive()), Answers{"020005" + kPrefix + "0000"});
}

TEST_F(SessionTest, SpeaksToRoutersWithShortAsNumbers) {
  Open old = kRouter;
  old.has_four_octet_as = false;
  Start();
  EXPECT_EQ(Establish(old), Answers{"0200000012" + kOrigin + "4002040201fc00" + kNextHop + kPrefix});
  Start(70'000);
  EXPECT_EQ(Establish(old), Answers{"030207"});
}

TEST_F(SessionTest, WithinOneAsThePathIsEmpty) {
  Start(kRouter.as);
  EXPECT_EQ(Establish(), Answers{"0200000015" + kOrigin + "400200" + kNextHop + "40050400000064" + kPrefix});
}

TEST_F(SessionTest, ManyAddressesTakeSeveralMessages) {
  Start();
  std::set<uint32_t> addresses;
  for (uint32_t i = 0; i < 2000; ++i) addresses.insert(kAddress + i);
  session_->Announce(addresses);
  EXPECT_EQ(Establish().size(), 3U);
}

TEST_F(SessionTest, GivesUpOnASilentRouterAndAnnouncesAgainLater) {
  Start();
  const Answers announced = Establish();
  EXPECT_EQ(Say(EncodeKeepalive(), 8s), Answers{});
  EXPECT_EQ(router_->received, EncodeKeepalive() + EncodeKeepalive());
  EXPECT_EQ(Say("", 1500ms), Answers{"030400"});
  world_.RunFor(1s);
  EXPECT_EQ(Establish(), announced);
}

TEST_F(SessionTest, RefusesWhatIsWrong) {
  std::string cut = EncodeOpen(kRouter);
  --cut[30];  // the length of the capabilities
  const std::string header = EncodeKeepalive().substr(0, 16);
  const std::pair<std::string, const char*> cases[] = {
      {EncodeOpen({.version = 3, .as = kRouter.as, .identifier = 1}), "0302010004"},
      {EncodeOpen({.as = 1, .identifier = 1}), "030202"},
      {EncodeOpen({.as = kRouter.as}), "030203"},
      {EncodeOpen({.as = kRouter.as, .hold_seconds = 2, .identifier = 1}), "030206"},
      {cut, "030200"},
      {EncodeKeepalive(), "030500"},
      {"HTTP/1.1 400 Bad Request\r\n", "030101"},
      {header + std::string("\0\x13\x03", 3), "0301020013"},
      {header + std::string("\0\x13\x09", 3), "03010309"}};
  for (const auto& [bytes, notification] : cases) {
    Start();
    EXPECT_EQ(Say(bytes), Answers{notification});
    EXPECT_TRUE(router_->closed.has_value()) << notification;
  }
}

}  // namespace
}  // namespace kp::bgp
