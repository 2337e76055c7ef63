# HorizontalPodAutoscalers that are written back in an older version.
- id: autoscaling/object/average-of-an-object-metric-survives-v1
  level: must
  source: ["UP:HPA-01", "https://github.com/kubernetes/kubernetes/pull/137856"]
  since: "1.23"
  given: a HorizontalPodAutoscaler with an Object metric whose target is an AverageValue
  when: it is read through autoscaling/v1 and written back
  then: the update is accepted, and the metric is unchanged
  runs_on: [sim, process, remote]
