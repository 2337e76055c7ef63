# Selectors, the formats of requests and responses, errors, and what the server says about itself.

- id: api/selector/label-requirements
  level: must
  source: [UP:API-17]
  given: objects with different labels
  when: they are listed with each form of label requirement
  then: exactly the matching objects are returned, and a malformed selector is rejected with 400
  steps:
    - each: [[a, {env: prod, tier: web}], [b, {env: prod}], [c, {env: test, tier: db}], [d, {}]]
      create: ConfigMap/${item[0]}
      with: [{metadata.labels: "${item[1]}"}, {metadata.labels.kp: list}]
    - each:
        - [env=prod, ab]
        - [env==prod, ab]
        - [env!=prod, cd]
        - ["env in (prod,test)", abc]
        - [env notin (prod), cd]
        - [tier, ac]
        - ["!tier", bd]
        - ["env=prod,!tier", b]
        - ["env=prod,env=test", ""]
      list: ConfigMap
      labels: kp=list,${item[0]}
      note: ${item[0]}
      expect: self.items.map(i, i.metadata.name).join() == item[1]
      cites: "93131786c6 9c78bf8c33 a3f0cb44c9"
    - {each: [env in prod, "=x", a b, env in (a, "kp=list,,"], list: ConfigMap, labels: "${item}", status: 400, has: {reason: BadRequest}}

- id: api/selector/fields
  level: must
  source: [UP:API-17]
  given: objects of two kinds
  when: they are listed with field selectors
  then: exactly the matching objects are returned
  steps:
    - {each: [a, b], create: "ConfigMap/${item}", with: {metadata.labels.kp: list}}
    - list: ConfigMap
      labels: kp=list
      steps:
        - {fields: metadata.name=a, has: {items: [{metadata: {name: a}}]}}
        - {fields: metadata.name!=a, has: {items: [{metadata: {name: b}}]}}
        - {fields: "metadata.name=a,metadata.namespace=${ns}", has: {items: [{metadata: {name: a}}]}}
        - {fields: metadata.namespace=elsewhere, has: {items: []}}
    - {create: Pod/p, with: {metadata.labels.kp: list, spec.nodeSelector: {"no": node}}}
    - {list: Pod, fields: "status.phase=Pending,spec.restartPolicy=Always,spec.nodeName=", has: {items: [{metadata: {name: p}}]}}
    - {list: Pod, fields: status.phase!=Pending, has: {items: []}}

- id: api/selector/unknown-field-is-400
  level: must
  source: [UP:API-17]
  given: a field that the kind does not support in field selectors
  when: a list is requested with a selector on that field
  then: the API server returns 400 BadRequest
  steps:
    - {create: ConfigMap/a, with: {data.k: v}}
    - {each: [data.k=v, metadata.name], list: ConfigMap, fields: "${item}", status: 400, has: {reason: BadRequest}}
    - {list: Pod, fields: spec.containers=x, status: 400, has: {reason: BadRequest}}

- id: api/request/fields-that-kinds-do-not-select-by
  level: must
  source: [REQ-10]
  given: nodes and namespaces
  when: they are listed with a field selector on metadata.namespace
  then: both requests are rejected with 400; other kinds support this selector
  steps:
    - {each: [nodes, namespaces], request: "GET /api/v1/${item}?fieldSelector=metadata.namespace%3Dx", status: 400}
    - {request: "GET /api/v1/namespaces/${ns}/configmaps?fieldSelector=metadata.namespace%3Dx", status: 200}
    # Pods support this selector, although no pod has the value.
    - {request: "GET /api/v1/namespaces/${ns}/pods?fieldSelector=status.podIPs%3Dx", status: 200}

- id: api/request/timeouts-are-durations
  level: must
  source: [REQ-TIMEOUT]
  given: an object
  when: it is read with timeout=10s, and with a timeout that is not a duration
  then: the first request succeeds, and the second is rejected with 400
  steps:
    - {create: ConfigMap/a, save: made}
    - {request: "GET /api/v1/namespaces/${ns}/configmaps/a?timeout=10s", status: 200, expect: self.body == made}
    - {request: "GET /api/v1/namespaces/${ns}/configmaps/a?timeout=10", status: 400}

- id: api/request/version-of-the-future-is-504
  level: must
  source: [REQ-07]
  basis: implementation
  given: an object
  when: it is read at a resourceVersion that does not exist yet
  then: the API server returns 504 Timeout with the cause ResourceVersionTooLarge
  steps:
    - {create: ConfigMap/a, save: made}
    - let: {get: "GET /api/v1/namespaces/${ns}/configmaps/a?resourceVersion="}
      cites: "07b990eb29 36c7231c77 7a7f776c43"
      steps:
        - {request: "${get}${made.metadata.resourceVersion}", status: 200, expect: self.body == made}
        - request: ${get}${int(made.metadata.resourceVersion) + 1000000}
          once: true
          status: 504
          expect: [self.body.reason == 'Timeout', "self.body.details.causes.exists(c, c.reason == 'ResourceVersionTooLarge')"]

- id: api/list/of-one-name-is-whole
  level: must
  source: [REQ-17]
  given: two objects
  when: a list with limit=1 selects one of them by name
  then: the response has no continue token
  steps:
    - {each: [a, b], create: "ConfigMap/${item}"}
    - request: GET /api/v1/namespaces/${ns}/configmaps?limit=1&fieldSelector=metadata.name%3Da
      status: 200
      expect: [size(self.body.items) == 1, "self.body.metadata[?'continue'].orValue('') == ''"]
    - request: GET /api/v1/namespaces/${ns}/configmaps?limit=1&fieldSelector=metadata.name!%3Dx
      status: 200
      expect: self.body.metadata['continue'] != ''

- id: api/forms/items-of-lists-leave-the-kind-to-the-list
  level: must
  source: [UP:FORM-01]
  given: objects of a built-in kind
  when: they are listed, in full or in pages
  then: the list has kind and apiVersion, but its items do not
  steps:
    - create: ConfigMap/a
    - each: ["", "?limit=1"]
      request: GET /api/v1/namespaces/${ns}/configmaps${item}
      status: 200
      has: {body: {apiVersion: v1, kind: ConfigMapList}}
      expect: [size(self.body.items) > 0, "self.body.items.all(i, !has(i.kind) && !has(i.apiVersion))"]
    - {request: "GET /api/v1/namespaces/${ns}/configmaps/a", status: 200, has: {body.kind: ConfigMap}}

- id: api/forms/sending-back-what-was-read-changes-nothing
  level: must
  source: [UP:FORM-02, UP:API-07]
  basis: implementation
  given: a Pod and an EndpointSlice as read from the server, with their empty fields
  when: each is written back unchanged
  then: the response is the same object with the same resourceVersion
  steps:
    - {create: Pod/a, with: {spec.schedulerName: nobody}}
    # Its endpoint has conditions as soon as it is read.
    - {create: EndpointSlice/a, with: {addressType: IPv4, endpoints: [{addresses: [10.1.2.3]}]}}
    - each: ["/api/v1/namespaces/${ns}/pods/a", "/apis/discovery.k8s.io/v1/namespaces/${ns}/endpointslices/a"]
      steps:
        - {request: "GET ${item}", status: 200, save: read}
        - {request: "PUT ${item}", body: "${read.body}", status: 200, expect: self.body == read.body}

- id: api/forms/metadata-are-asked-for-by-their-name
  level: must
  source: [UP:FORM-07]
  given: a ConfigMap
  when: the object is read as PartialObjectMetadataList, and the list as PartialObjectMetadata
  then: both requests are rejected with 406
  steps:
    - {create: ConfigMap/a, with: {data.k: v}}
    - each: [[configmaps/a, PartialObjectMetadataList], [configmaps, PartialObjectMetadata]]
      request: GET /api/v1/namespaces/${ns}/${item[0]}
      accept: application/json;v=v1;g=meta.k8s.io;as=${item[1]}
      status: 406

- id: api/forms/times-of-all-years-are-returned-in-utc
  level: must
  source: ["https://github.com/kubernetes/apimachinery/blob/v0.37.3/pkg/apis/meta/v1/micro_time.go"]
  given: timestamps of the years 1000, 2025 and 3000 with a time zone
  when: they are written
  then: each is returned in UTC
  steps:
    - each: [["2025", "2024"], ["1000", "0999"], ["3000", "2999"]]
      create: Lease/a
      dry: true
      with: {spec.acquireTime: "${item[0]}-01-01T01:00:00.000007+02:00"}
      has: {spec.acquireTime: "${item[1]}-12-31T23:00:00.000007Z"}
      cites: "0d9e2e250e"

- id: api/representation/yaml-in-and-out
  level: must
  source: [UP:API-28]
  given: a ConfigMap in YAML
  when: it is created, and a ConfigMap is read as YAML
  then: the content is the same as in JSON
  steps:
    - request: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
      type: application/yaml
      body: "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndata:\n  k: \"1\"\n"
      status: 201
      expect: "self.body.data == {'k': '1'}"
      cites: "8632491db6"
    - {create: ConfigMap/b, with: {data.k: "2"}}
    - request: GET /api/v1/namespaces/${ns}/configmaps/b
      accept: application/yaml
      status: 200
      expect:
        - self.headers['content-type'].startsWith('application/yaml')
        - 'self.text.contains("kind: ConfigMap\n") && self.text.contains("  k: \"2\"\n")'
      cites: "8632491db6 f4d4071a49"

- id: api/representation/lists-as-tables
  level: must
  source: [UP:API-28]
  given: pods
  when: they are listed as a Table
  then: the Table has column definitions and, for each pod, a row with cells and the pod's metadata
  steps:
    - {create: Pod/a, with: {metadata.labels.kp: table, spec.nodeSelector: {"no": node}}}
    - request: GET /api/v1/namespaces/${ns}/pods?labelSelector=kp%3Dtable
      accept: application/json;as=Table;v=v1;g=meta.k8s.io,application/json
      status: 200
      has: {body: {apiVersion: meta.k8s.io/v1, kind: Table}}
      save: table
      cites: "474c1aa55e f6c367b51e"
    - let: {columns: "${table.body.columnDefinitions}", rows: "${table.body.rows}"}
      expect:
        - columns.filter(c, c.?priority.orValue(0) == 0).map(c, c.name) == ['Name', 'Ready', 'Status', 'Restarts', 'Age']
        - size(rows) == 1 && size(rows[0].cells) == size(columns)
        - rows[0].cells[0] == 'a' && rows[0].cells[2] == 'Pending' && rows[0].object.kind == 'PartialObjectMetadata'

- id: api/representation/metadata-only
  level: must
  source: [UP:API-28]
  basis: api-reference
  given: ConfigMaps
  when: they are read as PartialObjectMetadata
  then: the response contains metadata but no data
  steps:
    - {create: ConfigMap/a, with: {metadata.labels.kp: meta, data.k: v}}
    - request: GET /api/v1/namespaces/${ns}/configmaps/a
      accept: application/json;as=PartialObjectMetadata;v=v1;g=meta.k8s.io
      status: 200
      expect: [self.body.kind == 'PartialObjectMetadata', self.body.metadata.name == 'a', "!has(self.body.data)"]
      cites: "234f77f58e 4f829887f8 bd23c9807f cea16d8300 f6c367b51e"
    - request: GET /api/v1/namespaces/${ns}/configmaps?labelSelector=kp%3Dmeta
      accept: application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io
      status: 200
      expect: [self.body.kind == 'PartialObjectMetadataList', size(self.body.items) == 1, "!has(self.body.items[0].data)"]
      cites: "0552ff40da bd23c9807f"

- id: api/representation/reviews-have-no-table
  level: must
  source: ["OFFICIAL:NO-TABLE"]
  maps_to:
    - "[sig-api-machinery] Servers with support for Table transformation should return a 406 for a backend which does not implement metadata"
  given: a SelfSubjectAccessReview, which can be created but not listed
  when: it is created with an Accept header for a Table, first alone and then with JSON as a fallback
  then: the first request is rejected with 406, and the second returns the review as JSON
  steps:
    - request: POST /apis/authorization.k8s.io/v1/selfsubjectaccessreviews
      body: {spec: {nonResourceAttributes: {path: /, verb: get}}}
      steps:
        - {accept: application/json;as=Table;v=v1;g=meta.k8s.io, status: 406, cites: "a64fa44799"}
        - accept: application/json;as=Table;v=v1;g=meta.k8s.io,application/json
          status: 201
          has: {body.kind: SelfSubjectAccessReview}
          cites: "e6f2d81711"

- id: api/error/unsupported-accept-is-406
  level: must
  source: [UP:API-28, UP:API-29]
  given: an Accept header without a type that the server supports
  when: an object is read
  then: the API server returns 406 NotAcceptable
  steps:
    - request: GET /api/v1/namespaces/${ns}/configmaps
      steps:
        - {accept: image/png, status: 406, has: {body.reason: NotAcceptable}, cites: "c767756519"}
        - {accept: "image/png, */*;q=0.5", status: 200}

- id: api/error/unsupported-body-is-415
  level: must
  source: [UP:API-28, UP:API-29]
  basis: implementation
  given: a body with an unknown media type
  when: it is sent
  then: the API server returns 415 UnsupportedMediaType
  steps:
    - request: POST /api/v1/namespaces/${ns}/configmaps
      type: text/csv
      body: a,b
      status: 415
      has: {body.reason: UnsupportedMediaType}

- id: api/error/malformed-body-is-400
  level: must
  source: [UP:API-29, RM-1.1-03]
  given: bodies that are not valid objects of the kind
  when: they are sent
  then: the API server returns 400 BadRequest, and nothing is stored
  steps:
    - each:
        - ""
        - "{"
        - "[]"
        - '"text"'
        - '{"metadata":{"name":"a"}} trailing'
        - {apiVersion: v1, kind: ConfigMap, metadata: a}
        - {apiVersion: v1, kind: Pod, metadata: {name: a}}
        - {apiVersion: v2, kind: ConfigMap, metadata: {name: a}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {k: 1}}
      request: POST /api/v1/namespaces/${ns}/configmaps
      type: application/json
      body: ${item}
      note: the body ${item}
      status: 400
      has: {body.reason: BadRequest}
      cites: "7cbed6ae4f"
    - {get: ConfigMap/a, status: 404, has: {reason: NotFound}}

- id: api/error/status-tells-all
  level: must
  source: [UP:API-29]
  given: an object that does not exist
  when: it is read
  then: the response is a Status with code, reason, message and details
  steps:
    - request: GET /api/v1/namespaces/${ns}/configmaps/none
      status: 404
      says: {body.message: configmaps "none" not found}
      save: error
    - {expect: [error.body.kind == 'Status', error.body.apiVersion == 'v1', error.body.status == 'Failure'], cites: "c90bdd5782 cdef3db84f"}
    - {expect: error.body.code == 404, cites: "382ce100c3"}
    - {expect: error.body.reason == 'NotFound', cites: "2a47b38cd8"}
    - {expect: error.body.details.name == 'none', cites: "5cdcb7cec4 969a56338b"}
    - {expect: error.body.details.kind == 'configmaps', cites: "37b184f65f 5cdcb7cec4"}
    - request: GET /apis/apps/v1/namespaces/${ns}/replicasets/none
      status: 404
      says: {body.message: replicasets.apps "none" not found}
      save: error
    - {expect: error.body.details.group == 'apps', cites: "564b2c7e77"}

- id: api/error/unknown-paths-are-404
  level: must
  source: [UP:API-29]
  given: paths, groups, versions and resources that do not exist
  when: they are read
  then: the API server returns 404
  steps:
    - each: [/no/such/path, /api/v2/pods, /api/v1/things, /apis/none.example/v1/things, /apis/apps/v1beta1/deployments]
      request: GET ${item}
      status: 404
    - {request: "GET /api/v1/namespaces/${ns}/configmaps/a/status", status: 404}

- id: api/error/wrong-method-is-405
  level: must
  source: [UP:API-29]
  given: an existing path
  when: it is requested with a method that it does not support
  then: the API server returns 405
  steps:
    - {request: "PATCH /api/v1/namespaces/${ns}/configmaps", type: application/merge-patch+json, body: {}, status: 405}
    - {request: "PUT /api/v1/namespaces/${ns}/configmaps", body: {}, status: 405}
    - {request: "DELETE /api/v1/namespaces?labelSelector=kp%3Dnone&dryRun=All", status: 405}

- id: api/server/health
  level: must
  source: [UP:API-33]
  given: a healthy API server
  when: "/healthz, /livez and /readyz are read"
  then: each endpoint returns ok; ?verbose lists the checks, ?exclude skips a check, and each check has its own path
  steps:
    - accept: "*/*"
      status: 200
      steps:
        - each: [/healthz, /livez, /readyz, /livez/ping, /readyz/ping]
          request: GET ${item}
          has: {text: ok}
          cites: "008a6af104 7915a1aa5a 8c97de7eda 9808f0a4e6"
        - {request: "GET /readyz?verbose", expect: 'self.text.contains("[+]ping ok\n")', save: verbose, cites: "7915a1aa5a"}
        - expect: verbose.text.contains('readyz check passed')
        - {request: "GET /readyz?verbose&exclude=ping", expect: '!self.text.contains("[+]ping ok\n")', cites: "25ec075a76"}
        - {request: GET /livez/no-such-check, status: 404}

- id: api/server/version
  level: must
  source: [UP:API-33]
  basis: implementation
  maps_to:
    - "[sig-api-machinery] server version should find the server version"
    - "[sig-cli] Kubectl client Kubectl version should check is all data is printed"
  given: an API server
  when: /version is read
  then: the response has major, minor and a matching gitVersion
  steps:
    - {request: GET /version, status: 200, has: {body.major: "1"}, save: version, cites: "a5378dddf3"}
    # Some vendors append a sign, as in "32+".
    - expect:
        - version.body.minor.matches('^[0-9]+[+]*$') && int(version.body.minor.replace('+', '')) >= 20
        - version.body.gitVersion.startsWith('v1.' + version.body.minor.replace('+', '') + '.')
      cites: "6cc0543d85"

- id: api/discovery/openapi-index-leads-to-schemas
  level: must
  source: [UP:API-30]
  since: "1.27"
  given: an API server
  when: the OpenAPI v3 index is read, and its links are followed
  then: the links lead to the schema of each kind, at a URL that contains the document's hash
  steps:
    - {request: GET /openapi/v3, status: 200, save: index, cites: &openapi "2240ea8179 5b14978178 5ed2a6dc63 e86a1c9599"}
    - each: [{path: api/v1, package: core, kind: Pod}, {path: apis/apps/v1, package: apps, kind: Deployment}]
      let: {url: "${index.body.paths[item.path].serverRelativeURL}", schema: "io.k8s.api.${item.package}.v1.${item.kind}"}
      request: GET ${url}
      status: 200
      expect:
        - url.matches('^/openapi/v3/${item.path}[?]hash=.')
        - self.body.openapi.startsWith('3.')
        - "'spec' in self.body.components.schemas[schema].properties"
        - self.body.components.schemas[schema]['x-kubernetes-group-version-kind'][0].kind == item.kind
      cites: *openapi
