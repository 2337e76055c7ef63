// Source: kubernetes pkg/apis/core/validation ValidateVolumes, validateVolumeSource.
#include "reference/apiserver/kinds/core/pod/pod_volumes.h"

#include <algorithm>

#include "reference/api/policy/volume_claim.h"
#include "reference/api/quantity.h"
#include "reference/apiserver/kinds/core/pod/pod_environment.h"
#include "reference/apiserver/kinds/core/pod/pod_paths.h"
#include "reference/apiserver/kinds/storage/storage_rules.h"

namespace kp::apiserver {

using api::Value;

namespace {

void CheckClaimTemplate(const Checked& claim) {
  for (const api::Member& member : claim["metadata"].value().members()) {
    const std::string_view field = member.key.text();
    if (field != "labels" && field != "annotations") claim["metadata"][field].Forbidden("cannot be set");
  }
  CheckClaimSpec(claim["spec"]);
}

void CheckEphemeral(const Checked& source, const Checked& volume, std::string_view pod) {
  if (source["volumeClaimTemplate"].is_set()) CheckClaimTemplate(source["volumeClaimTemplate"]);
  if (pod.empty() || volume["name"].empty()) return;
  const std::string claim = api::NameOfMadeClaim(pod, volume["name"].text());
  for (const std::string& error : api::CheckDns1123Subdomain(claim)) {
    volume["name"].Invalid("PVC name \"" + claim + "\": " + error);
  }
}

void CheckSource(std::string_view name, const Checked& volume, std::string_view pod) {
  const Checked source = volume[name];
  if (name == "emptyDir") {
    const Checked limit = source["sizeLimit"];
    if (api::Quantity::OrZero(limit.value()).Sign() < 0) limit.Forbidden("must be a valid resource quantity");
  } else if (name == "hostPath") {
    CheckPath(source["path"]);
  } else if (name == "secret") {
    if (source["secretName"].empty()) source["secretName"].Required();
    CheckItems(source["items"]);
  } else if (name == "configMap") {
    if (source["name"].empty()) source["name"].Required();
    CheckItems(source["items"]);
  } else if (name == "downwardAPI") {
    // What is wrong with a file is reported of the whole volume.
    for (const Checked& file : source["items"]) CheckDownwardFile(source.Holding(file.value()));
  } else if (name == "projected") {
    CheckProjections(source);
  } else if (name == "ephemeral") {
    CheckEphemeral(source, volume, pod);
  } else {
    CheckStorageSource(name, source, volume);
  }
}

bool IsMadeFor(const Value& claim, const Checked& volumes, std::string_view pod) {
  const auto all = volumes.value().items();
  return std::ranges::any_of(all, [&](const Value& volume) {
    return volume.Has("ephemeral") && claim.AsString() == api::NameOfMadeClaim(pod, volume["name"].AsString());
  });
}

}  // namespace

void CheckItems(const Checked& items) {
  for (const Checked& item : items) CheckFilePath(item["path"]);
}

void CheckDownwardFile(const Checked& file) {
  if (file["path"].empty()) file["path"].Required();
  CheckFilePath(file["path"]);
  const Checked field = file["fieldRef"];
  const Checked resource = file["resourceFieldRef"];
  if (field.is_set()) {
    CheckFieldRef(field, FieldUse::kFile);
    if (resource.is_set()) file.Invalid("fieldRef and resourceFieldRef can not be specified simultaneously");
  } else if (resource.is_set()) {
    CheckResourceFieldRef(resource, FieldUse::kFile);
  } else {
    file.Required("one of fieldRef and resourceFieldRef is required");
  }
  const Checked mode = file["mode"];
  if (mode.number() < 0 || mode.number() > 0777) mode.Invalid("must be between 0000 and 0777 (octal), inclusive");
  const Checked user = file["user"];
  if (user.number() < 0 || user.number() > INT32_MAX) user.Invalid("must be between 0 and 2147483647, inclusive");
}

void CheckVolumes(const Checked& volumes, std::string_view pod) {
  // Of several sources, the first in this order is the one that counts.
  constexpr const char* kSources[] = {"emptyDir",
                                      "hostPath",
                                      "gitRepo",
                                      "gcePersistentDisk",
                                      "awsElasticBlockStore",
                                      "secret",
                                      "nfs",
                                      "iscsi",
                                      "glusterfs",
                                      "flocker",
                                      "persistentVolumeClaim",
                                      "rbd",
                                      "cinder",
                                      "cephfs",
                                      "quobyte",
                                      "downwardAPI",
                                      "fc",
                                      "flexVolume",
                                      "configMap",
                                      "azureFile",
                                      "vsphereVolume",
                                      "photonPersistentDisk",
                                      "portworxVolume",
                                      "azureDisk",
                                      "storageos",
                                      "projected",
                                      "scaleIO",
                                      "csi",
                                      "ephemeral",
                                      "image"};
  for (const Checked& volume : volumes) {
    bool found = false;
    for (const char* name : kSources) {
      const Checked source = volume[name];
      if (!source.is_set()) continue;
      if (found) {
        source.Forbidden("may not specify more than 1 volume type");
      } else {
        CheckSource(name, volume, pod);
      }
      found = true;
    }
    if (!found) volume.Required("must specify a volume type");
    if (const Checked image = volume["image"]; image.is_set() && image["reference"].empty())
      image["reference"].Required();
    const Checked claim = volume["persistentVolumeClaim"]["claimName"];
    if (!pod.empty() && claim.is_set() && IsMadeFor(claim.value(), volumes, pod)) {
      claim.Invalid("must not reference a PVC that gets created for an ephemeral volume");
    }
  }
}

}  // namespace kp::apiserver
