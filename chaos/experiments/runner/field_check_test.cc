#include "chaos/experiments/runner/probes/field_check.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "chaos/experiments/runner/experiment_run.h"
#include "fixtures/backends/simulated/sim_cluster.h"
#include "fixtures/install/applier.h"
#include "reference/api/codecs/yaml.h"

namespace kp::chaos {
namespace {

using ::testing::HasSubstr;

constexpr char kWidgetDefinition[] = R"({apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition,
    metadata: {name: widgets.example.com}, spec: {group: example.com, scope: Namespaced,
    names: {kind: Widget, plural: widgets}, versions: [{name: v1, served: true, storage: true, schema: {
    openAPIV3Schema: {type: object, properties: {spec: {type: object, x-kubernetes-preserve-unknown-fields: true},
    status: {type: object, properties: {errors: {type: integer}}}}}}}]}})";
constexpr char kDeploymentProbe[] = "object: {apiVersion: apps/v1, kind: Deployment, name: web}";
constexpr char kPodsProbe[] = "object: {apiVersion: v1, kind: Pod}";
constexpr char kWidgetProbe[] = "object: {apiVersion: example.com/v1, kind: Widget, name: a}";
constexpr char kSchedulerFault[] = "{fault: kill, target: scheduler, for: 1s}";

class FieldCheckTest : public ::testing::Test {
 protected:
  FieldCheckTest() : cluster_({.seed = 1, .members = 1, .nodes = 0}) { CHECK(cluster_.AwaitReady()); }

  static Experiment Parse(const std::string& probe, const std::string& expect, const std::string& more = "",
                          const std::string& fault = kSchedulerFault) {
    const auto parsed = Experiment::Parse(
        "{apiVersion: chaos.kubeproof/v1, kind: Experiment, metadata: {name: x}, spec: {steadyState: [{name: p, " +
        probe + ", expect: \"" + expect + "\"}], faults: [" + fault + "], " + more + "}}");
    CHECK(parsed.ok()) << parsed.status().message();
    return *parsed;
  }
  std::string Errors(const Experiment& experiment) { return CheckExperiment(experiment, cluster_).message(); }

  fixtures::SimCluster cluster_;
};

TEST_F(FieldCheckTest, SuggestsTheFieldThatWasMeant) {
  for (const char* expect :
       {"self.status.?unavailableReplica.orValue(0) == 0", "!has(self.status.unavailableReplica)",
        "self.?status.unavailableReplica.orValue(0) == 0", "self.status[?'unavailableReplica'].orValue(0) == 0",
        "!('unavailableReplica' in self.status)", "!has(before.?status.orValue({}).unavailableReplica)"}) {
    EXPECT_EQ(Errors(Parse(kDeploymentProbe, expect)),
              R"(p (Deployment): unknown field "unavailableReplica"; did you mean "unavailableReplicas"?)")
        << expect;
  }
}

TEST_F(FieldCheckTest, FollowsTheElementsOfLists) {
  EXPECT_THAT(Errors(Parse(kPodsProbe, "self.items.filter(p, true).all(p, !has(p.metadata.deletionTimestmap))")),
              HasSubstr(R"(did you mean "deletionTimestamp"?)"));
}

TEST_F(FieldCheckTest, RefusesAComparisonThatCanNeverBeEqual) {
  EXPECT_THAT(Errors(Parse(kPodsProbe, "self.items.all(p, p.status.phase != 'Faild')")),
              HasSubstr(R"(phase is never "Faild")"));
  EXPECT_THAT(Errors(Parse(kPodsProbe, "!self.items.exists(p, p.status.?phase.orValue('') in ['Failed', 'Gone'])")),
              HasSubstr(R"(phase is never "Gone")"));
  EXPECT_THAT(Errors(Parse(kDeploymentProbe, "self.status.conditions.all(c, c.status != 'false')")),
              HasSubstr(R"(status is never "false")"));
  EXPECT_THAT(Errors(Parse(kDeploymentProbe, "self.status.conditions.all(c, c.status != false)")),
              HasSubstr("applied to '(string, bool)'"));
}

TEST_F(FieldCheckTest, AcceptsSoundExpressions) {
  for (const char* expect :
       {"self.status.?unavailableReplicas.orValue(0) == 0", "self.metadata.labels.anything == 'a'",
        "self.status.?conditions.orValue([]).all(c, timestamp(c.lastUpdateTime) > timestamp('2020-01-01T00:00:00Z'))",
        "self.spec.strategy.rollingUpdate.maxSurge in [dyn(1), dyn('25%')]", "self.status.conditions != null",
        "self.status.conditions.all(c, c.status != 'False')", "self.spec.strategy.?type.orValue('none') != 'none'",
        "size(self.status) > 0 && self.spec == before.spec",
        "quantity(self.spec.template.spec.containers[0].resources.limits.cpu).isInteger()"}) {
    EXPECT_EQ(Errors(Parse(kDeploymentProbe, expect)), "") << expect;
  }
}

TEST_F(FieldCheckTest, ChecksAbortConditionsTriggersPatchesAndSamples) {
  const std::string web = "apiVersion: apps/v1, kind: Deployment, name: web";
  const auto errors = [&](const std::string& more, const std::string& fault) {
    return CheckFields(Parse(kDeploymentProbe, "true", more, fault), cluster_).message();
  };
  EXPECT_THAT(errors("abortIf: [{name: brake, object: {" + web + "}, expect: has(self.staus)}]", kSchedulerFault),
              HasSubstr(R"(brake (Deployment): unknown field "staus")"));
  EXPECT_THAT(
      errors("abortIf: [{name: b, prometheus: {url: /a, query: a}, expect: 'has(self[0].vaule)'}]", kSchedulerFault),
      HasSubstr(R"(did you mean "value"?)"));
  EXPECT_THAT(errors("", "{fault: kill, target: scheduler, when: {" + web + ", expect: has(self.staus)}}"),
              HasSubstr(R"(did you mean "status"?)"));
  EXPECT_THAT(errors("", "{fault: change-object, object: {" + web + "}, patch: {spec: {paused: true, replica: 0}}}"),
              HasSubstr(R"(patch.spec: unknown field "replica")"));
  EXPECT_THAT(errors("", "{fault: tampered-read, resource: pods, patch: {status: {phaes: Failed}}}"),
              HasSubstr(R"(patch.status: unknown field "phaes")"));
  EXPECT_EQ(errors("", "{fault: change-object, object: {" + web + "}, patch: {metadata: {labels: {a: b}}}}"), "");
}

TEST_F(FieldCheckTest, KnowsCustomKindsFromTheExperimentAndFromTheServer) {
  const std::string typo = "self.status.?erors.orValue(0) == 0";
  const std::string sound = "self.status.?errors.orValue(0) == 0 && self.spec.anything && has(self.metadata.labels)";
  const std::string objects = "objects: [" + std::string(kWidgetDefinition) + "]";
  EXPECT_THAT(Errors(Parse(kWidgetProbe, typo, objects)), HasSubstr(R"(did you mean "errors"?)"));
  EXPECT_EQ(Errors(Parse(kWidgetProbe, sound, objects)), "");

  EXPECT_EQ(Errors(Parse(kWidgetProbe, typo)), "") << "an operator may still install the kind";
  fixtures::Applier applier(cluster_);
  ASSERT_TRUE(applier.Apply(*api::ParseYaml(kWidgetDefinition)).ok());
  ASSERT_TRUE(
      applier.Apply(*api::ParseYaml("{apiVersion: example.com/v1, kind: Widget, metadata: {name: a}, status: {}}"))
          .ok());
  const ExperimentResult result = PlayExperiment(Parse(kWidgetProbe, typo), cluster_, {});
  EXPECT_EQ(result.outcome, reports::Outcome::kInconclusive);
  EXPECT_THAT(result.message, HasSubstr(R"(did you mean "errors"?)"));
  EXPECT_THAT(Errors(Parse(kWidgetProbe, typo)), HasSubstr(R"(did you mean "errors"?)"));
  EXPECT_EQ(Errors(Parse(kWidgetProbe, sound)), "");
}

TEST_F(FieldCheckTest, ChecksTheObjectThatAPathReturns) {
  const auto run = [&](const std::string& expect) {
    return PlayExperiment(Parse("path: /api/v1/namespaces/default", expect), cluster_, {});
  };
  EXPECT_THAT(run("!has(self.metadata.deletionTimestmap)").message, HasSubstr("did you mean"));
  EXPECT_EQ(run("!has(self.metadata.deletionTimestamp)").outcome, reports::Outcome::kPass);
}

}  // namespace
}  // namespace kp::chaos
