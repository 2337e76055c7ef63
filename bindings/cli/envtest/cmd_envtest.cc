// kubeproof envtest: takes the place of the programs that operators' test suites start.
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <filesystem>

#include "bindings/cli/envtest/added_controllers.h"
#include "bindings/cli/envtest/assets_folder.h"
#include "bindings/cli/envtest/upstream_help.h"
#include "bindings/cli/envtest/upstream_programs.h"
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/images/image_folder.h"
#include "reference/base/emulated_version.h"
#include "reference/base/kubernetes_version.h"

namespace kp::cli {
namespace {

constexpr int kMostEnvtestNodes = 1000;

struct EnvtestFlags {
  std::string folder;
  bool controllers = false;
  int nodes = 1;
  std::vector<std::string> versions;
  int release = kNewestRelease;
};

Status Read(int argc, char** argv, EnvtestFlags& wanted) {
  Flags flags;
  flags.Text("dir", &wanted.folder);
  flags.Boolean("controllers", &wanted.controllers);
  flags.Integer("nodes", &wanted.nodes);
  flags.List("emulated-version", &wanted.versions);
  if (Status parsed = flags.Parse(argc, argv); !parsed.ok()) return parsed;
  if (wanted.nodes < 0 || wanted.nodes > kMostEnvtestNodes) {
    return {Code::kInvalidArgument, "--nodes must be 0 to " + std::to_string(kMostEnvtestNodes)};
  }
  if (wanted.nodes != 1 && !wanted.controllers) return {Code::kInvalidArgument, "--nodes needs --controllers"};
  const Result<int> release = EmulatedRelease(wanted.versions);
  if (!release.ok()) return release.status();
  wanted.release = *release;
  return Status::Ok();
}

std::vector<std::string> FlagsFor(const EnvtestFlags& wanted) {
  std::vector<std::string> flags;
  if (wanted.controllers) flags = {"--controllers", "--nodes=" + std::to_string(wanted.nodes)};
  if (wanted.release != kNewestRelease) flags.push_back("--emulated-version=1." + std::to_string(wanted.release));
  return flags;
}

std::string PathVariable() {
  const char* path = std::getenv("PATH");
  return path == nullptr ? "" : path;
}

int PrintFolder(const EnvtestFlags& wanted) {
  std::error_code error;
  const std::string program = std::filesystem::read_symlink("/proc/self/exe", error);
  if (error) return Complain("envtest", "/proc/self/exe: " + error.message(), kEnvironment);
  const Assets assets = {.program = LastingPath(program_invocation_name, PathVariable(), program),
                         .kubectl = FindKubectl(PathVariable()),
                         .flags = FlagsFor(wanted)};
  const std::string data = std::filesystem::path(fixtures::UserImageFolder()).parent_path();
  const std::string version = KubernetesVersion(wanted.release).substr(1);
  const std::string folder =
      wanted.folder.empty() ? AssetsFolder(data, assets, version) : fixtures::Absolute(wanted.folder);
  if (const Status made = MakeAssets(folder, assets); !made.ok()) {
    return Complain("envtest", made.message() + "; use --dir to choose another directory", kEnvironment);
  }
  std::printf("%s\n", folder.c_str());
  return kPass;
}

// envtest kube-apiserver [flags] -- FLAGS OF kube-apiserver: what the scripts in such folders run.
int RunServer(int argc, char** argv) {
  char** const separator = std::find(argv, argv + argc, std::string_view("--"));
  EnvtestFlags wanted;
  const Status read = Read(static_cast<int>(separator - argv), argv, wanted);
  if (!read.ok() || separator == argv + argc) return Complain("envtest", read.message(), kUsage);
  std::vector<std::string> flags(separator + 1, argv + argc);
  if (wanted.release != kNewestRelease) flags.push_back("--emulated-version=1." + std::to_string(wanted.release));
  const bool asks = std::ranges::any_of(
      flags, [](const std::string& flag) { return flag == "--help" || flag == "-h" || flag == "--version"; });
  if (wanted.controllers && !asks) return RunWithControllers(wanted.nodes, std::move(flags));
  if (asks) flags = {flags.front()};
  flags.insert(flags.begin(), std::string(kKubeApiserver));
  std::vector<char*> arguments;
  for (std::string& flag : flags) arguments.push_back(flag.data());
  arguments.push_back(nullptr);
  return UpstreamProgram(kKubeApiserver)(static_cast<int>(flags.size()), arguments.data());
}

}  // namespace

int RunEnvtest(int argc, char** argv) {
  if (argc > 1 && argv[1] == kKubeApiserver) return RunServer(argc - 1, argv + 1);
  EnvtestFlags wanted;
  if (const Status read = Read(argc, argv, wanted); !read.ok()) return Complain("envtest", read.message(), kUsage);
  return PrintFolder(wanted);
}

}  // namespace kp::cli
