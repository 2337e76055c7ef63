// PriorityClasses for tests.
#pragma once

#include <string>

#include "conformance/behaviour.h"
#include "conformance/behaviours/objects.h"
#include "reference/client/resources.h"

namespace kp::conformance {

// The name of a new class with the priority `value`. Admission reads classes from a cache, so this waits until pods of
// the class can be created.
inline std::string MustCreatePriorityClass(Context& t, int value) {
  const std::string name = t.UniqueName("class");
  t.MustCreate(client::kPriorityClasses, Named(name).With("value", value));
  const Value pod = Pod(name).With({"spec", "priorityClassName"}, name);
  t.Eventually("pods of the class can be created",
               [&] { return t.Create(client::kPods, pod, {.dry_run = true}).ok(); });
  return name;
}

}  // namespace kp::conformance
