#include "reference/apiserver/kinds/core/pod/pod_volumes.h"

#include "reference/apiserver/kinds/test_rules.h"

namespace kp::apiserver {
namespace {

// Of a container in a pod with a folder "v", an image "i", a claim "d" and an ephemeral volume "e".
std::string UseComplaints(const std::string& fields) {
  const api::Value spec = FromYaml(
      "volumes: [{name: v, emptyDir: {}}, {name: i, image: {reference: a}}, "
      "{name: d, persistentVolumeClaim: {claimName: a}}, {name: e, ephemeral: {}}]\n"
      "containers: [{name: c, image: b, " +
      fields + "}]");
  return Listed(CheckPodSpec(spec, "spec"), "spec.containers[0].");
}

// Of a volume "v" with this source, in the pod "p".
std::string VolumeComplaints(const std::string& source) {
  return Listed(CheckPodSpec(FromYaml("volumes: [{name: v, " + source + "}]"), "spec", "p"), "spec.volumes[0].");
}

TEST(PodMounts, BelongToTheNodeOnlyWithPrivileges) {
  const std::string both = "volumeMounts: [{name: v, mountPath: /a, mountPropagation: Bidirectional}]";
  EXPECT_EQ(UseComplaints("securityContext: {privileged: true}, " + both), "");
  EXPECT_EQ(UseComplaints(both), "volumeMounts.mountPropagation Forbidden");
}

TEST(PodMounts, HaveOptionsThatGoTogether) {
  const auto judge = [](const std::string& fields) {
    return UseComplaints("volumeMounts: [{name: v, mountPath: /a, " + fields + "}]");
  };
  const std::string forbidden = "volumeMounts.recursiveReadOnly Forbidden";
  ExpectComplaints(judge, {{"recursiveReadOnly: Disabled", ""},
                           {"recursiveReadOnly: IfPossible", forbidden},
                           {"readOnly: true, recursiveReadOnly: Enabled", ""},
                           {"readOnly: true, recursiveReadOnly: Enabled, mountPropagation: None", ""},
                           {"readOnly: true, recursiveReadOnly: Enabled, mountPropagation: HostToContainer", forbidden},
                           {"bindMountOptions: [noexec, nosuid, nodev]", ""},
                           {"bindMountOptions: [sync]", "volumeMounts[0].bindMountOptions[0] NotSupported"}});
  EXPECT_EQ(UseComplaints("volumeMounts: [{name: i, mountPath: /a}]"), "");
  EXPECT_EQ(UseComplaints("volumeMounts: [{name: x, mountPath: /a, bindMountOptions: [noexec]}]"),
            "volumeMounts[0].name NotFound");
}

TEST(PodMounts, AreNoDevices) {
  ExpectComplaints(UseComplaints,
                   {{"volumeDevices: [{name: e, devicePath: /a}]", ""},
                    {"volumeMounts: [{name: d, mountPath: /a}], volumeDevices: [{name: d, devicePath: /b}]",
                     "volumeMounts[0].name Invalid, volumeDevices[0].name Invalid"},
                    {"volumeMounts: [{name: v, mountPath: /a}], volumeDevices: [{name: d, devicePath: /a}]",
                     "volumeMounts[0].mountPath Invalid, volumeDevices[0].devicePath Invalid"}});
}

TEST(PodVolumes, FilesStayInTheirFolder) {
  const auto judge = [](const std::string& path) {
    return VolumeComplaints("configMap: {name: m, items: [{key: a, path: " + path + "}]}");
  };
  const std::string invalid = "configMap.items[0].path Invalid";
  ExpectComplaints(
      judge,
      {{"a/b..c", ""}, {"..a", invalid}, {"../a", invalid}, {"/a", invalid}, {"/../a", invalid + ", " + invalid}});
  EXPECT_EQ(VolumeComplaints("secret: {secretName: s, items: [{key: a, path: ../a}]}"), "secret.items[0].path Invalid");
}

TEST(PodVolumes, AFileHoldsOneThingOfThePod) {
  const auto judge = [](const std::string& fields) {
    return VolumeComplaints("downwardAPI: {items: [{fieldRef: {apiVersion: v1, fieldPath: metadata.name}, " + fields +
                            "}]}");
  };
  ExpectComplaints(judge,
                   {{"path: a, mode: 511, user: 2147483647", ""},
                    {"path: a, mode: 512", "downwardAPI.mode Invalid"},
                    {"path: a, mode: -1", "downwardAPI.mode Invalid"},
                    {"path: a, user: 2147483648", "downwardAPI.user Invalid"},
                    {"path: a, user: -1", "downwardAPI.user Invalid"},
                    {"path: ../a", "downwardAPI.path Invalid"},
                    {"path: a, resourceFieldRef: {containerName: c, resource: limits.cpu}", "downwardAPI Invalid"}});
}

TEST(PodVolumes, EphemeralOnesMakeAClaim) {
  const std::string spec = "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1}}}";
  EXPECT_EQ(VolumeComplaints("ephemeral: {volumeClaimTemplate: {metadata: {name: a, labels: {a: b}, annotations: "
                             "{a: b}}, " +
                             spec + "}}"),
            "ephemeral.volumeClaimTemplate.metadata.name Forbidden");
  const auto of_pod = [](const std::string& pod, const std::string& volumes) {
    return Listed(CheckPodSpec(FromYaml("volumes: [" + volumes + "]"), "spec", pod), "spec.");
  };
  EXPECT_EQ(of_pod(std::string(251, 'a'), "{name: v, ephemeral: {}}"), "");
  EXPECT_EQ(of_pod(std::string(252, 'a'), "{name: v, ephemeral: {}}"), "volumes[0].name Invalid");
  EXPECT_EQ(of_pod("p", "{ephemeral: {}}"), "") << "that is the schema's";
  const std::string claim = "{name: d, persistentVolumeClaim: {claimName: p-v}}, ";
  EXPECT_EQ(of_pod("p", claim + "{name: v, ephemeral: {}}"), "volumes[0].persistentVolumeClaim.claimName Invalid");
  EXPECT_EQ(of_pod("p", claim + "{name: v, emptyDir: {}}"), "");
}

// Source: kubernetes pkg/apis/core/validation, the function of each kind of storage.
TEST(PodVolumes, OfStorageSystemsHaveRulesOfTheirOwn) {
  const std::string wide(64, 'a');
  const std::string wider(65, 'a');
  ExpectComplaints(
      VolumeComplaints,
      {{"cinder: {volumeID: a, secretRef: {}}", "cinder.secretRef.name Required"},
       {"storageos: {volumeName: a, secretRef: {}}", "storageos.secretRef.name Required"},
       {"csi: {driver: a, nodePublishSecretRef: {}}", "csi.nodePublishSecretRef.name Required"},
       {"rbd: {monitors: [a], image: b, secretRef: {}}", ""},
       {"csi: {driver: A." + wide.substr(3) + "}", ""},
       {"csi: {driver: " + wide + "}", "csi.driver TooLong"},
       {"csi: {driver: a, nodePublishSecretRef: {name: A}}", "csi.name Invalid"},
       {"flocker: {datasetName: a}", ""},
       {"flocker: {datasetUUID: a}", ""},
       {"flocker: {}", "flocker Required"},
       {"flocker: {datasetName: a, datasetUUID: b}", "flocker Invalid"},
       {"flocker: {datasetName: a/b}", "flocker.datasetName Invalid"},
       {"quobyte: {volume: v}", ""},
       {"quobyte: {volume: v, registry: 'a:1,b:2', tenant: " + wide + "}", ""},
       {"quobyte: {volume: v, registry: 'a:1,b', tenant: " + wider + "}",
        "quobyte.tenant Required, quobyte.registry Invalid"},
       {"storageos: {}", "storageos.volumeName Required"},
       {"storageos: {volumeName: A}", "storageos.volumeName Invalid"},
       {"storageos: {volumeName: a, volumeNamespace: A}", "storageos.volumeNamespace Invalid"},
       {"azureDisk: {kind: Managed, diskURI: /subscriptions/a}", ""},
       {"azureDisk: {kind: Managed, diskURI: 'https://a'}", "azureDisk.diskURI NotSupported"},
       {"azureDisk: {kind: Shared, diskURI: 'https://a'}", ""},
       {"gitRepo: {repository: a, directory: ../b}", "gitRepo.directory Invalid"},
       {"flexVolume: {driver: a/b, options: {notkubernetes.io/a: b}}", ""},
       {"flexVolume: {driver: a/b, options: {A.Kubernetes.io/a: b}}", "flexVolume.options[A.Kubernetes.io/a] Invalid"},
       {"fc: {wwids: [a]}", ""},
       {"fc: {targetWWNs: [a], wwids: [b], lun: 255}", "fc.targetWWNs Invalid"},
       {"fc: {targetWWNs: [a], lun: 256}", "fc.lun Invalid"},
       {"fc: {targetWWNs: [a], lun: -1}", "fc.lun Invalid"}});
}

TEST(PodVolumes, IscsiMayLogInAndHaveANameOfItsOwn) {
  const auto judge = [](const std::string& fields) {
    return VolumeComplaints("iscsi: {iqn: 'iqn.2001-04.com.example:a', " + fields + "}");
  };
  const std::string name = ", initiatorName: 'iqn.2001-04.com.example:b'";
  const std::string portal(62, 'p');  // with "v:" it is 64
  ExpectComplaints(judge, {{"targetPortal: p, chapAuthDiscovery: true", "iscsi.secretRef Required"},
                           {"targetPortal: p, chapAuthSession: true", "iscsi.secretRef Required"},
                           {"targetPortal: p, chapAuthSession: true, secretRef: {name: s}", ""},
                           {"targetPortal: p, initiatorName: b", "iscsi.initiatorname Invalid"},
                           {"targetPortal: " + portal + name, ""},
                           {"targetPortal: p" + portal, ""},
                           {"targetPortal: p" + portal + name, "name Invalid"}});
}

}  // namespace
}  // namespace kp::apiserver
