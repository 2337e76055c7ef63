// A volume of files that change together: a reader sees all of the old ones or all of the new ones.
//
// As upstream's (pkg/volume/util/atomic_writer.go): files lie in a folder of their own, the link "..data" leads
// there, and what the container sees are links through that one.
#pragma once

#include <string>

#include "reference/kubelet/runtime.h"

namespace kp::containers {

Status WriteVolume(const std::string& folder, const kubelet::VolumeFiles& files);

}  // namespace kp::containers
