# Limits of fields, each tried at the limit and just beyond it.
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
