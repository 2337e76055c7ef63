# Validation of PersistentVolumes, PersistentVolumeClaims and StorageClasses.
# Most tests are tables of invalid objects, each with the field that the error must name, and of similar valid objects.

- id: validation/volumes/fields
  level: must
  source: [UP:RULE-VOLUME]
  given: PersistentVolumes with valid and invalid fields
  when: they are created with dryRun
  then: a volume must have a capacity and accessModes, and its nodeAffinity and other fields must be valid; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/volumes/sources
  level: must
  source: [UP:RULE-VOLUME]
  given: PersistentVolumes with valid and invalid volume sources
  when: they are created with dryRun
  then: a volume must have exactly one source, with that source's required fields; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/volumes/changes
  level: must
  source: [UP:RULE-VOLUME-UPDATE]
  given: a PersistentVolume
  when: valid and invalid updates are sent with dryRun
  then: the volume source and volumeMode are immutable; invalid updates are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/claims/fields
  level: must
  source: [UP:RULE-CLAIM, UP:PV-16]
  given: PersistentVolumeClaims with valid and invalid fields
  when: they are created with dryRun
  then: a claim must have a storage request and accessModes, and dataSource and dataSourceRef must not conflict; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/claims/changes
  level: must
  source: [UP:RULE-CLAIM-UPDATE]
  given: an unbound PersistentVolumeClaim
  when: valid and invalid updates are sent with dryRun
  then: the storage request, storageClassName and volumeMode cannot be changed; invalid updates are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/storageclasses/fields
  level: must
  source: [UP:RULE-CLASS, UP:PV-15]
  given: StorageClasses with valid and invalid fields
  when: they are created or updated with dryRun
  then: provisioner, parameters and allowedTopologies must be valid, and provisioner and parameters are immutable; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/volumes/warnings
  level: must
  source: [UP:WARN-VOLUME]
  given: PersistentVolumes, PersistentVolumeClaims and StorageClasses that use deprecated annotations, labels or volume sources, or fractional byte values
  when: they are created with dryRun
  then: they are accepted, and the responses include warnings
  runs_on: [sim, process, remote]
