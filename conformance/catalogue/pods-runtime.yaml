- id: pods/runtime/takes-over-what-its-class-says
  level: must
  source: ["CL-04", UP:ADMIT-RUNTIME, "UP:RTC-01"]
  maps_to:
    - "[sig-node] RuntimeClass should schedule a Pod requesting a RuntimeClass and initialize its Overhead [NodeConformance]"
  given: "a RuntimeClass with overhead, a node selector and tolerations"
  when: pods that use it are created, some with conflicting fields
  then: they get its overhead, node selector and tolerations in addition to their own; a conflict gets 403
  runs_on: [sim, process, remote]

- id: pods/runtime/runs-by-its-class
  level: should
  source: ["CL-04"]
  maps_to:
    - "[sig-node] RuntimeClass should reject a Pod requesting a deleted RuntimeClass [NodeConformance]"
    - "[sig-node] RuntimeClass should schedule a Pod requesting a RuntimeClass without PodOverhead [NodeConformance]"
  given: a RuntimeClass whose handler exists on every node
  when: a pod that uses it is created
  then: it runs
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
