// Starts processes of this program by a fork without an exec.
//
// Each component of a cluster would otherwise load the program, start the allocator and OpenSSL, and parse the schemas.
// A forked one finds that work done, and shares its memory with the others.
#pragma once

#include <string>
#include <vector>

namespace kp::runtime {

// While this exists, Subprocess::Start runs `main` in the child in place of an exec of /proc/self/exe. The child
// inherits all static data, so use it only early in a process, for commands that do not depend on that data.
class ForkedStarts {
 public:
  using Main = int (*)(int argc, char** argv);

  explicit ForkedStarts(Main main);
  ~ForkedStarts();
  ForkedStarts(const ForkedStarts&) = delete;
  ForkedStarts& operator=(const ForkedStarts&) = delete;

  // Call it before the fork. It is false in a process with several threads, one of which might hold a lock.
  static bool AppliesTo(const std::vector<std::string>& command);
  // Call it in the child. It returns only if the kernel cannot show the new command line, by which users and faults
  // find a process. An exec must follow then.
  static void Become(const std::vector<std::string>& command);
};

}  // namespace kp::runtime
