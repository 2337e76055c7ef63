# Validation of Services.

- id: validation/services/names-with-a-digit-first
  level: must
  source: [UP:RULE-SERVICE-NAME, UP:SVC-10]
  since: "1.36"
  given: a Service whose name starts with a digit
  when: it is created with dryRun
  then: the Service is accepted
  steps:
    - {create: Service/1-a, from: &service {spec: {ports: [{port: 80}]}}, dry: true, valid: true}

- id: validation/services/ports
  level: must
  source: [UP:RULE-SERVICE]
  given: Services with valid and invalid ports
  when: they are created with dryRun
  then: each port must have a valid number and protocol, and a unique name if the Service has several ports; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Service/a
      from: *service
      at: spec.ports
      accepts:
        - with: [{port: 80, targetPort: http}]
        - with: [{port: 80, appProtocol: kubernetes.io/h2c}]
        - with: [{name: a, port: 53}, {name: b, port: 53, protocol: UDP}]
        - {at: spec, with: {clusterIP: None, ports: []}}
      rejects:
        - {with: [], invalid: ., cause: Required}
        - {with: [{name: a}], invalid: "[0].port"}
        - {with: [{port: 65536}], invalid: "[0].port"}
        - {with: [{port: 80, protocol: ICMP}], invalid: "[0].protocol", cause: NotSupported}
        - {each: [a_b, "80", 65536], with: [{port: 80, targetPort: "${item}"}], invalid: "[0].targetPort"}
        - {with: [{port: 80, appProtocol: a b}], invalid: "[0].appProtocol"}
        - {with: [{port: 80, name: A}], invalid: "[0].name"}
        - {with: [{port: 80}, {port: 81}], invalid: "[0].name", cause: Required}
        - {with: [{name: a, port: 80}, {name: a, port: 81}], invalid: "[1].name", cause: Duplicate}
        - {with: [{name: a, port: 80}, {name: b, port: 80}], invalid: "[1]", cause: Duplicate}

- id: validation/services/node-ports
  level: must
  source: [UP:RULE-SERVICE]
  given: Services with valid and invalid nodePort values
  when: they are created with dryRun
  then: node ports must be unique, and cannot be set on a Service of type ClusterIP; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Service/a
      from: *service
      at: spec
      accepts:
        - with: {type: NodePort}
      rejects:
        - {with: {type: ClusterIP, ports: [{port: 80, nodePort: 30080}]}, invalid: "ports[0].nodePort", cause: Forbidden}
        - with: {type: NodePort, ports: [{name: a, port: 80, nodePort: 30080}, {name: b, port: 81, nodePort: 30080}]}
          invalid: ports[1].nodePort

- id: validation/services/external-names
  level: must
  source: [UP:RULE-SERVICE]
  given: valid and invalid Services of type ExternalName
  when: they are created with dryRun
  then: externalName must be a DNS name, and cannot be combined with ipFamilies or ipFamilyPolicy; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Service/a
      from: {spec: {type: ExternalName}}
      at: spec
      accepts:
        - {each: [db.example.com, db.example.com.], with: {externalName: "${item}"}}
      rejects:
        - {with: {externalName: ""}, invalid: externalName, cause: Required}
        - {each: ["http://example.com", a_b], with: {externalName: "${item}"}, invalid: externalName}
        - {with: {externalName: a, ipFamilies: [IPv4]}, invalid: ipFamilies, cause: Forbidden}
        - {with: {externalName: a, ipFamilyPolicy: SingleStack}, invalid: ipFamilyPolicy, cause: Forbidden}

- id: validation/services/addresses
  level: must
  source: [UP:RULE-SERVICE-IPS]
  given: Services with valid and invalid clusterIP, clusterIPs and ipFamilies
  when: they are created with dryRun
  then: these fields must be consistent with each other and with the Service's type; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Service/a
      from: *service
      at: spec
      steps:
        - accepts:
            - with: {clusterIP: None}
            - with: {clusterIP: None, clusterIPs: [None]}
        - cites: "2a715ad05f"
          rejects:
            - {each: [NodePort, LoadBalancer], with: {type: "${item}", clusterIP: None}, invalid: "clusterIPs[0]"}
            - {with: {clusterIP: 10.96.0}, invalid: "clusterIPs[0]"}
            - {with: {clusterIP: None, clusterIPs: [10.96.0.9]}, invalid: clusterIPs}
            - {with: {clusterIPs: [None]}, invalid: clusterIPs}
            - {with: {clusterIP: None, ipFamilies: [IPv5]}, invalid: "ipFamilies[0]", cause: NotSupported}
            - {with: {ipFamilyPolicy: Both}, invalid: ipFamilyPolicy, cause: NotSupported}

- id: validation/services/traffic-from-outside
  level: must
  source: [UP:RULE-SERVICE-TRAFFIC]
  given: Services with valid and invalid settings for external traffic, such as externalTrafficPolicy
  when: they are created with dryRun
  then: these settings are allowed only on Services that are externally accessible; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Service/a
      from: *service
      at: spec
      steps:
        - cites: "c1f1c512cc e067728898"
          accepts:
            - with: {type: NodePort, externalTrafficPolicy: Local}
            - with: {externalIPs: [192.0.2.1], externalTrafficPolicy: Local}
        - cites: "0b25b4da0a c1f1c512cc"
          rejects:
            - {with: {externalTrafficPolicy: Cluster}, invalid: externalTrafficPolicy}
            - {with: {type: NodePort, externalTrafficPolicy: Near}, invalid: externalTrafficPolicy, cause: NotSupported}
            - {with: {internalTrafficPolicy: Near}, invalid: internalTrafficPolicy, cause: NotSupported}
            - {with: {type: NodePort, healthCheckNodePort: 30123}, invalid: healthCheckNodePort}
            - {each: [127.0.0.1, 0.0.0.0, a], with: {externalIPs: ["${item}"]}, invalid: "externalIPs[0]"}
            - {with: {externalIPs: [192.0.2.1, 169.254.1.1]}, invalid: "externalIPs[1]"}

- id: validation/services/load-balancers
  level: must
  source: [UP:RULE-SERVICE, UP:SVC-09]
  given: Services with valid and invalid load balancer settings, such as loadBalancerSourceRanges
  when: they are created with dryRun
  then: these settings are allowed only on Services of type LoadBalancer; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Service/a
      from: *service
      at: spec
      accepts:
        - with: {type: LoadBalancer, loadBalancerSourceRanges: [10.0.0.0/8, " 192.0.2.0/24 "]}
        - with: {type: LoadBalancer, allocateLoadBalancerNodePorts: false}
        - with: {type: LoadBalancer, loadBalancerClass: example.com/fast}
      rejects:
        - {with: {loadBalancerSourceRanges: [10.0.0.0/8]}, invalid: LoadBalancerSourceRanges, cause: Forbidden}
        - at: metadata.annotations
          with: {service.beta.kubernetes.io/load-balancer-source-ranges: 10.0.0.0/8}
          invalid: "[service.beta.kubernetes.io/load-balancer-source-ranges]"
          cause: Forbidden
        - each: [10.0.0.1, 10.0.0.0/33]
          with: {type: LoadBalancer, loadBalancerSourceRanges: ["${item}"]}
          invalid: LoadBalancerSourceRanges[0]|LoadBalancerSourceRanges
        - {with: {allocateLoadBalancerNodePorts: true}, invalid: allocateLoadBalancerNodePorts, cause: Forbidden}
        - {with: {loadBalancerClass: example.com/fast}, invalid: loadBalancerClass, cause: Forbidden}
        - {with: {type: LoadBalancer, loadBalancerClass: a b}, invalid: loadBalancerClass}

- id: validation/services/selectors-and-affinity
  level: must
  source: [UP:RULE-SERVICE]
  given: Services with valid and invalid selector and session affinity settings
  when: they are created with dryRun
  then: the selector must contain valid labels, and the session affinity timeout must not exceed one day; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Service/a
      from: *service
      at: spec
      accepts:
        - with: {selector: {a.b/c: d}}
        - with: {sessionAffinity: ClientIP, sessionAffinityConfig: {clientIP: {timeoutSeconds: 3600}}}
      rejects:
        - {each: [{a: b c}, {a b: c}], with: {selector: "${item}"}, invalid: selector}
        - {with: {sessionAffinity: Cookie}, invalid: sessionAffinity, cause: NotSupported}
        - with: {sessionAffinity: ClientIP, sessionAffinityConfig: {clientIP: {timeoutSeconds: 86401}}}
          invalid: sessionAffinityConfig.clientIP.timeoutSeconds
        - {with: {type: Anycast}, invalid: type, cause: NotSupported}
        - {if: release >= 31, with: {trafficDistribution: Random}, invalid: trafficDistribution, cause: NotSupported}

- id: validation/services/fields-without-effect
  level: must
  source: [UP:WARN-SERVICE]
  given: Services that set fields that are ignored for their type, or a deprecated annotation
  when: they are created with dryRun
  then: they are accepted, and the responses include warnings
  steps:
    - request: &create POST /api/v1/namespaces/${ns}/services?dryRun=All
      from: &named {metadata: {name: a}, spec: {ports: [{port: 80}]}}
      status: 201
      steps:
        - {with: {spec.externalName: example.com}, says: {headers.warning: spec.externalName is ignored when spec.type is}}
        - with: {spec: {type: ExternalName, externalName: example.com, externalIPs: [192.0.2.1], ports: null}}
          says: {headers.warning: spec.externalIPs is ignored when spec.type is}
        - with: {metadata.annotations: {service.kubernetes.io/topology-aware-hints: Auto}}
          says: {headers.warning: please use service.kubernetes.io/topology-mode instead}
        - has: {headers.warning: null}

- id: validation/services/fields-that-go
  level: must
  source: [UP:WARN-SERVICE]
  since: "1.36"
  given: Services that set externalIPs or the deprecated trafficDistribution value PreferClose
  when: they are created with dryRun
  then: they are accepted, and the responses include warnings
  steps:
    - request: *create
      from: *named
      status: 201
      steps:
        - {with: {spec.externalIPs: [192.0.2.1]}, says: {headers.warning: spec.externalIPs is deprecated}}
        - {with: {spec.trafficDistribution: PreferClose}, says: {headers.warning: is deprecated; use}}
        - with: {spec: {clusterIP: None, externalIPs: [192.0.2.1]}}
          says: {headers.warning: spec.externalIPs is ignored for headless services}
        - {with: {spec.externalIPs: ["2001:db8:0::1"]}, says: {headers.warning: should be in RFC 5952 canonical format}}

- id: validation/services/changes
  level: must
  source: [UP:RULE-SERVICE-UPDATE]
  given: a Service of type LoadBalancer
  when: valid and invalid updates are sent with dryRun
  then: clusterIP and loadBalancerClass are immutable; invalid updates are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Service/a
      from: &balancer {spec: {type: LoadBalancer, loadBalancerClass: example.com/none, ports: [{port: 80}]}}
      status: 200
      cites: "20a1071ab1"
    - {patch: Service/a, with: {spec.selector.a: b}, dry: true, valid: true, cites: "20a1071ab1"}
    - patch: Service/a
      at: spec
      rejects:
        - {with: {clusterIP: 10.96.0.77}, invalid: "clusterIPs[0]"}
        - {with: {loadBalancerClass: example.com/other}, invalid: loadBalancerClass}
        - {with: {type: ClusterIP, loadBalancerClass: a/b}, invalid: loadBalancerClass, cause: Forbidden}

- id: validation/services/status
  level: must
  source: [UP:RULE-SERVICE-STATUS]
  given: a Service of type LoadBalancer and one of type ClusterIP
  when: valid and invalid updates are sent to their status subresources with dryRun
  then: only a LoadBalancer Service can have status.loadBalancer.ingress entries, and each entry's ip, hostname and ipMode must be valid; invalid updates are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - {create: Service/plain, from: *service}
    - {create: Service/balanced, from: *balancer}
    - patch: Service/balanced/status
      at: status.loadBalancer.ingress
      accepts:
        - with: [{ip: 192.0.2.1}]
        - with: [{hostname: lb.example.com}]
      rejects:
        - {patch: Service/plain/status, with: [{ip: 192.0.2.1}], invalid: ., cause: Forbidden}
        - {with: [{ip: 192.0.2}], invalid: "[0].ip"}
        - {with: [{hostname: 192.0.2.1}], invalid: "[0].hostname"}
        - {if: release >= 30, with: [{hostname: a, ipMode: VIP}], invalid: "[0].ipMode", cause: Forbidden}
        - {if: release >= 30, with: [{ip: 192.0.2.1, ipMode: Tunnel}], invalid: "[0].ipMode", cause: NotSupported}

- id: validation/services/drop-what-their-type-has-no-use-for
  level: must
  source: [UP:RULE-SERVICE-TYPE]
  given: a Service of type LoadBalancer
  when: its type is changed to ClusterIP, and then to ExternalName
  then: the API server clears the fields that do not apply to the new type
  steps:
    - create: Service/a
      from: *balancer
      with: {spec.externalTrafficPolicy: Local}
      expect: self.spec.healthCheckNodePort > 0
      save: before
    - patch: Service/a
      with: {spec.type: ClusterIP}
      has: {spec.clusterIP: "${before.spec.clusterIP}"}
      expect:
        - "!has(self.spec.allocateLoadBalancerNodePorts) && !has(self.spec.externalTrafficPolicy)"
        - "!has(self.spec.healthCheckNodePort) && !has(self.spec.loadBalancerClass) && !has(self.spec.ports[0].nodePort)"
    - patch: Service/a
      with: {spec: {type: ExternalName, externalName: example.com}}
      expect: "['clusterIP', 'clusterIPs', 'ipFamilies', 'ipFamilyPolicy'].all(field, !(field in self.spec))"

- id: validation/services/headless-without-selector-have-both-families
  level: must
  source: [UP:RULE-SERVICE-FAMILIES]
  given: a headless Service without a selector
  when: the Service is created
  then: its ipFamilyPolicy defaults to RequireDualStack, and ipFamilies lists both families
  steps:
    - create: Service/a
      from: {spec: {clusterIP: None}}
      has: {spec.ipFamilyPolicy: RequireDualStack}
      expect: size(self.spec.ipFamilies) == 2
    - create: Service/b
      from: {spec: {clusterIP: None, selector: {a: b}}}
      has: {spec.ipFamilyPolicy: SingleStack}
      expect: size(self.spec.ipFamilies) == 1

- id: validation/services/affinity-settings-go-without-affinity
  level: must
  source: [UP:RULE-SERVICE-DEFAULTS]
  given: a Service that sets sessionAffinityConfig but not sessionAffinity
  when: the Service is created
  then: the API server drops sessionAffinityConfig
  steps:
    - create: Service/a
      from: *service
      with: {spec.sessionAffinityConfig.clientIP.timeoutSeconds: 60}
      expect: "!has(self.spec.sessionAffinityConfig)"
