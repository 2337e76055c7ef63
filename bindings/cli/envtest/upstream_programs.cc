#include "bindings/cli/envtest/upstream_programs.h"

#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>

#include "bindings/cli/envtest/upstream_help.h"
#include "bindings/cli/invocation/exit_code.h"
#include "reference/base/kubernetes_version.h"
#include "reference/base/strings.h"

namespace kp::cli {

int RunApiserver(int argc, char** argv);
int RunStore(int argc, char** argv);

namespace {

// Runs a subcommand that looks at its name.
int RunAs(std::string_view name, Program subcommand, int argc, char** argv) {
  std::string own_name(name);
  argv[0] = own_name.data();
  return subcommand(argc, argv);
}

// etcd exits with 2 for flags that it does not know, and with 1 for everything else (etcdmain).
int RunEtcd(int argc, char** argv) {
  const int code = RunAs(kEtcd, RunStore, argc, argv);
  return code == kEnvironment ? 1 : code;
}

// As component-base/cli has it, every error is 1.
int RunKubeApiserver(int argc, char** argv) {
  if (argc == 2 && std::string_view(argv[1]) == "--version") {
    std::printf("Kubernetes %s\n", kKubernetesVersion);
    return kPass;
  }
  return RunAs(kKubeApiserver, RunApiserver, argc, argv) == kPass ? kPass : 1;
}

int RunKubectl(int, char** argv) {
  const char* path = std::getenv("PATH");
  const std::string kubectl = FindKubectl(path == nullptr ? "" : path);
  if (kubectl.empty()) {
    std::fprintf(stderr, "kubectl is not installed on this machine: there is none on PATH\n");
    return 1;
  }
  argv[0] = const_cast<char*>(kubectl.c_str());
  ::execv(kubectl.c_str(), argv);
  std::fprintf(stderr, "%s: %s\n", kubectl.c_str(), std::strerror(errno));
  return 1;
}

}  // namespace

Program UpstreamProgram(std::string_view started_as) {
  const std::string_view name = started_as.substr(started_as.rfind('/') + 1);
  if (name == kEtcd) return RunEtcd;
  if (name == kKubeApiserver) return RunKubeApiserver;
  return name == kKubectl ? RunKubectl : nullptr;
}

std::string FindKubectl(std::string_view path) {
  for (const std::string_view folder : Split(path, ':')) {
    const std::filesystem::path found = std::filesystem::path(folder) / kKubectl;
    std::error_code error;
    if (folder.empty() || !std::filesystem::is_regular_file(found, error) || ::access(found.c_str(), X_OK) != 0)
      continue;
    if (!std::filesystem::equivalent(found, "/proc/self/exe", error)) return std::filesystem::absolute(found, error);
  }
  return "";
}

}  // namespace kp::cli
