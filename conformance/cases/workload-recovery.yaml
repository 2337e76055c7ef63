# What happens to the volumes, claims and runs of workloads when pods fail, move or come too late.
- id: documented/workload-recovery/volume-follows-its-pod
  then: When the node of a StatefulSet's pod fails, the claim and the volume remain, and the volume is attached to the new pod's node.
  needs: [disruption, fast-time]
  leaveAlone: [scheduling]
  steps:
    - &node
      create: Node/${own}-${item}
      each: [a]
      from:
        metadata:
          labels: {kubeproof.test/case: "${own}", node.kubernetes.io/exclude-from-external-load-balancers: ""}
          annotations: {volumes.kubernetes.io/controller-managed-attach-detach: "true"}
        spec: {taints: [{key: kubeproof.test/case, effect: NoSchedule}]}
        status:
          capacity: {cpu: "64", memory: 64Gi, ephemeral-storage: 64Gi, pods: "100"}
          conditions: [{type: Ready, status: "True"}]
    - {create: "PersistentVolume/${own}"}
    - create: StatefulSet/a
      with:
        - &claims
          spec.persistentVolumeClaimRetentionPolicy: {whenScaled: Delete, whenDeleted: Delete}
          spec.volumeClaimTemplates:
            - {metadata: {name: v}, spec: {storageClassName: "${own}", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
          spec.template.spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]
        - spec.template.spec: {nodeSelector: {kubeproof.test/case: "${own}"}, tolerations: [{key: kubeproof.test/case, operator: Exists}]}
    - {get: PersistentVolumeClaim/v-a-0, wait: 60s, has: {status.phase: Bound}, save: claim}
    - list: VolumeAttachment
      wait: 60s
      expect: "self.items.filter(a, a.spec.source.?persistentVolumeName.orValue('') == own).map(a, a.spec.nodeName) == [own + '-a']"
    - note: the test plays the driver and the kubelet
      update: VolumeAttachment/${self.items.filter(a, a.spec.nodeName == own + '-a')[0].metadata.name}/status
      with: {status.attached: true}
    - {get: "Node/${own}-a", wait: true, expect: "size(self.status.volumesAttached) == 1"}
    - update: Node/${own}-a/status
      with: {status.volumesInUse: ["${self.status.volumesAttached[0].name}"]}
    - patch: Node/${own}-a
      body: [{op: add, path: /spec/taints/-, value: {key: node.kubernetes.io/out-of-service, effect: NoExecute}}]
    - {update: "Node/${own}-a/status", with: {status.conditions.Ready.status: "False"}}
    - {<<: *node, each: [b]}
    - cites: "cfef607314 105e817522"
      steps:
        - {get: Pod/a-0, wait: 90s, has: {spec.nodeName: "${own}-b"}}
        - list: VolumeAttachment
          wait: 60s
          expect: "self.items.filter(a, a.spec.source.?persistentVolumeName.orValue('') == own).map(a, a.spec.nodeName) == [own + '-b']"
        - {get: PersistentVolumeClaim/v-a-0, has: {metadata: {uid: "${claim.metadata.uid}", deletionTimestamp: null}}}
        - {get: "PersistentVolume/${own}", has: {status.phase: Bound, spec.claimRef.uid: "${claim.metadata.uid}"}}
    - list: VolumeAttachment
    - update: VolumeAttachment/${self.items.filter(a, a.spec.nodeName == own + '-b')[0].metadata.name}/status
      with: {status.attached: true}
    - {delete: StatefulSet/a, propagation: Orphan}
    - {get: StatefulSet/a, wait: true, status: 404}
    - {delete: Pod/a-0, grace: 0}
    - list: VolumeAttachment
      wait: 60s
      expect: "self.items.all(a, a.spec.source.?persistentVolumeName.orValue('') != own)"

- id: documented/workload-recovery/owner-before-deletion
  then: A StatefulSet deletes no surplus pod as long as it cannot make that pod the owner of its claim.
  steps:
    - create: StatefulSet/a
      with: [*claims, {spec: {replicas: 2, podManagementPolicy: Parallel}, spec.template.spec.schedulerName: nobody}]
    - {get: Pod/a-1, wait: true, save: pod}
    - {get: PersistentVolumeClaim/v-a-1, wait: true, has: {metadata.ownerReferences: [{kind: StatefulSet}]}}
    - create: ValidatingAdmissionPolicy/${own}
      with:
        spec:
          matchConstraints:
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
            resourceRules: [{operations: [UPDATE], apiGroups: [""], apiVersions: [v1], resources: [persistentvolumeclaims]}]
          validations: [{expression: "false"}]
    - {create: "ValidatingAdmissionPolicyBinding/${own}", with: {spec: {policyName: "${own}", validationActions: [Deny]}}}
    - {update: PersistentVolumeClaim/v-a-1, dry: true, with: {metadata.labels.a: a}, wait: true, stays: 2s, status: 422}
    - {update: StatefulSet/a/scale, with: {spec.replicas: 1}}
    - {get: Pod/a-1, stays: 4s, has: {metadata: {uid: "${pod.metadata.uid}", deletionTimestamp: null}}, cites: "4b8772825b"}
    - {delete: "ValidatingAdmissionPolicyBinding/${own}"}
    - {get: Pod/a-1, wait: 60s, status: 404}
    - {get: PersistentVolumeClaim/v-a-1, wait: 60s, status: 404, cites: "4b8772825b"}

- id: documented/workload-recovery/shared-volume
  then: A new pod of a StatefulSet finds its volume again, and a user who may only create pods can read and change what is in it.
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - {create: Pod/guide}
    - {get: Pod/guide, wait: 60s, has: {status.phase: Running}, save: guide}
    - {create: "ClusterRole/${own}", with: {rules: [{verbs: [create], apiGroups: [""], resources: [persistentvolumes]}]}}
    - create: "ClusterRoleBinding/${own}"
      with: &binding {roleRef: {kind: ClusterRole, name: "${own}"}, subjects: [{kind: User, name: "${own}"}]}
    - create: PersistentVolume/${own}
      as: {user: "${own}"}
      wait: true
      with: {spec: {csi: null, hostPath: {path: /tmp, type: Directory}}}
      status: 200
      cites: "7e7ab1c5f6"
    - {delete: "ClusterRoleBinding/${own}"}
    - let: {file: "/v/${own}", there: {nodeName: "${guide.spec.nodeName}"}}
    - note: this pod keeps a file in the node's /tmp, and removes it when it ends
      create: Pod/holder
      with:
        - {spec: "${there}", spec.volumes: [{name: v, hostPath: {path: /tmp}}], spec.terminationGracePeriodSeconds: 30}
        - spec.containers.c: {args: [hold, "${file}", host], volumeMounts: &mounts [{name: v, mountPath: /v}]}
    - {get: Pod/holder, wait: 60s, has: {status.phase: Running}}
    - {exec: Pod/holder, run: [cat, "${file}"], wait: true, has: {output: "host\n"},
       otherwise: a pod cannot write into the node's /tmp, setting: node/host-path-access}
    - {create: StatefulSet/a, with: [*claims, {spec.template.spec: "${there}"}]}
    - {get: Pod/a-0, wait: 90s, has: {status.phase: Running}, save: old}
    - {exec: Pod/a-0, run: [cat, "${file}"], has: {output: "host\n"}, cites: "7e7ab1c5f6 22145e4073"}
    - {exec: Pod/a-0, run: [write, "${file}", data], has: {exitCode: 0}}
    - {delete: Pod/a-0}
    - {get: Pod/a-0, wait: 90s, has: {status.phase: Running}, expect: self.metadata.uid != old.metadata.uid}
    - {exec: Pod/a-0, run: [cat, "${file}"], has: {output: "data\n"}, cites: "22145e4073"}
    - {create: Secret/a, with: {stringData.key: hidden}}
    - {create: ConfigMap/a, with: {data.key: setting}}
    - {create: Role/a, with: {rules: [{verbs: [create], apiGroups: ["", apps], resources: [pods, replicasets]}]}}
    - {create: RoleBinding/a, with: [*binding, {roleRef: {kind: Role, name: a}}]}
    - as: {user: "${own}"}
      wait: true
      steps:
        - create: Pod/other
          with:
            - {metadata.labels.app: direct, spec: "${there}"}
            - spec: &reader
                volumes:
                  - {name: v, persistentVolumeClaim: {claimName: v-a-0}}
                  - {name: map, configMap: {name: a}}
                  - {name: secret, secret: {secretName: a}}
                containers:
                  - name: c
                    image: test
                    volumeMounts: [{name: v, mountPath: /v}, {name: map, mountPath: /m}, {name: secret, mountPath: /s}]
        - create: ReplicaSet/other
          with:
            - {spec.selector.matchLabels.app: managed, spec.template.metadata.labels.app: managed, spec.template.spec: "${there}"}
            - {spec.template.spec: *reader}
    - each: [direct, managed]
      cites: "b2ff79fdd0 bb4645f70d 2fc4d5f4e4"
      steps:
        - {list: Pod, labels: "app=${item}", wait: 90s, has: {items.0.status.conditions.Ready.status: "True"}, save: pods}
        - {exec: "Pod/${pods.items[0].metadata.name}", run: [cat, "${file}", /s/key, /m/key], has: {output: "data\nhidden\nsetting\n"}}
    - {exec: Pod/other, run: [write, "${file}", changed], has: {exitCode: 0}, cites: "2fc4d5f4e4"}
    - {exec: Pod/a-0, run: [cat, "${file}"], has: {output: "changed\n"}, cites: "2fc4d5f4e4"}
    - {delete: Pod/holder}
    - {get: Pod/holder, wait: 60s, status: 404}

- id: documented/workload-recovery/six-retries
  then: Without a failure policy, a Job retries a failing pod six times, which takes more than two minutes.
  needs: [nodes, fast-time]
  steps:
    - {create: Job/a, with: {spec.template.spec.containers.c.args: [exit, "42"]}}
    - {get: Job/a, stays: 2m, has: {status.conditions.Failed: null}, cites: "d07913985a"}
    - get: Job/a
      wait: 15m
      has: {status.failed: 7, status.conditions.Failed: {status: "True", reason: BackoffLimitExceeded}}
      cites: "d07913985a"

- id: documented/workload-recovery/missed-runs-within-the-deadline
  then: A CronJob warns of more than 100 missed runs only if they lie within its deadline.
  steps:
    - each: [[short, 3000], [long, 6600]]
      steps:
        - create: CronJob/${item[0]}
          with:
            spec: {suspend: true, schedule: "* * * * *", startingDeadlineSeconds: "${item[1]}"}
            spec.jobTemplate: {metadata: {labels: {of: "${item[0]}"}}, spec: {suspend: true}}
        - &overdue {patch: "CronJob/${item[0]}/status", body: {status: {lastScheduleTime: "${string(timestamp(now) - duration('24h'))}"}}}
        - &resume {update: "CronJob/${item[0]}", with: {spec.suspend: false}}
        - {list: Job, labels: "of=${item[0]}", wait: 90s, expect: "size(self.items) >= 1"}
    - list: Event
      fields: involvedObject.kind=CronJob,reason=TooManyMissedTimes
      cites: "4c41990850"
      steps:
        - {wait: 60s, expect: "self.items.exists(e, e.involvedObject.name == 'long')"}
        - {stays: 2s, expect: "self.items.all(e, e.involvedObject.name == 'long')"}

- id: documented/workload-recovery/missed-run-is-no-failure
  then: A run that has missed its deadline leaves no failed Job and no trace in the status of its CronJob.
  contradicts: "3e1bb319f3 0af3fd616f"
  correction: A run that misses its deadline is skipped. No Job is created for it, and nothing counts it as a failure.
  steps:
    - each: [[missed, 3600], [started, 90000]]
      steps:
        - create: CronJob/${item[0]}
          with:
            spec: {suspend: true, timeZone: Etc/UTC, startingDeadlineSeconds: "${item[1]}"}
            spec.schedule: 0 ${(timestamp(now).getHours() + 12) % 24} * * *
            spec.jobTemplate: {metadata: {labels: {of: "${item[0]}"}}, spec: {suspend: true}}
        - *overdue
        - *resume
    - {list: Job, wait: true, stays: 3s, has: {items: [{metadata: {labels: {of: started}}}]}}
    - {get: CronJob/missed, expect: "self.status.all(key, key == 'lastScheduleTime')"}

- id: documented/workload-recovery/quota-bounds-memory-in-use
  then: A quota on memory limits bounds the memory in use, because each pod needs a limit that fits, and is killed when it exceeds that.
  needs: [real-containers]
  leaveAlone: [resources]
  steps:
    - create: Pod/a
      dry: true
      expect: "size(self.spec.containers) == 1 && !has(self.spec.initContainers) && !has(self.spec.containers[0].resources.limits)"
      otherwise: the pod has further containers or limits, which admission may have added
      setting: mutating-admission
    - {create: ResourceQuota/a, with: {spec.hard: {limits.memory: 64Mi}}}
    - {get: ResourceQuota/a, wait: true, has: {status.used: {limits.memory: "0"}}}
    - {create: Pod/a, wait: true, with: {spec.containers.c.resources.limits.memory: 32Mi}}
    - cites: "4b76242b37"
      steps:
        - {create: Pod/b, dry: true, wait: true, status: 403}
        - {create: Pod/b, dry: true, with: {spec.containers.c.resources.limits.memory: 33Mi}, status: 403}
        - create: Pod/b
          with:
            spec.restartPolicy: Never
            spec.containers.c: {args: [allocate, --megabytes=80, --after=1s], resources: {limits: {memory: 32Mi}}}
          status: 200
        - {get: Pod/b, wait: 90s, has: {status.containerStatuses.c.state.terminated.exitCode: 137}}

- id: documented/workload-recovery/replicas-follow-the-utilization
  then: An autoscaler adds replicas while their average utilization is above its target, and removes them while it is below.
  needs: [nodes, metrics-api, fast-time]
  leaveAlone: [resources]
  steps:
    - create: Deployment/a
      with: {spec.template.spec.containers.c: {args: [burn, --cpu=0.1], resources: {requests: {cpu: 20m}}}}
    - create: HorizontalPodAutoscaler/a
      with:
        spec:
          scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}
          maxReplicas: 2
          behavior: {scaleDown: {stabilizationWindowSeconds: 0}}
          metrics: [{type: ContainerResource, containerResource: {name: cpu, container: c, target: {type: Utilization}}}]
        spec.metrics.0.containerResource.target.averageUtilization: 100
    - {get: Deployment/a, wait: 5m, has: {spec.replicas: 2, status.readyReplicas: 2}, cites: "7cb19823ff"}
    - {update: HorizontalPodAutoscaler/a, with: {spec.metrics.0.containerResource.target.averageUtilization: 5000}}
    - {get: Deployment/a, wait: 10m, has: {spec.replicas: 1}, cites: "7cb19823ff"}
