# Pods with the scheduler "nobody" never reach a node, so these cases decide when they are ready by writing their status.
- id: documented/workload-updates/terminating-replicas
  then: A Deployment and its ReplicaSet count the deleted pods that have neither failed nor succeeded as terminating.
  since: "1.35"
  steps:
    - create: Deployment/a
      with: {spec.replicas: 2, spec.template: {metadata: {finalizers: [kubeproof.test/hold]}, spec: {schedulerName: nobody}}}
    - {list: Pod, wait: true, save: pods, expect: "size(self.items) == 2"}
    - let: {set: "${pods.items[0].metadata.ownerReferences[0].name}"}
      steps:
        - let: {count: 0}
          steps: &counted
            - {get: Deployment/a, wait: true, has: {status.terminatingReplicas: "${count}"}, cites: "01a84c474c"}
            - {get: "ReplicaSet/${set}", wait: true, has: {status.terminatingReplicas: "${count}"}, cites: "5a59527675 92e05b8c57"}
        - note: The pod garbage collector would fail a deleted pod that has no node, and leaves one on a missing node for 40 seconds.
          each: "${pods.items}"
          create: Pod/${item.metadata.name}/binding
          from: {apiVersion: v1, kind: Binding, metadata: {name: "${item.metadata.name}"}, target: {kind: Node, name: "${own}"}}
        - {update: Deployment/a, with: {spec.replicas: 0}}
        - {let: {count: 2}, steps: *counted}
        - {patch: "Pod/${pods.items[0].metadata.name}/status", body: {status: {phase: Succeeded}}}
        - {let: {count: 1}, steps: *counted}
        - {patch: "Pod/${pods.items[1].metadata.name}/status", body: {status: {phase: Failed}}}
        - {let: {count: 0}, steps: *counted}
    - each: "${pods.items}"
      steps:
        - {delete: "Pod/${item.metadata.name}", grace: 0}
        - {patch: "Pod/${item.metadata.name}", body: {metadata: {finalizers: null}}}

- id: documented/workload-updates/new-template-keeps-pods
  then: A ReplicaSet or ReplicationController with another template adopts the pods of its predecessor, and neither changes nor replaces them.
  steps:
    - each: [ReplicaSet, ReplicationController]
      steps:
        - {create: "${item}/old", with: {spec.template.spec.schedulerName: nobody}}
        - {list: Pod, wait: true, save: pods, expect: "size(self.items) == 1"}
        - {delete: "${item}/old", propagation: Orphan}
        - {get: "${item}/old", wait: true, status: 404}
        - create: ${item}/new
          with: {spec.template.spec.schedulerName: nobody, spec.template.metadata.labels.v: "2", spec.template.spec.containers.0.image: "${missingImage}"}
        - {get: "${item}/new", wait: true, has: {status: {observedGeneration: 1, replicas: 1}}}
        - get: Pod/${pods.items[0].metadata.name}
          wait: true
          stays: 3s
          has:
            metadata: {ownerReferences: [{name: new}], deletionTimestamp: null, labels: {v: null}}
            spec.containers.c.image: ${pods.items[0].spec.containers.filter(c, c.name == 'c')[0].image}
          steps:
            - {if: "item == 'ReplicaSet'", cites: "b76d03c55b"}
            - {if: "item != 'ReplicaSet'", cites: "de99cc6193"}
        - {delete: "${item}/new", propagation: Background}
        - {list: Pod, wait: true, has: {items: []}}

- id: documented/workload-updates/replica-sets-share-a-selector
  then: Two ReplicaSets with the same selector and different templates each keep and count only their own pod.
  steps:
    - each: [a, b]
      steps:
        - {create: "ReplicaSet/${item}", with: {spec.template.spec.schedulerName: "nobody-${item}", spec.template.metadata.labels.of: "${item}"}}
        - {list: Pod, labels: "of=${item}", wait: true, expect: "size(self.items) == 1", cites: "10b3ac9e6a"}
    - each: [a, b]
      cites: "10b3ac9e6a"
      steps:
        - {get: "ReplicaSet/${item}", wait: true, has: {status.replicas: 1}}
        - {list: Pod, labels: "of=${item}", wait: true, stays: 1s, has: {items: [{metadata: {ownerReferences: [{name: "${item}"}]}}]}}

- id: documented/workload-updates/stateful-set-strategy
  then: A change of a container, a label, a resource or an annotation replaces the pod of a StatefulSet with RollingUpdate, and not with OnDelete.
  steps:
    - each: [{name: rolls, type: RollingUpdate}, {name: waits, type: OnDelete}]
      create: StatefulSet/${item.name}
      with: {spec.updateStrategy.type: "${item.type}", spec.template.spec.schedulerName: nobody}
    - {get: Pod/waits-0, wait: true, save: first}
    - each:
        - {spec.containers.0.args: [sleep, "77"]}
        - {metadata.labels.v: "2"}
        - {spec.containers.0.resources.requests.memory: 70Mi}
        - {spec.containers.0.resources.limits.memory: 90Mi}
        - {metadata.annotations.v: "2"}
      let: {change: "${item}"}
      steps:
        - each: [rolls, waits]
          steps:
            - patch: Pod/${item}-0/status
              wait: true
              body: {status: {phase: Running, conditions: [{type: Ready, status: "True", lastTransitionTime: &past "2020-01-01T00:00:00Z"}]}}
            - {get: "StatefulSet/${item}", wait: true, has: {status.readyReplicas: 1}}
            - {update: "StatefulSet/${item}", with: "${change.transformMapEntry(k, v, {'spec.template.' + k: v})}"}
            - {get: "StatefulSet/${item}", wait: true, expect: "self.status.observedGeneration == self.metadata.generation"}
        - {get: Pod/rolls-0, wait: true, has: "${change.transformMapEntry(k, v, {k.replace('.0.', '.c.'): v})}", cites: "c809016450"}
        - {get: Pod/waits-0, has: {metadata: {uid: "${first.metadata.uid}", deletionTimestamp: null}}, cites: "c809016450"}

- id: documented/workload-updates/stateful-set-generation
  then: The observed generation of a StatefulSet follows its generation, which each change of the spec increases.
  steps:
    - {create: StatefulSet/a, with: {spec.replicas: 0}}
    - each: [2, 3]
      cites: "645aaf224e"
      steps:
        - {update: StatefulSet/a, with: {spec.minReadySeconds: "${item}"}, has: {metadata.generation: "${item}"}}
        - {get: StatefulSet/a, wait: true, has: {status.observedGeneration: "${item}"}}

- id: documented/workload-updates/stateful-set-min-ready-seconds
  then: A ready pod of a StatefulSet is available at once by default. With minReadySeconds, it must have been ready for that long without interruption.
  steps:
    - {create: StatefulSet/a, with: {spec.template.spec.schedulerName: nobody}}
    - patch: Pod/a-0/status
      wait: true
      body: {status: {phase: Running, conditions: [{type: Ready, status: "True", lastTransitionTime: "${now}"}]}}
    - {get: StatefulSet/a, wait: true, save: seen, has: {status.readyReplicas: 1}}
    - {expect: "seen.status.availableReplicas == 1 && !has(seen.spec.minReadySeconds)", cites: "3061fbffc9 94b99fb52c"}
    - {update: StatefulSet/a, with: {spec.minReadySeconds: 500}}
    - each: [{ago: 600s, available: 1}, {ago: 200s, available: 0}]
      steps:
        - {patch: Pod/a-0/status, body: {status: {conditions: [{type: Ready, status: "False", lastTransitionTime: "${now}"}]}}}
        - {get: StatefulSet/a, wait: true, has: {status: {readyReplicas: null, availableReplicas: 0}}, cites: &waited "64413b21f6 1b926428b1"}
        - patch: Pod/a-0/status
          body:
            status: {conditions: [{type: Ready, status: "True", lastTransitionTime: "${string(timestamp(now) - duration(item.ago))}"}]}
        - {get: StatefulSet/a, wait: true, stays: 1s, has: {status: {readyReplicas: 1, availableReplicas: "${item.available}"}}, cites: *waited}

- id: documented/workload-updates/complete-rollout-stays-complete
  then: When a pod of a complete Deployment stops being ready, the condition Available changes, and Progressing does not.
  steps:
    - {create: Deployment/a, with: {spec.template.spec.schedulerName: nobody}}
    - {list: Pod, wait: true, save: pods, expect: "size(self.items) == 1"}
    - each: ["True", "False", "True"]
      steps:
        - patch: Pod/${pods.items[0].metadata.name}/status
          body: {status: {phase: Running, conditions: [{type: Ready, status: "${item}", lastTransitionTime: *past}]}}
        - get: Deployment/a
          wait: true
          stays: 1s
          has: {status.conditions.Available.status: "${item}", status.conditions.Progressing: {status: "True", reason: NewReplicaSetAvailable}}
          cites: "e9cad241a3"

- id: documented/workload-updates/job-managers
  then: The built-in controller runs a Job without a manager and one that names the controller, and skips one with another manager.
  steps:
    - each: [{name: other, by: kubeproof.test/none}, {name: unset, by: null}, {name: reserved, by: kubernetes.io/job-controller}]
      create: Job/${item.name}
      with: {spec.managedBy: "${item.by}", spec.template.spec.schedulerName: nobody}
    - cites: "76381fdb5e"
      steps:
        - {each: [unset, reserved], get: "Job/${item}", wait: true, has: {status.active: 1}}
        - {get: Job/other, stays: 1s, has: {status: {active: null, startTime: null}}}
        - {list: Pod, labels: batch.kubernetes.io/job-name=other, has: {items: []}}

- id: documented/workload-updates/eviction-marks-the-pod
  then: An eviction gives a pod on a node a deletion timestamp and its configured grace period.
  steps:
    - {create: Pod/a, with: {spec: {nodeName: "${own}", terminationGracePeriodSeconds: 77}}}
    - {create: Pod/a/eviction, from: {apiVersion: policy/v1, kind: Eviction, metadata: {name: a}}}
    - get: Pod/a
      has: {metadata.deletionGracePeriodSeconds: 77}
      expect: "has(self.metadata.deletionTimestamp)"
      cites: "36b64cb930 ef19c71821"
    - {delete: Pod/a, grace: 0}

- id: documented/workload-updates/deletion-bypasses-budget
  then: A budget that allows no disruption prevents neither the deletion of a pod nor that of its Deployment.
  steps:
    - {create: PodDisruptionBudget/a, with: {spec: {selector: {matchLabels: {app: a}}, minAvailable: 2}}}
    - {create: Deployment/a, with: {spec.replicas: 2, spec.template.spec.schedulerName: nobody}}
    - {list: Pod, wait: true, save: pods, expect: "size(self.items) == 2"}
    - each: "${pods.items}"
      patch: Pod/${item.metadata.name}/status
      body: &ready {status: {phase: Running, conditions: [{type: Ready, status: "True", lastTransitionTime: *past}]}}
    - {get: PodDisruptionBudget/a, wait: true, has: {status: {currentHealthy: 2, disruptionsAllowed: 0}}}
    - cites: "bffd3891f8"
      steps:
        - {delete: "Pod/${pods.items[0].metadata.name}", status: 200}
        - {get: "Pod/${pods.items[0].metadata.name}", wait: true, status: 404}
        - {delete: Deployment/a, status: 200}
        - {list: Pod, wait: true, has: {items: []}}

- id: documented/workload-updates/budget-of-custom-controller
  then: A budget takes the expected number of pods from the scale subresource of their custom controller.
  needs: [fast-time]
  steps:
    - create: CustomResourceDefinition
      with: {spec.versions.0.subresources.scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas}}
    - {create: Thing/a, from: {spec: {replicas: 3}}, save: thing}
    - each: [a, b, c]
      steps:
        - create: Pod/${item}
          with:
            spec.schedulerName: nobody
            metadata.labels.app: a
            metadata.ownerReferences: [{apiVersion: "${thing.apiVersion}", kind: Thing, name: a, uid: "${thing.metadata.uid}", controller: true}]
        - {patch: "Pod/${item}/status", body: *ready}
    - {create: PodDisruptionBudget/a, with: {spec: {selector: {matchLabels: {app: a}}, maxUnavailable: 1}}}
    - each: [{replicas: 3, allowed: 1}, {replicas: 4, allowed: 0}]
      let: {replicas: "${item.replicas}", allowed: "${item.allowed}"}
      steps:
        - {update: Thing/a, with: {spec.replicas: "${replicas}"}}
        - {get: PodDisruptionBudget/a, save: budget}
        - note: The controller needs up to half a minute to discover the kind, and returns to a budget only when that changes.
          each: ${lists.range(40)}
          steps:
            - if: "budget.?status.expectedPods.orValue(0) != replicas"
              steps:
                - {patch: PodDisruptionBudget/a, body: {metadata: {annotations: {kubeproof.test/nudge: "${replicas} ${item}"}}}}
                - {sleep: 3s}
                - {get: PodDisruptionBudget/a, save: budget}
        - get: PodDisruptionBudget/a
          wait: true
          has: {status: {expectedPods: "${replicas}", currentHealthy: 3, disruptionsAllowed: "${allowed}"}}
          cites: "2d4ecaa559"
