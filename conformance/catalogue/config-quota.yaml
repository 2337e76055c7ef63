# ResourceQuotas, which limit the total usage of a namespace.

- id: config/quota/refuses-what-does-not-fit
  level: must
  source: [UP:RQ-02, UP:RQ-04, RM-3.3-02, RM-3.4-02]
  basis: implementation
  given: an exhausted ResourceQuota
  when: one more object is created
  then: the request is rejected with 403 and a message that gives the quota, the requested amount, the usage and the limit; nothing is stored or charged
  runs_on: [sim, process, remote]

- id: config/quota/counts-objects-of-any-kind
  level: must
  source: [UP:RQ-01]
  given: a ResourceQuota for count/deployments.apps
  when: more Deployments are created than it allows
  then: the excess Deployments are rejected, and objects of other kinds are not affected
  runs_on: [sim, process, remote]

- id: config/quota/counts-objects-of-custom-kinds
  level: must
  source: [UP:RQ-14, "https://kubernetes.io/docs/concepts/policy/resource-quotas/"]
  given: a custom resource, and a ResourceQuota that allows two objects of its kind
  when: two more are created, and then the first one is deleted
  then: the third object is rejected with 403, and status.used decreases after the deletion
  runs_on: [sim, process, remote]

- id: config/quota/containers-must-say-what-is-limited
  level: must
  source: [UP:RQ-03]
  maps_to:
    - "[sig-api-machinery] ResourceQuota should create a ResourceQuota and capture the life of a pod."
  given: a ResourceQuota for CPU and memory
  when: a pod is created whose containers do not set the requests and limits that the quota tracks
  then: the pod is rejected with 403 and a message that names the missing values and the containers
  runs_on: [sim, process, remote]

- id: config/quota/adds-up-what-containers-need
  level: must
  source: [UP:RQ-12, "https://kubernetes.io/docs/concepts/workloads/pods/init-containers/"]
  given: a ResourceQuota for CPU
  when: pods with several containers and an init container are created
  then: each pod is charged the sum of its containers, or the value of its init container if that is larger
  runs_on: [sim, process, remote]

- id: config/quota/adds-sidecars-to-the-limits
  level: must
  source: [UP:RQ-12, "UP:POD-SUM", "https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/"]
  since: "1.29"
  given: a ResourceQuota for resource limits
  when: a pod with a sidecar is created
  then: the pod is charged the limits of both containers
  runs_on: [sim, process, remote]

- id: config/quota/takes-a-pod-at-its-word
  level: should
  source: ["UP:POD-WHOLE"]
  since: "1.34"
  given: a ResourceQuota for CPU
  when: pods are created with pod-level requests and no container requests
  then: each pod is charged its pod-level request
  runs_on: [sim, process, remote]

- id: config/quota/holds-when-many-are-made-at-once
  level: must
  source: [UP:RQ-05, RM-3.4-02]
  given: a ResourceQuota with room for a few more objects
  when: more objects than that are created concurrently
  then: no more are stored than the quota allows, and the rest of the quota can still be used
  runs_on: [sim, process, remote]

- id: config/quota/has-room-again-for-what-is-gone
  level: must
  source: [UP:RQ-06, RM-3.3-02, "https://kubernetes.io/docs/concepts/policy/resource-quotas/"]
  maps_to:
    - "[sig-api-machinery] ResourceQuota should create a ResourceQuota and capture the life of a pod."
  given: an exhausted ResourceQuota
  when: an object is deleted
  then: the quota's usage decreases, and another object can be created
  runs_on: [sim, process, remote]

- id: config/quota/counts-anew-after-its-controller-was-away
  level: must
  source: [UP:RQ-04]
  given: an exhausted ResourceQuota
  when: the objects that it counts are deleted while the controller manager is down, and the controller manager restarts
  then: the quota's status is updated, and new objects can be created
  needs: [alone, faults]
  runs_on: [sim, process]

- id: config/quota/pods-that-ended-hold-nothing
  level: must
  source: [UP:RQ-06, "https://kubernetes.io/docs/concepts/policy/resource-quotas/"]
  given: a ResourceQuota for pods and one for count/pods
  when: a pod reaches a terminal phase
  then: only the count/pods quota still counts the pod
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: config/quota/can-be-less-than-what-is-used
  level: must
  source: [UP:RQ-07, RM-3.3-02]
  given: a ResourceQuota that existing objects are charged to
  when: its limit is lowered below the usage
  then: the existing objects remain and can be updated, and new objects are rejected
  runs_on: [sim, process, remote]

- id: config/quota/all-of-several-must-have-room
  level: must
  source: [UP:RQ-10]
  given: two ResourceQuotas, one of which is exhausted
  when: an object is created
  then: the object is rejected, and neither quota is charged
  runs_on: [sim, process, remote]

- id: config/quota/scopes-choose-the-pods
  level: must
  source: [UP:RQ-08]
  basis: implementation
  given: a ResourceQuota with the scope Terminating
  when: pods with and without activeDeadlineSeconds are created
  then: the quota counts only pods with a deadline; spec.scopes is immutable and is allowed only for pod resources
  runs_on: [sim, process, remote]

- id: config/quota/selects-pods-by-their-priority
  level: must
  source: [UP:RQ-08, UP:RQ-09]
  given: a ResourceQuota whose scopeSelector names a PriorityClass
  when: pods with and without that class are created
  then: the quota counts only pods of that class
  runs_on: [sim, process, remote]

- id: config/quota/counts-storage-by-its-class
  level: must
  source: [UP:RQ-STORAGE]
  given: a ResourceQuota for total storage, with a smaller limit for one StorageClass
  when: PersistentVolumeClaims with and without that class are created
  then: a claim is rejected if it would exceed the limit for its class or the total
  runs_on: [sim, process, remote]

- id: config/quota/a-deadline-moves-a-pod-to-another-scope
  level: must
  source: [UP:RQ-13]
  given: two pods, a Terminating ResourceQuota with room for one pod, and a NotTerminating ResourceQuota
  when: activeDeadlineSeconds is set on both pods
  then: the first pod moves to the Terminating quota, and the update of the second pod is rejected with 403
  runs_on: [sim, process, remote]

- id: config/quota/is-asked-when-objects-grow
  level: must
  source: [UP:RQ-11, "https://kubernetes.io/docs/concepts/policy/resource-quotas/"]
  given: an exhausted ResourceQuota for node ports, and a Service without a node port
  when: the Service is updated to request a node port
  then: the update is rejected with 403, and other updates of the Service succeed
  runs_on: [sim, process, remote]

- id: config/quota/limits-what-there-is
  level: must
  source: [UP:RQ-01]
  basis: implementation
  given: no ResourceQuota
  when: ResourceQuotas with an unknown resource, a negative quantity or a fractional pod count are created
  then: each is rejected with 422 and a cause that names the field
  runs_on: [sim, process, remote]
