// How a registry is reached: its servers, the certificates that are trusted, and the credentials.
#pragma once

#include <string>
#include <vector>

#include "reference/containers/registry/servers.h"

namespace kp::containers {

// The folders that containerd reads the settings of registries from. Source: plugins/cri/images/plugin.go.
inline constexpr char kHostFolders[] = "/etc/containerd/certs.d:/etc/docker/certs.d";

struct AccessFiles {
  std::string ca_file;       // of trusted authorities, or a folder; may be missing for registries of this machine
  std::string host_folders;  // "FOLDER:...", each with HOST/hosts.toml of registries; "": none
  ProxyOf proxy = {};        // not of the machine's files, but of its user
  OnUnverified on_unverified = {};  // set if the user named `ca_file`, which must then be readable
};

// `docker_config` is a Docker configuration, or a list of image pull Secrets, or "". There is
// one way for each login that fits, to be tried in turn, or one without any: the servers to be asked.
Result<std::vector<std::vector<RegistryServer>>> AccessTo(runtime::Env& env, const ImageReference& image,
                                                          const std::string& docker_config, const AccessFiles& files);

}  // namespace kp::containers
