#include "reference/api/tables/custom_cell.h"

#include <algorithm>
#include <compare>
#include <string>
#include <string_view>
#include <vector>

#include "reference/api/codecs/json.h"
#include "reference/api/tables/table.h"
#include "reference/api/tables/table_formatters.h"
#include "reference/base/strings.h"

namespace kp::api {
namespace {

using Values = std::vector<Value>;
constexpr size_t kNowhere = std::string_view::npos;

Values Find(const Value& root, std::string_view path);

void AddChildren(const Value& value, Values& found) {
  found.insert(found.end(), value.items().begin(), value.items().end());
  for (const Member& member : value.members()) found.push_back(member.value);
}

void AddWithDescendants(const Value& value, Values& found) {
  found.push_back(value);
  Values children;
  AddChildren(value, children);
  for (const Value& child : children) AddWithDescendants(child, found);
}

// `@.type=="Ready"`, or `@.reason` for items that have one.
bool Holds(std::string_view condition, const Value& item) {
  const size_t start = condition.find_first_of("=!<>");
  const Values left = Find(item, Trim(condition.substr(0, start)).substr(condition.empty() ? 0 : 1));
  if (left.empty() || start == kNowhere) return !left.empty();
  const size_t end = std::min(condition.find_first_not_of("=!<>", start), condition.size());
  const std::string_view relation = condition.substr(start, end - start);
  const std::string_view text = Trim(condition.substr(end));
  const bool is_quoted = text.size() >= 2 && (text[0] == '"' || text[0] == '\'');
  const Result<Value> right = is_quoted ? Value(text.substr(1, text.size() - 2)) : ParseJson(text);
  if (!right.ok() || right->type() != left[0].type()) return false;
  if (relation == "==" || relation == "!=") return (left[0] == *right) == (relation == "==");
  const std::partial_ordering order = is_quoted ? std::partial_ordering(left[0].AsString() <=> right->AsString())
                                                : left[0].AsDouble() <=> right->AsDouble();
  return std::is_eq(order) ? relation.ends_with('=') : std::is_lt(order) == relation.starts_with('<');
}

// What stands between brackets: an index, a range, *, a name in quotes or a filter.
void AddSelected(const Value& value, std::string_view selector, Values& found) {
  if (selector.size() >= 2 && selector.starts_with('\'')) {
    for (const Value& part : Find(value, "." + std::string(selector.substr(1, selector.size() - 2)))) {
      found.push_back(part);
    }
    return;
  }
  if (ConsumePrefix(selector, "?(")) {
    const std::string_view condition = Trim(selector.substr(0, selector.rfind(')')));
    for (const Value& item : value.items()) {
      if (condition.starts_with('@') && Holds(condition, item)) found.push_back(item);
    }
    return;
  }
  const auto size = static_cast<int64_t>(value.items().size());
  const auto index = [size](std::string_view text, int64_t otherwise) {
    const int64_t number = ParseInt(text).value_or(otherwise);
    return number < 0 ? size + number : number;
  };
  const size_t colon = selector.find(':');
  const int64_t first = index(selector.substr(0, colon), 0);
  if (first < 0 || first >= size) return;
  const int64_t end = selector == "*" ? size : colon == kNowhere ? first + 1 : index(selector.substr(colon + 1), size);
  for (int64_t i = first; i < std::min(end, size); ++i) found.push_back(value[static_cast<size_t>(i)]);
}

// A backslash makes the next character part of the name.
std::string TakeName(std::string_view& path) {
  std::string name;
  while (!path.empty() && path[0] != '.' && path[0] != '[') {
    if (path[0] == '\\' && path.size() > 1) path.remove_prefix(1);
    name += path[0];
    path.remove_prefix(1);
  }
  return name;
}

Values Find(const Value& root, std::string_view path) {
  Values values = {root};
  while (!path.empty() && !values.empty()) {
    Values found;
    if (ConsumePrefix(path, "[")) {
      const size_t end = path.starts_with("?(") ? std::min(path.find(")]"), path.size()) + 1 : path.find(']');
      for (const Value& value : values) AddSelected(value, path.substr(0, end), found);
      path.remove_prefix(end >= path.size() ? path.size() : end + 1);
    } else if (ConsumePrefix(path, "..")) {
      for (const Value& value : values) AddWithDescendants(value, found);
      if (path.starts_with('.')) return {};
    } else {
      ConsumePrefix(path, ".");
      const std::string name = TakeName(path);
      if (name.empty()) continue;
      for (const Value& value : values) {
        if (name == "*") AddChildren(value, found);
        if (value.Has(name)) found.push_back(value[name]);
      }
    }
    values = std::move(found);
  }
  return values;
}

}  // namespace

Value CustomCell(const PrinterColumn& column, const Value& object, WallTime now) {
  const Values found = Find(object, column.path);
  if (found.empty() || found[0].is_null()) return {};
  const Value& value = found[0];
  if (column.type == "string") return value.is_string() ? value : Value(ToJson(value));
  if (column.type == "integer")
    return value.is_number() ? Value(value.AsInt(static_cast<int64_t>(value.AsDouble()))) : Value();
  if (column.type == "number") return value.is_number() ? value : Value();
  if (column.type == "boolean") return value.is_bool() ? value : Value();
  if (!value.is_string()) return {};
  if (value.empty()) return "<unknown>";
  const Result<WallTime> since = ParseRfc3339(value.AsString());
  return since.ok() ? Value(HumanDuration(now - *since)) : Value("<invalid>");
}

}  // namespace kp::api
