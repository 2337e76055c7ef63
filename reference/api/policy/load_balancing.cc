#include "reference/api/policy/load_balancing.h"

#include <algorithm>
#include <string>
#include <vector>

#include "reference/base/strings.h"

namespace kp::api {

Result<std::optional<BalancingAlgorithm>> BalancingAlgorithmOf(const ServiceView& service) {
  // In the order of the enumeration.
  static const std::vector<std::string> kNames = {
      "round-robin",       "weighted-round-robin", "source", "ip-hash", "uri-hash",
      "least-connections", "least-response-time"};
  if (!service.Annotations().Has(kAlgorithmAnnotation)) return std::optional<BalancingAlgorithm>();
  const auto wrong = [](const std::string& what) {
    return Status(Code::kInvalidArgument, std::string(kAlgorithmAnnotation) + ": " + what);
  };
  const std::string_view name = service.Annotation(kAlgorithmAnnotation);
  const auto found = std::find(kNames.begin(), kNames.end(), name);
  if (found == kNames.end()) return wrong("expected one of " + Join(kNames, ", ") + "; got " + Quote(name));
  for (const ServicePortView port : service.Ports()) {
    if (port.Protocol() != "TCP") return wrong("algorithms work only with TCP, not " + std::string(port.Protocol()));
  }
  return std::optional(static_cast<BalancingAlgorithm>(found - kNames.begin()));
}

}  // namespace kp::api
