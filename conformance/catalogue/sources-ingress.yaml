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
  page: "https://github.com/kubernetes-sigs/ingress-controller-conformance/tree/master/features"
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
