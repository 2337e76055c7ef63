# Pods with the scheduler "nobody" never reach a node, so these cases write their status.
- id: documented/replication-controllers/replaces-pods
  then: A ReplicationController names pods after itself, counts those that have not ended, and replaces those that end or are deleted.
  steps:
    - {create: ReplicationController/web, with: &idle {spec.template.spec.schedulerName: nobody}}
    - &one {list: Pod, wait: true, save: pods, expect: "size(self.items) == 1"}
    - {expect: "pods.items[0].metadata.name.startsWith('web')", cites: "cf97cd45c2"}
    - each: [Pending, Running]
      steps:
        - {patch: "Pod/${pods.items[0].metadata.name}/status", body: {status: {phase: "${item}"}}}
        - {list: Pod, stays: 1s, expect: "size(self.items) == 1", cites: "9bc9f371d4"}
    - each: [Failed, Succeeded, deleted]
      let: {old: "${pods.items[0].metadata.name}"}
      steps:
        - {if: "item != 'deleted'", patch: "Pod/${old}/status", body: {status: {phase: "${item}"}}}
        - {if: "item == 'deleted'", delete: "Pod/${old}"}
        - list: Pod
          fields: status.phase=Pending
          wait: true
          save: pods
          expect: size(self.items) == 1 && self.items[0].metadata.name != old
          cites: "1fc5b35464 9bc9f371d4"
    - {get: ReplicationController/web, wait: true, has: {status.replicas: 1, metadata.deletionTimestamp: null}, cites: "4fdaf64b58"}
- id: documented/replication-controllers/own-labels-do-not-matter
  then: The labels of a ReplicationController may differ from those of its pods, and changing them has no effect.
  steps:
    - {create: Pod/other, with: {spec.schedulerName: nobody, metadata.labels.app: b}}
    - {create: ReplicationController/a, with: [*idle, {metadata.labels.app: b}]}
    - {list: Pod, labels: app=a, wait: true, save: pods, expect: "size(self.items) == 1", cites: "e8177f56b5"}
    - {update: ReplicationController/a, with: {metadata.labels.app: c}}
    - {list: Pod, labels: app=a, stays: 1s, has: {items: [{metadata: {uid: "${pods.items[0].metadata.uid}"}}]}, cites: "e8177f56b5"}
    - {get: Pod/other, has: {metadata.ownerReferences: null}, cites: "e8177f56b5"}
- id: documented/replication-controllers/can-be-replaced
  then: A new ReplicationController takes over the pods of an old one as they are. Other matching pods and controllers are accepted.
  steps:
    - {create: ReplicationController/a, with: *idle}
    - *one
    - dry: true
      status: 200
      cites: "78a3975c8e"
      steps: [{create: Pod/b, with: {metadata.labels.app: a}}, {create: ReplicationController/b}]
    - {delete: ReplicationController/a, propagation: Orphan}
    - {get: ReplicationController/a, wait: 60s, status: 404}
    - {create: ReplicationController/b, with: [*idle, {spec.template.metadata.labels.v: "2"}]}
    - list: Pod
      wait: true
      stays: 1s
      has: {items: [{metadata: {uid: "${pods.items[0].metadata.uid}", ownerReferences: [{name: b}]}, spec: "${pods.items[0].spec}"}]}
      cites: "0d72989aad"
- id: documented/replication-controllers/deletion-through-the-api
  then: A plain deletion of a ReplicationController leaves its pods. Scaling it to zero beforehand removes them.
  steps:
    - {create: ReplicationController/a, with: *idle}
    - *one
    - {delete: ReplicationController/a}
    - {get: ReplicationController/a, wait: 60s, status: 404}
    - {list: Pod, stays: 1s, has: {items: [{metadata: {deletionTimestamp: null}}]}, cites: "5b0be61ef5"}
    - {create: ReplicationController/a, with: *idle}
    - {get: ReplicationController/a, wait: true, has: {status.replicas: 1}}
    - {update: ReplicationController/a/scale, with: {spec.replicas: 0}}
    - {list: Pod, wait: true, has: {items: []}, cites: "5b0be61ef5"}
    - {delete: ReplicationController/a}
- id: documented/replication-controllers/replica-set-needs-no-policy
  then: A plain deletion of a ReplicaSet removes its pods.
  contradicts: "2f8672fdf3"
  correction: In apps/v1, Background is the default, so the pods of a ReplicaSet are deleted without any propagationPolicy.
  steps:
    - {create: ReplicaSet/a, with: *idle}
    - *one
    - {request: "DELETE /apis/apps/v1/namespaces/${ns}/replicasets/a"}
    - {list: Pod, wait: 60s, has: {items: []}}
- id: documented/replication-controllers/share-a-service
  then: One Service sends requests to the pods of two ReplicationControllers.
  needs: [real-containers]
  steps:
    - each: [old, new]
      create: ReplicationController/${item}
      with:
        spec.selector.v: ${item}
        spec.template.metadata.labels.v: ${item}
        spec.template.spec.containers.c.args: [http, --port=8080]
    - {create: Service/a, with: {spec.ports.0.targetPort: 8080}, save: service}
    - {create: Pod/client}
    - {list: Pod, wait: 60s, expect: "size(self.items) == 3 && self.items.all(p, p.status.phase == 'Running')"}
    - each: [old, new]
      let: {ip: "${service.spec.clusterIP}"}
      exec: Pod/client
      run: [get, "${ip.contains(':') ? '[' + ip + ']' : ip}:80"]
      wait: 60s
      expect: self.output.contains(item + '-')
      cites: "a9b52465e2"
