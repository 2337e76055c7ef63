// Values on both sides of the documented limits of the fields that direct scheduling.
#pragma once

namespace kp::conformance::scheduling {

// Each group has parts, and the places in a pod's spec, or in an object of its `kind`, where "?" stands for one of
// them.
inline constexpr char kParts[] = R"(
- name: toleration
  places:
    - {tolerations: ['?', {key: b, operator: Exists}]}
    - {tolerations: [{key: b, operator: Exists}, {key: c}, '?']}
  accepted: [{operator: Exists, effect: PreferNoSchedule}, {key: a, effect: NoExecute, tolerationSeconds: -1}]
  rejected:
    - {operator: Equal}
    - {effect: NoSchedule}
    - {key: a, operator: Exists, value: x}
    - {key: a, operator: In}
    - {key: a, effect: noschedule}
- name: taint
  kind: Node
  places: [{spec: {taints: ['?']}}, {spec: {taints: [{key: a, effect: NoSchedule}, '?']}}]
  accepted: [{key: a, effect: NoExecute}]
  rejected: [{key: b}, {effect: NoSchedule}, {key: b, effect: Never}]
- name: node requirement
  places:
    - {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [
        {matchExpressions: ['?']}, {matchExpressions: [{key: b, operator: Exists}]}]}}}}
    - {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [
        {matchExpressions: [{key: b, operator: Exists}]}, {matchExpressions: [{key: b, operator: Exists}, '?']}]}}}}
    - {affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [
        {weight: 1, preference: {}}, {weight: 1, preference: {matchExpressions: ['?']}}]}}}
  accepted: [{key: a, operator: Lt, values: ['1']}]
  rejected:
    - {key: a, operator: In}
    - {key: a, operator: NotIn, values: []}
    - {key: a, operator: Exists, values: [x]}
    - {key: a, operator: DoesNotExist, values: [x]}
    - {key: a, operator: Gt}
    - {key: a, operator: Gt, values: ['1', '2']}
    - {key: a, operator: Lt, values: ['1', '2']}
    - {key: a, operator: Equal, values: [x]}
    - {operator: Exists}
- name: field requirement
  places:
    - {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [
        {matchExpressions: [{key: b, operator: Exists}], matchFields: ['?']}]}}}}
    - {affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [
        {weight: 1, preference: {matchFields: ['?']}}]}}}
  rejected: [{key: metadata.name, operator: In}, {key: metadata.name, operator: Equal, values: [x]}]
- name: node weight
  places:
    - {affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [
        {weight: 1, preference: {}}, {weight: '?', preference: {}}]}}}
  accepted: [100]
  rejected: [0, 101]
- name: pod weight
  places:
    - {affinity: {podAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [
        {weight: '?', podAffinityTerm: {topologyKey: a}}]}}}
    - {affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [
        {weight: 1, podAffinityTerm: {topologyKey: a}}, {weight: '?', podAffinityTerm: {topologyKey: a}}]}}}
  accepted: [100]
  rejected: [0, 101, -1]
- name: pod term
  places:
    - {affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: a}, '?']}}}
    - {affinity: {podAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, podAffinityTerm: '?'}]}}}
    - {affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [
        {weight: 1, podAffinityTerm: '?'}]}}}
  accepted: [{topologyKey: a, labelSelector: {}, matchLabelKeys: [a], mismatchLabelKeys: [b]}]
  rejected:
    - {labelSelector: {}}
    - {topologyKey: 'a b'}
    - {topologyKey: a, matchLabelKeys: [a]}
    - {topologyKey: a, mismatchLabelKeys: [a]}
- name: label requirement
  places:
    - {affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [
        {topologyKey: a, labelSelector: {matchExpressions: ['?']}}]}}}
    - {affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [
        {weight: 1, podAffinityTerm: {topologyKey: a, namespaceSelector: {matchExpressions: ['?']}}}]}}}
    - {topologySpreadConstraints: [
        {topologyKey: a, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchExpressions: ['?']}}]}
  rejected:
    - {key: a, operator: Gt, values: ['1']}
    - {key: a, operator: Lt, values: ['1']}
    - {key: a, operator: In}
    - {key: a, operator: Exists, values: [x]}
- name: spread constraint
  places:
    - {topologySpreadConstraints: [{topologyKey: b, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}, '?']}
    - {topologySpreadConstraints: ['?', {topologyKey: c, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway},
                                   {topologyKey: b, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}]}
  accepted: [{topologyKey: b, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway}]
  rejected:
    - {topologyKey: b, maxSkew: 2, whenUnsatisfiable: DoNotSchedule}
    - {maxSkew: 1, whenUnsatisfiable: DoNotSchedule}
    - {topologyKey: a, maxSkew: -1, whenUnsatisfiable: ScheduleAnyway}
    - {topologyKey: a, maxSkew: 0, whenUnsatisfiable: DoNotSchedule}
    - {topologyKey: a, maxSkew: 1, whenUnsatisfiable: Never}
    - {topologyKey: a, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, minDomains: 0}
    - {topologyKey: a, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway, minDomains: 1}
    - {topologyKey: a, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, nodeAffinityPolicy: honor}
    - {topologyKey: a, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy: Always}
    - {topologyKey: a, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, matchLabelKeys: [a]}
- name: port
  places:
    - {containers: [{}, {ports: [{containerPort: 79}, '?']}]}
    - {initContainers: [{restartPolicy: Always, ports: ['?']}]}
  accepted: [{containerPort: 65535, hostPort: 65535, protocol: SCTP}]
  rejected:
    - {containerPort: 80, hostPort: 65536}
    - {containerPort: 80, hostPort: -1}
    - {containerPort: 0}
    - {containerPort: 80, protocol: tcp}
- name: resources
  places: [{containers: [{}, {resources: '?'}]}, {initContainers: [{}, {resources: '?'}]}]
  accepted: [{limits: {memory: 64Mi, hugepages-2Mi: 2Mi, hugepages-1Gi: 1Gi, kubeproof.test/a: 3000m}}]
  rejected:
    - {requests: {cpu: 101m}, limits: {cpu: 100m}}
    - {requests: {ephemeral-storage: 2Mi}, limits: {ephemeral-storage: 2M}}
    - {limits: {kubeproof.test/a: 1500m}}
    - {limits: {a: '1'}}
    - {requests: {kubeproof.test/a: '1'}, limits: {kubeproof.test/a: '2'}}
    - {requests: {hugepages-2Mi: 2Mi}, limits: {memory: 64Mi, hugepages-2Mi: 4Mi}}
- name: spec
  places: ['?']
  rejected:
    - {schedulingGates: [{name: a}, {name: b}, {name: a}]}
    - {hostNetwork: true, containers: [{}, {ports: [{containerPort: 39101, hostPort: 39102}]}]}
- name: class
  kind: PriorityClass
  places: ['?']
  accepted: [{value: 1000000000}, {value: -2147483648, preemptionPolicy: Never}]
  rejected:
    - {value: 1000000001}
    - {value: 1, preemptionPolicy: Always}
    - {value: 1, metadata: {name: system-$T}}
    - {value: 1, metadata: {name: $T_a}}
)";

// Each group has the spec of a pod, and changes of it. A change is an operation of a JSON patch, or merges into the
// spec.
inline constexpr char kUpdates[] = R"(
- name: gated
  spec:
    schedulingGates: [{name: a}, {name: b}, {name: c}]
    nodeSelector: {a: x, b: x}
    tolerations: [{key: a, value: x, effect: NoExecute}, {key: b, operator: Exists}]
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
            - matchExpressions: [{key: a, operator: Exists}]
            - matchExpressions: [{key: a, operator: In, values: [x]}, {key: b, operator: Exists}]
              matchFields: [{key: metadata.name, operator: NotIn, values: [x]}]
        preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {}}]
  accepted:
    - {op: remove, path: /spec/schedulingGates/1}
    - {nodeSelector: {c: x}, schedulingGates: null}
    - {op: add, path: /spec/tolerations/0, value: {key: c}}
    - {affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: null}}}
    - op: add
      path: "/spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms\
        /1/matchExpressions/-"
      value: {key: c, operator: Exists}
    - op: add
      path: /spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms/0/matchFields
      value: [{key: metadata.name, operator: In, values: [z]}]
  rejected:
    - {op: add, path: /spec/schedulingGates/-, value: {name: d}}
    - {schedulingGates: [{name: d}]}
    - {nodeSelector: {b: z}}
    - {nodeSelector: {b: null, c: x}}
    - {op: remove, path: /spec/tolerations/1}
    - {op: replace, path: /spec/tolerations/0/value, value: z}
    - {op: add, path: /spec/tolerations/-, value: {operator: Equal}}
    - {affinity: null}
    - op: remove
      path: /spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms/1
    - op: add
      path: /spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms/-
      value: {matchExpressions: [{key: c, operator: Exists}]}
    - op: remove
      path: "/spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms\
        /1/matchExpressions/1"
    - op: add
      path: "/spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms\
        /1/matchExpressions/0/values/-"
      value: z
    - op: replace
      path: "/spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms\
        /1/matchFields/0/operator"
      value: In
    - op: remove
      path: /spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms/1/matchFields
    - {affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: a}]}}}
- name: plain-gated
  spec: {schedulingGates: [{name: a}]}
  accepted:
    - {nodeSelector: {a: x}}
    - {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [
        {matchExpressions: [{key: a, operator: Exists}]}]}}}}
  rejected:
    - {topologySpreadConstraints: [{topologyKey: a, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}]}
- name: plain
  spec: {}
  rejected:
    - {schedulingGates: [{name: a}]}
    - {nodeSelector: {a: x}}
    - {affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {}}]}}}
    - {priority: -7}
)";

}  // namespace kp::conformance::scheduling
