#include "chaos/experiments/interop/field.h"

#include <algorithm>
#include <charconv>

#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::chaos::interop {
namespace {

void AddOnce(std::vector<std::string>& lines, const std::string& line) {
  if (std::ranges::find(lines, line) == lines.end()) lines.push_back(line);
}

}  // namespace

Field Field::Member(std::string_view key) const {
  return {*reading_, value_[key], (path_.empty() ? "" : path_ + ".") + std::string(key)};
}

Field Field::Item(size_t index) const { return {*reading_, value_[index], path_ + "[" + std::to_string(index) + "]"}; }

Field Field::operator[](std::string_view key) const {
  if (given() && !value_.is_object()) Refuse("expected a mapping");
  Field member = Member(key);
  reading_->visited.insert(member.path_);
  return member;
}

std::vector<Field> Field::Items() const {
  if (given() && !value_.is_array()) Refuse("expected a list");
  std::vector<Field> items;
  for (size_t i = 0; i < value_.items().size(); ++i) {
    items.push_back(Item(i));
    reading_->visited.insert(items.back().path_);
  }
  return items;
}

std::vector<std::string> Field::Keys() const {
  if (given() && !value_.is_object()) Refuse("expected a mapping");
  std::vector<std::string> keys;
  for (const api::Member& member : value_.members()) keys.emplace_back(member.key.text());
  return keys;
}

Field Field::Variables() const {
  api::Value variables = api::Value::EmptyObject();
  std::set<std::string> names;
  for (const Field& variable : Items()) {
    const std::string name = variable["name"].Required();
    const std::string text = variable["value"].Text();
    variable["valueFrom"].RefuseIfGiven("values are not looked up in the cluster");
    if (!names.insert(name).second) variable.Refuse(name + " occurs twice");
    if (!text.empty()) variables = variables.With(name, text);
  }
  return {*reading_, variables, path_};
}

std::string Field::Text(std::string_view otherwise) const {
  Skip();
  if (!given()) return std::string(otherwise);
  if (value_.is_string()) return value_.str();
  if (!value_.is_array() && !value_.is_object()) return api::ToJson(value_);
  Refuse("expected a single value");
  return std::string(otherwise);
}

std::string Field::Required() const {
  if (!given()) Refuse("is required");
  return Text();
}

std::string Field::Word() const {
  if (given() && !value_.is_string()) Refuse("expected a string: put it in quotes");
  return Text();
}

int64_t Field::Integer(int64_t otherwise, int64_t least, int64_t most) const {
  const std::string text = Text();
  if (text.empty()) return otherwise;
  const std::optional<int64_t> number = ParseInt(text);
  if (number && *number >= least && *number <= most) return *number;
  Refuse("expected a whole number from " + std::to_string(least) + " to " + std::to_string(most) + ", got " +
         Quote(text));
  return otherwise;
}

bool Field::Boolean(bool otherwise) const {
  const std::string text = Lower(Text());
  if (text == "true" || text == "false") return text == "true";
  if (!text.empty()) Refuse("expected true or false, got " + Quote(text));
  return otherwise;
}

double Field::Share(double otherwise) const {
  const std::string text = Text();
  if (text.empty()) return otherwise;
  double percent = 0;
  const char* end = std::from_chars(text.data(), text.data() + text.size(), percent).ptr;
  if (end == text.data() + text.size() && percent > 0 && percent <= 100) return percent / 100;
  Refuse("expected a percentage above 0 and up to 100, got " + Quote(text));
  return otherwise;
}

std::optional<Duration> Field::Time() const {
  const std::string text = Text();
  if (text.empty()) return std::nullopt;
  const Result<Duration> time = ParseDuration(text);
  if (time.ok() && *time > Duration(0) && *time <= std::chrono::days(7)) return *time;
  Refuse("expected a time like 30s, above 0 and up to 168h, got " + Quote(text));
  return 1s;
}

void Field::Refuse(const std::string& why) const {
  Skip();
  AddOnce(reading_->refusals, path_ + ": " + why);
}

void Field::RefuseIfGiven(const std::string& why) const {
  if (given()) Refuse(why);
}

void Field::RefuseUnless(std::string_view usual, const std::string& why) const {
  if (Lower(Text(usual)) != Lower(usual)) Refuse(why);
}

void Field::Differs(const std::string& how) const {
  Skip();
  AddOnce(reading_->differences, path_ + ": " + how);
}

void Field::WithoutEffect(std::initializer_list<std::string_view> keys, const std::string& why) const {
  for (const std::string_view key : keys) {
    if (const Field member = (*this)[key]; member.given()) member.Differs("has no effect: " + why);
  }
}

void Field::RefuseRest() const {
  const bool has_parts = value_.is_object() || value_.is_array();
  if (reading_->used.contains(path_) || !given()) return;
  if (!has_parts) return Refuse("is not used with the other fields");
  for (size_t i = 0; i < value_.items().size(); ++i) Item(i).RefuseRest();
  for (const api::Member& each : value_.members()) {
    const Field member = Member(each.key.text());
    reading_->visited.contains(member.path_) ? member.RefuseRest() : member.Refuse("is not known for this fault");
  }
}

}  // namespace kp::chaos::interop
