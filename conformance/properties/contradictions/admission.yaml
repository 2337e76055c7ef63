# Contradictions of admission. conformance/trials/contradictions.h explains the keys.

- name: sidecars-add-to-later-init-containers
  model: properties/admission/limit-ranges
  target: "1.29-"
  seen: "1.37.3"
  page: concepts/workloads/pods/sidecar-containers/#resource-sharing-within-containers
  documented: >-
    Quotas and limits use the effective amounts of a pod. An effective amount is the sum of the app containers and the
    sidecars, or the amount of the largest init container if that is higher.
  observed: >-
    Each init container counts together with the sidecars before it. A pod with a sidecar of 1 CPU, then an init
    container of 2 CPUs, and an app container of 1 CPU counts as 3 CPUs instead of 2, both for a LimitRange and for a
    ResourceQuota.
  proposal: Correct the formula on the page. The code is right, because those containers run at the same time.

- name: limit-range-ignores-overhead
  model: properties/admission/limit-ranges
  target: "1.29-"
  seen: "1.37.3"
  page: concepts/workloads/pods/sidecar-containers/#resource-sharing-within-containers
  documented: Quotas and limits use the effective request and limit of a pod, which include the pod's overhead.
  observed: >-
    A LimitRange with a max of 2 CPUs for the type Pod admits a pod with a limit of 2 CPUs and an overhead of 500m. Its
    min and its ratio ignore the overhead too, whereas a ResourceQuota counts it.
  proposal: Say on the page that only quotas count the overhead, or add it in the LimitRanger plugin.

- name: limit-range-rejects-the-exact-ratio
  model: properties/admission/limit-ranges
  target: "1.29-"
  seen: "1.37.3"
  page: reference/kubernetes-api/policy-resources/limit-range-v1/#LimitRangeSpec
  documented: The limit divided by the request may equal maxLimitRequestRatio.
  observed: >-
    With a maxLimitRequestRatio of 2007m for CPU, a container with the request 1 and the limit 2007m is rejected, and
    the message gives its ratio as 2.007000. Ratios such as 1500m and 2 admit equality.
  proposal: Compare the products of integers instead of a floating-point quotient.

- name: quota-releases-ephemeral-storage-of-terminal-pods
  model: properties/admission/quotas
  target: "1.29-"
  seen: "1.37.3"
  page: concepts/policy/resource-quotas/#quota-for-local-ephemeral-storage
  documented: >-
    A quota for ephemeral storage sums over all pods of the namespace, whereas those for CPU, memory and huge pages sum
    only over pods that are not in a terminal state.
  observed: When a pod with a request for ephemeral storage gets the phase Succeeded, its request leaves status.used.
  proposal: Say in the table of ephemeral storage that terminal pods do not count.

- name: quota-ignores-the-health-check-node-port
  model: properties/admission/object-quotas
  target: "1.29-"
  seen: "1.37.3"
  page: concepts/policy/resource-quotas/#resource-quota-object-count-specialized
  documented: >-
    services.nodeports limits the number of node ports that are allocated to NodePort and LoadBalancer Services.
  observed: >-
    A quota of 0 node ports admits a LoadBalancer Service with allocateLoadBalancerNodePorts false and the
    externalTrafficPolicy Local. The Service is allocated a healthCheckNodePort, and status.used stays 0.
  proposal: Count that port, or state the exception.
  link: https://github.com/kubernetes/kubernetes/issues/32138

- name: quota-scope-needs-its-operator
  model: properties/admission/quota-validation
  target: "1.29-"
  seen: "1.37.3"
  page: concepts/policy/resource-quotas/#quota-scopes
  documented: >-
    The page's example of a scopeSelector calls the operator optional, because the scope BestEffort implies Exists.
  observed: >-
    A quota whose requirement has the scopeName BestEffort and no operator is invalid, as the API reference says.
  proposal: Remove the comment from the example.

- name: priority-class-quota-rejects-ephemeral-storage
  model: properties/admission/quota-validation
  target: "1.29-"
  seen: "1.37.3"
  page: concepts/policy/resource-quotas/#resource-quota-per-priorityclass
  documented: A quota with the scope PriorityClass can limit ephemeral storage, its requests and its limits.
  observed: A quota with this scope and any of those three resources is invalid.
  proposal: Accept the three resources in validation, or remove them from the list.
  link: https://github.com/kubernetes/kubernetes/issues/102996

- name: scoped-quota-accepts-unsupported-resources
  model: properties/admission/quota-validation
  target: "1.29-"
  seen: "1.37.3"
  page: concepts/policy/resource-quotas/#quota-scopes
  documented: A quota with a scope fails validation if it names a resource that the scope does not support.
  observed: >-
    A quota with the scope Terminating is accepted with count/secrets or with an extended resource, although the same
    quota with secrets is invalid. Names with a slash are not checked.
  proposal: Say that the check covers only the standard names, or warn of the others.

- name: quota-accepts-limits-of-extended-resources
  model: properties/admission/quota-validation
  target: "1.29-"
  seen: "1.37.3"
  page: concepts/policy/resource-quotas/#quota-for-extended-resources
  documented: For an extended resource, a quota may have only the item with the prefix "requests.".
  observed: A quota with limits.example.com/gpu is accepted without a warning.
  proposal: Reject such an item or warn of it, or say that it is accepted.

- name: baseline-allows-tcp-buffer-sysctls
  model: properties/admission/pod-security
  target: "1.32-"
  seen: "1.37.3"
  page: concepts/security/pod-security-standards/#baseline
  documented: The level baseline allows ten sysctls, which do not include net.ipv4.tcp_rmem and net.ipv4.tcp_wmem.
  observed: From the version v1.32 of the level, a pod may set both.
  proposal: Add them to the table. The page about sysctls already calls them safe.

- name: restricted-allows-image-volumes
  model: properties/admission/pod-security
  target: "1.31-"
  seen: "1.37.3"
  page: concepts/security/pod-security-standards/#restricted
  documented: The level restricted allows eight types of volume, which do not include image.
  observed: A pod with an image volume is admitted at the level restricted.
  proposal: Add the type to the table.

- name: subresource-wildcard-matches-the-resource
  model: properties/admission/policy-matching
  target: "1.30-"
  seen: "1.37.3"
  page: reference/kubernetes-api/policy-resources/validating-admission-policy-v1/#ValidatingAdmissionPolicy
  documented: >-
    In the resources of a rule, "pods/*" stands for the subresources of pods. Only "*/*" is said to include both
    resources and subresources.
  observed: >-
    A rule for "things/*" also matches the creation of a thing. In excludeResourceRules, it therefore exempts the
    resource itself from the policy.
  proposal: Say that the pattern includes the resource, because policies and webhooks may rely on that.

- name: misconfigured-binding-ignores-its-actions
  model: properties/admission/policy-matching
  target: "1.30-"
  seen: "1.37.3"
  page: reference/kubernetes-api/policy-resources/validating-admission-policy-binding-v1/#ValidatingAdmissionPolicyBinding
  documented: With the failurePolicy Fail, the validationActions of a binding decide how a misconfiguration is enforced.
  observed: >-
    A binding has only the action Warn or Audit, the parameterNotFoundAction Deny, and a paramRef to a missing object.
    It denies every matching request. So does one whose paramRef has a namespace that does not suit the paramKind.
  proposal: Apply the actions to these failures, so that a trial of a policy with Warn cannot block requests.

- name: match-conditions-lack-the-namespace-object
  model: properties/admission/policy-matching
  target: "1.30-"
  seen: "1.37.3"
  page: reference/access-authn-authz/validating-admission-policy/#matching-requests-matchconditions
  documented: Match conditions can use the same variables as validations, which include namespaceObject.
  observed: >-
    A policy with the match condition "namespaceObject != null" is accepted, but is skipped for every request, because
    the variable is null there even for a namespaced object.
  proposal: Provide the namespace to match conditions, or reject the variable in them and correct the page.
