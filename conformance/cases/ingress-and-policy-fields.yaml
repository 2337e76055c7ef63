- id: documented/ingress-and-policy-fields/hosts-and-paths
  then: The host of a rule is a domain name with at most one leading wildcard label, and an exact or prefix path begins with a slash.
  steps:
    - create: Ingress/a
      dry: true
      with: &ingress
        spec.ingressClassName: ${own}
        spec.rules: [{http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: a, port: {number: 80}}}}]}}]
      steps:
        - with: {spec.rules.0.host: "${item}"}
          steps:
            - {each: [a.example.com, "*.example.com"], status: 200, cites: "0da338ce33 d265ff8f65"}
            - {each: ["a b.example.com", a/b, "http://example.com"], invalid: spec.rules, cites: "d265ff8f65"}
            - {each: [example.com., "*.*.example.com", "a.*.com", "a*.example.com"], invalid: spec.rules, cites: "0da338ce33"}
            - {each: ["example.com:80"], invalid: spec.rules, cites: "d4d818ee19"}
            - {each: ["*"], invalid: spec.rules, cites: "bf9e9526cb"}
        - with: {spec.rules.0.http.paths.0: {pathType: "${item[0]}", path: "${item[1]}"}}
          steps:
            - {each: [[Exact, /a], [Prefix, /a], [ImplementationSpecific, ""]], status: 200, cites: "7e2c1f9443"}
            - each: [[Exact, a], [Prefix, a], [ImplementationSpecific, a], [Exact, ""], [Prefix, ""]]
              invalid: spec.rules
              cites: "7e2c1f9443"
            - {each: [[ImplementationSpecific, "/[a-z]{2}|^"]], status: 200, cites: "3b42166a1e"}
        - {create: Ingress/1.a-b, status: 200, cites: "6f63e7ff8d"}
        - {each: [A, a_b, a.], create: "Ingress/${item}", invalid: metadata.name, cites: "6f63e7ff8d"}

- id: documented/ingress-and-policy-fields/required-parts
  then: An Ingress and a NetworkPolicy need a version, a kind and metadata, and the Ingress needs a spec.
  steps:
    - request: PATCH /apis/networking.k8s.io/v1/namespaces/${ns}/${plural}/a?fieldManager=test&dryRun=All
      type: application/apply-patch+yaml
      let: {version: networking.k8s.io/v1}
      steps:
        - let: {plural: ingresses, kind: Ingress, spec: {ingressClassName: "${own}",
                defaultBackend: {service: {name: a, port: {number: 80}}}}}
          cites: "035d43cd1a"
          steps: &parts
            - {body: {apiVersion: "${version}", kind: "${kind}", metadata: {name: a}, spec: "${spec}"}, status: 201}
            - {body: {kind: "${kind}", metadata: {name: a}, spec: "${spec}"}, status: 400}
            - {body: {apiVersion: "${version}", metadata: {name: a}, spec: "${spec}"}, status: 400}
            - {create: "${kind}", dry: true, with: {spec: "${spec}"}, invalid: metadata.name}
        - {create: Ingress/a, dry: true, invalid: spec, cites: "035d43cd1a"}
        - {let: {plural: networkpolicies, kind: NetworkPolicy, spec: {podSelector: {}}}, steps: *parts, cites: "3eed52abda"}

- id: documented/ingress-and-policy-fields/port-status
  then: The status of an Ingress can name ports of the three protocols.
  steps:
    - {create: Ingress/a, with: *ingress}
    - each: [TCP, UDP, SCTP]
      update: Ingress/a/status
      dry: true
      with: {status.loadBalancer.ingress: [{ip: 192.0.2.1, ports: [{port: 80, protocol: "${item}"}]}]}
      has: {status.loadBalancer.ingress.0.ports.0.protocol: "${item}"}
      cites: "4612a54144"

- id: documented/ingress-and-policy-fields/class
  then: An IngressClass is cluster-scoped, has a fixed controller, and its parameters have a namespace exactly if their scope says so.
  steps:
    - request: GET /apis/networking.k8s.io/v1
      expect: self.body.resources.exists(r, r.name == 'ingressclasses' && !r.namespaced)
      cites: "82a762bf76"
    - create: IngressClass/${own}
      dry: true
      with: {spec: {controller: example.com/a, parameters: {apiGroup: example.com, kind: Thing, name: a}}}
      steps:
        - {has: {spec.parameters.scope: Cluster}, cites: "bfcc5dfc84 a33440de7b 9063dd60a6"}
        - with: {spec.parameters: "${item}"}
          steps:
            - {each: [{scope: Cluster}, {scope: Namespace, namespace: a}], status: 200, cites: "bfcc5dfc84 10360b3f22 40ecaf904d"}
            - {each: [{scope: Node}], invalid: spec.parameters.scope, cites: "bfcc5dfc84"}
            - {each: [{scope: Namespace}], invalid: spec.parameters.namespace, cites: "40ecaf904d f81a1c8a33"}
            - {each: [{namespace: a}, {scope: Cluster, namespace: a}], invalid: spec.parameters.namespace, cites: "40ecaf904d 9063dd60a6"}
        - let: {longest: "example.com/${lists.range(238).map(i, 'a').join()}"}
          with: {spec.controller: "${item}"}
          cites: "5223d28e56"
          steps: [{each: ["${longest}"], status: 200}, {each: ["${longest}a", controller, /a], invalid: spec.controller}]
    - {create: "IngressClass/${own}", with: {spec.controller: example.com/a}}
    - {update: "IngressClass/${own}", with: {spec.controller: example.com/b}, invalid: spec.controller, cites: "6a581ad0f1"}

- id: documented/ingress-and-policy-fields/parameters-without-group
  then: The parameters of an IngressClass can name any kind without a group.
  contradicts: "4dbb1efebe d5d8312177"
  correction: A reference without a group means the core group, but the API server does not check that the kind belongs to it.
  steps:
    - {create: "IngressClass/${own}", dry: true, with: {spec: {controller: example.com/a, parameters: {kind: Thing, name: a}}}}

- id: documented/ingress-and-policy-fields/tls-secret
  then: A TLS Secret needs both the certificate and the key.
  steps:
    - create: Secret/a
      dry: true
      with: {type: kubernetes.io/tls}
      cites: "5dfbc586b2"
      steps:
        - {with: {stringData: {tls.crt: a, tls.key: a}}, status: 200}
        - {each: [tls.crt, tls.key], with: {stringData: {"${item}": a}}, invalid: data}

- id: documented/ingress-and-policy-fields/policy-defaults
  then: A NetworkPolicy selects all pods by default, and its types are Ingress, plus Egress if it has egress rules, unless it lists them.
  steps:
    - create: NetworkPolicy/a
      dry: true
      steps:
        - {with: {spec.policyTypes: [Ingress]}, expect: "size(self.spec.podSelector) == 0", cites: "6d045402f6 4235db5516"}
        - each: [{}, {egress: []}, {ingress: [{}]}]
          with: {spec: "${item}"}
          has: {spec.policyTypes: [Ingress]}
          cites: "a279c61935 1e6b374d66"
        - {with: {spec.egress: [{}]}, has: {spec.policyTypes: [Ingress, Egress]}, cites: "a279c61935"}
        - each: [[Ingress], [Egress], [Ingress, Egress]]
          with: {spec.policyTypes: "${item}"}
          has: {spec.policyTypes: "${item}"}
          cites: "1cff1f2f03 1e6b374d66"
        - {each: [[Both], [Ingress, Egress, Ingress]], with: {spec.policyTypes: "${item}"}, invalid: spec.policyTypes, cites: "1cff1f2f03"}
