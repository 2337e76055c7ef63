# Models of storage. conformance/properties/README.md explains what a model is.

- id: properties/storage/binding
  level: must
  source: ["https://kubernetes.io/docs/concepts/storage/persistent-volumes/#binding"]
  given: static PersistentVolumes and claims with any sizes, modes, classes, labels, selectors and reservations
  when: claims are created, deleted and replaced, and volumes are added, relabelled and deleted
  then: >-
    each claim is bound if a matching volume is available, no volume serves two claims, and the phases and statuses
    agree
  runs_on: [sim, process, remote]
