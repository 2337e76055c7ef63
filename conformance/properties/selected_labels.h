// The meaning of a LabelSelector, for models of features that have one.
#pragma once

#include <algorithm>

#include "reference/api/value.h"

namespace kp::conformance {

// An absent selector selects all labels, as an empty one does.
inline bool AreSelectedLabels(const api::Value& labels, const api::Value& selector) {
  const auto has = [&](const api::Member& label) { return labels[label.key.text()] == label.value; };
  const auto meets = [&](const api::Value& expression) {
    const api::Value& label = labels[expression["key"].AsString()];
    const std::string_view op = expression["operator"].AsString();
    if (op == "Exists" || op == "DoesNotExist") return label.is_null() == (op == "DoesNotExist");
    return (std::ranges::count(expression["values"].items(), label) > 0) == (op == "In");
  };
  return std::ranges::all_of(selector["matchLabels"].members(), has) &&
         std::ranges::all_of(selector["matchExpressions"].items(), meets);
}

}  // namespace kp::conformance
