// kubeproof tool component scheduler: upstream's flag names, where they mean something here.
#include <cstdio>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/components/scheduler_config.h"
#include "bindings/components/secure_port_flags.h"
#include "reference/base/strings.h"

namespace kp::cli {
namespace {

// Of --config. The kubeconfig that it names counts, and no flag about the same things.
Status TakeConfiguration(const std::string& path, std::string& kubeconfig, scheduler::SchedulerOptions& options) {
  auto configuration = ReadSchedulerConfig(path);
  if (!configuration.ok()) return {Code::kInvalidArgument, "--config: " + configuration.status().message()};
  if (!configuration->without_effect.empty()) {
    std::fprintf(stderr, "kubeproof tool component scheduler: %s: these settings have no effect: %s\n", path.c_str(),
                 Join(configuration->without_effect, ", ").c_str());
  }
  if (!configuration->kubeconfig.empty()) kubeconfig = configuration->kubeconfig;
  options.profiles = std::move(configuration->profiles);
  options.extenders = std::move(configuration->extenders);
  options.queue = configuration->queue;
  options.volume_timeout = configuration->volume_timeout;
  options.device_timeout = configuration->device_timeout;
  options.leader_elect = configuration->leader_elect;
  options.lease = configuration->lease;
  return {};
}

}  // namespace

int RunScheduler(int argc, char** argv) {
  ProcessFlags process{.name = "scheduler"};
  std::string kubeconfig;
  std::string config;
  scheduler::SchedulerOptions options;
  SecurePortFlags secure_port(10259);
  Flags flags;
  process.AddTo(flags);
  secure_port.AddTo(flags);
  flags.Text("kubeconfig", &kubeconfig);
  flags.Boolean("leader-elect", &options.leader_elect);
  flags.Text("identity", &options.identity);
  flags.Text("scheduler-name", &options.scheduler_name);
  flags.Boolean("bind-by-patch", &options.bind_by_patch);
  flags.Text("config", &config);
  flags.Ignored("emulated-version");
  Status usable = flags.Parse(argc, argv);
  if (usable.ok() && !config.empty()) usable = TakeConfiguration(config, kubeconfig, options);
  if (!usable.ok()) return Complain("tool component scheduler", usable.message(), kUsage);
  if (kubeconfig.empty()) return Complain("tool component scheduler", "--kubeconfig is required", kUsage);
  return RunComponent("tool component scheduler", process,
                      [&](runtime::Env& env) -> Result<std::unique_ptr<runtime::Actor>> {
                        auto client = fixtures::ReadKubeconfig(env.disk(), kubeconfig);
                        if (!client.ok()) return client.status();
                        options.client = *client;
                        if (options.identity.empty())
                          options.identity = process.name + "_" + env.random().Fork("identity").Uuid();
                        const auto port = secure_port.Read(env);
                        if (!port.ok()) return port.status();
                        return metrics::WithPort(env, *port, scheduler::Scheduler::Create(env, options));
                      });
}

}  // namespace kp::cli
