# Validation of Endpoints, EndpointSlices, Ingresses and NetworkPolicies.

- id: validation/endpoints/subsets
  level: must
  source: [UP:RULE-ENDPOINTS, UP:EP-05]
  given: Endpoints with valid and invalid subsets
  when: they are created with dryRun
  then: a subset must have at least one address, addresses cannot be loopback or link-local, and ports must be named if there are several; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Endpoints/a
      at: subsets[0]
      accepts:
        - with: {addresses: [{ip: 192.0.2.1, nodeName: a.b, hostname: c}]}
        - with: {notReadyAddresses: &addresses [{ip: 192.0.2.1}]}
        - with: {addresses: *addresses, ports: [{port: 80}]}
      rejects:
        - {with: {ports: [{port: 80}]}, invalid: ., cause: Required}
        - {each: [127.0.0.1, "fe80::1", 192.0.2], with: {addresses: [{ip: "${item}"}]}, invalid: "addresses[0].ip"}
        - {with: {addresses: [{ip: 192.0.2.1, hostname: a.b}]}, invalid: "addresses[0].hostname"}
        - {with: {addresses: [{ip: 192.0.2.1, nodeName: A}]}, invalid: "addresses[0].nodeName"}
        - {with: {addresses: *addresses, ports: [{port: 80}, {port: 81}]}, invalid: "ports[0].name", cause: Required}
        - {with: {addresses: *addresses, ports: [{port: 65536}]}, invalid: "ports[0].port"}
        - {with: {addresses: *addresses, ports: [{port: 80, protocol: ICMP}]}, invalid: "ports[0].protocol", cause: NotSupported}

- id: validation/endpointslices/addresses
  level: must
  source: [UP:RULE-SLICES, UP:EPS-07]
  given: EndpointSlices with valid and invalid addresses
  when: they are created with dryRun
  then: an endpoint must have 1 to 100 addresses that match the slice's addressType and are reachable from other hosts; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: EndpointSlice/a
      at: endpoints[0].addresses
      cites: "200c1519f8 a745e37028"
      accepts:
        - {from: {addressType: IPv4}, with: [192.0.2.1]}
        - {from: {addressType: IPv6}, with: ["2001:db8::1"]}
        - {from: {addressType: FQDN}, with: [a.example.com]}
      rejects:
        - {from: {addressType: IPv4}, with: [], invalid: ., cause: Required}
        - note: 101 addresses
          from: {addressType: IPv4}
          with: ${['192.0.2.1'] + lists.range(100).map(i, '192.0.3.' + string(i + 1))}
          invalid: .
          cause: TooMany
        - {from: {addressType: IPv4}, with: ["2001:db8::1"], invalid: ".|[0]"}
        - {from: {addressType: IPv6}, with: [192.0.2.1], invalid: ".|[0]"}
        - {from: {addressType: IPv4}, with: [127.0.0.1], invalid: "[0]"}
        - {from: {addressType: IPv6}, with: ["::1"], invalid: "[0]"}
        - {from: {addressType: FQDN}, with: [a], invalid: "[0]"}
        - {at: addressType, from: {endpoints: [{addresses: [a]}]}, with: IPv5, invalid: ., cause: NotSupported}

- id: validation/endpointslices/ports
  level: must
  source: [UP:RULE-SLICES, UP:EPS-07]
  given: EndpointSlices with valid and invalid ports
  when: they are created with dryRun
  then: each port must have a unique, valid name and a supported protocol; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: EndpointSlice/a
      from: &slice {addressType: IPv4, endpoints: [{addresses: [192.0.2.1]}]}
      at: ports
      accepts:
        - with: [{port: 80}]
        - with: [{name: a, port: 80}, {name: b, port: 80}]
      rejects:
        - {with: [{port: 80}, {port: 81}], invalid: "[1].name", cause: Duplicate}
        - {with: [{name: a, port: 80}, {name: a, port: 81}], invalid: "[1].name", cause: Duplicate}
        - {with: [{name: A, port: 80}], invalid: "[0].name"}
        - {with: [{port: 80, protocol: ICMP}], invalid: "[0].protocol", cause: NotSupported}
        - {with: [{port: 80, appProtocol: a b}], invalid: "[0].appProtocol"}

- id: validation/endpointslices/places
  level: must
  source: [UP:RULE-SLICES]
  given: EndpointSlices with valid and invalid nodeName, hostname and zone hints
  when: they are created with dryRun
  then: these names must have the required format; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: EndpointSlice/a
      from: *slice
      at: endpoints[0]
      accepts:
        - with: {nodeName: a.b, zone: c, hints: {forZones: [{name: d}]}}
      rejects:
        - {with: {nodeName: A}, invalid: nodeName}
        - {with: {hostname: a.b}, invalid: hostname}
        - {with: {hints: {forZones: [{name: a b}]}}, invalid: "hints.forZones[0].name"}
        - {with: {hints: {forZones: [{name: a}, {name: a}]}}, invalid: "hints.forZones[1].name", cause: Duplicate}

- id: validation/endpointslices/deprecated-topology-is-ignored
  level: must
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/registry/discovery/endpointslice/strategy.go"]
  since: "1.21"
  given: an endpoint with deprecatedTopology
  when: an EndpointSlice is created or patched with it
  then: the field is dropped
  steps:
    - with: {endpoints: [{addresses: [192.0.2.1], deprecatedTopology: {a: b}}]}
      has: {endpoints.0.deprecatedTopology: null}
      steps:
        - {create: EndpointSlice/a, from: {addressType: IPv4}}
        - patch: EndpointSlice/a

- id: validation/ingresses/fields
  level: must
  source: ["UP:ING-01", "UP:ING-02", "UP:ING-03", "UP:ING-12"]
  given: Ingresses with valid and invalid fields
  when: "they are created with dryRun"
  then: an Ingress must have rules or a defaultBackend, and its hosts, paths and backends must be valid; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Ingress/a
      at: spec
      accepts:
        - with: {rules: [{http: {paths: [{path: /a, pathType: Prefix, backend: &backend {service: {name: s, port: {number: 80}}}}]}}]}
        - with: {rules: [{host: "*.example.com"}]}
        - with: {defaultBackend: *backend}
    - create: Ingress/a
      cites: "0df8a3b944 28d5981019 864564f4b2 9d5004ebdd ca9316582b f167c77654 f634d4c6d0 fdb34c554b fdd0181834"
      steps:
        - at: spec.rules[0].http.paths[0]
          rejects:
            - {with: {backend: *backend, path: /a}, invalid: pathType, cause: Required}
            - {with: {backend: *backend, path: /a, pathType: Regex}, invalid: pathType, cause: NotSupported}
            - {with: {backend: *backend, path: a, pathType: Exact}, invalid: path}
            - {with: {backend: *backend, path: /a//b, pathType: Prefix}, invalid: path}
        - at: spec
          rejects:
            - {with: {}, invalid: .}
            - {each: [192.0.2.1, a.*.example.com], with: {rules: [{host: "${item}"}]}, invalid: "rules[0].host"}
            - {with: {defaultBackend: {service: {name: s}}}, invalid: defaultBackend, cause: Required}
            - {with: {defaultBackend: {service: {name: s, port: {name: a, number: 1}}}}, invalid: defaultBackend}
            - {with: {defaultBackend: {service: {name: s, port: {number: 1}}, resource: {kind: A, name: a}}}, invalid: defaultBackend}

- id: validation/ingressclasses/fields
  level: must
  source: ["UP:ING-06"]
  given: IngressClasses with valid and invalid fields
  when: "they are created with dryRun"
  then: controller must be a domain-prefixed path, and parameters must have a valid scope, with a namespace if the scope is Namespace; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: IngressClass/a
      from: {spec: {controller: example.com/a, parameters: {kind: A, name: a}}}
      at: spec
      steps:
        - accepts:
            - with: {parameters: {scope: Cluster}}
        - cites: "741a3b04c0"
          rejects:
            - {with: {controller: a, parameters: null}, invalid: controller}
            - {with: {parameters: {scope: Namespace}}, invalid: parameters.namespace, cause: Required}
            - {with: {parameters: {scope: World}}, invalid: parameters.scope, cause: NotSupported}

- id: validation/networkpolicies/fields
  level: must
  source: ["UP:NP-01", "UP:NP-02"]
  given: NetworkPolicies with valid and invalid fields
  when: "they are created with dryRun"
  then: policyTypes defaults according to the rules present, and peers, ipBlocks and ports must be valid; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: NetworkPolicy/a
      from: {spec: {podSelector: {matchLabels: {"no": pod}}, egress: [{}]}}
      has: {spec.policyTypes: [Ingress, Egress]}
      cites: "e10f8a4721"
    - create: NetworkPolicy/b
      from: {spec: {podSelector: {}}}
      at: spec.ingress[0]
      steps:
        - accepts:
            - with: {from: [{ipBlock: {cidr: 192.0.2.0/24, except: [192.0.2.0/28]}}]}
        - cites: "741566b557"
          rejects:
            - {with: {from: [{ipBlock: {cidr: 192.0.2.0/24, except: [198.51.100.0/28]}}]}, invalid: "from[0].ipBlock.except[0]"}
            - {with: {from: [{podSelector: {}, ipBlock: {cidr: 192.0.2.0/24}}]}, invalid: "from[0]", cause: Forbidden}
            - {with: {from: [{}]}, invalid: "from[0]", cause: Required}
            - {with: {ports: [{port: 80, endPort: 79}]}, invalid: "ports[0].endPort"}
            - {with: {ports: [{port: http, endPort: 81}]}, invalid: "ports[0].endPort"}
            - {with: {ports: [{protocol: ICMP}]}, invalid: "ports[0].protocol", cause: NotSupported}
            - {at: spec.policyTypes, with: [Sidegress], invalid: "[0]", cause: NotSupported}
