// The expectations of a trial that makes many independent checks.
#pragma once

#include <optional>

#include "conformance/trials/trial.h"

namespace kp::conformance {

// A violation that a contradiction explains ends its trial, and would hide the checks after it. This keeps it for last.
class Postponed {
 public:
  void Check(FunctionRef<void()> expectations) {
    try {
      expectations();
    } catch (const Violation& violation) {
      if (violation.contradiction.empty()) throw;
      if (!first_) first_ = violation;
    }
  }

  void Finish() const {
    if (first_) throw Violation(*first_);
  }

 private:
  std::optional<Violation> first_;
};

}  // namespace kp::conformance
