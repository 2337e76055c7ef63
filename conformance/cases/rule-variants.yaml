# Rules that hold for several kinds, subjects or forms, with a row for each.
- id: documented/rule-variants/secret-types
  then: A Secret of a validated built-in type is rejected if it lacks any required key, whether it uses data or stringData.
  steps:
    - each:
        - [tls, {tls.crt: a, tls.key: b}, {tls.crt: a}]
        - [tls, {tls.crt: a, tls.key: b}, {tls.key: b}]
        - [basic-auth, {username: a}, {other: a}]
        - [basic-auth, {password: a}, {other: a}]
        - [dockercfg, {.dockercfg: "{}"}, {other: "{}"}]
        - [dockercfg, {.dockercfg: "{}"}, {.dockercfg: "{"}]
        - [dockerconfigjson, {.dockerconfigjson: "{}"}, {other: "{}"}]
        - [dockerconfigjson, {.dockerconfigjson: "{}"}, {.dockerconfigjson: "{"}]
      create: Secret/a
      dry: true
      steps:
        - {from: {type: "kubernetes.io/${item[0]}", stringData: "${item[1]}"}, has: {kind: Secret}, cites: "8fd511757c"}
        - {from: {type: "kubernetes.io/${item[0]}", stringData: "${item[2]}"}, status: 422, cites: "8fd511757c"}
    - each: [data, stringData]
      create: Secret/a
      dry: true
      from: {type: kubernetes.io/ssh-auth}
      steps:
        - {with: {"${item}": {ssh-privatekey: MQ==}}, has: {kind: Secret}, cites: "8fd511757c a7aace500c"}
        - {with: {"${item}": {other: MQ==}}, invalid: data, cites: "8fd511757c a7aace500c"}
    - create: Secret/a
      dry: true
      from: {type: kubernetes.io/service-account-token}
      steps:
        - {with: {metadata.annotations: {kubernetes.io/service-account.name: default}}, has: {kind: Secret}, cites: "8fd511757c"}
        - {invalid: metadata.annotations, cites: "8fd511757c"}

- id: documented/rule-variants/quota-errors-name-the-constraint
  then: The error for a request that exceeds a quota names the quota and the limited resource.
  steps:
    - {create: "ResourceQuota/${own}", from: {spec: {hard: {services.nodeports: "0"}}}}
    - create: Service/a
      dry: true
      with: {spec.type: NodePort}
      wait: 60s
      status: 403
      expect: [self.message.contains(own), "self.message.contains('services.nodeports=0')"]
      cites: "5ec86a2f9b"

- id: documented/rule-variants/metrics-for-each-kind-of-subject
  then: A user, a group and a ServiceAccount can each read the API server's metrics only once a ClusterRole allows that.
  steps:
    - {create: ServiceAccount/reader}
    - {create: "ClusterRole/${own}", from: {rules: [{verbs: [get], nonResourceURLs: [/metrics]}]}}
    - each:
        - [user, {kind: User, name: "${own}-user"}, "${own}-user", "${own}-none"]
        - [group, {kind: Group, name: "${own}-group"}, "${own}-member", "${own}-group"]
        - [account, {kind: ServiceAccount, name: reader, namespace: "${ns}"}, "system:serviceaccount:${ns}:reader", "${own}-none"]
      steps:
        - request: GET /metrics
          accept: "*/*"
          as: &reader {user: "${item[2]}", groups: ["${item[3]}"]}
          status: 403
          cites: "789e1bd4ac"
        - create: ClusterRoleBinding/${own}-${item[0]}
          from: {roleRef: {kind: ClusterRole, name: "${own}"}, subjects: ["${item[1]}"]}
        - {request: GET /metrics, accept: "*/*", as: *reader, wait: true, has: {status: 200}, cites: "789e1bd4ac"}

- id: documented/rule-variants/reasons-of-authorizer-checks
  then: In a policy, the check of a resource or a path gives the same reason as an access review.
  steps:
    - create: ClusterRole/${own}
      from: {rules: [{verbs: [get], nonResourceURLs: ["/${own}"]}, {verbs: [get], apiGroups: ["${own}.example.com"], resources: [things]}]}
    - create: ClusterRoleBinding/${own}
      from: {roleRef: {kind: ClusterRole, name: "${own}"}, subjects: [{kind: User, name: "${own}"}]}
    - {create: Role/a, from: {rules: [{verbs: [create], apiGroups: [""], resources: [configmaps]}]}}
    - {create: RoleBinding/a, from: {roleRef: {kind: Role, name: a}, subjects: [{kind: User, name: "${own}"}]}}
    - create: ValidatingAdmissionPolicy/${own}
      from:
        spec:
          matchConstraints:
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
            resourceRules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [configmaps]}]
          validations:
            - expression: request.name != 'path' || authorizer.path('/${own}').check('get').reason() == object.data.reason
            - expression: >-
                request.name != 'resource' ||
                authorizer.group('${own}.example.com').resource('things').check('get').reason() == object.data.reason
    - {create: "ValidatingAdmissionPolicyBinding/${own}", from: {spec: {policyName: "${own}", validationActions: [Deny]}}}
    - as: {user: "${own}"}
      wait: true
      steps:
        - each: [[resource, {resourceAttributes: {verb: get, group: "${own}.example.com", resource: things}}]]
          cites: "38aaa3e45f"
          steps: &reason
            - {create: SelfSubjectAccessReview, from: {spec: "${item[1]}"}, has: {status.allowed: true}, save: review}
            - {expect: has(review.status.reason), wait: 1s,
               otherwise: "the access review has no reason, as with another authorizer than RBAC", setting: authorization-mode}
            - {create: "ConfigMap/${item[0]}", dry: true, with: {data.reason: other}, status: 422}
            - {create: "ConfigMap/${item[0]}", dry: true, with: {data.reason: "${review.status.reason}"}, status: 200}
        - {each: [[path, {nonResourceAttributes: {verb: get, path: "/${own}"}}]], cites: "8948236b5e", steps: *reason}

- id: documented/rule-variants/user-facing-roles
  then: The roles admin, edit and view take effect in the namespace of their binding, and cluster-admin allows anything anywhere.
  steps:
    - each: [admin, edit, view]
      steps:
        - create: RoleBinding/${item}
          from: {roleRef: {kind: ClusterRole, name: "${item}"}, subjects: [{kind: User, name: "${own}-${item}"}]}
        - {list: ConfigMap, as: {user: "${own}-${item}"}, wait: true, has: {kind: ConfigMapList}, cites: "2d2f0fd042"}
        - {list: ConfigMap, in: default, as: {user: "${own}-${item}"}, status: 403, cites: "2d2f0fd042"}
    - request: POST /apis/authorization.k8s.io/v1/subjectaccessreviews
      body: &anything
        apiVersion: authorization.k8s.io/v1
        kind: SubjectAccessReview
        spec: {user: "${own}", resourceAttributes: {verb: "*", group: "*", resource: "*"}}
      has: {body.status.allowed: false}
    - create: ClusterRoleBinding/${own}
      from: {roleRef: {kind: ClusterRole, name: cluster-admin}, subjects: [{kind: User, name: "${own}"}]}
    - request: POST /apis/authorization.k8s.io/v1/subjectaccessreviews
      body: *anything
      wait: true
      has: {body.status.allowed: true}
      cites: "2d2f0fd042"

- id: documented/rule-variants/cron-fields
  then: Each of the five fields of a schedule selects the times of a CronJob's runs, as a number, a list, a range or a step.
  steps:
    - each:
        - [list, "7 3 13 2,8 *", "-0[28]-13T03:07:00Z", [0, 1, 2, 3, 4, 5, 6]]
        - [weekday, "11 5 * * 3", "T05:11:00Z", [3]]
        - [step, "0 */12 * * *", "T(00|12):00:00Z", [0, 1, 2, 3, 4, 5, 6]]
        - [range, "59 23 2 2-12/3 *", "-(02|05|08|11)-02T23:59:00Z", [0, 1, 2, 3, 4, 5, 6]]
      steps:
        - create: CronJob/${item[0]}
          with: {spec.schedule: "${item[1]}", spec.timeZone: Etc/UTC, spec.jobTemplate.spec.suspend: true}
          save: cron
        - patch: CronJob/${item[0]}/status
          body: {status: {lastScheduleTime: "${string(timestamp(cron.metadata.creationTimestamp) - duration('9600h'))}"}}
          save: before
        - get: CronJob/${item[0]}
          wait: 60s
          expect:
            - has(self.status.active) && self.status.lastScheduleTime != before.status.lastScheduleTime
            - self.status.lastScheduleTime.matches(item[2])
            - timestamp(self.status.lastScheduleTime).getDayOfWeek() in item[3]
          cites: "6c03b0976d ac5bcadccf"

- id: documented/rule-variants/budgets-without-a-scale
  then: For bare pods, and for pods whose controller has no scale, only a budget with minAvailable allows disruptions.
  leaveAlone: [scheduling]
  steps:
    - {create: ConfigMap/owner, save: owner}
    - each:
        - [bare, []]
        - [owned, [{apiVersion: v1, kind: ConfigMap, name: owner, uid: "${owner.metadata.uid}", controller: true}]]
      let: {app: "${item[0]}", owners: "${item[1]}"}
      steps:
        - each: [a, b]
          steps:
            - create: Pod/${app}-${item}
              with: {metadata: {labels: {app: "${app}"}, ownerReferences: "${owners}"}, spec.schedulerName: "${own}"}
            - {patch: "Pod/${app}-${item}/status", body: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}}
        - {create: "PodDisruptionBudget/${app}", from: {spec: {minAvailable: 1, selector: {matchLabels: {app: "${app}"}}}}}
        - {get: "PodDisruptionBudget/${app}", wait: true, has: {status.disruptionsAllowed: 1}, cites: "36aedb2201 e60be5da8a"}
        - {patch: "PodDisruptionBudget/${app}", body: {spec: {minAvailable: null, maxUnavailable: 1}}}
        - {get: "PodDisruptionBudget/${app}", wait: true, has: {status.disruptionsAllowed: 0}, cites: "36aedb2201 e60be5da8a"}

- id: documented/rule-variants/autoscaler-of-a-custom-resource
  then: An autoscaler changes the replicas of a custom resource through its scale subresource.
  needs: [fast-time]  # The controller manager discovers a new kind within 30 seconds.
  steps:
    - create: CustomResourceDefinition
      with: {spec.versions.0.subresources.scale: {specReplicasPath: .spec.size, statusReplicasPath: .status.size}}
    - {create: Thing/a, from: {spec: {size: 1}}, save: thing}
    - create: HorizontalPodAutoscaler/a
      from: {spec: {minReplicas: 3, maxReplicas: 5, scaleTargetRef: {apiVersion: "${thing.apiVersion}", kind: Thing, name: a}}}
    - {get: Thing/a, wait: 120s, has: {spec.size: 3}, cites: "340a1f2927"}
