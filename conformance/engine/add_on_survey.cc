#include "conformance/engine/add_on_survey.h"

#include <algorithm>

#include "conformance/guest/add_ons.h"

namespace kp::conformance {

AddOnSurvey::AddOnSurvey(const std::vector<std::string>& required) {
  for (const std::string& add_on : required) lacks_[add_on] = std::nullopt;
}

std::optional<reports::Lack> AddOnSurvey::Lacks(const Entry& entry, const Detect& detect) {
  for (const Need& need : entry.needs) {
    if (std::ranges::count(kAddOns, need.capability) == 0) continue;
    const auto [lack, is_new] = lacks_.try_emplace(need.capability);
    try {
      if (is_new) lack->second = detect(need.capability);
    } catch (const TestEnd& end) {
      // A detection that fails is no evidence that the add-on is absent: its tests run, and report what is wrong.
      if (end.kind == TestEnd::Kind::kInapplicable) lack->second = end.AsLack();
    }
    if (lack->second) return lack->second;
  }
  return std::nullopt;
}

}  // namespace kp::conformance
