# The objects from which `kubeproof hunt kubernetes` starts. They are plain; the generator adds the unusual values. The
# first object of a scenario gets the most edits. hunt-namespace and uid-of-N are explained in trial.h.
#
# The other keys are for the trials that combine the features of features.yaml:
#   onlyFeatures   The scenario has no other trials.
#   weight         How often it is drawn, by default 1. `clockWeight` is the same for steps by the clock, by default 0.
#   clockScenario  Its controller acts only by the clock. If --only names it, that scenario adds rounds by the clock.
#   ordered        The objects are created in their order.
#   steps          Steps that make sense only in this scenario. Those in a list follow each other.
#   otherObjects   The probability with which each object after the first is created, by default 1.
#   features       Features by kind, which are preferred to those of features.yaml.
#   probes         The number of dry runs and reads after each step. They are about the objects from the index `firstProbed`
#                  on, and about those in `probed`, which are never created. One of the `users` sends them. In the
#                  share `spoiledProbes`, one field has a boundary value.
parts:
  - &labels {app: web}
  - &container {name: main, image: "example.test/main:1", ports: [{name: http, containerPort: 8080}]}
  - &pod {nodeSelector: {hunt: hunt-namespace}, containers: [*container]}
  - &template {metadata: {labels: *labels}, spec: *pod}
  - &task {metadata: {labels: *labels}, spec: {<<: *pod, restartPolicy: Never}}
  - &service
    apiVersion: v1
    kind: Service
    metadata: {name: web}
    spec: {selector: *labels, ports: [{name: http, port: 80, targetPort: http}]}
  - &budget
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: web}
    spec: {maxUnavailable: 1, selector: {matchLabels: *labels}}
  - &deployment
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec: {replicas: 2, selector: {matchLabels: *labels}, template: *template}
  - &apart {labelSelector: {matchLabels: *labels}, topologyKey: kubernetes.io/hostname}
  - &own {name: hunt-namespace, labels: {hunt: hunt-namespace}}
  - &class {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: *own, provisioner: kubernetes.io/no-provisioner}
  - &claim {accessModes: [ReadWriteOnce], storageClassName: hunt-namespace, resources: {requests: {storage: 1Gi}}}
  - &small
    apiVersion: v1
    kind: PersistentVolume
    metadata: {<<: *own, name: hunt-namespace-small}
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: hunt-namespace
      capacity: {storage: 2Gi}
      csi: {driver: disks.example.test, volumeHandle: hunt-namespace-small}
  - &large
    <<: *small
    metadata: {<<: *own, name: hunt-namespace-large}
    spec:
      accessModes: [ReadWriteOnce, ReadWriteMany]
      storageClassName: hunt-namespace
      capacity: {storage: 5Gi}
      csi: {driver: disks.example.test, volumeHandle: hunt-namespace-large}
  - &rollout {verb: patch, body: {spec: {template: {metadata: {annotations: {example.test/version: next}}}}}}
  - &rollback {verb: patch, body: {spec: {template: {metadata: {annotations: null}}}}}
  - &scale {verb: request, body: {method: PATCH, path: /web/scale, type: application/merge-patch+json, body: {spec: {replicas: 1}}}}
  - &succeed {verb: report-pod, body: Succeeded}
  - &fail {verb: report-pod, body: Failed}
  - &finish
    - [*succeed, {<<: *succeed, target: 1}, {<<: *succeed, target: 2}]
    - [*fail, {<<: *fail, target: 2}, {<<: *succeed, target: 1}]
    - [{<<: *fail, target: 1}, *succeed]
    - [{verb: patch, body: {spec: {suspend: true}}}, {verb: patch, body: {spec: {suspend: false}}}]
    - {verb: evict-pod}
  - &grow {verb: patch, body: {spec: {replicas: 4}}}
  - &sync {verb: sync-pods}
  - &taint {verb: patch-node, body: {spec: {taints: [{key: example.test/taint, effect: NoSchedule}]}}}
  - &leave {verb: patch-pod, body: {metadata: {labels: {app: other}}}}
  - &return {verb: patch-pod, body: {metadata: {labels: *labels}}}
  - &unready {verb: report-pod, target: 1, body: Unready}
  - &mounting {<<: *pod, volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}
  - &plain {apiVersion: v1, kind: Pod, metadata: {name: first, labels: *labels}, spec: *pod}
  - &zone {<<: *apart, topologyKey: topology.kubernetes.io/zone}
  - &spread {<<: *zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}
  - &west {matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [west]}]}

scenarios:
  deployment:
    weight: 6
    probes: 1
    otherObjects: 0.3
    steps:
      - [*rollout, *sync, *rollback]
      - [*rollout, *grow, {verb: evict-pod}]
      - [*unready, *rollout, *scale]
      - [{verb: patch, body: {spec: {paused: true}}}, *rollout, *scale, {verb: patch, body: {spec: {paused: false}}}]
    objects: [*deployment, *service, *budget]

  replicaset:
    weight: 2
    otherObjects: 0.3
    steps: [[*grow, *sync, *unready, {verb: patch, body: {spec: {replicas: 3}}}, *scale], [*leave, *return], [*grow, *scale]]
    objects:
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: web}
        spec: {replicas: 2, selector: {matchLabels: *labels}, template: *template}
      - {apiVersion: v1, kind: Pod, metadata: {name: stray, labels: *labels}, spec: *pod}

  replicationcontroller:
    steps: [*scale]
    objects:
      - apiVersion: v1
        kind: ReplicationController
        metadata: {name: web}
        spec: {replicas: 2, selector: *labels, template: *template}
      - {apiVersion: v1, kind: ResourceQuota, metadata: {name: pods}, spec: {hard: {pods: "3"}}}

  statefulset:
    weight: 5
    otherObjects: 0.2
    steps: [[*sync, *rollout, *sync, {verb: delete-pod}], [*rollout, {verb: delete-pod}, *sync, {verb: delete-pod}, *rollback], [*grow, *sync, *scale], *fail]
    objects:
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: web}
        spec: {replicas: 2, serviceName: web, selector: {matchLabels: *labels}, template: *template}
      - {<<: *service, spec: {clusterIP: None, selector: *labels, ports: [{name: http, port: 8080}]}}

  daemonset:
    weight: 3
    steps: [[*rollout, *sync, *rollback], [*unready, *rollout], [*taint, *rollout], [*leave, *return]]
    objects:
      - apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: web}
        spec: {selector: {matchLabels: *labels}, template: *template}

  job:
    weight: 4
    clockWeight: 2
    steps: *finish
    objects:
      - {apiVersion: batch/v1, kind: Job, metadata: {name: task}, spec: {completions: 1, parallelism: 1, template: *task}}

  indexed-job:
    weight: 4
    clockWeight: 4
    features:
      Job:
        - {spec: {backoffLimit: null, backoffLimitPerIndex: 0}}
        - {spec: {backoffLimit: null, backoffLimitPerIndex: 0, maxFailedIndexes: 0}}
        - {spec: {successPolicy: {rules: [{succeededCount: 1}]}}}
        - {spec: {successPolicy: {rules: [{succeededIndexes: 1-2, succeededCount: 1}]}}}
        - {spec: {podFailurePolicy: {rules: [{action: Ignore, onExitCodes: {operator: In, values: [1]}}]}}}
        - {spec: {backoffLimit: null, backoffLimitPerIndex: 1}}
        - {spec: {backoffLimit: null, backoffLimitPerIndex: 1, podFailurePolicy: {rules: [{action: FailIndex, onExitCodes: {operator: In, values: [1]}}]}}}
        - {spec: {completions: 2, parallelism: 2}}
    steps: *finish
    objects:
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: task}
        spec: {completionMode: Indexed, completions: 3, parallelism: 2, backoffLimit: 1, template: *task}

  cronjob:
    weight: 0
    clockScenario: schedules
    objects:
      - apiVersion: batch/v1
        kind: CronJob
        metadata: {name: task}
        spec: {schedule: "* * * * *", jobTemplate: {spec: {template: *task}}}

  service:
    probed: [{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: any}}]
    steps: [[*unready, {verb: delete-pod}], [*leave, *return], *fail, {verb: request, target: 3, body: {method: DELETE}}]
    weight: 2
    objects:
      - *service
      - {apiVersion: v1, kind: Pod, metadata: {name: plain, labels: *labels}, spec: *pod}
      - {<<: *plain, metadata: {name: second, labels: *labels}}

  pod:
    probes: 4
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: {name: web, labels: *labels}
        spec:
          <<: *pod
          containers:
            - <<: *container
              env: [{name: GREETING, value: hello}]
              readinessProbe: {tcpSocket: {port: http}}
      - *service

  scheduling:
    nodeCapacity: 2
    objects:
      - *plain
      - {<<: *plain, metadata: {name: second, labels: *labels}}
      - {<<: *plain, metadata: {name: third}}
      - {<<: *plain, metadata: {name: fourth}}

  autoscaler:
    weight: 0
    objects:
      - apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: {name: web}
        spec:
          scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
          maxReplicas: 3
      - *deployment

  owners:
    ordered: true
    features:
      ConfigMap: &owners
        - {metadata: {finalizers: [example.test/hold]}}
        - {metadata: {ownerReferences: null}}
        - {metadata: {labels: {tier: front}}}
      Service: *owners
    steps: [{verb: delete, body: {propagationPolicy: Foreground}}, {verb: delete, body: {propagationPolicy: Orphan}}, {verb: delete}]
    objects:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: owner}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: dependent
          ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: owner, uid: uid-of-0, blockOwnerDeletion: true}]
      - apiVersion: v1
        kind: Service
        metadata:
          name: dependent
          ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: owner, uid: uid-of-0}]
        spec: {clusterIP: None}

  crd:
    weight: 0
    objects:
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: widgets.hunt-namespace.test}
        spec:
          group: hunt-namespace.test
          scope: Namespaced
          names: {plural: widgets, kind: Widget}
          versions:
            - name: v1
              served: true
              storage: true
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    spec:
                      type: object
                      properties: {size: {type: integer}, since: {type: string, format: date-time}}
      - {apiVersion: hunt-namespace.test/v1, kind: Widget, metadata: {name: empty}}
      - {apiVersion: hunt-namespace.test/v1, kind: Widget, metadata: {name: plain}, spec: {size: 1}}

  placement:
    weight: 3
    onlyFeatures: true
    nodes: 3
    objects:
      - {apiVersion: v1, kind: Pod, metadata: {name: first, labels: *labels}, spec: *pod}
      - {apiVersion: v1, kind: Pod, metadata: {name: second, labels: *labels}, spec: &large-pod {<<: *pod, containers: [{<<: *container, resources: {requests: {cpu: 1600m}}}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: third, labels: *labels}, spec: *large-pod}
      - {apiVersion: v1, kind: Pod, metadata: {name: fourth}, spec: *large-pod}
      - {apiVersion: v1, kind: Pod, metadata: {name: fifth, labels: *labels}, spec: *pod}
      - *budget

  volumes:
    weight: 3
    probes: 2
    features:
      Pod: [{spec: {nodeSelector: {topology.kubernetes.io/zone: west}}}, {spec: {restartPolicy: Never}}, {metadata: {labels: {tier: front}}}]
    onlyFeatures: true
    objects:
      - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: *claim}
      - *class
      - *small
      - *large
      - apiVersion: v1
        kind: Pod
        metadata: {name: web, labels: *labels}
        spec: *mounting
      - {<<: *plain, spec: *mounting}
    steps:
      - [{verb: delete}, {verb: delete, target: 4}, {verb: delete, target: 5}, *sync, {verb: create}]
      - {verb: patch, body: {spec: {resources: {requests: {storage: 4Gi}}}}}
      - {verb: delete-pod}

  attachments:
    onlyFeatures: true
    ordered: true
    nodes: 3
    objects:
      - <<: *small
        spec: {accessModes: [ReadWriteOncePod], storageClassName: hunt-namespace, capacity: {storage: 2Gi}, csi: {driver: disks.example.test, volumeHandle: hunt-namespace}}
      - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {<<: *claim, accessModes: [ReadWriteOncePod]}}
      - {<<: *plain, spec: *mounting}
      - {<<: *plain, metadata: {name: second}, spec: *mounting}
    features:
      Pod: &harmless [{metadata: {labels: {tier: front}}}]
      PersistentVolumeClaim: *harmless
      PersistentVolume: [{spec: {nodeAffinity: {required: {nodeSelectorTerms: [*west]}}}}, {spec: {persistentVolumeReclaimPolicy: Delete}}]
    steps:
      - - {verb: patch-node, body: &mounted {status: {volumesInUse: [kubernetes.io/csi/disks.example.test^hunt-namespace]}}}
        - {verb: patch-node, target: 2, body: *mounted}
        - {verb: delete, target: 3}
        - {verb: delete, target: 2}
      - {verb: delete, target: 1}

  stateful-volumes:
    onlyFeatures: true
    steps: [[*sync, *scale, *sync, *grow], *rollout]
    features:
      StatefulSet:
        - {spec: {persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete, whenScaled: Retain}}}
        - {spec: {persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Delete}}}
    objects:
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: web}
        spec:
          replicas: 2
          serviceName: web
          selector: {matchLabels: *labels}
          template: {<<: *template, spec: {<<: *pod, volumes: [{name: scratch, emptyDir: {}}]}}
          volumeClaimTemplates: [{metadata: {name: data}, spec: *claim}]
      - *class
      - *small
      - *large

  quota:
    weight: 3
    probes: 8
    nodes: 1
    onlyFeatures: true
    objects:
      - {apiVersion: v1, kind: ResourceQuota, metadata: {name: limits}, spec: {hard: {pods: "2"}}}
      - {apiVersion: v1, kind: LimitRange, metadata: {name: limits}, spec: {limits: [{type: Container, default: {cpu: 500m}}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: first, labels: *labels}, spec: *pod}
      - {apiVersion: v1, kind: Pod, metadata: {name: second}, spec: *pod}
      - *service
      - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: *claim}

  endpoints:
    weight: 2
    features: {Service: [{metadata: {labels: {tier: back}}}, {spec: {clusterIP: None}}]}
    probed: [{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: any}}]
    steps: [{verb: request, target: 2, body: {method: DELETE}}, {verb: patch, target: 1, body: {metadata: {labels: {tier: back}}}}, {verb: patch, target: 1, body: {metadata: {labels: null}}}]
    onlyFeatures: true
    objects:
      - {<<: *service, spec: {ports: [{name: http, port: 80}]}}
      - {apiVersion: v1, kind: Endpoints, metadata: {name: web}, subsets: [{addresses: [{ip: 192.0.2.1}], ports: [{name: http, port: 80}]}]}

  neighbours:
    onlyFeatures: true
    weight: 3
    nodes: 3
    objects:
      - *plain
      - {<<: *plain, metadata: {name: second, labels: *labels}}
      - {<<: *plain, metadata: {name: third}}
      - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: web}, spec: {replicas: 3, selector: {matchLabels: *labels}, template: *template}}
    features:
      Pod:
        - &far {spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [*zone]}}}}
        - &nearer {spec: {affinity: {podAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, podAffinityTerm: *apart}]}}}}
        - &farther {spec: {affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, podAffinityTerm: *zone}]}}}}
        - {spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{<<: *zone, namespaces: [default]}]}}}}
        - {spec: {affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, preference: *west}]}}}}
      StatefulSet:
        - {spec: {template: *far}}
        - {spec: {template: *nearer}}
        - {spec: {template: *farther}}
        - {spec: {template: {spec: {topologySpreadConstraints: [{<<: *spread, whenUnsatisfiable: ScheduleAnyway}]}}}}

  preemption:
    onlyFeatures: true
    weight: 3
    ordered: true
    nodes: 2
    objects:
      - {<<: *budget, spec: {minAvailable: 2, selector: {matchLabels: *labels}}}
      - {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: *own, value: 100}
      - {<<: *plain, spec: *large-pod}
      - {<<: *plain, metadata: {name: second}, spec: &middle {<<: *large-pod, priorityClassName: hunt-namespace}}
      - {<<: *plain, metadata: {name: third}, spec: *middle}
      - {<<: *plain, metadata: {name: fourth, labels: *labels}, spec: *large-pod}
      - {<<: *plain, metadata: {name: urgent}, spec: {<<: *large-pod, priorityClassName: system-cluster-critical}}
      - {<<: *plain, metadata: {name: last}, spec: *middle}
    features:
      Pod:
        - {metadata: {labels: {app: other}}}
        - {spec: {priorityClassName: null}}
        - {spec: {containers: [{<<: *container, resources: {requests: {cpu: 2600m}}}]}}
        - {spec: {containers: [{<<: *container, resources: {requests: {cpu: 700m}}}]}}

  devices:
    onlyFeatures: true
    weight: 2
    objects:
      - {apiVersion: resource.k8s.io/v1, kind: ResourceClaim, metadata: {name: shared}, spec: &devices {devices: {requests: [{name: first, exactly: &device {deviceClassName: hunt-namespace}}]}}}
      - {apiVersion: resource.k8s.io/v1, kind: DeviceClass, metadata: *own, spec: {selectors: [{cel: {expression: device.driver == "example.test"}}]}}
      - apiVersion: resource.k8s.io/v1
        kind: ResourceSlice
        metadata: *own
        spec:
          driver: example.test
          nodeName: hunt-namespace
          pool: {name: hunt-namespace, generation: 1, resourceSliceCount: 1}
          devices: [{name: small, attributes: {size: {int: 1}}}, {name: large, attributes: {size: {int: 2}}}]
      - {apiVersion: resource.k8s.io/v1, kind: ResourceClaimTemplate, metadata: {name: own}, spec: {metadata: {labels: *labels}, spec: *devices}}
      - {<<: *plain, spec: {<<: *pod, restartPolicy: Never, resourceClaims: [{name: device, resourceClaimName: shared}]}}
      - {<<: *plain, metadata: {name: second}, spec: {<<: *pod, restartPolicy: Never, resourceClaims: [{name: device, resourceClaimTemplateName: own}]}}
    features:
      Pod: [{spec: {resourceClaims: [{name: device, resourceClaimName: shared}]}}, {spec: {restartPolicy: Always}}]
      ResourceClaim:
        - {spec: {devices: {requests: [{name: first, exactly: {<<: *device, allocationMode: All}}]}}}
        - {spec: {devices: {requests: [{name: first, exactly: {<<: *device, count: 2}}]}}}
        - {spec: {devices: {requests: [{name: first, exactly: {<<: *device, selectors: [{cel: {expression: "device.attributes['example.test'].size > 1"}}]}}]}}}
        - {spec: {devices: {requests: [{name: first, firstAvailable: [{<<: *device, name: many, count: 3}, {<<: *device, name: one}]}]}}}
        - {spec: {devices: {constraints: [{matchAttribute: example.test/size}]}}}

  # Small controllers restore, complete or remove these objects.
  housekeeping:
    onlyFeatures: true
    ordered: true
    nodes: 1
    probes: 6
    objects:
      - {apiVersion: v1, kind: ServiceAccount, metadata: {name: web}}
      - {apiVersion: v1, kind: Secret, type: kubernetes.io/service-account-token, metadata: {name: web, annotations: {kubernetes.io/service-account.name: web}}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: *own, aggregationRule: {clusterRoleSelectors: [{matchLabels: {hunt: hunt-namespace}}]}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {<<: *own, name: hunt-namespace-part}, rules: [{nonResourceURLs: [/healthz], verbs: [get]}]}
    probed:
      - {apiVersion: v1, kind: ServiceAccount, metadata: {name: default}}
      - {apiVersion: v1, kind: Node, metadata: *own}
    steps:
      - {verb: request, target: 4, body: {method: DELETE, path: /default}}
      - {verb: patch-node, body: {spec: {unschedulable: true}}}
      - {verb: patch-node, body: {status: {conditions: [{type: DiskPressure, status: "True"}]}}}
      - {verb: patch-node, body: {status: {conditions: [{type: DiskPressure, status: "False"}]}}}

  schedules:
    onlyFeatures: true
    weight: 0
    clockWeight: 3
    steps: [{verb: report-pod, body: Succeeded}, {verb: report-pod, target: 1, body: Succeeded}, {verb: report-pod, target: 2, body: Failed}, {verb: request, target: 1, body: {method: DELETE, query: {propagationPolicy: Background}}}]
    objects:
      - apiVersion: batch/v1
        kind: CronJob
        metadata: {name: task}
        spec: {schedule: "* * * * *", jobTemplate: {metadata: {labels: *labels}, spec: {backoffLimit: 0, template: *task}}}
    probed: [{apiVersion: batch/v1, kind: Job, metadata: {name: any}}]

  # played_servers.h explains where the metrics come from.
  metrics:
    onlyFeatures: true
    weight: 0
    clockWeight: 4
    objects:
      - apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: {name: web}
        spec: {scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: web}, maxReplicas: 7}
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: web}
        spec:
          replicas: 2
          selector: {matchLabels: *labels}
          template:
            metadata: {labels: *labels, annotations: {example.test/usage: 84m}}
            spec: {<<: *pod, containers: [{<<: *container, resources: {requests: {cpu: 150m}}}, {name: second, image: second, resources: {requests: {cpu: 50m}}}]}
    steps:
      - {verb: patch-pod, body: {metadata: {annotations: {example.test/usage: 200m}}}}
      - {verb: patch-pod, body: {metadata: {annotations: {example.test/usage: 1m}}}}
      - {verb: patch-pod, target: 1, body: {metadata: {annotations: {example.test/usage: null}}}}
      - *unready

  timeouts:
    onlyFeatures: true
    weight: 0
    clockWeight: 3
    ordered: true
    objects:
      - *deployment
      - {<<: *plain, metadata: {name: brief}, spec: {<<: *pod, tolerations: [{effect: NoExecute, operator: Exists, tolerationSeconds: 90}]}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}
      - {apiVersion: v1, kind: Namespace, metadata: *own}
    probed: [{apiVersion: v1, kind: Node, metadata: *own}]
    steps:
      - *rollout
      - {verb: silence-node}
      - {verb: delete, target: 3}
      - {verb: request, target: 4, body: {method: DELETE, path: /hunt-namespace}}
      - {verb: patch-node, body: {spec: {taints: [{key: node.kubernetes.io/out-of-service, effect: NoExecute}]}}}
      - {verb: create, target: 2}
    features:
      Deployment: [{spec: {minReadySeconds: 80}}, {spec: {progressDeadlineSeconds: 100}}]
