# Models of garbage collection. conformance/properties/README.md explains what a model is.

- id: properties/gc/deletion
  level: must
  source: ["https://kubernetes.io/docs/concepts/architecture/garbage-collection/#cascading-deletion",
           "https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/"]
  given: any small graph of owners and dependents, some with finalizers
  when: objects are deleted with any propagation policy, and finalizers and owner references are edited
  then: each state follows the rules of its policy, and all garbage is collected
  runs_on: [sim, process, remote]

- id: properties/gc/finalizers
  level: must
  source: ["https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/",
           "https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/delete-options/"]
  given: a ConfigMap, a custom resource or a pod with any finalizers
  when: it is deleted repeatedly with any grace periods and preconditions, and its metadata is edited
  then: it stays while it has finalizers, gains none, and its deletionTimestamp ends the grace period and is never postponed
  runs_on: [sim, process, remote]

- id: properties/gc/delete-options
  level: must
  source: ["https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/delete-options/"]
  given: an object of one of several kinds, with any finalizers
  when: it or its collection is deleted with any options, in the body or in the query
  then: it gets the finalizer of its policy, and invalid options and dry runs leave it alone
  runs_on: [sim, process, remote]

- id: properties/gc/owners
  level: must
  source: ["https://kubernetes.io/docs/concepts/overview/working-with-objects/owners-dependents/"]
  given: dependents whose owners have other kinds, namespaces and scopes
  when: an owner is deleted with any propagation policy
  then: exactly the dependents whose owners are all absent are collected, and invalid references are rejected or reported
  runs_on: [sim, process, remote]
