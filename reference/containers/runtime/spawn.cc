#include "reference/containers/runtime/spawn.h"

#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

#include "reference/containers/kernel/files.h"

namespace kp::containers {
namespace {

constexpr char kNull[] = "/dev/null";

// A root file system that holds nothing lacks it. Root makes it there.
Status ProvideNull() {
  if (access(kNull, F_OK) == 0) return Status::Ok();
  mkdir("/dev", 0755);
  const bool made = mknod(kNull, S_IFCHR | 0666, makedev(1, 3)) == 0 || errno == EEXIST;
  return made && chmod(kNull, 0666) == 0 ? Status::Ok() : SystemError(std::string("make ") + kNull);
}

}  // namespace

Result<int> Spawn(const std::string& program, std::vector<std::string> words, const std::vector<int>& files,
                  std::vector<std::string> environment) {
  if (std::ranges::find(files, kNullFile) != files.end()) {
    if (Status there = ProvideNull(); !there.ok()) return there;
  }
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  for (int to = 0; to < static_cast<int>(files.size()); ++to) {
    const int from = files[static_cast<size_t>(to)];
    if (from == kNullFile) {
      posix_spawn_file_actions_addopen(&actions, to, kNull, O_RDWR, 0);
    } else {
      posix_spawn_file_actions_adddup2(&actions, from, to);
    }
  }
  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  sigset_t none;
  sigemptyset(&none);
  posix_spawnattr_setsigmask(&attributes, &none);
  posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGMASK);
  const auto pointers = [](std::vector<std::string>& texts) {
    std::vector<char*> list;
    for (std::string& text : texts) list.push_back(text.data());
    list.push_back(nullptr);
    return list;
  };
  int pid = 0;
  const int error =
      posix_spawn(&pid, program.c_str(), &actions, &attributes, pointers(words).data(), pointers(environment).data());
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&actions);
  if (error != 0) return SystemError("start " + program, error);
  return pid;
}

}  // namespace kp::containers
