#include "reference/client/informer.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/client/resources.h"
#include "reference/client/test_kube.h"
#include "reference/runtime/sim/world.h"

namespace kp::client {
namespace {

using api::ApiStatus;
using api::Obj;
using api::Value;
using testing::ElementsAre;
using testing::IsEmpty;

Value PodOf(std::string_view name, int version) {
  return Obj({{"apiVersion", "v1"},
              {"kind", "Pod"},
              {"metadata", Obj({{"name", name}, {"namespace", "n"}, {"resourceVersion", std::to_string(version)}})}});
}

Value ListOf(int version, std::vector<Value> pods) {
  return Obj({{"apiVersion", "v1"},
              {"kind", "PodList"},
              {"metadata", Obj({{"resourceVersion", std::to_string(version)}})},
              {"items", Value::Array(std::move(pods))}});
}

const ApiStatus kBroken(500, "InternalError", "broken");

class InformerTest : public testing::Test {
 protected:
  InformerTest() {
    informer_.AddHandler([this](const Value& old, const Value& now) {
      const Value& object = now.is_null() ? old : now;
      changes_.push_back((old.is_null()   ? "added "
                          : now.is_null() ? "deleted "
                                          : "changed ") +
                         object["metadata"]["name"].str());
    });
    informer_.OnConnection([this](bool there) { connections_.push_back(there); });
    informer_.OnProgress([this] { ++progress_; });
    informer_.Start();
  }
  std::vector<std::string> Changes() { return std::exchange(changes_, {}); }
  // How long it waits before it asks again.
  Duration Pause() {
    const Time before = world_.Now();
    EXPECT_TRUE(world_.RunUntil([this] { return !kube_.requests.empty() || !kube_.watches.empty(); }, 1min).ok());
    return world_.Now() - before;
  }
  void Tell(EventType type, const Value& object) { kube_.watch().handler->OnEvent(type, object); }
  void EndWatch(const ApiStatus& status = {}) { kube_.watch().handler->OnEnd(status); }

  runtime::sim::World world_{{.seed = 1}};
  TestKube kube_;
  Informer informer_{
      world_.Spawn("client", "10.0.0.1"),
      kube_,
      kPods,
      {.ns = "n", .label_selector = "a=b", .field_selector = "c=d", .min_backoff = 100ms, .max_backoff = 350ms}};
  std::vector<std::string> changes_;
  std::vector<bool> connections_;
  int progress_ = 0;
};

TEST_F(InformerTest, ListsWhatItIsAskedForAndWatchesFromThere) {
  ASSERT_EQ(kube_.requests.size(), 1U);
  EXPECT_EQ(kube_.requests[0].what, "LIST /api/v1/namespaces/n/pods");
  EXPECT_EQ(kube_.requests[0].list.label_selector, "a=b");
  EXPECT_EQ(kube_.requests[0].list.field_selector, "c=d");
  EXPECT_EQ(kube_.requests[0].list.resource_version, "0") << "whatever the server has at hand";
  EXPECT_FALSE(informer_.synced() || informer_.watching());
  kube_.Answer(ListOf(7, {PodOf("a", 5), PodOf("b", 6)}));
  EXPECT_TRUE(informer_.synced() && informer_.watching());
  EXPECT_THAT(Changes(), ElementsAre("added a", "added b"));
  EXPECT_EQ(kube_.watch().path, "/api/v1/namespaces/n/pods");
  EXPECT_EQ(kube_.watch().options.label_selector, "a=b");
  EXPECT_EQ(kube_.watch().options.field_selector, "c=d");
  EXPECT_EQ(kube_.watch().options.resource_version, "7");
  EXPECT_GE(kube_.watch().options.timeout_seconds, 300);
  EXPECT_LE(kube_.watch().options.timeout_seconds, 600);
  EXPECT_THAT(connections_, ElementsAre(true));
}

// A server of an older release lacks it, and may be replaced by a newer one.
TEST_F(InformerTest, IsCompleteWhereTheServerDoesNotKnowTheResource) {
  kube_.Answer(ApiStatus::PathNotFound());
  EXPECT_TRUE(informer_.synced());
  EXPECT_EQ(progress_, 1);
  EXPECT_GE(Pause(), 350ms) << "it does not have to ask often";
  kube_.Answer(ListOf(7, {PodOf("a", 5)}));
  EXPECT_THAT(Changes(), ElementsAre("added a"));
}

TEST_F(InformerTest, KeepsNoManagedFields) {
  const Value entries = api::Arr({Obj({{"manager", "somebody"}})});
  kube_.Answer(ListOf(7, {PodOf("a", 5).With({"metadata", "managedFields"}, entries)}));
  Tell(EventType::kAdded, PodOf("b", 8).With({"metadata", "managedFields"}, entries));
  EXPECT_EQ(informer_.Get("n/a"), PodOf("a", 5));
  EXPECT_EQ(informer_.Get("n/b"), PodOf("b", 8));
}

TEST_F(InformerTest, TellsOfEachChangeOnce) {
  kube_.Answer(ListOf(7, {PodOf("a", 5), PodOf("b", 6)}));
  Changes();
  const int before = progress_;
  Tell(EventType::kAdded, PodOf("c", 8));
  Tell(EventType::kModified, PodOf("a", 9));
  Tell(EventType::kDeleted, PodOf("b", 10));
  Tell(EventType::kDeleted, PodOf("unknown", 11));
  EXPECT_THAT(Changes(), ElementsAre("added c", "changed a", "deleted b"));
  EXPECT_EQ(informer_.Get("n/a"), PodOf("a", 9));
  EXPECT_TRUE(informer_.Get("n/b").is_null());
  EXPECT_EQ(informer_.objects().size(), 2U);
  Tell(EventType::kBookmark, PodOf("", 20));
  EXPECT_THAT(Changes(), IsEmpty());
  EXPECT_EQ(informer_.version(), 20);
  EXPECT_EQ(progress_ - before, 5);
}

TEST_F(InformerTest, ALostWatchGoesOnFromWhereItWas) {
  kube_.Answer(ListOf(7, {}));
  Tell(EventType::kAdded, PodOf("a", 9));
  EndWatch();
  EXPECT_FALSE(informer_.watching());
  Pause();
  EXPECT_THAT(kube_.requests, IsEmpty());
  EXPECT_EQ(kube_.watch().options.resource_version, "9");
  EXPECT_THAT(connections_, ElementsAre(true, false, true));
  EXPECT_EQ(informer_.lists(), 1U);
}

TEST_F(InformerTest, AnExpiredWatchListsAgainAndTellsTheDifference) {
  kube_.Answer(ListOf(7, {PodOf("a", 5), PodOf("b", 6), PodOf("c", 7)}));
  Changes();
  Tell(EventType::kError, Value());
  EndWatch();
  Pause();
  ASSERT_EQ(kube_.requests.size(), 1U);
  EXPECT_EQ(kube_.requests[0].list.resource_version, "") << "the newest";
  kube_.Answer(ListOf(9, {PodOf("a", 5), PodOf("b", 8)}));
  EXPECT_THAT(Changes(), ElementsAre("deleted c", "changed b"));
  EXPECT_EQ(informer_.lists(), 2U);
  EndWatch();
  Pause();
  EXPECT_THAT(kube_.requests, IsEmpty()) << "it watches on from there";
  EXPECT_EQ(kube_.watch().options.resource_version, "9");
}

TEST_F(InformerTest, AnObjectRecreatedMeanwhileIsDeletedAndAdded) {
  const auto pod = [](int version, std::string_view uid) { return PodOf("a", version).With({"metadata", "uid"}, uid); };
  kube_.Answer(ListOf(7, {pod(5, "first")}));
  Changes();
  Tell(EventType::kError, Value());
  EndWatch();
  Pause();
  kube_.Answer(ListOf(9, {pod(8, "second")}));
  EXPECT_THAT(Changes(), ElementsAre("deleted a", "added a"));
  EXPECT_EQ(informer_.Get("n/a"), pod(8, "second"));
}

TEST_F(InformerTest, AnOlderListIsNotTaken) {
  kube_.Answer(ListOf(7, {PodOf("a", 5)}));
  EndWatch(ApiStatus::Expired("too old resource version"));
  Pause();
  Changes();
  kube_.Answer(ListOf(6, {}));
  EXPECT_THAT(Changes(), IsEmpty()) << "of a server that lags behind";
  Pause();
  ASSERT_EQ(kube_.requests.size(), 1U);
  kube_.Answer(ListOf(7, {}));
  EXPECT_THAT(Changes(), ElementsAre("deleted a"));
}

TEST_F(InformerTest, WaitsLongerAfterEachFailure) {
  for (const Duration least : {0ms, 100ms, 200ms, 350ms, 350ms}) {
    EXPECT_EQ(kube_.requests[0].list.resource_version, "0");
    kube_.Answer(kBroken);
    const Duration pause = Pause();
    EXPECT_GE(pause, least);
    EXPECT_LT(pause, least + 100ms);
  }
  kube_.Answer(ListOf(7, {}));
  EndWatch();
  EXPECT_LT(Pause(), 100ms) << "the list was a success";
  EndWatch();
  EXPECT_GE(Pause(), 100ms);
  Tell(EventType::kAdded, PodOf("a", 8));
  EndWatch();
  EXPECT_LT(Pause(), 100ms) << "the watch told something";
}

TEST_F(InformerTest, AsksForWholeObjectsAfterAnEventThatItCouldNotRead) {
  kube_.Answer(ListOf(5, {PodOf("a", 4)}));
  EXPECT_EQ(kube_.watch().options.known("n/a"), PodOf("a", 4));
  Tell(EventType::kError, Value());
  EndWatch(kBroken);
  Pause();
  kube_.Answer(ListOf(6, {}));
  EXPECT_EQ(kube_.watch().options.known, nullptr);
}

}  // namespace
}  // namespace kp::client
