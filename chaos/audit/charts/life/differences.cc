#include "chaos/audit/charts/life/differences.h"

#include <algorithm>
#include <span>

#include "reference/api/api_status.h"
#include "reference/api/quantity.h"
#include "reference/base/strings.h"

namespace kp::chaos::charts {
namespace {

using api::Value;

Value WithPartOf(const Value& other, const Value& value, std::span<const std::string> path) {
  if (path.empty()) return other;
  Value result = value;
  for (size_t i = 0; i < value.items().size(); ++i) {
    if ((path[0] == "*" || path[0] == std::to_string(i)) && i < other.items().size())
      result = result.WithItem(i, WithPartOf(other[i], value[i], path.subspan(1)));
  }
  if (!value.Has(path[0])) return result;
  const Value part = WithPartOf(other[path[0]], value[path[0]], path.subspan(1));
  return part.is_null() ? value.Without(path[0]) : value.With(path[0], part);
}

// The server leaves out zero values, writes quantities in one form, and adds defaults.
std::string LostBelow(const Value& wanted, const Value& live, const std::string& path) {
  if (wanted == live || wanted.empty() || wanted == Value(0) || wanted == Value(false)) return "";
  for (const auto& [key, value] : wanted.members()) {
    const bool is_rewritten = key.text() == "status" || key.text() == "caBundle";
    std::string lost = is_rewritten ? "" : LostBelow(value, live.Get(key), path + "." + std::string(key.text()));
    if (!lost.empty()) return lost;
  }
  for (size_t i = 0; i < wanted.items().size(); ++i) {
    const auto has_it = [&](const Value& item) { return LostBelow(wanted[i], item, path).empty(); };
    if (has_it(live[i]) || std::ranges::any_of(live.items(), has_it)) continue;
    return live.size() == wanted.size() ? LostBelow(wanted[i], live[i], api::IndexPath(path, i))
                                        : api::IndexPath(path, i);
  }
  const auto amount = api::Quantity::Of(wanted);
  const bool is_equal = amount.ok() && *amount == api::Quantity::OrZero(live);
  return wanted.is_object() || wanted.is_array() || is_equal ? "" : path;
}

}  // namespace

Value WithIgnoredOf(const Value& other, const Entry& entry, const std::vector<IgnoredField>& ignored) {
  const auto fits = [](const std::string& wanted, const std::string& given) {
    return wanted.empty() || wanted == given;
  };
  Value object = entry.object;
  for (const IgnoredField& field : ignored) {
    if (fits(field.group, entry.group()) && fits(field.kind, entry.kind()) && fits(field.name, entry.name()) &&
        fits(field.ns, entry.ns)) {
      object = WithPartOf(other, object, field.path);
      // Argo CD compares the data that stringData stands for.
      if (field.path.front() != "data" || !object.Has("stringData")) continue;
      for (const auto& [key, value] : other["data"].members()) {
        if ((field.path.size() == 1 || field.path[1] == key.text()) && object["stringData"].Has(key.text()))
          object = object.With({"stringData", key.text()}, Base64Decode(value.AsString()).value_or(""));
      }
    }
  }
  return object;
}

Value WithoutUnknown(const Value& value, const api::Message& type, const std::string& path,
                     std::vector<std::string>& dropped) {
  Value known = value;
  for (size_t i = 0; i < value.items().size(); ++i)
    known = known.WithItem(i, WithoutUnknown(value[i], type, api::IndexPath(path, i), dropped));
  for (const auto& [key, member] : value.members()) {
    const api::Field* field = type.FindField(key.text());
    const std::string below = path + (path.empty() ? "" : ".") + std::string(key.text());
    if (key.text() == "apiVersion" || key.text() == "kind" || type.preserve_unknown) continue;
    if (field == nullptr) dropped.push_back(below);
    if (field == nullptr || member.is_null()) {
      known = known.Without(key.text());
    } else if (field->message != nullptr && field->shape != api::FieldShape::kMap) {
      known = known.With(key.text(), WithoutUnknown(member, *field->message, below, dropped));
    }
  }
  return known;
}

std::string FirstLost(const Value& wanted, const Value& live) {
  const std::string path = LostBelow(wanted.Without("metadata").Without("stringData").Without("data"), live, "");
  return path.empty() ? "" : path.substr(1);
}

}  // namespace kp::chaos::charts
