// What a pod's spec says about its volumes, as places on the node.
#pragma once

#include <optional>
#include <vector>

#include "reference/kubelet/runtime.h"
#include "reference/kubelet/sources/pod_sources.h"

namespace kp::kubelet {

// The error says what is missing: `persistentvolumeclaim "data" not found`, or that no node can mount such a volume.
Result<VolumePlace> PlaceOf(const api::Value& pod, const api::Value& volume, const PodSources& sources);

// None is larger than what the pod may use of the node's memory. 0: that is not known.
std::vector<MemoryVolume> MemoryVolumesOf(const api::Value& pod, int64_t node_memory = 0);

// Whom its volumes belong to (core/v1 PodSecurityContext, fsGroup).
std::optional<int64_t> GroupOfVolumes(const api::Value& pod);
// A volume whose folder belongs to the group is taken for one that does as a whole (fsGroupChangePolicy).
bool TrustsFolders(const api::Value& pod);

// `hostPath type check failed: /x is not a directory`, as upstream says it.
Status WrongHostPath(const std::string& path, std::string_view type);

// Some container mounts it, or has it as a device.
bool IsMounted(const api::Value& pod, const api::Value& volume);
// No container may take files for a device, or the other way round.
Status CheckUse(const api::Value& pod, const api::Value& volume, const VolumePlace& place);
// A pod that names its node has bypassed the scheduler's check of a PersistentVolume's node affinity.
Status CheckNodeAffinity(const api::Value& pod, const api::Value& volume, const PodSources& sources,
                         const api::Value& node);
// Whether a running pod among `others` mounts the claim of this volume.
bool IsClaimInUse(const api::Value& pod, const api::Value& volume, const std::vector<api::Value>& others);

// Files that are made from the pod's own fields would look different.
bool ShowsOtherFields(const api::Value& old, const api::Value& pod);

// The limit of an emptyDir on disk, which nothing but the kubelet enforces; 0: none.
int64_t WatchedLimit(const api::Value& volume);

}  // namespace kp::kubelet
