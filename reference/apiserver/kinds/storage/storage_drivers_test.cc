#include <gtest/gtest.h>

#include "reference/apiserver/kinds/test_rules.h"

namespace kp::apiserver {
namespace {

using api::Value;

constexpr char kGroup[] = "storage.k8s.io";

// "old / new", each the fields of a spec.
std::string Changed(const char* kind, const std::string& given) {
  const size_t slash = given.find(" / ");
  const auto object = [](const std::string& fields) { return FromYaml("spec: {" + fields + "}"); };
  return Listed(HooksFor(kind, kGroup).validate_update(object(given.substr(slash + 3)), object(given.substr(0, slash))),
                "spec.");
}

TEST(CsiDriver, SaysWhatItNeeds) {
  const auto judge = [](const std::string& fields) {
    return Listed(HooksFor("CSIDriver", kGroup).validate(FromYaml("spec: {" + fields + "}")), "spec.");
  };
  ExpectComplaints(
      judge, {{"fsGroupPolicy: File", ""},
              {"fsGroupPolicy: Files", "fsGroupPolicy NotSupported"},
              {"volumeLifecycleModes: [Persistent, Ephemeral]", ""},
              {"volumeLifecycleModes: [Eternal]", "volumeLifecycleModes NotSupported"},
              {"tokenRequests: [{audience: a, expirationSeconds: 600}]", ""},
              {"tokenRequests: [{audience: a, expirationSeconds: 599}]", "tokenRequests[0].expirationSeconds Invalid"},
              {"tokenRequests: [{audience: a}, {audience: a}]", "tokenRequests[1].audience Duplicate"},
              {"nodeAllocatableUpdatePeriodSeconds: 9", "nodeAllocatableUpdatePeriodSeconds Invalid"},
              {"serviceAccountTokenInSecrets: true", "serviceAccountTokenInSecrets Invalid"}});
  const auto change = [](const std::string& given) { return Changed("CSIDriver", given); };
  ExpectComplaints(change, {{"attachRequired: true / attachRequired: true, podInfoOnMount: true", ""},
                            {"attachRequired: true / attachRequired: false", "attachedRequired Invalid"},
                            {"volumeLifecycleModes: [a] / volumeLifecycleModes: [b]", "volumeLifecycleModes Invalid"}});
}

// Source: kubernetes pkg/registry/storage/csidriver/strategy.go.
TEST(CsiDriver, CountsItsChangesFromZero) {
  const Value old = FromYaml("{metadata: {name: a}, spec: {podInfoOnMount: false}}");
  const auto generation = [&old](const Value& object) {
    return (*HooksFor("CSIDriver", kGroup).admit_update({}, object, old))["metadata"]["generation"].AsInt();
  };
  EXPECT_EQ(generation(old), 0);
  EXPECT_EQ(generation(old.With({"spec", "podInfoOnMount"}, true)), 1);
}

TEST(CsiNode, ListsDrivers) {
  const auto judge = [](const std::string& driver) {
    const Value node = FromYaml("spec: {drivers: [{nodeID: a, " + driver + "}]}");
    return Listed(HooksFor("CSINode", kGroup).validate(node), "spec.drivers[0]");
  };
  ExpectComplaints(judge, {{"name: Example.com", ""},
                           {"name: a_b", ".name Invalid"},
                           {"name: a, topologyKeys: [x.com/zone]", ""},
                           {"name: a, topologyKeys: [zone, zone]", " Duplicate"},
                           {"name: a, allocatable: {count: -1}", ".allocatable.count Invalid"}});
  const auto change = [](const std::string& given) { return Changed("CSINode", given); };
  const std::string driver = "drivers: [{name: a, nodeID: ";
  ExpectComplaints(change, {{driver + "b}] / " + driver + "b, allocatable: {count: 1}}]", ""},
                            {driver + "b}] / " + driver + "c}]", "drivers Invalid"},
                            {driver + "b}] / drivers: []", ""}});
}

TEST(VolumeAttachment, IsAboutOneVolume) {
  const auto judge = [](const std::string& fields) {
    const Value attachment = FromYaml("{spec: {attacher: a, nodeName: b, source: {" + fields + "}}");
    return Listed(HooksFor("VolumeAttachment", kGroup).validate(attachment), "spec.");
  };
  ExpectComplaints(judge, {{"persistentVolumeName: a}", ""},
                           {"}", "source Required"},
                           {"persistentVolumeName: a, inlineVolumeSpec: {}}", "source Forbidden"},
                           {"persistentVolumeName: A}", "source.persistentVolumeName Invalid"}});
}

TEST(VolumeAttributesClass, NeverChanges) {
  const auto change = [](const std::string& given) {
    const size_t slash = given.find(" / ");
    return Listed(HooksFor("VolumeAttributesClass", kGroup)
                      .validate_update(FromYaml("{" + given.substr(slash + 3) + "}"),
                                       FromYaml("{" + given.substr(0, slash) + "}")));
  };
  ExpectComplaints(change, {{"driverName: a / driverName: a", ""},
                            {"driverName: a / driverName: b", "driverName Forbidden"},
                            {"parameters: {a: b} / parameters: {a: c}", "parameters Forbidden"}});
  EXPECT_EQ(Listed(HooksFor("VolumeAttributesClass", kGroup).validate(FromYaml("driverName: a"))),
            "parameters Required");
}

TEST(StorageVersionMigration, EndsOnce) {
  const auto judge = [](const std::string& given) {
    const size_t slash = given.find(" / ");
    const auto migration = [](const std::string& type) {
      return FromYaml("{spec: {}, status: {conditions: [{type: " + type +
                      ", status: 'True', reason: Known, lastTransitionTime: x}]}}");
    };
    return Listed(HooksFor("StorageVersionMigration", "storagemigration.k8s.io")
                      .validate_status(migration(given.substr(slash + 3)), migration(given.substr(0, slash))));
  };
  ExpectComplaints(judge, {{"Running / Succeeded", ""},
                           {"Succeeded / Succeeded", ""},
                           {"Succeeded / Running", "status.conditions Invalid"},
                           {"Failed / Running", "status.conditions Invalid"}});
}

}  // namespace
}  // namespace kp::apiserver
