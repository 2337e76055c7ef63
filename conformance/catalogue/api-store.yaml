- id: api/store/any-member-may-be-killed
  level: must
  source: ["CL-02", "UP:ETCD-LINEAR"]
  given: an API server backed by three etcd members, and an open watch
  when: each member in turn is killed and restarted
  then: reads and writes continue, no write is lost, and the watch delivers each change once and in order
  needs: [members>=3, nodes>=1, faults]
  runs_on: [sim, process]

- id: api/store/any-member-may-fall-silent
  level: must
  source: ["CL-02", "UP:ETCD-LINEAR"]
  given: an API server backed by three etcd members, and an open watch
  when: each member in turn accepts connections without responding, or is partitioned from the other members only
  then: reads and writes continue, no write is lost, and the watch delivers each change once and in order
  profile: roadmap  # kube-apiserver fails requests meanwhile, and may end its watches
  needs: [members>=3, nodes>=1, faults, fast-time]
  runs_on: [sim, process]

- id: api/store/tells-only-what-a-majority-has
  level: should
  source: [RM-1.4-12]
  given: an API server backed by three etcd members, and an open watch
  when: two members are killed, and an object is created
  then: the write is not acknowledged, and the watch does not deliver it
  needs: ["members>=3", alone, faults, fast-time]
  runs_on: [sim]

- id: api/store/is-written-through-the-api-alone
  level: should
  source: [RM-1.1-05]
  given: a cluster with a pod whose container keeps restarting
  when: the API server is down
  then: the etcd revision does not change, because no other component writes to etcd
  needs: [nodes>=1, store, alone, faults, fast-time]
  runs_on: [sim]

- id: api/store/is-all-that-servers-share
  level: should
  source: [RM-1.1-09, RM-1.4-22]
  given: two API servers that share one etcd cluster
  when: the first server is killed, an object is changed through the second, the first is restarted, and the second is killed
  then: the first server returns the changed object
  needs: [apiservers>=2, alone, faults]
  runs_on: [sim, process]
