#include "reference/custom/structural_schema.h"

#include <string>
#include <utility>
#include <vector>

#include "reference/api/object_rules.h"
#include "reference/api/same_value.h"
#include "reference/api/schema.h"
#include "reference/custom/rule_check.h"
#include "reference/custom/value_check.h"

namespace kp::custom {

using api::DecodeReport;
using api::FieldCauses;
using api::Member;
using api::Value;

namespace {

const api::Message& MetadataType() {
  static const api::Message& type = *api::BuiltinRegistry().FindMessage("", "ObjectMeta");
  return type;
}

bool HasParts(const Value& value) { return value.is_object() || value.is_array(); }

// A null that is not allowed stands for a missing value.
bool IsMissing(const SchemaNode& node, const Value& value) { return value.is_null() && !node.is_nullable; }

// Each read of an object comes through here, so what loses nothing is not copied.
class Pruning {
 public:
  // Without a report the object has been stored, and its metadata are as they should be.
  explicit Pruning(DecodeReport* report) : report_(report) {}

  // `keeps`: a list that keeps unknown fields has the value.
  Value Of(const SchemaNode& node, const Value& value, bool keeps = false) {
    if (value.is_object()) return OfObject(node, value, keeps || node.keeps_unknown);
    Value pruned = value;
    for (size_t i = 0; i < value.size(); ++i) {
      if (!HasParts(value[i]) || (!node.items && (keeps || node.keeps_unknown))) continue;
      const size_t outside = path_.size();
      if (report_ != nullptr) path_ = api::IndexPath(path_, i);
      Value item = Of(node.items ? *node.items : Nothing(), value[i], keeps || node.keeps_unknown);
      path_.resize(outside);
      if (!item.SameNode(value[i])) pruned = pruned.WithItem(i, std::move(item));
    }
    return pruned;
  }

 private:
  // For what `additionalProperties: true` lets in.
  static const SchemaNode& Nothing() {
    static const auto* nothing = new SchemaNode();
    return *nothing;
  }

  Value OfObject(const SchemaNode& node, const Value& value, bool keeps) {
    Value pruned = value;
    for (const Member& member : value.members()) {
      const std::string_view name = member.key.text();
      const size_t outside = path_.size();
      if (report_ != nullptr) path_.append(path_.empty() ? "" : ".").append(name);
      const SchemaNode* below = node.Of(name);
      if (node.is_resource && (name == "apiVersion" || name == "kind" || name == "metadata")) {
        if (name == "metadata" && report_ != nullptr) pruned = WithKnownMetadata(pruned);
      } else if (below != nullptr && IsMissing(*below, member.value) && !below->schema.Has("default")) {
        pruned = pruned.Without(name);
      } else if (below != nullptr || (!keeps && node.schema.Has("additionalProperties"))) {
        Value part = HasParts(member.value) ? Of(below != nullptr ? *below : Nothing(), member.value) : member.value;
        if (!api::SameValue(part, member.value)) pruned = pruned.With(name, std::move(part));
      } else if (!keeps) {
        if (report_ != nullptr) report_->unknown_fields.push_back(path_);
        pruned = pruned.Without(name);
      }
      path_.resize(outside);
    }
    return pruned;
  }

  // Schemas say little of metadata, which have a type of their own.
  Value WithKnownMetadata(const Value& object) const {
    const Value& metadata = object["metadata"];
    if (metadata.is_null()) return object.Without("metadata");
    return object.With("metadata", api::CanonicalizeMessage(MetadataType(), metadata, path_, *report_));
  }

  DecodeReport* const report_;
  std::string path_;
};

Value Filled(const SchemaNode& node, const Value& given) {
  if (!node.has_defaults) return given;
  const Value& value = IsMissing(node, given) ? node.schema["default"] : given;
  Value filled = value;
  if (value.is_array() && node.items && node.items->has_defaults) {
    std::vector<Value> items;
    for (const Value& item : value.items()) items.push_back(Filled(*node.items, item));
    return Value::Array(std::move(items));
  }
  if (!value.is_object()) return value;
  const auto fill = [&](std::string_view name, const SchemaNode& below) {
    Value part = Filled(below, value.Has(name) ? value[name] : below.schema["default"]);
    if (!api::SameValue(part, value[name])) filled = filled.With(name, std::move(part));
  };
  for (const auto& [name, below] : node.properties) {
    if (below->has_defaults) fill(name, *below);
  }
  for (const Member& member : value.members()) {
    if (node.others && node.others->has_defaults) fill(member.key.text(), *node.others);
  }
  return filled;
}

class StructuralSchema : public api::CustomSchema {
 public:
  explicit StructuralSchema(const Value& schema) : root_(SchemaNode::ReadRoot(schema)) {}

  const SchemaNode& root() const { return *root_; }
  const Value& source() const override { return root_->schema; }
  Value Pruned(const Value& object, DecodeReport& report) const override {
    return custom::Pruned(*root_, object, report);
  }
  Value PrunedStored(const Value& object) const override { return Pruning(nullptr).Of(*root_, object); }
  Value WithDefaults(const Value& object) const override { return Filled(*root_, object); }
  FieldCauses Check(const Value& object) const override {
    FieldCauses causes = CheckValue(*root_, object, Value(), "");
    if (causes.empty()) causes = FindDuplicates(*root_, object, "");
    return causes.empty() ? CheckRules(*root_, object, Value(), "").causes : causes;
  }

 private:
  const std::unique_ptr<const SchemaNode> root_;
};

}  // namespace

std::unique_ptr<const api::CustomSchema> ReadSchema(const Value& schema) {
  return std::make_unique<StructuralSchema>(schema);
}

const SchemaNode& RootOf(const api::CustomSchema& schema) {
  return static_cast<const StructuralSchema&>(schema).root();
}

Value Pruned(const SchemaNode& node, const Value& value, DecodeReport& report) {
  return Pruning(&report).Of(node, value);
}

Value PrunedOutsideMetadata(const SchemaNode& node, const Value& value) { return Pruning(nullptr).Of(node, value); }

}  // namespace kp::custom
