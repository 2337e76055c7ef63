// Where the storage of a PersistentVolume is: exactly one source, each with rules of its own.
// Source: kubernetes pkg/apis/core/validation ValidatePersistentVolumeSpec and the functions that it calls.
// What each source requires stands in the schema.
#include <algorithm>
#include <array>
#include <utility>

#include "reference/apiserver/kinds/field_checks.h"
#include "reference/apiserver/kinds/storage/storage_rules.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

void CheckRange(const Value& number, const std::string& field, FieldCauses& causes) {
  if (number.AsInt() >= 0 && number.AsInt() <= 255) return;
  causes.push_back(api::InvalidCause(field, number, "must be between 0 and 255, inclusive"));
}

void RequireFields(const Value& source, const std::string& path, std::initializer_list<const char*> fields,
                   FieldCauses& causes) {
  for (const char* field : fields) {
    if (source[field].empty()) causes.push_back(api::RequiredCause(api::ChildPath(path, field)));
  }
}

// Secrets have no namespace to fall back to here.
void CheckSecret(const Value& secret, const std::string& path, FieldCauses& causes) {
  if (secret.is_object()) RequireFields(secret, path, {"name", "namespace"}, causes);
}

void CheckPath(const Value& source, const std::string& path, FieldCauses& causes) {
  for (std::string_view part : Split(source["path"].AsString(), '/')) {
    if (part != "..") continue;
    causes.push_back(api::InvalidCause(path + ".path", source["path"], "must not contain '..'"));
    return;
  }
}

void CheckDisk(const Value& source, const std::string& path, FieldCauses& causes) {
  CheckRange(source["partition"], path + ".partition", causes);
}

void CheckGluster(const Value& source, const std::string& path, FieldCauses& causes) {
  const Value& ns = source["endpointsNamespace"];
  if (!ns.is_null()) CheckText(ns, path + ".endpointsNamespace", api::CheckDns1123Label, causes);
}

void CheckFlocker(const Value& source, const std::string& path, FieldCauses& causes) {
  const Value& name = source["datasetName"];
  if (name.empty() && source["datasetUUID"].empty()) {
    causes.push_back(api::RequiredCause(path, "one of datasetName and datasetUUID is required"));
  } else if (!name.empty() && !source["datasetUUID"].empty()) {
    causes.push_back(
        api::InvalidCause(path, "resource", "datasetName and datasetUUID can not be specified simultaneously"));
  }
  if (name.AsString().find('/') != std::string_view::npos) {
    causes.push_back(api::InvalidCause(path + ".datasetName", name, "must not contain '/'"));
  }
}

void CheckQuobyte(const Value& source, const std::string& path, FieldCauses& causes) {
  if (source["tenant"].AsString().size() > 64) {
    causes.push_back(
        api::RequiredCause(path + ".tenant", "must be a UUID and may not exceed a length of 64 characters"));
  }
  for (std::string_view pair : Split(source["registry"].AsString(), ',')) {
    if (source["registry"].empty() || pair.find(':') != std::string_view::npos) continue;
    causes.push_back(api::InvalidCause(path + ".registry", source["registry"],
                                       "must be a host:port pair or multiple pairs separated by commas"));
  }
}

void CheckIscsi(const Value& source, const std::string& path, FieldCauses& causes) {
  if (!source["iqn"].empty() && !IsIscsiName(source["iqn"].AsString())) {
    causes.push_back(api::InvalidCause(path + ".iqn", source["iqn"], "must be valid format"));
  }
  CheckRange(source["lun"], path + ".lun", causes);
  const Value& secret = source["secretRef"];
  if ((source["chapAuthDiscovery"].AsBool() || source["chapAuthSession"].AsBool()) && secret.is_null()) {
    causes.push_back(api::RequiredCause(path + ".secretRef"));
  }
  if (secret.is_object()) RequireFields(secret, path + ".secretRef", {"name"}, causes);
  const Value& initiator = source["initiatorName"];
  if (!initiator.is_null() && !IsIscsiName(initiator.AsString())) {
    causes.push_back(api::InvalidCause(path + ".initiatorname", initiator, "must be valid format"));
  }
}

void CheckFibreChannel(const Value& source, const std::string& path, FieldCauses& causes) {
  const Value& names = source["targetWWNs"];
  if (names.empty() && source["wwids"].empty()) {
    causes.push_back(api::RequiredCause(path + ".targetWWNs", "must specify either targetWWNs or wwids, but not both"));
  } else if (!names.empty() && !source["wwids"].empty()) {
    causes.push_back(
        api::InvalidCause(path + ".targetWWNs", names, "targetWWNs and wwids can not be specified simultaneously"));
  }
  if (names.empty()) return;
  if (source["lun"].is_null()) {
    causes.push_back(api::RequiredCause(path + ".lun", "lun is required if targetWWNs is specified"));
  }
  CheckRange(source["lun"], path + ".lun", causes);
}

void CheckFlex(const Value& source, const std::string& path, FieldCauses& causes) {
  for (const api::Member& option : source["options"].members()) {
    const std::string_view key = option.key.text();
    const std::string domain = "." + Lower(key.substr(0, key.find('/')));
    if (!domain.ends_with(".kubernetes.io") && !domain.ends_with(".k8s.io")) continue;
    causes.push_back(api::InvalidCause(api::KeyPath(path + ".options", key), key,
                                       "kubernetes.io and k8s.io namespaces are reserved"));
  }
}

void CheckAzureFile(const Value& source, const std::string& path, FieldCauses& causes) {
  const Value& ns = source["secretNamespace"];
  if (!ns.is_null() && ns.empty()) causes.push_back(api::RequiredCause(path + ".secretNamespace"));
}

void CheckAzureDisk(const Value& source, const std::string& path, FieldCauses& causes) {
  const auto expect = [&](const char* field, const std::vector<std::string>& known) {
    if (std::ranges::find(known, source[field].AsString()) != known.end()) return;
    causes.push_back(api::NotSupportedCause(api::ChildPath(path, field), source[field], known));
  };
  expect("cachingMode", {"None", "ReadOnly", "ReadWrite"});
  expect("kind", {"Dedicated", "Managed", "Shared"});
  const std::string start = source["kind"] == Value("Managed") ? "/subscriptions/" : "https://";
  if (source["diskURI"].AsString().starts_with(start)) return;
  causes.push_back(api::NotSupportedCause(path + ".diskURI", source["diskURI"], {start + "..."}));
}

void CheckScaleIo(const Value& source, const std::string& path, FieldCauses& causes) {
  RequireFields(source, path, {"volumeName"}, causes);
}

void CheckStorageOs(const Value& source, const std::string& path, FieldCauses& causes) {
  RequireText(source["volumeName"], path + ".volumeName", api::CheckDns1123Label, causes);
  const Value& ns = source["volumeNamespace"];
  if (!ns.empty()) CheckText(ns, path + ".volumeNamespace", api::CheckDns1123Label, causes);
  CheckSecret(source["secretRef"], path + ".secretRef", causes);
}

void CheckCinder(const Value& source, const std::string& path, FieldCauses& causes) {
  CheckSecret(source["secretRef"], path + ".secretRef", causes);
}

void CheckCsi(const Value& source, const std::string& path, FieldCauses& causes) {
  const std::string driver = source["driver"].str();
  if (driver.size() > 63) causes.push_back(api::TooLongCause(path + ".driver", 63));
  if (!driver.empty()) CheckText(Value(Lower(driver)), path + ".driver", api::CheckDns1123Subdomain, causes);
  for (const char* field :
       {"controllerPublishSecretRef", "controllerExpandSecretRef", "nodePublishSecretRef", "nodeExpandSecretRef"}) {
    const Value& secret = source[field];
    const std::string at = api::ChildPath(path, field);
    if (secret.is_null()) continue;
    RequireText(secret["name"], at + ".name", api::CheckDns1123Subdomain, causes);
    RequireText(secret["namespace"], at + ".namespace", api::CheckDns1123Label, causes);
  }
}

void CheckNothing(const Value&, const std::string&, FieldCauses&) {}

struct Source {
  std::string_view name;
  void (*check)(const Value& source, const std::string& path, FieldCauses& causes);
  std::string_view path = name;  // in causes
};

// The first of a volume counts; the others are blamed.
constexpr std::array kSources = {Source{"hostPath", CheckPath},
                                 Source{"gcePersistentDisk", CheckDisk, "persistentDisk"},
                                 Source{"awsElasticBlockStore", CheckDisk},
                                 Source{"glusterfs", CheckGluster},
                                 Source{"flocker", CheckFlocker},
                                 Source{"nfs", CheckNothing},
                                 Source{"rbd", CheckNothing},
                                 Source{"quobyte", CheckQuobyte},
                                 Source{"cephfs", CheckNothing},
                                 Source{"iscsi", CheckIscsi},
                                 Source{"cinder", CheckCinder},
                                 Source{"fc", CheckFibreChannel},
                                 Source{"flexVolume", CheckFlex},
                                 Source{"azureFile", CheckAzureFile},
                                 Source{"vsphereVolume", CheckNothing},
                                 Source{"photonPersistentDisk", CheckNothing},
                                 Source{"portworxVolume", CheckNothing},
                                 Source{"azureDisk", CheckAzureDisk},
                                 Source{"scaleIO", CheckScaleIo},
                                 Source{"local", CheckPath},
                                 Source{"storageos", CheckStorageOs},
                                 Source{"csi", CheckCsi}};

}  // namespace

void CheckVolumeSource(const Value& spec, FieldCauses& causes) {
  bool found = false;
  for (const Source& source : kSources) {
    const Value& held = spec[source.name];
    if (held.is_null()) continue;
    if (std::exchange(found, true)) {
      causes.push_back(
          api::ForbiddenCause(api::ChildPath("spec", source.name), "may not specify more than 1 volume type"));
    } else {
      source.check(held, api::ChildPath("spec", source.path), causes);
    }
  }
  if (!found) causes.push_back(api::RequiredCause("spec", "must specify a volume type"));
}

Value VolumeSourceOf(const Value& spec) {
  Value out = Value::EmptyObject();
  for (const Source& source : kSources) {
    if (spec.Has(source.name)) out = out.With(source.name, spec[source.name]);
  }
  return out;
}

}  // namespace kp::apiserver
