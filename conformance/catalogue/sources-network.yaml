# What NetworkPolicies do to connections.
- id: "UP:NETWORK-POLICIES"
  words: Which connections policies allow.
  page: "https://kubernetes.io/docs/concepts/services-networking/network-policies/"
- id: "UP:DUAL-STACK-NODES"
  words: Nodes get a pod subnet of each range of the cluster, and have an address of each family.
  page: "https://kubernetes.io/docs/concepts/services-networking/dual-stack/"
- id: "UP:DUAL-STACK-PODS"
  words: Pods have an address of each family, in the order of their node.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/kubelet_pods.go#sortPodIPs"
- id: "UP:DUAL-STACK-ENDPOINTS"
  words: Each family of a Service has its EndpointSlices. Endpoints have the first family.
  page: "https://github.com/kubernetes/kubernetes/blob/master/staging/src/k8s.io/endpointslice/utils.go#getAddressTypesForService"
- id: "UP:DUAL-STACK-DNS"
  words: Addresses of IPv6 have AAAA and PTR records.
  page: "https://github.com/kubernetes/dns/blob/master/docs/specification.md"
- id: "UP:DUAL-STACK-PROXY"
  words: A node has rules for each family, which lead to endpoints of the same family.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/proxy/serviceport.go#newBaseServiceInfo"
- id: "UP:NP-03"
  words: Pods that no policy selects are open; the others allow what their policies list.
  page: "https://kubernetes.io/docs/concepts/services-networking/network-policies/#the-two-sorts-of-pod-isolation"
- id: "UP:NP-04"
  words: Policies add up. An empty list of rules allows nothing, an empty rule everything.
  page: "https://kubernetes.io/docs/concepts/services-networking/network-policies/#default-policies"
- id: "UP:NP-05"
  words: Which pods a peer is, by podSelector, namespaceSelector or both.
  page: "https://kubernetes.io/docs/concepts/services-networking/network-policies/#behavior-of-to-and-from-selectors"
- id: "UP:NP-06"
  words: Ports by number, name, range and protocol.
  page: "https://kubernetes.io/docs/concepts/services-networking/network-policies/#targeting-a-range-of-ports"
- id: "UP:NP-07"
  words: Both the source's egress and the target's ingress must allow a connection.
  page: "https://kubernetes.io/docs/concepts/services-networking/network-policies/#the-two-sorts-of-pod-isolation"
- id: "UP:NP-09"
  words: Labels of pods and namespaces decide, as they are now.
  page: "https://kubernetes.io/docs/concepts/services-networking/network-policies/#behavior-of-to-and-from-selectors"
- id: "UP:NP-10"
  words: A pod and its own node are not kept apart.
  page: "https://kubernetes.io/docs/concepts/services-networking/network-policies/"
- id: "UP:NP-08"
  words: Replies to allowed connections pass.
  page: "https://kubernetes.io/docs/concepts/services-networking/network-policies/#the-two-sorts-of-pod-isolation"
- id: "UP:NP-12"
  words: Once a policy is in force, new pods are isolated before they start.
  page: "https://kubernetes.io/docs/concepts/services-networking/network-policies/#pod-lifecycle"
