# Storage and device objects for `kubeproof conform compare --fields`. No driver serves them.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: claim}
spec:
  storageClassName: none
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
  selector: {matchLabels: {tier: none}}
  dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: first}
status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, conditions: [{type: Resizing, status: "True"}]}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: kubeproof-compare-namespace-csi}
spec:
  storageClassName: unused
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  csi: {driver: example.test, volumeHandle: first, volumeAttributes: {tier: fast}, nodeStageSecretRef: {name: token, namespace: none}}
status: {phase: Available}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: kubeproof-compare-namespace-local}
spec:
  storageClassName: unused
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  local: {path: /mnt/none}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: example.test/pool, operator: In, values: [none]}]}]}}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: kubeproof-compare-namespace}
provisioner: example.test/none
parameters: {tier: fast}
volumeBindingMode: WaitForFirstConsumer
allowedTopologies: [{matchLabelExpressions: [{key: topology.kubernetes.io/zone, values: [east]}]}]
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttributesClass
metadata: {name: kubeproof-compare-namespace}
driverName: example.test
parameters: {tier: fast}
---
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: kubeproof-compare-namespace}
spec: {attachRequired: false, volumeLifecycleModes: [Persistent], tokenRequests: [{audience: vault, expirationSeconds: 3600}]}
---
apiVersion: storage.k8s.io/v1
kind: CSINode
metadata: {name: kubeproof-compare-namespace}
spec: {drivers: [{name: example.test, nodeID: first, topologyKeys: [example.test/zone], allocatable: {count: 5}}]}
---
apiVersion: storage.k8s.io/v1
kind: CSIStorageCapacity
metadata: {name: capacity}
storageClassName: none
capacity: 1Gi
nodeTopology: {matchLabels: {example.test/zone: east}}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: {name: kubeproof-compare-namespace}
spec: {attacher: example.test, nodeName: none, source: {persistentVolumeName: none}}
status: {attached: true, attachmentMetadata: {device: first}, detachError: {message: busy}}
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: {name: kubeproof-compare-namespace}
spec:
  selectors: [{cel: {expression: device.driver == "example.test"}}]
  config: [{opaque: {driver: example.test, parameters: {mode: fast}}}]
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: {name: devices}
spec:
  devices:
    requests:
    - {name: first, exactly: {deviceClassName: none, allocationMode: ExactCount, count: 1}}
    - {name: second, firstAvailable: [{name: any, deviceClassName: none}]}
    constraints: [{requests: [first], matchAttribute: example.test/model}]
status:
  allocation: {devices: {results: [{request: first, driver: example.test, pool: first, device: first}]}}
  reservedFor: [{resource: pods, name: none, uid: first}]
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: {name: devices}
spec:
  metadata: {labels: {app: none}}
  spec: {devices: {requests: [{name: first, exactly: {deviceClassName: none}}]}}
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata: {name: kubeproof-compare-namespace}
spec:
  driver: example.test
  nodeName: none
  pool: {name: first, generation: 1, resourceSliceCount: 1}
  devices: [{name: first, attributes: {model: {string: small}}, capacity: {memory: {value: 1Gi}}}]
