#include "reference/client/patient_client.h"

#include <gtest/gtest.h>

#include "reference/client/refusal.h"
#include "reference/client/resources.h"
#include "reference/client/test_kube.h"
#include "reference/runtime/sim/world.h"

namespace kp::client {
namespace {

using api::ApiStatus;
using api::Value;

class PatientClientTest : public testing::Test {
 protected:
  std::unique_ptr<KubeClient> Make(Renewal renew = nullptr) {
    auto first = std::make_unique<TestKube>();
    kube_ = first.get();
    return MakePatient(env_, std::move(first), std::move(renew));
  }
  // Asks for a pod; the answer is kept.
  void Ask(KubeClient& client) {
    client.Get({kPods, "n", "p", ""}, [this](const api::ApiResult<Value>& answer) { answer_ = answer; });
  }
  void Wait(Duration time) { world_.RunFor(time); }

  runtime::sim::World world_{{.seed = 1}};
  runtime::Env& env_ = world_.Spawn("client", "10.0.0.1");
  TestKube* kube_ = nullptr;  // that is in use
  std::optional<api::ApiResult<Value>> answer_;
};

TEST_F(PatientClientTest, ComesAgainWhenTheServerSays) {
  const auto client = Make();
  Ask(*client);
  kube_->Answer(ApiStatus::TooManyRequests("too many requests", 2));
  Wait(1s);
  EXPECT_TRUE(kube_->requests.empty());
  Wait(2s);
  ASSERT_EQ(kube_->requests.size(), 1U);
  kube_->Answer(Value(7));
  EXPECT_EQ(**answer_, Value(7));
}

TEST_F(PatientClientTest, GivesUpAServerThatNeverHasTime) {
  const auto client = Make();
  Ask(*client);
  int asked = 0;
  for (; !kube_->requests.empty() && asked < 100; ++asked) {
    kube_->Answer(ApiStatus::TooManyRequests("too many requests", 1));
    Wait(2s);
  }
  EXPECT_EQ(asked, 10);
  EXPECT_EQ(answer_->error().code(), 429);
}

TEST_F(PatientClientTest, TakesARefusalWithoutATimeAsItIs) {
  const auto client = Make();
  Ask(*client);
  kube_->Answer(ApiStatus::TooManyRequests("Cannot evict pod as it would violate the pod's disruption budget.", 0));
  EXPECT_EQ(answer_->error().code(), 429);
}

TEST_F(PatientClientTest, SendsAReadFourTimesAndAWriteOnceIfTheConnectionIsLost) {
  const auto client = Make();
  const auto lose_all = [this] {
    int sent = 0;
    for (; !kube_->requests.empty() && sent < 100; ++sent) {
      kube_->Answer(Unreachable({Code::kUnavailable, "connection lost: closed by the peer"}));
      Wait(1s);
    }
    return sent;
  };
  Ask(*client);
  EXPECT_EQ(lose_all(), 4);
  client->Delete({kPods, "n", "p", ""}, {}, [](const api::ApiResult<Value>&) {});
  EXPECT_EQ(lose_all(), 1);
}

TEST_F(PatientClientTest, LogsInAnewOnce) {
  int renewals = 0;
  const auto client = Make([&]() -> Result<std::unique_ptr<KubeClient>> {
    ++renewals;
    auto next = std::make_unique<TestKube>();
    kube_ = next.get();
    return Result<std::unique_ptr<KubeClient>>(std::move(next));
  });
  Ask(*client);
  kube_->Answer(ApiStatus::Unauthorized());
  Wait(1s);
  ASSERT_EQ(kube_->requests.size(), 1U) << "by the new client";
  EXPECT_FALSE(answer_);
  kube_->Answer(ApiStatus::Unauthorized());
  Wait(1s);
  EXPECT_EQ(renewals, 1);
  EXPECT_EQ(answer_->error().code(), 401) << "who is refused again at once has no right to be there";
}

TEST_F(PatientClientTest, RenewsCredentialsThatLastLessThanAMinute) {
  const auto client = Make([&]() -> Result<std::unique_ptr<KubeClient>> {
    auto next = std::make_unique<TestKube>();
    kube_ = next.get();
    return Result<std::unique_ptr<KubeClient>>(std::move(next));
  });
  for (int expiry = 0; expiry < 3; ++expiry) {
    Ask(*client);
    kube_->Answer(ApiStatus::Unauthorized());
    Wait(1s);
    ASSERT_EQ(kube_->requests.size(), 1U) << expiry;
    kube_->Answer(Value(expiry));
    Wait(40s);
    EXPECT_EQ(**answer_, Value(expiry));
  }
}

TEST(RefusalOf, HasTheTimeOfTheHeader) {
  const ApiStatus busy = RefusalOf({429, {{"retry-after", "3"}}, "Too many requests, please try again later.\n"});
  EXPECT_EQ(busy.code(), 429);
  EXPECT_EQ(busy.retry_after_seconds(), 3);
  EXPECT_EQ(RefusalOf({403, {}, R"({"kind": "Status", "code": 403, "message": "no"})"}).message(), "no");
}

}  // namespace
}  // namespace kp::client
