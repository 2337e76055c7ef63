// Definitions in the groups of the Kubernetes project must say where they were approved.
// Source: k8s.io/apiextensions-apiserver v0.37.0 pkg/apihelpers/helpers.go.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "reference/api/value.h"

namespace kp::apiserver {

inline constexpr char kApprovalAnnotation[] = "api-approved.kubernetes.io";

inline constexpr std::string_view kApproved = "ApprovedAnnotation";
inline constexpr std::string_view kApprovalMissing = "MissingAnnotation";
inline constexpr std::string_view kApprovalInvalid = "InvalidAnnotation";

struct Approval {
  std::string_view reason;
  std::string message;
};

// Nothing for a definition in any other group.
std::optional<Approval> ApprovalOf(const api::Value& definition);

}  // namespace kp::apiserver
