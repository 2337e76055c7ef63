#include "chaos/audit/charts/checks/diagnosis.h"

#include <algorithm>

#include "chaos/audit/charts/checks/workloads.h"
#include "chaos/audit/charts/cluster/disks.h"
#include "chaos/audit/charts/cluster/ideal_containers.h"
#include "chaos/audit/charts/inputs/needs.h"
#include "chaos/audit/charts/inputs/providers.h"
#include "reference/base/strings.h"

namespace kp::chaos::charts {
namespace {

using api::Value;

class Diagnosis {
 public:
  Diagnosis(ReleaseCluster& cluster, const Manifest& manifest, const Entry& workload)
      : cluster_(cluster), manifest_(manifest), workload_(workload), pods_(PodsOf(cluster, Owner::Of(workload))) {}

  Findings Run() {
    for (const Need& need : NeedsOf(workload_)) {
      if (need.is_namespaced() && !need.is_optional) CheckNeed(need);
    }
    for (const char* list : {"initContainers", "containers"}) {
      const Value& containers = workload_.pod_template()["spec"][list];
      for (size_t i = 0; i < containers.size(); ++i) CheckContainer(containers[i], api::IndexPath(list, i));
    }
    for (const Value& pod : pods_) {
      if (found_.empty() && !Holds(pod, "Ready")) CheckPod(pod);
    }
    if (found_.empty()) CheckEvents();
    return found_;
  }

 private:
  void Add(const std::string& id, const std::string& message, const std::string& field, const std::string& fix) {
    found_.push_back(workload_.Found(id, message, workload_.pod_field() + (field.empty() ? "" : "." + field), fix));
  }

  // All of its replicas exist, and it waits for one more.
  bool IsRollingOut() const {
    return std::ranges::count_if(pods_, [](const Value& pod) { return Holds(pod, "Ready"); }) >=
           ReplicasOf(cluster_, Owner::Of(workload_));
  }

  void CheckNeed(const Need& need) {
    const Value& object = cluster_.Get(need.kind, workload_.ns, need.name);
    const std::string named = need.kind + " " + need.name;
    if (object.is_null()) {
      if (reported_.insert(named).second) ReportAbsent(need, named);
      return;
    }
    for (const std::string& key : need.keys) {
      if (object["data"].Has(key) || object["binaryData"].Has(key) || !reported_.insert(named + "/" + key).second)
        continue;
      std::vector<std::string> keys;
      for (const auto& [known, value] : object["data"].members()) keys.emplace_back(known.text());
      Add("missing-key", "its pods never start, because the " + named + " has no key " + key, need.field,
          "Add the key, or use one that exists" + (keys.empty() ? "." : ": " + Join(keys, ", ") + "."));
      found_.back() = WithValues(found_.back(), Join(keys, ", "), key);
    }
  }

  void ReportAbsent(const Need& need, const std::string& named) {
    const Entry* own = manifest_.Find(need.kind, workload_.ns, need.name);
    if (own != nullptr && !own->hook().empty()) {
      return Add("hook-order",
                 "its pods never start, because the " + named + " is a " + own->hook() +
                     " hook that does not exist at that time",
                 need.field,
                 "Make it an ordinary object, or correct its events, its delete policy and its weight. Hooks of equal "
                 "weight run in the order of their names.");
    }
    if (own != nullptr && !workload_.hook().empty()) {
      return Add(
          "hook-order",
          "this " + workload_.hook() + " hook never starts, because the " + named + " does not exist at that time",
          need.field,
          "Give the hook its own " + need.kind + ", as a hook with a lower weight, or run it at another event.");
    }
    if (own != nullptr && own->wave > workload_.wave) {
      return Add("hook-order", "the sync waits forever for its pods, because the " + named + " is in a later wave",
                 need.field, "Give the " + need.kind + " an earlier wave.");
    }
    const std::string hint = HintFor(manifest_, need.kind, workload_.ns, need.name);
    Add("missing-object", "its pods never start, because nothing creates the " + named, need.field,
        hint.empty() ? "Create it, or refer to it only if it is created. If users provide it, pass it with --with."
                     : "Correct the reference. " + hint);
  }

  void CheckContainer(const Value& container, const std::string& path) {
    if (!IsValidImageName(container["image"].AsString())) {
      Add("pod-never-starts",
          "its pods never start, because " + Quote(container["image"].AsString()) + " is not a valid image name",
          path + ".image", "Correct the repository, the tag or the digest.");
      found_.back().actual = container["image"].str();
    }
    for (const char* probe : {"readinessProbe", "startupProbe"}) {
      const std::string port = UnknownProbePort(container, probe);
      if (port.empty()) continue;
      Add("missing-port",
          "its pods never become ready, because the container " + container["name"].str() + " has no port named " +
              port,
          path + "." + probe, "Declare the port in this container, or give the probe its number.");
    }
  }

  void CheckVolumes(const Value& pod) {
    const std::string node = pod["spec"]["nodeName"].str();
    const bool is_exclusive =
        ConditionOf(pod, "PodScheduled")["message"].str().find("ReadWriteOncePod") != std::string::npos;
    for (const Need& need : NeedsOf(pod["spec"])) {
      if (need.kind != "PersistentVolumeClaim" || !found_.empty()) continue;
      const Value& claim = cluster_.Get(need.kind, workload_.ns, need.name);
      if (claim["status"]["phase"].AsString() == "Pending") {
        Add("pod-never-starts",
            "its pods never start, because the claim " + need.name + " fits none of the release's PersistentVolumes",
            "volumes", "Give the claim and its volume the same class and access modes, and enough capacity.");
      } else if (IsTerminating(claim)) {
        Add("pod-never-starts", "its pods never start, because the claim " + need.name + " is being deleted", "volumes",
            "Keep the claim for as long as pods use it.");
      } else if (is_exclusive ||
                 (!node.empty() && !AttachedElsewhere(cluster_, workload_.ns, need.name, node).empty())) {
        ReportVolumeInUse(need.name);
      }
    }
  }

  void ReportVolumeInUse(const std::string& claim) {
    if (IsRollingOut() && std::ssize(pods_) == 2) {
      return found_.push_back(workload_.Found(
          "volume-in-use",
          "a rollout never ends if the new pod gets another node, because the old pod keeps the volume of the claim " +
              claim,
          "spec.strategy", "Use the strategy Recreate, or a claim with ReadWriteMany."));
    }
    Add("volume-in-use", "a pod never starts, because a pod on another node has the volume of the claim " + claim,
        "volumes", "Give each pod its own claim, as a StatefulSet does, or use ReadWriteMany.");
  }

  void CheckPod(const Value& pod) {
    CheckVolumes(pod);
    if (!found_.empty()) return;
    const Value& scheduled = ConditionOf(pod, "PodScheduled");
    if (scheduled["reason"].AsString() == "Unschedulable" && !pod["spec"].Has("resourceClaims")) {
      // text of: the scheduler
      const std::string why = scheduled["message"].str().substr(0, scheduled["message"].str().find(". "));
      if (IsRollingOut()) return ReportNoRoom("no node has room for it (" + why + ")");
      return Add("pod-never-starts", "a pod is never scheduled (" + why + ")", "",
                 "Correct its requests, its affinity or its host ports. Each node has 192 CPUs and 1536Gi of memory.");
    }
    for (const char* list : {"initContainerStatuses", "containerStatuses"}) {
      for (const Value& status : pod["status"][list].items()) {
        const Value& waiting = status["state"]["waiting"];
        if (!found_.empty() || !waiting["reason"].str().starts_with("CreateContainer")) continue;
        Add("pod-never-starts", "the container " + status["name"].str() + " never starts: " + waiting["message"].str(),
            "containers", "Correct the setting that the kubelet names.");
      }
    }
  }

  void ReportNoRoom(const std::string& why) {
    found_.push_back(
        workload_.Found("rollout-has-no-room", "a rollout never ends: it waits for an additional pod, and " + why,
                        workload_.kind() == "Deployment" ? "spec.strategy" : "spec.updateStrategy",
                        "Let the rollout remove an old pod first, with maxUnavailable: 1 or the strategy Recreate."));
  }

  // text of: the API server, in the Events of controllers
  void CheckEvents() {
    const Value events =
        cluster_.applier().At("/api/v1/namespaces/" + workload_.ns + "/events?fieldSelector=reason%3DFailedCreate");
    std::string message;
    for (const Value& event : events["items"].items()) {
      const Value& about = event["involvedObject"];
      const std::string kind = about["kind"].str();
      const bool is_between = kind == "ReplicaSet" || kind == "Job";
      const Value owner = is_between
                              ? cluster_.Get(kind, workload_.ns, about["name"].str())["metadata"]["ownerReferences"][0]
                              : Value();
      const auto is_workload = [&](const Value& each) {
        return each["kind"].str() == workload_.kind() && each["name"].str() == workload_.name();
      };
      // A controller may have been faster than the creation of the ServiceAccount.
      const bool is_over = event["message"].str().find("error looking up service account") != std::string::npos;
      if ((is_workload(about) || is_workload(owner)) && !is_over) message = event["message"].str();
    }
    if (message.empty()) return;
    for (const std::string_view start : {" is forbidden: ", " is invalid: "}) {
      if (const size_t at = message.find(start); at != std::string::npos) message.erase(0, at + start.size());
    }
    if (IsRollingOut() && message.starts_with("exceeded quota"))
      return ReportNoRoom("the server refuses it (" + message + ")");
    Add("pod-refused", "the server refuses its pods: " + message, "",
        "Change the pod template so that the server accepts it.");
  }

  ReleaseCluster& cluster_;
  const Manifest& manifest_;
  const Entry& workload_;
  const std::vector<Value> pods_;
  std::set<std::string> reported_;
  Findings found_;
};

}  // namespace

Findings Diagnose(ReleaseCluster& cluster, const Manifest& manifest, const Entry& workload) {
  return Diagnosis(cluster, manifest, workload).Run();
}

}  // namespace kp::chaos::charts
