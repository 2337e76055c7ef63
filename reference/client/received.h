// Objects of answers as components keep them. Kubernetes writes fields that nobody set ("resources":{}) and leaves
// apiVersion and kind out of the items of a list; components compare objects, and hash them.
#pragma once

#include <functional>
#include <string_view>
#include <vector>

#include "reference/api/value.h"
#include "reference/base/status.h"

namespace kp::client {

// Without the fields that say nothing. An object that has others than we know stays as it is.
api::Value Received(const api::Value& object);
// The same of a list's items, each with apiVersion and kind.
std::vector<api::Value> ReceivedItems(const api::Value& list);
// The same of the object in a watch's event, {"type":"ADDED","object":{...}}.
Result<api::Value> ReceivedEvent(std::string_view json);

// The same of an event that has a delta (api/codecs/compact.h). It fails unless `known` has the previous state.
Result<api::Value> ReceivedDelta(std::string_view line,
                                 const std::function<const api::Value&(std::string_view)>& known);

}  // namespace kp::client
