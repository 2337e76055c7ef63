# Validation of metadata, ConfigMaps, Secrets, ResourceQuotas and LimitRanges.

- id: validation/metadata/finalizers
  level: must
  source: [UP:RULE-META, UP:RULE-FINALIZERS]
  given: objects with valid and invalid metadata.finalizers
  when: they are created with dryRun
  then: a finalizer must be domain-qualified or built in; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: ConfigMap/a
      at: metadata.finalizers
      accepts:
        - with: [example.com/guard]
        - with: [orphan]
      rejects:
        - {with: [guard], invalid: "[0]"}
        - {with: [example.com/a b], invalid: .}
        - {with: [orphan, foregroundDeletion], invalid: .}
    - create: ConfigMap/a
    - {patch: ConfigMap/a, with: {metadata.finalizers: [guard]}, dry: true, invalid: "metadata.finalizers[0]", cause: Invalid}

- id: validation/metadata/owners
  level: must
  source: [UP:RULE-META]
  given: objects with valid and invalid ownerReferences
  when: they are created with dryRun
  then: an owner reference must have apiVersion, kind, name and uid and must not refer to a core Event, and at most one can be the controller; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: ConfigMap/a
      with: {metadata.ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: d, uid: "1"}]}
      at: metadata.ownerReferences[0]
      steps:
        - accepts:
            - with: {}
            - with: {apiVersion: v1, kind: Pod}
            - with: {apiVersion: events.k8s.io/v1, kind: Event}
        # Releases before 1.37 do not say which owner it is.
        - at: metadata
          cites: "2143d7f0e2"
          rejects:
            - with: {ownerReferences: [{apiVersion: v1, kind: Event, name: d, uid: "1"}]}
              invalid: ownerReferences[0]|ownerReferences
            - each: [[apiVersion, ""], [apiVersion, a/b/c], [kind, ""], [name, ""], [uid, ""]]
              at: ""
              with: {"metadata.ownerReferences.0.${item[0]}": "${item[1]}"}
              invalid: metadata.ownerReferences[0].${item[0]}|metadata.ownerReferences.${item[0]}
              cause: "*"
            - with:
                ownerReferences:
                  - {apiVersion: v1, kind: Pod, name: p, uid: "1", controller: true}
                  - {apiVersion: v1, kind: Pod, name: q, uid: "2", controller: true}
              invalid: ownerReferences

- id: validation/metadata/labels-and-annotations
  level: must
  source: [UP:RULE-META]
  given: objects with valid and invalid labels and annotations
  when: they are created with dryRun
  then: keys and values must have the required format and length; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - let: &kibibyte {kibibyte: "${lists.range(1024).map(i, 'a').join()}"}
      create: ConfigMap/a
      at: metadata
      accepts:
        - with: {labels: {a: "", a.b/C_d: 1.x}}
        - with: {annotations: {A.b/c: "a b\n"}}
      rejects:
        - {each: [{a b: c}, {A.b/c: d}, {a: b c}, {a: "${kibibyte.substring(0, 64)}"}], with: {labels: "${item}"}, invalid: labels}
        - {with: {annotations: {a.b/: c}}, invalid: annotations}
        - {with: {annotations: {a: "${lists.range(256).map(i, kibibyte).join()}"}}, invalid: annotations, cause: TooLong}

- id: validation/metadata/names
  level: must
  source: [UP:RULE-NAMES]
  given: objects with valid and invalid name and generateName values
  when: they are created with dryRun
  then: a name must have the format that its kind requires; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - let: {letters: "${lists.range(254).map(i, 'a').join()}"}
    - {each: [a.b-c, "${letters.substring(0, 253)}"], create: "ConfigMap/${item}", dry: true, valid: true, cites: "7438f9226d 9ccbbfe1e0"}
    - create: ConfigMap
      at: metadata
      cites: "3327773cb4 4dc147a8db 9ccbbfe1e0 c131d76499"
      rejects:
        - {each: [A, a_b, a-, "${letters}"], with: {name: "${item}"}, invalid: name}
        - {with: {}, invalid: name, cause: Required}
        - {with: {generateName: AB-}, invalid: generateName}
    - accepts:
        - create: Namespace/1-a
        - {create: "Role/system:A_b", cites: "38c3bea17f"}
    - invalid: metadata.name
      rejects:
        - {each: [a.b, "${letters.substring(0, 64)}"], create: "Namespace/${item}", cites: "8494a72841 8b8ad087b8"}
        - {create: Role/a%b, cites: "38c3bea17f"}
        - {create: Service/a.b, with: {spec.selector: null}}

- id: validation/configmaps/entries
  level: must
  source: [UP:RULE-CONFIGMAP]
  given: ConfigMaps with valid and invalid data and binaryData
  when: they are created with dryRun
  then: keys must be unique, valid file names, and the total size must not exceed 1 MiB; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - let: *kibibyte
      create: ConfigMap/a
      accepts:
        - with: {data: {.a_B-c: ""}}
      rejects:
        - {with: {data: {a b: ""}}, invalid: "data[a b]"}
        - {with: {binaryData: {"..": ""}}, invalid: "binaryData[..]"}
        - {with: {data: {a: ""}, binaryData: {a: ""}}, invalid: "data[a]"}
        - {with: {data: {a: "${lists.range(1024).map(i, kibibyte).join()}a"}}, invalid: "[]", cause: TooLong}

- id: validation/secrets/types
  level: must
  source: [UP:RULE-SECRET]
  given: Secrets of different types, with valid and invalid data
  when: they are created with dryRun
  then: a Secret must have the keys that its type requires; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Secret/a
      cites: "609069b951 7c0c5e3ede"
      accepts:
        - with: {type: kubernetes.io/basic-auth, stringData: {username: a}}
        - with: {type: kubernetes.io/dockerconfigjson, stringData: {.dockerconfigjson: "{}"}}
        - with: {type: example.com/any, stringData: {}}
    - create: Secret/a
      cites: "f4429340df"
      rejects:
        - {with: {type: kubernetes.io/basic-auth, stringData: {}}, invalid: "data[username]", cause: Required}
        - {with: {type: kubernetes.io/tls, stringData: {tls.crt: ""}}, invalid: "data[tls.key]", cause: Required}
        - {with: {type: kubernetes.io/ssh-auth, stringData: {ssh-privatekey: ""}}, invalid: "data[ssh-privatekey]", cause: Required}
        - {with: {type: kubernetes.io/dockercfg, stringData: {}}, invalid: "data[.dockercfg]", cause: Required}
        - {with: {type: kubernetes.io/dockercfg, stringData: {.dockercfg: "[]"}}, invalid: "data[.dockercfg]"}
        - with: {type: kubernetes.io/service-account-token, stringData: {}}
          invalid: metadata.annotations[kubernetes.io/service-account.name]
          cause: Required
        - {with: {type: Opaque, stringData: {a b: ""}}, invalid: "data[a b]"}

- id: validation/secrets/key-pairs
  level: must
  source: [UP:WARN-SECRET]
  given: TLS Secrets whose data is not a valid certificate and private key
  when: they are created with dryRun
  then: the response includes a warning that describes the problem
  steps:
    - request: POST /api/v1/namespaces/${ns}/secrets?dryRun=All
      from: {metadata: {name: a}, type: kubernetes.io/tls, stringData: {tls.crt: "", tls.key: ""}}
      status: 201
      steps:
        - says: {headers.warning: "tls: failed to find any PEM data in certificate input"}
        - with: {stringData: {tls.crt: "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n"}}
          says: {headers.warning: but did find a private key; PEM inputs may have been switched}

- id: validation/quotas/resources
  level: must
  source: [UP:RULE-QUOTA]
  given: ResourceQuotas with valid and invalid spec.hard
  when: they are created with dryRun
  then: only known resources can be limited, and object counts must be integers; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: ResourceQuota/a
      at: spec.hard
      accepts:
        - with: {requests.cpu: 1500m, pods: "1", count/deployments.apps: "2", requests.example.com/gpu: "1"}
      rejects:
        - {each: [gpu, storage, example.com/a b], with: {"${item}": "1"}, invalid: "[${item}]"}
        - {with: {cpu: "-1"}, invalid: "[cpu]"}
        - {with: {pods: 500m}, invalid: "[pods]"}

- id: validation/quotas/scopes
  level: must
  source: [UP:RULE-QUOTA]
  given: ResourceQuotas with valid and invalid scopes and scopeSelector
  when: they are created with dryRun
  then: scopes must be compatible with each other and with the limited resources; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: ResourceQuota/a
      at: spec
      accepts:
        - with: {scopes: [Terminating], hard: {cpu: "1"}}
      rejects:
        - {with: {scopes: [Idle], hard: {pods: "1"}}, invalid: scopes}
        - {with: {scopes: [BestEffort, NotBestEffort], hard: {pods: "1"}}, invalid: scopes}
        - {with: {scopes: [BestEffort], hard: {cpu: "1"}}, invalid: scopes}
        - {with: {scopes: [Terminating], hard: {configmaps: "1"}}, invalid: scopes}
    - create: ResourceQuota/a
      with: {spec.hard.pods: "1"}
      at: spec.scopeSelector.matchExpressions
      accepts:
        - with: [{scopeName: PriorityClass, operator: In, values: [a]}]
      rejects:
        - {with: [{scopeName: Terminating, operator: In, values: [a]}], invalid: operator}
        - {with: [{scopeName: PriorityClass, operator: In}], invalid: values, cause: Required}
        - {with: [{scopeName: PriorityClass, operator: Exists, values: [a]}], invalid: values}

- id: validation/limits/resources
  level: must
  source: [UP:RULE-LIMITS]
  given: LimitRanges with valid and invalid limits
  when: they are created with dryRun
  then: each resource must be allowed for the limit's type, and the values must be consistent with each other; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: LimitRange/a
      at: spec.limits[0]
      accepts:
        - with: {type: Container, max: {example.com/gpu: "1"}}
        - with: {type: PersistentVolumeClaim, max: {storage: 1Gi}}
      rejects:
        - {with: {type: Node, max: {cpu: "1"}}, invalid: type}
        - {with: {type: Container, max: {storage: "1"}}, invalid: "max[storage]"}
        - {with: {type: Container, min: {requests.cpu: "1"}}, invalid: "min[requests.cpu]"}
        - {with: {type: Pod, default: {cpu: "1"}}, invalid: default, cause: Forbidden}
        - {with: {type: Pod, min: {cpu: "2"}, max: {cpu: "1"}}, invalid: "min[cpu]"}
        - with: {type: Container, default: {hugepages-2Mi: 4Mi}, defaultRequest: {hugepages-2Mi: 2Mi}}
          invalid: defaultRequest[hugepages-2Mi]
        - {at: spec.limits, with: [{type: Pod, max: {cpu: "1"}}, {type: Pod, max: {cpu: "2"}}], invalid: "[1].type", cause: Duplicate}
