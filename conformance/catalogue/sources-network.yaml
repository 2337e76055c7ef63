# NetworkPolicies and dual-stack networking.
- id: "UP:NETWORK-POLICIES"
  words: Which connections policies allow.
  page: "https://kubernetes.io/docs/concepts/services-networking/network-policies/"
- id: "UP:DUAL-STACK-NODES"
  words: Each node gets a pod CIDR from each cluster CIDR, and has an address of each IP family.
  page: "https://kubernetes.io/docs/concepts/services-networking/dual-stack/"
- id: "UP:DUAL-STACK-PODS"
  words: Pods have an address of each IP family, in the same order as their node.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/kubelet_pods.go#sortPodIPs"
- id: "UP:DUAL-STACK-ENDPOINTS"
  words: A Service has EndpointSlices for each of its IP families. Endpoints contain only the primary family.
  page: "https://github.com/kubernetes/kubernetes/blob/master/staging/src/k8s.io/endpointslice/utils.go#getAddressTypesForService"
- id: "UP:DUAL-STACK-DNS"
  words: IPv6 addresses have AAAA and PTR records.
  page: "https://github.com/kubernetes/dns/blob/master/docs/specification.md"
- id: "UP:DUAL-STACK-PROXY"
  words: A node has proxy rules for each IP family, which route to endpoints of that family.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/proxy/serviceport.go#newBaseServiceInfo"
- id: "UP:NP-03"
  words: Pods that no NetworkPolicy selects are not isolated. Selected pods allow only the traffic that their policies list.
  page: "https://kubernetes.io/docs/concepts/services-networking/network-policies/#the-two-sorts-of-pod-isolation"
- id: "UP:NP-04"
  words: NetworkPolicies are additive. An empty list of rules allows nothing, and an empty rule allows everything.
  page: "https://kubernetes.io/docs/concepts/services-networking/network-policies/#default-policies"
- id: "UP:NP-05"
  words: A peer selects pods by podSelector, namespaceSelector or both.
  page: "https://kubernetes.io/docs/concepts/services-networking/network-policies/#behavior-of-to-and-from-selectors"
- id: "UP:NP-06"
  words: Ports by number, name, range and protocol.
  page: "https://kubernetes.io/docs/concepts/services-networking/network-policies/#targeting-a-range-of-ports"
- id: "UP:NP-07"
  words: Both the source's egress and the target's ingress must allow a connection.
  page: "https://kubernetes.io/docs/concepts/services-networking/network-policies/#the-two-sorts-of-pod-isolation"
- id: "UP:NP-09"
  words: NetworkPolicies apply to the current labels of pods and namespaces.
  page: "https://kubernetes.io/docs/concepts/services-networking/network-policies/#behavior-of-to-and-from-selectors"
- id: "UP:NP-10"
  words: Traffic between a pod and its own node is always allowed.
  page: "https://kubernetes.io/docs/concepts/services-networking/network-policies/"
- id: "UP:NP-08"
  words: Reply traffic of an allowed connection is allowed.
  page: "https://kubernetes.io/docs/concepts/services-networking/network-policies/#the-two-sorts-of-pod-isolation"
- id: "UP:NP-12"
  words: Once a policy is in force, new pods are isolated before they start.
  page: "https://kubernetes.io/docs/concepts/services-networking/network-policies/#pod-lifecycle"
