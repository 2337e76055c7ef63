#include "reference/custom/schema_check.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <functional>
#include <optional>
#include <utility>

#include "reference/base/strings.h"
#include "reference/cel/estimate.h"
#include "reference/custom/formats.h"
#include "reference/custom/keyword_check.h"
#include "reference/custom/rule_check.h"
#include "reference/custom/structural_schema.h"
#include "reference/custom/structure_check.h"
#include "reference/custom/value_check.h"

namespace kp::custom {

using api::ChildPath;
using api::FieldCauses;
using api::Value;

namespace {

constexpr uint64_t kMostCostOfRule = 10'000'000;
constexpr uint64_t kMostCostOfSchema = 100'000'000;

void Append(FieldCauses& causes, const FieldCauses& more) { causes.insert(causes.end(), more.begin(), more.end()); }

bool IsTypeOrMetadata(std::string_view name) { return name == "apiVersion" || name == "kind" || name == "metadata"; }

std::string PropertyPath(const std::string& path, std::string_view name) {
  return api::KeyPath(ChildPath(path, "properties"), name);
}

FieldCauses CheckDefault(const SchemaNode& node, const std::string& place) {
  const Value& usual = node.schema["default"];
  FieldCauses causes = CheckValue(node, usual, Value(), place);
  for (const char* field : {"apiVersion", "kind"}) {
    if (node.is_resource && usual.is_object() && !usual.Has(field))
      causes.push_back(api::RequiredCause(ChildPath(place, field), "must not be empty"));
  }
  if (causes.empty()) causes = CheckRules(node, usual, Value(), place).causes;
  return causes.empty() ? CheckRules(node, usual, usual, place).causes : causes;
}

// Nothing is pruned from metadata, whatever the schema says of them.
void CheckDefaults(const SchemaNode& node, const std::string& path, bool is_pruned, FieldCauses& causes) {
  if (!node.has_defaults) return;
  if (const Value& usual = node.schema["default"]; !usual.is_null()) {
    const std::string place = ChildPath(path, "default");
    api::DecodeReport report;
    if (is_pruned) Pruned(node, usual, report);
    if (PrunedOutsideMetadata(node, usual) == usual) report.unknown_fields.clear();
    if (!report.unknown_fields.empty())
      causes.push_back(api::InvalidCause(place, usual, "must not have unknown fields"));
    Append(causes, CheckDefault(node, place));
  }
  if (node.items) CheckDefaults(*node.items, ChildPath(path, "items"), is_pruned, causes);
  for (const auto& [name, below] : node.properties) {
    CheckDefaults(*below, PropertyPath(path, name), is_pruned && !(node.is_resource && IsTypeOrMetadata(name)), causes);
  }
}

std::string OverBudget(const std::string& what, uint64_t cost, uint64_t limit) {
  const double factor = static_cast<double>(cost) / static_cast<double>(limit);
  std::array<char, 32> text = {"more than 100"};
  if (factor <= 100) std::snprintf(text.data(), text.size(), factor < 1.5 ? "%f" : "%.1f", factor);
  return what + " exceeds budget by factor of " + text.data() +
         "x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and "
         "strings "
         "are declared)";
}

// Where a level of the schema stands.
struct Position {
  std::string path;
  std::optional<uint64_t> most_values = 1;  // in one object; nothing below a list or map without a limit
  std::string unkeyed_list = {};            // the outermost one around it: its items have no former selves
  std::string top_level = {};               // "metadata", "kind" or "apiVersion" of the root, where it is in one
};

Position Below(const Position& position, const Value& schema, std::string path) {
  Position below = position;
  below.path = std::move(path);
  const bool is_list = schema["type"] == Value("array");
  if (!is_list && !schema.Has("additionalProperties")) return below;
  const Value& limit = schema[is_list ? "maxItems" : "maxProperties"];
  if (limit.is_null()) below.most_values.reset();
  if (below.most_values) {
    below.most_values =
        cel::ProductOfCosts(*below.most_values, static_cast<uint64_t>(std::max<int64_t>(limit.AsInt(), 0)));
  }
  const bool has_keys = schema["x-kubernetes-list-type"] == Value("map");
  if (is_list && !has_keys && below.unkeyed_list.empty()) below.unkeyed_list = position.path;
  return below;
}

class LevelCheck {
 public:
  // Rules are only looked at in a schema that `is_sound` so far.
  LevelCheck(const SchemaNode& root, bool is_sound) : root_(root), is_sound_(is_sound) {}

  FieldCauses Run(const std::string& path) {
    Level(root_, {.path = path});
    Append(causes_, of_rules_);
    uint64_t total = 0;
    for (const auto& [cost, place] : costs_) total = cel::SumOfCosts(total, cost);
    if (total <= kMostCostOfSchema) return std::move(causes_);
    constexpr size_t kMostNamed = 4;
    std::ranges::stable_sort(costs_, std::greater(), &std::pair<uint64_t, std::string>::first);
    for (size_t i = 0; i < std::min(costs_.size(), kMostNamed) && costs_[i].first >= kMostCostOfSchema / 100; ++i) {
      causes_.push_back(api::ForbiddenCause(
          costs_[i].second,
          "contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"));
    }
    const std::string what = "x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema";
    causes_.push_back(api::ForbiddenCause(path, OverBudget(what, total, kMostCostOfSchema)));
    return std::move(causes_);
  }

 private:
  void Level(const SchemaNode& node, const Position& position) {
    const size_t before = causes_.size();
    const std::string& path = position.path;
    if (!position.top_level.empty() && node.schema.Has("default")) {
      causes_.push_back(
          api::ForbiddenCause(ChildPath(path, "default"), "must not be set in top-level " + position.top_level));
    }
    CheckKeywords(node.schema, path, causes_);
    if (node.others) Level(*node.others, Below(position, node.schema, ChildPath(path, "additionalProperties")));
    for (const auto& [name, property] : node.properties) {
      Position below = Below(position, node.schema, PropertyPath(path, name));
      if (&node == &root_ && IsTypeOrMetadata(name)) below.top_level = name;
      Level(*property, below);
    }
    if (node.items) Level(*node.items, Below(position, node.schema, ChildPath(path, "items")));
    if (node.excluded) Level(*node.excluded, {.path = ChildPath(path, "not")});
    for (const auto& [keyword, branches] :
         {std::pair("allOf", &node.all_of), {"oneOf", &node.one_of}, {"anyOf", &node.any_of}}) {
      for (size_t i = 0; i < branches->size(); ++i) {
        Level(*(*branches)[i], {.path = api::IndexPath(ChildPath(path, keyword), i)});
      }
    }
    if (is_sound_ && causes_.size() == before) Rules(node, position);
  }

  void Rules(const SchemaNode& node, const Position& position) {
    const std::string path = ChildPath(position.path, "x-kubernetes-validations");
    if (node.rules.size() < node.schema["x-kubernetes-validations"].size()) {
      of_rules_.push_back({"InternalError", path,
                           "Internal error: internal error: failed to construct type information for "
                           "x-kubernetes-validations rules: unable to convert structural schema to CEL declarations"});
    }
    for (size_t i = 0; i < node.rules.size(); ++i) {
      OneRule(node.rules[i], api::IndexPath(path, i), position.most_values.value_or(node.most_values), position);
    }
  }

  void OneRule(const Rule& rule, const std::string& path, uint64_t times, const Position& position) {
    const auto invalid = [&](const char* field, const std::string& why) {
      of_rules_.push_back(api::InvalidCause(ChildPath(path, field), rule.source[field], why));
    };
    if (rule.program) Charge(path, "rule", cel::ProductOfCosts(rule.program->most_cost(), times));
    if (!rule.problem.empty()) invalid("rule", rule.problem);
    if (rule.message) Charge(path, "messageExpression", rule.message->most_cost());
    if (!rule.message_problem.empty()) invalid("messageExpression", rule.message_problem);
    if (rule.about_changes && !position.unkeyed_list.empty()) {
      invalid("rule",
              "oldSelf cannot be used on the uncorrelatable portion of the schema within " + position.unkeyed_list);
    }
    if (!rule.about_changes && rule.source.Has("optionalOldSelf")) {
      invalid("optionalOldSelf", "may not be set if oldSelf is not used in rule");
    }
  }

  void Charge(const std::string& path, const std::string& field, uint64_t cost) {
    costs_.emplace_back(cost, ChildPath(path, field));
    if (cost <= kMostCostOfRule) return;
    of_rules_.push_back(
        api::ForbiddenCause(costs_.back().second, OverBudget("estimated " + field + " cost", cost, kMostCostOfRule)));
  }

  const SchemaNode& root_;
  const bool is_sound_;
  FieldCauses causes_;
  FieldCauses of_rules_;
  std::vector<std::pair<uint64_t, std::string>> costs_;  // of each expression, with its path
};

void AddWarnings(const Value& schema, std::vector<std::string>& warnings) {
  if (schema.Has("format") && KnownFormatOf(schema).empty()) {
    warnings.push_back("unrecognized format " + Quote(schema["format"].AsString()));
  }
  const Value& item = schema["items"]["type"];
  if (schema["x-kubernetes-list-type"] == Value("set") && (item == Value("object") || item == Value("array"))) {
    warnings.push_back("x-kubernetes-list-type: set for items of type " + Quote(item.AsString()) +
                       " is not supported by server-side apply or CEL validation rules");
  }
  for (const api::Member& property : schema["properties"].members()) AddWarnings(property.value, warnings);
  for (const char* keyword : {"items", "additionalProperties", "not"}) {
    if (schema[keyword].is_object()) AddWarnings(schema[keyword], warnings);
  }
  for (const char* keyword : {"allOf", "anyOf", "oneOf"}) {
    for (const Value& branch : schema[keyword].items()) AddWarnings(branch, warnings);
  }
}

}  // namespace

FieldCauses CheckSchema(const Value& schema, const std::string& path) {
  FieldCauses causes;
  if (schema["nullable"].AsBool()) {
    causes.push_back(api::ForbiddenCause(ChildPath(path, "nullable"), "nullable cannot be true at the root"));
  }
  const std::unique_ptr<SchemaNode> root = SchemaNode::ReadRoot(schema);
  FieldCauses unsound = CheckStructure(schema, path);
  if (unsound.empty()) CheckDefaults(*root, path, true, unsound);
  Append(causes, unsound);
  Append(causes, LevelCheck(*root, unsound.empty()).Run(path));
  return causes;
}

FieldCauses CheckRootForStatus(const Value& schema, const std::string& path) {
  if (const Value& type = schema["type"]; !type.empty() && type != Value("object")) {
    return {api::InvalidCause(ChildPath(path, "type"), type,
                              "only \"object\" is allowed as the type at the root of the schema if the status "
                              "subresource is enabled")};
  }
  // The status is checked alone, so nothing at the root may tie it to the rest.
  for (const char* keyword : {"default",
                              "enum",
                              "maxProperties",
                              "minProperties",
                              "allOf",
                              "oneOf",
                              "anyOf",
                              "not",
                              "additionalProperties",
                              "nullable",
                              "x-kubernetes-embedded-resource",
                              "x-kubernetes-int-or-string",
                              "x-kubernetes-list-type",
                              "x-kubernetes-map-type",
                              "$schema",
                              "$ref",
                              "id",
                              "additionalItems",
                              "definitions",
                              "dependencies",
                              "patternProperties",
                              "x-kubernetes-list-map-keys"}) {
    if (!schema.Has(keyword)) continue;
    return {api::InvalidCause(
        path, api::Obj({{keyword, schema[keyword]}}),
        "only [Description Type Format Title Maximum ExclusiveMaximum Minimum ExclusiveMinimum MaxLength MinLength "
        "Pattern MaxItems MinItems UniqueItems MultipleOf Required Items Properties ExternalDocs Example "
        "XPreserveUnknownFields XValidations] fields are allowed at the root of the schema if the status subresource "
        "is "
        "enabled")};
  }
  return {};
}

std::vector<std::string> WarningsOfSchema(const Value& schema) {
  std::vector<std::string> warnings;
  AddWarnings(schema, warnings);
  return warnings;
}

}  // namespace kp::custom
