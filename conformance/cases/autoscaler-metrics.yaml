# The test serves the metrics, and writes the status of pods that no scheduler takes. So the autoscaler sees exact numbers.
#
# Each row has its own target, pods and autoscaler. Its Deployment is paused, so only the first decision of the autoscaler counts.
# A pod has the containers c and d, which together request 40m of CPU and 40Mi of memory. The keys `c` and `d` are their usage, and a pod
# without `c` has no metrics. `started` and `changed` say how many seconds ago it started and its readiness changed.
- id: documented/autoscaler-metrics/averages-of-resources
  then: An autoscaler compares the mean usage or utilization of its pods, or of one container in each, with its target.
  needs: &needs [nodes, disruption, fast-time]
  steps:
    - let:
        rows:
          - name: double
            metric: &cpu {type: Resource, resource: {name: cpu, target: &value {type: AverageValue, averageValue: 100m}}}
            pods: [{c: 50m, d: 50m}, {c: 200m, d: 100m}]
          - {name: halve, metric: *cpu, pods: [{c: 10m}, {c: 20m}, {c: 70m}, {c: 100m}]}
          - name: busy
            metric: &share {type: Resource, resource: {name: cpu, target: &sixty {type: Utilization, averageUtilization: 60}}}
            pods: [{c: 10m, d: 22m}, {c: 4m, d: 60m}]
          - {name: idle, metric: *share, pods: [{c: 4m}, {c: 20m}]}
          - {name: hidden, metric: *share, pods: [{c: 21m, d: 3m}]}
          - name: memory
            metric: {type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 100Mi}}}
            pods: [{c: 1m, memory: 300Mi}]
          - name: memory-part
            metric: {type: ContainerResource, containerResource: {name: memory, container: c, target: *sixty}}
            pods: [{c: 1m, memory: 18Mi}]
          - name: part
            metric: &part {type: ContainerResource, containerResource: {name: cpu, container: c, target: *sixty}}
            pods: [{c: 8m, d: 1m}, {c: 16m, d: 1m}]
          - name: raw-part
            metric: {type: ContainerResource, containerResource: {name: cpu, container: d, target: *value}}
            pods: [{c: 900m, d: 100m}, {c: 900m, d: 400m}]
    - &serve
      server: adapter
      options: {apis: [metrics.k8s.io/v1beta1]}
      answer: >
        !request.path.endsWith('/namespaces/' + ns + '/pods') ? dyn({'status': 404}) :
        {'body': {'apiVersion': 'metrics.k8s.io/v1beta1', 'kind': 'PodMetricsList', 'items':
          rows.filter(r, request.query.?labelSelector.orValue('') in ['', 'app=' + r.name]).map(r,
            lists.range(size(r.pods)).filter(i, has(r.pods[i].c)).map(i, cel.bind(p, r.pods[i], {
              'metadata': {'name': r.name + '-' + string(i), 'namespace': ns, 'labels': {'app': r.name}},
              'timestamp': string(timestamp(request.time) - duration(p.?age.orValue('0s'))),
              'window': p.?window.orValue('15s'),
              'containers': [{'name': 'c', 'usage': {'cpu': p.c, 'memory': p.?memory.orValue('0')}},
                             {'name': 'd', 'usage': {'cpu': p.?d.orValue('0'), 'memory': '0'}}].filter(c, c.name != p.?lacks.orValue(''))
            }))).flatten()}}
    - &pods
      each: ${rows}
      let: {row: "${item}"}
      steps:
        - each: ${lists.range(size(row.pods))}
          let: {pod: "${row.pods[item]}"}
          steps:
            - create: Pod/${row.name}-${item}
              with:
                - metadata.labels.app: ${row.name}
                  spec.schedulerName: nobody
                  spec.containers:
                    - {name: c, image: test, resources: {requests: {cpu: 10m, memory: 10Mi}}}
                    - {name: d, image: test, resources: {requests: {cpu: 30m, memory: 30Mi}}}
                - "${has(pod.lacks) ? {'spec.containers.' + pod.lacks: null} : {}}"
              expect: >
                !has(row.metric.resource) || row.metric.resource.target.type != 'Utilization' ||
                size(self.spec.containers) == 2 && !self.spec.?initContainers.orValue([]).exists(c, has(c.restartPolicy))
              otherwise: the pod has further containers, which admission may have added
              setting: mutating-admission
            - &status
              patch: Pod/${row.name}-${item}/status
              body:
                status:
                  phase: ${pod.?phase.orValue('Running')}
                  startTime: ${string(timestamp(now) - duration(string(pod.?started.orValue(3600)) + 's'))}
                  conditions:
                    - type: Ready
                      status: "${pod.?ready.orValue(true) ? 'True' : 'False'}"
                      lastTransitionTime: ${string(timestamp(now) - duration(string(pod.?changed.orValue(3000)) + 's'))}
    - &deployments
      steps:
        - {watch: Deployment, save: targets}
        - each: ${rows}
          create: Deployment/${item.name}
          with:
            spec: {paused: true, replicas: "${item.?replicas.orValue(size(item.pods))}", selector: {matchLabels: {app: "${item.name}"}}}
            spec.template.metadata.labels.app: ${item.name}
    - &autoscalers
      steps:
        - {watch: HorizontalPodAutoscaler, save: scalers}
        - {sleep: 3s, note: until the controller has seen all pods}
        - each: ${rows}
          create: HorizontalPodAutoscaler/${item.name}
          with: &autoscaler
            spec:
              scaleTargetRef:
                apiVersion: ${item.?apiVersion.orValue('apps/v1')}
                kind: ${item.?kind.orValue('Deployment')}
                name: ${item.name}
              minReplicas: ${item.?least.orValue(1)}
              maxReplicas: ${item.?most.orValue(50)}
              metrics: ${[item.metric] + item.?more.orValue([])}
              behavior:
                scaleUp: {policies: [{type: Pods, value: 50, periodSeconds: 15}]}
                scaleDown: {stabilizationWindowSeconds: 0}
    - &decision # `first` is the status after the first decision.
      let: {name: double, replicas: 4, shown: {type: Resource, resource: {name: cpu, current: {averageValue: 200m}}}}
      steps:
        - wait: 120s
          note: ${name} has decided
          expect: >
            scalers.exists(e, e.object.metadata.name == name && e.object.?status.?conditions.orValue([]).filter(c,
              c.type in ['AbleToScale', 'ScalingActive'] && c.status == 'True').size() == 2)
        - let:
            first: >-
              ${scalers.filter(e, e.object.metadata.name == name && e.object.?status.?conditions.orValue([]).filter(c,
                c.type in ['AbleToScale', 'ScalingActive'] && c.status == 'True').size() == 2)[0].object.status}
          note: "${name} wants ${first.desiredReplicas} replicas for ${first.currentMetrics}"
          expect: [first.desiredReplicas == replicas, "first.currentMetrics == [shown]"]
        - wait: true
          note: ${name} has ${replicas} replicas
          expect: targets.exists(e, e.object.metadata.name == name && e.object.spec.replicas == replicas)
      cites: "4b04839354 fd9537b697 0434b25b0a cb0cbc1630 5a6d53ff6c 6d2fcc35e7 626a533705 78076b7567 3841131e10 5cfb018d2e"
    - <<: *decision
      let: {name: halve, replicas: 2, shown: {type: Resource, resource: {name: cpu, current: {averageValue: 50m}}}}
      cites: "b413e1a7df"
    - <<: *decision
      let: {name: busy, replicas: 4, shown: {type: Resource, resource: {name: cpu, current: {averageValue: 48m, averageUtilization: 120}}}}
      cites: "5d7bfc2ca2 cb0cbc1630 0434b25b0a 68c4daebcd 82073d5148 d9f6124118 05f1ae1bda 6d2fcc35e7"
    - <<: *decision
      let: {name: idle, replicas: 1, shown: {type: Resource, resource: {name: cpu, current: {averageValue: 12m, averageUtilization: 30}}}}
      cites: "68c4daebcd"
    - <<: *decision
      let: {name: hidden, replicas: 1, shown: {type: Resource, resource: {name: cpu, current: {averageValue: 24m, averageUtilization: 60}}}}
      cites: "25ad8cb208 64d05e0291 68c4daebcd"
    - <<: *decision
      let:
        name: part
        replicas: 4
        shown:
          {type: ContainerResource, containerResource: {name: cpu, container: c, current: {averageValue: 12m, averageUtilization: 120}}}
      cites: "ae0e0de990 cd2b461124 f6fb28f6e3 3f9a393cfc bd6715bb09 295b39c856 aeb44bbc9b 93dba8a1c5"
    - <<: *decision
      let:
        name: raw-part
        replicas: 5
        shown: {type: ContainerResource, containerResource: {name: cpu, container: d, current: {averageValue: 250m}}}
      cites: "ae0e0de990 f6fb28f6e3 bd6715bb09 295b39c856"
    - {get: Deployment/memory, wait: 60s, expect: self.spec.replicas >= 3, cites: "3841131e10"}
    - get: HorizontalPodAutoscaler/memory
      wait: true
      has: {status.currentMetrics.0.resource.name: memory}
      expect: quantity(self.status.currentMetrics[0].resource.current.averageValue).compareTo(quantity('300Mi')) == 0
      cites: "3841131e10 626a533705"
    - get: HorizontalPodAutoscaler/memory-part
      wait: 60s
      has: {status.currentMetrics.0.containerResource: {name: memory, container: c, current: {averageUtilization: 180}}}
      cites: "aeb44bbc9b 3f9a393cfc 93dba8a1c5"

- id: documented/autoscaler-metrics/version-1
  then: An autoscaler of version 1 scales on the mean utilization of the CPU, with or without a target, and keeps to its minimum.
  needs: *needs
  steps:
    - let:
        rows:
          - {name: low, metric: *share, least: 3, replicas: 4, pods: [{c: 1m}]}
          - {name: given, metric: *share, percent: 70, pods: [{c: 10m, d: 22m}, {c: 20m, d: 60m}]}
          - {name: default, metric: *share, pods: [{c: 100m}]}
    - *serve
    - *pods
    - *deployments
    - {let: {item: "${rows[0]}"}, create: HorizontalPodAutoscaler/low, with: *autoscaler}
    - {watch: HorizontalPodAutoscaler, apiVersion: autoscaling/v1, save: scalers}
    - {sleep: 3s}
    - each: ${[rows[1], rows[2]]}
      create: HorizontalPodAutoscaler/${item.name}
      apiVersion: autoscaling/v1
      with:
        spec: {maxReplicas: 9, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: "${item.name}"}}
        spec.targetCPUUtilizationPercentage: ${item.?percent.orValue(null)}
    - wait: 120s
      cites: "87efff464f 74a2a87c76"
      steps:
        - expect: >
            scalers.filter(e, e.object.metadata.name == 'given' && e.object.status.desiredReplicas > 0)[0]
              .object.status.desiredReplicas == 4
        - {expect: "targets.exists(e, e.object.metadata.name == 'given' && e.object.spec.replicas == 4)"}
        - {get: Deployment/default, expect: self.spec.replicas > 1}
    - get: HorizontalPodAutoscaler/given
      apiVersion: autoscaling/v1
      has: {status.currentCPUUtilizationPercentage: 140}
      cites: "6c2b12af03"
    - {get: Deployment/low, wait: 60s, has: {spec.replicas: 3}, cites: "4ef1897198"}
    - {update: HorizontalPodAutoscaler/low, apiVersion: autoscaling/v1, with: {spec.minReplicas: 2}}
    - {get: Deployment/low, wait: 60s, stays: 20s, has: {spec.replicas: 2}, cites: "3ce561cecb 4ef1897198"}
    - {expect: "targets.all(e, e.object.metadata.name != 'low' || e.object.spec.replicas >= 2)", cites: "3ce561cecb 4ef1897198"}

- id: documented/autoscaler-metrics/every-kind-of-target
  then: Each kind with a scale, including a custom one, can follow the usage of its pods.
  needs: *needs
  steps:
    - create: CustomResourceDefinition
      with:
        spec.versions.0.subresources.scale:
          {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas, labelSelectorPath: .spec.selector}
    - let:
        rows:
          - &kind {name: deployment, kind: Deployment, metric: *cpu, most: 3, pods: [{c: 300m}]}
          - {<<: *kind, name: replicaset, kind: ReplicaSet}
          - {<<: *kind, name: statefulset, kind: StatefulSet}
          - {<<: *kind, name: controller, kind: ReplicationController, apiVersion: v1}
          - {<<: *kind, name: custom, kind: Thing, apiVersion: "${own}.example.com/v1"}
    - *serve
    - *pods
    - each: ${rows}
      create: ${item.kind}/${item.name}
      with:
        - spec: {replicas: 1, template: {metadata: {labels: {app: "${item.name}"}}, spec: {schedulerName: nobody}}}
      steps:
        - {if: "item.kind == 'Deployment'", with: {spec.paused: true, spec.selector.matchLabels.app: "${item.name}"}}
        - {if: "item.kind == 'ReplicaSet'", with: {spec.selector.matchLabels.app: "${item.name}"}}
        - {if: "item.kind == 'StatefulSet'", with: {spec.updateStrategy.type: OnDelete, spec.selector.matchLabels.app: "${item.name}"}}
        - {if: "item.kind == 'ReplicationController'", with: {spec.selector.app: "${item.name}"}}
        - {if: "item.kind == 'Thing'", with: {spec.template: null, spec.selector: "app=${item.name}"}}
    - *autoscalers
    - each: ${rows}
      get: ${item.kind}/${item.name}
      wait: 120s
      has: {spec.replicas: 3}
      cites: "a63e573baa 74a2a87c76"

- id: documented/autoscaler-metrics/pods-that-are-set-aside
  then: Failed and deleted pods do not count. Pods without metrics and starting pods only dampen a change, and the status leaves them out.
  needs: *needs
  steps:
    - let:
        rows:
          - name: starting
            metric: *cpu
            pods: [{c: 600m}, &unready {c: "5", ready: false, started: 20, changed: 20}, {c: "7", started: 20, changed: 5, age: 600s}]
          - {name: reversed, metric: *cpu, pods: [{c: 150m}, *unready, *unready]}
          - {name: tolerated, metric: *cpu, pods: [{c: 210m}, {}]}
          - {name: missing, metric: *cpu, pods: [{c: 10m}, {c: 10m}, {}, {}]}
          - {name: original, metric: *share, pods: [{c: 96m}, *unready, {}]}
          - {name: discarded, metric: *cpu, replicas: 1, pods: [{c: 300m}, {c: "5", phase: Failed}, {c: "7"}]}
    - *serve
    - *pods
    - *deployments
    - {update: Pod/discarded-2, with: {metadata.finalizers: [kubeproof.test/a]}}
    - {delete: Pod/discarded-2}
    - *autoscalers
    - <<: *decision
      let: {name: discarded, replicas: 3, shown: {type: Resource, resource: {name: cpu, current: {averageValue: 300m}}}}
      cites: "5f292272da 3e65cac0e0"
    - {update: Pod/discarded-2, with: {metadata.finalizers: null}}
    - <<: *decision
      let: {name: starting, replicas: 6, shown: {type: Resource, resource: {name: cpu, current: {averageValue: 600m}}}}
      cites: "3c52973e5d 3e65cac0e0 c54a46aae7 eb48159ea6"
    - <<: *decision
      let: {name: reversed, replicas: 3, shown: {type: Resource, resource: {name: cpu, current: {averageValue: 150m}}}}
      cites: "c54a46aae7 fb90ea6f94"
    - <<: *decision
      let: {name: tolerated, replicas: 2, shown: {type: Resource, resource: {name: cpu, current: {averageValue: 210m}}}}
      cites: "fb90ea6f94"
    - <<: *decision
      let: {name: missing, replicas: 3, shown: {type: Resource, resource: {name: cpu, current: {averageValue: 10m}}}}
      cites: "eb48159ea6 3e65cac0e0"
    - <<: *decision
      let:
        name: original
        replicas: 4
        shown: {type: Resource, resource: {name: cpu, current: {averageValue: 96m, averageUtilization: 240}}}
      cites: "588b4ad36c eb48159ea6"

- id: documented/autoscaler-metrics/readiness
  then: The CPU of a pod counts once it was ready for a whole sample. After five minutes it counts unless the pod was never ready for long.
  needs: *needs
  steps:
    - &default-flags
      list: Pod
      in: kube-system
      labels: component=kube-controller-manager
      expect: >
        !self.items.exists(p, p.spec.containers.exists(c,
          (c.?command.orValue([]) + c.?args.orValue([])).exists(word, word.startsWith('--horizontal-pod-autoscaler-'))))
      otherwise: the controller manager has flags that change the autoscaler
    - let: # The mean is 200m if the second pod counts, and else 100m.
        rows:
          - {name: brief, metric: *cpu, pods: [&steady {c: 100m}, {c: 300m, ready: false, changed: 3572}]}
          - {name: longer, metric: *cpu, pods: [*steady, {c: 300m, ready: false, changed: 3568}]}
          - {name: unready, metric: *cpu, pods: [*steady, {c: 300m, ready: false, started: 60, changed: 20, window: 1s}]}
          - {name: whole, metric: *cpu, pods: [*steady, {c: 300m, started: 60, changed: 40}]}
          - {name: old, metric: *cpu, pods: [*steady, {c: 300m, changed: 0, window: 600s}]}
          - {name: fresh, metric: *cpu, pods: [*steady, {c: 300m, ready: false, started: 0, changed: 0, window: 1s}]}
          - {name: toggling, metric: *cpu, pods: [*steady, {c: 300m, started: 0, changed: 0, window: 60s}]}
          - {name: partial, metric: *cpu, pods: [*steady, {c: 300m, started: 210, changed: 0, window: 600s}]}
    - *serve
    - *pods
    - *deployments
    - *autoscalers
    - each: ${lists.range(24)}
      if: "item < 8 || !targets.exists(e, e.object.metadata.name == 'fresh' && e.object.spec.replicas > 2)"
      let: {round: "${item}"}
      steps: # One pod stays a few seconds old, and the other changes its readiness.
        - {<<: *status, let: {row: {name: fresh}, item: 1, pod: {started: 8, changed: 6}}}
        - {<<: *status, let: {row: {name: toggling}, item: 1, pod: {started: 100, changed: 0, ready: "${round % 4 != 0}"}}}
        - {sleep: 4s}
    - {get: Deployment/fresh, expect: self.spec.replicas > 2, cites: "e5f798bf7e"}
    - <<: *decision
      let: {name: brief, replicas: 2, shown: &without {type: Resource, resource: {name: cpu, current: {averageValue: 100m}}}}
      cites: "1393d3b844 4302f9b25e aba6e2394b"
    - <<: *decision
      let: {name: longer, replicas: 4, shown: &with {type: Resource, resource: {name: cpu, current: {averageValue: 200m}}}}
      cites: "1393d3b844 4302f9b25e"
    - {<<: *decision, let: {name: unready, replicas: 2, shown: *without}, cites: "01374ac022"}
    - {<<: *decision, let: {name: partial, replicas: 2, shown: *without}, cites: "01374ac022 f422704957"}
    - {<<: *decision, let: {name: whole, replicas: 4, shown: *with}, cites: "01374ac022"}
    - {<<: *decision, let: {name: old, replicas: 4, shown: *with}, cites: "01374ac022 f422704957"}
    - {<<: *decision, let: {name: toggling, replicas: 2, shown: *without}, cites: "5827613749 f422704957"}
    - {get: Deployment/toggling, has: {spec.replicas: 2}, cites: "5827613749 f422704957"}
    - {<<: *status, let: {row: {name: toggling}, item: 1, pod: {started: 150, changed: 90}}}
    - {get: Deployment/toggling, wait: 60s, expect: self.spec.replicas > 2, cites: "5827613749"}
    - {get: Pod/partial-1, save: pod}
    - get: HorizontalPodAutoscaler/partial
      wait: 120s
      expect: timestamp(self.status.lastScaleTime) - timestamp(pod.status.startTime) >= duration('300s')
      cites: "9ffc5ab72e 01374ac022"

- id: documented/autoscaler-metrics/custom-and-external
  then: An autoscaler asks for a metric by its name and selector, compares it with a target of the given type, and reports what it found.
  needs: *needs
  steps:
    - let:
        series: # by the end of the path and the selector
          pods/*/requests verb=get: ["10", "50"]
          "pods/*/requests ": ["5", "15"]
          services/front/hits verb=get: ["25"]
          jobs queue=night: ["35"]
          "jobs ": ["45"]
        rows:
          - name: selected
            metric:
              type: Pods
              pods:
                metric: &requests {name: requests, selector: &get {matchLabels: {verb: get}}}
                target: &ten {type: AverageValue, averageValue: "10"}
            pods: &two [{}, {}]
          - {name: plain, metric: {type: Pods, pods: {metric: {name: requests}, target: {<<: *ten, averageValue: "5"}}}, pods: *two}
          - name: object
            metric:
              type: Object
              object:
                describedObject: &front {apiVersion: v1, kind: Service, name: front}
                metric: &hits {name: hits, selector: *get}
                target: &whole {type: Value, value: "10"}
            pods: *two
          - name: night
            metric: {type: External, external: {metric: &night {name: jobs, selector: {matchLabels: {queue: night}}}, target: *whole}}
            pods: *two
          - {name: all, metric: &jobs {type: External, external: {metric: {name: jobs}, target: *whole}}, pods: *two}
    - &serve-series
      server: adapter
      options: {apis: [custom.metrics.k8s.io/v1beta2, external.metrics.k8s.io/v1beta1]}
      answer: >
        cel.bind(custom, request.path.startsWith('/apis/custom.'),
        cel.bind(place, request.path.split('/namespaces/' + ns + '/')[?1].orValue(''),
        cel.bind(key, place + ' ' + request.query[?(custom ? 'metricLabelSelector' : 'labelSelector')].orValue(''),
        !(key in series) || custom != place.contains('/') ? dyn({'status': 404}) :
        !custom ? {'body': {'apiVersion': 'external.metrics.k8s.io/v1beta1', 'kind': 'ExternalMetricValueList',
          'items': series[key].map(v, {'metricName': place, 'metricLabels': {}, 'timestamp': request.time, 'value': v})}} :
        {'body': {'apiVersion': 'custom.metrics.k8s.io/v1beta2', 'kind': 'MetricValueList',
          'items': lists.range(size(series[key])).map(i, {
            'describedObject': !place.startsWith('pods/') ? {'apiVersion': 'v1', 'kind': 'Service', 'namespace': ns, 'name': 'front'} :
              {'apiVersion': 'v1', 'kind': 'Pod', 'namespace': ns, 'name': request.query.labelSelector.split('=')[1] + '-' + string(i)},
            'metric': {'name': place.split('/')[2]}, 'timestamp': request.time, 'value': series[key][i]})}})))
    - *pods
    - *deployments
    - *autoscalers
    - <<: *decision
      let: {name: selected, replicas: 6, shown: {type: Pods, pods: {metric: *requests, current: {averageValue: "30"}}}}
      cites: "a281512556 06fd51ade8 13d7fec4d1 0d1025931d 7d9e3e955f 46c1c526a2 a5d47a362a b457ffa66e"
    - <<: *decision
      let: {name: plain, replicas: 4, shown: {type: Pods, pods: {metric: {name: requests}, current: {averageValue: "10"}}}}
      cites: "c7027a2480 a5d47a362a"
    - <<: *decision
      let: {name: object, replicas: 5, shown: {type: Object, object: {describedObject: *front, metric: *hits, current: {value: "25"}}}}
      cites: "9ee2aba9b0 06fd51ade8 5ff0ee1ad5 70e1937f87 54aa086d9d bc0c5a664c 98aa6051ec 744b774d5e 109fb052b2 1ea38f9fc6"
    - <<: *decision
      let: {name: night, replicas: 7, shown: {type: External, external: {metric: *night, current: {value: "35"}}}}
      cites: "9ee2aba9b0 06fd51ade8 f6d7cd846a 7f49265582 109fb052b2 1ea38f9fc6"
    - <<: *decision
      let: {name: all, replicas: 9, shown: {type: External, external: {metric: {name: jobs}, current: {value: "45"}}}}
      cites: "c7027a2480"

- id: documented/autoscaler-metrics/all-sources
  then: An autoscaler follows the CPU, the memory and a custom metric in turn, and reports each of the five types in the field of that type.
  needs: *needs
  steps:
    - let:
        series: {"pods/*/requests ": ["1", "1"], "services/front/hits ": ["1"], "jobs ": ["1"]}
        rows:
          - name: a
            metric: *share
            more:
              - {type: Resource, resource: {name: memory, target: {type: Utilization, averageUtilization: 50}}}
              - {type: Pods, pods: {metric: {name: requests}, target: *ten}}
              - *part
              - {type: Object, object: {describedObject: *front, metric: {name: hits}, target: *whole}}
              - *jobs
            pods: [{c: 1m, d: 47m}, {c: 1m, d: 47m}]
    - *serve
    - {<<: *serve-series, server: custom}
    - *pods
    - *deployments
    - *autoscalers
    - let: {replicas: 4}
      wait: 120s
      expect: &reached targets.exists(e, e.object.spec.replicas == replicas)
      cites: "89d062e5ed fb54ceb35c"
    - get: HorizontalPodAutoscaler/a
      wait: 60s
      expect: >
        self.status.currentMetrics.map(m, [m.type] + m.filter(k, k != 'type')) == [['Resource', 'resource'], ['Resource', 'resource'],
          ['Pods', 'pods'], ['ContainerResource', 'containerResource'], ['Object', 'object'], ['External', 'external']]
      cites: "8a61b0ab03"
    - let: {rows: [{name: a, pods: [{c: 1m, memory: 30Mi}, {c: 1m, memory: 70Mi}]}], replicas: 5}
      wait: 60s
      expect: *reached
      cites: "89d062e5ed 6610e9bd40"
    - let: {series: {"pods/*/requests ": ["30", "40"], "services/front/hits ": ["1"], "jobs ": ["1"]}, replicas: 7}
      wait: 60s
      expect: *reached
      cites: "89d062e5ed 6610e9bd40 fb54ceb35c"
    - let: {series: {"pods/*/requests ": ["1", "1"], "services/front/hits ": ["1"], "jobs ": ["55"]}, replicas: 11}
      wait: 60s
      expect: *reached
      cites: "fb54ceb35c"
    - {request: GET /apis/autoscaling, has: {body.preferredVersion.version: v2}, cites: "6610e9bd40"}

- id: documented/autoscaler-metrics/api-needs-a-server
  then: The Metrics API is absent until a server is registered for it.
  needs: [nodes, disruption]
  bundled: has the Metrics API built in
  steps:
    - {get: APIService/v1beta1.metrics.k8s.io, status: 404, otherwise: the cluster has a server for the Metrics API}
    - &pod-metrics {request: "GET /apis/metrics.k8s.io/v1beta1/namespaces/${ns}/pods", wait: true, status: 404, cites: "4cf3d1fcd5"}
    - {let: {rows: [{name: a, pods: [{c: 1m}]}]}}
    - *serve
    - {<<: *pod-metrics, status: 200, has: {body.items: [{metadata: {name: a-0}}]}}

- id: documented/autoscaler-metrics/external-metrics-have-their-own-api
  then: An autoscaler reads an external metric from the API for external metrics, and not from that for custom metrics.
  needs: *needs
  contradicts: "12949d1213"
  correction: Only the types Pods and Object use the custom metrics API. The type External uses external.metrics.k8s.io.
  steps:
    - let: {series: {"jobs ": ["45"]}, rows: [{name: a, metric: *jobs, pods: *two}]}
    - *serve-series
    - *pods
    - *deployments
    - *autoscalers
    - {get: Deployment/a, wait: 120s, has: {spec.replicas: 9}}
    - {expect: "adapter.requests.filter(r, r.path.endsWith('/jobs')).all(r, r.path.startsWith('/apis/external.metrics.k8s.io/'))"}

- id: documented/autoscaler-metrics/one-metric-is-not-enough
  then: An autoscaler is inactive while one of its metrics is unavailable and the other asks for fewer replicas.
  since: "1.37"
  needs: *needs
  contradicts: "5feaf69f7f 18269e065a"
  correction: While some metric is unavailable, the autoscaler is active only if another metric asks for at least the current replicas.
  steps:
    - let:
        series: {"jobs ": ["1"]}
        rows: [{name: a, least: 0, metric: *jobs, more: [{type: External, external: {metric: {name: absent}, target: *whole}}], pods: *two}]
    - *serve-series
    - *pods
    - *deployments
    - *autoscalers
    - {wait: 120s, expect: "adapter.requests.filter(r, r.path.endsWith('/jobs')).size() >= 2"}
    - {get: HorizontalPodAutoscaler/a, has: {status.conditions.ScalingActive.status: "False"}}
    - {get: Deployment/a, has: {spec.replicas: 2}}
    - {update: HorizontalPodAutoscaler/a, with: {spec.metrics: [*jobs]}}
    - {get: Deployment/a, wait: 60s, has: {spec.replicas: 1}}

- id: documented/autoscaler-metrics/missing-pods-use-their-request
  then: With a utilization of 60% as the target, a pod without metrics is taken to use its whole request during a scale-down.
  needs: *needs
  contradicts: "78efe3d145"
  correction: If the target is a utilization below 100%, such a pod is taken to use 100% of its request, and not of the target.
  steps:
    - let: {rows: [{name: a, metric: *share, pods: [{c: 4m}, {c: 4m}, {c: 4m}, {}]}]}
    - *serve
    - *pods
    - *deployments
    - *autoscalers
    - {get: Deployment/a, wait: 120s, stays: 20s, has: {spec.replicas: 3}, note: "(10 + 10 + 10 + 60) / 60 would be 2 replicas"}

- id: documented/autoscaler-metrics/absent-container
  then: While the pods of a target have different containers, an autoscaler that follows the utilization of both is inactive.
  since: "1.37"
  needs: *needs
  contradicts: "65b2442417 93e1ad11f3"
  correction: >
    With a utilization as the target, a pod without the container is not ignored. The metric fails until all pods have the container,
    so there is no recommendation while a rollout renames it.
  steps:
    - let:
        rows:
          - name: a
            metric: {type: ContainerResource, containerResource: {name: cpu, container: d, target: *sixty}}
            more: [*part]
            pods: [{c: 1m, d: 90m, lacks: c}, {c: 30m, lacks: d}]
    - *serve
    - *pods
    - *deployments
    - *autoscalers
    - {wait: 120s, expect: "adapter.requests.filter(r, r.path.endsWith('/pods')).size() >= 4"}
    - {get: HorizontalPodAutoscaler/a, has: {status.conditions.ScalingActive.status: "False"}}
    - {get: Deployment/a, has: {spec.replicas: 2}}
    - {delete: Pod/a-1}
    - {get: Deployment/a, wait: 60s, has: {spec.replicas: 5}}
