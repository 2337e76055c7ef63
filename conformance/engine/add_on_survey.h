// The add-ons that a user's cluster lacks. Each is looked for once, when the first behaviour needs it.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "conformance/catalogue.h"
#include "reports/reason.h"

namespace kp::conformance {

class AddOnSurvey {
 public:
  // As LackOfAddOn; it may throw TestEnd.
  using Detect = std::function<std::optional<std::string>(std::string_view add_on)>;

  // The `required` add-ons count as present.
  explicit AddOnSurvey(const std::vector<std::string>& required);

  std::optional<reports::Lack> Lacks(const Entry& entry, const Detect& detect);

 private:
  std::map<std::string, std::optional<reports::Lack>> lacks_;
};

}  // namespace kp::conformance
