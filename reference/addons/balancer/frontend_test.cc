#include "reference/addons/balancer/frontend.h"

#include <gtest/gtest.h>

#include "reference/runtime/sim/test_peer.h"
#include "reference/runtime/sim/world.h"

namespace kp::balancer {
namespace {

using runtime::sim::TestPeer;

class FrontendTest : public testing::Test {
 protected:
  // Returns the client's end, once what it sent has had time to arrive.
  std::unique_ptr<TestPeer> Send(const std::string& bytes) {
    std::unique_ptr<TestPeer> client;
    client_env_.network().Dial("10.0.0.1:80", 1s, [&](auto stream) {
      client = std::make_unique<TestPeer>(std::move(*stream));
      client->stream->Write(bytes);
    });
    world_.RunFor(1s);
    return client;
  }

  runtime::sim::World world_{{}};
  runtime::Env& env_ = world_.Spawn("balancer", "10.0.0.1");
  runtime::Env& client_env_ = world_.Spawn("client", "10.0.0.2");
  runtime::Env& pod_env_ = world_.Spawn("pod", "10.0.0.3");
  std::unique_ptr<TestPeer> served_;
  std::unique_ptr<runtime::Listener> pod_ = std::move(*pod_env_.network().Listen(
      "10.0.0.3:82", [this](auto stream) { served_ = std::make_unique<TestPeer>(std::move(stream)); }));
  Gateway gateway_;
  std::unique_ptr<Frontend> frontend_ = std::move(*Frontend::Listen(env_, gateway_, "10.0.0.1:80"));
};

TEST_F(FrontendTest, TriesAnotherEndpointWhenOneRefuses) {
  frontend_->Set({.endpoints = {{"10.0.0.3:80", 1}, {"10.0.0.3:81", 1}, {"10.0.0.3:82", 1}}});
  const auto client = Send("question");
  ASSERT_NE(served_, nullptr);
  EXPECT_EQ(served_->received, "question");
  served_->stream->Write("answer");
  served_->stream->Close();
  world_.RunFor(1s);
  EXPECT_EQ(client->received, "answer");
  EXPECT_EQ(client->closed, Status::Ok());
}

TEST_F(FrontendTest, ResetsClientsWhenNoEndpointAccepts) {
  frontend_->Set({.endpoints = {{"10.0.0.3:80", 1}}});
  EXPECT_FALSE(Send("question")->closed.value_or(Status::Ok()).ok());
}

TEST_F(FrontendTest, ConnectionsOutliveTheirEndpointsRemoval) {
  frontend_->Set({.endpoints = {{"10.0.0.3:82", 1}}});
  const auto client = Send("a");
  frontend_->Set({});
  client->stream->Write("b");
  world_.RunFor(1s);
  EXPECT_EQ(served_->received, "ab");
}

TEST_F(FrontendTest, AnEndpointThatClosesWithoutAnAnswerIsNotTheFastest) {
  int broken_connections = 0;
  const auto broken = pod_env_.network().Listen("10.0.0.3:81", [&](auto stream) {
    ++broken_connections;
    stream->Close();
  });
  frontend_->Set({.algorithm = Algorithm::kLeastResponseTime, .endpoints = {{"10.0.0.3:81", 1}, {"10.0.0.3:82", 1}}});
  for (int i = 0; i < 4; ++i) {
    const auto client = Send("question");
    if (served_ != nullptr) served_->stream->Write("answer");
    world_.RunFor(10ms);
  }
  EXPECT_EQ(broken_connections, 1);
}

TEST_F(FrontendTest, UriHashEndsClientsThatSendNoRequest) {
  frontend_->Set({.algorithm = Algorithm::kUriHash, .endpoints = {{"10.0.0.3:82", 1}}});
  EXPECT_TRUE(Send("PING\r\n")->received.starts_with("HTTP/1.1 400"));
  const auto slow = Send("GET / HT");
  world_.RunFor(1min);
  EXPECT_TRUE(slow->closed.has_value());
  EXPECT_EQ(served_, nullptr);
}

}  // namespace
}  // namespace kp::balancer
