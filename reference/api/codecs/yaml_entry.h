// An entry of a YAML list, for a file that the user goes on to edit.
#pragma once

#include <string>
#include <utility>
#include <vector>

namespace kp::api {

// Returns lines such as `- object: "Secret/shop/tls"`. Unlike ToYaml, it keeps the order of the fields and quotes every
// value, so the value stays a string when the user puts a wildcard into it. Fields with an empty value are left out.
std::string ToYamlEntry(const std::vector<std::pair<std::string, std::string>>& fields);

}  // namespace kp::api
