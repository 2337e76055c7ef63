# Validation of PersistentVolumes, PersistentVolumeClaims and StorageClasses.

- id: validation/volumes/fields
  level: must
  source: [UP:RULE-VOLUME]
  given: PersistentVolumes with valid and invalid fields
  when: they are created with dryRun
  then: a volume must have a capacity and accessModes, and its nodeAffinity and other fields must be valid; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: PersistentVolume/a
      from: &volume {spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce]}}
      with: {spec.nfs: {server: a, path: /}}
      at: spec
      accepts:
        - with: {storageClassName: a.b}
      rejects:
        - {with: {capacity: {storage: null}}, invalid: capacity, cause: Required}
        - {with: {capacity: {storage: "0"}}, invalid: "capacity[storage]"}
        - {with: {accessModes: []}, invalid: accessModes, cause: Required}
        - {with: {accessModes: [WriteOnly]}, invalid: accessModes, cause: NotSupported}
        - {with: {accessModes: [ReadWriteOncePod, ReadWriteOnce]}, invalid: accessModes, cause: Forbidden}
        - {with: {storageClassName: A}, invalid: storageClassName}
        - {with: {persistentVolumeReclaimPolicy: Sell}, invalid: persistentVolumeReclaimPolicy, cause: NotSupported}
        - {with: {volumeMode: Tape}, invalid: volumeMode, cause: NotSupported}
        - {with: {nodeAffinity: {}}, invalid: nodeAffinity.required, cause: Required}
        - at: spec.nodeAffinity.required.nodeSelectorTerms[0].matchExpressions[0]
          with: {key: a, operator: In}
          invalid: values
          cause: Required

- id: validation/volumes/sources
  level: must
  source: [UP:RULE-VOLUME]
  given: PersistentVolumes with valid and invalid volume sources
  when: they are created with dryRun
  then: a volume must have exactly one source, with that source's required fields; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: PersistentVolume/a
      from: *volume
      at: spec
      steps:
        - cites: "29bda80023 4de4d80e62 6811a89812 6fb1c10c9c 90de2243e8 b0dd387e85 c85df6bde6 df22b650d3 f841eedda3"
          accepts:
            - with: {hostPath: {path: /data}}
            - with:
                local: {path: /data}
                nodeAffinity: {required: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: ["n"]}]}]}}
            - with: {csi: {driver: A.example.com, volumeHandle: a}}
            - with: {iscsi: {targetPortal: 192.0.2.1, lun: 1, iqn: &iqn "iqn.2001-04.com.example:storage"}}
        - cites: "09b574ae82 e80a6af433 fd4e455aed"
          rejects:
            - {with: {}, invalid: ., cause: Required}
            - {with: {hostPath: {path: /a}, nfs: {server: a, path: /}}, invalid: nfs, cause: Forbidden}
            - {with: {hostPath: {path: /a/../b}}, invalid: hostPath.path}
            - with: {hostPath: {path: /}, persistentVolumeReclaimPolicy: Recycle}
              invalid: persistentVolumeReclaimPolicy
              cause: Forbidden
            - {with: {local: {path: /data}}, invalid: nodeAffinity, cause: Required}
            - {with: {nfs: {server: a, path: b}}, invalid: nfs.path}
            - {with: {nfs: {path: /}}, invalid: nfs.server, cause: Required}
            - {with: {csi: {driver: a b, volumeHandle: a}}, invalid: csi.driver}
            - {with: {csi: {driver: a}}, invalid: csi.volumeHandle, cause: Required}
            - with: {csi: {driver: a, volumeHandle: a, nodePublishSecretRef: {name: a}}}
              invalid: csi.nodePublishSecretRef.namespace
              cause: Required
            - {with: {iscsi: {targetPortal: 192.0.2.1, iqn: a}}, invalid: iscsi.iqn}
            - {with: {iscsi: {targetPortal: 192.0.2.1, iqn: *iqn, lun: 256}}, invalid: iscsi.lun}
            - {with: {iscsi: {targetPortal: 192.0.2.1, iqn: *iqn, chapAuthSession: true}}, invalid: iscsi.secretRef, cause: Required}
            - {with: {fc: {targetWWNs: [a]}}, invalid: fc.lun, cause: Required}
            - {with: {fc: {lun: 1}}, invalid: fc.targetWWNs, cause: Required}
            - {with: {flexVolume: {driver: a/b, options: {x.k8s.io/a: b}}}, invalid: "flexVolume.options[x.k8s.io/a]"}

- id: validation/volumes/changes
  level: must
  source: [UP:RULE-VOLUME-UPDATE]
  given: a PersistentVolume
  when: valid and invalid updates are sent with dryRun
  then: the volume source and volumeMode are immutable; invalid updates are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - {create: "PersistentVolume/${own}", from: *volume, with: {spec: {hostPath: {path: /data}, storageClassName: kp-none}}}
    - patch: PersistentVolume/${own}
      accepts:
        - with: {spec.capacity.storage: 2Gi}
        - with: {spec.persistentVolumeReclaimPolicy: Delete}
      rejects:
        - {with: {spec.hostPath.path: /other}, invalid: spec.persistentvolumesource, cause: Forbidden}
        - {with: {spec.volumeMode: Block}, invalid: volumeMode}

- id: validation/claims/fields
  level: must
  source: [UP:RULE-CLAIM, UP:PV-16]
  given: PersistentVolumeClaims with valid and invalid fields
  when: they are created with dryRun
  then: a claim must have a storage request and accessModes, and dataSource and dataSourceRef must not conflict; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: PersistentVolumeClaim/a
      from: &claim {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
      at: spec
      accepts:
        - with: {dataSource: &source {kind: PersistentVolumeClaim, name: b}}
        - with: {dataSourceRef: {apiGroup: example.com, kind: Book, name: b}}
      rejects:
        - {with: {resources: null}, invalid: "resources[storage]", cause: Required}
        - {with: {resources: {requests: {storage: "-1"}}}, invalid: "resources[storage]"}
        - {with: {accessModes: []}, invalid: accessModes, cause: Required}
        - {with: {storageClassName: A}, invalid: storageClassName}
        - {with: {selector: {matchLabels: {a: b c}}}, invalid: selector.matchLabels}
        - {at: "spec.selector.matchExpressions[0]", with: {key: a, operator: In}, invalid: values, cause: Required}
        - {with: {dataSourceRef: {kind: ConfigMap, name: b}}, invalid: dataSourceRef}
        - {with: {dataSourceRef: {apiGroup: a b, kind: Book, name: b}}, invalid: dataSourceRef.apiGroup}
        - {with: {dataSource: *source, dataSourceRef: {kind: PersistentVolumeClaim, name: c}}, invalid: .}

- id: validation/claims/changes
  level: must
  source: [UP:RULE-CLAIM-UPDATE]
  given: an unbound PersistentVolumeClaim
  when: valid and invalid updates are sent with dryRun
  then: the storage request, storageClassName and volumeMode cannot be changed; invalid updates are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - {create: PersistentVolumeClaim/a, from: *claim, with: {spec.storageClassName: kp-none}}
    - patch: PersistentVolumeClaim/a
      accepts:
        - with: {metadata.labels.a: b}
      rejects:
        - {with: {spec.resources.requests.storage: 2Gi}, invalid: spec, cause: Forbidden, note: another size before it is bound}
        - {with: {spec.storageClassName: other}, invalid: spec, cause: Forbidden}
        - {with: {spec.volumeMode: Block}, invalid: volumeMode}

- id: validation/storageclasses/fields
  level: must
  source: [UP:RULE-CLASS, UP:PV-15]
  given: StorageClasses with valid and invalid fields
  when: they are created or updated with dryRun
  then: provisioner, parameters and allowedTopologies must be valid, and provisioner and parameters are immutable; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: StorageClass/a
      from: &class {provisioner: example.com/none}
      steps:
        - rejects:
            - {with: {provisioner: ""}, invalid: provisioner, cause: Required}
            - {with: {provisioner: a b}, invalid: provisioner}
            - {with: {reclaimPolicy: Recycle}, invalid: reclaimPolicy, cause: NotSupported}
            - {with: {volumeBindingMode: Never}, invalid: volumeBindingMode, cause: NotSupported}
            - {with: {parameters: {"": a}}, invalid: parameters}
        - at: allowedTopologies[0].matchLabelExpressions
          accepts:
            - with: [{key: zone, values: [a, b]}]
          rejects:
            - {with: [{key: zone, values: []}], invalid: "[0].values", cause: Required}
            - {with: [{key: zone, values: [a, a]}], invalid: "[0].values[1]", cause: Duplicate}
            - {with: [{key: a b, values: [a]}], invalid: "[0].key"}
            - {with: [{key: a, values: [a]}, {key: a, values: [b]}], invalid: "[1].key", cause: Duplicate}
    - {create: "StorageClass/${own}", from: *class}
    - patch: StorageClass/${own}
      rejects:
        - {with: {provisioner: example.com/other}, invalid: provisioner, cause: "*"}
        - {with: {parameters.a: b}, invalid: parameters, cause: "*"}

- id: validation/volumes/warnings
  level: must
  source: [UP:WARN-VOLUME]
  given: PersistentVolumes, PersistentVolumeClaims and StorageClasses that use deprecated annotations, labels or volume sources, or fractional byte values
  when: they are created with dryRun
  then: they are accepted, and the responses include warnings
  steps:
    - request: POST /api/v1/persistentvolumes?dryRun=All
      from: *volume
      with: {metadata.name: a, spec.hostPath.path: /data}
      status: 201
      steps:
        - has: {headers.warning: null}
        - with: &beta {metadata.annotations: {volume.beta.kubernetes.io/storage-class: a}}
          says: {headers.warning: deprecated since v1.8}
        - if: release >= 30
          with: {spec.persistentVolumeReclaimPolicy: Recycle}
          says: {headers.warning: The Recycle reclaim policy is deprecated}
        - {with: {spec.hostPath: null, spec.rbd: {monitors: [a], image: b}}, says: {headers.warning: "spec.rbd: deprecated in v1.28"}}
        - with: {spec.nodeAffinity.required.nodeSelectorTerms: [{matchExpressions: [{key: beta.kubernetes.io/os, operator: Exists}]}]}
          says: {headers.warning: beta.kubernetes.io/os is deprecated since v1.14}
    - request: POST /api/v1/namespaces/${ns}/persistentvolumeclaims?dryRun=All
      from: *claim
      with: {metadata.name: a}
      status: 201
      steps:
        - {with: {spec.resources.requests.storage: 1500m}, says: {headers.warning: fractional byte value}}
        - {with: *beta, says: {headers.warning: deprecated since v1.8}}
    - request: POST /apis/storage.k8s.io/v1/storageclasses?dryRun=All
      from: *class
      with: {metadata.name: a, allowedTopologies.0.matchLabelExpressions: [{key: failure-domain.beta.kubernetes.io/zone, values: [a]}]}
      status: 201
      says: {headers.warning: "allowedTopologies[0].matchLabelExpressions[0].key: deprecated since v1.17"}
