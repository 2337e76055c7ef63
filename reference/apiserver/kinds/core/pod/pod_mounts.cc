// Source: kubernetes pkg/apis/core/validation ValidateVolumeMounts, ValidateVolumeDevices, validateMountPropagation,
// validateMountRecursiveReadOnly, validateBindMountOptions.
#include <algorithm>
#include <set>

#include "reference/apiserver/kinds/core/pod/pod_paths.h"
#include "reference/apiserver/kinds/core/pod/pod_volumes.h"

namespace kp::apiserver {

using api::Value;

namespace {

const Value* FindVolume(const Value& volumes, const Value& name) {
  const auto all = volumes.items();
  const auto* const found = std::ranges::find_if(all, [&](const Value& volume) { return volume["name"] == name; });
  return found == all.end() ? nullptr : found;
}

bool HasOne(const Value& list, std::string_view field, const Value& value) {
  const auto items = list.items();
  return std::ranges::any_of(items, [&](const Value& item) { return item[field] == value; });
}

// `mounts` is the list: what is wrong with these fields of a mount is reported of it.
void CheckPropagation(const Checked& mounts, const Checked& mount, const Value& container) {
  const auto check = [&](std::string_view field, const std::vector<std::string>& known) {
    const Checked value = mounts[field].Holding(mount[field].value());
    if (value.is_set() && std::ranges::find(known, value.text()) == known.end()) value.NotSupported(known);
  };
  check("mountPropagation", {"Bidirectional", "HostToContainer", "None"});
  check("recursiveReadOnly", {"Disabled", "Enabled", "IfPossible"});
  const std::string_view propagation = mount["mountPropagation"].text();
  if (propagation == "Bidirectional" && !container["securityContext"]["privileged"].AsBool()) {
    mounts["mountPropagation"].Forbidden("Bidirectional mount propagation is available only to privileged containers");
  }
  const std::string_view recursive = mount["recursiveReadOnly"].text();
  if (recursive != "Enabled" && recursive != "IfPossible") return;
  const Checked place = mounts["recursiveReadOnly"];
  if (!mount["readOnly"].flag()) place.Forbidden("may only be specified when readOnly is true");
  if (!propagation.empty() && propagation != "None") {
    place.Forbidden("may only be specified when mountPropagation is None or not specified");
  }
}

void CheckSubPaths(const Checked& mounts, const Checked& mount) {
  for (const char* field : {"subPath", "subPathExpr"}) CheckRelativePath(mounts[field].Holding(mount[field].value()));
  if (!mount["subPath"].empty() && !mount["subPathExpr"].empty()) {
    mount["subPathExpr"].Invalid("subPathExpr and subPath are mutually exclusive");
  }
}

void CheckBindOptions(const Checked& options, const Value* volume) {
  static const std::vector<std::string> kKnown = {"nodev", "noexec", "nosuid"};
  for (const Checked& option : options) {
    if (std::ranges::find(kKnown, option.text()) == kKnown.end()) option.NotSupported(kKnown);
  }
  if (!options.empty() && volume != nullptr && volume->Has("image")) {
    options.Invalid("bindMountOptions may not be used with image volumes");
  }
}

void CheckVolumeMounts(const Checked& container, const Value& volumes) {
  const Checked mounts = container["volumeMounts"];
  const Value& devices = container["volumeDevices"].value();
  std::set<std::string_view> paths;
  for (const Checked& mount : mounts) {
    const Checked name = mount["name"];
    const Checked path = mount["mountPath"];
    const Value* volume = FindVolume(volumes, name.value());
    if (volume == nullptr) name.NotFound();
    if (!paths.insert(path.text()).second) path.Invalid("must be unique");
    if (HasOne(devices, "name", name.value())) name.Invalid("must not already exist in volumeDevices");
    if (HasOne(devices, "devicePath", path.value())) {
      path.Invalid("must not already exist as a path in volumeDevices");
    }
    CheckSubPaths(mounts, mount);
    CheckPropagation(mounts, mount, container.value());
    CheckBindOptions(mount["bindMountOptions"], volume);
  }
}

void CheckVolumeDevices(const Checked& container, const Value& volumes) {
  const Value& mounts = container["volumeMounts"].value();
  std::set<std::string_view> names;
  std::set<std::string_view> paths;
  for (const Checked& device : container["volumeDevices"]) {
    const Checked name = device["name"];
    const Checked path = device["devicePath"];
    const Value* volume = FindVolume(volumes, name.value());
    if (volume == nullptr) {
      name.NotFound();
    } else if (!volume->Has("persistentVolumeClaim") && !volume->Has("ephemeral")) {
      name.Invalid("can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode");
    }
    if (!names.insert(name.text()).second) name.Invalid("must be unique");
    if (!paths.insert(path.text()).second) path.Invalid("must be unique");
    CheckPath(path);
    if (HasOne(mounts, "name", name.value())) name.Invalid("must not already exist in volumeMounts");
    if (HasOne(mounts, "mountPath", path.value())) path.Invalid("must not already exist as a path in volumeMounts");
  }
}

}  // namespace

void CheckMounts(const Checked& container, const Value& volumes) {
  CheckVolumeMounts(container, volumes);
  CheckVolumeDevices(container, volumes);
}

}  // namespace kp::apiserver
