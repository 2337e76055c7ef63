# HorizontalPodAutoscalers.
- id: "UP:HPA-01"
  words: What an autoscaler follows by default, and how its two versions relate.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/autoscaling/v2/defaults.go"
- id: "UP:HPA-02"
  words: Which bounds, targets and rules are valid.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/autoscaling/validation/validation.go#validateHorizontalPodAutoscalerSpec"
- id: "UP:HPA-03"
  words: "The number of replicas follows the ratio between a metric and its target."
  page: "https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/#algorithm-details"
- id: "UP:HPA-04"
  words: A ratio within ten percent of 1 changes nothing.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/podautoscaler/replica_calculator.go#isWithin"
- id: "UP:HPA-05"
  words: "Of several metrics the one that asks for most counts; if some are unknown, nothing shrinks."
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/podautoscaler/horizontal.go#computeReplicasForMetrics"
- id: "UP:HPA-06"
  words: A utilization needs requests.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/podautoscaler/replica_calculator.go#calculatePodRequestsFromContainers"
- id: "UP:HPA-08"
  words: How fast an autoscaler without rules of its own changes the number of replicas.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/podautoscaler/horizontal.go#normalizeDesiredReplicas"
- id: "UP:HPA-09"
  words: "Policies, periods and windows of spec.behavior."
  page: "https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/#configurable-scaling-behavior"
- id: "UP:HPA-10"
  words: The condition ScalingLimited and its reasons.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/podautoscaler/horizontal.go#convertDesiredReplicasWithRules"
- id: "UP:HPA-11"
  words: The condition AbleToScale and its reasons.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/podautoscaler/horizontal.go#reconcileAutoscaler"
- id: "UP:HPA-12"
  words: The condition ScalingActive and its reasons.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/podautoscaler/horizontal.go#computeReplicasForMetrics"
- id: "UP:HPA-13"
  words: Numbers out of bounds are corrected without metrics.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/podautoscaler/horizontal.go#reconcileAutoscaler"
- id: "UP:HPA-14"
  words: "The status of an autoscaler, and its events."
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/podautoscaler/horizontal.go#setStatus"
- id: "UP:HPA-15"
  words: An autoscaler acts through the scale subresource of its target.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/podautoscaler/horizontal.go#scaleForResourceMappings"
- id: "UP:HPA-16"
  words: A metric of one container.
  page: "https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/#container-resource-metrics"
- id: "UP:HPA-17"
  words: Metrics of pods, of an object, and from outside of the cluster.
  page: "https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale-walkthrough/#autoscaling-on-multiple-metrics-and-custom-metrics"
- id: "UP:HPA-18"
  words: Pods that two autoscalers select are scaled by neither.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/podautoscaler/horizontal.go#validateAndParseSelector"
- id: "UP:HPA-19"
  words: Without metrics the number of replicas stays.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/podautoscaler/horizontal.go#reconcileAutoscaler"
- id: "UP:HPA-20"
  words: An autoscaler is an object like others, and its target does not belong to it.
  page: "https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/#how-does-a-horizontalpodautoscaler-work"
- id: "UP:HPA-ZERO"
  words: An autoscaler may remove all pods if it follows a metric that does not need them.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/podautoscaler/horizontal.go#shouldComputeMetricsForZeroReplicas"
- id: "UP:HPA-TOLERANCE"
  words: A tolerance for each direction.
  page: "https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/#tolerance"
- id: "UP:CUSTOM-METRICS"
  words: The paths and objects of the APIs for metrics.
  page: "https://github.com/kubernetes/metrics/blob/master/pkg/apis/custom_metrics/v1beta2/types.go"
- id: "RM-1.2-13"
  words: An autoscaler scales its target by metrics.
  page: "roadmap 1.2"
- id: "RM-3.1-01"
  words: Autoscalers look at their metrics every 15 seconds.
  page: "roadmap 3.1"
- id: "RM-3.1-02"
  words: How the number of replicas is computed.
  page: "roadmap 3.1"
- id: "RM-3.1-03"
  words: Rules for the speed of changes.
  page: "roadmap 3.1"
- id: "RM-3.1-04"
  words: The APIs for metrics, and the types of metrics.
  page: "roadmap 3.1"
- id: "RM-3.1-05"
  words: Conditions and events of autoscalers.
  page: "roadmap 3.1"
- id: "RM-3.1-06"
  words: The kubelet measures what pods use.
  page: "roadmap 3.1"
- id: "RM-3.1-07"
  words: "Metrics of pods can be read at the paths of Heapster."
  page: "roadmap 3.1"
- id: "RM-3.1-09"
  words: "An autoscaler has five minutes of metrics, and computes on the last minute."
  page: "roadmap 3.1"
