# These webhooks are plain servers, so that the cases see the HTTP requests and choose the whole responses.
- id: documented/webhook-transport/admission-through-a-service
  then: A review is posted as JSON to the path and the port of a Service. An answer needs success and a review of the same version.
  needs: [nodes]
  steps:
    - &admission
      server: hook
      answer: >
        cel.bind(name, request.body.request.name, {
          'status': name == 'status' ? 503 : 200,
          'body': {'apiVersion': name == 'version' ? 'admission.k8s.io/v1beta1' : request.body.apiVersion,
                   'kind': name == 'kind' ? 'Other' : 'AdmissionReview',
                   (name == 'stanza' ? 'other' : 'response'):
                     {'uid': request.body.request.uid, 'allowed': name == 'allowed', 'status': {'code': 418},
                      'warnings': ['called at ' + request.path + '.']}}})
    - each: &kinds [Mutating, Validating]
      let: {configuration: "${item}WebhookConfiguration/${own}"}
      steps:
        - &configure
          create: ${configuration}
          from:
            webhooks:
              - &hook
                name: a.example.com
                clientConfig: ${hook.clientConfig}
                rules: [&rule {operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [configmaps]}]
                namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
                objectSelector: {matchLabels: {for: "${item}"}}
                failurePolicy: Ignore
                timeoutSeconds: 5
                sideEffects: None
                admissionReviewVersions: [v1]
        - &called
          let: {name: allowed, path: /}
          request: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
          body: {metadata: {name: "${name}", labels: {for: "${item}"}}}
          wait: true
          expect: self.headers.?warning.orValue('').contains('called at ' + path + '.')
          cites: "8fd6e7df48"
        - {<<: *called, let: {name: denied, path: /}, status: 418, cites: "1483527b04 835bb04b69"}
        - {<<: *called, cites: "1483527b04"}
        - let: {kind: "${item}"}
          steps:
            - each: [status, version, kind, stanza]
              note: a denial with a wrong ${item} counts as a failed call
              create: ConfigMap/${item}
              dry: true
              with: {metadata.labels.for: "${kind}"}
              wait: true
              expect: hook.requests.exists(r, r.body.request.name == item && r.body.request.object.metadata.labels['for'] == kind)
              cites: "835bb04b69"
            - {let: {item: "${kind}"}}
        - {update: "${configuration}", with: {webhooks.0.clientConfig.service.path: /my-path}}
        - {<<: *called, let: {name: allowed, path: /my-path}, cites: "cc4942e66d"}
    - expect: >
        hook.requests.all(r, r.method == 'POST' && r.headers['content-type'] == 'application/json' &&
          r.body.kind == 'AdmissionReview' && r.body.apiVersion == 'admission.k8s.io/v1')
      cites: "cb1441fdf4"
    - {let: {item: Mutating}}
    - {update: Service/hook, with: {spec.ports.0.port: 1234}}
    - update: MutatingWebhookConfiguration/${own}
      with: {webhooks.0.clientConfig.service: {port: 1234, path: /my-path/1234}}
    - {<<: *called, let: {name: allowed, path: /my-path/1234}, cites: "24f745d9b8"}
    - {server: stranger, answer: "{'status': 404}"}
    - {update: "MutatingWebhookConfiguration/${own}", with: {webhooks.0.clientConfig.caBundle: "${stranger.clientConfig.caBundle}"}}
    - {<<: *called, expect: &skipped "!self.headers.?warning.orValue('').contains('called')", cites: "24f745d9b8"}

- id: documented/webhook-transport/admission-at-a-url
  then: A webhook is called at the IP address, the port and the path of its URL or through a Service, if its certificate is trusted.
  needs: [nodes]
  steps:
    - {<<: *admission, options: {url: true}}
    - {<<: *admission, server: named}
    - {let: {item: Mutating, configuration: "MutatingWebhookConfiguration/${own}"}}
    - {<<: *configure, with: {webhooks.0.clientConfig.url: "${hook.clientConfig.url}/clusters/a-1"}}
    - {list: Service, save: services}
    - &reachable
      if: services.items.exists(s, s.metadata.name == 'hook')
      create: ConfigMap/allowed
      dry: true
      with: {metadata.labels.for: Mutating}
      wait: true
      expect: size(hook.requests) > 0
      otherwise: the webhook is not called, as when the API server has no route to cluster IPs
      setting: control-plane/route-to-cluster-ips
    - <<: *called
      let: {name: allowed, path: /clusters/a-1}
      cites: "28cc3a0909 6bf0b35d3b 1a64236448 3eebdd58b9 01d69b1243 d6deeef94b"
    - {update: "${configuration}", with: {webhooks.0.clientConfig.caBundle: null}}
    - {<<: *called, expect: *skipped, cites: "d6deeef94b"}
    - {update: "${configuration}", with: [{webhooks.0.clientConfig: null}, {webhooks.0.clientConfig: "${named.clientConfig}"}]}
    - {<<: *called, cites: "d6deeef94b"}

- id: documented/webhook-transport/conversion-through-a-service
  then: A conversion is posted as JSON to the path and the port of a Service, and needs success and a review of the same version.
  needs: [nodes]
  steps:
    - &conversion
      server: hook
      answer: >
        cel.bind(review, request.body.request, {
          'status': fault == 'status' ? 400 : 200,
          'body': {'apiVersion': fault == 'version' ? 'apiextensions.k8s.io/v1beta1' : request.body.apiVersion,
                   'kind': fault == 'kind' ? 'Other' : 'ConversionReview',
                   (fault == 'stanza' ? 'other' : 'response'): {'uid': review.uid, 'result': {'status': 'Success'},
                     'convertedObjects': review.objects.map(o,
                       {'apiVersion': review.desiredAPIVersion, 'kind': o.kind, 'metadata': o.metadata, 'spec': {'path': request.path}})}}})
      let: {fault: none, definition: "CustomResourceDefinition/things.${own}.example.com"}
    - &two-versions
      steps:
        - create: CustomResourceDefinition
          with:
            spec.versions.1:
              name: v2
              served: true
              storage: false
              schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, x-kubernetes-preserve-unknown-fields: true}}}}
        - {create: Thing/a}
        - update: ${definition}
          with: {spec.conversion: {strategy: Webhook, webhook: {conversionReviewVersions: [v1], clientConfig: "${hook.clientConfig}"}}}
    - &converted {get: Thing/a, apiVersion: v2, wait: true, has: {spec.path: /}, cites: "3a177913cd 8f1eedddb2"}
    - expect: >
        hook.requests.all(r, r.method == 'POST' && r.headers['content-type'] == 'application/json' &&
          r.body.kind == 'ConversionReview' && r.body.apiVersion == 'apiextensions.k8s.io/v1')
      cites: "d388e8e816"
    - each: [status, version, kind, stanza]
      let: {fault: "${item}"}
      steps: [{create: "Thing/${item}"}, {get: "Thing/${item}", apiVersion: v2, wait: true, status: 500, cites: "8f1eedddb2"}]
    - {let: {fault: none}, update: "${definition}", with: {spec.conversion.webhook.clientConfig.service.path: /first}}
    - {<<: *converted, has: {spec.path: /first}, cites: "c1f3744572"}
    - {update: Service/hook, with: {spec.ports.0.port: 1234}}
    - {update: "${definition}", with: {spec.conversion.webhook.clientConfig.service: {port: 1234, path: /my-path}}}
    - {<<: *converted, has: {spec.path: /my-path}, cites: "51ceed1560"}
    - {server: stranger, answer: "{'status': 404}"}
    - {update: "${definition}", with: {spec.conversion.webhook.clientConfig.caBundle: "${stranger.clientConfig.caBundle}"}}
    - {get: Thing/a, apiVersion: v2, wait: true, status: 500, cites: "51ceed1560"}
    - &stop {update: "${definition}", with: {spec.conversion: {strategy: None, webhook: null}}}

- id: documented/webhook-transport/conversion-at-a-url
  then: A conversion goes to the IP address, the port and the path of a URL or through a Service, if the certificate is trusted.
  needs: [nodes]
  steps:
    - {<<: *conversion, options: {url: true}}
    - {<<: *conversion, server: named}
    - {let: {item: Mutating, configuration: "MutatingWebhookConfiguration/${own}"}}
    - *configure
    - {list: Service, save: services}
    - *reachable
    - *two-versions
    - {update: "${definition}", with: {spec.conversion.webhook.clientConfig.url: "${hook.clientConfig.url}/clusters/a-1"}}
    - <<: *converted
      has: {spec.path: /clusters/a-1}
      cites: "345e1caf27 7ab8ae6304 2a379c6559 4079d46e58 6f943656f2 9ba0053590"
    - {update: "${definition}", with: {spec.conversion.webhook.clientConfig.caBundle: null}}
    - {get: Thing/a, apiVersion: v2, wait: true, status: 500, cites: "9ba0053590"}
    - update: ${definition}
      with: [{spec.conversion.webhook.clientConfig: null}, {spec.conversion.webhook.clientConfig: "${named.clientConfig}"}]
    - {<<: *converted, cites: "9ba0053590"}
    - *stop

- id: documented/webhook-transport/conversion-on-any-port
  then: The Service of a conversion webhook needs no port 443.
  needs: [nodes]
  contradicts: "97bd692833"
  correction: The port is 443 only by default. The field service.port chooses another.
  steps:
    - *conversion
    - *two-versions
    - {update: Service/hook, with: {spec.ports.0.port: 1234}}
    - {update: "${definition}", with: {spec.conversion.webhook.clientConfig.service.port: 1234}}
    - {update: "${definition}", with: {spec.conversion.webhook.clientConfig.service.path: /other}}
    - {get: Thing/a, apiVersion: v2, wait: true, has: {spec.path: /other}}
    - *stop

- id: documented/webhook-transport/rejections-are-counted
  then: The metric of rejections has the operation, the type of the webhook and the code of its denial.
  needs: [nodes]
  steps:
    - webhook: hook
      answer: "{'allowed': false, 'status': {'code': {'CREATE': 418, 'UPDATE': 402, 'DELETE': 406, 'CONNECT': 412}[request.operation]}}"
    - {create: ConfigMap/a}
    - each: [{kind: Validating, type: validating}, {kind: Mutating, type: admit}]
      let: {hooks: "${item}"}
      steps:
        - create: ${hooks.kind}WebhookConfiguration/${own}
          from:
            webhooks:
              - <<: *hook
                name: ${own}.example.com
                objectSelector: {}
                rules: [{<<: *rule, operations: ["*"], resources: [configmaps, services/proxy]}]
                matchConditions: [{name: own, expression: "request.operation == 'CONNECT' || request.dryRun == true"}]
        - each:
            - {operation: CREATE, code: 418, method: POST, path: "configmaps?dryRun=All", body: {metadata: {name: b}}}
            - {operation: UPDATE, code: 402, method: PATCH, path: "configmaps/a?dryRun=All", body: {metadata: {}}}
            - {operation: DELETE, code: 406, method: DELETE, path: "configmaps/a?dryRun=All", body: {dryRun: [All]}}
            - {operation: CONNECT, code: 412, method: GET, path: services/absent/proxy/, body: ""}
          steps:
            - request: ${item.method} /api/v1/namespaces/${ns}/${item.path}
              type: "${item.method == 'PATCH' ? 'application/merge-patch+json' : 'application/json'}"
              body: ${item.body}
              wait: true
              stays: 1s
              status: ${item.code}
            - request: GET /metrics
              accept: text/plain
              wait: true
              expect: >
                self.text.findAll('apiserver_admission_webhook_rejection_count.*').exists(line,
                  ['name="${own}.example.com"', 'error_type="no_error"', 'operation="${item.operation}"', ',type="${hooks.type}"',
                   'rejection_code="${item.code}"'].all(label, line.contains(label)))
              cites: "ccaef88693 10bd56241e 18f5da4c93 fe8e79f761 589f35c911 25b0e4735e"
        - {delete: "${hooks.kind}WebhookConfiguration/${own}"}
        - {create: ConfigMap/b, dry: true, wait: true, stays: 1s}

- id: documented/webhook-transport/validation-comes-last
  then: A validating webhook sees only valid objects, after their mutation. It can reject them, but its patch changes nothing.
  needs: [nodes]
  steps:
    - webhook: first
      answer: "{'allowed': true, 'patch': [{'op': 'add', 'path': '/data', 'value': {request.name == 'invalid' ? 'a b' : 'a': 'b'}}]}"
    - webhook: hook
      answer: >
        request.name == 'patched' ? {'allowed': true, 'patch': [{'op': 'add', 'path': '/data', 'value': {'a': 'c'}}]} :
        {'allowed': request.name == 'allowed' || !has(request.object.data), 'status': {'code': 418}}
    - {create: "ValidatingWebhookConfiguration/${own}", from: {webhooks: [{<<: *hook, objectSelector: {}}]}}
    - create: MutatingWebhookConfiguration/${own}
      from: {webhooks: [{<<: *hook, objectSelector: {}, clientConfig: "${first.clientConfig}"}]}
    - dry: true
      wait: true
      steps:
        - {create: ConfigMap/denied, status: 418, cites: "3d6f2e3587 a584685ac8"}
        - {create: ConfigMap/allowed, has: {data.a: b}, cites: "a584685ac8"}
        - {create: ConfigMap/patched, has: {data.a: b}, expect: "hook.reviews.exists(r, r.request.name == 'patched')", cites: "a584685ac8"}
        - create: ConfigMap/invalid
          invalid: data
          expect: "!hook.reviews.exists(r, r.request.name == 'invalid' && has(r.request.object.data))"
          cites: "3d6f2e3587"

- id: documented/webhook-transport/unserved-versions
  then: A rule for a version of a CRD that is no longer served still matches the requests for the other versions.
  needs: [nodes]
  bundled: treats only the served versions of a CRD as equivalent
  contradicts: "a4d4a559d4"
  correction: The versions of a CRD stay equivalent for as long as it lists them, even if they are not served.
  steps:
    - {webhook: hook, answer: "{'allowed': true, 'warnings': ['called']}"}
    - create: ValidatingWebhookConfiguration/${own}
      from:
        webhooks:
          - <<: *hook
            objectSelector: {}
            matchPolicy: Equivalent
            rules: [{<<: *rule, apiGroups: ["${own}.example.com"], apiVersions: [v2], resources: [things]}]
    - create: CustomResourceDefinition
      with: {spec.versions.1: {name: v2, served: true, storage: false, schema: {openAPIV3Schema: {type: object}}}}
    - &thing
      request: POST /apis/${own}.example.com/v1/namespaces/${ns}/things?dryRun=All
      body: {apiVersion: "${own}.example.com/v1", kind: Thing, metadata: {name: a}}
      wait: true
      expect: self.headers.?warning.orValue('').contains('called')
    - {update: "CustomResourceDefinition/things.${own}.example.com", with: {spec.versions.v2.served: false}}
    - {list: Thing, apiVersion: v2, wait: true, status: 404}
    - {<<: *thing, stays: 3s}
