// kubeproof python ...: this machine's Python with the package kubeproof.
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <string>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/python/package_folder.h"
#include "reference/base/mutant.h"

namespace kp::cli {
namespace {

namespace fs = std::filesystem;

// That of the build, or of the environment in which pip has installed the program. Otherwise the first on PATH, because
// the one in /usr/bin may be too old.
std::string InterpreterFor(const fs::path& program) {
  std::error_code error;
  const fs::path beside = program.parent_path() / "python3";
  return program.parent_path() != "/usr/bin" && fs::exists(beside, error) ? beside.string() : "python3";
}

// In a build folder, links to the sources lie beside the program, so that a change needs no build.
Result<std::string> PackageFor(const fs::path& program) {
  std::error_code error;
  const fs::path links = program.parent_path() / "python";
  return fs::exists(links / "_kubeproof", error) ? links.string() : PackageFolder();
}

// What was there stays, behind ours.
void Prepend(const char* variable, const std::string& folder) {
  const char* before = std::getenv(variable);
  const bool empty = before == nullptr || *before == '\0';
  ::setenv(variable, (empty ? folder : folder + ":" + before).c_str(), 1);
}

}  // namespace

int RunPython(int, char** argv) {
  std::error_code error;
  const fs::path program = fs::read_symlink("/proc/self/exe", error);
  if (error) return Complain("python", "/proc/self/exe: " + error.message(), kEnvironment);
  const Result<std::string> package = PackageFor(program);
  if (!package.ok()) return Complain("python", package.error().message(), kEnvironment);
  Prepend("PYTHONPATH", *package);
  // By which the package starts this program.
  ::setenv("KUBEPROOF_PROGRAM", program.c_str(), 1);
  if (!ActiveMutant().empty()) ::setenv("KUBEPROOF_MUTANT", ActiveMutant().c_str(), 1);
  std::string interpreter = InterpreterFor(program);
  argv[0] = interpreter.data();
  ::execvp(interpreter.c_str(), argv);
  return Complain("python", interpreter + ": " + std::strerror(errno), kEnvironment);
}

}  // namespace kp::cli
