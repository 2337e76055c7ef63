- id: documented/validation-rules/examples-with-collections
  then: The example rules for lists, sets and maps accept and reject the objects that their descriptions name.
  steps:
    - let:
        <<: &paths {root: spec.versions.0.schema.openAPIV3Schema, spec: spec.versions.0.schema.openAPIV3Schema.properties.spec}
        names: &names {type: array, maxItems: 5, x-kubernetes-list-type: set, items: &string {type: string, maxLength: 20}}
        table: &table {type: object, maxProperties: 5, additionalProperties: *string}
        rules:
          key: "'Available' in self.stateCounts"
          either: (size(self.list1) == 0) != (size(self.list2) == 0) && (self.list1.size() == 0) != (self.list2.size() == 0)
          widgets: self.widgets.exists(w, w.key == 'x' && w.foo < 10)
          disjoint: self.list1.all(e, !(e in self.list2))
          details: size(self.names) == size(self.details) && self.names.size() == self.details.size() && self.names.all(n, n in
            self.details)
          keys: self.details.all(key, key.matches('^[a-zA-Z]*$'))
          values: self.details.all(key, self.details[key].matches('^[a-zA-Z]*$'))
          primary: size(self.clusters.filter(c, c.name == self.primary)) == 1
          components: self.components['Widget'].priority < 10
          integers: self.values.all(value, value >= 0 && value < 100)
      create: CustomResourceDefinition
      with:
        spec.versions.0.schema.openAPIV3Schema.properties.spec:
          x-kubernetes-validations: &by-row >-
            ${rules.map(k, {'rule': 'self.row != "' + k + '" || (' + rules[k] + ')'})}
          properties:
            {row: *string, primary: *string, list1: *names, list2: *names, names: *names, stateCounts: *table, details: *table,
             widgets: {type: array, maxItems: 5, items: {type: object, properties: {key: *string, foo: &int {type: integer}}}},
             clusters: {type: array, maxItems: 5, items: {type: object, properties: {name: *string}}},
             components: {type: object, additionalProperties: {type: object, properties: {priority: *int}}},
             values: {type: array, maxItems: 5, items: *int}}
    - <<: &rows {create: Thing/a, dry: true, with: {spec: "${item[1]}"}, status: "${item[0]}"}
      steps:
        - {with: {spec.row: key}, each: [[422, {stateCounts: {a: a}}], [200, {stateCounts: {Available: a}}]], cites: "540f9bc688"}
        - with: {spec.row: either}
          each: [[422, {list1: [], list2: []}], [422, {list1: [a], list2: [b]}], [200, {list1: [], list2: [b]}]]
          cites: "372f2ecf7b 58d4160644"
        - with: {spec.row: widgets}
          each: [[422, {widgets: [{key: x, foo: 10}, {key: z, foo: 1}]}], [200, {widgets: [{key: x, foo: 9}]}]]
          cites: "7c45e351db"
        - {with: {spec.row: disjoint}, each: [[422, {list1: [a, b], list2: [b]}], [200, {list1: [a], list2: [b]}]], cites: "91ec5b06eb"}
        - with: {spec.row: details}
          each: [[422, {names: [a], details: {b: b}}], [422, {names: [a], details: {a: a, b: b}}], [200, {names: [a], details: {a: a}}]]
          cites: "93b9f51429 ae409f3cef"
        - {with: {spec.row: keys}, each: [[422, {details: {a1: a}}], [200, {details: {a: a1}}]], cites: "399be08c16"}
        - {with: {spec.row: values}, each: [[422, {details: {a: a1}}], [200, {details: {a1: a}}]], cites: "40e79eb2a1"}
        - with: {spec: {row: primary, primary: a}}
          each: [[422, {clusters: [{name: a}, {name: a}]}], [422, {clusters: []}], [200, {clusters: [{name: a}, {name: b}]}]]
          cites: "3755b79ee0"
        - with: {spec.row: components}
          each: [[422, {components: {Widget: {priority: 10}}}], [200, {components: {Widget: {priority: 9}}}]]
          cites: "2e357bdfbe"
        - with: {spec.row: integers}
          each: [[422, {values: [1, 100]}], [422, {values: [-1]}], [200, {values: [0, 99]}]]
          cites: "bf91078776"

- id: documented/validation-rules/examples-with-scalars
  then: The example rules for numbers, strings and times accept and reject the objects that their descriptions name.
  steps:
    - let:
        <<: *paths
        rules:
          replicas: self.minReplicas <= self.replicas && self.replicas <= self.maxReplicas
          expired: has(self.expired) && self.created + self.ttl < self.expired
          health: self.health.startsWith('ok')
          nothing: self.list[0] == null && type(self.list[0]) == null_type
      create: CustomResourceDefinition
      with:
        ${spec}:
          x-kubernetes-validations: *by-row
          properties:
            {row: *string, health: *string, minReplicas: *int, replicas: *int, maxReplicas: *int, ttl: {type: string, format: duration},
             created: &time {type: string, format: date-time}, expired: *time,
             list: {type: array, items: {x-kubernetes-int-or-string: true, nullable: true}},
             exact: {x-kubernetes-int-or-string: true, x-kubernetes-validations: [{rule: "type(self) == string ? self == '99%' : self
               == 42"}]},
             union: {x-kubernetes-int-or-string: true, x-kubernetes-validations: [{rule: "self < 100 || self == '50%'"}]}}
    - <<: *rows
      steps:
        - with: {spec: {row: replicas, minReplicas: 1, maxReplicas: 2}}
          each: [[422, {replicas: 0}], [422, {replicas: 3}], [200, {replicas: 2}]]
          cites: "d10473b982"
        - with: {spec: {row: expired, created: "2020-01-01T00:00:00Z", expired: "2020-01-02T00:00:00Z"}}
          each: [[422, {ttl: 25h}], [200, {ttl: 23h}]]
          cites: "707d5e5940"
        - {with: {spec.row: health}, each: [[422, {health: not ok}], [200, {health: okay}]], cites: "5c4f5a74af"}
        - {with: {spec.row: nothing}, each: [[422, {list: [1]}], [200, {list: [null]}]], cites: "09ce19d6b2"}
        - with: {spec.row: none}
          steps:
            - {each: [[200, {exact: 42}], [200, {exact: 99%}], [422, {exact: 99}], [422, {exact: 42%}]], cites: "4e1e50099e"}
            - {each: [[200, {union: 50}], [200, {union: 50%}], [422, {union: 100}]], cites: "6af3058e94"}

- id: documented/validation-rules/faulty-examples
  then: Three of the example rules do not compile.
  contradicts: "1a37fb6bd4 3dcf2c0456 f99e669900"
  correction: >
    These examples do not compile. One has = in place of ==, one indexes self in place of self.map1, and one calls has() on a list,
    where the operator "in" is meant.
  steps:
    - create: CustomResourceDefinition
      let: *paths
      dry: true
      with:
        ${spec}.properties:
          map1: *table
          envars: {type: array, maxItems: 5, items: {type: object, properties: {name: *string, value: *string}}}
      each:
        - ["self.envars.filter(e, e.name = 'A').all(e, e.value == 'a')", "self.envars.filter(e, e.name == 'A').all(e, e.value == 'a')"]
        - ["!('A' in self.map1) || self['A'].matches('^a$')", "!('A' in self.map1) || self.map1['A'].matches('^a$')"]
        - ["['NewCase'].has('a')", "'a' in ['NewCase']"]
      steps:
        - {with: {"${spec}.x-kubernetes-validations": [{rule: "${item[0]}"}]}, invalid: "*"}
        - {with: {"${spec}.x-kubernetes-validations": [{rule: "${item[1]}"}]}}

- id: documented/validation-rules/identifying-fields
  then: Rules at the root and on embedded resources read the version, the kind and the names, but no other metadata.
  steps:
    - create: CustomResourceDefinition
      let: *paths
      with:
        ${root}:
          x-kubernetes-validations:
            - rule: self.apiVersion.endsWith('/v1') && self.kind == 'Thing' && self.metadata.generateName == 'g'
            - rule: self.metadata.name.startsWith(self.prefix)
            - rule: self.prefix != '' || self.metadata.name == 'singleton'
          properties:
            prefix: *string
            spec:
              x-kubernetes-embedded-resource: true
              x-kubernetes-validations:
                - rule: self.apiVersion == 'v1' && self.kind == 'Pod' && self.metadata.name == 'a' && self.metadata.generateName == 'g'
    - create: Thing/ab
      dry: true
      with: {prefix: a, metadata.generateName: g, spec: {apiVersion: v1, kind: Pod, metadata: {name: a, generateName: g}}}
      cites: "04a369d2c0 f130ef98fd abcea3edc2"
      steps:
        - {status: 200}
        - {with: {metadata.generateName: h}, status: 422}
        - {with: {prefix: b}, status: 422, cites: "57b16ce839"}
        - each: [{spec.apiVersion: v2}, {spec.kind: Node}, {spec.metadata.name: b}, {spec.metadata.generateName: h}]
          with: ${item}
          invalid: spec
          cites: "04a369d2c0 f130ef98fd ff4552092b"
        - each: [[singleton, 200], [other, 422]]
          with: {prefix: "", metadata.name: "${item[0]}"}
          status: "${item[1]}"
          cites: "a6b38af4cc"
    - each: ["${root}", "${spec}"]
      let: {node: "${item}"}
      update: CustomResourceDefinition/things.${own}.example.com
      dry: true
      with: {"${node}.x-kubernetes-validations": [{rule: "has(self.metadata.${item})"}]}
      cites: "d5a65bf25b 1d06fb3b39"
      steps: [{each: [name], status: 200}, {each: [labels, annotations, uid, creationTimestamp, __namespace__], invalid: "*"}]

- id: documented/validation-rules/inaccessible-fields
  then: A rule can refer neither to unknown fields, nor to values of an unknown type, nor to oddly named fields, nor to other objects.
  steps:
    - create: CustomResourceDefinition
      let: *paths
      dry: true
      with:
        ${spec}:
          x-kubernetes-validations: [{rule: "${item}"}]
          properties:
            known: *int
            any: &any {x-kubernetes-preserve-unknown-fields: true}
            list: {type: array, items: *any}
            map: {type: object, additionalProperties: *any}
            1a: *int
            a b: *int
      invalid: "*"
      steps:
        - {each: [has(self.unknown)], cites: "d3e3bb9fa9 6f13d12339 faa29e1494"}
        - {each: [has(self.any)], cites: "6f13d12339 cfd2472574"}
        - {each: [has(self.list)], cites: "5c2397642a"}
        - {each: [has(self.map)], cites: "ba01f3da84"}
        - {each: [has(self.1a), "self['1a'] == 1", "self['a b'] == 1"], cites: "56b8bfa8d7 1eabada140"}
        - {each: [has(object.spec), has(params.spec), has(request.name), has(namespaceObject.spec)], cites: "8f885aeb7f"}
    - create: CustomResourceDefinition
      dry: true
      with: {"${spec}": {x-kubernetes-validations: [{rule: has(self.known)}], properties: {known: *int, any: *any, 1a: *int, a b: *int}}}

- id: documented/validation-rules/escaping
  then: A rule reaches properties with dots, dashes, slashes, double underscores and reserved words through their escaped names.
  steps:
    - let:
        <<: *paths
        words:
          - "true"
          - "false"
          - "null"
          - in
          - as
          - break
          - const
          - continue
          - else
          - for
          - function
          - if
          - import
          - let
          - loop
          - package
          - namespace
          - return
        signs: {a__b: a__underscores__b, a.b: a__dot__b, a-b: a__dash__b, a/b: a__slash__b}
    - create: CustomResourceDefinition
      with:
        ${spec}:
          properties: >-
            ${(words + signs.map(k, k)).transformMapEntry(i, name, {name: {'type': 'integer'}})}
          x-kubernetes-validations: >-
            ${(words.map(w, '__' + w + '__') + signs.map(k, signs[k])).map(e, {'rule': '!has(self.' + e + ') || self.' + e + ' == 1'})}
    - create: Thing/a
      dry: true
      steps:
        - each: ${words}
          cites: "16cd71754e 41029efbad 58cb904dd8"
          steps: &escaped [{with: {spec: {"${item}": 1}}, status: 200}, {with: {spec: {"${item}": 2}}, invalid: spec}]
        - {each: "${signs.map(k, k)}", cites: "16cd71754e", steps: *escaped}

- id: documented/validation-rules/types
  then: An object with properties is a message and not a map, and a string with the format of a date and time is a timestamp.
  steps:
    - create: CustomResourceDefinition
      let: *paths
      with:
        ${spec}: {x-kubernetes-preserve-unknown-fields: null, properties: {a: *int, map: *table, time: *time}}
      dry: true
      steps:
        - {with: {"${spec}.x-kubernetes-validations": [{rule: "self.a == 1 && self.map['a'] == 'a'"}]}, status: 200}
        - {each: ["self['a'] == 1", size(self) == 1], with: {"${spec}.x-kubernetes-validations": [{rule: "${item}"}]}, invalid: "*"}
        - {with: {"${spec}.x-kubernetes-validations": [{rule: self.time > timestamp(0)}]}}

- id: documented/validation-rules/datetime-is-a-string
  then: Only the format date-time makes a string a timestamp.
  contradicts: "f570bf542c"
  correction: The format must be spelled date-time. With the format datetime, the value is a string in CEL.
  steps:
    - create: CustomResourceDefinition
      let: *paths
      dry: true
      with: {"${spec}.properties.time": {type: string, x-kubernetes-validations: [{rule: self > timestamp(0)}]}}
      steps: [{with: {"${spec}.properties.time.format": date-time}}, {with: {"${spec}.properties.time.format": datetime}, invalid: "*"}]

- id: documented/validation-rules/computed-messages
  then: A computed message is a string over the rule's variables. The static one replaces it if it fails, is blank or has several lines.
  steps:
    - create: CustomResourceDefinition
      let: *paths
      with:
        ${spec}:
          properties: {text: *string, bad: {type: boolean}}
          x-kubernetes-validations: [{rule: "!self.bad || oldSelf.bad", message: static, messageExpression: oldSelf.text + self.text}]
    - {create: Thing/a, with: {spec: {text: "", bad: false}}}
    - update: Thing/a
      dry: true
      with: {spec.bad: true}
      invalid: spec
      steps:
        - {with: {spec.text: computed}, expect: "self.message.endsWith('computed')", cites: "8b6ec4f2cc"}
        - {with: {spec.text: null}, expect: "self.message.endsWith('static')"}
        - {each: ["", "  ", "a\nb"], with: {spec.text: "${item}"}, expect: "self.message.endsWith('static')"}
    - update: CustomResourceDefinition/things.${own}.example.com
      with: {"${spec}.x-kubernetes-validations.0.messageExpression": self.bad}
      invalid: "*"
      cites: "8b6ec4f2cc"

- id: documented/validation-rules/name-in-a-format
  then: A rule can demand that the name of an object has a named format.
  since: "1.37"  # 1.34 rejects this rule for its estimated cost
  steps:
    - create: CustomResourceDefinition
      let: *paths
      with:
        ${root}.x-kubernetes-validations:
          - rule: "!format.dns1123Label().validate(self.metadata.name).hasValue()"
    - {create: Thing/a, dry: true}
    - {create: Thing/a.b, dry: true, invalid: "*", cites: "6ebb6a69bb"}

- id: documented/validation-rules/message-from-a-format
  then: A CRD cannot have a message that joins the errors of a format.
  since: "1.37"
  contradicts: "e80ae0f37b"
  correction: A CRD with this messageExpression is rejected for its estimated cost, because the length of the list of errors is unknown.
  steps:
    - create: CustomResourceDefinition
      let: *paths
      dry: true
      with:
        ${root}.properties.metadata: {type: object, properties: {name: *string}}
        ${root}.x-kubernetes-validations: [{rule: self.metadata.name == 'a', messageExpression: "${message}"}]
      steps:
        - {let: {message: "format.dns1123Label().validate(self.metadata.name).hasValue() ? 'a' : 'b'"}}
        - {let: {message: 'format.dns1123Label().validate(self.metadata.name).orValue([]).join("\n")'}, invalid: "*"}

- id: documented/validation-rules/reasons-do-not-change-the-code
  then: The reason of a rule is the reason of its cause, and FieldValueInvalid by default. The status is always 422.
  contradicts: "183e77a543 2b00f7b77e e7befa160f"
  correction: >
    The status code is 422 whatever the reason, which appears only in the causes. The default is FieldValueInvalid, and a CRD with an
    unknown reason is rejected.
  steps:
    - create: CustomResourceDefinition
      let: *paths
      with:
        ${spec}: {properties: {a: *int}, x-kubernetes-validations: [{rule: self.a != 1, reason: FieldValueForbidden}, {rule: self.a != 2}]}
      steps: [{dry: true, with: {"${spec}.x-kubernetes-validations.0.reason": Other}, invalid: "*"}, {status: 200}]
    - each: [[1, FieldValueForbidden], [2, FieldValueInvalid]]
      create: Thing/a
      with: {spec.a: "${item[0]}"}
      status: 422
      has: {details.causes.0.reason: "${item[1]}"}

- id: documented/validation-rules/field-paths
  then: The path of a rule names an existing field below it, with brackets for special names and without indexes, and appears in the cause.
  steps:
    - create: CustomResourceDefinition
      let:
        <<: *paths
        paths: [.testMap.foo, .testList1, .testList2, ".testMap['foo.34$']"]
      with:
        ${spec}:
          properties: {row: *int, testList1: *names, testList2: *names, testMap: {type: object, properties: {foo: *int, foo.34$: *int}}}
          x-kubernetes-validations: "${lists.range(4).map(i, {'rule': 'self.row != ' + string(i), 'fieldPath': paths[i]})}"
    - create: Thing/a
      dry: true
      steps:
        - {with: {spec.row: 0}, invalid: spec.testMap.foo, cites: "8a0ecd1d5f 4996a567fc"}
        - {each: [1, 2], with: {spec.row: "${item}"}, invalid: "spec.testList${item}", cites: "8a0ecd1d5f 1ce4ef775a 5fb0bc8ce8"}
        - {with: {spec.row: 3}, invalid: spec.testMap, expect: "self.details.causes[0].field.contains('foo.34$')", cites: "cd89a48a81"}
    - each: [testMap, .spec.testMap, .absent, ".testList1[0]"]
      update: CustomResourceDefinition/things.${own}.example.com
      dry: true
      with: {"${spec}.x-kubernetes-validations.0.fieldPath": "${item}"}
      invalid: "*"
      cites: "8a0ecd1d5f 4996a567fc"

- id: documented/validation-rules/transitions
  then: Transition rules restrict changes of a value. Only a rule on the parent sees that a field is added or removed.
  steps:
    - create: CustomResourceDefinition
      let: *paths
      with:
        ${spec}:
          x-kubernetes-validations: [{rule: self.foo == oldSelf.foo}, {rule: "!has(oldSelf.field) || has(self.field)"}]
          properties:
            foo: *int
            field: *int
            set: &fixed {type: integer, x-kubernetes-validations: [{rule: self == oldSelf}]}
            unset: *fixed
            bar: {<<: *string, x-kubernetes-validations: [{rule: oldSelf != 'bar' || self == 'bar'}]}
            state: {<<: *string, x-kubernetes-validations: [{rule: "oldSelf != 'X' || self in ['A', 'B']"}]}
    - {create: Thing/a, with: {spec: {foo: 1, field: 1, set: 1, bar: bar}}}
    - {create: Thing/b, with: {spec: {foo: 1, bar: other, state: X}}}
    - update: Thing/a
      dry: true
      with: {spec: "${item[1]}"}
      status: ${item[0]}
      steps:
        - {each: [[422, {foo: 2}], [200, {field: 2}]], cites: "607d0cccc9"}
        - {each: [[422, {field: null}]], cites: "df05ef6f13 27e835f925"}
        - {each: [[422, {set: 2}], [200, {set: null}], [200, {unset: 1}]], cites: "4ad0dfbce6"}
        - {each: [[422, {bar: other}]], cites: "27e835f925"}
        - {update: Thing/b, each: [[200, {state: A, bar: bar, field: 1}]], cites: "27e835f925"}
        - {update: Thing/b, each: [[200, {state: A}], [200, {state: B}], [422, {state: Z}]], cites: "1523e9ca1d"}
    - update: CustomResourceDefinition/things.${own}.example.com
      dry: true
      with: {"${spec}.properties.list": {type: array, maxItems: 5, items: {type: object, required: [k], properties: {k: *int, v: *fixed}}}}
      cites: "c8207bbb97"
      steps:
        - {invalid: "*"}
        - {with: {"${spec}.properties.list": {x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [k]}}, status: 200}

- id: documented/validation-rules/append-only-example-is-reversed
  then: The example rule for a set that may only grow in fact lets it only shrink.
  contradicts: "da957447b7"
  correction: This rule forbids additions and allows removals. For a set that may only grow, write oldSelf.all(element, element in self).
  steps:
    - create: CustomResourceDefinition
      let: *paths
      with: {"${spec}.properties.set": {<<: *names, x-kubernetes-validations: [{rule: "self.all(element, element in oldSelf)"}]}}
    - {create: Thing/a, with: {spec.set: [a, b]}}
    - {update: Thing/a, with: {spec.set: [a, b, c]}, invalid: spec.set}
    - {update: Thing/a, with: {spec.set: [a]}}

- id: documented/validation-rules/optional-old-self
  then: A rule with an optional old value lets an object that was already invalid keep any value, and holds a valid one to the new limit.
  steps:
    - {create: CustomResourceDefinition, let: *paths, with: {"${spec}.properties": {foo: *string, list: *names}}}
    - {create: Thing/invalid, with: {spec: {foo: a, list: [a, b]}}}
    - {create: Thing/valid, with: {spec: {foo: foo, list: [a, b, c, d]}}}
    - update: CustomResourceDefinition/things.${own}.example.com
      with:
        ${spec}.x-kubernetes-validations:
          - {rule: 'self.foo == "foo" || (oldSelf.hasValue() && oldSelf.value().foo != "foo")', optionalOldSelf: true}
        ${spec}.properties.list.x-kubernetes-validations:
          - {rule: "oldSelf.optMap(o, o.size()).orValue(0) < 4 || self.size() >= 4", optionalOldSelf: true}
    - dry: true
      wait: true
      steps:
        - {create: Thing/new, with: {spec.foo: b}, invalid: spec, cites: "dbbfe25f02"}
        - {update: Thing/valid, with: {spec.foo: b}, invalid: spec, cites: "dbbfe25f02 292c4f176d"}
        - {update: Thing/invalid, with: {spec.foo: b}, status: 200, cites: "dbbfe25f02 12bcd6c292"}
        - {update: Thing/valid, with: {spec.list: [a, b, c]}, invalid: spec.list, cites: "a5296212c1"}
        - {update: Thing/invalid, with: {spec.list: [a]}, status: 200, cites: "a5296212c1"}
