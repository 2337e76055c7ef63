# Sources for containers, Services and the control plane, in addition to those in sources.yaml.
- id: "CL-01"
  words: A container can have its own restart policy with rules for exit codes; a rule can restart all containers.
  page: "https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#container-restart-rules"
- id: "CL-02"
  words: A control plane with three etcd members survives the loss of any one of them.
  page: "https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#multi-node-etcd-cluster"
- id: "CL-03"
  words: "Responses that are not forwarded from a node have an Audit-Id header: the one of the request, or a new one."
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/endpoints/filters/audit_init.go#WithAuditInit"
- id: "CL-04"
  words: A pod has the overhead of its RuntimeClass, and is scheduled on nodes with that runtime.
  page: "https://kubernetes.io/docs/concepts/containers/runtime-class/#scheduling; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/apis/node/validation/validation.go (ValidateRuntimeClass)"
- id: "CL-05"
  words: "A node's status lists its images with their sizes: the largest 50, or nodeStatusMaxImages of them."
  page: "https://kubernetes.io/docs/reference/config-api/kubelet-config.v1beta1/"
- id: "CL-06"
  words: A node's annotation preferAvoidPods names controllers whose pods should run elsewhere.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidateAvoidPodsInNodeAnnotations"
- id: "CL-07"
  words: Pods have the priority of their PriorityClass; two classes are reserved for the system.
  page: "https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/#priorityclass; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/apis/scheduling/validation/validation.go (ValidatePriorityClass)"
- id: "CL-08"
  words: If a pod fits on no node, lower-priority pods are preempted on a node where that makes room for it.
  page: "https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/#preemption"
- id: "CL-09"
  words: A pod that is bound to a node gets the node's zone and region labels.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#podtopologylabels"
- id: "UP:PREEMPT-TEXT"
  words: The result of the preemption is reported after the reasons why a pod fits on no node.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/preemption/preemption.go#Preempt"
- id: "CL-10"
  words: An HTTP probe follows redirects on the same host. A redirect to another host is a success with a warning.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/probe/http/http.go#RedirectChecker"
- id: "CL-ADMISSION"
  words: "If the named node does not have the resources to accommodate the Pod, the Pod will fail and its reason will indicate why."
  page: "https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#nodename; https://github.com/kubernetes/kubernetes/blob/v1.35.0/pkg/kubelet/lifecycle/predicate.go (Admit)"

# The cloud controller manager.
- id: "RM-1.2-10"
  words: A Service of type LoadBalancer gets an address from the cloud provider, and releases it.
  page: "roadmap 1.2"
- id: "RM-1.5-01"
  words: A separate component, the cloud controller manager, connects the cluster to a cloud provider.
  page: "roadmap 1.5"
- id: "UP:CLOUD-NODE"
  words: New nodes are initialized with information from the cloud provider.
  page: "https://kubernetes.io/docs/concepts/architecture/cloud-controller/#node-controller"
- id: "UP:CLOUD-NODE-LIFECYCLE"
  words: Unresponsive nodes are deleted when their cloud instances no longer exist.
  page: "https://kubernetes.io/docs/concepts/architecture/cloud-controller/#node-controller"
- id: "UP:CLOUD-SERVICE"
  words: Cloud provider load balancers.
  page: "https://kubernetes.io/docs/concepts/architecture/cloud-controller/#service-controller"

- id: "RM-9-01"
  words: "Prometheus scrapes every component."
  page: "roadmap 9"
- id: "UP:METRICS"
  words: "The names and labels of the components' metrics."
  page: "https://github.com/kubernetes/kubernetes/tree/v1.37.0 (pkg/scheduler/metrics, cmd/kubelet/app/server.go, and in staging: apiserver/pkg/endpoints/metrics, component-base/metrics/prometheus)"
- id: "UP:METRICS-ACCESS"
  words: Components delegate the authentication and authorization of metrics requests to the API server.
  page: "https://github.com/kubernetes/kubernetes/tree/v1.37.0 (pkg/kubelet/server/auth.go, and in staging: apiserver/pkg/server/options)"
- id: "UP:COREDNS-METRICS"
  words: "The metrics of CoreDNS."
  page: "https://coredns.io/plugins/metrics"
