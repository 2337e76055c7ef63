#include "conformance/engine/remote_flags.h"

#include "reference/base/strings.h"
#include "reports/replay_command.h"

namespace kp::cli {
namespace {

std::string FlagUnlessEmpty(const std::string& name, const std::string& value) {
  return value.empty() ? "" : " --" + name + " " + reports::ShellWord(value);
}

}  // namespace

std::string KubeconfigFlags(const ClusterShape& shape) {
  const std::string file =
      shape.kubeconfig.empty() ? "--backend remote" : "--kubeconfig " + reports::ShellWord(shape.kubeconfig);
  return file + FlagUnlessEmpty("context", shape.context);
}

std::string RemoteReplayFlags(const ClusterShape& shape) {
  std::string flags = KubeconfigFlags(shape) + FlagUnlessEmpty("require-add-ons", Join(shape.required_add_ons, ","));
  if (shape.slow) flags += " --slow";
  if (shape.faults) flags += " --faults";
  if (shape.allow_disruptive) flags += " --allow-disruptive";
  if (shape.allow_no_pods) flags += " --allow-no-pods";
  if (shape.fresh_namespaces) flags += " --fresh-namespaces";
  flags += FlagUnlessEmpty("docker-config", shape.docker_config) + FlagUnlessEmpty("pod-patch", shape.pod_patch_file);
  for (const api::Member& label : shape.namespace_labels.members()) {
    flags += " --namespace-labels " + std::string(label.key.text()) + "=" + label.value.str();
  }
  return flags;
}

}  // namespace kp::cli
