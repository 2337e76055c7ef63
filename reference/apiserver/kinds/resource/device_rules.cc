#include "reference/apiserver/kinds/resource/device_rules.h"

#include <algorithm>
#include <cctype>
#include <set>

#include "reference/api/codecs/json.h"
#include "reference/apiserver/kinds/storage/storage_rules.h"
#include "reference/base/strings.h"
#include "reference/cel/devices.h"

namespace kp::apiserver {

using api::Value;

namespace {

constexpr size_t kMaxPoolBytes = 253;
constexpr size_t kMaxIdBytes = 32;
constexpr size_t kMaxExpressionBytes = 10 * 1024;
constexpr size_t kMaxSettingsBytes = 10 * 1024;
constexpr int64_t kMaxSelectors = 32;
constexpr int64_t kMaxConditions = 4;

void CheckIdentifier(const Checked& place, std::string_view text) {
  const Value shown(text);
  const auto fits = [](char c) { return c == '_' || std::isalnum(static_cast<unsigned char>(c)) != 0; };
  if (text.size() > kMaxIdBytes) place.TooLong(kMaxIdBytes);
  if (!text.empty() && std::isdigit(static_cast<unsigned char>(text[0])) == 0 && std::ranges::all_of(text, fits))
    return;
  place.Holding(shown).Invalid(
      "a valid C identifier must start with alphabetic character or '_', followed by a string of alphanumeric "
      "characters or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName', regex used for validation is "
      "'[A-Za-z_][A-Za-z0-9_]*')");
}

void CheckEffect(const Checked& effect) {
  const std::string_view text = effect.text();
  if (text.empty() || text == "None" || text == "NoSchedule" || text == "NoExecute") return;
  effect.NotSupported({"NoExecute", "NoSchedule", "None"});
}

std::set<std::string_view> CheckLabelList(const Checked& labels) {
  std::set<std::string_view> seen;
  if (!HasAtMost(labels, kMaxConditions)) return seen;
  for (const Checked& label : labels) {
    label.Invalid(api::CheckQualifiedName(label.text()));
    if (!seen.insert(label.text()).second) label.Duplicate();
  }
  return seen;
}

}  // namespace

bool HasAtMost(const Checked& list, int64_t max) {
  if (static_cast<int64_t>(list.size()) <= max) return true;
  list.TooMany(max);
  return false;
}

void CheckPoolName(const Checked& name) {
  if (name.empty()) return;
  if (name.text().size() > kMaxPoolBytes) name.TooLong(kMaxPoolBytes);
  for (std::string_view part : Split(name.text(), '/')) {
    const Value shown(part);
    name.Holding(shown).Invalid(api::CheckDns1123Subdomain(part));
  }
}

void CheckAttributeName(const Checked& place, std::string_view name) {
  const size_t slash = name.find('/');
  if (slash == std::string_view::npos) return CheckIdentifier(place, name);
  const Value domain(name.substr(0, slash));
  const std::string_view id = name.substr(slash + 1);
  const Value none("");
  if (domain.empty()) place.Holding(none).Invalid("the domain must not be empty");
  if (!domain.empty()) CheckDriverName(place.Holding(domain));
  if (id.empty()) place.Holding(none).Invalid("the name must not be empty");
  if (!id.empty()) CheckIdentifier(place, id);
}

void CheckDeviceSelectors(const Checked& selectors) {
  if (!HasAtMost(selectors, kMaxSelectors)) return;
  for (const Checked& selector : selectors) {
    const Checked expression = selector["cel"]["expression"];
    if (!selector["cel"].is_set()) {
      selector["cel"].Required();
    } else if (expression.text().size() > kMaxExpressionBytes) {
      expression.TooLong(kMaxExpressionBytes);
    } else if (const Status known = cel::CheckDeviceCondition(expression.text()); !known.ok()) {
      const bool is_too_costly = known.code() == Code::kFailedPrecondition;
      is_too_costly ? expression.Forbidden(known.message()) : expression.Invalid(known.message());
    }
  }
}

void CheckDeviceSettings(const Checked& holder) {
  const Checked opaque = holder["opaque"];
  if (!opaque.is_set()) return opaque.Required();
  if (!opaque["driver"].empty()) CheckDriverName(opaque["driver"]);
  const Checked parameters = opaque["parameters"];
  const Value hidden("<value omitted>");
  if (!parameters.is_set()) {
    parameters.Required();
  } else if (!parameters.value().is_object()) {
    parameters.Holding(hidden).Invalid("must be a valid JSON object");
  } else if (api::ToJson(parameters.value()).size() > kMaxSettingsBytes) {
    parameters.TooLong(kMaxSettingsBytes);
  }
}

void CheckDeviceTolerations(const Checked& tolerations) {
  for (const Checked& toleration : tolerations) {
    const Checked value = toleration["value"];
    const std::string_view type = toleration["operator"].text();
    if (!toleration["key"].empty()) toleration["key"].Invalid(api::CheckQualifiedName(toleration["key"].text()));
    if (type == "Equal") {
      value.Invalid(api::CheckLabelValue(value.text()));
    } else if (type != "Exists") {
      toleration["operator"].NotSupported({"Equal", "Exists"});
    } else if (!value.empty()) {
      value.Invalid("must be empty for operator `Exists`");
    }
    CheckEffect(toleration["effect"]);
  }
}

void CheckDeviceTaint(const Checked& taint) {
  if (!taint["key"].empty()) taint["key"].Invalid(api::CheckQualifiedName(taint["key"].text()));
  taint["value"].Invalid(api::CheckLabelValue(taint["value"].text()));
  CheckEffect(taint["effect"]);
}

void CheckBindingConditions(const Checked& device) {
  const Checked good = device["bindingConditions"];
  const Checked bad = device["bindingFailureConditions"];
  const std::set<std::string_view> known = CheckLabelList(good);
  CheckLabelList(bad);
  for (const Checked& condition : bad) {
    if (known.count(condition.text()) == 0) continue;
    condition.Invalid("bindingFailureConditions must not overlap with bindingConditions");
  }
  if (good.empty() && !bad.empty()) good.Invalid("bindingConditions are required to use bindingFailureConditions");
  if (bad.empty() && !good.empty()) bad.Invalid("bindingFailureConditions are required to use bindingConditions");
}

void CheckSkippedOperations(const Checked& operations) {
  const auto& skipped = operations.value().items();
  const auto has = [&skipped](const char* name) {
    return std::ranges::any_of(skipped, [name](const Value& skip) { return skip.AsString() == name; });
  };
  if (!has("NodePrepareResources") || has("NodeUnprepareResources") || has("*")) return;
  operations.Invalid("NodePrepareResources cannot be skipped unless NodeUnprepareResources is also skipped");
}

}  // namespace kp::apiserver
