- id: documented/placement-over-time/toleration-seconds
  then: A pod is evicted when its tolerationSeconds have passed since the taint was added, unless the taint has been removed by then.
  needs: [disruption, nodes]
  leaveAlone: [scheduling]
  steps:
    - each: [kept, removed]
      steps:
        - create: Node/${own}-${item}
          from: &machine
            metadata: {labels: {kubeproof.test/case: "${own}", node.kubernetes.io/exclude-from-external-load-balancers: ""}}
            spec: {taints: [&own {key: kubeproof.test/case, effect: NoSchedule}]}
            status:
              capacity: {cpu: "64", memory: 64Gi, ephemeral-storage: 64Gi, pods: "100"}
              conditions: [{type: Ready, status: "True"}]
        - create: Pod/${item}
          with:
            spec.nodeName: ${own}-${item}
            spec.tolerations: [{key: kubeproof.test/leave, operator: Exists, effect: NoExecute, tolerationSeconds: 12}]
    - {create: Pod/witness, with: {spec.nodeName: "${own}-removed"}}
    - {sleep: 3s, note: the period must not begin with the creation of the pod}
    - {let: {began: "${now}"}, expect: "true"}
    - each: [removed, kept]
      patch: Node/${own}-${item}
      body: {spec: {taints: [*own, {key: kubeproof.test/leave, effect: NoExecute}]}}
    - {get: Pod/witness, wait: true, expect: "has(self.metadata.deletionTimestamp)", note: the controller has seen the taint}
    - {patch: "Node/${own}-removed", body: {spec: {taints: [*own]}}}
    - {expect: "timestamp(now) - timestamp(began) < duration('8s')", inconclusive: the cluster was too slow to remove the taint in time}
    - cites: "aca59313a1 c7e92670bb 02cd918ac6"
      steps:
        - {get: Pod/kept, wait: 30s, expect: "has(self.metadata.deletionTimestamp)"}
        - {expect: "timestamp(now) - timestamp(began) >= duration('11s')"}
    - {get: Pod/removed, stays: 3s, has: {metadata.deletionTimestamp: null}, cites: "73f51d4332"}
    - {each: [kept, removed, witness], delete: "Pod/${item}", grace: 0}

- id: documented/placement-over-time/label-keys-are-merged-once
  then: The selectors of affinity terms keep the values that the pod's labels had at its creation.
  leaveAlone: [scheduling]
  steps:
    - create: Pod/a
      save: created
      with:
        metadata.labels: {same: first, other: first}
        spec.schedulerName: nobody
        spec.affinity.podAffinity: &terms
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {}, matchLabelKeys: [same], mismatchLabelKeys: [other]}
        spec.affinity.podAntiAffinity: *terms
    - update: Pod/a
      with: {metadata.labels: {same: second, other: second}}
      has:
        spec.affinity.podAffinity: &merged
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector: {matchExpressions: [{key: same, operator: In, values: [first]}, {key: other, operator: NotIn, values: [first]}]}
        spec.affinity.podAntiAffinity: *merged
      cites: "a17eae9b5c a564186260"

- id: documented/placement-over-time/effective-requests-and-limits
  then: A quota charges the sum of the app and sidecar containers or the largest init container, for requests and for limits alike.
  leaveAlone: [resources]
  steps:
    - {create: ResourceQuota/a, with: {spec.hard: {requests.cpu: "9", limits.cpu: "9", requests.memory: 9Gi, limits.memory: 9Gi}}}
    - {get: ResourceQuota/a, wait: true, has: {status.used: {requests.cpu: "0"}}}
    - let:
        small: {requests: {cpu: 10m, memory: 20Mi}, limits: {cpu: 30m, memory: 40Mi}}
        medium: {requests: {cpu: 20m, memory: 30Mi}, limits: {cpu: 50m, memory: 70Mi}}
        busy: {requests: {cpu: 100m, memory: 60Mi}, limits: {cpu: 200m, memory: 300Mi}}
        large: {requests: {cpu: 50m, memory: 100Mi}, limits: {cpu: 300m, memory: 200Mi}}
      each:
        - {init: none, used: {requests.cpu: 30m, requests.memory: 50Mi, limits.cpu: 80m, limits.memory: 110Mi}}
        - {init: small, used: {requests.cpu: 30m, requests.memory: 50Mi, limits.cpu: 80m, limits.memory: 110Mi}}
        - {init: sidecar, used: {requests.cpu: 40m, requests.memory: 70Mi, limits.cpu: 110m, limits.memory: 150Mi}}
        - {init: large, used: {requests.cpu: 100m, requests.memory: 100Mi, limits.cpu: 300m, limits.memory: 300Mi}}
      steps:
        - create: Pod/a
          save: pod
          let:
            lists:
              none: []
              small: [{name: i, image: test, resources: "${medium}"}]
              sidecar: [{name: i, image: test, restartPolicy: Always, resources: "${small}"}]
              large: [{name: i, image: test, resources: "${busy}"}, {name: j, image: test, resources: "${large}"}]
          with:
            spec.schedulerName: nobody
            spec.containers: [{name: c, image: test, resources: "${small}"}, {name: d, image: test, resources: "${medium}"}]
            spec.initContainers: ${lists[item.init]}
        - expect: "size(pod.spec.containers) == 2 && size(pod.spec.?initContainers.orValue([])) == size(lists[item.init])"
          otherwise: the pod has further containers, which admission may have added
          setting: mutating-admission
        - get: ResourceQuota/a
          wait: true
          has: {status.used: "${item.used}"}
          steps:
            - {if: "item.init == 'none'", cites: "a03da7d006"}
            - {if: "item.init == 'small'", cites: "15419fba35"}
            - {if: "item.init == 'sidecar'", cites: "76c924fdf5"}
            - {if: "item.init == 'large'", cites: "290366f3e8"}
        - {delete: Pod/a}
        - {get: ResourceQuota/a, wait: true, has: {status.used: {requests.cpu: "0"}}}

- id: documented/placement-over-time/local-volume-waits-for-its-pod
  then: Nothing provisions a local volume. With a class that waits for the first consumer, a claim is bound when its pod is scheduled to the volume's node.
  needs: [disruption, nodes]
  leaveAlone: [scheduling]
  steps:
    - {create: "Node/${own}", from: *machine}
    - {create: "StorageClass/${own}", from: {provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer}}
    - create: PersistentVolume/${own}
      with:
        spec: {csi: null, local: {path: /none}}
        spec.nodeAffinity.required.nodeSelectorTerms: [{matchExpressions: [{key: kubeproof.test/case, operator: In, values: ["${own}"]}]}]
    - {get: "PersistentVolume/${own}", wait: true, has: {status.phase: Available}}
    - each: [a, b]
      steps:
        - {create: "PersistentVolumeClaim/${item}"}
        - {get: "PersistentVolumeClaim/${item}", stays: 2s, has: {status.phase: Pending}, cites: "4d348c19ca"}
        - create: Pod/${item}
          with:
            spec: {tolerations: [{operator: Exists}], terminationGracePeriodSeconds: 0}
            spec.volumes: [{name: v, persistentVolumeClaim: {claimName: "${item}"}}]
        - {if: "item == 'a'", get: Pod/a, wait: 60s, has: {spec.nodeName: "${own}"}, cites: "4d348c19ca"}
    - cites: "4d348c19ca"
      steps:
        - {get: PersistentVolumeClaim/a, wait: true, has: {status.phase: Bound, spec.volumeName: "${own}"}}
        - {get: Pod/b, wait: true, has: {status.conditions.PodScheduled.status: "False"}}
        - {get: PersistentVolumeClaim/b, stays: 1s, has: {status.phase: Pending}}

- id: documented/placement-over-time/volume-phase-time
  then: The time of a volume's last phase transition advances when it is bound and when it is released, and not with other changes.
  steps:
    - {create: "PersistentVolume/${own}"}
    - {get: "PersistentVolume/${own}", wait: true, save: before, has: {status.phase: Available}}
    - each: [Bound, Released]
      steps:
        - {sleep: 2s}
        - update: PersistentVolume/${own}
          with: {metadata.labels.next: "${item}"}
          has: {status.lastPhaseTransitionTime: "${before.status.lastPhaseTransitionTime}"}
          cites: "d174bf7499"
        - {if: "item == 'Bound'", create: PersistentVolumeClaim/a}
        - {if: "item == 'Released'", delete: PersistentVolumeClaim/a}
        - {get: "PersistentVolume/${own}", wait: 60s, save: after, has: {status.phase: "${item}"}}
        - {expect: "timestamp(after.status.lastPhaseTransitionTime) > timestamp(before.status.lastPhaseTransitionTime)", cites: "d174bf7499"}
        - {get: "PersistentVolume/${own}", save: before}
