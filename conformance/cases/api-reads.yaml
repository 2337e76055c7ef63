- id: documented/api-reads/chunks
  then: The chunks of a list show one moment, from which a watch misses nothing, and the remaining items are counted only without selectors.
  steps:
    - {each: [a, b, c], create: "Lease/${item}", with: {metadata.labels.app: a}}
    - let: &leases {leases: "/apis/coordination.k8s.io/v1/namespaces/${ns}/leases"}
    - {request: "GET ${leases}?limit=1", save: first, has: {body.metadata.remainingItemCount: 2}}
    - each: [labelSelector=app%3Da, "fieldSelector=metadata.name!%3Dx"]
      request: GET ${leases}?limit=1&${item}
      has: {body.metadata.remainingItemCount: null}
      expect: self.body.metadata['continue'] != ''
      cites: "fa4d9b4e56 e3de8561ae"
    - each: ["", limit=3, "limit=2&continue=${first.body.metadata['continue']}"]
      request: GET ${leases}?${item}
      has: {body.metadata.remainingItemCount: null}
      cites: "9cc78feabe ad8475064d"
    - {create: Lease/d}
    - {patch: Lease/b, body: {spec: {holderIdentity: x}}}
    - {delete: Lease/c}
    - each: ["", "&resourceVersion=0"]
      request: GET ${leases}?limit=5&continue=${first.body.metadata['continue']}${item}
      has:
        body.items: [{metadata: {name: b}, spec: {holderIdentity: null}}, {metadata: {name: c}}]
        body.metadata.resourceVersion: ${first.body.metadata.resourceVersion}
      cites: "9c5760167f 415413f3a1"
    - request: GET ${leases}?limit=5&continue=${first.body.metadata['continue']}&resourceVersion=${first.body.metadata.resourceVersion}
      status: 400
      cites: "415413f3a1"
    - {list: Lease, has: {items: [{}, {spec: {holderIdentity: x}}, {metadata: {name: d}}]}, cites: "9c5760167f"}
    - request: GET ${leases}?watch=true&timeoutSeconds=2&resourceVersion=${first.body.metadata.resourceVersion}
      expect: >-
        self.text.findAll('ADDED|MODIFIED|DELETED|"name":"."') ==
        ['ADDED', '"name":"d"', 'MODIFIED', '"name":"b"', 'DELETED', '"name":"c"']
      cites: "d76cec43fe f007621fea ef203c93d0"
- id: documented/api-reads/versions-of-gets-and-lists
  then: A read returns the newest state, any state, one that is not older than a version, or exactly that one, as its parameters say.
  steps:
    - let: *leases
    - {create: Lease/a, save: made}
    - {create: Lease/b}
    - {let: {old: "${self.metadata.resourceVersion}"}, patch: Lease/b, body: {spec: {holderIdentity: x}}}
    - let: {new: "${self.metadata.resourceVersion}"}
    - request: GET ${leases}/b?${item}
      cites: "65bb6e77ba"
      steps:
        - {each: ["", "resourceVersion=${new}"], has: {body.spec.holderIdentity: x}}
        - {each: [resourceVersion=0, "resourceVersion=${old}"], wait: true, has: {body.spec.holderIdentity: x}}
    - request: GET ${leases}?${item}
      has: {body.items: [{}, {spec: {holderIdentity: x}}]}
      steps:
        - {each: ["", "resourceVersion=${new}"], cites: "aa911b1387"}
        - {each: [resourceVersion=0, "resourceVersion=${old}"], wait: true, cites: "aa911b1387 9aebbd2a65"}
    - each: ["", "&limit=5"]
      let: {newer: "${leases}?resourceVersionMatch=NotOlderThan${item}"}
      cites: "657c28c785 a8746e4395"
      steps:
        - {request: "GET ${newer}", status: 422}
        - {request: "GET ${newer}&resourceVersion=${new}", has: {body.items.1.spec.holderIdentity: x}}
        - {request: "GET ${newer}&resourceVersion=0", wait: true, has: {body.items.1.spec.holderIdentity: x}}
    - request: GET ${leases}?resourceVersionMatch=Exact&limit=5${item}
      steps:
        - {each: ["", "&resourceVersion=0"], status: 422, cites: "bdd1520db7"}
        - each: ["&resourceVersion=${old}"]
          has: {body.metadata.resourceVersion: "${old}", body.items: [{}, {spec: {holderIdentity: null}}]}
          cites: "bdd1520db7 462e679517"
    - list: Lease
      has: {items: [{metadata: {resourceVersion: "${made.metadata.resourceVersion}"}}, {metadata: {resourceVersion: "${new}"}}]}
      cites: "1f01d591fd d400f63970"
    - each: ["${leases}", "/api/v1/namespaces?limit=1", "/apis/coordination.k8s.io/v1/leases?limit=1"]
      request: GET ${item}
      expect: self.body.metadata.resourceVersion != ''
      cites: "eb308fc5bf"
- id: documented/api-reads/versions-increase
  then: The versions of built-in and custom objects are decimal numbers that grow with each write to the resource.
  steps:
    - {create: CustomResourceDefinition}
    - each: [ConfigMap, Thing]
      steps:
        - {create: "${item}/a", save: one}
        - {create: "${item}/b", save: two}
        - {patch: "${item}/a", body: {metadata: {labels: {a: b}}}}
        - let: {versions: "${[one, two, self].map(o, o.metadata.resourceVersion)}"}
          steps:
            - {expect: "versions.all(v, v.matches('^[1-9][0-9]*$'))", cites: "bec5cd2c4a"}
            - {expect: "int(versions[0]) < int(versions[1]) && int(versions[1]) < int(versions[2])", cites: "24cd099797 e80dc36196"}
- id: documented/api-reads/future-versions
  then: A read of a version that the server has not reached times out, says why, and tells when to try again.
  steps:
    - {create: ConfigMap/a}
    - request: GET /api/v1/namespaces/${ns}/configmaps/a?resourceVersion=${int(self.metadata.resourceVersion) + 1000000000}
      status: 504
      save: answer
    - {expect: "int(answer.headers['retry-after']) > 0", cites: "289a039641"}
    - {expect: "answer.text.contains('Too large resource version')", cites: "a30208a6cd"}
- id: documented/api-reads/start-of-watches
  then: A watch begins with an event for each existing object, unless it starts at a given version.
  steps:
    - let: *leases
    - {create: Lease/a}
    - {create: Lease/b}
    - {patch: Lease/a, body: {spec: {holderIdentity: x}}, save: last}
    - request: GET ${leases}?watch=true&timeoutSeconds=2${item}
      steps: [{each: [""], note: the most recent state needs no second try}, {each: ["&resourceVersion=0"], wait: true}]
      expect: self.text.findAll('ADDED|MODIFIED|DELETED') == ['ADDED', 'ADDED'] && self.text.contains('"holderIdentity":"x"')
      cites: "e2e427ec31 ef203c93d0 6f18290b6c"
    - request: GET ${leases}?watch=true&timeoutSeconds=1&resourceVersion=${last.metadata.resourceVersion}
      has: {text: ""}
      cites: "ef203c93d0 6f18290b6c"
- id: documented/api-reads/streamed-lists
  then: A streamed list ends its initial events with a bookmark that is at least as new as the request, or as the given version.
  since: "1.34"
  steps:
    - let: *leases
    - {create: Lease/a}
    - each: [[b, unset], [c, empty], [d, given]]
      steps:
        - {create: "Lease/${item[0]}", save: last}
        - let:
            version: "${item[1] == 'unset' ? '' : '&resourceVersion=' + (item[1] == 'given' ? last.metadata.resourceVersion : '')}"
            options: watch=true&timeoutSeconds=2&sendInitialEvents=true&allowWatchBookmarks=true&resourceVersionMatch=NotOlderThan
          request: GET ${leases}?${options}${version}
          expect:
            - self.text.split('BOOKMARK')[0].contains('"name":"${item[0]}"')
            - int(self.text.split('BOOKMARK')[1].find('"resourceVersion":"[0-9]+').find('[0-9]+')) >= int(last.metadata.resourceVersion)
          cites: "8ba10ae1bb 69d770b419"
- id: documented/api-reads/collections
  then: A collection has the kind of its items with the suffix List, an empty selector selects all, and the API has no kind List.
  steps:
    - {each: [a, b], create: "Service/${item}"}
    - {create: ConfigMap/c}
    - request: GET /api/v1/namespaces/${ns}/services${item}
      has: {body.kind: ServiceList, body.items: [{metadata: {name: a}, spec: {type: ClusterIP}}, {metadata: {name: b}}]}
      steps:
        - {each: [""], cites: "73a1b3aac2 ef7e3ebe9c"}
        - {each: ["?fieldSelector="], cites: "d127278702"}
    - {request: GET /api/v1, expect: "!self.body.resources.exists(r, r.kind == 'List')", cites: "6748ed6913"}
    - each: [List, ConfigMapList]
      request: POST /api/v1/namespaces/${ns}/configmaps
      body: {apiVersion: v1, kind: "${item}", items: [{apiVersion: v1, kind: ConfigMap, metadata: {name: d}}]}
      status: 400
      cites: "6748ed6913 0f8dc1a980 6499a6dfc7"
    - each: [[PUT, application/json], [PATCH, application/merge-patch+json]]
      request: ${item[0]} /api/v1/namespaces/${ns}/configmaps
      type: ${item[1]}
      body: {data: {a: b}}
      status: 405
      cites: "0f8dc1a980 6499a6dfc7"
    - {request: "GET /api/v1/namespaces/${ns}/services/a/status", status: 200}
    - each: [services/status, "services/*/status", "services/a,b/status"]
      request: GET /api/v1/namespaces/${ns}/${item}
      status: 404
      cites: "fd7e36cd8c"
- id: documented/api-reads/json-is-the-default
  then: Built-in resources are read and written as JSON if the request names no media type.
  steps:
    - each: [api/v1/pods, api/v1/services, apis/apps/v1/deployments, apis/batch/v1/jobs, apis/rbac.authorization.k8s.io/v1/roles]
      request: GET /${item}?limit=1
      has: {headers.content-type: application/json}
      expect: self.body.kind.endsWith('List')
      cites: "7001178a7f 4971f21ada 0b4630db0f"
      steps: [{accept: ""}, {accept: "*/*"}, {accept: application/json}]
    - request: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
      type: ""
      body: {metadata: {name: a}}
      has: {body.metadata.name: a}
      cites: "0b4630db0f"
- id: documented/api-reads/partial-forms
  then: Tables and bare metadata are available as YAML, and bare metadata also as JSON and Protobuf.
  steps:
    - {create: ConfigMap/a, with: {data.a: the-content}}
    - let: {path: "/api/v1/namespaces/${ns}/configmaps/a"}
    - each: [Table, PartialObjectMetadata]
      request: GET ${path}
      accept: application/yaml;as=${item};g=meta.k8s.io;v=v1
      expect: "self.text.contains('\\nkind: ${item}\\n') && !self.text.contains('the-content')"
      cites: "0b7a9bfeb3"
    - each: [api/v1/pods, api/v1/secrets, api/v1/nodes, apis/apps/v1/deployments, apis/batch/v1/jobs, apis/storage.k8s.io/v1/storageclasses]
      request: GET /${item}?limit=1
      accept: application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1
      has: {body.kind: PartialObjectMetadataList}
      cites: "aa4cef91e7"
- id: documented/api-reads/no-protobuf-tables
  then: Protobuf serves bare metadata, but no tables.
  contradicts: "20b2301b12"
  correction: Only the metadata-only form is available as Protobuf. A request that accepts nothing but a Protobuf table ends with 406.
  steps:
    - {create: ConfigMap/a}
    - request: GET /api/v1/namespaces/${ns}/configmaps/a
      steps:
        - {accept: "application/vnd.kubernetes.protobuf;as=PartialObjectMetadata;g=meta.k8s.io;v=v1", status: 200}
        - {accept: "application/vnd.kubernetes.protobuf;as=Table;g=meta.k8s.io;v=v1", status: 406}
- id: documented/api-reads/partial-form-not-offered
  then: An endpoint without the metadata-only form refuses a request for it, unless the request also accepts the whole object.
  steps:
    - request: GET /apis/apps/v1
      let: {partial: "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1"}
      steps:
        - {accept: "${partial}", status: 406, cites: "9670404fbd"}
        - {accept: "${partial},application/json", has: {body.kind: APIResourceList}, cites: "401f228586"}
- id: documented/api-reads/default-table
  then: A built-in kind without columns of its own is shown with its name and its time of creation.
  steps:
    - {create: Role/a, save: role}
    - request: GET /apis/rbac.authorization.k8s.io/v1/namespaces/${ns}/roles/a
      accept: application/json;as=Table;g=meta.k8s.io;v=v1
      has: {body.rows: [{cells: [a, "${role.metadata.creationTimestamp}"]}]}
      cites: "2affd73f4a"
- id: documented/api-reads/no-strategic-patches
  then: A custom resource does not support strategic merge patches, although built-in kinds do.
  steps:
    - {create: CustomResourceDefinition}
    - each: [[ConfigMap, 200], [Thing, 415]]
      steps:
        - {create: "${item[0]}/a"}
        - {patch: "${item[0]}/a", type: strategic, body: {metadata: {labels: {a: b}}}, status: "${item[1]}", cites: "dba9d7fb73"}
- id: documented/api-reads/later-version
  then: An object that was made in one version of an API can be read and changed in a later one, after the first is switched off.
  steps:
    - let: {schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
      create: CustomResourceDefinition
      with: {spec.versions: [{name: v1beta1, served: true, storage: true, schema: "${schema}"}]}
    - {create: Thing/a, with: {spec.a: 1}}
    - update: CustomResourceDefinition/things.${own}.example.com
      with:
        spec.versions.0: {served: false, storage: false}
        spec.versions.1: {name: v1, served: true, storage: true, schema: "${schema}"}
    - apiVersion: ${own}.example.com/v1
      wait: true
      cites: "b4c405938a"
      steps:
        - {get: Thing/a, has: {spec.a: 1}}
        - {update: Thing/a, with: {spec.a: 2}, has: {spec.a: 2}}
- id: documented/api-reads/no-protobuf-for-custom-resources
  then: A custom resource is not available as Protobuf.
  steps:
    - {create: CustomResourceDefinition}
    - {create: Thing/a}
    - {request: "GET /apis/${own}.example.com/v1/namespaces/${ns}/things/a", accept: application/vnd.kubernetes.protobuf, status: 406}
