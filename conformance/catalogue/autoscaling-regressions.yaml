# Behaviours that a bug of the upstream controller manager or scheduler has broken.

- id: autoscaling/replicas/reach-the-maximum-for-a-huge-value
  level: must
  source: ["UP:HPA-03", "https://github.com/kubernetes/kubernetes/pull/126979"]
  since: "1.23"
  given: an external metric at three billion times its target of the type Value
  when: a HorizontalPodAutoscaler scales a Deployment on that metric
  then: the Deployment is scaled to maxReplicas
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: autoscaling/replicas/reach-the-maximum-for-a-huge-average
  level: must
  source: ["UP:HPA-03", "https://github.com/kubernetes/kubernetes/pull/127050"]
  since: "1.23"
  given: an external metric at three billion times its target of the type AverageValue
  when: a HorizontalPodAutoscaler scales a Deployment on that metric
  then: the Deployment is scaled to maxReplicas
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]
