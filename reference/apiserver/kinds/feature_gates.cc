#include "reference/apiserver/kinds/feature_gates.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include "reference/base/strings.h"

namespace kp::apiserver {
namespace {

using api::Value;

// Source: the answers of kube-apiserver 1.37.3, with and without these gates.
constexpr GatedField kGatedFields[] = {
    {"AtomicWriteVolumeUserFields", "ClusterTrustBundleProjection", "user"},
    {"AtomicWriteVolumeUserFields", "ConfigMapVolumeSource", "defaultUser"},
    {"AtomicWriteVolumeUserFields", "DownwardAPIVolumeFile", "user"},
    {"AtomicWriteVolumeUserFields", "DownwardAPIVolumeSource", "defaultUser"},
    {"AtomicWriteVolumeUserFields", "KeyToPath", "user"},
    {"AtomicWriteVolumeUserFields", "PodCertificateProjection", "user"},
    {"AtomicWriteVolumeUserFields", "ProjectedVolumeSource", "defaultUser"},
    {"AtomicWriteVolumeUserFields", "SecretVolumeSource", "defaultUser"},
    {"AtomicWriteVolumeUserFields", "ServiceAccountTokenProjection", "user"},
    {"CSIVolumeHealth", "CSINode", "status"},
    {"CSIVolumeHealth", "PersistentVolumeClaimStatus", "healthStatus"},
    {"CSIVolumeHealth", "PodStatus", "volumeHealth"},
    {"ContainerStopSignals", "Lifecycle", "stopSignal"},
    {"DRADerivedAttributes", "DeviceSubRequest", "derivedAttributes"},
    {"DRADerivedAttributes", "ExactDeviceRequest", "derivedAttributes"},
    {"DRADeviceCompatibilityGroups", "DeviceCounterConsumption", "compatibilityGroups"},
    {"DRAListTypeAttributes", "DeviceAttribute", "bools"},
    {"DRAListTypeAttributes", "DeviceAttribute", "ints"},
    {"DRAListTypeAttributes", "DeviceAttribute", "strings"},
    {"DRAListTypeAttributes", "DeviceAttribute", "versions"},
    {"DRANodeAllocatableResources", "Device", "nodeAllocatableResources"},
    {"DRANodeAllocatableResources", "PodStatus", "nodeAllocatableResourceClaimStatuses"},
    {"DRAOptionalNodeOperations", "DeviceRequestAllocationResult", "skipNodeOperations"},
    {"DRAOptionalNodeOperations", "ResourceSliceSpec", "skipNodeOperations"},
    {"DRAPartitionableDevicesType", "ResourceSliceSpec", "partitionTypeAttribute"},
    {"EmptyDirVolumeMode", "EmptyDirVolumeSource", "mode"},
    {"EvictionRequestAPI", "PodSpec", "evictionResponders"},
    {"GRPCContainerProbeTLS", "GRPCAction", "mode"},
    {"GenericWorkload", "PodSpec", "schedulingGroup"},
    {"H2CContainerProbe", "HTTPGetAction", "protocol"},
    {"ImageVolumeWithDigest", "VolumeMountStatus", "volumeStatus"},
    {"InPlacePodVerticalScalingSchedulerPreemption", "NodeSpec", "podPreemptionPolicy"},
    {"VolumeBindMountOptions", "VolumeMount", "bindMountOptions"},
};

// The other gates are alpha.
bool IsBeta(std::string_view gate) { return gate == "GenericWorkload"; }

std::set<std::string_view> KnownGates() {
  std::set<std::string_view> known;
  for (const GatedField& gated : kGatedFields) known.insert(gated.gate);
  return known;
}

// No gated field is older, so the walk skips most of an object.
constexpr int kFirstGatedRelease = 33;

std::string_view GateOf(const api::Message& message, const api::Field& field) {
  if (field.since < kFirstGatedRelease) return {};
  const auto* found = std::ranges::find_if(
      kGatedFields, [&](const GatedField& each) { return each.field == field.name && each.type == message.name; });
  return found == std::end(kGatedFields) ? std::string_view() : found->gate;
}

// Keeps the gated fields whose gate satisfies a predicate.
class GateFilter {
 public:
  explicit GateFilter(std::function<bool(std::string_view gate)> keeps) : keeps_(std::move(keeps)) {}

  // Skips the members that `value` shares with `known`.
  Value Filtered(const api::Message& message, const Value& value, const Value& known = {}) const {
    Value out = value;
    for (const api::Member& member : value.members()) {
      const api::Field* field = message.FindField(member.key.text());
      if (field == nullptr || member.value.SameNode(known.Get(member.key))) continue;
      if (const std::string_view gate = GateOf(message, *field); !gate.empty()) {
        if (!keeps_(gate)) out = out.Without(field->name);
        continue;
      }
      if (field->message == nullptr || field->message->newest() < kFirstGatedRelease || member.value.empty()) continue;
      if (field->message->is_kind) continue;  // the claim templates of a StatefulSet keep their status
      const Value kept = FilteredField(*field, member.value);
      if (kept.SameNode(member.value)) continue;
      // Kubernetes removes a lifecycle that had only a stop signal, but keeps other pointers.
      const bool vanishes = kept.empty() && (!field->pointer || field->name == "lifecycle");
      out = vanishes ? out.Without(field->name) : out.With(field->name, kept);
    }
    return out;
  }

 private:
  Value FilteredField(const api::Field& field, const Value& value) const {
    if (field.shape == api::FieldShape::kSingle) return Filtered(*field.message, value);
    Value out = value;
    for (size_t i = 0; i < value.items().size(); ++i) {
      const Value kept = Filtered(*field.message, value[i]);
      if (!kept.SameNode(value[i])) out = out.WithItem(i, kept);
    }
    for (const api::Member& entry : value.members()) {
      const Value kept = Filtered(*field.message, entry.value);
      if (!kept.SameNode(entry.value)) out = out.With(entry.key.text(), kept);
    }
    return out;
  }

  const std::function<bool(std::string_view gate)> keeps_;
};

}  // namespace

std::span<const GatedField> GatedFields() { return kGatedFields; }

Result<FeatureGates> ParseFeatureGates(const std::vector<std::string>& settings) {
  FeatureGates gates;
  const std::set<std::string_view> known = KnownGates();
  std::map<std::string_view, bool> values = {{"AllAlpha", false}, {"AllBeta", false}};
  for (const std::string& setting : settings) {
    const size_t equals = setting.find('=');
    std::string_view name = Trim(std::string_view(setting).substr(0, equals));
    ConsumePrefix(name, "kube:");
    if (!known.contains(name) && !values.contains(name)) {
      gates.unsupported.push_back(setting);
      continue;
    }
    const std::string value = equals == std::string::npos ? "" : Lower(Trim(setting.substr(equals + 1)));
    values[name] = value == "true" || value == "t" || value == "1";
    if (!values[name] && value != "false" && value != "f" && value != "0") {
      return Status(Code::kInvalidArgument, "--feature-gates: expected NAME=true or NAME=false, got " + Quote(setting));
    }
  }
  for (const std::string_view gate : known) {
    const std::string_view stage = IsBeta(gate) ? "AllBeta" : "AllAlpha";
    if (values[values.contains(gate) ? gate : stage]) gates.enabled.emplace_back(gate);
  }
  return gates;
}

void WriteGateMetrics(metrics::Page& page, const std::vector<std::string>& enabled) {
  page.Gauge("kubernetes_feature_enabled", "Whether each feature gate is enabled.");
  for (const std::string_view gate : KnownGates()) {
    page.Add(std::ranges::count(enabled, gate),
             metrics::Labels({{"name", gate}, {"stage", IsBeta(gate) ? "BETA" : "ALPHA"}}));
  }
}

Value WithoutDisabledFields(const api::Kind& kind, const std::vector<std::string>& enabled, const Value& object,
                            const Value& old) {
  if (!kind.message->built_in || kind.message->newest() < kFirstGatedRelease) return object;
  std::optional<std::set<std::string_view>> allowed;  // few requests need it
  const GateFilter filter([&](std::string_view gate) {
    if (!allowed) {
      allowed.emplace(enabled.begin(), enabled.end());
      GateFilter([&](std::string_view used) {
        allowed->insert(used);
        return true;
      }).Filtered(*kind.message, old);
    }
    return allowed->contains(gate);
  });
  return filter.Filtered(*kind.message, object, old);
}

}  // namespace kp::apiserver
