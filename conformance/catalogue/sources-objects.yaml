# Long-lived tokens, endpoints, images, immutable objects and volume phases.
- id: "UP:SEC-05"
  words: Users can create a Secret to get a token that does not expire. The token belongs to the ServiceAccount that the Secret names, and becomes invalid when either is deleted.
  page: "https://kubernetes.io/docs/concepts/configuration/secret/#serviceaccount-token-secrets; https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/serviceaccount/tokens_controller.go (generateTokenIfNeeded); https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/serviceaccount/legacy.go (legacyValidator.Validate)"
- id: "UP:SA-12"
  words: Deleting a ServiceAccount deletes its token Secrets.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/serviceaccount/tokens_controller.go (TokensController.syncServiceAccount)"
- id: "UP:SEC-09"
  words: A missing image pull Secret is reported, and the image is pulled without it.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kubelet_pods.go (getPullSecretsForPod)"
- id: "UP:CM-09"
  words: The kubelet does not watch immutable objects, so a pod keeps the content that it first received.
  page: "https://kubernetes.io/docs/concepts/configuration/configmap/#configmap-immutable; https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/util/manager/watch_based_manager.go (objectCache.Get)"
- id: "UP:EPS-11"
  words: Endpoints record the time of the change that triggered their last update.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/endpointslice/util/trigger_time_tracker.go (ComputeEndpointLastChangeTriggerTime)"
- id: "UP:EP-02"
  words: An Endpoints object holds at most 1000 addresses.
  page: "https://kubernetes.io/docs/concepts/services-networking/service/#over-capacity-endpoints; https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/endpoint/endpoints_controller.go (truncateEndpoints)"
- id: "UP:PV-11"
  words: A claim whose volume no longer exists has the phase Lost.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/volume/persistentvolume/pv_controller.go (syncBoundClaim)"
- id: "UP:PV-19"
  words: The time of a volume's last phase transition.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/persistentvolume/strategy.go (persistentvolumeStatusStrategy.PrepareForUpdate)"
- id: "UP:PV-06"
  words: "A claim can name its volume, and a volume its claim."
  page: "https://kubernetes.io/docs/concepts/storage/persistent-volumes/#reserving-a-persistentvolume"
- id: "UP:PV-15"
  words: StorageClasses are immutable.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/storage/validation/validation.go (ValidateStorageClassUpdate)"
- id: "UP:PV-16"
  words: The data sources from which a claim can be populated.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go (validateDataSource, validateDataSourceRef)"
- id: "UP:PV-21"
  words: "Files of a volume belong to the pod's fsGroup."
  page: "https://kubernetes.io/docs/tasks/configure-pod-container/security-context/#configure-volume-permission-and-ownership-change-policy-for-pods"
- id: "UP:PV-22"
  words: PersistentVolumes, PersistentVolumeClaims and the CSI objects support all verbs.
  page: "https://kubernetes.io/docs/reference/kubernetes-api/storage/"
- id: "UP:EV-04"
  words: "An Event is kept for an hour after its last change."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controlplane/apiserver/options/options.go (NewOptions)"
- id: "UP:EV-06"
  words: "Only the series of an Event can change."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/events.go (ValidateEventUpdate)"
- id: "UP:EV-07"
  words: Repeated Events are aggregated into one Event with a count.
  page: "https://github.com/kubernetes/client-go/blob/v0.37.0/tools/record/events_cache.go (EventCorrelator)"
- id: "UP:HPA-07"
  words: Unready pods are assumed to be idle when scaling up. Pods without metrics are assumed to be idle when scaling up, and busy when scaling down.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/podautoscaler/replica_calculator.go (GetResourceReplicas)"
- id: "UP:RBAC-09"
  words: "The group system:masters may do everything without a role."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubeapiserver/authorizer/reload.go (newForConfig)"
- id: "UP:SEC-11"
  words: managedFields contains field names, but no Secret values.
  page: "https://kubernetes.io/docs/reference/using-api/server-side-apply/#field-management"
- id: "UP:EV-10"
  words: Events are not rate-limited by default (the EventRateLimit plugin is off), and components record them asynchronously.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubeapiserver/options/plugins.go (DefaultOffAdmissionPlugins)"
