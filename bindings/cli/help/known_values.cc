// Names that this program knows: behaviours, faults, workloads, deliberate bugs and so on.
#include <functional>
#include <map>
#include <set>
#include <string_view>

#include "bindings/cli/help/completion.h"
#include "bindings/cli/scenario.h"
#include "chaos/faults/fault_spec.h"
#include "chaos/faults/random_faults.h"
#include "chaos/mutants.h"
#include "conformance/catalogue.h"
#include "fixtures/faults/fault.h"
#include "fixtures/faults/fault_table.h"
#include "properties/checkers/checker.h"
#include "properties/linearizability/model.h"
#include "properties/property.h"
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

Candidates Behaviours() {
  Candidates candidates;
  for (const auto& [id, entry] : conformance::BuiltinCatalogue().entries) candidates.push_back({id, entry.then});
  return candidates;
}

Candidates Properties() {
  Candidates candidates;
  for (const properties::Property& property : properties::AllProperties()) {
    candidates.push_back({property.id, property.law});
  }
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
  candidates.push_back({"none", ""});
  return candidates;
}

Candidates FaultDetails() {
  Candidates candidates = Words({"every=", "for=", "amount=", "probability="});
  for (const std::string_view target : chaos::Targets()) candidates.push_back({std::string(target), ""});
  return candidates;
}

Candidates ScenarioNames() {
  Candidates candidates;
  for (const auto& [name, scenario] : Scenarios()) candidates.push_back({name, scenario.about});
  return candidates;
}

Candidates LogLevels() { return Words({"debug", "info", "warning", "error"}); }
Candidates Formats() { return Words({"jsonl", "edn", "porcupine-kv", "porcupine-etcd", "jepsen-log"}); }

using Source = std::function<Candidates()>;

}  // namespace

std::vector<Candidate> KnownValues(const std::string& subcommand, const std::string& flag) {
  static const std::map<std::pair<std::string_view, std::string_view>, Source> kSpecial = {
      {{"", "mutant"}, Mutants},
      {{"mutants", "name"}, Mutants},
      {{"properties", "id"}, Properties},
      {{"scenario", ""}, ScenarioNames},
      {{"up", "runtime"},
       [] {
         return Words({"process", "simulated"});
       }},
      {{"kubelet", "runtime"},
       [] {
         return Words({"process", "simulated"});
       }},
      {{"check", "search"},
       [] {
         return Words({"frontier", "depth-first", "both"});
       }},
      {{"proxy", "proxy-mode"},
       [] {
         return Words({"auto", "nftables", "iptables", "ipvs", "userspace"});
       }},
  };
  static const std::map<std::string_view, Source> kUsual = {
      {"area", Areas},
      {"id", Behaviours},
      {"nemesis", Faults},
      {"nemesis:", FaultDetails},
      {"workload", [] { return NamesOf(workloads::Workloads()); }},
      {"model", [] { return NamesOf(linearizability::ModelKinds()); }},
      {"checker", [] { return NamesOf(checkers::CheckerKinds()); }},
      {"format", Formats},
      {"convert", Formats},
      {"log-level", LogLevels},
      {"logging-format",
       [] {
         return Words({"text", "json"});
       }},
  };
  if (const auto found = kSpecial.find({subcommand, flag}); found != kSpecial.end()) return found->second();
  const auto found = kUsual.find(flag);
  return found == kUsual.end() ? Candidates() : found->second();
}

}  // namespace kp::cli
