# The estimated cost of one rule may be 10,000,000, and that of all rules of a schema 100,000,000.
- id: documented/validation-costs/estimates
  then: A CRD is rejected if the worst case of a rule, of a message or of all rules together is estimated to be too expensive.
  steps:
    - create: CustomResourceDefinition
      let: &paths {spec: spec.versions.0.schema.openAPIV3Schema.properties.spec}
      dry: true
      steps:
        - with: {"${spec}.properties.foo": {type: array, items: {type: string}}}
          steps:
            - with: {"${spec}.properties.foo.x-kubernetes-validations": [&contains {rule: "self.all(x, x.contains('a string'))"}]}
              cites: "a2cb6ecaed b7ab3d6ed7"
              steps: &limits
                - {invalid: "*"}
                - {with: {"${spec}.properties.foo": {maxItems: 25, items: {maxLength: 10}}}, status: 200}
            - with:
                "${spec}.properties.foo.x-kubernetes-validations":
                  - {rule: "true", messageExpression: "self.all(x, x.contains('a string')) ? 'a' : 'b'"}
              cites: "c9d015b883"
              steps: *limits
        - with: {"${spec}.properties.foo": {type: object, additionalProperties: {type: string}}}
          cites: "a2cb6ecaed"
          steps:
            - with: {"${spec}.properties.foo.x-kubernetes-validations": [{rule: "self.all(k, self[k].contains('a string'))"}]}
              steps:
                - {invalid: "*"}
                - {with: {"${spec}.properties.foo": {maxProperties: 25, additionalProperties: {maxLength: 10}}}, status: 200}
        - let: {list: {type: array, items: {type: integer}, x-kubernetes-validations: [{rule: "self.all(x, x == 5)"}]}}
          cites: "c6fb81e3eb"
          steps:
            - {with: {"${spec}.properties.foo": "${list}"}, status: 200}
            - {with: {"${spec}.properties.foo": {type: array, items: "${list}"}}, invalid: "*"}
        - each: [[5, 200], [30, 422]]
          with:
            "${spec}.properties.foo": "${list}"
            "${spec}.properties.foo.x-kubernetes-validations": "${lists.range(item[0]).map(i, list['x-kubernetes-validations'][0])}"
          status: ${item[1]}
          cites: "b71a202faf 214b516034"
    - {create: CustomResourceDefinition}
    - update: CustomResourceDefinition/things.${own}.example.com
      with: {"${spec}.properties.foo": {type: array, items: {type: string}, x-kubernetes-validations: [*contains]}}
      invalid: "*"
      cites: "b7ab3d6ed7"

- id: documented/validation-costs/units
  then: The estimate of a rule is multiplied by the number of items, and grows with the lengths of a pattern and of its input.
  steps:
    - create: CustomResourceDefinition
      let: *paths
      dry: true
      with: {"${spec}.properties.foo": {type: array, maxItems: "${item[1]}", items: {type: string, maxLength: "${item[2]}"}}}
      status: ${item[0]}
      steps:
        - each: [[200, 2000, 10000], [422, 3000, 10000]]
          cites: "feeb25147d"
          steps:
            - {with: {"${spec}.properties.foo.x-kubernetes-validations": [*contains]}}
            - {with: {"${spec}.properties.foo.items.x-kubernetes-validations": [{rule: "self.contains('a string')"}]}}
        - let: {short: abcd, long: abcdabcdabcdabcd}
          cites: "5724a62fa1 8f2eb71704"
          steps:
            - each: [[200, 1000, 10000, "${short}"], [422, 1000, 40000, "${short}"], [422, 1000, 10000, "${long}"]]
              steps:
                - {with: {"${spec}.properties.foo.items.x-kubernetes-validations": [{rule: "self.matches('${item[3]}')"}]}}
                - {with: {"${spec}.properties.foo.items.x-kubernetes-validations": [{rule: "self.find('${item[3]}') == ''"}]}}
        - each: [[200, 10000000, 1], [422, 10000001, 1]]
          with: {"${spec}.properties.foo.items.x-kubernetes-validations": [{rule: 1 < 2}]}
          cites: "1c90c73492"

- id: documented/validation-costs/list-literal
  then: A list literal costs 10 units, so a rule with one is affordable for 500,000 items.
  contradicts: "a8db38414f"
  correction: The base cost of a list literal is 10 units. That of a map is 30, and that of a message is 40.
  steps:
    - create: CustomResourceDefinition
      let: *paths
      dry: true
      each: [[200, 500000], [422, 1000000]]
      with:
        ${spec}.properties.foo:
          type: array
          maxItems: "${item[1]}"
          items: {type: integer, x-kubernetes-validations: [{rule: "size([self]) > 0"}]}
      status: ${item[0]}

# Each of these rules costs about 800,000 for 1,000 items of 8,000 bytes. One call may cost 1,000,000, and one object 10,000,000.
- id: documented/validation-costs/runtime-budgets
  then: The rules for one object share a budget, which the same object always exceeds or never.
  steps:
    - &costly
      create: CustomResourceDefinition
      let: {<<: *paths, costly: "self.list.all(i, self.text.contains('a'))"}
      with:
        ${spec}:
          properties:
            list: {type: array, maxItems: 2000, items: {type: integer}}
            text: {type: string, maxLength: 8000}
            times: {type: integer}
          x-kubernetes-validations: >-
            ${[{'rule': 'self.times >= 0', 'messageExpression': costly + " ? 'first' : ''"}, {'rule': 'self.times >= 0', 'message':
            'later'}] +
              lists.range(13).map(i, {'rule': 'self.times <= ' + string(i) + ' || ' + costly})}
    - &large
      create: Thing/a
      dry: true
      let: {thousand: "${lists.range(1000)}"}
      with: {spec: {list: "${thousand}", text: "${thousand.map(i, 'abcdefgh').join()}"}}
      steps:
        - each: [1, 2, 3]
          cites: "cb474d20ea 1fe6b4469d e39f12cd00 1bba14bfb0"
          steps: [{with: {spec.times: 12}, status: 200}, {with: {spec.times: 13}, status: 422}]

- id: documented/validation-costs/costly-message
  then: A message that exceeds its budget at runtime stops the later rules.
  steps:
    - *costly
    - <<: *large
      steps:
        - with: {spec.times: -1}
          status: 422
          cites: "53fc09799b c9d015b883"
          steps:
            - {expect: "self.message.contains('later')"}
            - {with: {spec.list: "${thousand + thousand}"}, expect: "!self.message.contains('later')"}
