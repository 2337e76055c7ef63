# Storage that outlives pods: volumes, claims, classes.

- id: storage/claim/gets-the-smallest-volume-that-fits
  level: must
  source: [UP:PV-04, RM-1.2-14, RM-1.2-21]
  given: volumes of different sizes
  when: a claim requests a size between two of them
  then: it gets the smallest volume that is large enough; both are Bound and refer to each other
  runs_on: [sim, process, remote]

- id: storage/claim/needs-a-volume-that-matches
  level: must
  source: [UP:PV-04, RM-1.2-21]
  given: a volume
  when: claims request another class, more storage, another access mode or other labels
  then: they stay Pending, and a matching claim gets the volume
  runs_on: [sim, process, remote]

- id: storage/claim/can-name-its-volume
  level: must
  source: [UP:PV-BOUND-BEFORE, UP:PV-06]
  given: a small and a large volume
  when: one claim names the large volume, another one a volume that is too small
  then: the first gets the volume that it names, the second none
  runs_on: [sim, process, remote]

- id: storage/volume/can-be-kept-for-a-claim
  level: must
  source: [UP:PV-BOUND-BEFORE, UP:PV-06]
  given: a volume that is reserved for a claim that does not exist yet
  when: other claims are created, and then this one
  then: only this claim gets the volume, although a smaller one would be large enough
  runs_on: [sim, process, remote]

- id: storage/claim/has-its-volume-for-itself
  level: must
  source: [UP:PV-05]
  given: three identical volumes
  when: four claims request one at the same time
  then: three get one each, the fourth stays Pending
  runs_on: [sim, process, remote]

- id: storage/claim/keeps-its-volume
  level: must
  source: [UP:PV-05]
  given: a claim and its volume
  when: a client removes the volume's claimRef
  then: the claimRef is restored
  runs_on: [sim, process, remote]

- id: storage/claim/says-why-it-has-no-volume
  level: must
  source: [UP:PV-18, RM-2.7-06, RM-2.7-07]
  given: claims without a class, with a missing class, and with a class whose provisioner is not running
  when: no volume matches
  then: they stay Pending, with an event that gives the reason
  runs_on: [sim, process, remote]

- id: storage/claim/gets-the-default-class
  level: must
  source: [UP:PV-02, RM-2.7-03]
  given: a default storage class
  when: claims are created
  then: a claim without a class gets it, a claim with an empty class name does not
  needs: [alone]
  runs_on: [sim, process]

- id: storage/claim/keeps-its-spec
  level: must
  source: [UP:PV-03, RM-3.3-03]
  given: a claim
  when: its class or its access modes are changed
  then: the change gets 422
  runs_on: [sim, process, remote]

- id: storage/claim/stays-while-a-pod-uses-it
  level: must
  source: [UP:PV-10]
  given: a claim that a running pod uses
  when: it is deleted
  then: it is Terminating until the pod is gone
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: storage/claim/stays-until-its-pod-is-deleted
  level: must
  source: [UP:PV-10]
  given: a claim of a pod that has succeeded
  when: the claim is deleted
  then: it is Terminating until the pod is deleted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: storage/claim/is-not-held-by-a-pod-without-a-node
  level: must
  source: [UP:PV-10]
  given: a claim without a volume, and a pod that waits for it
  when: the claim is deleted
  then: it is gone immediately
  runs_on: [sim, process, remote]

- id: storage/claim/is-released-by-a-pod-recreated-while-the-watch-was-lost
  level: must
  source: [UP:PV-10, KC-RELIST]
  given: a deleted claim that a running pod still uses
  when: the pod is deleted and recreated without the claim while the controllers are paused, and their watches have expired when they resume
  then: the claim is gone
  needs: [nodes>=1, store, alone, faults, default-storage-class]
  runs_on: [sim, process]

- id: storage/claim/is-made-for-an-ephemeral-volume
  level: must
  source: [UP:EPHEMERAL, UP:EPHEMERAL-CONTROLLER]
  since: "1.23"
  given: a pod with an ephemeral volume and a claim template
  when: it is created
  then: the claim POD-VOLUME is created from the template, the pod runs with it, and the claim is deleted with the pod
  needs: [nodes>=1, default-storage-class]
  runs_on: [sim, process, remote]

- id: storage/claim/of-another-is-no-ephemeral-volume
  level: must
  source: [UP:EPHEMERAL, UP:EPHEMERAL-CONTROLLER]
  since: "1.23"
  given: an unrelated claim with the name that a pod's ephemeral volume will need
  when: the pod is created
  then: it is not scheduled, and its condition gives the reason
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: storage/claim/waits-for-its-first-consumer
  level: must
  source: [UP:PV-07, UP:PV-08, RM-2.7-03]
  given: a storage class with WaitForFirstConsumer
  when: a claim is created
  then: it is Pending, with an event, until a pod uses it; then it gets a volume on the pod's node
  needs: [nodes>=1, default-storage-class]
  runs_on: [sim, process, remote]

- id: storage/claim/holds-its-pod-back-until-it-is-bound
  level: must
  source: [UP:PV-18, RM-1.3-06, RM-3.3-03]
  given: a pod whose claim has no volume
  when: the scheduler handles it
  then: it is not scheduled, its condition gives the reason, and it runs once there is a volume
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: storage/claim/of-one-pod-is-not-shared
  level: must
  source: [UP:PV-13, RM-1.2-23]
  given: a claim with ReadWriteOncePod that a pod uses
  when: a second pod uses it too
  then: the second pod waits until the first is gone
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: storage/volume/keeps-files-from-pod-to-pod
  level: must
  source: [RM-1.2-20, RM-1.2-21]
  given: a file that a pod wrote to the volume of its claim
  when: the pod is deleted and another uses the claim
  then: it finds the file
  needs: [nodes>=1, default-storage-class]
  runs_on: [sim, process, remote]

- id: storage/volume/can-be-a-raw-device
  level: must
  source: [RM-2.7-04, UP:PV-04]
  given: a volume with volumeMode Block, and claims with volumeMode Filesystem and Block
  when: pods use the bound claim as a block device, and another pod mounts it
  then: the Block claim gets the volume; data that one pod writes to the device, another pod reads; mounting it fails
  needs: [nodes>=1, simulated-runtime]
  runs_on: [sim, process]

- id: storage/volume/lies-where-pods-may-go
  level: should
  source: [RM-1.2-21]
  given: a node with a taint that keeps pods away
  when: a volume is provisioned from the nodes' local storage before its pod exists
  then: the pod can run with it
  needs: [nodes>=1, default-storage-class]
  runs_on: [sim, process]

- id: storage/volume/is-released-and-kept
  level: must
  source: [UP:PV-09, RM-1.2-24]
  given: a volume with the reclaim policy Retain, and its claim
  when: the claim is deleted
  then: the volume is Released, and no other claim gets it until its claimRef is removed
  runs_on: [sim, process, remote]

- id: storage/claim/is-lost-with-its-volume
  level: must
  source: [UP:PV-11, RM-1.2-24]
  given: a claim with its volume
  when: the volume is deleted, and its finalizers are removed
  then: the claim is Lost, an event says so, and it gets no other volume
  runs_on: [sim, process, remote]

- id: storage/volume/says-since-when-it-has-its-phase
  level: must
  source: [UP:PV-19]
  since: "1.31"
  given: a volume
  when: its status is written without the time of the last change
  then: the server sets this time if the phase is another one, and keeps it otherwise
  runs_on: [sim, process, remote]

- id: storage/volume/goes-with-its-claim-when-made-for-it
  level: must
  source: [UP:PV-08, UP:PV-09, RM-2.7-03]
  given: a volume that was provisioned for a claim
  when: the claim is deleted
  then: the volume is deleted too
  needs: [nodes>=1, default-storage-class]
  runs_on: [sim, process, remote]

- id: storage/volume/keeps-its-source
  level: must
  source: [UP:PV-01]
  given: a volume
  when: its source is changed
  then: the change gets 422
  runs_on: [sim, process, remote]

- id: storage/volume/takes-its-pods-to-its-node
  level: must
  source: [UP:PV-17, RM-1.3-06]
  given: a volume that only one node can access
  when: pods use its claim
  then: they run on that node
  needs: [nodes>=2]
  runs_on: [sim, process, remote]

- id: storage/volume/read-only-many-refuses-writes
  level: should
  source: [RM-1.2-23]
  given: a volume with ReadOnlyMany as its only access mode, whose driver enforces access modes
  when: a program writes to it
  then: the write fails
  needs: [nodes>=1, default-storage-class]
  runs_on: [sim, process]
