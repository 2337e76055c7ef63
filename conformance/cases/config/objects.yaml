# ConfigMaps, Secrets, ResourceQuotas and LimitRanges as objects: keys, types, encodings and immutability.

- id: config/configmap/immutable-never-changes
  level: must
  source: [UP:CM-02, RM-2.8-01]
  maps_to:
    - "[sig-storage] ConfigMap should be immutable if `immutable` field is set"
  given: an immutable ConfigMap
  when: its data, its immutable field and its labels are changed
  then: changes to data and immutable are rejected with 422; the labels can be changed, and the ConfigMap can be deleted
  steps:
    - let: {kind: ConfigMap, one: "1", two: "2"}
      cites: "47be3772f6 79c5563ede bd750ac35a c2b4527976 c54bbe4f84 f8aaa15be6"
      steps: &immutable
        - {create: "${kind}/a", with: {data.k: "${one}"}, status: 200, save: made}
        - {patch: "${kind}/a", with: {immutable: true}, status: 200, save: fixed}
        - {update: "${kind}/a", from: "${fixed}", with: {data.k: "${two}"}, invalid: data, cause: Forbidden}
        - {patch: "${kind}/a", with: {data.k: "${two}"}, invalid: data, cause: Forbidden}
        - {each: [false, null], patch: "${kind}/a", body: {immutable: "${item}"}, invalid: immutable, cause: Forbidden}
        - {patch: "${kind}/a", with: {metadata.labels.x: "y"}, expect: self.data == made.data}
        - {delete: "${kind}/a", status: 200}
        - {create: "${kind}/a", with: {data.k: "${two}"}, status: 200}
    - cites: "47be3772f6 c54bbe4f84 cf311644b5"
      steps:
        - {create: ConfigMap/b, with: {binaryData.k: AAE=, immutable: true}, status: 200}
        - {patch: ConfigMap/b, with: {binaryData.k: AAI=}, invalid: binaryData, cause: Forbidden}

- id: config/secret/immutable-never-changes
  level: must
  source: [UP:SEC-04]
  maps_to:
    - "[sig-storage] Secrets should be immutable if `immutable` field is set"
  given: an immutable Secret
  when: its data, its immutable field and its labels are changed
  then: changes to data and immutable are rejected with 422; the labels can be changed, and the Secret can be deleted
  steps:
    - let: {kind: Secret, one: MQ==, two: Mg==}
      cites: "4e8dfeefd2 51d6edbf28 79c5563ede 89b74cc901 9c7ffec341 c2b4527976 ca1bbad88c"
      steps: *immutable
    - cites: "4e8dfeefd2 51d6edbf28 dae7f5433b"
      steps:
        - {create: Secret/b, with: {data.k: MQ==, immutable: true}, status: 200}
        - {patch: Secret/b, with: {stringData.k: "2"}, invalid: data, cause: Forbidden}

- id: config/configmap/keys-are-checked
  level: must
  source: [UP:CM-01]
  maps_to:
    - "[sig-node] ConfigMap should fail to create ConfigMap with empty key"
  given: keys that are not valid file names, or are in both data and binaryData
  when: ConfigMaps with them are created
  then: the API server returns 422 with a cause that names the key
  steps:
    - let: {kind: ConfigMap, value: v}
      cites: "e0496fab23"
      steps: &keys
        - each: ["", a b, a/b, ".", "..", ä, "${lists.range(254).map(i, 'k').join()}"]
          create: ${kind}/a
          with: {data: {"${item}": "${value}"}}
          invalid: data[${item}]
          cause: Invalid
        - {get: "${kind}/a", status: 404, has: {reason: NotFound}}
        - {create: "${kind}/a", with: {data: {A-b_c.1: "${value}", "${lists.range(253).map(i, 'k').join()}": "${value}"}}, status: 200}
    - create: ConfigMap/b
      with: {data.k: v, binaryData.k: AAE=}
      status: 422
      has: {reason: Invalid}
      cites: "d98af8e631 e0c34de5e3 f1850fa5d2"

- id: config/secret/keys-are-checked
  level: must
  source: [UP:SEC-02]
  maps_to:
    - "[sig-node] Secrets should fail to create secret due to empty secret key"
  given: keys that are not valid file names
  when: Secrets with them are created
  then: the API server returns 422 with a cause that names the key
  steps:
    - {let: {kind: Secret, value: MQ==}, steps: *keys}

- id: config/configmap/binary-data-is-base64
  level: must
  source: [UP:CM-11]
  given: binary data
  when: it is stored in binaryData
  then: the data is returned unchanged, and invalid base64 is rejected with 400
  steps:
    - create: ConfigMap/a
      with: {binaryData.k: /wD+}
      has: {binaryData.k: /wD+}
      cites: "165e5197fa 25bd420131 3169738209 d06c1312e3 fbd46e0589"
    - {create: ConfigMap/b, with: {binaryData.k: no base64!}, status: 400, has: {reason: BadRequest}, cites: "fbd46e0589"}

- id: config/configmap/holds-a-mebibyte-at-most
  level: must
  source: [UP:CM-01]
  given: more than 1 MiB of data
  when: a ConfigMap with it is created
  then: the API server returns 422, and nothing is stored
  steps:
    - let: {kibibyte: "${lists.range(1024).map(i, 'x').join()}"}
      cites: "841557f882"
      steps:
        - {create: ConfigMap/a, with: {data.k: "${lists.range(1024).map(i, kibibyte).join()}x"}, status: 422, has: {reason: Invalid}}
        - {get: ConfigMap/a, status: 404, has: {reason: NotFound}}
        - {create: ConfigMap/b, with: {data.k: "${lists.range(1023).map(i, kibibyte).join()}"}, status: 200}

- id: config/secret/data-is-base64
  level: must
  source: [UP:SEC-02, RM-2.8-02]
  given: data that is not valid base64
  when: a Secret with it is created
  then: the API server returns 400, and nothing is stored
  steps:
    - cites: "9d775ec90d fe8b3dc407"
      steps:
        - {create: Secret/a, with: {data.k: not base64}, status: 400, has: {reason: BadRequest}, says: {message: base64}}
        - {get: Secret/a, status: 404, has: {reason: NotFound}}
        - {create: Secret/a, with: {data: {k: AP8=, empty: ""}}, status: 200}

- id: config/secret/type-is-opaque-by-default-and-never-changes
  level: must
  source: [UP:SEC-01, UP:SEC-10]
  basis: implementation
  given: a Secret without a type
  when: it is created, and its type is changed
  then: the type defaults to Opaque, the change is rejected with 422, and Secrets can be selected by type
  steps:
    - {create: Secret/a, with: {data.k: MQ==}, has: {type: Opaque}, cites: "0566017bc4 724147fb4e fc4a59dfe5"}
    - {patch: Secret/a, with: {type: example.com/other}, invalid: type, cause: Invalid}
    - {create: Secret/b, with: {type: example.com/other}, status: 200, cites: "66c9847f14 d9fd279118 fc4a59dfe5"}
    - {list: Secret, fields: type=example.com/other, has: {items: [{metadata: {name: b}}]}, cites: "66c9847f14 fc4a59dfe5"}

- id: config/secret/types-have-keys-they-must-have
  level: must
  source: [UP:SEC-03, RM-2.8-02]
  given: Secrets of the built-in types
  when: they are created with and without their required keys
  then: a Secret that lacks a required key is rejected with 422 and a cause for that key; the others are accepted
  steps:
    - each:
        - {type: tls, missing: tls.key, data: {tls.crt: MQ==, tls.key: Mg==}}
        - {type: ssh-auth, missing: ssh-privatekey, data: {ssh-privatekey: MQ==}}
        - {type: basic-auth, missing: username, data: {password: MQ==}}
        - {type: dockerconfigjson, missing: .dockerconfigjson, data: {.dockerconfigjson: eyJhdXRocyI6e319}}  # {"auths":{}}
        - {type: dockercfg, missing: .dockercfg, data: {.dockercfg: e30=}}  # {}
      create: Secret/${item.type}
      with: {type: "kubernetes.io/${item.type}"}
      cites: "609069b951 ceda8092f6 f08d731ed5 f4429340df"
      steps:
        - {with: {data.other: MQ==}, invalid: "data[${item.missing}]", cause: Required}
        - {with: {data: "${item.data}"}, status: 200}
    - status: 422
      has: {reason: Invalid}
      steps:
        - {create: Secret/bad, with: {type: kubernetes.io/dockerconfigjson, data: {.dockerconfigjson: ew==}}, cites: "f4429340df"}  # {
        - {create: Secret/token, with: {type: kubernetes.io/service-account-token}, cites: "9cde49739f"}

- id: config/limits/follow-from-each-other
  level: must
  source: [UP:LR-01]
  basis: implementation
  given: no LimitRange
  when: a LimitRange is created with only some of its values
  then: default is set to max where it is missing, and a missing defaultRequest is set to default or else to min
  steps:
    - create: LimitRange/sizes
      with: {spec.limits: [{type: Container, max: {cpu: "2"}, default: {memory: 1Gi}, min: {ephemeral-storage: 1Gi}}]}
      expect:
        - "self.spec.limits[0].default == {'cpu': '2', 'memory': '1Gi'}"
        - "self.spec.limits[0].defaultRequest == {'cpu': '2', 'memory': '1Gi', 'ephemeral-storage': '1Gi'}"

- id: config/limits/must-make-sense
  level: must
  source: [UP:LR-07, UP:LR-05]
  basis: implementation
  given: no LimitRange
  when: LimitRanges with contradictory values or unknown names are created
  then: each is rejected with 422 and a cause that names the field
  steps:
    - each:
        - {limit: {type: Container, min: {cpu: "2"}, max: {cpu: "1"}}, field: "min[cpu]"}
        - {limit: {type: Container, defaultRequest: {cpu: "2"}, default: {cpu: "1"}}, field: "defaultRequest[cpu]"}
        - {limit: {type: Container, default: {cpu: "2"}, max: {cpu: "1"}}, field: "default[cpu]"}
        - {limit: {type: Container, maxLimitRequestRatio: {cpu: 500m}}, field: "maxLimitRequestRatio[cpu]"}
        - {limit: {type: Container, max: {cpus: "1"}}, field: "max[cpus]"}
        - {limit: {type: Pot, max: {cpu: "1"}}, field: type}
        - {limit: {type: Pod, default: {cpu: "1"}}, field: default, cause: Forbidden}
        - {limit: {type: PersistentVolumeClaim}, field: limits, cause: Required}
      create: LimitRange/a
      with: {spec.limits: ["${item.limit}"]}
      invalid: spec.limits[0].${item.field}
      cause: ${item.?cause.orValue('Invalid')}

- id: config/quota/limits-what-there-is
  level: must
  source: [UP:RQ-01]
  basis: implementation
  given: no ResourceQuota
  when: ResourceQuotas with an unknown resource, a negative quantity or a fractional pod count are created
  then: each is rejected with 422 and a cause that names the field
  steps:
    - {create: ResourceQuota/a, with: {spec.hard.podz: "1"}, invalid: "spec.hard[podz]", cause: Invalid}
    - {each: ["-1", 500m], create: ResourceQuota/a, with: {spec.hard.pods: "${item}"}, invalid: "spec.hard[pods]", cause: Invalid}
    - {create: ResourceQuota/a, with: {spec.hard: {requests.example.com/gpu: "1"}}}
