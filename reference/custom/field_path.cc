#include "reference/custom/field_path.h"

#include "reference/api/field_cause.h"
#include "reference/base/strings.h"

namespace kp::custom {
namespace {

Status Unfit(const std::string& why) { return {Code::kInvalidArgument, why}; }

// Takes `.name` or `['name']` from the start of `path`.
Result<std::string> TakeName(std::string_view& path) {
  if (ConsumePrefix(path, ".")) {
    if (path.empty()) return Unfit("unexpected end of JSON path");
    const std::string name(path.substr(0, path.find_first_of(".[]")));
    path.remove_prefix(name.size());
    return name;
  }
  if (!ConsumePrefix(path, "['")) {
    return Unfit("expected [ or . but got: " + std::string(path.substr(0, path.find_first_of(".[]", 1))));
  }
  std::string name;
  while (!ConsumePrefix(path, "']")) {
    ConsumePrefix(path, "\\");
    if (path.empty()) return Unfit("unexpected end of JSON path");
    name += path.front();
    path.remove_prefix(1);
  }
  return name;
}

}  // namespace

Result<NamedField> FindField(const api::Value& schema, std::string_view path) {
  NamedField found{"", schema};
  while (!path.empty()) {
    const Result<std::string> name = TakeName(path);
    if (!name.ok()) return name.status();
    if (found.schema["properties"].Has(*name)) {
      found = {api::ChildPath(found.path, *name), found.schema["properties"][*name]};
    } else if (!found.schema.Has("properties") && found.schema.Has("additionalProperties")) {
      found = {api::KeyPath(found.path, *name), found.schema["additionalProperties"]};
    } else {
      return Unfit("does not refer to a valid field");
    }
  }
  return found;
}

}  // namespace kp::custom
