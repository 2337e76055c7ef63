# Summaries of the sources that api-streams.yaml cites, each with its page or source file.
- id: "STREAMS:01"
  words: A watch over a WebSocket sends one event per message, with the same time limit as over HTTP.
  page: "apiserver, pkg/endpoints/handlers/watch.go, HandleWS"
- id: "STREAMS:02"
  words: A bearer token can be sent as a WebSocket subprotocol, next to another one, which the server selects.
  page: "apiserver, pkg/authentication/request/websocket/protocol.go, AuthenticateRequest"
- id: "STREAMS:03"
  words: exec and attach are served over WebSockets as channel.k8s.io and base64.channel.k8s.io, with or without v4, or without a subprotocol; before v4, only failures are reported, as a message.
  page: "cri-streaming, pkg/streaming/remotecommand/websocket.go, createWebSocketStreams"
- id: "STREAMS:04"
  words: The API server itself serves v5.channel.k8s.io, which can close standard input.
  page: "apiserver, pkg/util/proxy/websocket.go, createWebSocketStreams"
- id: "STREAMS:05"
  words: Port forwarding over a WebSocket has two channels per port, for data and errors, each starting with the port number, low byte first.
  page: "cri-streaming, pkg/streaming/portforward/websocket.go, handleWebSocketStreams"
- id: "STREAMS:06"
  words: The API server forwards requests below nodes/NAME/proxy to the node's kubelet, for users with permission for that subresource.
  page: "https://kubernetes.io/docs/concepts/cluster-administration/system-metrics/; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/registry/core/node/rest/proxy.go (ProxyREST.Connect)"
- id: "STREAMS:07"
  words: exec, attach and port forwarding require the verb create, whatever the method of the request.
  page: "kubernetes, pkg/registry/core/pod/rest/subresources.go, Connect"
