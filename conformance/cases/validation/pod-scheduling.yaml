# Validation of the fields of a pod that the scheduler reads.

- id: validation/pods/tolerations
  level: must
  source: [UP:POD-RULE-01]
  given: pods with valid and invalid tolerations
  when: they are created with dryRun
  then: a toleration's key, operator, value, effect and tolerationSeconds must be consistent with each other; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Pod/a
      at: spec.tolerations[0]
      steps:
        - accepts:
            - with: {operator: Exists}
            - with: {key: example.com/a}
            - with: {key: a, operator: Equal, value: b}
            - with: {key: a, effect: NoExecute, tolerationSeconds: -1}
        - cites: "020ac7d463 5ea947dcc8 a8ceaaca48"
          rejects:
            - {with: {operator: Equal, value: b}, invalid: operator}
            - {with: {key: a b}, invalid: key}
            - {with: {key: a, value: b c}, invalid: operator}
            - {with: {key: a, operator: Exists, value: b}, invalid: operator}
            - {with: {key: a, effect: NoSchedule, tolerationSeconds: 1}, invalid: effect}
            - {with: {key: a, tolerationSeconds: 1}, invalid: effect}
            - {with: {key: a, operator: Like}, invalid: operator, cause: NotSupported}
            - {with: {key: a, effect: Never}, invalid: effect, cause: NotSupported}

- id: validation/pods/node-affinity
  level: must
  source: [UP:POD-RULE-02]
  given: pods with valid and invalid node affinity
  when: they are created with dryRun
  then: each expression must have a known operator and the number of values that the operator requires; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Pod/a
      at: &terms spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms
      accepts:
        - with: [{matchExpressions: [{key: a, operator: In, values: [b, ""]}]}]
        - with: [{matchExpressions: [{key: a, operator: Exists}]}]
        - with: [{matchExpressions: [{key: a, operator: Gt, values: ["3"]}]}]
        - with: [{matchFields: [{key: metadata.name, operator: NotIn, values: ["n"]}]}]
        - with: [{}]
        - at: &preferred spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution[0]
          with: {weight: 100, preference: {}}
    - create: Pod/a
      at: spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0]
      cites: "b7e3adea0c ce03bd65ca"
      rejects:
        - {at: *terms, with: [], invalid: ., cause: Required}
        - {with: {matchExpressions: [{key: a, operator: In}]}, invalid: &values "matchExpressions[0].values", cause: Required}
        - {with: {matchExpressions: [{key: a, operator: Exists, values: [b]}]}, invalid: *values, cause: Forbidden}
        - {with: {matchExpressions: [{key: a, operator: Lt, values: ["1", "2"]}]}, invalid: *values, cause: Required}
        - {with: {matchExpressions: [{key: a, operator: Is}]}, invalid: "matchExpressions[0].operator"}
        - {with: {matchExpressions: [{key: a b, operator: Exists}]}, invalid: "matchExpressions[0].key"}
        - {with: {matchFields: [{key: spec.x, operator: In, values: ["n"]}]}, invalid: "matchFields[0].key"}
        - {with: {matchFields: [{key: metadata.name, operator: In, values: [a, b]}]}, invalid: "matchFields[0].values", cause: Required}
        - {with: {matchFields: [{key: metadata.name, operator: Exists}]}, invalid: "matchFields[0].operator"}
        - {at: *preferred, with: {weight: 0, preference: {}}, invalid: weight}
        - {at: *preferred, with: {weight: 101, preference: {}}, invalid: weight}

- id: validation/pods/pod-affinity
  level: must
  source: [UP:POD-RULE-03]
  given: pods with valid and invalid pod affinity and anti-affinity
  when: they are created with dryRun
  then: a term must have a topologyKey, and matchLabelKeys requires a labelSelector; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Pod/a
      at: spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0]
      accepts:
        - with: {topologyKey: a}
        - with: {topologyKey: a/b, namespaces: [x], labelSelector: {matchLabels: {c: d}}}
        - with: {topologyKey: a, labelSelector: {}, matchLabelKeys: [v], mismatchLabelKeys: [w]}
      rejects:
        - {with: {}, invalid: topologyKey, cause: Required}
        - {with: {topologyKey: a b}, invalid: topologyKey}
        - {with: {topologyKey: a, namespaces: [a b]}, invalid: namespace}
        - with: {topologyKey: a, labelSelector: {matchExpressions: [{key: a, operator: Is}]}}
          invalid: labelSelector.matchExpressions[0].operator
        - {if: release >= 31, with: {topologyKey: a, matchLabelKeys: [v]}, invalid: matchLabelKeys, cause: Forbidden}
        - if: release >= 31
          with: {topologyKey: a, labelSelector: {}, matchLabelKeys: [v], mismatchLabelKeys: [v]}
          invalid: matchLabelKeys[0]
        - at: spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[0]
          with: {weight: 0, podAffinityTerm: {topologyKey: a}}
          invalid: weight

- id: validation/pods/topology-spread
  level: must
  source: [UP:POD-RULE-04]
  given: pods with valid and invalid topologySpreadConstraints
  when: they are created with dryRun
  then: a constraint must have maxSkew, topologyKey and whenUnsatisfiable, and must not duplicate another constraint; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Pod/a
      with: {spec.topologySpreadConstraints: [&hard {maxSkew: 1, topologyKey: a, whenUnsatisfiable: DoNotSchedule}]}
      at: spec.topologySpreadConstraints[0]
      steps:
        - accepts:
            - with: {}
            - {at: "spec.topologySpreadConstraints[1]", with: {maxSkew: 1, topologyKey: a, whenUnsatisfiable: ScheduleAnyway}}
            - with: {minDomains: 2, nodeTaintsPolicy: Honor}
        - cites: "07f925fbc6 5cd74bbeca 6d2c09f979 9f4d2ade45 bdf659fba3 f7ca41badb"
          rejects:
            - {with: {maxSkew: null}, invalid: maxSkew}
            - {with: {topologyKey: null}, invalid: topologyKey, cause: Required}
            - {with: {whenUnsatisfiable: null}, invalid: whenUnsatisfiable, cause: NotSupported}
            - {at: spec.topologySpreadConstraints, with: [*hard, *hard], invalid: "[0].{topologyKey, whenUnsatisfiable}", cause: Duplicate}
            - {with: {whenUnsatisfiable: ScheduleAnyway, minDomains: 2}, invalid: minDomains}
            - {with: {minDomains: 0}, invalid: minDomains}
            - {with: {nodeAffinityPolicy: Some}, invalid: nodeAffinityPolicy, cause: NotSupported}
            - {with: {matchLabelKeys: [v]}, invalid: matchLabelKeys, cause: Forbidden, note: matchLabelKeys without a selector}

- id: validation/pods/gates
  level: must
  source: [UP:POD-RULE-05]
  given: pods with valid and invalid schedulingGates, readinessGates and nodeSelector
  when: they are created with dryRun
  then: gate names and selector labels must be valid, and a pod with scheduling gates must not set nodeName; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Pod/a
      at: spec
      steps:
        - accepts:
            - with: {schedulingGates: [{name: a.b/c}, {name: d}], readinessGates: [{conditionType: a.b/c}]}
        - cites: "d085d25624"
          rejects:
            - {with: {schedulingGates: [{}]}, invalid: "schedulingGates[0]"}
            - {with: {schedulingGates: [{name: a}, {name: a}]}, invalid: "schedulingGates[1]", cause: Duplicate}
            - {with: {schedulingGates: [{name: a}], nodeName: "n"}, invalid: nodeName, cause: Forbidden}
            - {with: {readinessGates: [{conditionType: a b}]}, invalid: "readinessGates[0].conditionType"}
            - {with: {nodeSelector: {a: b c}}, invalid: nodeSelector}
            - {with: {nodeName: a b}, invalid: nodeName}
