// A recorded history as Python holds it.
#pragma once

#include <utility>
#include <vector>

#include "bindings/python/core/session.h"
#include "properties/history/operation.h"

namespace kp::python {

struct History : Object {
  explicit History(std::vector<history::Event> recorded) : events(std::move(recorded)) {}
  std::vector<history::Event> events;
};

}  // namespace kp::python
