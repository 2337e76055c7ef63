# Optional features for `kubeproof hunt kubernetes`, as JSON merge patches by kind. A trial creates its objects with a few
# of them, and switches others on and off later. A single change from the schema cannot produce most of these values.
# Those of Pod also apply to pod templates. Those of RunningPod and Node are only applied later.
#
# A timer is either 2 seconds or an hour, so that it fires within one step or never.
parts:
  - &web {matchLabels: {app: web}}
  - &main {name: main, image: "example.test/main:1", ports: [{name: http, containerPort: 8080}]}
  - &host {labelSelector: *web, topologyKey: kubernetes.io/hostname}
  - &zone {labelSelector: *web, topologyKey: topology.kubernetes.io/zone}
  - &west {matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [west]}]}
  - &fast {matchExpressions: [{key: example.test/disk, operator: Exists}]}
  - &big {requests: {cpu: 1500m}}
  - &taint {key: example.test/taint}
  - &claim {accessModes: [ReadWriteOnce], storageClassName: hunt-namespace, resources: {requests: {storage: 1Gi}}}
  - &note {metadata: {annotations: {example.test/note: other}}}
  - &tier {metadata: {labels: {tier: front}}}

features:
  Pod:
    - *tier
    - {spec: {containers: [{<<: *main, resources: *big}]}}
    - {spec: {containers: [{<<: *main, resources: {limits: {cpu: 700m, memory: 3Gi}}}]}}
    - {spec: {containers: [{<<: *main, resources: {limits: {example.test/device: "1"}}}]}}
    - {spec: {containers: [{<<: *main, resources: {requests: {ephemeral-storage: 1Gi}}}]}}
    - {spec: {containers: [{<<: *main, ports: [{name: http, containerPort: 8081, hostPort: 8081}]}]}}
    - {spec: {containers: [{<<: *main, ports: [{name: dns, containerPort: 53, protocol: UDP}]}]}}
    - {spec: {containers: [{<<: *main, image: "example.test/main", env: [{name: JOB_COMPLETION_INDEX, value: own}]}]}}
    - {spec: {initContainers: [{name: first, image: "example.test/first:1", resources: {requests: {cpu: "3"}}}]}}
    - {spec: {initContainers: [{name: sidecar, image: "example.test/first:1", restartPolicy: Always, resources: *big}]}}
    - {spec: {priorityClassName: system-cluster-critical, containers: [{<<: *main, resources: {requests: {cpu: "3"}}}]}}
    - {spec: {priorityClassName: system-node-critical, containers: [{<<: *main, resources: *big}]}}
    - {spec: {nodeSelector: {topology.kubernetes.io/zone: east}}}
    - {spec: {nodeSelector: {example.test/disk: fast}}}
    - spec:
        affinity:
          nodeAffinity:
            preferredDuringSchedulingIgnoredDuringExecution: [{weight: 60, preference: *west}, {weight: 50, preference: *fast}]
    - {spec: {affinity: {podAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, podAffinityTerm: *host}]}}}}
    - {spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [*host]}}}}
    - {spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [*zone]}}}}
    - {spec: {affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, podAffinityTerm: *zone}]}}}}
    - {spec: {topologySpreadConstraints: [{<<: *zone, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway}]}}
    - {spec: {tolerations: [{<<: *taint, operator: Exists}]}}
    - {spec: {tolerations: [{<<: *taint, effect: NoExecute, tolerationSeconds: 2}]}}
    - {spec: {tolerations: [{<<: *taint, effect: NoExecute, tolerationSeconds: 3600}, {<<: *taint, effect: NoSchedule}]}}
    - {spec: {schedulingGates: [{name: example.test/gate}]}}
    - {spec: {schedulerName: another}}
    - {spec: {hostname: own, subdomain: web}}
    - {spec: {serviceAccountName: missing}}
    - {spec: {automountServiceAccountToken: false, volumes: [{name: scratch, emptyDir: {}}]}}
    - {spec: {volumes: [{name: scratch, emptyDir: {}}, {name: own, ephemeral: {volumeClaimTemplate: {spec: *claim}}}]}}
    - {spec: {securityContext: {runAsUser: 0}, hostPID: true}}
    - {metadata: {finalizers: [example.test/hold]}}
    - {spec: {resources: {requests: {cpu: "3"}}}}
    - {spec: {resources: {limits: {cpu: "1"}}, containers: [{<<: *main, resources: *big}]}}
    - {spec: {containers: [{<<: *main, resources: {requests: {ephemeral-storage: 4Gi}}}]}}
    - {spec: {containers: [{<<: *main, resources: {limits: {example.test/device: "2"}}}]}}
    - {spec: {containers: [{<<: *main, resources: {requests: {cpu: 10m}, limits: {cpu: 900m}}}]}}
    - {spec: {hostNetwork: true, terminationGracePeriodSeconds: 0}}
    - {spec: {priority: 7}}
    - {spec: {activeDeadlineSeconds: 3600}}

  RunningPod:
    - {status: {containerStatuses: [{name: main, image: main, imageID: "", ready: true, restartCount: 3, state: {running: {}}}]}}
    - {metadata: {labels: {app: other}}}
    - {spec: {activeDeadlineSeconds: 3600}}
    - spec:
        tolerations:
          - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 3600}
          - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 3600}
          - {<<: *taint, operator: Exists}
    - *tier
    - {metadata: {annotations: {controller.kubernetes.io/pod-deletion-cost: "-10"}}}
    - {metadata: {labels: {statefulset.kubernetes.io/pod-name: other}}}
    - {metadata: {ownerReferences: null}}
    - {spec: {schedulingGates: null}}
    - {spec: {containers: [{<<: *main, image: "example.test/main:2"}]}}

  Node:
    - {status: {conditions: [{type: MemoryPressure, status: "True"}]}}
    - {spec: {unschedulable: true}}
    - {spec: {taints: [{<<: *taint, effect: NoSchedule}]}}
    - {spec: {taints: [{<<: *taint, effect: PreferNoSchedule}]}}
    - {spec: {taints: [{<<: *taint, effect: NoExecute}]}}
    - {metadata: {labels: {example.test/disk: fast}}}
    - {metadata: {labels: {example.test/disk: slow}}}

  Deployment:
    - *note
    - {spec: {replicas: 5}}
    - {spec: {strategy: {type: Recreate, rollingUpdate: null}}}
    - {spec: {strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}}}
    - {spec: {strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 2, maxUnavailable: 0}}}}
    - {spec: {replicas: 3, strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 10%, maxUnavailable: 50%}}}}
    - {spec: {strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0%, maxUnavailable: 10%}}}}
    - {spec: {revisionHistoryLimit: 0}}
    - {spec: {minReadySeconds: 3600, progressDeadlineSeconds: 7200}}
    - {spec: {progressDeadlineSeconds: 2}}

  ReplicaSet: &replicas
    - {spec: {replicas: 4}}
    - {spec: {minReadySeconds: 3600}}
    - {spec: {template: *tier}}
  ReplicationController: *replicas

  StatefulSet:
    - {spec: {replicas: 4}}
    - {spec: {replicas: 3, podManagementPolicy: Parallel}}
    - {spec: {updateStrategy: {type: OnDelete, rollingUpdate: null}}}
    - {spec: {updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 1}}}}
    - {spec: {replicas: 3, updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 2}}}}
    - {spec: {ordinals: {start: 1}}}
    - {spec: {minReadySeconds: 3600}}
    - {spec: {revisionHistoryLimit: 0}}

  DaemonSet:
    - {spec: {updateStrategy: {type: OnDelete, rollingUpdate: null}}}
    - {spec: {updateStrategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}}}
    - {spec: {updateStrategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0, maxUnavailable: 50%}}}}
    - {spec: {minReadySeconds: 3600}}
    - {spec: {revisionHistoryLimit: 0}}

  Job:
    - {spec: {completions: 4, parallelism: 3}}
    - {spec: {completions: 2, parallelism: 2}}
    - {spec: {completionMode: NonIndexed, completions: null, parallelism: 2}}
    - {spec: {backoffLimit: 0}}
    - {spec: {suspend: true}}
    - {spec: {activeDeadlineSeconds: 2}}
    - {spec: {ttlSecondsAfterFinished: 0}}
    - {spec: {podReplacementPolicy: Failed}}
    - {spec: {managedBy: example.test/queue}}
    - {spec: {template: {spec: {restartPolicy: OnFailure}}, backoffLimit: 2}}
    - {spec: {podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator: In, values: [1]}}]}}}
    - {spec: {podFailurePolicy: {rules: [{action: Ignore, onExitCodes: {operator: NotIn, values: [2]}}]}}}
    - {spec: {podFailurePolicy: {rules: [{action: FailJob, onPodConditions: [{type: Ready, status: "True"}]}]}}}
    - {spec: {podFailurePolicy: {rules: [{action: Ignore, onPodConditions: [{type: DisruptionTarget}]}]}}}

  Service:
    - {spec: {type: LoadBalancer, loadBalancerClass: example.test/own, externalTrafficPolicy: Local}}
    - {spec: {type: LoadBalancer, allocateLoadBalancerNodePorts: false}}
    - {spec: {type: ClusterIP}}
    - *tier
    - {spec: {clusterIP: None}}
    - {spec: {type: NodePort}}
    - {spec: {type: NodePort, externalTrafficPolicy: Local}}
    - {spec: {type: ExternalName, externalName: elsewhere.example.test}}
    - {spec: {publishNotReadyAddresses: true}}
    - {spec: {trafficDistribution: PreferClose}}
    - {spec: {sessionAffinity: ClientIP}}
    - {spec: {ipFamilyPolicy: PreferDualStack}}
    - {spec: {selector: {tier: front}}}
    - {spec: {selector: null}}
    - {spec: {ports: [{name: dns, port: 53, protocol: UDP, targetPort: dns}, {name: http, port: 80, appProtocol: http}]}}

  PodDisruptionBudget:
    - {spec: {maxUnavailable: null, minAvailable: 1}}
    - {spec: {maxUnavailable: null, minAvailable: 60%}}
    - {spec: {maxUnavailable: 10%, minAvailable: null}}
    - {spec: {maxUnavailable: 0, minAvailable: null}}
    - {spec: {unhealthyPodEvictionPolicy: AlwaysAllow}}
    - {spec: {selector: {matchLabels: {tier: front}}}}

  ResourceQuota:
    - {spec: {hard: {pods: "5", requests.example.test/device: "0", requests.ephemeral-storage: 2Gi}}}
    - {spec: {hard: {services.nodeports: "3", services.loadbalancers: "1", limits.cpu: "2"}}}
    - {spec: {scopes: [NotTerminating]}}
    - {spec: {hard: {pods: "1"}}}
    - {spec: {hard: {pods: null, count/configmaps: "5"}}}
    - {spec: {hard: {requests.cpu: "2"}}}
    - {spec: {hard: {services: "1", services.nodeports: "0"}}}
    - {spec: {hard: {persistentvolumeclaims: "1", requests.storage: 1Gi}}}
    - {spec: {scopes: [BestEffort]}}
    - {spec: {scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: Exists}]}}}

  ConfigMap:
    - {immutable: true, data: {key: first}}
    - {data: {key: second}}
    - {metadata: {finalizers: [example.test/hold]}}

# Requests to subresources, and others that only one kind has. hunt-object stands for the name of the object.
probes:
  Pod:
    - {method: POST, path: /hunt-object/eviction, body: {apiVersion: policy/v1, kind: Eviction, metadata: &named {name: hunt-object}}}
    - {method: POST, path: /hunt-object/binding, body: {metadata: *named, target: {kind: Node, name: hunt-namespace}}}
    - {method: POST, path: /hunt-object/binding, body: {metadata: *named, target: {kind: Pod, name: hunt-namespace}}}
    - &patch {method: PATCH, type: application/strategic-merge-patch+json, path: /hunt-object/status, body: {<<: *tier, spec: {hostname: other}, status: {reason: Probed}}}
    - {<<: *patch, path: /hunt-object/resize, body: {spec: {containers: [{name: main, resources: {requests: {cpu: 200m}}}]}}}
    - {<<: *patch, path: /hunt-object/resize, body: {spec: {containers: [{name: main, image: other, resources: {limits: {cpu: "5"}}}]}}}
    - {<<: *patch, path: /hunt-object/ephemeralcontainers, body: {spec: {ephemeralContainers: [{name: debug, image: debug}]}}}
    - {<<: *patch, path: /hunt-object/ephemeralcontainers, body: {spec: {ephemeralContainers: [{<<: *main, name: debug}]}}}
    - {method: GET, query: {fieldSelector: "status.phase=Running,spec.nodeName!="}}
  Deployment:
    - &scale {method: PATCH, type: application/merge-patch+json, path: /hunt-object/scale, body: {spec: {replicas: 3}}}
    - &negative {<<: *scale, body: {spec: {replicas: -1}}}
  Widget: [*scale, *negative, {method: GET, query: {fieldSelector: spec.mode=slow}}]
