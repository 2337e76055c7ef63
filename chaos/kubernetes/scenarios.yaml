# The objects from which `kubeproof hunt kubernetes` starts. They are plain; the generator adds the unusual values. The
# first object of a scenario gets the most edits. hunt-namespace and uid-of-N are explained in trial.h.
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

scenarios:
  deployment:
    objects: [*deployment, *service, *budget]

  replicaset:
    objects:
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: web}
        spec: {replicas: 2, selector: {matchLabels: *labels}, template: *template}
      - {apiVersion: v1, kind: Pod, metadata: {name: stray, labels: *labels}, spec: *pod}

  replicationcontroller:
    objects:
      - apiVersion: v1
        kind: ReplicationController
        metadata: {name: web}
        spec: {replicas: 2, selector: *labels, template: *template}
      - {apiVersion: v1, kind: ResourceQuota, metadata: {name: pods}, spec: {hard: {pods: "3"}}}

  statefulset:
    objects:
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: web}
        spec: {replicas: 2, serviceName: web, selector: {matchLabels: *labels}, template: *template}
      - {<<: *service, spec: {clusterIP: None, selector: *labels, ports: [{name: http, port: 8080}]}}

  daemonset:
    objects:
      - apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: web}
        spec: {selector: {matchLabels: *labels}, template: *template}

  job:
    objects:
      - {apiVersion: batch/v1, kind: Job, metadata: {name: task}, spec: {completions: 1, parallelism: 1, template: *task}}

  indexed-job:
    objects:
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: task}
        spec: {completionMode: Indexed, completions: 3, parallelism: 2, backoffLimit: 1, template: *task}

  cronjob:
    objects:
      - apiVersion: batch/v1
        kind: CronJob
        metadata: {name: task}
        spec: {schedule: "* * * * *", jobTemplate: {spec: {template: *task}}}

  service:
    objects:
      - *service
      - {apiVersion: v1, kind: Pod, metadata: {name: plain, labels: *labels}, spec: *pod}
      - apiVersion: v1
        kind: Pod
        metadata: {name: with-sidecar, labels: *labels}
        spec:
          <<: *pod
          initContainers: [{<<: *container, name: sidecar, restartPolicy: Always}]
          containers: [{name: main, image: "example.test/main:1"}]

  pod:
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
      - apiVersion: v1
        kind: Pod
        metadata: {name: loner}
        spec: {<<: *pod, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [*apart]}}}
      - {apiVersion: v1, kind: Pod, metadata: {name: web, labels: *labels}, spec: *pod}
      - {apiVersion: v1, kind: Pod, metadata: {name: filler}, spec: *pod}
      - apiVersion: v1
        kind: Pod
        metadata: {name: urgent}
        spec:
          <<: *pod
          priorityClassName: system-cluster-critical
          containers: [{<<: *container, resources: {requests: {cpu: 100m}}}]

  autoscaler:
    objects:
      - apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: {name: web}
        spec:
          scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
          maxReplicas: 3
          metrics:
            - {type: Pods, pods: {metric: {name: requests}, target: {type: AverageValue, averageValue: "5"}}}
            - {type: External, external: {metric: {name: queue}, target: {type: AverageValue, averageValue: "5"}}}
            - type: Object
              object:
                describedObject: {apiVersion: v1, kind: Service, name: web}
                metric: {name: hits}
                target: {type: AverageValue, averageValue: "5"}
      - *deployment

  owners:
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
                      properties: {size: {type: integer, format: int32}, since: {type: string, format: date-time}}
      - {apiVersion: hunt-namespace.test/v1, kind: Widget, metadata: {name: held, finalizers: [example.test/hold]}}
      - {apiVersion: hunt-namespace.test/v1, kind: Widget, metadata: {name: plain}, spec: {size: 1}}
