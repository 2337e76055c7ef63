#include "reference/containers/runtime/pull_process.h"

#include <signal.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>

#include "reference/base/strings.h"
#include "reference/containers/runtime/spawn.h"

namespace kp::containers {
namespace {

constexpr size_t kLongestComplaint = 4096;

}  // namespace

Result<std::unique_ptr<PullProcess>> PullProcess::Start(const PullSettings& settings, const std::string& image,
                                                        const std::string& docker_config) {
  const Fd logins(memfd_create("logins", MFD_CLOEXEC));
  Fd complaint(memfd_create("complaint", MFD_CLOEXEC));
  const auto size = static_cast<ssize_t>(docker_config.size());
  if (!logins || !complaint || write(logins.get(), docker_config.data(), docker_config.size()) != size) {
    return SystemError("make files in memory");
  }
  const Result<int> pid =
      Spawn(settings.program,
            {"kubeproof", "image", "pull", image, "--image-store=" + settings.store, "--docker-config=/dev/stdin",
             "--hosts-dir=" + settings.host_folders, "--die-with-parent"},
            {logins.get(), kNullFile, complaint.get()}, settings.environment);
  if (!pid.ok()) return pid.status();
  return std::unique_ptr<PullProcess>(new PullProcess(*pid, std::move(complaint)));
}

PullProcess::~PullProcess() {
  if (pid_ == 0) return;
  kill(pid_, SIGKILL);
  waitpid(pid_, nullptr, 0);
}

std::optional<Status> PullProcess::Outcome() {
  int ended = 0;
  if (pid_ == 0 || waitpid(pid_, &ended, WNOHANG) == 0) return std::nullopt;
  pid_ = 0;
  if (WIFEXITED(ended) && WEXITSTATUS(ended) == 0) return Status::Ok();
  char text[kLongestComplaint];
  const ssize_t size = pread(complaint_.get(), text, sizeof text, 0);
  std::string_view said = Trim(std::string_view(text, static_cast<size_t>(std::max<ssize_t>(size, 0))));
  said.remove_prefix(said.rfind('\n') + 1);  // npos + 1 is 0
  ConsumePrefix(said, "kubeproof image: ");
  return Status(Code::kUnavailable, said.empty() ? "the process that fetched it was killed" : std::string(said));
}

}  // namespace kp::containers
