# Reactions of controllers to edits, to several items at once, and to similar objects that are not theirs.

- id: storage/claim/binds-once-an-edit-makes-a-volume-fit
  level: must
  source: ["https://kubernetes.io/docs/concepts/storage/persistent-volumes/"]
  given: pending claims whose volumes have another label, too little capacity, too few access modes, or a reservation
    for another namespace
  when: each volume is edited to fit
  then: each claim is bound to its volume
  runs_on: [sim, process, remote]

- id: storage/volume/is-not-inherited-by-a-claim-of-the-same-name
  level: must
  source: ["https://kubernetes.io/docs/concepts/storage/persistent-volumes/"]
  given: a retained volume whose claim was deleted
  when: a claim with the same name asks for it
  then: the claim stays pending until the old uid is removed from claimRef, and then reports the volume's capacity
  runs_on: [sim, process, remote]

- id: storage/claim/is-protected-until-its-last-pod-is-gone
  level: must
  source: ["https://kubernetes.io/docs/concepts/storage/persistent-volumes/"]
  given: two deleted claims that two pods use, and a pod with the same claim names in another namespace
  when: the two pods are deleted one after another
  then: both claims stay while the last pod terminates, and are then removed
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: storage/claim/of-each-ephemeral-volume-is-restored
  level: must
  source: ["https://kubernetes.io/docs/concepts/storage/ephemeral-volumes/"]
  basis: implementation
  since: "1.23"
  given: a pending pod with an ordinary volume and two ephemeral volumes
  when: the claim of the last one is deleted
  then: it is created again with the template's metadata and the pod as its controller
  runs_on: [sim, process, remote]

- id: storage/claim/and-volume-regain-their-finalizers
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/volume/pvcprotection/pvc_protection_controller.go"]
  given: a claim and a PersistentVolume that are not being deleted
  when: a client removes their finalizers
  then: the finalizers kubernetes.io/pvc-protection and kubernetes.io/pv-protection, with which they were created, are restored
  runs_on: [sim, process, remote]

- id: storage/claim/ephemeral-does-not-block-a-foreground-deletion
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/volume/pvcprotection/pvc_protection_controller.go"]
  given: a pod on a node, and the claim of its ephemeral volume
  when: the pod is deleted in the foreground without a grace period
  then: both are removed
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: storage/volume/is-freed-if-its-claim-has-another
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/volume/persistentvolume/pv_controller.go"]
  given: a bound claim
  when: more PersistentVolumes are created whose claimRef has the UID of that claim
  then: a volume that the controller bound loses its claimRef, one that a user bound loses the UID, and a provisioned one with the policy Delete is Released
  runs_on: [sim, process, remote]

- id: storage/claim/copied-without-its-volume-name-is-lost
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/volume/persistentvolume/pv_controller.go"]
  given: a claim that has the annotation pv.kubernetes.io/bind-completed but no volumeName
  when: it is created
  then: its phase becomes Lost
  runs_on: [sim, process, remote]

- id: storage/claim/prefers-fewer-access-modes-to-a-smaller-size
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/volume/persistentvolume/index.go"]
  given: a small PersistentVolume with two access modes, and a large one with only ReadWriteOnce
  when: a claim for ReadWriteOnce is created that fits both
  then: it is bound to the large volume
  runs_on: [sim, process, remote]
