# ResourceQuota usage as objects are created and deleted.

- id: config/quota/follows-the-life-of-objects
  level: must
  source: ["UP:RQ-04", "UP:RQ-06"]
  maps_to:
    - "[sig-api-machinery] ResourceQuota should create a ResourceQuota and capture the life of a configMap."
    - "[sig-api-machinery] ResourceQuota should create a ResourceQuota and capture the life of a replica set."
    - "[sig-api-machinery] ResourceQuota should create a ResourceQuota and capture the life of a replication controller."
    - "[sig-api-machinery] ResourceQuota should create a ResourceQuota and capture the life of a secret."
    - "[sig-api-machinery] ResourceQuota should create a ResourceQuota and capture the life of a service."
    - "[sig-api-machinery] ResourceQuota should create a ResourceQuota and ensure its status is promptly calculated."
  given: a ResourceQuota that counts objects of several kinds
  when: one object of each kind is created and deleted
  then: status.used increases by one after each create, and decreases after each delete
  runs_on: [sim, process, remote]

- id: config/quota/follows-the-life-of-pods-by-scope
  level: must
  source: ["UP:RQ-08"]
  maps_to:
    - "[sig-api-machinery] ResourceQuota should verify ResourceQuota with best effort scope."
    - "[sig-api-machinery] ResourceQuota should verify ResourceQuota with terminating scopes."
  given: ResourceQuotas with the scopes BestEffort, NotBestEffort, Terminating and NotTerminating
  when: pods with and without requests and activeDeadlineSeconds are created and deleted
  then: each pod is counted by exactly the two quotas whose scopes it matches, until it is deleted
  runs_on: [sim, process, remote]
