# ResourceQuotas: what a namespace may use.

- id: config/quota/refuses-what-does-not-fit
  level: must
  source: [UP:RQ-02, UP:RQ-04, RM-3.3-02, RM-3.4-02]
  given: an exhausted quota
  when: one more object is created
  then: 403 that names the quota, the request, the usage and the limit; nothing is stored or charged
  runs_on: [sim, process, remote]

- id: config/quota/counts-objects-of-any-kind
  level: must
  source: [UP:RQ-01]
  given: a quota for count/deployments.apps
  when: more Deployments are created than it allows
  then: the surplus ones are rejected, objects of other kinds are not
  runs_on: [sim, process, remote]

- id: config/quota/counts-objects-of-custom-kinds
  level: must
  source: [UP:RQ-14]
  given: an object of a custom kind, and a quota that allows two
  when: two more are created, and the first one is deleted
  then: the third one gets 403, and the quota's usage falls again
  runs_on: [sim, process, remote]

- id: config/quota/containers-must-say-what-is-limited
  level: must
  source: [UP:RQ-03]
  maps_to:
    - "[sig-api-machinery] ResourceQuota should create a ResourceQuota and capture the life of a pod."
  given: a quota for CPU and memory
  when: a pod is created whose containers do not set the limited requests and limits
  then: 403 that names the missing values and the containers
  runs_on: [sim, process, remote]

- id: config/quota/adds-up-what-containers-need
  level: must
  source: [UP:RQ-12]
  given: a quota for CPU
  when: pods with several containers and an init container are created
  then: each is charged the sum of its containers, or its init container if that is larger
  runs_on: [sim, process, remote]

- id: config/quota/adds-sidecars-to-the-limits
  level: must
  source: [UP:RQ-12, "UP:POD-SUM"]
  since: "1.29"
  given: a quota for limits
  when: a pod with a sidecar is created
  then: it is charged the limits of both containers
  runs_on: [sim, process, remote]

- id: config/quota/takes-a-pod-at-its-word
  level: should
  source: ["UP:POD-WHOLE"]
  since: "1.34"
  given: a quota for CPU
  when: pods are created with requests for the whole pod and none for its containers
  then: each is charged the request of the pod
  runs_on: [sim, process, remote]

- id: config/quota/holds-when-many-are-made-at-once
  level: must
  source: [UP:RQ-05, RM-3.4-02]
  given: a quota that allows some more objects
  when: a larger number is created at the same time
  then: no more are stored than the quota allows, and the rest of the quota can still be used
  runs_on: [sim, process, remote]

- id: config/quota/has-room-again-for-what-is-gone
  level: must
  source: [UP:RQ-06, RM-3.3-02]
  maps_to:
    - "[sig-api-machinery] ResourceQuota should create a ResourceQuota and capture the life of a pod."
  given: an exhausted quota
  when: an object is deleted
  then: the quota's usage decreases, and another object can be created
  runs_on: [sim, process, remote]

- id: config/quota/counts-anew-after-its-controller-was-away
  level: must
  source: [UP:RQ-04]
  given: an exhausted quota
  when: the objects that it counts are deleted while no controller is running, and the controllers restart
  then: its status is updated, and new objects can be created
  needs: [alone, faults]
  runs_on: [sim, process]

- id: config/quota/pods-that-ended-hold-nothing
  level: must
  source: [UP:RQ-06]
  given: a quota for pods and one for count/pods
  when: a pod finishes
  then: only the second quota still counts it
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: config/quota/can-be-less-than-what-is-used
  level: must
  source: [UP:RQ-07, RM-3.3-02]
  given: a quota that existing objects use
  when: it is lowered below the usage
  then: the objects stay and can be changed; new ones are rejected
  runs_on: [sim, process, remote]

- id: config/quota/all-of-several-must-have-room
  level: must
  source: [UP:RQ-10]
  given: two quotas, one of them exhausted
  when: an object is created
  then: it is rejected and charged to neither
  runs_on: [sim, process, remote]

- id: config/quota/scopes-choose-the-pods
  level: must
  source: [UP:RQ-08]
  given: a quota with the scope Terminating
  when: pods with and without activeDeadlineSeconds are created
  then: it counts only those with a deadline; its scopes are immutable and only allowed with resources of pods
  runs_on: [sim, process, remote]

- id: config/quota/selects-pods-by-their-priority
  level: must
  source: [UP:RQ-08, UP:RQ-09]
  given: a quota whose selector names a PriorityClass
  when: pods with and without that class are created
  then: it counts only pods of that class
  runs_on: [sim, process, remote]

- id: config/quota/counts-storage-by-its-class
  level: must
  source: [UP:RQ-STORAGE]
  given: a quota for all storage, and a smaller limit for one storage class
  when: claims with and without that class are created
  then: a claim is rejected if its class or the total would exceed the quota
  runs_on: [sim, process, remote]

- id: config/quota/a-deadline-moves-a-pod-to-another-scope
  level: must
  source: [UP:RQ-13]
  since: "1.33"
  given: two pods, and quotas with the scopes Terminating and NotTerminating, the first with room for one pod
  when: both pods get activeDeadlineSeconds
  then: the first pod moves to the other quota; the change of the second gets 403
  runs_on: [sim, process, remote]

- id: config/quota/is-asked-when-objects-grow
  level: must
  source: [UP:RQ-11]
  given: an exhausted quota for node ports, and a Service without one
  when: the Service requests a node port
  then: 403; other changes of the Service succeed
  runs_on: [sim, process, remote]

- id: config/quota/limits-what-there-is
  level: must
  source: [UP:RQ-01]
  given: no quota
  when: quotas for an unknown resource, with a negative amount or with half a pod are created
  then: 422 that names the field
  runs_on: [sim, process, remote]
