# The kinds, scopes and resources of which the models of quotas and LimitRanges draw only a sample in each run.
- id: documented/quota-tables/object-counts
  then: A quota counts the ConfigMaps, Secrets, ReplicationControllers or quotas of its namespace, and admits none above its limit.
  steps:
    - let: {idle: {ReplicationController: {replicas: 0}}}
      with: {spec: "${idle[?item[0]].orValue(null)}"}
      status: 200
      steps:
        - each: [[ConfigMap, configmaps]]
          cites: "10e62f2de4"
          steps: &count
            - {create: "${item[0]}/first"}
            - {create: "ResourceQuota/${item[1]}", with: {spec: {replicas: null, hard: {"${item[1]}": "900"}}}}
            - get: ResourceQuota/${item[1]}
              wait: true
              expect: has(self.status.used) && int(self.status.used[item[1]]) > 0
            - {create: "${item[0]}/second", wait: true}
            - {list: "${item[0]}", save: all}
            - {patch: "ResourceQuota/${item[1]}", body: {spec: {hard: {"${item[1]}": "${string(size(all.items))}"}}}}
            - get: ResourceQuota/${item[1]}
              wait: true
              has: {status: {hard: &full {"${item[1]}": "${string(size(all.items))}"}, used: *full}}
            - {create: "${item[0]}/third", dry: true, wait: true, status: 403}
            - {patch: "ResourceQuota/${item[1]}", body: {spec: {hard: {"${item[1]}": "${string(size(all.items) + 1)}"}}}}
            - {create: "${item[0]}/third", dry: true, wait: true, status: 200}
        - {each: [[Secret, secrets]], cites: "55e3a9ddf2", steps: *count}
        - {each: [[ReplicationController, replicationcontrollers]], cites: "6ccabef2df", steps: *count}
        - {each: [[ResourceQuota, resourcequotas]], cites: "5ffb1ff7c0", steps: *count}

- id: documented/quota-tables/compute-resources-of-scopes
  then: A quota with a scope for deadlines or priorities tracks and limits pods, and their requests and limits of CPU and memory.
  leaveAlone: [resources, scheduling]
  steps:
    - {create: "PriorityClass/${own}", with: {value: 0}}
    - let:
        pod:
          schedulerName: ${own}
          containers: [{name: c, image: test, resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {cpu: 20m, memory: 32Mi}}}]
        plenty: {pods: "9", cpu: "9", memory: 9Gi, requests.cpu: "9", requests.memory: 9Gi, limits.cpu: "9", limits.memory: 9Gi}
      status: 200
      steps:
        - let:
            name: endless
            scope: {scopeName: NotTerminating, operator: Exists}
            fields: {}
          cites: "ca91f526f5 a772ac2ee0 3de11fd3b3 a9855d823b 595489a057 504f007351 7c71a2583e"
          steps: &limit
            - {create: "Pod/${name}", with: &member {spec: "${pod}", spec.activeDeadlineSeconds: "${fields.?deadline.orValue(null)}",
               spec.priorityClassName: "${fields.?class.orValue(null)}"}, wait: true, save: made}
            - {expect: size(made.spec.containers) == 1 && !has(made.spec.initContainers),
               otherwise: "the pod has further containers, which admission may have added", setting: mutating-admission}
            - {create: "ResourceQuota/${name}", with: {spec: {hard: "${plenty}", scopeSelector: {matchExpressions: ["${scope}"]}}}}
            - get: ResourceQuota/${name}
              wait: true
              save: quota
              has:
                status.used:
                  {pods: "1", cpu: 10m, memory: 16Mi, requests.cpu: 10m, requests.memory: 16Mi, limits.cpu: 20m, limits.memory: 32Mi}
            - each: [pods, cpu, memory, requests.cpu, requests.memory, limits.cpu, limits.memory]
              steps:
                - {patch: "ResourceQuota/${name}", body: {spec: {hard: {"${item}": "${quota.status.used[item]}"}}}}
                - {create: Pod/more, with: *member, dry: true, wait: true, status: 403}
                - {patch: "ResourceQuota/${name}", body: {spec: {hard: "${plenty}"}}}
                - {create: Pod/more, with: *member, dry: true, wait: true, status: 200}
        - let: {name: ending, scope: {scopeName: Terminating, operator: Exists}, fields: {deadline: 100000}}
          cites: "15b5ac768f 5816752c42 d51916b350 585cff36f9 dfd92c2b8a a8d66b923a f7639e7bef"
          steps: *limit
        - let: {name: classed, scope: {scopeName: PriorityClass, operator: In, values: ["${own}"]}, fields: {class: "${own}"}}
          cites: "ebe99a2849 5d120c9185 2b01be736d 9ec979e7df e86760f170 75cae9dd12 45103aec97"
          steps: *limit

- id: documented/quota-tables/defaults-satisfy-a-quota
  then: A quota for limits rejects a pod without them, until a LimitRange supplies defaults.
  leaveAlone: [resources]
  steps:
    - create: Pod/a
      dry: true
      expect: self.spec.containers.all(c, !has(c.resources.limits))
      otherwise: a container has limits, which admission may have added
      setting: mutating-admission
    - {create: ResourceQuota/q, with: {spec.hard: {limits.cpu: "9", limits.memory: 9Gi}}}
    - {get: ResourceQuota/q, wait: true, expect: has(self.status.used)}
    - cites: "b4584fecfa f319dfcb0c"
      steps:
        - {create: Pod/a, dry: true, wait: true, status: 403}
        - {create: LimitRange/l, with: {spec.limits: [{type: Container, default: &defaults {cpu: 100m, memory: 64Mi}}]}, status: 200}
        - {create: Pod/a, wait: 60s, has: {spec.containers.c.resources.limits: *defaults}}

- id: documented/quota-tables/volume-attributes-classes
  then: A claim counts for the quotas that select its wanted, its current or its target VolumeAttributesClass, and for no other.
  since: "1.34"
  steps:
    - {create: "PersistentVolume/${own}", with: {spec.volumeAttributesClassName: "${own}-current"}}
    - {create: PersistentVolumeClaim/a, with: {spec: {volumeName: "${own}", volumeAttributesClassName: "${own}-current"}}}
    - {get: PersistentVolumeClaim/a, wait: 60s, has: {status: {phase: Bound, currentVolumeAttributesClassName: "${own}-current"}}}
    - {update: PersistentVolumeClaim/a, with: {spec.volumeAttributesClassName: "${own}-wanted"}}
    - patch: PersistentVolumeClaim/a/status
      body: {status: {modifyVolumeStatus: {status: Pending, targetVolumeAttributesClassName: "${own}-target"}}}
    - each: [wanted, current, target, other]
      create: ResourceQuota/${item}
      with:
        spec.hard: {persistentvolumeclaims: "2", requests.storage: 3Gi}
        spec.scopeSelector.matchExpressions: [{scopeName: VolumeAttributesClass, operator: In, values: ["${own}-${item}"]}]
    - wait: true
      cites: "1c849543fe 46d60c6a7a"
      steps:
        - get: ResourceQuota/wanted
          has: &charged {status.used: {persistentvolumeclaims: "1", requests.storage: 1Gi}}
          cites: "a9d0db07cf"
        - {get: ResourceQuota/current, has: *charged, cites: "a808f72aeb"}
        - {get: ResourceQuota/target, has: *charged, cites: "6c718a54dc"}
        - {get: ResourceQuota/other, has: {status.used: {persistentvolumeclaims: "0", requests.storage: "0"}}}
    - with: {spec.volumeAttributesClassName: "${own}-wanted"}
      wait: true
      cites: "e3a36fd306 dddb2d3b36 f0cecf47db"
      steps:
        - {create: PersistentVolumeClaim/b, dry: true, with: {spec.resources.requests.storage: 3Gi}, status: 403}
        - {create: PersistentVolumeClaim/b, status: 200}
        - {create: PersistentVolumeClaim/c, dry: true, status: 403}
        - {create: PersistentVolumeClaim/c, dry: true, with: {spec.volumeAttributesClassName: "${own}-other"}, status: 200}

- id: documented/quota-tables/devices-of-a-class
  then: A quota limits the number of devices that the claims of its namespace request from a DeviceClass.
  since: "1.34"
  steps:
    - {create: ResourceQuota/q, with: {spec.hard: {"${own}.deviceclass.resource.k8s.io/devices": "4"}}}
    - {get: ResourceQuota/q, wait: true, expect: has(self.status.used)}
    - each: [[a, "${own}", 3, 200], [b, "${own}-other", 2, 200]]
      <<: &claim
        create: ResourceClaim/${item[0]}
        with: {spec.devices.requests: [{name: a, exactly: {deviceClassName: "${item[1]}", count: "${item[2]}"}}]}
        wait: true
        status: ${item[3]}
        cites: "75d3b838db"
    - {<<: *claim, each: [[c, "${own}", 2, 403], [c, "${own}", 1, 200]], dry: true}

- id: documented/quota-tables/other-resources-leave-best-effort
  then: A pod that asks only for storage and devices has the class BestEffort.
  leaveAlone: [resources]
  steps:
    - create: Pod/a
      dry: true
      steps:
        - {has: {status.qosClass: BestEffort},
           otherwise: "the pod is not BestEffort, as when admission adds resources", setting: mutating-admission}
        - with: {spec.containers.c.resources: {requests: &other {ephemeral-storage: 1Mi, kubeproof.test/device: "1"}, limits: *other}}
          has: {status.qosClass: BestEffort}
          cites: "3a7ec45375"

- id: documented/quota-tables/guaranteed-at-pod-level
  then: A pod with amounts of its own is Guaranteed only if it has equal requests and limits for both CPU and memory.
  since: "1.34"
  leaveAlone: [resources]
  steps:
    - create: Pod/a
      dry: true
      steps:
        - {has: {status.qosClass: BestEffort},
           otherwise: "the pod is not BestEffort, as when admission adds resources", setting: mutating-admission}
        - with: {spec.resources: {requests: &amounts {cpu: 100m, memory: 64Mi}, limits: *amounts}}
          steps:
            - {expect: has(self.spec.resources),
               otherwise: "the pod's own resources are dropped, as when pod-level resources are turned off",
               setting: feature-gate/PodLevelResources}
            - {has: {status.qosClass: Guaranteed}, cites: "379e4bffd1 7c26b84b98"}
            - each: [{limits: {memory: 128Mi}}, {limits: {memory: null}}, {limits: {memory: null}, requests: {memory: null}}]
              with: {spec.resources: "${item}"}
              has: {status.qosClass: Burstable}
              cites: "379e4bffd1"
            - each: [{limits: {cpu: 200m}}, {limits: {cpu: null}}, {limits: {cpu: null}, requests: {cpu: null}}]
              with: {spec.resources: "${item}"}
              has: {status.qosClass: Burstable}
              cites: "7c26b84b98"
