// When a fault that comes again and again begins and ends.
#pragma once

#include "reference/base/random.h"
#include "reference/base/time.h"

namespace kp::chaos {

// Half as much to half as much again.
Duration Around(Duration mean, Random& random);

class FaultInterval {
 public:
  // `lasts` is 0 for a fault that is over at once.
  FaultInterval(Duration every, Duration lasts, Random random) : every_(every), lasts_(lasts), random_(random) {}

  // How long until it begins for the first time; then, in turn, how long it lasts and how long until it begins again.
  // Of one that is over at once only the latter.
  Duration Next();
  // Whether it has begun and not ended, after the time that Next returned last.
  bool on() const { return on_; }

 private:
  Duration every_;
  Duration lasts_;
  Random random_;
  bool first_ = true;
  bool on_ = false;
};

}  // namespace kp::chaos
