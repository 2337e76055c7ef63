# The objects from which `kubeproof hunt kubernetes` starts. They are plain; the generator adds the unusual values. The
# first object of a scenario gets the most edits. hunt-namespace and uid-of-N are explained in trial.h.
#
# `steps` are drawn only in the trials that combine the features of features.yaml, and so are whole scenarios with
# `onlyFeatures`.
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
      accessModes: [ReadWriteOnce]
      storageClassName: hunt-namespace
      capacity: {storage: 5Gi}
      csi: {driver: disks.example.test, volumeHandle: hunt-namespace-large}
  - &rollout {verb: patch, body: {spec: {template: {metadata: {annotations: {example.test/version: next}}}}}}
  - &rollback {verb: patch, body: {spec: {template: {metadata: {annotations: null}}}}}
  - &scale {verb: request, body: {method: PATCH, path: /web/scale, type: application/merge-patch+json, body: {spec: {replicas: 1}}}}
  - &finish [{verb: report-pod, body: Succeeded}, {verb: report-pod, target: 1, body: Succeeded}, {verb: report-pod, body: Failed}]

scenarios:
  deployment:
    steps: [*rollout, *rollback, *scale, {verb: evict-pod}]
    objects: [*deployment, *service, *budget]

  replicaset:
    steps: [*scale]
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
    steps: [*rollout, *rollback, *scale]
    objects:
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: web}
        spec: {replicas: 2, serviceName: web, selector: {matchLabels: *labels}, template: *template}
      - {<<: *service, spec: {clusterIP: None, selector: *labels, ports: [{name: http, port: 8080}]}}

  daemonset:
    steps: [*rollout, *rollback]
    objects:
      - apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: web}
        spec: {selector: {matchLabels: *labels}, template: *template}

  job:
    steps: *finish
    objects:
      - {apiVersion: batch/v1, kind: Job, metadata: {name: task}, spec: {completions: 1, parallelism: 1, template: *task}}

  indexed-job:
    steps: *finish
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

  placement:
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
    onlyFeatures: true
    objects:
      - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: *claim}
      - *class
      - *small
      - *large
      - apiVersion: v1
        kind: Pod
        metadata: {name: web, labels: *labels}
        spec: {<<: *pod, volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}

  stateful-volumes:
    onlyFeatures: true
    steps: [*rollout, *scale]
    objects:
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: web}
        spec:
          replicas: 2
          serviceName: web
          selector: {matchLabels: *labels}
          template: *template
          volumeClaimTemplates: [{metadata: {name: data}, spec: *claim}]
      - *class
      - *small
      - *large

  quota:
    onlyFeatures: true
    objects:
      - {apiVersion: v1, kind: ResourceQuota, metadata: {name: limits}, spec: {hard: {pods: "2"}}}
      - {apiVersion: v1, kind: LimitRange, metadata: {name: limits}, spec: {limits: [{type: Container, default: {cpu: 500m}}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: first, labels: *labels}, spec: *pod}
      - {apiVersion: v1, kind: Pod, metadata: {name: second}, spec: *pod}
      - *service
      - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: *claim}

  endpoints:
    onlyFeatures: true
    objects:
      - {<<: *service, spec: {ports: [{name: http, port: 80}]}}
      - {apiVersion: v1, kind: Endpoints, metadata: {name: web}, subsets: [{addresses: [{ip: 192.0.2.1}], ports: [{name: http, port: 80}]}]}

  access:
    onlyFeatures: true
    objects:
      - apiVersion: rbac.authorization.k8s.io/v1
        kind: Role
        metadata: {name: reader}
        rules: [{apiGroups: [""], resources: [pods], verbs: [get, list]}]
      - apiVersion: rbac.authorization.k8s.io/v1
        kind: RoleBinding
        metadata: {name: reader}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}
        subjects: [{kind: User, name: reader}]
      - &review
        apiVersion: authorization.k8s.io/v1
        kind: LocalSubjectAccessReview
        metadata: {name: review}
        spec: {user: reader, resourceAttributes: {namespace: hunt-namespace, verb: get, resource: pods, name: web}}
    steps:
      - {verb: request, target: 2, body: {method: POST, body: {<<: *review, metadata: {}}}}
      - verb: request
        target: 2
        body: {method: POST, body: {spec: {user: reader, resourceAttributes: {namespace: hunt-namespace, verb: get, resource: pods, subresource: log}}}}
      - verb: request
        target: 2
        body: {method: POST, body: {spec: {user: other, groups: [readers], resourceAttributes: {namespace: hunt-namespace, verb: list, resource: pods}}}}
      - verb: request
        target: 2
        body:
          method: POST
          body:
            spec:
              user: "system:serviceaccount:hunt-namespace:default"
              resourceAttributes: {namespace: hunt-namespace, verb: list, group: apps, resource: deployments}

  admission-policy:
    onlyFeatures: true
    objects:
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: *own
        spec:
          matchConstraints:
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: hunt-namespace}}
            resourceRules: [{apiGroups: [""], apiVersions: [v1], resources: [secrets], operations: [CREATE, UPDATE]}]
          validations: [{expression: "!has(object.data)"}]
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicyBinding
        metadata: *own
        spec: {policyName: hunt-namespace, validationActions: [Deny]}
      - {apiVersion: v1, kind: Secret, metadata: {name: plain}}
    steps:
      - {verb: patch, target: 2, body: {data: {key: AAE=}}}
      - {verb: patch, target: 2, body: {metadata: {labels: {tier: front}}, data: null}}
      - {verb: request, target: 2, body: {method: POST, query: {dryRun: All}, body: {metadata: {name: other}, data: {key: AAE=}}}}
