# HorizontalPodAutoscalers and the metrics APIs.

- id: autoscaling/object/watches-the-cpu-by-default
  level: must
  source: [UP:HPA-01]
  since: "1.23"
  given: a HorizontalPodAutoscaler without metrics and minReplicas
  when: it is created
  then: it defaults to a target CPU utilization of 80% and minReplicas 1
  runs_on: [sim, process, remote]

- id: autoscaling/object/is-one-in-both-versions
  level: must
  source: [UP:HPA-01]
  since: "1.23"
  given: a HorizontalPodAutoscaler that was created in autoscaling/v1
  when: it is read and changed through autoscaling/v1 and autoscaling/v2
  then: both versions show the same CPU target, and an update through v1 preserves the metrics that only v2 can represent
  runs_on: [sim, process, remote]

- id: autoscaling/object/needs-bounds-that-fit
  level: must
  source: [UP:HPA-02]
  since: "1.23"
  given: a negative minReplicas, a maxReplicas of 0, or a minReplicas above maxReplicas
  when: a HorizontalPodAutoscaler is created with these values
  then: it is rejected with 422 and a cause that names the field
  runs_on: [sim, process, remote]

- id: autoscaling/object/goes-to-zero-by-metrics-without-pods
  level: must
  source: [UP:HPA-ZERO]
  since: "1.37"
  given: two HorizontalPodAutoscalers with minReplicas 0
  when: one is created with a CPU metric, and the other with an external metric
  then: the first is rejected with 422, and the second is accepted
  runs_on: [sim, process, remote]

- id: autoscaling/object/limits-windows-and-periods
  level: must
  source: [UP:HPA-02]
  since: "1.23"
  given: scaling rules with stabilizationWindowSeconds above 3600, periodSeconds above 1800, or a policy value of 0
  when: a HorizontalPodAutoscaler is created with these rules
  then: it is rejected with 422 and a cause that names the field
  runs_on: [sim, process, remote]

- id: autoscaling/replicas/follow-a-metric
  level: must
  source: [UP:HPA-03, UP:HPA-15, UP:HPA-17, RM-3.1-01, RM-3.1-02, RM-3.1-04, RM-1.2-13]
  since: "1.23"
  given: a Deployment with one replica, and an external metric at three times the target average value
  when: a HorizontalPodAutoscaler scales the Deployment on that metric
  then: the Deployment is scaled to three replicas and stays at three
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: autoscaling/replicas/follow-the-cpu
  level: must
  source: [UP:HPA-03, RM-3.1-04, RM-3.1-06]
  since: "1.23"
  given: a Deployment whose pods use five times the CPU that they request
  when: a HorizontalPodAutoscaler targets 100% CPU utilization with maxReplicas 3
  then: the Deployment is scaled to three replicas, and the autoscaler's status reports the utilization
  needs: [nodes>=1, fast-time, metrics-api]
  runs_on: [sim, process, remote]

- id: autoscaling/replicas/stay-while-a-metric-is-near-its-target
  level: must
  source: [UP:HPA-04, RM-3.1-02, "https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/"]
  since: "1.23"
  given: a metric that is 5% above its target
  when: a HorizontalPodAutoscaler scales on that metric
  then: the replica count does not change, because the deviation is within the default tolerance
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: autoscaling/replicas/have-a-tolerance-of-their-own
  level: must
  source: [UP:HPA-04, UP:HPA-TOLERANCE]
  since: "1.35"
  given: a metric that is 5% above its target
  when: a HorizontalPodAutoscaler with a scale-up tolerance of 2% scales on that metric
  then: one replica is added
  needs: [nodes>=1]
  runs_on: [sim, process]

- id: autoscaling/replicas/are-the-most-that-a-metric-asks-for
  level: must
  source: [UP:HPA-05, RM-3.1-02, "https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/"]
  since: "1.23"
  given: two metrics, one that requires two replicas and one that requires five
  when: a HorizontalPodAutoscaler scales on both metrics
  then: the Deployment is scaled to five replicas
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: autoscaling/replicas/do-not-shrink-while-a-metric-is-unknown
  level: must
  source: [UP:HPA-05, UP:HPA-12, UP:HPA-19]
  since: "1.23"
  given: a HorizontalPodAutoscaler with two metrics, one of which is unavailable
  when: the other metric requires fewer replicas, and later more
  then: the autoscaler does not scale down and reports FailedGetExternalMetric, but it does scale up
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: autoscaling/replicas/take-unready-pods-for-idle
  level: must
  source: [UP:HPA-07, RM-3.1-02, "https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/"]
  given: a Deployment with one ready pod above its CPU target and three pods that are not ready
  when: a HorizontalPodAutoscaler scales it on CPU utilization
  then: the replica count does not change, because the unready pods are assumed to use no CPU
  needs: [nodes>=1, fast-time, metrics-api]
  runs_on: [sim, process]

- id: autoscaling/replicas/take-unmeasured-pods-for-busy
  level: must
  source: [UP:HPA-07, RM-3.1-02, "https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/"]
  given: a ReplicaSet with one pod far below the metric's target and one pod without metrics
  when: a HorizontalPodAutoscaler scales it on that Pods metric
  then: no pod is removed, because the pod without metrics is assumed to be at the target
  needs: [nodes>=1, fast-time, metrics-api]
  runs_on: [sim, process]

- id: autoscaling/replicas/stay-within-the-bounds
  level: must
  source: [UP:HPA-10, RM-3.1-02, RM-3.1-05]
  since: "1.23"
  given: a metric that requires ten replicas
  when: a HorizontalPodAutoscaler with maxReplicas 3 scales on that metric
  then: the Deployment is scaled to three replicas, and the ScalingLimited condition has reason TooManyReplicas
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: autoscaling/replicas/are-brought-into-the-bounds-without-metrics
  level: must
  source: [UP:HPA-13]
  since: "1.23"
  given: a HorizontalPodAutoscaler whose only metric is unavailable
  when: the replica count is below minReplicas, and later above maxReplicas
  then: the Deployment is scaled to minReplicas, and later to maxReplicas
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: autoscaling/replicas/of-zero-switch-it-off
  level: must
  source: [UP:HPA-12]
  since: "1.23"
  given: a Deployment with zero replicas
  when: a HorizontalPodAutoscaler targets it with a metric that requires three replicas
  then: the Deployment stays at zero replicas, and the ScalingActive condition is False with reason ScalingDisabled
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: autoscaling/replicas/go-to-zero-and-come-back
  level: must
  source: [UP:HPA-ZERO]
  since: "1.37"
  given: a HorizontalPodAutoscaler with minReplicas 0 and an external metric
  when: the metric is zero, and later rises to its target
  then: the Deployment is scaled to zero with the condition ScaledToZero, and later back to one replica
  needs: [nodes>=1, fast-time]
  runs_on: [sim, process]

- id: autoscaling/replicas/stay-when-the-autoscaler-is-deleted
  level: must
  source: [UP:HPA-20]
  basis: implementation
  since: "1.23"
  given: a HorizontalPodAutoscaler that has scaled a Deployment
  when: the HorizontalPodAutoscaler is deleted
  then: the Deployment keeps its replica count
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: autoscaling/replicas/of-every-kind-with-a-scale
  level: must
  source: [UP:HPA-15, RM-1.2-13, "https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/"]
  since: "1.23"
  given: a ReplicaSet, a StatefulSet and a ReplicationController, each with one replica
  when: a HorizontalPodAutoscaler targets each with a metric that requires three replicas
  then: each is scaled to three replicas
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: autoscaling/rates/double-at-most
  level: must
  source: [UP:HPA-08]
  since: "1.23"
  given: a Deployment with three replicas, and a metric that requires 100
  when: a HorizontalPodAutoscaler without spec.behavior scales on that metric
  then: each step doubles the replica count, starting with six, and the ScalingLimited condition has reason ScaleUpLimit
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: autoscaling/rates/add-what-policies-allow-in-a-period
  level: must
  source: [UP:HPA-09, RM-3.1-03]
  since: "1.23"
  given: a HorizontalPodAutoscaler with scale-up policies of one pod per minute and 100% per minute
  when: a metric requires 100 replicas
  then: the Deployment is scaled from two to four replicas immediately, and to eight a minute later
  needs: [nodes>=1, fast-time, disruption]
  runs_on: [sim, process, remote]

- id: autoscaling/rates/take-the-smallest-change-of-min
  level: must
  source: [UP:HPA-09, RM-3.1-03]
  since: "1.23"
  given: a HorizontalPodAutoscaler with scale-up policies of one pod and 100%, and selectPolicy Min
  when: a metric requires 100 replicas
  then: the Deployment is scaled from two to three replicas
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: autoscaling/rates/a-direction-can-be-disabled
  level: must
  source: [UP:HPA-09, UP:HPA-10, RM-3.1-03]
  basis: implementation
  since: "1.23"
  given: a HorizontalPodAutoscaler whose scaleDown has selectPolicy Disabled
  when: a metric requires fewer replicas
  then: the replica count does not change, and the ScalingLimited condition has reason ScaleDownLimit
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: autoscaling/rates/shrink-after-five-minutes
  level: must
  source: [UP:HPA-08, UP:HPA-11, RM-3.1-03]
  since: "1.23"
  given: a Deployment with three replicas, and a metric that requires one
  when: a HorizontalPodAutoscaler without spec.behavior scales on that metric
  then: the Deployment keeps three replicas for five minutes, with AbleToScale reason ScaleDownStabilized, and is then scaled to one
  needs: [nodes>=1, fast-time, disruption]
  runs_on: [sim, process]

- id: autoscaling/rates/wait-for-a-window
  level: must
  source: [UP:HPA-09, RM-3.1-03]
  since: "1.23"
  given: a HorizontalPodAutoscaler whose scaleDown has stabilizationWindowSeconds 60
  when: a metric requires fewer replicas
  then: the Deployment is scaled down only after the stabilization window
  needs: [nodes>=1, fast-time, disruption]
  runs_on: [sim, process, remote]

- id: autoscaling/status/says-what-was-seen-and-done
  level: must
  source: [UP:HPA-14, RM-3.1-05]
  since: "1.23"
  given: a HorizontalPodAutoscaler that has scaled a Deployment
  when: its status and events are read
  then: the status has currentReplicas, desiredReplicas, currentMetrics and lastScaleTime, and a SuccessfulRescale event gives the new size and the reason
  needs: [nodes>=1, fast-time, disruption]
  runs_on: [sim, process, remote]

- id: autoscaling/status/a-missing-target
  level: must
  source: [UP:HPA-11, RM-3.1-05]
  since: "1.23"
  given: a Deployment that does not exist
  when: a HorizontalPodAutoscaler that targets it is created
  then: the AbleToScale condition is False with reason FailedGetScale and a message that names the target
  runs_on: [sim, process, remote]

- id: autoscaling/status/a-repeated-refusal-keeps-the-transition-time
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/staging/src/k8s.io/api/autoscaling/v2/types.go"]
  given: a HorizontalPodAutoscaler whose AbleToScale condition is False, because its target refuses the new size
  when: the target refuses another size
  then: the condition keeps its lastTransitionTime
  runs_on: [sim, process]

- id: autoscaling/status/a-container-without-request
  level: must
  source: [UP:HPA-06, UP:HPA-12]
  since: "1.23"
  given: a Deployment whose containers have no CPU request
  when: a HorizontalPodAutoscaler scales it on CPU utilization
  then: the ScalingActive condition is False with reason FailedGetResourceMetric and a message that names the container
  needs: [nodes>=1, fast-time, metrics-api]
  runs_on: [sim, process, remote]

- id: autoscaling/status/two-for-the-same-pods
  level: must
  source: [UP:HPA-18]
  given: a HorizontalPodAutoscaler
  when: a second HorizontalPodAutoscaler is created for the same pods
  then: neither one scales, and both have a ScalingActive condition that is False with reason AmbiguousSelector
  needs: [nodes>=1, fast-time, disruption]
  runs_on: [sim, process, remote]

- id: autoscaling/metrics/of-pods
  level: must
  source: [UP:HPA-17, RM-3.1-04]
  since: "1.23"
  given: two pods that each expose a metric at 150% of its target
  when: a HorizontalPodAutoscaler scales on that Pods metric
  then: the Deployment is scaled to three replicas, and the autoscaler's status reports the average value
  needs: [nodes>=1, metrics-api]
  runs_on: [sim, process]

- id: autoscaling/metrics/of-an-object
  level: must
  source: [UP:HPA-17, RM-3.1-04]
  since: "1.23"
  given: a metric that is three times the target average value for one Service, and higher for another Service
  when: a HorizontalPodAutoscaler scales on the Object metric of the first Service
  then: the Deployment is scaled to three replicas
  needs: [nodes>=1, metrics-api]
  runs_on: [sim, process]

- id: autoscaling/metrics/of-one-container
  level: must
  source: [UP:HPA-16, RM-3.1-04]
  since: "1.30"
  given: a Deployment whose two pods each have a busy and an idle container
  when: a HorizontalPodAutoscaler scales it on a ContainerResource metric for the idle container's CPU
  then: the Deployment is scaled down to one replica
  needs: [nodes>=1, fast-time, metrics-api]
  runs_on: [sim, process, remote]

- id: autoscaling/metrics/can-be-read-by-clients
  level: must
  source: [UP:HPA-17, UP:CUSTOM-METRICS, RM-3.1-04]
  basis: roadmap
  since: "1.23"
  given: pods that expose metrics in the Prometheus format
  when: a client queries custom.metrics.k8s.io and external.metrics.k8s.io
  then: the APIs return values per pod, for the namespace and per time series, and honor label selectors
  needs: [nodes>=1, metrics-api]
  runs_on: [sim, process]

- id: autoscaling/metrics/rates-of-counters
  level: should
  source: [UP:CUSTOM-METRICS]
  basis: implementation
  since: "1.23"
  given: a pod that exposes the counter requests_total
  when: a client queries custom.metrics.k8s.io for requests_per_second
  then: the API returns the counter's rate per second
  needs: [nodes>=1, metrics-api]
  runs_on: [sim, process]

- id: autoscaling/metrics/also-in-the-form-of-heapster
  level: must
  source: [RM-3.1-07]
  given: two running pods, and the API of Heapster, which is no longer part of Kubernetes
  when: a metric of both pods is read at /api/v1/model/namespaces/NAMESPACE/pod-list/POD,POD/metrics/NAME
  then: the response has a value and a timestamp for each pod
  needs: [nodes>=1, metrics-api]
  runs_on: [sim, process]
  profile: roadmap

- id: autoscaling/metrics/averages-the-last-minute-with-a-history
  level: must
  source: [RM-3.1-09]
  given: a HorizontalPodAutoscaler with the annotation kubeproof.test/metrics-history (Kubernetes itself uses only the latest sample)
  when: a metric of its pods has grown steadily for five minutes
  then: the autoscaler uses the average of the last minute
  needs: [nodes>=1, fast-time]
  runs_on: [sim, process]
  profile: roadmap

# HorizontalPodAutoscalers that are written back in an older version.
- id: autoscaling/object/average-of-an-object-metric-survives-v1
  level: must
  source: ["UP:HPA-01", "https://github.com/kubernetes/kubernetes/pull/137856"]
  since: "1.23"
  given: a HorizontalPodAutoscaler with an Object metric whose target is an AverageValue
  when: it is read through autoscaling/v1 and written back
  then: the update is accepted, and the metric is unchanged
  runs_on: [sim, process, remote]

- id: autoscaling/rates/count-removals-for-a-long-period
  level: must
  source: ["UP:HPA-09"]
  since: "1.23"
  given: a Deployment with three replicas, and a scale-down policy of one pod per 30 minutes
  when: a metric requires one replica
  then: two replicas remain for longer than the default stabilization window, until the period is shortened
  needs: [nodes>=1, fast-time, disruption]
  runs_on: [sim, process]
