// The data that ends with a pod. A volume counts as data unless something shows that it is scratch space.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "fixtures/backends/cluster/cluster.h"

namespace kp::chaos {

// On a pod or its workload: the names of volumes whose content may be lost, separated by commas.
inline constexpr char kScratchVolumes[] = "chaos.kubeproof/scratch-volumes";
// The name there for the files of the containers themselves.
inline constexpr char kOwnFiles[] = "/";

// Both may be null, if they cannot be read.
struct PodContext {
  api::Value workload = {};  // the pod's controller, with its Deployment's annotations, or that Deployment
  api::Value usage = {};     // the pod's entry in the kubelet's summary
};

// Returns the volumes that end with the pod and that it can write to, such as "data (/data)". `pod` may be a template.
std::vector<std::string> EphemeralVolumesOf(const api::Value& pod);
// Returns those of them that are meant for data, to judge by their paths and the annotations.
std::vector<std::string> VolumesForData(const api::Value& pod, const api::Value& workload);
// Returns those of them that are not shown to be scratch space. A temporary directory must also be known to be small.
std::vector<std::string> VolumesWithData(const api::Value& pod, const PodContext& context);
bool HasPersistentVolume(const api::Value& pod);
// Whether the pod has no persistent volume, although its controller is not one of those for interchangeable pods.
bool HasDataInContainers(const api::Value& pod, const api::Value& workload);

// Reads each controller and each kubelet's summary at most once, and only for a pod that may have data.
class PodContexts {
 public:
  explicit PodContexts(fixtures::Cluster& cluster) : cluster_(cluster) {}
  PodContext Of(const api::Value& pod);

 private:
  api::Value ControllerOf(const api::Value& object);
  const api::Value& Read(const std::string& path);

  fixtures::Cluster& cluster_;
  std::map<std::string, api::Value> answers_;
};

}  // namespace kp::chaos
