#include "conformance/behaviours/cases/variables.h"

#include <span>
#include <vector>

#include "reference/api/codecs/json.h"
#include "reference/api/patch/merge_patch.h"
#include "reference/base/strings.h"
#include "reference/cel/json.h"
#include "reference/cel/program.h"

namespace kp::conformance::cases {
namespace {

using Segments = std::span<const std::string_view>;

// The position of the brace that closes the one at `open`.
size_t ClosingBrace(std::string_view text, size_t open) {
  int depth = 0;
  for (size_t at = open; at < text.size(); ++at) {
    depth += text[at] == '{' ? 1 : text[at] == '}' ? -1 : 0;
    if (depth == 0) return at;
  }
  return std::string_view::npos;
}

// In a list, a segment is an index or the name of an item, because admission may add items at any place. Returns the
// size of the list if there is no such item.
size_t IndexIn(const Value& list, std::string_view segment) {
  if (const std::optional<int64_t> index = ParseInt(segment)) return std::min(static_cast<size_t>(*index), list.size());
  size_t index = 0;
  while (index < list.size() && list[index]["name"] != Value(segment) && list[index]["type"] != Value(segment)) ++index;
  return index;
}

Value ChangedAt(const Value& value, Segments path, const Value& patch) {
  if (path.empty()) return patch.is_null() ? patch : api::ApplyMergePatch(value, patch);
  if (!value.is_array() && !(value.is_null() && path.front() == "0")) {
    const Value inner = ChangedAt(value[path.front()], path.subspan(1), patch);
    return inner.is_null() ? value.Without(path.front()) : value.With(path.front(), inner);
  }
  std::vector<Value> items(value.items().begin(), value.items().end());
  const size_t index = IndexIn(value, path.front());
  if (index == items.size()) items.emplace_back();
  items[index] = ChangedAt(items[index], path.subspan(1), patch);
  std::erase(items, Value());
  return Value::Array(std::move(items));
}

std::string Difference(const Value& actual, const Value& expected, const std::string& path) {
  const bool are_maps = expected.is_object() && actual.is_object();
  const bool are_lists = expected.is_array() && actual.is_array() && actual.size() == expected.size();
  if (!are_maps && !are_lists) {
    // A whole number in a case is an integer, even if it is written as 1.0.
    const bool is_same_number = expected.type() == Value::Type::kInt && actual == Value(expected.AsDouble());
    if (is_same_number) return "";
    return actual == expected ? "" : path + " is " + api::ToJson(actual) + ", but must be " + api::ToJson(expected);
  }
  std::string difference;
  for (const auto& [key, value] : expected.members()) {
    if (difference.empty()) difference = Difference(actual[key.text()], value, path + "." + std::string(key.text()));
  }
  for (size_t i = 0; are_lists && i < expected.size() && difference.empty(); ++i)
    difference = Difference(actual[i], expected[i], path + "." + std::to_string(i));
  return difference;
}

}  // namespace

Result<Value> Variables::Evaluate(std::string_view cel) const {
  cel::Environment environment{.bindings = true, .homogeneous = false};
  cel::Variables variables;
  std::vector<Value> held;
  for (const auto& [name, read] : values_) {
    if (cel.find(name) == std::string_view::npos) continue;
    environment.variables.emplace(name, cel::Type::Parse("dyn"));
    variables.emplace(name, cel::Value::FromJson(held.emplace_back(read())));
  }
  const Result<cel::Program> program = cel::Program::Compile(cel, environment);
  if (!program.ok()) return program.status();
  const cel::Value result = program->Evaluate(variables).value;
  if (result.is_error()) return Status(Code::kFailedPrecondition, std::string(cel) + ": " + std::string(result.text()));
  return cel::ToJson(result);
}

Result<Value> Variables::FilledText(std::string_view text) const {
  std::string filled;
  for (size_t begin = text.find("${"); begin != std::string_view::npos; begin = text.find("${")) {
    const size_t end = ClosingBrace(text, begin + 1);
    if (end == std::string_view::npos) break;
    Result<Value> value = Evaluate(text.substr(begin + 2, end - begin - 2));
    if (!value.ok() || (filled.empty() && begin == 0 && end + 1 == text.size())) return value;
    filled += std::string(text.substr(0, begin)) + (value->is_string() ? value->str() : api::ToJson(*value));
    text.remove_prefix(end + 1);
  }
  return Value(filled + std::string(text));
}

Result<Value> Variables::Filled(const Value& value) const {
  if (value.is_string()) return FilledText(value.AsString());
  std::vector<Value> items;
  for (const Value& item : value.items()) {
    Result<Value> filled = Filled(item);
    if (!filled.ok()) return filled;
    items.push_back(std::move(*filled));
  }
  std::vector<api::Member> members;
  for (const auto& [key, member] : value.members()) {
    Result<Value> name = FilledText(key.text());
    Result<Value> filled = Filled(member);
    if (!name.ok() || !filled.ok()) return name.ok() ? filled : name;
    members.push_back({name->AsString(), std::move(*filled)});
  }
  return value.is_array()    ? Value::Array(std::move(items))
         : value.is_object() ? Value::Object(std::move(members))
                             : value;
}

Value Changed(const Value& object, const Value& changes) {
  Value changed = object;
  for (const auto& [path, patch] : changes.members()) changed = ChangedAt(changed, Split(path.text(), '.'), patch);
  return changed;
}

std::string MissingPart(const Value& object, const Value& parts) {
  for (const auto& [path, expected] : parts.members()) {
    Value actual = object;
    for (const std::string_view segment : Split(path.text(), '.')) {
      const size_t index = IndexIn(actual, segment);
      actual = !actual.is_array() ? Value(actual[segment]) : index < actual.size() ? Value(actual[index]) : Value();
    }
    if (std::string found = Difference(actual, expected, std::string(path.text())); !found.empty()) return found;
  }
  return "";
}

}  // namespace kp::conformance::cases
