- id: documented/api-discovery/groups-and-resources
  then: Discovery lists the served group versions, and for each of them the resources with their verbs and without schemas.
  steps:
    - create: CustomResourceDefinition
      with: {spec.versions.0.subresources.scale: {specReplicasPath: .spec.a, statusReplicasPath: .status.a}}
    - {request: GET /api, has: {body.versions: [v1]}, cites: "73d2d3581a d5a4ab5c02"}
    - request: GET /apis
      wait: true
      expect: >-
        ['apps/v1', 'batch/v1', 'autoscaling/v1', 'autoscaling/v2', own + '.example.com/v1'].all(n,
        self.body.groups.exists(g, g.versions.exists(v, v.groupVersion == n)))
      cites: "73d2d3581a d5a4ab5c02"
    - each: [[api, v1, configmaps], [apis, apps/v1, deployments], [apis, "${own}.example.com/v1", things]]
      request: GET /${item[0]}/${item[1]}
      wait: true
      has: {body.groupVersion: "${item[1]}", "body.resources.${item[2]}": {group: null, version: null}}
      expect:
        - >-
          self.body.resources.exists(r, r.name == item[2] && size(r.verbs) == 8 &&
          ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete', 'deletecollection'].all(v, v in r.verbs))
        - "!self.text.contains('properties')"
      cites: "b6952734e7 d5a4ab5c02 4d8cbab7d3 1d9d1722fb 501e85cfa9 aaf6fbbf9d 036910f5bc"
    - each: [[apps/v1, deployments], ["${own}.example.com/v1", things]]
      request: GET /apis/${item[0]}
      has: {"body.resources.${item[1]}/scale": {group: autoscaling, version: v1, kind: Scale}}
      cites: "73fc66060e 036910f5bc aaf6fbbf9d"
    - {request: GET /api/v1, has: {body.resources.bindings.verbs: [create]}, cites: "1d9d1722fb 4d8cbab7d3"}
    - {request: "GET /api/v1/namespaces/${ns}/bindings", status: 405, cites: "1d9d1722fb"}
- id: documented/api-discovery/aggregated
  then: Two requests suffice to discover the resources of all groups.
  steps:
    - {create: CustomResourceDefinition}
    - each: [[api, "", pods], [apis, apps, deployments], [apis, batch, jobs], [apis, "${own}.example.com", things]]
      request: GET /${item[0]}
      accept: application/json;v=v2;g=apidiscovery.k8s.io;as=APIGroupDiscoveryList
      wait: true
      expect: >-
        self.body.items.exists(g, g.metadata.?name.orValue('') == item[1] &&
        g.versions.exists(v, v.resources.exists(r, r.resource == item[2])))
      cites: "762a84b6f5"
- id: documented/api-discovery/server-addresses
  then: The core group tells clients in a range of addresses at which host and port they find the server.
  steps:
    - request: GET /api
      expect:
        - size(self.body.serverAddressByClientCIDRs) > 0
        - self.body.serverAddressByClientCIDRs.all(a, isCIDR(a.clientCIDR))
        - self.body.serverAddressByClientCIDRs.all(a, a.serverAddress.matches('^([-.A-Za-z0-9]+|\\[?[0-9a-f:]+\\]?)(:[0-9]+)?$'))
      cites: "4e78040349 fdd294189b"
- id: documented/api-discovery/groups-have-no-addresses
  then: The discovery document of a named group has no server addresses.
  contradicts: "cab642d661"
  correction: The API server leaves this field of an APIGroup empty. Only the document at /api lists server addresses.
  steps:
    - {request: GET /apis/apps, has: {body: {name: apps, serverAddressByClientCIDRs: null}}}
    - {request: GET /apis, expect: "self.body.groups.all(g, !has(g.serverAddressByClientCIDRs))"}
- id: documented/api-discovery/version-information
  then: The server reports the release that it emulates, and the oldest one with which it is compatible.
  since: "1.33"
  steps:
    - request: GET /version
      has: {body: {emulationMajor: "1", minCompatibilityMajor: "1"}}
      expect:
        - int(self.body.emulationMinor) <= release && int(self.body.emulationMinor) >= release - 3
        - int(self.body.minCompatibilityMinor) <= int(self.body.emulationMinor) && int(self.body.minCompatibilityMinor) >= release - 4
      cites: "4319b8243f 5d7be55e82 e18cbf7445 3f644c4b26"
- id: documented/api-discovery/openapi-v3-index
  then: The index of OpenAPI v3 is always JSON, and lists the document of each group version.
  steps:
    - each: [application/json, "*/*", "application/com.github.proto-openapi.spec.v3@v1.0+protobuf"]
      request: GET /openapi/v3
      accept: ${item}
      expect: "['api/v1', 'apis/apps/v1', 'apis/batch/v1'].all(p, self.body.paths[p].serverRelativeURL.startsWith('/openapi/v3/' + p))"
      cites: "24af57097b 376e0ee96a"
- id: documented/api-discovery/openapi-v3-caching
  then: The URL of an OpenAPI v3 document changes with its content, and an outdated one redirects.
  steps:
    - {create: CustomResourceDefinition}
    - {let: {path: "apis/${own}.example.com/v1"}, request: GET /openapi/v3, wait: true, expect: path in self.body.paths}
    - let: {first: "${self.body.paths[path].serverRelativeURL}"}
      request: GET ${first}
      wait: true
    - update: CustomResourceDefinition/things.${own}.example.com
      with: {spec.versions.0.schema.openAPIV3Schema.properties.added: {type: string}}
    - {request: GET /openapi/v3, wait: true, expect: "self.body.paths[path].serverRelativeURL != first", cites: "a2f474d11f"}
    - let: {second: "${self.body.paths[path].serverRelativeURL}"}
      request: GET ${first}
      wait: true
      status: 301
      expect: self.headers.location.endsWith(second)
      cites: "cf4830d921 a2f474d11f"
- id: documented/api-discovery/openapi-v3-encodings
  then: An OpenAPI v3 document is JSON by default.
  steps:
    - request: GET /openapi/v3/apis/coordination.k8s.io/v1
      steps:
        - {accept: application/json, expect: &three "self.body.openapi.startsWith('3.')", cites: "186c056b5c"}
        - {accept: "", expect: *three, cites: "186c056b5c"}
        - {accept: "*/*", expect: *three, cites: "ea5edb68a6"}
- id: documented/api-discovery/openapi-v3-operations
  then: An OpenAPI v3 document has the paths of its group, with the media types that each operation takes and returns.
  steps:
    - request: GET /openapi/v3/apis/coordination.k8s.io/v1
      expect: >-
        cel.bind(path, self.body.paths['/apis/coordination.k8s.io/v1/namespaces/{namespace}/leases/{name}'],
        ['get', 'put', 'patch', 'delete'].all(v, 'application/json' in path[v].responses['200'].content) &&
        ['put', 'patch'].all(v, size(path[v].requestBody.content) > 0)) &&
        ['/leases', '/namespaces/{namespace}/leases'].all(p, '/apis/coordination.k8s.io/v1' + p in self.body.paths)
      cites: "4dc0efdd89"
- id: documented/api-discovery/openapi-v2
  then: The OpenAPI v2 document is JSON unless the client asks for Protobuf, and shows the strategies for patches.
  steps:
    - request: GET /openapi/v2
      steps:
        - {accept: "", has: {body.swagger: "2.0"}, cites: "ef6c3f93cd"}
        - accept: application/com.github.proto-openapi.spec.v2@v1.0+protobuf
          has: {body: null}
          expect: self.headers['content-type'].endsWith('+protobuf')
          cites: "38f728f968"
        - {accept: "*/*", has: {body.swagger: "2.0"}, save: whole, cites: "b652070f64"}
    - let:
        containers: ${whole.body.definitions['io.k8s.api.core.v1.PodSpec'].properties.containers}
      expect: containers['x-kubernetes-patch-strategy'] == 'merge' && containers['x-kubernetes-patch-merge-key'] == 'name'
      cites: "a20eacc516"
    - {request: GET /apis/apps/v1, expect: "size(whole.text) > 10 * size(self.text)", cites: "7ba2b32432"}
- id: documented/api-discovery/openapi-v2-loses-keywords
  then: Both OpenAPI versions describe a custom resource, but only v3 has its defaults, null values and alternatives.
  steps:
    - create: CustomResourceDefinition
      with:
        spec.versions.0.schema.openAPIV3Schema.properties.size: {type: integer, default: 1, oneOf: [{maximum: 1}, {minimum: 5}]}
        spec.versions.0.schema.openAPIV3Schema.properties.note: {type: string, nullable: true}
    - let: {name: "com.example.${own}.v1.Thing"}
      wait: true
      cites: "5927ca67b0 b5789fbf57 262ff9dd3c"
      steps:
        - request: GET /openapi/v3/apis/${own}.example.com/v1
          expect: cel.bind(p, self.body.components.schemas[name].properties, p.size.default == 1 && has(p.size.oneOf) && p.note.nullable)
        - request: GET /openapi/v2
          expect: cel.bind(p, self.body.definitions[name].properties, p.size.type == 'integer' && !has(p.size.oneOf) &&
            !has(p.size.default) && !has(p.note.nullable))
- id: documented/api-discovery/validation-beyond-the-schema
  then: The API server rejects a value that the published schema allows.
  steps:
    - request: GET /openapi/v3/apis/coordination.k8s.io/v1
      expect: self.body.components.schemas['io.k8s.api.coordination.v1.LeaseSpec'].properties.leaseDurationSeconds.type == 'integer'
    - create: Lease/a
      dry: true
      steps:
        - {with: {spec.leaseDurationSeconds: 1}}
        - {with: {spec.leaseDurationSeconds: -1}, invalid: spec.leaseDurationSeconds, cites: "2a0c489f2a"}
- id: documented/api-discovery/health-checks
  then: Each health endpoint lists its checks on request, can leave one out, and serves each of them under its own path.
  steps:
    - each: [healthz, livez, readyz]
      accept: "*/*"
      steps:
        - {request: "GET /${item}?verbose", wait: true, expect: "self.text.contains('[+]ping ok')", cites: "1b069ec0bf"}
        - request: GET /${item}?verbose&exclude=ping
          wait: true
          expect: self.text.contains('[+]ping excluded') && self.text.contains('[+]etcd ok')
          cites: "8b8929981f"
    - each: [livez, readyz]
      let: {endpoint: "${item}"}
      accept: "*/*"
      wait: true
      steps:
        - {request: "GET /${endpoint}?verbose"}
        - each: ${self.text.split('\n').filter(l, l.startsWith('[+]')).map(l, l.substring(3).split(' ')[0])}
          request: GET /${endpoint}/${item}
          has: {text: ok}
          cites: "52d582d1f1"
- id: documented/api-discovery/component-conditions
  then: The only condition of a component is whether it is healthy.
  steps:
    - {request: GET /api/v1/componentstatuses, expect: "size(self.body.items) > 0",
       otherwise: the cluster reports no components, setting: component-statuses}
    - request: GET /api/v1/componentstatuses
      expect: self.body.items.all(i, i.conditions.all(c, c.type == 'Healthy' && c.status in ['True', 'False', 'Unknown']))
      cites: "9bf89eb7e8 5916627796"
- id: documented/api-discovery/built-in-groups-are-fixed
  then: A custom resource cannot take the place of a kind in the core group, in apps or in batch.
  steps:
    - create: CustomResourceDefinition
      dry: true
      steps:
        - {status: 200}
        - each: ["", apps, batch]
          with: {metadata.name: "pods.${item}", spec: {group: "${item}", names: {kind: Pod, plural: pods}}}
          invalid: spec.group
          cites: "d486fd6077"
- id: documented/api-discovery/openapi-v3-expiry
  then: An OpenAPI v3 document may be cached for a year.
  bundled: sends a fixed Expires header
  steps:
    - {request: GET /openapi/v3}
    - request: GET ${self.body.paths['apis/coordination.k8s.io/v1'].serverRelativeURL}
      expect:
        - self.headers['cache-control'].contains('immutable')
        - int(self.headers.expires.find('[0-9]{4}')) == int(now.substring(0, 4)) + 1
      cites: "95b91092c5"
- id: documented/api-discovery/openapi-v3-protobuf
  then: An OpenAPI v3 document is available as Protobuf.
  bundled: serves OpenAPI v3 only as JSON
  steps:
    - request: GET /openapi/v3/apis/coordination.k8s.io/v1
      accept: application/com.github.proto-openapi.spec.v3@v1.0+protobuf
      expect: self.body == null && self.headers['content-type'].endsWith('+protobuf')
      cites: "05d5a182db"
- id: documented/api-discovery/openapi-retain-keys
  then: The OpenAPI document shows that the strategy of a Deployment is patched with retainKeys.
  steps:
    - request: GET /openapi/v2
      expect: self.body.definitions['io.k8s.api.apps.v1.DeploymentSpec'].properties.strategy['x-kubernetes-patch-strategy'] == 'retainKeys'
      cites: "553d0dd2ed"
- id: documented/api-discovery/single-checks-need-rights
  then: A user without rights may ask for the health of the API server as a whole, but not for a single check.
  steps:
    - {each: [[healthz, 200], [healthz/ping, 403]], request: "GET /${item[0]}", as: {user: "${own}"}, wait: true, status: "${item[1]}"}
- id: documented/api-discovery/every-built-in-resource
  then: Each resource of the stable built-in groups has a path and a schema in both OpenAPI versions, and is listed as JSON.
  steps:
    - {request: GET /openapi/v2}
    - let:
        paths: ${self.body.paths.map(p, p)}
        kinds: ${self.body.definitions.map(d, d)}
    - {request: GET /openapi/v3, save: index}
    - accept: application/json;v=v2;g=apidiscovery.k8s.io;as=APIGroupDiscoveryList
      steps: [{request: GET /api, save: core}, {request: GET /apis, save: named}]
    - each: >-
        ${['api/v1'] + ['apps/v1', 'autoscaling/v1', 'autoscaling/v2', 'batch/v1', 'policy/v1'].map(g, 'apis/' + g) +
        ['admissionregistration', 'apiextensions', 'apiregistration', 'authentication', 'authorization', 'certificates', 'coordination',
        'discovery', 'events', 'flowcontrol.apiserver', 'networking', 'node', 'rbac.authorization', 'scheduling', 'storage']
        .map(g, 'apis/' + g + '.k8s.io/v1')}
      let: {group: "${item}"}
      steps:
        - {request: "GET /${group}"}
        - let:
            ends: "${self.body.resources.map(r, '/' + r.name.replace('/', '/{name}/'))}"
            main: "${self.body.resources.filter(r, !r.name.contains('/'))}"
        - request: GET /openapi/v3/${group}
          expect:
            - ends.all(e, self.body.paths.exists(p, p.endsWith(e)))
            - cel.bind(here, paths.filter(p, p.startsWith('/' + group + '/')), ends.all(e, here.exists(p, p.endsWith(e))))
            - main.all(r, self.body.components.schemas.exists(d, d.endsWith('.' + r.kind) && d in kinds))
          cites: "262ff9dd3c 4dc0efdd89"
        - {expect: group in index.body.paths, cites: "24af57097b"}
        - expect: >-
            (core.body.items + named.body.items).exists(g, g.versions.exists(v,
            group == (g.metadata.?name.orValue('') == '' ? 'api' : 'apis/' + g.metadata.name) + '/' + v.version &&
            main.all(r, v.resources.exists(each, each.resource == r.name))))
          cites: "762a84b6f5"
        - each: ${main}
          cites: "4971f21ada"
          steps:
            - if: "'list' in item.verbs"
              request: GET /${group}/${item.name}?limit=1
              accept: application/json
              has: {headers.content-type: application/json, body.kind: "${item.kind}List"}
