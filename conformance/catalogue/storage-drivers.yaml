# StorageClasses, CSI drivers, volume attachment and volume expansion.

- id: storage/attachment/lasts-as-long-as-a-pod-needs-it
  level: must
  source: [UP:PV-ATTACH, UP:PV-ATTACHED, RM-2.1-17]
  given: a bound CSI PersistentVolume
  when: a pod that uses its claim is scheduled and later deleted
  then: a VolumeAttachment for the node exists until the pod is deleted, and the node's status.volumesAttached lists the volume while it is attached
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: storage/attachment/is-for-one-node-at-a-time
  level: must
  source: [UP:PV-ONE-NODE]
  given: a pod that uses an attached ReadWriteOnce CSI volume
  when: a pod on another node uses the same volume
  then: the second pod gets a FailedAttachVolume event that names the first pod, and the volume is attached to the second node only after the first pod is deleted
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: storage/attachment/of-a-shared-volume-is-for-many-nodes
  level: must
  source: [UP:PV-ONE-NODE]
  given: a ReadWriteMany CSI volume
  when: pods on two nodes use the volume
  then: a VolumeAttachment is created for each node
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: storage/attachment/is-not-made-for-drivers-that-need-none
  level: must
  source: [UP:CSI-DRIVER-ATTACH]
  given: a CSIDriver with attachRequired false
  when: a pod that uses one of the driver's volumes is scheduled
  then: no VolumeAttachment is created
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: storage/attachment/stays-while-the-node-has-the-volume-mounted
  level: must
  source: [UP:PV-DETACH, RM-2.1-07]
  given: a node that lists an attached volume in status.volumesInUse
  when: the pod that used the volume is deleted
  then: the volume stays attached until the node removes it from status.volumesInUse
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: storage/attachment/is-taken-from-a-dead-node-after-six-minutes
  level: must
  source: [UP:PV-DETACH, RM-2.1-17]
  given: a NotReady node that still reports a volume as in use although no pod needs it
  when: six minutes pass
  then: the volume is force-detached
  needs: [registered-nodes>=1, fast-time, disruption]
  runs_on: [sim, process]

- id: storage/attachment/is-taken-from-a-node-out-of-service
  level: must
  source: [UP:PV-OUT-OF-SERVICE]
  since: "1.28"
  given: a node that still reports a volume as in use although no pod needs it
  when: the taint node.kubernetes.io/out-of-service is added to the node
  then: the volume is detached without waiting for the node to unmount it
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: storage/claim/grows-with-its-volume
  level: must
  source: [UP:PV-14]
  given: a bound PersistentVolumeClaim whose StorageClass has allowVolumeExpansion
  when: the claim's storage request is increased
  then: the PersistentVolume and the claim report the new capacity, and no resize condition remains on the claim
  needs: [nodes>=1, default-storage-class]
  runs_on: [sim, process, remote]

- id: storage/claim/grows-only-where-its-class-allows-it
  level: must
  source: [UP:PV-14, UP:PV-03]
  given: a bound PersistentVolumeClaim whose StorageClass does not allow volume expansion
  when: the claim's storage request is increased
  then: the update is rejected with 403
  runs_on: [sim, process, remote]

- id: storage/claim/waits-for-whoever-lets-its-volume-grow
  level: must
  source: [UP:PV-14]
  basis: implementation
  given: a PersistentVolumeClaim for a CSI volume whose storage request has been increased
  when: the PersistentVolume is expanded, but its file system is not
  then: the claim gets an ExternalExpanding event, and its status.capacity keeps the old size
  runs_on: [sim, process, remote]

- id: storage/claim/gets-a-default-class-that-comes-later
  level: must
  source: [UP:PV-12]
  since: "1.28"
  given: a PersistentVolumeClaim without storageClassName, and one with an empty storageClassName
  when: a default StorageClass is created afterwards
  then: only the claim without storageClassName is assigned the default class
  needs: [alone]
  runs_on: [sim, process]

- id: storage/claim/names-who-is-to-make-its-volume
  level: must
  source: [UP:PV-PROVISIONER]
  since: "1.23"
  given: a StorageClass with an external provisioner
  when: a PersistentVolumeClaim of that class is created, and no PersistentVolume matches it
  then: the claim's storage-provisioner annotations are set to the provisioner's name
  runs_on: [sim, process, remote]

- id: storage/volume/is-deleted-by-whoever-made-it
  level: must
  source: [UP:PV-PROVISIONER, UP:PV-09]
  basis: implementation
  given: a CSI PersistentVolume with the reclaim policy Delete, bound to a claim
  when: the claim is deleted while the driver's provisioner is not running
  then: the volume's phase stays Released and does not become Failed
  runs_on: [sim, process, remote]

- id: storage/volume/lies-where-its-class-allows-it
  level: must
  source: [UP:PV-TOPOLOGY, UP:PV-08]
  given: a StorageClass with allowedTopologies, mountOptions and volumeBindingMode Immediate
  when: volumes are provisioned for claims that no pod uses yet
  then: each PersistentVolume has node affinity to an allowed topology, and has the class's mountOptions
  needs: [nodes>=2, default-storage-class]
  runs_on: [sim, process]

- id: storage/attributes/class-stays-while-a-claim-names-it
  level: must
  source: [UP:VAC-PROTECTION]
  since: "1.34"
  given: a VolumeAttributesClass that a PersistentVolumeClaim refers to
  when: the VolumeAttributesClass is deleted
  then: it stays Terminating until the claim is deleted
  runs_on: [sim, process, remote]

- id: storage/snapshot/has-no-kind-without-its-definitions
  level: should
  source: [UP:PV-SNAPSHOTS]
  given: a cluster without the snapshot.storage.k8s.io CRDs
  when: VolumeSnapshots are listed, and a PersistentVolumeClaim is created with a VolumeSnapshot as its dataSource
  then: the list request returns 404, and the claim stays Pending
  needs: [alone]
  runs_on: [sim, process]

- id: storage/driver/volume-comes-and-goes-with-its-claim
  level: must
  source: [UP:PV-PROVISIONER, UP:CSI-NODE, UP:PV-ATTACH]
  given: nodes that run a CSI driver, and a StorageClass for that driver
  when: a pod uses a claim of that class, and the pod and the claim are later deleted
  then: the pod runs with a volume provisioned by the driver; the volume is detached after the pod is deleted, and deleted after the claim is deleted
  needs: [nodes>=1, storage-driver]
  runs_on: [sim]

- id: storage/driver/volume-keeps-files-from-pod-to-pod
  level: must
  source: [UP:CSI-NODE, RM-1.2-20]
  given: a file that a pod wrote to a CSI volume
  when: the pod is deleted, and a new pod uses the same claim
  then: the new pod can read the file
  needs: [nodes>=1, storage-driver]
  runs_on: [sim]

- id: storage/driver/file-system-grows-while-a-pod-uses-it
  level: must
  source: [UP:PV-14, UP:CSI-NODE]
  given: a running pod with a CSI volume
  when: the claim's storage request is increased
  then: the claim reports the new capacity while the pod is running
  needs: [nodes>=1, storage-driver]
  runs_on: [sim]

- id: storage/driver/volume-may-be-a-part-of-its-pod
  level: must
  source: [UP:CSI-EPHEMERAL]
  basis: implementation
  since: "1.25"
  given: a CSIDriver whose volumeLifecycleModes includes Ephemeral
  when: a pod uses an inline CSI volume of that driver
  then: the pod can write to the volume, and no VolumeAttachment is created
  needs: [nodes>=1, storage-driver, alone]
  runs_on: [sim]
