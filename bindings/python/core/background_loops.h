// The event loops of a session's real clusters. They run between requests, so that proxies, port forwarding and the
// orders of agents keep working while Python waits in another library. They also run while a request waits for another
// cluster.
#pragma once

#include <memory>
#include <vector>

#include "reference/base/time.h"

namespace kp::runtime::posix {
class EventLoop;
}  // namespace kp::runtime::posix

namespace kp::python {

// The conditions under which the loops have work again. It is a copy, so waiting needs no access to the session.
struct Idleness {
  std::vector<int> descriptors;
  Duration time{};

  // Returns true if `other` is readable, and false if a loop has work.
  bool WaitOr(int other) const;
};

class BackgroundLoops {
 public:
  // The loop runs as long as somebody else owns it.
  void Add(const std::shared_ptr<runtime::posix::EventLoop>& loop) { loops_.push_back(loop); }
  bool empty() const { return loops_.empty(); }
  // Does the work that is due, without waiting.
  Idleness Turn();
  // Does the same within a request, except for `running`, which may be null. It does nothing if a loop calls it during
  // Turn or TurnOthers.
  void TurnOthers(const runtime::posix::EventLoop* running);

 private:
  std::vector<std::weak_ptr<runtime::posix::EventLoop>> loops_;
  bool is_turning_ = false;
};

}  // namespace kp::python
