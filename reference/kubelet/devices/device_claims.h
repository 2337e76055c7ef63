// The devices that pods of this node claim: their drivers prepare them before a pod starts, and take them back after
// its containers have ended.
//
// Source: kubernetes pkg/kubelet/cm/dra/manager.go.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "reference/client/kube.h"
#include "reference/kubelet/devices/device_claim.h"
#include "reference/kubelet/devices/device_drivers.h"
#include "reference/kubelet/plugins/kept_list.h"
#include "reference/kubelet/plugins/turns.h"

namespace kp::kubelet {

class DeviceClaims {
 public:
  // kWhereThere: simulated containers have nothing to do with devices, so a driver that nobody runs is not missed.
  enum class Need : unsigned char { kAlways, kWhereThere };
  // `folder` is where it keeps what it has asked for; "": nowhere.
  DeviceClaims(runtime::Env& env, client::KubeClient& client, PluginRegistry& plugins, SliceWiper& slices,
               const std::string& folder, Need need);

  static bool HasAny(const api::Value& pod);
  // All that the pod claims. An error says what is missing; drivers may have begun then.
  void Prepare(const api::Value& pod, Completion<Status> done);
  // `done` comes once the drivers have taken back what no other pod uses.
  void Release(const std::string& pod_uid, std::function<void()> done);
  // Of pods that went while no kubelet ran.
  void ReleaseAllBut(const std::set<std::string>& pod_uids);
  bool IsUsedBy(const std::string& pod_uid) const;

  // Of a pod that is prepared: the names by which a container's devices stand in the node's CDI files.
  std::vector<std::string> CdiNamesFor(const api::Value& pod, const api::Value& container) const;
  // The container's status.allocatedResourcesStatus; null when it claims nothing.
  api::Value StatusFor(const api::Value& pod, const api::Value& container) const;

 private:
  struct Preparation;
  using Preparing = std::shared_ptr<Preparation>;
  void Read(const Preparing& preparing);
  void OnRead(const Preparing& preparing);
  Status Remember(const Preparing& preparing);
  void AskToPrepare(const Preparing& preparing);
  void OnPrepared(const Preparing& preparing);
  void End(const Preparing& preparing, const Status& status);

  struct Return;
  using Returning = std::shared_ptr<Return>;
  void Begin(const Returning& returning);
  void AskToUnprepare(const Returning& returning);
  void OnUnprepared(const Returning& returning);

  // By the names that the pod's containers know them by.
  std::map<std::string, const DeviceClaim*> ClaimsOf(const api::Value& pod) const;

  runtime::Env& env_;
  client::KubeClient& client_;
  DeviceDrivers drivers_;
  const Need need_;
  std::map<std::string, DeviceClaim> claims_;  // by "namespace/name"
  KeptList kept_;
  Turns turns_;  // of pods
  Alive alive_;
};

}  // namespace kp::kubelet
