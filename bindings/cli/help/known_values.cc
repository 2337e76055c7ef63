// Names that this program knows: behaviours, faults, workloads, deliberate bugs and so on.
#include <map>
#include <string_view>

#include "bindings/cli/help/completion.h"
#include "chaos/audit/charts/finding.h"
#include "chaos/audit/workloads/plan.h"
#include "chaos/experiments/runner/plan/experiment_library.h"
#include "chaos/faults/fault_spec.h"
#include "chaos/faults/random_faults.h"
#include "chaos/mutants.h"
#include "conformance/catalogue.h"
#include "conformance/statements.h"
#include "fixtures/injection/faults/fault.h"
#include "fixtures/injection/faults/fault_table.h"
#include "fixtures/scenarios/scenario.h"
#include "properties/checkers/checker.h"
#include "properties/linearizability/model.h"
#include "properties/workloads/workload.h"

namespace kp::cli {
namespace {

using Candidates = std::vector<Candidate>;

Candidates Words(std::initializer_list<const char*> words) {
  Candidates candidates;
  for (const char* word : words) candidates.push_back({word, ""});
  return candidates;
}

template <typename Kinds>
Candidates NamesOf(const Kinds& kinds) {
  Candidates candidates;
  for (const auto& kind : kinds) candidates.push_back({std::string(kind.name), std::string(kind.summary)});
  return candidates;
}

Candidates Areas() {
  std::map<std::string_view, int> counts;
  for (const auto& [id, entry] : conformance::BuiltinCatalogue().entries) ++counts[entry.area()];
  Candidates candidates;
  for (const auto& [area, count] : counts) {
    candidates.push_back({std::string(area), std::to_string(count) + " behaviours"});
  }
  return candidates;
}

Candidates Bases() {
  Candidates candidates;
  for (const conformance::Basis basis : conformance::kBases) candidates.push_back({std::string(BasisName(basis)), ""});
  return candidates;
}

Candidates Pages() {
  Candidates candidates;
  for (const auto& [page, statements] : conformance::Ledger::Builtin().pages()) candidates.push_back({page, ""});
  return candidates;
}

Candidates Behaviours() {
  Candidates candidates;
  for (const auto& [id, entry] : conformance::BuiltinCatalogue().entries) candidates.push_back({id, entry.then});
  return candidates;
}

Candidates Mutants() {
  Candidates candidates;
  for (const chaos::Mutant& mutant : chaos::BuiltinMutants()) candidates.push_back({mutant.name, mutant.breaks});
  return candidates;
}

Candidates Faults() {
  Candidates candidates = NamesOf(FaultsIn(fixtures::Scope::kProcess));
  candidates.push_back({std::string(chaos::kSwarm), "a random selection that depends on the seed"});
  candidates.push_back({"none", "no faults"});
  return candidates;
}

Candidates FaultDetails() {
  Candidates candidates = Words({"every=", "for=", "amount=", "probability="});
  for (const std::string_view target : chaos::Targets()) candidates.push_back({std::string(target), ""});
  return candidates;
}

Candidates ScenarioNames() {
  Candidates candidates;
  for (const auto& [name, scenario] : fixtures::Scenarios()) candidates.push_back({name, scenario.about});
  return candidates;
}

Candidates Experiments() {
  Candidates candidates;
  for (const auto& [name, text] : chaos::Library()) candidates.push_back({std::string(name), ""});
  return candidates;
}

Candidates WorkloadChecks() {
  Candidates candidates = Words({"default"});
  for (const std::string& name : chaos::audit::CheckNames()) candidates.push_back({name, ""});
  return candidates;
}

Candidates FileChecks() {
  Candidates candidates = Words({"default"});
  for (const chaos::charts::Step step : chaos::charts::AllSteps()) candidates.push_back({NameOf(step), ""});
  return candidates;
}

Candidates Workloads() { return NamesOf(workloads::Workloads()); }
Candidates Models() { return NamesOf(linearizability::ModelKinds()); }
Candidates Checkers() { return NamesOf(checkers::CheckerKinds()); }
Candidates Formats() { return Words({"jsonl", "edn", "porcupine-kv", "porcupine-etcd", "jepsen-log"}); }
Candidates LogLevels() { return Words({"debug", "info", "warning", "error"}); }
Candidates ProxyModes() { return Words({"auto", "nftables", "iptables", "ipvs", "userspace"}); }
Candidates Shells() { return Words({"bash", "zsh", "fish"}); }

std::map<std::string_view, Candidates (*)()>& Lists() {
  static std::map<std::string_view, Candidates (*)()> lists = {
      {"areas", Areas},
      {"bases", Bases},
      {"pages", Pages},
      {"behaviours", Behaviours},
      {"checkers", Checkers},
      {"experiments", Experiments},
      {"faults", Faults},
      {"faults:", FaultDetails},
      {"file-checks", FileChecks},
      {"formats", Formats},
      {"log-levels", LogLevels},
      {"models", Models},
      {"mutants", Mutants},
      {"proxy-modes", ProxyModes},
      {"scenarios", ScenarioNames},
      {"shells", Shells},
      {"workload-checks", WorkloadChecks},
      {"workloads", Workloads},
  };
  return lists;
}

}  // namespace

void AddKnownValues(std::string_view list, std::vector<Candidate> (*values)()) { Lists()[list] = values; }

std::vector<Candidate> KnownValues(std::string_view list) {
  const auto found = Lists().find(list);
  return found == Lists().end() ? Candidates() : found->second();
}

}  // namespace kp::cli
