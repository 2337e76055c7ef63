#include "properties/requests/fields/samples.h"

#include <utility>

#include "reference/api/codecs/yaml.h"
#include "reference/base/check.h"

namespace kp::requests {

std::vector<std::pair<std::string_view, std::string_view>> EmbeddedSamples();

std::vector<api::Value> BuiltinSamples() {
  std::vector<api::Value> samples;
  for (const auto& [file, text] : EmbeddedSamples()) {
    const Result<std::vector<api::Value>> objects = api::ParseYamlDocuments(text);
    CHECK(objects.ok()) << file << ": " << objects.status().message();
    samples.insert(samples.end(), objects->begin(), objects->end());
  }
  return samples;
}

}  // namespace kp::requests
