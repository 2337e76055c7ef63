// The controls of the Pod Security Standards. Source: concepts/security/pod-security-standards/.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "conformance/properties/admission/judge.h"

namespace kp::conformance {

inline constexpr std::string_view kAllowsBufferSysctls = "baseline-allows-tcp-buffer-sysctls";
inline constexpr std::string_view kAllowsImageVolumes = "restricted-allows-image-volumes";

struct Standard {
  std::string level;
  int64_t version = 0;  // the 35 of v1.35, and at most the server's release
};

// In rising order of precedence. It is unclear where the text does not say in which version a control changed.
enum class Compliance : unsigned char { kMet, kUnclear, kViolated };

// `pod` may be a template.
Compliance ComplianceOf(const api::Value& pod, const Standard& standard, const Reading& reading);

}  // namespace kp::conformance
