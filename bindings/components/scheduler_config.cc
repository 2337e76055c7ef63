#include "bindings/components/scheduler_config.h"

#include <filesystem>

#include "fixtures/host/files/whole_file.h"

namespace kp::cli {

Result<scheduler::Configuration> ReadSchedulerConfig(const std::string& path) {
  const auto text = fixtures::ReadText(path);
  if (!text.ok()) return text.status();
  const std::filesystem::path folder = std::filesystem::absolute(path).parent_path();
  auto configuration = scheduler::ParseConfiguration(
      *text, [&](const std::string& file) { return fixtures::ReadText((folder / file).string()); });
  if (!configuration.ok()) return Status(Code::kInvalidArgument, path + ": " + configuration.status().message());
  if (!configuration->kubeconfig.empty()) configuration->kubeconfig = (folder / configuration->kubeconfig).string();
  return configuration;
}

}  // namespace kp::cli
