# Storage classes, drivers, and how volumes come to nodes.
- name: attachment-outlives-its-pod
  breaks: volumes stay attached when their pods are gone
  by: [storage/attachment/lasts-as-long-as-a-pod-needs-it]
  in: reference/controllers/attach_detach.cc
  function: void Detach(const ClusterView& view
  insert: return;
- name: attachment-is-for-any-node
  breaks: a ReadWriteOnce volume is attached to a second node while the first has it
  by: [storage/attachment/is-for-one-node-at-a-time]
  in: reference/controllers/attach_detach.cc
  replace: bool is_free = is_shared || attachments.empty();
  with: bool is_free = true;
- name: attachment-of-shared-volume-is-single
  breaks: a ReadWriteMany volume is attached to one node only
  by: [storage/attachment/of-a-shared-volume-is-for-many-nodes]
  in: reference/api/policy/volume_attachment.cc
  replace: mode.AsString() == "ReadWriteMany" || mode.AsString() == "ReadOnlyMany"
  with: mode.AsString() == "ReadOnlyMany"
- name: attachment-ignores-the-driver
  breaks: volumes are attached although their driver says that it needs none
  by: [storage/attachment/is-not-made-for-drivers-that-need-none]
  in: reference/controllers/attach_detach.cc
  replace: driver != client::kLocalStorage && api::CsiDriverView(view.Get(kCSIDrivers, driver)).AttachRequired()
  with: driver != client::kLocalStorage
- name: attachment-ends-under-a-mount
  breaks: a volume is detached while the node has it mounted
  by: [storage/attachment/stays-while-the-node-has-the-volume-mounted]
  in: reference/controllers/attach_detach.cc
  function: bool IsMounted(const NodeView& node
  insert: return false;
- name: attachment-stays-on-dead-nodes
  breaks: a volume is taken from a node that is not ready after an hour only
  by: [storage/attachment/is-taken-from-a-dead-node-after-six-minutes]
  in: reference/controllers/attach_detach.cc
  replace: const Duration waited = view.steady() - since->second;
  with: const Duration waited = (view.steady() - since->second) / 10;
- name: attachment-stays-on-nodes-out-of-service
  breaks: the taint for nodes out of service does not free their volumes
  by: [storage/attachment/is-taken-from-a-node-out-of-service]
  in: reference/controllers/attach_detach.cc
  function: bool IsOutOfService(const NodeView& node)
  insert: return false;
- name: claim-does-not-grow
  breaks: the size of a claim stays as it is when its volume has grown
  by: [storage/claim/grows-with-its-volume]
  in: reference/api/policy/claim_growth.cc
  replace: .With({"capacity", "storage"}, size)
- name: claim-grows-in-any-class
  breaks: claims may request more storage although their class forbids it
  by: [storage/claim/grows-only-where-its-class-allows-it]
  in: reference/apiserver/kinds/core/persistent_volume_claim.cc
  replace: if (Asked(object) <= Asked(old)) return object;
  with: return object;
- name: claim-has-the-size-of-its-volume
  breaks: a claim has its new size before its file system has grown
  by: [storage/claim/waits-for-whoever-lets-its-volume-grow]
  in: reference/controllers/volume_binder.cc
  replace: const bool was_bound = claim.Phase() == "Bound" && !before["capacity"].empty();
  with: const bool was_bound = false;
- name: claim-misses-a-later-default-class
  breaks: claims without a class do not get one that becomes the default later
  by: [storage/claim/gets-a-default-class-that-comes-later, properties/storage/default-classes]
  in: reference/controllers/volume_binder.cc
  replace: if (!name.empty()) return UpdateClaim(claim.object().With({"spec", "storageClassName"}, name), plan);
- name: claim-does-not-name-its-provisioner
  breaks: external provisioners do not find the claims that are theirs
  by: [storage/claim/names-who-is-to-make-its-volume, storage/driver/volume-comes-and-goes-with-its-claim]
  in: reference/controllers/volume_binder.cc
  replace: if (claim.Annotation(kProvisioner) != provisioner)
  with: if (false)
- name: volume-of-a-driver-fails-to-be-deleted
  breaks: a released volume of a driver fails at once, instead of waiting for its provisioner
  by: [storage/volume/is-deleted-by-whoever-made-it]
  in: reference/controllers/volume_binder.cc
  function: bool IsDeletedByItsMaker(
  insert: return false;
- name: volume-lies-anywhere
  breaks: allowedTopologies is ignored when a volume is made before its pod exists
  by: [storage/volume/lies-where-its-class-allows-it]
  in: reference/controllers/storage/local_provisioner.cc
  function: bool IsAllowed(
  insert: return true;
- name: attributes-class-goes-while-it-is-named
  breaks: a VolumeAttributesClass can be deleted while claims name it
  by: [storage/attributes/class-stays-while-a-claim-names-it]
  in: reference/controllers/attributes_class_protection.cc
  function: static bool IsNamed(
  insert: return false;
- name: kubelet-does-not-unmount-for-drivers
  breaks: a node goes on using the volume of a driver after its pod
  by: [storage/driver/volume-comes-and-goes-with-its-claim]
  in: reference/kubelet/csi/csi_mounts.cc
  function: void CsiMounts::Unmount(
  insert: return;
- name: kubelet-shows-an-empty-volume
  breaks: the driver is not asked to publish a volume to the pod
  by: [storage/driver/volume-keeps-files-from-pod-to-pod]
  in: reference/kubelet/csi/csi_mount.cc
  function: void CsiMount::Publish()
  insert: return End(Status::Ok());
- name: kubelet-leaves-file-systems-small
  breaks: the file system of a volume that has grown stays as it was
  by: [storage/driver/file-system-grows-while-a-pod-uses-it]
  in: reference/kubelet/csi/csi_growth.cc
  function: void CsiGrowth::Look()
  insert: return;
- name: kubelet-attaches-volumes-of-pods
  breaks: the kubelet waits until a volume is attached that is a part of its pod
  by: [storage/driver/volume-may-be-a-part-of-its-pod]
  in: reference/kubelet/csi/csi_mount.cc
  replace: '!request_.IsPersistent() || !api::CsiDriverView(about_).AttachRequired()'
  with: '!api::CsiDriverView(about_).AttachRequired()'

- name: sub-path-may-leave-its-volume
  breaks: a subPath that is a link out of its volume is not refused
  by: [pods/volumes/sub-paths-follow-only-links-inside]
  in: reference/kubelet/volumes/sub_path.cc
  replace: walk.volume = walk.at;

- name: sub-path-follows-no-links
  breaks: a subPath that is a link inside its volume is refused
  by: [pods/volumes/sub-paths-follow-only-links-inside]
  in: reference/kubelet/volumes/sub_path.cc
  replace: '++links > kMostSubPathLinks'
  with: '++links > 0'

- name: kubelet-ignores-volume-affinity
  breaks: a volume is mounted on a node that its node affinity excludes
  by: [storage/volume/is-not-mounted-on-another-node]
  in: reference/kubelet/runner/pod_volumes.cc
  replace: '!is_set_up_ && !sources.claims.empty()'
  with: 'false'

- name: local-volume-ignores-fs-group
  breaks: a local volume does not get the fsGroup of its pod
  by: [storage/volume/local-gets-the-group-of-its-first-writer]
  in: reference/kubelet/volumes/volume_places.cc
  replace: 'local && !place.device && !place.read_only'
  with: 'false'

- name: read-only-local-volume-gets-fs-group
  breaks: a pod changes the group of a local volume that it mounts read-only
  by: [storage/volume/local-gets-the-group-of-its-first-writer]
  in: reference/kubelet/volumes/volume_places.cc
  replace: '&& !place.read_only'

- name: host-path-gets-fs-group
  breaks: the fsGroup of a pod changes the files of a hostPath volume
  by: [storage/volume/local-gets-the-group-of-its-first-writer]
  in: reference/kubelet/runner/pod_volumes.cc
  replace: 'place.kind != VolumePlace::Kind::kHost'
  with: 'true'

- name: second-pod-takes-a-local-volume
  breaks: a second pod changes the group of a local volume that is in use
  by: [storage/volume/local-gets-the-group-of-its-first-writer]
  in: reference/kubelet/volumes/volume_places.cc
  replace: 'api::ClaimOf(other, each) == claim'
  with: 'claim.empty()'

- name: scheduler-frees-the-node-during-volume-binding
  breaks: a pod loses its node while its volumes are being bound there
  by: [scheduling/volumes/keep-the-node-while-they-are-bound]
  in: reference/scheduler/scheduler_events.cc
  replace: has_failed || HasAllVolumes(*pod, cluster_.copies())
  with: 'true'
