#include "reference/apiserver/kinds/feature_gates.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/api/codecs/yaml.h"

namespace kp::apiserver {
namespace {

using api::Value;
using testing::Contains;
using testing::ElementsAre;
using testing::Not;

Value GatedPod(const std::string& container, const std::string& spec = "hostname: h") {
  return *api::ParseYaml("spec: {containers: [{" + container + "}], " + spec + "}");
}

Value Admitted(const std::vector<std::string>& enabled, const Value& pod, const Value& old = {}) {
  return WithoutDisabledFields(api::BuiltinKind("", "v1", "Pod"), enabled, pod, old);
}

TEST(FeatureGates, EachGatedFieldExistsAndNeedsItsGate) {
  for (const GatedField& gated : GatedFields()) {
    api::Kind kind;
    for (const auto& [name, message] : api::BuiltinRegistry().messages()) {
      if (message->name == gated.type) kind.message = message.get();
    }
    ASSERT_NE(kind.message, nullptr) << gated.type;
    const Value object = Value().With(gated.field, 1);
    EXPECT_TRUE(WithoutDisabledFields(kind, {}, object, {}).empty()) << gated.type << "." << gated.field;
    EXPECT_EQ(WithoutDisabledFields(kind, {std::string(gated.gate)}, object, {}), object);
  }
}

TEST(FeatureGates, AnEmptiedLifecycleIsRemovedButAVolumeSourceStays) {
  EXPECT_EQ(Admitted({}, GatedPod("name: a, lifecycle: {stopSignal: SIGINT}", "volumes: [{emptyDir: {mode: 1}}]")),
            GatedPod("name: a", "volumes: [{emptyDir: {}}]"));
}

TEST(FeatureGates, AStoredObjectKeepsOnlyTheGatesThatItUses) {
  const std::string changed = "name: b, lifecycle: {stopSignal: SIGHUP}";
  const Value old = GatedPod("name: a, lifecycle: {stopSignal: SIGINT}");
  EXPECT_EQ(Admitted({}, GatedPod(changed, "hostname: h, schedulingGroup: {}"), old), GatedPod(changed));
}

TEST(FeatureGates, ParsesTheSettingsOfKubernetes) {
  const FeatureGates gates = *ParseFeatureGates({"kube:ContainerStopSignals=True", "Other=false", "AllBeta=1"});
  EXPECT_THAT(gates.enabled, ElementsAre("ContainerStopSignals", "GenericWorkload"));
  EXPECT_THAT(gates.unsupported, ElementsAre("Other=false"));
  EXPECT_THAT(ParseFeatureGates({"H2CContainerProbe=false", "AllAlpha=true"})->enabled,
              testing::AllOf(Contains("ContainerStopSignals"), Not(Contains("H2CContainerProbe"))));
  for (const char* malformed : {"ContainerStopSignals", "ContainerStopSignals=yes"}) {
    EXPECT_FALSE(ParseFeatureGates({malformed}).ok()) << malformed;
  }
}

}  // namespace
}  // namespace kp::apiserver
