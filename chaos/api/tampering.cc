#include "chaos/api/tampering.h"

#include "reference/api/codecs/json.h"
#include "reference/api/patch/merge_patch.h"

namespace kp::chaos {
namespace {

using api::Value;

Value Patched(const Value& value, const Value& patch) {
  if (!value.Has("metadata")) {
    const std::string_view type = value["type"].AsString();
    const bool has_object = type == "ADDED" || type == "MODIFIED" || type == "DELETED";
    return has_object ? value.With("object", api::ApplyMergePatch(value["object"], patch)) : value;
  }
  if (!value["kind"].AsString().ends_with("List")) return api::ApplyMergePatch(value, patch);
  std::vector<Value> items;
  for (const Value& item : value["items"].items()) items.push_back(api::ApplyMergePatch(item, patch));
  return value.With("items", Value::Array(std::move(items)));
}

}  // namespace

std::optional<std::string> Tampered(std::string_view json, const Value& patch) {
  const auto value = api::ParseJson(json);
  if (!value.ok()) return std::nullopt;
  const Value changed = Patched(*value, patch);
  return changed == *value ? std::nullopt : std::optional(api::ToJson(changed));
}

}  // namespace kp::chaos
