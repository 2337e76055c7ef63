// Requests that mean the same must get the same response, whatever the kind.
#pragma once

#include <functional>
#include <string>

#include "chaos/hunt/kubernetes/calls.h"
#include "chaos/hunt/kubernetes/symptom.h"

namespace kp::hunt {

struct Examination {
  std::function<void(const Request&, const std::function<void(const Response&)>&)> send;
  std::function<void(const Symptom&)> report;
  // Gets the beginning of the signatures for which a response has been judged.
  std::function<void(const std::string&)> on_judged;
};

// Lists the collection of `object` with the label selector `selector`, which may be empty.
void CheckList(const Examination& examination, const std::string& collection, const api::Value& object,
               const std::string& selector);

// Reads the object at `path`, and sends dry runs that change nothing: a PUT of what was read, an empty patch of each
// type, and PUTs without the part that the object or its subresource status ignores.
void CompareEmptyWrites(const Examination& examination, const std::string& path, const api::Value& object);

}  // namespace kp::hunt
