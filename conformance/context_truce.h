// A pause of the faults, for the files that implement Context.
#pragma once

#include "conformance/context.h"

namespace kp::conformance {

class Context::Truce {
 public:
  explicit Truce(Context& context) : context_(context.gate_ && !context.in_truce_ ? &context : nullptr) {
    if (context_ == nullptr) return;
    int& truces = context_->root_->truces_;
    if (truces == 0 && !context_->gate_.settle()) context_->Fail("the cluster did not recover after the last fault");
    ++truces;
    context_->in_truce_ = true;
  }
  ~Truce() {
    if (context_ == nullptr) return;
    context_->in_truce_ = false;
    if (--context_->root_->truces_ == 0) context_->gate_.resume();
  }
  Truce(const Truce&) = delete;
  Truce& operator=(const Truce&) = delete;

 private:
  Context* context_;
};

}  // namespace kp::conformance
