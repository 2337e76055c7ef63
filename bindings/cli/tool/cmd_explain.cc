// kubeproof tool explain: why a pod runs where it does, and who may connect to whom.
#include <cstdio>

#include "bindings/cli/invocation/command_table.h"
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/tool/cluster_reader.h"
#include "bindings/cli/tool/explain_network.h"
#include "reference/client/resources.h"
#include "reference/scheduler/explain.h"

namespace kp::cli {
namespace {

int ExplainScheduling(ClusterReader& cluster, const std::string& named) {
  const size_t slash = named.find('/');
  const std::string ns = slash == std::string::npos ? cluster.ns() : named.substr(0, slash);
  const std::string name = slash == std::string::npos ? named : named.substr(slash + 1);
  using Answer = ClusterReader::Answer;
  const Answer pod = cluster.Get({client::kPods, ns, name, ""});
  if (!pod.ok()) return Complain("tool explain", pod.error().message(), kEnvironment);
  const Answer nodes = cluster.List(client::kNodes);
  if (!nodes.ok()) return Complain("tool explain", nodes.error().message(), kEnvironment);
  const Answer pods = cluster.List(client::kPods);
  if (!pods.ok()) return Complain("tool explain", pods.error().message(), kEnvironment);
  const Answer namespaces = cluster.List(client::kNamespaces);
  if (!namespaces.ok()) return Complain("tool explain", namespaces.error().message(), kEnvironment);
  // What cannot be read, or is not there, changes scores only.
  std::vector<api::Value> workloads;
  for (const auto& [kind, resource] : {std::pair{"Service", client::kServices},
                                       {"ReplicaSet", client::kReplicaSets},
                                       {"StatefulSet", client::kStatefulSets},
                                       {"ReplicationController", client::kReplicationControllers}}) {
    const Answer all = cluster.List(resource, ns);
    if (!all.ok()) continue;
    for (const api::Value& object : ItemsOf(*all)) workloads.push_back(object.With("kind", kind));
  }
  const scheduler::Decision decision =
      scheduler::ExplainPod(*pod, ItemsOf(*nodes), ItemsOf(*pods), ItemsOf(*namespaces), workloads);
  std::fputs(scheduler::FormatExplanation(*pod, decision).c_str(), stdout);
  return kPass;
}

}  // namespace

int RunExplain(int argc, char** argv) {
  std::vector<std::string> words;
  std::vector<char*> rest = {argv[0]};
  for (int i = 1; i < argc; ++i) {
    std::string_view word = argv[i];
    // Words come before flags, so that a flag's own argument is none.
    if (rest.size() == 1 && !word.starts_with("-")) {
      words.emplace_back(word);
    } else {
      rest.push_back(argv[i]);
    }
  }
  std::string kubeconfig;
  Flags flags;
  flags.Text("kubeconfig", &kubeconfig);
  Status status = flags.Parse(static_cast<int>(rest.size()), rest.data());
  if (!status.ok()) return Complain("tool explain", status.message(), kUsage);
  const std::string verb = words.empty() ? "" : words[0];
  if (verb != "scheduling" && verb != "network")
    return Complain("tool explain", UnknownCommand("tool explain", verb), kUsage);
  const bool is_network = words.size() == 3 && words[0] == "network";
  if (!is_network && (words.size() != 2 || words[0] != "scheduling")) {
    return Complain("tool explain", "expected `scheduling POD` or `network POD TARGET`; see kubeproof tool explain -h",
                    kUsage);
  }
  const auto cluster = ClusterReader::Open(kubeconfig);
  if (!cluster.ok()) {
    const bool is_unnamed = cluster.status().code() == Code::kInvalidArgument;
    return Complain("tool explain", cluster.status().message(), is_unnamed ? kUsage : kEnvironment);
  }
  return is_network ? ExplainNetwork(**cluster, words[1], words[2]) : ExplainScheduling(**cluster, words[1]);
}

}  // namespace kp::cli
