// docs/reference/faults.md, from the table of faults.
#include <algorithm>

#include "bindings/cli/help/reference_pages.h"
#include "chaos/experiments/runner/plan/fault_support.h"
#include "fixtures/injection/faults/fault_table.h"
#include "reference/base/strings.h"

namespace kp::cli {
namespace {

struct ScopeSection {
  fixtures::Scope scope;
  const char* title;
  const char* introduction;
};

constexpr ScopeSection kScopeSections[] = {
    {fixtures::Scope::kObject, "Faults of API objects",
     "These faults only call the API, so they need no agent. `objects` selects the pods or nodes, and `object` names "
     "one object."},
    {fixtures::Scope::kNode, "Faults of pods and nodes",
     "`objects` selects the pods or nodes. Outside the simulator, an agent on each node injects these faults; see "
     "[`kubeproof chaos agent install`](commands.md#kubeproof-chaos-agent-install)."},
    {fixtures::Scope::kApi, "Faults of API requests",
     "A proxy between a client and the API server injects these faults. `target` selects the client, and `resource` "
     "limits the fault to one resource."},
    {fixtures::Scope::kProcess, "Faults of control plane processes",
     "These faults affect the processes of a cluster that kubeproof started, with their links and disks. `target` "
     "selects the processes. [`kubeproof history record --nemesis`](commands.md#kubeproof-history-record) takes the "
     "same names."},
    {fixtures::Scope::kRequest, "Faults of `hunt operator`",
     "[`kubeproof hunt operator`](commands.md#kubeproof-hunt-operator) injects each of these at each write of an "
     "operator, and `server-error` also at its reads. It also [disturbs the operator's objects and "
     "pods](operator-hunts.md#disturbances)."},
};

// The default of a parameter, or "" if the table has none.
std::string DefaultOf(const fixtures::FaultInfo& fault, std::string_view field) {
  if (field == "amount" && fault.amount > Duration(0)) return FormatDuration(fault.amount);
  if (field == "target") return std::string(fault.scope == fixtures::Scope::kProcess ? fault.target : "all");
  if (field != "probability" || fault.probability <= 0) return "";
  std::string number = std::to_string(fault.probability);
  return number.erase(number.find_last_not_of('0') + 1);
}

std::string ParametersOf(const fixtures::FaultInfo& fault) {
  std::vector<std::string> parameters;
  for (const std::string_view field : fault.fields) {
    const std::string usual = DefaultOf(fault, field);
    const bool is_required = std::ranges::count(fault.required, field) > 0;
    parameters.push_back(MarkdownCode(field) + (is_required ? " (required)" : usual.empty() ? "" : " (" + usual + ")"));
  }
  return Join(parameters, ", ");
}

std::string TargetsOf(const fixtures::FaultInfo& fault) {
  switch (fault.scope) {
    case fixtures::Scope::kProcess:
      return fault.target.empty() ? "the store" : fault.Has(fixtures::kOnDisk) ? "store members" : "processes";
    case fixtures::Scope::kObject:
      return fault.Has(fixtures::kOnOneObject) ? "one object" : fault.Has(fixtures::kOnNodes) ? "nodes" : "pods";
    case fixtures::Scope::kApi: return "API clients";
    case fixtures::Scope::kRequest: return "the operator";
    case fixtures::Scope::kNode: break;
  }
  std::vector<std::string> targets;
  if ((fault.mechanism.victims & fixtures::kPodsOf) != 0) targets.emplace_back("pods");
  if ((fault.mechanism.victims & fixtures::kNodeItself) != 0) targets.emplace_back("nodes");
  if ((fault.mechanism.victims & fixtures::kComponentOf) != 0) targets.emplace_back("components");
  return Join(targets, ", ");
}

std::string SupportCell(const fixtures::Support& support) {
  if (support.how.empty()) return "no";
  return support.differs.empty() ? "yes" : "approximate: " + MarkdownText(support.differs);
}

std::string FaultLine(const fixtures::FaultInfo& fault) {
  std::string name = MarkdownCode(fault.name);
  for (const std::string_view old : fault.old_names) name += " (formerly " + MarkdownCode(old) + ")";
  const bool is_about_write = fault.scope == fixtures::Scope::kRequest && !fault.Has(fixtures::kLasts);
  const std::string effect = (is_about_write ? "a write " : "") + MarkdownText(fault.summary);
  return "| " +
         Join({name, effect, TargetsOf(fault), ParametersOf(fault), SupportCell(fault.sim), SupportCell(fault.local),
               SupportCell(fault.remote)},
              " | ") +
         " |\n";
}

}  // namespace

std::string FaultsPage() {
  std::string page = MarkdownTitle("Faults", "fixtures/injection/faults/fault_table.cc");
  page +=
      "\nAn experiment names a fault in `spec.faults[].fault`. [Experiment keys](experiment-keys.md) explains each "
      "parameter; the tables below show defaults in parentheses. Some names appear in two sections, and the kind of "
      "target then decides which fault is meant.\n\n"
      "The last three columns show the support in the simulator (`--backend sim`), on local processes "
      "(`--backend process`) and on your own cluster (`--kubeconfig`). `kubeproof chaos plan` shows how each fault of "
      "an experiment is injected and reverted.\n";
  for (const ScopeSection& section : kScopeSections) {
    page += "\n## " + std::string(section.title) + "\n\n" + section.introduction +
            "\n\n| Fault | Effect | Targets | Parameters | Simulator | Processes | Your cluster |\n"
            "|---|---|---|---|---|---|---|\n";
    for (const fixtures::FaultInfo& fault : FaultsIn(section.scope)) page += FaultLine(fault);
  }
  page += "\n## Faults that are not supported\n\n| Fault | Reason |\n|---|---|\n";
  for (const auto& [name, why] : chaos::RefusedFaults()) {
    page += "| " + MarkdownCode(name) + " | " + MarkdownText(why) + " |\n";
  }
  return page;
}

}  // namespace kp::cli
