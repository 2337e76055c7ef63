// LimitRanges: what they say unless it is said, and which of their numbers go together.
// Source: kubernetes pkg/apis/core/validation ValidateLimitRange, pkg/apis/core/v1 SetDefaults_LimitRangeItem.
#include <algorithm>
#include <array>
#include <optional>
#include <set>

#include "reference/api/quantity.h"
#include "reference/apiserver/kinds/core/resource_names.h"
#include "reference/apiserver/kinds/field_checks.h"
#include "reference/apiserver/kinds/hooks.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Quantity;
using api::Value;

namespace {

constexpr std::array<std::string_view, 3> kTypes = {"Container", "Pod", "PersistentVolumeClaim"};
constexpr std::array<std::string_view, 5> kParts = {"max", "min", "default", "defaultRequest", "maxLimitRequestRatio"};

// `part` of the item, with what it lacks of `from`.
Value Filled(const Value& item, const char* part, const char* from) {
  Value out = item;
  for (const api::Member& member : item[from].members()) {
    if (!item[part].Has(member.key.text())) out = out.With({part, member.key.text()}, member.value);
  }
  return out;
}

Value Defaults(const Value& object) {
  Value out = object;
  const Value& limits = object["spec"]["limits"];
  for (size_t i = 0; i < limits.size(); ++i) {
    if (limits[i]["type"].AsString() != "Container") continue;
    const Value item = Filled(Filled(limits[i], "default", "max"), "defaultRequest", "default");
    out = out.With({"spec", "limits"}, out["spec"]["limits"].WithItem(i, Filled(item, "defaultRequest", "min")));
  }
  return out;
}

// The numbers of one resource.
class Numbers {
 public:
  Numbers(const Value& item, std::string_view name, const std::string& path) : item_(item), name_(name), path_(path) {}

  void Check(FieldCauses& causes) const {
    ExpectOrder("min", "max", "min", "min value", "max value", causes);
    ExpectOrder("min", "defaultRequest", "defaultRequest", "min value", "default request value", causes);
    ExpectOrder("defaultRequest", "max", "defaultRequest", "default request value", "max value", causes);
    ExpectOrder("defaultRequest", "default", "defaultRequest", "default request value", "default limit value", causes);
    ExpectOrder("min", "default", "default", "min value", "default value", causes);
    ExpectOrder("default", "max", "default", "default value", "max value", causes);
    CheckRatio(causes);
    const auto limit = Of("default");
    const auto request = Of("defaultRequest");
    if (!IsOvercommitAllowed(name_) && limit && request && *limit != *request) {
      Refuse("defaultRequest", "default value " + limit->ToString() + " must equal to defaultRequest value", causes);
    }
  }

 private:
  std::optional<Quantity> Of(const char* part) const {
    const Value& number = item_[part][name_];
    return number.is_null() ? std::nullopt : std::optional(Quantity::OrZero(number));
  }
  void Refuse(const char* part, const std::string& why, FieldCauses& causes) const {
    causes.push_back(api::InvalidCause(api::KeyPath(path_ + "." + part, name_), item_[part][name_], why));
  }
  void ExpectOrder(const char* less, const char* more, const char* blamed, const char* less_words,
                   const char* more_words, FieldCauses& causes) const {
    const auto low = Of(less);
    const auto high = Of(more);
    if (!low || !high || *low <= *high) return;
    Refuse(blamed,
           std::string(less_words) + " " + low->ToString() + " is greater than " + more_words + " " + high->ToString(),
           causes);
  }
  void CheckRatio(FieldCauses& causes) const {
    const auto ratio = Of("maxLimitRequestRatio");
    if (!ratio) return;
    if (*ratio < Quantity::FromInt(1)) {
      Refuse("maxLimitRequestRatio", "ratio " + ratio->ToString() + " is less than 1", causes);
    }
    const auto min = Of("min");
    const auto max = Of("max");
    if (!min || !max || min->IsZero()) return;
    const double most = max->AsDouble() / min->AsDouble();
    if (ratio->AsDouble() <= most) return;
    Refuse("maxLimitRequestRatio", "ratio " + ratio->ToString() + " is greater than max/min = " + std::to_string(most),
           causes);
  }

  const Value& item_;
  std::string name_;
  const std::string& path_;
};

void CheckItem(const Value& item, const std::string& path, FieldCauses& causes) {
  const std::string type = item["type"].str();
  CheckText(item["type"], path + ".type", api::CheckQualifiedName, causes);
  if (std::ranges::find(kTypes, type) == kTypes.end() && type.find('/') == std::string::npos) {
    causes.push_back(
        api::InvalidCause(path + ".type", item["type"], "must be a standard limit type or fully qualified"));
  }
  const bool of_containers = type == "Pod" || type == "Container";
  std::set<std::string> names;
  for (const std::string_view part : kParts) {
    const std::string at = api::ChildPath(path, part);
    if (type == "Pod" && part.starts_with("default") && !item[part].empty()) {
      causes.push_back(api::ForbiddenCause(at, "may not be specified when `type` is 'Pod'"));
      continue;
    }
    for (const api::Member& member : item[part].members()) {
      const std::string name(member.key.text());
      names.insert(name);
      const auto check = of_containers ? CheckContainerResourceName : CheckResourceName;
      check(name, api::KeyPath(at, name), causes);
    }
  }
  if (type == "PersistentVolumeClaim" && !item["min"].Has("storage") && !item["max"].Has("storage")) {
    causes.push_back(api::RequiredCause(
        path + ".limits", "either minimum or maximum storage value is required, but neither was provided"));
  }
  for (const std::string& name : names) Numbers(item, name, path).Check(causes);
}

FieldCauses Validate(const Value& object) {
  FieldCauses causes;
  std::set<std::string> types;
  const Value& limits = object["spec"]["limits"];
  for (size_t i = 0; i < limits.size(); ++i) {
    const std::string path = api::IndexPath("spec.limits", i);
    const Value& type = limits[i]["type"];
    if (!types.insert(type.str()).second) causes.push_back(api::DuplicateCause(path + ".type", type));
    CheckItem(limits[i], path, causes);
  }
  return causes;
}

Value NameIfUnnamed(const HookContext& context, const Value& object) {
  return object["metadata"]["name"].empty() ? object.With({"metadata", "name"}, context.random->Uuid()) : object;
}

}  // namespace

KindHooks LimitRangeHooks() {
  return {.defaults = Defaults, .prepare_create = NameIfUnnamed, .validate = Validate, .create_on_update = true};
}

}  // namespace kp::apiserver
