# Behaviours that a bug of a controller manager has broken.

- id: services/slices/edits-of-mirrored-ones-are-undone
  level: must
  source: ["UP:EPS-08", "https://github.com/kubernetes/kubernetes/pull/124131"]
  basis: implementation
  given: an EndpointSlice that mirrors the Endpoints of a Service without a selector
  when: a client changes its address
  then: the address of the Endpoints is restored
  runs_on: [sim, process, remote]

- id: services/slices/mirror-endpoints-recreated-while-the-controller-was-away
  level: must
  source: ["UP:EPS-08", "https://github.com/kubernetes/kubernetes/issues/125354"]
  given: an EndpointSlice that mirrors the Endpoints of a Service without a selector
  when: the Endpoints are deleted and recreated while the controller manager is down
  then: the new Endpoints get an EndpointSlice
  needs: [alone, faults]
  runs_on: [sim, process]

- id: services/slices/orphaned-ones-go-when-the-service-returns
  level: should
  source: ["https://github.com/kubernetes/endpointslice/blob/v0.34.3/reconciler.go"]
  given: an EndpointSlice with an endpoint and no owner, as a Service that was deleted with the policy Orphan can leave it
  when: a Service with the same name and a selector is created
  then: the old EndpointSlice is deleted, so that its endpoints get no more traffic
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/address/cannot-become-none
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/registry/core/service/storage/alloc.go"]
  given: a Service with a cluster IP, the policy PreferDualStack and no selector
  when: its clusterIP is set to None
  then: the request is rejected with 422
  runs_on: [sim, process]

- id: services/slices/one-that-loses-its-labels-is-replaced
  level: should
  source: [UP:EPS-08, UP:SLICES-WATCH]
  basis: implementation
  given: a Service with an EndpointSlice
  when: a client removes the labels of the EndpointSlice, and a pod of the Service becomes ready
  then: the pod is an endpoint in an EndpointSlice of the Service
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/slices/follow-the-zone-of-a-node
  level: should
  source: [UP:EPS-02, UP:EPS-10]
  given: a Service with an endpoint on a node in a zone
  when: the node's zone label changes, and nothing else
  then: the endpoint has the new zone
  needs: [disruption]
  runs_on: [sim, process, remote]
