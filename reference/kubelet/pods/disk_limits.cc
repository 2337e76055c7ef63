#include "reference/kubelet/pods/disk_limits.h"

#include <algorithm>

#include "reference/api/policy/quota_use.h"
#include "reference/api/views/pod.h"
#include "reference/api/views/volume.h"
#include "reference/base/strings.h"
#include "reference/kubelet/pods/hosts_file.h"
#include "reference/kubelet/sources/static_pod.h"
#include "reference/kubelet/volumes/volume_places.h"

namespace kp::kubelet {

using api::ContainerView;
using api::PodView;
using api::Quantity;
using api::Value;
using api::VolumeView;

namespace {

constexpr char kStorage[] = "ephemeral-storage";
constexpr int64_t kLowestCriticalPriority = 2'000'000'000;  // of system-cluster-critical

int64_t UseOf(const std::map<std::string, int64_t>& use, std::string_view name) {
  const auto found = use.find(std::string(name));
  return found == use.end() ? 0 : found->second;
}

std::string ExceededVolume(const PodView& pod, const DiskUse& use) {
  for (VolumeView volume : pod.Volumes()) {
    const int64_t limit = WatchedLimit(volume.value());
    if (limit <= 0 || UseOf(use.volumes, volume.Name()) <= limit) continue;
    return "Usage of EmptyDir volume " + Quote(volume.Name()) + " exceeds the limit " +
           Quote(volume.EmptyDir()["sizeLimit"].AsString()) + ". ";
  }
  return "";
}

}  // namespace

bool IsCriticalPod(const Value& pod) { return IsStatic(pod) || PodView(pod).Priority() >= kLowestCriticalPriority; }

bool HasDiskLimits(const Value& object) {
  const PodView pod(object);
  const auto volumes = pod.Volumes();
  return !IsCriticalPod(object) &&
         (api::PodUse(pod.Spec(), "limits").contains(kStorage) ||
          std::any_of(volumes.begin(), volumes.end(), [](const Value& volume) { return WatchedLimit(volume) > 0; }));
}

DiskParts DiskPartsOf(const Value& object, const std::map<std::string, std::string>& running) {
  const PodView pod(object);
  DiskParts parts{.pod_uid = std::string(pod.Uid()), .containers = running};
  for (VolumeView volume : pod.Volumes()) {
    const bool on_disk = !volume.EmptyDir().is_null() && volume.EmptyDir()["medium"].empty();
    if (on_disk || !volume.ConfigMap().is_null()) parts.volumes.emplace_back(volume.Name());
  }
  parts.volumes.emplace_back(kHostsVolume);
  return parts;
}

std::string ExceededDiskLimit(const Value& object, const DiskUse& use) {
  const PodView pod(object);
  if (std::string volume = ExceededVolume(pod, use); !volume.empty()) return volume;
  int64_t sum = 0;
  for (const auto* part : {&use.volumes, &use.containers}) {
    for (const auto& [name, bytes] : *part) sum += bytes;
  }
  const api::QuotaUse limits = api::PodUse(pod.Spec(), "limits");
  const auto limit = limits.find(kStorage);
  if (limit != limits.end() && Quantity::FromInt(sum) > limit->second) {
    return "Pod ephemeral local storage usage exceeds the total limit of containers " + limit->second.ToString() + ". ";
  }
  for (ContainerView container : pod.Containers()) {
    const Quantity own = Quantity::OrZero(container.Limits()[kStorage]);
    if (own.IsZero() || Quantity::FromInt(UseOf(use.containers, container.Name())) <= own) continue;
    return "Container " + std::string(container.Name()) + " exceeded its local ephemeral storage limit " +
           Quote(own.ToString()) + ". ";
  }
  return "";
}

}  // namespace kp::kubelet
