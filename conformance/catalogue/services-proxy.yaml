# The proxy subresources of pods and Services, short DNS names, and endpoint latency.

- id: services/proxy/reaches-each-port
  level: must
  source: ["OFFICIAL:PROXY-PORTS"]
  maps_to:
    - "[sig-network] Proxy version v1 should proxy through a service and a pod"
  given: a pod that listens on two ports, and a Service that exposes both
  when: requests are sent through the pod's and the Service's proxy subresources, with the port given by name or by number
  then: each request reaches the port that it specifies
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/proxy/passes-each-method-on
  level: must
  source: ["OFFICIAL:PROXY-METHODS", UP:SVC-24]
  maps_to:
    - "[sig-network] Proxy version v1 A set of valid responses are returned for both pod and service Proxy"
    - "[sig-network] Proxy version v1 A set of valid responses are returned for both pod and service ProxyWithPath"
  given: an HTTP server pod, and a Service that exposes it
  when: requests with each HTTP method are sent to their proxy subresources, with and without a path
  then: each request arrives with its method, path and query string; GET and HEAD requests without a path are redirected to / with 301
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/proxy/links-lead-through-it
  level: must
  source: ["OFFICIAL:PROXY-LINKS"]
  maps_to:
    - "[sig-network] Proxy version v1 should proxy through a service and a pod"
  given: a pod that serves an HTML page with a link and also serves a redirect, and a Service that exposes it
  when: the page is requested through the pod's proxy subresource, and the redirect through the Service's
  then: the link and the Location header are rewritten to point to the proxy subresource that was used
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/dns/short-names-are-found-from-pods
  level: must
  source: ["OFFICIAL:SHORT-NAMES", UP:SVC-22]
  maps_to:
    - "[sig-network] DNS should provide DNS for the cluster"
    - "[sig-network] DNS should resolve DNS of partial qualified names for services [LinuxOnly]"
  given: a ClusterIP Service, a headless Service, and the DNS search list of a pod in the same namespace
  when: the names SERVICE, SERVICE.NAMESPACE and SERVICE.NAMESPACE.svc are resolved with that search list
  then: each name resolves to the Service, and kubernetes.default resolves to the API server's cluster IP
  needs: [dns, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/endpoints/of-many-services-come-in-seconds
  level: must
  source: ["OFFICIAL:ENDPOINTS-SOON"]
  maps_to:
    - "[sig-network] Service endpoints latency should not be very high"
  given: a ready pod
  when: 100 Services that select the pod are created
  then: every Service has an EndpointSlice that lists the pod within 20 seconds
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/proxy/speaks-https-where-asked
  level: must
  source: ["OFFICIAL:PROXY-PORTS"]
  maps_to:
    - "[sig-network] Proxy version v1 should proxy through a service and a pod"
  given: a pod with a port that serves HTTPS with its own certificate, and a Service that exposes the port
  when: the port is requested through the proxy subresources, with the https and http scheme prefixes
  then: only the requests with the https prefix get a response from the server
  needs: [nodes>=1]
  runs_on: [sim, remote]  # kubelets of local processes are at no address of a pod
