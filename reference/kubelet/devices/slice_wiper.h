// Deletes the node's ResourceSlices of drivers that are gone, so that no pod is scheduled for devices that nobody can
// prepare.
//
// Source: kubernetes v1.37.0 pkg/kubelet/cm/dra/plugin/dra_plugin_manager.go, wipeResourceSlices and sync.
#pragma once

#include <map>
#include <string>

#include "reference/client/kube.h"

namespace kp::kubelet {

class SliceWiper {
 public:
  SliceWiper(runtime::Env& env, client::KubeClient& client, std::string node);

  // For a kubelet that starts: drivers that still run publish their slices again.
  void WipeAll() { Wipe(kAllDrivers, kFirstRetry); }
  // A driver that is being updated keeps its slices, if it is back within half a minute.
  void OnGone(const std::string& driver);
  void OnBack(const std::string& driver) { wipes_.erase(driver); }

 private:
  static constexpr char kAllDrivers[] = "";
  static constexpr Duration kFirstRetry = 1s;
  void Wipe(const std::string& driver, Duration retry);

  runtime::Env& env_;
  client::KubeClient& client_;
  const std::string node_;
  std::map<std::string, runtime::Timer> wipes_;  // by driver, from when it went until it is back
  Alive alive_;
};

}  // namespace kp::kubelet
