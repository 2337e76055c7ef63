// The rules of a pod's volumes and of what its containers mount.
#pragma once

#include <string_view>

#include "reference/apiserver/kinds/checked.h"

namespace kp::apiserver {

// `pod` is the pod's name, which names the claims of its ephemeral volumes; "" in a template.
void CheckVolumes(const Checked& volumes, std::string_view pod);
// volumeMounts and volumeDevices of one container.
void CheckMounts(const Checked& container, const api::Value& volumes);

// The files of one volume.
void CheckItems(const Checked& items);
void CheckDownwardFile(const Checked& file);
void CheckProjections(const Checked& projected);
// A volume that is no file tree made by the kubelet: `name` is the field of the volume that says what it is.
void CheckStorageSource(std::string_view name, const Checked& source, const Checked& volume);

}  // namespace kp::apiserver
