// Spec against status, generation, and what field selectors read.
#include <algorithm>

#include "reference/api/object_rules.h"
#include "reference/base/strings.h"

namespace kp::api {
namespace {

std::string SelectorText(const SelectableField& field, const Value& object) {
  const Value& value = AtDottedPath(object, field.path);
  if (value.is_bool() || field.is_bool) return value.AsBool() ? "true" : "false";
  if (value.is_int() || field.is_number) return std::to_string(value.AsInt());
  return value.str();
}

// The first item that meets a condition such as `type=="Ready")`.
const Value& FirstWith(const Value& list, std::string_view condition) {
  static const Value none;
  const size_t equals = condition.find("==");
  if (equals == std::string_view::npos) return none;
  const std::string_view name = Trim(condition.substr(0, equals));
  const std::string_view wanted = Trim(condition.substr(equals + 2, condition.rfind(')') - equals - 2));
  const std::string_view text = wanted.size() < 2 ? "" : wanted.substr(1, wanted.size() - 2);
  const auto items = list.items();
  const Value* found = std::ranges::find_if(items, [&](const Value& item) { return item[name].AsString() == text; });
  return found == items.end() ? none : *found;
}

}  // namespace

bool SpecChanged(const Kind& kind, const Value& object, const Value& old) {
  // Custom kinds may keep fields that they do not describe.
  if (kind.message->preserve_unknown) {
    const auto rest = [&kind](const Value& whole) {
      const Value content = whole.Without("apiVersion").Without("metadata");
      return kind.HasStatus() ? content.Without("status") : content;
    };
    return rest(object) != rest(old);
  }
  return std::ranges::any_of(kind.message->json_fields(), [&](const Field* field) {
    return field->name != "metadata" && !field->status_only && !(object[field->name] == old[field->name]);
  });
}

Value KeepStatus(const Kind& kind, const Value& object, const Value& old) {
  Value result = object;
  for (const Field* field : kind.message->json_fields()) {
    if (!field->status_only) continue;
    const Value& kept = old[field->name];
    result = kept.is_null() ? result.Without(field->name) : result.With(field->name, kept);
  }
  return result;
}

Value TakeStatus(const Kind& kind, const Value& object, const Value& old) {
  Value result = old;
  for (const Field* field : kind.message->json_fields()) {
    if (!field->status_only) continue;
    const Value& taken = object[field->name];
    result = taken.is_null() ? result.Without(field->name) : result.With(field->name, taken);
  }
  const Value& metadata = object["metadata"];
  // Writers of /status may also label, annotate and track fields; that is what upstream's strategies let through.
  for (std::string_view name : {"labels", "annotations", "managedFields", "resourceVersion"}) {
    const Value& taken = metadata[name];
    result = taken.is_null() ? result.Without({"metadata", name}) : result.With({"metadata", name}, taken);
  }
  return result;
}

std::map<std::string, std::string> SelectableFields(const Kind& kind, const Value& object) {
  std::map<std::string, std::string> fields;
  const Value& metadata = object["metadata"];
  fields["metadata.name"] = metadata["name"].str();
  if (kind.namespaced) fields["metadata.namespace"] = metadata["namespace"].str();
  for (const SelectableField& field : kind.selectable) fields[field.label] = SelectorText(field, object);
  return fields;
}

bool IsSelectable(const Kind& kind, std::string_view label) {
  if (label == "metadata.name" || label == "metadata.namespace") return true;
  return std::any_of(kind.selectable.begin(), kind.selectable.end(),
                     [&](const SelectableField& field) { return field.label == label; });
}

const Value& AtDottedPath(const Value& value, std::string_view path) {
  const Value* at = &value;
  while (!path.empty()) {
    size_t end = path.find_first_of(".[");
    std::string_view name = path.substr(0, end);
    if (!name.empty()) at = &(*at)[name];
    if (end == std::string_view::npos) break;
    bool indexed = path[end] == '[';
    path.remove_prefix(end + 1);
    if (!indexed) continue;
    size_t close = path.find(']');
    std::string_view index = path.substr(0, close);
    at = ConsumePrefix(index, "?(@.") ? &FirstWith(*at, index)
                                      : &(*at)[static_cast<size_t>(ParseInt(index).value_or(-1))];
    path.remove_prefix(close == std::string_view::npos ? path.size() : close + 1);
  }
  return *at;
}

}  // namespace kp::api
