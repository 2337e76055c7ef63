# Checks of concurrent histories. conformance/histories/README.md explains how they work.

- id: histories/objects/conditional-writes-are-linearizable
  level: must
  source: ["https://kubernetes.io/docs/reference/using-api/api-concepts/#patch-and-apply"]
  given: concurrent clients that reuse a few names
  when: they create, update, patch, delete and get ConfigMaps, with and without preconditions
  then: the results, including the refusals, are those of one order of the operations that respects real time
  runs_on: [sim, process, remote]

- id: histories/versions/writes-return-their-own
  level: must
  source: ["https://kubernetes.io/docs/reference/using-api/api-concepts/#resourceversion-in-metadata"]
  given: concurrent clients that often delete objects and create them again
  when: a write succeeds
  then: it returns the resourceVersion that reads and watches show for it, which is above all earlier ones
  runs_on: [sim, process, remote]

- id: histories/versions/reads-are-as-new-as-requested
  level: must
  source: ["https://kubernetes.io/docs/reference/using-api/api-concepts/#semantics-for-get-and-list"]
  given: objects that change all the time
  when: clients get and list them with any valid resourceVersion and resourceVersionMatch
  then: each result is a state that existed, and is the most recent one, not older than requested, or exact, as its options demand
  runs_on: [sim, process, remote]

- id: histories/lists/pages-are-one-snapshot
  level: must
  source: ["https://kubernetes.io/docs/reference/using-api/api-concepts/#retrieving-large-results-sets-in-chunks"]
  given: objects that change all the time
  when: clients list them in pages, with and without selectors, and change API servers between pages
  then: the pages together hold exactly the selected objects as of one resourceVersion
  runs_on: [sim, process, remote]

- id: histories/watches/deliver-each-change-once-and-in-order
  level: must
  source: ["https://kubernetes.io/docs/reference/using-api/api-concepts/#efficient-detection-of-changes"]
  given: objects that change all the time
  when: watches with and without selectors and bookmarks are cut, read late, and resumed on any API server
  then: each delivers every change after its resourceVersion once, in order, and with the right type
  runs_on: [sim, process, remote]

- id: histories/watches/initial-events-are-one-snapshot
  level: must
  source: ["https://kubernetes.io/docs/reference/using-api/api-concepts/#semantics-for-watch", "https://kubernetes.io/docs/reference/using-api/api-concepts/#streaming-lists"]
  given: objects that change all the time
  when: clients watch them without a resourceVersion, from version 0, or as a streaming list if the server offers that
  then: the initial events are the state at one version, and all later changes follow
  runs_on: [sim, process, remote]

- id: histories/leases/have-one-holder-at-a-time
  level: must
  source: ["https://kubernetes.io/docs/concepts/architecture/leases/#leader-election"]
  given: concurrent candidates for one Lease
  when: they acquire and release it by conditional updates
  then: it never has two holders, and each holder has a higher count of transitions than the one before
  runs_on: [sim, process, remote]

- id: histories/quotas/concurrent-creations-never-exceed-one
  level: must
  source: ["https://kubernetes.io/docs/concepts/policy/resource-quotas/#quota-on-object-count"]
  given: a ResourceQuota that limits the numbers of three kinds of objects
  when: concurrent clients create more of them than it allows
  then: no limit is exceeded
  runs_on: [sim, process, remote]

- id: histories/allocations/cluster-ips-are-unique
  level: must
  source: ["https://kubernetes.io/docs/concepts/services-networking/cluster-ip-allocation/"]
  given: concurrent clients
  when: they create Services that ask for the same cluster IP, for one that is taken, or for any
  then: no two Services get the same address
  runs_on: [sim, process, remote]

- id: histories/allocations/node-ports-are-unique
  level: must
  source: ["https://kubernetes.io/docs/concepts/services-networking/service/#nodeport-custom-port"]
  given: concurrent clients
  when: they create Services that ask for the same node port, for one that is taken, or for any
  then: no two Services get the same node port
  runs_on: [sim, process, remote]

- id: histories/allocations/generated-names-and-uids-are-unique
  level: must
  source: ["https://kubernetes.io/docs/concepts/overview/working-with-objects/names/"]
  given: concurrent clients
  when: they create objects with generateName, and delete and create objects of the same names
  then: no generated name and no UID occurs twice
  runs_on: [sim, process, remote]
