// An object's behaviour written in Python, for the linearizability searches.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "bindings/python/core/session.h"
#include "properties/linearizability/model.h"

namespace kp::python {

// A kubeproof.Model. Python numbers its states by their equality; the first is 0.
struct PythonModel {
  std::string name;
  std::vector<std::string> pure;  // functions that change no state
  bool by_key = true;
  // Functions of Python's. `step` takes a state, and a function with its input, output, and whether that is known; it
  // returns null if this cannot have happened, else the next state and the memory that it takes if it is a new one.
  int64_t step = 0;
  int64_t describe = 0;  // a state
};

// Exceptions of its functions pass through the search as Raised.
linearizability::ModelKind KindOf(Session& session, const PythonModel& model);

}  // namespace kp::python
