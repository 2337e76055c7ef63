#include "chaos/experiments/runner/plan/idle_fields.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "chaos/experiments/runner/plan/experiment.h"
#include "chaos/experiments/runner/plan/experiment_library.h"
#include "reference/api/codecs/yaml.h"

namespace kp::chaos {
namespace {

using fixtures::Backend;
using ::testing::HasSubstr;
using Cases = std::vector<std::pair<std::string, std::string>>;

Experiment WithFault(const std::string& fault) {
  auto experiment = Experiment::Parse(
      "{apiVersion: chaos.kubeproof/v1, kind: Experiment, metadata: {name: x}, spec: {steadyState: [{name: a, path: "
      "/readyz}], faults: [{fault: " +
      fault + "}]}}");
  CHECK(experiment.ok()) << fault << ": " << experiment.status().message();
  return *std::move(experiment);
}

std::string RefusalOf(const Experiment& experiment, Backend backend) {
  return CheckIdleFields(experiment.idle_fields, backend).message();
}

TEST(IdleFields, EmptyValuesAreRefusedEverywhere) {
  for (const auto& [fault, refusal] :
       Cases{{"full-disk, objects: {}, folder: /data, size: 0", "size: must be greater than 0"},
             {"full-disk, objects: {}, folder: /data, size: 0Mi", "size: must be greater than 0"},
             {"cpu, objects: {}, size: '0'", "size: must be greater than 0"},
             {"fail-pods, objects: {}, for: 0s", "for: must be greater than 0"},
             {"delete-pods, objects: {selector: null}", "objects.selector: has no value"},
             {"partition, objects: {}, peer: ''", "peer: must not be empty"},
             {"kill, objects: {container: ''}", "objects.container: must not be empty"},
             {"delete-pods, objects: {namespace: ''}", "objects.namespace: must not be empty"}}) {
    EXPECT_THAT(RefusalOf(WithFault(fault), Backend::kSim), HasSubstr("spec.faults[0]." + refusal)) << fault;
  }
}

TEST(IdleFields, AreRefusedOnClustersOfUsersAndShownElsewhere) {
  for (const auto& [fault, field] : Cases{{"delete-pods, objects: {container: proxy}", "objects.container"},
                                          {"cpu, objects: {kind: Node, container: proxy}", "objects.container"},
                                          {"loss, objects: {container: proxy}", "objects.container"},
                                          {"partition, objects: {}, peers: {selector: ' '}", "peers.selector"},
                                          {"drain, objects: {namespace: shop}", "objects.namespace"},
                                          {"drain, objects: {kind: Pod}", "objects.kind"},
                                          {"partition, target: kubelet-node-1, port: 80", "port"},
                                          {"kill, target: all, count: 2", "count"},
                                          {"server-error, count: 3", "count"},
                                          {"kill, probability: 0.1", "probability"},
                                          {"stall-disk, amount: 10ms", "amount"},
                                          {"compact, target: one", "target"}}) {
    const Experiment experiment = WithFault(fault);
    EXPECT_THAT(RefusalOf(experiment, Backend::kRemote), HasSubstr("spec.faults[0]." + field + ": ")) << fault;
    EXPECT_EQ(RefusalOf(experiment, Backend::kProcess), "") << fault;
    EXPECT_THAT(experiment.about, HasSubstr("ignored: spec.faults[0]." + field)) << fault;
  }
}

TEST(IdleFields, DefaultsAreShownButNeverRefused) {
  for (const char* fault : {"delete-pods, objects: {selector: ''}", "kill, target: all, count: 1"}) {
    const Experiment experiment = WithFault(fault);
    EXPECT_EQ(RefusalOf(experiment, Backend::kRemote), "") << fault;
    EXPECT_THAT(experiment.about, HasSubstr("ignored: ")) << fault;
  }
}

TEST(IdleFields, TheLibraryAndTheFilesThatRepeatARunHaveNone) {
  std::vector<Experiment> experiments = {WithFault("partition, objects: {kind: Node}, peers: {kind: Node}")};
  for (const auto& [name, text] : Library()) experiments.push_back(*Experiment::Parse(text));
  for (const Experiment& experiment : experiments) {
    EXPECT_EQ(RefusalOf(experiment, Backend::kRemote), "") << experiment.name;
    const auto again = Experiment::Parse(api::ToYaml(experiment.With(experiment.faults, 7)));
    ASSERT_TRUE(again.ok()) << again.status().message();
    EXPECT_EQ(RefusalOf(*again, Backend::kRemote), "") << experiment.name;
  }
}

}  // namespace
}  // namespace kp::chaos
