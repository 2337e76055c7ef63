#include "bindings/cli/experiments/agent_install.h"

#include <unistd.h>

#include <cstdio>
#include <set>

#include "bindings/cli/commands.h"
#include "bindings/cli/component.h"
#include "bindings/cli/image_export.h"
#include "chaos/agent/manifest.h"
#include "chaos/experiments/host/experiment_cluster.h"
#include "chaos/experiments/install/agent_image.h"
#include "chaos/experiments/install/cluster_reads.h"
#include "chaos/experiments/install/installation.h"
#include "fixtures/rootless/own_root.h"
#include "fixtures/user/own_process.h"
#include "fixtures/user/program_output.h"
#include "reference/base/architecture.h"
#include "reference/base/sha.h"
#include "reference/base/strings.h"
#include "reference/containers/registry/access.h"
#include "reports/runs/run_folder.h"

namespace kp::cli {
namespace {

using chaos::NodeAgent;

struct InstallFlags {
  Ground ground;
  Duration timeout{};
  std::string image;
  std::vector<std::string> faults;
  bool build = true;
  std::string archive;
  std::string load;
  std::string pull_secret;
  std::string docker_config;
  std::string ca_file;
  std::string host_folders = containers::kHostFolders;

  bool pushes() const { return build && archive.empty() && load.empty(); }
};

int Unavailable(const Status& status) { return Complain("agent", status.message(), kEnvironment); }

Status CheckImageFlags(const InstallFlags& flags) {
  const auto invalid = [](const std::string& why) { return Status(Code::kInvalidArgument, why); };
  if (flags.image.empty()) return invalid("--image is required, such as registry.example.com/team/kubeproof:1");
  const auto name = containers::ParseImageName(flags.image);
  if (!name.ok()) return invalid("--image: " + name.status().message());
  if (flags.build && !name->digest.empty()) return invalid("--image: a digest needs --build=false");
  if (!flags.build && !(flags.archive.empty() && flags.load.empty())) {
    return invalid("--archive and --load cannot be used with --build=false");
  }
  if (flags.archive == "-") return invalid("--archive must name a file");
  if (flags.pushes() && !flags.image.starts_with(name->host + "/")) {
    return invalid(
        "--image names no registry to push to. Without a registry, add --archive FILE, or "
        "--load 'kind load image-archive'");
  }
  return AgentManifestFor(flags.image, flags.faults).status();
}

Result<InstallFlags> ParseInstallFlags(int argc, char** argv) {
  const std::string_view verb = argv[0];
  InstallFlags flags;
  std::string timeout = "3m";
  Flags parser;
  parser.Text("kubeconfig", &flags.ground.kubeconfig);
  parser.Text("context", &flags.ground.context);
  if (verb != "status") parser.DurationText("timeout", &timeout);
  if (verb == "install") {
    parser.Text("image", &flags.image);
    parser.List("faults", &flags.faults);
    parser.Boolean("build", &flags.build);
    parser.Text("archive", &flags.archive);
    parser.Text("load", &flags.load);
    parser.Text("pull-secret", &flags.pull_secret);
    parser.Text("docker-config", &flags.docker_config);
    parser.Text("ca-file", &flags.ca_file);
    parser.Text("hosts-dir", &flags.host_folders);
  }
  if (Status parsed = parser.Parse(argc, argv); !parsed.ok()) return parsed;
  const auto duration = ParseDuration(timeout);
  if (!duration.ok() || *duration <= 0s)
    return Status(Code::kInvalidArgument, "--timeout: expected a duration such as 3m");
  flags.timeout = *duration;
  if (Status valid = verb == "install" ? CheckImageFlags(flags) : Status::Ok(); !valid.ok()) return valid;
  if (verb != "status" && !flags.ground.foreign() && flags.archive.empty()) {
    return Status(Code::kInvalidArgument, "name the cluster with --kubeconfig or --context");
  }
  return flags;
}

// Builds the image in a store of its own, and pushes it or writes it to `archive`.
int BuildAndSend(const InstallFlags& flags, const std::string& directory, const std::string& archive) {
  const auto login = flags.pushes() ? LoginForPush(flags.image, flags.docker_config) : std::string();
  if (!login.ok()) return Unavailable(login.status());
  const auto send = [&]() -> int {
    const ImageSource source{directory + "/images", flags.image};
    containers::ImageStore store(source.store);
    if (Status built = chaos::BuildAgentImage(store, flags.image); !built.ok()) return Unavailable(built);
    const auto sent = flags.pushes() ? PushImage(source, {flags.image, *login, flags.ca_file, flags.host_folders})
                                     : ExportImage(source, flags.image, archive);
    if (!sent.ok()) return Unavailable(sent.status());
    std::printf("%s %s for %s\n", flags.pushes() ? "pushed" : "built", sent->c_str(), kPlatform);
    std::fflush(stdout);
    return kPass;
  };
  // The files of the image belong to root.
  if (geteuid() != 0) {
    if (const auto code = fixtures::AmongOwnUsers(send); code.ok()) return *code;
  }
  // PushImage and ExportImage install signal handlers, which must not outlast them.
  const ProcessEnd end = InOwnProcess(send);
  return end.signal.empty() ? end.code : kAborted;
}

int DeliverImage(const InstallFlags& flags) {
  const auto directory = fixtures::GuardedFolder::Make("/proc/self/exe");
  if (!directory.ok()) return Unavailable(directory.status());
  const std::string archive = flags.archive.empty() ? (*directory)->path() + "/kubeproof.tar" : flags.archive;
  if (const int code = BuildAndSend(flags, (*directory)->path(), archive); code != kPass || flags.pushes()) return code;
  if (flags.load.empty()) {
    std::printf("load it on every node, for example with: kind load image-archive %s\n", archive.c_str());
    return kPass;
  }
  const auto loaded = OutputOf({"/bin/sh", "-c", flags.load + " \"$1\"", "sh", archive}, {});
  return loaded.ok() ? kPass : Complain("agent", "--load: " + loaded.status().message(), kEnvironment);
}

int PrintAgents(const Result<std::vector<NodeAgent>>& agents) {
  if (!agents.ok()) return Unavailable(agents.status());
  for (const NodeAgent& agent : *agents) {
    const char* node = agent.node.c_str();
    if (agent.state != NodeAgent::State::kReady) {
      const bool is_excluded = agent.state == NodeAgent::State::kExcluded;
      std::printf("%s: %s: %s\n", node, is_excluded ? "no agent" : "not ready", agent.reason.c_str());
      continue;
    }
    std::printf("%s: ready, supports all faults%s\n", node, agent.lacks.empty() ? "" : " except");
    std::map<std::string, std::vector<std::string>> by_reason;
    for (const auto& [fault, reason] : agent.lacks) by_reason[reason].push_back(fault);
    for (const auto& [reason, faults] : by_reason)
      std::printf("  %s: %s\n", Join(faults, ", ").c_str(), reason.c_str());
  }
  std::fflush(stdout);
  return chaos::AgentsAreReady(*agents) ? kPass : Complain("agent", "the agents are not ready", kEnvironment);
}

int AwaitAgents(fixtures::Cluster& cluster, Duration timeout) {
  Result<std::vector<NodeAgent>> agents = std::vector<NodeAgent>();
  std::set<std::string> shown;
  chaos::PollCluster(cluster, timeout, [&] {
    agents = chaos::InspectAgents(cluster);
    if (!agents.ok()) return false;
    bool is_waiting = false;
    for (const NodeAgent& agent : *agents) {
      if (agent.state != NodeAgent::State::kNotReady) continue;
      is_waiting = true;
      if (shown.insert(agent.reason).second)
        std::printf("waiting for %s: %s\n", agent.node.c_str(), agent.reason.c_str());
    }
    std::fflush(stdout);
    return !is_waiting;
  });
  return PrintAgents(agents);
}

int InstallAgents(const InstallFlags& flags) {
  if (!flags.ground.foreign()) return DeliverImage(flags);
  chaos::AgentPodOptions options{.pull_secret = flags.pull_secret};
  if (flags.build) {
    // Nothing is pushed for a cluster that cannot be reached.
    if (const Status reached = ReachCluster(flags.ground).status(); !reached.ok()) return Unavailable(reached);
    if (const int code = DeliverImage(flags); code != kPass) return code;
    const auto binary = ReadFile("/proc/self/exe");
    if (!binary.ok()) return Unavailable(binary.status());
    options.binary_digest = HexEncode(Sha256(*binary));
    options.architecture = kArchitecture;
    // In a registry, the name of a loaded image may belong to somebody else.
    options.pull_policy = flags.pushes() ? "Always" : "Never";
  }
  const auto ground = ReachCluster(flags.ground);
  if (!ground.ok()) return Unavailable(ground.status());
  const Status applied = chaos::ApplyAgents(*ground->cluster, *AgentManifestFor(flags.image, flags.faults), options);
  return applied.ok() ? AwaitAgents(*ground->cluster, flags.timeout) : Unavailable(applied);
}

}  // namespace

int ManageAgents(int argc, char** argv) {
  const std::string_view verb = argv[0];
  const auto flags = ParseInstallFlags(argc, argv);
  if (!flags.ok()) return Complain("agent", flags.status().message(), kUsage);
  if (verb == "install") return InstallAgents(*flags);
  const auto ground = ReachCluster(flags->ground);
  if (!ground.ok()) return Unavailable(ground.status());
  if (verb == "status") return PrintAgents(chaos::InspectAgents(*ground->cluster));
  if (Status removed = chaos::RemoveAgents(*ground->cluster, flags->timeout); !removed.ok())
    return Unavailable(removed);
  std::puts("removed the agents");
  return kPass;
}

Result<std::string> AgentManifestFor(const std::string& image, const std::vector<std::string>& faults) {
  std::vector<fixtures::FaultKind> kinds;
  for (const std::string& name : faults) {
    const auto* known = FindFault(name, chaos::Scope::kNode);
    if (known == nullptr) return Status(Code::kInvalidArgument, "--faults: unknown fault " + Quote(name));
    kinds.push_back(known->kind);
  }
  if (kinds.empty()) {
    for (const auto& fault : FaultsIn(chaos::Scope::kNode)) kinds.push_back(fault.kind);
  }
  return chaos::AgentManifest(image, kinds);
}

}  // namespace kp::cli
