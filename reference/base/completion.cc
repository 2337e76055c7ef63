#include "reference/base/completion.h"

#include <deque>
#include <limits>
#include <vector>

namespace kp {
namespace {

struct LifeCounters {
  std::deque<uint16_t> all;
  std::vector<uint16_t*> unused;
};

// They are never freed, because a callback may outlive the thread that has wrapped it.
LifeCounters& CountersOfThread() {
  thread_local auto* counters = new LifeCounters();
  return *counters;
}

uint16_t* BeginLife() {
  LifeCounters& counters = CountersOfThread();
  if (counters.unused.empty()) return &counters.all.emplace_back(0);
  uint16_t* counter = counters.unused.back();
  counters.unused.pop_back();
  return counter;
}

// A counter that wrapped around would revive old callbacks, so it is retired before that.
void EndLife(uint16_t* counter) {
  if (++*counter < std::numeric_limits<uint16_t>::max()) CountersOfThread().unused.push_back(counter);
}

}  // namespace

Alive::Alive() : life_(BeginLife()) {}

Alive::~Alive() { EndLife(life_.counter()); }

void Alive::Reset() {
  EndLife(life_.counter());
  life_ = Watcher(BeginLife());
}

}  // namespace kp
