#include "reference/api/policy/default_ingress_class.h"

#include <optional>
#include <tuple>

#include "reference/api/views/ingress.h"

namespace kp::api {

std::string DefaultIngressClassOf(const std::vector<Value>& classes) {
  std::string chosen;
  std::optional<WallTime> chosen_at;
  for (const Value& each : classes) {
    const IngressClassView candidate(each);
    if (candidate.Annotation(kDefaultIngressClassAnnotation) != "true") continue;
    const std::string name(candidate.Name());
    const std::optional<WallTime> created = candidate.CreationTimestamp();
    if (chosen.empty() || std::tie(created, chosen) > std::tie(chosen_at, name)) {
      chosen = name;
      chosen_at = created;
    }
  }
  return chosen;
}

}  // namespace kp::api
