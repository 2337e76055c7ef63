// kubeproof child: becomes a program that ends when its starter does, in a folder and in namespaces that were made for
// it. Not for people.
#include <fcntl.h>
#include <sched.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <string>
#include <vector>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "fixtures/injection/disks/sync_orders.h"
#include "reference/base/strings.h"
#include "reference/runtime/posix/signals.h"

namespace kp::cli {
namespace {

Status Refused(std::string_view what) { return {Code::kUnavailable, std::string(what) + ": " + std::strerror(errno)}; }

// A process cannot enter the namespace that it is in.
bool IsOurs(const char* own, const std::string& path) {
  struct stat ours {};
  struct stat theirs {};
  return stat(own, &ours) == 0 && stat(path.c_str(), &theirs) == 0 && ours.st_ino == theirs.st_ino;
}

struct Place {
  std::string user;
  std::string network;
  std::string mounts;
  std::string folder;
  std::string syncs;  // see fixtures/injection/disks/sync_orders.h
};

// The user namespace first: it gives the right to enter the others, which are opened while we still may see them.
Status Enter(const Place& place) {
  struct Space {
    std::string path;
    int kind;
    int fd;
  };
  std::vector<Space> spaces;
  for (const auto& [path, kind] : {std::pair(place.user, CLONE_NEWUSER), std::pair(place.network, CLONE_NEWNET),
                                   std::pair(place.mounts, CLONE_NEWNS)}) {
    if (path.empty() || (kind == CLONE_NEWUSER && IsOurs("/proc/self/ns/user", path))) continue;
    spaces.push_back({path, kind, open(path.c_str(), O_RDONLY | O_CLOEXEC)});
    if (spaces.back().fd < 0) return Refused(path);
  }
  for (const Space& space : spaces) {
    if (setns(space.fd, space.kind) != 0) return Refused(space.path);
  }
  if (!place.folder.empty() && chdir(place.folder.c_str()) != 0) return Refused(place.folder);
  // Last, because nobody answers for our own syncs before there is a supervisor.
  return place.syncs.empty() ? Status() : fixtures::SuperviseSyncs(place.syncs);
}

}  // namespace

int RunChild(int argc, char** argv) {
  Place place;
  int next = 1;
  for (; next < argc; ++next) {
    std::string_view argument = argv[next];
    std::string* value = ConsumePrefix(argument, "--user=")      ? &place.user
                         : ConsumePrefix(argument, "--network=") ? &place.network
                         : ConsumePrefix(argument, "--mounts=")  ? &place.mounts
                         : ConsumePrefix(argument, "--folder=")  ? &place.folder
                         : ConsumePrefix(argument, "--syncs=")   ? &place.syncs
                                                                 : nullptr;
    if (value == nullptr) break;
    *value = argument;
  }
  if (next == argc) return Complain("child", "usage: child [--folder=PATH ...] PROGRAM [ARGUMENT...]", kUsage);
  runtime::posix::DieWithParent();
  // Before the folder changes what a relative path means.
  char* program = realpath(argv[next], nullptr);
  if (program == nullptr) return Complain("child", Refused(argv[next]).message(), kEnvironment);
  if (Status entered = Enter(place); !entered.ok()) return Complain("child", entered.message(), kEnvironment);
  execv(program, argv + next);  // tidy: allow process, because this process is made for it
  return Complain("child", Refused(program).message(), kEnvironment);
}

}  // namespace kp::cli
