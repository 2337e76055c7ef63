- id: documented/csi-objects/driver-defaults
  then: A CSIDriver gets defaults for its flags and its lifecycle modes.
  steps:
    - create: CSIDriver/${own}
      dry: true
      from: {spec: {}}
      steps:
        - {has: {spec.podInfoOnMount: false}, cites: "8aa1c1196a"}
        - {has: {spec.requiresRepublish: false}, cites: "a19c56a12b"}
        - {expect: "!self.spec.?seLinuxMount.orValue(false)", cites: "5d04db44d2"}
        - {if: release >= 37, has: {spec.preventPodSchedulingIfMissing: false}, cites: "901bc83257"}
        - {with: {spec.volumeLifecycleModes: []}, has: {spec.volumeLifecycleModes: [Persistent]}, cites: "0a208194a5"}
        - each: [[Persistent], [Ephemeral], [Persistent, Ephemeral]]
          with: {spec.volumeLifecycleModes: "${item}"}
          has: {spec.volumeLifecycleModes: "${item}"}
          cites: "fdfc15191b"

- id: documented/csi-objects/driver-updates
  then: The attach flag and the lifecycle modes of a CSIDriver are immutable, and its other settings can change.
  steps:
    - {create: "CSIDriver/${own}", from: {spec: {}}}
    - update: CSIDriver/${own}
      dry: true
      steps:
        - {with: {spec.attachRequired: false}, invalid: "spec.attachedRequired|spec.attachRequired", cites: "fe7ef4e138"}
        - {with: {spec.volumeLifecycleModes: [Persistent, Ephemeral]}, invalid: spec.volumeLifecycleModes, cites: "6deec5916a"}
        - {with: {spec.fsGroupPolicy: File}, has: {spec.fsGroupPolicy: File}, cites: "d58bb427bf"}
        - {with: {spec.podInfoOnMount: true}, has: {spec.podInfoOnMount: true}, cites: "5aeabcd815"}
        - {with: {spec.storageCapacity: true}, has: {spec.storageCapacity: true}, cites: "ab61ad5632"}

- id: documented/csi-objects/driver-update-period
  then: The period for updates of a node's volume limit is at least ten seconds, and can change.
  since: "1.35"
  steps:
    - create: CSIDriver/${own}
      from: {spec: {nodeAllocatableUpdatePeriodSeconds: "${item}"}}
      cites: "d868127c1d 1c971c3fa6"
      steps:
        - {each: [9, 0, -1], dry: true, invalid: spec.nodeAllocatableUpdatePeriodSeconds}
        - {each: [10], has: {spec.nodeAllocatableUpdatePeriodSeconds: 10}}
    - update: CSIDriver/${own}
      with: {spec.nodeAllocatableUpdatePeriodSeconds: 60}
      has: {spec.nodeAllocatableUpdatePeriodSeconds: 60}
      cites: "e13b88e66b"

- id: documented/csi-objects/driver-tokens
  then: The token requests of a CSIDriver have different audiences, and tokens in secrets need a token request.
  steps:
    - create: CSIDriver/${own}
      dry: true
      from: {spec: {tokenRequests: [{audience: a}, {audience: ""}]}}
      steps:
        - {has: {spec.tokenRequests: [{audience: a}, {audience: ""}]}, cites: "b15a73457c"}
        - {each: [a, ""], with: {spec.tokenRequests.2: {audience: "${item}"}}, invalid: spec.tokenRequests, cites: "b15a73457c"}
        - if: release >= 35
          with: {spec.serviceAccountTokenInSecrets: true}
          cites: "d85d371377"
          steps:
            - {has: {spec.serviceAccountTokenInSecrets: true}}
            - each: [true, false]
              with: {spec: {tokenRequests: null, serviceAccountTokenInSecrets: "${item}"}}
              invalid: spec.serviceAccountTokenInSecrets

- id: documented/csi-objects/driver-name
  then: The name of a CSIDriver is a DNS subdomain, which can be longer than 63 characters.
  contradicts: "c1282e838a"
  correction: >-
    The name of a CSIDriver must be a DNS subdomain in lower case, with up to 253 characters. The limit of 63 characters applies where
    a volume names its driver.
  steps:
    - let: {long: "${own}.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}
      dry: true
      steps:
        - {create: "CSIDriver/${long}", from: {spec: {}}, has: {metadata.name: "${long}"}}
        - {create: "CSIDriver/${own}.A", from: {spec: {}}, invalid: metadata.name}
        - {create: "PersistentVolume/${own}", with: {spec.csi.driver: "${long}"}, invalid: spec.csi.driver}

- id: documented/csi-objects/volume-needs-a-driver
  then: A CSI volume names its driver.
  steps:
    - {create: "PersistentVolume/${own}", dry: true}
    - {create: "PersistentVolume/${own}", dry: true, with: {spec.csi.driver: null}, invalid: spec.csi.driver, cites: "d3af38ca08"}

- id: documented/csi-objects/node-drivers
  then: A driver in a CSINode needs a node ID, but no topology keys.
  steps:
    - create: CSINode/${own}
      dry: true
      from: {spec: {drivers: [{name: a.example.com, nodeID: a, topologyKeys: [example.com/zone]}]}}
      steps:
        - {each: [null, []], with: {spec.drivers.0.topologyKeys: "${item}"}, has: {spec.drivers.0.nodeID: a}, cites: "73dfcf5316"}
        - {with: {spec.drivers.0.nodeID: null}, invalid: "spec.drivers[0].nodeID", cites: "62800a978b"}

- id: documented/csi-objects/node-owns-its-csi-node
  then: The CSINode of a node that runs pods is owned by its Node.
  needs: [nodes]
  steps:
    - {create: Pod/a}
    - {get: Pod/a, wait: 60s, has: {status.phase: Running}, save: pod}
    - {get: "Node/${pod.spec.nodeName}", save: node}
    - get: CSINode/${pod.spec.nodeName}
      wait: true
      expect: self.metadata.ownerReferences.exists(o, o.kind == 'Node' && o.name == node.metadata.name && o.uid == node.metadata.uid)
      cites: "043beb80cd"

- id: documented/csi-objects/capacity-fields
  then: The name and the class of a CSIStorageCapacity are DNS subdomains, and its class and topology are immutable.
  steps:
    - let: {a50: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa.}
    - let: {longest: "${a50}${a50}${a50}${a50}${a50}abc"}
      create: CSIStorageCapacity
      from: {metadata: {name: a}, storageClassName: "${own}", nodeTopology: {matchLabels: {a: b}}}
      steps:
        - {dry: true, with: {metadata.name: "${longest}"}, has: {metadata.name: "${longest}"}, cites: "213ee0f682"}
        - {dry: true, each: ["${longest}d", A, a_b, a-], with: {metadata.name: "${item}"}, invalid: metadata.name, cites: "213ee0f682"}
        - dry: true
          with: {storageClassName: "${item}"}
          cites: "1548c14047"
          steps:
            - {each: ["${longest}"], has: {storageClassName: "${item}"}}
            - {each: ["", "${longest}d", A, a_b], invalid: storageClassName}
        - {has: {metadata.name: a}}
    - update: CSIStorageCapacity/a
      dry: true
      steps:
        - {with: {capacity: 1Gi}, has: {capacity: 1Gi}}
        - {with: {storageClassName: b}, invalid: storageClassName, cites: "dcf70dad07"}
        - {each: [null, {matchLabels: {a: c}}], with: {nodeTopology: "${item}"}, invalid: nodeTopology, cites: "c766b75571"}

- id: documented/csi-objects/attachment-source
  then: A VolumeAttachment has exactly one source.
  steps:
    - create: VolumeAttachment/${own}
      dry: true
      let: {inline: {accessModes: [ReadWriteOnce], csi: {driver: a.example.com, volumeHandle: a}}}
      from: {spec: {attacher: a.example.com, nodeName: "${own}", source: "${item}"}}
      cites: "ef434f0a60"
      steps:
        - {each: [{persistentVolumeName: "${own}"}, {inlineVolumeSpec: "${inline}"}], has: {spec.source: "${item}"}}
        - {each: [{}, {persistentVolumeName: "${own}", inlineVolumeSpec: "${inline}"}], invalid: spec.source}

- id: documented/csi-objects/attributes-class-parameters
  then: A VolumeAttributesClass has 1 to 512 parameters with keys that are not empty, and with 256 KiB in total.
  since: "1.34"
  steps:
    - let: {eight: [0, 1, 2, 3, 4, 5, 6, 7], x8: xxxxxxxx}
    - let: {x512: "${x8.replace('x', x8).replace('x', x8)}"}
    - let:
        half: ${x512.replace('x', x512.substring(256)).substring(1)}
        pairs: >-
          ${eight.map(a, eight.map(b, eight.map(c, '"k%d%d%d": "v"'.format([a, b, c])).join(',')).join(',')).join(',')}
    - create: VolumeAttributesClass/${own}
      dry: true
      from: {driverName: a.example.com}
      steps:
        - {with: {parameters: {a: b}}, has: {parameters: {a: b}}, cites: "f045a1b472"}
        - {each: [null, {}], with: {parameters: "${item}"}, invalid: parameters, cites: "f045a1b472"}
        - {with: {parameters: {"": b}}, invalid: parameters, cites: "6becfaf33f"}
        - {with: {parameters: {a: "${half}", b: "${half}"}}, expect: size(self.parameters) == 2, cites: "6becfaf33f 780e4cfa58"}
        - {with: {parameters: {a: "${half}", bb: "${half}"}}, invalid: parameters, cites: "6becfaf33f 780e4cfa58"}
    - request: POST /apis/storage.k8s.io/v1/volumeattributesclasses?dryRun=All
      body: '{"metadata": {"name": "${own}"}, "driverName": "a.example.com", "parameters": {${pairs}${item}}}'
      cites: "6becfaf33f"
      steps:
        - {each: [""], expect: size(self.body.parameters) == 512}
        - {each: [', "more": "v"'], status: 422}

- id: documented/csi-objects/attributes-class-is-immutable
  then: The driver and the parameters of a VolumeAttributesClass cannot change.
  since: "1.34"
  steps:
    - {create: "VolumeAttributesClass/${own}", from: {driverName: a.example.com, parameters: {a: b}}}
    - update: VolumeAttributesClass/${own}
      dry: true
      steps:
        - {with: {metadata.labels.a: b}, has: {metadata.labels.a: b}}
        - {with: {driverName: b.example.com}, invalid: driverName, cites: "f1c8862115"}
        - {each: [{a: c}, {c: d}], with: {parameters: "${item}"}, invalid: parameters, cites: "20bbe17d60 34ce8d664c"}

- id: documented/csi-objects/class-reclaim-policy
  then: The reclaim policy of a StorageClass is Delete by default, and cannot be Recycle.
  contradicts: "77baa696c2 82b3e88456 46fe4237e1"
  correction: A StorageClass has the reclaim policy Delete, which is the default, or Retain. Recycle is rejected for every provisioner.
  steps:
    - create: StorageClass/${own}
      dry: true
      from: {provisioner: kubernetes.io/host-path}
      steps:
        - {has: {reclaimPolicy: Delete}}
        - {with: {reclaimPolicy: Retain}, has: {reclaimPolicy: Retain}}
        - {with: {reclaimPolicy: Recycle}, invalid: reclaimPolicy}

- id: documented/csi-objects/mount-options-are-not-validated
  then: A StorageClass and a PersistentVolume accept any mount option.
  steps:
    - dry: true
      let: {options: ["no such option!", ro, rw]}
      cites: "39c2b32c30"
      steps:
        - {create: "StorageClass/${own}", from: {provisioner: example.com/a, mountOptions: "${options}"}, has: {mountOptions: "${options}"}}
        - {create: "PersistentVolume/${own}", with: {spec.mountOptions: "${options}"}, has: {spec.mountOptions: "${options}"}}
