#include "chaos/experiments/runner/forecast/experiment_plan.h"

#include <algorithm>

#include "chaos/agent/manifest.h"
#include "chaos/api/broken_api.h"
#include "chaos/experiments/runner/forecast/harm_forecast.h"
#include "chaos/experiments/runner/forecast/node_forecast.h"
#include "chaos/experiments/runner/forecast/object_forecast.h"
#include "chaos/experiments/runner/plan/fault_support.h"
#include "chaos/faults/targets.h"
#include "fixtures/backends/awaited_call.h"
#include "fixtures/injection/faults/fault_port.h"
#include "reference/api/selectors/selector.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"

namespace kp::chaos {
namespace {

constexpr char kByAnnotation[] = "when the fault ends, from an annotation that records the change";

std::string WhenOf(const PlannedBreak& fault, bool lasts) {
  std::string text = "after " + fault.at.ToString();
  if (fault.trigger && fault.trigger->entry > 0) {
    text += " from entry " + std::to_string(fault.trigger->entry) + " of the leader's log";
  } else if (fault.trigger) {
    const api::Value& object = fault.trigger->object;
    text += " from " + (fault.trigger->times > 1 ? "change " + std::to_string(fault.trigger->times) + " of " : "") +
            object["kind"].str() + " " + object["metadata"]["name"].str() + " with " + fault.trigger->expected.text;
  }
  return lasts ? text + ", for " + fault.lasts.ToString() : text;
}

// Words such as `leader` stand for one of the members; all else for processes by their names.
std::vector<std::string> ProcessTargets(const FaultSpec& fault, fixtures::Cluster& cluster) {
  fixtures::FaultPort* port = cluster.faults();
  if (port == nullptr || fault.target.empty()) return {};
  const std::optional<FaultKind> need = NeedOf(fault.kind);
  const bool is_some = need && !IsComponentBreak(fault, cluster.backend());
  const std::vector<std::string> able = is_some ? fixtures::TargetsOf(*port, *need) : port->Processes();
  std::vector<std::string> named;
  std::ranges::copy_if(able, std::back_inserter(named), [&](const std::string& process) {
    return process == fault.target || process.starts_with(fault.target + "-");
  });
  if (!named.empty()) return named;
  return fault.target == "any" ? able : MembersOf(able);
}

// On somebody else's cluster, only programs that the experiment gives a kubeconfig.
std::vector<std::string> ClientTargets(const Fault& fault, fixtures::Cluster& cluster) {
  std::vector<std::string> clients;
  fixtures::FaultPort* port = cluster.faults();
  for (const std::string& process : port == nullptr ? std::vector<std::string>() : port->Processes()) {
    const bool asks = !process.starts_with("store-") && !process.starts_with("apiserver-");
    if (asks && Fits(fault.process, {.name = process, .user = "", .user_agent = ""})) clients.push_back(process);
  }
  return clients.empty() ? std::vector<std::string>{"programs that use the experiment's kubeconfig"} : clients;
}

struct Selection {
  bool on_nodes = false;  // else pods
  std::string ns;
  std::string selector;
  std::vector<std::string> names;
  Share share;
};

Result<std::vector<std::string>> ObjectTargets(const Selection& fault, const Safety& safety,
                                               fixtures::Cluster& cluster) {
  const bool on_nodes = fault.on_nodes;
  const auto list = AwaitList(cluster, {on_nodes ? client::kNodes : client::kPods, on_nodes ? "" : fault.ns, "", ""});
  if (!list.ok()) return Status(Code::kUnavailable, list.status().message());
  const auto selector = api::Selector::Parse(fault.selector);
  if (!selector.ok()) return selector.status();
  std::vector<std::string> names;
  const api::Value& objects = *list;
  for (const api::Value& object : objects.items()) {
    if (!IsNamedIn(fault.names, object)) continue;
    const bool is_safe = safety.Protects(object);
    if (!is_safe && selector->Matches(object["metadata"]["labels"])) names.push_back(object["metadata"]["name"].str());
  }
  std::vector<std::string> chosen = names;
  chosen.resize(fault.share.Of(names.size()));
  BlastRadius radius(safety);
  const Status allowed =
      on_nodes ? radius.TakeNodes(chosen, objects.size()) : radius.TakePods(chosen.size(), objects.size());
  return allowed.ok() ? Result<std::vector<std::string>>(names) : allowed;
}

}  // namespace

Result<std::vector<PlannedStep>> PlanExperiment(const Experiment& experiment, fixtures::Cluster& cluster) {
  std::vector<PlannedStep> steps;
  const Safety safety = experiment.safety.On(cluster.backend());
  for (const PlannedBreak& written : experiment.faults) {
    const Result<PlannedBreak> placed = WithHostingNodes(written, cluster);
    const PlannedBreak& fault = placed.ok() ? *placed : written;
    const bool lasts = fault.has_duration();
    PlannedStep step{.fault = fault.ToString(), .when = WhenOf(fault, lasts), .effect = std::string(fault.summary())};
    const Support support = SupportOf(fault, cluster.backend());
    step.mechanism = std::string(NameOf(support.fidelity)) + ": " + support.how;
    if (!placed.ok()) step.notes.push_back("only nodes that will run pods with " + fault.hosting["selector"].str());
    if (fault.node) {
      const FaultInfo& info = InfoOf(fault.node->fault.kind, Scope::kNode);
      const NodeBreakPlan& plan = *fault.node;
      const auto forecast = ForeseeNodeBreak(written, experiment, cluster);
      if (!forecast.ok()) return forecast.status();
      step.targets = forecast->candidates;
      step.notes.insert(step.notes.end(), forecast->notes.begin(), forecast->notes.end());
      if (!plan.written_as.empty()) step.effect = FindFault(plan.written_as, Scope::kProcess)->summary;
      if (plan.peers) step.effect += "; the other end is " + plan.peers->ToString();
      const bool by_agents = cluster.backend() != fixtures::Backend::kSim && !WithoutAgents(plan, cluster.backend());
      step.undone = by_agents ? info.mechanism.undone : "when the fault ends, or when the cluster is deleted";
      if (by_agents) step.needs = Join(CapabilitiesFor({info.kind}), ", ");
    } else if (fault.info().kind == FaultKind::kRestartWorkload) {
      step.undone =
          "only if it cannot proceed; otherwise the pod template keeps the annotation "
          "kubectl.kubernetes.io/restartedAt";
    } else if (fault.object && fault.object->of_one()) {
      step.undone =
          fault.object->recreated.empty() ? kByAnnotation : "when the fault ends: the object is created again";
    } else if (fault.object) {
      const bool on_nodes = fault.object->on_nodes();
      auto targets =
          ObjectTargets({on_nodes, fault.object->ns, fault.object->selector, fault.object->names, fault.object->share},
                        safety, cluster);
      if (!targets.ok()) return targets.status();
      step.targets = *std::move(targets);
      const auto notes = ForeseeObjectFault(*fault.object, safety, cluster);
      if (!notes.ok()) return notes.status();
      step.notes.insert(step.notes.end(), notes->begin(), notes->end());
      step.undone = !lasts     ? "by the controller that owns the pods"
                    : on_nodes ? "when the fault ends: the nodes become schedulable again"
                               : kByAnnotation;
    } else {
      step.targets = fault.api ? ClientTargets(*fault.api, cluster) : ProcessTargets(*fault.process, cluster);
      step.undone = !lasts      ? "nothing to undo"
                    : fault.api ? "when the fault ends"
                                : "when the fault ends, or when the cluster is deleted";
    }
    // The other parts of the plan have reported the errors that matter.
    if (const auto harm = ForeseeHarm(written, experiment, cluster); harm.ok())
      step.notes.insert(step.notes.end(), harm->notes.begin(), harm->notes.end());
    steps.push_back(std::move(step));
  }
  return steps;
}

}  // namespace kp::chaos
