// Failures that become exceptions in Python.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "reference/api/value.h"
#include "reference/base/status.h"

namespace kp::python {

// `name` is one of Python's own exceptions or of kubeproof/errors.py, made of `arguments`.
struct Failure {
  std::string name;
  std::vector<api::Value> arguments;
};

// A function that Python passed has raised an exception, or Python no longer waits.
struct Raised {};

// kInvalidArgument is a ValueError, the rest a kubeproof.Error.
[[noreturn]] void Raise(const Status& status);
// Of a call to the store, whose codes are gRPC's.
[[noreturn]] void RaiseStoreError(const Status& status);

template <typename T>
T Must(Result<T> result) {
  if (!result.ok()) Raise(result.error());
  return std::move(result).value();
}
inline void Must(const Status& status) {
  if (!status.ok()) Raise(status);
}

}  // namespace kp::python
