# Details of the documents that the API server publishes about itself.

- id: api/discovery/storage-version-hash-follows-the-storage-version
  level: should
  source: ["https://github.com/kubernetes/apiserver/blob/v0.37.0/pkg/endpoints/discovery/storageversionhash.go"]
  since: "1.16"
  given: a CRD with two served versions
  when: its storage version changes
  then: discovery shows the same storageVersionHash for both versions, and that hash changes
  runs_on: [sim, process, remote]

- id: api/discovery/openapi-omits-empty-parameter-lists
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.0/test/e2e/apimachinery/openapiv3.go"]
  since: "1.27"
  given: a built-in API group
  when: its OpenAPI v3 document is read
  then: no path or operation has an empty list of parameters, which a Go client would lose when it encodes the document again
  runs_on: [sim, process, remote]

- id: api/server/health-checks-are-published-as-metrics
  level: should
  source: ["https://kubernetes.io/docs/reference/instrumentation/slis/"]
  since: "1.29"
  given: an API server whose /livez was requested
  when: /metrics/slis is read
  then: it has the state of the check ping and the number of its successes
  runs_on: [sim, process, remote]
