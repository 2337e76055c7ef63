# Clauses about authorization and admission that the models leave out, or draw only in some runs.
- id: documented/admission-corners/names-in-rbac
  then: Roles and bindings can have any name that is a segment of a path, and users can have plain, email-style or numeric names.
  steps:
    - {create: "ClusterRole/${own}"}
    - dry: true
      steps:
        - each: [Role, ClusterRole]
          create: ${item}
          cites: "2daed54b3c"
          steps: &names
            - {with: {metadata.name: "${own}:A b_"}, status: 200}
            - {with: {metadata.name: "${own}/a"}, invalid: metadata.name}
            - {with: {metadata.name: "${own}%a"}, invalid: metadata.name}
            - {with: {metadata.name: "."}, invalid: metadata.name}
            - {with: {metadata.name: ".."}, invalid: metadata.name}
        - each: [RoleBinding, ClusterRoleBinding]
          create: ${item}
          with: {roleRef: {kind: ClusterRole, name: "${own}"}}
          cites: "1e3d25031b"
          steps: *names
    # The right is about an invented resource, so it is of no use to a user who happens to have the number.
    - {create: Role/r, with: {rules: [{verbs: [get, delete], apiGroups: ["${own}.example.com"], resources: [things], resourceNames: [a]}]}}
    - {create: RoleBinding/r, with: {roleRef: {kind: Role, name: r}}}
    - create: SubjectAccessReview
      <<: &review
        from: {spec: {resourceAttributes: {verb: get, group: "${own}.example.com", resource: things, name: a, namespace: "${ns}"}}}
      with: {spec.user: "${own}"}
      has: {status.allowed: false}
    - each: ["${own}@example.com", "738104956201", "${own}"]
      cites: "e00769bee7"
      steps:
        - {update: RoleBinding/r, with: {subjects: [{kind: User, name: "${item}"}]}, status: 200}
        - {create: SubjectAccessReview, <<: *review, with: {spec.user: "${item}"}, wait: true, has: {status.allowed: true}}
    - each: [[get, a, true], [delete, a, true], [get, b, false], [delete, b, false], [get, "", false], [delete, "", false]]
      create: SubjectAccessReview
      <<: *review
      with: {spec: {user: "${own}", resourceAttributes: {verb: "${item[0]}", name: "${item[1]}"}}}
      wait: true
      has: {status.allowed: "${item[2]}"}
      cites: "9589e5df8e"
    - {update: Role/r, with: {rules.0.resourceNames: null}}
    - create: SubjectAccessReview
      <<: *review
      with: {spec: {user: "${own}", resourceAttributes: {name: ""}}}
      wait: true
      has: {status.allowed: true}
      cites: "9589e5df8e"

- id: documented/admission-corners/verbs-of-an-apply
  then: An apply needs the verb patch, and also create if the object is new. Other patches need only patch, and create nothing.
  steps:
    - {create: ConfigMap/old}
    - {create: Role/r, with: {rules: [{verbs: [get, create, update], apiGroups: [""], resources: [configmaps]}]}}
    - {create: RoleBinding/r, with: {roleRef: {kind: Role, name: r}, subjects: [{kind: User, name: "${own}"}]}}
    - {get: ConfigMap/old, as: &user {user: "${own}"}, wait: true}
    - each: [[[get, create, update], 403, 403, 403], [[patch], 200, 403, 404], [[patch, create], 200, 200, 404]]
      steps:
        - {update: Role/r, with: {rules.0.verbs: "${item[0]}"}}
        - as: *user
          dry: true
          wait: true
          body: {data: {a: "1"}}
          steps:
            - {patch: ConfigMap/old, type: apply, status: "${item[1]}", cites: "036b9768e1 a74ac083c2"}
            - {patch: ConfigMap/new, type: apply, status: "${item[2]}", cites: "036b9768e1 a74ac083c2"}
            - cites: "f813d062bb"
              steps:
                - {patch: ConfigMap/old, status: "${item[1]}", steps: &types [{type: merge}, {type: strategic}]}
                - {patch: ConfigMap/old, body: &json [{op: add, path: /data, value: {a: "1"}}], status: "${item[1]}"}
                - {patch: ConfigMap/new, status: "${item[3]}", steps: *types}
                - {patch: ConfigMap/new, body: *json, status: "${item[3]}"}

- id: documented/admission-corners/reason-of-a-denial
  then: A denial has the reason and the code of the first validation that fails, but not if a match condition has an error.
  steps:
    - create: ValidatingAdmissionPolicy/${own}
      from:
        spec:
          matchConstraints:
            resourceRules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [configmaps], resourceNames: [a]}]
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
          matchConditions: [{name: a, expression: int(object.data.v) >= 0}]
          validations:
            - {expression: "object.data.v in ['1', '2', '3']", reason: Forbidden, message: first-validation}
            - {expression: "object.data.v in ['2', '3']", reason: RequestEntityTooLarge}
            - {expression: "object.data.v == '3'"}
    - {create: "ValidatingAdmissionPolicyBinding/${own}", from: {spec: {policyName: "${own}", validationActions: [Deny]}}}
    - create: ConfigMap/a
      dry: true
      wait: true
      steps:
        - {with: {data.v: "0"}, status: 403, has: {reason: Forbidden}, cites: "7103f3f634"}
        - {with: {data.v: "1"}, status: 413, has: {reason: RequestEntityTooLarge}, cites: "7103f3f634"}
        - {with: {data.v: "2"}, status: 422, has: {reason: Invalid}, cites: "7f623f1dcc"}
        - {with: {data.v: "3"}, status: 200}
        - {with: {data.v: text}, status: 422, expect: "!self.message.contains('first-validation')", cites: "6d8d5784b7"}

- id: documented/admission-corners/policies-are-exempt
  then: A policy that denies all writes of an object has no effect on the creation, update or deletion of policies and bindings.
  steps:
    - create: ValidatingAdmissionPolicy/${own}
      from: &policy
        spec:
          matchConstraints:
            resourceRules:
              - operations: ["*"]
                apiGroups: ["", admissionregistration.k8s.io]
                apiVersions: ["*"]
                resources: [configmaps, validatingadmissionpolicies, validatingadmissionpolicybindings]
                resourceNames: ["${own}-b"]
          validations: [{expression: "false"}]
    - {create: "ValidatingAdmissionPolicyBinding/${own}", from: &binding {spec: {policyName: "${own}", validationActions: [Deny]}}}
    - {create: "ConfigMap/${own}-b", dry: true, wait: true, status: 422}
    - each: [ValidatingAdmissionPolicy]
      let: {object: *policy}
      cites: "1aa9ed84cb ca9cca392a"
      steps: &writes
        - {create: "${item}/${own}-b", from: "${object}", status: 200}
        - {update: "${item}/${own}-b", with: {metadata.labels.a: b}, status: 200}
        - {delete: "${item}/${own}-b", status: 200}
    - {each: [ValidatingAdmissionPolicyBinding], let: {object: *binding}, cites: "1aa9ed84cb a9e7cede23", steps: *writes}

- id: documented/admission-corners/scope-of-a-namespace
  then: A rule for cluster-scoped resources matches a Namespace, and a rule for namespaced ones does not.
  steps:
    - each: [[Namespaced, Forbidden], [Cluster, Invalid]]
      steps:
        - create: ValidatingAdmissionPolicy/${own}-${item[0].lowerAscii()}
          from:
            spec:
              matchConstraints:
                resourceRules:
                  - {operations: ["*"], apiGroups: [""], apiVersions: [v1], resources: [namespaces, configmaps], scope: "${item[0]}"}
                objectSelector: {matchLabels: {"${own}": "${item[0]}"}}
              validations: [{expression: "false", reason: "${item[1]}"}]
        - create: ValidatingAdmissionPolicyBinding/${own}-${item[0].lowerAscii()}
          from: {spec: {policyName: "${own}-${item[0].lowerAscii()}", validationActions: [Deny]}}
    - dry: true
      wait: true
      cites: "7b3bc41f6b"
      steps:
        - {create: ConfigMap/a, with: {metadata.labels: {"${own}": Namespaced}}, status: 403}
        - {update: "Namespace/${ns}", with: {metadata.labels: {"${own}": Cluster}}, status: 422}
        - {update: "Namespace/${ns}", with: {metadata.labels: {"${own}": Namespaced}}, status: 200}

- id: documented/pod-security-levels/privileged-allows-the-host-network
  then: The level privileged admits a pod on the network of its node, which the level baseline rejects.
  leaveAlone: [security, namespaceLevel]
  steps:
    - each: [[baseline, 403], [privileged, 200]]
      steps:
        - {patch: "Namespace/${ns}", body: {metadata: {labels: {pod-security.kubernetes.io/enforce: "${item[0]}"}}}}
        - {create: Pod/a, dry: true, wait: true, with: {spec.hostNetwork: true}, status: "${item[1]}", cites: "c86ceade66"}
