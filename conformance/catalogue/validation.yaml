# Validation rules whose tests need logic. Most others are cases, in conformance/cases/validation.

- id: validation/pods/containers
  level: must
  source: [UP:POD-RULE-06]
  given: pods with valid and invalid containers
  when: they are created with dryRun
  then: each container must have a unique name, an image and supported policy values; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/pods/init-containers
  level: must
  source: [UP:POD-RULE-07]
  given: pods with valid and invalid initContainers
  when: they are created with dryRun
  then: only sidecars can have probes and lifecycle hooks, and names must be unique across all containers; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/pods/resources-of-the-pod
  level: must
  source: [UP:POD-RULE-18]
  given: pods with valid and invalid pod-level resources
  when: they are created with dryRun
  then: pod-level requests must cover the containers' requests and not exceed the limits, and only resources that are supported at the pod level can be set; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  since: "1.34"
  runs_on: [sim, process, remote]

- id: validation/pods/warnings
  level: must
  source: [UP:POD-RULE-34]
  given: pods and Deployments that are valid but contain likely mistakes
  when: they are created with dryRun
  then: the response includes warnings about fractional byte values, duplicate environment variables and duplicate ports
  runs_on: [sim, process, remote]

- id: validation/pods/changes
  level: must
  source: [UP:POD-RULE-36]
  given: an unscheduled pod
  when: valid and invalid updates are sent with dryRun
  then: changing an image, adding a toleration, changing tolerationSeconds and decreasing activeDeadlineSeconds are accepted; the other changes are rejected with a 422 error that names the field
  runs_on: [sim, process, remote]

- id: validation/rbac/bindings
  level: must
  source: [UP:RULE-BINDING]
  given: RBAC bindings with valid and invalid subjects and roleRef
  when: they are created with dryRun
  then: each subject and the roleRef must have the apiGroup and name that its kind requires; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/feature-gates/disabled-fields-are-dropped
  level: must
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/api/pod/util.go"]
  since: "1.33"
  given: feature gates that the metric kubernetes_feature_enabled shows as disabled
  when: a PodTemplate is created or patched with an invalid value in a field of such a gate
  then: the request is accepted, and the field is dropped
  runs_on: [sim, process, remote]

- id: validation/priorityclasses/fields
  level: must
  source: ["CL-07"]
  given: PriorityClasses with valid and invalid fields
  when: they are created with dryRun
  then: value must not exceed 1000000000, and the name prefix system- is reserved; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/replicationcontrollers/fields
  level: must
  source: ["UP:RC-01", "UP:RC-10"]
  given: ReplicationControllers with valid and invalid fields
  when: "they are created with dryRun"
  then: the selector and labels default to the template's labels, and the selector must match the template; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/jobs/get-the-generated-labels-unless-they-have-their-own
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/batch/v1/defaults.go"]
  given: a Job without labels, and one with a label
  when: they are created
  then: only the first gets the labels that the API server generates for its pod template
  runs_on: [sim, process, remote]

- id: validation/resourceslices/limits
  level: must
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/api/resource/v1/types.go"]
  since: "1.34"
  given: ResourceSlices at and beyond the limits on devices, on attributes and capacities together, and on the length of values
  when: they are created with dryRun
  then: those within the limits are accepted, and the others are rejected with a 422 error that names the field
  runs_on: [sim, process, remote]
- id: validation/autoscalers/targets
  level: must
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/autoscaling/validation/validation.go"]
  given: HorizontalPodAutoscalers whose metrics have the least positive target, a target of 0, no name, or a source of another type
  when: they are created with dryRun
  then: those with a positive target are accepted, and the others are rejected with a 422 error that names the field
  runs_on: [sim, process, remote]
- id: validation/certificates/signer-names
  level: must
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/names.go"]
  given: CertificateSigningRequests with valid and invalid values of signerName
  when: they are created with dryRun
  then: a name must be a domain of at least two labels, one slash and a path; other names are rejected with 422
  runs_on: [sim, process, remote]
