#include "chaos/experiments/host/local_runs.h"

#include <fcntl.h>
#include <pwd.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <filesystem>

#include "fixtures/host/environment/user_network.h"
#include "fixtures/host/files/whole_file.h"
#include "reference/base/check.h"

namespace kp::chaos {
namespace {

// Shared with child processes, which run experiments for this one and are asked with it.
volatile std::sig_atomic_t* asked = nullptr;

void OnSignal(int) { *asked = 1; }

volatile std::sig_atomic_t* SharedFlag() {
  void* memory = mmap(nullptr, sizeof(std::sig_atomic_t), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  CHECK(memory != MAP_FAILED) << "mmap: " << std::strerror(errno);
  return static_cast<volatile std::sig_atomic_t*>(memory);
}

// A folder of this user's, or why there is none that could be trusted.
Result<std::string> RegisterFolder() {
  const std::string own = fixtures::Variable("XDG_RUNTIME_DIR");
  const std::string folder =
      own.empty() ? "/tmp/kubeproof-chaos-" + std::to_string(getuid()) : own + "/kubeproof-chaos";
  struct stat found {};
  const bool made = mkdir(folder.c_str(), S_IRWXU) == 0 || errno == EEXIST;
  const bool trusted = made && lstat(folder.c_str(), &found) == 0 && S_ISDIR(found.st_mode) &&
                       found.st_uid == getuid() && (found.st_mode & (S_IWGRP | S_IWOTH)) == 0;
  if (trusted) return folder;
  return Status(Code::kPermissionDenied, folder + " must be a directory that you own and that only you can write to");
}

struct flock Whole(short type) {
  struct flock lock {};
  lock.l_type = type;
  lock.l_whence = SEEK_SET;
  return lock;
}

}  // namespace

LocalRun::LocalRun(const std::string& experiment) {
  if (asked == nullptr) asked = SharedFlag();
  *asked = 0;
  struct sigaction action {};
  action.sa_handler = OnSignal;
  action.sa_flags = SA_RESETHAND | SA_RESTART;
  for (const int signal : {SIGINT, SIGTERM}) sigaction(signal, &action, nullptr);
  const auto folder = RegisterFolder();
  if (!folder.ok()) return;  // it can still be stopped by Ctrl-C
  file_ = *folder + "/" + std::to_string(getpid());
  if (!fixtures::WriteFile(file_, experiment).ok()) return;
  lock_ = open(file_.c_str(), O_RDWR | O_CLOEXEC);
  struct flock lock = Whole(F_WRLCK);
  if (lock_ >= 0) fcntl(lock_, F_SETLK, &lock);
}

LocalRun::~LocalRun() {
  if (lock_ >= 0) {
    unlink(file_.c_str());
    close(lock_);
  }
  for (const int signal : {SIGINT, SIGTERM}) std::signal(signal, SIG_DFL);
}

std::string LocalRun::StoppedBy() { return asked != nullptr && *asked != 0 ? "by a signal" : ""; }

Result<std::vector<std::string>> StopLocalRuns(const std::vector<std::string>& experiments) {
  const auto folder = RegisterFolder();
  if (!folder.ok()) return folder.status();
  std::vector<std::string> stopped;
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(*folder, error)) {
    const std::string path = entry.path().string();
    const int file = open(path.c_str(), O_RDWR | O_CLOEXEC | O_NOFOLLOW);
    if (file < 0) continue;
    // The kernel says who holds it: a process of another program cannot be meant.
    struct flock lock = Whole(F_WRLCK);
    const bool runs = fcntl(file, F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK && lock.l_pid > 0;
    close(file);
    if (!runs) {
      unlink(path.c_str());  // of one that was killed
      continue;
    }
    const std::string name = fixtures::ReadFile(path).ok() ? *fixtures::ReadFile(path) : "";
    const bool is_meant = experiments.empty() || std::ranges::find(experiments, name) != experiments.end();
    if (is_meant && kill(lock.l_pid, SIGTERM) == 0) stopped.push_back(name);
  }
  std::ranges::sort(stopped);
  return stopped;
}

std::string UserAndMachine() {
  const struct passwd* user = getpwuid(getuid());
  char machine[256] = "";
  gethostname(machine, sizeof(machine) - 1);
  return (user == nullptr ? std::to_string(getuid()) : user->pw_name) + std::string(" of ") + machine;
}

}  // namespace kp::chaos
