#include "bindings/cli/invocation/rootless.h"

#include <sys/mount.h>
#include <unistd.h>

#include <set>

#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/invocation/stop_signals.h"
#include "fixtures/backends/processes/process_folder.h"
#include "fixtures/injection/disks/guarded_folder.h"
#include "fixtures/injection/network/way_out.h"
#include "fixtures/rootless/own_root.h"
#include "reference/base/strings.h"
#include "reference/containers/kernel/cgroup.h"
#include "reference/containers/kernel/delegated_group.h"
#include "reference/containers/kernel/files.h"
#include "reference/containers/network/cluster_network.h"

namespace kp::cli {
namespace {

constexpr Duration kPeriod = 20ms;
constexpr char kApiserver[] = "apiserver-0";

// Of memory, CPU and processes, what this user's control groups cannot limit.
std::vector<std::string> MissingLimits() {
  std::set<std::string> controllers;
  for (const containers::CgroupHierarchy& hierarchy : containers::FindWritableHierarchies()) {
    controllers.insert(hierarchy.controllers.begin(), hierarchy.controllers.end());
  }
  std::vector<std::string> missing;
  for (const auto& [controller, limits] :
       {std::pair("memory", "memory"), std::pair("cpu", "CPU"), std::pair("pids", "processes")}) {
    if (!controllers.contains(controller)) missing.emplace_back(limits);
  }
  return missing;
}

// Those that are missing, in one line each.
void TellLimits(const OpenedCluster::Tell& tell) {
  const std::vector<std::string> missing = MissingLimits();
  if (missing.size() == 3) {
    const std::string command = containers::CommandForGroups("kubeproof up");
    tell("containers have no resource limits, because this user has no cgroups" +
         (command.empty() ? "" : "; start it with `" + command + "` to get them"));
  } else if (!missing.empty()) {
    tell("containers have no limits for " + Join(missing, " and ") +
         ", because this user's cgroups lack those controllers");
  }
  const Status others = fixtures::CanHaveOtherUsers();
  if (!others.ok()) tell("containers can only run as root: " + others.message());
}

// As the way out has it. Without one there are no names but the cluster's.
Status PrepareNames(const std::string& outside) {
  const std::string resolver = outside + "/resolv.conf";
  const std::string text = fixtures::WayOut::IsPossible().ok() ? fixtures::WayOut::kResolver : "";
  Status written = containers::WriteFile(resolver, text.empty() ? "" : "nameserver " + text + "\n");
  if (written.ok()) (void)mount(resolver.c_str(), "/etc/resolv.conf", nullptr, MS_BIND, nullptr);
  return written;
}

// Ports of a breakable store, or the way to one that runs outside.
Status PrepareStore(fixtures::OutsideLine& line, fixtures::ProcessClusterOptions& options) {
  for (int i = 0; options.breakable_store && i < options.members; ++i) {
    const Result<int> port = line.ChoosePort();
    if (!port.ok()) return port.status();
    options.store_ports.push_back(*port);
  }
  for (std::string& server : options.etcd_servers) {
    const Result<std::string> socket = line.LeadTo(server);
    if (!socket.ok()) return socket.status();
    server = *socket;
  }
  return Status::Ok();
}

// Of the API: the one that the user wants, or that this cluster had before, if it is free, or a new one.
Status PreparePort(runtime::Env& env, fixtures::OutsideLine& line, fixtures::ProcessClusterOptions& options) {
  if (options.apiserver_port != 0) {
    const Status free = line.CheckPort(options.apiserver_port);
    if (free.ok()) return free;
    return {free.code(), "port " + std::to_string(options.apiserver_port) + ": " + free.message()};
  }
  fixtures::KeptPorts kept(env, options.data_dir);
  if (Status loaded = options.data_dir.empty() ? Status::Ok() : kept.Load(); !loaded.ok()) return loaded;
  if (kept.Has(kApiserver)) {
    const Result<int> port = kept.Port(kApiserver, fixtures::KeptPorts::Taken::kAnother);
    if (!port.ok() || line.CheckPort(*port).ok()) return port.status();
  }
  const Result<int> port = line.ChoosePort();
  if (port.ok()) options.apiserver_port = *port;
  return port.status();
}

// To a server in here that listens on the same port.
Status OpenPort(fixtures::OutsideLine& line, int port) {
  return line.OpenPort({.number = port}, "127.0.0.1:" + std::to_string(port));
}

}  // namespace

Result<int> AsOwnRoot(const std::function<int(const std::string&)>& inside) {
  (void)containers::SettleInDelegatedGroup();  // before there are other processes; who cannot is told of it later
  auto folder = fixtures::GuardedFolder::Make("/proc/self/exe");
  if (!folder.ok()) return folder.status();
  const std::string path = (*folder)->path();
  const auto root = fixtures::OwnRoot::Start([&] { return inside(path); });
  if (!root.ok()) return root.status();
  runtime::posix::PosixEnv env({.name = "outside", .least_severity = runtime::Severity::kWarning});
  env.HandleSignals([&](int) { root->Stop(); }, ClusterStopSignals());
  const auto outside = fixtures::Outside::Serve(env, path, root->pid());
  if (!outside.ok()) root->Stop();
  int code = kEnvironment;
  while (!root->Ended(code)) env.RunFor(kPeriod);
  return outside.ok() ? Result<int>(code) : outside.status();
}

Status OpenedCluster::Prepare(const std::string& outside, fixtures::ProcessClusterOptions& options) {
  runtime::posix::PosixEnv env({.name = "up"});
  auto line = fixtures::OutsideLine::Connect(env, outside);
  if (!line.ok()) return line.status();
  Status prepared = PrepareNames(outside);
  if (prepared.ok()) prepared = PrepareStore(**line, options);
  return prepared.ok() ? PreparePort(env, **line, options) : prepared;
}

Result<std::unique_ptr<OpenedCluster>> OpenedCluster::Open(fixtures::ProcessCluster& cluster,
                                                           const std::string& outside, const Tell& tell) {
  auto opened = std::make_unique<OpenedCluster>();
  auto line = fixtures::OutsideLine::Connect(cluster.posix_env(), outside);
  if (!line.ok()) return line.status();
  opened->line_ = std::move(*line);
  Status reached = OpenPort(*opened->line_, cluster.apiserver_port());
  for (const int port : cluster.store_ports()) {
    if (reached.ok()) reached = OpenPort(*opened->line_, port);
  }
  if (!reached.ok()) return reached;
  if (cluster.Has("simulated-runtime")) return opened;  // which has no use for what follows
  TellLimits(tell);
  const auto lead_out = [&](const std::string& network) { return opened->line_->LeadOut(network); };
  const Status led = cluster.LeadOut(lead_out, true);
  if (!led.ok()) tell("pods and image pulls cannot reach anything outside the cluster: " + led.message());
  fixtures::OutsideLine& ports = *opened->line_;
  const auto open = [&ports](fixtures::OutsidePort port) {
    return ports.OpenPort(port, containers::ClusterNetwork::AddressOf(1) + ":" + std::to_string(port.number));
  };
  opened->node_ports_ = std::make_unique<fixtures::OpenNodePorts>(
      cluster.posix_env(), cluster.client(),
      fixtures::MachinePorts{.open = open, .close = [&ports](fixtures::OutsidePort port) { ports.ClosePort(port); }},
      tell);
  opened->gateway_ports_ =
      std::make_unique<fixtures::OpenGatewayPorts>(cluster.posix_env(), cluster.client(), ports, tell);
  return opened;
}

Result<int> OpenedCluster::OpenLoopbackPort(int wanted) {
  Result<int> port = wanted == 0 ? line_->ChoosePort() : wanted;
  if (!port.ok()) return port;
  const Status opened = OpenPort(*line_, *port);
  return opened.ok() ? port : opened;
}

}  // namespace kp::cli
