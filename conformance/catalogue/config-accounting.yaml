# The exact bounds of ResourceQuotas and LimitRanges, and the objects to which they apply.

- id: config/quota/bounds-each-compute-resource-exactly
  level: must
  source: ["UP:RQ-01", "UP:RQ-02"]
  given: a quota for ephemeral storage, huge pages and an extended resource
  when: pods request none of them, exactly the limit, or more
  then: only the pods that exceed a limit are rejected
  runs_on: [sim, process, remote]

- id: config/quota/all-scopes-must-match
  level: must
  source: ["UP:RQ-08", "UP:RQ-09"]
  since: "1.24"
  given: a quota for no pods with the scopes NotTerminating, PriorityClass NotIn and CrossNamespacePodAffinity
  when: pods have required or preferred affinity or anti-affinity terms
  then: only pods without a deadline that have a term with namespaces or a namespaceSelector are rejected
  runs_on: [sim, process, remote]

- id: config/quota/updates-are-charged-the-difference
  level: must
  source: ["UP:RQ-07", "UP:RQ-11"]
  basis: implementation
  given: a NodePort Service and a quota for node ports and load balancers
  when: the Service changes, before and after limits are lowered and removed
  then: only an increase is checked, against the current limits
  runs_on: [sim, process, remote]

- id: config/quota/charges-defaults-and-overhead
  level: must
  source: ["UP:RQ-12", "UP:LR-02", "UP:ADMIT-RUNTIME"]
  basis: implementation
  since: "1.24"
  given: a quota, a LimitRange with defaults, and a RuntimeClass with overhead
  when: a pod has two containers without resources
  then: its requests and limits are charged with the defaults of both containers and the overhead
  runs_on: [sim, process, remote]

- id: config/limits/bounds-are-inclusive-and-follow-edits
  level: must
  source: ["UP:LR-03", "UP:LR-04", "UP:LR-05"]
  given: a LimitRange with items for claims, containers and pods
  when: pods are at or just beyond each bound, and the items are then replaced
  then: only pods beyond a bound or without a bounded value are rejected, and the old items no longer apply
  runs_on: [sim, process, remote]

- id: config/limits/do-not-reach-a-namespace-with-a-similar-name
  level: must
  source: ["UP:LR-03", "UP:RQ-02"]
  given: a LimitRange and a quota in a namespace whose name begins with that of another
  when: a pod that violates both is created in the other namespace
  then: it is accepted
  runs_on: [sim, process, remote]

- id: config/quota/counts-a-shrinking-pod-by-its-status
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/quota/v1/evaluator/core/pods.go"]
  since: "1.33"
  given: a container whose status reports more CPU than its spec requests, as during a resize
  when: a quota is counted
  then: the larger amount is used until the status reports the smaller one, and an infeasible request is not counted
  runs_on: [sim, process, remote]

- id: config/quota/counts-the-allocated-size-of-a-claim
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/quota/v1/evaluator/core/persistent_volume_claims.go"]
  since: "1.32"
  given: a claim whose status.allocatedResources exceeds its request, as after a failed expansion
  when: a quota is counted
  then: the allocated size is used
  runs_on: [sim, process, remote]

- id: config/quota/selects-claims-by-their-attributes-class
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/quota/v1/evaluator/core/persistent_volume_claims.go"]
  since: "1.34"
  given: a quota for no claims whose scope selects one VolumeAttributesClass
  when: claims are created with that class, with another one, and with none
  then: only the first is rejected with 403
  runs_on: [sim, process, remote]

- id: config/limits/apply-to-every-update-of-a-claim
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/plugin/pkg/admission/limitranger/admission.go"]
  given: a claim that exceeds the maximum of a newer LimitRange
  when: it is labelled, and then deleted
  then: the update is rejected, but the deletion completes
  runs_on: [sim, process, remote]

- id: config/quota/counts-devices-by-their-class
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/quota/v1/evaluator/core/resource_claims.go"]
  since: "1.34"
  given: a quota for the devices of one DeviceClass
  when: ResourceClaims request a number of devices, one of several alternatives, and all devices
  then: they are charged that number, the largest alternative of the class, and 32; a claim beyond the limit is rejected with 403
  runs_on: [sim, process, remote]
