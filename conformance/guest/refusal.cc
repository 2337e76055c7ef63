#include "conformance/guest/refusal.h"

#include <algorithm>

#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

// Sources: ToStatusErr of admission/plugin/webhook/errors, Validate of admission/plugin/policy/validating/dispatcher.go
// in k8s.io/apiserver, and Admission.Validate of k8s.io/pod-security-admission.
constexpr std::string_view kPolicies[] = {"admission webhook \"", "ValidatingAdmissionPolicy '",
                                          "violates PodSecurity"};

}  // namespace

bool IsVerdict(const api::ApiStatus& status) {
  return !client::IsUnreachable(status) && status.code() < 500 && status.code() != 429;
}

bool IsPassing(const api::ApiStatus& status) {
  const int code = status.code();
  const auto is_said = [&](std::string_view words) { return status.message().find(words) != std::string::npos; };
  return client::IsUnreachable(status) || code == 429 || code == 503 || code == 504 ||
         (code == 500 && (is_said("failed calling webhook") || is_said("etcdserver: ")));
}

bool IsOfOwnPolicy(const api::ApiStatus& refusal, std::string_view id, const std::string& mark) {
  const std::string policy = PolicyIn(refusal.message());
  // The webhooks of tests have names below example.com.
  const bool has_webhooks = id.starts_with("api/webhook/");
  return policy.starts_with("ValidatingAdmissionPolicy '" + mark) ||
         (has_webhooks && policy.find(".example.com\" denied the request") != std::string::npos) ||
         (policy.starts_with("violates PodSecurity") && id.starts_with("pods/standards/"));
}

std::string PolicyIn(const std::string& message) {
  for (std::string_view words : kPolicies) {
    const size_t at = message.find(words);
    if (at != std::string::npos) return message.substr(at);
  }
  return "";
}

std::optional<TestEnd> EndOfGuest(const api::ApiStatus& refusal, bool is_other) {
  using Kind = TestEnd::Kind;
  const std::string& message = refusal.message();
  if (const std::string policy = PolicyIn(message); !policy.empty()) {
    return TestEnd{Kind::kInapplicable, "a policy of the cluster rejects the test's objects: " + policy};
  }
  // Source: UpgradeAwareHandler.ServeHTTP, pkg/util/proxy/upgradeaware.go of k8s.io/apimachinery.
  if (message.find("Upgrade request required") != std::string::npos) {
    return TestEnd{Kind::kInapplicable, "a proxy in front of the API server does not support WebSockets"};
  }
  if (is_other) return std::nullopt;
  // The server took them when the test began.
  if (refusal.code() == 401) {
    return TestEnd{Kind::kInconclusive, "the credentials in the kubeconfig are no longer accepted: " + message};
  }
  if (refusal.code() != 403) return std::nullopt;
  for (std::string_view lack : {" cannot ", " is attempting to grant "}) {
    const size_t at = message.find(lack);
    if (at == std::string::npos || Lower(message.substr(0, at)).find("user \"") == std::string::npos) continue;
    return TestEnd{Kind::kInapplicable, "the kubeconfig's user" + message.substr(at)};
  }
  return std::nullopt;
}

}  // namespace kp::conformance
