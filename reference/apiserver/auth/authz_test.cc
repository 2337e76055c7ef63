#include "reference/apiserver/auth/authz.h"

#include <gtest/gtest.h>

#include <utility>

#include "reference/apiserver/test_server.h"

namespace kp::apiserver {
namespace {

const std::string kRbac = "/apis/rbac.authorization.k8s.io/v1/";

// Grants `user` to list nodes.
void LetList(TestServer& t, const std::string& user) {
  t.Do("POST", kRbac + "clusterroles",
       R"({"metadata":{"name":"r"},"rules":[{"verbs":["list"],"apiGroups":[""],"resources":["nodes"]}]})");
  t.Do("POST", kRbac + "clusterrolebindings",
       R"({"metadata":{"name":"b"},"subjects":[{"kind":"User","name":")" + user +
           R"("}],"roleRef":{"apiGroup":"rbac.authorization.k8s.io",
      "kind":"ClusterRole","name":"r"}})");
}

// https://kubernetes.io/docs/reference/access-authn-authz/authorization/#authorization-modules
TEST(Authorization, IsGivenByAnyOfItsModes) {
  const struct {
    std::vector<std::string> modes;
    const char* user;
    int status;
  } cases[] = {
      {{"RBAC"}, "bob", 200},         {{"RBAC"}, "eve", 403},
      {{"Node"}, "bob", 403},         {{"AlwaysAllow"}, "eve", 200},
      {{"AlwaysDeny"}, "bob", 403},   {{"Node", "RBAC"}, "bob", 200},
      {{"Node", "RBAC"}, "eve", 403}, {{"Node", "AlwaysAllow"}, "eve", 200},
  };
  for (const auto& c : cases) {
    ServerOptions options;
    options.authorization.modes = c.modes;
    TestServer t(options);
    LetList(t, "bob");
    t.peer = {.verified = true, .common_name = c.user};
    EXPECT_EQ(t.Do("GET", "/api/v1/nodes")->status, c.status) << Join(c.modes, ",") << " " << c.user;
  }
}

TEST(Authorization, OfANodeMayComeFromARole) {
  TestServer t;
  const transport::PeerIdentity node{
      .verified = true, .common_name = "system:node:n", .organizations = {"system:nodes"}};
  const transport::PeerIdentity admin = std::exchange(t.peer, node);
  const auto refused = t.Do("GET", "/api/v1/nodes");
  EXPECT_EQ(refused->status, 403);
  EXPECT_NE(refused->body.find("at the cluster scope: node 'n' cannot read all nodes"), std::string::npos)
      << refused->body;
  t.peer = admin;
  LetList(t, "system:node:n");
  t.peer = node;
  EXPECT_EQ(t.Do("GET", "/api/v1/nodes")->status, 200);
}

TEST(Authorization, ProbesNeedNone) {
  ServerOptions options;
  options.authorization.modes = {"AlwaysDeny"};
  TestServer t(options);
  t.peer = {};
  for (const char* path : {"/healthz", "/livez", "/readyz"}) {
    EXPECT_EQ(t.Do("GET", path)->status, 200) << path;
    EXPECT_EQ(t.Do("POST", path)->status, 403) << path;
  }
  EXPECT_EQ(t.Do("GET", "/readyz/ping")->status, 403);
  const auto refused = t.Do("GET", "/version");
  EXPECT_EQ(refused->status, 403);
  EXPECT_EQ(refused->Json()["message"], api::Value(R"(forbidden: User "system:anonymous" cannot get path "/version")"));
}

// What the node n may read, by a pod and by the volume of its claim.
TEST(Authorization, OfANodeFollowsItsPodsAndTheirVolumes) {
  const std::string pod = "/registry/pods/default/p";
  const std::string volume = "/registry/persistentvolumes/v";
  for (const std::string& erased : {pod, volume}) {
    for (const bool is_read_anew : {false, true}) {
      TestServer t;
      for (const char* name : {"direct", "mount"}) {
        t.store->Set(std::string("/registry/secrets/default/") + name, R"({"apiVersion":"v1","kind":"Secret"})");
      }
      t.store->Set(pod, R"({"metadata":{"name":"p","namespace":"default"},"spec":{"nodeName":"n","volumes":[
          {"secret":{"secretName":"direct"}},{"persistentVolumeClaim":{"claimName":"c"}}]}})");
      t.store->Set(volume, R"({"metadata":{"name":"v"},"spec":{"claimRef":{"namespace":"default","name":"c"},
          "csi":{"nodeStageSecretRef":{"namespace":"default","name":"mount"}}}})");
      t.env.Run();
      t.peer = {.verified = true, .common_name = "system:node:n", .organizations = {"system:nodes"}};
      const auto may = [&](const char* name) {
        return t.Do("GET", std::string("/api/v1/namespaces/default/secrets/") + name)->status == 200;
      };
      EXPECT_TRUE(may("direct"));
      EXPECT_TRUE(may("mount"));
      t.store->HoldWatches(is_read_anew);
      t.store->Erase(erased);
      if (is_read_anew) {
        t.store->compacted = t.store->revision;
        t.store->CutWatches(Status(Code::kOutOfRange, "compacted"));
        t.store->HoldWatches(false);
      }
      t.env.Run(1s);
      EXPECT_EQ(may("direct"), erased == volume) << is_read_anew;
      EXPECT_FALSE(may("mount")) << erased << is_read_anew;
    }
  }
}

TEST(Authorization, FollowsThePolicyAlsoWhereItIsReadAnew) {
  TestServer t;
  LetList(t, "bob");
  const transport::PeerIdentity admin = std::exchange(t.peer, {.verified = true, .common_name = "bob"});
  EXPECT_EQ(t.Do("GET", "/api/v1/nodes")->status, 200);
  t.store->HoldWatches(true);
  t.store->Erase("/registry/clusterrolebindings/b");
  t.store->compacted = t.store->revision;
  t.store->CutWatches(Status(Code::kOutOfRange, "compacted"));
  t.store->HoldWatches(false);
  t.env.Run(1s);
  EXPECT_EQ(t.Do("GET", "/api/v1/nodes")->status, 403);
  t.peer = admin;
  LetList(t, "bob");
  t.peer = {.verified = true, .common_name = "bob"};
  EXPECT_EQ(t.Do("GET", "/api/v1/nodes")->status, 200);
}

}  // namespace
}  // namespace kp::apiserver
