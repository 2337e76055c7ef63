# Validation of ConfigMaps, Secrets, ResourceQuotas and LimitRanges.
# Most tests are tables of invalid objects, each with the field that the error must name, and of similar valid objects.

- id: validation/configmaps/entries
  level: must
  source: [UP:RULE-CONFIGMAP]
  given: ConfigMaps with valid and invalid data and binaryData
  when: they are created with dryRun
  then: keys must be unique, valid file names, and the total size must not exceed 1 MiB; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/secrets/types
  level: must
  source: [UP:RULE-SECRET]
  given: Secrets of different types, with valid and invalid data
  when: they are created with dryRun
  then: a Secret must have the keys that its type requires; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/secrets/key-pairs
  level: must
  source: [UP:WARN-SECRET]
  given: TLS Secrets whose data is not a valid certificate and private key
  when: they are created with dryRun
  then: the response includes a warning that describes the problem
  runs_on: [sim, process, remote]

- id: validation/quotas/resources
  level: must
  source: [UP:RULE-QUOTA]
  given: ResourceQuotas with valid and invalid spec.hard
  when: they are created with dryRun
  then: only known resources can be limited, and object counts must be integers; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/quotas/scopes
  level: must
  source: [UP:RULE-QUOTA]
  given: ResourceQuotas with valid and invalid scopes and scopeSelector
  when: they are created with dryRun
  then: scopes must be compatible with each other and with the limited resources; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/limits/resources
  level: must
  source: [UP:RULE-LIMITS]
  given: LimitRanges with valid and invalid limits
  when: they are created with dryRun
  then: each resource must be allowed for the limit's type, and the values must be consistent with each other; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]
