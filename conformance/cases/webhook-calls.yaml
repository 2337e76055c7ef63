# Most webhooks here allow every request with a warning, which thus shows that they were called.
- id: documented/webhook-calls/rules-select-requests
  then: A webhook is called for exactly those operations, resources and subresources that one of its rules names.
  needs: [nodes]
  steps:
    - &warn
      webhook: hook
      answer: "{'allowed': true, 'warnings': ['called']}"
      let: {api: "/api/v1/namespaces/${ns}", things: "/apis/${own}.example.com"}
    - &unscheduled {create: Pod/a, with: {spec.schedulingGates: [{name: example.com/never}]}}
    - {create: ReplicationController/a, with: {spec.replicas: 0}}
    - create: MutatingWebhookConfiguration/${own}
      from:
        webhooks:
          - &hook
            name: a.example.com
            clientConfig: ${hook.clientConfig}
            rules: [&rule {operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [configmaps]}]
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
            sideEffects: None
            admissionReviewVersions: [v1]
          - &marker {<<: *hook, name: marker.example.com, rules: [{<<: *rule, apiGroups: [rbac.authorization.k8s.io], resources: [roles]}]}
    - each:
        - {id: a, operations: [CREATE], resources: [pods], called: [create]}
        - {id: b, operations: [UPDATE], resources: [pods], called: [update]}
        - {id: c, operations: [DELETE], resources: [pods], called: [delete]}
        - {id: d, operations: [CONNECT], resources: ["*/*"], called: [exec]}
        - {id: e, operations: ["*"], resources: [pods/status], called: [status]}
        - {id: f, operations: ["*"], resources: ["*"], called: [create, update, delete, other]}
        - {id: g, operations: ["*"], resources: ["*/scale"], called: [scale]}
        - {id: h, operations: ["*"], resources: ["*/*"], called: [create, update, delete, other, status, scale, exec]}
      steps:
        - update: MutatingWebhookConfiguration/${own}
          with:
            webhooks.0.rules: [{<<: *rule, operations: "${item.operations}", resources: "${item.resources}"}]
            webhooks.1.objectSelector.matchLabels.row: ${item.id}
        - &marked # The second webhook shows that the change is in effect.
          request: POST /apis/rbac.authorization.k8s.io/v1/namespaces/${ns}/roles?dryRun=All
          body: {metadata: {name: a, labels: {row: "${item.id}"}}}
          wait: true
          expect: &called self.headers.?warning.orValue('').contains('called')
        - wait: 5s
          expect: self.headers.?warning.orValue('').contains('called') == (probe in item.called)
          cites: "b07445eab4 3ad73207a9 e93a29dda2 cbc155bea5"
          steps:
            - let: {probe: create}
              request: POST ${api}/pods?dryRun=All
              body: {metadata: {name: b}, spec: {containers: [{name: c, image: test}]}}
            - {let: {probe: delete}, request: "DELETE ${api}/pods/a?dryRun=All"}
            - {let: {probe: exec}, <<: &exec {request: "POST ${api}/pods/a/exec?command=a&stdout=1", status: 400}}
            - <<: &patch {type: application/merge-patch+json, body: {metadata: {}}}
              steps:
                - {let: {probe: update}, request: "PATCH ${api}/pods/a?dryRun=All"}
                - {let: {probe: status}, request: "PATCH ${api}/pods/a/status?dryRun=All"}
                - {let: {probe: other}, request: "PATCH ${api}/replicationcontrollers/a?dryRun=All"}
                - {let: {probe: scale}, request: "PATCH ${api}/replicationcontrollers/a/scale?dryRun=All"}
    - update: MutatingWebhookConfiguration/${own}
      with: {webhooks.0.rules: [*rule, {<<: *rule, operations: ["*"], resources: [pods/*]}], webhooks.1.objectSelector.matchLabels.row: z}
    - {<<: *marked, body: {metadata: {name: a, labels: {row: z}}}}
    - wait: 5s
      expect: *called
      cites: "cd9440c950 1bf736728a cbc155bea5"
      steps:
        - &create {request: "POST ${api}/configmaps?dryRun=All", body: {metadata: {name: a}}}
        - {<<: *patch, request: "PATCH ${api}/pods/a/status?dryRun=All"}
        - *exec
        - <<: *patch
          request: PATCH ${api}/replicationcontrollers/a/status?dryRun=All
          expect: &skipped "!self.headers.?warning.orValue('').contains('called')"

- id: documented/webhook-calls/scope
  then: The scope of a rule separates Namespaces from namespaced objects, and a subresource has the scope of its parent.
  needs: [nodes]
  steps:
    - *warn
    - {create: Service/a}
    - create: ValidatingWebhookConfiguration/${own}
      from:
        webhooks:
          - {<<: *hook, rules: [{<<: *rule, operations: [UPDATE], resources: [namespaces, namespaces/status, services, services/status]}]}
          - *marker
    - each:
        - {id: a, scope: Cluster, cluster: true, namespaced: false}
        - {id: b, scope: Namespaced, cluster: false, namespaced: true}
        - {id: c, scope: "*", cluster: true, namespaced: true}
      steps:
        - update: ValidatingWebhookConfiguration/${own}
          with: {webhooks.0.rules.0.scope: "${item.scope}", webhooks.1.objectSelector.matchLabels.row: "${item.id}"}
        - *marked
        - <<: *patch
          wait: 5s
          cites: "93c87e34a2 88b46ad23f fb56f7282d a32f59a1f2 d85153b4fb 9e20f09308"
          steps:
            - expect: self.headers.?warning.orValue('').contains('called') == item.cluster
              steps:
                - {request: "PATCH ${api}?dryRun=All"}
                - {request: "PATCH ${api}/status?dryRun=All", cites: "11b23a5341 49bbc39345"}
            - expect: self.headers.?warning.orValue('').contains('called') == item.namespaced
              steps:
                - {request: "PATCH ${api}/services/a?dryRun=All"}
                - {request: "PATCH ${api}/services/a/status?dryRun=All", cites: "11b23a5341 49bbc39345"}

- id: documented/webhook-calls/namespace-selector
  then: A namespace selector looks at the labels of an object's namespace or of a Namespace itself, and ignores other cluster objects.
  needs: [nodes]
  steps:
    - *warn
    - {create: CustomResourceDefinition, with: {spec.scope: Cluster}}
    - {create: "Namespace/${own}", with: {metadata.labels.test: "${own}"}}
    - each: &kinds [Mutating, Validating]
      steps:
        - create: ${item}WebhookConfiguration/${own}
          from:
            webhooks:
              - <<: *hook
                rules:
                  - {<<: *rule, resources: [configmaps, namespaces]}
                  - &things {<<: *rule, apiGroups: ["${own}.example.com"], resources: [things]}
                namespaceSelector: {matchLabels: {test: "${own}"}}
        - wait: true
          expect: *called
          steps:
            - &selected {<<: *create, request: "POST /api/v1/namespaces/${own}/configmaps?dryRun=All", cites: "56c578d716 fa141358b9"}
            - {<<: *create, body: {metadata: {name: a, labels: {test: "${own}"}}}, expect: *skipped, cites: "56c578d716 fa141358b9"}
            - request: POST /api/v1/namespaces?dryRun=All
              cites: "9d25a4dd5a 1093b560d2 5380eeec99 fa141358b9"
              steps:
                - {body: {metadata: {name: "${own}-b", labels: {test: "${own}"}}}}
                - {body: {metadata: {name: "${own}-b"}}, expect: *skipped}
            - request: POST ${things}/v1/things?dryRun=All
              body: {apiVersion: "${own}.example.com/v1", kind: Thing, metadata: {name: "${own}"}}
              cites: "d8659e7d68"
        - &remove {delete: "${item}WebhookConfiguration/${own}"}
        - {<<: *selected, wait: true, expect: *skipped}

- id: documented/webhook-calls/object-selector
  then: An object selector matches the old or the new object, but never an absent object or one that cannot have labels.
  needs: [nodes]
  steps:
    - *warn
    - {create: ConfigMap/plain}
    - {create: ConfigMap/exempt, with: {metadata.labels.exempt: a}}
    - *unscheduled
    - each: *kinds
      steps:
        - create: ${item}WebhookConfiguration/${own}
          from:
            webhooks:
              - <<: *hook
                rules: [{<<: *rule, operations: ["*"], resources: [configmaps, pods/exec]}]
                objectSelector: {matchExpressions: [{key: exempt, operator: DoesNotExist}]} # An empty set of labels would match.
        - wait: true
          expect: *called
          steps:
            - {<<: *create, cites: "785ecd4f14"}
            - {request: "DELETE ${api}/configmaps/plain?dryRun=All"}
            - <<: *patch
              cites: "785ecd4f14 27dfcecae4"
              steps:
                - {request: "PATCH ${api}/configmaps/exempt?dryRun=All", expect: *skipped}
                - {request: "PATCH ${api}/configmaps/exempt?dryRun=All", body: {metadata: {labels: null}}}
                - {request: "PATCH ${api}/configmaps/plain?dryRun=All", body: {metadata: {labels: {exempt: a}}}}
            - expect: *skipped
              cites: "bf1205cfab 9abb0ce108 47f7972a7a"
              steps:
                - {<<: *create, body: {metadata: {name: a, labels: {exempt: a}}}}
                - {request: "DELETE ${api}/configmaps/exempt?dryRun=All"}
                - *exec
        - *remove
        - &gone {<<: *create, wait: true, expect: *skipped}

- id: documented/webhook-calls/configurations-are-exempt
  then: No webhook is called for a webhook configuration, although one with the same rule and label is called for other kinds.
  needs: [nodes]
  steps:
    - *warn
    - each: *kinds
      steps:
        - create: ${item}WebhookConfiguration/${own}
          from:
            metadata: {labels: {test: "${own}"}}
            webhooks:
              - <<: *hook
                rules:
                  - operations: ["*"]
                    apiGroups: ["", admissionregistration.k8s.io]
                    apiVersions: [v1]
                    resources: [configmaps, mutatingwebhookconfigurations, validatingwebhookconfigurations]
                objectSelector: {matchLabels: {test: "${own}"}}
        - {<<: *gone, body: &labelled {metadata: {name: a, labels: {test: "${own}"}}}, expect: *called}
        - dry: true
          with: {metadata.labels.test: "${own}"}
          steps:
            - {create: "MutatingWebhookConfiguration/${own}-b"}
            - {create: "ValidatingWebhookConfiguration/${own}-b"}
            - {update: "${item}WebhookConfiguration/${own}"}
        - *remove
        - {<<: *gone, body: *labelled}
    - {expect: "hook.reviews.all(r, r.request.kind.kind == 'ConfigMap')", cites: "d4561c4802 7b760092d1"}

- id: documented/webhook-calls/match-policy
  then: An exact rule sees only its own version. An equivalent rule also gets requests for other versions, converted to its own.
  needs: [nodes]
  steps:
    - *warn
    - &two-versions
      create: CustomResourceDefinition
      with: {spec.versions.1: {name: v2, served: true, storage: false, schema: {openAPIV3Schema: {type: object}}}}
    - each: *kinds
      steps:
        - create: ${item}WebhookConfiguration/${own}
          from:
            webhooks:
              - {<<: *hook, rules: [*things], matchPolicy: Exact, objectSelector: {matchLabels: {policy: exact}}}
              - {<<: *hook, rules: [*things], matchPolicy: Equivalent, objectSelector: {matchLabels: {policy: other}}, name: b.example.com}
        - &thing
          request: POST ${things}/${version}/namespaces/${ns}/things?dryRun=All
          body: {apiVersion: "${own}.example.com/${version}", kind: Thing, metadata: {name: a, labels: {policy: "${policy}"}}}
          wait: true
          expect: *called
          steps:
            - let: {policy: exact}
              cites: "4ce2e58a22 9f7924d303 7ca6b69b05"
              steps: [{let: {version: v1}}, {let: {version: v2}, expect: *skipped}]
            - let: {policy: other}
              cites: "da53dce152 6548313028 d06e68ae39"
              steps: [{let: {version: v1}}, {let: {version: v2}}]
        - *remove
        - {<<: *thing, steps: [{expect: *skipped}]}
    - {expect: "hook.reviews.all(r, r.request.object.apiVersion.endsWith('/v1'))"}

- id: documented/webhook-calls/equivalent-groups
  then: An equivalent rule for the Events of one API group also gets those of the other group.
  needs: [nodes]
  steps:
    - *warn
    - each: *kinds
      steps:
        - create: ${item}WebhookConfiguration/${own}
          from: {webhooks: [{<<: *hook, matchPolicy: Equivalent, rules: [{<<: *rule, apiGroups: [events.k8s.io], resources: [events]}]}]}
        - &event
          request: POST ${api}/events?dryRun=All
          body: {metadata: {name: a}, involvedObject: {kind: Pod, namespace: "${ns}"}}
          wait: true
          expect: *called
          cites: "da53dce152 6548313028 d06e68ae39"
        - *remove
        - {<<: *event, expect: *skipped}

- id: documented/webhook-calls/default-selectors
  then: A webhook without selectors is called in any namespace, for objects with labels and without.
  needs: [nodes]
  steps:
    - *warn
    - {create: CustomResourceDefinition}
    - {create: "Namespace/${own}", with: {metadata.labels.a: b}}
    - each: *kinds
      let: {kind: "${item}"}
      steps:
        - {create: "${item}WebhookConfiguration/${own}", from: {webhooks: [{<<: *hook, rules: [*things]}]},
           with: {webhooks.0.namespaceSelector: null}}
        - &anywhere
          each: [["${ns}", {}], ["${ns}", {a: b}], ["${own}", {}], ["${own}", {a: b}]]
          request: POST ${things}/v1/namespaces/${item[0]}/things?dryRun=All
          body: {apiVersion: "${own}.example.com/v1", kind: Thing, metadata: {name: a, labels: "${item[1]}"}}
          wait: true
          expect: *called
          cites: "dde90d9959 c36b0716fc 54bfcc4b58 9cc2fe799d"
        - {delete: "${kind}WebhookConfiguration/${own}"}
        - {<<: *anywhere, expect: *skipped}

- id: documented/webhook-calls/conditions-see-the-converted-object
  then: The match conditions of an equivalent rule see the object in the version of the rule.
  needs: [nodes]
  steps:
    - *warn
    - *two-versions
    - create: ValidatingWebhookConfiguration/${own}
      from: {webhooks: [{<<: *hook, rules: [*things], matchConditions: [{name: a, expression: "object.apiVersion.endsWith('/v1')"}]}]}
    - {<<: *thing, let: {policy: a}, steps: [{let: {version: v1}}, {let: {version: v2}, wait: 5s, cites: "2983349767"}]}

- id: documented/webhook-calls/match-conditions
  then: A webhook is called if its rules, its selectors and all conditions match. After an error in a condition, the failure policy decides.
  needs: [nodes]
  steps:
    - *warn
    - {create: "Namespace/${own}"}
    - each: *kinds
      steps:
        - create: ${item}WebhookConfiguration/${own}
          from:
            webhooks:
              - &conditional
                <<: *hook
                objectSelector: {matchLabels: {policy: fail}}
                matchConditions: [{name: a, expression: "object.data.a == '1'"}, {name: b, expression: "object.data.b == '1'"}]
              - {<<: *conditional, name: b.example.com, failurePolicy: Ignore, objectSelector: {matchLabels: {policy: ignore}}}
        - <<: *gone
          steps:
            - body: &both {metadata: &fail {name: a, labels: {policy: fail}}, data: {a: "1", b: "1"}}
              expect: *called
              cites: "5e4ebab701 7a32dd467d"
            - {body: {metadata: &ignore {name: a, labels: {policy: ignore}}, data: {a: "1", b: "1"}}, expect: *called}
            - {body: {metadata: *fail, data: {a: "0", b: "1"}}, cites: "5e4ebab701 3e90200ea4"}
            - {body: {metadata: *fail, data: {a: "1", b: "0"}}, cites: "5e4ebab701 3e90200ea4"}
            - {body: {metadata: *fail, data: {b: "0"}}, cites: "3e90200ea4"}
            - {body: {metadata: *fail, data: {b: "1"}}, status: 403, cites: "3f78a070ba 47d58250b9"}
            - {body: {metadata: *ignore, data: {b: "1"}}, cites: "be770f7c32"}
            - body: {metadata: *fail} # The conditions would end with an error.
              cites: "8e466058bf f19175b630"
              steps:
                - {request: "POST ${api}/secrets?dryRun=All"}
                - {request: "POST /api/v1/namespaces/${own}/configmaps?dryRun=All"}
                - {body: {metadata: {name: a}}}
        - {expect: "hook.reviews.all(r, has(r.request.object.data.a))", cites: "9d83548136 47d58250b9 be770f7c32"}
        - *remove
        - {<<: *gone, body: *both}

- id: documented/webhook-calls/objects-in-match-conditions
  then: A match condition sees the new and the old object, where they exist, and the rest of the request.
  needs: [nodes]
  steps:
    - *warn
    - {create: ConfigMap/old, with: {data.v: old}}
    - create: ValidatingWebhookConfiguration/${own}
      from:
        webhooks:
          - <<: *hook
            rules: [{<<: *rule, operations: ["*"]}]
            matchConditions:
              - {name: request, expression: "request.dryRun && request.name in ['old', 'new'] && request.namespace == '${ns}'"}
              - {name: object, expression: "request.operation == 'DELETE' ? object == null : object.data.v == 'new'"}
              - {name: old, expression: "request.operation == 'CREATE' ? oldObject == null : oldObject.data.v == 'old'"}
    - wait: true
      expect: *called
      steps:
        - {<<: *create, body: {metadata: {name: new}, data: {v: new}}, cites: "163a87be6c f59ac2a295 26991301d2 7c1cf559f5"}
        - {<<: *create, body: {metadata: {name: other}, data: {v: new}}, expect: *skipped, cites: "7c1cf559f5"}
        - {<<: *patch, request: "PATCH ${api}/configmaps/old?dryRun=All", body: {data: {v: new}}, cites: "8c797dd629 0b9a6820e7"}
        - {<<: *patch, request: "PATCH ${api}/configmaps/old?dryRun=All", expect: *skipped}
        - {request: "DELETE ${api}/configmaps/old?dryRun=All", cites: "8c797dd629 26d138cc2f"}
    - each: [object, oldObject]
      update: ValidatingWebhookConfiguration/${own}
      dry: true
      with: {webhooks.0.matchConditions.0.expression: "has(request.${item})"}
      invalid: webhooks[0].matchConditions[0]
      cites: "7c1cf559f5"

- id: documented/webhook-calls/authorizer-in-match-conditions
  then: A match condition can check the permissions of the requesting user, also on the very resource of the request.
  needs: [nodes]
  steps:
    - *warn
    - create: Role/a
      from:
        rules:
          - {verbs: [create, patch], apiGroups: [""], resources: [configmaps, services, services/status]}
          - {verbs: [bless], apiGroups: [""], resources: [secrets, services/status], resourceNames: [blessed]}
    - create: RoleBinding/a
      from: {roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: a}, subjects: [{kind: User, name: "${own}"}]}
    - {each: [blessed, other], create: "Service/${item}"}
    - create: ValidatingWebhookConfiguration/${own}
      from:
        webhooks:
          - <<: *hook
            matchConditions:
              - name: a
                expression: "authorizer.group('').resource('secrets').namespace('${ns}').name(request.name).check('bless').allowed()"
          - <<: *hook
            name: b.example.com
            rules: [{<<: *rule, operations: [UPDATE], resources: [services, services/status]}]
            matchConditions: [{name: a, expression: "authorizer.requestResource.check('bless').allowed()"}]
    - as: {user: "${own}"}
      wait: true
      expect: *skipped
      steps:
        - <<: *create
          cites: "03c229a761 d96f5cd1c6 0142ce563e 26991301d2 163a87be6c"
          steps: [{body: {metadata: {name: blessed}}, expect: *called}, {body: {metadata: {name: other}}}]
        - <<: *patch
          cites: "27a71fffd8 d454c48977"
          steps:
            - {request: "PATCH ${api}/services/blessed/status?dryRun=All", expect: *called}
            - {request: "PATCH ${api}/services/other/status?dryRun=All"}
            - {request: "PATCH ${api}/services/blessed?dryRun=All"}

- id: documented/webhook-calls/review-version
  then: A webhook gets the first of its review versions that the server knows, and a dry run reaches one that promises to respect it.
  needs: [nodes]
  steps:
    - *warn
    - each: *kinds
      steps:
        - create: ${item}WebhookConfiguration/${own}
          from:
            webhooks:
              - {<<: *hook, admissionReviewVersions: [v99, v1, v1beta1], objectSelector: {matchLabels: {first: v1}}}
              - <<: *hook
                name: b.example.com
                admissionReviewVersions: [v99, v1beta1, v1]
                objectSelector: {matchLabels: {first: v1beta1}}
                sideEffects: NoneOnDryRun
        - {<<: *gone, body: &first {metadata: {name: a, labels: {first: v1}}}, expect: *called}
        - {<<: *gone, body: {metadata: {name: a, labels: {first: v1beta1}}}, expect: *called, cites: "e6b18b4e8f"}
        - expect: hook.reviews.all(r, r.apiVersion == 'admission.k8s.io/' + r.request.object.metadata.labels.first)
          cites: "56405c8681 a7a74496b6 82e9d3ec84 8cbaa58661"
        - {expect: "hook.reviews.all(r, r.request.dryRun)", cites: "e6b18b4e8f"}
        - *remove
        - {<<: *gone, body: *first}

- id: documented/webhook-calls/review-of-a-scale
  then: The review of a change of scale names the Deployment's resource, the subresource and the user, and carries Scale objects.
  needs: [nodes]
  steps:
    - *warn
    - {create: Deployment/a, with: {spec.replicas: 0}}
    - create: ValidatingWebhookConfiguration/${own}
      from: {webhooks: [{<<: *hook, rules: [{<<: *rule, operations: [UPDATE], apiGroups: [apps], resources: [deployments/scale]}]}]}
    - {update: Deployment/a/scale, dry: true, with: {spec.replicas: 1}, wait: true, expect: "size(hook.reviews) > 0"}
    - {create: SelfSubjectReview, save: me}
    - let: {review: "${hook.reviews[0]}", r: "${hook.reviews[0].request}"}
      expect:
        - review.apiVersion == 'admission.k8s.io/v1' && review.kind == 'AdmissionReview' && r.uid != ''
        - "[r.kind, r.requestKind].all(k, k == {'group': 'autoscaling', 'version': 'v1', 'kind': 'Scale'})"
        - "[r.resource, r.requestResource].all(k, k == {'group': 'apps', 'version': 'v1', 'resource': 'deployments'})"
        - r.subResource == 'scale' && r.requestSubResource == 'scale'
        - r.name == 'a' && r['namespace'] == ns && r.operation == 'UPDATE' && r.dryRun
        - r.userInfo.username == me.status.userInfo.username && 'system:authenticated' in r.userInfo.groups
        - "[r.object, r.oldObject].all(o, o.apiVersion == 'autoscaling/v1' && o.kind == 'Scale')"
        - r.object.spec.replicas == 1 && !has(r.oldObject.spec.replicas)
        - r.options.apiVersion == 'meta.k8s.io/v1' && r.options.kind == 'UpdateOptions'
      cites: "3befdbd1f1"

- id: documented/webhook-calls/service-and-certificate
  then: A webhook is reached on the given port of its Service, and needs a trusted certificate for the name of that Service.
  needs: [nodes]
  steps:
    - *warn
    - {create: "ValidatingWebhookConfiguration/${own}", from: {webhooks: [{<<: *hook, failurePolicy: Ignore, timeoutSeconds: 2}]}}
    - &reached {<<: *gone, expect: *called}
    - {update: "ValidatingWebhookConfiguration/${own}", with: {webhooks.0.clientConfig.caBundle: null}}
    - *gone
    - {update: "ValidatingWebhookConfiguration/${own}", with: {webhooks.0.clientConfig: "${hook.clientConfig}"}}
    - *reached
    - if: has(hook.clientConfig.service)
      steps:
        - {update: "ValidatingWebhookConfiguration/${own}", with: {webhooks.0.clientConfig.service.port: 1234}}
        - *gone
        - {update: "Service/${hook.clientConfig.service.name}", with: {spec.ports.0.port: 1234}, save: service}
        - {<<: *reached, cites: "2ddba4f438"}
        - {create: Service/alias, from: {spec: {selector: "${service.spec.selector}", ports: "${service.spec.ports}"}}}
        - {list: EndpointSlice, labels: kubernetes.io/service-name=alias, wait: true, has: {items.0.endpoints.0.conditions.ready: true}}
        - {update: "ValidatingWebhookConfiguration/${own}", with: {webhooks.0.clientConfig.service.name: alias}}
        - {<<: *gone, stays: 2s, cites: "041a6336f3"}

- id: documented/webhook-calls/warnings-are-limited
  then: The warnings of a webhook beyond 4096 characters are dropped.
  needs: [nodes]
  steps:
    - <<: *warn
      answer: "{'allowed': true, 'warnings': lists.range(30).map(i, 'w' + string(100 + i) + lists.range(196).map(j, 'x').join())}"
    - {create: "ValidatingWebhookConfiguration/${own}", from: {webhooks: [*hook]}}
    - {<<: *gone, expect: ["self.headers.warning.contains('w115')", "!self.headers.warning.contains('w122')"], cites: "a9acc74dff"}
