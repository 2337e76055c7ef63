#include "reference/custom/structure_check.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "reference/custom/formats.h"

namespace kp::custom {

using api::ChildPath;
using api::FieldCauses;
using api::Obj;
using api::Value;

namespace {

constexpr char kEmbedded[] = "x-kubernetes-embedded-resource";
constexpr char kIntOrString[] = "x-kubernetes-int-or-string";
constexpr char kPreserve[] = "x-kubernetes-preserve-unknown-fields";

// Where a schema stands, as errors say it.
constexpr std::string_view kRoot = "at the root";
constexpr std::string_view kItems = "for specified array items";
constexpr std::string_view kFields = "for specified object fields";

std::string PropertyPath(const std::string& path, std::string_view name) {
  return api::KeyPath(ChildPath(path, "properties"), name);
}

// The schemas of allOf, anyOf, oneOf and not, each with its path.
std::vector<std::pair<Value, std::string>> BranchesOf(const Value& schema, const std::string& path) {
  std::vector<std::pair<Value, std::string>> branches;
  for (const char* keyword : {"allOf", "anyOf", "oneOf"}) {
    for (size_t i = 0; i < schema[keyword].size(); ++i) {
      branches.emplace_back(schema[keyword][i], api::IndexPath(ChildPath(path, keyword), i));
    }
  }
  if (schema.Has("not")) branches.emplace_back(schema["not"], ChildPath(path, "not"));
  return branches;
}

// The one place where branches may have types.
Value WithoutIntOrString(const Value& schema) {
  const auto without = [](const Value& level) {
    const bool is_either = level["anyOf"] == api::Arr({Obj({{"type", "integer"}}), Obj({{"type", "string"}})});
    return is_either ? level.Without("anyOf") : level;
  };
  const Value& all = schema["allOf"];
  return all.empty() ? without(schema) : without(schema).With("allOf", all.WithItem(0, without(all[0])));
}

class StructureCheck {
 public:
  FieldCauses causes;

  void Node(const Value& schema, const std::string& path, std::string_view level) {
    if (schema["type"] == Value("array") && !schema.Has("items"))
      Required(ChildPath(path, "items"), "must be specified");
    if (schema["items"].is_object()) Node(schema["items"], ChildPath(path, "items"), kItems);
    for (const api::Member& property : schema["properties"].members()) {
      Node(property.value, PropertyPath(path, property.key.text()), kFields);
    }
    if (const Value& others = schema["additionalProperties"]; !others.is_null()) {
      const std::string place = ChildPath(path, "additionalProperties");
      if (level == kRoot) Forbidden(place, "must not be used at the root");
      if (schema[kEmbedded].AsBool()) Forbidden(place, "must not be used if x-kubernetes-embedded-resource is set");
      if (others.is_object()) Node(others, place, kFields);
    }
    for (const char* keyword : {kPreserve, kEmbedded}) {
      if (!schema[kIntOrString].AsBool() || !schema[keyword].AsBool()) continue;
      Invalid(ChildPath(path, keyword), true, "must be false if x-kubernetes-int-or-string is true");
    }
    Limits(WithoutIntOrString(schema), path);
    Typed(schema, path, level);
    if (level == kRoot || schema[kEmbedded].AsBool()) Resource(schema, path);
  }

  // All that a branch is about must be described outside of it too.
  void Complete(const Value& branch, const std::string& branch_path, const Value& schema, const std::string& path) {
    if (!schema.is_object()) return Required(path, "because it is defined in " + branch_path);
    for (const auto& [inner, place] : BranchesOf(branch, branch_path)) Complete(inner, place, schema, path);
    if (branch["items"].is_object()) {
      Complete(branch["items"], ChildPath(branch_path, "items"), schema["items"], ChildPath(path, "items"));
    }
    for (const api::Member& property : branch["properties"].members()) {
      const std::string_view name = property.key.text();
      Complete(property.value, PropertyPath(branch_path, name), schema["properties"][name], PropertyPath(path, name));
    }
  }

  void RootMetadata(const Value& metadata, const std::string& path) {
    const Value rest = metadata.Without("type").Without("default").Without("properties");
    if (!rest.empty() || !metadata["properties"].Without("name").Without("generateName").empty()) {
      Forbidden(path,
                "must not specify anything other than name and generateName, but metadata is implicitly specified");
    }
  }

 private:
  void Required(const std::string& path, std::string_view why) { causes.push_back(api::RequiredCause(path, why)); }
  void Forbidden(const std::string& path, std::string_view why) { causes.push_back(api::ForbiddenCause(path, why)); }
  void Invalid(const std::string& path, const Value& value, std::string_view why) {
    causes.push_back(api::InvalidCause(path, value, why));
  }

  void Typed(const Value& schema, const std::string& path, std::string_view level) {
    const Value& type = schema["type"];
    const std::string place = ChildPath(path, "type");
    if (schema[kEmbedded].AsBool() && type != Value("object")) {
      constexpr std::string_view kWhy = "must be object if x-kubernetes-embedded-resource is true";
      type.empty() ? Required(place, kWhy) : Invalid(place, type, kWhy);
    } else if (type.empty() && !schema[kIntOrString].AsBool() && !schema[kPreserve].AsBool()) {
      Required(place, "must not be empty " + std::string(level));
    }
    if (level == kRoot && !type.empty() && type != Value("object")) Invalid(place, type, "must be object at the root");
  }

  void Resource(const Value& schema, const std::string& path) {
    const Value& properties = schema["properties"];
    for (const auto& [name, type] : {std::pair("kind", "string"), {"apiVersion", "string"}, {"metadata", "object"}}) {
      const Value& given = properties[name]["type"];
      if (!properties.Has(name) || given == Value(type)) continue;
      Invalid(ChildPath(PropertyPath(path, name), "type"), given.AsString(), std::string("must be ") + type);
    }
    if (schema[kEmbedded].AsBool() && !schema[kPreserve].AsBool() && properties.empty()) {
      Required(ChildPath(path, "properties"),
               "must not be empty if x-kubernetes-embedded-resource is true without "
               "x-kubernetes-preserve-unknown-fields");
    }
  }

  void Limits(const Value& schema, const std::string& path) {
    for (const auto& [branch, place] : BranchesOf(schema, path)) Branch(branch, place);
    const Value& pattern = schema["pattern"];
    if (const std::string problem = pattern.empty() ? "" : ProblemOfPattern(pattern.AsString()); !problem.empty()) {
      Invalid(ChildPath(path, "pattern"), pattern, "must be a valid regular expression, but isn't: " + problem);
    }
  }

  void Branch(const Value& branch, const std::string& path) {
    constexpr std::pair<const char*, const char*> kMustBe[] = {{"type", "empty"},
                                                               {"additionalProperties", "undefined"},
                                                               {"default", "undefined"},
                                                               {"title", "empty"},
                                                               {"description", "empty"},
                                                               {"nullable", "false"},
                                                               {kPreserve, "false"},
                                                               {kEmbedded, "false"},
                                                               {kIntOrString, "false"},
                                                               {"x-kubernetes-list-map-keys", "empty"},
                                                               {"x-kubernetes-list-type", "undefined"},
                                                               {"x-kubernetes-map-type", "undefined"},
                                                               {"x-kubernetes-validations", "empty"}};
    Limits(branch, path);
    if (branch["items"].is_object()) Branch(branch["items"], ChildPath(path, "items"));
    for (const api::Member& property : branch["properties"].members()) {
      const std::string place = PropertyPath(path, property.key.text());
      if (property.key.text() == "metadata") Forbidden(place, "must not be specified in a nested context");
      Branch(property.value, place);
    }
    for (const auto& [keyword, state] : kMustBe) {
      if (branch.Has(keyword))
        Forbidden(ChildPath(path, keyword), std::string("must be ") + state + " to be structural");
    }
  }
};

}  // namespace

FieldCauses CheckStructure(const Value& schema, const std::string& path) {
  StructureCheck check;
  check.Node(schema, path, kRoot);
  if (schema["properties"].Has("metadata")) {
    check.RootMetadata(schema["properties"]["metadata"], PropertyPath(path, "metadata"));
  }
  for (const auto& [branch, place] : BranchesOf(schema, path)) check.Complete(branch, place, schema, path);
  std::ranges::sort(check.causes, {}, [](const api::FieldCause& cause) { return cause.field + ": " + cause.message; });
  return std::move(check.causes);
}

}  // namespace kp::custom
