# Pods with the scheduler "nobody" never reach a node, so these cases decide when they are ready by writing their status.
- id: documented/statefulset-pods/parallel
  then: With the policy Parallel, a StatefulSet creates and deletes all pods without waiting for any of them.
  steps:
    - create: StatefulSet/a
      with:
        - &idle {spec.template.spec.schedulerName: nobody, spec.template.metadata.labels.v: "1"}
        - {spec.replicas: 3, spec.podManagementPolicy: Parallel, spec.template.metadata.finalizers: [kubeproof.test/hold]}
    - {list: Pod, wait: true, expect: "size(self.items) == 3", cites: &parallel "9e2a07f98e 8ff30a35be"}
    - {update: StatefulSet/a/scale, with: {spec.replicas: 0}}
    - {list: Pod, wait: true, expect: "size(self.items) == 3 && self.items.all(p, has(p.metadata.deletionTimestamp))", cites: *parallel}
    - {each: [a-0, a-1, a-2], update: "Pod/${item}", with: {metadata.finalizers: null}}
- id: documented/statefulset-pods/start-ordinal
  then: The start ordinal shifts the names of the pods, so that a replica can leave one StatefulSet and appear in another.
  steps:
    - {create: StatefulSet/a, with: [*idle, {spec: {replicas: 2, podManagementPolicy: Parallel, ordinals: {start: 1}}}]}
    - {list: Pod, wait: true, expect: "self.items.map(p, p.metadata.name) == ['a-1', 'a-2']", cites: "d66571f48d"}
    - {update: StatefulSet/a, with: {spec: {replicas: 1, ordinals: {start: 2}}}}
    - {create: StatefulSet/b, with: [*idle, {spec.ordinals.start: 1}]}
    - {list: Pod, wait: true, expect: "self.items.map(p, p.metadata.name) == ['a-2', 'b-1']", cites: "d66571f48d"}
- id: documented/statefulset-pods/scaling-uses-update-revision
  then: With either strategy, a pod that scaling adds during an update has the update revision.
  steps:
    - each: [OnDelete, RollingUpdate]
      let: {name: "${item.lowerAscii()}"}
      steps:
        - {create: "StatefulSet/${name}", with: [*idle, {spec: {podManagementPolicy: Parallel, updateStrategy: {type: "${item}"}}}]}
        - {get: "Pod/${name}-0", wait: true}
        - {update: "StatefulSet/${name}", with: {spec.template.metadata.labels.v: "2"}}
        - {get: "StatefulSet/${name}", wait: true, save: set, expect: "self.status.updateRevision != self.status.currentRevision"}
        - {update: "StatefulSet/${name}/scale", with: {spec.replicas: 2}}
        - get: Pod/${name}-1
          wait: true
          has: {metadata.labels: {v: "2", controller-revision-hash: "${set.status.updateRevision}"}}
          cites: "5783006f67 2c54974977"
- id: documented/statefulset-pods/max-unavailable
  then: An update takes down one pod by default, or a number, or a percentage. Any pod that is already down counts against that.
  since: "1.37"
  steps:
    - {create: StatefulSet/a, dry: true, has: {spec.updateStrategy.rollingUpdate.maxUnavailable: 1}, cites: "10c70c8a0a 72244cf4bf"}
    - each:
        - {name: default, max: null, down: 0, updated: 1}
        - {name: number, max: 2, down: 0, updated: 2}
        - {name: percent, max: 50%, down: 0, updated: 2}
        - {name: broken, max: 3, down: 1, updated: 2}
      let: {row: "${item}"}
      steps:
        - create: StatefulSet/${row.name}
          with:
            - *idle
            - spec: {replicas: 4, podManagementPolicy: Parallel, updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 1}}}
              spec.updateStrategy.rollingUpdate.maxUnavailable: ${row.max}
              spec.template.metadata.labels.row: ${row.name}
        - {get: "StatefulSet/${row.name}", wait: true, has: {status.replicas: 4}}
        - each: "${[0, 1, 2, 3].filter(i, i >= row.down).map(i, row.name + '-' + string(i))}"
          patch: Pod/${item}/status
          body: &ready {status: {phase: Running, conditions: [{type: Ready, status: "True", lastTransitionTime: "${now}"}]}}
        - {get: "StatefulSet/${row.name}", wait: true, has: {status.availableReplicas: "${4 - row.down}"}}
        - {update: "StatefulSet/${row.name}", with: {spec.template.metadata.labels.v: "2"}}
        - list: Pod
          labels: row=${row.name},v=2
          wait: true
          stays: 1s
          expect: size(self.items) == row.updated
          cites: "4d8747c233 30fc523dd6 10c70c8a0a 72244cf4bf aeaf0dd4f9 05dd59dddb"
- id: documented/statefulset-pods/max-unavailable-rounds-down
  then: A maxUnavailable of 90% of two replicas takes down one pod.
  since: "1.37"
  contradicts: "680c303fab"
  correction: A percentage is rounded down, but to no less than one pod.
  steps:
    - create: StatefulSet/a
      with: [*idle, {spec: {replicas: 2, podManagementPolicy: Parallel, updateStrategy: {rollingUpdate: {maxUnavailable: 90%}}}}]
    - {each: [a-0, a-1], patch: "Pod/${item}/status", wait: true, body: *ready}
    - {get: StatefulSet/a, wait: true, has: {status.availableReplicas: 2}}
    - {update: StatefulSet/a, with: {spec.template.metadata.labels.v: "2"}}
    - {list: Pod, labels: v=2, wait: true, stays: 3s, expect: "size(self.items) == 1"}
- id: documented/statefulset-pods/rollout-waits-for-min-ready
  then: A rolling update goes on to the next pod only when the last one has been ready for minReadySeconds.
  steps:
    - {create: StatefulSet/a, with: [*idle, {spec.replicas: 2, spec.minReadySeconds: 500}]}
    - each: [a-0, a-1]
      patch: Pod/${item}/status
      wait: true
      body: &longReady
        status:
          phase: Running
          conditions: [{type: Ready, status: "True", lastTransitionTime: "${string(timestamp(now) - duration('600s'))}"}]
    - {get: StatefulSet/a, wait: true, has: {status.availableReplicas: 2}}
    - &second {update: StatefulSet/a, with: {spec.template.metadata.labels.v: "2"}}
    - {get: Pod/a-1, wait: true, has: {metadata.labels.v: "2"}}
    - {patch: Pod/a-1/status, body: *ready}
    - {get: Pod/a-0, stays: 3s, has: {metadata.labels.v: "1"}, cites: "45bca62b69"}
    - {patch: Pod/a-1/status, body: *longReady}
    - {get: Pod/a-0, wait: true, has: {metadata.labels.v: "2"}, cites: "45bca62b69"}
- id: documented/statefulset-pods/forced-rollback
  then: A broken pod stays after its template is reverted. Once it is deleted, it comes back with the reverted template.
  steps:
    - {create: StatefulSet/a, with: *idle}
    - {patch: Pod/a-0/status, wait: true, body: *ready}
    - {get: StatefulSet/a, wait: true, has: {status.availableReplicas: 1}}
    - *second
    - {get: Pod/a-0, wait: true, has: {metadata.labels.v: "2"}}
    - &revert {update: StatefulSet/a, with: {spec.template.metadata.labels.v: "1"}}
    - {get: StatefulSet/a, wait: true, has: {status.observedGeneration: 3}}
    - {get: Pod/a-0, stays: 3s, has: {metadata.labels.v: "2"}, cites: "eee455d54e bcf0693bd0"}
    - {delete: Pod/a-0}
    - {get: Pod/a-0, wait: true, has: {metadata.labels.v: "1"}, cites: "448770e6d6 bcf0693bd0"}
- id: documented/statefulset-pods/rollback-reuses-revision
  then: A return to an earlier template gives its ControllerRevision the next number, and creates no further one.
  contradicts: "9a0c996f9b"
  correction: A rollback creates no new ControllerRevision. The existing one for that template gets the highest revision number.
  steps:
    - {create: StatefulSet/a, with: [*idle, {spec.replicas: 0}]}
    - {list: ControllerRevision, wait: true, save: first, expect: "size(self.items) == 1"}
    - *second
    - &two {list: ControllerRevision, wait: true, expect: "size(self.items) == 2"}
    - *revert
    - get: "ControllerRevision/${first.items[0].metadata.name}"
      wait: true
      has: {revision: 3, metadata.uid: "${first.items[0].metadata.uid}"}
    - *two
- id: documented/statefulset-pods/storage-sticks
  then: Each pod keeps its name and its volume when it is replaced, and the volumes outlive the pods and the StatefulSet.
  steps:
    - {each: [a, b], create: "PersistentVolume/${own}-${item}", with: {spec.csi.volumeHandle: "${item}"}}
    - create: StatefulSet/a
      with:
        - *idle
        - &claims
          spec: {replicas: 2, podManagementPolicy: Parallel}
          spec.template.spec.containers.c.volumeMounts: [{name: data, mountPath: /data}]
          spec.volumeClaimTemplates:
            - metadata: {name: data}
              spec: {storageClassName: "${own}", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    - list: PersistentVolumeClaim
      wait: 60s
      save: claims
      expect: size(self.items) == 2 && self.items.all(c, c.status.phase == 'Bound' && c.spec.volumeName.startsWith(own))
      cites: "835a009b8d"
    - each: [0, 1]
      steps:
        - {get: "Pod/a-${item}", wait: true, save: old}
        - {if: item == 0, patch: Pod/a-0/status, body: {status: {phase: Failed}}}
        - {if: item == 1, delete: Pod/a-1}
        - get: Pod/a-${item}
          wait: true
          has: {spec.hostname: "a-${item}", spec.volumes.data.persistentVolumeClaim.claimName: "${claims.items[item].metadata.name}"}
          expect: self.metadata.uid != old.metadata.uid
          cites: &same "cef8d1d332 1fc3362b62 835a009b8d"
        - {get: "PersistentVolumeClaim/data-a-${item}", has: {spec.volumeName: "${claims.items[item].spec.volumeName}"}, cites: *same}
    - {delete: StatefulSet/a}
    - {list: Pod, wait: 60s, has: {items: []}}
    - each: [a, b]
      get: "PersistentVolume/${own}-${item}"
      stays: 1s
      has: {status.phase: Bound, metadata.deletionTimestamp: null}
      cites: "b1a2d77320"
- id: documented/statefulset-pods/provisioned-storage
  then: The claim of each pod asks the provisioner of its class for the size in the template, and is bound to the volume that this makes.
  steps:
    - {create: "StorageClass/${own}", with: {provisioner: "${own}.example.com"}}
    - {create: StatefulSet/a, with: [*idle, *claims]}
    - list: PersistentVolumeClaim
      wait: 60s
      save: claims
      expect:
        - size(self.items) == 2 && self.items.all(c, c.spec.storageClassName == own && c.spec.resources.requests.storage == '1Gi')
        - self.items.all(c, c.metadata.annotations['volume.kubernetes.io/storage-provisioner'] == own + '.example.com')
      cites: &provisioned "c747de1ec7 5041ec932e 896413e614"
    - each: [0, 1]
      let: {claim: "${claims.items[item].metadata}"}
      steps:
        - note: the test plays the provisioner
          create: PersistentVolume/${own}-${item}
          with: {spec.csi.volumeHandle: "v${item}", spec.claimRef: {namespace: "${ns}", name: "${claim.name}", uid: "${claim.uid}"}}
        - {get: "PersistentVolumeClaim/${claim.name}", wait: 60s, has: {spec.volumeName: "${own}-${item}"}, cites: *provisioned}
        - {get: "Pod/a-${item}", wait: true, has: {spec.volumes.data.persistentVolumeClaim.claimName: "${claim.name}"}, cites: *provisioned}
- id: documented/statefulset-pods/claims-go-after-pods
  then: With the retention policy Delete, a claim gets an owner and is collected only after its pod has gone.
  steps:
    - create: StatefulSet/a
      with:
        - *idle
        - *claims
        - spec.persistentVolumeClaimRetentionPolicy: {whenScaled: Delete, whenDeleted: Delete}
          spec.template.metadata.finalizers: [kubeproof.test/hold]
    - {get: Pod/a-1, wait: true, save: pod}
    - {get: PersistentVolumeClaim/data-a-0, wait: true, has: {metadata.ownerReferences: [{kind: StatefulSet}]}, cites: "b958fc521b"}
    - {update: StatefulSet/a/scale, with: {spec.replicas: 1}}
    - {get: Pod/a-1, wait: true, expect: "has(self.metadata.deletionTimestamp)"}
    - get: PersistentVolumeClaim/data-a-1
      stays: 2s
      has: {metadata: {deletionTimestamp: null, ownerReferences: [{uid: "${pod.metadata.uid}"}]}}
      cites: "53c7b79ff2 b958fc521b"
    - {update: Pod/a-1, with: {metadata.finalizers: null}}
    - {get: PersistentVolumeClaim/data-a-1, wait: 60s, status: 404, cites: "b958fc521b"}
    - {delete: StatefulSet/a}
    - {update: Pod/a-0, with: {metadata.finalizers: null}}
    - {get: PersistentVolumeClaim/data-a-0, wait: 60s, status: 404, cites: "b958fc521b"}
- id: documented/statefulset-pods/needs-no-service
  then: A StatefulSet starts its pods although its Service does not exist.
  contradicts: "e1376f19c2"
  correction: The Service need not exist first. Only the DNS names of the pods depend on it, and they appear when it is created.
  steps:
    - {create: StatefulSet/a, with: *idle}
    - {get: Pod/a-0, wait: true, has: {spec: {hostname: a-0, subdomain: a}}}
    - {list: Service, has: {items: []}}
- id: documented/statefulset-pods/network-identity
  then: Once a user creates its headless Service, each pod has a DNS name that matches its hostname and that survives its replacement.
  needs: [real-containers, dns]
  steps:
    - {create: StatefulSet/web, with: {spec: {replicas: 2, serviceName: nginx, podManagementPolicy: Parallel}}}
    - &running {get: StatefulSet/web, wait: 60s, has: {status.readyReplicas: 2}}
    - {list: Service, has: {items: []}, cites: "f80df7a2d8"}
    - {exec: Pod/web-0, run: [cat, /etc/resolv.conf], save: resolver}
    - let: {domain: "nginx.${resolver.output.find(ns + '[.]svc[.][^ \\n]+')}"}
      exec: Pod/web-0
      run: [dns, "web-1.nginx"]
      has: {exitCode: 1}
      cites: "a80a196aaf"
    - {create: Service/nginx, with: {spec.clusterIP: None}}
    - {list: Pod, save: pods}
    - exec: Pod/web-0
      run: [dns, "${domain}"]
      wait: 90s
      expect: pods.items.all(p, self.output.contains(p.status.podIP))
      cites: "e99e349478 3492460d04"
    - each: [0, 1]
      exec: Pod/web-${item}
      cites: "a99b9b520d f31b5c5798 302a48a74e 3492460d04 a80a196aaf"
      steps:
        - {run: [cat, /proc/sys/kernel/hostname], expect: "self.output.trim() == 'web-' + string(item)"}
        - {run: [dns, "web-${item}.${domain}"], wait: 90s, expect: "self.output.trim().endsWith(': ' + pods.items[item].status.podIP)"}
    - {delete: Pod/web-1}
    - {get: Pod/web-1, wait: 60s, save: pod, has: {status.phase: Running}, expect: "self.metadata.uid != pods.items[1].metadata.uid"}
    - {exec: Pod/web-0, run: [dns, "web-1.${domain}"], wait: 90s, expect: "self.output.contains(pod.status.podIP)", cites: "a99b9b520d"}
- id: documented/statefulset-pods/service-for-one-pod
  then: A Service that selects the label with the name of a pod has only that pod as its endpoint.
  needs: [nodes]
  steps:
    - {create: StatefulSet/web, with: {spec: {replicas: 2, podManagementPolicy: Parallel}}}
    - *running
    - {create: Service/a, with: {spec.selector: {app: null, statefulset.kubernetes.io/pod-name: web-1}}}
    - list: EndpointSlice
      wait: true
      expect: size(self.items) > 0 && self.items.all(s, s.endpoints.map(e, e.targetRef.name) == ['web-1'])
      cites: "2f818b259f"
- id: documented/statefulset-pods/at-most-one
  then: An evicted pod gets its grace period, and is replaced under its name only when it has gone.
  needs: [nodes]
  steps:
    - create: StatefulSet/a
      with: {spec.template.spec.containers.c.args: [stubborn], spec.template.spec.terminationGracePeriodSeconds: 15}
    - {get: Pod/a-0, wait: 60s, save: old, has: {status.conditions.Ready.status: "True"}}
    - {sleep: 1s}
    - {watch: Pod, save: events}
    - {create: Pod/a-0/eviction, from: {apiVersion: policy/v1, kind: Eviction, metadata: {name: a-0}}}
    - get: Pod/a-0
      stays: 2s
      has: {metadata: {uid: "${old.metadata.uid}", deletionGracePeriodSeconds: 15}, status.phase: Running}
      cites: "e63677961e 9d6b5a0066"
    - {get: Pod/a-0, wait: 60s, expect: "self.metadata.uid != old.metadata.uid", cites: "9d6b5a0066 e63677961e"}
    - wait: true
      expect: events.exists(e, e.type == 'DELETED' && e.object.status.phase in ['Failed', 'Succeeded'])
      cites: "fe41b2aaab 9d6b5a0066"
- id: documented/statefulset-pods/unreachable-node
  then: A pod on an unreachable node stays terminating and is not replaced, unless it is deleted by force or has no grace period.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - &lost
      create: Node/${own}
      with:
        spec.taints: [{key: kubeproof.test/mine, value: "${own}", effect: NoSchedule}]
        status.conditions: [{type: Ready, status: Unknown}]
    - each: [{name: graceful, grace: 1}, {name: abrupt, grace: 0}]
      steps:
        - create: StatefulSet/${item.name}
          with: {spec.template.spec: {nodeName: "${own}", terminationGracePeriodSeconds: "${item.grace}"}}
        - {get: "Pod/${item.name}-0", wait: true, save: "${item.name}"}
        - {delete: "Pod/${item.name}-0"}
    - {get: Pod/abrupt-0, wait: true, expect: "self.metadata.uid != abrupt.metadata.uid", cites: "e21f9f41ca"}
    - get: Pod/graceful-0
      stays: 6s
      expect: self.metadata.uid == graceful.metadata.uid && has(self.metadata.deletionTimestamp)
      cites: "621d3cbd5d fe41b2aaab e21f9f41ca c6df9cc8ff"
    - {delete: Pod/graceful-0, grace: 0}
    - {get: Pod/graceful-0, wait: true, expect: "self.metadata.uid != graceful.metadata.uid", cites: "2798e48c23"}
    - {each: [graceful, abrupt], steps: [{delete: "StatefulSet/${item}", propagation: Orphan}, {delete: "Pod/${item}-0", grace: 0}]}
- id: documented/statefulset-pods/node-is-deleted
  then: When an unreachable Node is deleted, its pods are removed. A StatefulSet and a ReplicationController then have new ones.
  needs: [disruption, fast-time]
  leaveAlone: [scheduling]
  steps:
    - *lost
    - each: [StatefulSet, ReplicationController]
      create: ${item}/a
      with: "${item == 'StatefulSet' ? {'spec.template.spec.schedulerName': 'nobody'} : {'spec.template.spec.schedulerName': 'nobody',
        'spec.selector.app': 'b', 'spec.template.metadata.labels.app': 'b'}}"
    - {list: Pod, wait: true, save: pods, expect: "size(self.items) == 2"}
    - each: ${pods.items}
      create: Pod/${item.metadata.name}/binding
      from: {apiVersion: v1, kind: Binding, metadata: {name: "${item.metadata.name}"}, target: {name: "${own}"}}
    - {delete: Pod/a-0}
    - {delete: "Node/${own}"}
    - list: Pod
      labels: app=a
      wait: 3m
      has: {items: [{metadata: {name: a-0}, spec: {nodeName: null, hostname: a-0, subdomain: a}}]}
      cites: "877dad6502 56701515c0"
    - {list: Pod, labels: app=b, wait: 3m, has: {items: [{spec: {nodeName: null}}]}, cites: "c864a7a0df"}
