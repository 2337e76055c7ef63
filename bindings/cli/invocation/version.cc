#include "bindings/cli/invocation/version.h"

#include <cstdio>

#include "bindings/cli/invocation/exit_code.h"
#include "reference/base/kubernetes_version.h"

namespace kp::cli {

std::string_view Version() { return KP_VERSION; }

int RunVersion(int argc, char** argv) {
  if (argc > 1) {
    std::fprintf(stderr, "kubeproof version: takes no arguments, got '%s'\n", argv[1]);
    return kUsage;
  }
  std::printf("kubeproof %s (Kubernetes v%s.%s, etcd v3 API)\n", KP_VERSION, kKubernetesMajor, kKubernetesMinor);
  return kPass;
}

}  // namespace kp::cli
