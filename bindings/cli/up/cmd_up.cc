// kubeproof up: a cluster of local processes, until Ctrl-C.
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/invocation/rootless.h"
#include "bindings/cli/invocation/stock_flags.h"
#include "bindings/cli/invocation/stop_signals.h"
#include "bindings/cli/up/bundled_gates.h"
#include "bindings/cli/up/chaos_control.h"
#include "bindings/cli/up/forked_cluster.h"
#include "bindings/cli/up/monitoring_folder.h"
#include "bindings/cli/up/start_failure.h"
#include "bindings/cli/up/up_load_balancers.h"
#include "bindings/cli/up/with_cluster.h"
#include "bindings/components/node_rules.h"
#include "bindings/components/scheduler_config.h"
#include "bindings/components/store/up_store.h"
#include "chaos/api/component_doors.h"
#include "fixtures/backends/cluster/default_storage.h"
#include "fixtures/backends/kubeconfig/kubeconfig_entry.h"
#include "fixtures/backends/processes/cni_choice.h"
#include "fixtures/backends/processes/data_directory.h"
#include "fixtures/backends/processes/process_cluster.h"
#include "fixtures/backends/processes/process_ingress.h"
#include "fixtures/control/control.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/images/image_folder.h"
#include "fixtures/injection/network/way_out.h"
#include "fixtures/install/watched_definitions.h"
#include "fixtures/rootless/traced_cluster.h"
#include "reference/apiserver/audit_flags.h"
#include "reference/base/emulated_version.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"
#include "reference/containers/host_features.h"
#include "reference/runtime/posix/heap.h"
#include "reference/runtime/posix/signals.h"

namespace kp::cli {
namespace {

constexpr int kMostNodes = 100;
constexpr int kMostApiservers = 5;
constexpr int kMostSimulatedNodes = 5000;

int Usage(const std::string& message) { return Complain("up", message, kUsage); }

void Tell(const std::string& line) { std::fprintf(stderr, "kubeproof up: %s\n", line.c_str()); }

void TellOfEnd(const std::string& name, const std::string& how) {
  std::fprintf(stderr, "kubeproof up: restarting %s, which ended %s\n", name.c_str(), how.c_str());
}

// The machine's own runtime has one network for all that it runs: that of one node.
Status CheckMachineRuntime(const std::string& wanted, const fixtures::ProcessClusterOptions& options) {
  const std::string flag = "--container-runtime-endpoint";
  if (!options.runtime_endpoint.starts_with("unix:///")) {
    return {Code::kInvalidArgument, flag + ": expected unix:///PATH, got " + Quote(options.runtime_endpoint)};
  }
  if (!wanted.empty()) return {Code::kInvalidArgument, flag + " and --runtime cannot be used together"};
  if (options.static_control_plane)
    return {Code::kInvalidArgument, flag + " and --static-pods cannot be used together"};
  if (options.dual_stack) return {Code::kInvalidArgument, flag + " and --ip-family dual cannot be used together"};
  if (options.nodes != 1) return {Code::kInvalidArgument, flag + " supports only one node: use --nodes 1"};
  return Status::Ok();
}

// Real containers wherever they can run, unless the user says otherwise. `no_own_root`: why an ordinary user may not be
// root of his own namespaces, either.
Status ChooseRuntime(const std::string& wanted, const Status& no_own_root, fixtures::ProcessClusterOptions& options) {
  if (!wanted.empty() && wanted != "process" && wanted != "simulated") {
    return {Code::kInvalidArgument, "--runtime must be process or simulated"};
  }
  if (options.static_control_plane && wanted == "simulated")
    return {Code::kInvalidArgument, "--static-pods needs real containers, not --runtime simulated"};
  if (!options.runtime_endpoint.empty()) {
    options.real_containers = true;
    return CheckMachineRuntime(wanted, options);
  }
  if (wanted == "simulated" || (options.nodes == 0 && !options.static_control_plane)) return Status::Ok();
  const Status able = no_own_root.ok() ? containers::CanRunContainers() : no_own_root;
  options.real_containers = able.ok();
  if (able.ok()) return able;
  if (options.static_control_plane)
    return {able.code(), "--static-pods needs real containers, and this host lacks " + able.message()};
  if (containers::CanTraceContainers().ok()) {
    options.real_containers = options.traced = true;
    Tell("containers have no " + std::string(containers::kLacksOfTraced) + ", because this host lacks " +
         able.message());
    return Status::Ok();
  }
  // Simulated containers run no programs, so a user's test could pass although its Job would have failed.
  return {able.code(), "this host cannot run real containers: it lacks " + able.message() +
                           "; with --runtime simulated, pods become ready without running their programs"};
}

// Once the runtime is chosen.
Status CheckPlugins(const fixtures::ProcessClusterOptions& options) {
  if (options.cni.empty() && !options.network_attachments) return Status::Ok();
  if (!options.real_containers || options.traced || !options.runtime_endpoint.empty()) {
    return {Code::kInvalidArgument, "--cni and --network-attachments need the bundled runtime, with namespaces"};
  }
  if (options.cni.empty()) return Status::Ok();
  const Status usable = fixtures::CheckCniChoice(options.cni, options.cni_plugins);
  if (usable.ok()) Tell("with --cni, NetworkPolicies have no effect unless the plugins enforce them");
  return usable;
}

// Whether this process reaches the nodes' addresses. A machine whose own runtime has the pods is their node.
bool OpenToMachine(fixtures::ProcessCluster& cluster, const fixtures::ProcessClusterOptions& options) {
  if (!options.real_containers || !options.runtime_endpoint.empty()) return options.real_containers;
  const Status opened = cluster.OpenToMachine();
  if (!opened.ok()) Tell("only pods can reach node ports: " + opened.message());
  return opened.ok() && !options.traced;
}

// Without it pods reach the cluster alone.
Result<std::unique_ptr<fixtures::WayOut>> LeadOut(fixtures::ProcessCluster& cluster) {
  std::unique_ptr<fixtures::WayOut> way;
  const auto open = [&](const std::string& network) {
    const fixtures::WayOutPlace place{.network = network, .log = cluster.folder() + "/way-out.log"};
    auto started = fixtures::WayOut::Start(cluster.posix_env().disk(), place);
    if (started.ok()) way = std::move(*started);
    return started.status();
  };
  const Status led = cluster.LeadOut(open, false);
  if (!led.ok()) return led;
  return way;
}

struct UpOptions {
  fixtures::ProcessClusterOptions cluster;
  UpStoreOptions store;
  bool store_only = false;
  std::string runtime;
  bool egress = false;
  bool ingress = true;
  std::vector<int> ingress_ports;
  UpLoadBalancers load_balancers;
  std::string kubeconfig;
  std::string definitions;  // a folder of CustomResourceDefinitions
  std::string monitoring;   // a folder for the files of Prometheus
  apiserver::AuditFlags audit;
  StockFlags stock;
  std::vector<std::string> feature_gates;
  bool real_containers = false;
  bool api_faults = false;
  std::string timeout;
  bool die_with_parent = false;
};

Status ParseFlags(int argc, char** argv, UpOptions& up) {
  std::vector<std::string> etcd_servers;
  std::vector<std::string> versions;
  std::vector<std::string> ingress_ports;
  std::string family = "ipv4";
  Flags flags;
  flags.Integer("nodes", &up.cluster.nodes);
  flags.Integer("members", &up.cluster.members);
  flags.Integer("apiservers", &up.cluster.apiservers);
  up.stock.AddTo(flags);
  flags.List("feature-gates", &up.feature_gates);  // here, the flag does not need --kubernetes
  flags.Boolean("real-containers", &up.real_containers);
  flags.Integer("port", &up.cluster.apiserver_port);
  flags.Text("data-dir", &up.cluster.data_dir);
  flags.Text("kubeconfig", &up.kubeconfig);
  flags.Choice("log-level", kLogLevels, &up.cluster.log_level);
  flags.Choice("logging-format", kLogFormats, &up.cluster.log_format);
  flags.DurationText("timeout", &up.timeout);
  flags.Text("watch-crds", &up.definitions);
  flags.Text("monitoring", &up.monitoring);
  flags.List("etcd-servers", &etcd_servers);
  flags.Boolean("store-only", &up.store_only);
  flags.Text("etcd", &up.cluster.etcd);
  flags.Text("control", &up.store.control);
  flags.Boolean("api-faults", &up.api_faults);
  flags.List("member-flags", &up.store.member_flags);
  flags.Boolean("die-with-parent", &up.die_with_parent);
  flags.Text("runtime", &up.runtime);
  flags.Choice("ip-family", {"ipv4", "dual"}, &family);
  flags.Text("cni", &up.cluster.cni);
  flags.List("cni-bin-dir", &up.cluster.cni_plugins);
  flags.Boolean("network-attachments", &up.cluster.network_attachments);
  flags.Boolean("egress", &up.egress);
  flags.Boolean("ingress", &up.ingress);
  flags.List("ingress-ports", &ingress_ports);
  up.load_balancers.AddTo(flags);
  flags.Text("rules", &up.cluster.node_rules);
  flags.Text("container-runtime-endpoint", &up.cluster.runtime_endpoint);
  flags.List("allowed-unsafe-sysctls", &up.cluster.allowed_sysctls);
  flags.List("eviction-hard", &up.cluster.eviction_thresholds);
  flags.Boolean("stand-ins", &up.cluster.stand_ins);
  flags.Text("hosts-dir", &up.cluster.registry_hosts);
  flags.Boolean("static-pods", &up.cluster.static_control_plane);
  flags.List("emulated-version", &versions);
  flags.Text("scheduler-config", &up.cluster.scheduler_config);
  flags.List("csi-driver", &up.cluster.csi_drivers);
  flags.Text("audit-policy-file", &up.audit.policy);
  flags.Text("audit-log-path", &up.audit.log_path);
  flags.Text("audit-webhook-config-file", &up.audit.webhook_config);
  if (Status status = flags.Parse(argc, argv); !status.ok()) return status;
  const Result<int> release = EmulatedRelease(versions);
  if (!release.ok()) return release.status();
  up.cluster.release = *release;
  up.cluster.dual_stack = family == "dual";
  for (const std::string& port : ingress_ports) {
    up.ingress_ports.push_back(static_cast<int>(std::clamp<int64_t>(ParseInt(port).value_or(0), 0, 65536)));
  }
  for (std::string_view server : etcd_servers) {
    if (server.starts_with("https://"))
      return {Code::kInvalidArgument, "--etcd-servers: servers with TLS are not supported"};
    ConsumePrefix(server, "http://");
    up.cluster.etcd_servers.emplace_back(server);
  }
  return {};
}

// Stock Kubernetes has simulated nodes by default, which need no privileges.
Status ChooseStock(UpOptions& up) {
  const auto wrong = [](std::string message) { return Status(Code::kInvalidArgument, std::move(message)); };
  if (up.real_containers && up.runtime == "simulated") {
    return wrong("--real-containers and --runtime simulated cannot be used together");
  }
  if (up.real_containers && up.runtime.empty()) up.runtime = "process";
  if (up.timeout.empty()) up.timeout = up.stock.given() ? FormatDuration(fixtures::kStockStartTimeout) : "60s";
  const fixtures::ProcessClusterOptions& cluster = up.cluster;
  if (cluster.apiservers < 1 || cluster.apiservers > kMostApiservers) return wrong("--apiservers: expected 1 to 5");
  if (cluster.apiservers > 1 && (up.store_only || cluster.static_control_plane)) {
    return wrong("--apiservers cannot be used with --store-only or --static-pods");
  }
  if (Status usable = up.stock.Check(up.real_containers); !usable.ok()) return usable;
  if (up.store_only && !up.feature_gates.empty()) return wrong("--feature-gates cannot be used with --store-only");
  if (!up.stock.given()) return CheckBundledGates(up.feature_gates);
  if (up.runtime.empty()) up.runtime = "simulated";
  const bool on_nodes = up.stock.Has(fixtures::StockComponent::kKubelet);
  for (const auto& [flag, is_given] : {std::pair("--store-only", up.store_only),
                                       {"--static-pods", cluster.static_control_plane},
                                       {"--emulated-version", cluster.release != kNewestRelease},
                                       {"--container-runtime-endpoint", !cluster.runtime_endpoint.empty()},
                                       {"--csi-driver", !cluster.csi_drivers.empty()},
                                       {"--monitoring", !up.monitoring.empty()},
                                       {"--cni", on_nodes && !cluster.cni.empty()},
                                       {"--network-attachments", on_nodes && cluster.network_attachments},
                                       {"--hosts-dir", on_nodes && !cluster.registry_hosts.empty()},
                                       {"--stand-ins", on_nodes && cluster.stand_ins}}) {
    if (is_given) return wrong(std::string(flag) + " cannot be used with these stock components (--kubernetes)");
  }
  return Status::Ok();
}

Status Check(const UpOptions& up) {
  const auto wrong = [](std::string message) { return Status(Code::kInvalidArgument, std::move(message)); };
  const bool simulated = up.runtime == "simulated";
  if (up.cluster.nodes < 0 || up.cluster.nodes > (simulated ? kMostSimulatedNodes : kMostNodes))
    return wrong("--nodes: expected 0 to 100, or up to 5000 with --runtime simulated");
  if (!up.cluster.node_rules.empty() && !simulated) return wrong("--rules works only with --runtime simulated");
  if (up.cluster.stand_ins && simulated) return wrong("--stand-ins works only with real containers");
  if (!up.cluster.csi_drivers.empty() && (simulated || up.cluster.static_control_plane))
    return wrong("--csi-driver works only with real containers, and not with --static-pods");
  if (up.cluster.members < 1 || up.cluster.members > 9) return wrong("--members: expected 1 to 9");
  if (up.cluster.apiserver_port < 0 || up.cluster.apiserver_port > 65535) return wrong("--port: expected 1 to 65535");
  if (const std::vector<int>& ports = up.ingress_ports; !ports.empty()) {
    if (ports.size() != 2 || ports[0] == ports[1] || std::ranges::min(ports) < 1 || std::ranges::max(ports) > 65535)
      return wrong("--ingress-ports: expected two different ports, for HTTP and HTTPS, such as 8080,8443");
    if (!up.ingress || up.store_only)
      return wrong("--ingress-ports cannot be used with --ingress=false or --store-only");
  }
  std::error_code error;
  if (!up.definitions.empty() && !std::filesystem::exists(up.definitions, error))
    return wrong("--watch-crds: " + up.definitions + " does not exist");
  if (!up.definitions.empty() && up.store_only) return wrong("--watch-crds and --store-only cannot be used together");
  if (!up.monitoring.empty() && up.store_only) return wrong("--monitoring and --store-only cannot be used together");
  if (up.load_balancers.enabled && up.store_only)
    return wrong("--load-balancers and --store-only cannot be used together");
  if (Status balancers = up.load_balancers.Check(up.cluster); !balancers.ok()) return balancers;
  if (up.api_faults && (up.store_only || up.store.control.empty()))
    return wrong("--api-faults needs --control, and cannot be used with --store-only");
  if (up.store_only) return {};
  if (!up.cluster.scheduler_config.empty() && up.cluster.static_control_plane)
    return wrong("--scheduler-config and --static-pods cannot be used together");
  if (!up.audit.policy.empty() && up.cluster.static_control_plane)
    return wrong("--audit-policy-file and --static-pods cannot be used together");
  if (up.audit.log_path == "-") return wrong("--audit-log-path: expected a file");
  if (!up.store.member_flags.empty()) return wrong("--member-flags needs --store-only");
  const bool breakable = !up.cluster.etcd.empty() || !up.store.control.empty();
  const bool elsewhere =
      !up.cluster.data_dir.empty() || !up.cluster.etcd_servers.empty() || up.cluster.static_control_plane;
  if (!breakable || !elsewhere) return {};
  return wrong(
      "--etcd and --control can be combined with --data-dir, --etcd-servers and --static-pods only under --store-only");
}

// What the API server is told of the audit log, once that is known to be good.
Status PassAuditFlags(UpOptions& up) {
  if (up.audit.policy.empty() && up.audit.log_path.empty() && up.audit.webhook_config.empty()) return {};
  runtime::posix::PosixEnv env({.name = "up"});
  apiserver::AuditOptions options;
  if (Status status = apiserver::ReadAuditFlags(up.audit, env.disk(), options); !status.ok()) return status;
  for (const std::string& complaint : options.complaints) Tell(complaint);
  for (const auto& [flag, path] : {std::pair("policy-file", up.audit.policy),
                                   {"log-path", up.audit.log_path},
                                   {"webhook-config-file", up.audit.webhook_config}}) {
    if (path.empty()) continue;
    up.cluster.apiserver_flags.push_back(std::string("--audit-") + flag + "=" + fixtures::Absolute(path));
  }
  return {};
}

// Null without a folder. They are served when this returns, but for those that the API server has refused.
Result<std::unique_ptr<fixtures::WatchedDefinitions>> WatchDefinitions(fixtures::ProcessCluster& cluster,
                                                                       const std::string& folder) {
  constexpr Duration kPatience = 30s;
  if (folder.empty()) return std::unique_ptr<fixtures::WatchedDefinitions>();
  auto watched = std::make_unique<fixtures::WatchedDefinitions>(cluster.env(), cluster.client(), folder, Tell);
  if (cluster.Pump([&] { return watched->ready(); }, kPatience)) return watched;
  return Status(Code::kDeadlineExceeded, "--watch-crds: the API server does not answer");
}

// The default classes of claims and of Ingresses. Null with --ingress=false. `opened` may be null.
Result<std::unique_ptr<fixtures::ProcessIngress>> OfferClasses(fixtures::ProcessCluster& cluster, const UpOptions& up,
                                                               bool reaches_nodes, OpenedCluster* opened) {
  fixtures::ProcessIngressOptions options{
      .ports = up.ingress_ports, .is_open_to_machine = reaches_nodes && opened == nullptr, .report = Tell};
  if (opened != nullptr) options.open_port = std::bind_front(&OpenedCluster::OpenLoopbackPort, opened);
  Result<std::unique_ptr<fixtures::ProcessIngress>> ingress = std::unique_ptr<fixtures::ProcessIngress>();
  if (up.ingress) ingress = fixtures::ProcessIngress::Offer(cluster, std::move(options));
  if (!ingress.ok()) return Status(ingress.status().code(), "--ingress-ports: " + ingress.status().message());
  Status offered = fixtures::HasLocalStorage(cluster.stock()) ? fixtures::OfferStorage(cluster) : Status::Ok();
  if (offered.ok() && up.ingress) offered = (*ingress)->AwaitClass();
  if (!offered.ok()) return offered;
  return ingress;
}

// kubectl takes the value of its flag as one file, but splits $KUBECONFIG at colons.
std::string ExportedKubeconfig(const std::string& named, fixtures::ProcessCluster& cluster) {
  if (named.find(':') == std::string::npos) return named.empty() ? cluster.KubeconfigPath() : named;
  Tell("--kubeconfig names one file, not a list; KUBECONFIG cannot name " + named + ", because it has a colon");
  return cluster.KubeconfigPath();
}

// `outside`: of a cluster in namespaces of its own, see rootless.h.
int RunCluster(const UpOptions& up, const std::string& outside, Duration budget) {
  fixtures::ProcessClusterOptions options = up.cluster;
  if (!outside.empty()) {
    if (options.metrics) Tell("without root, only static pods can reach the metrics ports");
    const Status prepared = OpenedCluster::Prepare(outside, options);
    if (!prepared.ok()) return Complain("up", prepared.message(), kEnvironment);
  }
  const auto api = std::make_shared<chaos::BrokenApi>();
  if (up.api_faults) options.way_to_api = chaos::ThroughDoors(api, /*guarded=*/true);
  auto cluster = StartForked(options);
  if (!cluster.ok()) return ReportStartFailure(nullptr, cluster.status().message());
  const bool reaches_nodes = OpenToMachine(**cluster, options);
  std::unique_ptr<OpenedCluster> opened;
  if (!outside.empty()) {
    auto open = OpenedCluster::Open(**cluster, outside, Tell);
    if (!open.ok()) return Complain("up", open.status().message(), kEnvironment);
    opened = std::move(*open);
  }
  std::unique_ptr<fixtures::WayOut> way_out;
  if (up.egress && outside.empty() && !options.traced) {
    auto found = LeadOut(**cluster);
    if (!found.ok()) return Complain("up", "--egress: " + found.status().message(), kEnvironment);
    way_out = std::move(*found);
  }
  runtime::posix::PosixEnv& env = (*cluster)->posix_env();
  env.HandleSignals([&](int) { env.Stop(0); }, ClusterStopSignals());
  // The start of a stock API server is most of the time that the user waits.
  const Time started = env.Now() - (options.stock.any() ? env.Wall() - (*cluster)->started() : Duration(0));
  Status ready = (*cluster)->AwaitReady(budget);
  if (ready.code() == Code::kDeadlineExceeded)
    return ReportStartFailure(&env, ready.message() + "; use --timeout to wait longer");
  if (ready.ok()) ready = fixtures::NoteStoreStarted(options.data_dir, options.members);
  if (!ready.ok()) return ReportStartFailure(&env, ready.message());
  const auto ingress = OfferClasses(**cluster, up, reaches_nodes, opened.get());
  if (!ingress.ok()) return ReportStartFailure(&env, ingress.status().message());
  const Status balancers = up.load_balancers.Start(**cluster, options, reaches_nodes && opened == nullptr, Tell);
  if (!balancers.ok()) return ReportStartFailure(&env, "--load-balancers: " + balancers.message());
  const auto definitions = WatchDefinitions(**cluster, up.definitions);
  if (!definitions.ok()) return ReportStartFailure(&env, definitions.status().message());
  const auto monitoring = MonitoringFolder::Fill(**cluster, up.monitoring);
  if (!monitoring.ok()) return ReportStartFailure(&env, "--monitoring: " + monitoring.status().message());
  std::unique_ptr<fixtures::TracedCluster> traced;
  if (options.traced) traced = std::make_unique<fixtures::TracedCluster>(**cluster, Tell);
  const auto entry = fixtures::KubeconfigEntry::Add(up.kubeconfig, (*cluster)->kubeconfig());
  if (!entry.ok()) return ReportStartFailure(&env, "--kubeconfig: " + entry.status().message());
  ChaosControl chaos_control(**cluster, options, api);
  std::unique_ptr<fixtures::LineServer> control;
  if (!up.store.control.empty()) {
    auto listening = fixtures::ServeControl(**cluster, up.store.control, chaos_control.Extension());
    if (!listening.ok()) return ReportStartFailure(&env, "--control: " + listening.status().message());
    control = std::move(*listening);
  }
  const std::string path = ExportedKubeconfig(up.kubeconfig, **cluster);
  std::printf("%d store member%s, %d node%s ready after %s. Ctrl-C stops it.\n", options.members,
              options.members == 1 ? "" : "s", options.nodes, options.nodes == 1 ? "" : "s",
              FormatDuration(std::chrono::round<std::chrono::milliseconds>(env.Now() - started)).c_str());
  if (options.stock.any()) std::printf("%s\n", (*cluster)->ServerIdentity().c_str());
  if (const fixtures::StoreCluster* store = (*cluster)->breakable_store()) ShowStore(*store);
  std::printf("export KUBECONFIG=%s\n", path.c_str());
  std::fflush(stdout);
  runtime::posix::ReturnFreeHeap();  // what the start has needed
  return env.Run();
}

void CompleteOptions(UpOptions& up) {
  fixtures::ProcessClusterOptions& options = up.cluster;
  options.program = "/proc/self/exe";
  options.mutant = ActiveMutant();
  options.image_stores = {fixtures::UserImageFolder()};
  options.breakable_store = !options.etcd.empty() || !up.store.control.empty();
  options.data_dir = fixtures::Absolute(options.data_dir);
  options.on_end = TellOfEnd;
  up.definitions = fixtures::Absolute(up.definitions);
  up.monitoring = fixtures::Absolute(up.monitoring);
  options.metrics = !up.monitoring.empty();
  if (options.metrics) options.log_links = up.monitoring + "/containers";
  options.node_rules = fixtures::Absolute(options.node_rules);
  options.scheduler_config = fixtures::Absolute(options.scheduler_config);
  options.registry_hosts = fixtures::Absolute(options.registry_hosts);
  if (!fixtures::IsBundledCni(options.cni)) options.cni = fixtures::Absolute(options.cni);
  for (std::string& folder : options.cni_plugins) folder = fixtures::Absolute(folder);
  options.plays_nodes = up.runtime == "simulated";
  up.kubeconfig = fixtures::Absolute(up.kubeconfig);
}

}  // namespace

int RunUp(int argc, char** argv) {
  UpOptions up;
  char** const end = argv + argc;
  char** const separator = std::find(argv, end, std::string_view("--"));
  Status usable = ParseFlags(static_cast<int>(separator - argv), argv, up);
  if (usable.ok()) usable = ChooseStock(up);
  if (usable.ok()) usable = Check(up);
  if (!usable.ok()) return Usage(usable.message());
  if (separator != end) {
    if (separator + 1 == end) return Usage("missing command after --");
    return RunWithCluster({{argv + 1, separator}, {separator + 1, end}, up.store_only});
  }
  if (!up.cluster.node_rules.empty()) {
    runtime::posix::PosixEnv env({.name = "up"});
    const auto rules = ReadNodeRules(env.disk(), up.cluster.node_rules);
    if (!rules.ok()) return Usage(rules.status().message());
  }
  if (!up.cluster.scheduler_config.empty() && !up.stock.Has(fixtures::StockComponent::kScheduler)) {
    const auto configuration = ReadSchedulerConfig(up.cluster.scheduler_config);
    if (!configuration.ok()) return Usage("--scheduler-config: " + configuration.status().message());
  }
  if (Status audit = PassAuditFlags(up); !audit.ok()) return Usage(audit.message());
  const auto budget = ParseDuration(up.timeout);
  if (!budget.ok()) return Usage("--timeout: " + budget.status().message());
  if (*budget <= Duration(0)) return Usage("--timeout must be greater than 0");
  if (up.die_with_parent) runtime::posix::DieWithParent();
  const Status data = fixtures::CheckStoreData(up.cluster.data_dir);
  if (!data.ok()) return Complain("up", data.message(), kEnvironment);
  if (up.store_only) {
    up.store.etcd = up.cluster.etcd;
    up.store.members = up.cluster.members;
    up.store.data_dir = up.cluster.data_dir;
    const Status free = fixtures::CheckStoreDirectory(up.store.data_dir);
    return free.ok() ? RunUpStore(up.store) : Complain("up", free.message(), kEnvironment);
  }
  fixtures::ProcessClusterOptions& options = up.cluster;
  const Result<fixtures::StockOptions> stock = up.stock.Resolve();
  if (!stock.ok()) return Complain("up", stock.status().message(), kEnvironment);
  options.stock = *stock;
  options.stock.feature_gates = up.feature_gates;
  options.stock_start_timeout = *budget;
  CompleteOptions(up);
  const Status entry = fixtures::KubeconfigEntry::Check(up.kubeconfig);
  if (!entry.ok()) return Complain("up", "--kubeconfig: " + entry.message(), kEnvironment);
  const auto run = [&](const std::string& outside, const Status& no_own_root) {
    Status chosen = ChooseRuntime(up.runtime, no_own_root, options);
    if (chosen.ok()) chosen = CheckPlugins(options);
    if (chosen.ok()) return RunCluster(up, outside, *budget);
    return Complain("up", chosen.message(), chosen.code() == Code::kInvalidArgument ? kUsage : kEnvironment);
  };
  if (up.runtime == "simulated" && options.stock.any() && options.nodes > 0)
    Tell("containers are simulated, so their programs do not run; --real-containers runs them");
  const bool real = up.runtime != "simulated" && options.runtime_endpoint.empty() && options.nodes > 0;
  if (!real || geteuid() == 0) return run("", {});
  if (options.stock.any()) return Complain("up", "with --kubernetes, real containers need root", kEnvironment);
  const Result<int> ended = AsOwnRoot([&](const std::string& outside) { return run(outside, {}); });
  if (ended.ok()) return *ended;
  // What it lacked there would be missing out here, too.
  if (ended.status().code() == Code::kUnavailable) return Complain("up", ended.status().message(), kEnvironment);
  return run("", {ended.status().code(), "root, and user namespaces (" + ended.status().message() + ")"});
}

}  // namespace kp::cli
