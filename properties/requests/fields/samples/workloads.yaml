# Workloads for `kubeproof conform compare --fields`. The pods of those named "refused" lack their ServiceAccount.
apiVersion: v1
kind: PodTemplate
metadata: {name: template}
template:
  spec: {schedulerName: nobody, containers: [{name: main, image: "example.test/main:1"}]}
---
apiVersion: v1
kind: ReplicationController
metadata: {name: controller}
spec:
  replicas: 1
  selector: {app: controller}
  template:
    metadata: {labels: {app: controller}}
    spec: {schedulerName: nobody, containers: [{name: main, image: "example.test/main:1"}]}
status: {replicas: 1, readyReplicas: 1, conditions: [{type: ReplicaFailure, status: "False"}]}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: replicas}
spec:
  replicas: 1
  selector: {matchExpressions: [{key: app, operator: In, values: [replicas]}]}
  template:
    metadata: {labels: {app: replicas}}
    spec: {schedulerName: nobody, containers: [{name: main, image: "example.test/main:1"}]}
status: {replicas: 1, readyReplicas: 1, conditions: [{type: ReplicaFailure, status: "False"}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: deployment}
spec:
  replicas: 2
  selector: {matchLabels: {app: deployment}}
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 25%}}
  template:
    metadata: {labels: {app: deployment}}
    spec: {schedulerName: nobody, containers: [{name: main, image: "example.test/main:1"}]}
status: {replicas: 2, updatedReplicas: 2, readyReplicas: 1, conditions: [{type: Available, status: "False"}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: refused}
spec:
  serviceName: headless
  selector: {matchLabels: {app: stateful}}
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
  template:
    metadata: {labels: {app: stateful}}
    spec: {serviceAccountName: missing, containers: [{name: main, image: "example.test/main:1"}]}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
status: {replicas: 1, currentReplicas: 1, currentRevision: first, conditions: [{type: Ready, status: "False"}]}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: daemons}
spec:
  selector: {matchLabels: {app: daemons}}
  updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 1}}
  template:
    metadata: {labels: {app: daemons}}
    spec: {nodeSelector: {example.test/pool: none}, containers: [{name: main, image: "example.test/main:1"}]}
status: {currentNumberScheduled: 1, desiredNumberScheduled: 1, numberMisscheduled: 0, numberReady: 1}
---
apiVersion: apps/v1
kind: ControllerRevision
metadata: {name: revision}
revision: 1
data: {spec: {replicas: 1}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: indexed}
spec:
  completions: 3
  parallelism: 2
  completionMode: Indexed
  backoffLimitPerIndex: 1
  podFailurePolicy:
    rules:
    - {action: FailJob, onExitCodes: {containerName: main, operator: In, values: [3]}}
    - {action: Ignore, onPodConditions: [{type: DisruptionTarget, status: "True"}]}
  successPolicy: {rules: [{succeededIndexes: "0", succeededCount: 1}]}
  template:
    spec: {schedulerName: nobody, restartPolicy: Never, containers: [{name: main, image: "example.test/main:1"}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: refused}
spec:
  activeDeadlineSeconds: 1
  template:
    spec: {serviceAccountName: missing, restartPolicy: OnFailure, containers: [{name: main, image: "example.test/main:1"}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: external}
spec:
  managedBy: example.test/queue
  template:
    spec: {schedulerName: nobody, restartPolicy: Never, containers: [{name: main, image: "example.test/main:1"}]}
status:
  startTime: "2025-01-01T00:00:00Z"
  active: 1
  ready: 1
  conditions: [{type: Suspended, status: "False"}]
  uncountedTerminatedPods: {failed: [first]}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: nightly}
spec:
  schedule: 0 3 * * *
  timeZone: Etc/UTC
  suspend: true
  jobTemplate:
    spec:
      template:
        spec: {schedulerName: nobody, restartPolicy: Never, containers: [{name: main, image: "example.test/main:1"}]}
status: {lastScheduleTime: "2025-01-01T03:00:00Z", active: [{kind: Job, name: nightly-1}]}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: scaler}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: missing}
  minReplicas: 1
  maxReplicas: 3
  metrics:
  - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}
  - {type: ContainerResource, containerResource: {name: memory, container: main, target: {type: AverageValue, averageValue: 1Gi}}}
  - {type: Pods, pods: {metric: {name: requests}, target: {type: AverageValue, averageValue: "5"}}}
  - {type: External, external: {metric: {name: queue}, target: {type: Value, value: "5"}}}
  - type: Object
    object: {describedObject: {apiVersion: v1, kind: Service, name: web}, metric: {name: hits}, target: {type: Value, value: "5"}}
  behavior:
    scaleDown: {stabilizationWindowSeconds: 60, selectPolicy: Min, policies: [{type: Pods, value: 1, periodSeconds: 60}]}
status: {currentReplicas: 1, desiredReplicas: 2, conditions: [{type: AbleToScale, status: "True"}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: budget}
spec: {minAvailable: 1, selector: {matchLabels: {app: none}}}
status:
  currentHealthy: 1
  desiredHealthy: 1
  disruptionsAllowed: 0
  expectedPods: 1
  conditions: [{type: DisruptionAllowed, status: "False", reason: InsufficientPods, message: text, lastTransitionTime: "2025-01-01T00:00:00Z"}]
