// The release whose behaviour a server offers.
#pragma once

#include <optional>
#include <string_view>

#include "conformance/selection.h"

namespace kp::conformance {

// The 33 of the identities "v1.33.2 at HOST", "v1.34.3 serving 1.33 at HOST" and "kube-apiserver v1.33.2, ...".
inline std::optional<int64_t> ServedRelease(std::string_view identity) {
  constexpr std::string_view kServing = " serving ";
  if (const size_t at = identity.find(kServing); at != std::string_view::npos) {
    return MinorRelease(identity.substr(at + kServing.size()));
  }
  const size_t after_name = identity.starts_with("kube") ? identity.find(" v1.") : std::string_view::npos;
  return MinorRelease(after_name == std::string_view::npos ? identity : identity.substr(after_name + 1));
}

}  // namespace kp::conformance
