// What Python waits for while a cluster runs: a response, an event of a watch, a moment.
#pragma once

#include <functional>
#include <memory>
#include <utility>

#include "bindings/python/core/session.h"

namespace kp::python {

class Awaited : public Object {
 public:
  virtual bool ready() const = 0;
  // What has arrived, once it is ready. Throws the failure of what went wrong.
  virtual api::Value Take() = 0;
  // Nothing comes after that: Python lets go of it without a word.
  virtual bool comes_once() const { return false; }
  // Calls `wake` once, when it is ready; immediately if it is. It replaces an earlier function.
  void OnReady(int64_t waiter, std::function<void()> wake) {
    waiter_ = waiter;
    wake_ = std::move(wake);
    if (ready()) Notify();
  }
  void Withdraw(int64_t waiter) {
    if (waiter == waiter_) wake_ = nullptr;
  }

 protected:
  void Notify() {
    if (wake_) std::exchange(wake_, nullptr)();
  }

 private:
  int64_t waiter_ = 0;
  std::function<void()> wake_;
};

// A call in progress.
class Pending : public Awaited {
 public:
  using Answer = std::function<api::Value()>;

  bool ready() const override { return static_cast<bool>(answer_); }
  api::Value Take() override { return answer_(); }
  bool comes_once() const override { return true; }
  void Resolve(Answer answer) {
    answer_ = std::move(answer);
    Notify();
  }

 private:
  Answer answer_;
};

// A completion that resolves `pending` with what `convert` makes of the result when Python takes it.
template <typename T, typename Convert>
std::function<void(T)> Into(const std::shared_ptr<Pending>& pending, Convert convert) {
  return [pending, convert](T result) {
    auto kept = std::make_shared<T>(std::move(result));
    pending->Resolve([kept, convert] { return convert(*kept); });
  };
}

}  // namespace kp::python
