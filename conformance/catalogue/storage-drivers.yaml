# Storage classes, drivers, and how volumes come to nodes.

- id: storage/attachment/lasts-as-long-as-a-pod-needs-it
  level: must
  source: [UP:PV-ATTACH, UP:PV-ATTACHED, RM-2.1-17]
  given: a bound volume of a CSI driver
  when: a pod with its claim gets a node, and is deleted later
  then: a VolumeAttachment for the node exists as long as the pod; the node's status lists the volume once it is attached
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: storage/attachment/is-for-one-node-at-a-time
  level: must
  source: [UP:PV-ONE-NODE]
  given: a pod with a ReadWriteOnce volume of a CSI driver
  when: a pod on another node uses it as well
  then: the second pod gets an event that names the first, and the volume once the first is gone
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: storage/attachment/of-a-shared-volume-is-for-many-nodes
  level: must
  source: [UP:PV-ONE-NODE]
  given: a ReadWriteMany volume of a CSI driver
  when: pods on two nodes use it
  then: it is attached to both
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: storage/attachment/is-not-made-for-drivers-that-need-none
  level: must
  source: [UP:CSI-DRIVER-ATTACH]
  given: a CSIDriver with attachRequired false
  when: a pod uses a volume of it
  then: there is no VolumeAttachment
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: storage/attachment/stays-while-the-node-has-the-volume-mounted
  level: must
  source: [UP:PV-DETACH, RM-2.1-07]
  given: a node whose status.volumesInUse has a volume
  when: the pod that used the volume is deleted
  then: the volume stays attached until the node's status does not list it any more
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: storage/attachment/is-taken-from-a-dead-node-after-six-minutes
  level: must
  source: [UP:PV-DETACH, RM-2.1-17]
  given: a node that is not ready and has a volume mounted that no pod needs
  when: six minutes have passed
  then: the volume is detached
  needs: [registered-nodes>=1, fast-time, disruption]
  runs_on: [sim, process]

- id: storage/attachment/is-taken-from-a-node-out-of-service
  level: must
  source: [UP:PV-OUT-OF-SERVICE]
  since: "1.28"
  given: a node that has a volume mounted that no pod needs
  when: it gets the taint node.kubernetes.io/out-of-service
  then: the volume is detached immediately
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: storage/claim/grows-with-its-volume
  level: must
  source: [UP:PV-14]
  given: a bound claim whose class has allowVolumeExpansion
  when: it requests more storage
  then: volume and claim get the new size, and no condition says that the claim is still growing
  needs: [nodes>=1, default-storage-class]
  runs_on: [sim, process, remote]

- id: storage/claim/grows-only-where-its-class-allows-it
  level: must
  source: [UP:PV-14, UP:PV-03]
  given: a bound claim whose class does not have allowVolumeExpansion
  when: it requests more storage
  then: the change gets 403
  runs_on: [sim, process, remote]

- id: storage/claim/waits-for-whoever-lets-its-volume-grow
  level: must
  source: [UP:PV-14]
  given: a claim of a CSI driver's volume that requests more storage
  when: the volume has grown, and its file system has not
  then: an event says that an external controller is awaited, and the claim's capacity stays as it was
  runs_on: [sim, process, remote]

- id: storage/claim/gets-a-default-class-that-comes-later
  level: must
  source: [UP:PV-12]
  since: "1.28"
  given: a claim without a class, and one that wants none
  when: a default storage class is created
  then: the first claim gets it
  needs: [alone]
  runs_on: [sim, process]

- id: storage/claim/names-who-is-to-make-its-volume
  level: must
  source: [UP:PV-PROVISIONER]
  since: "1.23"
  given: a storage class with an external provisioner
  when: a claim of it finds no volume
  then: the claim's annotations name the provisioner
  runs_on: [sim, process, remote]

- id: storage/volume/is-deleted-by-whoever-made-it
  level: must
  source: [UP:PV-PROVISIONER, UP:PV-09]
  given: a volume of a CSI driver with the reclaim policy Delete, and its claim
  when: the claim is deleted while the driver's provisioner does not run
  then: the volume is Released, and does not fail
  runs_on: [sim, process, remote]

- id: storage/volume/lies-where-its-class-allows-it
  level: must
  source: [UP:PV-TOPOLOGY, UP:PV-08]
  given: a storage class with allowedTopologies and mountOptions
  when: volumes are made for claims before their pods exist
  then: they are in an allowed place, and have the mount options
  needs: [nodes>=2, default-storage-class]
  runs_on: [sim, process]

- id: storage/attributes/class-stays-while-a-claim-names-it
  level: must
  source: [UP:VAC-PROTECTION]
  since: "1.34"
  given: a VolumeAttributesClass that a claim names
  when: it is deleted
  then: it is Terminating until the claim is gone
  runs_on: [sim, process, remote]

- id: storage/snapshot/has-no-kind-without-its-definitions
  level: should
  source: [UP:PV-SNAPSHOTS]
  given: a cluster without the custom kinds of snapshot.storage.k8s.io
  when: snapshots are listed, and a claim wants to be filled from one
  then: the request gets 404, and the claim stays Pending
  needs: [alone]
  runs_on: [sim, process]

- id: storage/driver/volume-comes-and-goes-with-its-claim
  level: must
  source: [UP:PV-PROVISIONER, UP:CSI-NODE, UP:PV-ATTACH]
  given: nodes with a CSI driver, and a storage class of it
  when: a pod uses a claim of the class, and both are deleted later
  then: the pod runs with a volume of the driver, which is detached after the pod and deleted after the claim
  needs: [nodes>=1, storage-driver]
  runs_on: [sim]

- id: storage/driver/volume-keeps-files-from-pod-to-pod
  level: must
  source: [UP:CSI-NODE, RM-1.2-20]
  given: a file that a pod wrote to a volume of a CSI driver
  when: the pod is deleted and another uses the claim
  then: it finds the file
  needs: [nodes>=1, storage-driver]
  runs_on: [sim]

- id: storage/driver/file-system-grows-while-a-pod-uses-it
  level: must
  source: [UP:PV-14, UP:CSI-NODE]
  given: a running pod with a volume of a CSI driver
  when: its claim requests more storage
  then: the claim gets the new size while the pod runs
  needs: [nodes>=1, storage-driver]
  runs_on: [sim]

- id: storage/driver/volume-may-be-a-part-of-its-pod
  level: must
  source: [UP:CSI-EPHEMERAL]
  since: "1.25"
  given: a CSI driver with the lifecycle mode Ephemeral
  when: a pod has a volume of it without a claim
  then: the pod runs with it, and nothing is attached
  needs: [nodes>=1, storage-driver, alone]
  runs_on: [sim]
