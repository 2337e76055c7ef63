# Pods with the scheduler "nobody" never reach a node, so these cases decide when they are ready by writing their status.
- id: documented/workload-status/min-ready-seconds
  then: A ready pod is available at once by default. With minReadySeconds, it must have been ready for that long without interruption.
  steps:
    - each: [Deployment, ReplicaSet, ReplicationController]
      let:
        what: ${item}
        own_labels:
          spec.template.spec.schedulerName: nobody
          spec.template.metadata.labels.app: ${item}
          "spec.selector.${item == 'ReplicationController' ? '' : 'matchLabels.'}app": ${item}
      steps:
        - {create: "${what}/a", with: "${own_labels}"}
        - {list: Pod, labels: "app=${what}", wait: true, save: pods, expect: "size(self.items) == 1"}
        - &readyNow
          patch: Pod/${pods.items[0].metadata.name}/status
          body: {status: {phase: Running, conditions: [{type: Ready, status: "True", lastTransitionTime: "${now}"}]}}
        - {get: "${what}/a", wait: true, save: seen, has: {status.readyReplicas: 1}}
        - {expect: "seen.status.availableReplicas == 1 && !has(seen.spec.minReadySeconds)", cites: "72ed2bfea0 96867e89ae 868e29051c b4512ee624"}
        - {update: "${what}/a", with: {spec.minReadySeconds: 500}}
        - each: [{ago: 600s, available: 1}, {ago: 200s, available: null}]
          steps:
            - &crash
              patch: Pod/${pods.items[0].metadata.name}/status
              body: {status: {conditions: [{type: Ready, status: "False", lastTransitionTime: "${now}"}]}}
            - {get: "${what}/a", wait: true, has: {status: {readyReplicas: null, availableReplicas: null}}}
            - &readySince
              patch: Pod/${pods.items[0].metadata.name}/status
              body:
                status: {conditions: [{type: Ready, status: "True", lastTransitionTime: "${string(timestamp(now) - duration(item.ago))}"}]}
            - get: ${what}/a
              wait: true
              stays: 1s
              has: {status: {readyReplicas: 1, availableReplicas: "${item.available}"}}
              cites: "3402dfdeac 371fc8e62a 890e7dc886 37194ab82b d55589c6bb b10350335e"
- id: documented/workload-status/daemon-min-ready-seconds
  then: A node counts as unavailable until its daemon pod has been ready for minReadySeconds, which is zero by default.
  needs: [nodes]
  steps:
    - {create: Pod/probe}
    - {get: Pod/probe, wait: true, save: probe, expect: "has(self.spec.nodeName)"}
    - {delete: Pod/probe}
    - create: DaemonSet/a
      with:
        spec.template.spec.schedulerName: nobody
        spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms:
          - matchFields: [{key: metadata.name, operator: In, values: ["${probe.spec.nodeName}"]}]
    - {list: Pod, labels: app=a, wait: true, save: pods, expect: "size(self.items) == 1"}
    - {get: DaemonSet/a, wait: true, has: {status: {numberReady: 0, numberUnavailable: 1}}, cites: "20ab12bd8d"}
    - *readyNow
    - {get: DaemonSet/a, wait: true, save: seen, has: {status.numberReady: 1}}
    - {expect: "seen.status.numberAvailable == 1 && !has(seen.spec.minReadySeconds)", cites: "82223ca6ec"}
    - {update: DaemonSet/a, with: {spec.minReadySeconds: 500}}
    - each: [{ago: 600s, available: 1, unavailable: null}, {ago: 200s, available: null, unavailable: 1}]
      steps:
        - *crash
        - {get: DaemonSet/a, wait: true, has: {status: {numberReady: 0, numberAvailable: null}}}
        - *readySince
        - get: DaemonSet/a
          wait: true
          stays: 1s
          has: {status: {numberReady: 1, numberAvailable: "${item.available}", numberUnavailable: "${item.unavailable}"}}
          cites: "71f351d156 20ab12bd8d"
- id: documented/workload-status/unavailable-replicas
  then: A Deployment counts as unavailable both the pods that are not ready and those that could not be created. Only new pods are updated.
  steps:
    - {create: ResourceQuota/a, with: {spec.hard.pods: "2"}}
    - {get: ResourceQuota/a, wait: true, has: {status.hard.pods: "2"}}
    - {create: Deployment/a, with: {spec.replicas: 4, spec.template.spec.schedulerName: nobody}}
    - {list: Pod, wait: true, save: pods, expect: "size(self.items) == 2"}
    - *readyNow
    - {patch: "Pod/${pods.items[1].metadata.name}/status", body: {status: {phase: Running}}}
    - get: Deployment/a
      wait: true
      has: {status: {replicas: 2, updatedReplicas: 2, readyReplicas: 1, availableReplicas: 1, unavailableReplicas: 3}}
      cites: "02936f9872 63dff98361 d55589c6bb 1061cc146f"
    - {update: Deployment/a, with: {spec.paused: true, spec.template.metadata.labels.v: "2"}}
    - {get: Deployment/a, wait: true, has: {status: {replicas: 2, updatedReplicas: null}}, cites: "1061cc146f"}
- id: documented/workload-status/deployment-condition-times
  then: A condition of a Deployment gets a new update time when its reason changes, and a new transition time only with a new status.
  steps:
    - {watch: Deployment, save: events}
    - {create: Deployment/a, with: {spec.template.spec.schedulerName: nobody}}
    - {list: Pod, wait: true, save: pods, expect: "size(self.items) == 1"}
    - {get: Deployment/a, wait: true, save: old, has: {status: {replicas: 1}, status.conditions.Available.status: "False"}}
    - {sleep: 2s}
    - *readyNow
    - get: Deployment/a
      wait: true
      has: {status.conditions.Available.status: "True", status.conditions.Progressing.reason: NewReplicaSetAvailable}
      save: later
    - expect: >-
        later.status.conditions.all(c, old.status.conditions.exists(o, o.type == c.type &&
        (c.status == o.status ? c.lastTransitionTime == o.lastTransitionTime : c.lastTransitionTime > o.lastTransitionTime)))
      cites: "fcbfdb257a"
    - expect: later.status.conditions.all(c, old.status.conditions.exists(o, o.type == c.type && c.lastUpdateTime > o.lastUpdateTime))
      cites: "8867172255"
    - expect: >-
        events.all(e, !has(e.object.status.conditions) || e.object.status.conditions.all(c, c.status in ['True', 'False', 'Unknown']))
      cites: "51688a7afa"
- id: documented/workload-status/replica-failure-times
  then: The condition ReplicaFailure keeps its transition time while creations keep failing, and gets a new one when they fail anew.
  steps:
    - each: [ReplicaSet, ReplicationController]
      steps:
        - {create: "${item}/a", with: {spec.template.spec.serviceAccountName: missing}}
        - {get: "${item}/a", wait: true, save: old, has: {status.conditions.ReplicaFailure.status: "True"}, cites: "e13e1cea5d c01c9ea500"}
        - {sleep: 2s}
        - {update: "${item}/a", with: {spec.replicas: 2}}
        - get: ${item}/a
          wait: true
          has: {status.observedGeneration: 2, status.conditions.0.lastTransitionTime: "${old.status.conditions[0].lastTransitionTime}"}
          cites: "182dbbc22e d972be3354"
        - {update: "${item}/a", with: {spec.replicas: 0}}
        - {get: "${item}/a", wait: true, expect: "!has(self.status.conditions) || self.status.conditions[0].status == 'False'"}
        - {update: "${item}/a", with: {spec.replicas: 1}}
        - get: ${item}/a
          wait: true
          has: {status.conditions.ReplicaFailure.status: "True"}
          expect: self.status.conditions[0].lastTransitionTime > old.status.conditions[0].lastTransitionTime
          cites: "182dbbc22e d972be3354"
- id: documented/workload-status/scale-shows-observed-replicas
  then: The status of a scale counts the pods that exist, and not those that are wanted.
  steps:
    - {create: ReplicaSet/a, with: {spec.replicas: 2, spec.template.spec.schedulerName: nobody}}
    - {get: ReplicaSet/a/scale, wait: true, has: {status.replicas: 2}, cites: "d3cbf6eddb"}
    - {update: ReplicaSet/a, with: {spec.replicas: 3, spec.template.spec.serviceAccountName: missing}}
    - {get: ReplicaSet/a, wait: true, has: {status.conditions.ReplicaFailure.status: "True"}}
    - {get: ReplicaSet/a/scale, has: {spec.replicas: 3, status.replicas: 2}, cites: "d3cbf6eddb"}
- id: documented/workload-status/revision-name-collision
  then: If the name for a new ControllerRevision is taken by other data, the controller counts a collision and chooses another name.
  needs: [nodes]
  steps:
    - each: [DaemonSet, StatefulSet]
      let: {name: "${item.lowerAscii()}"}
      steps:
        - &workload
          create: ${item}/${name}
          with:
            spec.selector.matchLabels.app: ${name}
            spec.template.metadata.labels.app: ${name}
            spec.template.spec: {schedulerName: nobody, nodeSelector: {kubeproof.test/none: a}}
        - {list: ControllerRevision, labels: "app=${name}", wait: true, save: first, expect: "size(self.items) == 1"}
        - {get: "${item}/${name}", expect: "!has(self.status.collisionCount) || self.status.collisionCount == 0"}
        - {delete: "${item}/${name}"}
        - {get: "ControllerRevision/${first.items[0].metadata.name}", wait: 60s, status: 404}
        - {create: "ControllerRevision/${first.items[0].metadata.name}", from: {revision: 1, data: {other: 1}}}
        - *workload
        - {get: "${item}/${name}", wait: true, expect: "self.status.collisionCount >= 1", cites: "326e1e508d f4c84e5a5d"}
        - list: ControllerRevision
          labels: app=${name}
          wait: true
          expect: self.items[0].metadata.name != first.items[0].metadata.name
          cites: "865a19f410"
