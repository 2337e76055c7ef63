// Volumes that a storage system serves. Source: kubernetes pkg/apis/core/validation, the function of each:
// validateISCSIVolumeSource, validateFCVolumeSource, validateCSIVolumeSource ...
#include "reference/apiserver/kinds/core/pod/pod_paths.h"
#include "reference/apiserver/kinds/core/pod/pod_volumes.h"
#include "reference/apiserver/kinds/storage/storage_rules.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::Value;

namespace {

void CheckIscsi(const Checked& source, const Checked& volume) {
  const Checked iqn = source["iqn"];
  if (!iqn.empty() && !IsIscsiName(iqn.text())) iqn.Invalid("must be valid format");
  const bool logs_in = source["chapAuthDiscovery"].flag() || source["chapAuthSession"].flag();
  if (logs_in && !source["secretRef"].is_set()) source["secretRef"].Required();
  const Checked initiator = source["initiatorName"];
  if (!initiator.is_set()) return;
  if (!IsIscsiName(initiator.text())) {
    source["initiatorname"].Holding(initiator.value()).Invalid("must be valid format");
  }
  if (volume["name"].text().size() + 1 + source["targetPortal"].text().size() > 64) {
    volume["name"].Invalid(
        "Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if "
        "iscsi.initiatorName is specified.");
  }
}

void CheckFibreChannel(const Checked& source) {
  const Checked names = source["targetWWNs"];
  if (names.empty() && source["wwids"].empty()) names.Required("must specify either targetWWNs or wwids, but not both");
  if (names.empty()) return;
  if (!source["wwids"].empty()) names.Invalid("targetWWNs and wwids can not be specified simultaneously");
  const Checked lun = source["lun"];
  if (!lun.is_set()) {
    lun.Required("lun is required if targetWWNs is specified");
  } else if (lun.number() < 0 || lun.number() > 255) {
    lun.Invalid("must be between 0 and 255, inclusive");
  }
}

void CheckFlexVolume(const Checked& source) {
  for (const api::Member& option : source["options"].value().members()) {
    const std::string_view key = option.key.text();
    const std::string domain = "." + Lower(key.substr(0, key.find('/')));
    if (domain.ends_with(".kubernetes.io") || domain.ends_with(".k8s.io")) {
      source["options"].Entry(key).Invalid("kubernetes.io and k8s.io namespaces are reserved");
    }
  }
}

void CheckCsi(const Checked& source) {
  constexpr int64_t kMaxDriver = 63;
  const Checked driver = source["driver"];
  if (static_cast<int64_t>(driver.text().size()) > kMaxDriver) driver.TooLong(kMaxDriver);
  if (!driver.empty()) driver.Invalid(api::CheckDns1123Subdomain(Lower(driver.text())));
  const Checked secret = source["nodePublishSecretRef"]["name"];
  if (!secret.empty()) source["name"].Holding(secret.value()).Invalid(api::CheckDns1123Subdomain(secret.text()));
}

void CheckAzureDisk(const Checked& source) {
  const bool managed = source["kind"].text() == "Managed";
  const std::string prefix = managed ? "/subscriptions/" : "https://";
  if (!source["diskURI"].text().starts_with(prefix)) source["diskURI"].NotSupported({prefix + "..."});
}

void CheckFlocker(const Checked& source) {
  const Checked name = source["datasetName"];
  if (name.empty() && source["datasetUUID"].empty()) {
    source.Required("one of datasetName and datasetUUID is required");
  } else if (!name.empty() && !source["datasetUUID"].empty()) {
    source.Invalid("datasetName and datasetUUID can not be specified simultaneously");
  }
  if (name.text().find('/') != std::string_view::npos) name.Invalid("must not contain '/'");
}

void CheckQuobyte(const Checked& source) {
  const Checked registry = source["registry"];
  if (source["tenant"].text().size() > 64) source["tenant"].Required("may not exceed a length of 64 characters");
  for (std::string_view pair : Split(registry.text(), ',')) {
    if (registry.empty() || pair.find(':') != std::string_view::npos) continue;
    registry.Invalid("must be a host:port pair or multiple pairs separated by commas");
  }
}

void CheckStorageOs(const Checked& source) {
  const Checked name = source["volumeName"];
  if (name.empty()) return name.Required();
  name.Invalid(api::CheckDns1123Label(name.text()));
  const Checked scope = source["volumeNamespace"];
  if (!scope.empty()) scope.Invalid(api::CheckDns1123Label(scope.text()));
}

}  // namespace

void CheckStorageSource(std::string_view name, const Checked& source, const Checked& volume) {
  for (const char* field : {"secretRef", "nodePublishSecretRef"}) {
    const bool named = name == "cinder" || name == "csi" || name == "storageos";
    if (named && source[field].is_set() && source[field]["name"].empty()) source[field]["name"].Required();
  }
  if (name == "iscsi") CheckIscsi(source, volume);
  if (name == "fc") CheckFibreChannel(source);
  if (name == "flexVolume") CheckFlexVolume(source);
  if (name == "csi") CheckCsi(source);
  if (name == "azureDisk") CheckAzureDisk(source);
  if (name == "flocker") CheckFlocker(source);
  if (name == "quobyte") CheckQuobyte(source);
  if (name == "storageos") CheckStorageOs(source);
  if (name == "gitRepo") CheckRelativePath(source["directory"]);
}

}  // namespace kp::apiserver
