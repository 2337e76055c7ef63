// How many volumes of a storage driver a node can have.
//
// Source: kubernetes pkg/scheduler/framework/plugins/nodevolumelimits.
#include <algorithm>
#include <set>

#include "reference/api/views/storage.h"
#include "reference/scheduler/pod_claims.h"
#include "reference/scheduler/profile.h"

namespace kp::scheduler {
namespace {

using api::Value;

struct DriverVolume {
  std::string driver;
  std::string handle;
  auto operator<=>(const DriverVolume&) const = default;  // NOLINT: no pointer is compared
};

// Volumes of storage drivers that the pod has, or is going to have.
std::set<DriverVolume> VolumesOf(const PodInfo& pod, const Copies& copies) {
  std::set<DriverVolume> volumes;
  for (const std::string& name : pod.claims) {
    const Value& claim = ClaimCalled(name, pod, copies);
    if (claim.is_null()) continue;
    const Value& volume = Find(*copies.volumes, claim["spec"]["volumeName"].AsString());
    const Value& storage_class = Find(*copies.classes, api::StorageClassNameOf(claim).AsString());
    if (!volume.is_null()) {
      const Value& csi = volume["spec"]["csi"];
      if (!csi.is_null()) volumes.insert({csi["driver"].str(), csi["volumeHandle"].str()});
    } else if (!storage_class.is_null()) {
      volumes.insert({storage_class["provisioner"].str(), "of claim " + pod.ns + "/" + name});
    }
  }
  return volumes;
}

class LimitsFilter : public FilterState {
 public:
  LimitsFilter(std::set<DriverVolume> volumes, const ClusterState& cluster)
      : volumes_(std::move(volumes)), cluster_(cluster) {}

  std::vector<std::string> Filter(const NodeInfo& node) const override {
    const Copies& copies = cluster_.copies();
    const auto drivers = Find(*copies.node_drivers, node.name)["spec"]["drivers"].items();
    for (const DriverVolume& volume : volumes_) {
      const auto installed = std::ranges::find_if(
          drivers, [&](const Value& driver) { return driver["name"].AsString() == volume.driver; });
      const Value& wish = Find(*copies.drivers, volume.driver)["spec"]["preventPodSchedulingIfMissing"];
      if (installed == drivers.end() && wish.AsBool()) {
        return {volume.driver + " CSI driver is not installed on the node"};
      }
    }
    for (const Value& driver : drivers) {
      const Value& limit = driver["allocatable"]["count"];
      if (!limit.is_null() && Exceeds(node, driver["name"].AsString(), limit.AsInt())) {
        return {"node(s) exceed max volume count"};
      }
    }
    return {};
  }
  bool IsResolvable(const NodeInfo&) const override { return true; }

 private:
  bool Exceeds(const NodeInfo& node, std::string_view driver, int64_t limit) const {
    const auto is_other = [&](const DriverVolume& volume) { return volume.driver != driver; };
    std::set<DriverVolume> wanted = volumes_;
    std::erase_if(wanted, is_other);
    if (wanted.empty()) return false;
    std::set<DriverVolume> there;
    for (const auto& pod : node.pods) there.merge(VolumesOf(*pod, cluster_.copies()));
    for (const Value& attachment : cluster_.AttachmentsTo(node.name)) {
      const Value& volume =
          Find(*cluster_.copies().volumes, attachment["spec"]["source"]["persistentVolumeName"].AsString());
      const Value& csi = volume["spec"]["csi"];
      if (!csi.is_null()) there.insert({attachment["spec"]["attacher"].str(), csi["volumeHandle"].str()});
    }
    std::erase_if(there, is_other);
    const size_t used = there.size();
    there.merge(wanted);
    return there.size() > used && std::cmp_greater(there.size(), limit);
  }

  std::set<DriverVolume> volumes_;
  const ClusterState& cluster_;
};

class NodeVolumeLimits : public Plugin {
 public:
  std::string_view name() const override { return "NodeVolumeLimits"; }
  std::unique_ptr<FilterState> PrepareFilter(const PodInfo& pod, const ClusterState& cluster) const override {
    if (pod.claims.empty()) return nullptr;
    std::set<DriverVolume> volumes = VolumesOf(pod, cluster.copies());
    if (volumes.empty()) return nullptr;
    return std::make_unique<LimitsFilter>(std::move(volumes), cluster);
  }
  bool MayHelp(const PodInfo&, const Change& change) const override {
    if (change.kind != Change::Kind::kPod) return change.kind == Change::Kind::kStorage;
    return change.now.is_null() && !PodInfo(change.old).claims.empty();
  }
};

}  // namespace

Result<std::unique_ptr<Plugin>> MakeNodeVolumeLimits(const Value&) { return Made<NodeVolumeLimits>(); }

}  // namespace kp::scheduler
