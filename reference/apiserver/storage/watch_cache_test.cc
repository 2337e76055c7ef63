#include "reference/apiserver/storage/watch_cache.h"

#include <gtest/gtest.h>

#include <array>

#include "reference/apiserver/storage/fake_etcd.h"
#include "reference/apiserver/storage/stored_object.h"
#include "reference/apiserver/test_env.h"

namespace kp::apiserver {
namespace {

const std::string kPrefix = "/registry/things/";

// "+a" for an object that is new, "~a" for a changed one, "-a" for one that is gone.
std::string Described(const CacheEvent& event) {
  return std::array{"+", "~", "-"}[static_cast<size_t>(event.type)] + event.key;
}

struct Listener : CacheWatcher {
  void OnChange(const SharedEvent& event) override {
    heard += Described(*event) + " ";
    if (then) then();
  }
  void OnBatch() override { heard += "batch "; }
  void OnLost() override { heard += "lost "; }
  std::string heard;
  runtime::Task then;
};

class WatchCacheTest : public testing::Test {
 protected:
  void Set(const std::string& name, const std::string& value = "{}") { store_.Set(kPrefix + name, value); }

  TestEnv env_;
  FakeEtcd store_{env_};
  WatchCache cache_{env_, store_, {.prefix = kPrefix, .history = 3}};
  Listener listener_;
};

TEST_F(WatchCacheTest, TellsWhenItIsFilled) {
  Set("a");
  int told = 0;
  cache_.WhenReady([&] { ++told; });
  cache_.Start();
  EXPECT_FALSE(cache_.ready());
  env_.Run();
  EXPECT_TRUE(cache_.ready());
  EXPECT_EQ(told, 1);
  cache_.WhenReady([&] { ++told; });
  EXPECT_EQ(told, 1) << "not from inside of the call";
  env_.Run();
  EXPECT_EQ(told, 2);
  EXPECT_NE(cache_.Find("a"), nullptr);
  EXPECT_EQ(cache_.Find("b"), nullptr);
}

TEST_F(WatchCacheTest, AsksAStoreThatIsAwayLessAndLessOften) {
  store_.failure = Status(Code::kUnavailable, "connection lost");
  cache_.Start();
  for (const auto& [until, asked] :
       {std::pair(0ms, 1), {100ms, 2}, {300ms, 3}, {700ms, 4}, {1500ms, 5}, {3100ms, 6}, {5100ms, 7}, {7100ms, 8}}) {
    env_.Run(until - std::chrono::duration_cast<std::chrono::milliseconds>(env_.Now().time_since_epoch()));
    EXPECT_EQ(store_.ranges, asked) << until.count();
  }
  EXPECT_EQ(env_.log.size(), 8U);
  store_.failure.reset();
  env_.Run(2s);
  EXPECT_TRUE(cache_.ready());
}

TEST_F(WatchCacheTest, WatchesAgainSoonAfterWhatWentWell) {
  cache_.Start();
  env_.Run();
  const auto cut = [&] {
    store_.CutWatches(Status(Code::kUnavailable, "connection lost"));
    env_.Run(99ms);
    EXPECT_FALSE(cache_.watching());
    env_.Run(1ms);
    EXPECT_TRUE(cache_.watching());
  };
  cut();
  Set("a");
  env_.Run();
  cut();
  store_.CutWatches(Status(Code::kUnavailable, "connection lost"));
  env_.Run(199ms);
  EXPECT_FALSE(cache_.watching()) << "the last watch heard nothing";
  env_.Run(1ms);
  EXPECT_TRUE(cache_.watching());
}

TEST_F(WatchCacheTest, KeepsAsManyChangesAsItIsToldTo) {
  cache_.Start();
  env_.Run();
  const int64_t before = store_.revision;
  for (const char* name : {"a", "b", "c"}) Set(name);
  env_.Run();
  ASSERT_TRUE(cache_.CanResume(before));
  EXPECT_EQ(cache_.ChangesAfter(before)->size(), 3U);
  Set("a");
  env_.Run();
  EXPECT_FALSE(cache_.ChangesAfter(before));
  EXPECT_EQ(cache_.ChangesAfter(before + 1)->size(), 3U);
  EXPECT_EQ(cache_.ChangesAfter(before + 3)->size(), 1U);
  EXPECT_EQ(cache_.ChangesAfter(before + 4)->size(), 0U);
  cache_.CheckInvariants();
}

TEST_F(WatchCacheTest, PassesOverWhatIsNoObject) {
  Set("a", "?");
  Set("b");
  cache_.Start();
  env_.Run();
  EXPECT_EQ(cache_.objects().size(), 1U);
  EXPECT_EQ(env_.log.size(), 2U) << "in the list, and among the changes before it";
  cache_.Subscribe(&listener_);
  Set("c", "[]");
  store_.Erase(kPrefix + "c");
  Set("d");
  env_.Run();
  EXPECT_EQ(listener_.heard, "+d ");
  EXPECT_EQ(env_.log.size(), 3U);
}

TEST_F(WatchCacheTest, PassesOverWhatItHasHeardBefore) {
  cache_.Start();
  env_.Run();
  cache_.Subscribe(&listener_);
  Set("a");
  env_.Run();
  client::EtcdEvent old{.kv = *store_.Find(kPrefix + "a")};
  cache_.OnEvents(old.kv.mod_revision, {old});
  EXPECT_EQ(listener_.heard, "+a ");
  // The header may be ahead of the events that come with it.
  client::EtcdEvent next = old;
  next.kv.mod_revision += 5;
  cache_.OnEvents(next.kv.mod_revision + 5, {next});
  EXPECT_EQ(listener_.heard, "+a ~a ");
  EXPECT_EQ(cache_.told(), next.kv.mod_revision);
  cache_.OnEvents(next.kv.mod_revision + 5, {});
  EXPECT_EQ(cache_.told(), next.kv.mod_revision + 5);
  EXPECT_EQ(cache_.revision(), next.kv.mod_revision + 5);
}

TEST_F(WatchCacheTest, WhatThisServerWritesIsNotReadAgain) {
  cache_.Start();
  env_.Run();
  const api::Value object = api::Obj({{"a", 1}});
  cache_.Expect("early", R"({"a":1})", object);
  const api::Value answered = cache_.Stored("early", object, cache_.revision() + 1);
  Set("early", R"({"a":1})");
  cache_.Expect("late", R"({"a":1})", object);
  Set("late", R"({"a":1})");
  env_.Run();
  EXPECT_TRUE(cache_.Find("early")->object.SameNode(answered));
  const WatchCache::Entry& late = *cache_.Find("late");
  EXPECT_TRUE(cache_.Stored("late", object, late.revision).SameNode(late.object));
  EXPECT_EQ(ResourceVersionOf(late.object), late.revision);
  cache_.CheckInvariants();
}

TEST_F(WatchCacheTest, WhatAnotherServerWritesMeanwhileIsRead) {
  cache_.Start();
  env_.Run();
  cache_.Expect("a", R"({"a":1})", api::Obj({{"a", 1}}));
  Set("a", R"({"a":2})");
  env_.Run();
  EXPECT_EQ(cache_.Find("a")->object["a"].AsInt(), 2);
}

TEST_F(WatchCacheTest, WatchersComeAndGoWhileTheyAreTold) {
  Listener second;
  Listener late;
  cache_.Start();
  env_.Run();
  cache_.Subscribe(&listener_);
  cache_.Subscribe(&second);
  listener_.then = [&] {
    cache_.Unsubscribe(&second);
    cache_.Unsubscribe(&listener_);
    cache_.Subscribe(&late);
  };
  Set("a");
  env_.Run();
  EXPECT_EQ(listener_.heard, "+a ");
  EXPECT_EQ(second.heard, "");
  EXPECT_EQ(late.heard, "") << "it has that from the history";
  EXPECT_EQ(cache_.watchers(), 1U);
  cache_.Unsubscribe(&second);
  Set("b");
  env_.Run();
  EXPECT_EQ(late.heard, "+b ");
  cache_.Unsubscribe(&late);
  EXPECT_EQ(cache_.watchers(), 0U);
}

TEST_F(WatchCacheTest, ObserversFollowTheObjects) {
  std::string seen;
  cache_.AddObserver([&](const CacheEvent* event) { seen += (event == nullptr ? "all" : Described(*event)) + " "; });
  Set("a");
  cache_.Start();
  env_.Run();
  Set("a");
  Set("b");
  store_.Erase(kPrefix + "a");
  env_.Run();
  EXPECT_EQ(seen, "all ~a +b -a ");
}

TEST_F(WatchCacheTest, BeginsAnewWhereTheStoreHasForgotten) {
  cache_.Start();
  env_.Run();
  cache_.Subscribe(&listener_);
  store_.HoldWatches(true);
  Set("a");
  store_.compacted = store_.revision;
  store_.CutWatches(Status(Code::kOutOfRange, "compacted"));
  store_.HoldWatches(false);
  env_.Run(100ms);
  EXPECT_EQ(listener_.heard, "lost ");
  EXPECT_EQ(cache_.watchers(), 0U);
  EXPECT_EQ(cache_.revision(), store_.revision);
  EXPECT_NE(cache_.Find("a"), nullptr);
  env_.Run(1s);
  EXPECT_EQ(store_.ranges, 2) << "once is enough";
  EXPECT_TRUE(cache_.watching());
}

}  // namespace
}  // namespace kp::apiserver
