// A limit on the stock clusters that the workers of one run start at once. A stock API server takes seconds of CPU time
// to start, and many at once would starve each other and the tests that are running.
#pragma once

#include <fcntl.h>
#include <sys/file.h>

#include <string>

#include "reference/containers/kernel/files.h"

namespace kp::cli {

// Waits for one of `slots` lock files in `directory`, which is held until the result is destroyed.
inline containers::Fd TakeStartSlot(const std::string& directory, int slots, uint64_t preferred) {
  const auto slot = [&](uint64_t number) {
    const std::string path = directory + "/start-slot-" + std::to_string(number % static_cast<uint64_t>(slots));
    return containers::Fd(open(path.c_str(), O_CREAT | O_RDWR | O_CLOEXEC, 0600));
  };
  for (int i = 0; i < slots; ++i) {
    containers::Fd lock = slot(static_cast<uint64_t>(i));
    if (flock(lock.get(), LOCK_EX | LOCK_NB) == 0) return lock;
  }
  containers::Fd lock = slot(preferred);
  flock(lock.get(), LOCK_EX);
  return lock;
}

}  // namespace kp::cli
