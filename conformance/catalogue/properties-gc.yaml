# Models of garbage collection. conformance/properties/README.md explains what a model is.

- id: properties/gc/deletion
  level: must
  source: ["https://kubernetes.io/docs/concepts/architecture/garbage-collection/#cascading-deletion",
           "https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/"]
  given: any small graph of owners and dependents, some with finalizers
  when: objects are deleted with any propagation policy, and finalizers and owner references are edited
  then: each state follows the rules of its policy, and all garbage is collected
  runs_on: [sim, process, remote]
