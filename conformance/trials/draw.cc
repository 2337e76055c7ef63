#include "conformance/trials/draw.h"

#include <algorithm>
#include <set>
#include <utility>

#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"

namespace kp::conformance {
namespace {

using api::Value;

std::string NameOfOption(const Value& option) {
  if (option.is_null()) return "(absent)";
  return option.is_string() && !option.empty() ? option.str() : api::ToJson(option);
}

}  // namespace

Value Draw::Pick(std::string_view name, const std::vector<Value>& options) {
  CHECK(!options.empty()) << path_ << name << " has no options";
  const size_t chosen = choose_(path_ + std::string(name), options.size());
  for (size_t i = 0; i < options.size(); ++i) {
    use_[option_ + std::string(name) + "=" + NameOfOption(options[i])] |= i == chosen;
  }
  return options[chosen];
}

int64_t Draw::Between(std::string_view name, int64_t low, int64_t high) {
  CHECK(low <= high) << path_ << name << " has an empty range";
  return low + static_cast<int64_t>(choose_(path_ + std::string(name), static_cast<size_t>(high - low) + 1));
}

bool Draw::Flag(std::string_view name, size_t one_in) {
  std::vector<Value> options(one_in, false);
  options.back() = true;
  return Pick(name, options).AsBool();
}

void Draw::Set(Value& object, std::string_view key, const std::vector<Value>& options) {
  if (const Value picked = Pick(key, options); !picked.is_null()) object = object.With(key, picked);
}

Value Draw::Subset(std::string_view name, const std::vector<Value>& options, size_t least) {
  std::vector<Value> chosen;
  std::vector<Value> rest;
  for (size_t i = 0; i < options.size(); ++i) {
    const bool is_chosen = choose_(path_ + std::string(name) + "." + std::to_string(i), 2) == 1;
    (is_chosen ? chosen : rest).push_back(options[i]);
  }
  while (chosen.size() < least && !rest.empty()) {
    const size_t place = choose_(path_ + std::string(name) + "+" + std::to_string(chosen.size()), rest.size());
    chosen.push_back(rest[place]);
    rest.erase(rest.begin() + static_cast<ptrdiff_t>(place));
  }
  for (const Value& option : options) {
    use_[option_ + std::string(name) + "=" + NameOfOption(option)] |= std::ranges::count(chosen, option) > 0;
  }
  return Value::Array(std::move(chosen));
}

Value Draw::Inside(std::string_view name, std::string_view place, Part part) {
  Draw inner = *this;
  inner.path_ += std::string(name) + std::string(place) + ".";
  inner.option_ += std::string(name) + ".";
  return part(inner);
}

Value Draw::One(std::string_view name, Part part) { return Inside(name, "", part); }

Value Draw::Maybe(std::string_view name, Part part) { return Flag(name) ? One(name, part) : Value(); }

Value Draw::List(std::string_view name, size_t least, size_t most, Part item) {
  // The first items are nearly always drawn, but are choices too, so that shrinking can keep a later one instead.
  constexpr size_t kNearlyAlways = 64;
  std::set<size_t> places;
  for (size_t i = 0; i < most; ++i) {
    if (choose_(path_ + std::string(name) + "." + std::to_string(i), i < least ? kNearlyAlways : 2) > 0)
      places.insert(i);
  }
  for (size_t i = 0; places.size() < least; ++i) places.insert(i);
  std::vector<Value> items;
  for (const size_t place : places) items.push_back(Inside(name, "." + std::to_string(place), item));
  return Value::Array(std::move(items));
}

Value Yaml(std::string_view text) {
  static auto* parsed = new std::map<std::string, Value, std::less<>>();
  if (const auto known = parsed->find(text); known != parsed->end()) return known->second;
  const Result<Value> value = api::ParseYaml(text);
  CHECK(value.ok()) << value.status().message() << " in " << text;
  return (*parsed)[std::string(text)] = *value;
}

}  // namespace kp::conformance
