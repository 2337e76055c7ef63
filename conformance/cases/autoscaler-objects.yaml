# What autoscalers do without any metrics. Their metric is of a container that does not exist.
- id: documented/autoscaler-objects/bounds
  then: The maximum of an autoscaler cannot be below its minimum. The minimum is one by default, and zero is invalid with a resource metric.
  steps:
    - each: [autoscaling/v1, autoscaling/v2]
      create: HorizontalPodAutoscaler/a
      apiVersion: ${item}
      dry: true
      with: &plain {spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}}}
      steps:
        - {has: {spec.minReplicas: 1}, cites: "d08daffb50"}
        - {with: {spec.minReplicas: 3}, status: 200, cites: "a31551116f"}
        - {with: {spec.minReplicas: 4}, invalid: spec.maxReplicas, cites: "a31551116f"}
        - {with: {spec.minReplicas: 0}, invalid: "spec.minReplicas|spec.metrics"}
- id: documented/autoscaler-objects/minimum-of-zero
  then: Where scaling to zero is enabled, a minimum of zero needs a metric of the type Object or External.
  since: "1.37"
  steps:
    - create: HorizontalPodAutoscaler/a
      dry: true
      with: [*plain, {spec.minReplicas: 0}]
      cites: "6b8b5715d0"
      steps:
        - with:
            spec.metrics:
              - &external {type: External, external: {metric: {name: m}, target: &average {type: AverageValue, averageValue: "1"}}}
          status: 200
        - with:
            spec.metrics:
              - &object
                type: Object
                object: {describedObject: {apiVersion: v1, kind: Service, name: a}, metric: {name: m}, target: *average}
          status: 200
        - {with: {spec.metrics: [&pods {type: Pods, pods: {metric: {name: m}, target: *average}}]}, invalid: spec.metrics}
        - {with: {spec.metrics: [&resource {type: Resource, resource: {name: cpu, target: *average}}]}, invalid: spec.metrics}
    - each: [[*external, 200], [*object, 200], [*pods, 422]]
      steps:
        - {create: "HorizontalPodAutoscaler/${item[0].type.lowerAscii()}", with: [*plain, {spec.metrics: ["${item[0]}"]}]}
        - update: HorizontalPodAutoscaler/${item[0].type.lowerAscii()}
          apiVersion: autoscaling/v1
          with: {spec.minReplicas: 0}
          status: ${item[1]}
          cites: "c786b78432"
- id: documented/autoscaler-objects/metric-sources
  then: A metric has one of five types and only the field of that type. A resource has either a utilization or a value as its target.
  steps:
    - create: HorizontalPodAutoscaler/a
      dry: true
      with: *plain
      steps:
        - each:
            - *external
            - *object
            - *pods
            - *resource
            - &container {type: ContainerResource, containerResource: {name: cpu, container: none, target: *average}}
          with: {spec.metrics: ["${item}"]}
          cites: "9b12bc1eed 915585a6a7"
          steps:
            - {status: 200}
            - {with: {spec.metrics.0.type: Other}, invalid: "spec.metrics[0].type"}
            - {with: {spec.metrics.0.type: "${item.type == 'Pods' ? 'Object' : 'Pods'}"}, invalid: "spec.metrics[0]"}
            - if: item.type != 'Pods'
              with: {spec.metrics.0.pods: {metric: {name: m}, target: *average}}
              invalid: spec.metrics[0]
        - each: [{metric: *resource, field: resource}, {metric: *container, field: containerResource}]
          with: [{spec.metrics: ["${item.metric}"]}, {"spec.metrics.0.${item.field}.target.averageUtilization": 50}]
          cites: "a2cd418ae3 b55da931f9"
          steps:
            - {invalid: "spec.metrics[0].${item.field}.target"}
            - {with: {"spec.metrics.0.${item.field}.target": {type: Utilization, averageValue: null}}, status: 200}
- id: documented/autoscaler-objects/utilization-of-containers
  then: A utilization is also a valid target for the resource of a container.
  contradicts: "76e381896f"
  correction: averageUtilization is valid for the metric types Resource and ContainerResource.
  steps:
    - create: HorizontalPodAutoscaler/a
      dry: true
      with:
        - *plain
        - spec.metrics: [*container]
        - spec.metrics.0.containerResource.target: {type: Utilization, averageUtilization: 50, averageValue: null}
      has: {spec.metrics.0.containerResource.target.averageUtilization: 50}
- id: documented/autoscaler-objects/behavior-ranges
  then: Periods, stabilization windows and tolerances are accepted only within their ranges.
  steps:
    - each: [scaleUp, scaleDown]
      let: {rules: "spec.behavior.${item}"}
      create: HorizontalPodAutoscaler/a
      dry: true
      with: *plain
      steps:
        - with: {"${rules}.policies": [{type: Pods, value: 1, periodSeconds: "${item}"}]}
          cites: "10d6240f18"
          steps: [{each: [1, 1800], status: 200}, {each: [-1, 0, 1801], invalid: "${rules}.policies[0].periodSeconds"}]
        - with: {"${rules}.stabilizationWindowSeconds": "${item}"}
          cites: "f8a2e36403"
          steps: [{each: [0, 3600], status: 200}, {each: [-1, 3601], invalid: "${rules}.stabilizationWindowSeconds"}]
        - if: release >= 35
          with: {"${rules}.tolerance": "${item}"}
          cites: "91b5551355"
          steps: [{each: ["0", "0.5"], status: 200}, {each: ["-0.01"], invalid: "${rules}.tolerance"}]
- id: documented/autoscaler-objects/behavior-defaults
  then: A behavior that is given in part is completed with the default policies and the default selection.
  steps:
    - create: HorizontalPodAutoscaler/a
      dry: true
      with: [*plain, {spec.behavior.scaleDown.stabilizationWindowSeconds: 60}]
      steps:
        - has: {spec.behavior.scaleDown.policies: [{type: Percent, value: 100, periodSeconds: 15}]}
          expect:
            - size(self.spec.behavior.scaleUp.policies) == 2
            - "{'type': 'Pods', 'value': 4, 'periodSeconds': 15} in self.spec.behavior.scaleUp.policies"
            - "{'type': 'Percent', 'value': 100, 'periodSeconds': 15} in self.spec.behavior.scaleUp.policies"
          cites: "15288eeb77 aff05462c6"
        - {has: {spec.behavior: {scaleUp: {selectPolicy: Max}, scaleDown: {selectPolicy: Max}}}, cites: "4663532115"}
        - has: {spec.behavior: {scaleUp: {stabilizationWindowSeconds: 0}, scaleDown: {stabilizationWindowSeconds: 60}}}
          cites: "aff05462c6"
- id: documented/autoscaler-objects/default-period
  then: The default policies for scaling up have a period of 15 seconds.
  contradicts: "eff2fa4c90 5534293c48"
  correction: By default, an autoscaler may add four pods or double their number every 15 seconds, and not every 60.
  steps:
    - create: HorizontalPodAutoscaler/a
      dry: true
      with: [*plain, {spec.behavior.scaleDown.stabilizationWindowSeconds: 60}]
      has: {spec.behavior.scaleUp.policies: [{periodSeconds: 15}, {periodSeconds: 15}]}
- id: documented/autoscaler-objects/annotations-in-v1
  then: Version 1 shows the fields of version 2 as annotations, and an update through version 1 keeps them.
  steps:
    - create: HorizontalPodAutoscaler/a
      with: [*plain, {spec.metrics: [*pods, *external], spec.behavior.scaleDown.stabilizationWindowSeconds: 1234}]
      save: made
    - update: HorizontalPodAutoscaler/a
      apiVersion: autoscaling/v1
      with: {spec.maxReplicas: 4}
      expect: "['1234', 'External'].all(word, self.metadata.annotations.exists(k, self.metadata.annotations[k].contains(word)))"
      cites: "b96211fcb5"
    - get: HorizontalPodAutoscaler/a
      has: {spec: {maxReplicas: 4, metrics: "${made.spec.metrics}", behavior: "${made.spec.behavior}"}}
      cites: "b96211fcb5"
- id: documented/autoscaler-objects/enforces-bounds
  then: An autoscaler brings its target within its bounds, and reports the numbers of replicas and the time at which it scaled.
  steps:
    - {create: Deployment/a, with: &idle {spec.template.spec.schedulerName: nobody, spec.replicas: 5}}
    - {watch: HorizontalPodAutoscaler, apiVersion: autoscaling/v1, save: events}
    - {create: HorizontalPodAutoscaler/a, with: [*plain, {spec.metrics: [*container]}]}
    - {get: Deployment/a, wait: 60s, has: {spec.replicas: 3}, cites: "a31551116f"}
    - wait: true
      expect: events.exists(e, e.object.status.currentReplicas == 5 && e.object.status.desiredReplicas == 3)
      cites: "094f35b5f5 d9f84f5ff5"
    - {get: HorizontalPodAutoscaler/a, save: first, expect: "has(self.status.lastScaleTime)"}
    - {sleep: 2s}
    - {update: HorizontalPodAutoscaler/a, with: {spec.minReplicas: 4, spec.maxReplicas: 9}}
    - {get: Deployment/a, wait: 60s, has: {spec.replicas: 4}}
    - each: [autoscaling/v1, autoscaling/v2]
      get: HorizontalPodAutoscaler/a
      apiVersion: ${item}
      wait: true
      has: {status.desiredReplicas: 4}
      expect: self.status.lastScaleTime > first.status.lastScaleTime
      cites: "d9f84f5ff5"
- id: documented/autoscaler-objects/target-at-zero
  then: An autoscaler is inactive while its target has no replicas, and acts again once the target has some.
  steps:
    - {create: Deployment/a, with: [*idle, {spec.replicas: 0}]}
    - {create: HorizontalPodAutoscaler/a, with: [*plain, {spec.minReplicas: 2, spec.metrics: [*container]}]}
    - {get: HorizontalPodAutoscaler/a, wait: 60s, has: {status.conditions.ScalingActive.status: "False"}}
    - {get: Deployment/a, stays: 2s, has: {spec.replicas: 0}}
    - {update: Deployment/a/scale, with: {spec.replicas: 1}}
    - {get: Deployment/a, wait: 60s, has: {spec.replicas: 2}}
- id: documented/autoscaler-objects/conditions
  then: An autoscaler cannot scale a DaemonSet. Its condition gets a new transition time when it is given a target that can be scaled.
  steps:
    - {create: DaemonSet/a, with: {spec.template.spec: {schedulerName: nobody, nodeSelector: {kubeproof.test/none: a}}}}
    - {create: Deployment/a, with: [*idle, {spec.replicas: 0}]}
    - {create: HorizontalPodAutoscaler/a, with: [*plain, {spec.scaleTargetRef.kind: DaemonSet}]}
    - {get: HorizontalPodAutoscaler/a, wait: 60s, save: first, has: {status.conditions.AbleToScale.status: "False"}, cites: "349b9ef82d"}
    - {sleep: 2s}
    - {update: HorizontalPodAutoscaler/a, with: {spec.scaleTargetRef.kind: Deployment}}
    - get: HorizontalPodAutoscaler/a
      wait: 60s
      has: {status.conditions.AbleToScale.status: "True"}
      expect:
        - self.status.conditions.all(c, c.status in ['True', 'False', 'Unknown'])
        - self.status.conditions.exists(c, c.type == 'AbleToScale' && c.lastTransitionTime > first.status.conditions[0].lastTransitionTime)
      cites: "34543b533d 5d0469ec38"
- id: documented/autoscaler-objects/observed-generation
  then: The status of an autoscaler names the generation on which it is based.
  since: "1.37"
  steps:
    - {create: Deployment/a, with: [*idle, {spec.replicas: 0}]}
    - {create: HorizontalPodAutoscaler/a, with: *plain}
    - each: [4, 5]
      steps:
        - {update: HorizontalPodAutoscaler/a, with: {spec.maxReplicas: "${item}"}, save: changed}
        - get: HorizontalPodAutoscaler/a
          wait: 60s
          has: {status.observedGeneration: "${changed.metadata.generation}"}
          cites: "e5c0f25aaa"
        - get: HorizontalPodAutoscaler/a
          apiVersion: autoscaling/v1
          has: {status.observedGeneration: "${changed.metadata.generation}"}
          cites: "b81f80ff5d"
- id: documented/autoscaler-objects/stateful-set-owns-its-pods
  then: A StatefulSet that an autoscaler has scaled rolls out its pods itself, without a ReplicaSet.
  steps:
    - {create: StatefulSet/a, with: [*idle, {spec.replicas: 1, spec.podManagementPolicy: Parallel}]}
    - create: HorizontalPodAutoscaler/a
      with: [*plain, {spec.scaleTargetRef.kind: StatefulSet, spec.minReplicas: 2, spec.metrics: [*container]}]
    - {get: StatefulSet/a, wait: 60s, has: {status.replicas: 2}}
    - each: [a-0, a-1]
      patch: Pod/${item}/status
      body: {status: {phase: Running, conditions: [{type: Ready, status: "True", lastTransitionTime: "${now}"}]}}
    - {update: StatefulSet/a, with: {spec.template.metadata.labels.v: "2"}}
    - {get: Pod/a-1, wait: true, has: {metadata: {labels: {v: "2"}, ownerReferences: [{kind: StatefulSet}]}}, cites: "009c7202bf"}
    - {list: ReplicaSet, has: {items: []}, cites: "009c7202bf"}
