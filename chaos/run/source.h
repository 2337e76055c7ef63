// Where the operations of a run come from: a workload, or the replay of an earlier run.
#pragma once

#include <vector>

#include "properties/history/operation.h"
#include "reference/base/time.h"

namespace kp::chaos {

inline constexpr int64_t kNemesisThread = -1;

struct Moment {
  Duration now{};                    // since the run began
  const std::vector<int64_t>& free;  // threads without an operation, ascending; the nemesis is kNemesisThread
};

struct Proposal {
  enum class Kind : unsigned char { kDone, kPending, kOperation };
  Kind kind = Kind::kDone;
  int64_t thread = 0;
  Duration at{};         // not before
  history::Event event;  // function, key and value
};

class Source {
 public:
  virtual ~Source() = default;
  // What comes next. Asked again before it is carried out when something has happened meanwhile.
  virtual Proposal Next(const Moment& moment) = 0;
  // Every event of the run, invocations included.
  virtual void OnEvent(int64_t thread, const history::Event& event) = 0;
};

}  // namespace kp::chaos
