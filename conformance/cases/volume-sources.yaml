- id: documented/volume-sources/mode-range
  then: Every file mode of a volume lies between 0 and 511.
  steps:
    - create: Pod/a
      dry: true
      with:
        spec.volumes:
          - {name: c, configMap: {name: a, items: [{key: a, path: a}]}}
          - {name: s, secret: {secretName: a, items: [{key: a, path: a}]}}
          - {name: d, downwardAPI: {items: [{path: a, fieldRef: {fieldPath: metadata.name}}]}}
          - {name: p, projected: {sources: [{configMap: {name: a}}]}}
      steps:
        - let: {field: c.configMap.defaultMode}
          cites: "4d9f0c67d9"
          steps: &range
            - {each: [0, 511], with: {"spec.volumes.${field}": "${item}"}, has: {"spec.volumes.${field}": "${item}"}}
            - {each: [-1, 512], with: {"spec.volumes.${field}": "${item}"}, invalid: spec.volumes}
        - {let: {field: s.secret.defaultMode}, cites: "0f11cbaa42", steps: *range}
        - {let: {field: d.downwardAPI.defaultMode}, cites: "33214f05ec", steps: *range}
        - {let: {field: p.projected.defaultMode}, cites: "544f607b18", steps: *range}
        - {let: {field: c.configMap.items.0.mode}, cites: "150b020e56", steps: *range}
        - {let: {field: s.secret.items.0.mode}, cites: "150b020e56", steps: *range}
        - {let: {field: d.downwardAPI.items.0.mode}, cites: "f42d40f81c", steps: *range}

- id: documented/volume-sources/mode-notation
  then: A file mode can be octal or decimal in YAML, and only decimal in JSON.
  steps:
    - request: POST /api/v1/namespaces/${ns}/podtemplates?dryRun=All
      let:
        text: >-
          {"apiVersion": "v1", "kind": "PodTemplate", "metadata": {"name": "a"},
          "template": {"spec": {"containers": [{"name": "c", "image": "${image}"}], "volumes": [
          {"name": "c", "configMap": {"name": "a", "defaultMode": MODE, "items": [{"key": "a", "path": "a", "mode": MODE}]}},
          {"name": "s", "secret": {"secretName": "a", "defaultMode": MODE}},
          {"name": "d", "downwardAPI": {"defaultMode": MODE,
          "items": [{"path": "a", "mode": MODE, "fieldRef": {"fieldPath": "metadata.name"}}]}},
          {"name": "p", "projected": {"defaultMode": MODE, "sources": []}}]}}}
      cites: "6f92aae4d2 20e45010f3 a717dee412 9bb00a6b98 a055c3afd7 a70da75af4"
      steps:
        - each: [[yaml, "0440"], [yaml, "288"], [json, "288"]]
          type: application/${item[0]}
          body: "${item[0] == 'yaml' ? '# YAML\\n' : ''}${text.replace('MODE', item[1])}"
          has:
            body.template.spec.volumes:
              - configMap: {defaultMode: 288, items: [{mode: 288}]}
              - secret: {defaultMode: 288}
              - downwardAPI: {defaultMode: 288, items: [{mode: 288}]}
              - projected: {defaultMode: 288}
        - each: [0, 1, 2, 3, 4, 5]
          note: only one of the modes is octal
          body: ${text.replace('MODE', '288', item).replace('MODE', '0440', 1).replace('MODE', '288')}
          status: 400

- id: documented/volume-sources/item-paths
  then: The path of a projected file is relative, has no element "..", and does not begin with two dots.
  steps:
    - create: Pod/a
      dry: true
      with:
        spec.volumes:
          - {name: s, secret: {secretName: a, items: [{key: a, path: a}]}}
          - {name: d, downwardAPI: {items: [{path: a, fieldRef: {fieldPath: metadata.name}}]}}
          - name: p
            projected:
              sources: [{configMap: {name: a, items: [{key: a, path: c}]}}, {secret: {name: a, items: [{key: a, path: s}]}}]
      steps:
        - let: {field: s.secret}
          cites: "7026cdf02b"
          steps: &paths
            - each: [x/y, x..y, x/..y]
              with: {"spec.volumes.${field}.items.0.path": "${item}"}
              has: {"spec.volumes.${field}.items.0.path": "${item}"}
            - {each: [/x, x/../y, x/.., ../x, ..x], with: {"spec.volumes.${field}.items.0.path": "${item}"}, invalid: spec.volumes}
        - {let: {field: d.downwardAPI}, cites: "bdd76f883d 541642fd63", steps: *paths}
        - {let: {field: p.projected.sources.0.configMap}, cites: "b3e31adc9e", steps: *paths}
        - {let: {field: p.projected.sources.1.secret}, cites: "2be17eab32", steps: *paths}

- id: documented/volume-sources/source-needs-a-name
  then: A volume or projection with an empty name of its ConfigMap or Secret is rejected.
  contradicts: "346e800239 64e9eda1ba 4b3f7a91db"
  correction: The name is required. The API server rejects a pod whose volume or projection has an empty name here.
  steps:
    - create: Pod/a
      dry: true
      with:
        spec.volumes: [{name: c, configMap: {name: a}}, {name: p, projected: {sources: [{configMap: {name: a}}, {secret: {name: a}}]}}]
      steps:
        - {has: {metadata.name: a}}
        - each: [c.configMap, p.projected.sources.0.configMap, p.projected.sources.1.secret]
          with: {"spec.volumes.${item}.name": ""}
          invalid: spec.volumes

- id: documented/volume-sources/projection-may-be-empty
  then: A source of a projected volume can have no member, but not two.
  contradicts: "2f5f5a49a3"
  correction: At most one of these fields may be set. A source without any is accepted.
  steps:
    - create: Pod/a
      dry: true
      steps:
        - {with: {spec.volumes: [{name: p, projected: {sources: [{}]}}]}, has: {spec.volumes.p.projected.sources: [{}]}}
        - {with: {spec.volumes: [{name: p, projected: {sources: [{configMap: {name: a}, secret: {name: a}}]}}]}, invalid: spec.volumes}

- id: documented/volume-sources/unknown-fields
  then: A projection has no default mode of its own, and an NFS volume has no mount options.
  steps:
    - request: POST /api/v1/namespaces/${ns}/podtemplates?dryRun=All&fieldValidation=Strict
      body: {metadata: {name: a}, template: {spec: {containers: [{name: c, image: test}], volumes: ["${item}"]}}}
      steps:
        - each:
            - {name: v, projected: {defaultMode: 256, sources: [{configMap: {name: a}}, {secret: {name: a}}, {downwardAPI: {}}]}}
          status: 201
          cites: "6249a9bc1d"
        - each:
            - {name: v, projected: {sources: [{configMap: {name: a, defaultMode: 256}}]}}
            - {name: v, projected: {sources: [{secret: {name: a, defaultMode: 256}}]}}
            - {name: v, projected: {sources: [{downwardAPI: {defaultMode: 256}}]}}
            - {name: v, projected: {sources: [{defaultMode: 256, secret: {name: a}}]}}
          status: 400
          cites: "6249a9bc1d"
        - {each: [{name: v, nfs: {server: a.invalid, path: /a}}], status: 201}
        - each:
            - {name: v, nfs: {server: a.invalid, path: /a, mountOptions: [hard]}}
            - {name: v, nfs: {server: a.invalid, path: /a}, mountOptions: [hard]}
          status: 400
          cites: "b559c77a9c"

- id: documented/volume-sources/downward-resources
  then: A downward API file can also show ephemeral storage and huge pages.
  contradicts: "4ed63c7be6"
  correction: The requests and limits of CPU, memory, ephemeral storage and huge pages can be selected.
  steps:
    - create: Pod/a
      dry: true
      with: {spec.volumes: [{name: d, downwardAPI: {items: [{path: a, resourceFieldRef: {containerName: c, resource: "${item}"}}]}}]}
      steps:
        - {each: [limits.cpu, requests.memory, limits.ephemeral-storage, requests.hugepages-2Mi], has: {metadata.name: a}}
        - {each: [limits.example.com/a], invalid: spec.volumes}

- id: documented/volume-sources/huge-pages-medium
  then: The medium of an emptyDir can also be huge pages.
  contradicts: "d294668638"
  correction: The medium is empty, Memory, HugePages, or HugePages with a page size, such as HugePages-2Mi.
  steps:
    - create: Pod/a
      dry: true
      each: [HugePages, HugePages-2Mi]
      with:
        spec.volumes: [{name: v, emptyDir: {medium: "${item}"}}]
        spec.containers.c.resources.limits: {memory: 64Mi, hugepages-2Mi: 2Mi}
      has: {spec.volumes.v.emptyDir.medium: "${item}"}

- id: documented/volume-sources/defaults
  then: An emptyDir has no size limit, a hostPath has the empty type, and iSCSI has the interface "default", unless they are given.
  steps:
    - create: PodTemplate/a
      dry: true
      steps:
        - with: {template.spec.volumes: [{name: v, emptyDir: {}}]}
          has: {template.spec.volumes.v.emptyDir: {sizeLimit: null}}
          cites: "1b966d9e76"
        - with: {template.spec.volumes: [{name: v, hostPath: {path: /tmp/a}}]}
          cites: "04b414dcb4 132dbcfd58 e0ae777fac"
          steps:
            - {has: {template.spec.volumes.v.hostPath.type: ""}}
            - {with: {template.spec.volumes.v.hostPath.type: File}, has: {template.spec.volumes.v.hostPath.type: File}}
            - {with: {template.spec.volumes.v.hostPath.path: null}, invalid: "template.spec.volumes[0].hostPath.path"}
        - with: {template.spec.volumes: [{name: v, iscsi: &iscsi {targetPortal: a.invalid, iqn: "iqn.2001-04.com.example:a", lun: 0}}]}
          has: {template.spec.volumes.v.iscsi.iscsiInterface: default}
          cites: "12491a23ac"
    - create: PersistentVolume/${own}
      dry: true
      with: {spec.csi: null, spec.iscsi: *iscsi}
      has: {spec.iscsi.iscsiInterface: default}
      cites: "9d69570347"

- id: documented/volume-sources/fibre-channel
  then: A Fibre Channel volume has either identifiers, or targets with a LUN.
  steps:
    - create: PodTemplate/a
      dry: true
      with: {template.spec.volumes: [{name: v, fc: "${item}"}]}
      cites: "4cf27db6df"
      steps:
        - {each: [{wwids: [a]}, {targetWWNs: [a], lun: 1}], has: {template.spec.volumes.v.fc: "${item}"}}
        - {each: [{}, {lun: 1}, {targetWWNs: [a]}, {wwids: [a], targetWWNs: [a], lun: 1}], invalid: "template.spec.volumes[0].fc"}

- id: documented/volume-sources/recursive-read-only-excludes-propagation
  then: A recursively read-only mount has no mount propagation.
  steps:
    - each: [Enabled, IfPossible]
      let: {mode: "${item}"}
      create: PodTemplate/a
      dry: true
      with:
        template.spec.volumes: [{name: v, emptyDir: {}}]
        template.spec.containers.c.volumeMounts: [{name: v, mountPath: /v, readOnly: true}]
      cites: "49ed99629b 6e934cc05b"
      steps:
        - with: {template.spec.containers.c.volumeMounts.v.mountPropagation: HostToContainer}
          has: {metadata.name: a}
        - with: {template.spec.containers.c.volumeMounts.v: {recursiveReadOnly: "${mode}", mountPropagation: "${item}"}}
          steps:
            - {each: [null, None], has: {template.spec.containers.c.volumeMounts.v.recursiveReadOnly: "${mode}"}}
            - {each: [HostToContainer], invalid: "template.spec.containers[0].volumeMounts"}
            - each: [Bidirectional]
              with: {template.spec.containers.c.securityContext.privileged: true}
              invalid: "template.spec.containers[0].volumeMounts"

- id: documented/volume-sources/policy-against-git-repo
  then: An admission policy with the documented expression rejects pods with a gitRepo volume, and admits others.
  steps:
    - {create: Pod/a, dry: true, with: &git {spec.volumes: [{name: v, gitRepo: {repository: /none}}]}}
    - create: ValidatingAdmissionPolicy/${own}
      from:
        spec:
          matchConstraints:
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
            resourceRules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]
          validations: [{expression: "!has(object.spec.volumes) || !object.spec.volumes.exists(v, has(v.gitRepo))", reason: Forbidden}]
    - {create: "ValidatingAdmissionPolicyBinding/${own}", from: {spec: {policyName: "${own}", validationActions: [Deny]}}}
    - create: Pod/a
      dry: true
      cites: "aa1f8f4693 f7a6a0ee74"
      steps:
        - {with: *git, wait: true, status: 403}
        - {with: {spec.volumes: [{name: v, emptyDir: {}}]}, has: {metadata.name: a}}
        - {with: {spec.automountServiceAccountToken: false}, has: {metadata.name: a}}
