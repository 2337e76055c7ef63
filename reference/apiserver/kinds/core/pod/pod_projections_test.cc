#include "reference/apiserver/kinds/test_rules.h"

namespace kp::apiserver {
namespace {

// Of a projected volume with these sources.
std::string SourcesComplaints(const std::string& sources) {
  return Listed(CheckPodSpec(FromYaml("volumes: [{name: v, projected: {sources: [" + sources + "]}}]"), "spec"),
                "spec.volumes[0].projected.");
}

const std::string kTwins = "spec.volumes[0].projected Invalid";

TEST(PodProjections, WriteEachFileOnce) {
  const std::string map = "{configMap: {name: a, items: [{key: a, path: x}]}}";
  ExpectComplaints(
      SourcesComplaints,
      {{"{configMap: {name: a, items: [{key: a}, {key: b}]}}", ""},
       {map + ", {secret: {name: a, items: [{key: a, path: x}]}}", kTwins},
       {"{downwardAPI: {items: [{path: x, fieldRef: {apiVersion: v1, fieldPath: metadata.name}}]}}, " + map, kTwins},
       {"{clusterTrustBundle: {name: a, path: x}}, " + map, kTwins},
       {"{configMap: {name: a, items: [{key: a, path: ../x}]}}", "sources[0].configMap.items[0].path Invalid"},
       {"{downwardAPI: {items: [{path: x}]}}", "sources[0].downwardAPI Required"},
       {"{serviceAccountToken: {path: ../x}}", "path Invalid"}});
}

TEST(PodProjections, ABundleOfCertificatesIsNamedOrOfASigner) {
  const auto judge = [](const std::string& bundle) {
    return SourcesComplaints("{clusterTrustBundle: {" + bundle + "}}");
  };
  const std::string bundle = "sources[0].clusterTrustBundle";
  ExpectComplaints(judge, {{"path: x, name: 'a.b:c:d'", ""},
                           {"path: x, name: 'a.b:c:D'", bundle + ".name Invalid"},
                           {"path: x, name: ''", bundle + ".name Required"},
                           {"path: x, name: a, labelSelector: {}", bundle + ".labelSelector Invalid"},
                           {"path: x, signerName: a.b/c, labelSelector: {}", ""},
                           {"path: x, signerName: a.b", bundle + ".signerName Invalid"},
                           {"path: x, signerName: a.b/c, name: a", bundle + " Invalid"},
                           {"path: ../x, name: a", bundle + ".path Invalid"}});
}

TEST(PodProjections, ACertificateIsOfASignerWithADomain) {
  const auto judge = [](const std::string& signer) {
    return SourcesComplaints("{podCertificate: {keyType: ED25519, keyPath: k, signerName: " + signer + "}}");
  };
  const std::string name = "sources[0].podCertificate.signerName ";
  ExpectComplaints(judge, {{"a.b/c", ""},
                           {"''", name + "Required"},
                           {"a.b", name + "Invalid"},
                           {"a.b/c/d", name + "Invalid"},
                           {"a/b", name + "Invalid"},
                           {"A.b/c", name + "Invalid"},
                           {"a.b/C", name + "Invalid"}});
}

TEST(PodProjections, ACertificateLivesForSomeTime) {
  const auto judge = [](const std::string& fields) {
    return SourcesComplaints("{podCertificate: {keyType: RSA3072, keyPath: k, " + fields + "}}");
  };
  const std::string invalid = "sources[0].podCertificate.maxExpirationSeconds Invalid";
  ExpectComplaints(judge, {{"signerName: a.b/c, maxExpirationSeconds: 3600", ""},
                           {"signerName: a.b/c, maxExpirationSeconds: 3599", invalid},
                           {"signerName: a.b/c, maxExpirationSeconds: 7862400", ""},
                           {"signerName: a.b/c, maxExpirationSeconds: 7862401", invalid},
                           {"signerName: kubernetes.io/c, maxExpirationSeconds: 86400", ""},
                           {"signerName: kubernetes.io/c, maxExpirationSeconds: 86401", invalid},
                           {"signerName: a.kubernetes.io/c, maxExpirationSeconds: 86401", invalid}});
}

TEST(PodProjections, ACertificateHasFilesAndNotes) {
  const auto judge = [](const std::string& fields) {
    return SourcesComplaints("{podCertificate: {keyType: ED25519, signerName: a.b/c, " + fields + "}}");
  };
  const std::string certificate = "sources[0].podCertificate";
  ExpectComplaints(judge, {{"credentialBundlePath: x", ""},
                           {"certificateChainPath: x", ""},
                           {"keyPath: x, certificateChainPath: x", kTwins},
                           {"credentialBundlePath: ../x", certificate + ".credentialBundlePath Invalid"},
                           {"keyPath: x, userAnnotations: {A.b/c: d}", ""},
                           {"keyPath: x, userAnnotations: {c: d}", certificate + ".userAnnotations Invalid"},
                           {"keyPath: x, userAnnotations: {a.b/c d: e}", certificate + ".userAnnotations Invalid"}});
}

}  // namespace
}  // namespace kp::apiserver
