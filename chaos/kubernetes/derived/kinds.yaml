# The kinds that a trial may store: those with a namespace, and those that concern only the objects that name them. The
# others, such as webhooks and roles of the whole cluster, would affect the other trials of a round.
[ConfigMap, ControllerRevision, CronJob, DaemonSet, Deployment, DeviceClass, EndpointSlice, Endpoints,
 HorizontalPodAutoscaler, Ingress, Job, LimitRange, NetworkPolicy, PersistentVolume, PersistentVolumeClaim, Pod,
 PodDisruptionBudget, PodTemplate, PriorityClass, ReplicaSet, ReplicationController, ResourceClaim, ResourceClaimTemplate,
 ResourceQuota, ResourceSlice, Role, RoleBinding, RuntimeClass, Secret, Service, ServiceAccount, StatefulSet, StorageClass,
 VolumeAttributesClass]
