// The release whose behaviour a server offers.
#pragma once

#include <optional>
#include <string_view>

#include "conformance/selection.h"

namespace kp::conformance {

// The 33 of the identities "v1.33.2 at HOST" and "v1.34.3 serving 1.33 at HOST".
inline std::optional<int64_t> ServedRelease(std::string_view identity) {
  constexpr std::string_view kServing = " serving ";
  const size_t at = identity.find(kServing);
  return MinorRelease(at == std::string_view::npos ? identity : identity.substr(at + kServing.size()));
}

}  // namespace kp::conformance
