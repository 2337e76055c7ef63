#include "reference/apiserver/storage/watch_stream.h"

#include <gtest/gtest.h>

#include "reference/apiserver/test_server.h"

namespace kp::apiserver {
namespace {

constexpr size_t kFull = 1024 * 1024 + 1;

// A client that reads nothing after its first event.
struct SlowClient : FakeResponder {
  void Write(transport::SharedBytes bytes) override {
    FakeResponder::Write(std::move(bytes));
    buffered = kFull;
  }
};

// Watches ConfigMaps of all namespaces by itself.
class WatchStreamTest : public testing::Test {
 protected:
  WatchStreamTest() {
    cache_.Start();
    env_.Run();
  }
  WatchRequest Request() const {
    return {.selection = {.kind = &api::BuiltinKind("", "v1", "ConfigMap")}, .revision = cache_.revision()};
  }
  void Start(WatchRequest request) {
    stream_ = std::make_unique<WatchStream>(env_, cache_, std::move(request), client_, [this] { ++ends_; });
    stream_->Start();
    env_.Run();
  }
  static std::string Map(const std::string& name) {
    return R"({"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":")" + name + "\"}}";
  }
  // A change of the store may be of several objects.
  static client::EtcdEvent Created(const std::string& key, int64_t revision) {
    return {.kv = {.key = "/registry/configmaps/" + key, .value = Map(key), .mod_revision = revision, .version = 1}};
  }
  // "ADDED a " for each event; the version of a bookmark instead of a name.
  std::string Heard() const {
    std::string text;
    for (const api::Value& event : client_->Events()) {
      const api::Value& meta = event["object"]["metadata"];
      text += event["type"].str() + " " + (meta.Has("name") ? meta["name"] : meta["resourceVersion"]).str() + " ";
    }
    return text;
  }

  TestEnv env_;
  FakeEtcd store_{env_};
  WatchCache cache_{env_, store_, {.prefix = "/registry/configmaps/"}};
  std::shared_ptr<FakeResponder> client_ = std::make_shared<FakeResponder>();
  std::unique_ptr<WatchStream> stream_;
  int ends_ = 0;
};

TEST_F(WatchStreamTest, BeginsWithItsHeaders) {
  WatchRequest request = Request();
  request.own_headers = {{"audit-id", "mine"}};
  request.warning = "299 - \"old\"";
  Start(std::move(request));
  EXPECT_EQ(client_->status, 200);
  EXPECT_EQ(client_->headers.Get("content-type"), "application/json");
  EXPECT_EQ(client_->headers.Get("cache-control"), "no-cache, private");
  EXPECT_EQ(client_->headers.Get("audit-id"), "mine");
  EXPECT_EQ(client_->headers.Get("warning"), "299 - \"old\"");
}

TEST_F(WatchStreamTest, HoldsBackOnceAMebibyteIsUnread) {
  Start(Request());
  client_->buffered = kFull - 1;
  store_.Set("/registry/configmaps/a", Map("a"));
  env_.Run();
  EXPECT_EQ(Heard(), "ADDED a ");
  client_->buffered = kFull;
  store_.Set("/registry/configmaps/b", Map("b"));
  env_.Run(1s);
  EXPECT_EQ(Heard(), "ADDED a ");
  client_->buffered = 0;
  env_.Run(10ms);
  EXPECT_EQ(Heard(), "ADDED a ADDED b ");
}

TEST_F(WatchStreamTest, CatchesUpWithTheNextChangeWhenNoTimerRuns) {
  Start(Request());
  const int64_t next = cache_.revision() + 1;
  client_->buffered = kFull;
  cache_.OnEvents(next, {Created("a", next)});
  client_->buffered = 0;
  cache_.OnEvents(next + 1, {Created("b", next + 1), Created("c", next + 1)});
  EXPECT_EQ(Heard(), "ADDED a ADDED b ADDED c ");
  env_.Run(1s);
  EXPECT_EQ(Heard(), "ADDED a ADDED b ADDED c ");
}

TEST_F(WatchStreamTest, NeverStopsWithinAVersion) {
  client_ = std::make_shared<SlowClient>();
  Start(Request());
  const int64_t next = cache_.revision() + 1;
  cache_.OnEvents(next + 2, {Created("a", next), Created("b", next), Created("c", next + 1), Created("d", next + 1),
                             Created("e", next + 2)});
  EXPECT_EQ(Heard(), "ADDED a ADDED b ");
  client_->buffered = 0;
  env_.Run(10ms);
  EXPECT_EQ(Heard(), "ADDED a ADDED b ADDED c ADDED d ");
}

TEST_F(WatchStreamTest, SendsWhatWasThereOnceHoweverSlowly) {
  client_ = std::make_shared<SlowClient>();
  WatchRequest request = Request();
  for (const char* name : {"a", "b"}) request.initial.push_back(*api::ParseJson(Map(name)));
  request.mark_initial_end = true;
  Start(std::move(request));
  EXPECT_EQ(Heard(), "ADDED a ");
  const std::string version = std::to_string(cache_.revision());
  client_->buffered = 0;
  env_.Run(10ms);
  EXPECT_EQ(Heard(), "ADDED a ADDED b BOOKMARK " + version + " ");
  const int64_t next = cache_.revision() + 1;
  cache_.OnEvents(next + 1, {Created("c", next), Created("d", next + 1)});
  for (int i = 0; i < 4; ++i) {
    client_->buffered = 0;
    env_.Run(10ms);
  }
  EXPECT_EQ(Heard(), "ADDED a ADDED b BOOKMARK " + version + " ADDED c ADDED d ");
}

TEST_F(WatchStreamTest, TellsNothingFromBeforeItsStart) {
  WatchRequest request = Request();
  request.revision += 2;  // which the cache has not heard of yet
  request.bookmarks = true;
  const int64_t start = request.revision;
  Start(std::move(request));
  cache_.OnEvents(start - 1, {Created("a", start - 1)});
  env_.Run(60s);
  EXPECT_EQ(Heard(), "BOOKMARK " + std::to_string(start) + " ");
  cache_.OnEvents(start + 1, {Created("b", start), Created("c", start + 1)});
  EXPECT_EQ(Heard(), "BOOKMARK " + std::to_string(start) + " ADDED c ");
}

TEST_F(WatchStreamTest, MarksEachMinuteForThoseWhoAskAndRead) {
  WatchRequest request = Request();
  request.bookmarks = true;
  Start(std::move(request));
  const std::string bookmark = "BOOKMARK " + std::to_string(cache_.revision()) + " ";
  env_.Run(59s);
  EXPECT_EQ(Heard(), "");
  env_.Run(1s);
  EXPECT_EQ(Heard(), bookmark);
  client_->buffered = kFull;
  env_.Run(60s);
  EXPECT_EQ(Heard(), bookmark);
  client_->buffered = 0;
  env_.Run(60s);
  EXPECT_EQ(Heard(), bookmark + bookmark);
}

TEST_F(WatchStreamTest, SaysNothingAfterItsEnd) {
  WatchRequest request = Request();
  request.bookmarks = true;
  request.timeout = 60s;
  Start(std::move(request));
  env_.Run(60s);
  EXPECT_TRUE(client_->ended);
  EXPECT_EQ(ends_, 1);
  stream_->OnLost();
  cache_.OnEvents(cache_.revision() + 1, {Created("a", cache_.revision() + 1)});
  env_.Run(120s);
  EXPECT_EQ(ends_, 1);
  EXPECT_EQ(Heard(), "BOOKMARK 10 ") << "only the one before the timeout";
}

TEST_F(WatchStreamTest, EndsForASlowClientThatMissedSomething) {
  WatchCache small(env_, store_, {.prefix = "/registry/configmaps/", .history = 1});
  small.Start();
  env_.Run();
  stream_ = std::make_unique<WatchStream>(env_, small, Request(), client_, [this] { ++ends_; });
  stream_->Start();
  client_->buffered = kFull;
  for (const char* name : {"a", "b", "c"}) store_.Set(std::string("/registry/configmaps/") + name, Map(name));
  env_.Run();
  client_->buffered = 0;
  env_.Run(1s);
  EXPECT_TRUE(client_->ended);
  EXPECT_EQ(Heard(), "");
  stream_.reset();
}

// https://kubernetes.io/docs/reference/using-api/api-concepts/#alternate-representations-of-resources
TEST(WatchStreams, OfOneChangeDifferByWhatTheirClientsTake) {
  TestServer t;
  const std::string watch = "/api/v1/configmaps?watch=true&resourceVersion=" + std::to_string(t.store->revision);
  const auto as = [&](const std::string& version) {
    return t.Do("GET", watch, "", {{"accept", "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=" + version}});
  };
  const auto newer = as("v1");
  const auto older = as("v1beta1");
  const auto whole = t.Do("GET", watch);
  t.Do("POST", "/api/v1/namespaces/default/configmaps", R"({"metadata":{"name":"a"},"data":{"k":"v"}})");
  const auto version = [](const auto& client) { return client->Events().at(0)["object"]["apiVersion"].str(); };
  EXPECT_EQ(version(newer), "meta.k8s.io/v1");
  EXPECT_EQ(version(older), "meta.k8s.io/v1beta1");
  EXPECT_EQ(version(whole), "v1");
}

TEST(WatchStreams, ShowTheCurrentAgeInATable) {
  TestServer t;
  const std::string watch = "/api/v1/configmaps?watch=true&resourceVersion=" + std::to_string(t.store->revision);
  const auto age = [&] {
    const auto table = t.Do("GET", watch + "&fieldSelector=metadata.name%3Da", "",
                            {{"accept", "application/json;as=Table;g=meta.k8s.io;v=v1"}});
    return table->Events().at(0)["object"]["rows"][0]["cells"][2].str();
  };
  t.Do("POST", "/api/v1/namespaces/default/configmaps", R"({"metadata":{"name":"a"}})");
  EXPECT_EQ(age(), "0s");
  t.env.Run(30s);
  EXPECT_EQ(age(), "30s");
}

class ManyWatchersTest : public WatchStreamTest {
 protected:
  ManyWatchersTest() {
    WatchRequest elsewhere = Request();
    elsewhere.revision += 1'000'000;
    while (others_.size() < 100) {
      others_.push_back(
          std::make_unique<WatchStream>(env_, cache_, elsewhere, std::make_shared<FakeResponder>(), [] {}));
      others_.back()->Start();
    }
  }
  void Create(const std::string& name) {
    cache_.OnEvents(cache_.revision() + 1, {Created(name, cache_.revision() + 1)});
    env_.Run();
  }

  std::vector<std::unique_ptr<WatchStream>> others_;
};

TEST_F(ManyWatchersTest, OnlyChangesInQuickSuccessionWait) {
  Start(Request());
  for (const char* name : {"a", "b", "c"}) Create(name);
  EXPECT_EQ(Heard(), "ADDED a ");
  env_.Run(10ms);
  EXPECT_EQ(Heard(), "ADDED a ADDED b ADDED c ");
  env_.Run(10ms);
  Create("d");
  EXPECT_EQ(Heard(), "ADDED a ADDED b ADDED c ADDED d ");
}

TEST_F(ManyWatchersTest, AWatchThatBeginsDuringABatchGetsEachChangeOnce) {
  const WatchRequest request = Request();
  for (const char* name : {"a", "b"}) Create(name);
  Start(request);
  Create("c");
  env_.Run(1s);
  EXPECT_EQ(Heard(), "ADDED a ADDED b ADDED c ");
}

TEST_F(ManyWatchersTest, ABookmarkDoesNotOvertakeABatch) {
  WatchRequest request = Request();
  request.bookmarks = true;
  Start(request);
  env_.Run(60s - 5ms);
  for (const char* name : {"a", "b"}) Create(name);
  env_.Run(1s);
  EXPECT_EQ(Heard(), "ADDED a ADDED b BOOKMARK " + std::to_string(cache_.revision()) + " ");
}

TEST_F(ManyWatchersTest, ABurstThatExceedsTheHistoryArrivesInOrder) {
  Start(Request());
  std::string expected;
  for (size_t i = 0; i < WatchCacheOptions().history + 200; ++i) {
    Create(std::to_string(i));
    expected += "ADDED " + std::to_string(i) + " ";
  }
  env_.Run(1s);
  EXPECT_TRUE(Heard() == expected);
  EXPECT_EQ(ends_, 0);
}

TEST_F(ManyWatchersTest, AWatchThatEndsWithItsCrdGetsTheLastBatch) {
  Start(Request());
  for (const char* name : {"a", "b"}) Create(name);
  stream_->OnLost();
  EXPECT_EQ(Heard(), "ADDED a ADDED b ");
}

// The client stops reading and reconnects at random, and resumes from the last event or bookmark that it has seen.
TEST_F(ManyWatchersTest, AnUnreliableClientGetsEachChangeOnceAndInOrder) {
  Random random(1);
  WatchRequest request = Request();
  request.bookmarks = true;
  request.timeout = 2s + 15ms;  // the last bookmark is due after 15 ms
  std::vector<std::string> created;
  std::vector<std::string> heard;
  const auto reconnect = [&] {
    for (const api::Value& event : client_->Events()) {
      const api::Value& meta = event["object"]["metadata"];
      if (event["type"].str() != "BOOKMARK") heard.push_back(meta["name"].str());
      request.revision = std::stoll(meta["resourceVersion"].str());
    }
    client_ = std::make_shared<FakeResponder>();
    Start(request);
  };
  Start(request);
  for (int step = 0; step < 3000; ++step) {
    if (random.Chance(0.5)) Create(created.emplace_back(std::to_string(step)));
    if (random.Chance(0.5)) env_.Run(3ms);
    if (random.Chance(0.1)) client_->buffered = kFull - client_->buffered;
    if (random.Chance(0.05)) reconnect();
  }
  client_->buffered = 0;
  env_.Run(1s);
  reconnect();
  EXPECT_EQ(heard, created);
}

}  // namespace
}  // namespace kp::apiserver
