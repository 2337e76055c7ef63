// Makes methods for Python from functions with typed parameters:
//
//   api::Value Running(Session&, const std::shared_ptr<Faults>& faults, const std::string& process);
//   methods["faults.running"] = MethodOf(Running);
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "bindings/python/core/session.h"

namespace kp::python {

// Any bytes, in their form on the wire or as they are.
struct Bytes {
  std::string text;
};

// Each raises a TypeError for a value of another kind.
void ReadArgument(const Session& session, const api::Value& value, bool& result);
void ReadArgument(const Session& session, const api::Value& value, int& result);
void ReadArgument(const Session& session, const api::Value& value, int64_t& result);
void ReadArgument(const Session& session, const api::Value& value, double& result);
void ReadArgument(const Session& session, const api::Value& value, std::string& result);
void ReadArgument(const Session& session, const api::Value& value, Bytes& result);
// Also from text: JSON numbers end at 63 bits.
void ReadArgument(const Session& session, const api::Value& value, uint64_t& result);
inline void ReadArgument(const Session&, const api::Value& value, api::Value& result) { result = value; }

template <typename T>
void ReadArgument(const Session& session, const api::Value& value, std::shared_ptr<T>& result) {
  result = session.Find<T>(value.AsInt());
}

template <typename T>
void ReadArgument(const Session& session, const api::Value& value, std::vector<T>& result) {
  if (!value.is_array()) throw Failure{"TypeError", {"expected a list"}};
  for (const api::Value& item : value.items()) ReadArgument(session, item, result.emplace_back());
}

template <typename T>
T ArgumentOf(const Session& session, const api::Value& value) {
  T result{};
  ReadArgument(session, value, result);
  return result;
}

template <typename... Parameters>
Method MethodOf(api::Value (*function)(Session&, Parameters...)) {
  return [function](Session& session, api::View<api::Value> arguments) {
    if (arguments.size() != sizeof...(Parameters)) throw Failure{"TypeError", {"wrong number of arguments"}};
    return [&]<size_t... kIndex>(std::index_sequence<kIndex...>) {
      return function(session, ArgumentOf<std::remove_cvref_t<Parameters>>(session, arguments[kIndex])...);
    }
    (std::index_sequence_for<Parameters...>());
  };
}

}  // namespace kp::python
