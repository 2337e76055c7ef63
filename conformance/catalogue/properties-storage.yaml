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

- id: properties/storage/fields
  level: must
  source: ["https://kubernetes.io/docs/concepts/storage/persistent-volumes/"]
  given: a valid PersistentVolume, claim, StorageClass or VolumeAttributesClass
  when: any field gets a boundary value in a creation, an update or an update of the status
  then: exactly the documented values are accepted, and absent fields get their defaults
  runs_on: [sim, process, remote]

- id: properties/storage/consumers
  level: must
  source: ["https://kubernetes.io/docs/concepts/storage/storage-classes/#volume-binding-mode"]
  given: volumes with any node affinity, and claims of classes with any binding mode, provisioner and topologies
  when: pods use the claims, and the claims are then expanded and deleted
  then: >-
    a pod is scheduled exactly if a node can get all of its volumes, claims wait for their consumers, and a claim remains
    while it is in use
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: properties/storage/default-classes
  level: must
  source: ["https://kubernetes.io/docs/concepts/storage/storage-classes/#default-storageclass"]
  given: claims with a class, with an empty one and without one
  when: StorageClasses are created, marked as the default, unmarked and deleted
  then: exactly the claims without a class get the newest default class, as soon as there is one
  needs: [alone]
  runs_on: [sim]  # it also passes on real Kubernetes, where it is slow
