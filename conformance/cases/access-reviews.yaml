- id: documented/access-reviews/resource-attributes
  then: A review of "*" is allowed only for a subject that holds the wildcard, and a review without a namespace asks about all of them.
  steps:
    - let: {group: "${own}.example.com"}
    - create: Role/narrow
      with: {rules: [{verbs: [get], apiGroups: ["${group}"], resources: [things]}]}
    - create: Role/wide
      with:
        rules:
          - {verbs: ["*"], apiGroups: ["${group}"], resources: [things]}
          - {verbs: [get], apiGroups: ["*"], resources: ["${own}"]}
          - {verbs: [get], apiGroups: ["${group}"], resources: ["*"]}
    - each: [narrow, wide]
      create: RoleBinding/${item}
      with: {roleRef: {kind: Role, name: "${item}"}, subjects: [{kind: User, name: "${own}-${item}"}]}
    - create: SubjectAccessReview
      with: {spec.resourceAttributes: {namespace: "${ns}", verb: get, group: "${group}", resource: things}}
      steps:
        - with: {spec.user: "${own}-narrow"}
          steps:
            - {wait: true, has: {status.allowed: true}, cites: "2fc111d48d ab820761eb e86c57923b"}
            - {each: [list, "*"], with: {spec.resourceAttributes.verb: "${item}"}, has: {status.allowed: false}, cites: "2fc111d48d"}
            - {each: [apps, "*"], with: {spec.resourceAttributes.group: "${item}"}, has: {status.allowed: false}, cites: "ab820761eb"}
            - {each: [pods, "*"], with: {spec.resourceAttributes.resource: "${item}"}, has: {status.allowed: false}, cites: "e86c57923b"}
            - {with: {spec.resourceAttributes.namespace: ""}, has: {status.allowed: false}}
        - with: {spec.user: "${own}-wide"}
          wait: true
          has: {status.allowed: true}
          steps:
            - {each: [list, watch, create, update, delete, proxy, "*"], with: {spec.resourceAttributes.verb: "${item}"},
               cites: "2fc111d48d"}
            - {with: {spec.resourceAttributes: {group: "*", resource: "${own}"}}, cites: "ab820761eb"}
            - {with: {spec.resourceAttributes.resource: "*"}, cites: "e86c57923b"}

- id: documented/access-reviews/verdict
  then: A review always states whether the request is allowed. RBAC gives a reason for an approval, and abstains instead of denying.
  steps:
    - &role
      create: Role/r
      with: {rules: [{verbs: [list], apiGroups: ["${own}.example.com"], resources: [things]}]}
    - &binding
      create: RoleBinding/r
      with: {roleRef: {kind: Role, name: r}, subjects: [{kind: User, name: "${own}"}]}
    - each: [SubjectAccessReview, LocalSubjectAccessReview]
      create: ${item}
      with: &list-things
        spec: {user: "${own}", resourceAttributes: {namespace: "${ns}", verb: list, group: "${own}.example.com", resource: things}}
      steps:
        - {wait: true, has: {status.allowed: true, status.denied: null}, cites: "d8001358ca 1346025a3d 082ef3bf40"}
        - {wait: true, expect: "self.status.reason != ''", cites: "41152e68b8"}
        - with: {spec.resourceAttributes.verb: delete, status.allowed: true}
          has: {status.allowed: false, status.denied: null}
          cites: "d8001358ca 1346025a3d 8b83c394e9"

- id: documented/access-reviews/local-namespace-is-required
  then: A LocalSubjectAccessReview whose attributes have no namespace is rejected.
  contradicts: "2583bc7b0c c758e12ddf"
  correction: >-
    In a LocalSubjectAccessReview, spec.resourceAttributes.namespace has no default. It must be set to the namespace of the request.
    In the other reviews, an empty namespace stands for all namespaces, or for a cluster-scoped resource.
  steps:
    - create: LocalSubjectAccessReview
      with: *list-things
      steps:
        - {has: {status.allowed: false}}
        - {with: {spec.resourceAttributes.namespace: null}, invalid: spec.resourceAttributes.namespace}

- id: documented/access-reviews/self-review-has-no-subject
  then: A SelfSubjectAccessReview has no fields for a user or groups, and is always about the caller.
  steps:
    - *role
    - *binding
    - let:
        attributes: {namespace: "${ns}", verb: list, group: "${own}.example.com", resource: things}
        path: /apis/authorization.k8s.io/v1/selfsubjectaccessreviews
    - {create: SelfSubjectAccessReview, as: {user: "${own}"}, with: {spec.resourceAttributes: "${attributes}"}, wait: true,
       has: {status.allowed: true}}
    - as: {user: "${own}-other"}
      each: [{user: "${own}"}, {groups: ["system:masters"]}]
      body: "${{'spec': 'user' in item ? {'user': item.user, 'resourceAttributes': attributes}
                                       : {'groups': item.groups, 'resourceAttributes': attributes}}}"
      cites: "b692b7be08"
      steps:
        - {request: "POST ${path}?fieldValidation=Strict", status: 400}
        - {request: "POST ${path}?fieldValidation=Ignore", has: {body.status.allowed: false}}

- id: documented/access-reviews/selectors-grant-nothing
  then: A selector never adds access, and may not be given in both forms.
  since: "1.32"
  steps:
    - *role
    - *binding
    - create: SubjectAccessReview
      with: *list-things
      steps:
        - {wait: true, has: {status.allowed: true}}
        - each: [fieldSelector, labelSelector]
          with: {"spec.resourceAttributes.${item}": {rawSelector: a=b}}
          steps:
            - {wait: true, has: {status.allowed: true}}
            - {with: {spec.user: "${own}-other"}, has: {status.allowed: false}, cites: "adfb6bf512 137b9eb0ba"}
            - with: {"spec.resourceAttributes.${item}.requirements": [{key: a, operator: In, values: [b]}]}
              invalid: spec.resourceAttributes.${item}

- id: documented/access-reviews/field-selectors-of-nodes
  then: Where the Node authorizer is active, a field selector in either form limits a review to the pods of one node.
  since: "1.32"
  steps:
    - let: {selector: {requirements: [{key: spec.nodeName, operator: In, values: ["${own}"]}]}}
    - create: SubjectAccessReview
      with: {spec: {user: "system:node:${own}", groups: ["system:nodes"], resourceAttributes: {verb: list, resource: pods}}}
      steps:
        - {save: pods}
        - {with: {spec.resourceAttributes.resource: services}, save: services}
        - if: services.status.allowed && !pods.status.allowed
          cites: "9a9eb5bb4a e54917804f 503b439f8b"
          steps:
            - {with: {spec.resourceAttributes.fieldSelector.rawSelector: "spec.nodeName=${own}"}, has: {status.allowed: true}}
            - {with: {spec.resourceAttributes.fieldSelector: "${selector}"}, has: {status.allowed: true}}
            - each: [spec.nodeName=other, "spec.nodeName=${own},("]
              with: {spec.resourceAttributes.fieldSelector.rawSelector: "${item}"}
              has: {status.allowed: false}
            - with: {spec.resourceAttributes.fieldSelector.requirements: [{key: spec.nodeName, operator: In, values: [other]}]}
              has: {status.allowed: false}
            - note: a further requirement only narrows the selection
              with:
                spec.resourceAttributes.fieldSelector.requirements:
                  - {key: metadata.name, operator: In, values: [a]}
                  - ${selector.requirements[0]}
              has: {status.allowed: true}
              cites: "c394579922"
            - with: [{spec.resourceAttributes.fieldSelector: "${selector}"}, {spec.resourceAttributes.fieldSelector.rawSelector: a=b}]
              invalid: spec.resourceAttributes.fieldSelector
    - if: services.status.allowed && !pods.status.allowed
      note: the Node authorizer cannot list its rules
      create: SelfSubjectRulesReview
      as: {user: "system:node:${own}", groups: ["system:nodes"]}
      with: {spec.namespace: "${ns}"}
      expect: [self.status.incomplete, "self.status.evaluationError != ''"]
      cites: "1f7045f9b1 020fb382ed"

- id: documented/access-reviews/resource-rules
  then: A rules review lists the verbs, groups, resources and names that a user has been granted, and each listed rule really applies.
  steps:
    - let: {a: "a.${own}.example.com", b: "b.${own}.example.com"}
    - let:
        rules:
          - {verbs: [get, update], apiGroups: ["${a}", "${b}"], resources: [things, others], resourceNames: [one]}
          - {verbs: ["*"], apiGroups: ["*"], resources: ["${own}"]}
          - {verbs: [list], apiGroups: ["${a}"], resources: ["*"]}
          - {verbs: [patch], apiGroups: ["${a}"], resources: ["*/foo"]}
    - {create: Role/r, with: {rules: "${rules}"}}
    - *binding
    - create: SelfSubjectRulesReview
      as: {user: "${own}"}
      with: {spec.namespace: "${ns}"}
      wait: true
      expect: rules.all(r, r in self.status.resourceRules)
      cites: "3dd1afa0a0 4ca414723b 04684307a0 1fd564356b 362437cad5 e4b5ec4680"
    - create: SelfSubjectAccessReview
      as: {user: "${own}"}
      with: [{spec.resourceAttributes: "${item}"}, {spec.resourceAttributes.namespace: "${ns}"}]
      cites: "3dd1afa0a0 4ca414723b 04684307a0 1fd564356b 362437cad5 e4b5ec4680 6bbe976e3f"
      steps:
        - wait: true
          has: {status.allowed: true}
          each:
            - {verb: get, group: "${a}", resource: things, name: one}
            - {verb: update, group: "${b}", resource: others, name: one}
            - {verb: delete, group: any.example.com, resource: "${own}", name: any}
            - {verb: list, group: "${a}", resource: any}
            - {verb: patch, group: "${a}", resource: any, subresource: foo}
        - has: {status.allowed: false}
          each:
            - {verb: get, group: "${a}", resource: things, name: two}
            - {verb: delete, group: "${a}", resource: things, name: one}
            - {verb: list, group: "${b}", resource: any}
            - {verb: patch, group: "${a}", resource: any}
            - {verb: patch, group: "${a}", resource: any, subresource: bar}

- id: documented/access-reviews/star-is-an-ordinary-name
  then: A listed rule with the resource name "*" does not cover other names.
  contradicts: "5ec58e5080"
  correction: An empty list of resource names covers all names. With RBAC, "*" is no wildcard here, and matches only that literal name.
  steps:
    - {create: Role/r, with: {rules: [{verbs: [get], apiGroups: ["${own}.example.com"], resources: [things], resourceNames: ["*"]}]}}
    - *binding
    - as: {user: "${own}"}
      steps:
        - create: SelfSubjectRulesReview
          with: {spec.namespace: "${ns}"}
          wait: true
          expect: self.status.resourceRules.exists(r, has(r.resourceNames) && r.resourceNames == ['*'])
        - create: SelfSubjectAccessReview
          with: {spec.resourceAttributes: {namespace: "${ns}", verb: get, group: "${own}.example.com", resource: things, name: one}}
          has: {status.allowed: false}

- id: documented/access-reviews/non-resource-rules
  then: Rules for paths match by verb and by an exact path or a final "*", and only a ClusterRoleBinding gives them effect.
  steps:
    - let:
        rules:
          - {verbs: [get, post], nonResourceURLs: ["/${own}/exact", "/${own}/below/*", "/${own}/*/middle"]}
          - {verbs: ["*"], nonResourceURLs: ["/${own}/any"]}
          - {verbs: ["${own}"], nonResourceURLs: ["*"]}
    - {create: "ClusterRole/${own}", with: {rules: "${rules}"}}
    - {create: Role/r, dry: true, with: {rules: "${rules}"}, invalid: rules, cites: "7e33219645"}
    - with: {roleRef: {kind: ClusterRole, name: "${own}"}}
      steps:
        - {create: RoleBinding/r, with: {subjects: [{kind: User, name: "${own}-local"}]}}
        - {create: "ClusterRoleBinding/${own}", with: {subjects: [{kind: User, name: "${own}"}]}}
    - create: SelfSubjectRulesReview
      as: {user: "${own}"}
      with: {spec.namespace: "${ns}"}
      wait: true
      expect: rules.all(r, r in self.status.nonResourceRules)
      cites: "6bc1b7ddd0 4740e0a6b6 3911cc8faf"
    - create: SubjectAccessReview
      with: {spec: {user: "${own}", nonResourceAttributes: {verb: "${item[0]}", path: "/${own}/${item[1]}"}}}
      cites: "6bc1b7ddd0 4740e0a6b6 3911cc8faf 7ae30c9482 2440b3a30c 7e33219645"
      steps:
        - each: [[get, exact], [post, below/a/b], [delete, any], [options, any], ["${own}", other]]
          wait: true
          has: {status.allowed: true}
        - {each: [[put, exact], [get, exact/a], [get, a/middle], [get, other]], has: {status.allowed: false}}
        - {each: [[get, exact]], with: {spec.user: "${own}-local"}, has: {status.allowed: false}}
    - as: {user: "${own}"}
      note: an authorized request reaches the handler, which knows no such path
      cites: "ca2615ab29"
      steps:
        - {request: "GET /${own}/exact", wait: true, status: 404}
        - {request: "PUT /${own}/exact?dryRun=All", status: 403}
        - {request: "GET /${own}/other", status: 403}

- id: documented/access-reviews/missing-role
  then: A binding to a missing ClusterRole is reported as an error beside the other rules.
  steps:
    - *role
    - *binding
    - &dangling
      create: ClusterRoleBinding/${own}
      with: {roleRef: {kind: ClusterRole, name: "${own}"}, subjects: [{kind: User, name: "${own}"}]}
    - &rules-review
      create: SelfSubjectRulesReview
      as: {user: "${own}"}
      with: {spec.namespace: "${ns}"}
      wait: true
      expect: ["self.status.evaluationError.contains(own)", "self.status.resourceRules.exists(r, r.resources == ['things'])"]
      cites: "8aed6092e4 b20b22a64f 020fb382ed"
    - create: SubjectAccessReview
      with: [*list-things, {spec.resourceAttributes.verb: delete}]
      wait: true
      expect: ["!self.status.allowed", "self.status.reason.contains(own)"]
      cites: "41152e68b8"

- id: documented/access-reviews/binding-follows-its-role
  then: A ClusterRoleBinding grants whatever its role contains at the moment, even if the role is created later.
  steps:
    - *dangling
    - {create: "ClusterRole/${own}", with: {rules: [{verbs: [get], apiGroups: ["${own}.example.com"], resources: [first]}]}}
    - {<<: *rules-review, expect: "self.status.resourceRules.exists(r, r.resources == ['first'])", cites: "ae215e4928"}
    - {update: "ClusterRole/${own}", with: {rules.0.resources: [second]}}
    - <<: *rules-review
      expect:
        - self.status.resourceRules.exists(r, r.resources == ['second'])
        - self.status.resourceRules.all(r, r.resources != ['first'])
      cites: "ae215e4928"

- id: documented/access-reviews/syntax-of-label-selectors
  then: The raw form of a review's label selector is parsed as a label selector, and not as a field selector.
  since: "1.32"
  contradicts: "2238ae81a9"
  correction: Here, rawSelector is a label selector, written as in the query parameter labelSelector.
  steps:
    - create: SubjectAccessReview
      with: *list-things
      steps:
        - {with: {spec.resourceAttributes.labelSelector.rawSelector: a in (b)}, has: {status.evaluationError: null}}
        - {with: {spec.resourceAttributes.fieldSelector.rawSelector: a in (b)}, expect: has(self.status.evaluationError)}

- id: documented/access-reviews/malformed-selectors
  then: A selector that cannot be parsed is reported as an error, and the review still has a verdict.
  since: "1.32"
  steps:
    - *role
    - *binding
    - each: [fieldSelector, labelSelector]
      create: SubjectAccessReview
      with: *list-things
      wait: true
      cites: "2f3d494758 094faf48ff 19089f3477 503b439f8b"
      steps:
        - {with: {"spec.resourceAttributes.${item}.rawSelector": a=b}, has: {status: {allowed: true, evaluationError: null}}}
        - {with: {"spec.resourceAttributes.${item}.rawSelector": "a b ("}, expect: [self.status.allowed, has(self.status.evaluationError)]}

- id: documented/access-reviews/post-to-a-path
  then: A request for a path outside the resource API is authorized with its method in lower case, such as post.
  steps:
    - {create: "ClusterRole/${own}", with: {rules: [{verbs: [post], nonResourceURLs: ["/${own}"]}]}}
    - *dangling
    - {request: "POST /${own}", as: {user: "${own}"}, wait: true, status: 404, cites: "ca2615ab29"}
    - {request: "GET /${own}", as: {user: "${own}"}, status: 403, cites: "ca2615ab29"}
    - each: [PUT, PATCH, DELETE]
      cites: "ca2615ab29"
      steps:
        - {request: "${item} /${own}", as: {user: "${own}"}, wait: true, status: 403}
        - {update: "ClusterRole/${own}", with: {rules.0.verbs: ["${item.lowerAscii()}"]}, status: 200}
        - {request: "${item} /${own}", as: {user: "${own}"}, wait: true, status: 404}
