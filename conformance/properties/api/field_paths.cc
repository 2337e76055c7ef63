#include "conformance/properties/api/field_paths.h"

#include <algorithm>
#include <vector>

#include "conformance/trials/draw.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

using api::Value;

std::string_view FirstStep(std::string_view path) { return path.substr(0, path.find(' ')); }
std::string_view LaterSteps(std::string_view path) {
  return path.substr(std::min(path.size(), FirstStep(path).size() + 1));
}

// The size of the list if it lacks the item.
size_t IndexOfItem(const Value& list, std::string_view step) {
  const Value keys = Yaml(step.substr(2));
  const auto is_meant = [&](const Value& item) {
    if (step.starts_with("v:")) return item == keys;
    return std::ranges::all_of(keys.members(), [&](const api::Member& key) {
      return item.Get(key.key) == key.value || (item.Get(key.key).is_null() && key.value == Value("TCP"));
    });
  };
  const api::View<Value> items = list.items();
  return static_cast<size_t>(std::ranges::find_if(items, is_meant) - items.begin());
}

}  // namespace

Value FieldAt(const Value& object, std::string_view path) {
  if (path.empty()) return object;
  const std::string_view step = FirstStep(path);
  if (step.starts_with("f:")) return FieldAt(object[step.substr(2)], LaterSteps(path));
  const size_t index = IndexOfItem(object, step);
  if (index == object.size()) return nullptr;
  return step == path ? Value(true) : FieldAt(object[index], LaterSteps(path));
}

Value WithField(const Value& object, std::string_view path, const Value& value) {
  if (FieldAt(object, path) == value) return object;
  if (path.empty()) return value;
  const std::string_view step = FirstStep(path);
  if (step.starts_with("f:")) {
    const Value inner = WithField(object[step.substr(2)], LaterSteps(path), value);
    return inner.is_null() ? object.Without(step.substr(2)) : object.With(step.substr(2), inner);
  }
  const size_t index = IndexOfItem(object, step);
  std::vector<Value> items(object.items().begin(), object.items().end());
  if (index == items.size()) {
    const Value keys = Yaml(step.substr(2));
    items.push_back(keys["protocol"] == Value("TCP") ? keys.Without("protocol") : keys);
  }
  if (step != path) items[index] = WithField(items[index], LaterSteps(path), value);
  if (step == path && value.is_null()) items.erase(items.begin() + static_cast<ptrdiff_t>(index));
  return Value::Array(std::move(items));
}

bool ListsField(const Value& entry, std::string_view path) {
  Value node = entry["fieldsV1"];
  for (const std::string_view step : Split(path, ' ')) node = node[step];
  return node.is_object() && (node.empty() || node.Has("."));
}

}  // namespace kp::conformance
