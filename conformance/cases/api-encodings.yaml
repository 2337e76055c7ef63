- id: documented/api-encodings/compression
  then: A large response to a get or a list is compressed if the client accepts gzip.
  bundled: does not compress responses
  steps:
    - let: {padding: "${lists.range(1000).map(i, 'abcdefghij').join()}"}
      create: ConfigMap/a
      with: {data.a: "${lists.range(20).map(i, padding).join()}"}
    - each: [configmaps/a, configmaps]
      request: GET /api/v1/namespaces/${ns}/${item}
      cites: "d073fbd6bd 5d2f70966f 9e0f7febe2"
      steps:
        - {headers: {accept-encoding: identity}, has: {headers.content-encoding: null}, expect: self.size > 200000}
        - headers: {accept-encoding: gzip}
          has: {headers.content-encoding: gzip, body.apiVersion: v1}
          expect: self.size < 100000 && size(self.text) > 200000
- id: documented/api-encodings/compressed-openapi
  then: The OpenAPI documents are served with or without gzip.
  steps:
    - request: GET /openapi/v2
      has: {body.swagger: "2.0"}
      cites: "1c259cee04"
      steps: &both [{headers: {}, expect: "!('content-encoding' in self.headers)"}, {headers: {accept-encoding: gzip}}]
    - {request: GET /openapi/v3/apis/apps/v1, has: {body.openapi: 3.0.0}, cites: "83cf4a8fc4", steps: *both}
- id: documented/api-encodings/discovery-tags
  then: Aggregated discovery has an ETag that follows its content, and is available as Protobuf.
  bundled: serves aggregated discovery only as JSON
  steps:
    - &discovery
      request: GET /api
      accept: application/json;v=v2;g=apidiscovery.k8s.io;as=APIGroupDiscoveryList
      save: first
      expect: self.headers.etag != ''
      cites: "1461201182"
    - {<<: *discovery, save: second, headers: {if-none-match: "${first.headers.etag}"}, wait: true, status: 304, expect: self.size == 0}
    - {<<: *discovery, save: second, headers: {if-none-match: '"other"'}, status: 200, has: {body.kind: APIGroupDiscoveryList}}
    - <<: *discovery
      accept: application/vnd.kubernetes.protobuf;v=v2;g=apidiscovery.k8s.io;as=APIGroupDiscoveryList
      has: {body: null}
      expect: self.headers['content-type'].startsWith('application/vnd.kubernetes.protobuf') && self.text.startsWith('k8s')
    - note: others may change the groups between two requests
      let: {current: false}
      accept: application/json;v=v2;g=apidiscovery.k8s.io;as=APIGroupDiscoveryList
      steps:
        - each: ${lists.range(20)}
          if: "!current"
          steps:
            - {request: GET /apis, save: first}
            - {request: GET /apis, headers: {if-none-match: "${first.headers.etag}"}, background: 1, save: again}
            - {wait: true, expect: "again[0].order > 0"}
            - {let: {current: "${again[0].status == 304}"}}
        - {expect: current, cites: "1461201182"}
    - {create: CustomResourceDefinition}
    - <<: *discovery
      request: GET /apis
      headers: {if-none-match: "${first.headers.etag}"}
      save: second
      wait: true
      status: 200
      expect: self.text.contains(own) && self.headers.etag != first.headers.etag
    - <<: *discovery
      request: GET /apis
      accept: application/vnd.kubernetes.protobuf;v=v2;g=apidiscovery.k8s.io;as=APIGroupDiscoveryList
      expect: self.headers['content-type'].startsWith('application/vnd.kubernetes.protobuf') && self.text.startsWith('k8s')
- id: documented/api-encodings/protobuf-bodies
  then: A Protobuf body of a POST or a PUT is accepted only with its own media type.
  steps:
    - let:
        maps: /api/v1/namespaces/${ns}/configmaps
        bytes: "k8s\0\n\x0f\n\x02v1\x12\tConfigMap\x12\r\n\x03\n\x01a\x12\x06\n\x01k\x12\x01v"
    - each: [["POST ${maps}", 201], ["PUT ${maps}/a", 200]]
      request: ${item[0]}
      body: ${bytes}
      cites: "eac27d386a"
      steps:
        - {type: application/json, status: 400}
        - {type: application/vnd.kubernetes.protobuf, status: "${item[1]}", has: {body.data: {k: v}}}
- id: documented/api-encodings/bodies-need-not-be-json
  then: An object can be created from a YAML body.
  contradicts: "c0dfbfa35f"
  correction: The body of the request holds the object as JSON, as YAML or, for built-in kinds, as Protobuf.
  steps:
    - {request: "POST /api/v1/namespaces/${ns}/configmaps", type: application/yaml, body: "metadata:\n  name: a\n", status: 201}
- id: documented/api-encodings/manager-from-user-agent
  then: Without a field manager in the request, an update belongs to the product that its User-Agent names.
  steps:
    - {create: ConfigMap/a, with: {data.a: b}}
    - each: [first, second]
      request: PATCH /api/v1/namespaces/${ns}/configmaps/a
      type: application/merge-patch+json
      headers: {user-agent: "${item}"}
      body: {data: {"${item}": a}}
      expect: self.body.metadata.managedFields.exists(e, e.manager == item && 'f:' + item in e.fieldsV1['f:data'])
      cites: "11a28df745"
- id: documented/api-encodings/empty-apply
  then: An apply with only the version and the kind leaves an object as it is.
  steps:
    - {create: ConfigMap/a, with: {data.a: b}, save: before}
    - request: PATCH /api/v1/namespaces/${ns}/configmaps/a?fieldManager=other
      type: application/apply-patch+yaml
      body: {apiVersion: v1, kind: ConfigMap}
      expect: self.body == before
      cites: "1b41add40d"
- id: documented/api-encodings/streamed-lists-continue
  then: After the bookmark that ends its initial events, a streamed list delivers later changes.
  since: "1.34"
  steps:
    - {create: Lease/a}
    - let: {options: watch=true&sendInitialEvents=true&allowWatchBookmarks=true&resourceVersionMatch=NotOlderThan}
      request: GET /apis/coordination.k8s.io/v1/namespaces/${ns}/leases?${options}
      background: 1
      save: stream
    - {wait: true, expect: "stream[0].events.exists(e, e.type == 'BOOKMARK')"}
    - {create: Lease/b}
    - {update: Lease/a, with: {spec.holderIdentity: a}}
    - {delete: Lease/b}
    - wait: true
      expect: >-
        stream[0].events.filter(e, e.type != 'BOOKMARK').map(e, e.type + ' ' + e.object.metadata.name) ==
        ['ADDED a', 'ADDED b', 'MODIFIED a', 'DELETED b']
      cites: "7a89d88a29"
- id: documented/api-encodings/addresses-by-client
  then: Discovery offers the Service `kubernetes` only to clients in the service range, and takes a client's address from two headers.
  bundled: offers the same server address to all clients
  steps:
    - {get: Service/kubernetes, in: default, save: service}
    - let:
        inner: ${service.spec.clusterIP}
        outer: 192.0.2.1
        offered: self.body.serverAddressByClientCIDRs
    - request: GET /api
      headers: {x-forwarded-for: "${outer}", x-real-ip: "${outer}"}
      expect: ${offered}.all(a, cidr(a.clientCIDR).containsIP(outer))
      cites: "eb3493883f 38397d9a1e"
    - each:
        - [{x-forwarded-for: "${inner}"}, true]
        - [{x-real-ip: "${inner}"}, true]
        - [{x-forwarded-for: "${inner}", x-real-ip: "${outer}"}, true]
        - [{x-forwarded-for: "${outer}", x-real-ip: "${inner}"}, false]
      request: GET /api
      headers: ${item[0]}
      expect: >-
        ${offered}.exists(a, cidr(a.clientCIDR).prefixLength() > 0 && cidr(a.clientCIDR).containsIP(inner) &&
        a.serverAddress == (inner.contains(':') ? '[' + inner + ']' : inner) + ':' + string(service.spec.ports[0].port)) == item[1]
      cites: "38397d9a1e 24b26bfcca 990849ec4c 615b937edf"
- id: documented/api-encodings/groups-ignore-the-client
  then: The discovery document of a named group has no server addresses, even for a client in the service range.
  contradicts: "e7e42ab490 8c2b04c297 f77f999a87"
  correction: The API server leaves this field of an APIGroup empty for all clients. Only the document at /api depends on the client.
  steps:
    - {get: Service/kubernetes, in: default, save: service}
    - headers: {x-forwarded-for: "${service.spec.clusterIP}"}
      steps:
        - {request: GET /apis/apps, has: {body: {name: apps, serverAddressByClientCIDRs: null}}}
        - {request: GET /apis, expect: "self.body.groups.all(g, !has(g.serverAddressByClientCIDRs))"}
- id: documented/api-encodings/selector-operators
  then: A requirement of a field selector in an access review may have an unknown operator.
  contradicts: "7809af2d4f"
  correction: These four operators are known. An access review also accepts a requirement with any other operator.
  steps:
    - create: SelfSubjectAccessReview
      from: {spec: {resourceAttributes: {verb: list, resource: pods}}}
      with: {spec.resourceAttributes.fieldSelector.requirements: [{key: a, operator: Near, values: [b]}]}
