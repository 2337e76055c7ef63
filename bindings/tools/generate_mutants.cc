#include "bindings/tools/generate_mutants.h"

#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <string>
#include <vector>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"

namespace kp::cli {

int GenerateMutants(char** argv) {
  std::error_code error;
  const std::filesystem::path program = std::filesystem::read_symlink("/proc/self/exe", error);
  // CLONE/build/PRESET/kubeproof
  std::string script = program.parent_path().parent_path().parent_path() / "chaos/mutants/generate.py";
  if (error || !std::filesystem::exists(script, error)) {
    return Complain("tool mutants", "--generate needs the sources: run ./kubeproof in a clone of the repository",
                    kEnvironment);
  }
  // The Python of the build has PyYAML.
  std::string interpreter = program.parent_path() / "python3";
  std::string no_cache = "-B";
  std::vector<char*> arguments = {interpreter.data(), no_cache.data(), script.data()};
  for (char** argument = argv + 1; *argument != nullptr; ++argument) arguments.push_back(*argument);
  arguments.push_back(nullptr);
  ::execv(interpreter.c_str(), arguments.data());
  return Complain("tool mutants", interpreter + ": " + std::strerror(errno), kEnvironment);
}

}  // namespace kp::cli
