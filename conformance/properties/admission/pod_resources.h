// Pods with requests and limits, and the amounts that the documentation derives from them.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/behaviours/objects.h"
#include "conformance/properties/admission/judge.h"
#include "conformance/trials/draw.h"

namespace kp::conformance {

inline constexpr std::string_view kSidecarsAddToInit = "sidecars-add-to-later-init-containers";
inline constexpr std::string_view kReleasesStorage = "quota-releases-ephemeral-storage-of-terminal-pods";
inline constexpr const char* kDeviceResource = "kubeproof.test/device";

// The features of the cluster that generated pods may use.
struct PodFeatures {
  std::string runtime_class;  // whose pods have `overhead`
  Value overhead;
  bool has_pod_level = false;
  Value default_priority_class;  // or null
};
// Creates the RuntimeClass. Ends the test as not applicable if admission adds containers or resources to pods.
PodFeatures PreparePods(Context& t);

// `count` thousandths of a CPU, mebibytes of memory or storage, huge pages, or items of another resource.
Value AmountOf(std::string_view resource, int64_t count);
// In thousandths of the resource's unit.
int64_t Milli(const Value& quantity);

// The fields of a pod's spec that hold amounts of the `resources`, and the kinds of its containers.
Value DrawPodResources(Draw& draw, const Value& resources, const PodFeatures& features);
// A pod that no scheduler handles. It has those fields, and its containers get names and an image.
Value UnscheduledPod(const std::string& name, const Value& spec, const PodFeatures& features);

// The init containers, and then the others.
std::vector<Value> ContainersOf(const Value& spec);
// The spec with `change` applied to the `resources` of each container.
Value WithResources(Value spec, FunctionRef<Value(const Value&)> change);
// A limit stands for a missing request.
Value WithImpliedRequests(const Value& resources);

// The pod's effective amount without its overhead. `list` is "requests" or "limits". Nothing if no part has an amount.
std::optional<int64_t> EffectiveAmount(const Value& spec, const char* list, std::string_view resource,
                                       const Reading& reading);
// Whether the pod as a whole, or else each container, has an amount. For both functions, `spec` may be one container.
bool IsSpecified(const Value& spec, const char* list, std::string_view resource);
// The text does not say whether an amount of 0 counts.
std::string QosClassOf(const Value& spec, bool zero_counts = false);

}  // namespace kp::conformance
