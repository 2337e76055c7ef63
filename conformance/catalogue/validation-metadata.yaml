# Validation of object metadata.
# Most tests are tables of invalid objects, each with the field that the error must name, and of similar valid objects.

- id: validation/metadata/finalizers
  level: must
  source: [UP:RULE-META, UP:RULE-FINALIZERS]
  given: objects with valid and invalid metadata.finalizers
  when: they are created with dryRun
  then: a finalizer must be domain-qualified or built in; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/metadata/owners
  level: must
  source: [UP:RULE-META]
  given: objects with valid and invalid ownerReferences
  when: they are created with dryRun
  then: an owner reference must have apiVersion, kind, name and uid and must not refer to a core Event, and at most one can be the controller; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/metadata/labels-and-annotations
  level: must
  source: [UP:RULE-META]
  given: objects with valid and invalid labels and annotations
  when: they are created with dryRun
  then: keys and values must have the required format and length; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/metadata/names
  level: must
  source: [UP:RULE-NAMES]
  given: objects with valid and invalid name and generateName values
  when: they are created with dryRun
  then: a name must have the format that its kind requires; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]
