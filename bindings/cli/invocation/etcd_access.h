// Flags for an external store that is already running. They have the names that kube-apiserver uses:
// --etcd-endpoints, --etcd-cafile, --etcd-certfile, --etcd-keyfile.
#pragma once

#include <string>
#include <vector>

#include "bindings/cli/invocation/flags.h"
#include "fixtures/backends/stores/foreign_store.h"

namespace kp::cli {

struct EtcdAccess {
  std::vector<std::string> endpoints;  // "https://10.0.0.1:2379", or without a scheme
  std::string ca_file;
  std::string certificate_file;
  std::string key_file;

  void AddTo(Flags& flags);
  bool given() const { return !endpoints.empty(); }
  // kInvalidArgument names the flag that makes no sense.
  Result<fixtures::ForeignStoreOptions> Resolve() const;
};

}  // namespace kp::cli
