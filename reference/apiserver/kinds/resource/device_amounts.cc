#include "reference/apiserver/kinds/resource/device_amounts.h"

#include <algorithm>
#include <cctype>
#include <set>

#include "reference/api/quantity.h"
#include "reference/apiserver/kinds/core/resource_names.h"
#include "reference/apiserver/kinds/resource/device_rules.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::Quantity;
using api::Value;

namespace {

constexpr size_t kMaxProperties = 32;  // attributes and capacities
constexpr size_t kMaxValues = 48;
constexpr size_t kMaxTextBytes = 64;
constexpr int64_t kMaxOptions = 10;

void CheckText(const Checked& text) {
  if (text.text().size() > kMaxTextBytes) text.TooLong(kMaxTextBytes);
}

// "rc.1" of a version: parts of letters, digits and dashes. A number must not begin with 0 where versions are compared.
bool AreIdentifiers(std::string_view text, bool compared) {
  return std::ranges::all_of(Split(text, '.'), [compared](std::string_view part) {
    const auto is_digit = [](char c) { return std::isdigit(static_cast<unsigned char>(c)) != 0; };
    const auto fits = [](char c) { return c == '-' || std::isalnum(static_cast<unsigned char>(c)) != 0; };
    const bool padded = part.size() > 1 && part[0] == '0' && std::ranges::all_of(part, is_digit);
    return !part.empty() && std::ranges::all_of(part, fits) && !(compared && padded);
  });
}

// https://semver.org, 2.0.0: "1.2.3-rc.1+build.5".
bool IsVersion(std::string_view text) {
  const size_t plus = text.find('+');
  if (plus != std::string_view::npos && !AreIdentifiers(text.substr(plus + 1), false)) return false;
  text = text.substr(0, plus);
  const size_t dash = text.find('-');
  if (dash != std::string_view::npos && !AreIdentifiers(text.substr(dash + 1), true)) return false;
  const std::string_view numbers = text.substr(0, dash);
  const bool numeric = numbers.find_first_not_of("0123456789.") == std::string_view::npos;
  return numeric && AreIdentifiers(numbers, true) && Split(numbers, '.').size() == 3;
}

void CheckVersion(const Checked& version) {
  CheckText(version);
  if (!IsVersion(version.text())) version.Invalid("must be a string compatible with semver.org spec 2.0.0");
}

void CheckAttribute(const Checked& attribute) {
  if (attribute["string"].is_set()) CheckText(attribute["string"]);
  if (attribute["version"].is_set()) CheckVersion(attribute["version"]);
  for (const char* list : {"bools", "ints", "strings", "versions"}) {
    if (attribute[list].is_set() && attribute[list].empty()) attribute[list].Invalid("must not be empty if specified");
  }
  for (const Checked& text : attribute["strings"]) CheckText(text);
  for (const Checked& version : attribute["versions"]) CheckVersion(version);
  if (attribute.size() != 1) attribute.Invalid("exactly one value must be specified");
}

size_t CountValues(const Value& attributes) {
  size_t count = 0;
  for (const api::Member& attribute : attributes.members()) {
    size_t listed = 0;
    for (const char* list : {"bools", "ints", "strings", "versions"}) listed += attribute.value[list].size();
    count += listed == 0 ? 1 : listed;
  }
  return count;
}

Quantity AmountOf(const Checked& amount) { return Quantity::OrZero(amount.value()); }

void CheckOptions(const Checked& options, const Quantity& fallback, const Quantity& whole) {
  if (!HasAtMost(options, kMaxOptions)) return;
  bool found = false;
  Quantity last = AmountOf(options.Item(0));
  std::set<std::string> seen;
  for (const Checked& option : options) {
    const Quantity amount = AmountOf(option);
    if (amount < last) option.Invalid("values must be sorted in ascending order");
    if (amount > whole) option.Invalid("option is larger than capacity value: " + whole.ToString());
    if (!seen.insert(amount.ToString()).second) option.Duplicate();
    found = found || amount == fallback;
    last = amount;
  }
  const Value shown(fallback.ToString());
  if (!found) options.Holding(shown).Invalid("default value is not valid according to the requestPolicy");
}

void CheckStep(const Checked& range, const Quantity& fallback, const Quantity& whole) {
  const Checked step = range["step"];
  if (!step.is_set()) return;
  const Quantity size = AmountOf(step);
  const Quantity least = AmountOf(range["min"]);
  if (size.Sign() <= 0) return step.Invalid("must be greater than zero");
  if (least + size > whole) {
    step.Invalid("one step " + (least + size).ToString() + " is larger than capacity value: " + whole.ToString());
  }
  const auto check = [&](const Quantity& amount) {
    if (size.MilliValue() == 0 || (amount - least).MilliValue() % size.MilliValue() == 0) return;
    const Value shown(amount.ToString());
    step.Holding(shown).Invalid("value is not a multiple of a given step (" + size.ToString() + ") from (" +
                                least.ToString() + ")");
  };
  check(fallback);
  if (range["max"].is_set()) check(AmountOf(range["max"]));
}

void CheckRange(const Checked& range, const Quantity& fallback, const Quantity& whole) {
  const Checked min = range["min"];
  const Checked max = range["max"];
  const Value shown(fallback.ToString());
  if (!min.is_set()) return min.Required("required when validRange is defined");
  const Quantity least = AmountOf(min);
  const Quantity most = AmountOf(max);
  if (least > whole) min.Invalid("min is larger than capacity value: " + whole.ToString());
  if (fallback < least) range["default"].Holding(shown).Invalid("default is less than min: " + least.ToString());
  if (max.is_set() && least > most) max.Holding(min.value()).Invalid("min is larger than max: " + most.ToString());
  if (max.is_set() && most > whole) max.Invalid("max is larger than capacity value: " + whole.ToString());
  if (max.is_set() && fallback > most) {
    range["default"].Holding(shown).Invalid("default is more than max: " + most.ToString());
  }
  CheckStep(range, fallback, whole);
}

void CheckCapacity(const Checked& capacity, bool shared) {
  const Checked policy = capacity["requestPolicy"];
  const Checked values = policy["validValues"];
  const Checked range = policy["validRange"];
  if (!policy.is_set()) return;
  if (!shared) return policy.Forbidden("allowMultipleAllocations must be true");
  if (!values.empty() && range.is_set()) {
    return policy.Forbidden(
        "exactly one policy can be specified, cannot specify \"validValues\" and \"validRange\" at the same time");
  }
  if (values.empty() && !range.is_set()) return;
  const std::string field = range.is_set() ? "validRange" : "validValues";
  if (!policy["default"].is_set()) return policy["default"].Required("required when " + field + " is defined");
  const Quantity fallback = AmountOf(policy["default"]);
  const Quantity whole = AmountOf(capacity["value"]);
  if (range.is_set()) return CheckRange(range, fallback, whole);
  CheckOptions(values, fallback, whole);
}

void CheckMapping(const Checked& mapping, const Value& capacities) {
  const Checked key = mapping["capacityKey"];
  const Checked multiplier = mapping["capacityMultiplier"];
  if (key.is_set() && key.empty()) key.Invalid("capacityKey must not be an empty string");
  if (!key.empty() && !capacities.Has(key.text())) key.NotFound();
  if (key.is_set() && !multiplier.is_set()) {
    multiplier.Required("capacityMultiplier is required when capacityKey is set");
  }
  if (multiplier.is_set() && !key.is_set()) key.Required("capacityKey is required when capacityMultiplier is set");
  for (const Checked& factor : {multiplier, mapping["deviceMultiplier"]}) {
    if (factor.is_set() && AmountOf(factor).Sign() <= 0) factor.Invalid("must be positive");
  }
}

// What a device takes of its node's own resources.
void CheckNodeResource(const Checked& resource, std::string_view name, const Value& capacities) {
  const Value shown(name);
  const Checked mapping = resource["mapping"];
  const Checked overhead = resource["overhead"];
  if (name != "cpu" && name != "memory" && !IsHugePageResource(name)) {
    resource.Holding(shown).Invalid("must be a node allocatable resource name");
  }
  if (!mapping.is_set() && !overhead.is_set()) resource.Required("at least one of mapping or overhead must be set");
  if (mapping.is_set()) CheckMapping(mapping, capacities);
  if (!overhead.is_set()) return;
  const Value none("");
  if (overhead.empty()) overhead.Holding(none).Invalid("at least one of perPod or perContainer must be set");
  for (const char* field : {"perPod", "perContainer"}) {
    if (AmountOf(overhead[field]).Sign() < 0) overhead[field].Invalid("must be non-negative");
  }
}

}  // namespace

void CheckDeviceAmounts(const Checked& device) {
  const Checked attributes = device["attributes"];
  const Checked capacities = device["capacity"];
  const Value properties(static_cast<int64_t>(attributes.size() + capacities.size()));
  const Value values(static_cast<int64_t>(CountValues(attributes.value())));
  if (attributes.size() + capacities.size() > kMaxProperties) {
    device.Holding(properties).Invalid("the total number of attributes and capacities must not exceed 32");
  }
  if (CountValues(attributes.value()) > kMaxValues) {
    device.Holding(values).Invalid("the total number of attribute values must not exceed 48");
  }
  for (const api::Member& attribute : attributes.value().members()) {
    CheckAttributeName(attributes, attribute.key.text());
    CheckAttribute(attributes.Entry(attribute.key.text()));
  }
  for (const api::Member& capacity : capacities.value().members()) {
    CheckAttributeName(capacities, capacity.key.text());
    CheckCapacity(capacities.Entry(capacity.key.text()), device["allowMultipleAllocations"].flag());
  }
  const Checked resources = device["nodeAllocatableResources"];
  for (const api::Member& resource : resources.value().members()) {
    CheckNodeResource(resources.Entry(resource.key.text()), resource.key.text(), capacities.value());
  }
}

void CheckPartitionType(const Checked& spec) {
  const Checked type = spec["partitionTypeAttribute"];
  if (!type.is_set()) return;
  const std::string name(type.text());
  const std::string own = spec["driver"].value().str() + "/";
  const std::string bare = name.starts_with(own) ? name.substr(own.size()) : name;
  bool consumes = false;
  for (const Checked& device : spec["devices"]) {
    if (device["consumesCounters"].empty()) continue;
    consumes = true;
    const Value& attributes = device["attributes"].value();
    const Checked place = device["attributes"].Entry(name);
    const Value& attribute = attributes.Has(name) ? attributes[name] : attributes[bare];
    if (attribute.is_null()) {
      place.Required("device consumes counters and `partitionTypeAttribute` names this attribute, so it must be set");
    } else if (!attribute.Has("string")) {
      place.Holding(attribute).Invalid("must be a string value because `partitionTypeAttribute` names this attribute");
    }
  }
  if (!consumes) type.Invalid("may only be set on a slice which declares devices that consume counters");
}

}  // namespace kp::apiserver
