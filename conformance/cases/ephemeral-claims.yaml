- id: documented/ephemeral-claims/template-validation
  then: An ephemeral volume needs a template with only labels and annotations as metadata, and its claim needs a valid name.
  steps:
    - let: {a50: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa.}
    - create: Pod
      dry: true
      with: &pod
        metadata.name: a
        spec.volumes:
          - name: v
            ephemeral:
              volumeClaimTemplate: {spec: {storageClassName: "${own}", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
      steps:
        - {with: {metadata.name: "${a50}${a50}${a50}${a50}${a50}a"}, expect: size(self.metadata.name) == 251, cites: "6c15fecf92"}
        - {with: {metadata.name: "${a50}${a50}${a50}${a50}${a50}ab"}, invalid: spec.volumes, cites: "6c15fecf92"}
        - {with: {spec.volumes.v.ephemeral.volumeClaimTemplate: null}, invalid: spec.volumes, cites: "bfdff9a018"}
        - with: {spec.volumes.v.ephemeral.volumeClaimTemplate.metadata: "${item}"}
          cites: "0a3df56812"
          steps:
            - {each: [{labels: {a: b}, annotations: {a: b}}], has: {spec.volumes.v.ephemeral.volumeClaimTemplate.metadata: "${item}"}}
            - each:
                - {name: a}
                - {generateName: a}
                - {namespace: a}
                - {uid: a}
                - {resourceVersion: "1"}
                - {generation: 1}
                - {finalizers: [kubeproof.test/a]}
                - {ownerReferences: [{apiVersion: v1, kind: Pod, name: a, uid: a}]}
              invalid: spec.volumes

- id: documented/ephemeral-claims/template-is-copied
  then: The claim of an ephemeral volume gets the labels, the annotations and every field of the template.
  steps:
    - let:
        wanted:
          metadata: {labels: {a: b}, annotations: {c: d}}
          spec:
            storageClassName: ${own}
            accessModes: [ReadWriteOnce, ReadOnlyMany]
            resources: {requests: {storage: 1Gi}, limits: {storage: 2Gi}}
            selector: {matchLabels: {e: f}}
            volumeName: ${own}
            volumeMode: Block
            dataSource: {kind: PersistentVolumeClaim, name: b}
            dataSourceRef: {kind: PersistentVolumeClaim, name: b}
            volumeAttributesClassName: "${release >= 34 ? dyn(own) : null}"
    - cites: "f1d0f7298a 068c00f29d 99235a92b3"
      steps:
        - {create: Pod/a, with: {spec.volumes: [{name: v, ephemeral: {volumeClaimTemplate: "${wanted}"}}]}, has: {metadata.name: a}}
        - {get: PersistentVolumeClaim/a-v, wait: true, has: {metadata: "${wanted.metadata}", spec: "${wanted.spec}"}}

- id: documented/ephemeral-claims/claim-is-not-reconciled
  then: The template cannot change, and Kubernetes does not undo changes to the claim, whose status shows its volume.
  steps:
    - {create: "PersistentVolume/${own}"}
    - create: Pod/a
      with: [*pod, {spec.volumes.v.ephemeral.volumeClaimTemplate.metadata.labels.a: b, spec.schedulingGates: [{name: example.com/a}]}]
    - get: PersistentVolumeClaim/a-v
      wait: 60s
      has: {spec.volumeName: "${own}", status: {phase: Bound, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce]}}
      cites: "ff5cbcdc72 8ed41d28e1"
    - update: Pod/a
      dry: true
      with: {spec.volumes.v.ephemeral.volumeClaimTemplate.metadata.labels.a: c}
      invalid: spec
      cites: "edd3028a0d"
    - {update: PersistentVolumeClaim/a-v, with: {metadata.labels.a: mine}}
    - {update: Pod/a, with: {metadata.labels.touched: "true"}}
    - {get: PersistentVolumeClaim/a-v, stays: 2s, has: {metadata.labels.a: mine}, cites: "edd3028a0d"}

- id: documented/ephemeral-claims/binding-waits-for-the-pod
  then: With delayed binding, the claim of an ephemeral volume is bound when its pod is scheduled.
  needs: [nodes]
  steps:
    - &driver {create: "CSIDriver/${own}.example.com", from: {spec: {attachRequired: false}}}
    - {create: "StorageClass/${own}", from: {provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer}}
    - {create: "PersistentVolume/${own}"}
    - {create: Pod/a, with: [*pod, {spec.schedulingGates: [{name: example.com/a}]}]}
    - {get: PersistentVolumeClaim/a-v, wait: true, stays: 2s, has: {spec.volumeName: null}, cites: "8ed41d28e1 a8778cf7aa"}
    - {update: Pod/a, with: {spec.schedulingGates: null}}
    - {get: PersistentVolumeClaim/a-v, wait: 60s, has: {spec.volumeName: "${own}"}, cites: "8ed41d28e1 be5d9d6691"}

- id: documented/ephemeral-claims/unrelated-claim-blocks-the-pod
  then: A claim that the pod does not own is left alone and blocks the pod, until it is deleted or gets the pod as its owner.
  needs: [nodes]
  steps:
    - *driver
    - {create: "PersistentVolume/${own}-${item}", each: [a, b, c]}
    - {create: "PersistentVolumeClaim/${item}-v", each: [a, b], with: {spec.resources.requests.storage: 1Mi}}
    - {get: "PersistentVolumeClaim/${item}-v", each: [a, b], wait: 60s, has: {status.phase: Bound}, save: old}
    - {create: Pod/a, with: *pod, save: first}
    - {create: Pod, with: [*pod, {metadata.name: b}], save: second}
    - get: Pod/${item}
      each: [a, b]
      wait: true
      stays: 1s
      has: {status.conditions.PodScheduled.status: "False"}
      cites: "06d0eb41f5 ccaeb06ee8 d225013411"
    - get: PersistentVolumeClaim/b-v
      has: {metadata: {uid: "${old.metadata.uid}", ownerReferences: null, deletionTimestamp: null}}
      expect: self.spec == old.spec
      cites: "91fe883f5c"
    - update: PersistentVolumeClaim/a-v
      with: {metadata.ownerReferences: [{apiVersion: v1, kind: Pod, name: a, uid: "${first.metadata.uid}", controller: true}]}
    - {get: Pod/a, wait: 60s, has: {status.conditions.PodScheduled.status: "True"}, cites: "ccaeb06ee8 d225013411"}
    - {delete: PersistentVolumeClaim/b-v}
    - {get: Pod/b, wait: 90s, has: {status.conditions.PodScheduled.status: "True"}, cites: "06d0eb41f5"}

- id: documented/ephemeral-claims/needs-no-right-to-claims
  then: A user who may create only pods gets a claim through an ephemeral volume.
  steps:
    - {create: Role/a, from: {rules: [{apiGroups: [""], resources: [pods], verbs: [create]}]}}
    - create: RoleBinding/a
      from: {roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: a}, subjects: [{kind: User, name: "${own}"}]}
    - {create: Pod/a, as: {user: "${own}"}, with: *pod, wait: true, has: {metadata.name: a}, cites: "e17adfae16"}
    - {create: PersistentVolumeClaim/b, as: {user: "${own}"}, dry: true, status: 403}
    - {get: PersistentVolumeClaim/a-v, wait: true, has: {metadata.ownerReferences.0.name: a}, cites: "e17adfae16"}

- id: documented/ephemeral-claims/quota-applies
  then: The claim of an ephemeral volume is not created while the quota forbids it.
  steps:
    - {create: ResourceQuota/a, from: {spec: {hard: {persistentvolumeclaims: "0"}}}}
    - {get: ResourceQuota/a, wait: true, has: {status.used.persistentvolumeclaims: "0"}}
    - {create: PersistentVolumeClaim/b, dry: true, wait: true, status: 403}
    - {create: Pod/a, with: *pod}
    - {get: PersistentVolumeClaim/a-v, stays: 2s, status: 404, cites: "b5b889be99"}
    - {update: ResourceQuota/a, with: {spec.hard.persistentvolumeclaims: "1"}}
    - {get: ResourceQuota/a, wait: 90s, has: {status.used.persistentvolumeclaims: "1"}, cites: "b5b889be99"}
