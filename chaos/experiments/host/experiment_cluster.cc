#include "chaos/experiments/host/experiment_cluster.h"

#include <algorithm>
#include <cstdio>
#include <functional>

#include "chaos/api/component_doors.h"
#include "chaos/experiments/host/local_runs.h"
#include "chaos/experiments/host/seed_series.h"
#include "fixtures/backends/kubeconfig/kubeconfig_login.h"
#include "fixtures/backends/kubeconfig/user_kubeconfig.h"
#include "fixtures/backends/start_cluster.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/images/image_folder.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"
#include "reference/runtime/posix/posix_env.h"

namespace kp::chaos {
namespace {

// A dry run installs no release.
bool LacksBinaries(const fixtures::StockOptions& stock) {
  return stock.any() && (stock.release.directory.empty() || (stock.next.minor != 0 && stock.next.directory.empty()));
}

Status StartProcesses(const Experiment& experiment, const Ground& wanted, GroundCluster& ground) {
  fixtures::ProcessClusterOptions options{.members = experiment.members,
                                          .nodes = experiment.nodes,
                                          .mutant = ActiveMutant(),
                                          .breakable_store = true,
                                          .etcd = wanted.etcd,
                                          .release = wanted.release,
                                          .apiservers = wanted.apiservers,
                                          .stock = wanted.stock};
  options.store_only = experiment.store_only;
  if (experiment.store_only && wanted.stock.any()) {
    return {Code::kInvalidArgument, experiment.name + " has only a store, so --kubernetes has no effect"};
  }
  if (LacksBinaries(wanted.stock)) {
    std::fputs("kubeproof: this plan is for the bundled components, and may differ for stock ones\n", stderr);
    options.stock = {};
  }
  options.real_containers = experiment.NeedsAgents(fixtures::Backend::kProcess) && !experiment.store_only;
  if (options.real_containers) options.image_stores = {fixtures::UserImageFolder()};
  if (Status able = CanRunAgents(); options.real_containers && !able.ok()) return able;
  if (ground.api) options.way_to_api = ThroughDoors(ground.api, /*guarded=*/true);
  const auto is_stopped = [] { return !LocalRun::StoppedBy().empty(); };
  auto cluster = fixtures::StartCluster<fixtures::ProcessCluster>(options, {.is_stopped = is_stopped});
  if (!cluster.ok()) return cluster.status();
  ground.kubeconfig = (*cluster)->KubeconfigPath();
  fixtures::ProcessCluster& started = **cluster;
  ground.cluster = *std::move(cluster);
  if (!options.real_containers) return Status::Ok();
  auto agents = StartAgents(started, is_stopped);
  if (agents.ok()) ground.agents = std::move(*agents);
  return agents.status();
}

// Programs meet the same API as the components.
Status LeadPrograms(GroundCluster& ground) {
  auto door = ProgramDoor::Open(*ground.cluster, *ground.api);
  if (!door.ok()) return door.status();
  ground.door = std::move(*door);
  return Status::Ok();
}

Result<GroundCluster> Connect(const std::shared_ptr<fixtures::KubeconfigLogin>& login) {
  const auto client = login->LogIn();
  if (!client.ok()) return client.status();
  fixtures::RemoteClusterOptions options{.client = *client};
  options.renew = [login] {
    login->Refused();
    return login->LogIn();
  };
  options.nodes = 0;  // counted
  options.capabilities = {"apiserver"};
  auto cluster = fixtures::StartCluster(options);
  if (!cluster.ok()) return cluster.status();
  GroundCluster reached;
  reached.cluster = *std::move(cluster);
  return reached;
}

// Commands reach the cluster that the faults hit, whatever the current context of the user's own kubeconfig is.
Status WriteKubeconfig(const fixtures::KubeconfigLogin& login, GroundCluster& ground) {
  const Result<std::string> text = login.ForPrograms();
  if (!text.ok()) return text.status();
  auto folder = fixtures::GuardedFolder::Make("/proc/self/exe");
  if (!folder.ok()) return folder.status();
  ground.folder = std::move(*folder);
  ground.kubeconfig = ground.folder->path() + "/kubeconfig";
  return fixtures::WriteFile(ground.kubeconfig, *text);
}

}  // namespace

bool HasCommands(const Experiment& experiment) {
  const auto is_command = [](const Probe& probe) { return !probe.command.empty(); };
  return !experiment.programs.empty() || std::ranges::any_of(experiment.steady_state, is_command) ||
         std::ranges::any_of(experiment.abort_if, is_command);
}

Result<std::string> ContextOf(const Ground& ground) {
  if (!ground.context.empty()) return ground.context;
  runtime::posix::PosixEnv env({.name = "chaos"});
  const auto text = fixtures::ReadUserKubeconfig(env.disk(), ground.kubeconfig);
  if (!text.ok()) return text.status();
  const auto config = api::ParseYaml(*text);
  return config.ok() ? (*config)["current-context"].str() : Result<std::string>(config.status());
}

std::string NamespaceOf(const Ground& ground) {
  if (!ground.ns.empty()) return ground.ns;
  runtime::posix::PosixEnv env({.name = "chaos"});
  const auto text = fixtures::ReadUserKubeconfig(env.disk(), ground.kubeconfig);
  const auto config = text.ok() ? api::ParseYaml(*text) : text.status();
  if (!config.ok()) return "default";  // connecting reports the error
  const std::string name = ground.context.empty() ? (*config)["current-context"].str() : ground.context;
  for (const api::Value& context : (*config)["contexts"].items()) {
    const api::Value& ns = context["context"]["namespace"];
    if (context["name"].AsString() == name && !ns.empty()) return ns.str();
  }
  return "default";
}

Result<Experiment> InNamespaceOf(const Ground& ground, const Experiment& experiment) {
  const bool follows_context = ground.foreign() && experiment.ns == kNamespaceOfContext;
  if (ground.ns.empty() && !follows_context) return experiment;
  return experiment.InNamespace(NamespaceOf(ground));
}

Status CheckContext(const Experiment& experiment, const Ground& ground) {
  const std::vector<std::string>& named = experiment.contexts;
  if (named.empty()) return Status::Ok();
  const auto context = ContextOf(ground);
  if (!context.ok()) return context.status();
  if (std::ranges::find(named, *context) != named.end()) return Status::Ok();
  return {Code::kFailedPrecondition, experiment.name + " may run only in the context " + Join(named, " and ") +
                                         ", but the selected context is " + Quote(*context)};
}

Result<GroundCluster> ReachCluster(const Ground& ground) {
  Result<fixtures::KubeconfigLogin> login = fixtures::KubeconfigLogin::Read(ground.kubeconfig, ground.context);
  if (!login.ok()) return login.status();
  return Connect(std::make_shared<fixtures::KubeconfigLogin>(*std::move(login)));
}

Result<GroundCluster> StartSimulated(const Experiment& experiment, const Ground& ground, uint64_t seed) {
  fixtures::SimClusterOptions options{.seed = seed,
                                      .members = experiment.members,
                                      .apiservers = ground.apiservers,
                                      .nodes = experiment.nodes,
                                      .release = ground.release};
  options.store_only = experiment.store_only;
  options.dns = experiment.NeedsDns();
  GroundCluster made;
  if (experiment.BreaksApi()) {
    made.api = std::make_shared<BrokenApi>();
    options.way_to_api = ThroughDoors(made.api, /*guarded=*/false);
  }
  auto cluster = fixtures::StartCluster(options);
  if (!cluster.ok()) return cluster.status();
  made.cluster = *std::move(cluster);
  return made;
}

Result<GroundCluster> MakeCluster(const Experiment& experiment, const Ground& ground, uint64_t seed) {
  if (!ground.foreign() && ground.backend == "sim") {
    const std::optional<uint64_t> start = SharedStartOf(experiment, seed);
    Result<GroundCluster> started = StartSimulated(experiment, ground, start.value_or(seed));
    if (started.ok() && start) dynamic_cast<fixtures::SimCluster&>(*started->cluster).Reseed(seed);
    return started;
  }
  GroundCluster made;
  if (ground.foreign()) {
    Result<fixtures::KubeconfigLogin> read = fixtures::KubeconfigLogin::Read(ground.kubeconfig, ground.context);
    if (!read.ok()) return read.status();
    const auto login = std::make_shared<fixtures::KubeconfigLogin>(*std::move(read));
    auto reached = Connect(login);
    if (!reached.ok()) return reached.status();
    made = *std::move(reached);
    if (ground.for_commands || HasCommands(experiment)) {
      if (Status written = WriteKubeconfig(*login, made); !written.ok()) return written;
    }
  }
  if (experiment.BreaksApi()) made.api = std::make_shared<BrokenApi>();
  Status ready = ground.foreign() ? Status::Ok() : StartProcesses(experiment, ground, made);
  if (ready.ok() && made.api && !experiment.store_only) ready = LeadPrograms(made);
  if (!ready.ok()) return ready;
  return made;
}

}  // namespace kp::chaos
