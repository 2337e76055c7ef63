#include "bindings/tools/bench/load_channel.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <optional>

#include "reference/transport/grpc.h"
#include "reference/transport/test_stage.h"

namespace kp::cli {
namespace {

using testing::ElementsAre;

class LoadChannelTest : public testing::Test {
 protected:
  void SetUp() override {
    transport::GrpcServices services;
    services.unary["/test.S/Hold"] = [this](const transport::GrpcContext&, std::string_view request,
                                            Completion<Result<std::string>> reply) {
      held_.emplace(request, std::move(reply));
    };
    server_ = std::move(*transport::GrpcServer::Create(stage_.server(), {}, std::move(services)));
    ASSERT_TRUE(server_->Listen(stage_.AnyPort()).ok());
    stage_.client().network().Dial(server_->Address(), 1s, [this](Result<std::unique_ptr<runtime::Stream>> stream) {
      channel_.emplace(std::move(*stream), "/test.S/Hold", [this](const Result<size_t>& tag) {
        results_.push_back(tag.ok() ? std::to_string(*tag) : "failed");
      });
    });
    ASSERT_TRUE(stage_.Until([&] { return channel_.has_value(); }));
    for (const size_t tag : {1, 2, 3}) channel_->Call("request " + std::to_string(tag), tag);
    ASSERT_TRUE(stage_.Until([&] { return held_.size() == 3; }));
  }

  void Answer(const std::string& request, Result<std::string> response) {
    const size_t before = results_.size();
    held_.at(request)(std::move(response));
    EXPECT_TRUE(stage_.Until([&] { return results_.size() > before; }));
  }

  transport::Stage stage_{{"sim", transport::TlsOptions::Mode::kNone, true}};
  std::unique_ptr<transport::GrpcServer> server_;
  std::map<std::string, Completion<Result<std::string>>> held_;
  std::optional<LoadChannel> channel_;
  std::vector<std::string> results_;
};

TEST_F(LoadChannelTest, MatchesResponsesInAnyOrderAndOfAnySize) {
  Answer("request 3", std::string(50'000, 'x'));
  Answer("request 1", std::string());
  Answer("request 2", std::string(50'000, 'x'));
  EXPECT_THAT(results_, ElementsAre("3", "1", "2"));
}

TEST_F(LoadChannelTest, AnErrorDoesNotCountAsAResponse) {
  Answer("request 2", Status(Code::kResourceExhausted, "too many requests"));
  EXPECT_THAT(results_, ElementsAre("failed"));
}

TEST_F(LoadChannelTest, ReportsALostConnection) {
  server_.reset();
  ASSERT_TRUE(stage_.Until([&] { return !results_.empty(); }));
  EXPECT_EQ(results_.front(), "failed");
}

}  // namespace
}  // namespace kp::cli
