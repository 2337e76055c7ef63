// The other half of the Python package `kubeproof` (bindings/python/_kubeproof/session.py): a process that holds its
// clusters and histories, so that the package runs in any Python.
//
// The two talk over a socket, in JSON arrays of one line each:
//
//   Python: [NUMBER, METHOD, ARGUMENT...]                 a request; with number 0 it gets no reply
//   we:     [NUMBER, ["ok", VALUE]]                       or ["error", EXCEPTION, ARGUMENT...], or ["raised"] when a
//                                                         function of Python's has raised one
//   we:     [NUMBER, ["call", FUNCTION, ARGUMENT...]]     instead of the reply: first call this function
//   Python: [0, "return", VALUE] or [0, "raise"]          its result. The function may make requests before
//   Python: [0, "stop"]                                   no longer waits for the reply to its last request
//
// Python numbers the objects and functions that requests name. Bytes from Python are text, each a character from U+0000
// to U+00FF; to Python they are sent as they are.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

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

class Session {
 public:
  Session(int socket, Methods methods) : socket_(socket), methods_(std::move(methods)) {}
  Session(const Session&) = delete;
  Session& operator=(const Session&) = delete;

  // Until Python closes the connection, which ends the process.
  [[noreturn]] void Serve();

  // The result of a function of Python's; nothing if it raised an exception.
  std::optional<api::Value> Call(int64_t function, const std::vector<api::Value>& arguments);
  // Whether the request under way should end: a function has raised an exception, or Python no longer waits.
  bool raised() const { return raised_; }
  bool IsStopped() const;

  void Keep(int64_t number, std::shared_ptr<Object> object) { objects_[number] = std::move(object); }
  void Drop(int64_t number) { objects_.erase(number); }
  // Raises a TypeError when there is none of this kind.
  template <typename T>
  std::shared_ptr<T> Find(int64_t number) const {
    const auto found = objects_.find(number);
    auto object = found == objects_.end() ? nullptr : std::dynamic_pointer_cast<T>(found->second);
    if (!object) throw Failure{"TypeError", {"this belongs to another process, or is of another kind"}};
    return object;
  }

 private:
  void Handle(const api::Value& request);
  api::Value Do(std::string_view method, api::View<api::Value> arguments);
  api::Value Read();
  void Write(const api::Value& message) const;

  int socket_;
  Methods methods_;
  std::map<int64_t, std::shared_ptr<Object>> objects_;
  std::string input_;
  int64_t number_ = 0;  // of the request under way
  bool raised_ = false;
};

// ["ok", what `work` returns], or the exception that it throws instead.
api::Value OutcomeOf(const std::function<api::Value()>& work);

}  // namespace kp::python
