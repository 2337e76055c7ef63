#include "conformance/basis.h"

#include <gtest/gtest.h>

#include <string>

namespace kp::conformance {
namespace {

std::string NameOfPage(const std::string& page) {
  const Result<Basis> basis = BasisOfPage(page);
  return basis.ok() ? std::string(BasisName(*basis)) : "none";
}

TEST(Basis, ManualsAndSpecificationsAreDocumentation) {
  for (const char* page : {
           "https://kubernetes.io/docs/concepts/workloads/pods/#pod-templates",
           "https://kubernetes.io/docs/reference/using-api/api-concepts/",
           "https://etcd.io/docs/v3.5/learning/api_guarantees/",
           "https://github.com/container-storage-interface/spec/blob/v1.12.0/spec.md",
           "https://github.com/kubernetes/community/blob/0123abc/contributors/api-conventions.md#spec-and-status",
           "https://www.rfc-editor.org/rfc/rfc9113#section-8.2.3",
       }) {
    EXPECT_EQ(NameOfPage(page), "documentation") << page;
  }
}

TEST(Basis, DescriptionsOfTypesAreTheApiReference) {
  for (const char* page : {
           "https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/object-meta/ (deletionTimestamp)",
           "https://kubernetes.io/docs/reference/config-api/kubelet-config.v1beta1/",
           "https://etcd.io/docs/v3.5/dev-guide/api_reference_v3/#service-kv",
           "https://github.com/etcd-io/etcd/blob/v3.7.0/api/etcdserverpb/rpc.proto",
           "https://github.com/kubernetes/api/blob/v0.37.2/core/v1/types.go, the json tags",
           "https://github.com/kubernetes-sigs/gateway-api/blob/v1.6.3/apis/v1/httproute_types.go",
           "events.k8s.io/v1 Event",
       }) {
    EXPECT_EQ(NameOfPage(page), "api-reference") << page;
  }
}

TEST(Basis, CodeTestsAndProposalsAreTheImplementation) {
  for (const std::string path : {
           "kubernetes/kubernetes/blob/v1.37.0/pkg/scheduler/framework/types.go#Error",
           "kubernetes/kubernetes/blob/v1.37.0/pkg/apis/core/v1/defaults.go (SetDefaults_Pod)",
           "kubernetes/kubernetes/blob/v1.37.0/test/e2e/network/dns.go",
           "kubernetes/apiserver/tree/v0.37.0/pkg/admission",
           "kubernetes/kubernetes/issues/1",
           "kubernetes/kubernetes/pull/2",
           "kubernetes/enhancements/blob/0123abc/keps/sig-node/753-sidecar-containers/README.md",
           "etcd-io/etcd/blob/v3.7.0/CHANGELOG/CHANGELOG-3.4.md",
           "etcd-io/etcd/security/advisories/GHSA-q8m4-xhhv-38mg",
       }) {
    EXPECT_EQ(NameOfPage("https://github.com/" + path), "implementation") << path;
  }
}

TEST(Basis, TheStrongestReferenceOfAPageDecides) {
  EXPECT_EQ(NameOfPage("roadmap, network"), "roadmap");
  EXPECT_EQ(NameOfPage("roadmap 1.4; https://github.com/etcd-io/raft/blob/v3.6.0/raft.go (Step)"), "implementation");
  EXPECT_EQ(NameOfPage("core/v1 Secret; roadmap 1.1"), "api-reference");
}

TEST(Basis, AnUnknownReferenceHasNone) {
  for (const char* page : {
           "https://kubernetes.io/blog/2020/01/01/news/",
           "https://kubernetes.io.example.com/docs/",
           "https://github.com/kubernetes/kubernetes",
           "https://github.com/someone/notes/blob/v1/spec.md",
           "pkg/volume remarks",
           "core/v1",
           "core/v1 Secret; hearsay",
       }) {
    EXPECT_EQ(NameOfPage(page), "none") << page;
  }
}

}  // namespace
}  // namespace kp::conformance
