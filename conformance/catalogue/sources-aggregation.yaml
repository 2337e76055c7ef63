# Summaries of the sources that api-aggregation.yaml cites, each with its page or source file.
- id: "UP:AGG-01"
  words: Each API group version that the API server serves itself has a local APIService, which is always available.
  page: "https://github.com/kubernetes/kube-aggregator/blob/v0.37.2/pkg/controllers/autoregister/autoregister_controller.go"
- id: "UP:AGG-02"
  words: The Available condition reports whether the extension server responds, and if not, why.
  page: "https://github.com/kubernetes/kube-aggregator/blob/v0.37.2/pkg/controllers/status/remote/remote_available_controller.go (sync)"
- id: "UP:AGG-03"
  words: Requests for the group and version of an APIService are proxied to its Service, with their method, path, query and body.
  page: "https://kubernetes.io/docs/concepts/extend-kubernetes/api-extension/apiserver-aggregation/"
- id: "UP:AGG-04"
  words: The API server authenticates to the extension server with a client certificate, and passes the user in headers.
  page: "https://kubernetes.io/docs/tasks/extend-kubernetes/configure-aggregation-layer/#original-request-username-and-group"
- id: "UP:AGG-05"
  words: kube-system/extension-apiserver-authentication contains the CAs and header names that extension servers need.
  page: "https://kubernetes.io/docs/tasks/extend-kubernetes/configure-aggregation-layer/#kubernetes-apiserver-client-authentication"
- id: "UP:AGG-06"
  words: The extension server's certificate must be valid for NAME.NAMESPACE.svc and signed by caBundle, unless verification is disabled.
  page: "https://kubernetes.io/docs/tasks/extend-kubernetes/configure-aggregation-layer/#contacting-the-extension-apiserver"
- id: "UP:AGG-07"
  words: Discovery and OpenAPI include the groups of all extension servers. A group whose server does not respond is marked as stale.
  page: "https://github.com/kubernetes/kube-aggregator/blob/v0.37.2/pkg/apiserver/handler_discovery.go"
- id: "UP:AGG-08"
  words: Deleting an APIService removes its group. The APIServices of CRDs are recreated automatically.
  page: "https://github.com/kubernetes/kube-aggregator/blob/v0.37.2/pkg/controllers/autoregister/autoregister_controller.go (checkAPIService)"
- id: "UP:AGG-09"
  words: Requests for an unavailable group get 503; other groups are not affected.
  page: "https://github.com/kubernetes/kube-aggregator/blob/v0.37.2/pkg/apiserver/handler_proxy.go (ServeHTTP)"
- id: "UP:AGG-10"
  words: The status of an APIService is a subresource.
  page: "https://kubernetes.io/docs/reference/kubernetes-api/apiregistration/api-service-v1/"
- id: "UP:AGG-11"
  words: groupPriorityMinimum orders the groups, versionPriority the versions of one group; the first is preferred.
  page: "https://kubernetes.io/docs/reference/kubernetes-api/apiregistration/api-service-v1/#APIServiceSpec"
- id: "UP:AGG-12"
  words: Responses from the extension server reach the client unchanged.
  page: "https://github.com/kubernetes/kube-aggregator/blob/v0.37.2/pkg/apiserver/handler_proxy.go (ServeHTTP)"
- id: "AGG:METRICS"
  words: metrics-server provides the metrics.k8s.io API through its own APIService.
  page: "https://kubernetes.io/docs/tasks/debug/debug-cluster/resource-metrics-pipeline/#metrics-api"
