# Validation of the volumes of a pod, and of their use by its containers.

- id: validation/pods/volumes
  level: must
  source: [UP:POD-RULE-19]
  given: pods with valid and invalid volumes
  when: they are created with dryRun
  then: a volume must have a unique name and no more than one source, with that source's required fields; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Pod/a
      with: &named {spec.volumes: [{name: v}]}
      at: spec.volumes[0]
      steps:
        - accepts:
            - with: {}
            - with: {emptyDir: {medium: Memory, sizeLimit: "0"}}
            - with: {hostPath: {path: /a..b, type: DirectoryOrCreate}}
            - with: {secret: {secretName: a, optional: true}}
            - with: {persistentVolumeClaim: {claimName: a}}
        - cites: "62903e4f10"
          rejects:
            - {with: {name: null, emptyDir: {}}, invalid: name, cause: Required}
            - {with: {name: A, emptyDir: {}}, invalid: name}
            - {at: spec.volumes, with: [{name: v, emptyDir: {}}, {name: v, emptyDir: {}}], invalid: "[1].name", cause: Duplicate}
            - {with: {emptyDir: {}, configMap: {name: a}}, invalid: configMap, cause: Forbidden}
            - {with: {emptyDir: {sizeLimit: "-1"}}, invalid: emptyDir.sizeLimit, cause: Forbidden}
            - {with: {hostPath: {}}, invalid: hostPath.path, cause: Required}
            - {with: {hostPath: {path: /a/../b}}, invalid: hostPath.path}
            - {with: {hostPath: {path: /a, type: Pipe}}, invalid: hostPath.type, cause: NotSupported}
            - {with: {secret: {}}, invalid: secret.secretName, cause: Required}
            - {with: {configMap: {}}, invalid: configMap.name, cause: Required}
            - {with: {persistentVolumeClaim: {}}, invalid: persistentVolumeClaim.claimName, cause: Required}
            - note: the claim of the pod's own ephemeral volume
              at: spec.volumes
              with:
                - {name: v, persistentVolumeClaim: {claimName: a-e}}
                - name: e
                  ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: &size {requests: {storage: "1"}}}}}
              invalid: "[0].persistentVolumeClaim.claimName"
        - at: spec.volumes[0].ephemeral.volumeClaimTemplate.spec
          cites: "62903e4f10"
          rejects:
            - {with: {accessModes: [ReadWriteOnce]}, invalid: "resources[storage]", cause: Required}
            - {with: {accessModes: [ReadWriteOncePod, ReadWriteOnce], resources: *size}, invalid: accessModes, cause: Forbidden}

- id: validation/pods/files-of-volumes
  level: must
  source: [UP:POD-RULE-20]
  given: pods with valid and invalid items in configMap and downwardAPI volumes
  when: they are created with dryRun
  then: each item must have a source and a path that stays inside the volume; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Pod/a
      with: *named
      at: spec.volumes[0]
      accepts:
        - with: {configMap: {name: a, items: [{key: a, path: b/..c, mode: 511}]}}
        - with: {downwardAPI: {items: [{path: a, fieldRef: {fieldPath: metadata.labels}}]}}
        - with: {downwardAPI: {items: [{path: a, resourceFieldRef: {containerName: c, resource: limits.cpu}}]}}
    - create: Pod/a
      with: *named
      cites: "088a3c94d7 1245648807 656f445905 af2ead647b b2f1be0115 c303e6fac4 ca8f914385"
      steps:
        - with: {spec.volumes.0.configMap.name: a}
          at: spec.volumes[0].configMap.items[0]
          rejects:
            - {with: {path: a}, invalid: key, cause: Required}
            - {with: {key: a}, invalid: path, cause: Required}
            - {with: {key: a, path: /b}, invalid: path}
            - {with: {key: a, path: b/../../c}, invalid: path}
            - {with: {key: a, path: ..data}, invalid: path}
            - {with: {key: a, path: b, mode: 512}, invalid: mode}
        - at: spec.volumes[0].downwardAPI
          rejects:
            - {at: "spec.volumes[0].secret", with: {secretName: a, defaultMode: 512}, invalid: defaultMode}
            - {with: {items: [{fieldRef: {fieldPath: metadata.name}}]}, invalid: path, cause: Required}
            - {with: {items: [{path: a}]}, invalid: ., cause: Required}
            - {with: {items: [{path: a, fieldRef: {fieldPath: status.podIP}}]}, invalid: fieldRef.fieldPath, cause: NotSupported}
            - with: {items: [{path: a, resourceFieldRef: {resource: limits.cpu}}]}
              invalid: resourceFieldRef.containerName
              cause: Required

- id: validation/pods/projected-volumes
  level: must
  source: [UP:POD-RULE-21]
  given: pods with valid and invalid projected volumes
  when: they are created with dryRun
  then: each source must have only one type, and no two sources can project to the same path; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Pod/a
      with: *named
      at: spec.volumes[0].projected
      steps:
        - accepts:
            - with: {sources: [&a {configMap: {name: a, items: [{key: a, path: a}]}}, {configMap: {name: a, items: [{key: a, path: b}]}}]}
            - with: {sources: [{configMap: {name: a}}, {configMap: {name: a}}]}
            - with: {sources: [{serviceAccountToken: {path: a, expirationSeconds: 600}}]}
        - cites: "ebde0e561d"
          rejects:
            - {with: {sources: [*a, *a]}, invalid: .}
            - {with: {sources: [{configMap: {name: a}, secret: {name: a}}]}, invalid: "sources[0]", cause: Forbidden}
            - {with: {sources: [{secret: {}}]}, invalid: "sources[0].secret.name", cause: Required}
            - {with: {sources: [{serviceAccountToken: {}}]}, invalid: path, cause: Required}
            - with: {sources: [{serviceAccountToken: {path: a, expirationSeconds: 60}}]}
              invalid: sources[0].serviceAccountToken.expirationSeconds
            - {with: {sources: [], defaultMode: 512}, invalid: defaultMode}

- id: validation/pods/storage-volumes
  level: must
  source: [UP:POD-RULE-22]
  given: pods with valid and invalid storage volume sources such as nfs, iscsi, rbd and csi
  when: they are created with dryRun
  then: each source must have the fields that are required to access the storage; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Pod/a
      with: *named
      at: spec.volumes[0]
      steps:
        - cites: "bb62c25ac6"
          accepts:
            - with: {nfs: {server: a, path: /}}
            - with: {iscsi: {targetPortal: a, iqn: &iqn "iqn.2001-04.com.example:a", lun: 0}}
            - with: {csi: {driver: a.example.com}}
            - with: {rbd: {monitors: [a], image: b}}
        - rejects:
            - {with: {nfs: {path: /}}, invalid: nfs.server, cause: Required}
            - {with: {nfs: {server: a, path: b}}, invalid: nfs.path}
            - {with: {iscsi: {targetPortal: a, lun: 0}}, invalid: iscsi.iqn, cause: Required}
            - {with: {iscsi: {targetPortal: a, iqn: iqn.a, lun: 0}}, invalid: iscsi.iqn}
            - {with: {iscsi: {targetPortal: a, iqn: *iqn, lun: 256}}, invalid: iscsi.lun}
            - {with: {iscsi: {targetPortal: a, iqn: *iqn, lun: 0, chapAuthSession: true}}, invalid: iscsi.secretRef, cause: Required}
            - {with: {fc: {lun: 0}}, invalid: fc.targetWWNs, cause: Required}
            - {with: {fc: {targetWWNs: [a]}}, invalid: fc.lun, cause: Required}
            - {with: {csi: {}}, invalid: csi.driver, cause: Required}
            - {with: {csi: {driver: a b}}, invalid: csi.driver}
            - {with: {cephfs: {}}, invalid: cephfs.monitors, cause: Required}
            - {with: {azureFile: {secretName: a}}, invalid: azureFile.shareName, cause: Required}
            - {with: {flexVolume: {driver: a/b, options: {k8s.io/a: b}}}, invalid: "flexVolume.options[k8s.io/a]"}

- id: validation/pods/mounts
  level: must
  source: [UP:POD-RULE-23]
  given: pods with valid and invalid volumeMounts
  when: they are created with dryRun
  then: a mount must refer to one of the pod's volumes and have a unique mountPath, and its subPath must stay inside the volume; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Pod/a
      with: &volumes
        spec.volumes:
          - {name: v, emptyDir: {}}
          - {name: d, persistentVolumeClaim: {claimName: a}}
          - {name: e, persistentVolumeClaim: {claimName: b}}
      at: spec.containers[0].volumeMounts
      steps:
        - accepts:
            - with: [{name: v, mountPath: /a, subPath: b/..c}, {name: v, mountPath: "b:c", subPathExpr: $(A)b}]
            - with: [{name: v, mountPath: /a, mountPropagation: HostToContainer}]
        - cites: "0eb06e73ec 3a1b9d7d8d 8d418d4a9e a9b1c21c62 dcf2b78ec6"
          rejects:
            - {with: [{name: x, mountPath: /a}], invalid: "[0].name", cause: NotFound}
            - {with: [{name: v}], invalid: "[0].mountPath", cause: Required}
            - {with: [{name: v, mountPath: /a}, {name: d, mountPath: /a}], invalid: "[1].mountPath"}
            - {with: [{name: v, mountPath: /a, subPath: /b}], invalid: subPath}
            - {with: [{name: v, mountPath: /a, subPathExpr: ../b}], invalid: subPathExpr}
            - {with: [{name: v, mountPath: /a, subPath: b, subPathExpr: c}], invalid: "[0].subPathExpr"}
            - {with: [{name: v, mountPath: /a, mountPropagation: Bidirectional}], invalid: mountPropagation, cause: Forbidden}
            - {with: [{name: v, mountPath: /a, mountPropagation: Some}], invalid: mountPropagation, cause: NotSupported}
            - if: release >= 31
              with: [{name: v, mountPath: /a, recursiveReadOnly: Enabled}]
              invalid: recursiveReadOnly
              cause: Forbidden

- id: validation/pods/devices
  level: must
  source: [UP:POD-RULE-24]
  given: pods with valid and invalid volumeDevices
  when: they are created with dryRun
  then: a device must have a unique devicePath and refer to a claim-backed volume that is not also in volumeMounts; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Pod/a
      with: *volumes
      at: spec.containers[0].volumeDevices
      steps:
        - accepts:
            - with: [{name: d, devicePath: /a}, {name: e, devicePath: /b}]
        - cites: "528d0e037c"
          rejects:
            - {with: [{name: x, devicePath: /a}], invalid: "[0].name", cause: NotFound}
            - {with: [{name: v, devicePath: /a}], invalid: "[0].name", note: a volume that is not a claim}
            - {with: [{name: d}], invalid: "[0].devicePath", cause: Required}
            - {with: [{name: d, devicePath: /a/../b}], invalid: "[0].devicePath"}
            - {with: [{name: d, devicePath: /a}, {name: d, devicePath: /b}], invalid: "[1].name"}
            - {with: [{name: d, devicePath: /a}, {name: e, devicePath: /a}], invalid: "[1].devicePath"}
            - at: spec.containers[0]
              with: {volumeMounts: [{name: d, mountPath: /a}], volumeDevices: [{name: d, devicePath: /b}]}
              invalid: volumeDevices[0].name
