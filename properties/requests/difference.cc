#include "properties/requests/difference.h"

#include <algorithm>
#include <set>

#include "reference/api/codecs/json.h"

namespace kp::requests {
namespace {

using api::Member;
using api::Value;

void CompareInto(const std::string& at, const Value& first, const Value& second, std::vector<Difference>& out) {
  if (first == second) return;
  if (first.is_object() && second.is_object()) {
    std::set<std::string> names;
    for (const Value* side : {&first, &second}) {
      for (const Member& member : side->members()) names.emplace(member.key.text());
    }
    const std::string prefix = at.empty() ? "" : at + ".";
    for (const std::string& name : names) CompareInto(prefix + name, first[name], second[name], out);
  } else if (first.is_array() && second.is_array()) {
    for (size_t i = 0; i < std::max(first.size(), second.size()); ++i) {
      CompareInto(at + "[" + std::to_string(i) + "]", i < first.size() ? first[i] : Value(),
                  i < second.size() ? second[i] : Value(), out);
    }
  } else {
    out.push_back({at, {first, second}});
  }
}

}  // namespace

std::vector<Difference> Compare(const Value& first, const Value& second) {
  std::vector<Difference> differences;
  CompareInto("", first, second, differences);
  return differences;
}

std::string PlainText(const Value& value) { return value.is_string() ? value.str() : api::ToJson(value); }

std::string WithoutIndexes(std::string_view at) {
  std::string out;
  for (size_t i = 0; i < at.size(); ++i) {
    if (at[i] == '[')
      i = std::min(at.find(']', i), at.size() - 1);
    else
      out += at[i];
  }
  return out;
}

bool DiffersInWordingOnly(const std::vector<Difference>& differences) {
  return std::ranges::all_of(differences, [](const Difference& difference) {
    const std::string_view at = difference.at;
    return at.ends_with(".message") || at.starts_with("body.details") || at.starts_with("warnings");
  });
}

std::string Signature(const Request& request, const std::vector<Difference>& differences) {
  std::string text = request.method + " " + (request.IsWatch() ? "watch" : request.path.empty() ? "list" : "object");
  if (request.method == "PATCH") text += " " + request.content_type;
  std::set<std::string> places;
  for (const Difference& difference : differences) {
    if (difference.at == "code") {
      return text + ": " + PlainText(difference.values[0]) + " and " + PlainText(difference.values[1]);
    }
    places.insert(WithoutIndexes(difference.at));
  }
  text += ":";
  size_t shown = 0;
  for (const std::string& place : places) {
    if (++shown <= 2) text += " " + place;
  }
  return shown <= 2 ? text : text + " and " + std::to_string(shown - 2) + " more";
}

}  // namespace kp::requests
