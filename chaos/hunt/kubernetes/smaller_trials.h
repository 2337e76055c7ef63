// The variants of a trial with which it is shrunk.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "chaos/hunt/kubernetes/trial.h"

namespace kp::hunt {

// A step, or an edit of an object.
struct Part {
  std::optional<size_t> object;
  size_t index = 0;
};

// Returns the edits and the steps that do not only wait. The parts of each object are adjacent.
std::vector<Part> PartsOf(const Trial& trial);
// Removes all other parts. Steps keep their places, so that variants can share a round and its fault.
Trial WithOnly(Trial trial, const std::vector<Part>& parts);
// Leaves out the steps that only wait, and the objects that no step names.
Trial Compacted(const Trial& trial);

// Shrinks a trial that crashes a component, with one variant at a time and few crashes, because each needs a new
// cluster. A field of a spec that the crash needs becomes an edit, so that the search can avoid it.
Trial ShrinkInTurn(Trial trial, const std::function<bool(const Trial&)>& crashes);

}  // namespace kp::hunt
