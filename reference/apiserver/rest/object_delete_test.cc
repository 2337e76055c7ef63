#include "reference/apiserver/rest/object_delete.h"

#include "reference/apiserver/kinds/test_rules.h"
#include "reference/apiserver/test_server.h"

namespace kp::apiserver {
namespace {

using api::Value;

const std::string kMaps = "/api/v1/namespaces/default/configmaps";
const std::string kMap = kMaps + "/a";
const std::string kPods = "/api/v1/namespaces/default/pods";

// "grace=5 orphan", or which options do not go.
std::string Read(const std::string& query, const Value& body) {
  const api::ApiResult<DeleteOptions> options = DeleteOptions::Parse(RequestOf("DELETE", "/?" + query), body);
  if (!options.ok()) return Listed(options.error().causes());
  constexpr const char* kPropagations[] = {"default", "orphan", "background", "foreground"};
  std::vector<std::string> words = {kPropagations[static_cast<size_t>(options->propagation)]};
  if (options->grace_seconds) words.push_back("grace=" + std::to_string(*options->grace_seconds));
  if (!options->preconditions.uid.empty()) words.push_back("uid=" + options->preconditions.uid);
  if (!options->preconditions.resource_version.empty()) {
    words.push_back("version=" + options->preconditions.resource_version);
  }
  if (options->dry_run) words.emplace_back("trial");
  if (options->cascades) words.emplace_back("cascades");
  return Join(words, " ");
}

// Source: k8s.io/apimachinery/pkg/apis/meta/v1, Convert_url_Values_To_v1_DeleteOptions.
TEST(DeleteOptions, StandInTheQueryOfARequestWithoutABody) {
  const Judgements cases = {{"", "default"},
                            {"gracePeriodSeconds=5", "default grace=5"},
                            {"gracePeriodSeconds=0", "default grace=0"},
                            {"gracePeriodSeconds=-3", "default grace=1"},
                            {"propagationPolicy=Orphan", "orphan"},
                            {"propagationPolicy=Background", "background"},
                            {"propagationPolicy=Foreground", "foreground"},
                            {"orphanDependents=true", "orphan"},
                            {"orphanDependents=false", "background cascades"},
                            {"uid=u&resourceVersion=7", "default uid=u version=7"},
                            {"dryRun=All", "default trial"},
                            {"dryRun=Some", "dryRun NotSupported"},
                            {"propagationPolicy=Never", "propagationPolicy NotSupported"},
                            {"propagationPolicy=Orphan&orphanDependents=true", "propagationPolicy Invalid"}};
  for (const auto& [query, options] : cases) EXPECT_EQ(Read(query, Value()), options) << query;
}

TEST(DeleteOptions, OfABodyAreAllThereIs) {
  const Judgements cases = {{"{}", "default"},
                            {"gracePeriodSeconds: 7", "default grace=7"},
                            {"orphanDependents: false", "background cascades"},
                            {"preconditions: {uid: u, resourceVersion: '7'}", "default uid=u version=7"},
                            {"dryRun: [All]", "default trial"},
                            {"dryRun: [All, Some]", "dryRun NotSupported"}};
  for (const auto& [body, options] : cases) {
    EXPECT_EQ(Read("gracePeriodSeconds=5&dryRun=All", FromYaml(body)), options) << body;
  }
}

TEST(Deletion, GivesAnObjectTheFinalizersOfItsPropagation) {
  TestServer t;
  t.Do("POST", kMaps, R"({"metadata":{"name":"a","finalizers":["x/y","orphan"]}})");
  const auto finalizers = [&](const std::string& policy) {
    return api::ToJson(t.Do("DELETE", kMap + policy)->Json()["metadata"]["finalizers"]);
  };
  EXPECT_EQ(finalizers(""), R"(["x/y","orphan"])");
  EXPECT_EQ(finalizers("?propagationPolicy=Foreground"), R"(["x/y","foregroundDeletion"])");
  EXPECT_EQ(finalizers("?propagationPolicy=Orphan"), R"(["x/y","orphan"])");
  EXPECT_EQ(finalizers("?propagationPolicy=Background"), R"(["x/y"])");
}

// Source: k8s.io/apiserver/pkg/registry/rest, BeforeDelete.
TEST(Deletion, IsForTheVersionThatItNames) {
  TestServer t;
  const std::string version =
      t.Do("POST", kMaps, R"({"metadata":{"name":"a"}})")->Json()["metadata"]["resourceVersion"].str();
  const auto refused = t.Do("DELETE", kMap + "?resourceVersion=1");
  EXPECT_EQ(refused->status, 409);
  EXPECT_NE(refused->body.find("the ResourceVersion in the precondition (1) does not match the ResourceVersion in "
                               "record (" +
                               version + "). The object might have been modified"),
            std::string::npos)
      << refused->body;
  EXPECT_EQ(t.Do("DELETE", kMap + "?dryRun=All")->Json()["status"], Value("Success"));
  EXPECT_EQ(t.Do("DELETE", kMap + "?resourceVersion=" + version)->status, 200);
}

TEST(Deletion, OfWhatLosesItsFinalizersCanNameAVersionOnTrialAndOfPods) {
  TestServer t;
  const std::string held = R"({"metadata":{"name":"a","finalizers":["orphan"]})";
  const auto remove = [&](const std::string& path, const Value& made, const std::string& more) {
    return t
        .Do("DELETE",
            path + "?propagationPolicy=Background&resourceVersion=" + made["metadata"]["resourceVersion"].str() + more)
        ->status;
  };
  const Value map = t.Do("POST", kMaps, held + "}")->Json();
  EXPECT_EQ(remove(kMap, map, "&dryRun=All"), 200);
  EXPECT_EQ(remove(kMap, map, ""), 409);
  const Value pod = t.Do("POST", kPods, held + R"(,"spec":{"containers":[{"name":"c","image":"i"}]}})")->Json();
  EXPECT_EQ(remove(kPods + "/a", pod, ""), 200);
}

TEST(Deletion, IsAcceptedWhereDependentsAreToGoFirst) {
  TestServer t;
  const std::string accounts = "/api/v1/namespaces/default/serviceaccounts";
  const std::string query = "?orphanDependents=false";
  t.Do("POST", accounts, R"({"metadata":{"name":"a","finalizers":["x/y"]}})");
  t.Do("POST", accounts, R"({"metadata":{"name":"b"}})");
  EXPECT_EQ(t.Do("DELETE", accounts + "/a")->status, 200);
  EXPECT_EQ(t.Do("DELETE", accounts + "/a" + query)->status, 202);
  EXPECT_EQ(t.Do("DELETE", accounts + "/b" + query)->status, 200) << "it is gone";
}

TEST(Deletion, IsAChangeOfItsObject) {
  TestServer t;
  const std::string sets = "/apis/apps/v1/namespaces/default/replicasets";
  const auto made = t.Do("POST", sets, R"({"metadata":{"name":"a","finalizers":["x/y"]},"spec":{
      "selector":{"matchLabels":{"a":"b"}},"template":{"metadata":{"labels":{"a":"b"}},
      "spec":{"containers":[{"name":"c","image":"i"}]}}}})");
  EXPECT_EQ(made->Json()["metadata"]["generation"], Value(1)) << made->body;
  for (int i = 0; i < 2; ++i) {
    EXPECT_EQ(t.Do("DELETE", sets + "/a")->Json()["metadata"]["generation"], Value(2)) << "once";
  }
}

class DeletionOfPods : public testing::Test {
 protected:
  // Of a pod on a node.
  void Make(const std::string& metadata) {
    const auto made = t_.Do("POST", kPods,
                            R"({"metadata":{"name":"a")" + metadata +
                                R"(},"spec":{"nodeName":"n","containers":[{"name":"c","image":"i"}]}})");
    EXPECT_EQ(made->status, 201) << made->body;
  }
  // When it is to go, and how long that is from the request.
  std::string Remove(const std::string& query) {
    const Value meta = t_.Do("DELETE", kPods + "/a" + query)->Json()["metadata"];
    return meta["deletionTimestamp"].str() + " " + std::to_string(meta["deletionGracePeriodSeconds"].AsInt(-1));
  }

  TestServer t_;
};

// https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination
TEST_F(DeletionOfPods, UnderWayCanOnlyBeHastened) {
  Make("");
  EXPECT_EQ(Remove(""), "2025-01-01T00:00:31Z 30");
  t_.env.Run(5s);
  EXPECT_EQ(Remove(""), "2025-01-01T00:00:31Z 30");
  EXPECT_EQ(Remove("?gracePeriodSeconds=30"), "2025-01-01T00:00:31Z 30");
  EXPECT_EQ(Remove("?gracePeriodSeconds=10"), "2025-01-01T00:00:11Z 10");
  EXPECT_EQ(Remove("?gracePeriodSeconds=20&propagationPolicy=Orphan"), "2025-01-01T00:00:11Z 10");
  EXPECT_FALSE(t_.Do("GET", kPods + "/a")->Json()["metadata"].Has("finalizers")) << "it waits";
}

TEST_F(DeletionOfPods, TakesNewOptionsOnceItsTimeIsOver) {
  Make(R"(,"finalizers":["x/y"])");
  EXPECT_EQ(Remove("?gracePeriodSeconds=0"), "2025-01-01T00:00:01Z 0");
  EXPECT_EQ(Remove("?gracePeriodSeconds=10&propagationPolicy=Orphan"), "2025-01-01T00:00:01Z 0");
  EXPECT_EQ(t_.Do("GET", kPods + "/a")->Json()["metadata"]["finalizers"], api::Arr({"x/y", "orphan"}));
}

TEST(Deletion, OfACollectionSaysWhatMayNotGo) {
  TestServer t;
  const std::string classes = "/apis/scheduling.k8s.io/v1/priorityclasses";
  t.Do("POST", classes, R"({"metadata":{"name":"mine"},"value":5})");
  EXPECT_EQ(t.Do("DELETE", classes + "?dryRun=All")->status, 403);
  EXPECT_EQ(t.Do("GET", classes + "/mine")->status, 200) << "it was a trial";
  EXPECT_EQ(t.Do("DELETE", classes)->status, 403);
  EXPECT_EQ(t.Do("GET", classes + "/mine")->status, 404);
  EXPECT_EQ(t.Do("GET", classes + "/system-node-critical")->status, 200);
  EXPECT_EQ(t.Do("DELETE", classes + "?continue=zzz")->status, 400);
}

// Source: ReturnDeletedObject in pkg/registry/*/storage/storage.go.
TEST(Deletion, AnswersWithTheObjectOfSomeKinds) {
  TestServer t;
  const auto answer = [&](const std::string& resource, const std::string& body) {
    const auto made = t.Do("POST", resource, R"({"metadata":{"name":"a"})" + body + "}");
    EXPECT_EQ(made->status, 201) << made->body;
    return t.Do("DELETE", resource + "/a")->Json()["kind"].str();
  };
  EXPECT_EQ(answer("/api/v1/namespaces/default/serviceaccounts", ""), "ServiceAccount");
  EXPECT_EQ(answer("/api/v1/namespaces/default/secrets", ""), "Status");
  EXPECT_EQ(answer("/apis/storage.k8s.io/v1/storageclasses", R"(,"provisioner":"p")"), "StorageClass");
  EXPECT_EQ(answer("/apis/scheduling.k8s.io/v1/priorityclasses", R"(,"value":5)"), "Status");
}

}  // namespace
}  // namespace kp::apiserver
