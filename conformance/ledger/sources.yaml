# The texts from which the ledger was generated.
documentation:
  repository: Andygol/k8s-website
  commit: 5a52c384728ecdc487a9faa69326c5432631b8f3
  release: "1.35"
openapi:
  release: "1.37.3"

# Pages below content/en/docs. A `*` also matches slashes.
pages:
  - concepts/*
  - reference/access-authn-authz/*
  - reference/labels-annotations-taints*
  - reference/networking/*
  - reference/node/node-labels
  - reference/node/node-status
  - reference/node/seccomp
  - reference/node/swap-behavior
  - reference/scheduling/config
  - reference/using-api
  - reference/using-api/api-concepts
  - reference/using-api/cel
  - reference/using-api/health-checks
  - reference/using-api/server-side-apply
  - tasks/access-application-cluster/access-cluster-services
  - tasks/access-application-cluster/create-external-load-balancer
  - tasks/administer-cluster/change-default-storage-class
  - tasks/administer-cluster/extended-resource-node
  - tasks/administer-cluster/limit-storage-consumption
  - tasks/administer-cluster/manage-resources/*
  - tasks/administer-cluster/namespaces
  - tasks/administer-cluster/safely-drain-node
  - tasks/administer-cluster/sysctl-cluster
  - tasks/administer-cluster/use-cascading-deletion
  - tasks/configure-pod-container/assign-*-resource*
  - tasks/configure-pod-container/attach-handler-lifecycle-event
  - tasks/configure-pod-container/configure-liveness-readiness-startup-probes
  - tasks/configure-pod-container/configure-pod-configmap
  - tasks/configure-pod-container/configure-service-account
  - tasks/configure-pod-container/extended-resource
  - tasks/configure-pod-container/resize-*
  - tasks/configure-pod-container/security-context
  - tasks/configure-pod-container/share-process-namespace
  - tasks/configure-pod-container/static-pod
  - tasks/debug/debug-application/determine-reason-pod-failure
  - tasks/debug/debug-cluster/audit
  - tasks/debug/debug-cluster/resource-metrics-pipeline
  - tasks/extend-kubernetes/configure-aggregation-layer
  - tasks/extend-kubernetes/custom-resources/*
  - tasks/inject-data-application/*
  - tasks/job/pod-failure-policy
  - tasks/manage-daemon/*-daemon-set
  - tasks/manage-hugepages/*
  - tasks/manage-kubernetes-objects/update-api-object-kubectl-patch
  - tasks/network/customize-hosts-file-for-pods
  - tasks/network/extend-service-ip-ranges
  - tasks/run-application/access-api-from-pod
  - tasks/run-application/configure-pdb
  - tasks/run-application/force-delete-stateful-set-pod
