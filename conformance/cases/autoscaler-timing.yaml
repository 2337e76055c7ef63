# Each row is a custom resource without pods, and an autoscaler whose external metric is the number of replicas that it should have.
# The test serves the metrics from the map `wanted`.
- id: documented/autoscaler-timing/tolerance-and-period
  then: An autoscaler reads its metric every 15 seconds, and ignores a deviation of less than a tenth, or of less than its own tolerance.
  needs: &needs [nodes, disruption, fast-time]
  steps:
    - &default-flags
      list: Pod
      in: kube-system
      labels: component=kube-controller-manager
      expect: >
        !self.items.exists(p, p.spec.containers.exists(c,
          (c.?command.orValue([]) + c.?args.orValue([])).exists(word, word.startsWith('--horizontal-pod-autoscaler-'))))
      otherwise: the controller manager has flags that change the autoscaler
    - let:
        wanted: {a: 109, b: 91, c: 111, d: 89, e: 129, f: 131, g: 91, h: 99, i: 97}
        usual:
          - {name: a, replicas: 100, ends: 100, behavior: &prompt {scaleDown: {stabilizationWindowSeconds: 0}}}
          - {name: b, replicas: 100, ends: 100, behavior: *prompt}
          - {name: c, replicas: 100, ends: 111, behavior: *prompt}
          - {name: d, replicas: 100, ends: 89, behavior: *prompt}
        special:
          - {name: e, replicas: 100, ends: 100, behavior: &wide {<<: *prompt, scaleUp: {tolerance: "0.3"}}}
          - {name: f, replicas: 100, ends: 131, behavior: *wide}
          - {name: g, replicas: 100, ends: 100, behavior: {<<: *prompt, scaleUp: {tolerance: "0.02"}}}
          - {name: h, replicas: 100, ends: 100, behavior: &narrow {scaleDown: {stabilizationWindowSeconds: 0, tolerance: "0.02"}}}
          - {name: i, replicas: 100, ends: 97, behavior: *narrow}
    - {let: {rows: "${release >= 35 ? usual + special : usual}"}}
    - &start
      steps:
        - create: CustomResourceDefinition
          with:
            spec.versions.0.schema.openAPIV3Schema.properties.status: {type: object, properties: {replicas: {type: integer}}}
            spec.versions.0.subresources.scale:
              {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas, labelSelectorPath: .spec.selector}
        - server: adapter
          options: {apis: [external.metrics.k8s.io/v1beta1]}
          answer: >
            cel.bind(metric, request.path.split('/namespaces/' + ns + '/')[?1].orValue(''),
              !(metric in wanted) ? dyn({'status': 404}) :
              {'body': {'apiVersion': 'external.metrics.k8s.io/v1beta1', 'kind': 'ExternalMetricValueList',
                'items': [{'metricName': metric, 'metricLabels': {}, 'timestamp': request.time, 'value': string(wanted[metric])}]}})
        - {watch: Thing, save: targets}
        - {watch: HorizontalPodAutoscaler, save: scalers}
        - each: ${rows}
          steps:
            - create: Thing/${item.name}
              with: {spec: {replicas: "${item.replicas}", selector: "app=${item.name}"}, status.replicas: "${item.replicas}"}
            - create: HorizontalPodAutoscaler/${item.name}
              with:
                spec:
                  scaleTargetRef: {apiVersion: "${own}.example.com/v1", kind: Thing, name: "${item.name}"}
                  minReplicas: ${item.?least.orValue(1)}
                  maxReplicas: 200
                  metrics: [{type: External, external: {metric: {name: "${item.name}"}, target: {type: AverageValue, averageValue: "1"}}}]
                  behavior: ${item.?behavior.orValue(null)}
        # The controller manager discovers a new kind within 30 seconds.
        - {each: "${rows}", get: "HorizontalPodAutoscaler/${item.name}", wait: 120s, has: {status.conditions.ScalingActive.status: "True"}}
    - each: [a, b]
      cites: "2c5f50c6eb b5ddf4d5fb"
      steps:
        - {wait: 120s, expect: "adapter.requests.filter(r, r.path.endsWith('/' + item)).size() >= 5"}
        - let: {times: "${adapter.requests.filter(r, r.path.endsWith('/' + item)).map(r, r.time)}"}
          note: ${times}
          expect: >
            lists.range(size(times) - 1).map(i, timestamp(times[i + 1]) - timestamp(times[i])).filter(gap,
              gap >= duration('13s') && gap <= duration('18s')).size() * 2 >= size(times) - 1
    - {each: "${usual}", get: "Thing/${item.name}", has: {spec.replicas: "${item.ends}"}, cites: "17557be745 343220eed5"}
    - if: release >= 35
      each: ${special}
      get: Thing/${item.name}
      has: {spec.replicas: "${item.ends}"}
      cites: "17557be745 d3177614b5 2a0134907b 343220eed5"

- id: documented/autoscaler-timing/policies
  then: Of two policies, the one that allows more counts, and a percentage is rounded up. By default, four pods or as many again are added.
  needs: *needs
  steps:
    - let:
        wanted: {many: 10, few: 10, growing: 1, shrinking: 1}
        rows:
          - name: many
            replicas: 80
            behavior: &two-policies
              scaleDown:
                stabilizationWindowSeconds: 0
                policies: [{type: Pods, value: 4, periodSeconds: 60}, {type: Percent, value: 10, periodSeconds: 60}]
          - {name: few, replicas: 20, behavior: *two-policies}
          - {name: growing, replicas: 1, behavior: *prompt}
          - {name: shrinking, replicas: 150, least: 2, behavior: *prompt}
    - *start
    - {let: {wanted: {many: 10, few: 10, growing: 33, shrinking: 1}}}
    - let: {name: growing, sizes: [1, 5, 10, 20, 33], seconds: 15}
      steps: &history # `sizes` begins the list of the sizes that the target has had.
        - {wait: 180s, expect: "targets.filter(e, e.object.metadata.name == name).size() >= size(sizes)"}
        - let: {found: "${targets.filter(e, e.object.metadata.name == name).map(e, e.object.spec.replicas)}"}
          note: ${name} had the sizes ${found}
          expect: lists.range(size(sizes)).all(i, found[i] == sizes[i])
        - wait: true
          note: the changes of ${name} are ${seconds} seconds apart
          expect: >
            cel.bind(times, lists.range(size(sizes) - 1).map(i, timestamp(scalers.filter(e, e.object.metadata.name == name &&
                e.object.?status.?desiredReplicas.orValue(0) == sizes[i + 1])[0].object.status.lastScaleTime)),
              lists.range(size(times) - 1).all(i, times[i + 1] - times[i] >= duration(string(seconds - 2) + 's')))
      cites: "209384b249"
    - note: the first status with the new value already has more replicas
      expect: >
        scalers.map(e, e.object).filter(o, o.metadata.name == 'growing' &&
          o.?status.?conditions.orValue([]).exists(c, c.type == 'AbleToScale' && c.status == 'True') &&
          o.status.?currentMetrics[?0].?external.?current.?averageValue.orValue('') == '33')[0].status.desiredReplicas == 5
      cites: "bbaeaafc28 2b4aaa78e4"
    - {steps: *history, let: {name: shrinking, sizes: [150, 2], seconds: 0}, cites: "7358ac26b5"}
    - {get: HorizontalPodAutoscaler/shrinking, has: {spec.behavior.scaleDown.policies: [{type: Percent, value: 100}]}, cites: "7358ac26b5"}
    - {steps: *history, let: {name: many, sizes: [80, 72, 64], seconds: 60}, cites: "89b20016d1 9aa5624a24 d14f465d33"}
    - {steps: *history, let: {name: few, sizes: [20, 16, 12], seconds: 60}, cites: "89b20016d1"}

- id: documented/autoscaler-timing/windows
  then: An autoscaler follows the most cautious recommendation of its window, which by default is five minutes down and nothing up.
  needs: *needs
  steps:
    - *default-flags
    - let:
        wanted: {up: 50, down: 50, unset: 50, partial: 50, prompt: 50, tolerant: 50}
        usual:
          - {name: up, replicas: 50, behavior: {scaleUp: {stabilizationWindowSeconds: 60}}}
          - {name: down, replicas: 50, behavior: {scaleDown: {stabilizationWindowSeconds: 120}}}
          - {name: unset, replicas: 50, least: 2}
          - {name: partial, replicas: 50, least: 2, behavior: &partial {scaleUp: {selectPolicy: Max}}}
          - {name: prompt, replicas: 50, behavior: *partial}
        special: [{name: tolerant, replicas: 50, behavior: *wide}]
    - {let: {rows: "${release >= 35 ? usual + special : usual}"}}
    - *start
    - {let: {wanted: {up: 60, down: 30, unset: 30, partial: 30, prompt: 60, tolerant: 60}}}
    - wait: 60s
      expect: >
        scalers.map(e, e.object).filter(o, o.metadata.name == 'prompt' &&
          o.?status.?conditions.orValue([]).exists(c, c.type == 'AbleToScale' && c.status == 'True') &&
          o.status.?currentMetrics[?0].?external.?current.?averageValue.orValue('') == '1200m')[0].status.desiredReplicas == 60
      cites: "b4d2232c5e"
    - wait: 90s
      expect: >
        ['unset', 'partial'].all(name, adapter.requests.filter(r, r.path.endsWith('/' + name) &&
          r.reply.body.items[0].value == '30').size() >= 3)
    - {let: {wanted: {up: 60, down: 30, unset: 1, partial: 1, prompt: 60, tolerant: 60}}}
    - &after-window # `last` is the time at which the autoscaler read the previous value for the last time.
      let: {name: up, previous: 50, replicas: 60, seconds: 60}
      steps:
        - wait: 360s
          note: ${name} gets ${replicas} replicas
          expect: targets.exists(e, e.object.metadata.name == name && e.object.spec.replicas == replicas)
        - let:
            asked: "${adapter.requests.filter(r, r.path.endsWith('/' + name) && r.reply.body.items[0].value == string(previous))}"
          steps:
            - let: {last: "${asked[size(asked) - 1].time}"}
              note: ${name} last had ${previous} at ${last}, and it is now ${now}
              expect:
                - timestamp(now) - timestamp(last) >= duration(string(seconds - 2) + 's')
                - timestamp(now) - timestamp(last) <= duration(string(seconds + 55) + 's')
      cites: "c7639147cb dd80ffb682"
    - {<<: *after-window, let: {name: down, previous: 50, replicas: 30, seconds: 120}, cites: "c7639147cb dd80ffb682"}
    - {if: release >= 35, get: Thing/tolerant, has: {spec.replicas: 50}, cites: "dd80ffb682"}
    - expect: "targets.all(e, !(e.object.metadata.name in ['unset', 'partial']) || e.object.spec.replicas == 50)"
      cites: &five-minutes "1a99ba31a2 ced0d97e41 b4d2232c5e ffc7bb25ff"
    - {<<: *after-window, let: {name: unset, previous: 50, replicas: 30, seconds: 300}, cites: *five-minutes}
    - {<<: *after-window, let: {name: partial, previous: 50, replicas: 30, seconds: 300}, cites: *five-minutes}
    - {<<: *after-window, let: {name: partial, previous: 30, replicas: 2, seconds: 300}, cites: *five-minutes}
    - {<<: *after-window, let: {name: unset, previous: 30, replicas: 2, seconds: 300}, cites: *five-minutes}

- id: documented/autoscaler-timing/no-behavior-is-not-the-default-one
  then: Without a behavior, three replicas become six. With the default rules, they become seven.
  needs: *needs
  contradicts: "3190b8e986 8a82ef56b0"
  correction: Without spec.behavior, a scale-up ends at twice the replicas or at four, whichever is more. The default rules may add four.
  steps:
    - let:
        wanted: {unset: 50, defaults: 50}
        rows: [{name: unset, replicas: 3}, {name: defaults, replicas: 3, behavior: *partial}]
    - *start
    - {steps: *history, let: {name: unset, sizes: [3, 6], seconds: 0}}
    - {steps: *history, let: {name: defaults, sizes: [3, 7], seconds: 0}}

- id: documented/autoscaler-timing/last-scale-time-is-only-reported
  then: An autoscaler scales at once although its status says that it will last have scaled in a year.
  needs: *needs
  contradicts: "379f71caee fdfff3f657"
  correction: lastScaleTime only reports the last change. The autoscaler limits its rate with a history in its own memory.
  steps:
    - let: {wanted: {a: 10}, rows: [{name: a, replicas: 10, behavior: *prompt}]}
    - *start
    - each: [15, 5]
      steps:
        - patch: HorizontalPodAutoscaler/a/status
          body: {status: {lastScaleTime: "${string(timestamp(now) + duration('8760h'))}"}}
        - {let: {wanted: {a: "${item}"}}, get: Thing/a, wait: 60s, has: {spec.replicas: "${item}"}}
        - {get: HorizontalPodAutoscaler/a, wait: true, has: {status.desiredReplicas: "${item}"}}
