// Lists from the watch cache must be the same as lists from the store.
#include <gtest/gtest.h>

#include "reference/apiserver/storage/cache_progress.h"
#include "reference/apiserver/test_server.h"
#include "reference/base/random.h"

namespace kp::apiserver {
namespace {

using api::Value;

constexpr char kAllPods[] = "/api/v1/pods?";

class CachedListTest : public testing::Test {
 protected:
  CachedListTest() {
    t_.store->version = "3.5.13";
    for (int number = 0; number < 60; ++number) SetPod(number, number);
    t_.env.Run();
  }

  static std::string NamespaceOf(int number) { return "n" + std::to_string(number % 3); }
  static std::string NameOf(int number) { return "p" + std::to_string(100 + number); }
  static std::string KeyOf(int number) { return "/registry/pods/" + NamespaceOf(number) + "/" + NameOf(number); }
  void SetPod(int number, int variant) {
    Value pod = api::Obj({{"metadata", api::Obj({{"name", NameOf(number)}, {"namespace", NamespaceOf(number)}})}});
    if (variant % 5 != 0) pod = pod.With({"metadata", "labels", "app"}, "a" + std::to_string(variant % 2));
    if (variant % 7 != 0) pod = pod.With({"spec", "nodeName"}, "node-" + std::to_string(variant % 3));
    t_.store->Set(KeyOf(number), api::ToJson(pod));
  }
  void ChangeSomething(Random& random) {
    const int number = static_cast<int>(random.Below(80));
    random.Chance(0.3) ? t_.store->Erase(KeyOf(number)) : SetPod(number, static_cast<int>(random.Below(100)));
    if (random.Chance(0.5)) t_.store->Set("/elsewhere", "");
  }

  Value List(const std::string& target) {
    const TestServer::Reply reply = t_.Send("GET", target);
    t_.env.Run(200ms);
    return reply->Json();
  }
  static void AddItems(const Value& list, std::vector<std::string>& items) {
    for (const Value& item : list["items"].items()) {
      items.push_back(item["metadata"]["name"].str() + "@" + item["metadata"]["resourceVersion"].str());
    }
  }

  using Filter = std::function<bool(const Value&)>;
  // Reads the store directly.
  std::vector<std::string> Stored(const Filter& is_wanted) {
    std::vector<std::string> items;
    for (int ns = 0; ns < 3; ++ns) {
      for (int number = ns; number < 80; number += 3) {
        const client::EtcdKeyValue* stored = t_.store->Find(KeyOf(number));
        if (stored == nullptr || !is_wanted(*api::ParseJson(stored->value))) continue;
        items.push_back(NameOf(number) + "@" + std::to_string(stored->mod_revision));
      }
    }
    return items;
  }

  TestServer t_;
};

TEST_F(CachedListTest, PagesShowTheStoreAsItWasAtTheFirstOneWithoutReadingIt) {
  const auto label = [](const Value& pod) { return pod["metadata"]["labels"]["app"].str(); };
  const auto node = [](const Value& pod) { return pod["spec"]["nodeName"].str(); };
  const auto is_in_n1 = [](const Value& pod) { return pod["metadata"]["namespace"].str() == "n1"; };
  const std::string all = kAllPods;
  const std::vector<std::pair<std::string, Filter>> queries = {
      {all, [](const Value&) { return true; }},
      {"/api/v1/namespaces/n1/pods?", is_in_n1},
      {all + "labelSelector=app%3Da1", [&](const Value& pod) { return label(pod) == "a1"; }},
      {all + "labelSelector=app!%3Da1", [&](const Value& pod) { return label(pod) != "a1"; }},
      {all + "fieldSelector=spec.nodeName%3D", [&](const Value& pod) { return node(pod).empty(); }},
      {"/api/v1/namespaces/n1/pods?labelSelector=app%3Da0&fieldSelector=spec.nodeName%3Dnode-2",
       [&](const Value& pod) { return is_in_n1(pod) && label(pod) == "a0" && node(pod) == "node-2"; }}};
  Random random(1);
  const size_t values_before = t_.store->values_read;
  for (int round = 0; round < 120; ++round) {
    const auto& [query, filter] = queries[static_cast<size_t>(round) % queries.size()];
    const std::vector<std::string> expected = Stored(filter);
    const std::string target = query + "&limit=" + std::to_string(random.Below(12));
    std::vector<std::string> items;
    for (Value page = List(target); items.size() <= expected.size();) {
      ASSERT_EQ(page["kind"].str(), "PodList") << api::ToJson(page);
      AddItems(page, items);
      for (int change = 0; change < 3; ++change) ChangeSomething(random);
      const Value& metadata = page["metadata"];
      if (metadata["continue"].empty()) break;
      if (query.ends_with('?')) {
        EXPECT_EQ(metadata["remainingItemCount"], Value(expected.size() - items.size()));
      }
      page = List(target + "&continue=" + metadata["continue"].str());
    }
    ASSERT_EQ(items, expected) << target << " in round " << round;
  }
  EXPECT_EQ(t_.store->values_read, values_before);
  EXPECT_GT(t_.store->progress_requests, 0);
}

TEST_F(CachedListTest, AWatchThatLagsDoesNotHideAWrite) {
  t_.store->HoldWatches(true);
  t_.store->Erase(KeyOf(0));
  EXPECT_EQ(List(kAllPods)["items"].size(), 59U);
}

TEST_F(CachedListTest, AnOldEtcdIsNotAskedForItsProgress) {
  t_.store->version = "3.4.23";
  t_.store->CutWatches({Code::kUnavailable, "restarted"});
  t_.env.Run(1s);
  t_.store->Set("/elsewhere", "");
  const int requests_before = t_.store->progress_requests;
  EXPECT_EQ(List(kAllPods)["items"].size(), 60U);
  EXPECT_EQ(t_.store->progress_requests, requests_before);
}

TEST_F(CachedListTest, APageOfACompactedRevisionIsGone) {
  const std::string token = List(std::string(kAllPods) + "limit=5")["metadata"]["continue"].str();
  SetPod(1, 2);
  t_.store->compacted = t_.store->revision;
  EXPECT_EQ(List(std::string(kAllPods) + "continue=" + token)["code"], Value(410));
}

TEST_F(CachedListTest, AnObjectThatCannotBeDecodedFailsTheList) {
  t_.store->Set(KeyOf(70), "not JSON");
  EXPECT_EQ(List(kAllPods)["code"], Value(500));
  t_.store->Erase(KeyOf(70));
  EXPECT_EQ(List(kAllPods)["items"].size(), 60U);
}

TEST_F(CachedListTest, KeptBytesAreThoseOfTheCurrentVersion) {
  for (const char* accept : {"application/json", "application/vnd.kubernetes.protobuf"}) {
    const auto body = [&] { return t_.Do("GET", kAllPods, "", {{"accept", accept}})->body; };
    const std::string first = body();
    EXPECT_EQ(body(), first);
    EXPECT_EQ(body(), first);
    SetPod(1, 1);
    const std::string changed = body();
    EXPECT_NE(changed, first);
    t_.env.Run(31s);
    EXPECT_EQ(body(), changed) << "nothing is kept any more";
  }
}

TEST(CacheProgress, TrustsTheReleasesOfEtcdThatKubernetesTrusts) {
  for (const char* version : {"3.4.31", "3.4.44", "3.5.13", "3.6.0", "3.7.0-rc.1", "4.0.0"}) {
    EXPECT_TRUE(ReportsProgressCorrectly(version)) << version;
  }
  for (const char* version : {"", "unknown", "3.3.40", "3.4.30", "3.5.0", "3.5.12"}) {
    EXPECT_FALSE(ReportsProgressCorrectly(version)) << version;
  }
}

}  // namespace
}  // namespace kp::apiserver
