// The check that the symbolic links in a volume do not lead a subPath out of it.
// Source: kubernetes pkg/volume/util/subpath/subpath_linux.go.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "reference/kubelet/runtime/containers.h"

namespace kp::kubelet {

// Returns the target of the link at a path of the node, "" for any other file, and nothing if there is no file.
using LinkReader = std::function<std::optional<std::string>(const std::string& path)>;

// Returns a path that reaches the mount's subPath without leaving the volume. Its last elements may not exist yet.
// kInvalidArgument if a link leads out of the volume, or to no file. Containers can change the links at any time, so
// the caller must still open the result with the volume as its root.
Result<std::string> ResolveSubPath(const Mount& mount, const std::string& volume_path, const std::string& container,
                                   const LinkReader& read_link);

}  // namespace kp::kubelet
