- id: api/streams/watch-by-websocket-tells-the-same
  level: must
  source: ["STREAMS:01"]
  given: a watch over a WebSocket
  when: "an object is created, changed and deleted"
  then: each event arrives as one message, with the same content as in a watch over HTTP
  runs_on: [sim, process, remote]

- id: api/streams/watch-by-websocket-goes-on-from-a-version
  level: must
  source: ["STREAMS:01"]
  given: an object that was changed several times
  when: a watch over a WebSocket starts from one of its resourceVersions
  then: the watch delivers only the later changes, and closes after its timeout
  runs_on: [sim, process, remote]

- id: api/streams/watch-by-websocket-tells-of-a-forgotten-version
  level: must
  source: ["STREAMS:01", "UP:API-15"]
  basis: implementation
  given: a resourceVersion that etcd has compacted, and an API server that has restarted since
  when: a watch over a WebSocket starts from that resourceVersion
  then: its only message is an ERROR event with code 410
  needs: [store, faults]
  runs_on: [sim, process]

- id: api/streams/a-token-may-come-as-a-protocol
  level: must
  source: ["STREAMS:02"]
  given: a client that cannot set headers, such as a browser that opens a WebSocket
  when: the client offers its bearer token as one subprotocol, together with a second subprotocol
  then: the token authenticates the client, and the server selects the second subprotocol
  runs_on: [sim, process, remote]

- id: api/streams/exec-speaks-each-protocol
  level: must
  source: ["STREAMS:03", "STREAMS:04"]
  since: "1.30"
  maps_to:
    - "[sig-node] Pods should support remote command execution over websockets [NodeConformance]"
  given: a running container
  when: commands are executed in it over a WebSocket with each version of the channel subprotocol, binary and base64, and with no subprotocol
  then: output and failures are reported in the format of that version
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/streams/reading-is-no-permission-to-exec
  level: must
  source: ["STREAMS:07"]
  since: "1.35"
  given: a user who may get pods and their subresources
  when: exec, attach and port forwarding are requested over a WebSocket, which starts with a GET
  then: each request is forbidden, because the user lacks the create verb
  needs: [nodes>=1, identities]
  runs_on: [sim, process, remote]

- id: api/streams/exec-takes-input-by-channel
  level: must
  source: ["STREAMS:03"]
  given: a command that reads standard input
  when: the client sends text on the stdin channel
  then: the command receives it
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/streams/stdin-once-ends-with-the-first-client
  level: should
  source: ["STREAMS:03"]
  given: two containers that read standard input, one of them with stdinOnce
  when: a client attaches to each, sends text and disconnects
  then: only the container with stdinOnce reads the end of its input, and it accepts input again after its restart
  needs: [nodes>=1]
  runs_on: [process, remote]

- id: api/streams/stdin-once-of-an-ephemeral-container
  level: should
  source: ["STREAMS:03"]
  given: two ephemeral containers that read standard input, one of them with stdinOnce
  when: a client attaches to each, sends text and disconnects
  then: only the container with stdinOnce reads the end of its input, and the other accepts a second client
  needs: [nodes>=1]
  runs_on: [process, remote]

- id: api/streams/ports-are-forwarded-by-channels
  level: must
  source: ["STREAMS:05", "RM-2.1-13"]
  given: a pod that listens on a port
  when: a client forwards ports over a WebSocket, binary and base64
  then: each port gets a connection with its own data and error channels, and each channel starts with the port number
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/streams/a-node-proxy-reaches-its-kubelet
  level: must
  source: ["STREAMS:06"]
  basis: implementation
  given: a node
  when: the kubelet's health, metrics, resource usage and pods are read through the node's proxy subresource
  then: the kubelet responds, and a user without permission for that subresource is rejected
  needs: [registered-nodes>=1, identities]
  runs_on: [sim, process, remote]

- id: api/streams/logs-come-by-websocket
  level: must
  source: ["OFFICIAL:LOG-SOCKET"]
  maps_to:
    - "[sig-node] Pods should support retrieving logs from the container over websockets [NodeConformance]"
  given: a container that has written a line to its log
  when: the log is read over a WebSocket with the binary subprotocol, the base64 subprotocol, and no subprotocol
  then: the messages contain the line, and any other subprotocol is rejected
  needs: [nodes>=1, logs]
  runs_on: [sim, process, remote]
