# Fields that the API server drops, and the admission of ResourceClaims.

- id: validation/feature-gates/disabled-fields-are-dropped
  level: must
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/api/pod/util.go"]
  since: "1.33"
  given: feature gates that the metric kubernetes_feature_enabled shows as disabled
  when: a PodTemplate is created or patched with an invalid value in a field of such a gate
  then: the request is accepted, and the field is dropped
  runs_on: [sim, process, remote]

- id: validation/endpointslices/deprecated-topology-is-ignored
  level: must
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/registry/discovery/endpointslice/strategy.go"]
  since: "1.21"
  given: an endpoint with deprecatedTopology
  when: an EndpointSlice is created or patched with it
  then: the field is dropped
  runs_on: [sim, process, remote]

- id: validation/resourceclaims/allocation-results
  level: must
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/registry/resource/utils.go"]
  since: "1.36"
  given: a ResourceClaim in a namespace without the label for admin access
  when: its status is patched with an allocation
  then: a result with adminAccess is rejected with 422, and so is, since 1.37, a shareID that is not a UUID
  runs_on: [sim, process, remote]
