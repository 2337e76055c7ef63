#include "reference/apiserver/auth/node_authorizer.h"

#include <gtest/gtest.h>

#include "reference/apiserver/auth/pod_references.h"
#include "reference/base/strings.h"
#include "reference/client/local_storage.h"

namespace kp::apiserver {
namespace {

using api::Arr;
using api::Obj;
using api::Value;

Value Meta(std::string_view name) {
  return Obj({{"name", name}, {"namespace", "default"}, {"uid", std::string(name) + "-uid"}});
}

// Uses one object of each way to name one.
Value Pod(std::string_view name, std::string_view node) {
  const Value env = Arr({Obj({{"valueFrom", Obj({{"secretKeyRef", Obj({{"name", "by-key"}})}})}})});
  const Value from = Arr({Obj({{"configMapRef", Obj({{"name", "whole"}})}})});
  const Value token = Obj({{"configMap", Obj({{"name", "root-ca"}})}});
  const Value volumes =
      Arr({Obj({{"name", "a"}, {"secret", Obj({{"secretName", "files"}})}}),
           Obj({{"name", "b"},
                {"projected", Obj({{"sources", Arr({token, Obj({{"secret", Obj({{"name", "part"}})}})})}})}}),
           Obj({{"name", "c"}, {"persistentVolumeClaim", Obj({{"claimName", "data"}})}}),
           Obj({{"name", "d"}, {"ephemeral", Value::EmptyObject()}})});
  return Obj({{"metadata", Meta(name)},
              {"spec", Obj({{"nodeName", node},
                            {"serviceAccountName", "robot"},
                            {"imagePullSecrets", Arr({Obj({{"name", "registry"}})})},
                            {"initContainers", Arr({Obj({{"env", env}})})},
                            {"containers", Arr({Obj({{"envFrom", from}})})},
                            {"volumes", volumes}})}});
}

Value Volume(std::string_view claim) {
  const Value secret = Obj({{"namespace", "default"}, {"name", "mount"}});
  return Obj({{"metadata", Obj({{"name", "pv"}})},
              {"spec", Obj({{"claimRef", Obj({{"namespace", "default"}, {"name", claim}})},
                            {"csi", Obj({{"driver", "x"}, {"nodeStageSecretRef", secret}})}})}});
}

// "get secrets default/a" or "create leases.coordination.k8s.io/status kube-node-lease/n"; a cluster-scoped one is
// "/n".
Attributes Ask(const std::string& node, std::string_view request, const std::string& selector = "") {
  const std::vector<std::string_view> words = Split(request, ' ');
  const std::vector<std::string_view> resource = Split(words[1], '/');
  const std::vector<std::string_view> name = Split(words[2], '/');
  const size_t dot = resource[0].find('.');
  return {.user = {.name = "system:node:" + node, .groups = {"system:nodes"}},
          .verb = std::string(words[0]),
          .group = dot == std::string_view::npos ? "" : std::string(resource[0].substr(dot + 1)),
          .resource = std::string(resource[0].substr(0, dot)),
          .subresource = resource.size() > 1 ? std::string(resource[1]) : "",
          .ns = std::string(name[0]),
          .name = std::string(name[1]),
          .field_selector = selector};
}

TEST(PodReferences, AreFoundWhereverTheyStand) {
  const std::set<std::string> found = ReferencesOf(Pod("p", "n"));
  EXPECT_EQ(Join(std::vector<std::string>(found.begin(), found.end()), " "),
            "configmaps/root-ca configmaps/whole persistentvolumeclaims/data persistentvolumeclaims/p-d secrets/by-key "
            "secrets/files secrets/part secrets/registry serviceaccounts/robot");
}

TEST(NodeAuthorizer, ANodeMayUseWhatItsPodsName) {
  NodeGraph graph;
  graph.PutPod(Pod("p", "n"));
  graph.PutVolume(Volume("data"));
  for (const char* request :
       {"get secrets default/files", "watch secrets default/by-key", "list configmaps default/whole",
        "get persistentvolumeclaims default/data", "get persistentvolumes /pv", "get secrets default/mount",
        "create serviceaccounts/token default/robot", "get pods default/p"}) {
    EXPECT_TRUE(AuthorizeNode(graph, Ask("n", request)).allowed) << request;
    const Verdict other = AuthorizeNode(graph, Ask("other", request));
    EXPECT_FALSE(other.allowed) << request;
    EXPECT_EQ(other.reason, "no relationship found between node 'other' and this object") << request;
  }
}

TEST(NodeAuthorizer, WhatNoPodOfTheNodeNamesIsNotItsBusiness) {
  NodeGraph graph;
  graph.PutPod(Pod("p", "n"));
  for (const char* request :
       {"get secrets default/unused", "get secrets other/files", "list secrets default/", "list secrets /",
        "update secrets default/files", "create secrets default/", "delete configmaps default/whole",
        "list persistentvolumeclaims default/", "create serviceaccounts/token default/default",
        "create serviceaccounts default/robot", "update pods default/p", "list nodes /", "get nodes /other",
        "delete nodes /n", "get leases.coordination.k8s.io kube-node-lease/other",
        "get leases.coordination.k8s.io default/n", "create deployments.apps default/",
        "update persistentvolumes /pv"}) {
    EXPECT_FALSE(AuthorizeNode(graph, Ask("n", request)).allowed) << request;
  }
}

TEST(NodeAuthorizer, ANodeMayTendItself) {
  for (const char* request :
       {"get nodes /n", "watch nodes /n", "create nodes /", "update nodes/status /n", "create pods default/",
        "patch pods/status default/x", "create leases.coordination.k8s.io kube-node-lease/",
        "update leases.coordination.k8s.io kube-node-lease/n", "list services /", "create events default/"}) {
    EXPECT_TRUE(AuthorizeNode(NodeGraph(), Ask("n", request)).allowed) << request;
  }
}

// Source of the texts: kubernetes plugin/pkg/auth/authorizer/node/node_authorizer.go.
TEST(NodeAuthorizer, SaysWhyNot) {
  NodeGraph graph;
  graph.PutPod(Pod("p", "n"));
  const struct {
    const char* request;
    const char* why;
  } cases[] = {
      {"get secrets default/", "No Object name found"},
      {"create secrets default/files", "can only read resources of this type"},
      {"get secrets/status default/files", "cannot read subresource"},
      {"get secrets /files", "can only read namespaced object of this type"},
      {"list persistentvolumeclaims default/data", "can only get individual resources of this type"},
      {"get persistentvolumeclaims/other default/data", "cannot get subresource"},
      {"get persistentvolumeclaims/status default/data", "can only get/update/patch this type"},
      {"create serviceaccounts/token default/", "can only create tokens for individual service accounts"},
      {"delete serviceaccounts/token default/robot", "can only create tokens for individual service accounts"},
      {"create serviceaccounts/other default/robot", "can only create token subresource of serviceaccount"},
      {"list csinodes.storage.k8s.io /n", "can only get, create, update, patch, or delete a CSINode"},
      {"get csinodes.storage.k8s.io /m", "can only access CSINode with the same name as the requesting node"},
      {"get leases.coordination.k8s.io default/n",
       "can only access leases in the \"kube-node-lease\" system namespace"},
      {"list nodes /", "node 'n' cannot read all nodes, only its own Node object"},
      {"get nodes /m", "node 'n' cannot read 'm', only its own Node object"},
      {"list pods default/", "can only list/watch pods with spec.nodeName field selector"},
      {"get nodes/status /n", ""},
      {"update nodes/other /n", ""},
      {"get pods/status default/p", ""},
      {"get pods/eviction default/p", ""},
      {"get pods/log default/p", ""},
      {"patch pods default/p", ""},
  };
  for (const auto& c : cases) {
    const Verdict verdict = AuthorizeNode(graph, Ask("n", c.request));
    EXPECT_FALSE(verdict.allowed) << c.request;
    EXPECT_EQ(verdict.reason, c.why) << c.request;
  }
  const Verdict nameless = AuthorizeNode(graph, Ask("", "get nodes /n"));
  EXPECT_EQ(nameless.reason, "unknown node for user \"system:node:\"");
}

TEST(NodeAuthorizer, ANodeMayServeTheVolumesOfItsPods) {
  NodeGraph graph;
  graph.PutPod(Pod("p", "n"));
  for (const char* request :
       {"update persistentvolumeclaims/status default/data", "patch persistentvolumeclaims/status default/data",
        "list persistentvolumes /", "watch persistentvolumes /", "get serviceaccounts default/robot",
        "create csinodes.storage.k8s.io /", "delete csinodes.storage.k8s.io /n", "create pods/eviction default/p",
        "delete pods default/p", "watch pods default/p"}) {
    EXPECT_TRUE(AuthorizeNode(graph, Ask("n", request)).allowed) << request;
  }
}

TEST(NodeAuthorizer, ANodeMayLetGoOfTheVolumesThatItKeeps) {
  const Value term = Obj({{"matchExpressions", Arr({Obj({{"values", Arr({"n"})}})})}});
  const Value kept = Volume("data")
                         .With({"spec", "csi", "driver"}, client::kLocalStorage)
                         .With({"spec", "nodeAffinity", "required", "nodeSelectorTerms"}, Arr({term}));
  NodeGraph graph;
  graph.PutVolume(kept);
  const auto may = [&](const char* node, const char* request) {
    return AuthorizeNode(graph, Ask(node, request)).allowed;
  };
  EXPECT_TRUE(may("n", "update persistentvolumes /pv"));
  EXPECT_FALSE(may("m", "update persistentvolumes /pv"));
  EXPECT_FALSE(may("n", "update persistentvolumes/status /pv"));
  EXPECT_FALSE(may("n", "update persistentvolumes /other"));
  graph.PutVolume(kept.With({"spec", "csi", "driver"}, "other"));
  EXPECT_FALSE(may("n", "update persistentvolumes /pv"));
}

TEST(NodeAuthorizer, PodsAreListedByNode) {
  const auto may = [](const std::string& selector) {
    return AuthorizeNode(NodeGraph(), Ask("n", "list pods /", selector)).allowed;
  };
  EXPECT_TRUE(may("spec.nodeName=n"));
  EXPECT_TRUE(may("status.phase!=Failed,spec.nodeName==n"));
  for (const char* selector : {"", "spec.nodeName=other", "spec.nodeName!=n", "spec.nodeName=nn"})
    EXPECT_FALSE(may(selector)) << selector;
}

TEST(NodeAuthorizer, ANodeAsksForCertificatesOfPods) {
  const auto answer = [](const char* request, const char* selector = "") {
    const Verdict verdict = AuthorizeNode(NodeGraph(), Ask("n", request, selector));
    return verdict.allowed ? "yes" : verdict.reason;
  };
  EXPECT_EQ(answer("create podcertificaterequests.certificates.k8s.io default/"), "yes");
  EXPECT_EQ(answer("watch podcertificaterequests.certificates.k8s.io default/", "spec.nodeName=n,spec.podName=p"),
            "yes");
  EXPECT_EQ(answer("watch podcertificaterequests.certificates.k8s.io default/", "spec.nodeName=m"),
            "can only list/watch podcertificaterequests with nodeName field selector");
  EXPECT_EQ(answer("delete podcertificaterequests.certificates.k8s.io default/r"),
            "nodes may not delete podcertificaterequests");
  EXPECT_EQ(answer("update podcertificaterequests.certificates.k8s.io/status default/r"),
            "nodes may not access the status subresource of PodCertificateRequests");
  EXPECT_EQ(answer("list clustertrustbundles.certificates.k8s.io /"), "yes");
}

TEST(NodeAuthorizer, ANodeReadsTheClaimsOfItsPodsForDevices) {
  NodeGraph graph;
  const Value claims = Arr({Obj({{"name", "a"}, {"resourceClaimName", "own"}})});
  const Value made = Arr({Obj({{"name", "b"}, {"resourceClaimName", "made"}})});
  graph.PutPod(Pod("p", "n").With({"spec", "resourceClaims"}, claims).With({"status", "resourceClaimStatuses"}, made));
  const auto may = [&](const char* request, const char* selector = "") {
    return AuthorizeNode(graph, Ask("n", request, selector)).allowed;
  };
  EXPECT_TRUE(may("get resourceclaims.resource.k8s.io default/own"));
  EXPECT_TRUE(may("get resourceclaims.resource.k8s.io default/made"));
  const Value late = Arr({Obj({{"name", "b"}, {"resourceClaimName", "late"}})});
  EXPECT_FALSE(may("get resourceclaims.resource.k8s.io default/late"));
  graph.PutPod(Pod("p", "n").With({"spec", "resourceClaims"}, claims).With({"status", "resourceClaimStatuses"}, late));
  EXPECT_TRUE(may("get resourceclaims.resource.k8s.io default/late")) << "a claim that was made for a bound pod";
  EXPECT_FALSE(may("get resourceclaims.resource.k8s.io default/other"));
  EXPECT_FALSE(may("update resourceclaims.resource.k8s.io default/own"));
  EXPECT_TRUE(may("deletecollection resourceslices.resource.k8s.io /", "spec.nodeName=n"));
  EXPECT_FALSE(may("deletecollection resourceslices.resource.k8s.io /"));
  graph.PutSlice(Obj({{"metadata", Obj({{"name", "own"}})}, {"spec", Obj({{"nodeName", "n"}})}}));
  graph.PutSlice(Obj({{"metadata", Obj({{"name", "other"}})}, {"spec", Obj({{"nodeName", "m"}})}}));
  EXPECT_TRUE(may("get resourceslices.resource.k8s.io /own"));
  EXPECT_FALSE(may("get resourceslices.resource.k8s.io /other"));
}

TEST(NodeAuthorizer, OthersAreNoNodes) {
  Attributes asked = Ask("n", "get nodes /n");
  asked.user.groups.clear();
  EXPECT_FALSE(AuthorizeNode(NodeGraph(), asked).allowed);
  EXPECT_EQ(NodeOf({.name = "somebody", .groups = {"system:nodes"}}), std::nullopt);
}

TEST(NodeGraph, ForgetsWithThePodAndTheVolume) {
  NodeGraph graph;
  graph.PutPod(Pod("p", "n"));
  graph.PutPod(Pod("q", "n"));
  graph.PutVolume(Volume("data"));
  graph.RemovePod(Pod("p", "n"));
  EXPECT_TRUE(graph.Uses("n", "secrets", "default", "files"));
  graph.PutVolume(Volume("other"));
  EXPECT_FALSE(graph.Uses("n", "secrets", "default", "mount"));
  graph.RemovePod(Pod("q", "n"));
  EXPECT_FALSE(graph.Uses("n", "secrets", "default", "files"));
}

TEST(NodeGraph, KnowsTheSecretsOfVolumes) {
  NodeGraph graph;
  graph.PutPod(Pod("p", "n"));
  for (const char* field : {"nodePublishSecretRef", "nodeStageSecretRef", "nodeExpandSecretRef"}) {
    const Value secret = Obj({{"namespace", "other"}, {"name", field}});
    graph.PutVolume(Volume("data").With({"spec", "csi"}, Obj({{field, secret}})));
    EXPECT_TRUE(graph.Uses("n", "secrets", "other", field)) << field;
  }
  EXPECT_FALSE(graph.Uses("n", "secrets", "other", "nodeStageSecretRef")) << "of an earlier state";
  graph.RemoveVolume(Volume("data"));
  EXPECT_FALSE(graph.Uses("n", "secrets", "other", "nodeExpandSecretRef"));
  graph.PutVolume(Volume("data"));
  EXPECT_TRUE(graph.Uses("n", "secrets", "default", "mount"));
  graph.ClearVolumes();
  EXPECT_FALSE(graph.Uses("n", "persistentvolumes", "", "pv"));
  graph.PutVolume(Volume("data").Without({"spec", "csi"}));
  EXPECT_FALSE(graph.Uses("n", "secrets", "default", "mount"));
}

TEST(NodeGraph, FollowsTheEphemeralContainersOfAPod) {
  NodeGraph graph;
  const Value pod = Pod("p", "n");
  graph.PutPod(pod);
  const Value env = Arr({Obj({{"secretRef", Obj({{"name", "debug"}})}})});
  graph.PutPod(pod.With({"spec", "ephemeralContainers"}, Arr({Obj({{"envFrom", env}})})));
  EXPECT_TRUE(graph.Uses("n", "secrets", "default", "debug"));
  EXPECT_TRUE(graph.Uses("n", "secrets", "default", "files"));
  graph.ClearPods();
  EXPECT_FALSE(graph.Uses("n", "secrets", "default", "debug"));
  EXPECT_FALSE(graph.Uses("n", "pods", "default", "p"));
}

TEST(NodeGraph, APodOfAnEarlierOnesNameMayBeElsewhere) {
  NodeGraph graph;
  graph.PutPod(Pod("p", "n"));
  graph.RemovePod(Pod("p", "n"));
  EXPECT_FALSE(graph.Uses("n", "pods", "default", "p"));
  graph.PutPod(Pod("p", "other"));
  EXPECT_TRUE(graph.Uses("other", "secrets", "default", "files"));
  EXPECT_FALSE(graph.Uses("n", "secrets", "default", "files"));
  graph.PutPod(Pod("p", "n").With({"metadata", "uid"}, "made-again"));
  EXPECT_TRUE(graph.Uses("n", "secrets", "default", "files"));
  EXPECT_FALSE(graph.Uses("other", "secrets", "default", "files"));
}

TEST(NodeGraph, MirrorPodsGiveNothing) {
  NodeGraph graph;
  graph.PutPod(Pod("p", "n").With({"metadata", "annotations", "kubernetes.io/config.mirror"}, "x"));
  EXPECT_TRUE(graph.Uses("n", "pods", "default", "p"));
  EXPECT_FALSE(graph.Uses("n", "secrets", "default", "files"));
}

}  // namespace
}  // namespace kp::apiserver
