// One level of the schema of a custom kind, read once.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "reference/api/value.h"
#include "reference/cel/program.h"

namespace kp::custom {

// Of x-kubernetes-validations.
struct Rule {
  api::Value source;
  std::optional<cel::Program> program = {};
  std::optional<cel::Program> message = {};
  std::string problem = {};  // why there is no program
  std::string message_problem = {};
  bool about_changes = false;  // it refers to oldSelf
};

struct SchemaNode {
  using Nodes = std::vector<std::unique_ptr<SchemaNode>>;

  api::Value schema;
  std::map<std::string, std::unique_ptr<SchemaNode>, std::less<>> properties;
  std::unique_ptr<SchemaNode> items;
  std::unique_ptr<SchemaNode> others;  // additionalProperties, where it is a schema
  Nodes all_of;
  Nodes any_of;
  Nodes one_of;
  std::unique_ptr<SchemaNode> excluded;  // not
  std::vector<Rule> rules;
  uint64_t most_values = 0;  // that fit into a request, where there are rules; 0 if these can see none
  std::string_view format;   // "" unless it is known
  bool is_nullable = false;
  bool keeps_unknown = false;
  bool is_resource = false;  // the root or an embedded object, with apiVersion, kind and metadata
  // Each of these holds here or below.
  bool has_defaults = false;
  bool has_rules = false;
  bool has_unique_items = false;
  bool has_embedded = false;
  bool differs_in_cel = false;  // names or values are others in expressions

  // An openAPIV3Schema, which need not be valid.
  static std::unique_ptr<SchemaNode> ReadRoot(const api::Value& schema);

  // What describes the member; null where nothing does.
  const SchemaNode* Of(std::string_view name) const;
  // A value as expressions see it.
  cel::Value ToCel(const api::Value& value) const;
  // What tells an item of this list from the others: its keys, or else all of it.
  api::Value IdentityOf(const api::Value& item) const;
};

// Finds the former selves of the items of a list. Only those of a list with keys have one.
class FormerItems {
 public:
  FormerItems(const SchemaNode& list, const api::Value& old);
  // Null for none.
  const api::Value* Of(const api::Value& item) const;

 private:
  const SchemaNode& list_;
  std::map<std::string, const api::Value*> items_;
};

// Whether errors in `value` are let pass because an update leaves it as it was ("ratcheting"). Fields that the schema
// does not describe always count as changed.
// Source: k8s.io/apiserver v0.37.0 pkg/cel/common/equality.go.
bool IsUnchanged(const SchemaNode& node, const api::Value& value, const api::Value& old);

}  // namespace kp::custom
