// The places at which two answers differ.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "properties/requests/request.h"
#include "properties/requests/servers.h"
#include "reference/api/value.h"

namespace kp::requests {

struct Difference {
  std::string at;           // "body.metadata.labels.app", "body.items[1].data"
  Both<api::Value> values;  // null where one has nothing
};

std::vector<Difference> Compare(const api::Value& first, const api::Value& second);

// Returns a string as it is, and any other value as JSON.
std::string PlainText(const api::Value& value);

// "items.name" of "items[1].name".
std::string WithoutIndexes(std::string_view at);

// True if both servers did the same, and only their messages, the details of a refusal or their warnings differ.
bool DiffersInWordingOnly(const std::vector<Difference>& differences);

// The same for differences of one cause, mostly: what was asked, and what of the answers differs.
std::string Signature(const Request& request, const std::vector<Difference>& differences);

}  // namespace kp::requests
