- id: documented/flow-control-fields/schema-spec
  then: A FlowSchema needs a level, its precedence has a default and a range, and there are two kinds of distinguisher.
  steps:
    - create: FlowSchema/${own}
      dry: true
      from: &schema
        spec:
          priorityLevelConfiguration: {name: global-default}
          rules:
            - subjects: [{kind: User, user: {name: "${own}"}}]
              resourceRules: [{verbs: [get], apiGroups: [""], resources: [pods], namespaces: ["${ns}"]}]
              nonResourceRules: [{verbs: [get], nonResourceURLs: [/version]}]
      steps:
        - {has: {spec.matchingPrecedence: 1000}, cites: "1267ccf476"}
        - cites: "fcd82fa663"
          with: {spec.matchingPrecedence: "${item}"}
          steps:
            - {each: [2, 10000], has: {spec.matchingPrecedence: "${item}"}}
            - {each: [-1, 10001], invalid: spec.matchingPrecedence}
        - each: [{spec.priorityLevelConfiguration: null}, {spec.priorityLevelConfiguration.name: ""}]
          with: "${item}"
          invalid: spec.priorityLevelConfiguration
          cites: "5d24384803 3614c43f1a"
        - with: {spec.distinguisherMethod.type: "${item}"}
          cites: "a97c4190cc 23e1ae38db"
          steps:
            - {each: [ByUser, ByNamespace], has: {spec.distinguisherMethod.type: "${item}"}}
            - {each: [ByGroup, ""], invalid: spec.distinguisherMethod}
- id: documented/flow-control-fields/subjects
  then: A rule of a FlowSchema needs a subject, whose kind says which of its fields is set, and the names in it are required.
  steps:
    - create: FlowSchema/${own}
      dry: true
      from: *schema
      let:
        user: {name: "${own}"}
        account: {namespace: "${own}", name: a}
      steps:
        - each: [null, []]
          with: {spec.rules.0.subjects: "${item}"}
          invalid: spec.rules[0].subjects
          cites: "06243dce5e 97dda408eb"
        - with: {spec.rules.0.subjects: ["${item}"]}
          steps:
            - each: [{kind: User, user: "${user}"}, {kind: Group, group: "${user}"}, {kind: ServiceAccount, serviceAccount: "${account}"}]
              has: {spec.rules.0.subjects: ["${item}"]}
            - invalid: spec.rules[0].subjects
              steps:
                - {each: [{user: "${user}"}], cites: "1de1ce13a7"}
                - each:
                    - {kind: User, group: "${user}"}
                    - {kind: Group, user: "${user}"}
                    - {kind: ServiceAccount, user: "${user}"}
                    - {kind: User, user: "${user}", group: "${user}"}
                    - {kind: Group, group: "${user}", serviceAccount: "${account}"}
                  cites: "492ceb7655"
                - {each: [{kind: User, user: {}}], cites: "f03059601b"}
                - {each: [{kind: Group, group: {}}], cites: "7436503921"}
                - {each: [{kind: ServiceAccount, serviceAccount: {namespace: "${own}"}}], cites: "eaf4f03e74"}
                - {each: [{kind: ServiceAccount, serviceAccount: {name: a}}], cites: "16821b838a"}
- id: documented/flow-control-fields/resource-rules
  then: The lists of a resource rule are required, a wildcard stands alone, and only a cluster-scoped rule may omit namespaces.
  steps:
    - create: FlowSchema/${own}
      dry: true
      from: *schema
      steps:
        - cites: "b0ff30be5c"
          steps:
            - {each: [resourceRules, nonResourceRules], with: {"spec.rules.0.${item}": null}, status: 200}
            - {with: {spec.rules.0.resourceRules: [], spec.rules.0.nonResourceRules: []}, invalid: "spec.rules[0]"}
        - each: [verbs, apiGroups, resources]
          cites: "82bc8a42aa 74c24945e9 89e49d0d84 166c765e04 9c2daac58f 6cf41f27ae"
          steps:
            - {with: {"spec.rules.0.resourceRules.0.${item}": ["*"]}, status: 200}
            - invalid: spec.rules[0].resourceRules[0].${item}
              steps:
                - with: {"spec.rules.0.resourceRules.0.${item}": null}
                - with: {"spec.rules.0.resourceRules.0.${item}": []}
                - with: {"spec.rules.0.resourceRules.0.${item}": ["*", get]}
        - with: {spec.rules.0.resourceRules.0.namespaces: []}
          cites: "33e5b94758 3319542eed"
          steps:
            - {with: {spec.rules.0.resourceRules.0.clusterScope: true}, status: 200}
            - each: [null, false]
              with: {spec.rules.0.resourceRules.0.clusterScope: "${item}"}
              invalid: spec.rules[0].resourceRules[0].namespaces
- id: documented/flow-control-fields/non-resource-rules
  then: A non-resource rule needs verbs and URLs, and a wildcard is either the whole list or the last segment of a path.
  steps:
    - create: FlowSchema/${own}
      dry: true
      from: *schema
      steps:
        - with: {spec.rules.0.nonResourceRules.0.verbs: "${item}"}
          cites: "1b1aab93df 28a8869c5f 4180b29e78"
          steps:
            - {each: [["*"], [get, delete]], status: 200}
            - {each: [null, [], ["*", get]], invalid: "spec.rules[0].nonResourceRules[0].verbs"}
        - with: {spec.rules.0.nonResourceRules.0.nonResourceURLs: "${item}"}
          steps:
            - {each: [[/healthz]], status: 200, cites: "f73c3447c5"}
            - invalid: spec.rules[0].nonResourceRules[0].nonResourceURLs
              steps:
                - {each: [null, []], cites: "598b52f7cb 70cce41079"}
                - {each: [["/hea*"]], cites: "4c7ea8d144"}
                - {each: [["*", /healthz]], cites: "88e2793e01"}
- id: documented/flow-control-fields/limited-level
  then: A limited priority level has a type, a response to overload, and defaults and ranges for its shares and percentages.
  steps:
    - create: PriorityLevelConfiguration/${own}
      dry: true
      from: {spec: {type: Limited, limited: {limitResponse: {type: Reject}}}}
      steps:
        - {has: {spec.limited.nominalConcurrencyShares: 30}, cites: "5735f520f5"}
        - {with: {spec.type: null}, invalid: spec.type, cites: "b6a182fa4e"}
        - {with: {spec.limited: null}, invalid: spec.limited, cites: "e8dcf8f287"}
        - {with: {spec.exempt: {lendablePercent: 1}}, invalid: spec.exempt, cites: "da67ba803f"}
        - cites: "8da5f868d5"
          steps:
            - has: {spec.limited.lendablePercent: 0}
            - {each: [0, 100], with: {spec.limited.lendablePercent: "${item}"}, has: {spec.limited.lendablePercent: "${item}"}}
            - {each: [-1, 101], with: {spec.limited.lendablePercent: "${item}"}, invalid: spec.limited.lendablePercent}
        - with: {spec.limited.borrowingLimitPercent: "${item}"}
          cites: "ca4d2c18d0"
          steps:
            - {each: [0, 250], has: {spec.limited.borrowingLimitPercent: "${item}"}}
            - {each: [-1], invalid: spec.limited.borrowingLimitPercent}
        - cites: "b99774f2b6 a096034bdd"
          steps:
            - {with: {spec.limited.limitResponse: {type: Queue, queuing: {}}}, status: 200}
            - {each: [Drop, null], with: {spec.limited.limitResponse.type: "${item}"}, invalid: spec.limited.limitResponse.type}
        - {with: {spec.limited.limitResponse.queuing: {queues: 8}}, invalid: spec.limited.limitResponse.queuing, cites: "0aa5121072"}
- id: documented/flow-control-fields/queuing
  then: The settings of queuing have defaults and are positive, and a hand is no larger than the number of queues.
  steps:
    - create: PriorityLevelConfiguration/${own}
      dry: true
      from: {spec: {type: Limited, limited: {limitResponse: {type: Queue, queuing: {}}}}}
      steps:
        - has: {spec.limited.limitResponse.queuing: {queues: 64, handSize: 8, queueLengthLimit: 50}}
          cites: "8f59194a70 149794345a 91b9b71870"
        - each: [queues, queueLengthLimit]
          with: {"spec.limited.limitResponse.queuing.${item}": -1}
          invalid: spec.limited.limitResponse.queuing.${item}
          cites: "48d1e67124 da0f2a0b7f"
        - cites: "b097e049dd"
          steps:
            - {with: {spec.limited.limitResponse.queuing: {queues: 4, handSize: 4}}, status: 200}
            - {with: {spec.limited.limitResponse.queuing: {queues: 4, handSize: 5}}, invalid: spec.limited.limitResponse.queuing.handSize}
- id: documented/flow-control-fields/exempt-level
  then: Only the two numbers of the exempt level can be changed, and both default to zero.
  steps:
    - update: PriorityLevelConfiguration/exempt
      dry: true
      steps:
        - with: {spec.exempt: {nominalConcurrencyShares: 7, lendablePercent: 100}}
          has: {spec.exempt: {nominalConcurrencyShares: 7, lendablePercent: 100}}
          cites: "03737ae427 631d46db9a"
        - with: {spec: {type: Limited, exempt: null, limited: {limitResponse: {type: Reject}}}}
          invalid: spec
          cites: "03737ae427"
        - {with: {spec.limited: {limitResponse: {type: Reject}}}, invalid: spec, cites: "e8dcf8f287"}
        - with: {spec.exempt: {nominalConcurrencyShares: null, lendablePercent: null}}
          has: {spec.exempt: {nominalConcurrencyShares: 0, lendablePercent: 0}}
          cites: "31c7c81fe1 0922f7861c 5f55c022e1"
        - {each: [-1, 101], with: {spec.exempt.lendablePercent: "${item}"}, invalid: spec.exempt.lendablePercent, cites: "0922f7861c"}
- id: documented/flow-control-fields/mandatory-specs
  then: The mandatory objects cannot be created or updated with another spec.
  steps:
    - dry: true
      cites: "9e82daf5f0"
      steps:
        - each: [exempt, catch-all]
          steps:
            - {update: "FlowSchema/${item}", status: 200}
            - {update: "FlowSchema/${item}", with: {spec.priorityLevelConfiguration.name: global-default}, invalid: spec}
            - {create: "FlowSchema/${item}", from: *schema, invalid: spec}
        - {update: PriorityLevelConfiguration/catch-all, status: 200}
        - {update: PriorityLevelConfiguration/catch-all, with: {spec.limited.nominalConcurrencyShares: 6}, invalid: spec}
        - create: PriorityLevelConfiguration/catch-all
          from: {spec: {type: Limited, limited: {limitResponse: {type: Queue, queuing: {}}}}}
          invalid: spec
- id: documented/flow-control-fields/condition-types
  then: A condition of a FlowSchema or of a priority level needs a type.
  steps:
    - {create: "FlowSchema/${own}", from: *schema}
    - create: PriorityLevelConfiguration/${own}
      from: {spec: {type: Limited, limited: {nominalConcurrencyShares: 0, limitResponse: {type: Reject}}}}
    - each: [FlowSchema, PriorityLevelConfiguration]
      update: ${item}/${own}/status
      dry: true
      cites: "f5f88fd479 210e6e15cf"
      steps:
        - {with: {status.conditions: [{type: Example, status: "True"}]}, status: 200}
        - {with: {status.conditions: [{status: "True"}]}, invalid: status.conditions}
- id: documented/flow-control-fields/suggested-objects-can-change
  then: Unlike the mandatory objects, the suggested ones accept another spec, and further ones can be added.
  steps:
    - dry: true
      cites: "c817049e9f"
      steps:
        - {update: FlowSchema/global-default, with: {spec.matchingPrecedence: 9901}, has: {spec.matchingPrecedence: 9901}}
        - {update: PriorityLevelConfiguration/global-default, with: &shares {spec.limited.nominalConcurrencyShares: 21}, has: *shares}
        - {create: "FlowSchema/${own}", from: *schema, status: 200}
