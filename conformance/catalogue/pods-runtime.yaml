- id: pods/runtime/takes-over-what-its-class-says
  level: must
  source: ["CL-04", UP:ADMIT-RUNTIME, "UP:RTC-01"]
  maps_to:
    - "[sig-node] RuntimeClass should schedule a Pod requesting a RuntimeClass and initialize its Overhead [NodeConformance]"
  given: a RuntimeClass with overhead, a nodeSelector and tolerations
  when: pods are created with that runtimeClassName, some with a conflicting nodeSelector or overhead
  then: the overhead, nodeSelector and tolerations are merged into the pod's spec, and a conflicting pod is rejected with 403
  runs_on: [sim, process, remote]

- id: pods/runtime/runs-by-its-class
  level: should
  source: ["CL-04"]
  maps_to:
    - "[sig-node] RuntimeClass should reject a Pod requesting a deleted RuntimeClass [NodeConformance]"
    - "[sig-node] RuntimeClass should schedule a Pod requesting a RuntimeClass without PodOverhead [NodeConformance]"
  given: a RuntimeClass whose handler exists on every node
  when: a pod is created with that runtimeClassName
  then: the pod becomes ready; after the RuntimeClass is deleted, new pods that use it are rejected with 403
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
