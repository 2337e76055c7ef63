// The permissions that requests to an API server need, in the terms of RBAC.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace kp::conformance {

// In a Permission, this stands for any namespace that a test creates.
inline constexpr std::string_view kTestNamespace = "(test)";

struct Permission {
  std::string verb;
  std::string group;     // "*" if tests make it up
  std::string resource;  // "pods", "pods/log", or a path such as "/metrics"
  std::string ns = {};   // "" for all namespaces, and for cluster-scoped resources

  bool IsPath() const { return resource.starts_with('/'); }
  // "create deployments.apps", "get /metrics".
  std::string ToString() const;
  auto operator<=>(const Permission&) const = default;  // NOLINT: clang-tidy 14 takes it for a null pointer
};
using Permissions = std::set<Permission>;

// One line, and its inverse.
std::string Serialize(const Permission& permission);
Permission ParsePermission(std::string_view line);

struct ApiRequest {
  Permission permission;
  std::string api;  // "batch/v1/jobs", or "batch/v1" for its discovery document; "" for other paths
};
// `mark` is in the names that the test has made up.
ApiRequest ParseApiRequest(std::string_view method, std::string_view target, std::string_view mark);

// The further permissions that an API server may check during such a request, depending on its content.
std::vector<Permission> ImpliedBy(const Permission& permission);

}  // namespace kp::conformance
