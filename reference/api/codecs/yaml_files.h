// Readers for the files in kubeproof's own formats. Unlike ParseYaml, they ignore no part of the text.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "reference/api/codecs/yaml.h"

namespace kp::api {

// Returns the only document, or null if there is none. A second document or a duplicate key is an error.
Result<Value> ParseYamlFile(std::string_view text);

struct YamlItem {
  Value value;
  int line = 0;  // from 1
};

// Returns the items of all documents, which must be lists. Each scalar is null or the string that was written, so the
// version 1.30 does not become the number 1.3. A duplicate key is an error, and so is a text without any list.
Result<std::vector<YamlItem>> ParseYamlList(std::string_view text);

}  // namespace kp::api
