- id: documented/webhook-configurations/required-fields
  then: A webhook of either kind needs a qualified and unique name, a client configuration and a review version that the server knows.
  steps:
    - &either
      each: [Mutating, Validating]
      let: {kind: "${item}"}
      create: ${kind}WebhookConfiguration/${own}
      dry: true
      from:
        webhooks:
          - &hook
            name: a.example.com
            clientConfig: {service: {namespace: "${ns}", name: hook}}
            rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [configmaps]}]
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
            sideEffects: None
            admissionReviewVersions: [v1]
      steps:
        - {status: 200}
        - {with: {webhooks.0.name: null}, invalid: "webhooks[0].name", cites: "402992b9ed f4e4118304"}
        - {each: [a, A_.example.com], with: {webhooks.0.name: "${item}"}, invalid: "webhooks[0].name", cites: "df726200ac 659d91c79c"}
        - {with: {webhooks.1: {<<: *hook, name: b.example.com}}}
        - {with: {webhooks.1: *hook}, invalid: "webhooks[1].name", cites: "45a53b9414"}
        - {with: {webhooks.0.clientConfig: null}, invalid: "webhooks[0].clientConfig", cites: "de82118688 bdbf845739"}
        - {with: {webhooks.0.admissionReviewVersions: null}, invalid: "webhooks[0].admissionReviewVersions", cites: "b479867131"}
        - cites: "4d20042a46 92a861e75a 98cc0dcb72 120aa709b1"
          steps:
            - {with: {webhooks.0.admissionReviewVersions: [v98, v1]}, status: 200}
            - {with: {webhooks.0.admissionReviewVersions: [v98, v99]}, invalid: "webhooks[0].admissionReviewVersions"}
        - cites: "d517ae84b2"
          steps:
            - {with: {metadata.name: "${own}.example.com"}, status: 200}
            - each: [_a, A, ":a", "-", "${lists.range(127).map(i, '.a').join()}"]
              with: {metadata.name: "${own}${item}"}
              invalid: metadata.name

- id: documented/webhook-configurations/defaults
  then: A webhook fails closed, matches equivalent versions and all labels, and uses port 443 and ten seconds, unless it says otherwise.
  steps:
    - <<: *either
      with: {webhooks.0.namespaceSelector: null}
      steps:
        - {has: {webhooks.0.failurePolicy: Fail}, cites: "3ae90cfc29"}
        - {has: {webhooks.0.matchPolicy: Equivalent}, cites: "a9f705c943"}
        - {has: {webhooks.0.timeoutSeconds: 10}, cites: "7e974141c9"}
        - {has: {webhooks.0.clientConfig.service.port: 443}, cites: "fbebb5b778 e0e0b4ac1b"}
        - {expect: "self.webhooks[0].objectSelector == {}", cites: "dde90d9959 c36b0716fc"}
        - {expect: "self.webhooks[0].namespaceSelector == {}", cites: "54bfcc4b58 9cc2fe799d"}

- id: documented/webhook-configurations/allowed-values
  then: The policies, side effects, timeout and match conditions of a webhook accept only their documented values.
  steps:
    - <<: *either
      steps:
        - cites: "ae9e2cd92d ad9e360bc8"
          steps:
            - {each: [Ignore, Fail], with: {webhooks.0.failurePolicy: "${item}"}, status: 200}
            - {each: [Retry, fail], with: {webhooks.0.failurePolicy: "${item}"}, invalid: "webhooks[0].failurePolicy"}
        - cites: "52878c1c0c fb3485c722 33a1abcd5f"
          steps:
            - {each: [Exact, Equivalent], with: {webhooks.0.matchPolicy: "${item}"}, status: 200}
            - {each: [Similar, exact], with: {webhooks.0.matchPolicy: "${item}"}, invalid: "webhooks[0].matchPolicy"}
        - cites: "acb9673409 45d1e534e6"
          steps:
            - {each: [None, NoneOnDryRun], with: {webhooks.0.sideEffects: "${item}"}, status: 200}
            - {each: [Some, Unknown, Other], with: {webhooks.0.sideEffects: "${item}"}, invalid: "webhooks[0].sideEffects"}
        - cites: "f7c55e25ba a1d53bed51 51eabdfda5"
          steps:
            - {each: [1, 30], with: {webhooks.0.timeoutSeconds: "${item}"}, status: 200}
            - {each: [-1, 0, 31], with: {webhooks.0.timeoutSeconds: "${item}"}, invalid: "webhooks[0].timeoutSeconds"}
        - if: kind == 'Mutating'
          cites: "f4fc67550c 5246a9ea99"
          steps:
            - {each: [Never, IfNeeded], with: {webhooks.0.reinvocationPolicy: "${item}"}, status: 200}
            - {with: {webhooks.0.reinvocationPolicy: Always}, invalid: "webhooks[0].reinvocationPolicy"}
        - with: {webhooks.0.matchConditions: "${lists.range(64).map(i, {'name': 'c' + string(i), 'expression': 'true'})}"}
          cites: "5204503c4e c43df91cea b80ce70f0d"
          steps:
            - {status: 200}
            - {with: {webhooks.0.matchConditions.64: {name: last, expression: "true"}}, invalid: "webhooks[0].matchConditions"}

- id: documented/webhook-configurations/match-condition-fields
  then: A match condition needs a qualified name and a boolean expression, and a strategic patch merges conditions by their names.
  steps:
    - <<: *either
      with: {webhooks.0.matchConditions: [{name: a, expression: "true"}]}
      steps:
        - each: [MyName, my.name, 123-abc, a_b, example.com/MyName]
          with: {webhooks.0.matchConditions.0.name: "${item}"}
          status: 200
          cites: "57be3fae6f"
        - invalid: webhooks[0].matchConditions[0]
          steps:
            - {each: [-a, a., a b, A_/a, a/b/c], with: {webhooks.0.matchConditions.0.name: "${item}"}, cites: "57be3fae6f"}
            - {with: {webhooks.0.matchConditions.0.name: null}, cites: "e796dc132f"}
            - {with: {webhooks.0.matchConditions.0.expression: null}, cites: "3553cad269"}
            - {each: ["1", "'true'"], with: {webhooks.0.matchConditions.0.expression: "${item}"}, cites: "6515248cb0"}
    - create: ValidatingWebhookConfiguration/${own}
      from: {webhooks: [{<<: *hook, matchConditions: [{name: a, expression: "false"}, {name: b, expression: "true"}]}]}
    - patch: ValidatingWebhookConfiguration/${own}
      type: strategic
      body: {webhooks: [{name: a.example.com, matchConditions: [{name: b, expression: 1 == 2}]}]}
      has: {webhooks.0.matchConditions.a.expression: "false", webhooks.0.matchConditions.b.expression: 1 == 2}
      expect: size(self.webhooks[0].matchConditions) == 2

- id: documented/webhook-configurations/rules
  then: Each list of a rule is required, a wildcard stands alone, and the scope is one of three values.
  steps:
    - <<: *either
      steps:
        - each: [apiGroups, apiVersions, operations, resources]
          with: {"webhooks.0.rules.0.${item}": null}
          invalid: webhooks[0].rules[0].${item}
          cites: "85f0fdb398 b46610afc9 2ddb07ae0e afcee4c3ce"
        - each: [[apiGroups, apps], [apiVersions, v1], [operations, CREATE]]
          cites: "825c28130c f335b3eccf d5a890752f"
          steps:
            - {with: {"webhooks.0.rules.0.${item[0]}": ["*"]}, status: 200}
            - {with: {"webhooks.0.rules.0.${item[0]}": ["*", "${item[1]}"]}, invalid: "webhooks[0].rules[0].${item[0]}"}
            - {with: {"webhooks.0.rules.0.${item[0]}": ["${item[1]}", "*"]}, invalid: "webhooks[0].rules[0].${item[0]}"}
        - cites: "14b281a89a"
          steps:
            - {each: [Cluster, Namespaced, "*"], with: {webhooks.0.rules.0.scope: "${item}"}, status: 200}
            - {each: [All, cluster], with: {webhooks.0.rules.0.scope: "${item}"}, invalid: "webhooks[0].rules[0].scope"}

- id: documented/webhook-configurations/overlap-depends-on-order
  then: Overlapping resources in a rule are rejected if the wildcard comes first, and mostly accepted if it comes last.
  contradicts: "0c246d27e6"
  correction: Except for "*/*", validation finds an overlap only if the wildcard precedes the resource that it covers.
  bundled: rejects overlapping resources in any order
  steps:
    - <<: *either
      steps:
        - each: [["*", pods], [pods/*, pods/log], ["*/scale", deployments/scale]]
          steps:
            - {with: {webhooks.0.rules.0.resources: "${item}"}, invalid: "webhooks[0].rules[0].resources"}
            - {with: {webhooks.0.rules.0.resources: ["${item[1]}", "${item[0]}"]}}
        - {with: {webhooks.0.rules.0.resources: [pods, "*/*"]}, invalid: "webhooks[0].rules[0].resources"}

- id: documented/webhook-configurations/rules-are-optional
  then: A webhook without rules is valid.
  contradicts: "d51276564c"
  correction: The list of rules is optional. A webhook without any is accepted, and matches no request.
  steps:
    - {<<: *either, steps: [{with: {webhooks.0.rules: null}, has: {webhooks.0.rules: null}}]}

# These are dry runs, so nothing contacts the addresses.
- id: documented/webhook-configurations/client-configuration
  then: A webhook has either a complete Service reference or an HTTPS URL without credentials, query and fragment.
  steps:
    - <<: *either
      let: {kind: "${item}", host: "hook.${ns}.svc"}
      steps:
        - invalid: webhooks[0].clientConfig
          steps:
            - {with: {webhooks.0.clientConfig.service.name: null}, cites: "401e34069e 8419fedb50"}
            - {with: {webhooks.0.clientConfig.service.namespace: null}, cites: "b8928a0b26 8419fedb50"}
            - {each: [-1, 0, 65536], with: {webhooks.0.clientConfig.service.port: "${item}"}, cites: "e3e63c324e"}
            - {with: {webhooks.0.clientConfig.url: "https://${host}"}, cites: "815e25c06c"}
            - {with: {webhooks.0.clientConfig.service: null}, cites: "815e25c06c"}
        - {each: [1, 65535], with: {webhooks.0.clientConfig.service.port: "${item}"}, status: 200, cites: "e3e63c324e"}
        - with: {webhooks.0.clientConfig.service: null}
          steps:
            - each: ["", /, ":8443/a/b", "/A_b~c/%20;x=1,y@z"]
              with: {webhooks.0.clientConfig.url: "https://${host}${item}"}
              status: 200
              cites: "47714ba9f4"
            - invalid: webhooks[0].clientConfig.url
              steps:
                - {each: ["http://", "ftp://", ""], with: {webhooks.0.clientConfig.url: "${item}${host}"}, cites: "3990c15f9d 646f59d03d"}
                - {each: [a@, "a:b@"], with: {webhooks.0.clientConfig.url: "https://${item}${host}"}, cites: "3aba66ab88 982053b5ba"}
                - {each: ["#a", "?a=b"], with: {webhooks.0.clientConfig.url: "https://${host}/${item}"}, cites: "454fad1d05 9299f61764"}
