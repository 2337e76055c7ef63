#include "conformance/behaviour.h"
#include "conformance/behaviours/validation/pods.h"

namespace kp::conformance {

using client::kPods;

namespace {

Value WithVolumes(std::string_view volumes) { return PodWith(In(R"({"volumes": [%]})", volumes)); }
Value Holding(std::string_view source) { return WithVolumes(In(R"({"name": "v", %})", source)); }
Value Projecting(std::string_view sources) { return Holding(In(R"("projected": {"sources": [%]})", sources)); }

}  // namespace

BEHAVIOUR("validation/pods/volumes") {
  const std::string first = "spec.volumes[0]";
  ExpectAccepted(t, kPods,
                 {{"nothing said", WithVolumes(R"({"name": "v"})")},
                  {"an empty folder", Holding(R"("emptyDir": {"medium": "Memory", "sizeLimit": "0"})")},
                  {"a folder of the node", Holding(R"("hostPath": {"path": "/a..b", "type": "DirectoryOrCreate"})")},
                  {"a secret that need not be there", Holding(R"("secret": {"secretName": "a", "optional": true})")},
                  {"a claim", Holding(R"("persistentVolumeClaim": {"claimName": "a"})")}});
  t.Cite("62903e4f10");
  ExpectRefused(
      t, kPods,
      {{"no name", WithVolumes(R"({"emptyDir": {}})"), first + ".name", kRequired},
       {"a name in capitals", WithVolumes(R"({"name": "A", "emptyDir": {}})"), first + ".name"},
       {"one name for two", WithVolumes(R"({"name": "v", "emptyDir": {}}, {"name": "v", "emptyDir": {}})"),
        "spec.volumes[1].name", kDuplicate},
       {"two sources", Holding(R"("emptyDir": {}, "configMap": {"name": "a"})"), first + ".configMap", kForbidden},
       {"a negative amount", Holding(R"("emptyDir": {"sizeLimit": "-1"})"), first + ".emptyDir.sizeLimit", kForbidden},
       {"no folder of the node", Holding(R"("hostPath": {})"), first + ".hostPath.path", kRequired},
       {"a hostPath with ..", Holding(R"("hostPath": {"path": "/a/../b"})"), first + ".hostPath.path"},
       {"an unknown thing of the node", Holding(R"("hostPath": {"path": "/a", "type": "Pipe"})"),
        first + ".hostPath.type", kNotSupported},
       {"no secret", Holding(R"("secret": {})"), first + ".secret.secretName", kRequired},
       {"no map", Holding(R"("configMap": {})"), first + ".configMap.name", kRequired},
       {"no claim", Holding(R"("persistentVolumeClaim": {})"), first + ".persistentVolumeClaim.claimName", kRequired},
       {"the claim of an ephemeral volume", WithVolumes(R"({"name": "v", "persistentVolumeClaim": {"claimName": "a-e"}},
                       {"name": "e", "ephemeral": {"volumeClaimTemplate": {"spec": {
                          "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1"}}}}}})"),
        first + ".persistentVolumeClaim.claimName"},
       {"an ephemeral volume of no size", Holding(R"("ephemeral": {"volumeClaimTemplate": {"spec": {
            "accessModes": ["ReadWriteOnce"]}}})"),
        first + ".ephemeral.volumeClaimTemplate.spec.resources[storage]", kRequired},
       {"an ephemeral volume of one pod and of others", Holding(R"("ephemeral": {"volumeClaimTemplate": {"spec": {
            "accessModes": ["ReadWriteOncePod", "ReadWriteOnce"], "resources": {"requests": {"storage": "1"}}}}})"),
        first + ".ephemeral.volumeClaimTemplate.spec.accessModes", kForbidden}});
}

BEHAVIOUR("validation/pods/files-of-volumes") {
  const std::string first = "spec.volumes[0]";
  const std::string item = first + ".configMap.items[0]";
  constexpr char kItem[] = R"("configMap": {"name": "a", "items": [{%}]})";
  constexpr char kFile[] = R"("downwardAPI": {"items": [{%}]})";
  ExpectAccepted(t, kPods,
                 {{"a file in a folder", Holding(In(kItem, R"("key": "a", "path": "b/..c", "mode": 511)"))},
                  {"all labels", Holding(In(kFile, R"("path": "a", "fieldRef": {"fieldPath": "metadata.labels"})"))},
                  {"a limit", Holding(In(kFile, R"("path": "a", "resourceFieldRef": {
                      "containerName": "c", "resource": "limits.cpu"})"))}});
  t.Cite("088a3c94d7 1245648807 656f445905 af2ead647b b2f1be0115 c303e6fac4 ca8f914385");
  ExpectRefused(
      t, kPods,
      {{"no key", Holding(In(kItem, R"("path": "a")")), item + ".key", kRequired},
       {"no path", Holding(In(kItem, R"("key": "a")")), item + ".path", kRequired},
       {"a path from the root", Holding(In(kItem, R"("key": "a", "path": "/b")")), item + ".path"},
       {"a path that leads out", Holding(In(kItem, R"("key": "a", "path": "b/../../c")")), item + ".path"},
       {"a path of the kubelet", Holding(In(kItem, R"("key": "a", "path": "..data")")), item + ".path"},
       {"more bits than there are", Holding(In(kItem, R"("key": "a", "path": "b", "mode": 512)")), item + ".mode"},
       {"more bits for all", Holding(R"("secret": {"secretName": "a", "defaultMode": 512})"),
        first + ".secret.defaultMode"},
       {"a field without a path", Holding(In(kFile, R"("fieldRef": {"fieldPath": "metadata.name"})")),
        first + ".downwardAPI.path", kRequired},
       {"a file of nothing", Holding(In(kFile, R"("path": "a")")), first + ".downwardAPI", kRequired},
       {"a field that may change", Holding(In(kFile, R"("path": "a", "fieldRef": {"fieldPath": "status.podIP"})")),
        first + ".downwardAPI.fieldRef.fieldPath", kNotSupported},
       {"a resource without a container",
        Holding(In(kFile, R"("path": "a", "resourceFieldRef": {"resource": "limits.cpu"})")),
        first + ".downwardAPI.resourceFieldRef.containerName", kRequired}});
}

BEHAVIOUR("validation/pods/projected-volumes") {
  const std::string volume = "spec.volumes[0].projected";
  constexpr char kMap[] = R"({"configMap": {"name": "a", "items": [{"key": "a", "path": "%"}]}})";
  ExpectAccepted(t, kPods,
                 {{"two files of two maps", Projecting(In(kMap, "a") + ", " + In(kMap, "b"))},
                  {"all of two maps", Projecting(R"({"configMap": {"name": "a"}}, {"configMap": {"name": "a"}})")},
                  {"a token", Projecting(R"({"serviceAccountToken": {"path": "a", "expirationSeconds": 600}})")}});
  t.Cite("ebde0e561d");
  ExpectRefused(
      t, kPods,
      {{"one file of two maps", Projecting(In(kMap, "a") + ", " + In(kMap, "a")), volume},
       {"one source of two", Projecting(R"({"configMap": {"name": "a"}, "secret": {"name": "a"}})"),
        volume + ".sources[0]", kForbidden},
       {"no secret", Projecting(R"({"secret": {}})"), volume + ".sources[0].secret.name", kRequired},
       {"a token without a path", Projecting(R"({"serviceAccountToken": {}})"), volume + ".path", kRequired},
       {"a token of a minute", Projecting(R"({"serviceAccountToken": {"path": "a", "expirationSeconds": 60}})"),
        volume + ".sources[0].serviceAccountToken.expirationSeconds"},
       {"more bits than there are", Holding(R"("projected": {"sources": [], "defaultMode": 512})"),
        volume + ".defaultMode"}});
}

BEHAVIOUR("validation/pods/storage-volumes") {
  const std::string first = "spec.volumes[0]";
  constexpr char kDisk[] = R"("iscsi": {"targetPortal": "a", %})";
  t.Cite("bb62c25ac6");
  ExpectAccepted(t, kPods,
                 {{"a file server", Holding(R"("nfs": {"server": "a", "path": "/"})")},
                  {"a disk", Holding(In(kDisk, R"("iqn": "iqn.2001-04.com.example:a", "lun": 0)"))},
                  {"a driver", Holding(R"("csi": {"driver": "a.example.com"})")},
                  {"a block", Holding(R"("rbd": {"monitors": ["a"], "image": "b"})")}});
  t.EndCitation();
  ExpectRefused(
      t, kPods,
      {{"no server", Holding(R"("nfs": {"path": "/"})"), first + ".nfs.server", kRequired},
       {"a path from nowhere", Holding(R"("nfs": {"server": "a", "path": "b"})"), first + ".nfs.path"},
       {"a disk without a name", Holding(In(kDisk, R"("lun": 0)")), first + ".iscsi.iqn", kRequired},
       {"an invalid iSCSI name", Holding(In(kDisk, R"("iqn": "iqn.a", "lun": 0)")), first + ".iscsi.iqn"},
       {"a LUN that is too high", Holding(In(kDisk, R"("iqn": "iqn.2001-04.com.example:a", "lun": 256)")),
        first + ".iscsi.lun"},
       {"a log-in without a secret",
        Holding(In(kDisk, R"("iqn": "iqn.2001-04.com.example:a", "lun": 0, "chapAuthSession": true)")),
        first + ".iscsi.secretRef", kRequired},
       {"no target", Holding(R"("fc": {"lun": 0})"), first + ".fc.targetWWNs", kRequired},
       {"a target without a unit", Holding(R"("fc": {"targetWWNs": ["a"]})"), first + ".fc.lun", kRequired},
       {"no driver", Holding(R"("csi": {})"), first + ".csi.driver", kRequired},
       {"a driver name with a space", Holding(R"("csi": {"driver": "a b"})"), first + ".csi.driver"},
       {"no monitors", Holding(R"("cephfs": {})"), first + ".cephfs.monitors", kRequired},
       {"no share", Holding(R"("azureFile": {"secretName": "a"})"), first + ".azureFile.shareName", kRequired},
       {"options of Kubernetes itself", Holding(R"("flexVolume": {"driver": "a/b", "options": {"k8s.io/a": "b"}})"),
        first + ".flexVolume.options[k8s.io/a]"}});
}

}  // namespace kp::conformance
