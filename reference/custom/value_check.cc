#include "reference/custom/value_check.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <utility>

#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reference/cel/source.h"
#include "reference/custom/formats.h"

namespace kp::custom {

using api::FieldCauses;
using api::Value;

namespace {

std::string_view TypeOf(const Value& value) {
  switch (value.type()) {
    case Value::Type::kNull: return "null";
    case Value::Type::kBool: return "boolean";
    case Value::Type::kInt: return "integer";
    case Value::Type::kDouble: return "number";
    case Value::Type::kString: return "string";
    case Value::Type::kArray: return "array";
    case Value::Type::kObject: return "object";
  }
  return "";
}

// Within what a double holds exactly, and with some tolerance for rounding.
bool IsWhole(double number) {
  constexpr double kLargestExact = 9007199254740991.0;
  return std::abs(number) <= kLargestExact && std::abs(number - std::round(number)) <= 1e-9 * std::abs(number);
}

bool HasType(std::string_view wanted, const Value& value) {
  if (wanted.empty() || wanted.find(TypeOf(value)) != std::string_view::npos) return true;
  return value.is_number() && (wanted == "number" || (wanted.starts_with("integer") && IsWhole(value.AsDouble())));
}

bool IsInRange(std::string_view type, std::string_view format, const Value& number) {
  const double real = number.AsDouble();
  if (type != "integer") return format != "float" || std::abs(real) <= std::numeric_limits<float>::max();
  if (format == "int32" && (real < std::numeric_limits<int32_t>::min() || real > std::numeric_limits<int32_t>::max())) {
    return false;
  }
  return number.is_int() || (real == std::trunc(real) && std::abs(real) < std::ldexp(1.0, 63));
}

std::string NumberText(const Value& number) {
  return number.is_int() ? api::ToJson(number) : cel::DoubleText(number.AsDouble());
}

struct Findings {
  FieldCauses causes = {};
  size_t checked = 0;  // values: of alternatives that all fail, the one that came furthest is reported

  void Add(api::FieldCause cause) { causes.push_back(std::move(cause)); }
  void Add(const Findings& more) {
    for (const api::FieldCause& cause : more.causes) {
      if (std::ranges::find(causes, cause) == causes.end()) causes.push_back(cause);
    }
    checked += more.checked;
  }
};

// Of one value, whose path begins at `place`.
class Check {
 public:
  Check(Findings& findings, const std::string& place, std::string path)
      : findings_(findings), place_(place), path_(std::move(path)) {}

  // `old` is null where the value has no former self.
  void Run(const SchemaNode& node, const Value& value, const Value* old) {
    const size_t before = findings_.causes.size();
    ++findings_.checked;
    Typed(node, value);
    if (!value.is_null()) Combinations(node, value);
    if (value.is_string()) Text(node, value);
    if (value.is_number()) Number(node, value);
    if (value.is_array()) List(node, value, old);
    Enumerated(node.schema, value);
    if (value.is_object()) Object(node, value, old);
    if (findings_.causes.size() > before && old != nullptr && IsUnchanged(node, value, *old)) {
      findings_.causes.resize(before);
    }
  }

 private:
  std::string Whole() const { return place_.empty() ? kNoField : place_; }
  std::string Field() const { return path_.empty() ? Whole() : api::ChildPath(place_, path_); }
  void Invalid(const Value& value, const std::string& what) {
    findings_.Add(api::InvalidCause(Field(), value, path_ + " in body " + what));
  }
  void NotOfType(std::string_view type, std::string_view given) {
    const std::string what = path_ + " in body must be of type " + std::string(type) + ": " + Quote(given);
    findings_.Add(api::TypeInvalidCause(Field(), given, what));
  }
  // Kubernetes names no field for these.
  void Unplaced(const std::string& what) { findings_.Add(api::InvalidCause(Whole(), "", what)); }

  void Typed(const SchemaNode& node, const Value& value) {
    const bool is_either = node.schema["x-kubernetes-int-or-string"].AsBool();
    const std::string_view wanted = is_either ? "integer,string" : node.schema["type"].AsString();
    if (HasType(wanted, value) || (value.is_null() && node.is_nullable)) return;
    const bool names_format = !node.format.empty() && (value.is_number() || value.is_bool() || value.is_object());
    if (!names_format) return NotOfType(wanted, TypeOf(value));
    NotOfType(node.format, value.is_int() ? "int64" : value.is_number() ? "float64" : "");
  }

  void Enumerated(const Value& schema, const Value& value) {
    const Value& allowed = schema["enum"];
    const auto is_it = [&](const Value& one) {
      return one.is_number() && value.is_number() ? one.AsDouble() == value.AsDouble() : one == value;
    };
    if (allowed.empty() || (!value.is_null() && std::ranges::any_of(allowed.items(), is_it))) return;
    std::string texts;  // in the order of the schema
    for (const Value& one : allowed.items()) {
      texts += (texts.empty() ? "" : ", ") + Quote(one.is_string() ? one.str() : api::ToJson(one));
    }
    const std::string message = "Unsupported value: " + api::ToJson(value) + ": supported values: " + texts;
    findings_.Add(api::FieldCause{"FieldValueNotSupported", Field(), message});
  }

  void Number(const SchemaNode& node, const Value& value) {
    const Value& schema = node.schema;
    const std::string type = schema["type"].str();
    if (!IsInRange(type, node.format, value)) {
      const std::string format = node.format.empty() ? "(default format)" : "with format " + std::string(node.format);
      Unplaced("Checked value must be of type " + type + " " + format + " in " + path_);
    }
    const double number = value.AsDouble();
    // Beside an integer, Kubernetes cuts off the fraction of a limit.
    const auto comparable = [&value](const Value& limit) {
      const bool is_cut = value.is_int() && !limit.is_int() && IsInRange("integer", "", std::trunc(limit.AsDouble()));
      return is_cut && !limit.is_null() ? Value(static_cast<int64_t>(limit.AsDouble())) : limit;
    };
    if (const Value step = comparable(schema["multipleOf"]); !step.is_null()) Multiple(value, step);
    const auto limit = [&](const char* name, const char* strict, double sign, const std::string& relation) {
      const Value bound = comparable(schema[name]);
      if (bound.is_null()) return;
      const double beyond = sign * (number - bound.AsDouble());
      const bool is_strict = schema[strict].AsBool();
      if (beyond > 0 || (is_strict && beyond == 0)) {
        Invalid(value, "should be " + relation + (is_strict ? " " : " or equal to ") + NumberText(bound));
      }
    };
    limit("minimum", "exclusiveMinimum", -1, "greater than");
    limit("maximum", "exclusiveMaximum", 1, "less than");
  }

  void Multiple(const Value& value, const Value& step) {
    if (step.AsDouble() <= 0) {
      const std::string what = "factor MultipleOf declared for " + path_ + " must be positive: " + NumberText(step);
      return findings_.Add(api::InvalidCause(Field(), step, what));
    }
    const bool are_whole = step.is_int() && value.is_int();
    if (are_whole ? value.AsInt() % step.AsInt() == 0 : IsWhole(value.AsDouble() / step.AsDouble())) return;
    Invalid(value, "should be a multiple of " + NumberText(step));
  }

  void Text(const SchemaNode& node, const Value& value) {
    const std::string_view text = value.AsString();
    const auto length = static_cast<int64_t>(cel::CountCharacters(text));
    if (const Value& most = node.schema["maxLength"]; length > most.AsInt(length)) {
      findings_.Add(api::TooLongCause(Field(), most.AsInt()));
    } else if (const int64_t least = node.schema["minLength"].AsInt(); length < least) {
      Invalid(value, "should be at least " + std::to_string(least) + " chars long");
    } else if (const Value& pattern = node.schema["pattern"]; !pattern.empty() && !Matches(text, pattern.AsString())) {
      Invalid(value, "should match '" + pattern.str() + "'");
    }
    if (!node.format.empty() && !HasFormat(text, node.format)) NotOfType(node.format, text);
  }

  void Size(const Value& value, const Value& least, const Value& most, const std::string& things) {
    const auto size = static_cast<int64_t>(value.size());
    if (size < least.AsInt()) Invalid(size, "should have at least " + std::to_string(least.AsInt()) + " " + things);
    if (size > most.AsInt(size)) findings_.Add(api::TooManyCause(Field(), size, most.AsInt()));
  }

  void List(const SchemaNode& node, const Value& value, const Value* old) {
    const Value none;
    const FormerItems former(node, old == nullptr ? none : *old);
    for (size_t i = 0; node.items && i < value.size(); ++i) {
      Check(findings_, place_, api::IndexPath(path_, i)).Run(*node.items, value[i], former.Of(value[i]));
    }
    Size(value, node.schema["minItems"], node.schema["maxItems"], "items");
  }

  void Object(const SchemaNode& node, const Value& value, const Value* old) {
    Size(value, node.schema["minProperties"], node.schema["maxProperties"], "properties");
    for (const api::Member& member : value.members()) {
      const std::string_view name = member.key.text();
      if (const SchemaNode* below = node.Of(name)) {
        const Value* before = old != nullptr && old->Has(name) ? &(*old)[name] : nullptr;
        Check(findings_, place_, api::ChildPath(path_, name)).Run(*below, member.value, before);
      } else if (node.schema["additionalProperties"] == Value(false)) {
        const std::string what = api::ChildPath(path_, name) + " in body is a forbidden property";
        findings_.Add(api::InvalidCause(Field(), name, what));
      }
    }
    for (const Value& name : node.schema["required"].items()) {
      if (value.Has(name.AsString())) continue;
      findings_.Add(api::RequiredCause(api::ChildPath(place_, api::ChildPath(path_, name.AsString()))));
    }
  }

  Findings Tried(const SchemaNode& branch, const Value& value) const {
    Findings findings;
    Check(findings, place_, path_).Run(branch, value, nullptr);
    return findings;
  }

  struct Alternatives {
    size_t valid = 0;
    Findings nearest = {};  // of those that fail
  };

  Alternatives TryEach(const SchemaNode::Nodes& branches, const Value& value) const {
    Alternatives tried;
    for (const auto& branch : branches) {
      Findings findings = Tried(*branch, value);
      if (findings.causes.empty()) {
        ++tried.valid;
      } else if (findings.checked > tried.nearest.checked) {
        tried.nearest = std::move(findings);
      }
    }
    return tried;
  }

  void Combinations(const SchemaNode& node, const Value& value) {
    if (const Alternatives any = TryEach(node.any_of, value); !node.any_of.empty() && any.valid == 0) {
      Unplaced(Quote(path_) + " must validate at least one schema (anyOf)");
      findings_.Add(any.nearest);
    }
    if (const Alternatives one = TryEach(node.one_of, value); !node.one_of.empty() && one.valid != 1) {
      Unplaced(Quote(path_) + " must validate one and only one schema (oneOf). Found " +
               (one.valid == 0 ? "none valid" : std::to_string(one.valid) + " valid alternatives"));
      if (one.valid == 0) findings_.Add(one.nearest);
    }
    size_t valid = 0;
    for (const auto& branch : node.all_of) {
      const Findings findings = Tried(*branch, value);
      valid += findings.causes.empty() ? 1 : 0;
      findings_.Add(findings);
    }
    if (valid < node.all_of.size()) {
      Unplaced(Quote(path_) + " must validate all the schemas (allOf)" + (valid == 0 ? ". None validated" : ""));
    }
    if (node.excluded && Tried(*node.excluded, value).causes.empty()) {
      Unplaced(Quote(path_) + " must not validate the schema (not)");
    }
  }

  Findings& findings_;
  const std::string& place_;
  const std::string path_;
};

void AddDuplicates(const SchemaNode& node, const Value& value, const std::string& path, FieldCauses& causes) {
  if (!node.has_unique_items) return;
  for (const api::Member& member : value.members()) {
    const std::string_view name = member.key.text();
    const SchemaNode* below = node.Of(name);
    if (below == nullptr || !below->has_unique_items) continue;
    AddDuplicates(*below, member.value, node.others ? api::KeyPath(path, name) : api::ChildPath(path, name), causes);
  }
  const std::string_view type = node.schema["x-kubernetes-list-type"].AsString();
  std::map<std::string, size_t> seen;
  for (size_t i = 0; i < value.items().size(); ++i) {
    const Value identity = node.IdentityOf(value[i]);
    if ((type == "set" || type == "map") && ++seen[api::ToJson(identity)] == 2) {
      causes.push_back(api::DuplicateCause(api::IndexPath(path, i), identity));
    }
    if (node.items) AddDuplicates(*node.items, value[i], api::IndexPath(path, i), causes);
  }
}

}  // namespace

FieldCauses CheckValue(const SchemaNode& node, const Value& value, const Value& old, const std::string& place) {
  Findings findings;
  Check(findings, place, "").Run(node, value, old.is_null() ? nullptr : &old);
  return std::move(findings.causes);
}

FieldCauses FindDuplicates(const SchemaNode& node, const Value& value, const std::string& place) {
  FieldCauses causes;
  AddDuplicates(node, value, place, causes);
  return causes;
}

}  // namespace kp::custom
