// kubeproof tool component controller-manager: upstream's flag names, where they mean something here.
#include <cstdlib>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/components/secure_port_flags.h"
#include "bindings/components/signing_flags.h"
#include "fixtures/host/environment/local_time_zone.h"
#include "reference/api/codecs/plain_text.h"
#include "reference/controllers/manager.h"

namespace kp::cli {
namespace {

struct DurationFlag {
  const char* name;
  std::string text;
  Duration* value;
};

// Takes the tolerance, "" for the usual one.
Status CheckAutoscaler(const std::string& tolerance, controllers::AutoscalerOptions& options) {
  if (options.sync_period <= Duration(0)) {
    return {Code::kInvalidArgument, "--horizontal-pod-autoscaler-sync-period must be greater than 0"};
  }
  if (tolerance.empty()) return Status::Ok();
  char* end = nullptr;
  options.tolerance = std::strtod(tolerance.c_str(), &end);
  if (*end == '\0' && options.tolerance >= 0) return Status::Ok();
  return {Code::kInvalidArgument, "--horizontal-pod-autoscaler-tolerance: expected a fraction like 0.1"};
}

void AddIgnored(Flags& flags) {
  for (const char* name : {"cluster-name", "emulated-version", "requestheader-client-ca-file",
                           "service-cluster-ip-range", "concurrent-horizontal-pod-autoscaler-syncs"}) {
    flags.Ignored(name);
  }
  for (const char* name : {"allocate-node-cidrs", "use-service-account-credentials"}) flags.IgnoredSwitch(name);
}

Status Read(const DurationFlag& flag) {
  if (flag.text.empty()) return Status::Ok();
  auto parsed = ParseDuration(flag.text);
  if (!parsed.ok()) {
    return {Code::kInvalidArgument, std::string("--") + flag.name + ": " + parsed.status().message()};
  }
  *flag.value = *parsed;
  return Status::Ok();
}

Result<std::unique_ptr<wire::JwtSigner>> ReadTokenSigner(runtime::Disk& disk, const std::string& path) {
  const auto complain = [&](const Status& why) {
    return Status(why.code(), "--service-account-private-key-file: " + why.message());
  };
  const Result<std::string> key = disk.ReadAll(path);
  if (!key.ok()) return complain(key.status());
  auto signer = wire::JwtSigner::Create(*key);
  return signer.ok() ? std::move(signer) : complain(signer.status());
}

}  // namespace

int RunControllerManager(int argc, char** argv) {
  ProcessFlags process{.name = "controller-manager"};
  std::string kubeconfig;
  std::string root_ca_file;
  std::string token_key_file;
  controllers::ManagerOptions options;
  SigningFlags signing;
  std::vector<std::string> controllers;
  DurationFlag durations[] = {
      {"node-monitor-period", "", &options.node_lifecycle.monitor_period},
      {"node-monitor-grace-period", "", &options.node_lifecycle.grace_period},
      {"horizontal-pod-autoscaler-sync-period", "", &options.autoscaler.sync_period},
      {"horizontal-pod-autoscaler-downscale-stabilization", "", &options.autoscaler.downscale_stabilization},
      {"horizontal-pod-autoscaler-cpu-initialization-period", "", &options.autoscaler.start_periods.cpu},
      {"horizontal-pod-autoscaler-initial-readiness-delay", "", &options.autoscaler.start_periods.readiness},
  };
  SecurePortFlags secure_port(10257);
  Flags flags;
  process.AddTo(flags);
  secure_port.AddTo(flags);
  signing.AddTo(flags);
  flags.Text("kubeconfig", &kubeconfig);
  flags.Text("root-ca-file", &root_ca_file);
  flags.Text("service-account-private-key-file", &token_key_file);
  flags.Text("cluster-cidr", &options.cluster_cidr);
  flags.Boolean("leader-elect", &options.leader_elect);
  flags.Integer("terminated-pod-gc-threshold", &options.ended_pods);
  flags.Text("identity", &options.identity);
  flags.List("controllers", &controllers);
  std::string tolerance;
  flags.Text("horizontal-pod-autoscaler-tolerance", &tolerance);
  flags.List("csi-driver", &options.csi_drivers);
  for (DurationFlag& duration : durations) flags.DurationText(duration.name, &duration.text);
  AddIgnored(flags);
  constexpr const char* kName = "tool component controller-manager";
  if (Status status = flags.Parse(argc, argv); !status.ok()) return Complain(kName, status.message(), kUsage);
  if (kubeconfig.empty()) return Complain(kName, "--kubeconfig is required", kUsage);
  for (const DurationFlag& duration : durations) {
    if (Status read = Read(duration); !read.ok()) return Complain(kName, read.message(), kUsage);
  }
  if (Status status = CheckAutoscaler(tolerance, options.autoscaler); !status.ok()) {
    return Complain(kName, status.message(), kUsage);
  }
  if (!controllers.empty()) options.controllers = controllers;
  return RunComponent(kName, process, [&](runtime::Env& env) -> Result<std::unique_ptr<runtime::Actor>> {
    auto client = fixtures::ReadKubeconfig(env.disk(), kubeconfig);
    if (!client.ok()) return client.status();
    if (!root_ca_file.empty()) {
      auto ca = api::PemText(env.disk().ReadAll(root_ca_file), root_ca_file);
      if (!ca.ok()) return ca.status();
      options.root_ca_pem = *ca;
    }
    if (!token_key_file.empty()) {
      auto signer = ReadTokenSigner(env.disk(), token_key_file);
      if (!signer.ok()) return signer.status();
      options.token_signer = std::move(*signer);
    }
    auto certificates = signing.Read(env.disk());
    if (!certificates.ok()) return certificates.status();
    options.certificates = *certificates;
    options.client = *client;
    options.time_zone = fixtures::LocalTimeZone();
    if (options.identity.empty()) options.identity = process.name + "_" + env.random().Fork("identity").Uuid();
    const auto port = secure_port.Read(env);
    if (!port.ok()) return port.status();
    return metrics::WithPort(env, *port, controllers::Manager::Create(env, options));
  });
}

}  // namespace kp::cli
