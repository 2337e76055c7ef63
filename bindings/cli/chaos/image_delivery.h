// The image of this binary on its way to the nodes of a cluster.
#pragma once

#include <string>
#include <string_view>

#include "bindings/cli/invocation/flags.h"
#include "reference/containers/registry/access.h"

namespace kp::cli {

struct ImageDelivery {
  std::string name;
  bool build = true;
  std::string archive;
  std::string load;
  std::string docker_config;
  std::string ca_file;
  std::string host_folders = containers::kHostFolders;
  std::string layer;  // a tar archive of further files; "": none

  // Binds all but the name, the archive and the layer.
  void AddTo(Flags& flags);
  // `flag` is the one that gave the name. `without_registry` lists the flags that avoid a push.
  Status Check(const std::string& flag, const std::string& without_registry) const;

  bool pushes() const { return build && archive.empty() && load.empty(); }
  // In a registry, the name of a loaded image may belong to somebody else.
  std::string pull_policy() const { return pushes() ? "Always" : "Never"; }
};

// Builds the image, and pushes, loads or saves it. Reports errors in the name of `command`, and returns an exit code.
int DeliverImage(std::string_view command, const ImageDelivery& image);

// The SHA-256 of this binary, in hexadecimal.
Result<std::string> OwnBinaryDigest();

}  // namespace kp::cli
