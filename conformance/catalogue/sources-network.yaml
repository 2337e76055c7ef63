# NetworkPolicies and dual-stack networking.
- id: "UP:NETWORK-POLICIES"
  words: Which connections policies allow.
  page: "https://kubernetes.io/docs/concepts/services-networking/network-policies/"
- id: "UP:DUAL-STACK-NODES"
  words: Each node gets a pod CIDR from each cluster CIDR, and has an address of each IP family.
  page: "https://kubernetes.io/docs/concepts/services-networking/dual-stack/"
- id: "UP:DUAL-STACK-PODS"
  words: Pods have an address of each IP family, in the same order as their node.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kubelet_pods.go#sortPodIPs"
- id: "UP:DUAL-STACK-ENDPOINTS"
  words: A Service has EndpointSlices for each of its IP families. Endpoints contain only the primary family.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/endpointslice/utils.go#getAddressTypesForService"
- id: "UP:DUAL-STACK-DNS"
  words: IPv6 addresses have AAAA and PTR records.
  page: "https://github.com/kubernetes/dns/blob/1.26.7/docs/specification.md"
- id: "UP:DUAL-STACK-PROXY"
  words: A node has proxy rules for each IP family, which route to endpoints of that family.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/proxy/serviceport.go#newBaseServiceInfo"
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

# Request routing by Ingresses and the Gateway API.
- id: "UP:ING-04"
  words: An Ingress without a class and without the class annotation gets the default class when it is created. If it has both, they must agree.
  page: "https://kubernetes.io/docs/concepts/services-networking/ingress/#default-ingress-class; https://github.com/kubernetes/kubernetes/blob/v1.37.0/plugin/pkg/admission/network/defaultingressclass/admission.go"
- id: "UP:ING-05"
  words: If there are several default IngressClasses, the newest is used. The documentation says that the Ingress is rejected.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/plugin/pkg/admission/network/defaultingressclass/admission.go"
- id: "UP:ING-09"
  words: How each pathType matches, and which of several matching paths takes precedence.
  page: "https://kubernetes.io/docs/concepts/services-networking/ingress/#path-types"
- id: "UP:ING-10"
  words: How hosts and wildcards match, and which requests go to the default backend.
  page: "https://kubernetes.io/docs/concepts/services-networking/ingress/#hostname-wildcards"
- id: "UP:ING-11"
  words: TLS terminates at the Ingress, with the certificate from the Secret for the host name that the client requests.
  page: "https://kubernetes.io/docs/concepts/services-networking/ingress/#tls"
- id: "UP:INGRESS"
  words: What an Ingress controller does with the fields of an Ingress.
  page: "https://kubernetes.io/docs/concepts/services-networking/ingress/"
- id: "UP:INGRESS-CONFORMANCE"
  words: The behavior that the SIG Network conformance scenarios expect of every Ingress controller.
  page: "https://github.com/kubernetes-sigs/ingress-controller-conformance/tree/f91a7996369a1b76e5e058f78da2285026178b59/features"
- id: "RFC-9113-COOKIES"
  words: The cookie headers of an HTTP/2 request are concatenated before it is forwarded over HTTP/1.1.
  page: "https://www.rfc-editor.org/rfc/rfc9113#section-8.2.3"
- id: "RM-1.2-12"
  words: An Ingress controller provides external HTTP and HTTPS access according to Ingress rules.
  page: "roadmap 1.2"
- id: "RM-2.3-09"
  words: An Ingress controller balances requests over the pods of a Service.
  page: "roadmap 2.3"
- id: "RM-2.5-01"
  words: One address routes by host and path, with TLS from a Secret, a default backend and classes.
  page: "roadmap 2.5"
- id: "UP:GATEWAY-API-CLASS"
  words: A GatewayClass names its controller, which reports whether it accepts the class.
  page: "https://github.com/kubernetes-sigs/gateway-api/blob/v1.6.3/apis/v1/gatewayclass_types.go"
- id: "UP:GATEWAY-API-GATEWAY"
  words: The addresses and listeners of a Gateway, the routes that they allow, and their conditions.
  page: "https://github.com/kubernetes-sigs/gateway-api/blob/v1.6.3/apis/v1/gateway_types.go"
- id: "UP:GATEWAY-API-HTTPROUTE"
  words: How an HTTPRoute attaches to listeners, matches and modifies requests, and splits them among backends.
  page: "https://github.com/kubernetes-sigs/gateway-api/blob/v1.6.3/apis/v1/httproute_types.go"
- id: "UP:GATEWAY-API-GRANT"
  words: A reference into another namespace needs a ReferenceGrant there.
  page: "https://github.com/kubernetes-sigs/gateway-api/blob/v1.6.3/apis/v1/referencegrant_types.go"

- id: "RM-2.3-04"
  words: The address of a load balancer routes to pods, with traffic policies, source ranges and health checks.
  page: "roadmap 2.3"
- id: "RM-2.4-01"
  words: Load balancers have several algorithms.
  page: "roadmap 2.4"
- id: "UP:SVC-23"
  words: External IPs route to pods, and the address of a load balancer has an ipMode.
  page: "https://kubernetes.io/docs/concepts/services-networking/service/#load-balancer-ip-mode"
- id: "UP:SVC-26"
  words: A Service with a load balancer has a finalizer.
  page: "https://kubernetes.io/docs/tasks/access-application-cluster/create-external-load-balancer/#garbage-collecting-load-balancers"
- id: "UP:HEALTH-CHECK-PORT"
  words: The health check node port reports how many ready endpoints a node has.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/proxy/healthcheck/service_health.go"
