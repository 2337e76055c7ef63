# Models of admission. conformance/properties/README.md explains what a model is.

- id: properties/admission/limit-ranges
  level: must
  source:
    - https://kubernetes.io/docs/concepts/policy/limit-range/
    - https://kubernetes.io/docs/concepts/workloads/pods/pod-qos/
  given: up to three LimitRanges with any defaults and constraints for containers, pods and claims
  when: claims, and pods with any init containers, sidecars, overhead and pod-level resources, are created or updated, and the ranges change
  then: containers get the defaults, exactly the objects within all constraints are admitted, and the QoS class follows
  runs_on: [sim, process, remote]

- id: properties/admission/quotas
  level: must
  source: ["https://kubernetes.io/docs/concepts/policy/resource-quotas/"]
  given: ResourceQuotas with any scopes and limits for pods
  when: pods with any resources are created, resized, given a deadline, ended and deleted, and a quota is edited or replaced
  then: status.used is the usage of the pods in scope, and exactly the requests that would exceed a limit are forbidden
  runs_on: [sim, process, remote]

- id: properties/admission/object-quotas
  level: must
  source: ["https://kubernetes.io/docs/concepts/policy/resource-quotas/#quota-on-object-count"]
  given: ResourceQuotas for Services and their node ports, for claims and their storage, or for the devices of ResourceClaims
  when: such objects are created, edited and deleted, and a quota is edited or replaced
  then: status.used is the usage of the objects in scope, and exactly the requests that would exceed a limit are forbidden
  runs_on: [sim, process, remote]

- id: properties/admission/object-counts
  level: must
  source: ["https://kubernetes.io/docs/concepts/policy/resource-quotas/#quota-on-object-count"]
  given: a ResourceQuota for the number of objects of any one resource, such as Secrets, Jobs or ResourceQuotas
  when: such objects are created, kept by finalizers and deleted, and the quota is edited or replaced
  then: status.used is their number, and exactly the creations that would exceed the limit are forbidden
  runs_on: [sim, process, remote]

- id: properties/admission/quota-validation
  level: must
  source: ["https://kubernetes.io/docs/concepts/policy/resource-quotas/#quota-scopes"]
  given: a ResourceQuota with any name, scopes, operators, values and resources
  when: it is created or updated
  then: it is invalid exactly if these do not go together
  runs_on: [sim, process, remote]

- id: properties/admission/pod-security
  level: must
  source:
    - https://kubernetes.io/docs/concepts/security/pod-security-standards/
    - https://kubernetes.io/docs/concepts/security/pod-security-admission/
  given: a namespace with any levels and versions for its modes, one of which changes after pods are stored
  when: pods, templates and ephemeral containers are created or updated with any value of a control
  then: exactly the pods that violate the enforced level are rejected, and exactly those that violate the other get a warning
  runs_on: [sim, process, remote]

- id: properties/admission/policy-matching
  level: must
  source:
    - https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/
    - https://kubernetes.io/docs/reference/kubernetes-api/policy-resources/validating-admission-policy-binding-v1/
  since: "1.30"
  given: a ValidatingAdmissionPolicy and its bindings with any rules, selectors, conditions, parameters and actions
  when: objects are written and connections to pods are requested, before and after an edit of the configuration
  then: >-
    exactly the bindings that match a request and find it invalid deny it or warn of it,
    and their expressions see the documented values
  runs_on: [sim, process, remote]
