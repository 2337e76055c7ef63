#include "reference/apiserver/storage/lister.h"

#include <gtest/gtest.h>

#include "reference/apiserver/test_server.h"

namespace kp::apiserver {
namespace {

using api::Value;

// Seven ConfigMaps, of which every other one has a label.
class ListerTest : public testing::Test {
 protected:
  ListerTest() {
    for (char name = 'a'; name < 'h'; ++name) {
      const std::string labels = name % 2 == 'a' % 2 ? R"(,"labels":{"odd":"1"})" : "";
      t_.Do("POST", kMaps, R"({"metadata":{"name":")" + std::string(1, name) + "\"" + labels + "}}");
    }
  }
  Value List(const std::string& query) { return t_.Do("GET", kMaps + "?" + query)->Json(); }
  static std::string Names(const Value& list) {
    std::string names;
    for (const Value& item : list["items"].items()) names += item["metadata"]["name"].str();
    return names;
  }
  static std::string TokenOf(const Value& list) { return "&continue=" + list["metadata"]["continue"].str(); }

  const std::string kMaps = "/api/v1/namespaces/default/configmaps";
  TestServer t_;
};

TEST_F(ListerTest, PagesEndWithTheObjects) {
  const Value first = List("limit=4");
  EXPECT_EQ(Names(first), "abcd");
  EXPECT_EQ(first["metadata"]["remainingItemCount"], Value(3));
  const Value second = List("limit=3" + TokenOf(first));
  EXPECT_EQ(Names(second), "efg");
  EXPECT_FALSE(second["metadata"].Has("continue")) << "there is no empty page";
  EXPECT_FALSE(second["metadata"].Has("remainingItemCount"));
  EXPECT_EQ(Names(List(TokenOf(first))), "efg") << "without a limit all that is left";
}

TEST_F(ListerTest, PagesOfASelectorAreFullAndReadManyObjectsAtOnce) {
  const int before = t_.store->ranges;
  const Value first = List("limit=3&labelSelector=odd");
  EXPECT_EQ(t_.store->ranges, before + 1);
  EXPECT_EQ(Names(first), "ace");
  EXPECT_FALSE(first["metadata"].Has("remainingItemCount")) << "nobody knows";
  const Value second = List("limit=3&labelSelector=odd" + TokenOf(first));
  EXPECT_EQ(Names(second), "g");
  EXPECT_FALSE(second["metadata"].Has("continue"));
}

TEST_F(ListerTest, ManyObjectsAreReadInParts) {
  for (int i = 0; i < 500; ++i) {
    t_.store->Set("/registry/configmaps/default/b" + std::to_string(1000 + i), R"({"metadata":{"name":"x"}})");
  }
  const int before = t_.store->ranges;
  EXPECT_EQ(Names(List("limit=3&labelSelector=odd")), "ace") << "c is the 503rd";
  EXPECT_EQ(t_.store->ranges, before + 2);
}

// The cache does not see the added objects, so lists are read from the store.
class LongListTest : public ListerTest {
 protected:
  LongListTest() {
    t_.store->HoldWatches(true);
    for (int i = 0; i < 2000; ++i) {
      t_.store->Set("/registry/configmaps/default/b" + std::to_string(1000 + i), R"({"metadata":{"name":"x"}})");
    }
    t_.env.Run();
  }
  static constexpr char kLast[] = "/registry/configmaps/default/g";
  static constexpr char kOdd[] = "?labelSelector=odd";
};

TEST_F(LongListTest, IsReadInPiecesOfOneState) {
  const int before = t_.store->ranges;
  const int64_t version = t_.store->revision;
  const auto reply = t_.Send("GET", kMaps + kOdd);
  t_.store->Erase(kLast);
  t_.env.Run();
  EXPECT_EQ(t_.store->ranges, before + 2);
  EXPECT_EQ(Names(reply->Json()), "aceg");
  EXPECT_EQ(reply->Json()["metadata"], api::Obj({{"resourceVersion", std::to_string(version)}}));
}

TEST_F(LongListTest, BeginsAgainWhenThatStateIsCompactedAway) {
  const auto reply = t_.Send("GET", kMaps + kOdd);
  t_.store->Erase(kLast);
  t_.store->compacted = t_.store->revision;
  t_.env.Run();
  EXPECT_EQ(Names(reply->Json()), "ace");
}

// https://kubernetes.io/docs/reference/using-api/api-concepts/#retrieving-large-results-sets-in-chunks
TEST_F(ListerTest, AnOldTokenGivesANewOneForTheRest) {
  const Value first = List("limit=2");
  t_.Do("DELETE", kMaps + "/d");
  t_.store->compacted = t_.store->revision;
  const Value expired = List("limit=2" + TokenOf(first));
  EXPECT_EQ(expired["code"], Value(410));
  EXPECT_TRUE(expired["message"].str().starts_with("The provided continue parameter is too old"));
  const Value rest = List("limit=9" + TokenOf(expired));
  EXPECT_EQ(Names(rest), "cefg") << "as things are now";
  EXPECT_EQ(rest["metadata"]["resourceVersion"], Value(std::to_string(t_.store->revision)));
}

TEST_F(ListerTest, VersionsAreNeitherTooOldNorOfTheFuture) {
  const int64_t version = t_.store->revision;
  const auto exact = [&](int64_t at) {
    return List("resourceVersionMatch=Exact&resourceVersion=" + std::to_string(at));
  };
  EXPECT_EQ(Names(exact(version - 2)), "abcde");
  EXPECT_EQ(exact(version - 2)["metadata"]["resourceVersion"], Value(std::to_string(version - 2)));
  t_.store->compacted = version;
  EXPECT_EQ(exact(version - 1)["message"], Value("The resourceVersion for the provided list is too old."));
  EXPECT_EQ(Names(exact(version)), "abcdefg");
  const auto future = t_.Send("GET", kMaps + "?resourceVersionMatch=Exact&resourceVersion=99999");
  t_.env.Run(4s);
  EXPECT_EQ(future->status, 504);
  EXPECT_NE(future->body.find("Too large resource version: 99999"), std::string::npos) << future->body;
  EXPECT_EQ(future->headers.Get("retry-after"), "1");
}

TEST_F(ListerTest, OnlyAStateOfOneObjectIsNotSaidToComeSoon) {
  for (const auto& [options, retry] : std::initializer_list<std::pair<std::string, std::string>>{
           {"&limit=2", ""}, {"&resourceVersionMatch=Exact", ""}, {"", "1"}}) {
    const auto future = t_.Send("GET", kMaps + "?fieldSelector=metadata.name%3Da&resourceVersion=99999" + options);
    t_.env.Run(4s);
    EXPECT_EQ(future->status, 504) << options;
    EXPECT_EQ(future->headers.Get("retry-after"), retry) << options;
  }
}

TEST_F(ListerTest, ATokenDoesNotLeadToOtherNamespaces) {
  t_.Do("POST", "/api/v1/namespaces", R"({"metadata":{"name":"another"}})");
  t_.Do("POST", "/api/v1/namespaces/another/configmaps", R"({"metadata":{"name":"z"}})");
  const std::string token = ContinueToken{t_.store->revision, "another/a"}.Encode();
  EXPECT_EQ(Names(List("continue=" + token)), "abcdefg");
}

TEST_F(ListerTest, TheCacheAnswersWhereItIsGoodEnough) {
  const std::string version = std::to_string(t_.store->revision);
  const auto reads = [&](const std::string& query) {
    const int before = t_.store->ranges;
    EXPECT_EQ(Names(List(query)), query.find("limit") == std::string::npos ? "abcdefg" : "ab") << query;
    return t_.store->ranges - before;
  };
  EXPECT_EQ(reads(""), 1);
  EXPECT_EQ(reads("resourceVersion=0"), 0);
  EXPECT_EQ(reads("resourceVersion=" + version), 0);
  EXPECT_EQ(reads("resourceVersion=" + version + "&limit=2&resourceVersionMatch=NotOlderThan"), 1);
  EXPECT_EQ(reads("resourceVersion=" + version + "&resourceVersionMatch=Exact"), 1);
}

}  // namespace
}  // namespace kp::apiserver
