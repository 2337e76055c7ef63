# LimitRanges, which constrain each container, pod and PersistentVolumeClaim in a namespace.

- id: config/limits/give-containers-what-they-do-not-say
  level: must
  source: [UP:LR-02, RM-3.4-02]
  basis: implementation
  maps_to:
    - "[sig-scheduling] LimitRange should create a LimitRange with defaults and ensure pod has those defaults applied."
  given: a LimitRange with default requests and limits
  when: a pod is created whose containers set some of them or none
  then: missing values are filled in, and an annotation lists them
  runs_on: [sim, process, remote]

- id: config/limits/follow-from-each-other
  level: must
  source: [UP:LR-01]
  basis: implementation
  given: no LimitRange
  when: a LimitRange is created with only some of its values
  then: default is set to max where it is missing, and a missing defaultRequest is set to default or else to min
  runs_on: [sim, process, remote]

- id: config/limits/refuse-what-is-too-small-or-too-large
  level: must
  source: [UP:LR-03, RM-3.4-02]
  basis: implementation
  maps_to:
    - "[sig-scheduling] LimitRange should create a LimitRange with defaults and ensure pod has those defaults applied."
  given: a LimitRange with a minimum and a maximum for containers
  when: a pod is created with a container outside that range
  then: the pod is rejected with 403 and a message that lists every violation, and nothing is stored
  runs_on: [sim, process, remote]

- id: config/limits/are-for-init-containers-too
  level: must
  source: [UP:LR-03]
  given: a LimitRange with a minimum and a maximum for containers
  when: a pod is created with an init container outside that range
  then: the pod is rejected with 403, although its other containers are within the range
  runs_on: [sim, process, remote]

- id: config/limits/bound-how-far-a-limit-exceeds-its-request
  level: must
  source: [UP:LR-03, UP:LR-04]
  given: a LimitRange with a maxLimitRequestRatio
  when: a pod is created whose container exceeds the ratio, or has no request and no limit
  then: the pod is rejected with 403 and a message that names the ratio
  runs_on: [sim, process, remote]

- id: config/limits/add-up-the-containers-of-a-pod
  level: must
  source: [UP:LR-05, "https://kubernetes.io/docs/concepts/policy/limit-range/"]
  given: a LimitRange with a maximum for pods
  when: a pod is created whose containers together exceed the maximum
  then: the pod is rejected with 403 and a message that gives their sum
  runs_on: [sim, process, remote]

- id: config/limits/bound-claims
  level: must
  source: [UP:LR-06]
  given: a LimitRange with a minimum and a maximum for PersistentVolumeClaims
  when: PersistentVolumeClaims outside that range are created
  then: they are rejected with 403
  runs_on: [sim, process, remote]

- id: config/limits/of-several-ranges-all-hold
  level: must
  source: [UP:LR-08]
  given: two LimitRanges
  when: a pod is created that satisfies only one of them
  then: the pod is rejected with 403
  runs_on: [sim, process, remote]

- id: config/limits/leave-what-exists-alone
  level: must
  source: [UP:LR-09]
  given: an existing pod that violates a new LimitRange
  when: the pod is updated
  then: the update succeeds and adds no defaults; a new pod does get the defaults
  runs_on: [sim, process, remote]

- id: config/limits/a-default-may-contradict-a-request
  level: must
  source: [UP:LR-11]
  given: a LimitRange with a default limit
  when: a pod is created whose container has a larger request and no limit
  then: the pod is rejected with 422, as if the container had set both values itself
  runs_on: [sim, process, remote]

- id: config/limits/must-make-sense
  level: must
  source: [UP:LR-07, UP:LR-05]
  basis: implementation
  given: no LimitRange
  when: LimitRanges with contradictory values or unknown names are created
  then: each is rejected with 422 and a cause that names the field
  runs_on: [sim, process, remote]

- id: config/limits/combine-the-defaults-of-several-ranges
  level: must
  source: ["UP:LR-02", "UP:LR-08"]
  basis: implementation
  given: LimitRanges with defaults for different resources, and one without defaults
  when: a pod without requests and limits is created
  then: its containers and init containers get the defaults of all ranges
  runs_on: [sim, process, remote]
