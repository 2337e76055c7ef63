- id: documented/claim-fields/status-is-read-only
  then: A write to a volume or a claim does not set its status, and a new volume is Pending since its creation.
  steps:
    - create: PersistentVolume/${own}
      with: {status: {phase: Failed, message: mine, lastPhaseTransitionTime: "2001-01-01T00:00:00Z"}}
      has: {status: {phase: Pending, message: null}}
      expect: >-
        timestamp(self.status.lastPhaseTransitionTime) > timestamp(self.metadata.creationTimestamp) - duration('10s') &&
        timestamp(self.status.lastPhaseTransitionTime) < timestamp(self.metadata.creationTimestamp) + duration('10s')
      cites: "cf6b380504 c4665f33d7"
    - {update: "PersistentVolume/${own}", with: {status.message: mine}, has: {status.message: null}, cites: "cf6b380504"}
    - with: {spec.storageClassName: "${own}-none", status: {phase: Lost, capacity: {storage: 1Gi}}}
      has: {status: {phase: Pending, capacity: null}}
      cites: "a6acb50cf2"
      steps: [{create: PersistentVolumeClaim/a}, {update: PersistentVolumeClaim/a}]

- id: documented/claim-fields/name
  then: The name of a claim is a DNS subdomain.
  steps:
    - let: {a50: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa.}
    - let: {longest: "${a50}${a50}${a50}${a50}${a50}abc"}
      create: PersistentVolumeClaim
      dry: true
      with: {metadata.name: "${item}"}
      cites: "f812e184d7"
      steps:
        - {each: [0.a-b, "${longest}"], has: {metadata.name: "${item}"}}
        - {each: [A, a_b, -a, a., "${longest}d"], invalid: metadata.name}

- id: documented/claim-fields/status-keys
  then: The allocated resources of a claim and their states have the key storage, or keys with a prefix that is not reserved.
  steps:
    - {create: PersistentVolumeClaim/a}
    - update: PersistentVolumeClaim/a/status
      dry: true
      steps:
        - let: {field: allocatedResources, value: 1Gi}
          cites: "53dbaf1f85"
          steps: &keys
            - each: [storage, example.com/My_custom-resource.1]
              with: {"status.${field}": {"${item}": "${value}"}}
              has: {"status.${field}": {"${item}": "${value}"}}
            - each: [cpu, other, kubernetes.io/a, a.kubernetes.io/a]
              with: {"status.${field}": {"${item}": "${value}"}}
              invalid: status.${field}|status.allocatedResourceStatus
        - {let: {field: allocatedResourceStatuses, value: NodeResizePending}, cites: "58feb56b04", steps: *keys}
        - each: ["True", "False", Unknown]
          with: {status.conditions: [{type: Resizing, status: "${item}"}]}
          has: {status.conditions.Resizing.status: "${item}"}
          cites: "b103e9b718"

- id: documented/claim-fields/status-key-syntax
  then: The keys of the allocated resources of a claim, and of their states, have the syntax of label keys.
  steps:
    - {create: PersistentVolumeClaim/a}
    - update: PersistentVolumeClaim/a/status
      dry: true
      with: {"status.${field}": {"${item}": "${value}"}}
      steps:
        - let: {field: allocatedResources, value: 1Gi}
          cites: "663bf92b1b"
          steps: &syntax
            - {each: [example.com/A_b-c.1], has: {"status.${field}": {"${item}": "${value}"}}}
            - {each: [example.com/a b, example.com/-a, example.com/a/b], invalid: "status.${field}|status.allocatedResourceStatus"}
        - {let: {field: allocatedResourceStatuses, value: NodeResizePending}, cites: "9b62d5b08c", steps: *syntax}

- id: documented/claim-fields/data-sources
  then: The two data source fields are copied to each other, differ in the kinds they allow, and need a group for all but core kinds.
  steps:
    - create: PersistentVolumeClaim/a
      dry: true
      let:
        claim: {kind: PersistentVolumeClaim, name: b}
        snapshot: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: b}
        custom: {apiGroup: example.com, kind: Thing, name: b}
      steps:
        - each: ["${claim}", "${snapshot}"]
          has: {spec: {dataSource: "${item}", dataSourceRef: "${item}"}}
          cites: "29f9e24c7c e12c6d541e 1d2d9239ec d6633515ec f0d2fe7051"
          steps: [{with: {spec.dataSource: "${item}"}}, {with: {spec.dataSourceRef: "${item}"}}]
        - cites: "e12c6d541e 1d2d9239ec"
          steps:
            - {with: {spec.dataSourceRef: "${custom}"}, has: {spec.dataSourceRef: "${custom}"}}
            - {with: {spec.dataSource: "${custom}"}, has: {spec: {dataSource: null, dataSourceRef: null}}}
            - {with: {spec.dataSourceRef: {kind: Secret, name: b}}, invalid: spec.dataSourceRef}
        - {with: {spec.dataSourceRef: {kind: VolumeSnapshot, name: b}}, invalid: spec.dataSourceRef, cites: "f0d2fe7051 adcad418f6"}
        - note: with both fields, dataSource is validated instead of dropped
          with: {spec.dataSource: "${custom}", spec.dataSourceRef: "${custom}"}
          cites: "d6633515ec 9a9a5d3a3b"
          steps:
            - {has: {spec.dataSource: "${custom}"}}
            - {with: {spec.dataSource.apiGroup: null, spec.dataSourceRef.apiGroup: null}, invalid: spec.dataSource}

- id: documented/claim-fields/data-source-does-not-block-binding
  then: A claim with a data source that nothing can populate is bound to an existing volume.
  contradicts: "720dc377a6"
  correction: >-
    A new volume is provisioned only if a populator or provisioner handles the type. An existing volume that matches the claim is bound
    regardless of the data source.
  steps:
    - {create: "PersistentVolume/${own}"}
    - {create: PersistentVolumeClaim/a, with: {spec.dataSourceRef: {apiGroup: "${own}.example.com", kind: Thing, name: a}}}
    - {get: PersistentVolumeClaim/a, wait: 60s, has: {status.phase: Bound}}

- id: documented/claim-fields/limits-are-ignored
  then: The storage limit of a claim is no default for its request, and bounds neither the request nor the volume.
  contradicts: "4dfa15ae7c 52932401c3 354bf7d08a"
  correction: A claim must request storage. Its limit is no default for the request, can be lower than it, and has no effect on binding.
  steps:
    - create: PersistentVolumeClaim/a
      dry: true
      with: {spec.resources: {requests: null, limits: {storage: 1Gi}}}
      invalid: spec.resources
    - {create: "PersistentVolume/${own}"}
    - {create: PersistentVolumeClaim/a, with: {spec.resources.limits.storage: 1Mi}}
    - {get: PersistentVolumeClaim/a, wait: 60s, has: {status: {phase: Bound, capacity: {storage: 1Gi}}}}

- id: documented/claim-fields/request-can-be-lowered
  then: A raised request can be lowered again, as long as it stays above the capacity of the claim.
  steps:
    - {create: "StorageClass/${own}", from: {provisioner: "${own}.example.com", allowVolumeExpansion: true}}
    - {create: "PersistentVolume/${own}"}
    - {create: PersistentVolumeClaim/a}
    - {get: PersistentVolumeClaim/a, wait: 60s, has: {status.capacity.storage: 1Gi}}
    - {update: PersistentVolumeClaim/a, with: {spec.resources.requests.storage: 4Gi}, wait: true}
    - update: PersistentVolumeClaim/a
      with: {spec.resources.requests.storage: "${item}"}
      cites: "5a0a098472 78e09c303b"
      steps:
        - {each: [1Gi, 512Mi], dry: true, invalid: spec.resources.requests.storage}
        - {each: [2Gi, 1025Mi], has: {spec.resources.requests.storage: "${item}"}}

- id: documented/claim-fields/quota-counts-the-larger-size
  then: A quota counts the request of a claim or its allocated size, whichever is larger.
  steps:
    - {create: PersistentVolumeClaim/a}
    - {update: PersistentVolumeClaim/a/status, with: {status.allocatedResources.storage: 4Gi}}
    - {create: PersistentVolumeClaim/b, with: {spec.resources.requests.storage: 8Gi}}
    - {update: PersistentVolumeClaim/b/status, with: {status.allocatedResources.storage: 2Gi}}
    - {create: ResourceQuota/a, from: {spec: {hard: {requests.storage: 100Gi}}}}
    - {get: ResourceQuota/a, wait: 60s, has: {status.used: {requests.storage: 12Gi}}, cites: "53424378d6"}

- id: documented/claim-fields/attributes-class-selects-the-volume
  then: A claim gets a volume of the attributes class that it names, or one without a class, and its status shows which.
  since: "1.34"
  steps:
    - {create: "VolumeAttributesClass/${own}", from: {driverName: "${own}.example.com", parameters: {a: b}}}
    - {create: "PersistentVolume/${own}-gold", with: {spec.volumeAttributesClassName: "${own}"}}
    - {create: "PersistentVolume/${own}-${item}", each: [a, b], with: {spec.capacity.storage: 2Gi}}
    - {get: "PersistentVolume/${own}-${item}", each: [gold, a, b], wait: true, has: {status.phase: Available}}
    - {create: PersistentVolumeClaim/unset}
    - {create: PersistentVolumeClaim/empty, with: {spec.volumeAttributesClassName: ""}}
    - get: PersistentVolumeClaim/${item}
      each: [unset, empty]
      wait: 60s
      has: {status: {phase: Bound, capacity: {storage: 2Gi}, currentVolumeAttributesClassName: null}}
      cites: "f97eb86fc4 5b3cc5249f"
    - {create: "PersistentVolume/${own}-small", with: {spec.capacity.storage: 1Mi}}
    - {create: PersistentVolumeClaim/gold, with: {spec.volumeAttributesClassName: "${own}", spec.resources.requests.storage: 1Mi}}
    - get: PersistentVolumeClaim/gold
      wait: 60s
      has: {spec.volumeName: "${own}-gold", status.currentVolumeAttributesClassName: "${own}"}
      cites: "75babb0e16 7a92d31291"

- id: documented/claim-fields/attributes-class-can-change
  then: The attributes class of a bound claim and of its volume can change, and an infeasible change can be taken back.
  since: "1.34"
  steps:
    - {create: "VolumeAttributesClass/${own}-${item}", each: [silver, gold], from: {driverName: "${own}.example.com", parameters: {a: b}}}
    - {create: "PersistentVolume/${own}"}
    - {create: PersistentVolumeClaim/a}
    - {get: PersistentVolumeClaim/a, wait: 60s, has: {status.phase: Bound}}
    - &silver
      update: PersistentVolumeClaim/a
      with: {spec.volumeAttributesClassName: "${own}-silver"}
      has: {spec.volumeAttributesClassName: "${own}-silver"}
      cites: "5c94bcdc43 3c4fe63645"
    - update: PersistentVolumeClaim/a/status
      with: {status.modifyVolumeStatus: {status: Infeasible, targetVolumeAttributesClassName: "${own}-silver"}}
    - update: PersistentVolumeClaim/a
      with: {spec.volumeAttributesClassName: null}
      has: {spec.volumeAttributesClassName: null}
      cites: "3c4fe63645"
    - *silver
    - update: PersistentVolume/${own}
      each: [gold, silver]
      with: {spec.volumeAttributesClassName: "${own}-${item}"}
      has: {spec.volumeAttributesClassName: "${own}-${item}"}
      cites: "fa96ea4f49"
    - update: PersistentVolumeClaim/a/status
      with: {status: {currentVolumeAttributesClassName: "${own}-silver", modifyVolumeStatus: null}}
    - update: PersistentVolumeClaim/a
      with: {spec.volumeAttributesClassName: "${own}-gold"}
      has: {spec.volumeAttributesClassName: "${own}-gold"}
      cites: "5c94bcdc43 34ce8d664c 9ca80430e0"
    - update: PersistentVolumeClaim/a/status
      with: {status.modifyVolumeStatus: {status: Infeasible, targetVolumeAttributesClassName: "${own}-gold"}}
    - *silver

- id: documented/claim-fields/access-mode-abbreviations
  then: The table of volumes, which kubectl prints, abbreviates the access modes.
  steps:
    - each: [[ReadWriteOnce, RWO], [ReadOnlyMany, ROX], [ReadWriteMany, RWX], [ReadWriteOncePod, RWOP]]
      steps:
        - {create: "PersistentVolume/${own}-${item[1].lowerAscii()}", with: {spec.accessModes: ["${item[0]}"]}}
        - request: GET /api/v1/persistentvolumes/${own}-${item[1].lowerAscii()}
          accept: application/json;as=Table;g=meta.k8s.io;v=v1
          expect: item[1] in self.body.rows[0].cells
          cites: "2086bcf959 0035393043 08a66f6946 f4ac5370ad"
