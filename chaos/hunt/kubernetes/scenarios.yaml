# The objects from which `kubeproof hunt kubernetes` starts. They are plain; the generator adds the unusual values. The
# first object of a scenario gets the most edits. hunt-namespace and uid-of-N are explained in trial.h.
#
# The other keys are for the trials that combine the features of features.yaml:
#   onlyFeatures   The scenario has no other trials.
#   weight         How often it is drawn, by default 1.
#   ordered        The objects are created in their order.
#   steps          Steps that make sense only in this scenario. Those in a list follow each other.
#   otherObjects   The probability with which each object after the first is created, by default 1.
#   features       Features by kind, which are preferred to those of features.yaml.
#   probes         The number of dry runs and reads after each step. They are about the objects from the index `firstProbed`
#                  on, and about those in `probed`, which are never created. In the share `spoiledProbes`,
#                  one field has a boundary value.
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
  - &plain {apiVersion: v1, kind: Pod, metadata: {name: first, labels: *labels}, spec: *pod}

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
    steps: *finish
    objects:
      - {apiVersion: batch/v1, kind: Job, metadata: {name: task}, spec: {completions: 1, parallelism: 1, template: *task}}

  indexed-job:
    weight: 4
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
