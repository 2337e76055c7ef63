// What a kubelet asks of a container runtime, by role. The calls and their meaning are CRI's (runtime.v1), so that a
// CRI socket, an embedded runtime and a simulated one can stand behind it.
#pragma once

#include <set>
#include <string>

#include "reference/kubelet/runtime/containers.h"
#include "reference/kubelet/runtime/images.h"
#include "reference/kubelet/runtime/logs.h"
#include "reference/kubelet/runtime/node_room.h"
#include "reference/kubelet/runtime/streams.h"
#include "reference/kubelet/runtime/volumes.h"

namespace kp::kubelet {

class ContainerRuntime {
 public:
  virtual ~ContainerRuntime() = default;
  virtual ContainerService& containers() = 0;
  virtual ImageService& images() = 0;
  virtual VolumeService& volumes() = 0;
  virtual StreamService& streams() = 0;
  virtual LogService& logs() = 0;

  virtual std::string Version() const = 0;  // "simulated://0.1.0"
  // Whether programs can do anything with the token of their service account.
  virtual bool NeedsTokens() const = 0;
  // Whether the programs of this pod can see their token and the variables of Services, which cost API requests.
  virtual bool NeedsTokensFor(const api::Value& /*pod*/) const { return NeedsTokens(); }
  // Whether the program of this container can read files, such as /etc/hosts.
  virtual bool ReadsFiles(const ContainerConfig& /*config*/) const { return true; }
  virtual NodeRoom MeasureNode(const NodeSize& size) const = 0;
  // The subnet that sandboxes get addresses of, or one of each family with a comma between them.
  virtual void SetPodCidr(const std::string& cidr) = 0;
  // The pod's object is gone: so are its volumes and logs.
  virtual void ForgetPod(const std::string& pod_uid) = 0;
  // Of pods whose objects went while no kubelet ran: all but these.
  virtual void ForgetOtherPods(const std::set<std::string>& pod_uids) = 0;
};

}  // namespace kp::kubelet
