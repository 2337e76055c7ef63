# HorizontalPodAutoscalers.
- id: "UP:HPA-01"
  words: The default metric of a HorizontalPodAutoscaler, and the conversion between its two API versions.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/autoscaling/v2/defaults.go"
- id: "UP:HPA-02"
  words: Validation of replica limits, metric targets and scaling rules.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/autoscaling/validation/validation.go#validateHorizontalPodAutoscalerSpec"
- id: "UP:HPA-03"
  words: "The number of replicas follows the ratio between a metric and its target."
  page: "https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/#algorithm-details"
- id: "UP:HPA-04"
  words: The autoscaler does not scale while the ratio is within 10% of 1.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/podautoscaler/replica_calculator.go#isWithin"
- id: "UP:HPA-05"
  words: With several metrics, the highest replica count applies. If a metric is unavailable, the autoscaler does not scale down.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/podautoscaler/horizontal.go#computeReplicasForMetrics"
- id: "UP:HPA-06"
  words: A utilization target requires resource requests.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/podautoscaler/replica_calculator.go#calculatePodRequestsFromContainers"
- id: "UP:HPA-08"
  words: The default scaling rates of an autoscaler without spec.behavior.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/podautoscaler/horizontal.go#normalizeDesiredReplicas"
- id: "UP:HPA-09"
  words: Scaling policies, periods and stabilization windows in spec.behavior.
  page: "https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/#configurable-scaling-behavior"
- id: "UP:HPA-10"
  words: The condition ScalingLimited and its reasons.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/podautoscaler/horizontal.go#convertDesiredReplicasWithRules"
- id: "UP:HPA-11"
  words: The condition AbleToScale and its reasons.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/podautoscaler/horizontal.go#reconcileAutoscaler"
- id: "UP:HPA-12"
  words: The condition ScalingActive and its reasons.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/podautoscaler/horizontal.go#computeReplicasForMetrics"
- id: "UP:HPA-13"
  words: A replica count outside minReplicas and maxReplicas is corrected without reading metrics.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/podautoscaler/horizontal.go#reconcileAutoscaler"
- id: "UP:HPA-14"
  words: "The status of an autoscaler, and its events."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/podautoscaler/horizontal.go#setStatus"
- id: "UP:HPA-15"
  words: An autoscaler acts through the scale subresource of its target.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/podautoscaler/horizontal.go#scaleForResourceMappings"
- id: "UP:HPA-16"
  words: ContainerResource metrics.
  page: "https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/#container-resource-metrics"
- id: "UP:HPA-17"
  words: Pods, Object and External metrics.
  page: "https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale-walkthrough/#autoscaling-on-multiple-metrics-and-custom-metrics"
- id: "UP:HPA-18"
  words: Pods that two autoscalers select are scaled by neither.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/podautoscaler/horizontal.go#validateAndParseSelector"
- id: "UP:HPA-19"
  words: The replica count does not change while no metrics are available.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/podautoscaler/horizontal.go#reconcileAutoscaler"
- id: "UP:HPA-20"
  words: A HorizontalPodAutoscaler is an ordinary API object, and does not own its target.
  page: "https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/#how-does-a-horizontalpodautoscaler-work"
- id: "UP:HPA-ZERO"
  words: An autoscaler may scale to zero if it has a metric that does not depend on pods.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/podautoscaler/horizontal.go#shouldComputeMetricsForZeroReplicas"
- id: "UP:HPA-TOLERANCE"
  words: The tolerance can be set separately for scaling up and scaling down.
  page: "https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/#tolerance"
- id: "UP:CUSTOM-METRICS"
  words: The paths and objects of the metrics APIs.
  page: "https://github.com/kubernetes/metrics/blob/v0.37.3/pkg/apis/custom_metrics/v1beta2/types.go"
- id: "RM-1.2-13"
  words: An autoscaler scales its target based on metrics.
  page: "roadmap 1.2"
- id: "RM-3.1-01"
  words: Autoscalers evaluate their metrics every 15 seconds.
  page: "roadmap 3.1"
- id: "RM-3.1-02"
  words: How the number of replicas is computed.
  page: "roadmap 3.1"
- id: "RM-3.1-03"
  words: Rules that limit the rate of scaling.
  page: "roadmap 3.1"
- id: "RM-3.1-04"
  words: The metrics APIs, and the types of metrics.
  page: "roadmap 3.1"
- id: "RM-3.1-05"
  words: Conditions and events of autoscalers.
  page: "roadmap 3.1"
- id: "RM-3.1-06"
  words: The kubelet measures the resource usage of pods.
  page: "roadmap 3.1"
- id: "RM-3.1-07"
  words: Pod metrics can be read through the Heapster API paths.
  page: "roadmap 3.1"
- id: "RM-3.1-09"
  words: An autoscaler keeps five minutes of metrics, and uses the last minute for its calculation.
  page: "roadmap 3.1"
