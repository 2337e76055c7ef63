// An exemption keeps an oracle from judging an object. A replay finds out which ones have hidden a symptom.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>

#include "chaos/hunt/kubernetes/symptom.h"

namespace kp::hunt {

class Exemptions {
 public:
  // All other exemptions are recorded, but not granted.
  static Exemptions Only(const std::string& name) {
    Exemptions exemptions;
    exemptions.only_ = name;
    return exemptions;
  }

  // Returns whether the exemption applies and is granted.
  bool Ask(const std::string& name, bool applies) {
    if (applies) applied_.insert(name);
    return applies && only_.value_or(name) == name;
  }

  const std::set<std::string>& applied() const { return applied_; }

 private:
  std::set<std::string> applied_;
  std::optional<std::string> only_;
};

// What the oracle would also report if it granted no exemption. Each sentence names the exemptions that hide it.
Symptoms HiddenSymptoms(const std::function<Symptoms(Exemptions&)>& oracle);

}  // namespace kp::hunt
