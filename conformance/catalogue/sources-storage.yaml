# CSI drivers, and the provisioning and attachment of volumes.
- id: "UP:PV-12"
  words: Claims without a class get a default class that is created later.
  page: "https://kubernetes.io/docs/concepts/storage/persistent-volumes/#retroactive-default-storageclass-assignment; https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/volume/persistentvolume/pv_controller.go (assignDefaultStorageClass)"
- id: "UP:PV-14"
  words: How a claim is expanded, and what its status reports during the expansion.
  page: "https://kubernetes.io/docs/concepts/storage/persistent-volumes/#expanding-persistent-volumes-claims; https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/volume/expand/expand_controller.go (syncHandler)"
- id: "UP:PV-ATTACH"
  words: Volumes are attached to the nodes whose pods need them.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/volume/attachdetach/reconciler/reconciler.go (attachDesiredVolumes)"
- id: "UP:PV-ATTACHED"
  words: The status of a node lists the volumes that are attached to it.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/volume/attachdetach/statusupdater/node_status_updater.go"
- id: "UP:PV-ONE-NODE"
  words: Only volumes with ReadOnlyMany or ReadWriteMany are attached to several nodes.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/util/util.go (IsMultiAttachAllowed)"
- id: "UP:PV-DETACH"
  words: A mounted volume is force-detached only after its node has been not ready for six minutes.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/volume/attachdetach/reconciler/reconciler.go (reconcile)"
- id: "UP:PV-OUT-OF-SERVICE"
  words: Nodes with the taint node.kubernetes.io/out-of-service lose their volumes immediately.
  page: "https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/#non-graceful-node-shutdown; https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/volume/attachdetach/reconciler/reconciler.go (hasOutOfServiceTaint)"
- id: "UP:PV-PROVISIONER"
  words: The annotations that external provisioners read on claims and volumes, and the work that is delegated to them.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/volume/persistentvolume/pv_controller.go (provisionClaimOperationExternal, findDeletablePlugin)"
- id: "UP:PV-TOPOLOGY"
  words: allowedTopologies restricts where the volumes of a StorageClass are provisioned.
  page: "https://kubernetes.io/docs/concepts/storage/storage-classes/#allowed-topologies"
- id: "UP:PV-SNAPSHOTS"
  words: Volume snapshots are custom resources, whose CRDs may not be installed.
  page: "https://kubernetes.io/docs/concepts/storage/volume-snapshots/#introduction"
- id: "UP:VAC-PROTECTION"
  words: A VolumeAttributesClass is not removed while a claim or a volume refers to it.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/volume/vacprotection/vac_protection_controller.go"
- id: "UP:CSI-DRIVER-ATTACH"
  words: Volumes of a CSIDriver with attachRequired false are not attached.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/csi/csi_plugin.go (skipAttach)"
- id: "UP:CSI-NODE"
  words: How the kubelet discovers CSI drivers and calls them to mount volumes.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/csi/csi_mounter.go (SetUpAt); https://github.com/container-storage-interface/spec/blob/v1.12.0/spec.md"
- id: "UP:CSI-EPHEMERAL"
  words: A pod can define an inline ephemeral CSI volume.
  page: "https://kubernetes.io/docs/concepts/storage/ephemeral-volumes/#csi-ephemeral-volumes"

# The controllers for StorageVersionMigrations and ServiceCIDRs.
- id: "UP:MIGRATION"
  words: A StorageVersionMigration rewrites all objects of a resource, and then removes old versions from the CRD's storedVersions.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/storageversionmigrator/storageversionmigrator.go#runMigration"
- id: "UP:SERVICE-RANGES"
  words: Cluster IPs are allocated from all ready ServiceCIDRs. A ServiceCIDR is not removed while its addresses are in use.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/servicecidrs/servicecidrs_controller.go#canDeleteCIDR"
