// How a kubelet comes by its certificates: from files, or from the cluster that it joins.
#pragma once

#include <string>

#include "bindings/cli/invocation/flags.h"
#include "reference/kubelet/certificates/node_certificates.h"

namespace kp::cli {

struct KubeletCertificateFlags {
  std::string kubeconfig;
  std::string bootstrap_kubeconfig;
  std::string folder = "/var/lib/kubelet/pki";
  bool rotate = false;
  bool rotate_serving = false;

  void AddTo(Flags& flags);
  // The node asks the cluster for certificates.
  bool AreRequested() const { return rotate || rotate_serving || !bootstrap_kubeconfig.empty(); }
  // A node that joins gets its kubeconfig, which names the certificate that it will have.
  Result<kubelet::NodeCertificateOptions> Read(runtime::Env& env, const std::string& node,
                                               const std::vector<std::string>& addresses) const;
};

}  // namespace kp::cli
