#include "conformance/properties/api/definition_samples.h"

#include <string>

#include "conformance/trials/draw.h"

namespace kp::conformance {
namespace {

// "k8s-" stands for "x-kubernetes-", and "rules" for "x-kubernetes-validations".
constexpr char kSampleSchemas[] = R"yaml(
keywords:
  valid:
    - {type: array, uniqueItems: false, items: {type: string}}
    - {type: string, format: unknown, title: a, description: a, example: a}
  invalid:
    - {type: object, definitions: {a: {type: string}}}
    - {type: object, dependencies: {a: [b]}}
    - {type: object, id: a}
    - {type: object, patternProperties: {a: {type: string}}}
    - {type: object, $ref: '#/a'}
    - {type: array, uniqueItems: true, items: {type: string}}
    - {type: array, items: {type: string}, anyOf: [{uniqueItems: true}]}
    - {type: string, not: {id: a}}
    - {type: object, properties: {a: {type: string}}, additionalProperties: {type: string}}
    - {type: object, properties: {a: {type: string}}, additionalProperties: false}
    - {type: object, k8s-preserve-unknown-fields: false}
    - {type: text}
  misjudged:
    - {invalid: {type: object, additionalProperties: false}, by: additional-properties-can-be-false}
topology:
  valid:
    - {type: array, k8s-list-type: atomic, items: {type: object}}
    - {type: array, k8s-list-type: set, items: {type: number}}
    - {type: array, k8s-list-type: set, items: {type: object, k8s-map-type: atomic}}
    - {type: array, k8s-list-type: set, items: {type: array, k8s-list-type: atomic, items: {type: string}}}
    - {type: array, k8s-list-type: map, k8s-list-map-keys: [a, b],
       items: {type: object, required: [b], properties: {a: {type: integer, default: 0}, b: {type: boolean}}}}
    - {type: object, k8s-map-type: granular}
  invalid:
    - {type: array, k8s-list-type: bag, items: {type: string}}
    - {type: object, k8s-list-type: atomic}
    - {type: object, k8s-map-type: set}
    - {type: array, k8s-map-type: atomic, items: {type: string}}
    - {type: array, k8s-list-type: set, items: {type: object}}
    - {type: array, k8s-list-type: set, items: {type: object, k8s-map-type: granular}}
    - {type: array, k8s-list-type: set, items: {type: array, k8s-list-type: set, items: {type: string}}}
    - {type: array, k8s-list-type: map, k8s-list-map-keys: [a], items: {type: string}}
    - {type: array, k8s-list-type: map, items: {type: object, required: [a], properties: {a: {type: string}}}}
    - {type: array, k8s-list-map-keys: [a], items: {type: object, required: [a], properties: {a: {type: string}}}}
    - {type: array, k8s-list-type: atomic, k8s-list-map-keys: [a],
       items: {type: object, required: [a], properties: {a: {type: string}}}}
    - {type: array, k8s-list-type: map, k8s-list-map-keys: [a, b],
       items: {type: object, required: [a], properties: {a: {type: string}, b: {type: string}}}}
    - {type: array, k8s-list-type: map, k8s-list-map-keys: [a, b],
       items: {type: object, required: [a, b], properties: {a: {type: string}}}}
    - {type: array, k8s-list-type: map, k8s-list-map-keys: [a],
       items: {type: object, required: [a], properties: {a: {type: object}}}}
    - {type: array, k8s-list-type: map, k8s-list-map-keys: [a],
       items: {type: object, required: [a], properties: {a: {type: array, items: {type: string}}}}}
structure:
  valid:
    - {k8s-preserve-unknown-fields: true}
    - {k8s-int-or-string: true}
    - {k8s-int-or-string: true, anyOf: [{type: integer}, {type: string}]}
    - {k8s-int-or-string: true, allOf: [{anyOf: [{type: integer}, {type: string}]}, {maxLength: 1}]}
    - {type: object, k8s-embedded-resource: true, k8s-preserve-unknown-fields: true}
    - {type: object, k8s-embedded-resource: true, properties: {a: {type: string}}}
    - {type: object, properties: {a: {type: string}}, oneOf: [{properties: {a: {minLength: 1}}}, {required: [a]}]}
    - {type: array, items: {type: string}, not: {items: {pattern: a}}}
    - {type: object, properties: {kind: {type: integer}, metadata: {type: object, properties: {a: {type: string}}}}}
  invalid:
    - {description: a}
    - {properties: {a: {type: string}}}
    - {type: array}
    - {k8s-int-or-string: true, anyOf: [{type: string}, {type: integer}]}
    - {k8s-int-or-string: true, anyOf: [{type: integer}, {type: string, maxLength: 1}]}
    - {k8s-int-or-string: true, anyOf: [{type: integer}, {type: string}, {type: boolean}]}
    - {k8s-int-or-string: true, oneOf: [{type: integer}, {type: string}]}
    - {k8s-int-or-string: true, allOf: [{maxLength: 1}, {anyOf: [{type: integer}, {type: string}]}]}
    - {k8s-int-or-string: true, allOf: [{anyOf: [{type: integer}, {type: string}]}, {type: string}]}
    - {type: string, k8s-embedded-resource: true, k8s-preserve-unknown-fields: true}
    - {k8s-embedded-resource: true, k8s-preserve-unknown-fields: true}
    - {type: object, k8s-embedded-resource: true}
  # Each of these is invalid inside allOf, anyOf, oneOf and not.
  nested: [{description: a}, {type: object}, {default: {}}, {additionalProperties: {minLength: 1}}, {nullable: true},
           {properties: {a: {type: array}}}, {properties: {a: {items: {description: a}}}}]
  misjudged:
    - {invalid: {type: object, anyOf: [{properties: {a: {minimum: 1}}}]}, by: nested-junctors-may-name-unknown-fields}
defaults:
  valid:
    - {type: integer, minimum: 1, default: 1}
    - {type: number, default: 1}
    - {k8s-int-or-string: true, default: a}
    - {type: object, k8s-preserve-unknown-fields: true, default: {z: 1}}
    - {type: array, items: {type: object, properties: {a: {type: integer}}}, default: [{a: 1}, {}]}
    - {type: object, k8s-embedded-resource: true, properties: {a: {type: integer}},
       default: {apiVersion: v1, kind: A, metadata: {name: a, z: 1}}}
  invalid:
    - {type: integer, default: a}
    - {type: integer, minimum: 1, default: 0}
    - {type: string, enum: [a], default: ''}
    - {type: string, format: date, default: a}
    - {type: object, properties: {a: {type: integer}}, default: {a: 1, z: 1}}
    - {type: object, properties: {a: {type: integer}}, default: {a: b}}
    - {type: object, required: [a], properties: {a: {type: integer}}, default: {}}
    - {type: array, items: {type: object, properties: {a: {type: integer}}}, default: [{a: 1}, {z: 1}]}
    - {type: object, additionalProperties: {type: object}, default: {a: {z: 1}}}
    - {type: object, k8s-embedded-resource: true, properties: {a: {type: integer}}, default: {apiVersion: v1}}
    - {type: integer, default: 0, rules: [{rule: self > 0}]}
compilation:
  valid:
    - {type: integer, rules: [{rule: "self >\n0", message: a}, {rule: self > 0.5, reason: FieldValueDuplicate}]}
    - {type: string, maxLength: 8, rules: [{rule: self != "oldSelf", messageExpression: '"a" + self'}]}
    - {type: object, properties: {a: {type: array, items: {type: integer}}},
       rules: [{rule: has(self.a), fieldPath: .a}]}
    - {type: object, k8s-embedded-resource: true, k8s-preserve-unknown-fields: true,
       rules: [{rule: has(self.metadata.generateName)}]}
  correlated:
    - {type: integer, rules: [{rule: self >= oldSelf}]}
    - {type: integer, rules: [{rule: self > 0}, {rule: oldSelf.hasValue(), optionalOldSelf: true}]}
    - {type: array, maxItems: 2, items: {type: integer}, rules: [{rule: 'self.all(x, x in oldSelf)'}]}
  invalid:
    - {type: integer, rules: [{rule: self == true}]}
    - {type: integer, rules: [{rule: self > 0}, {rule: 'self >'}]}
    - {type: integer, rules: [{rule: has(self)}]}
    - {type: integer, rules: [{rule: self + 1}]}
    - {type: integer, rules: [{rule: other > 0}]}
    - {type: integer, rules: [{rule: 'size([self, "a"]) > 0'}]}
    - {type: number, rules: [{rule: self + 1 > 0.0}]}
    - {type: string, format: date, rules: [{rule: self == "a"}]}
    - {type: integer, rules: [{rule: self > 0, messageExpression: self}]}
    - {type: integer, rules: [{rule: self > 0, messageExpression: '"a" + self'}]}
    - {type: integer, rules: [{rule: oldSelf.hasValue()}]}
    - {type: integer, rules: [{rule: oldSelf > 0, optionalOldSelf: true}]}
    - {type: integer, rules: [{rule: self > 0, optionalOldSelf: true}]}
    - {type: object, properties: {a: {type: integer}}, rules: [{rule: self.A > 0}]}
    - {type: object, k8s-preserve-unknown-fields: true, rules: [{rule: has(self.a)}]}
    - {type: object, properties: {a: {k8s-preserve-unknown-fields: true}}, rules: [{rule: has(self.a)}]}
    - {type: object, properties: {a: {type: array, items: {k8s-preserve-unknown-fields: true}}},
       rules: [{rule: has(self.a)}]}
    - {type: object, properties: {a: {type: object, additionalProperties: {k8s-preserve-unknown-fields: true}}},
       rules: [{rule: has(self.a)}]}
    - {type: object, properties: {a: {type: integer}}, rules: [{rule: has(self.kind)}]}
    - {type: object, k8s-embedded-resource: true, k8s-preserve-unknown-fields: true,
       rules: [{rule: has(self.metadata.labels)}]}
  misjudged:
    - {valid: {type: string, maxLength: 8, rules: [{rule: ip(self).isCanonical()}]}, by: is-canonical-is-no-member}
    - {valid: {type: string, maxLength: 8, rules: [{rule: quantity(self).sign() > 0}]}, by: sign-is-no-member}
reports:
  invalid:
    - {type: integer, rules: [{rule: ''}]}
    - {type: integer, rules: [{rule: "self >\n0"}]}
    - {type: integer, rules: [{rule: self > 0, message: "a\nb"}]}
    - {type: object, properties: {a: {type: integer}}, rules: [{rule: 'true', fieldPath: .b}]}
    - {type: object, properties: {a: {type: integer}}, rules: [{rule: 'true', fieldPath: .a.b}]}
    - {type: object, properties: {a: {type: integer}}, rules: [{rule: 'true', fieldPath: "['b']"}]}
    - {type: object, properties: {a: {type: array, items: {type: integer}}},
       rules: [{rule: 'true', fieldPath: '.a[0]'}]}
cost:
  valid:
    - {type: array, maxItems: 25, items: {type: string, maxLength: 10},
       rules: [{rule: 'self.all(x, x.contains("a string"))'}]}
    - {type: array, maxItems: 25, items: {type: string, maxLength: 10, rules: [{rule: self.contains("a string")}]}}
    - {type: object, maxProperties: 25,
       additionalProperties: {type: string, maxLength: 10, rules: [{rule: self.matches("^a+$")}]}}
  unbounded:
    - {type: array, items: {type: integer}, rules: [{rule: 'self.all(x, x == 5)'}]}
  invalid:
    - {type: array, items: {type: string}, rules: [{rule: 'self.all(x, x.contains("a string"))'}]}
    - {type: array, items: {type: array, items: {type: integer}, rules: [{rule: 'self.all(x, x == 5)'}]}}
    - {type: array, items: {type: string, rules: [{rule: self.contains("a string")}]}}
    - {type: object, additionalProperties: {type: string, rules: [{rule: self.matches("^a+$")}]}}
    - {type: object, additionalProperties: {type: string}, rules: [{rule: 'self.all(x, self[x].find("a+") == "")'}]}
    - {type: array, maxItems: 100000, items: {type: array, maxItems: 100000,
                                              items: {type: integer, rules: [{rule: self == 5}]}}}
    - {type: array, items: {type: string},
       rules: [{rule: 'true', messageExpression: 'self.all(x, x.contains("a string")) ? "a" : "b"'}]}
)yaml";

// The conversion webhooks occur only in dry runs, and have reserved names.
constexpr char kSampleEdits[] = R"yaml(
valid:
  - {spec: {names: {singular: one, listKind: Many, categories: [all, a], shortNames: [a, b]}}}
  - {spec: {names: {kind: BigThing}}, creation: true}
  - {spec: {scope: Cluster}, creation: true}
  - {spec: {conversion: {strategy: None}}}
  - {webhook: {clientConfig: {url: 'https://a.invalid:8/b'}, conversionReviewVersions: [v9, v1]}}
  - {webhook: {clientConfig: {url: null, service: {namespace: $NS, name: a}}}}
  - {webhook: {clientConfig: {url: null, service: {namespace: $NS, name: a, port: 65535, path: /a}}}}
  - {version: {served: false, deprecated: true, deprecationWarning: a}}
  - {scale: {specReplicasPath: .spec.o.i, labelSelectorPath: .spec.s}}
  - {scale: {labelSelectorPath: .status.s}}
  - version:
      additionalPrinterColumns:
        [{name: a, type: integer, format: int32, jsonPath: .spec.i},
         {name: b, type: integer, format: int64, jsonPath: .a},
         {name: c, type: number, format: float, jsonPath: .a}, {name: d, type: number, format: double, jsonPath: .a},
         {name: e, type: string, format: byte, jsonPath: '.spec.l[0]'},
         {name: f, type: date, format: date, jsonPath: .a},
         {name: g, type: date, format: date-time, jsonPath: .a},
         {name: h, type: string, format: password, jsonPath: .a},
         {name: i, type: boolean, priority: 1, jsonPath: .a}]
  - {selectable: [.spec.s, .spec.i, .spec.b, .spec.o.i, .spec.e, .spec.d, .status.s, .status.i]}
  - {selectable: [.spec.s], root: {description: plain}, by: selectable-fields-need-different-schemas}
  - {root: {properties: {metadata: {type: object, properties: {name: {type: string, pattern: a},
                                                               generateName: {type: string, maxLength: 8}}}}}}
  - {root: {anyOf: [{properties: {spec: {properties: {l: {items: {minLength: 1}}}}}}]}}
  - {root: {description: a, title: a, required: [spec], example: {}, externalDocs: {description: a}, minLength: 1},
     version: {subresources: {status: {}}}}
  - {root: {rules: [{rule: 'self.kind != self.apiVersion && has(self.metadata.name) && self.spec.i > self.status.i'}]}}
invalid:
  - {spec: {group: other.example.com}}
  - {spec: {names: {plural: others}}}
  - {spec: {names: {kind: null}}}
  - {spec: {names: {singular: Thing}}}
  - {spec: {names: {shortNames: [a, B]}}}
  - {spec: {scope: null}}
  - {spec: {scope: namespaced}}
  - {spec: {versions: []}}
  - {spec: {conversion: {strategy: Other}}}
  - {spec: {conversion: {strategy: Webhook}}}
  - {webhook: {conversionReviewVersions: null}}
  - {webhook: {conversionReviewVersions: [v9]}}
  - {webhook: {clientConfig: {url: null}}}
  - {webhook: {clientConfig: {service: {namespace: $NS, name: a}}}}
  - {webhook: {clientConfig: {url: 'http://a.invalid'}}}
  - {webhook: {clientConfig: {url: 'https://u:p@a.invalid'}}}
  - {webhook: {clientConfig: {url: 'https://a.invalid/?a=b'}}}
  - {webhook: {clientConfig: {url: 'https://a.invalid/#a'}}}
  - {webhook: {clientConfig: {url: null, service: {name: a}}}}
  - {webhook: {clientConfig: {url: null, service: {namespace: $NS}}}}
  - {webhook: {clientConfig: {url: null, service: {namespace: $NS, name: a, port: 65536}}}}
  - {webhook: {clientConfig: {url: null, service: {namespace: $NS, name: a, port: 0}}}}
  - {version: {name: null}}
  - {version: {storage: $flipped}}
  - {version: {schema: null}}
  - {version: {deprecationWarning: a}}
  - {scale: {specReplicasPath: null}}
  - {scale: {statusReplicasPath: null}}
  - {scale: {specReplicasPath: .status.i}}
  - {scale: {specReplicasPath: .special.i}}
  - {scale: {specReplicasPath: spec.i}}
  - {scale: {statusReplicasPath: .spec.i}}
  - {scale: {statusReplicasPath: .statuses.i}}
  - {scale: {labelSelectorPath: .metadata.name}}
  - {version: {additionalPrinterColumns: [{type: string, jsonPath: .a}]}}
  - {version: {additionalPrinterColumns: [{name: a, jsonPath: .a}]}}
  - {version: {additionalPrinterColumns: [{name: a, type: string}]}}
  - {version: {additionalPrinterColumns: [{name: a, type: date, jsonPath: .a}, {name: b, type: array, jsonPath: .a}]}}
  - {version: {additionalPrinterColumns: [{name: a, type: string, format: uuid, jsonPath: .a}]}}
  - {selectable: [.spec.s, .spec.i, .spec.b, .spec.o.i, .spec.e, .spec.d, .status.s, .status.i, .spec.o.s]}
  - {selectable: [.spec.s, .spec.f]}
  - {selectable: [.spec.o]}
  - {selectable: [.spec.l]}
  - {selectable: ['.spec.l[0]']}
  - {selectable: [.spec.z]}
  - {selectable: ['']}
  - {selectable: [.metadata.name], root: {properties: {metadata: {type: object, properties: {name: {type: string}}}}}}
  - {root: {type: null}}
  - {root: {properties: {metadata: {type: object, properties: {name: {type: string}, namespace: {type: string}}}}}}
  - {root: {properties: {metadata: {type: object, required: [labels]}}}}
  - {root: {allOf: [{required: [spec]}, {properties: {z: {minimum: 1}}}]}}
  - {root: {anyOf: [{properties: {spec: {properties: {z: {minimum: 1}}}}}]}}
  - {root: {oneOf: [{not: {properties: {z: {minimum: 1}}}}]}}
  - {root: {not: {properties: {spec: {properties: {s: {items: {minimum: 1}}}}}}}}
  - {root: {anyOf: [{required: [spec]}]}, version: {subresources: {status: {}}}}
  - {root: {minProperties: 1}, version: {subresources: {status: {}}}}
  - {root: {rules: [{rule: has(self.metadata.namespace)}]}}
)yaml";

api::Value Expanded(const api::Value& value) {
  api::Value result = value;
  for (size_t i = 0; i < value.items().size(); ++i) result = result.WithItem(i, Expanded(value[i]));
  for (const api::Member& member : value.members()) {
    const std::string key(member.key.text() == "rules" ? "k8s-validations" : member.key.text());
    result = result.Without(member.key.text())
                 .With(key.starts_with("k8s-") ? "x-kubernetes-" + key.substr(4) : key, Expanded(member.value));
  }
  return result;
}

}  // namespace

api::Value SampleSchemas() { return Expanded(Yaml(kSampleSchemas)); }
api::Value SampleEdits() { return Expanded(Yaml(kSampleEdits)); }

}  // namespace kp::conformance
