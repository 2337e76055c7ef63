// Devices that drivers offer. Source: kubernetes pkg/apis/resource/validation, ValidateResourceSlice.
#include <algorithm>
#include <set>

#include "reference/apiserver/kinds/core/pod/pod_affinity.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/apiserver/kinds/resource/device_amounts.h"
#include "reference/apiserver/kinds/resource/device_rules.h"
#include "reference/apiserver/kinds/resource/device_taints.h"
#include "reference/apiserver/kinds/storage/storage_rules.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

constexpr int64_t kMaxDevices = 128;
constexpr int64_t kMaxRichDevices = 64;  // with taints, counters or lists
constexpr int64_t kMaxTaints = 16;
constexpr int64_t kMaxCounterSets = 8;
constexpr int64_t kMaxCounters = 32;
constexpr int64_t kMaxConsumed = 2;

// The fields that say which nodes can use devices, as far as they are set.
std::vector<std::string> NodeFieldsOf(const Checked& holder) {
  std::vector<std::string> fields;
  const Checked name = holder["nodeName"];
  const Checked all = holder["allNodes"];
  if (name.is_set() && !name.empty()) {
    fields.emplace_back("`nodeName`");
    name.Invalid(api::CheckDns1123Subdomain(name.text()));
  } else if (name.is_set()) {
    name.Invalid("must be either unset or set to a non-empty string");
  }
  if (holder["nodeSelector"].is_set()) {
    fields.emplace_back("`nodeSelector`");
    CheckNodeSelector(holder["nodeSelector"]);
  }
  if (all.flag()) fields.emplace_back("`allNodes`");
  if (all.is_set() && !all.flag()) all.Invalid("must be either unset or set to true");
  return fields;
}

void CheckOne(const Checked& holder, const std::vector<std::string>& fields, const std::string& rule,
              const std::string& more) {
  const Value shown("{" + Join(fields, ", ") + "}");
  if (fields.empty()) holder.Required(rule);
  if (fields.size() > 1) holder.Holding(shown).Invalid(rule + more);
}

void CheckNodes(const Checked& spec) {
  std::vector<std::string> fields = NodeFieldsOf(spec);
  const Checked each = spec["perDeviceNodeSelection"];
  const Checked terms = spec["nodeSelector"]["nodeSelectorTerms"];
  if (each.flag()) fields.emplace_back("`perDeviceNodeSelection`");
  if (each.is_set() && !each.flag()) each.Invalid("must be either unset or set to true");
  if (spec["nodeSelector"].is_set() && terms.size() != 1) terms.Invalid("must have exactly one node selector term");
  CheckOne(spec, fields, "exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required",
           ", but multiple fields are set");
}

void CheckNodesOfDevice(const Checked& device, bool each) {
  if (each) {
    return CheckOne(device, NodeFieldsOf(device),
                    "exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when "
                    "`perDeviceNodeSelection` is set to true in the ResourceSlice spec",
                    "");
  }
  if (!device["nodeName"].is_set() && !device["nodeSelector"].is_set() && !device["allNodes"].is_set()) return;
  device.InvalidAsWhole(
      "`nodeName`, `nodeSelector` and `allNodes` can only be set if `perDeviceNodeSelection` is set to true in the "
      "ResourceSlice spec");
}

// A set of counters, or what a device takes of one.
void CheckCounters(const Checked& sets, const char* key, int64_t max) {
  if (!HasAtMost(sets, max)) return;
  std::set<std::string_view> seen;
  for (const Checked& set : sets) {
    const Checked name = set[key];
    if (!name.empty()) name.Invalid(api::CheckDns1123Label(name.text()));
    if (!seen.insert(name.text()).second) set.Holding(name.value()).Duplicate();
    const Checked counters = set["counters"];
    if (counters.empty()) counters.Required();
    if (!HasAtMost(counters, kMaxCounters)) continue;
    for (const api::Member& counter : counters.value().members()) {
      const Value shown(counter.key.text());
      counters.Holding(shown).Invalid(api::CheckDns1123Label(counter.key.text()));
    }
  }
}

void CheckDevice(const Checked& device, bool each) {
  if (!device["name"].empty()) device["name"].Invalid(api::CheckDns1123Label(device["name"].text()));
  CheckDeviceAmounts(device);
  if (HasAtMost(device["taints"], kMaxTaints)) {
    for (const Checked& taint : device["taints"]) CheckDeviceTaint(taint);
  }
  CheckCounters(device["consumesCounters"], "counterSet", kMaxConsumed);
  CheckNodesOfDevice(device, each);
  CheckBindingConditions(device);
}

bool IsRich(const Value& device) {
  const auto is_list = [](const api::Member& attribute) {
    const Value& value = attribute.value;
    return value.Has("ints") || value.Has("bools") || value.Has("strings") || value.Has("versions");
  };
  return !device["taints"].empty() || !device["consumesCounters"].empty() ||
         std::ranges::any_of(device["attributes"].members(), is_list);
}

FieldCauses Validate(const Value& object) {
  FieldCauses causes;
  const Checked spec(object["spec"], "spec", causes);
  const Checked pool = spec["pool"];
  const Checked devices = spec["devices"];
  if (!spec["driver"].empty()) CheckDriverName(spec["driver"]);
  CheckPoolName(pool["name"]);
  if (pool["resourceSliceCount"].number() <= 0) pool["resourceSliceCount"].Invalid("must be greater than zero");
  if (pool["generation"].number() < 0) pool["generation"].Invalid("must be greater than or equal to zero");
  CheckNodes(spec);
  if (spec["sharedCounters"].is_set() && devices.is_set()) {
    const Value none("");
    spec.Holding(none).Invalid("only one of `sharedCounters` or `devices` is allowed");
  }
  CheckCounters(spec["sharedCounters"], "name", kMaxCounterSets);
  CheckSkippedOperations(spec["skipNodeOperations"]);
  const bool rich = std::ranges::any_of(devices.value().items(), IsRich);
  if (!HasAtMost(devices, rich ? kMaxRichDevices : kMaxDevices)) return causes;
  std::set<std::string_view> names;
  for (const Checked& device : devices) {
    CheckDevice(device, spec["perDeviceNodeSelection"].flag());
    if (!names.insert(device["name"].text()).second) device.Holding(device["name"].value()).Duplicate();
  }
  CheckPartitionType(spec);
  return causes;
}

FieldCauses ValidateUpdate(const Value& object, const Value& old) {
  FieldCauses causes;
  const Checked name = Checked(object["spec"], "spec", causes)["pool"]["name"];
  if (name.value() != old["spec"]["pool"]["name"]) name.Invalid("field is immutable");
  return causes;
}

Value StampTaints(const HookContext& context, const Value& object) {
  Value devices = object["spec"]["devices"];
  bool changed = false;
  for (size_t i = 0; i < devices.size(); ++i) {
    Value taints = devices[i]["taints"];
    for (size_t j = 0; j < taints.size(); ++j) taints = taints.WithItem(j, WithTimeAdded(taints[j], context.now));
    if (taints.empty()) continue;
    devices = devices.WithItem(i, devices[i].With("taints", taints));
    changed = true;
  }
  return changed ? object.With({"spec", "devices"}, devices) : object;
}
Value StampChanged(const HookContext& context, const Value& object, const Value&) {
  return StampTaints(context, object);
}

}  // namespace

KindHooks ResourceSliceHooks() {
  return {.prepare_create = StampTaints,
          .prepare_update = StampChanged,
          .validate = Validate,
          .validate_update = ValidateUpdate,
          .returns_deleted = true};
}

}  // namespace kp::apiserver
