#include "bindings/cli/piped_arguments.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <climits>
#include <deque>
#include <string>

#include "reference/base/strings.h"
#include "reference/containers/kernel/files.h"

namespace kp::cli {
namespace {

// The descriptor that the path names, or -1.
int DescriptorNamedBy(std::string_view path) {
  if (path == "/dev/stdin") return STDIN_FILENO;
  if (!ConsumePrefix(path, "/dev/fd/") && !ConsumePrefix(path, "/proc/self/fd/")) return -1;
  const int64_t number = ParseInt(path).value_or(-1);
  return number >= 0 && number <= INT_MAX ? static_cast<int>(number) : -1;
}

// Some programs give their children a socket as standard input.
bool IsInputPipe(int descriptor) {
  struct stat info {};
  if (fstat(descriptor, &info) != 0) return false;
  if (S_ISSOCK(info.st_mode)) return descriptor == STDIN_FILENO;
  return S_ISFIFO(info.st_mode) && (fcntl(descriptor, F_GETFL) & O_ACCMODE) == O_RDONLY;
}

// Sets errno if it fails.
bool ReplaceWithCopy(int descriptor) {
  const containers::Fd copy(memfd_create("input", MFD_CLOEXEC));
  if (!copy) return false;
  char buffer[16384];
  for (;;) {
    const ssize_t size = read(descriptor, buffer, sizeof buffer);
    if (size == 0) return dup2(copy.get(), descriptor) == descriptor;
    if (size < 0 ? errno != EINTR : write(copy.get(), buffer, static_cast<size_t>(size)) != size) return false;
  }
}

}  // namespace

Status BufferPipedArguments(int argc, char** argv, bool for_children) {
  constexpr int kFirstSpareDescriptor = 64;
  static std::deque<std::string> renamed;  // argv points into these
  for (int i = 1; i < argc && std::string_view(argv[i]) != "--"; ++i) {
    const std::string word = argv[i];
    const size_t start = word.starts_with('-') ? word.find('=') + 1 : 0;
    const std::string path = word.substr(start);
    const int descriptor = DescriptorNamedBy(path);
    if (descriptor < 0) continue;
    if (IsInputPipe(descriptor) && !ReplaceWithCopy(descriptor)) return containers::SystemError("read " + path);
    if (descriptor != STDIN_FILENO || !for_children) continue;
    const int inherited = fcntl(descriptor, F_DUPFD, kFirstSpareDescriptor);
    if (inherited < 0) return containers::SystemError("read " + path);
    argv[i] = renamed.emplace_back(word.substr(0, start) + "/dev/fd/" + std::to_string(inherited)).data();
  }
  return Status::Ok();
}

}  // namespace kp::cli
