#include "reference/apiserver/server.h"

#include <gtest/gtest.h>

#include "reference/apiserver/test_server.h"

namespace kp::apiserver {
namespace {

using api::Value;

const std::string kMaps = "/api/v1/namespaces/default/configmaps";

TEST(Server, AnswersNothingButProbesWhileItStarts) {
  TestEnv env;
  const auto server = std::move(*Server::CreateOver(env, {}, std::make_unique<FakeEtcd>(env)));
  const auto get = [&](const std::string& path) {
    auto reply = std::make_shared<FakeResponder>();
    server->Handle(RequestOf("GET", path), reply);
    env.Run();
    return reply;
  };
  const auto early = get("/version");
  EXPECT_EQ(early->status, 503);
  EXPECT_EQ(early->headers.Get("retry-after"), "1");
  EXPECT_EQ(get("/livez/ping")->status, 403) << "a single check needs a role";
  EXPECT_EQ(get("/readyz")->status, 500);
  EXPECT_FALSE(server->ready());
  int ready = 0;
  server->Start([&] { ++ready; });
  env.Run(1s);
  EXPECT_EQ(ready, 1);
  EXPECT_EQ(get("/readyz")->status, 200);
  EXPECT_EQ(get("/version")->status, 200);
}

// https://kubernetes.io/docs/reference/command-line-tools-reference/kube-apiserver/, --max-requests-inflight
TEST(Server, AnswersSoManyRequestsAtATime) {
  ServerOptions options;
  options.max_requests_in_flight = 2;
  options.authorization.modes = {"AlwaysAllow"};
  TestServer t(options);
  const transport::PeerIdentity admin = std::exchange(t.peer, {.verified = true, .common_name = "somebody"});
  std::vector<TestServer::Reply> replies;
  for (int i = 0; i < 400; ++i) replies.push_back(t.Send("GET", kMaps));
  EXPECT_EQ(replies.back()->status, 429) << "its queues are full";
  EXPECT_EQ(replies.back()->headers.Get("retry-after"), "1");
  EXPECT_EQ(t.Send("GET", "/readyz/ping")->status, 200) << "probes are apart";
  t.peer = admin;
  const TestServer::Reply first = t.Do("GET", kMaps);
  EXPECT_EQ(first->status, 200) << "and so are system:masters";
  EXPECT_EQ(replies[2]->status, 200) << "who waited has had its turn";
  EXPECT_EQ(t.Do("GET", kMaps + "?watch=true")->headers.Get("x-kubernetes-pf-flowschema-uid"),
            first->headers.Get("x-kubernetes-pf-flowschema-uid"));
}

// kubectl looks there for kinds that it does not know.
TEST(Server, HasNoCustomKinds) {
  TestServer t;
  const std::string definitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
  const Value list = t.Do("GET", definitions)->Json();
  EXPECT_EQ(list["kind"], Value("CustomResourceDefinitionList"));
  EXPECT_TRUE(list["items"].is_array());
  EXPECT_EQ(t.Do("GET", definitions + "/a")->status, 404);
  EXPECT_EQ(t.Do("GET", "/apis/apiextensions.k8s.io/v1/others")->status, 404);
  EXPECT_EQ(t.Do("GET", "/apis/other/v1/customresourcedefinitions")->status, 404);
  EXPECT_EQ(t.Do("GET", "/apis/autoscaling/v1/namespaces/default/scales")->status, 404) << "no resource by itself";
}

TEST(Server, TellsWhereItIsAndForgetsWhatIsOld) {
  ServerOptions options;
  options.address = "10.0.0.1:7443";
  TestServer t(options);
  const Value subset = t.Do("GET", "/api/v1/namespaces/default/endpoints/kubernetes")->Json()["subsets"][0];
  EXPECT_EQ(subset["addresses"][0]["ip"], Value("10.0.0.1"));
  EXPECT_EQ(subset["ports"][0]["port"], Value(7443));
  t.env.Run(11min);
  EXPECT_GT(t.store->compacted, 0);
}

// https://kubernetes.io/docs/reference/using-api/api-concepts/#receiving-resources-as-tables
TEST(Server, ShowsAsMuchOfAnObjectBesideItsRowAsIsAskedFor) {
  TestServer t;
  t.Do("POST", kMaps, R"({"metadata":{"name":"a"},"data":{"k":"v"}})");
  const transport::Headers as_table{{"accept", "application/json;as=Table;v=v1;g=meta.k8s.io"}};
  for (const std::string& path : {kMaps + "?", kMaps + "/a?", kMaps + "?watch=true&"}) {
    const auto shown = [&](const std::string& include) {
      const Value answer = t.Do("GET", path + include, "", as_table)->Json();
      const Value& table = answer.Has("object") ? answer["object"] : answer;
      const Value& object = table["rows"][0]["object"];
      return object["kind"].str() + " " + object["data"]["k"].str();
    };
    EXPECT_EQ(shown(""), "PartialObjectMetadata ") << path;
    EXPECT_EQ(shown("includeObject=Metadata"), "PartialObjectMetadata ") << path;
    EXPECT_EQ(shown("includeObject=Object"), "ConfigMap v") << path;
    EXPECT_EQ(shown("includeObject=None"), " ") << path;
  }
}

TEST(Server, LogsWhoAskedForWhat) {
  TestServer t;
  t.Do("GET", kMaps + "?limit=1");
  EXPECT_EQ(t.env.log.back(), "GET " + kMaps + "?limit=1 200 0s user=admin");
}

}  // namespace
}  // namespace kp::apiserver
