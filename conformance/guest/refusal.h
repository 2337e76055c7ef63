// Error responses that say nothing about how a Kubernetes behaves.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/context.h"

namespace kp::conformance {

// The reason of a test whose objects a policy, a quota or an admission plugin rejects with these words.
inline reports::Lack RejectedObjects(const std::string& words) {
  return {reports::Reason::kPolicy, "a policy of the cluster rejects the test's objects: " + words};
}
// The same for a missing permission. `predicate` begins with a space.
inline reports::Lack MissingPermission(const std::string& predicate) {
  return {reports::Reason::kPermission, "the kubeconfig's user" + predicate};
}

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

// The part of a message that comes from a webhook, a policy or an optional admission plugin; "" if there is none.
std::string PolicyIn(const std::string& message);
// The part that comes from a ResourceQuota or a LimitRange that is not among the test's `own` objects.
std::string ForeignLimitIn(const std::string& message, const std::vector<Creation>& own);
// Either of the two, unless the policy is the test's own.
std::string ForeignPolicyIn(const std::string& message, std::string_view id, const std::string& mark,
                            const std::vector<Creation>& own);

// Whether the message quotes a refusal by Pod Security, an admission policy, a quota, a LimitRange or a validating
// plugin. The API server validates an object before any of them sees it.
bool IsRefusalAfterValidation(std::string_view message);

// Whether the message quotes a refusal by Pod Security, a quota or a LimitRange, which Kubernetes itself decides.
bool IsRefusalByKubernetes(std::string_view message);

// Whether a pod was refused because a request exceeds a limit that the pod did not have, which is a LimitRange's
// default.
bool ExceedsDefaultLimit(const Creation& creation);

// Whether the test has stored an object of the resource, with this name unless it is empty.
bool HasCreated(const std::vector<Creation>& own, const client::Resource& resource, std::string_view name = "");
// The template from which a controller creates pods for a stored workload; null for any other object.
api::Value PodTemplateOf(const Creation& creation);

}  // namespace kp::conformance
