# Pods and Services reached through the API server, and how soon.

- id: services/proxy/reaches-each-port
  level: must
  source: ["OFFICIAL:PROXY-PORTS"]
  maps_to:
    - "[sig-network] Proxy version v1 should proxy through a service and a pod"
  given: a pod that serves two ports, and a Service in front of them
  when: pages are read through their proxy subresources, by the names and numbers of the ports
  then: each port answers under its own names
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/proxy/passes-each-method-on
  level: must
  source: ["OFFICIAL:PROXY-METHODS", UP:SVC-24]
  maps_to:
    - "[sig-network] Proxy version v1 A set of valid responses are returned for both pod and service Proxy"
    - "[sig-network] Proxy version v1 A set of valid responses are returned for both pod and service ProxyWithPath"
  given: a pod that serves HTTP, and a Service in front of it
  when: requests with each method are sent to their proxy subresources, with a path and without
  then: each arrives with its method, path and query; without a path, GET and HEAD are redirected to the path /
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/proxy/links-lead-through-it
  level: must
  source: ["OFFICIAL:PROXY-LINKS"]
  maps_to:
    - "[sig-network] Proxy version v1 should proxy through a service and a pod"
  given: a pod that serves a page of HTML with a link, and a redirect
  when: they are read through the proxy subresources of the pod and of its Service
  then: the link and the redirect lead through the same proxy subresource
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/dns/short-names-are-found-from-pods
  level: must
  source: ["OFFICIAL:SHORT-NAMES", UP:SVC-22]
  maps_to:
    - "[sig-network] DNS should provide DNS for the cluster"
    - "[sig-network] DNS should resolve DNS of partial qualified names for services [LinuxOnly]"
  given: a Service with a clusterIP, a headless one and the search path of a pod
  when: their names are resolved without the domain of the cluster, without svc, and without the namespace
  then: all lead to the Services, and so does kubernetes.default to the API server
  needs: [dns, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/endpoints/of-many-services-come-in-seconds
  level: must
  source: ["OFFICIAL:ENDPOINTS-SOON"]
  maps_to:
    - "[sig-network] Service endpoints latency should not be very high"
  given: a ready pod
  when: 100 Services select it
  then: all of them have the pod as their endpoint within 20 seconds
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/proxy/speaks-https-where-asked
  level: must
  source: ["OFFICIAL:PROXY-PORTS"]
  maps_to:
    - "[sig-network] Proxy version v1 should proxy through a service and a pod"
  given: a server that speaks HTTPS with a certificate of its own, in a pod and behind a Service
  when: its port is asked with https in front of the name, and with http
  then: only the requests over HTTPS are answered
  needs: [nodes>=1]
  runs_on: [sim, remote]  # kubelets of local processes are at no address of a pod
