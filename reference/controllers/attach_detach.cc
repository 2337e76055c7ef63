// Has the volumes of storage drivers attached to the nodes where pods need them, and detached when the pods and the
// node are done with them. A VolumeAttachment stands for each; the driver's attacher does the work.
//
// A volume must not be taken from a node that is about to mount it. So both sides write before they read: the node
// lists a volume in volumesInUse and then looks whether volumesAttached has it; this controller takes it out of
// volumesAttached and then looks whether it is in volumesInUse.
//
// Source: kubernetes pkg/controller/volume/attachdetach.
#include <algorithm>
#include <map>
#include <set>

#include "reference/api/policy/volume_attachment.h"
#include "reference/api/policy/volume_claim.h"
#include "reference/api/views/node.h"
#include "reference/api/views/pod.h"
#include "reference/api/views/storage.h"
#include "reference/api/views/storage_driver.h"
#include "reference/base/strings.h"
#include "reference/client/local_storage.h"
#include "reference/client/resources.h"
#include "reference/controllers/all.h"

namespace kp::controllers {
namespace {

using api::NodeView;
using api::Obj;
using api::PodView;
using api::Value;
using api::VolumeAttachmentView;
using client::kCSIDrivers;
using client::kNodes;
using client::kPersistentVolumeClaims;
using client::kPersistentVolumes;
using client::kPods;
using client::kVolumeAttachments;
using VolumeView = api::PersistentVolumeView;
using Attachments = std::vector<VolumeAttachmentView>;

// A node that is not ready may still write to its volumes. After this time it is taken for dead.
constexpr Duration kLongestUnmount = 6min;
// Of the keys that stand for nodes. No volume has a name with a slash.
constexpr std::string_view kNodeKey = "node/";

std::string NodeKey(std::string_view node) { return std::string(kNodeKey) + std::string(node); }

std::string OnNode(const VolumeView& volume) { return api::NameOnNode(volume.CsiDriver(), volume.CsiVolumeHandle()); }

bool Names(const Value& list, const std::string& volume) {
  return std::ranges::any_of(list.items(), [&](const Value& entry) {
    return (entry.is_object() ? entry["name"] : entry).AsString() == volume;
  });
}

bool IsMounted(const NodeView& node, const VolumeView& volume) {
  return Names(node.NodeStatus()["volumesInUse"], OnNode(volume));
}

// An administrator says by a taint that the node is shut down: nothing there can write any more.
bool IsOutOfService(const NodeView& node) {
  return std::ranges::any_of(
      node.Taints(), [](const api::TaintView& taint) { return taint.Key() == "node.kubernetes.io/out-of-service"; });
}

bool IsAttachable(const ClusterView& view, const VolumeView& volume) {
  const std::string_view driver = volume.CsiDriver();
  return !driver.empty() && driver != client::kLocalStorage &&
         api::CsiDriverView(view.Get(kCSIDrivers, driver)).AttachRequired();
}

// The pods that need the volume, by their nodes.
using Users = std::map<std::string, std::vector<PodView>, std::less<>>;

Users UsersOf(const ClusterView& view, const VolumeView& volume) {
  Users users;
  if (!IsAttachable(view, volume)) return users;
  const auto reference = api::ClaimReference::Of(volume.ClaimRef());
  const api::PersistentVolumeClaimView claim(view.Get(kPersistentVolumeClaims, reference.ns, reference.name));
  if (claim.Uid() != reference.uid || claim.VolumeName() != volume.Name()) return users;
  for (const PodView& pod : view.List<PodView>(kPods, reference.ns)) {
    if (pod.HasEnded() || pod.NodeName().empty()) continue;
    const bool uses = std::ranges::any_of(
        pod.Volumes(), [&](const Value& each) { return api::ClaimOf(pod.object(), each) == reference.name; });
    if (uses) users[std::string(pod.NodeName())].push_back(pod);
  }
  return users;
}

Attachments AttachmentsOf(const ClusterView& view, std::string_view volume) {
  Attachments list = view.List<VolumeAttachmentView>(kVolumeAttachments, "");
  std::erase_if(list, [&](const VolumeAttachmentView& each) { return each.VolumeName() != volume; });
  return list;
}

Write Attach(const VolumeView& volume, const std::string& node) {
  const Value spec = Obj({{"attacher", volume.CsiDriver()},
                          {"source", Obj({{"persistentVolumeName", volume.Name()}})},
                          {"nodeName", node}});
  const std::string name = api::NameOfAttachment(volume.CsiVolumeHandle(), volume.CsiDriver(), node);
  return Write::Create({kVolumeAttachments, "", "", ""}, Obj({{"apiVersion", "storage.k8s.io/v1"},
                                                              {"kind", "VolumeAttachment"},
                                                              {"metadata", Obj({{"name", name}})},
                                                              {"spec", spec}}));
}

void Tell(const std::vector<PodView>& pods, const char* type, const char* reason, const std::string& message,
          Plan& plan) {
  for (const PodView& pod : pods) plan.Record(pod.object(), type, reason, message);
}

// Who keeps a pod of `ns` from its volume. Names of other namespaces are not its business.
std::string WhoHasIt(const Users& users, const std::string& but, std::string_view ns) {
  std::vector<std::string> names;
  size_t others = 0;
  for (const auto& [node, pods] : users) {
    if (node == but) continue;
    for (const PodView& pod : pods) {
      if (pod.Namespace() == ns) names.emplace_back(pod.Name());
      others += pod.Namespace() == ns ? 0 : 1;
    }
  }
  if (names.empty() && others == 0) {
    return "Volume is already exclusively attached to one node, waiting on detach before it can be attached to "
           "another node";
  }
  const std::string elsewhere = std::to_string(others) + " pod(s) in different namespaces";
  if (names.empty()) return "Volume is already used by " + elsewhere;
  return "Volume is already used by pod(s) " + Join(names, ", ") + (others > 0 ? " and " + elsewhere : "");
}

// Keys are the names of volumes, and "node/NAME".
class AttachDetachController : public Controller {
 public:
  std::string_view name() const override { return "persistentvolume-attach-detach"; }

  std::vector<Watch> watches() const override {
    return {{kPersistentVolumes, WakeItself},
            {kPersistentVolumeClaims, WakeVolumeOfClaim},
            {kPods, WakeVolumesOfPod},
            {kNodes, WakeVolumesOnNode},
            {kVolumeAttachments, WakeOfAttachment},
            {kCSIDrivers, WakeVolumesOfDriver}};
  }

  Plan Reconcile(const ClusterView& view, const std::string& key, WallTime) const override {
    Plan plan;
    if (key.starts_with(kNodeKey)) {
      ReportAttached(view, NodeView(view.Get(kNodes, key.substr(kNodeKey.size()))), plan);
      return plan;
    }
    const VolumeView volume(view.Get(kPersistentVolumes, key));
    // Attachments of one that is gone are somebody else's.
    if (volume.IsAbsent()) return plan;
    const Users users = UsersOf(view, volume);
    const Attachments attachments = AttachmentsOf(view, key);
    for (const VolumeAttachmentView& attachment : attachments) {
      const auto needed = users.find(attachment.NodeName());
      if (needed != users.end()) TellOfResult(volume, attachment, needed->second, plan);
      if (needed != users.end() || attachment.IsBeingDeleted()) {
        unneeded_since_.erase(std::string(attachment.Uid()));
      } else {
        Detach(view, volume, attachment, plan);
      }
    }
    if (!volume.IsBeingDeleted()) AttachMissing(volume, users, attachments, plan);
    return plan;
  }

 private:
  // What the node may mount.
  static void ReportAttached(const ClusterView& view, const NodeView& node, Plan& plan) {
    if (node.IsAbsent()) return;
    std::vector<Value> list;
    for (const auto& attachment : view.List<VolumeAttachmentView>(kVolumeAttachments, "")) {
      if (attachment.NodeName() != node.Name() || !attachment.IsAttached() || attachment.IsBeingDeleted()) continue;
      const VolumeView volume(view.Get(kPersistentVolumes, attachment.VolumeName()));
      if (UsersOf(view, volume).contains(node.Name()))
        list.push_back(Obj({{"name", OnNode(volume)}, {"devicePath", ""}}));
    }
    const Value attached = Value::Array(std::move(list));
    const Value& before = node.NodeStatus()["volumesAttached"];
    if (attached == before || (attached.empty() && before.empty())) return;
    plan.writes.push_back(Write::Patch(client::RefTo(kNodes, node.object(), "status"), client::PatchType::kMerge,
                                       Obj({{"status", Obj({{"volumesAttached", attached}})}})));
  }

  // Once the node has unmounted it, or cannot any more.
  void Detach(const ClusterView& view, const VolumeView& volume, const VolumeAttachmentView& attachment,
              Plan& plan) const {
    const NodeView node(view.Get(kNodes, attachment.NodeName()));
    const auto since = unneeded_since_.try_emplace(std::string(attachment.Uid()), view.steady()).first;
    const Duration waited = view.steady() - since->second;
    const bool is_dead = IsOutOfService(node) || (!node.IsReady() && waited >= kLongestUnmount);
    // Of a node that has been deleted nobody knows what it still does.
    if (!is_dead && (node.IsAbsent() || IsMounted(node, volume))) {
      if (!node.IsReady()) plan.RequeueAfter(kLongestUnmount - waited);
      return;
    }
    if (!is_dead) {
      if (Names(node.NodeStatus()["volumesAttached"], OnNode(volume))) return;  // the node's key is woken as well
      const client::ObjectRef ref = client::RefTo(kNodes, node.object());
      plan.guards.push_back(ObjectIsUnchanged{ref, std::string(node.ResourceVersion())});
    }
    plan.writes.push_back(Write::DeleteThis(kVolumeAttachments, attachment.object()));
  }

  void AttachMissing(const VolumeView& volume, const Users& users, const Attachments& attachments, Plan& plan) const {
    const bool is_shared = api::IsForManyNodes(volume.object());
    bool is_free = is_shared || attachments.empty();
    for (const auto& [node, pods] : users) {
      const auto is_here = [&node = node](const VolumeAttachmentView& each) { return each.NodeName() == node; };
      if (std::ranges::any_of(attachments, is_here)) continue;
      if (is_free) {
        plan.writes.push_back(Attach(volume, node));
        asked_for_.insert(api::NameOfAttachment(volume.CsiVolumeHandle(), volume.CsiDriver(), node));
        is_free = is_shared;
        continue;
      }
      for (const PodView& pod : pods) {
        plan.Record(
            pod.object(), "Warning", "FailedAttachVolume",
            "Waiting for detach for volume " + Quote(volume.Name()) + " " + WhoHasIt(users, node, pod.Namespace()));
      }
    }
  }

  void TellOfResult(const VolumeView& volume, const VolumeAttachmentView& attachment, const std::vector<PodView>& pods,
                    Plan& plan) const {
    if (attachment.IsAttached()) {
      if (asked_for_.erase(std::string(attachment.Name())) == 0) return;
      Tell(pods, "Normal", "SuccessfulAttachVolume",
           "AttachVolume.Attach succeeded for volume " + Quote(volume.Name()) + " ", plan);
    } else if (!attachment.AttachError().empty()) {
      Tell(pods, "Warning", "FailedAttachVolume",
           "AttachVolume.Attach failed for volume " + Quote(volume.Name()) + " : " +
               std::string(attachment.AttachError()),
           plan);
    }
  }

  static void WakeVolumeOfClaim(const Change& change, const ClusterView& view, Keys& keys) {
    const api::PersistentVolumeClaimView claim(change.object());
    if (claim.VolumeName().empty()) return;
    keys.emplace(claim.VolumeName());
    if (!change.now.is_null()) return;
    // Without the claim, changes of its pods no longer lead to their nodes.
    for (const auto& attachment : AttachmentsOf(view, claim.VolumeName())) keys.insert(NodeKey(attachment.NodeName()));
  }

  static void WakeVolumesOfPod(const Change& change, const ClusterView& view, Keys& keys) {
    const PodView pod(change.object());
    if (pod.NodeName().empty()) return;
    for (const Value& volume : pod.Volumes()) {
      const std::string name = api::ClaimOf(pod.object(), volume);
      if (name.empty()) continue;
      const api::PersistentVolumeClaimView claim(view.Get(kPersistentVolumeClaims, pod.Namespace(), name));
      if (claim.VolumeName().empty()) continue;
      keys.emplace(claim.VolumeName());
      keys.insert(NodeKey(pod.NodeName()));
    }
  }

  static void WakeOfAttachment(const Change& change, const ClusterView&, Keys& keys) {
    const VolumeAttachmentView attachment(change.object());
    keys.emplace(attachment.VolumeName());
    keys.insert(NodeKey(attachment.NodeName()));
  }

  static void WakeVolumesOnNode(const Change& change, const ClusterView& view, Keys& keys) {
    const NodeView old(change.old);
    const NodeView now(change.now);
    const auto changes = [&](std::string_view field) { return old.NodeStatus()[field] != now.NodeStatus()[field]; };
    const bool matters = old.IsAbsent() || now.IsAbsent() || old.IsReady() != now.IsReady() ||
                         old.Spec()["taints"] != now.Spec()["taints"] || changes("volumesInUse") ||
                         changes("volumesAttached");
    if (!matters) return;
    const NodeView node(change.object());
    for (const auto& attachment : view.List<VolumeAttachmentView>(kVolumeAttachments, "")) {
      if (attachment.NodeName() != node.Name()) continue;
      keys.emplace(attachment.VolumeName());
      keys.insert(NodeKey(node.Name()));
    }
  }

  static void WakeVolumesOfDriver(const Change& change, const ClusterView& view, Keys& keys) {
    const api::MetadataView driver(change.object());
    for (const auto& volume : view.List<VolumeView>(kPersistentVolumes, "")) {
      if (volume.CsiDriver() == driver.Name()) keys.emplace(volume.Name());
    }
  }

  // Observations, not decisions: after a restart dead nodes keep their volumes for longer, and some events are missing.
  mutable std::map<std::string, Time> unneeded_since_;  // by uid of the attachment
  mutable std::set<std::string> asked_for_;             // attachments that pods wait for
};

}  // namespace

std::unique_ptr<Controller> MakeAttachDetachController(const ControllerOptions&) {
  return std::make_unique<AttachDetachController>();
}

}  // namespace kp::controllers
