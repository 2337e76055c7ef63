// The feature gates that the newest release disables by default, and the fields that they guard. For a field whose gate
// is enabled by default, the schema says since which release.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "reference/api/schema.h"
#include "reference/base/status.h"
#include "reference/metrics/page.h"

namespace kp::apiserver {

struct GatedField {
  std::string_view gate;
  std::string_view type;
  std::string_view field;
};

std::span<const GatedField> GatedFields();

struct FeatureGates {
  std::vector<std::string> enabled;
  std::vector<std::string> unsupported;  // the settings that have no effect, as they were given
};

// Parses the NAME=BOOL items of --feature-gates. A gate's own setting takes precedence over AllAlpha and AllBeta.
Result<FeatureGates> ParseFeatureGates(const std::vector<std::string>& settings);

void WriteGateMetrics(metrics::Page& page, const std::vector<std::string>& enabled);

// Returns `object` without the fields of disabled gates, except for the gates that `old` already uses. `old` is null
// for a new object. Source: kubernetes pkg/api/pod/util.go, dropDisabledFields.
api::Value WithoutDisabledFields(const api::Kind& kind, const std::vector<std::string>& enabled,
                                 const api::Value& object, const api::Value& old);

}  // namespace kp::apiserver
