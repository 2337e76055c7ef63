// An image's layer as a folder that overlayfs takes.
#pragma once

#include <set>
#include <string>

#include "reference/containers/images/byte_source.h"
#include "reference/containers/images/layer_record.h"

namespace kp::containers {

// Unpacks a tar archive into `folder`, which exists. Nothing is written outside of it, whatever the archive says.
// What the layer deletes from those below becomes overlayfs's whiteouts. Source: OCI image specification, "layer".
// Tells by their paths which folders it had to make since the archive leaves them out.
// Devices are left out if the user may not create them. `archive` must read from `recorder`, if there is one.
Result<std::set<std::string>> UnpackLayer(ByteSource& archive, const std::string& folder,
                                          LayerRecorder* recorder = nullptr);

}  // namespace kp::containers
