#include "conformance/guest/pod_patch.h"

#include <gtest/gtest.h>

#include <utility>

namespace kp::conformance {
namespace {

TEST(ParsePodPatch, ReadsAWholePodLikeItsFields) {
  const Result<api::Value> whole = ParsePodPatch(R"(
apiVersion: v1
kind: Pod
metadata: {name: any, labels: {team: a}}
spec: {containers: [{name: any, resources: {limits: {memory: 1Gi}}}]})");
  const Result<api::Value> fields =
      ParsePodPatch("{metadata: {labels: {team: a}}, spec: {containers: [{resources: {limits: {memory: 1Gi}}}]}}");
  ASSERT_TRUE(whole.ok() && fields.ok()) << whole.status().message() << fields.status().message();
  EXPECT_EQ(*whole, *fields);
}

TEST(ParsePodPatch, NamesWhatIsWrong) {
  const std::pair<const char*, const char*> cases[] = {
      {"# nothing\n", "the file is empty"},
      {"spec: {", "line 1"},
      {"spec: {}\n---\nspec: {}", "expected one YAML document"},
      {"- spec", "expected a Pod"},
      {"kind: Deployment", "kind Pod"},
      {"{kind: Pod, metadata: {name: a}, spec: {}}", "changes nothing"},
      {"spec: {nodeSelecter: {a: b}}", "unknown field \"spec.nodeSelecter\""},
      {"tolerations: []", "belong below spec"},
      {"metadata: {labels: {cost-centre: 42}}", "metadata.labels"},
      {"metadata: {namespace: a}", "metadata.namespace would change"},
      {"metadata: {labels: {app: a}}", "the label \"app\""},
      {"spec: {restartPolicy: Never}", "spec.restartPolicy would change"},
      {"spec: {containers: [{name: a}, {name: b}]}", "expected one entry"},
      {"spec: {containers: [{name: a, image: b}]}", "use --image"},
      {"spec: {containers: [{resources: {limits: {example.com/gpu: 1}}}]}", "example.com/gpu would change"},
      {"spec: {containers: [{resources: {limits: {cpu: much}}}]}", "cpu"},
      {"spec: {containers: [{resources: {requests: {cpu: 2}, limits: {cpu: 1}}}]}", "exceeds its limit"},
      {"spec: {containers: [{securityContext: {privileged: true}}]}", "beyond the baseline"},
      {"spec: {tolerations: [{operator: Exists}]}", "a toleration of every taint"},
      {"spec: {tolerations: [{key: node.kubernetes.io/unreachable}]}", "a toleration of node.kubernetes.io/"},
      {"spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: []}}}", "podAntiAffinity"}};
  for (const auto& [text, words] : cases) {
    const std::string message = ParsePodPatch(text).status().message();
    EXPECT_NE(message.find(words), std::string::npos) << text << ": " << message;
  }
}

}  // namespace
}  // namespace kp::conformance
