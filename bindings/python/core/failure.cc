#include "bindings/python/core/failure.h"

namespace kp::python {

void Raise(const Status& status) {
  const char* name = status.code() == Code::kInvalidArgument ? "ValueError"
                     : status.code() == Code::kUnimplemented ? "Unsupported"
                     : status.code() == Code::kUnavailable   ? "Unreachable"
                                                             : "Error";
  throw Failure{name, {status.message()}};
}

void RaiseStoreError(const Status& status) { throw Failure{"StoreError", {CodeName(status.code()), status.message()}}; }

}  // namespace kp::python
