# Clusters with IPv4 and IPv6.

- id: services/dual-stack/nodes-have-both-families
  level: must
  source: [UP:DUAL-STACK-NODES]
  basis: implementation
  given: a cluster with an IPv4 and an IPv6 pod CIDR
  when: its nodes have registered
  then: each node has a unique pod CIDR and an InternalIP address in each IP family
  needs: [nodes>=1, dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/pods-have-both-families
  level: must
  source: [UP:DUAL-STACK-PODS]
  given: a dual-stack cluster
  when: a pod runs
  then: podIPs and hostIPs each contain one address per IP family, and podIP and hostIP equal their first entries
  needs: [nodes>=1, dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/pods-of-the-host-network-have-the-nodes-addresses
  level: must
  source: [UP:DUAL-STACK-PODS]
  given: a dual-stack cluster
  when: a pod with hostNetwork runs
  then: its podIPs are the IPv4 and IPv6 addresses of its node
  needs: [nodes>=1, dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/programs-know-both-addresses
  level: must
  source: [UP:DUAL-STACK-PODS]
  given: a container with environment variables from status.podIPs and status.hostIPs, in a dual-stack cluster
  when: the container starts
  then: each variable contains both IP addresses, separated by a comma
  needs: [nodes>=1, dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/the-hosts-file-has-both-addresses
  level: must
  source: [UP:DUAL-STACK-PODS, UP:KUBELET-HOSTS]
  given: a dual-stack cluster
  when: a container reads /etc/hosts
  then: the file maps both of the pod's IP addresses to the pod's name
  needs: [nodes>=1, dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/a-service-has-one-family-unless-it-asks
  level: must
  source: [UP:SVC-08, UP:SERVICE-FAMILIES]
  given: a dual-stack cluster
  when: Services are created without ipFamilyPolicy and with ipFamilies unset, set to the secondary family, or set to both families
  then: the first Service gets the primary family, the second gets the secondary family, and the third is rejected with 422
  needs: [dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/a-service-gets-both-families-in-its-order
  level: must
  source: [UP:SVC-08, UP:SERVICE-FAMILIES]
  given: a dual-stack cluster
  when: Services are created with ipFamilyPolicy PreferDualStack or RequireDualStack
  then: each Service gets two cluster IPs, in the order of ipFamilies if it is set and with the primary family first otherwise
  needs: [dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/an-address-of-either-family-is-given-once
  level: must
  source: [UP:SVC-08, UP:SERVICE-IPS]
  basis: implementation
  given: a dual-stack Service with two cluster IPs
  when: other Services request one of those IPs, or an IP outside every service range
  then: they are rejected with 422; after the Service is deleted, another Service can request both IPs, and its ipFamilies are derived from them
  needs: [dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/a-service-can-gain-the-second-family
  level: must
  source: [UP:SVC-08, UP:SERVICE-FAMILIES]
  basis: implementation
  given: a single-stack Service in a dual-stack cluster
  when: its ipFamilyPolicy is changed to PreferDualStack, and it is then replaced by a manifest without clusterIPs or ipFamilyPolicy
  then: the Service keeps its cluster IP, gains one from the other family, and keeps both after the replacement
  needs: [dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/a-service-can-give-up-the-second-family
  level: must
  source: [UP:SVC-08, UP:SERVICE-FAMILIES]
  given: a dual-stack Service
  when: its ipFamilyPolicy is changed to SingleStack
  then: the Service keeps its primary cluster IP, and the secondary IP can be allocated to another Service
  needs: [dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/families-do-not-change-by-accident
  level: must
  source: [UP:SVC-08, UP:SERVICE-FAMILIES]
  basis: implementation
  given: a Service with ipFamilyPolicy RequireDualStack
  when: an entry is removed from ipFamilies or clusterIPs without changing the policy, or the primary family is changed
  then: each update is rejected with 422
  needs: [dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/ranges-of-ipv6-can-be-added
  level: must
  source: [UP:SERVICE-RANGES, UP:SVC-12]
  since: "1.33"
  given: an additional ServiceCIDR with an IPv6 /64 range
  when: a Service requests a cluster IP from that range, and the ServiceCIDR is deleted
  then: an IPAddress object is created for the cluster IP, and the ServiceCIDR is not removed until the Service is deleted
  needs: [dual-stack, alone]
  runs_on: [sim, process]

- id: services/dual-stack/each-family-has-its-slices
  level: must
  source: [UP:DUAL-STACK-ENDPOINTS]
  given: a dual-stack Service that selects no pods
  when: a matching pod becomes ready
  then: there is one EndpointSlice per IP family, which is empty at first and then contains the pod's address of that family
  needs: [nodes>=1, dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/slices-follow-the-families-of-their-service
  level: must
  source: [UP:DUAL-STACK-ENDPOINTS]
  given: a single-stack Service that selects a pod
  when: the Service is changed to dual-stack and back to single-stack
  then: an EndpointSlice for the secondary family is created and then deleted
  needs: [nodes>=1, dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/endpoints-are-of-the-first-family
  level: must
  source: [UP:DUAL-STACK-ENDPOINTS]
  given: two dual-stack Services with different primary IP families
  when: both select the same pod
  then: each Service's Endpoints object contains only the pod's address of that Service's primary family
  needs: [nodes>=1, dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/a-service-has-a-name-for-both-addresses
  level: must
  source: [UP:SVC-22, UP:DUAL-STACK-DNS]
  given: a dual-stack Service
  when: its DNS name and cluster IPs are looked up, and it is then changed to SingleStack
  then: A, AAAA and PTR records exist at first; after the change, the name has no address record for the secondary family
  needs: [dns, dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/headless-pods-have-names-in-both-families
  level: must
  source: [UP:SVC-22, UP:DUAL-STACK-DNS]
  given: a dual-stack headless Service, and a pod with a hostname and the Service's name as its subdomain
  when: the Service's name, the pod's name and the pod's IP addresses are looked up
  then: address records and a PTR record exist for each IP family
  needs: [nodes>=1, dns, dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/pods-reach-each-other-by-both-families
  level: must
  source: [UP:DUAL-STACK-PODS]
  given: an HTTP server pod in a dual-stack cluster
  when: a client pod on each untainted node connects to the server's IPv4 and IPv6 addresses
  then: the server responds on both addresses
  needs: [nodes>=1, dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/both-addresses-of-a-service-lead-to-its-pods
  level: must
  source: [UP:SVC-13, UP:DUAL-STACK-PROXY]
  given: a dual-stack Service with two backend pods
  when: client pods send TCP and UDP traffic to each of its cluster IPs
  then: both backends respond on each cluster IP
  needs: [nodes>=1, dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/node-ports-are-of-the-families-of-their-service
  level: must
  source: [UP:SVC-15, UP:DUAL-STACK-PROXY]
  given: a dual-stack NodePort Service and an IPv6-only NodePort Service
  when: client pods connect to the node ports on a node's IPv4 and IPv6 addresses
  then: the dual-stack Service responds on both addresses, and the IPv6-only Service responds only on the IPv6 address
  needs: [nodes>=1, dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/host-ports-are-of-both-families
  level: must
  source: [UP:DUAL-STACK-PROXY]
  given: a pod with a hostPort and no hostIP, in a dual-stack cluster
  when: client pods connect to that port on the node's IPv4 and IPv6 addresses
  then: the pod responds on both addresses
  needs: [nodes>=1, dual-stack]
  runs_on: [sim, process, remote]

- id: services/policies/keep-clients-out-in-both-families
  level: must
  source: [UP:NP-03, UP:NP-05, UP:DUAL-STACK-PODS]
  given: a dual-stack pod with a NetworkPolicy that allows ingress only from pods with a certain label
  when: a client without the label connects to the pod's secondary IP address, and a client with the label connects to both addresses
  then: only the client with the label gets responses
  needs: [nodes>=1, dual-stack, network-policies]
  runs_on: [sim, process]

- id: services/policies/keep-clients-in-in-both-families
  level: must
  source: [UP:NP-03, UP:NP-06, UP:DUAL-STACK-PODS]
  given: a dual-stack client pod with a NetworkPolicy that allows egress only to a named port of selected pods
  when: the client connects to both IP addresses of a selected pod and of another pod
  then: only the selected pod is reachable, on both addresses
  needs: [nodes>=1, dual-stack, network-policies]
  runs_on: [sim, process]

- id: services/policies/a-block-is-of-one-family
  level: must
  source: [UP:NETWORK-POLICIES, UP:DUAL-STACK-PODS]
  given: a dual-stack client pod with a NetworkPolicy that allows egress to the ipBlock ::/0
  when: the client connects to both IP addresses of a server pod, and the server's IPv6 address is then added to the except list
  then: the server is reachable over IPv6 but not over IPv4, and the exception then blocks IPv6 too
  needs: [nodes>=1, dual-stack, network-policies]
  runs_on: [sim, process]
