# HorizontalPodAutoscalers, and the metrics that they follow.

- id: autoscaling/object/watches-the-cpu-by-default
  level: must
  source: [UP:HPA-01]
  since: "1.23"
  given: a HorizontalPodAutoscaler without metrics and minReplicas
  when: it is created
  then: it follows a CPU utilization of 80 percent, and has at least one replica
  runs_on: [sim, process, remote]

- id: autoscaling/object/is-one-in-both-versions
  level: must
  source: [UP:HPA-01]
  since: "1.23"
  given: a HorizontalPodAutoscaler that was created in autoscaling/v1
  when: it is read and changed in both versions
  then: both show the same target, and a change in v1 keeps what only v2 has
  runs_on: [sim, process, remote]

- id: autoscaling/object/needs-bounds-that-fit
  level: must
  source: [UP:HPA-02]
  since: "1.23"
  given: bounds that are negative, zero or in the wrong order
  when: a HorizontalPodAutoscaler with them is created
  then: it gets 422 that names the field
  runs_on: [sim, process, remote]

- id: autoscaling/object/goes-to-zero-by-metrics-without-pods
  level: must
  source: [UP:HPA-ZERO]
  since: "1.37"
  given: HorizontalPodAutoscalers with minReplicas 0
  when: one follows the CPU, and one an external metric
  then: the first one gets 422, and the second one is accepted
  runs_on: [sim, process, remote]

- id: autoscaling/object/limits-windows-and-periods
  level: must
  source: [UP:HPA-02]
  since: "1.23"
  given: rules with a window of more than an hour, a period of more than half an hour, or a policy of nothing
  when: a HorizontalPodAutoscaler with them is created
  then: it gets 422 that names the field
  runs_on: [sim, process, remote]

- id: autoscaling/replicas/follow-a-metric
  level: must
  source: [UP:HPA-03, UP:HPA-15, UP:HPA-17, RM-3.1-01, RM-3.1-02, RM-3.1-04, RM-1.2-13]
  since: "1.23"
  given: a Deployment with one replica, and a metric whose value is three times the target for each pod
  when: an autoscaler follows it
  then: there are three replicas, and they stay
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: autoscaling/replicas/follow-the-cpu
  level: must
  source: [UP:HPA-03, RM-3.1-04, RM-3.1-06]
  since: "1.23"
  given: a Deployment whose pods use five times the CPU that they request
  when: an autoscaler wants a utilization of 100 percent, with at most three replicas
  then: there are three, and the status has the utilization
  needs: [nodes>=1, fast-time, metrics-api]
  runs_on: [sim, process, remote]

- id: autoscaling/replicas/stay-while-a-metric-is-near-its-target
  level: must
  source: [UP:HPA-04, RM-3.1-02]
  since: "1.23"
  given: a metric that is five percent above its target
  when: an autoscaler follows it
  then: the number of replicas stays
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: autoscaling/replicas/have-a-tolerance-of-their-own
  level: must
  source: [UP:HPA-04, UP:HPA-TOLERANCE]
  since: "1.35"
  given: a metric that is five percent above its target
  when: an autoscaler with a tolerance of two percent follows it
  then: there is one replica more
  needs: [nodes>=1]
  runs_on: [sim, process]

- id: autoscaling/replicas/are-the-most-that-a-metric-asks-for
  level: must
  source: [UP:HPA-05, RM-3.1-02]
  since: "1.23"
  given: two metrics, of which one asks for two replicas and one for four
  when: an autoscaler follows both
  then: there are four
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: autoscaling/replicas/do-not-shrink-while-a-metric-is-unknown
  level: must
  source: [UP:HPA-05, UP:HPA-12, UP:HPA-19]
  since: "1.23"
  given: an autoscaler with a metric that nobody serves
  when: its other metric asks for fewer replicas, and later for more
  then: the number stays at first, with the condition FailedGetExternalMetric, and grows later
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: autoscaling/replicas/take-unready-pods-for-idle
  level: must
  source: [UP:HPA-07, RM-3.1-02]
  given: a Deployment with a busy pod and three that are not ready
  when: an autoscaler follows their CPU
  then: it neither adds nor removes pods, because the others count as idle
  needs: [nodes>=1, fast-time, metrics-api]
  runs_on: [sim, process]

- id: autoscaling/replicas/take-unmeasured-pods-for-busy
  level: must
  source: [UP:HPA-07, RM-3.1-02]
  given: a ReplicaSet with a pod that does little and one without metrics
  when: an autoscaler follows the metrics of its pods
  then: it removes no pod
  needs: [nodes>=1, fast-time, metrics-api]
  runs_on: [sim, process]

- id: autoscaling/replicas/stay-within-the-bounds
  level: must
  source: [UP:HPA-10, RM-3.1-02, RM-3.1-05]
  since: "1.23"
  given: a metric that asks for ten replicas
  when: an autoscaler with at most three follows it
  then: there are three, and ScalingLimited has the reason TooManyReplicas
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: autoscaling/replicas/are-brought-into-the-bounds-without-metrics
  level: must
  source: [UP:HPA-13]
  since: "1.23"
  given: an autoscaler whose only metric is unknown
  when: the number of replicas is below its minimum, and later above its maximum
  then: it becomes the minimum, and later the maximum
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: autoscaling/replicas/of-zero-switch-it-off
  level: must
  source: [UP:HPA-12]
  since: "1.23"
  given: a Deployment with zero replicas
  when: an autoscaler follows a metric that asks for three
  then: there are none, and ScalingActive has the reason ScalingDisabled
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: autoscaling/replicas/go-to-zero-and-come-back
  level: must
  source: [UP:HPA-ZERO]
  since: "1.37"
  given: an autoscaler with minReplicas 0 and an external metric
  when: the metric is zero, and later at its target
  then: there are no replicas, with the condition ScaledToZero, and later one
  needs: [nodes>=1, fast-time]
  runs_on: [sim, process]

- id: autoscaling/replicas/stay-when-the-autoscaler-is-deleted
  level: must
  source: [UP:HPA-20]
  since: "1.23"
  given: an autoscaler that has changed the number of replicas
  when: it is deleted
  then: the number stays
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: autoscaling/replicas/of-every-kind-with-a-scale
  level: must
  source: [UP:HPA-15, RM-1.2-13]
  since: "1.23"
  given: a ReplicaSet, a StatefulSet and a ReplicationController with one replica
  when: an autoscaler follows a metric that asks for three
  then: each of them gets three
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: autoscaling/rates/double-at-most
  level: must
  source: [UP:HPA-08]
  since: "1.23"
  given: a Deployment with three replicas, and a metric that asks for a hundred
  when: an autoscaler without rules of its own follows it
  then: it asks for six first, and ScalingLimited has the reason ScaleUpLimit
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: autoscaling/rates/add-what-policies-allow-in-a-period
  level: must
  source: [UP:HPA-09, RM-3.1-03]
  since: "1.23"
  given: policies that allow one more pod, or twice as many, in a minute
  when: a metric asks for a hundred replicas
  then: two replicas become four at once, and eight after a minute
  needs: [nodes>=1, fast-time, disruption]
  runs_on: [sim, process, remote]

- id: autoscaling/rates/take-the-smallest-change-of-min
  level: must
  source: [UP:HPA-09, RM-3.1-03]
  since: "1.23"
  given: policies that allow one more pod, or twice as many, and selectPolicy Min
  when: a metric asks for a hundred replicas
  then: two replicas become three
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: autoscaling/rates/a-direction-can-be-disabled
  level: must
  source: [UP:HPA-09, UP:HPA-10, RM-3.1-03]
  since: "1.23"
  given: a scaleDown with selectPolicy Disabled
  when: a metric asks for fewer replicas
  then: the number stays, and ScalingLimited has the reason ScaleDownLimit
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: autoscaling/rates/shrink-after-five-minutes
  level: must
  source: [UP:HPA-08, UP:HPA-11, RM-3.1-03]
  since: "1.23"
  given: a Deployment with three replicas, and a metric that asks for one
  when: an autoscaler without rules of its own follows it
  then: there are three for five minutes, with the condition ScaleDownStabilized, and one after that
  needs: [nodes>=1, fast-time, disruption]
  runs_on: [sim, process]

- id: autoscaling/rates/wait-for-a-window
  level: must
  source: [UP:HPA-09, RM-3.1-03]
  since: "1.23"
  given: a scaleDown with a stabilization window of a minute
  when: a metric asks for fewer replicas
  then: the number stays for a minute
  needs: [nodes>=1, fast-time, disruption]
  runs_on: [sim, process, remote]

- id: autoscaling/status/says-what-was-seen-and-done
  level: must
  source: [UP:HPA-14, RM-3.1-05]
  since: "1.23"
  given: an autoscaler that has changed the number of replicas
  when: it is read
  then: its status has both numbers, the metric and the time, and an event has the new size with the reason
  needs: [nodes>=1, fast-time, disruption]
  runs_on: [sim, process, remote]

- id: autoscaling/status/a-missing-target
  level: must
  source: [UP:HPA-11, RM-3.1-05]
  since: "1.23"
  given: no Deployment
  when: an autoscaler is created for it
  then: AbleToScale is false with the reason FailedGetScale, and names it
  runs_on: [sim, process, remote]

- id: autoscaling/status/a-container-without-request
  level: must
  source: [UP:HPA-06, UP:HPA-12]
  since: "1.23"
  given: a Deployment whose containers request no CPU
  when: an autoscaler follows their utilization
  then: ScalingActive is false with the reason FailedGetResourceMetric, and names the container
  needs: [nodes>=1, fast-time, metrics-api]
  runs_on: [sim, process, remote]

- id: autoscaling/status/two-for-the-same-pods
  level: must
  source: [UP:HPA-18]
  given: an autoscaler
  when: another one is created for the same pods
  then: neither of them scales, and ScalingActive has the reason AmbiguousSelector in both
  needs: [nodes>=1, fast-time, disruption]
  runs_on: [sim, process, remote]

- id: autoscaling/metrics/of-pods
  level: must
  source: [UP:HPA-17, RM-3.1-04]
  since: "1.23"
  given: two pods that serve a metric, each half as much again as its target
  when: an autoscaler follows it
  then: it asks for a third one, and its status has the average
  needs: [nodes>=1, metrics-api]
  runs_on: [sim, process]

- id: autoscaling/metrics/of-an-object
  level: must
  source: [UP:HPA-17, RM-3.1-04]
  since: "1.23"
  given: a metric of a Service that is three times the target for each pod, and the same of another Service
  when: an autoscaler follows the first one
  then: there are three replicas
  needs: [nodes>=1, metrics-api]
  runs_on: [sim, process]

- id: autoscaling/metrics/of-one-container
  level: must
  source: [UP:HPA-16, RM-3.1-04]
  since: "1.30"
  given: pods with a busy and an idle container
  when: an autoscaler follows the CPU of the idle one
  then: two replicas become one
  needs: [nodes>=1, fast-time, metrics-api]
  runs_on: [sim, process, remote]

- id: autoscaling/metrics/can-be-read-by-clients
  level: must
  source: [UP:HPA-17, UP:CUSTOM-METRICS, RM-3.1-04]
  since: "1.23"
  given: pods that serve metrics in the form of Prometheus
  when: custom.metrics.k8s.io and external.metrics.k8s.io are asked for them
  then: they have a value of each pod, of the namespace, and of each time series, by selectors
  needs: [nodes>=1, metrics-api]
  runs_on: [sim, process]

- id: autoscaling/metrics/rates-of-counters
  level: should
  source: [UP:CUSTOM-METRICS]
  since: "1.23"
  given: a pod that serves a counter, requests_total
  when: custom.metrics.k8s.io is asked for requests_per_second
  then: it has the counter's growth in a second
  needs: [nodes>=1, metrics-api]
  runs_on: [sim, process]

- id: autoscaling/metrics/also-in-the-form-of-heapster
  level: must
  source: [RM-3.1-07]
  given: two running pods (Heapster was a service of its own, and is no part of Kubernetes any more)
  when: a metric of both is read at /api/v1/model/namespaces/NAMESPACE/pod-list/POD,POD/metrics/NAME
  then: there is a value with its time for each
  needs: [nodes>=1, metrics-api]
  runs_on: [sim, process]
  profile: roadmap

- id: autoscaling/metrics/averages-the-last-minute-with-a-history
  level: must
  source: [RM-3.1-09]
  given: "an autoscaler with the annotation kubeproof.test/metrics-history (those of Kubernetes take the latest sample)"
  when: a metric of its pods has grown steadily for five minutes
  then: it goes by the average of the last minute
  needs: [nodes>=1, fast-time]
  runs_on: [sim, process]
  profile: roadmap
