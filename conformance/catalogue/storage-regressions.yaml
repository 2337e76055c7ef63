# Behaviours that a bug of the upstream controller manager or scheduler has broken.

- id: storage/volume/finds-its-node-by-the-hostname-label
  level: must
  source: ["UP:SCH-NODEAFFINITY", "https://github.com/kubernetes/kubernetes/pull/125398"]
  given: a bound PersistentVolume with node affinity to the label kubernetes.io/hostname of a node that has another name
  when: a pod uses the volume
  then: the pod is scheduled on that node
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: storage/volume/of-a-driver-waits-for-it-when-released
  level: should
  source: ["UP:PV-PROVISIONER", "https://github.com/kubernetes/kubernetes/pull/125767"]
  given: a statically provisioned CSI volume with the reclaim policy Delete, whose driver is not running
  when: its claim is deleted
  then: the volume's phase stays Released, and does not become Failed
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: storage/claim/needs-the-same-attributes-class
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/staging/src/k8s.io/component-helpers/storage/volume/pv_helpers.go"]
  since: "1.34"
  given: a small PersistentVolume with a VolumeAttributesClass, and a large one without
  when: a claim without that class is created, and then one with it
  then: each is bound to the volume with the same volumeAttributesClassName
  runs_on: [sim, process, remote]

- id: storage/claim/takes-a-reserved-volume-of-another-class
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/staging/src/k8s.io/component-helpers/storage/volume/pv_helpers.go"]
  given: a PersistentVolume whose claimRef names a claim
  when: that claim is created with another StorageClass and without a volumeName
  then: the two are bound
  runs_on: [sim, process, remote]

- id: storage/volume/records-who-reserved-it
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/staging/src/k8s.io/component-helpers/storage/volume/pv_helpers.go"]
  given: a PersistentVolume whose claimRef names a claim, and one without a claimRef
  when: both are bound
  then: only the second has the annotation pv.kubernetes.io/bound-by-controller
  runs_on: [sim, process, remote]

- id: storage/volume/keeps-no-invalid-attributes-class
  level: should
  source: ["https://kubernetes.io/docs/concepts/storage/volume-attributes-classes/"]
  given: a PersistentVolume whose volumeAttributesClassName is the empty string
  when: it is created
  then: the request is rejected with 422 Invalid, or the field is dropped because its feature is disabled
  runs_on: [sim, process, remote]
