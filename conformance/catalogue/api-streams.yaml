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
  then: it delivers only the later changes, and ends after its timeout
  runs_on: [sim, process, remote]

- id: api/streams/watch-by-websocket-tells-of-a-forgotten-version
  level: must
  source: ["STREAMS:01", "UP:API-15"]
  given: a resourceVersion that the store has compacted, and an API server that was restarted since
  when: a watch over a WebSocket starts from it
  then: its only message is an ERROR event with code 410
  needs: [store, faults]
  runs_on: [sim, process]

- id: api/streams/a-token-may-come-as-a-protocol
  level: must
  source: ["STREAMS:02"]
  given: a client that cannot set headers, such as a browser that opens a WebSocket
  when: it offers its bearer token as a subprotocol, next to another one
  then: the token authenticates it, and the server selects the other subprotocol
  runs_on: [sim, process, remote]

- id: api/streams/exec-speaks-each-protocol
  level: must
  source: ["STREAMS:03", "STREAMS:04"]
  since: "1.30"
  maps_to:
    - "[sig-node] Pods should support remote command execution over websockets [NodeConformance]"
  given: a running container
  when: commands run in it over a WebSocket with each version of the protocol, binary and base64, and with none
  then: output and failures are reported in the format of that version
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/streams/reading-is-no-permission-to-exec
  level: must
  source: ["STREAMS:07"]
  since: "1.35"
  given: a user who may get pods and their subresources
  when: exec, attach and port forwarding are requested over a WebSocket, which starts with a GET
  then: each is forbidden, because the user lacks the verb create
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

- id: api/streams/ports-are-forwarded-by-channels
  level: must
  source: ["STREAMS:05", "RM-2.1-13"]
  given: a pod that listens on a port
  when: a client forwards ports over a WebSocket, binary and base64
  then: each port gets a connection with two channels of its own, which start with the port number
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/streams/a-node-proxy-reaches-its-kubelet
  level: must
  source: ["STREAMS:06"]
  given: a node
  when: health, metrics, usage and pods are read through its proxy subresource
  then: its kubelet responds; a user without the permission is rejected
  needs: [registered-nodes>=1, identities]
  runs_on: [sim, process, remote]

- id: api/streams/logs-come-by-websocket
  level: must
  source: ["OFFICIAL:LOG-SOCKET"]
  maps_to:
    - "[sig-node] Pods should support retrieving logs from the container over websockets [NodeConformance]"
  given: a container that has written a line
  when: its log is read over a WebSocket, binary, in base64 and without a subprotocol
  then: the messages have the line; another subprotocol is refused
  needs: [nodes>=1, logs]
  runs_on: [sim, process, remote]
