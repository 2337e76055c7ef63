#include "chaos/hunt/kubernetes/exemptions.h"

#include "reference/base/strings.h"

namespace kp::hunt {

Symptoms HiddenSymptoms(const std::function<Symptoms(Exemptions&)>& oracle) {
  Exemptions all;
  Exemptions none = Exemptions::Only("");
  const Symptoms open = oracle(all);
  Symptoms hidden;
  for (const Symptom& symptom : oracle(none)) {
    if (FindSymptom(open, symptom.signature) != nullptr || FindSymptom(hidden, symptom.signature) != nullptr) continue;
    std::vector<std::string> applied;
    std::vector<std::string> sufficient;
    for (const std::string& name : none.applied()) {
      applied.push_back(name);
      Exemptions one = Exemptions::Only(name);
      if (FindSymptom(oracle(one), symptom.signature) == nullptr) sufficient.push_back(name);
    }
    hidden.push_back({symptom.signature, Join(sufficient.empty() ? applied : sufficient, "; ")});
  }
  return hidden;
}

}  // namespace kp::hunt
