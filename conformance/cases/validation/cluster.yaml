# Validation of Nodes, Namespaces, RuntimeClasses, Events, Leases, roles and ResourceClaims.

- id: validation/nodes/taints
  level: must
  source: [UP:RULE-NODE]
  given: Nodes with valid and invalid taints
  when: they are created with dryRun
  then: each combination of taint key and effect must be unique; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Node/a
      from: &node {spec: {unschedulable: true}, status: {}}
      steps:
        - cites: "718c9564dd"
          accepts:
            - with: {spec.taints: [{key: a.b/c, value: d, effect: NoSchedule}, {key: a.b/c, value: d, effect: NoExecute}]}
        # The causes name metadata, although taints belong to the spec.
        - cites: "0c263d3760 718c9564dd"
          rejects:
            - with: {spec.taints: [{key: a, effect: NoSchedule}, {key: a, value: b, effect: NoSchedule}]}
              invalid: metadata.taints[1]
              cause: Duplicate
            - {with: {spec.taints: [{key: a b, effect: NoSchedule}]}, invalid: "metadata.taints[0].key"}
            - {with: {spec.taints: [{key: a, value: b c, effect: NoSchedule}]}, invalid: "metadata.taints[0].value"}
            - {with: {spec.taints: [{key: a}]}, invalid: "metadata.taints[0].effect", cause: Required}
            - {with: {spec.taints: [{key: a, effect: NoPods}]}, invalid: "metadata.taints[0].effect", cause: NotSupported}

- id: validation/nodes/ranges-of-pods
  level: must
  source: [UP:RULE-NODE]
  given: Nodes with valid and invalid podCIDRs
  when: they are created with dryRun
  then: podCIDRs must be valid CIDRs, with at most one per IP family; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Node/a
      from: *node
      at: spec
      accepts:
        - with: {podCIDRs: [10.99.1.0/24, "2001:db8::/64"]}
      rejects:
        - {each: [10.99.1.1, 10.99.1.0/33], with: {podCIDR: "${item}"}, invalid: "podCIDRs[0]"}
        - {with: {podCIDRs: [10.99.1.0/24, 10.99.2.0/24]}, invalid: podCIDRs}

- id: validation/nodes/resources
  level: must
  source: [UP:RULE-NODE]
  given: Nodes with valid and invalid capacity and allocatable values
  when: they are created with dryRun
  then: quantities must not be negative, and pods and extended resources must be integers; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - {create: Node/a, from: *node, with: {status.capacity.cpu: 1500m}, dry: true, valid: true}
    - create: Node/a
      from: *node
      at: status
      cites: "04c0be73d8"
      rejects:
        - {with: {capacity: {cpu: "-1"}}, invalid: capacity.cpu}
        - {with: {capacity: {pods: 1500m}}, invalid: capacity.pods}
        - {with: {allocatable: {example.com/gpu: 500m}}, invalid: allocatable.example.com/gpu}

- id: validation/nodes/changes
  level: must
  source: [UP:RULE-NODE-UPDATE, UP:RULE-NODE-STATUS]
  given: a Node that was created with a status
  when: valid and invalid updates are sent with dryRun
  then: the status from the creation is kept, and updates that change podCIDR or providerID are rejected with 422
  needs: [disruption]
  steps:
    - create: Node/${own}
      from: *node
      with:
        spec: {podCIDR: 10.99.1.0/24, providerID: "kp://a"}
        status: {capacity: {cpu: "4"}, addresses: [&address {type: InternalIP, address: 192.0.2.1}]}
      has: {status.capacity.cpu: "4"}
      cites: "1535a6a003"
    - patch: Node/${own}
      accepts:
        - with: {spec.taints: [{key: a, effect: NoSchedule}]}
      rejects:
        - {with: {spec: {podCIDR: 10.99.2.0/24, podCIDRs: [10.99.2.0/24]}}, invalid: spec.podCIDRs, cause: Forbidden}
        - {with: {spec.providerID: "kp://b"}, invalid: spec.providerID, cause: "*"}
        - {patch: "Node/${own}/status", at: status.addresses, with: [*address, *address], invalid: "[1]", cause: Duplicate}

- id: validation/nodes/avoided-pods
  level: must
  source: ["CL-06"]
  given: Nodes with valid and invalid preferAvoidPods annotations
  when: they are created with dryRun
  then: each entry in the annotation must refer to a controller; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Node/a
      let: {key: scheduler.alpha.kubernetes.io/preferAvoidPods, owner: '"kind": "ReplicaSet", "name": "a"'}
      at: metadata.annotations
      accepts:
        - with: {"${key}": '{"preferAvoidPods": [{"podSignature": {"podController": {${owner}, "controller": true}}}]}'}
        - with: {"${key}": "{}"}
      rejects:
        - {with: {"${key}": nobody}, invalid: AvoidPods}
        - {with: {"${key}": '{"preferAvoidPods": [{"podSignature": {}}]}'}, invalid: "${key}[0].PodSignature", cause: Required}
        - with: {"${key}": '{"preferAvoidPods": [{"podSignature": {"podController": {${owner}, "controller": false}}}]}'}
          invalid: ${key}[0].PodSignature.PodController.Controller

- id: validation/namespaces/finalizers
  level: must
  source: [UP:RULE-NAMESPACE]
  given: Namespaces with valid and invalid spec.finalizers
  when: they are created with dryRun
  then: a finalizer must be domain-qualified or built in; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Namespace/a
      accepts:
        - {each: [kubernetes, example.com/guard], with: {spec.finalizers: ["${item}"]}}
      rejects:
        - {each: [guard, example.com/a b], with: {spec.finalizers: ["${item}"]}, invalid: spec.finalizers}

- id: validation/runtimeclasses/fields
  level: must
  source: ["CL-04"]
  basis: implementation
  given: RuntimeClasses with valid and invalid fields
  when: they are created with dryRun
  then: handler must be a DNS label, and overhead and tolerations must follow the validation rules for pods; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: RuntimeClass/a
      from: {handler: runc}
      steps:
        - accepts:
            - with: {}
            - with: {overhead.podFixed: {cpu: 1m, memory: 1Mi}}
        - cites: "b31c8a8e0d"
          rejects:
            - {each: [Runc, a.b], with: {handler: "${item}"}, invalid: handler}
            - {with: {overhead.podFixed.cpu: "-1"}, invalid: "overhead.limits[cpu]"}
            - {with: {scheduling.nodeSelector.a: b c}, invalid: scheduling.nodeSelector}
            - {at: scheduling.tolerations, with: [{value: a}], invalid: "[0].operator|tolerations[0].operator"}
            - {at: scheduling.tolerations, with: [{operator: Exists}, {operator: Exists}], invalid: "[1]", cause: Duplicate}

- id: validation/events/fields
  level: must
  source: [UP:RULE-EVENT, UP:EV-02]
  given: events.k8s.io Events with valid and invalid fields
  when: they are created with dryRun
  then: an Event must have eventTime, reportingController, reportingInstance, action and reason; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Event/a
      apiVersion: events.k8s.io/v1
      from: &event
        eventTime: &time "2025-01-01T00:00:00.000000Z"
        reportingController: example.com/a
        reportingInstance: a-1
        action: Test
        reason: Tested
        type: Normal
        regarding: {kind: Pod, namespace: "${ns}"}
      steps:
        - accepts:
            - with: {}
            - with: {series: {count: 2, lastObservedTime: *time}}
        - cites: "5ad41a91fe 85629f7f64 87df2f4e12 de2ee58de1"
          rejects:
            - {with: {eventTime: null}, invalid: eventTime, cause: Required}
            - {each: [reportingController, reportingInstance, action, reason], with: {"${item}": ""}, invalid: "${item}", cause: Required}
            - {with: {reportingController: a b}, invalid: reportingController}
            - {with: {reason: "${lists.range(129).map(i, 'a').join()}"}, invalid: reason}
            - {with: {note: "${lists.range(1025).map(i, 'a').join()}"}, invalid: message}
            - {with: {type: Fatal}, invalid: type}
            - {with: {series: {count: 1, lastObservedTime: *time}}, invalid: series.count}
            - {with: {deprecatedCount: 2}, invalid: count}
            - {with: {deprecatedSource.component: a}, invalid: source}

- id: validation/events/live-with-their-object
  level: must
  source: [UP:RULE-EVENT]
  given: core Events whose involvedObject is in the same namespace, is in another namespace or is cluster-scoped
  when: they are created with dryRun
  then: an Event must be in the same namespace as its involvedObject; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Event/a
      apiVersion: v1
      from: {involvedObject: {kind: Pod, namespace: "${ns}"}}
      accepts:
        - with: {}
      rejects:
        - {with: {eventTime: *time, reportingInstance: a-1, action: Test, reason: Tested}, invalid: reportingComponent, cause: Required}
        - {each: [kube-system, ""], with: {involvedObject.namespace: "${item}"}, invalid: involvedObject.namespace}

- id: validation/events/changes
  level: must
  source: [UP:RULE-EVENT, UP:EV-02, UP:EV-06]
  given: an events.k8s.io Event
  when: valid and invalid updates are sent with dryRun
  then: series can be changed, but reason, note and regarding cannot; invalid updates are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - {create: Event/a, apiVersion: events.k8s.io/v1, from: *event}
    - patch: Event/a
      apiVersion: events.k8s.io/v1
      accepts:
        - with: {series: {count: 2, lastObservedTime: "2025-01-01T00:00:01.000000Z"}}
      rejects:
        - {with: {reason: Other}, invalid: reason}
        - {with: {note: other}, invalid: message}
        - {with: {regarding.name: b}, invalid: involvedObject}

- id: validation/leases/fields
  level: must
  source: [UP:RULE-LEASE]
  given: Leases with valid and invalid fields
  when: they are created with dryRun
  then: leaseDurationSeconds must be positive, and leaseTransitions must not be negative; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Lease/a
      accepts:
        - {with: {metadata.finalizers: [guard], spec: {}}, note: a finalizer without a domain}
      rejects:
        - {with: {spec.leaseDurationSeconds: 0}, invalid: spec.leaseDurationSeconds}
        - {with: {spec.leaseTransitions: -1}, invalid: spec.leaseTransitions}

- id: validation/rbac/rules
  level: must
  source: [UP:RULE-ROLE]
  given: RBAC roles with valid and invalid rules
  when: they are created with dryRun
  then: a rule must have verbs, and either apiGroups and resources or nonResourceURLs; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: ClusterRole/a
      accepts:
        - with: {rules: [&paths {verbs: [get], nonResourceURLs: [/healthz]}]}
        - with: {aggregationRule.clusterRoleSelectors: [{matchLabels: {a: b}}]}
      rejects:
        - {with: {aggregationRule: {}}, invalid: aggregationRule.clusterRoleSelectors, cause: Required}
        - {at: "rules[0]", with: {verbs: [get], nonResourceURLs: [/healthz], apiGroups: [""], resources: [pods]}, invalid: nonResourceURLs}
    - create: Role/a
      at: rules[0]
      rejects:
        - {with: *paths, invalid: nonResourceURLs}
        - {with: {apiGroups: [""], resources: [pods]}, invalid: verbs, cause: Required}
        - {with: {verbs: [get], resources: [pods]}, invalid: apiGroups, cause: Required}
        - {with: {verbs: [get], apiGroups: [""]}, invalid: resources, cause: Required}

- id: validation/rbac/accounts-without-namespace-are-the-bindings-own
  level: must
  source: [UP:RULE-SUBJECT]
  given: a RoleBinding with a ServiceAccount subject that has no namespace
  when: access is checked for ServiceAccounts with that name in the binding's namespace and in another namespace
  then: only the ServiceAccount in the binding's namespace is granted the role
  steps:
    - create: RoleBinding/a
      from:
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
        subjects: [{kind: ServiceAccount, name: robot}]
    - create: SubjectAccessReview
      from: {spec: {resourceAttributes: {verb: get, resource: pods, namespace: "${ns}"}}}
      steps:
        - {with: {spec.user: "system:serviceaccount:${ns}:robot"}, wait: true, has: {status.allowed: true}}
        - {with: {spec.user: "system:serviceaccount:default:robot"}, has: {status.allowed: false}}

- id: validation/resourceclaims/allocation-results
  level: must
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/registry/resource/utils.go"]
  since: "1.36"
  given: a ResourceClaim in a namespace without the label for admin access
  when: its status is patched with an allocation
  then: a result with adminAccess is rejected with 422, and so is, since 1.37, a shareID that is not a UUID
  steps:
    - {create: ResourceClaim/a, with: {spec.devices.requests: [{name: r, exactly: {deviceClassName: gold}}]}}
    - patch: ResourceClaim/a/status
      with: {status.allocation.devices.results: [{request: r, driver: example.com, pool: p, device: d}]}
      at: status.allocation.devices.results[0]
      accepts:
        - with: {adminAccess: false}
      rejects:
        - {with: {adminAccess: true}, invalid: adminAccess, cause: Forbidden, note: admin access in an ordinary namespace}
        - {if: release >= 37, with: {shareID: a}, invalid: shareID, cause: "*"}
