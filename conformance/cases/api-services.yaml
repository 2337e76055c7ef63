# These are dry runs, because an APIService without a server disturbs discovery in the whole cluster.
- id: documented/api-services/fields
  then: An APIService is named after its version and group, and needs a positive priority and a Service with a valid port.
  steps:
    - create: APIService/v1.${own}.example.com
      dry: true
      from:
        spec:
          group: "${own}.example.com"
          version: v1
          groupPriorityMinimum: 100
          versionPriority: 1
          service: {namespace: "${ns}", name: a}
      steps:
        - {has: {spec.service.port: 443}, cites: "0cb64b2623 4cd96d4b95"}
        - each: ["v2.${own}.example.com", "${own}.example.com"]
          with: {metadata.name: "${item}"}
          invalid: metadata.name
          cites: "982490b54d"
        - each: [/, "%"]
          with: {metadata.name: "v1.${own}${item}", spec.group: "${own}${item}"}
          invalid: metadata.name
          cites: "64898ea5ba"
        - {each: [0, -1], with: {spec.versionPriority: "${item}"}, invalid: spec.versionPriority, cites: "3aaac7a1e6"}
        - {each: [name, namespace], with: {"spec.service.${item}": null}, invalid: "spec.service.${item}", cites: "1b43d5e338"}
        - {each: [1, 65535], with: {spec.service.port: "${item}"}, status: 200, cites: "94262dad4e"}
        - {each: [0, 65536], with: {spec.service.port: "${item}"}, invalid: spec.service.port, cites: "94262dad4e"}

- id: documented/api-services/any-port
  then: The Service of an APIService may have another port than 443.
  contradicts: "f31fb48586"
  correction: The port is 443 only by default. The field service.port chooses another.
  steps:
    - create: APIService/v1.${own}.example.com
      dry: true
      from: {spec: {group: "${own}.example.com", version: v1, groupPriorityMinimum: 100, versionPriority: 1}}
      with: {spec.service: {namespace: "${ns}", name: a, port: 1234}}
      has: {spec.service.port: 1234}

- id: documented/api-services/local-versions
  then: The versions of a CRD have available APIServices without a Service. With equal priorities, they are ordered by their names.
  steps:
    - {request: "GET /apis/${own}.example.com/v1", status: 404, cites: "32e7c2e7ac"}
    - let: {order: [v10, v2, v1, v11beta2, v10beta3, v3beta10, v3beta2, v12alpha1, v11alpha2, foo1, foo10, foo2, v1gamma1]}
      create: CustomResourceDefinition
      with:
        spec.versions: >-
          ${[3, 12, 7, 1, 10, 5, 0, 9, 2, 11, 4, 8, 6].map(i,
            {'name': order[i], 'served': true, 'storage': i == 0, 'schema': {'openAPIV3Schema': {'type': 'object'}}})}
    - request: GET /apis
      wait: true
      expect: self.body.groups.filter(g, g.name == '${own}.example.com').map(g, g.versions.map(v, v.version)) == [order]
      cites: "06c04b6e54 afa1d975c3 cedb6b97c6"
    - get: APIService/v1.${own}.example.com
      steps:
        - {wait: true, has: {spec.service: null, status.conditions.Available.status: "True"}, cites: "ce6596f6e8 24e691a956"}
        - {expect: "self.status.conditions.all(c, c.reason.matches('^[A-Z][A-Za-z]*$'))", cites: "06a37a1850"}
    - {create: Thing/a, apiVersion: v1, status: 200, cites: "ce6596f6e8"}

- id: documented/api-services/roles-for-extension-servers
  then: Two default roles let an extension server read how to authenticate the proxy, and ask for decisions about access.
  steps:
    - get: ConfigMap/extension-apiserver-authentication
      in: kube-system
      steps:
        - expect: ["self.data['requestheader-client-ca-file'].contains('-----BEGIN CERTIFICATE-----')", "'requestheader-allowed-names' in self.data"]
          cites: "22555f5a0f"
        - expect: "['username-headers', 'group-headers', 'extra-headers-prefix'].all(k, 'requestheader-' + k in self.data)"
          cites: "3336cd6454"
        - {as: {user: "${own}"}, status: 403, cites: "e5649ee0e5"}
    - get: Role/extension-apiserver-authentication-reader
      in: kube-system
      expect: self.rules.exists(r, 'get' in r.verbs && 'configmaps' in r.resources && 'extension-apiserver-authentication' in
        r.resourceNames)
      cites: "e3e733fa1b"
    - <<: &review
        create: SubjectAccessReview
        as: {user: "system:serviceaccount:${ns}:server"}
        with: {spec: {user: "${own}", resourceAttributes: {verb: get, resource: pods}}}
      status: 403
      cites: "24c9c65dae"
    - create: ClusterRoleBinding/${own}
      from:
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:auth-delegator"}
        subjects: [{kind: ServiceAccount, namespace: "${ns}", name: server}]
    - {<<: *review, wait: true, status: 200, cites: "24c9c65dae d1797748c9 a6b3cb33b4"}

- id: documented/api-services/reviews-are-not-stored
  then: Reviews of tokens and of access can only be created, and leave no object.
  steps:
    - each: [[authentication, tokenreviews], [authorization, subjectaccessreviews]]
      cites: "fa160329ed"
      steps:
        - {request: "GET /apis/${item[0]}.k8s.io/v1", has: {"body.resources.${item[1]}.verbs": [create]}}
        - {request: "GET /apis/${item[0]}.k8s.io/v1/${item[1]}", status: 405}
    - {create: TokenReview, with: {spec.token: none}, has: {metadata.resourceVersion: null}, cites: "fa160329ed"}
