#include "reference/apiserver/rest/documents.h"

#include <gtest/gtest.h>

#include <set>

#include "reference/api/openapi/openapi_v2.h"
#include "reference/apiserver/test_server.h"

namespace kp::apiserver {
namespace {

constexpr char kAggregated[] = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";

// https://kubernetes.io/docs/concepts/overview/kubernetes-api/#aggregated-discovery
TEST(Discovery, ComesInTheFirstFormThatTheClientTakes) {
  TestServer t;
  const std::string whole = kAggregated;
  for (const auto& [accept, kind] :
       {std::pair<std::string, const char*>("", "APIGroupList"),
        {"application/json", "APIGroupList"},
        {whole, "APIGroupDiscoveryList"},
        {whole + ",application/json", "APIGroupDiscoveryList"},
        {"application/json," + whole, "APIGroupList"},
        {"text/plain," + whole + ",application/json", "APIGroupDiscoveryList"},
        {"application/json;g=apidiscovery.k8s.io;v=v9;as=APIGroupDiscoveryList," + whole, "APIGroupDiscoveryList"},
        {"application/json;g=other;v=v2;as=APIGroupDiscoveryList,application/json", "APIGroupList"},
        {"application/json;g=apidiscovery.k8s.io;v=v2;as=Other,application/json", "APIGroupList"}}) {
    const auto reply = t.Do("GET", "/apis", "", {{"accept", accept}});
    EXPECT_EQ(reply->Json()["kind"], api::Value(kind)) << accept;
    EXPECT_EQ(reply->headers.Get("vary"), "Accept");
  }
  EXPECT_EQ(t.Do("GET", "/apis", "", {{"accept", "image/png"}})->status, 406);
}

TEST(Documents, AreNotSentAgainToAClientThatHasThem) {
  TestServer t;
  for (const auto& [path, accept] : {std::pair("/apis", "application/json"),
                                     {"/apis", kAggregated},
                                     {"/api/v1", "application/json"},
                                     {"/openapi/v2", "application/json"},
                                     {"/openapi/v3", "application/json"},
                                     {"/openapi/v3/api/v1", "application/json"}}) {
    const auto first = t.Do("GET", path, "", {{"accept", accept}});
    ASSERT_EQ(first->status, 200) << path;
    const std::string etag(first->headers.Get("etag"));
    ASSERT_GT(etag.size(), 2U) << path;
    const auto again = t.Do("GET", path, "", {{"accept", accept}, {"if-none-match", etag}});
    EXPECT_EQ(again->status, 304) << path;
    EXPECT_EQ(again->body, "");
    EXPECT_EQ(t.Do("GET", path, "", {{"accept", accept}, {"if-none-match", "\"other\""}})->body, first->body);
  }
}

TEST(Discovery, IsPutTogetherForEachPathAndVersion) {
  TestServer t;
  std::set<std::string> bodies;
  for (const char* path : {"/api", "/apis"}) {
    for (const std::string version : {"v2", "v2beta1"}) {
      const std::string form = "application/json;g=apidiscovery.k8s.io;v=" + version + ";as=APIGroupDiscoveryList";
      const auto reply = t.Do("GET", path, "", {{"accept", form}});
      EXPECT_EQ(reply->Json()["apiVersion"], api::Value("apidiscovery.k8s.io/" + version)) << path;
      EXPECT_EQ(reply->headers.Get("content-type"), form);
      bodies.insert(reply->body);
    }
  }
  EXPECT_EQ(bodies.size(), 4U);
}

TEST(Discovery, ComesInProtobufAsWell) {
  TestServer t;
  for (const char* path : {"/api", "/apis", "/apis/apps", "/api/v1", "/apis/apps/v1"}) {
    const auto reply = t.Do("GET", path, "", {{"accept", "application/vnd.kubernetes.protobuf"}});
    EXPECT_EQ(reply->headers.Get("content-type"), "application/vnd.kubernetes.protobuf") << path;
    EXPECT_TRUE(reply->body.starts_with("k8s")) << path;
  }
  EXPECT_FALSE(t.Do("GET", "/api")->Json().Has("apiVersion"));
}

TEST(Documents, HaveTheirOwnPathsAlone) {
  TestServer t;
  std::set<std::string> paths;
  const api::Value root = t.Do("GET", "/")->Json();
  for (const api::Value& path : root["paths"].items()) paths.insert(path.str());
  for (const char* path : {"/api", "/api/v1", "/apis", "/apis/apps", "/apis/apps/v1", "/healthz", "/version"}) {
    EXPECT_TRUE(paths.contains(path)) << path;
  }
  EXPECT_FALSE(paths.contains("/apis/")) << "the core group is elsewhere";
  for (const char* none : {"/v1", "/other/v1", "/other/apps", "/other/apps/v1", "/api/v9", "/apis/other", "/openapi/v4",
                           "/openapi/v3/other"}) {
    EXPECT_EQ(t.Do("GET", none)->status, 404) << none;
  }
}

// https://kubernetes.io/docs/concepts/overview/kubernetes-api/#openapi-v3
TEST(Documents, MayBeKeptForEverUnderTheirHash) {
  TestServer t;
  const std::string path = "/openapi/v3/api/v1";
  EXPECT_FALSE(t.Do("GET", path)->headers.Has("cache-control"));
  const auto outdated = t.Do("GET", path + "?hash=x");
  ASSERT_EQ(outdated->status, 301);
  const auto by_hash = t.Do("GET", std::string(outdated->headers.Get("location")));
  EXPECT_EQ(by_hash->headers.Get("cache-control"), "public, immutable");
  EXPECT_TRUE(by_hash->headers.Has("expires"));
}

TEST(Documents, OpenApiV2ComesInTwoForms) {
  TestServer t;
  const std::string form = "application/com.github.proto-openapi.spec.v2@v1.0+protobuf";
  for (int i = 0; i < 2; ++i) {
    const auto binary = t.Do("GET", "/openapi/v2", "", {{"accept", form}});
    EXPECT_EQ(binary->headers.Get("content-type"), api::kOpenApiV2MediaType);
    EXPECT_TRUE(binary->Json().is_null());
    EXPECT_EQ(t.Do("GET", "/openapi/v2")->Json()["swagger"], api::Value("2.0"));
  }
}

}  // namespace
}  // namespace kp::apiserver
