#include "conformance/context.h"

#include <gtest/gtest.h>

#include "conformance/test_settings.h"
#include "fixtures/backends/simulated/sim_cluster.h"
#include "reference/client/resources.h"

namespace kp::conformance {
namespace {

using api::Obj;
using client::kNamespaces;
using client::PatchType;

constexpr const char* kMark = "kubeproof-7x2kfq";

// A test on a cluster that others use.
class GuestTest : public testing::Test {
 protected:
  void SetUp() override { ASSERT_TRUE(cluster_.AwaitReady(30s)); }

  // Why `call` ends the test; "" when it does not.
  static std::string EndOf(const std::function<void()>& call) {
    try {
      call();
    } catch (const TestEnd& end) {
      EXPECT_EQ(end.kind, TestEnd::Kind::kInapplicable);
      return end.message;
    }
    return "";
  }

  fixtures::SimCluster cluster_{{.seed = 1, .nodes = 0}};
  Context test_{cluster_, "guest", 1, {.mark = kMark}};
  const api::Value label_ = Obj({{"metadata", Obj({{"labels", Obj({{"a", "b"}})}})}});
};

TEST_F(GuestTest, NamesWhatItMakesAfterItsRun) {
  EXPECT_TRUE(test_.ns().starts_with(std::string(kMark) + "-kp-")) << test_.ns();
  EXPECT_TRUE(test_.UniqueName("class").starts_with(std::string(kMark) + "-class-"));
}

TEST_F(GuestTest, ChangesNothingThatIsNotItsOwn) {
  const std::string why = " does not belong to the test; --allow-disruptive allows it";
  const std::string path = "/api/v1/namespaces/default";
  EXPECT_EQ(EndOf([&] { (void)test_.Patch(kNamespaces, "default", PatchType::kMerge, label_); }),
            "would change " + path + ", which" + why);
  EXPECT_EQ(EndOf([&] { (void)test_.Delete(kNamespaces, "default"); }), "would change " + path + ", which" + why);
  EXPECT_EQ(EndOf([&] { (void)test_.Raw("DELETE", path); }), "would change " + path + ", which" + why);
  EXPECT_TRUE(test_.MustGet(kNamespaces, "default")["metadata"]["labels"]["a"].is_null());
}

TEST_F(GuestTest, ChangesItsOwnAndTriesTheRest) {
  EXPECT_EQ(EndOf([&] { test_.MustPatch(kNamespaces, test_.ns(), PatchType::kMerge, label_); }), "");
  EXPECT_EQ(EndOf([&] {
              const auto tried = test_.Patch(kNamespaces, "default", PatchType::kMerge, label_, "", {.dry_run = true});
              EXPECT_TRUE(tried.ok());
            }),
            "");
  EXPECT_EQ(EndOf([&] { (void)test_.Raw("DELETE", "/api/v1/namespaces/default?dryRun=All"); }), "");
}

// Used by somebody with a connection of his own.
class ForeignCluster : public fixtures::SimCluster {
 public:
  using SimCluster::SimCluster;
  client::KubeClient& client() override { return guest_ ? *guest_ : SimCluster::client(); }
  // It is far away.
  bool Pump(const std::function<bool()>& done, Duration budget) override {
    return guest_ && budget <= 1ms ? done() : SimCluster::Pump(done, budget);
  }
  void Receive(const fixtures::Identity& guest) { guest_ = *ClientAs(guest); }
  void Dismiss() { guest_ = nullptr; }

 private:
  std::unique_ptr<client::KubeClient> guest_;
};

TEST(Guest, LeavesWhenWhatItMadeIsGoing) {
  ForeignCluster cluster({.seed = 1, .nodes = 0});
  ASSERT_TRUE(cluster.AwaitReady(30s));
  cluster.Receive({.user = "jane", .groups = {"system:masters"}});
  std::string ns;
  {
    Context guest(cluster, "guest", 1, {.mark = kMark});
    ns = guest.ns();
  }
  cluster.Dismiss();
  Context host(cluster, "host", 1);
  const auto left = host.GetAt({kNamespaces, "", ns, ""});
  EXPECT_TRUE(!left.ok() || !(*left)["metadata"]["deletionTimestamp"].is_null());
}

TEST(Guest, IsNoJudgeOnceItIsForgotten) {
  ForeignCluster cluster({.seed = 1, .nodes = 0});
  ASSERT_TRUE(cluster.AwaitReady(30s));
  Context test(cluster, "guest", 1, {.mark = kMark});
  (void)test.ns();
  cluster.Receive({.bearer_token = "expired"});
  const std::function<void()> calls[] = {[&] { test.MustList(client::kConfigMaps); },
                                         [&] { (void)test.Raw("GET", "/api/v1/configmaps"); }};
  for (const auto& call : calls) {
    try {
      call();
      ADD_FAILURE() << "it was served";
    } catch (const TestEnd& end) {
      EXPECT_EQ(end.kind, TestEnd::Kind::kInconclusive) << end.message;
    }
  }
}

TEST_F(GuestTest, GivesEachNamespaceTheLoginForTheTestImage) {
  Context test(cluster_, "login", 1, {.mark = kMark, .image = {.login = R"({"auths":{}})"}});
  EXPECT_EQ(test.MustGet(client::kSecrets, "test-image")["type"], "kubernetes.io/dockerconfigjson");
}

TEST_F(GuestTest, LabelsWhatIsInNoNamespace) {
  Context test(cluster_, "labels", 1, {.mark = kMark, .namespace_labels = Obj({{"team", "a"}})});
  const api::Value ns = test.Must(test.GetAt({kNamespaces, "", test.ns(), ""}), "get")["metadata"]["labels"];
  EXPECT_EQ(ns[kRunLabel], kMark);
  EXPECT_EQ(ns["team"], "a");
  const api::Value named = Obj({{"metadata", Obj({{"name", test.UniqueName("class")}})}});
  const api::Value made = test.MustCreate(client::kPriorityClasses, named.With("value", 1));
  EXPECT_EQ(made["metadata"]["labels"], Obj({{kRunLabel, kMark}}));
}

TEST_F(GuestTest, BuildsPodsWithTheSettingsOfTheRunningTest) {
  {
    const Context other(cluster_, "other", 1, {.image = {.name = "r.example/testpod:1"}});
    EXPECT_EQ(TestContainer("c", {})["image"], "r.example/testpod:1");
  }
  EXPECT_EQ(TestImage(), kBundledImage);
}

}  // namespace
}  // namespace kp::conformance
