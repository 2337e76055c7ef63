// kubeproof tool component device-driver: a driver of devices that there are not.
#include <filesystem>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "fixtures/device_driver/device_driver.h"

namespace kp::cli {

int RunDeviceDriver(int argc, char** argv) {
  constexpr const char* kName = "tool component device-driver";
  ProcessFlags process{.name = "device-driver"};
  fixtures::DeviceDriverOptions options;
  std::string kubelet;
  std::string cdi;
  Flags flags;
  process.AddTo(flags);
  flags.Text("kubelet-dir", &kubelet);
  flags.Text("cdi-dir", &cdi);
  flags.Text("driver-name", &options.name);
  if (Status status = flags.Parse(argc, argv); !status.ok()) return Complain(kName, status.message(), kUsage);
  if (kubelet.empty()) return Complain(kName, "--kubelet-dir is required", kUsage);
  kubelet = std::filesystem::absolute(kubelet);
  options.cdi_folder = cdi.empty() ? kubelet + "/cdi" : std::string(std::filesystem::absolute(cdi));
  options.socket = kubelet + "/plugins_registry/" + options.name + ".sock";
  return RunComponent(kName, process, [&](runtime::Env& env) -> Result<std::unique_ptr<runtime::Actor>> {
    auto driver = fixtures::DeviceDriver::Create(env, options);
    if (!driver.ok()) return driver.status();
    return runtime::HoldActor<std::unique_ptr<fixtures::DeviceDriver>>(std::move(*driver));
  });
}

}  // namespace kp::cli
