#include "chaos/operators/change_oracles.h"

#include <algorithm>
#include <map>
#include <set>

#include "reference/base/strings.h"

namespace kp::chaos {
namespace {

constexpr size_t kShownValueLength = 80;
constexpr std::string_view kConditionPrefix = "the condition ";

bool IsDataOrHistory(std::string_view key) {
  const std::string_view resource = key.substr(0, key.find(' '));
  return resource == "persistentvolumeclaims" || resource == "persistentvolumes" || resource == "secrets" ||
         resource == "controllerrevisions" || resource == "jobs";
}

// "spec.ports[].name" for "spec.ports[1].name".
std::string WithoutIndexes(std::string_view field) {
  std::string plain;
  for (const char c : field) {
    if (!plain.ends_with('[') || c < '0' || c > '9') plain += c;
  }
  return plain;
}

Fields ComparableFields(const Fields& fields) {
  std::map<std::string, std::multiset<std::string>> values;
  for (const auto& [field, text] : fields) {
    const std::string plain = WithoutIndexes(field);
    if (plain == "status.conditions[].type") {
      const auto status = fields.find(field.substr(0, field.rfind('.')) + ".status");
      if (status != fields.end()) values[std::string(kConditionPrefix) + text].insert(status->second);
    }
    const bool is_empty = text == "{}" || text == "[]" || text == "null";
    if (!is_empty && !plain.starts_with("status.") && plain != "metadata.finalizers[]") values[plain].insert(text);
  }
  Fields comparable;
  for (const auto& [field, texts] : values) comparable[field] = Join({texts.begin(), texts.end()}, ", ");
  return comparable;
}

std::string ShownValue(const std::string& text) {
  if (text.empty()) return "unset";
  if (text.size() <= kShownValueLength) return text;
  size_t length = kShownValueLength;
  while ((text[length] & 0xc0) == 0x80) --length;  // inside a UTF-8 sequence
  return text.substr(0, length) + "...";
}

std::vector<std::string> LastingFields(Fields before, Fields changed, Fields undone) {
  std::set<std::string> names;
  for (const Fields* each : {&before, &changed}) {
    for (const auto& [name, text] : *each) names.insert(name);
  }
  std::vector<std::string> lines;
  for (const std::string& name : names) {
    if (undone[name] != changed[name] || undone[name] == before[name]) continue;
    if (name.starts_with(kConditionPrefix) && (before[name].empty() || undone[name].empty())) continue;
    lines.push_back(name + " is still " + ShownValue(undone[name]) + ", but was " + ShownValue(before[name]));
  }
  return lines;
}

size_t CountIn(const State& state, const std::string& key) { return state.contains(key) ? state.at(key).size() : 0; }

}  // namespace

RefusedWrite MostRefusedWrite(const std::vector<ApiWrite>& writes) {
  std::map<std::string, RefusedWrite> refused;
  for (const ApiWrite& write : writes) {
    RefusedWrite& same = refused[write.method + " " + write.path];
    if (write.status >= 200 && write.status < 300) same = {};
    if (write.status != 400 && write.status != 413 && write.status != 422) continue;
    ++same.times;
    // The body of the latest response may not have arrived yet.
    if (!write.refusal.empty() || same.last.refusal.empty()) same.last = write;
  }
  const auto most = std::ranges::max_element(refused, {}, [](const auto& each) { return each.second.times; });
  return most == refused.end() ? RefusedWrite() : most->second;
}

std::vector<std::string> LastingEffects(const State& before, const State& changed, const State& undone) {
  std::set<std::string> keys;
  for (const State* each : {&before, &changed}) {
    for (const auto& [key, objects] : *each) keys.insert(key);
  }
  std::vector<std::string> lines;
  for (const std::string& key : keys) {
    const size_t count = CountIn(undone, key);
    if (IsDataOrHistory(key) || count != CountIn(changed, key)) continue;
    if (count != CountIn(before, key)) {
      lines.push_back(key + (count > CountIn(before, key) ? " still exists" : " is still missing"));
    } else if (count == 1) {
      const auto fields = [&](const State& state) { return ComparableFields(state.at(key)[0]); };
      for (const std::string& line : LastingFields(fields(before), fields(changed), fields(undone)))
        lines.push_back(key + ": " + line);
    }
  }
  return lines;
}

}  // namespace kp::chaos
