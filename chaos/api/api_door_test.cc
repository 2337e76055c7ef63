#include "chaos/api/api_door.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <functional>
#include <optional>

#include "chaos/api/client_fault.h"
#include "fixtures/backends/simulated/sim_cluster.h"
#include "reference/client/resources.h"

namespace kp::chaos {
namespace {

using api::ApiResult;
using api::Value;

const client::ObjectRef kMaps = {client::kConfigMaps, "default", "", ""};

// What a watch has brought.
struct Seen : client::KubeWatchHandler {
  void OnEvent(client::EventType type, Value object) override {
    if (type == client::EventType::kBookmark) ++bookmarks;
    if (type == client::EventType::kAdded) names.push_back(object["metadata"]["name"].str());
  }
  void OnEnd(const api::ApiStatus& status) override { end = status; }

  std::vector<std::string> names;
  int bookmarks = 0;
  std::optional<api::ApiStatus> end;
};

// One client behind a door of its own; the cluster's own client sees the API as it is.
class ApiDoorTest : public ::testing::Test {
 protected:
  ApiDoorTest() : cluster_({.seed = 3, .nodes = 0}) {
    CHECK(cluster_.AwaitReady());
    door_ = *ApiDoor::Open(cluster_.env(), broken_, cluster_.client(), {.name = "controller-manager-0"});
    client::KubeClientOptions way = door_->Way();
    way.user_agent = "shop-operator/v1";
    client_ = *client::KubeClient::Create(cluster_.env(), way);
  }

  ApiResult<Value> Await(const std::function<void(client::ObjectDone)>& call) {
    const auto answer = std::make_shared<std::optional<ApiResult<Value>>>();
    call([answer](const ApiResult<Value>& result) { *answer = result; });
    CHECK(cluster_.Pump([answer] { return answer->has_value(); }, 30s)) << "no answer";
    return **answer;
  }
  ApiResult<Value> Make(client::KubeClient& client, const std::string& name) {
    return Await([&](client::ObjectDone done) {
      client.Create(kMaps, api::Obj({{"metadata", api::Obj({{"name", name}})}}), {}, std::move(done));
    });
  }
  ApiResult<Value> Label(const std::string& name) {
    const Value labels = api::Obj({{"metadata", api::Obj({{"labels", api::Obj({{"a", "b"}})}})}});
    return Await([&](client::ObjectDone done) {
      client_->Patch({client::kConfigMaps, "default", name, ""}, client::PatchType::kMerge, labels, {},
                     std::move(done));
    });
  }
  size_t Listed(const std::string& revision) {
    const auto list = Await([&](client::ObjectDone done) {
      client_->List(kMaps, {.label_selector = "!kubernetes.io/none", .resource_version = revision}, std::move(done));
    });
    CHECK(list.ok()) << list.error().message();
    size_t own = 0;
    for (const Value& item : (*list)["items"].items()) own += item["metadata"]["name"].AsString().starts_with("own");
    return own;
  }
  std::string Revision() {
    return (*Await([&](client::ObjectDone done) {
             cluster_.client().List(kMaps, {}, std::move(done));
           }))["metadata"]["resourceVersion"]
        .str();
  }
  void Wait(Duration time) {
    cluster_.Pump([] { return false; }, time);
  }

  BrokenApi broken_;
  fixtures::SimCluster cluster_;
  std::unique_ptr<ApiDoor> door_;
  std::unique_ptr<client::KubeClient> client_;
};

TEST_F(ApiDoorTest, RefusesWhatItIsToldTo) {
  ASSERT_TRUE(Make(*client_, "own-1").ok());
  const uint64_t conflict = broken_.Begin({.kind = FaultKind::kConflict}, "");
  EXPECT_EQ(Label("own-1").error().code(), 409);
  EXPECT_TRUE(Make(*client_, "own-2").ok()) << "there is nothing that it could conflict with";
  EXPECT_EQ(broken_.End(conflict), 1U);
  EXPECT_TRUE(Label("own-1").ok());

  const uint64_t throttle = broken_.Begin({.kind = FaultKind::kThrottle}, "");
  const auto refused = Make(*client_, "own-3");
  EXPECT_EQ(refused.error().code(), 429);
  EXPECT_EQ(refused.error().retry_after_seconds(), 1);
  EXPECT_EQ(broken_.End(throttle), 1U);

  const uint64_t errors = broken_.Begin({.kind = FaultKind::kServerError, .probability = 0.5}, "");
  int failed = 0;
  for (int i = 0; i < 40; ++i) failed += Label("own-1").ok() ? 0 : 1;
  EXPECT_GT(failed, 5);
  EXPECT_LT(failed, 35);
  EXPECT_EQ(broken_.End(errors), static_cast<uint64_t>(failed));
}

TEST_F(ApiDoorTest, DrawsForEachFaultOfAKind) {
  broken_.Begin({.kind = FaultKind::kServerError, .probability = 1e-9}, "");
  const uint64_t always = broken_.Begin({.kind = FaultKind::kServerError}, "");
  EXPECT_FALSE(Make(*client_, "own-1").ok());
  EXPECT_EQ(broken_.End(always), 1U);
}

TEST_F(ApiDoorTest, LosesAnswersOfWritesThatAreCarriedOut) {
  const uint64_t lost = broken_.Begin({.kind = FaultKind::kLostAnswer}, "");
  EXPECT_EQ(Make(*client_, "own-1").error().code(), 504);
  EXPECT_EQ(Listed(""), 1U);
  EXPECT_EQ(broken_.End(lost), 1U);
}

TEST_F(ApiDoorTest, DropsWritesThatItCallsDone) {
  ASSERT_TRUE(Make(*client_, "own-1").ok());
  const uint64_t dropped = broken_.Begin({.kind = FaultKind::kDroppedWrite}, "");
  EXPECT_TRUE(Make(*client_, "own-2").ok());
  EXPECT_EQ(Listed(""), 1U);
  const client::ObjectRef own = {client::kConfigMaps, "default", "own-1", ""};
  EXPECT_TRUE(
      Await([&](client::ObjectDone done) { client_->Delete(own, {.grace_period_seconds = 0}, std::move(done)); }).ok());
  EXPECT_EQ(Listed(""), 1U);
  EXPECT_EQ(broken_.End(dropped), 2U);
}

TEST_F(ApiDoorTest, LetsListsExpireBetweenPages) {
  ASSERT_TRUE(Make(*client_, "own-1").ok() && Make(*client_, "own-2").ok());
  broken_.Begin({.kind = FaultKind::kExpiredList}, "");
  client::ListOptions page{.limit = 1};
  const auto list = [&] {
    return Await([&](client::ObjectDone done) { client_->List(kMaps, page, std::move(done)); });
  };
  page.continue_token = list().value()["metadata"]["continue"].str();
  EXPECT_EQ(list().error().code(), 410);
}

TEST_F(ApiDoorTest, TampersWithWhatIsReadOrWritten) {
  const Value patch = api::Obj({{"metadata", api::Obj({{"name", "own-other"}})}});
  Seen seen;
  const auto watch = client_->Watch(kMaps, {.resource_version = Revision()}, &seen);
  Wait(1s);
  const uint64_t read = broken_.Begin({.kind = FaultKind::kTamperedRead, .resource = "configmaps", .patch = patch}, "");
  ASSERT_TRUE(Make(cluster_.client(), "plain").ok());
  EXPECT_GE(Listed(""), 1U);
  Wait(1s);
  EXPECT_EQ(broken_.End(read), 2U);
  EXPECT_EQ(Listed(""), 0U) << "the store has what was written";
  EXPECT_THAT(seen.names, ::testing::Contains("own-other"));
  const uint64_t write =
      broken_.Begin({.kind = FaultKind::kTamperedWrite, .resource = "configmaps", .patch = patch}, "");
  ASSERT_TRUE(Make(*client_, "another").ok());
  EXPECT_EQ(broken_.End(write), 1U);
  EXPECT_EQ(Listed(""), 1U);
}

TEST_F(ApiDoorTest, HitsOnlyTheClientsAndResourcesThatAreMeant) {
  for (const Fault& other : {Fault{.kind = FaultKind::kThrottle, .process = "scheduler"},
                             Fault{.kind = FaultKind::kThrottle, .resource = "pods"}}) {
    const uint64_t number = broken_.Begin(other, "");
    EXPECT_TRUE(Listed("") == 0U);
    EXPECT_EQ(broken_.End(number), 0U);
  }
  for (const char* client : {"controller-manager", "controller-manager-0", "shop-operator"}) {
    const uint64_t number =
        broken_.Begin({.kind = FaultKind::kThrottle, .process = client, .resource = "configmaps"}, "");
    EXPECT_EQ(Make(*client_, "own-1").error().code(), 429) << client;
    broken_.End(number);
  }
}

TEST_F(ApiDoorTest, ReadsTheStateOfBefore) {
  ASSERT_TRUE(Make(cluster_.client(), "own-1").ok());
  Seen seen;
  const auto watch = client_->Watch(kMaps, {.resource_version = Revision()}, &seen);
  Wait(100ms);
  const uint64_t stale = broken_.Begin({.kind = FaultKind::kStaleReads}, Revision());
  ASSERT_TRUE(Make(cluster_.client(), "own-2").ok());
  Wait(3s);
  EXPECT_EQ(Listed("0"), 1U);
  EXPECT_EQ(Listed(""), 2U) << "who asks for the latest state gets it";
  EXPECT_THAT(seen.names, ::testing::IsEmpty());
  EXPECT_GE(broken_.End(stale), 2U);
  Wait(100ms);
  EXPECT_THAT(seen.names, ::testing::ElementsAre("own-2"));
  EXPECT_EQ(Listed("0"), 2U);
}

TEST_F(ApiDoorTest, DelaysEvents) {
  Seen seen;
  const auto watch = client_->Watch(kMaps, {.resource_version = Revision()}, &seen);
  Wait(100ms);
  const uint64_t slow = broken_.Begin({.kind = FaultKind::kSlowWatch, .amount = 2s}, "");
  ASSERT_TRUE(Make(cluster_.client(), "own-1").ok());
  Wait(1s);
  EXPECT_THAT(seen.names, ::testing::IsEmpty());
  Wait(1500ms);
  EXPECT_THAT(seen.names, ::testing::ElementsAre("own-1"));
  EXPECT_EQ(broken_.End(slow), 1U);
}

TEST_F(ApiDoorTest, EndsWatchesThatCannotBeResumed) {
  const std::string revision = Revision();
  Seen seen;
  auto watch = client_->Watch(kMaps, {.resource_version = revision}, &seen);
  Wait(100ms);
  const uint64_t expired = broken_.Begin({.kind = FaultKind::kExpiredWatch}, "");
  Wait(100ms);
  ASSERT_TRUE(seen.end);
  EXPECT_FALSE(seen.end->ok());
  EXPECT_EQ(broken_.End(expired), 1U);
  watch = client_->Watch(kMaps, {.resource_version = revision}, &seen);
  Wait(100ms);
  EXPECT_EQ(seen.end->code(), 410);
  seen.end.reset();
  watch = client_->Watch(kMaps, {.resource_version = revision}, &seen);
  Wait(100ms);
  EXPECT_FALSE(seen.end) << "once";
}

TEST_F(ApiDoorTest, HidesEventsForATime) {
  Seen seen;
  auto watch = client_->Watch(kMaps, {.resource_version = Revision()}, &seen);
  Wait(100ms);
  const uint64_t missed = broken_.Begin({.kind = FaultKind::kMissedEvents}, "");
  Wait(100ms);
  ASSERT_TRUE(seen.end);
  seen.end.reset();
  watch = client_->Watch(kMaps, {.resource_version = Revision()}, &seen);
  ASSERT_TRUE(Make(cluster_.client(), "own-1").ok());
  Wait(3s);
  EXPECT_FALSE(seen.end);
  EXPECT_GE(broken_.End(missed), 1U);
  Wait(100ms);
  ASSERT_TRUE(seen.end);
  EXPECT_EQ(seen.end->code(), 410) << "its client has to list";
  EXPECT_THAT(seen.names, ::testing::IsEmpty());
}

TEST_F(ApiDoorTest, WithholdsBookmarks) {
  const auto bookmarks = [this] {
    Seen seen;
    const auto watch = client_->Watch(kMaps, {.resource_version = Revision()}, &seen);
    Wait(150s);
    return seen.bookmarks;
  };
  EXPECT_GT(bookmarks(), 0);
  const uint64_t none = broken_.Begin({.kind = FaultKind::kNoBookmarks}, "");
  EXPECT_EQ(bookmarks(), 0);
  EXPECT_EQ(broken_.End(none), 1U);
}

TEST_F(ApiDoorTest, AClientFaultHasAnEffectOnlyIfItHitsARequest) {
  ASSERT_TRUE(Make(*client_, "own-1").ok());
  EXPECT_FALSE(EndClientFault(BeginClientFault(cluster_.env(), broken_, {.kind = FaultKind::kConflict})));

  std::unique_ptr<TimedFault> conflict = BeginClientFault(cluster_.env(), broken_, {.kind = FaultKind::kConflict});
  EXPECT_EQ(Label("own-1").error().code(), 409);
  EXPECT_TRUE(EndClientFault(std::move(conflict)));
  EXPECT_TRUE(Label("own-1").ok());
}

TEST_F(ApiDoorTest, SlowsRequestsDown) {
  const uint64_t slow = broken_.Begin({.kind = FaultKind::kSlowApi, .amount = 2s}, "");
  const Time asked = cluster_.env().Now();
  ASSERT_TRUE(Make(*client_, "own-1").ok());
  EXPECT_GE(cluster_.env().Now() - asked, 2s);
  EXPECT_EQ(broken_.End(slow), 1U);
}

}  // namespace
}  // namespace kp::chaos
