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

# The kubelet's handling of devices, pod certificates and volume statistics.
- id: "UP:DEVICE-KUBELET"
  words: Drivers prepare a pod's devices before its sandbox is created, and unprepare them after its containers stop and before its final status.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/kubelet/cm/dra/manager.go#PrepareResources"
- id: "UP:DEVICE-CDI"
  words: CDI files on the node define how a device is exposed to containers.
  page: "https://github.com/cncf-tags/container-device-interface/blob/v1.0.1/SPEC.md"
- id: "UP:DEVICE-HEALTH"
  words: "The status of a container lists its devices, with their health."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/kubelet/cm/dra/manager.go#UpdateAllocatedResourcesStatus"
- id: "UP:TRUST-BUNDLE-FILES"
  words: The kubelet watches ClusterTrustBundles, and rewrites their certificate files when they change.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/kubelet/clustertrustbundle/clustertrustbundle_manager.go"
- id: "UP:POD-CERTIFICATES"
  words: The kubelet requests pod certificates, and renews them at the time that the signer sets. A denial is final.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/kubelet/podcertificate/podcertificatemanager.go#handleProjection"
- id: "UP:VOLUME-STATS"
  words: The kubelet reports the capacity and usage of volumes. For CSI volumes, it queries the driver.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/kubelet/metrics/collectors/volume_stats.go"
- id: "UP:DEVICE-WIPE"
  words: The kubelet deletes a driver's ResourceSlices for its node when the driver has been absent for 30 seconds.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/kubelet/cm/dra/plugin/dra_plugin_manager.go (sync, wipeResourceSlices)"
