# The encodings and representations in which the API server returns objects.

- id: api/forms/items-of-lists-leave-the-kind-to-the-list
  level: must
  source: [UP:FORM-01]
  given: objects of a built-in kind
  when: they are listed, in full or in pages
  then: the list has kind and apiVersion, but its items do not
  runs_on: [sim, process, remote]

- id: api/forms/what-nobody-set-is-written-empty
  level: must
  source: [UP:FORM-02]
  basis: implementation
  given: a new Service and a new Deployment
  when: they are read as JSON
  then: status, the Service's status.loadBalancer and the container's resources are present and empty
  runs_on: [sim, process, remote]

- id: api/forms/sending-back-what-was-read-changes-nothing
  level: must
  source: [UP:FORM-02, UP:API-07]
  basis: implementation
  given: a Pod and an EndpointSlice as read from the server, with their empty fields
  when: each is written back unchanged
  then: the response is the same object with the same resourceVersion
  runs_on: [sim, process, remote]

- id: api/forms/protobuf-says-the-same-as-json
  level: must
  source: [UP:FORM-03]
  given: a Pod, a Service and a ConfigMap
  when: they are read as application/vnd.kubernetes.protobuf
  then: the objects and lists have the same content as in JSON
  runs_on: [sim, process, remote]

- id: api/forms/watches-come-in-protobuf
  level: must
  source: [UP:FORM-04]
  given: an object that is created and deleted
  when: a client watches it and accepts protobuf
  then: each event is a length-prefixed message with a type and an object, and the Content-Type includes stream=watch
  runs_on: [sim, process, remote]

- id: api/forms/errors-come-in-protobuf
  level: must
  source: [UP:FORM-05]
  given: an object name that does not exist
  when: a client that accepts only protobuf gets that object
  then: the response is 404 with a Status in protobuf
  runs_on: [sim, process, remote]

- id: api/forms/metadata-comes-in-protobuf
  level: must
  source: [UP:FORM-03]
  basis: api-reference
  given: a ConfigMap
  when: only its metadata is requested, in protobuf
  then: the response is a PartialObjectMetadata
  runs_on: [sim, process, remote]

- id: api/forms/metadata-are-asked-for-by-their-name
  level: must
  source: [UP:FORM-07]
  given: a ConfigMap
  when: the object is read as PartialObjectMetadataList, and the list as PartialObjectMetadata
  then: both requests are rejected with 406
  runs_on: [sim, process, remote]

- id: api/forms/the-best-accepted-type-is-taken
  level: must
  source: [UP:FORM-06]
  given: Accept headers with several types, with and without quality values
  when: a list is read
  then: the response uses the most preferred media type that the server supports; if it supports none, it returns 406 and lists the supported types
  runs_on: [sim, process, remote]

- id: api/representation/reviews-have-no-table
  level: must
  source: ["OFFICIAL:NO-TABLE"]
  maps_to:
    - "[sig-api-machinery] Servers with support for Table transformation should return a 406 for a backend which does not implement metadata"
  given: a SelfSubjectAccessReview, which can be created but not listed
  when: it is created with an Accept header for a Table, first alone and then with JSON as a fallback
  then: the first request is rejected with 406, and the second returns the review as JSON
  runs_on: [sim, process, remote]
- id: api/forms/times-of-all-years-survive-each-encoding
  level: must
  source: ["https://github.com/kubernetes/apimachinery/blob/v0.37.3/pkg/apis/meta/v1/generated.proto"]
  given: timestamps from the year 1 to the year 9999, with and without microseconds
  when: they are written and read as JSON and as Protobuf
  then: each is returned unchanged
  runs_on: [sim, process, remote]
- id: api/forms/times-of-all-years-are-returned-in-utc
  level: must
  source: ["https://github.com/kubernetes/apimachinery/blob/v0.37.3/pkg/apis/meta/v1/micro_time.go"]
  given: timestamps of the years 1000, 2025 and 3000 with a time zone
  when: they are written
  then: each is returned in UTC
  runs_on: [sim, process, remote]
