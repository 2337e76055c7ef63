// The documented reasons why a pod cannot go to the first of two nodes, and the changes that end each of them.
//
// An obstacle changes the `node`, the `other` node and the first node's `allocatable`. It may add a `third` node with
// some labels, `residents`, and fields of the `pod`. Obstacles of different kinds are independent, unless one must be
// `alone`. A remedy is one step, or a list of steps of which only the last suffices. Releases before
// 1.37 may notice a `recent` remedy only after five minutes. The placeholders are in stage.h.
#pragma once

namespace kp::conformance::scheduling {

inline constexpr char kObstacleNodes[] = R"([
  {capacity: {hugepages-2Mi: 1Gi, kubeproof.test/widget: '9'}}, {}])";

// The state from which each trial begins.
inline constexpr char kUsualState[] = R"(
node:
  labels: {$W/a: null, $W/near-$L: a, $W/apart-$L: a, $W/spread-$L: a}
  taints: []
  unschedulable: false
other:
  labels: {$W/a: null, $W/near-$L: b, $W/apart-$L: b, $W/spread-$L: b}
  taints: []
allocatable: {cpu: '4', memory: 4Gi, ephemeral-storage: 4Gi, hugepages-2Mi: 4Mi, kubeproof.test/widget: '4', pods: '99'}
pod: {spec: {nodeSelector: {$W/lane: '$L', $W/host: '0'}}}
)";

inline constexpr char kObstacles[] = R"(
- name: a missing label
  kind: label
  pod: {spec: {nodeSelector: {$W/a: x}}}
  remedies:
    - {node: {labels: {$W/a: x}}}
    - [{node: {labels: {$W/a: X}}}, {node: {labels: {$W/a: x}}}]
- name: a missing node
  alone: true
  pod: {spec: {nodeSelector: {$W/a: $T}}}
  remedies: [{register: {$W/lane: '$L', $W/host: '0', $W/a: $T}}]
- name: an unwanted label
  kind: label
  node: {labels: {$W/a: '5'}}
  pod: {spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [
    {matchExpressions: [{key: $W/a, operator: DoesNotExist}]},
    {matchExpressions: [{key: $W/a, operator: Gt, values: ['5']}]}]}}}}}
  remedies: [{node: {labels: {$W/a: null}}}, {node: {labels: {$W/a: '6'}}}]

- name: a NoSchedule taint
  kind: taint
  node: {taints: [{key: $W/a, value: x, effect: NoSchedule}]}
  pod: {spec: {tolerations: [{key: $W/a, value: z}]}}
  remedies:
    - {node: {taints: []}}
    - {node: {taints: [{key: $W/a, value: z, effect: NoSchedule}]}}
    - {node: {taints: [{key: $W/a, value: x, effect: PreferNoSchedule}]}}
    - {tolerate: {key: $W/a, value: x}}
- name: a pair of taints
  alone: true
  node: {taints: [{key: $W/a, effect: NoExecute}, {key: $W/a, effect: NoSchedule}]}
  remedies:
    - [{node: {taints: [{key: $W/a, effect: NoExecute}]}}, {node: {taints: []}}]
    - [{tolerate: {key: $W/a, effect: NoSchedule}}, {tolerate: {key: $W/a, effect: NoExecute}}]
- name: an unschedulable node
  kind: cordon
  node: {unschedulable: true}
  remedies: [{node: {unschedulable: false}}, {tolerate: {key: node.kubernetes.io/unschedulable, operator: Exists}}]
- name: a scheduling gate
  kind: gate
  pod: {spec: {schedulingGates: [{name: $W/a}, {name: $W/b}]}}
  remedies: [{gates: []}, [{gates: [{name: $W/b}]}, {gates: []}]]

- name: a lack of CPU
  kind: room
  residents: [{id: room, node: 0, container: {resources: {limits: {cpu: '2'}}}}]
  pod: {container: {resources: {limits: {cpu: 2001m}}}}
  remedies: [{allocatable: {cpu: '8'}}, [{of: room, fate: terminating}, {of: room, fate: gone}]]
- name: a large request
  kind: room
  residents: [{id: room, node: 0, container: {resources: {limits: {cpu: '2', memory: 2Gi}, requests: {cpu: 1999m}}}}]
  pod: {container: {resources: {limits: {cpu: '1', memory: 2049Mi}, requests: {cpu: 999m}}}}
  remedies:
    - {of: room, resize: {memory: 1Gi}}
    - {resize: {memory: 1Gi}}
- name: a resize in progress
  kind: room
  residents: [{id: room, node: 0, container: {resources: {limits: {cpu: '2'}}}}]
  pod: {container: {resources: {limits: {cpu: 2001m}}}}
  remedies:
    - [{of: room, actual: {cpu: '2'}}, {of: room, resize: {cpu: 100m}}, {of: room, actual: {cpu: 100m}}]
- name: a lack of memory
  kind: room
  allocatable: {memory: 1Gi}
  pod: {container: {resources: {limits: {memory: 1025Mi}}}}
  remedies: [{allocatable: {memory: 4Gi}}]
- name: a lack of ephemeral storage
  kind: room
  allocatable: {ephemeral-storage: 1Gi}
  pod: {container: {resources: {limits: {ephemeral-storage: 1025Mi}}}}
  remedies: [{allocatable: {ephemeral-storage: 4Gi}}]
- name: a lack of huge pages
  kind: room
  pod: {container: {resources: {limits: {cpu: 100m, hugepages-2Mi: 6Mi}}}}
  remedies: [{allocatable: {hugepages-2Mi: 6Mi}}]
- name: a missing extended resource
  kind: room
  allocatable: {kubeproof.test/widget: null}
  pod: {container: {resources: {limits: {kubeproof.test/widget: '2'}}}}
  remedies:
    - {allocatable: {kubeproof.test/widget: '2'}}
    - [{allocatable: {kubeproof.test/widget: '1'}}, {allocatable: {kubeproof.test/widget: '2'}}]
- name: the number of pods
  alone: true
  allocatable: {pods: '1'}
  residents: [{id: room, node: 0}]
  remedies: [{allocatable: {pods: '2'}}, {of: room, fate: gone}]
- name: a host port
  kind: port
  residents: [{id: port, node: 0, container: {ports: [{containerPort: 80, hostPort: 39101, hostIP: 192.0.2.1}]}}]
  pod: {container: {ports: [{containerPort: 81, hostPort: 39101}]}}
  remedies: [{of: port, fate: gone}, {of: port, fate: Succeeded}]

- name: a missing neighbour
  kind: near
  residents: [{id: here, node: 0, labels: {near: z}}, {id: there, node: 1, labels: {near: x}}]
  pod: {spec: {affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [
    {topologyKey: $W/near-$L, labelSelector: {matchLabels: {trial: $T, near: x}}}]}}}}
  remedies:
    - {add: {node: 0, labels: {near: x}}}
    - {of: here, fate: {near: x}}
    - {node: {labels: {$W/near-$L: b}}}
    - {other: {labels: {$W/near-$L: a}}}
- name: a neighbour that is not yet scheduled
  alone: true
  pod: {spec: {affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [
    {topologyKey: $W/near-$L, namespaceSelector: {}, labelSelector: {matchLabels: {trial: $T, near: x}}}]}}}}
  remedies:
    - {add: {labels: {near: x}, spec: {nodeSelector: {$W/lane: '$L', $W/host: '0'}}}}
    - {add: {node: 0, namespace: $OTHER, labels: {near: x}}}
    - {labels: {near: x}, recent: true}
- name: a missing topology key
  kind: near
  node: {labels: {$W/near-$L: null}}
  residents: [{id: here, node: 0, labels: {near: x}}]
  pod: {spec: {affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [
    {topologyKey: $W/near-$L, labelSelector: {matchLabels: {trial: $T, near: x}}}]}}}}
  remedies: [{node: {labels: {$W/near-$L: a}}}]
- name: the pod's anti-affinity
  kind: apart
  other: {labels: {$W/apart-$L: a}}
  residents: [{id: apart, node: 1, labels: {apart: x}}]
  pod: {spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [
    {topologyKey: $W/host, labelSelector: {matchLabels: {trial: $T, apart: absent}}},
    {topologyKey: $W/apart-$L, labelSelector: {matchLabels: {trial: $T, apart: x}}}]}}}}
  remedies:
    - {of: apart, fate: gone, recent: true}
    - {of: apart, fate: Failed, recent: true}
    - {of: apart, fate: {apart: null}, recent: true}
    - {node: {labels: {$W/apart-$L: b}}}
    - {other: {labels: {$W/apart-$L: null}}}
- name: another pod's anti-affinity
  kind: apart
  other: {labels: {$W/apart-$L: a}}
  residents:
    - {id: apart, node: 1, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [
        {topologyKey: $W/apart-$L, labelSelector: {matchLabels: {trial: $T, apart: z}}}]}}}}
  pod: {labels: {apart: z}}
  remedies:
    - {of: apart, fate: gone, recent: true}
    - {labels: {apart: w}, recent: true}

- name: the skew
  kind: spread
  residents: [{id: crowded, node: 0, labels: {spread: x}}, {id: spare, node: 1}]
  pod:
    labels: {spread: x}
    spec: {topologySpreadConstraints: [{
      topologyKey: $W/spread-$L, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, nodeAffinityPolicy: Ignore,
      labelSelector: {matchLabels: {trial: $T, spread: x}}}]}
  remedies:
    - {of: crowded, fate: gone}
    - {of: crowded, fate: {spread: z}}
    - {of: spare, fate: {spread: x}}
    - {add: {node: 1, labels: {spread: x}}}
    - {other: {labels: {$W/spread-$L: a}}}
    - {other: {labels: {$W/spread-$L: null}}}
    - {labels: {spread: z}, recent: true}
- name: an empty domain
  alone: true
  other: {labels: {$W/spread-$L: null}}
  third: {$W/spread-$L: c}
  residents: [{id: crowded, node: 0, labels: {spread: x}}]
  pod:
    labels: {spread: x}
    spec: {topologySpreadConstraints: [{
      topologyKey: $W/spread-$L, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, nodeAffinityPolicy: Ignore,
      labelSelector: {matchLabels: {trial: $T, spread: x}}}]}
  remedies: [{unregister: true}]
- name: an empty domain without a taint
  alone: true
  residents: [{id: crowded, node: 0, labels: {spread: x}}]
  pod:
    labels: {spread: x}
    spec: {topologySpreadConstraints: [{
      topologyKey: $W/spread-$L, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, nodeAffinityPolicy: Ignore,
      nodeTaintsPolicy: Honor, labelSelector: {matchLabels: {trial: $T, spread: x}}}]}
  remedies: [{other: {taints: [{key: $W/a, effect: NoSchedule}]}}]
)";

}  // namespace kp::conformance::scheduling
