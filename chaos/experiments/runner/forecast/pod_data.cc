#include "chaos/experiments/runner/forecast/pod_data.h"

#include <algorithm>
#include <array>

#include "fixtures/install/applier.h"
#include "reference/api/views/pod.h"
#include "reference/base/strings.h"

namespace kp::chaos {

using api::Value;

namespace {

constexpr char kAutoscalerVolumes[] = "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes";
// More than PID files, sockets and generated settings take.
constexpr int64_t kMostTemporaryBytes = 1 << 20;

std::vector<std::string> WritableMountsOf(const Value& pod, const Value& volume) {
  std::vector<std::string> paths;
  for (const std::string_view list : {"containers", "initContainers"}) {
    for (const Value& container : pod["spec"][list].items()) {
      if (list == "initContainers" && container["restartPolicy"].AsString() != "Always") continue;
      for (const Value& mount : container["volumeMounts"].items()) {
        if (mount["name"] == volume["name"] && !mount["readOnly"].AsBool()) paths.push_back(mount["mountPath"].str());
      }
    }
  }
  return paths;
}

bool IsEphemeral(const Value& volume) {
  return volume.Has("emptyDir") || volume.Has("ephemeral") || volume.Has("gitRepo") ||
         (volume.Has("csi") && !volume["csi"]["readOnly"].AsBool());
}

// The Filesystem Hierarchy Standard lets no program rely on the files there. A volume of its own below /tmp is not
// among them: /tmp/kafka-logs is where Kafka keeps its data by default.
bool IsTemporaryDirectory(std::string path) {
  if (!path.ends_with('/')) path += '/';
  if (path.find("/../") != std::string::npos) return false;
  return path == "/tmp/" || path == "/var/tmp/" || path == "/dev/shm/" ||
         std::ranges::any_of(std::array{"/run/", "/var/run/", "/var/cache/"},
                             [&](const char* prefix) { return path.starts_with(prefix); });
}

Value Named(const Value& list, const Value& name) {
  for (const Value& each : list.items()) {
    if (each["name"] == name) return each;
  }
  return {};
}

bool IsListed(std::string_view volume, const Value& object, const char* annotation) {
  return std::ranges::any_of(Split(object["metadata"]["annotations"][annotation].AsString(), ','),
                             [&](std::string_view name) { return Trim(name) == volume; });
}

// Otherwise the workload's template says nothing about this pod.
bool IsOfCurrentTemplate(const Value& pod, const Value& workload) {
  const Value& labels = pod["metadata"]["labels"];
  const Value& status = workload["status"];
  const std::string_view kind = workload["kind"].AsString();
  if (kind == "ReplicaSet") return labels.Has("pod-template-hash");  // a Deployment never changes that template
  if (status["observedGeneration"] != workload["metadata"]["generation"]) return false;
  if (kind == "StatefulSet") return labels["controller-revision-hash"] == status["updateRevision"];
  if (kind == "DaemonSet") return status["updatedNumberScheduled"] == status["currentNumberScheduled"];
  return kind == "Deployment" && status["updatedReplicas"] == status["replicas"];
}

bool IsDeclaredScratch(const Value& volume, const Value& pod, const Value& workload) {
  const std::string_view name = volume["name"].AsString();
  if (IsListed(name, pod, kAutoscalerVolumes) || IsListed(name, pod, kScratchVolumes) ||
      IsListed(name, workload, kScratchVolumes)) {
    return true;
  }
  // Admission has added it, as for the proxy of a service mesh.
  return IsOfCurrentTemplate(pod, workload) &&
         Named(workload["spec"]["template"]["spec"]["volumes"], volume["name"]).is_null();
}

bool IsTemporary(const Value& volume, const Value& pod) {
  return std::ranges::all_of(WritableMountsOf(pod, volume), IsTemporaryDirectory);
}

std::string Described(const Value& pod, const Value& volume, const char* remark = "") {
  const std::string paths = Join(WritableMountsOf(pod, volume), ", ");
  return IsEphemeral(volume) && !paths.empty() ? volume["name"].str() + " (" + paths + remark + ")" : "";
}

}  // namespace

std::vector<std::string> EphemeralVolumesOf(const Value& pod) {
  std::vector<std::string> volumes;
  for (const Value& volume : pod["spec"]["volumes"].items()) volumes.push_back(Described(pod, volume));
  std::erase(volumes, "");
  return volumes;
}

std::vector<std::string> VolumesForData(const Value& pod, const Value& workload) {
  std::vector<std::string> volumes;
  for (const Value& volume : pod["spec"]["volumes"].items()) {
    if (!IsDeclaredScratch(volume, pod, workload) && !IsTemporary(volume, pod))
      volumes.push_back(Described(pod, volume));
  }
  std::erase(volumes, "");
  return volumes;
}

std::vector<std::string> VolumesWithData(const Value& pod, const PodContext& context) {
  std::vector<std::string> volumes = VolumesForData(pod, context.workload);
  for (const Value& volume : pod["spec"]["volumes"].items()) {
    if (IsDeclaredScratch(volume, pod, context.workload) || !IsTemporary(volume, pod)) continue;
    const Value used = Named(context.usage["volume"], volume["name"])["usedBytes"];
    if (!used.is_int()) volumes.push_back(Described(pod, volume, "; its size is unknown"));
    if (used.AsInt() > kMostTemporaryBytes) volumes.push_back(Described(pod, volume));
  }
  std::erase(volumes, "");
  return volumes;
}

bool HasPersistentVolume(const Value& pod) {
  return std::ranges::any_of(pod["spec"]["volumes"].items(), [&](const Value& volume) {
    const bool lasts = volume.Has("persistentVolumeClaim") || volume.Has("hostPath") || volume.Has("nfs");
    return lasts && !IsTemporary(volume, pod);
  });
}

bool HasDataInContainers(const Value& pod, const Value& workload) {
  const auto may_keep_state = [](const Value& owner) {
    constexpr std::string_view kInterchangeable[] = {"ReplicaSet", "ReplicationController", "DaemonSet", "Job", "Node"};
    return owner["controller"].AsBool() && !std::ranges::contains(kInterchangeable, owner["kind"].AsString());
  };
  const auto is_claim = [](const Value& volume) { return volume.Has("persistentVolumeClaim"); };
  return std::ranges::any_of(pod["metadata"]["ownerReferences"].items(), may_keep_state) &&
         std::ranges::none_of(pod["spec"]["volumes"].items(), is_claim) && !HasPersistentVolume(pod) &&
         !IsListed(kOwnFiles, pod, kScratchVolumes) && !IsListed(kOwnFiles, workload, kScratchVolumes);
}

PodContext PodContexts::Of(const Value& pod) {
  PodContext context;
  if (EphemeralVolumesOf(pod).empty() && !HasDataInContainers(pod, {})) return context;
  const api::PodView view(pod);
  context.workload = ControllerOf(pod);
  // A ReplicaSet gets its Deployment's annotations, but keeps them when they are removed there.
  if (context.workload["kind"].AsString() == "ReplicaSet" && context.workload["metadata"].Has("ownerReferences")) {
    context.workload =
        context.workload.With({"metadata", "annotations"}, ControllerOf(context.workload)["metadata"]["annotations"]);
  }
  const bool needs_usage =
      !view.NodeName().empty() && VolumesWithData(pod, context) != VolumesForData(pod, context.workload);
  if (!needs_usage) return context;
  const Value& summary = Read("/api/v1/nodes/" + std::string(view.NodeName()) + "/proxy/stats/summary");
  for (const Value& each : summary["pods"].items()) {
    if (each["podRef"]["uid"] == pod["metadata"]["uid"]) context.usage = each;
  }
  return context;
}

Value PodContexts::ControllerOf(const Value& object) {
  for (const Value& owner : object["metadata"]["ownerReferences"].items()) {
    if (!owner["controller"].AsBool() || owner["apiVersion"].AsString() != "apps/v1") continue;
    const Value& found = Read("/apis/apps/v1/namespaces/" + object["metadata"]["namespace"].str() + "/" +
                              Lower(owner["kind"].AsString()) + "s/" + owner["name"].str());
    if (found["metadata"]["uid"] == owner["uid"]) return found;
  }
  return {};
}

const Value& PodContexts::Read(const std::string& path) {
  if (!answers_.contains(path)) answers_[path] = fixtures::Applier(cluster_).At(path);
  return answers_[path];
}

}  // namespace kp::chaos
