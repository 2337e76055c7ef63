#include "reference/kubelet/devices/device_drivers.h"

#include <utility>

#include "reference/base/strings.h"
#include "reference/client/csi/registration.pb.h"

namespace kp::kubelet {

Result<std::string> ChooseDeviceService(const std::vector<std::string>& supported) {
  if (supported.empty())
    return Status(Code::kFailedPrecondition, "empty list of supported gRPC services (aka supported versions)");
  std::vector<std::string> quoted;
  for (const std::string& service : supported) {
    if (service == "v1.DRAPlugin" || service == "v1beta1.DRAPlugin") return "k8s.io.kubelet.pkg.apis.dra." + service;
    quoted.push_back(Quote(service));
  }
  return Status(Code::kFailedPrecondition, "none of services supported by the plugin ([" + Join(quoted, " ") +
                                               "]) are supported by the kubelet ([\"v1.DRAPlugin\" "
                                               "\"v1beta1.DRAPlugin\"])");
}

DeviceDrivers::DeviceDrivers(runtime::Env& env, PluginRegistry& plugins, SliceWiper& slices) : env_(env) {
  const auto adopt = [this, &slices](const ::pluginregistration::PluginInfo& info, const std::string& endpoint,
                                     const Completion<Status>& done) {
    const auto& versions = info.supported_versions();
    const auto service = ChooseDeviceService({versions.begin(), versions.end()});
    if (!service.ok()) {
      return done({service.status().code(), "invalid supported gRPC versions of DRA driver plugin " + info.name() +
                                                " at endpoint " + endpoint + ": " + service.status().message()});
    }
    auto calls = client::CsiCalls::Create(env_, endpoint);
    if (!calls.ok()) return done(calls.status());
    const auto driver = std::make_shared<DeviceDriver>();
    *driver = {info.name(), *service, std::move(*calls)};
    drivers_[info.name()] = driver;
    slices.OnBack(info.name());
    env_.Log(runtime::Severity::kInfo, "kubelet", "driver of devices " + info.name() + " is at " + endpoint);
    done(Status::Ok());
  };
  const auto forget = [this, &slices](const std::string& name) {
    drivers_.erase(name);
    slices.OnGone(name);
  };
  plugins.Handle("DRAPlugin", {adopt, forget, [&slices](const std::string& name) { slices.OnGone(name); }});
}

std::shared_ptr<DeviceDriver> DeviceDrivers::Find(const std::string& name) const {
  const auto driver = drivers_.find(name);
  return driver == drivers_.end() ? nullptr : driver->second;
}

}  // namespace kp::kubelet
