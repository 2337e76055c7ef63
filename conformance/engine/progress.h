// How far a run is: one line that is rewritten on a terminal, now and then a line of its own elsewhere.
#pragma once

#include <string>

#include "reference/base/time.h"

namespace kp::conformance {

class Progress {
 public:
  // Texts go to stderr: stdout is for results.
  Progress(bool terminal, Time start);

  void Expect(int64_t jobs) { expected_ += jobs; }
  void Ended(bool failed, Time now);
  // A line that stays.
  void Say(const std::string& line);
  void Finish();

  // "[37/160] 2 failed, 12s". Jobs differ too much in length for an estimate of the remaining time.
  std::string Line(Time now) const;

 private:
  bool terminal_;
  Time start_;
  Time last_line_;
  int failed_ = 0;
  bool line_is_open_ = false;
  int64_t expected_ = 0;
  int64_t ended_ = 0;
};

}  // namespace kp::conformance
