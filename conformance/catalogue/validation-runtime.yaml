- id: validation/runtimeclasses/fields
  level: must
  source: ["CL-04"]
  basis: implementation
  given: RuntimeClasses with valid and invalid fields
  when: they are created with dryRun
  then: handler must be a DNS label, and overhead and tolerations must follow the validation rules for pods; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/nodes/avoided-pods
  level: must
  source: ["CL-06"]
  given: Nodes with valid and invalid preferAvoidPods annotations
  when: they are created with dryRun
  then: each entry in the annotation must refer to a controller; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/priorityclasses/fields
  level: must
  source: ["CL-07"]
  given: PriorityClasses with valid and invalid fields
  when: they are created with dryRun
  then: value must not exceed 1000000000, and the name prefix system- is reserved; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]
