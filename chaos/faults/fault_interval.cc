#include "chaos/faults/fault_interval.h"

#include <algorithm>
#include <utility>

namespace kp::chaos {

Duration Around(Duration mean, Random& random) {
  return Duration(random.Between(mean.count() / 2, mean.count() * 3 / 2));
}

Duration FaultInterval::Next() {
  // Else a short run would end before much had come.
  if (std::exchange(first_, false)) return Around(every_ / 2, random_);
  on_ = lasts_ > Duration(0) && !on_;
  return Around(on_ ? lasts_ : std::max(every_ - lasts_, Duration(1ms)), random_);
}

}  // namespace kp::chaos
