// Source: sigs.k8s.io/json, UnmarshalStrict; k8s.io/apiserver pkg/endpoints/handlers/rest.go, parseYAMLWarnings.
#include "reference/apiserver/rest/strict_errors.h"

#include <algorithm>
#include <map>

#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"

namespace kp::apiserver {
namespace {

constexpr std::string_view kYamlErrors = "yaml: unmarshal errors:";

struct OpenValue {
  std::string path;
  bool is_list = false;
  size_t items = 0;
};

// The paths of all keys in valid JSON, in the order of the text.
std::vector<std::string> KeyPaths(std::string_view json) {
  std::vector<std::string> paths;
  std::vector<OpenValue> open;
  std::string_view last_string;
  std::string current;  // the path of the next value
  for (size_t at = 0; at < json.size(); ++at) {
    const char c = json[at];
    if (c == '"') {
      const size_t begin = at++;
      while (at < json.size() && json[at] != '"') at += json[at] == '\\' ? 2 : 1;
      last_string = json.substr(begin, at + 1 - begin);
    } else if (c == ':') {
      current = open.back().path + (open.size() > 1 ? "." : "") + api::ParseJson(last_string)->str();
      paths.push_back(current);
    } else if (c == '{' || c == '[') {
      open.push_back({.path = current, .is_list = c == '['});
    } else if (c == '}' || c == ']') {
      open.pop_back();
    }
    if ((c == '[' || c == ',') && open.back().is_list)
      current = open.back().path + "[" + std::to_string(open.back().items++) + "]";
  }
  return paths;
}

std::string Unknown(std::string_view path) { return "unknown field " + Quote(path); }
std::string Duplicate(std::string_view path) { return "duplicate field " + Quote(path); }

}  // namespace

std::vector<std::string> StrictErrorsInTextOrder(std::string_view json, const std::vector<std::string>& unknown,
                                                 const std::vector<std::string>& duplicates) {
  if (unknown.size() + duplicates.size() < 2) return StrictErrorsByPhase(unknown, duplicates);
  struct Suspect {
    bool is_unknown = false;
    int seen = 0;
  };
  std::map<std::string, Suspect> suspects;
  for (const std::string& path : duplicates) suspects[path] = {};
  for (const std::string& path : unknown) suspects[path] = {.is_unknown = true};
  std::vector<std::string> errors;
  std::string skipped;  // the last unknown field, whose content the decoder does not look at
  for (const std::string& path : KeyPaths(json)) {
    const auto found = suspects.find(path);
    if (found == suspects.end()) continue;
    if (!skipped.empty() && (path.starts_with(skipped + ".") || path.starts_with(skipped + "["))) continue;
    Suspect& suspect = found->second;
    if (suspect.is_unknown) skipped = path;
    if (++suspect.seen == (suspect.is_unknown ? 1 : 2))
      errors.push_back(suspect.is_unknown ? Unknown(path) : Duplicate(path));
  }
  return errors;
}

std::vector<std::string> StrictErrorsByPhase(const std::vector<std::string>& unknown,
                                             const std::vector<std::string>& duplicates) {
  std::vector<std::string> errors;
  for (const std::string& path : duplicates) {
    if (std::ranges::count(errors, Duplicate(path)) == 0) errors.push_back(Duplicate(path));
  }
  for (const std::string& path : unknown) errors.push_back(Unknown(path));
  return errors;
}

std::string YamlDuplicatesError(std::string_view yaml) {
  std::vector<api::YamlKey> keys;
  if (!api::ParseYaml(yaml, {.repeated_keys = &keys}).ok() || keys.empty()) return "";
  std::string error(kYamlErrors);
  for (const api::YamlKey& key : keys)
    error += "\n  line " + std::to_string(key.line) + ": key " + Quote(key.name) + " already set in map";
  return error;
}

std::vector<std::string> StrictWarnings(const std::vector<std::string>& errors) {
  std::vector<std::string> warnings;
  for (const std::string& error : errors) {
    const bool is_of_yaml = error.starts_with(kYamlErrors);
    for (const std::string_view line :
         Split(std::string_view(error).substr(is_of_yaml ? error.find('\n') + 1 : 0), '\n'))
      warnings.emplace_back(Trim(line));
  }
  return warnings;
}

}  // namespace kp::apiserver
