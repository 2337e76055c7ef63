// A reference to a callable, for parameters that are only used during the call. The tests pass thousands of lambdas,
// and a std::function for each took a fifth of the time to compile them.
#pragma once

namespace kp::conformance {

template <typename Signature>
class FunctionRef;

template <typename R, typename... Arguments>
class FunctionRef<R(Arguments...)> {
 public:
  template <typename F>
  FunctionRef(F&& callable)  // NOLINT: implicit
      : callable_((void*)&callable), call_([](void* pointer, Arguments... arguments) {
          return static_cast<R>((*reinterpret_cast<decltype(&callable)>(pointer))(arguments...));
        }) {}

  R operator()(Arguments... arguments) const { return call_(callable_, arguments...); }

 private:
  void* callable_;
  R (*call_)(void*, Arguments...);
};

}  // namespace kp::conformance
