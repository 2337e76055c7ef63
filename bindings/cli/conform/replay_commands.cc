#include "bindings/cli/conform/replay_commands.h"

#include "conformance/engine/python_tests.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"
#include "reports/replay_command.h"

namespace kp::cli {
namespace {

// These return "" or a flag after a space.
std::string FlagIf(bool is_set, const std::string& name) { return is_set ? " --" + name : ""; }
std::string FlagWith(const std::string& name, const std::string& value, std::string_view usual = "") {
  return value == usual ? "" : " --" + name + " " + reports::ShellWord(value);
}
std::string FlagWith(const std::string& name, int value, int usual) {
  return FlagWith(name, std::to_string(value), std::to_string(usual));
}

std::string KubeconfigFlags(const conformance::ClusterShape& shape) {
  return (shape.kubeconfig.empty() ? " --backend remote" : FlagWith("kubeconfig", shape.kubeconfig)) +
         FlagWith("context", shape.context);
}

std::string RemoteFlags(const ConformCommand& command) {
  const conformance::ClusterShape& shape = command.shape;
  std::string flags = KubeconfigFlags(shape) + FlagWith("require-add-ons", Join(shape.required_add_ons, ","));
  flags +=
      FlagIf(shape.slow, "slow") + FlagIf(shape.faults, "faults") + FlagIf(shape.allow_disruptive, "allow-disruptive");
  flags += FlagIf(shape.allow_no_pods, "allow-no-pods") + FlagIf(shape.fresh_namespaces, "fresh-namespaces");
  flags += FlagWith("docker-config", command.docker_config) + FlagWith("pod-patch", command.pod_patch_file);
  for (const api::Member& label : shape.namespace_labels.members()) {
    flags += " --namespace-labels " + std::string(label.key.text()) + "=" + label.value.str();
  }
  return flags;
}

std::string StoreFlags(const ConformCommand& command) {
  const conformance::ClusterShape& shape = command.shape;
  const EtcdAccess& etcd = command.etcd;
  return " --area store" + FlagWith("etcd", shape.etcd_binary) + FlagWith("etcd-endpoints", Join(etcd.endpoints, ",")) +
         FlagWith("etcd-cafile", etcd.ca_file) + FlagWith("etcd-certfile", etcd.certificate_file) +
         FlagWith("etcd-keyfile", etcd.key_file) + FlagWith("members", shape.members, 1) + FlagIf(shape.slow, "slow") +
         FlagIf(etcd.given() && shape.allow_disruptive, "allow-disruptive");
}

std::string BundledFlags(const ConformCommand& command, const std::string& backend) {
  const conformance::ClusterShape& shape = command.shape;
  const conformance::ClusterShape usual;
  const bool is_sim = backend == "sim";
  std::string flags = " --backend " + backend;
  for (const std::string& word : command.stock.Words()) flags += " " + reports::ShellWord(word);
  flags += FlagWith("etcd", shape.etcd_binary) + FlagWith("apiservers", shape.apiservers, usual.apiservers);
  flags += FlagIf(shape.faults, "faults") + FlagWith("experiment", shape.experiment);
  if (!is_sim)
    flags += FlagIf(shape.slow, "slow") + FlagIf(shape.real_containers, "real-containers") + FlagWith("cni", shape.cni);
  flags += FlagWith("members", shape.members, shape.faults ? kMembersUnderFaults : usual.members);
  if (is_sim && shape.tls != usual.tls)
    flags += shape.tls == conformance::TlsChoice::kAlways ? " --tls always" : " --tls never";
  flags += FlagWith("ip-family", shape.ip_family, usual.ip_family) + FlagWith("nodes", shape.nodes, usual.nodes);
  if (!is_sim) flags += FlagWith("etcd-servers", shape.etcd_servers);
  if (shape.release != usual.release) flags += " --emulated-version 1." + std::to_string(shape.release);
  if (shape.upgrade_to != 0) flags += " --upgrade-to 1." + std::to_string(shape.upgrade_to);
  return flags;
}

}  // namespace

std::string ConformReplayCommand(const ConformCommand& command, const conformance::Job& job) {
  const bool is_sim = job.backend == "sim";
  std::string line = "kubeproof" + FlagWith("mutant", ActiveMutant()) + " conform";
  line += job.backend == "remote"        ? RemoteFlags(command)
          : command.shape.IsStoreAlone() ? StoreFlags(command)
                                         : BundledFlags(command, job.backend);
  if (conformance::IsPythonTest(job.behaviour.variant)) line += FlagWith("tests", Join(command.tests, ","));
  line += " --id " + std::string(job.behaviour.id);
  if (!is_sim) line += FlagWith("image", job.settings.image.name, conformance::kBundledImage);
  if (is_sim || conformance::IsGenerated(job.behaviour.id)) line += " --seed " + std::to_string(job.seed);
  line += FlagIf(!job.tolerates_contradictions, "strict");
  if (job.exact_messages) line += *job.exact_messages ? " --messages exact" : " --messages any";
  return line;
}

std::string ConformBatchCommand(const ConformCommand& command) {
  return "kubeproof conform" + BundledFlags(command, std::string(fixtures::BackendName(command.backends.front()))) +
         FlagWith("id", Join(command.selection.ids, ",")) + " --seed " + std::to_string(command.seed);
}

std::string ConformCleanUpCommand(const conformance::ClusterShape& shape, const std::string& mark) {
  return "kubeproof conform" + KubeconfigFlags(shape) + " --clean-up" + (mark.empty() ? "" : "=" + mark);
}

}  // namespace kp::cli
