// Error responses that say nothing about how a Kubernetes behaves.
#pragma once

#include <optional>

#include "conformance/context.h"

namespace kp::conformance {

// False for errors that say nothing about the object, and are worth a retry while faults are injected.
bool IsVerdict(const api::ApiStatus& status);
// The same for clusters without fault injection, where fewer errors are temporary.
bool IsPassing(const api::ApiStatus& status);

// The outcome of a test that the cluster's owner prevents: by missing permissions of the kubeconfig's user, by expired
// credentials, or by admission policies. Nothing for errors of Kubernetes itself.
// `is_other`: the request was made as another user, whose permissions are what the test checks.
std::optional<TestEnd> EndOfGuest(const api::ApiStatus& refusal, bool is_other);

// The refusal comes from a policy that the test with this `id` has set up: an admission policy whose name begins with
// the run's `mark`, a webhook of the tests of webhooks, or the level of Pod Security that the tests of these standards
// give their namespaces.
bool IsOfOwnPolicy(const api::ApiStatus& refusal, std::string_view id, const std::string& mark);

// The part of a message that comes from a webhook or policy of the cluster; "" if there is none.
std::string PolicyIn(const std::string& message);

}  // namespace kp::conformance
