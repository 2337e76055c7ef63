// The container image of the running kubeproof binary, for agents, schedules and audits.
#pragma once

#include <string>
#include <string_view>

#include "reference/containers/images/image_store.h"

namespace kp::chaos {

// Adds an image that has this binary on its PATH, along with the shared libraries that the binary has loaded.
// `more_files` is the tar archive of a second layer, or "".
Status BuildAgentImage(containers::ImageStore& store, const std::string& name, std::string_view more_files = "");

// Returns the path of the dynamic loader that an ELF binary needs, or "" for static binaries and other files.
std::string DynamicLoaderOf(std::string_view file);

// Writes the files kubeproof and ld.so, and the libraries. `ld.so --library-path DIRECTORY kubeproof` then runs in any
// image of the same architecture.
Status CopyOwnBinary(const std::string& directory);

}  // namespace kp::chaos
