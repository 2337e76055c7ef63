#include <gtest/gtest.h>

#include "reference/apiserver/kinds/test_rules.h"
#include "reference/apiserver/test_server.h"

namespace kp::apiserver {
namespace {

using api::Value;

constexpr char kSets[] = "/apis/apps/v1/namespaces/default/daemonsets";
constexpr char kSet[] =
    R"({"metadata":{"name":"agent"},"spec":{"selector":{"matchLabels":{"a":"b"}},"template":{"metadata":{"labels":)"
    R"({"a":"b"}},"spec":{"containers":[{"name":"c","image":"i"}]}}}})";

// Source: kubernetes pkg/apis/apps/validation, ValidateRollingUpdateDaemonSet.
TEST(DaemonSet, ReplacesPodsBeforeOrAfterNewOnesAreThere) {
  const auto judge = [](const std::string& steps) {
    const Value set = FromYaml(
        "spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {restartPolicy: Always, "
        "containers: [{name: c, image: i}]}}, updateStrategy: {type: RollingUpdate, rollingUpdate: {" +
        steps + "}}}");
    return Listed(HooksFor("DaemonSet", "apps").validate(set), "spec.updateStrategy.rollingUpdate.");
  };
  ExpectComplaints(judge, {{"maxUnavailable: 1, maxSurge: 0", ""},
                           {"maxUnavailable: 0, maxSurge: 10%", ""},
                           {"maxUnavailable: 1, maxSurge: 1", "maxSurge Invalid"},
                           {"maxUnavailable: 0, maxSurge: 0", "maxUnavailable Required"},
                           {"maxUnavailable: 101%, maxSurge: 0", "maxUnavailable Invalid"},
                           {"maxUnavailable: 0, maxSurge: a", "maxSurge Invalid, maxUnavailable Required"}});
}

TEST(DaemonSet, CountsChangesOfItsTemplateInAnAnnotation) {
  TestServer t;
  const auto generation = [](const Value& set) {
    return set["metadata"]["annotations"]["deprecated.daemonset.template.generation"];
  };
  EXPECT_EQ(generation(t.Do("POST", kSets, kSet)->Json()), Value("1"));
  const std::string set = std::string(kSets) + "/agent";
  EXPECT_EQ(generation(t.Patch(set, R"({"spec":{"minReadySeconds":5}})")->Json()), Value("1"));
  const auto changed = t.Patch(set, R"({"spec":{"template":{"metadata":{"annotations":{"x":"y"}}}}})");
  EXPECT_EQ(generation(changed->Json()), Value("2")) << changed->body;
  EXPECT_EQ(changed->Json()["metadata"]["generation"], Value(3));
}

}  // namespace
}  // namespace kp::apiserver
