# Migration of objects that are stored in an older API version.

- id: api/migration/leaves-one-stored-version
  level: must
  source: ["UP:MIGRATION"]
  since: "1.37"
  given: a CRD whose storage version has changed from v1 to v2, with a custom resource stored as v1
  when: a StorageVersionMigration is created for the resource
  then: the custom resource is rewritten, and the CRD's status.storedVersions lists only v2
  runs_on: [sim, process, remote]

- id: api/migration/fails-for-what-is-not-served
  level: must
  source: ["UP:MIGRATION"]
  since: "1.37"
  given: a StorageVersionMigration for a resource that does not exist
  when: the migration controller has had time to discover the resource
  then: the migration has the condition Failed
  needs: [fast-time]
  runs_on: [sim, process]
