// How local copies name objects: "namespace/name", or "name" of a cluster-scoped one.
#pragma once

#include <string>
#include <string_view>
#include <utility>

#include "reference/api/value.h"

namespace kp::client {

std::string KeyOf(const api::Value& object);
std::string MakeKey(std::string_view ns, std::string_view name);
// "a/b" -> {"a", "b"}, "b" -> {"", "b"}.
std::pair<std::string, std::string> SplitKey(std::string_view key);
// Its resourceVersion; 0 when it has none.
int64_t VersionOf(const api::Value& object);

// The object to send in the next update, after `sent` was written with this `response`, which may be compact.
api::Value AfterWrite(const api::Value& sent, const api::Value& response);

}  // namespace kp::client
