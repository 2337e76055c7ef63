# What the schema of a custom kind does with its objects.

- name: values
  spec:
    type: object
    properties:
      int: {type: integer, minimum: 1, maximum: 10, exclusiveMaximum: true, multipleOf: 2}
      least: {type: number, minimum: 0.5}
      int32: {type: integer, format: int32}
      number: {type: number, minimum: 0.5, multipleOf: 0.1}
      text: {type: string, minLength: 2, maxLength: 3, pattern: ^a}
      one: {type: string, maxLength: 1}
      flag: {type: boolean}
      choice: {type: integer, enum: [2, 1]}
      maybe: {type: string, nullable: true, enum: [a]}
      port: {x-kubernetes-int-or-string: true, pattern: "%$"}
      list: {type: array, minItems: 1, maxItems: 1, items: {type: string}}
      map: {type: object, minProperties: 1, maxProperties: 2, additionalProperties: {type: integer}}
      closed: {type: object, additionalProperties: false}
      set: {type: array, x-kubernetes-list-type: set, items: {type: string}}
      keyed: {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [a, b], items: {type: object, required: [a], properties: {a: {type: string}, b: {type: integer, default: 1}}}}
      either: {type: object, properties: {a: {type: integer}, b: {type: integer}}, oneOf: [{required: [a]}, {required: [b]}]}
      any: {type: integer, anyOf: [{minimum: 5}, {maximum: 1}], allOf: [{multipleOf: 2}, {maximum: 10}], not: {enum: [6]}}
  objects:
    - {int: 2, number: 0.7, text: aä, flag: false, choice: 1, port: 1}
    - {int: 0, number: 0.25}
    - {int: 11}
    - {least: 0}
    - {int: 2.5}
    - {int: 4.0, number: 1}
    - {int: "2", number: "1", text: 1, flag: 0, list: {}, map: [], port: true}
    - {int32: 3000000000}
    - {int32: 1.5}
    - {int32: a}
    - {text: b}
    - {text: bbbb, one: ab}
    - {text: bb, port: "5"}
    - {choice: 3}
    - {maybe: null}
    - {int: null, list: null, map: {a: null, b: 1}}
    - {list: [], map: {}}
    - {list: [a, null], map: {a: 1, b: 2, c.d: x}}
    - {closed: {a: 1}}
    - {set: [a, b, a, a], keyed: [{a: x}, {a: x, b: 1}, {a: x, b: 2}]}
    - {keyed: [{b: 1}]}
    - {either: {}}
    - {either: {a: 1, b: 1}}
    - {any: 3}
    - {any: 6}
    - {any: 11}

- name: formats
  spec:
    type: object
    properties:
      bsonobjectid: {type: array, items: {type: string, format: bsonobjectid}}
      byte: {type: array, items: {type: string, format: byte}}
      cidr: {type: array, items: {type: string, format: cidr}}
      creditcard: {type: array, items: {type: string, format: creditcard}}
      date: {type: array, items: {type: string, format: date}}
      date-time: {type: array, items: {type: string, format: date-time}}
      duration: {type: array, items: {type: string, format: duration}}
      email: {type: array, items: {type: string, format: email}}
      hexcolor: {type: array, items: {type: string, format: hexcolor}}
      hostname: {type: array, items: {type: string, format: hostname}}
      ipv4: {type: array, items: {type: string, format: ipv4}}
      ipv6: {type: array, items: {type: string, format: ipv6}}
      isbn: {type: array, items: {type: string, format: isbn}}
      mac: {type: array, items: {type: string, format: mac}}
      rgbcolor: {type: array, items: {type: string, format: rgbcolor}}
      ssn: {type: array, items: {type: string, format: ssn}}
      uri: {type: array, items: {type: string, format: uri}}
      uuid: {type: array, items: {type: string, format: uuid}}
      uuid4: {type: array, items: {type: string, format: uuid4}}
  objects:
    - bsonobjectid: [507f1f77bcf86cd799439011, 507f]
    - byte: [YQ==, YQ, "", "a-_b"]
    - cidr: [10.0.0.1/8, 010.0.0.0/8, 10.0.0.0/33, "::1/128", 10.0.0.0]
    - creditcard: [4111 1111 1111 1111, 4111 1111 1111 1112]
    - date: ["2024-02-29", "2023-02-29", "2024-1-1"]
    - date-time: ["2024-01-01T00:00:00Z", "2024-01-01t00:00:00.5+01:00", "2024-01-01T24:00:00Z", "2024-01-01T00:00:00", "2024-01-01"]
    - duration: [1h30m, 3 days, 2w, "5", soon, -1s, 1 fortnight]
    - email: [a@example.com, A B <a@example.com>, a@b, a, a@, a..b@example.com]
    - hexcolor: ["#fff", a0b1c2, "#ffff"]
    - hostname: [a, a-b, ab-c, example.com, a.b, a-.com, -a.com, 1.2.3.4, bücher.example, a_b.com]
    - ipv4: [1.2.3.4, 01.2.3.4, 1.2.3.256, "::ffff:1.2.3.4", "::1"]
    - ipv6: ["::1", "::ffff:1.2.3.4", 1.2.3.4, "fe80::1%a"]
    - isbn: ["0321751043", 978-0321751041, "0321751044"]
    - mac: ["00:00:5e:00:53:01", 0000.5e00.5301, "00:00:5e:00:53", "00-00-5E-00-53-01"]
    - rgbcolor: ["rgb(0, 10,255)", "rgb(0,0,256)"]
    - ssn: [000-12-3456, "000123456", 000-123-456]
    - uri: ["https://example.com/a?b#c", /a, a/b, "mailto:a@b", ""]
    - uuid: [123e4567-e89b-12d3-a456-426614174000, 123E4567E89B12D3A456426614174000, 123e4567]
    - uuid4: [123e4567-e89b-42d3-a456-426614174000, 123e4567-e89b-12d3-a456-426614174000]

- name: pruning
  spec:
    type: object
    properties:
      usual: {type: string, default: a}
      maybe: {type: string, nullable: true, default: a}
      deep: {type: object, default: {}, properties: {a: {type: boolean, default: false}}}
      list: {type: array, items: {type: integer, default: 1}}
      map: {type: object, additionalProperties: {type: object, default: {}, properties: {a: {type: integer, default: 1}}}}
      open: {type: object, additionalProperties: true}
      free: {type: object, x-kubernetes-preserve-unknown-fields: true, properties: {known: {type: object}}}
      frees: {type: array, x-kubernetes-preserve-unknown-fields: true, items: {type: object}}
      anything: {x-kubernetes-preserve-unknown-fields: true}
      inner: {type: object, x-kubernetes-embedded-resource: true, properties: {spec: {type: object}}}
  objects:
    - {usual: null, maybe: null, deep: null, list: [null], map: {a: null, b: {c: 1}}}
    - {open: {a: 1, b: {c: 1}}, free: {a: {b: null}, known: {a: 1}}, frees: [{a: 1}], anything: [{a: 1}]}
    - {inner: {apiVersion: v1, kind: Pod, metadata: {name: A, colour: red, labels: {a: b}}, spec: {a: 1}, other: 1}}
    - {inner: {}}
    - {inner: {apiVersion: a/b/c, kind: "", metadata: {name: a/b, labels: {a: "-"}}}}

- name: rules
  spec:
    type: object
    properties:
      double: {type: number, x-kubernetes-validations: [{rule: self / 2.0 > 1.0}]}
      named:
        type: object
        properties: {namespace: {type: string}, a-b: {type: integer}, maybe: {type: string, nullable: true}}
        x-kubernetes-validations: [{rule: "self.namespace == self.__namespace__ && self.a__dash__b > 0 && !has(self.maybe)"}]
      times:
        type: object
        properties: {at: {type: string, format: date-time}, day: {type: string, format: date}, for: {type: string, format: duration}, bytes: {type: string, format: byte}}
        x-kubernetes-validations: [{rule: "self.day + self.__for__ == self.at && self.bytes == b'a'", message: "own: wrong times"}]
      sets:
        type: object
        properties: {a: &set {type: array, maxItems: 9, x-kubernetes-list-type: set, items: {type: integer}}, b: *set}
        x-kubernetes-validations: [{rule: self.a == self.b}, {rule: size(self.a + self.b) == 2}]
      reasons:
        type: object
        properties: {a: {type: integer}, map: {type: object, additionalProperties: {type: string}}}
        x-kubernetes-validations:
          - {rule: self.a != 1, reason: FieldValueRequired, fieldPath: .a}
          - {rule: self.a != 2, reason: FieldValueForbidden, fieldPath: ".map['a.b']"}
          - {rule: self.a != 3, reason: FieldValueDuplicate}
          - {rule: self.a != 4, messageExpression: "'own: a is %d %s'.format([self.a, 'now'])"}
          - {rule: self.a != 5, messageExpression: "' '", message: "own: five"}
          - {rule: self.a != 6, messageExpression: "self.map['none']"}
      map: {type: object, maxProperties: 2, additionalProperties: {type: integer, x-kubernetes-validations: [{rule: self > 0}]}}
      port: {x-kubernetes-int-or-string: true, x-kubernetes-validations: [{rule: self > 0}]}
      least: {type: integer, minimum: 1}
  objects:
    - {double: 4}
    - {double: 1.5}
    - {named: {namespace: a, a-b: 1, maybe: null}}
    - {named: {namespace: a}}
    - {times: {at: "2024-01-03T00:00:00Z", day: "2024-01-01", for: 2 days, bytes: YQ==}}
    - {times: {at: "2024-01-03T00:00:00Z", day: "2024-01-01", for: 1h, bytes: YQ==}}
    - {sets: {a: [1, 2], b: [2, 1]}}
    - {sets: {a: [1, 2], b: [2, 3]}}
    - {reasons: {a: 1}}
    - {reasons: {a: 2}}
    - {reasons: {a: 3}}
    - {reasons: {a: 4}}
    - {reasons: {a: 5}}
    - {reasons: {a: 6, map: {}}}
    - {map: {a.b: 0}}
    - {port: a}
    - {least: 0, double: 1}
    - {least: a, double: 1}

- name: libraries
  spec:
    type: string
    maxLength: 9
    x-kubernetes-validations:
      - rule: "[1, 2].first().value() == 1 && ![].last().hasValue()"
      - rule: "[1, 2].isSorted() && [1, 2].sum() == 3 && [1, 2].min() == 1 && [1, 2].indexOf(2) == 1"
      - rule: "{'a': 1}.transformMap(k, v, v + 1) == {'a': 2} && [5].all(i, v, i < v)"
      - rule: "sets.contains([1, 2], [1]) && sets.equivalent([1, 1], [1]) && !sets.intersects([1], [2])"
      - rule: "'a1b22'.findAll('[0-9]+') == ['1', '22'] && 'a,b'.upperAscii().split(',') == ['A', 'B']"
      - rule: "url('https://example.com:80/a b?c=d').getEscapedPath() == '/a%20b' && !isURL('a')"
      - rule: "cidr('10.0.0.0/8').containsIP('10.1.1.1') && ip('::1').isLoopback() && !ip.isCanonical('::0:1')"
      - rule: "quantity('1Ki').add(1).asInteger() == 1025 && quantity('1').isGreaterThan(quantity('999m'))"
      - rule: "semver('v1.2', true).minor() == 2 && semver('1.0.0-a').isLessThan(semver('1.0.0'))"
      - rule: "format.dns1123Label().validate('A').hasValue() && format.named('uuid').hasValue()"
      - rule: "optional.of(1).optMap(a, a + 1).orValue(0) == 2 && {'a': 1}[?'b'].orValue(3) == 3"
      - rule: "timestamp('2024-07-01T00:00:00Z').getHours('Europe/Berlin') == 2"
      - rule: "self != 'wrong'"
  objects: [right, wrong]

- name: changes
  spec:
    type: object
    properties:
      grows: {type: integer, x-kubernetes-validations: [{rule: self >= oldSelf}]}
      starts: {type: integer, x-kubernetes-validations: [{rule: oldSelf.hasValue() || self == 0, optionalOldSelf: true}]}
      keyed:
        type: array
        maxItems: 9
        x-kubernetes-list-type: map
        x-kubernetes-list-map-keys: [key]
        items: {type: object, required: [key], properties: {key: {type: integer}, fixed: {type: integer, x-kubernetes-validations: [{rule: self == oldSelf}]}}}
  steps:
    - create: {spec: {starts: 1}}
    - create: {spec: {starts: 0, keyed: [{key: 1, fixed: 1}]}}
    - patch: {spec: {grows: 2, starts: 5, keyed: [{key: 2, fixed: 2}, {key: 1, fixed: 1}]}}
    - patch: {spec: {grows: 1, keyed: [{key: 1, fixed: 2}]}}
    - patch: {spec: {starts: null}}
    - patch: {spec: {starts: 5}}
    - {send: PUT THINGS/a, body: {apiVersion: GROUP/v1, kind: Thing, metadata: {name: a}}}
    - {send: PUT THINGS/b, body: {apiVersion: GROUP/v1, kind: Thing, metadata: {name: b}}}
    - {send: POST THINGS, body: {metadata: {name: b}}}
    - {send: POST THINGS, body: {apiVersion: GROUP/v1, kind: Other, metadata: {name: b}}}
    - patch: {kind: Other}
    - {send: DELETE THINGS/a, show: []}
    - {send: GET THINGS, show: [metadata]}

- name: ratcheting
  spec: {type: object, x-kubernetes-preserve-unknown-fields: true}
  steps:
    - create: {spec: {small: 9, ruled: 9, list: [9], keyed: [{key: 1, small: 9}], part: {a: 1}, set: [1, 1], gone: 1}}
    - redefine:
        spec:
          type: object
          properties:
            other: {type: integer}
            added: {type: integer, default: 1}
            small: &small {type: integer, maximum: 1}
            ruled: {type: integer, x-kubernetes-validations: [{rule: self < 2}]}
            list: {type: array, items: *small}
            keyed: {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [key], items: {type: object, required: [key], properties: {key: {type: integer}, small: *small}}}
            part: {type: object, required: [b], properties: {a: {type: integer}, b: {type: integer}}}
            set: {type: array, x-kubernetes-list-type: set, items: {type: integer}}
    - {send: GET THINGS/a, until: added}
    - patch: {spec: {other: 1}}
    - patch: {spec: {small: 8, ruled: 8}}
    - patch: {spec: {list: [9, 1]}}
    - patch: {spec: {keyed: [{key: 2, small: 1}, {key: 1, small: 9}], set: [1, 1, 2, 2]}}
    - patch: {spec: {part: {a: 2}}}

- name: subresources
  show: []
  version: {subresources: {status: {}, scale: {specReplicasPath: .spec.size, statusReplicasPath: .status.size}}}
  root: {type: object, x-kubernetes-preserve-unknown-fields: true}
  steps:
    - create: {spec: {}, status: {size: 1}}
    - send: GET THINGS/a/scale
    - patch: {other: 1, status: {size: 1}}
    - {patch: {metadata: {labels: {a: b}}, status: {size: 2}}, at: /status, show: [metadata, labels]}
    - {patch: {spec: {replicas: 3}}, at: /scale}
    - {send: GET THINGS/a, show: [metadata, generation]}
    - patch: {spec: {size: -1}}
    - {patch: {status: {size: 3000000000}}, at: /status}

- name: status-schema
  show: [status]
  version: {subresources: {status: {}}}
  root: {type: object, properties: {status: {type: object, required: [a], properties: {a: {type: integer, minimum: 1}}}}}
  steps:
    - create: {}
    - {patch: {status: {}}, at: /status}
    - {patch: {status: {a: 0}}, at: /status}

- name: two-versions
  versions:
    - {storage: false, schema: {openAPIV3Schema: {properties: {spec: {properties: {old: {type: integer, default: 1}, both: {type: integer}}}}}}}
    - {name: v2, schema: {openAPIV3Schema: {properties: {spec: {properties: {new: {type: integer, default: 2}, both: {type: integer}}}}}}}
  steps:
    - create: {spec: {both: 3}}
    - send: GET THINGS/a
    - {send: GET THINGS/a, in: v2}

- name: columns
  spec: {type: object, x-kubernetes-preserve-unknown-fields: true}
  version:
    additionalPrinterColumns:
      - {name: A, type: string, jsonPath: .spec.none}
      - {name: B, type: integer, jsonPath: .spec.none}
      - {name: C, type: string, jsonPath: .spec.number}
      - {name: D, type: integer, jsonPath: .spec.number}
      - {name: E, type: boolean, jsonPath: .spec.number}
      - {name: F, type: string, jsonPath: .spec.list}
      - {name: G, type: string, jsonPath: ".spec.list[*].type"}
      - {name: H, type: string, jsonPath: ".spec.list[-1:].type"}
      - {name: I, type: string, jsonPath: ".spec.list[?(@.type == 'b')].size"}
      - {name: J, type: string, jsonPath: ".spec.list[?(@.size>1)].type"}
      - {name: K, type: string, jsonPath: '.metadata.labels.example\.com/a', priority: 1}
      - {name: L, type: string, jsonPath: '.metadata.labels[''example\.com/a'']'}
      - {name: M, type: date, jsonPath: ".spec.list[0].type"}
      - {name: "N", type: date, jsonPath: .spec.none}
      - {name: O, type: string, jsonPath: ".spec.list[?(@.flag==true)].type"}
      - {name: P, type: string, jsonPath: ".spec.list[5].type"}
  steps:
    - {create: {metadata: {labels: {example.com/a: b}}, spec: {number: 1.5, list: [{type: a, size: 1}, {type: b, size: 2, flag: true}]}}, show: null}
    - {send: "GET THINGS?includeObject=None", headers: {Accept: "application/json;as=Table;v=v1;g=meta.k8s.io"}, show: []}
