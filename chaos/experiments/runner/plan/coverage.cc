#include "chaos/experiments/runner/plan/coverage.h"

#include <algorithm>
#include <set>

namespace kp::chaos {
namespace {

using Names = std::vector<std::string_view>;

const Names kProcesses = {"store", "apiserver", "controller-manager", "scheduler", "kubelet", "dns"};
const Names kClients = {"controller-manager", "scheduler", "kubelet", "programs"};

struct Row {
  std::string_view fault;
  Names possible;
};

Names PossibleFor(const fixtures::FaultInfo& fault) {
  const bool of_store = fault.Has(fixtures::kOnDisk) || fault.Has(fixtures::kOnLink) ||
                        fault.needs == fixtures::Needs::kStoreApi || fault.target.empty();
  return of_store ? Names{"store"} : kProcesses;
}

std::string_view ObjectsOf(const FaultInfo& fault) {
  return fault.Has(fixtures::kOnOneObject) ? "objects" : fault.Has(fixtures::kOnNodes) ? "nodes" : "pods";
}

// Agents have many faults that processes have, too.
void AddNodeFaults(std::vector<Row>& rows) {
  for (const FaultInfo& fault : FaultsIn(Scope::kNode)) {
    auto row = std::ranges::find(rows, fault.name, &Row::fault);
    if (row == rows.end()) row = rows.insert(rows.end(), {fault.name, {}});
    if ((fault.mechanism.victims & (kNodeItself | kComponentOf)) != 0) row->possible.emplace_back("nodes");
    if ((fault.mechanism.victims & kPodsOf) != 0) row->possible.emplace_back("pods");
  }
}

std::vector<Row> Rows() {
  std::vector<Row> rows;
  for (const fixtures::FaultInfo& fault : FaultsIn(Scope::kProcess)) rows.push_back({fault.name, PossibleFor(fault)});
  for (const FaultInfo& fault : FaultsIn(Scope::kObject)) {
    rows.push_back({fault.name, {ObjectsOf(fault)}});
  }
  for (const FaultInfo& fault : FaultsIn(Scope::kApi)) rows.push_back({fault.name, kClients});
  AddNodeFaults(rows);
  return rows;
}

// Words such as `leader` stand for members of the store.
Names HitBy(const PlannedBreak& fault) {
  if (fault.object) return {ObjectsOf(fault.info())};
  if (fault.node) return {fault.node->on_nodes ? "nodes" : "pods"};
  const std::string& target = fault.api ? fault.api->process : fault.process->target;
  const Names& known = fault.api ? kClients : kProcesses;
  if (target == "any" || (fault.api && target == "all")) return known;
  const auto named =
      std::ranges::find_if(known, [&](std::string_view component) { return target.starts_with(component); });
  if (named != known.end()) return {*named};
  return {fault.api ? "programs" : "store"};
}

}  // namespace

const std::vector<std::string_view>& CoveredComponents() {
  static const Names kAll = {
      "store",   "apiserver", "controller-manager", "scheduler", "kubelet", "dns", "nodes", "pods",
      "objects", "programs"};
  return kAll;
}

std::vector<CoverageCell> CoverageOf(const std::vector<Experiment>& experiments) {
  std::vector<CoverageCell> cells;
  for (const Row& row : Rows()) {
    for (const std::string_view component : CoveredComponents()) {
      CoverageCell cell{std::string(row.fault), std::string(component), {}};
      for (const Experiment& experiment : experiments) {
        const bool covers = std::ranges::any_of(experiment.faults, [&](const PlannedBreak& fault) {
          return fault.fault() == row.fault && std::ranges::count(HitBy(fault), component) > 0;
        });
        if (covers) cell.experiments.push_back(experiment.name);
      }
      const bool possible = std::ranges::count(row.possible, component) > 0;
      if (possible || !cell.experiments.empty()) cells.push_back(std::move(cell));
    }
  }
  return cells;
}

std::string CoverageTable(const std::vector<CoverageCell>& cells) {
  constexpr size_t kFaultWidth = 14;
  std::string text(kFaultWidth, ' ');
  for (const std::string_view component : CoveredComponents()) text += "  " + std::string(component);
  const auto add = [&text](size_t width, const std::string& content) {
    text += std::string(width > content.size() ? width - content.size() : 0, ' ') + content;
  };
  size_t covered = 0;
  for (size_t i = 0; i < cells.size();) {
    const std::string& fault = cells[i].fault;
    std::string line = "\n" + fault;
    line.resize(std::max(line.size(), kFaultWidth + 1), ' ');
    text += line;
    for (const std::string_view component : CoveredComponents()) {
      const bool here = i < cells.size() && cells[i].fault == fault && cells[i].component == component;
      const size_t count = here ? cells[i].experiments.size() : 0;
      add(component.size() + 2, !here ? "" : count == 0 ? "-" : std::to_string(count));
      covered += count > 0 ? 1 : 0;
      i += here ? 1 : 0;
    }
    text.erase(text.find_last_not_of(' ') + 1);
  }
  return text + "\n\n" + std::to_string(covered) + " of " + std::to_string(cells.size()) + " are covered\n";
}

api::Value CoverageValue(const std::vector<CoverageCell>& cells) {
  std::vector<api::Value> values;
  for (const CoverageCell& cell : cells) {
    std::vector<api::Value> names(cell.experiments.begin(), cell.experiments.end());
    values.push_back(api::Obj(
        {{"fault", cell.fault}, {"component", cell.component}, {"experiments", api::Value::Array(std::move(names))}}));
  }
  return api::Obj({{"cells", api::Value::Array(std::move(values))}});
}

}  // namespace kp::chaos
