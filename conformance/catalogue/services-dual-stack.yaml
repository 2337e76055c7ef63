# Clusters with IPv4 and IPv6.

- id: services/dual-stack/nodes-have-both-families
  level: must
  source: [UP:DUAL-STACK-NODES]
  given: a cluster with a pod range of each family
  when: its nodes have registered
  then: each has a subnet of its own and an internal address in each family
  needs: [nodes>=1, dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/pods-have-both-families
  level: must
  source: [UP:DUAL-STACK-PODS]
  given: a dual-stack cluster
  when: a pod runs
  then: podIPs and hostIPs have one address of each family, and podIP and hostIP are the first of them
  needs: [nodes>=1, dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/pods-of-the-host-network-have-the-nodes-addresses
  level: must
  source: [UP:DUAL-STACK-PODS]
  given: a dual-stack cluster
  when: a pod with hostNetwork runs
  then: its podIPs are the two addresses of its node
  needs: [nodes>=1, dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/programs-know-both-addresses
  level: must
  source: [UP:DUAL-STACK-PODS]
  given: a container with variables from status.podIPs and status.hostIPs
  when: it runs
  then: each has both addresses, with a comma between them
  needs: [nodes>=1, dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/the-hosts-file-has-both-addresses
  level: must
  source: [UP:DUAL-STACK-PODS, UP:KUBELET-HOSTS]
  given: a dual-stack cluster
  when: a container reads /etc/hosts
  then: the pod's name stands beside each of its addresses
  needs: [nodes>=1, dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/a-service-has-one-family-unless-it-asks
  level: must
  source: [UP:SVC-08, UP:SERVICE-FAMILIES]
  given: a dual-stack cluster
  when: Services without ipFamilyPolicy name no family, the second one, and both
  then: the first gets the primary family, the next the second, and the last 422
  needs: [dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/a-service-gets-both-families-in-its-order
  level: must
  source: [UP:SVC-08, UP:SERVICE-FAMILIES]
  given: a dual-stack cluster
  when: Services prefer or require both families
  then: each gets two addresses, first that of the family which it names, or else of the primary one
  needs: [dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/an-address-of-either-family-is-given-once
  level: must
  source: [UP:SVC-08, UP:SERVICE-IPS]
  given: a Service with two addresses
  when: others ask for these, or for one outside of all ranges
  then: they get 422; once the Service is deleted, another can have both, and its families follow from them
  needs: [dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/a-service-can-gain-the-second-family
  level: must
  source: [UP:SVC-08, UP:SERVICE-FAMILIES]
  given: a Service with one family
  when: its policy becomes PreferDualStack, and it is then replaced without addresses and policy
  then: it keeps its address, gets one of the other family, and keeps both
  needs: [dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/a-service-can-give-up-the-second-family
  level: must
  source: [UP:SVC-08, UP:SERVICE-FAMILIES]
  given: a Service with both families
  when: its policy becomes SingleStack
  then: it keeps the first address, and the second is free for others
  needs: [dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/families-do-not-change-by-accident
  level: must
  source: [UP:SVC-08, UP:SERVICE-FAMILIES]
  given: a Service that requires both families
  when: a family or an address is dropped without a change of policy, or the first family is changed
  then: each change gets 422
  needs: [dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/ranges-of-ipv6-can-be-added
  level: must
  source: [UP:SERVICE-RANGES, UP:SVC-12]
  since: "1.33"
  given: a further ServiceCIDR with a /64 of IPv6
  when: a Service asks for an address of it, and the range is deleted
  then: the address has an IPAddress, and the range stays until the Service is gone
  needs: [dual-stack, alone]
  runs_on: [sim, process]

- id: services/dual-stack/each-family-has-its-slices
  level: must
  source: [UP:DUAL-STACK-ENDPOINTS]
  given: a Service with both families
  when: it has no pod, and then one
  then: each family has an EndpointSlice, which is empty and then has the pod's address of that family
  needs: [nodes>=1, dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/slices-follow-the-families-of-their-service
  level: must
  source: [UP:DUAL-STACK-ENDPOINTS]
  given: a Service with one family and a pod
  when: it gains the second family and gives it up again
  then: the EndpointSlice of that family comes and goes
  needs: [nodes>=1, dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/endpoints-are-of-the-first-family
  level: must
  source: [UP:DUAL-STACK-ENDPOINTS]
  given: two Services with both families in either order
  when: they select a pod
  then: the Endpoints of each have the pod's address of its first family alone
  needs: [nodes>=1, dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/a-service-has-a-name-for-both-addresses
  level: must
  source: [UP:SVC-22, UP:DUAL-STACK-DNS]
  given: a Service with both families
  when: its name and its addresses are looked up, and it gives up the second family
  then: there are A, AAAA and PTR records, and then none for the name in the second family
  needs: [dns, dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/headless-pods-have-names-in-both-families
  level: must
  source: [UP:SVC-22, UP:DUAL-STACK-DNS]
  given: a headless Service with both families and a pod with a host name
  when: the Service, the pod and its addresses are looked up
  then: each family has its address records and its PTR record
  needs: [nodes>=1, dns, dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/pods-reach-each-other-by-both-families
  level: must
  source: [UP:DUAL-STACK-PODS]
  given: a pod that serves a page
  when: a pod of each node asks at both of its addresses
  then: it answers
  needs: [nodes>=1, dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/both-addresses-of-a-service-lead-to-its-pods
  level: must
  source: [UP:SVC-13, UP:DUAL-STACK-PROXY]
  given: a Service with both families and two pods
  when: pods connect and send datagrams to each of its addresses
  then: both pods answer
  needs: [nodes>=1, dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/node-ports-are-of-the-families-of-their-service
  level: must
  source: [UP:SVC-15, UP:DUAL-STACK-PROXY]
  given: a NodePort Service with both families, and one with IPv6 alone
  when: pods ask at both addresses of a node
  then: the first answers at both, the other at the IPv6 address alone
  needs: [nodes>=1, dual-stack]
  runs_on: [sim, process, remote]

- id: services/dual-stack/host-ports-are-of-both-families
  level: must
  source: [UP:DUAL-STACK-PROXY]
  given: a pod with a host port and no hostIP
  when: pods ask at both addresses of its node
  then: it answers
  needs: [nodes>=1, dual-stack]
  runs_on: [sim, process, remote]

- id: services/policies/keep-clients-out-in-both-families
  level: must
  source: [UP:NP-03, UP:NP-05, UP:DUAL-STACK-PODS]
  given: a pod whose policy lets in pods with a label
  when: a pod without it asks at its second address, and one with it at both
  then: only the one with the label gets answers
  needs: [nodes>=1, dual-stack, network-policies]
  runs_on: [sim, process]

- id: services/policies/keep-clients-in-in-both-families
  level: must
  source: [UP:NP-03, UP:NP-06, UP:DUAL-STACK-PODS]
  given: a pod whose policy lets it connect to a named port of some pods
  when: it asks at both addresses of such a pod and of another
  then: only the first answers
  needs: [nodes>=1, dual-stack, network-policies]
  runs_on: [sim, process]

- id: services/policies/a-block-is-of-one-family
  level: must
  source: [UP:NETWORK-POLICIES, UP:DUAL-STACK-PODS]
  given: a pod whose policy lets it connect to all of IPv6
  when: it asks at both addresses of a pod, whose IPv6 address then becomes an exception
  then: it gets an answer by IPv6 alone, and then none
  needs: [nodes>=1, dual-stack, network-policies]
  runs_on: [sim, process]
