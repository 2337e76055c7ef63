#include <gtest/gtest.h>

#include "reference/api/codecs/json.h"
#include "reference/apiserver/kinds/storage/storage_rules.h"

namespace kp::apiserver {
namespace {

using api::Value;

// "FIELD REASON", one a line.
std::string Complaints(const std::string& spec) {
  const Value read = *api::ParseJson("{" + spec + "}");
  api::FieldCauses causes;
  CheckVolumeSource(read, causes);
  std::string text;
  for (const api::FieldCause& cause : causes) {
    text += cause.field + " " + cause.reason.substr(std::string_view("FieldValue").size()) + "\n";
  }
  return text;
}

// What kubernetes pkg/apis/core/validation says of each kind of storage.
TEST(VolumeSources, HaveRulesOfTheirOwn) {
  const std::string long_text(65, 'a');
  const struct {
    std::string spec;
    std::string_view complaints;
  } cases[] = {
      {R"("awsElasticBlockStore": {"volumeID": "v", "partition": 255})", ""},
      {R"("awsElasticBlockStore": {"volumeID": "v", "partition": 256})",
       "spec.awsElasticBlockStore.partition Invalid\n"},
      {R"("gcePersistentDisk": {"pdName": "d", "partition": -1})", "spec.persistentDisk.partition Invalid\n"},
      {R"("glusterfs": {"endpoints": "e", "path": "p", "endpointsNamespace": "a.b"})",
       "spec.glusterfs.endpointsNamespace Invalid\n"},
      {R"("flocker": {"datasetName": "a"})", ""},
      {R"("flocker": {})", "spec.flocker Required\n"},
      {R"("flocker": {"datasetName": "a", "datasetUUID": "b"})", "spec.flocker Invalid\n"},
      {R"("flocker": {"datasetName": "a/b"})", "spec.flocker.datasetName Invalid\n"},
      {R"("quobyte": {"registry": "a:1,b:2", "volume": "v"})", ""},
      {R"("quobyte": {"registry": "a:1,b", "volume": "v"})", "spec.quobyte.registry Invalid\n"},
      {R"("quobyte": {"registry": "a:1", "volume": "v", "tenant": ")" + long_text + R"("})",
       "spec.quobyte.tenant Required\n"},
      {R"("azureFile": {"secretName": "s", "shareName": "s"})", ""},
      {R"("azureFile": {"secretName": "s", "shareName": "s", "secretNamespace": ""})",
       "spec.azureFile.secretNamespace Required\n"},
      {R"("azureDisk": {"diskURI": "/subscriptions/a", "cachingMode": "None", "kind": "Managed"})", ""},
      {R"("azureDisk": {"diskURI": "https://a", "cachingMode": "None", "kind": "Shared"})", ""},
      {R"("azureDisk": {"diskURI": "https://a", "cachingMode": "Some", "kind": "Managed"})",
       "spec.azureDisk.cachingMode NotSupported\nspec.azureDisk.diskURI NotSupported\n"},
      {R"("scaleIO": {"gateway": "g"})", "spec.scaleIO.volumeName Required\n"},
      {R"("storageos": {"volumeName": "a", "volumeNamespace": "b", "secretRef": {"name": "s", "namespace": "n"}})", ""},
      {R"("storageos": {"volumeNamespace": "a.b", "secretRef": {"name": "s"}})",
       "spec.storageos.volumeName Required\nspec.storageos.volumeNamespace Invalid\n"
       "spec.storageos.secretRef.namespace Required\n"},
      {R"("cinder": {"volumeID": "v", "secretRef": {"namespace": "n"}})", "spec.cinder.secretRef.name Required\n"},
      {R"("fc": {"targetWWNs": ["a"], "lun": 255})", ""},
      {R"("fc": {"targetWWNs": ["a"], "lun": 256})", "spec.fc.lun Invalid\n"},
      {R"("fc": {"targetWWNs": ["a"], "wwids": ["b"], "lun": 0})", "spec.fc.targetWWNs Invalid\n"},
      {R"("fc": {"wwids": ["b"]})", ""},
      {R"("flexVolume": {"driver": "a/b", "options": {"a.kubernetes.io/x": "1", "a/x": "1"}})",
       "spec.flexVolume.options[a.kubernetes.io/x] Invalid\n"},
      {R"("csi": {"driver": ")" + long_text + R"(", "volumeHandle": "h"})", "spec.csi.driver TooLong\n"},
      {R"("csi": {"driver": "d", "volumeHandle": "h", "nodeExpandSecretRef": {"name": "a b", "namespace": "n"}})",
       "spec.csi.nodeExpandSecretRef.name Invalid\n"},
      {R"("hostPath": {"path": "/a..b"})", ""},
      {R"("nfs": {"server": "a", "path": "/"}, "cephfs": {"monitors": ["a"]})", "spec.cephfs Forbidden\n"},
  };
  for (const auto& [spec, complaints] : cases) EXPECT_EQ(Complaints(spec), complaints) << spec;
}

// RFC 3720 3.2.6.3
TEST(VolumeSources, IscsiNamesAreOfThreeKinds) {
  const std::string sixteen(16, 'f');
  const struct {
    std::string name;
    bool sound;
  } cases[] = {
      {"iqn.2001-04.com.example:storage", true},
      {"iqn.2001-04.com.example:storage:disk", true},
      {"iqn.2001-04.com.example", false},
      {"iqn.2001-04.com.example:", false},
      {"iqn.2001-4.com.example:a", false},
      {"iqn.2001-04:a", false},
      {"iqn.2001-04.com.example:a b", false},
      {"eui." + sixteen, true},
      {"eui." + sixteen + "f", false},
      {"eui." + sixteen.substr(1) + "-", false},
      {"naa." + sixteen + sixteen, true},
      {"naa." + sixteen, false},
      {"target", false},
  };
  for (const auto& [name, sound] : cases) {
    const std::string portal = R"("iscsi": {"targetPortal": "192.0.2.1", "iqn": )";
    EXPECT_EQ(Complaints(portal + "\"" + name + "\"}").empty(), sound) << name;
    const std::string initiator = portal + R"("iqn.2001-04.com.example:a", "initiatorName": ")" + name + "\"}";
    EXPECT_EQ(Complaints(initiator), sound ? "" : "spec.iscsi.initiatorname Invalid\n") << name;
  }
}

TEST(VolumeSources, ASecretForChapHasAName) {
  const std::string iscsi = R"("iscsi": {"targetPortal": "192.0.2.1", "iqn": "iqn.2001-04.com.example:a", )";
  for (const char* chap : {R"("chapAuthDiscovery": true)", R"("chapAuthSession": true)"}) {
    EXPECT_EQ(Complaints(iscsi + chap + "}"), "spec.iscsi.secretRef Required\n");
    EXPECT_EQ(Complaints(iscsi + chap + R"(, "secretRef": {}})"), "spec.iscsi.secretRef.name Required\n");
    EXPECT_EQ(Complaints(iscsi + chap + R"(, "secretRef": {"name": "s"}})"), "");
  }
}

}  // namespace
}  // namespace kp::apiserver
