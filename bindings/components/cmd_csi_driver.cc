// kubeproof tool component csi-driver: a folder of this machine as a storage driver.
#include <filesystem>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "fixtures/storage_driver/folder_driver.h"
#include "reference/base/strings.h"

namespace kp::cli {

int RunCsiDriver(int argc, char** argv) {
  constexpr const char* kName = "tool component csi-driver";
  ProcessFlags process{.name = "csi-driver"};
  fixtures::FolderDriverOptions options;
  std::string kubelet;
  std::vector<std::string> topology;
  int max_volumes = 0;
  Flags flags;
  process.AddTo(flags);
  flags.Text("endpoint", &options.endpoint);
  flags.Text("folder", &options.folder);
  flags.Text("driver-name", &options.name);
  flags.Text("node-id", &options.node_id);
  flags.Text("kubelet-dir", &kubelet);
  flags.List("topology", &topology);
  flags.Integer("max-volumes", &max_volumes);
  if (Status status = flags.Parse(argc, argv); !status.ok()) return Complain(kName, status.message(), kUsage);
  if (!options.endpoint.starts_with("unix:///"))
    return Complain(kName, "--endpoint: expected unix:///PATH, got " + Quote(options.endpoint), kUsage);
  if (options.folder.empty()) return Complain(kName, "--folder is required", kUsage);
  for (const std::string& label : topology) {
    const size_t equals = label.find('=');
    if (equals == std::string::npos || equals == 0)
      return Complain(kName, "--topology: expected KEY=VALUE, got " + Quote(label), kUsage);
    options.topology[label.substr(0, equals)] = label.substr(equals + 1);
  }
  options.max_volumes = max_volumes;
  options.folder = std::filesystem::absolute(options.folder);
  if (!kubelet.empty())
    options.registration =
        std::string(std::filesystem::absolute(kubelet)) + "/plugins_registry/" + options.name + ".sock";
  return RunComponent(kName, process, [&](runtime::Env& env) -> Result<std::unique_ptr<runtime::Actor>> {
    auto driver = fixtures::FolderDriver::Create(env, options, fixtures::MakeFolderHost());
    if (!driver.ok()) return driver.status();
    return runtime::HoldActor<std::unique_ptr<fixtures::FolderDriver>>(std::move(*driver));
  });
}

}  // namespace kp::cli
