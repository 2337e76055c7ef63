#include "bindings/cli/image/system_image.h"

#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "reference/containers/kernel/files.h"
#include "reference/containers/runtime/spawn.h"

namespace kp::cli {
namespace {

std::optional<int> BuildInPython(std::vector<std::string> words, std::string& archive) {
  words.insert(words.begin(), {"kubeproof", "python", "-m", "kubeproof.image_command", "3"});
  std::vector<std::string> environment;
  for (char** variable = environ; *variable != nullptr; ++variable) environment.emplace_back(*variable);
  const containers::Fd result(memfd_create("archive", MFD_CLOEXEC));
  const Result<int> child = containers::Spawn(
      "/proc/self/exe", words, {containers::kNullFile, STDOUT_FILENO, STDERR_FILENO, result.get()}, environment);
  if (!child.ok()) return Complain("image", child.status().message(), kEnvironment);
  int ended = 0;
  while (waitpid(*child, &ended, 0) < 0 && errno == EINTR) continue;
  if (ended != 0) return WIFEXITED(ended) && WEXITSTATUS(ended) == kUsage ? kUsage : kEnvironment;
  const auto path = containers::ReadFile("/proc/self/fd/" + std::to_string(result.get()));
  if (!path.ok()) return Complain("image", path.status().message(), kEnvironment);
  archive = *path;
  return std::nullopt;
}

}  // namespace

std::optional<int> BuildSystemImage(const SystemImageFlags& flags, const std::vector<std::string>& added,
                                    std::string& archive) {
  std::vector<std::string> words;
  for (const std::string& package : flags.packages) words.push_back("--package=" + package);
  for (const std::string& package : flags.conda) words.push_back("--conda=" + package);
  for (const std::string& file : added) words.push_back("--add=" + file);
  if (!flags.user.empty()) words.push_back("--user=" + flags.user);
  return BuildInPython(std::move(words), archive);
}

std::optional<int> BuildStandInImage(const std::string& parts, std::string& archive) {
  return BuildInPython({"--stand-in=" + parts}, archive);
}

}  // namespace kp::cli
