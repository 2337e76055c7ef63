// Documented settings of the components that a failed test may have met. Each is read from the cluster. A setting sets
// no failure aside by itself: it is what the user is asked to declare.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "conformance/context.h"

namespace kp::conformance {

// The setting that the behaviour of the failed test does not hold with, as reports::Inferred makes it; nothing if there
// is none, or if the user may not read it. `pods` are those of the test.
std::optional<reports::Lack> SettingAgainst(Context& t, const TestEnd& failure, const std::vector<api::Value>& pods);

// Whether SettingAgainst reads /metrics, or /configz, after a failure of this behaviour.
bool DependsOnApiserverSetting(std::string_view id);
bool DependsOnKubeletSetting(std::string_view id);

// The parts that need only the text of the API server's /metrics, or the configuration of a component.
std::optional<reports::Lack> ApiserverSettingAgainst(std::string_view id, std::string_view metrics);
std::optional<reports::Lack> KubeletSettingAgainst(std::string_view id, const api::Value& configuration);
std::optional<reports::Lack> ProxySettingAgainst(std::string_view id, const api::Value& configuration);

}  // namespace kp::conformance
