#include "bindings/cli/invocation/piped_arguments.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <climits>
#include <deque>
#include <string>

#include "reference/api/codecs/input_size.h"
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

Status ReplaceWithCopy(int descriptor, const std::string& path, size_t limit) {
  const containers::Fd copy(memfd_create("input", MFD_CLOEXEC));
  if (!copy) return containers::SystemError("read " + path);
  char buffer[16384];
  for (size_t total = 0; total <= limit;) {
    const ssize_t size = read(descriptor, buffer, sizeof buffer);
    if (size < 0 && errno == EINTR) continue;
    if (size == 0 && dup2(copy.get(), descriptor) == descriptor) return Status::Ok();
    if (size <= 0 || write(copy.get(), buffer, static_cast<size_t>(size)) != size)
      return containers::SystemError("read " + path);
    total += static_cast<size_t>(size);
  }
  return api::InputTooLarge(path, limit);
}

}  // namespace

Status BufferPipedArguments(int argc, char** argv, size_t limit, bool for_children) {
  constexpr int kFirstSpareDescriptor = 64;
  static std::deque<std::string> renamed;  // argv points into these
  for (int i = 1; i < argc && std::string_view(argv[i]) != "--"; ++i) {
    const std::string word = argv[i];
    const size_t start = word.starts_with('-') ? word.find('=') + 1 : 0;
    const std::string path = word.substr(start);
    const int descriptor = DescriptorNamedBy(path);
    if (descriptor < 0) continue;
    if (Status copied = IsInputPipe(descriptor) ? ReplaceWithCopy(descriptor, path, limit) : Status(); !copied.ok())
      return copied;
    if (descriptor != STDIN_FILENO || !for_children) continue;
    const int inherited = fcntl(descriptor, F_DUPFD, kFirstSpareDescriptor);
    if (inherited < 0) return containers::SystemError("read " + path);
    argv[i] = renamed.emplace_back(word.substr(0, start) + "/dev/fd/" + std::to_string(inherited)).data();
  }
  return Status::Ok();
}

}  // namespace kp::cli
