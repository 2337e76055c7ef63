// The clusters, histories and other objects of the Python package `kubeproof`, and the calls that use them.
//
// Python reaches a session through the extension module (../extension/module.cc) or a socket (socket_server.h). On
// both, a request is a JSON array, [NUMBER, METHOD, ARGUMENT...], and its outcome is one of these:
//
//   ["ok", VALUE]
//   ["error", EXCEPTION, ARGUMENT...]
//   ["raised"]                          a Python function has raised an exception, or Python no longer waits
//
// Python does not read the outcome of a request with the number 0. It numbers the objects and functions that requests
// name. Bytes from Python are text, each a character from U+0000 to U+00FF; to Python they are sent as they are.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "bindings/python/core/background_loops.h"
#include "bindings/python/core/failure.h"
#include "reference/api/value.h"

namespace kp::python {

class Session;

// Something that Python holds by its number.
class Object {
 public:
  virtual ~Object() = default;
};

using Method = std::function<api::Value(Session&, api::View<api::Value> arguments)>;
using Methods = std::map<std::string_view, Method>;

// The Python code that has made a request.
class Caller {
 public:
  virtual ~Caller() = default;
  // Returns the result of a Python function, or nothing if it raised an exception. The function may make requests.
  virtual std::optional<api::Value> Call(int64_t function, const std::vector<api::Value>& arguments) = 0;
  // Whether Python no longer waits for the outcome, as after Ctrl-C.
  virtual bool IsStopped() = 0;
};

// Only one thread at a time may use it.
class Session {
 public:
  // `notifications` is the writing end of a pipe, which a Python thread reads.
  Session(Methods methods, int notifications) : methods_(std::move(methods)), notifications_(notifications) {}
  Session(const Session&) = delete;
  Session& operator=(const Session&) = delete;

  // Returns the outcome of a request.
  api::Value Handle(const api::Value& request, Caller& caller);

  // The next three are for the methods, and concern the request in progress.
  std::optional<api::Value> Call(int64_t function, const std::vector<api::Value>& arguments);
  // Whether the request should end: a function has raised an exception, or Python no longer waits.
  bool raised() const { return request_->raised; }
  bool IsStopped() const { return request_->raised || request_->caller.IsStopped(); }

  // Sends a line of JSON that is not the outcome of a request.
  void Notify(const api::Value& message) const;
  BackgroundLoops& loops() { return loops_; }

  void Keep(int64_t number, std::shared_ptr<Object> object) { objects_[number] = std::move(object); }
  // The object is destroyed after it has left the map, because its destructor may run loops that drop others.
  void Drop(int64_t number) { const auto dropped = objects_.extract(number); }
  // Raises a TypeError when there is none of this kind.
  template <typename T>
  std::shared_ptr<T> Find(int64_t number) const {
    const auto found = objects_.find(number);
    auto object = found == objects_.end() ? nullptr : std::dynamic_pointer_cast<T>(found->second);
    if (!object) throw Failure{"TypeError", {"this belongs to another process, or is of another kind"}};
    return object;
  }

 private:
  struct Request {
    Caller& caller;
    bool raised = false;
  };

  api::Value Do(std::string_view method, api::View<api::Value> arguments);

  Methods methods_;
  int notifications_;
  BackgroundLoops loops_;
  std::map<int64_t, std::shared_ptr<Object>> objects_;
  Request* request_ = nullptr;
};

// Returns false if the reader has gone.
bool WriteJsonLine(int descriptor, const api::Value& message);

// ["ok", what `work` returns], or the exception that it throws instead.
api::Value OutcomeOf(const std::function<api::Value()>& work);
// Returns the value of an outcome "ok", or throws the Failure of an outcome "error".
api::Value ValueOfOutcome(const api::Value& outcome);

}  // namespace kp::python
