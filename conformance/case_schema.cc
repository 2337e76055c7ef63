#include "conformance/case_schema.h"

#include <algorithm>
#include <span>
#include <string_view>

#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reference/base/time.h"

namespace kp::conformance {
namespace {

using api::Value;

struct ValueType {
  std::string_view name;
  bool (*accepts)(const Value&);
};

bool IsString(const Value& value) { return value.is_string(); }
bool IsText(const Value& value) { return !Trim(value.AsString()).empty(); }
bool IsMapping(const Value& value) { return value.is_object(); }
bool IsInteger(const Value& value) { return value.type() == Value::Type::kInt; }
bool IsBoolean(const Value& value) { return value == Value(true) || value == Value(false); }
bool IsDuration(const Value& value) {
  const Result<Duration> time = ParseDuration(value.AsString());
  return time.ok() && *time > Duration(0);
}
bool IsListOf(const Value& value, bool (*accepts)(const Value&)) {
  return value.is_array() && std::ranges::all_of(value.items(), accepts);
}
bool IsTemplate(const Value& value) { return value.AsString().starts_with("${") && value.AsString().ends_with('}'); }
bool IsChange(const Value& value) { return value.is_object() || IsTemplate(value); }

constexpr ValueType kString = {"a string", IsString};
constexpr ValueType kText = {"a string that is not empty", IsText};
constexpr ValueType kMapping = {"a mapping", IsMapping};
constexpr ValueType kInteger = {"an integer", IsInteger};
constexpr ValueType kBoolean = {"true or false", IsBoolean};
constexpr ValueType kDuration = {"a duration such as 3s", IsDuration};
constexpr ValueType kList = {"a list", [](const Value& v) { return v.is_array(); }};
constexpr ValueType kStrings = {"a list of strings", [](const Value& v) { return IsListOf(v, IsText); }};
constexpr ValueType kSteps = {"a list of steps", [](const Value& v) { return !v.empty() && IsListOf(v, IsMapping); }};
constexpr ValueType kStatus = {"an HTTP status code such as 403",
                               [](const Value& v) { return IsInteger(v) && v.AsInt() >= 100 && v.AsInt() < 600; }};
constexpr ValueType kConditions = {"a CEL expression in a string, or a list of them",
                                   [](const Value& v) { return IsText(v) || IsListOf(v, IsText); }};
constexpr ValueType kWait = {"true, false or a duration such as 90s",
                             [](const Value& v) { return IsBoolean(v) || IsDuration(v); }};
constexpr ValueType kChanges = {"a mapping, or a list of them",
                                [](const Value& v) { return v.is_object() || IsListOf(v, IsChange); }};
constexpr ValueType kBody = {"a mapping, a list or a string",
                             [](const Value& v) { return v.is_object() || v.is_array() || v.is_string(); }};
constexpr ValueType kAnswer = {"a CEL expression in a string, or a mapping",
                               [](const Value& v) { return IsText(v) || v.is_object(); }};
constexpr ValueType kPropagation = {
    "Background, Foreground or Orphan",
    [](const Value& v) { return v == Value("Background") || v == Value("Foreground") || v == Value("Orphan"); }};
constexpr ValueType kHeaders = {"a mapping of names to strings or lists of strings", [](const Value& v) {
                                  return v.is_object() && std::ranges::all_of(v.members(), [](const api::Member& each) {
                                           return each.value.is_string() || IsListOf(each.value, IsString);
                                         });
                                }};

struct KeyRule {
  std::string_view key;
  const ValueType& type;
  std::span<const KeyRule> members = {};  // of a mapping with fixed keys
  bool is_literal = false;                // its `${CEL}` is never replaced
};
using Rules = std::span<const KeyRule>;

constexpr KeyRule kCaseRules[] = {{"id", kText},         {"then", kText},       {"since", kText},
                                  {"until", kText},      {"needs", kStrings},   {"leaveAlone", kStrings},
                                  {"steps", kSteps},     {"bundled", kText},    {"contradicts", kText},
                                  {"correction", kText}, {"endsPods", kBoolean}};
constexpr KeyRule kIdentityRules[] = {{"user", kText},         {"groups", kStrings},
                                      {"token", kText},        {"anonymous", kBoolean},
                                      {"impersonates", kText}, {"impersonatedGroups", kStrings}};
constexpr KeyRule kForwardRules[] = {{"pod", kText}, {"in", kText}, {"port", kInteger}, {"tls", kBoolean}};
constexpr KeyRule kPeerRules[] = {{"apis", kStrings}, {"clientCA", kText}, {"url", kBoolean}, {"pod", kText},
                                  {"socket", kText},  {"while", kText},    {"call", kText},   {"request", kMapping}};
constexpr KeyRule kExpectationRules[] = {{"status", kStatus},     {"invalid", kText}, {"has", kMapping},
                                         {"expect", kConditions}, {"wait", kWait},    {"stays", kDuration}};
constexpr KeyRule kOtherStepRules[] = {{"create", kText},
                                       {"update", kText},
                                       {"patch", kText},
                                       {"get", kText},
                                       {"list", kText},
                                       {"delete", kText},
                                       {"watch", kText},
                                       {"exec", kText},
                                       {"logs", kText},
                                       {"sleep", kText},
                                       {"request", kText},
                                       {"webhook", kText},
                                       {"server", kText},
                                       {"plugin", kText},
                                       {"registry", kText},
                                       {"apiVersion", kText},
                                       {"in", kString},
                                       {"from", kMapping},
                                       {"with", kChanges},
                                       {"body", kBody},
                                       {"type", kString},
                                       {"accept", kString},
                                       {"dry", kBoolean},
                                       {"manager", kText},
                                       {"force", kBoolean},
                                       {"labels", kString},
                                       {"fields", kString},
                                       {"grace", kInteger},
                                       {"propagation", kPropagation},
                                       {"run", kList},
                                       {"container", kText},
                                       {"input", kString},
                                       {"answer", kAnswer},
                                       {"as", kMapping, kIdentityRules},
                                       {"save", kText},
                                       {"let", kMapping, {}, true},
                                       {"cites", kText},
                                       {"each", kList},
                                       {"if", kText},
                                       {"steps", kSteps, {}, true},
                                       {"note", kText},
                                       {"otherwise", kText},
                                       {"setting", kText},
                                       {"inconclusive", kText},
                                       {"options", kMapping, kPeerRules},
                                       {"headers", kHeaders},
                                       {"background", kInteger},
                                       {"forward", kMapping, kForwardRules},
                                       {"metrics", kMapping}};

const KeyRule* FindRule(Rules rules, std::string_view key) {
  const auto found = std::ranges::find(rules, key, &KeyRule::key);
  return found == rules.end() ? nullptr : &*found;
}

std::string WrongType(const std::string& key, const KeyRule& rule, const Value& value) {
  return "`" + key + "` must be " + std::string(rule.type.name) + ", but is " + api::ToJson(value).substr(0, 100);
}

std::string UnknownKey(const std::string& key) { return "unknown key '" + key + "'"; }

void CheckStepValue(const std::string& key, const KeyRule* rule, const Value& value, std::vector<std::string>& errors) {
  if (rule == nullptr) return errors.push_back(UnknownKey(key));
  if (!rule->is_literal && IsTemplate(value)) return;
  if (!rule->type.accepts(value)) return errors.push_back(WrongType(key, *rule, value));
  if (rule->members.empty()) return;
  for (const auto& [name, member] : value.members())
    CheckStepValue(key + "." + std::string(name.text()), FindRule(rule->members, name.text()), member, errors);
}

}  // namespace

std::vector<std::string> CaseTypeErrors(const Value& test) {
  std::vector<std::string> errors;
  for (const auto& [name, value] : test.members()) {
    const std::string key(name.text());
    const KeyRule* rule = FindRule(kCaseRules, key);
    if (rule == nullptr || !rule->type.accepts(value))
      errors.push_back(rule == nullptr ? UnknownKey(key) : WrongType(key, *rule, value));
  }
  return errors;
}

std::vector<std::string> StepTypeErrors(const Value& step) {
  std::vector<std::string> errors;
  for (const auto& [name, value] : step.members()) {
    const KeyRule* rule = FindRule(kExpectationRules, name.text());
    CheckStepValue(std::string(name.text()), rule != nullptr ? rule : FindRule(kOtherStepRules, name.text()), value,
                   errors);
  }
  return errors;
}

std::vector<std::string> ExpectationTypeErrors(const Value& step) {
  std::vector<std::string> errors;
  for (const KeyRule& rule : kExpectationRules) {
    if (step.Has(rule.key) && !rule.type.accepts(step[rule.key]))
      errors.push_back(WrongType(std::string(rule.key), rule, step[rule.key]));
  }
  return errors;
}

}  // namespace kp::conformance
