# Contradictions of the scheduler. conformance/trials/contradictions.h explains the keys.

- name: spread-ignores-keys-of-soft-constraints
  model: properties/scheduling/topology-spread
  target: "1.29-"
  seen: "1.37.3"
  page: concepts/scheduling-eviction/topology-spread-constraints/#implicit-conventions
  documented: >-
    A node that lacks the topologyKey of any constraint is bypassed. It gets no such pod, and its pods do not count.
  observed: >-
    Only the keys of DoNotSchedule constraints matter. A node without the key of a ScheduleAnyway constraint gets the
    pod, and counts for the skew of the pod's DoNotSchedule constraints.
  proposal: >-
    Limit the convention to constraints with the same whenUnsatisfiable, and its second consequence to DoNotSchedule.

- name: spread-honors-only-hard-taints
  model: properties/scheduling/topology-spread
  target: "1.29-"
  seen: "1.37.3"
  page: concepts/scheduling-eviction/topology-spread-constraints/#spread-constraint-definition
  documented: With nodeTaintsPolicy Honor, a tainted node counts only if the pod has a toleration for it.
  observed: >-
    A node with an untolerated PreferNoSchedule taint counts. If it is the only node of an empty zone, a pod with
    maxSkew 1 cannot join a matching pod in the other zone.
  proposal: Say that the policy looks only at taints with the effects NoSchedule and NoExecute.

- name: spread-empty-selector-counts-no-pod
  model: properties/scheduling/topology-spread
  target: "1.29-"
  seen: "1.37.3"
  page: reference/kubernetes-api/common-definitions/label-selector/
  documented: >-
    An empty label selector matches all objects, and a constraint counts the pods that its labelSelector matches.
  observed: >-
    A constraint with the labelSelector {} counts no pods. With maxSkew 1 and DoNotSchedule, a pod joins another pod in
    one zone while a second zone is empty.
  proposal: >-
    Count all pods of the namespace, or say in the field's description that an empty selector disables the constraint.
  link: https://github.com/kubernetes/kubernetes/issues/141339

- name: spread-accepts-key-in-selector-and-match-label-keys
  model: properties/scheduling/topology-spread
  target: "1.34-"
  seen: "1.37.3"
  page: concepts/scheduling-eviction/topology-spread-constraints/#spread-constraint-definition
  documented: A key must not be in both matchLabelKeys and labelSelector.
  observed: A pod with the key in both is accepted if the pod itself has no label with that key.
  proposal: Validate the constraint before the keys are merged into the selector.

- name: affinity-accepts-key-in-selector-and-label-keys
  model: properties/scheduling/pod-affinity
  target: "1.29-"
  seen: "1.37.3"
  page: reference/kubernetes-api/workload-resources/pod-v1/#PodAffinity
  documented: A key of labelSelector must be in neither matchLabelKeys nor mismatchLabelKeys.
  observed: >-
    A key in both labelSelector and mismatchLabelKeys is always accepted. One in both labelSelector and matchLabelKeys
    is accepted if the pod itself has no label with that key.
  proposal: >-
    Remove the sentence from mismatchLabelKeys, because the example with tenants needs such a key. Validate
    matchLabelKeys before its keys are merged into the selector.

- name: affinity-terms-need-one-pod-for-all
  model: properties/scheduling/pod-affinity
  target: "1.29-"
  seen: "1.37.3"
  page: reference/kubernetes-api/workload-resources/pod-v1/#PodAffinity
  documented: With several required terms, a pod can go to the intersection of the nodes that each term allows.
  observed: >-
    Only pods that match all terms count. A pod that requires both app=x and app=z is unschedulable, although one node
    has a pod of each.
  proposal: Count the pods for each term separately, or say that one pod must match all terms.
  link: https://github.com/kubernetes/kubernetes/issues/130784

- name: affinity-first-pod-ignores-pods-without-domain
  model: properties/scheduling/pod-affinity
  target: "1.29-"
  seen: "1.37.3"
  page: concepts/scheduling-eviction/assign-pod-node/#scheduling-a-group-of-pods-with-inter-pod-affinity-to-themselves
  documented: A pod with affinity to itself is exempt from it only if no other pod in the cluster matches.
  observed: The pod is also exempt, and goes to any zone, if a matching pod is on a node without the topology key.
  proposal: Say that only pods on nodes with the topology key are considered.

- name: affinity-selects-excluded-namespaces
  model: properties/scheduling/pod-affinity
  target: "1.34-1.37.2"
  seen: "1.34.3"
  page: concepts/scheduling-eviction/assign-pod-node/#namespace-selector
  documented: A term applies to the namespaces that its namespaceSelector selects.
  observed: A namespaceSelector with NotIn or DoesNotExist also selects the namespaces that it excludes.
  proposal: Upgrade to 1.37.3, which has the fix.
  link: https://github.com/kubernetes/kubernetes/issues/141526

- name: node-affinity-compares-the-other-way
  model: properties/scheduling/node-selection
  target: "1.29-"
  seen: "1.37.3"
  page: concepts/scheduling-eviction/assign-pod-node/#operators
  documented: Gt matches if the value in the pod is greater than the node's label, and Lt matches if it is less.
  observed: A pod that requires Gt 6 does not go to a node with the label 5, and goes to one with the label 10.
  proposal: Exchange the two sides in the table of operators.

- name: init-container-request-includes-earlier-sidecars
  model: properties/scheduling/fit
  target: "1.29-"
  seen: "1.37.3"
  page: concepts/workloads/pods/sidecar-containers/#resource-sharing-within-containers
  documented: A pod requests the higher of its largest init container and the sum of its app and sidecar containers.
  observed: >-
    The sidecars that start before an init container are added to it. A pod with a sidecar of 2 CPUs, then an init
    container of 3 CPUs, and an app container without requests does not fit on an empty node with 4 CPUs.
  proposal: Define the effective init request as the highest sum of an init container and the sidecars before it.
  link: https://github.com/kubernetes/website/pull/57373

- name: shared-host-port-is-freed-by-the-first-pod
  model: properties/scheduling/host-ports
  target: "1.29-"
  seen: "1.37.3"
  page: reference/scheduling/config/#scheduling-plugins
  documented: The scheduler checks that the ports of a pod are free on its node.
  observed: >-
    Two pods with the same host port are created with the same nodeName. When one of them is deleted or fails, as it
    does when the kubelet rejects it, the scheduler binds a third pod with that port to the node, although the other
    still has it.
  proposal: Count the pods that use each port of a node, and free the port with the last one.

- name: host-ports-of-sidecars-are-ignored
  model: properties/scheduling/host-ports
  target: "1.29-1.33"
  seen: "1.33.4"
  page: reference/scheduling/config/#scheduling-plugins
  documented: The scheduler checks that the ports of a pod are free on its node.
  observed: Two pods get the same node if one of them has their common host port in a sidecar container.
  proposal: It is fixed in 1.34.
  link: https://github.com/kubernetes/kubernetes/issues/132037
