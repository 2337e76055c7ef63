#include "reference/custom/keyword_check.h"

#include <algorithm>
#include <set>
#include <vector>

#include "reference/base/strings.h"
#include "reference/custom/field_path.h"

namespace kp::custom {

using api::ChildPath;
using api::FieldCauses;
using api::Value;

namespace {

constexpr char kListType[] = "x-kubernetes-list-type";
constexpr char kListKeys[] = "x-kubernetes-list-map-keys";
constexpr char kMapType[] = "x-kubernetes-map-type";

bool HasLineBreak(std::string_view text) { return text.find_first_of("\r\n") != std::string_view::npos; }

// Errors name a field below `path`.
class KeywordCheck {
 public:
  KeywordCheck(const Value& schema, const std::string& path, FieldCauses& causes)
      : schema_(schema), path_(path), causes_(causes) {}

  void Standard() {
    OneOf("type", schema_["type"], {"array", "boolean", "integer", "number", "object", "string"});
    for (const std::string keyword :
         {"id", "additionalItems", "patternProperties", "definitions", "dependencies", "$ref"}) {
      const bool says_nothing =
          (keyword == "patternProperties" || keyword == "definitions") && schema_[keyword].empty();
      if (schema_.Has(keyword) && !says_nothing) Forbidden(keyword, keyword + " is not supported");
    }
    if (schema_.Has("$schema")) Forbidden("$schema", "OpenAPIV3Schema 'schema' is not supported");
    if (schema_["type"] == Value("null"))
      Forbidden("type", "type cannot be set to null, use nullable as an alternative");
    if (schema_["items"].is_array()) Forbidden("items", "items must be a schema object and not an array");
    if (schema_["uniqueItems"].AsBool()) {
      Forbidden("uniqueItems", "uniqueItems cannot be set to true since the runtime complexity becomes quadratic");
    }
    const Value& others = schema_["additionalProperties"];
    if (!others.is_null() && others != Value(true) && !schema_["properties"].empty()) {
      Forbidden("additionalProperties", "additionalProperties and properties are mutual exclusive");
    }
  }

  void Extensions() {
    if (schema_["x-kubernetes-preserve-unknown-fields"] == Value(false)) {
      Invalid("x-kubernetes-preserve-unknown-fields", false, "must be true or undefined");
    }
    if (schema_.Has(kMapType)) MustBe("type", "object", "if x-kubernetes-map-type is specified");
    OneOf(kMapType, schema_[kMapType], {"atomic", "granular"});
    if (schema_.Has(kListType)) MustBe("type", "array", "if x-kubernetes-list-type is specified");
    OneOf(kListType, schema_[kListType], {"atomic", "set", "map"});
    if (!schema_[kListKeys].empty()) MustBe(kListType, "map", "if x-kubernetes-list-map-keys is non-empty");
    const std::string type = schema_[kListType].str();
    if (type == "set") Set();
    if (type == "map") MapList();
    if ((type == "set" || type == "map") && schema_["items"]["nullable"].AsBool()) {
      Forbidden("items.nullable", "cannot be nullable when x-kubernetes-list-type is " + type);
    }
  }

  void RuleSource(const Value& rule, const std::string& place) {
    const std::string_view text = Trim(rule["rule"].AsString());
    const std::string_view message = Trim(rule["message"].AsString());
    if (text.empty()) {
      Required(place + "rule", "rule is not specified");
    } else if (rule.Has("message") && message.empty()) {
      Invalid(place + "message", rule["message"], "must be non-empty if specified");
    } else if (HasLineBreak(message)) {
      Invalid(place + "message", rule["message"], "must not contain line breaks");
    } else if (HasLineBreak(text) && message.empty()) {
      Required(place + "message", "message must be specified if rule contains line breaks");
    }
    if (rule.Has("messageExpression") && Trim(rule["messageExpression"].AsString()).empty()) {
      Required(place + "messageExpression", "messageExpression must be non-empty if specified");
    }
    OneOf(place + "reason", rule["reason"],
          {"FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid", "FieldValueRequired"});
    if (const Value& field = rule["fieldPath"]; !FindField(schema_, field.AsString()).ok()) {
      Invalid(place + "fieldPath", field, "must be a valid path");
    }
  }

 private:
  void Required(const std::string& field, const std::string& why) {
    causes_.push_back(api::RequiredCause(ChildPath(path_, field), why));
  }
  void Forbidden(const std::string& field, const std::string& why) {
    causes_.push_back(api::ForbiddenCause(ChildPath(path_, field), why));
  }
  void Invalid(const std::string& field, const Value& value, const std::string& why) {
    causes_.push_back(api::InvalidCause(ChildPath(path_, field), value, why));
  }
  void OneOf(const std::string& field, const Value& value, std::initializer_list<std::string_view> allowed) {
    if (value.is_null() || std::ranges::find(allowed, value.AsString()) != allowed.end()) return;
    std::vector<std::string> quoted;  // in this order
    for (const std::string_view one : allowed) quoted.push_back(Quote(one));
    causes_.push_back({"FieldValueNotSupported", ChildPath(path_, field),
                       "Unsupported value: " + Quote(value.AsString()) + ": supported values: " + Join(quoted, ", ")});
  }
  void MustBe(const std::string& keyword, const std::string& wanted, const std::string& when) {
    const Value& given = schema_[keyword];
    if (given == Value(wanted)) return;
    const std::string why = "must be " + wanted + " " + when;
    given.is_null() ? Required(keyword, why) : Invalid(keyword, given, why);
  }

  void Set() {
    const Value& item = schema_["items"];
    const std::string why = "must be atomic as item of a list with x-kubernetes-list-type=set";
    if (item["type"] == Value("array") && item[kListType].AsString("atomic") != "atomic") {
      Invalid(ChildPath("items", kListType), item[kListType], why);
    }
    if (item["type"] == Value("object") && item[kMapType] != Value("atomic")) {
      Invalid(ChildPath("items", kMapType), item[kListType], why);
    }
  }

  void MapList() {
    const Value& keys = schema_[kListKeys];
    const Value& item = schema_["items"];
    if (keys.empty()) Required(kListKeys, "must not be empty if x-kubernetes-list-type is map");
    if (item.is_null()) return Required("items", "must have a schema if x-kubernetes-list-type is map");
    if (item["type"] != Value("object")) {
      return Invalid("items.type", item["type"].AsString(),
                     "must be object if parent array's x-kubernetes-list-type is map");
    }
    std::set<std::string_view> seen;
    for (const Value& key : keys.items()) {
      if (item["properties"].Has(key.AsString())) {
        ListKey(item, key);
      } else {
        Invalid(kListKeys, keys, "entries must all be names of item properties");
      }
      if (!seen.insert(key.AsString()).second) Invalid(kListKeys, keys, "must not contain duplicate entries");
    }
  }

  void ListKey(const Value& item, const Value& key) {
    const Value& property = item["properties"][key.AsString()];
    const std::string place = api::KeyPath("items.properties", key.AsString());
    const std::string is_key = "this property is in x-kubernetes-list-map-keys, so it ";
    if (property["type"] == Value("array") || property["type"] == Value("object")) {
      Invalid(place + ".type", item["type"], "must be a scalar type if parent array's x-kubernetes-list-type is map");
    }
    if (std::ranges::count(item["required"].items(), key) == 0 && !property.Has("default")) {
      Required(place + ".default", is_key + "must have a default or be a required property");
    }
    if (property["nullable"].AsBool()) Forbidden(place + ".nullable", is_key + "cannot be nullable");
  }

  const Value& schema_;
  const std::string& path_;
  FieldCauses& causes_;
};

}  // namespace

void CheckKeywords(const Value& schema, const std::string& path, FieldCauses& causes) {
  KeywordCheck check(schema, path, causes);
  check.Standard();
  check.Extensions();
  const Value& rules = schema["x-kubernetes-validations"];
  for (size_t i = 0; i < rules.size(); ++i)
    check.RuleSource(rules[i], api::IndexPath("x-kubernetes-validations", i) + ".");
}

}  // namespace kp::custom
