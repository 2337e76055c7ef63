#include "reference/custom/rule_check.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "reference/base/strings.h"
#include "reference/custom/field_path.h"
#include "reference/custom/value_check.h"

namespace kp::custom {

using api::Value;

namespace {

// Source: k8s.io/apiserver v0.37.0 pkg/apis/cel/config.go.
constexpr uint64_t kMostCostOfCall = 1'000'000;
constexpr uint64_t kMostCostOfObject = 10'000'000;
constexpr size_t kLongestMessage = 5 * 1024;

constexpr std::string_view kTooCostly = "operation cancelled: actual cost limit exceeded";
constexpr char kNoFurtherRules[] = "no further validation rules will be run";

// A value, its schema and its former self.
struct Subject {
  const SchemaNode& node;
  const Value& value;
  const Value* old;  // null for none
  std::string path;
  const Subject* parent;

  // Items that have no former self are unchanged where their list is.
  bool Unchanged() const {
    if (old != nullptr) return IsUnchanged(node, value, *old);
    return parent != nullptr && parent->Unchanged();
  }
};

std::string NameOf(const Rule& rule) {
  const Value& message = rule.source["message"];
  return std::string(Trim((message.empty() ? rule.source["rule"] : message).AsString()));
}

api::FieldCause Broken(const Rule& rule, const Subject& subject, const std::string& message, int release) {
  const Result<NamedField> named = FindField(subject.node.schema, rule.source["fieldPath"].AsString());
  std::string field = named.ok() && !named->path.empty() ? api::ChildPath(subject.path, named->path) : subject.path;
  if (field.empty()) field = kNoField;
  const std::string_view reason = rule.source["reason"].AsString();
  if (reason == "FieldValueRequired") return api::RequiredCause(field, message);
  if (reason == "FieldValueForbidden") return api::ForbiddenCause(field, message);
  // Before 1.35, the cause has the type in place of the value.
  const Value shown = release < 35 ? Value(subject.node.schema["type"].AsString()) : subject.value;
  const bool is_shown = !shown.is_object() && !shown.is_array();
  if (reason == "FieldValueDuplicate") {
    return is_shown ? api::DuplicateCause(field, shown)
                    : api::FieldCause{"FieldValueDuplicate", field, "Duplicate value"};
  }
  return is_shown ? api::InvalidCause(field, shown, message)
                  : api::FieldCause{"FieldValueInvalid", field, "Invalid value: " + message};
}

class RuleRun {
 public:
  explicit RuleRun(int release) : release_(release) {}

  BrokenRules Take() { return std::move(broken_); }

  void Check(const Subject& subject) {
    const SchemaNode& node = subject.node;
    if (!node.has_rules || subject.value.is_null() || ended_) return;
    if (!node.rules.empty()) CheckOwn(subject);
    for (const api::Member& member : subject.value.members()) {
      const std::string_view name = member.key.text();
      const SchemaNode* below = node.Of(name);
      if (below == nullptr || !below->has_rules) continue;
      const Value* old = subject.old != nullptr && !(*subject.old)[name].is_null() ? &(*subject.old)[name] : nullptr;
      std::string path = node.others ? api::KeyPath(subject.path, name) : api::ChildPath(subject.path, name);
      Check({*below, member.value, old, std::move(path), &subject});
    }
    if (!node.items || !node.items->has_rules) return;
    const Value none;
    const FormerItems former(node, subject.old == nullptr ? none : *subject.old);
    size_t index = 0;
    for (const Value& item : subject.value.items()) {
      Check({*node.items, item, former.Of(item), api::IndexPath(subject.path, index++), &subject});
    }
  }

 private:
  void CheckOwn(const Subject& subject) {
    const SchemaNode& node = subject.node;
    cel::Variables variables = {{"self", node.ToCel(subject.value)}};
    std::optional<cel::Value> old;
    for (const Rule& rule : node.rules) {
      const bool is_optional = rule.source["optionalOldSelf"].AsBool();
      if (ended_ || (rule.about_changes && subject.old == nullptr && !is_optional)) continue;
      if (rule.about_changes && subject.old != nullptr && !old) old = node.ToCel(*subject.old);
      if (old) variables["oldSelf"] = is_optional ? cel::Value::Optional(*old) : *old;
      if (!old && is_optional) variables["oldSelf"] = cel::Value::None();
      CheckOne(rule, subject, variables);
    }
  }

  void CheckOne(const Rule& rule, const Subject& subject, const cel::Variables& variables) {
    if (!rule.program) return Fail(subject, "rule compile error: " + rule.problem);
    const auto [holds, cost] = rule.program->Evaluate(variables, kMostCostOfCall);
    if (!Pay(cost)) {
      return Fail(subject, std::string("validation failed due to running out of cost budget, ") + kNoFurtherRules);
    }
    if (holds.is_error()) return Fail(subject, Explained(std::string(holds.text())) + " rule: " + NameOf(rule));
    if (holds.IsTrue()) return;
    const api::FieldCause cause = Broken(rule, subject, MessageOf(rule, variables), release_);
    (!rule.about_changes && subject.Unchanged() ? broken_.tolerated : broken_.causes).push_back(cause);
  }

  std::string Explained(const std::string& error) {
    if (error.starts_with("no such overload")) {
      return "'" + error + "': call arguments did not match a supported operator, function or macro signature for";
    }
    if (error != kTooCostly) return error + " evaluating";
    ended_ = true;
    return "'" + error + "': " + kNoFurtherRules + " due to call cost exceeds limit for";
  }

  std::string MessageOf(const Rule& rule, const cel::Variables& variables) {
    if (rule.message) {
      const auto [made, cost] = rule.message->Evaluate(variables, kMostCostOfCall);
      if (!Pay(cost)) {
        return std::string("messageExpression evaluation failed due to running out of cost budget, ") + kNoFurtherRules;
      }
      if (made.is_error() && made.text() == kTooCostly) {
        ended_ = true;
        return std::string(kNoFurtherRules) + " due to call cost exceeds limit for messageExpression: " +
               Quote(rule.source["messageExpression"].AsString());
      }
      const std::string_view text = made.Is(cel::Value::Kind::kString) ? Trim(made.text()) : "";
      if (!text.empty() && text.size() <= kLongestMessage && text.find('\n') == std::string_view::npos) {
        return std::string(text);
      }
    }
    return (rule.source["message"].empty() ? "failed rule: " : "") + NameOf(rule);
  }

  bool Pay(uint64_t cost) {
    ended_ = cost > budget_;
    if (!ended_) budget_ -= cost;
    return !ended_;
  }

  // The rule has no result.
  void Fail(const Subject& subject, const std::string& why) {
    const std::string field = subject.path.empty() ? kNoField : subject.path;
    broken_.causes.push_back(api::InvalidCause(field, subject.node.schema["type"].AsString(), why));
  }

  const int release_;
  BrokenRules broken_;
  uint64_t budget_ = kMostCostOfObject;
  bool ended_ = false;
};

}  // namespace

BrokenRules CheckRules(const SchemaNode& node, const Value& value, const Value& old, const std::string& place,
                       int release) {
  RuleRun run(release);
  run.Check({node, value, old.is_null() ? nullptr : &old, place, nullptr});
  return run.Take();
}

bool PreventsRules(const api::FieldCauses& causes) {
  return std::ranges::any_of(causes, [](const api::FieldCause& cause) {
    return cause.reason == "FieldValueNotSupported" || cause.reason == "FieldValueRequired" ||
           cause.reason == "FieldValueTooLong" || cause.reason == "FieldValueTooMany" ||
           cause.reason == "FieldValueTypeInvalid";
  });
}

}  // namespace kp::custom
