// The drivers of devices that have registered with the kubelet, and what they can be asked for.
//
// Source: kubernetes pkg/kubelet/cm/dra/plugin.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "reference/client/csi/csi_calls.h"
#include "reference/kubelet/devices/slice_wiper.h"
#include "reference/kubelet/plugins/plugin_registry.h"

namespace kp::kubelet {

struct DeviceDriver {
  std::string name;
  std::string service;  // "k8s.io.kubelet.pkg.apis.dra.v1.DRAPlugin"
  std::unique_ptr<client::CsiCalls> calls;
};

// Of "v1.DRAPlugin" and "v1beta1.DRAPlugin" the one that the driver names first.
Result<std::string> ChooseDeviceService(const std::vector<std::string>& supported);

class DeviceDrivers {
 public:
  DeviceDrivers(runtime::Env& env, PluginRegistry& plugins, SliceWiper& slices);

  // Null: it is not registered. To be held as long as an answer is awaited.
  std::shared_ptr<DeviceDriver> Find(const std::string& name) const;

 private:
  runtime::Env& env_;
  std::map<std::string, std::shared_ptr<DeviceDriver>> drivers_;
};

}  // namespace kp::kubelet
