// The unknown and duplicate fields of a request's body, in the order and the words of Kubernetes's decoders.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace kp::apiserver {

// For JSON that is decoded into a built-in type, which reports each field as it meets it. `json` must be valid.
std::vector<std::string> StrictErrorsInTextOrder(std::string_view json, const std::vector<std::string>& unknown,
                                                 const std::vector<std::string>& duplicates);

// For a body that is parsed first and compared with a schema afterwards, such as a custom resource or a patch.
std::vector<std::string> StrictErrorsByPhase(const std::vector<std::string>& unknown,
                                             const std::vector<std::string>& duplicates);

// The one error for all duplicate keys of a YAML text; "" if it has none.
std::string YamlDuplicatesError(std::string_view yaml);

// A warning for each error, and for each line of one about YAML.
std::vector<std::string> StrictWarnings(const std::vector<std::string>& errors);

}  // namespace kp::apiserver
