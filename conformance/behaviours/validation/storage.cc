// Volumes, claims and classes of storage.
#include "conformance/behaviour.h"
#include "conformance/behaviours/validation/pods.h"

namespace kp::conformance {

namespace {

const client::Resource kVolumes{"", "v1", "persistentvolumes", false};
const client::Resource kClaims{"", "v1", "persistentvolumeclaims"};
const client::Resource kClasses{"storage.k8s.io", "v1", "storageclasses", false};

// 1Gi, but for what `fields` say otherwise.
Value VolumeWith(std::string_view fields) {
  Value spec = Json(R"({"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"]})");
  const Value said = Json(fields);
  for (const api::Member& field : said.members()) spec = spec.With(field.key.text(), field.value);
  return Named("a").With("spec", spec);
}

Value ClaimWith(std::string_view fields) {
  return VolumeWith(fields).Without({"spec", "capacity"}).With({"spec", "resources", "requests", "storage"}, "1Gi");
}

Value ClassWith(std::string_view fields) {
  Value of = Named("a").With("provisioner", "example.com/none");
  const Value said = Json(fields);
  for (const api::Member& field : said.members()) of = of.With(field.key.text(), field.value);
  return of;
}

}  // namespace

BEHAVIOUR("validation/volumes/fields") {
  const std::string_view nfs = R"("nfs": {"server": "a", "path": "/"})";
  const auto with = [&](std::string_view more) { return VolumeWith(In("{%, ", nfs) + std::string(more) + "}"); };
  ExpectAccepted(t, kVolumes, {{"a class", with(R"("storageClassName": "a.b")")}});
  ExpectRefused(
      t, kVolumes,
      {{"no size", with(R"("capacity": {})"), "spec.capacity", kRequired},
       {"a capacity of 0", with(R"("capacity": {"storage": "0"})"), "spec.capacity[storage]"},
       {"no access modes", with(R"("accessModes": [])"), "spec.accessModes", kRequired},
       {"an unknown access mode", with(R"("accessModes": ["WriteOnly"])"), "spec.accessModes", kNotSupported},
       {"ReadWriteOncePod with another mode", with(R"("accessModes": ["ReadWriteOncePod", "ReadWriteOnce"])"),
        "spec.accessModes", kForbidden},
       {"a capital in the class", with(R"("storageClassName": "A")"), "spec.storageClassName"},
       {"an unknown reclaim policy", with(R"("persistentVolumeReclaimPolicy": "Sell")"),
        "spec.persistentVolumeReclaimPolicy", kNotSupported},
       {"an unknown mode", with(R"("volumeMode": "Tape")"), "spec.volumeMode", kNotSupported},
       {"node affinity without required terms", with(R"("nodeAffinity": {})"), "spec.nodeAffinity.required", kRequired},
       {"a requirement without a value",
        with(R"("nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [
            {"key": "a", "operator": "In"}]}]}})"),
        "spec.nodeAffinity.required.nodeSelectorTerms[0].matchExpressions[0].values", kRequired}});
}

BEHAVIOUR("validation/volumes/sources") {
  const auto of = [](std::string_view fields) { return VolumeWith(In("{%}", fields)); };
  const std::string_view nodes = R"("nodeAffinity": {"required": {"nodeSelectorTerms": [
      {"matchFields": [{"key": "metadata.name", "operator": "In", "values": ["n"]}]}]}})";
  t.Cite("29bda80023 4de4d80e62 6811a89812 6fb1c10c9c 90de2243e8 b0dd387e85 c85df6bde6 df22b650d3 f841eedda3");
  ExpectAccepted(t, kVolumes,
                 {{"a directory of a node", of(R"("hostPath": {"path": "/data"})")},
                  {"one of a certain node", of(R"("local": {"path": "/data"}, )" + std::string(nodes))},
                  {"a driver", of(R"("csi": {"driver": "A.example.com", "volumeHandle": "a"})")},
                  {"a disk of a network", of(R"("iscsi": {"targetPortal": "192.0.2.1", "lun": 1,
                      "iqn": "iqn.2001-04.com.example:storage"})")}});
  t.Cite("09b574ae82 e80a6af433 fd4e455aed");
  ExpectRefused(
      t, kVolumes,
      {{"none", of(""), "spec", kRequired},
       {"two", of(R"("hostPath": {"path": "/a"}, "nfs": {"server": "a", "path": "/"})"), "spec.nfs", kForbidden},
       {"a path that leads outside", of(R"("hostPath": {"path": "/a/../b"})"), "spec.hostPath.path"},
       {"a node's root to be emptied", of(R"("hostPath": {"path": "/"}, "persistentVolumeReclaimPolicy": "Recycle")"),
        "spec.persistentVolumeReclaimPolicy", kForbidden},
       {"a directory of any node", of(R"("local": {"path": "/data"})"), "spec.nodeAffinity", kRequired},
       {"a relative path", of(R"("nfs": {"server": "a", "path": "b"})"), "spec.nfs.path"},
       {"no server", of(R"("nfs": {"path": "/"})"), "spec.nfs.server", kRequired},
       {"a space in a driver", of(R"("csi": {"driver": "a b", "volumeHandle": "a"})"), "spec.csi.driver"},
       {"no handle", of(R"("csi": {"driver": "a"})"), "spec.csi.volumeHandle", kRequired},
       {"a secret of no namespace", of(R"("csi": {"driver": "a", "volumeHandle": "a",
            "nodePublishSecretRef": {"name": "a"}})"),
        "spec.csi.nodePublishSecretRef.namespace", kRequired},
       {"a name that is no target", of(R"("iscsi": {"targetPortal": "192.0.2.1", "iqn": "a"})"), "spec.iscsi.iqn"},
       {"a LUN that is too large", of(R"("iscsi": {"targetPortal": "192.0.2.1", "lun": 256,
            "iqn": "iqn.2001-04.com.example:storage"})"),
        "spec.iscsi.lun"},
       {"CHAP without a secret", of(R"("iscsi": {"targetPortal": "192.0.2.1", "chapAuthSession": true,
            "iqn": "iqn.2001-04.com.example:storage"})"),
        "spec.iscsi.secretRef", kRequired},
       {"a target without a unit", of(R"("fc": {"targetWWNs": ["a"]})"), "spec.fc.lun", kRequired},
       {"neither target nor volume", of(R"("fc": {"lun": 1})"), "spec.fc.targetWWNs", kRequired},
       {"an option of Kubernetes", of(R"("flexVolume": {"driver": "a/b", "options": {"x.k8s.io/a": "b"}})"),
        "spec.flexVolume.options[x.k8s.io/a]"}});
}

BEHAVIOUR("validation/volumes/changes") {
  const std::string name = t.UniqueName("volume");
  t.MustCreate(
      kVolumes,
      VolumeWith(R"({"hostPath": {"path": "/data"}, "storageClassName": "kp-none"})").With({"metadata", "name"}, name));
  const Changed volume{kVolumes, name};
  ExpectAccepted(t, volume,
                 {{"more room", Json(R"({"spec": {"capacity": {"storage": "2Gi"}}})")},
                  {"another end", Json(R"({"spec": {"persistentVolumeReclaimPolicy": "Delete"}})")}});
  ExpectRefused(t, volume,
                {{"another place", Json(R"({"spec": {"hostPath": {"path": "/other"}}})"), "spec.persistentvolumesource",
                  kForbidden},
                 {"another mode", Json(R"({"spec": {"volumeMode": "Block"}})"), "volumeMode"}});
}

BEHAVIOUR("validation/claims/fields") {
  ExpectAccepted(t, kClaims,
                 {{"a copy of a claim", ClaimWith(R"({"dataSource": {"kind": "PersistentVolumeClaim", "name": "b"}})")},
                  {"a filling of any kind",
                   ClaimWith(R"({"dataSourceRef": {"apiGroup": "example.com", "kind": "Book", "name": "b"}})")}});
  ExpectRefused(
      t, kClaims,
      {{"no size", VolumeWith("{}").Without({"spec", "capacity"}), "spec.resources[storage]", kRequired},
       {"a negative amount", ClaimWith("{}").With({"spec", "resources", "requests", "storage"}, "-1"),
        "spec.resources[storage]"},
       {"no access modes", ClaimWith(R"({"accessModes": []})"), "spec.accessModes", kRequired},
       {"a capital in the class", ClaimWith(R"({"storageClassName": "A"})"), "spec.storageClassName"},
       {"a space in a label", ClaimWith(R"({"selector": {"matchLabels": {"a": "b c"}}})"), "spec.selector.matchLabels"},
       {"a condition without a value",
        ClaimWith(R"({"selector": {"matchExpressions": [{"key": "a", "operator": "In"}]}})"),
        "spec.selector.matchExpressions[0].values", kRequired},
       {"a filling of the core group that is no claim",
        ClaimWith(R"({"dataSourceRef": {"kind": "ConfigMap", "name": "b"}})"), "spec.dataSourceRef"},
       {"a space in a group", ClaimWith(R"({"dataSourceRef": {"apiGroup": "a b", "kind": "Book", "name": "b"}})"),
        "spec.dataSourceRef.apiGroup"},
       {"two fillings", ClaimWith(R"({"dataSource": {"kind": "PersistentVolumeClaim", "name": "b"},
            "dataSourceRef": {"kind": "PersistentVolumeClaim", "name": "c"}})"),
        "spec"}});
}

BEHAVIOUR("validation/claims/changes") {
  t.MustCreate(kClaims, ClaimWith(R"({"storageClassName": "kp-none"})"));
  const Changed claim{kClaims, "a"};
  ExpectAccepted(t, claim, {{"a label", Json(R"({"metadata": {"labels": {"a": "b"}}})")}});
  ExpectRefused(t, claim,
                {{"another size before it is bound",
                  Json(R"({"spec": {"resources": {"requests": {"storage": "2Gi"}}}})"), "spec", kForbidden},
                 {"another class", Json(R"({"spec": {"storageClassName": "other"}})"), "spec", kForbidden},
                 {"another mode", Json(R"({"spec": {"volumeMode": "Block"}})"), "volumeMode"}});
}

BEHAVIOUR("validation/storageclasses/fields") {
  const auto at = [](std::string_view terms) {
    return ClassWith(In(R"({"allowedTopologies": [{"matchLabelExpressions": [{%}]}]})", terms));
  };
  const std::string label = "allowedTopologies[0].matchLabelExpressions[0]";
  ExpectAccepted(t, kClasses, {{"two zones", at(R"("key": "zone", "values": ["a", "b"])")}});
  ExpectRefused(
      t, kClasses,
      {{"no provisioner", ClassWith(R"({"provisioner": ""})"), "provisioner", kRequired},
       {"a space in it", ClassWith(R"({"provisioner": "a b"})"), "provisioner"},
       {"the reclaim policy Recycle", ClassWith(R"({"reclaimPolicy": "Recycle"})"), "reclaimPolicy", kNotSupported},
       {"an unknown volumeBindingMode", ClassWith(R"({"volumeBindingMode": "Never"})"), "volumeBindingMode",
        kNotSupported},
       {"a parameter without a name", ClassWith(R"({"parameters": {"": "a"}})"), "parameters"},
       {"a place without a value", at(R"("key": "zone", "values": [])"), label + ".values", kRequired},
       {"a value twice", at(R"("key": "zone", "values": ["a", "a"])"), label + ".values[1]", kDuplicate},
       {"a space in a label", at(R"("key": "a b", "values": ["a"])"), label + ".key"},
       {"a label twice", at(R"("key": "a", "values": ["a"]}, {"key": "a", "values": ["b"])"),
        "allowedTopologies[0].matchLabelExpressions[1].key", kDuplicate}});
  const std::string name = t.UniqueName("class");
  t.MustCreate(kClasses, ClassWith("{}").With({"metadata", "name"}, name));
  ExpectRefused(t, Changed{kClasses, name},
                {{"another provisioner", Json(R"({"provisioner": "example.com/other"})"), "provisioner", ""},
                 {"other parameters", Json(R"({"parameters": {"a": "b"}})"), "parameters", ""}});
}

BEHAVIOUR("validation/volumes/warnings") {
  const std::string_view beta = "volume.beta.kubernetes.io/storage-class";
  const Value volume = VolumeWith(R"({"hostPath": {"path": "/data"}})");
  ExpectWarnings(
      t, kVolumes,
      {{volume.With({"metadata", "annotations", beta}, "a"), "deprecated since v1.8"},
       {volume.With({"spec", "persistentVolumeReclaimPolicy"}, "Recycle"), "The Recycle reclaim policy is deprecated",
        30},
       {VolumeWith(R"({"rbd": {"monitors": ["a"], "image": "b"}})"), "spec.rbd: deprecated in v1.28"},
       {volume.With({"spec", "nodeAffinity"}, Json(R"({"required": {"nodeSelectorTerms": [{"matchExpressions": [
            {"key": "beta.kubernetes.io/os", "operator": "Exists"}]}]}})")),
        "beta.kubernetes.io/os is deprecated since v1.14"}});
  ExpectWarnings(
      t, kClaims,
      {{ClaimWith("{}").With({"spec", "resources", "requests", "storage"}, "1500m"), "fractional byte value"},
       {ClaimWith("{}").With({"metadata", "annotations", beta}, "a"), "deprecated since v1.8"}});
  ExpectWarnings(t, kClasses,
                 {{ClassWith(R"({"allowedTopologies": [{"matchLabelExpressions": [
                     {"key": "failure-domain.beta.kubernetes.io/zone", "values": ["a"]}]}]})"),
                   "allowedTopologies[0].matchLabelExpressions[0].key: deprecated since v1.17"}});
  t.ExpectEq(WarningsOf(t, kVolumes, volume), "", "warnings of a plain volume");
}

}  // namespace kp::conformance
