# Reactions of controllers to edits, to several items at once, and to similar objects that are not theirs.

- id: services/slices/follow-edits-of-the-selector
  level: must
  source: ["https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/"]
  given: a Service that selects by two labels, and the same Service in another namespace
  when: a label of the selector is changed, emptied and removed
  then: EndpointSlices and Endpoints list exactly the pods of their namespace that match all labels
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: services/slices/follow-edits-of-the-ports
  level: must
  source: ["https://kubernetes.io/docs/concepts/services-networking/service/"]
  given: a Service with a pod that has two containers
  when: ports, target ports and appProtocol are added, changed and removed
  then: EndpointSlices and Endpoints have exactly the ports that resolve
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: services/slices/follow-edits-of-the-service-labels
  level: must
  source: ["https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/"]
  basis: implementation
  given: a headless Service with a pod
  when: its labels are added, changed and removed
  then: its EndpointSlices and Endpoints have the same labels, and the headless label
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: services/slices/treat-a-shared-pod-by-the-settings-of-each-service
  level: must
  source: ["https://kubernetes.io/docs/concepts/services-networking/service/"]
  basis: implementation
  since: "1.22"
  given: two Services that select one pod, whose subdomain names the first
  when: the pod becomes unready, the first turns publishNotReadyAddresses on and off, and the pod's IP changes
  then: only the first lists the hostname, it lists the pod as ready only while the setting is on, and it follows the
    IP
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: services/slices/lose-hints-that-are-no-longer-wanted
  level: must
  source: ["https://kubernetes.io/docs/concepts/services-networking/service/"]
  basis: implementation
  since: "1.34"
  given: a Service with trafficDistribution PreferSameNode
  when: it changes to PreferSameZone and is then removed
  then: the endpoint loses its node hint and then its zone hint
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: services/slices/mirroring-stops-and-resumes
  level: must
  source: ["https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/"]
  given: mirrored Endpoints of two Services, and an EndpointSlice of another manager
  when: the skip-mirror label or the leader annotation comes and goes, or a Service gets a selector or is deleted
  then: only the affected mirror is deleted, and it returns when the label or annotation is removed
  runs_on: [sim, process, remote]

- id: services/slices/mirror-edits-of-every-subset
  level: must
  source: ["https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/"]
  since: "1.21"
  given: Endpoints of a Service without a selector
  when: subsets, readiness, ports, labels and annotations change
  then: the EndpointSlices have the new content and none of the old
  runs_on: [sim, process, remote]

- id: services/slices/an-empty-one-has-no-ports
  level: should
  source: ["https://github.com/kubernetes/endpointslice/blob/v0.37.0/reconciler.go"]
  given: a Service with one ready pod
  when: the pod is deleted
  then: one EndpointSlice remains, without endpoints and without ports
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: services/slices/a-label-makes-a-new-generation
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/registry/discovery/endpointslice/strategy.go"]
  given: an EndpointSlice
  when: a user adds an annotation, and then a label
  then: only the label increases metadata.generation
  runs_on: [sim, process, remote]

- id: services/endpoints/leave-out-a-pod-without-the-named-port
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/endpoint/endpoints_controller.go"]
  given: two ready pods, only one of which has a port named http
  when: a Service with the targetPort http selects both
  then: its Endpoints list only the pod with that port
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: services/slices/follow-the-pods-of-a-terminating-service
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/endpointslice/endpointslice_controller.go"]
  given: a deleted Service that a finalizer holds
  when: its pod is removed
  then: the address is removed from its EndpointSlices and Endpoints
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: services/endpoints/follow-a-change-that-is-undone
  level: should
  source: ["UP:ENDPOINTS-SYNC", "https://github.com/kubernetes/kubernetes/issues/125638"]
  given: a Service whose Endpoints list a ready pod
  when: the pod loses its label, and gets it back as soon as the Endpoints have dropped it
  then: the Endpoints list the pod again
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: services/endpoints/list-each-port-in-one-subset
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/api/v1/endpoints/util.go"]
  given: two ready pods, only one of which has a port named metrics
  when: a Service with a numeric targetPort and the targetPort metrics selects both
  then: its Endpoints have one subset with the first port and both pods, and one with the second port and one pod
  needs: [disruption]
  runs_on: [sim, process, remote]
