# The node ports and type-dependent fields of a Service across updates.

- id: services/node-port/follows-the-name-of-its-port
  level: must
  source: ["UP:SVC-06", "UP:SERVICE-PATCH"]
  basis: implementation
  since: "1.23"
  given: a NodePort Service with two ports
  when: an update swaps their names and omits the node ports, or gives one the node port of the other
  then: node ports follow the names, and a port whose node port was taken gets a new one
  runs_on: [sim, process, remote]

- id: services/node-port/stays-allocated-while-the-service-has-it
  level: must
  source: ["UP:SVC-06", "UP:SVC-ALLOC"]
  basis: implementation
  since: "1.23"
  given: a Service whose two ports share a node port
  when: updates are dry runs or fail, one port is removed, and a finalizer delays the deletion
  then: no other Service can take the node port
  runs_on: [sim, process, remote]

- id: services/load-balancer/updates-keep-or-drop-its-fields
  level: must
  source: ["UP:SERVICE-TYPE", "UP:SERVICE-PATCH"]
  since: "1.24"
  given: a LoadBalancer Service with a class, a health check port and no node ports
  when: its manifest is written again, or its type or options change
  then: allocated values stay, the class and the health check port are immutable, and fields that no longer apply are dropped
  runs_on: [sim, process, remote]
