// kubeproof conform list: the catalogue with its tests, its last results, and what is still unproven.
#include <algorithm>
#include <cstdio>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/invocation/flags.h"
#include "conformance/behaviour.h"
#include "conformance/catalogue.h"
#include "conformance/engine/confirmations.h"
#include "conformance/engine/kill_matrix.h"
#include "conformance/engine/official_tests.h"
#include "conformance/engine/rehearsal.h"
#include "conformance/engine/uncited_ids.h"
#include "conformance/note.h"
#include "conformance/selection.h"
#include "reference/base/strings.h"
#include "reports/runs/run_folder.h"

namespace kp::cli {
namespace {

using conformance::Basis;
using conformance::Behaviour;
using conformance::Catalogue;
using conformance::Entry;
using conformance::Level;
using reports::Outcome;

constexpr const char* kBackends[] = {"sim", "process", "remote"};

struct Row {
  const Entry* entry = nullptr;
  std::vector<std::string> tests;              // "file:line name"
  std::map<std::string, std::string> results;  // by back end
  bool proven = false;                         // some mutant failed it
};

// The worst of several seeds, in the order of interest.
std::map<std::string, std::map<std::string, std::string>> LastResults(const reports::RunRecord& run) {
  std::map<std::pair<std::string, std::string>, std::set<Outcome>> seen;
  for (const reports::TestResult& result : run.results) seen[{result.id, result.backend}].insert(result.outcome);
  std::map<std::string, std::map<std::string, std::string>> results;
  for (const auto& [key, outcomes] : seen) {
    const auto* worst =
        std::ranges::find_if(reports::kOutcomes, [&outcomes = outcomes](Outcome o) { return outcomes.contains(o); });
    results[key.first][key.second] = reports::OutcomeName(*worst);
  }
  return results;
}

using Tests = std::map<std::string, std::vector<std::string>, std::less<>>;  // by behaviour

Tests BuiltinTests() {
  Tests tests;
  for (const Behaviour& behaviour : conformance::RegisteredBehaviours()) {
    std::string where = std::string(behaviour.file) + ":" + std::to_string(behaviour.line);
    if (!behaviour.variant.empty()) where += " " + std::string(behaviour.variant);
    tests[std::string(behaviour.id)].push_back(std::move(where));
  }
  return tests;
}

// Behaviours that test files in Python declare, their tests and results: known from their last run.
void AddPython(const reports::RunRecord& python, Catalogue& catalogue, Tests& tests,
               std::optional<reports::RunRecord>& run) {
  for (const reports::BehaviourNote& note : python.behaviours) {
    catalogue.entries.try_emplace(note.id, conformance::EntryOf(note));
  }
  if (!run) run.emplace();
  for (const reports::TestResult& result : python.results) {
    std::vector<std::string>& known = tests[result.id];
    if (std::ranges::find(known, result.test) == known.end()) known.push_back(result.test);
    run->results.push_back(result);
  }
}

std::vector<Row> MakeRows(const std::vector<const Entry*>& entries, const Tests& tests,
                          const std::optional<reports::RunRecord>& run,
                          const std::optional<conformance::KillMatrix>& matrix) {
  const auto results = run ? LastResults(*run) : std::map<std::string, std::map<std::string, std::string>>();
  const std::set<std::string> proven = matrix ? conformance::Killers(*matrix) : std::set<std::string>();
  std::vector<Row> rows;
  for (const Entry* entry : entries) {
    const std::string& id = entry->id;
    const auto tested = tests.find(id);
    Row row{entry, tested == tests.end() ? std::vector<std::string>() : tested->second, {}, proven.contains(id)};
    for (const char* backend : kBackends) {
      const auto found = results.find(id);
      if (found != results.end() && found->second.contains(backend)) row.results[backend] = found->second.at(backend);
    }
    rows.push_back(std::move(row));
  }
  return rows;
}

bool IsUnproven(const Row& row) { return row.entry->level == Level::kMust && !row.tests.empty() && !row.proven; }

std::string BasisOf(const Row& row) { return row.entry->basis ? std::string(BasisName(*row.entry->basis)) : ""; }

std::string CountsByBasis(const std::vector<Row>& rows) {
  std::vector<std::string> counts;
  for (const Basis basis : conformance::kBases) {
    const auto count = std::ranges::count_if(rows, [basis](const Row& row) { return row.entry->basis == basis; });
    if (count > 0) counts.push_back(std::to_string(count) + " " + std::string(BasisName(basis)));
  }
  return Join(counts, ", ");
}

void PrintJson(const std::vector<Row>& rows, bool with_matrix) {
  nlohmann::ordered_json list = nlohmann::ordered_json::array();
  for (const Row& row : rows) {
    nlohmann::ordered_json results = nlohmann::ordered_json::object();
    for (const char* backend : kBackends) {
      const auto found = row.results.find(backend);
      results[backend] = found == row.results.end() ? nlohmann::ordered_json() : nlohmann::ordered_json(found->second);
    }
    nlohmann::ordered_json item = {{"id", row.entry->id},          {"level", conformance::LevelName(row.entry->level)},
                                   {"source", row.entry->sources}, {"basis", BasisOf(row)},
                                   {"tests", row.tests},           {"results", results}};
    const conformance::Confirmation confirmation = conformance::Confirmations::Builtin().Of(*row.entry);
    item["confirmation"] = conformance::NameOf(confirmation.state);
    item["confirmed_by"] = confirmation.releases;
    if (!confirmation.reason.empty()) item["not_confirmed"] = confirmation.reason;
    if (!row.entry->untested.empty()) item["untested"] = row.entry->untested;
    if (with_matrix) item["unproven"] = IsUnproven(row);
    list.push_back(std::move(item));
  }
  std::printf("%s\n", nlohmann::ordered_json{{"behaviours", list}}.dump(2).c_str());
}

void PrintTable(const std::vector<Row>& rows, bool with_matrix) {
  std::printf("%-6s %-14s %-14s %-14s %-14s %s\n", "LEVEL", "BASIS", "SIM", "PROCESS", "REMOTE",
              "BEHAVIOUR  [CONFIRMED BY]");
  std::map<Level, std::pair<int, int>> coverage;  // tested, all
  std::map<conformance::Confirmation::State, int> confirmations;
  int unproven = 0;
  for (const Row& row : rows) {
    const auto result = [&](const char* backend) {
      const auto found = row.results.find(backend);
      return found == row.results.end() ? std::string("-") : found->second;
    };
    std::string note;
    if (!row.entry->untested.empty()) note = "  (untested: " + row.entry->untested + ")";
    if (with_matrix && IsUnproven(row)) note = "  (unproven)";
    const conformance::Confirmation confirmation = conformance::Confirmations::Builtin().Of(*row.entry);
    ++confirmations[confirmation.state];
    note += "  [" + (confirmation.releases.empty() ? confirmation.reason : Join(confirmation.releases, " ")) + "]";
    unproven += with_matrix && IsUnproven(row) ? 1 : 0;
    std::printf("%-6s %-14s %-14s %-14s %-14s %s%s\n", std::string(conformance::LevelName(row.entry->level)).c_str(),
                row.entry->basis ? BasisOf(row).c_str() : "-", result("sim").c_str(), result("process").c_str(),
                result("remote").c_str(), row.entry->id.c_str(), note.c_str());
    auto& [tested, all] = coverage[row.entry->level];
    tested += row.tests.empty() ? 0 : 1;
    ++all;
  }
  for (const auto& [level, counts] : coverage) {
    std::printf("%s: %d of %d tested\n", std::string(conformance::LevelName(level)).c_str(), counts.first,
                counts.second);
  }
  std::printf("by basis: %s\n", CountsByBasis(rows).c_str());
  std::vector<std::string> states;
  for (const auto& [state, count] : confirmations) {
    states.push_back(std::to_string(count) + " " + std::string(conformance::NameOf(state)));
  }
  std::printf("on real Kubernetes: %s\n", Join(states, ", ").c_str());
  if (with_matrix) {
    std::printf("`must` behaviours that no mutant fails: %d (unproven)\n", unproven);
  } else {
    std::printf("no kill matrix yet: run `kubeproof tool mutants` to see which tests can fail\n");
  }
}

int PrintRequests(const conformance::Selection& selection) {
  const Result<std::vector<const Entry*>> entries = conformance::Select(conformance::BuiltinCatalogue(), selection);
  if (!entries.ok()) return Complain("conform list", entries.error().message(), kUsage);
  for (const auto& [id, demands] :
       conformance::Rehearse(*entries, {.slow = true, .disruptive = true, .limit = 1h, .keeps_writes = true}))
    std::printf("{\"id\":\"%s\",\"requests\":[%s]}\n", id.c_str(), Join(demands.writes, ",").c_str());
  return kPass;
}

}  // namespace

int RunBehaviours(int argc, char** argv) {
  const auto complain = [](ExitCode code, const std::string& message) {
    return Complain("conform list", message, code);
  };
  std::string output;
  std::string results;
  bool official = false;
  bool uncited = false;
  bool requests = false;
  conformance::Selection selection;
  Flags flags("conform list");
  flags.List("basis", &selection.bases);
  flags.Text("o", &output);
  flags.Boolean("official", &official);
  flags.Boolean("uncited", &uncited);
  flags.Boolean("requests", &requests);
  flags.Text("results", &results);
  if (Status status = flags.Parse(argc, argv); !status.ok()) {
    return complain(kUsage, status.message());
  }
  if (!output.empty() && output != "json") return complain(kUsage, "-o: expected json");
  if (official && uncited) return complain(kUsage, "--official and --uncited cannot be used together");
  if ((official || uncited) && !selection.bases.empty()) {
    return complain(kUsage, "--basis cannot be used with --official or --uncited");
  }
  if (requests) {
    const Status alone = flags.CheckMode({.name = "with --requests", .uses = {"requests", "basis"}});
    return alone.ok() ? PrintRequests(selection) : complain(kUsage, alone.message());
  }
  if (uncited) {
    const std::vector<conformance::UncitedId> ids = conformance::UncitedIds(conformance::BuiltinCatalogue());
    std::printf("%s",
                (output == "json" ? conformance::UncitedIdsAsJson(ids) : conformance::UncitedIdsAsText(ids)).c_str());
    return kPass;
  }
  if (official) {
    const std::vector<conformance::OfficialTest> tests = conformance::OfficialTests(conformance::BuiltinCatalogue());
    std::printf(
        "%s",
        (output == "json" ? conformance::OfficialTestsAsJson(tests) : conformance::OfficialTestsAsText(tests)).c_str());
    return kPass;
  }
  std::optional<reports::RunRecord> run = reports::ReadLatestRun();
  if (!results.empty()) {
    Result<reports::RunRecord> chosen = reports::ReadRun(results);
    if (!chosen.ok()) return complain(kUsage, chosen.error().message());
    run = std::move(chosen).value();
  }
  Catalogue catalogue = conformance::BuiltinCatalogue();
  Tests tests = BuiltinTests();
  if (const auto python = reports::ReadLatestRun(reports::kLatestOfPython)) AddPython(*python, catalogue, tests, run);
  const std::optional<conformance::KillMatrix> matrix = conformance::ReadKillMatrix();
  const Result<std::vector<const Entry*>> entries = conformance::Select(catalogue, selection);
  if (!entries.ok()) return complain(kUsage, entries.error().message());
  const std::vector<Row> rows = MakeRows(*entries, tests, run, matrix);
  output == "json" ? PrintJson(rows, matrix.has_value()) : PrintTable(rows, matrix.has_value());
  return kPass;
}

}  // namespace kp::cli
