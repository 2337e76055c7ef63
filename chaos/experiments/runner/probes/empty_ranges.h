// The lists in a probe's expression that had no elements, so that the probe held without checking anything.
// For example, `self.items.filter(p, p.metadata.labels.app == "wbe").all(p, ...)` is true of any cluster without such a
// pod. `self.items.filter(p, p.status.phase == "Failed").size() == 0` is sound, because it states that the list is
// empty.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "chaos/experiments/runner/plan/experiment.h"

namespace kp::cel {
struct Expr;
}  // namespace kp::cel

namespace kp::chaos {

class EmptyRanges {
 public:
  // `before` is the result with which the probe held when the faults began.
  EmptyRanges(const Probe& probe, api::Value before);

  struct Observation {
    api::Value self;
    bool holds = false;
    Time at{};
  };
  void Observe(const Observation& observation);

  // Returns the reason why the observations do not show that the probe held, or "".
  std::string Doubt() const;

 private:
  // A loop of the expression, such as that of all() or filter().
  struct Loop {
    bool needs_elements = false;
    bool needs_results = false;  // it is a filter, and the expression does not limit the size of its result
    bool needs_elements_throughout = false;
    bool was_reached = false;
    bool had_elements = false;
    bool had_results = false;
    bool had_elements_at_first = false;
    bool is_empty = false;  // for the latest result
    std::optional<Time> empty_since;
    bool was_emptied = false;  // for longer than the probe may fail
  };
  struct Place;

  void FindLoops(const cel::Expr& expr, const Place& place);
  void Trace(const api::Value& self);

  const Probe& probe_;
  api::Value before_;
  api::Value latest_;
  std::shared_ptr<const cel::Expr> expr_;
  std::map<size_t, Loop> loops_;  // by their positions in the expression
};

}  // namespace kp::chaos
