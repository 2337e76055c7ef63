# PersistentVolumes, PersistentVolumeClaims and StorageClasses.

- id: storage/claim/gets-the-smallest-volume-that-fits
  level: must
  source: [UP:PV-04, RM-1.2-14, RM-1.2-21]
  basis: implementation
  given: PersistentVolumes of different sizes
  when: a PersistentVolumeClaim requests a size between two of them
  then: the claim is bound to the smallest volume that is large enough; both are Bound and refer to each other
  runs_on: [sim, process, remote]

- id: storage/claim/needs-a-volume-that-matches
  level: must
  source: [UP:PV-04, RM-1.2-21]
  given: an available PersistentVolume
  when: claims request a different StorageClass, more storage, a different access mode or different labels
  then: those claims stay Pending, and a matching claim is bound to the volume
  runs_on: [sim, process, remote]

- id: storage/claim/can-name-its-volume
  level: must
  source: [UP:PV-BOUND-BEFORE, UP:PV-06]
  basis: implementation
  given: a small and a large PersistentVolume
  when: one claim sets volumeName to the large volume, and another sets it to a volume that is too small
  then: the first claim is bound to the large volume, and the second stays unbound with a VolumeMismatch event
  runs_on: [sim, process, remote]

- id: storage/volume/can-be-kept-for-a-claim
  level: must
  source: [UP:PV-BOUND-BEFORE, UP:PV-06]
  given: a PersistentVolume whose claimRef names a claim that does not exist yet
  when: another claim is created, and then the named claim
  then: only the named claim is bound to the volume, even though a smaller volume would satisfy it
  runs_on: [sim, process, remote]

- id: storage/claim/has-its-volume-for-itself
  level: must
  source: [UP:PV-05]
  given: three identical PersistentVolumes
  when: four matching claims are created at the same time
  then: three claims are each bound to a different volume, and the fourth stays Pending
  runs_on: [sim, process, remote]

- id: storage/claim/keeps-its-volume
  level: must
  source: [UP:PV-05]
  basis: implementation
  given: a PersistentVolumeClaim that is bound to a PersistentVolume
  when: a client removes the volume's claimRef
  then: the claimRef is restored
  runs_on: [sim, process, remote]

- id: storage/claim/says-why-it-has-no-volume
  level: must
  source: [UP:PV-18, RM-2.7-06, RM-2.7-07]
  basis: implementation
  given: PersistentVolumeClaims with no StorageClass, with a nonexistent class, and with a class whose provisioner is not running
  when: no PersistentVolume matches them
  then: the claims stay Pending and get FailedBinding, ProvisioningFailed and ExternalProvisioning events respectively
  runs_on: [sim, process, remote]

- id: storage/claim/gets-the-default-class
  level: must
  source: [UP:PV-02, RM-2.7-03]
  given: a default StorageClass
  when: PersistentVolumeClaims are created without storageClassName and with an empty storageClassName
  then: only the claim without storageClassName is assigned the default class
  needs: [alone]
  runs_on: [sim, process]

- id: storage/claim/keeps-its-spec
  level: must
  source: [UP:PV-03, RM-3.3-03]
  basis: implementation
  given: a PersistentVolumeClaim
  when: its storageClassName or accessModes are changed
  then: the update is rejected with 422
  runs_on: [sim, process, remote]

- id: storage/claim/stays-while-a-pod-uses-it
  level: must
  source: [UP:PV-10]
  given: a PersistentVolumeClaim that a running pod uses
  when: the claim is deleted
  then: the claim stays Terminating until the pod is deleted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: storage/claim/stays-until-its-pod-is-deleted
  level: must
  source: [UP:PV-10]
  given: a PersistentVolumeClaim used by a pod in the Succeeded phase
  when: the claim is deleted
  then: the claim stays Terminating until the pod is deleted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: storage/claim/is-not-held-by-a-pod-without-a-node
  level: must
  source: [UP:PV-10]
  basis: implementation
  given: an unbound PersistentVolumeClaim, and an unscheduled pod that is waiting for it
  when: the claim is deleted
  then: the claim is removed even though the pod still exists
  runs_on: [sim, process, remote]

- id: storage/claim/is-released-by-a-pod-recreated-while-the-watch-was-lost
  level: must
  source: [UP:PV-10, KC-RELIST]
  given: a Terminating PersistentVolumeClaim that a running pod still uses
  when: the pod is deleted and recreated without the claim while the controller manager is paused and its watches expire
  then: the claim is removed after the controller manager resumes
  needs: [nodes>=1, store, alone, faults, default-storage-class]
  runs_on: [sim, process]

- id: storage/claim/is-made-for-an-ephemeral-volume
  level: must
  source: [UP:EPHEMERAL, UP:EPHEMERAL-CONTROLLER]
  since: "1.23"
  given: a pod with a generic ephemeral volume
  when: the pod is created
  then: a PersistentVolumeClaim named POD-VOLUME is created from the volumeClaimTemplate, the pod runs with it, and the claim is deleted with the pod
  needs: [nodes>=1, default-storage-class]
  runs_on: [sim, process, remote]

- id: storage/claim/of-another-is-no-ephemeral-volume
  level: must
  source: [UP:EPHEMERAL, UP:EPHEMERAL-CONTROLLER]
  basis: implementation
  since: "1.23"
  given: an unrelated PersistentVolumeClaim that has the name a pod's generic ephemeral volume would use
  when: the pod is created
  then: the pod is unschedulable, and its condition reports that the pod does not own the claim
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: storage/claim/waits-for-its-first-consumer
  level: must
  source: [UP:PV-07, UP:PV-08, RM-2.7-03]
  basis: implementation
  given: a StorageClass with volumeBindingMode WaitForFirstConsumer
  when: a PersistentVolumeClaim of that class is created
  then: the claim stays Pending with a WaitForFirstConsumer event until a pod uses it, and is then bound to a volume on the pod's node
  needs: [nodes>=1, default-storage-class]
  runs_on: [sim, process, remote]

- id: storage/claim/holds-its-pod-back-until-it-is-bound
  level: must
  source: [UP:PV-18, RM-1.3-06, RM-3.3-03]
  given: a pod whose PersistentVolumeClaim is unbound
  when: the scheduler tries to schedule the pod
  then: the pod is reported as unschedulable because of the unbound claim, and runs once a matching PersistentVolume is created
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: storage/claim/of-one-pod-is-not-shared
  level: must
  source: [UP:PV-13, RM-1.2-23]
  given: a ReadWriteOncePod PersistentVolumeClaim that a running pod uses
  when: a second pod uses the same claim
  then: the second pod is unschedulable until the first pod is deleted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: storage/volume/keeps-files-from-pod-to-pod
  level: must
  source: [RM-1.2-20, RM-1.2-21, "https://kubernetes.io/docs/concepts/storage/persistent-volumes/"]
  given: a file that a pod wrote to a PersistentVolume
  when: the pod is deleted, and a new pod uses the same claim
  then: the new pod can read the file
  needs: [nodes>=1, default-storage-class]
  runs_on: [sim, process, remote]

- id: storage/volume/can-be-a-raw-device
  level: must
  source: [RM-2.7-04, UP:PV-04]
  basis: implementation
  given: a PersistentVolume with volumeMode Block, and claims with volumeMode Filesystem and Block
  when: two pods use the bound claim as a block device, and a third pod mounts it as a file system
  then: only the Block claim is bound; one pod reads the data that the other wrote to the device, and the mount fails with a FailedMount event
  needs: [nodes>=1, simulated-runtime]
  runs_on: [sim, process]

- id: storage/volume/lies-where-pods-may-go
  level: should
  source: [RM-1.2-21]
  given: a cluster in which one node has a taint that the pod does not tolerate
  when: a node-local volume is provisioned for the pod's claim before the pod is created
  then: the volume is placed on a node where the pod can run
  needs: [nodes>=1, default-storage-class]
  runs_on: [sim, process]

- id: storage/volume/is-released-and-kept
  level: must
  source: [UP:PV-09, RM-1.2-24]
  given: a PersistentVolume with the reclaim policy Retain, bound to a claim
  when: the claim is deleted
  then: the volume becomes Released, and is not bound to another claim until its claimRef is removed
  runs_on: [sim, process, remote]

- id: storage/claim/is-lost-with-its-volume
  level: must
  source: [UP:PV-11, RM-1.2-24]
  given: a bound PersistentVolumeClaim
  when: its PersistentVolume is deleted, and the volume's finalizers are removed
  then: the claim's phase becomes Lost, a ClaimLost event is recorded, and the claim is not bound to another volume
  runs_on: [sim, process, remote]

- id: storage/volume/says-since-when-it-has-its-phase
  level: must
  source: [UP:PV-19, "https://kubernetes.io/docs/concepts/storage/persistent-volumes/"]
  since: "1.31"
  given: a PersistentVolume
  when: its status is updated without setting lastPhaseTransitionTime
  then: the API server updates lastPhaseTransitionTime if the phase changed, and keeps it otherwise
  runs_on: [sim, process, remote]

- id: storage/volume/goes-with-its-claim-when-made-for-it
  level: must
  source: [UP:PV-08, UP:PV-09, RM-2.7-03]
  given: a PersistentVolume that was dynamically provisioned for a claim
  when: the claim is deleted
  then: the volume is deleted too
  needs: [nodes>=1, default-storage-class]
  runs_on: [sim, process, remote]

- id: storage/volume/keeps-its-source
  level: must
  source: [UP:PV-01]
  basis: implementation
  given: a PersistentVolume
  when: its volume source is changed
  then: the update is rejected with 422
  runs_on: [sim, process, remote]

- id: storage/volume/takes-its-pods-to-its-node
  level: must
  source: [UP:PV-17, RM-1.3-06]
  given: a PersistentVolume with node affinity to a single node
  when: pods that use its claim are created
  then: the pods run on that node
  needs: [nodes>=2]
  runs_on: [sim, process, remote]

- id: storage/volume/read-only-many-refuses-writes
  level: should
  source: [RM-1.2-23]
  given: a volume with ReadOnlyMany as its only access mode, whose driver enforces access modes
  when: a container writes to the volume
  then: the write fails
  needs: [nodes>=1, default-storage-class]
  runs_on: [sim, process]

- id: storage/claim/names-the-pod-that-it-waits-for
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/volume/persistentvolume/pv_controller.go"]
  given: a StorageClass with WaitForFirstConsumer, and a pod that is not scheduled
  when: the pod's claim of that class is created
  then: the claim gets the event WaitForPodScheduled, which names the pod
  needs: [disruption]
  runs_on: [sim, process, remote]
- id: storage/claim/says-whether-it-is-unused
  level: must
  source: ["https://github.com/kubernetes/api/blob/v0.37.3/core/v1/types.go"]
  since: "1.37"
  given: a bound claim
  when: a pod that refers to it is created, stays without a node, and ends
  then: its condition Unused is True, then False, and then True again
  runs_on: [sim, process, remote]
