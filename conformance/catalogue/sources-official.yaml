# Summaries of the OFFICIAL:* sources: the behaviour that an official conformance test checks, and the page or source
# file where Kubernetes documents or implements it.
- id: "OFFICIAL:PROXY-PORTS"
  words: The API server proxies requests to pods and Services, by port name or number.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/test/e2e/network/proxy.go; https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/pod/strategy.go (ResourceLocation); https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/service/storage/storage.go (ResourceLocation)"
- id: "OFFICIAL:PROXY-METHODS"
  words: Every method is proxied with its path and query. GET and HEAD without a path are redirected to the path with a trailing slash.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/test/e2e/network/proxy.go; https://github.com/kubernetes/apimachinery/blob/v0.37.3/pkg/util/proxy/upgradeaware.go"
- id: "OFFICIAL:PROXY-LINKS"
  words: Links in HTML pages and redirects are rewritten to go through the proxy.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/test/e2e/network/proxy.go; https://github.com/kubernetes/apimachinery/blob/v0.37.3/pkg/util/proxy/transport.go"
- id: "OFFICIAL:REPLICAS-SERVE"
  words: Each pod of a workload is reachable and responds with its own name.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/test/e2e/apps/replica_set.go (testReplicaSetServeImageOrFail); https://github.com/kubernetes/kubernetes/blob/v1.37.3/test/e2e/apps/rc.go (TestReplicationControllerServeImageOrFail)"
- id: "OFFICIAL:HOOKS"
  words: A hook runs a command in its container, or sends a request, to the pod itself or to another host.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/test/e2e/common/node/lifecycle_hook.go; https://github.com/kubernetes/kubernetes/blob/v1.37.3/test/e2e/node/pre_stop.go; https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/lifecycle/handlers.go"
- id: "OFFICIAL:GRPC"
  words: A gRPC probe calls the container's health service, and succeeds if the response is SERVING.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/test/e2e/common/node/container_probe.go; https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/probe/grpc/grpc.go"
- id: "OFFICIAL:HOSTS"
  words: The kubelet manages /etc/hosts, unless the container mounts its own or the pod uses the host network.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/test/e2e/common/node/kubelet_etc_hosts.go; https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kubelet_pods.go (shouldMountHostsFile)"
- id: "OFFICIAL:CSI-INLINE"
  words: A pod can use a CSI driver directly as an inline volume source.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/test/e2e/storage/csi_inline.go; core/v1 CSIVolumeSource"
- id: "OFFICIAL:SHORT-NAMES"
  words: Pods can resolve Service names without the cluster domain, or without the namespace.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/test/e2e/network/dns.go; https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/"
- id: "OFFICIAL:ENDPOINTS-SOON"
  words: A new Service has its endpoints within 20 seconds.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/test/e2e/network/service_latency.go"
- id: "OFFICIAL:LOG-SOCKET"
  words: Logs are read over a WebSocket as binary.k8s.io, base64.binary.k8s.io or without a subprotocol.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/test/e2e/common/node/pods.go; https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/endpoints/handlers/responsewriters/writers.go (StreamObject)"
- id: "OFFICIAL:NO-TABLE"
  words: A resource that cannot be listed cannot be returned as a Table.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/test/e2e/apimachinery/table_conversion.go; https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/endpoints/handlers/rest.go (AllowsMediaTypeTransform)"
- id: "OFFICIAL:PREEMPTION-PATH"
  words: Preemption evicts as few pods as possible, each only once, although their controllers create replacements.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/test/e2e/scheduling/preemption.go"
- id: "OFFICIAL:CSR-PARTS"
  words: The approval and status subresources of a CertificateSigningRequest can be read, patched and updated, including annotations.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/test/e2e/auth/certificates.go; https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/certificates/certificates/strategy.go (csrApprovalStrategy)"
- id: "OFFICIAL:KUBECTL"
  words: kubectl commands display and change objects through ordinary API requests.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/test/e2e/kubectl/kubectl.go; https://kubernetes.io/docs/reference/kubectl/generated/"
- id: "OFFICIAL:TRUST-BUNDLES"
  words: A projected volume has the certificates of ClusterTrustBundles, chosen by name or by signer and labels.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/test/e2e/auth/projected_clustertrustbundle.go; core/v1 ClusterTrustBundleProjection"
- id: "OFFICIAL:POD-CERTIFICATES"
  words: The kubelet generates a key for the pod and requests a certificate for it, with a lifetime of one hour to 91 days.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/test/e2e/auth/projected_podcertificate.go; core/v1 PodCertificateProjection"
