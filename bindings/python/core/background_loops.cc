#include "bindings/python/core/background_loops.h"

#include <poll.h>

#include "reference/runtime/posix/event_loop.h"

namespace kp::python {

bool Idleness::WaitOr(int other) const {
  std::vector<pollfd> watched = {{.fd = other, .events = POLLIN, .revents = 0}};
  for (const int descriptor : descriptors) watched.push_back({.fd = descriptor, .events = POLLIN, .revents = 0});
  const auto seconds = std::chrono::floor<std::chrono::seconds>(time);
  const timespec timeout{.tv_sec = seconds.count(), .tv_nsec = (time - seconds).count()};
  return ppoll(watched.data(), watched.size(), &timeout, nullptr) > 0 && watched[0].revents != 0;
}

void BackgroundLoops::TurnOthers(const runtime::posix::EventLoop* running) {
  if (is_turning_) return;
  is_turning_ = true;
  std::erase_if(loops_, [](const auto& loop) { return loop.expired(); });
  for (const auto& weak : loops_) {
    const auto loop = weak.lock();
    if (loop && loop.get() != running && !loop->stopped()) loop->Turn(Duration(0));
  }
  is_turning_ = false;
}

Idleness BackgroundLoops::Turn() {
  TurnOthers(nullptr);
  // A loop may have posted a task to one whose turn came earlier.
  Idleness idleness{.time = 1h};
  for (const auto& weak : loops_) {
    const auto loop = weak.lock();
    if (!loop || loop->stopped()) continue;
    idleness.descriptors.push_back(loop->descriptor());
    idleness.time = loop->IdleTime(idleness.time);
  }
  return idleness;
}

}  // namespace kp::python
