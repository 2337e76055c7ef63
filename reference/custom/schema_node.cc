#include "reference/custom/schema_node.h"

#include <algorithm>
#include <utility>

#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reference/cel/functions.h"
#include "reference/custom/declared_type.h"
#include "reference/custom/formats.h"

namespace kp::custom {

using api::Value;

namespace {

Rule ReadRule(const Value& source, const cel::Type& self) {
  Rule rule{.source = source};
  cel::Environment environment;
  environment.variables["self"] = self;
  environment.variables["oldSelf"] = source["optionalOldSelf"].AsBool() ? cel::Type::OptionalOf(self) : self;
  Result<cel::Program> program = cel::Program::Compile(source["rule"].AsString(), environment, {.subject = &self});
  if (!program.ok()) {
    rule.problem = "compilation failed: " + program.status().message();
  } else if (!program->type().Is(cel::Type::Kind::kBool)) {
    rule.problem = "cel expression must evaluate to a bool";
  } else {
    rule.about_changes = program->Reads("oldSelf");
    rule.program = std::move(*program);
  }
  const Value& text = source["messageExpression"];
  if (!rule.program || text.empty()) return rule;
  Result<cel::Program> message = cel::Program::Compile(text.AsString(), environment, {.subject = &self});
  if (!message.ok()) {
    rule.message_problem = "messageExpression compilation failed: " + message.status().message();
  } else if (!message->type().Is(cel::Type::Kind::kString)) {
    rule.message_problem = "messageExpression must evaluate to a string";
  } else {
    rule.message = std::move(*message);
  }
  return rule;
}

void ReadRules(SchemaNode& node) {
  const Value& sources = node.schema["x-kubernetes-validations"];
  if (sources.empty()) return;
  const auto self = DeclaredTypeOf(node.is_resource ? WithTypeAndName(node.schema) : node.schema, "selfType");
  if (!self) return;
  node.most_values = kMostRequestBytes / (self->least_bytes + 1);
  for (const Value& source : sources.items()) node.rules.push_back(ReadRule(source, self->type));
  node.has_rules = true;
}

bool IsSpecialInCel(std::string_view format) {
  return format == "date-time" || format == "date" || format == "duration" || format == "byte";
}

std::unique_ptr<SchemaNode> Read(const Value& schema);

void ReadParts(SchemaNode& node) {
  const Value& schema = node.schema;
  const auto take = [&node](const SchemaNode& below) {
    node.has_defaults |= below.has_defaults;
    node.has_rules |= below.has_rules;
    node.has_unique_items |= below.has_unique_items;
    node.has_embedded |= below.has_embedded;
    node.differs_in_cel |= below.differs_in_cel;
  };
  for (const api::Member& member : schema["properties"].members()) {
    const std::string name(member.key.text());
    const SchemaNode& below = *(node.properties[name] = Read(member.value));
    node.differs_in_cel |= below.is_nullable || EscapedName(name) != name;
    take(below);
  }
  if (schema["items"].is_object()) take(*(node.items = Read(schema["items"])));
  if (const Value& others = schema["additionalProperties"]; others.is_object()) take(*(node.others = Read(others)));
  for (const Value& branch : schema["allOf"].items()) node.all_of.push_back(Read(branch));
  for (const Value& branch : schema["anyOf"].items()) node.any_of.push_back(Read(branch));
  for (const Value& branch : schema["oneOf"].items()) node.one_of.push_back(Read(branch));
  if (schema["not"].is_object()) node.excluded = Read(schema["not"]);
}

std::unique_ptr<SchemaNode> ReadWithoutRules(const Value& schema) {
  auto node = std::make_unique<SchemaNode>();
  node->schema = schema;
  node->format = KnownFormatOf(node->schema);
  node->is_nullable = schema["nullable"].AsBool();
  node->keeps_unknown = schema["x-kubernetes-preserve-unknown-fields"].AsBool();
  node->is_resource = node->has_embedded = schema["x-kubernetes-embedded-resource"].AsBool();
  node->has_defaults = schema.Has("default");
  const std::string_view list_type = schema["x-kubernetes-list-type"].AsString();
  node->has_unique_items = list_type == "set" || list_type == "map";
  node->differs_in_cel = node->has_unique_items || IsSpecialInCel(node->format) || schema["type"] == Value("number");
  ReadParts(*node);
  return node;
}

std::unique_ptr<SchemaNode> Read(const Value& schema) {
  std::unique_ptr<SchemaNode> node = ReadWithoutRules(schema);
  ReadRules(*node);
  return node;
}

cel::Value Timestamp(const std::string& text) {
  const std::vector<cel::Value> arguments = {cel::Value::String(text)};
  const std::vector<cel::Overload>& overloads = *cel::FindFunction("timestamp");
  return std::ranges::find_if(overloads, [&](const auto& one) { return one.Accepts(arguments); })->run(arguments);
}

cel::Value TextInCel(std::string_view format, const Value& text) {
  if (format == "byte") return cel::Value::Bytes(Base64Decode(text.AsString()).value_or(""));
  if (format == "date") return Timestamp(text.str() + "T00:00:00Z");
  if (format == "date-time") return Timestamp(text.str());
  if (format != "duration") return cel::Value::FromJson(text);
  const std::optional<Duration> duration = ReadDuration(text.AsString());
  return duration ? cel::Value::Duration(duration->count()) : cel::Value::Error("Invalid duration " + text.str());
}

cel::Value ListInCel(const SchemaNode& node, const Value& value) {
  std::vector<cel::Value> list;
  for (const Value& item : value.items()) {
    list.push_back(node.items ? node.items->ToCel(item) : cel::Value::FromJson(item));
  }
  const std::string_view type = node.schema["x-kubernetes-list-type"].AsString();
  if (type != "set" && type != "map") return cel::Value::List(std::move(list));
  std::vector<std::string> keys;
  for (const Value& key : node.schema["x-kubernetes-list-map-keys"].items())
    keys.push_back(EscapedName(key.AsString()));
  return cel::Value::UnorderedList(std::move(list), std::move(keys));
}

cel::Value ObjectInCel(const SchemaNode& node, const Value& value) {
  std::vector<std::pair<cel::Value, cel::Value>> entries;
  for (const api::Member& member : value.members()) {
    const std::string_view name = member.key.text();
    const SchemaNode* below = node.Of(name);
    // The keys of a map are data; a field that is null counts as missing.
    const bool is_field = node.properties.contains(name);
    if (is_field && member.value.is_null()) continue;
    const cel::Value part = below != nullptr ? below->ToCel(member.value) : cel::Value::FromJson(member.value);
    if (is_field) entries.emplace_back(cel::Value::String(EscapedName(name)), part);
    if (!is_field || IsReservedWord(name)) entries.emplace_back(cel::Value::String(name), part);
  }
  return cel::Value::Map(std::move(entries));
}

}  // namespace

std::unique_ptr<SchemaNode> SchemaNode::ReadRoot(const Value& schema) {
  std::unique_ptr<SchemaNode> root = ReadWithoutRules(schema);
  root->is_resource = true;
  ReadRules(*root);
  return root;
}

const SchemaNode* SchemaNode::Of(std::string_view name) const {
  const auto found = properties.find(name);
  return found == properties.end() ? others.get() : found->second.get();
}

cel::Value SchemaNode::ToCel(const Value& value) const {
  if (!differs_in_cel) return cel::Value::FromJson(value);
  if (value.is_string()) return TextInCel(format, value);
  if (value.is_array()) return ListInCel(*this, value);
  if (value.is_object()) return ObjectInCel(*this, value);
  const bool is_double = value.is_number() && schema["type"] == Value("number");
  return is_double ? cel::Value::Double(value.AsDouble()) : cel::Value::FromJson(value);
}

Value SchemaNode::IdentityOf(const Value& item) const {
  const Value& keys = schema["x-kubernetes-list-map-keys"];
  if (keys.empty()) return item;
  Value identity = Value::EmptyObject();
  for (const Value& key : keys.items()) {
    if (item.Has(key.AsString())) identity = identity.With(key.AsString(), item[key.AsString()]);
  }
  return identity;
}

FormerItems::FormerItems(const SchemaNode& list, const Value& old) : list_(list) {
  if (list.schema["x-kubernetes-list-map-keys"].empty()) return;
  for (const Value& item : old.items()) items_.emplace(api::ToJson(list.IdentityOf(item)), &item);
}

const Value* FormerItems::Of(const Value& item) const {
  if (items_.empty()) return nullptr;
  const auto found = items_.find(api::ToJson(list_.IdentityOf(item)));
  return found == items_.end() ? nullptr : found->second;
}

bool IsUnchanged(const SchemaNode& node, const Value& value, const Value& old) {
  if (value.type() != old.type() || value.size() != old.size()) return false;
  if (value.is_object()) {
    return std::ranges::all_of(value.members(), [&](const api::Member& member) {
      const std::string_view name = member.key.text();
      const SchemaNode* below = node.Of(name);
      return below != nullptr && old.Has(name) && IsUnchanged(*below, member.value, old[name]);
    });
  }
  if (!value.is_array() || !node.items || node.schema["x-kubernetes-list-map-keys"].empty()) return value == old;
  const FormerItems former(node, old);
  return std::ranges::all_of(value.items(), [&](const Value& item) {
    const Value* before = former.Of(item);
    return before != nullptr && IsUnchanged(*node.items, item, *before);
  });
}

}  // namespace kp::custom
