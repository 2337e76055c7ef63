#include "reference/api/codecs/yaml_entry.h"

#include <yaml-cpp/emitter.h>

namespace kp::api {

std::string ToYamlEntry(const std::vector<std::pair<std::string, std::string>>& fields) {
  YAML::Emitter out;
  out << YAML::BeginSeq << YAML::BeginMap;
  for (const auto& [key, value] : fields) {
    if (!value.empty()) out << YAML::Key << key << YAML::Value << YAML::DoubleQuoted << value;
  }
  out << YAML::EndMap << YAML::EndSeq;
  return std::string(out.c_str()) + "\n";
}

}  // namespace kp::api
