- id: documented/conversion-webhooks/configuration
  then: Conversion has two strategies. A webhook needs its configuration and a known review version, and its URL may have any path.
  steps:
    - create: CustomResourceDefinition
      dry: true
      with:
        spec.conversion:
          strategy: Webhook
          webhook: {conversionReviewVersions: [v1], clientConfig: {service: {namespace: "${ns}", name: hook}}}
      steps:
        - {status: 200}
        - {with: {spec.conversion: {strategy: Other, webhook: null}}, invalid: spec.conversion.strategy, cites: "a8a35b60f4"}
        - {with: {spec.conversion.webhook: null}, invalid: spec.conversion, cites: "3761986ee4"}
        - {with: {spec.preserveUnknownFields: true}, invalid: spec.conversion|spec.preserveUnknownFields, cites: "3761986ee4"}
        - each: ["", /, ":8443/a/b", "/A_b~c/%20;x=1,y@z"]
          with: {spec.conversion.webhook.clientConfig: {service: null, url: "https://hook.${ns}.svc${item}"}}
          status: 200
          cites: "e686fb8044"
    - create: CustomResourceDefinition
      dry: true
      with: {spec.versions.0.schema.openAPIV3Schema.properties.a: {type: integer, default: 1}}
      cites: "6408f23c31"
      steps: [{status: 200}, {with: {spec.preserveUnknownFields: true}, invalid: spec.preserveUnknownFields}]

- id: documented/conversion-webhooks/unknown-review-versions
  then: A CRD whose webhook supports no known review version is rejected.
  contradicts: "42219d0c4e"
  correction: Such a CRD is rejected when it is written, so no conversion is ever attempted.
  steps:
    - create: CustomResourceDefinition
      dry: true
      with: {spec.conversion: {strategy: Webhook, webhook: {clientConfig: {service: {namespace: "${ns}", name: hook}}}}}
      steps:
        - {with: {spec.conversion.webhook.conversionReviewVersions: [v99, v1]}}
        - {with: {spec.conversion.webhook.conversionReviewVersions: [v99]}, invalid: spec.conversion}

- id: documented/conversion-webhooks/strategy-none
  then: Without a webhook, conversion changes only the version, even for an object whose stored version is no longer served.
  steps:
    - &two-versions
      create: CustomResourceDefinition
      with:
        spec.versions:
          - &version
            name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, x-kubernetes-preserve-unknown-fields: true}}}}
          - &beta {<<: *version, name: v1beta1, storage: false}
    - {create: Thing/a, with: {spec.a: 1}, save: stored}
    - get: Thing/a
      apiVersion: v1beta1
      expect: self.apiVersion.endsWith('/v1beta1') && self.spec == stored.spec && self.metadata == stored.metadata
      cites: "a8a35b60f4"
    - update: CustomResourceDefinition/things.${own}.example.com
      with: {spec.versions.v1: {served: false, storage: false}, spec.versions.v1beta1.storage: true}
    - {get: Thing/a, wait: true, status: 404}
    - {get: Thing/a, apiVersion: v1beta1, has: {spec.a: 1}, cites: "cfc55dd035"}

- id: documented/conversion-webhooks/review
  then: A conversion webhook gets the first review version that the server knows, with the objects and the version that is wanted.
  needs: [nodes]
  steps:
    - &note-the-source # The field `source` of a converted object is the version from which it was converted.
      webhook: hook
      answer: >
        {'result': {'status': 'Success'}, 'convertedObjects': request.objects.map(o, {'apiVersion': request.desiredAPIVersion,
          'kind': o.kind, 'metadata': o.metadata, 'spec': {'count': o.spec.count, 'source': o.apiVersion.split('/')[1]}})}
    - *two-versions
    - {create: Thing/a, with: {spec.count: 1}}
    - &convert
      update: CustomResourceDefinition/things.${own}.example.com
      with:
        spec.conversion: {strategy: Webhook, webhook: {conversionReviewVersions: [v99, v1, v1beta1], clientConfig: "${hook.clientConfig}"}}
    - &converted {get: Thing/a, apiVersion: v1beta1, wait: true, has: {spec.source: v1}}
    - {<<: *converted, cites: "a8a35b60f4"}
    - expect: >
        hook.reviews.exists(r, r.kind == 'ConversionReview' && r.request.uid != '' &&
          r.request.desiredAPIVersion == '${own}.example.com/v1beta1' &&
          r.request.objects.map(o, [o.apiVersion, o.kind, o.metadata.name, o.spec.count]) == [['${own}.example.com/v1', 'Thing', 'a', 1]])
      cites: "dabc7c3f30"
    - {expect: "hook.reviews.all(r, r.apiVersion == 'apiextensions.k8s.io/v1')", cites: &first "77475a5c0f 4730611df5 c9801efeee"}
    - {<<: *convert, with: {spec.conversion.webhook.conversionReviewVersions: [v99, v1beta1, v1]}}
    - {<<: *converted, expect: "hook.reviews.exists(r, r.apiVersion == 'apiextensions.k8s.io/v1beta1')", cites: *first}
    - &stop {<<: *convert, with: {spec.conversion: {strategy: None, webhook: null}}}

- id: documented/conversion-webhooks/stored-versions
  then: An object stays in the version in which it was written until it is updated, whichever version its readers and writers use.
  needs: [nodes]
  steps:
    - *note-the-source
    - <<: *two-versions
      with: {spec.versions: [{<<: *version, storage: false}, {<<: *beta, storage: true}, {<<: *beta, name: v1alpha1}]}
    - *convert
    - {create: Thing/probe, with: {spec.count: 1}, apiVersion: v1beta1}
    - &stored {get: Thing/probe, apiVersion: v1alpha1, wait: true, has: {spec.source: v1beta1}}
    - {create: Thing/old, with: {spec.count: 1}, apiVersion: v1alpha1}
    - {<<: *stored, get: Thing/old, cites: "d952d1d17c 1de641866c d0ea5baa83"}
    - {<<: *convert, with: {spec.versions.v1.storage: true, spec.versions.v1beta1.storage: false}}
    - {update: Thing/probe, apiVersion: v1alpha1, with: {spec.count: 2}, wait: true, stays: 2s, has: {spec.source: v1}}
    - {create: Thing/new, with: {spec.count: 1}, apiVersion: v1beta1}
    - {get: Thing/old, has: {apiVersion: "${own}.example.com/v1", spec.count: 1}, cites: "738f07c04d 6e555ba4e8"}
    - {<<: *stored, get: Thing/new, has: {spec.source: v1}, cites: "d952d1d17c 1de641866c fa48a1d774 155a86acaa"}
    - {<<: *stored, get: Thing/old, stays: 2s, cites: "6f93fcb999 738f07c04d 99c8e91774 155a86acaa"}
    - {update: Thing/old, apiVersion: v1beta1, with: {spec.count: 2}}
    - {<<: *stored, get: Thing/old, has: {spec.source: v1}, cites: "fa48a1d774 ff24b0abf8"}
    - {each: [v1, v1beta1], get: Thing/old, apiVersion: "${item}", has: {spec.count: 2}, cites: "6e555ba4e8"}
    - *stop

- id: documented/conversion-webhooks/answers
  then: A conversion fails if the webhook says so, answers wrongly or changes an object's identity. Only labels and annotations can change.
  needs: [nodes]
  steps:
    - webhook: hook
      answer: >
        cel.bind(o, request.objects[0], cel.bind(name, o.metadata.name, {
          'uid': name == 'stranger' ? 'another' : request.uid,
          'httpStatus': name == 'broken' ? 503 : 200,
          'result': {'status': name == 'failed' ? 'Failed' : 'Success'},
          'convertedObjects': request.objects.map(o, {'apiVersion': request.desiredAPIVersion, 'kind': o.kind, 'metadata': {
            'name': name == 'name' ? 'other' : o.metadata.name,
            'namespace': name == 'namespace' ? 'other' : o.metadata['namespace'],
            'uid': name == 'uid' ? 'other' : o.metadata.?uid.orValue(''),
            'labels': {'a': 'b'}, 'annotations': {'c': 'd'}, 'generation': 99, 'finalizers': ['kubeproof.test/a']}})}))
    - *two-versions
    - {each: [a, stranger, broken, failed, name, namespace, uid], create: "Thing/${item}"}
    - *convert
    - <<: *converted
      has: {metadata: {labels: {a: b}, annotations: {c: d}, generation: 1, finalizers: null}}
      cites: "9133fbb95a 96006dcd49"
    - apiVersion: v1beta1
      status: 500
      steps:
        - {each: [name, namespace, uid], get: "Thing/${item}", cites: "9133fbb95a 67b1dc033e"}
        - {get: Thing/stranger, cites: "f231e299c6"}
        - {get: Thing/broken}
        - {get: Thing/failed, cites: "d32aa73976 2703584478"}
        - {patch: Thing/failed, body: {spec: {a: 1}}, cites: "2703584478"}
        - {delete: Thing/failed, cites: "2703584478"}
    - *stop

- id: documented/conversion-webhooks/service-and-certificate
  then: A conversion webhook is reached through the named Service and port, and its certificate must come from the given authority.
  needs: [nodes]
  steps:
    - *note-the-source
    - *two-versions
    - {create: Thing/a, with: {spec.count: 1}}
    - *convert
    - {<<: *converted, cites: "8c1bc336dc"}
    - {<<: *convert, with: {spec.conversion.webhook.clientConfig.caBundle: null}}
    - &fails {get: Thing/a, apiVersion: v1beta1, wait: true, status: 500}
    - {webhook: other, answer: "{}"}
    - *convert
    - *converted
    - {<<: *convert, with: {spec.conversion.webhook.clientConfig.caBundle: "${other.clientConfig.caBundle}"}}
    - {<<: *fails, cites: "8c1bc336dc"}
    - if: has(hook.clientConfig.service)
      steps:
        - *convert
        - {<<: *converted, cites: "31bdff8dc0 313bee1ccf 287d8751a0 2b2c37a89c"}
        - {<<: *convert, with: {spec.conversion.webhook.clientConfig.service.port: 1234}}
        - {<<: *fails, cites: "82a13e701a"}
        - {update: "Service/${hook.clientConfig.service.name}", with: {spec.ports.0.port: 1234}}
        - {<<: *converted, cites: "82a13e701a"}
    - *stop
