# Dynamic Resource Allocation: the scheduler plugin, the allocator and the ResourceClaim controller.
- id: "UP:DEVICE-PLUGIN"
  words: A pod is scheduled to a node where its ResourceClaims are or can be allocated. The claims are updated before the pod is bound.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/scheduler/framework/plugins/dynamicresources/dynamicresources.go#Filter"
- id: "UP:DEVICE-ALLOCATOR"
  words: Which devices satisfy the requests and constraints of ResourceClaims.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/dynamic-resource-allocation/structured/internal/stable/allocator_stable.go#Allocate"
- id: "UP:DEVICE-CLAIMS"
  words: ResourceClaims are created from templates, and released when their pods no longer need them.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/resourceclaim/controller.go#syncClaim"
- id: "UP:DEVICE-CONDITIONS"
  words: Device selectors are CEL expressions over a device's driver, attributes and capacity.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/dynamic-resource-allocation/cel/compile.go#CompileCELExpression"
- id: "UP:DEVICE-TAINT-RULES"
  words: A pod is evicted if one of its allocated devices has a NoExecute taint that its claim does not tolerate.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/devicetainteviction/device_taint_eviction.go#claimEvictionTime"
