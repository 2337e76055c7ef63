#include "conformance/engine/selected_tests.h"

#include <algorithm>
#include <set>

#include "conformance/engine/baseline.h"
#include "fixtures/host/files/bounded_read.h"
#include "reference/runtime/posix/posix_env.h"
#include "reports/literal_text.h"

namespace kp::conformance {
namespace {

using conformance::Entry;
using reports::RunRecord;

Status NeedsItsFile(const reports::TestResult& result) {
  return {Code::kInvalidArgument,
          reports::Printable(result.id + " is the test " + result.test + "; name its file with --tests")};
}

// `conform list` shows the behaviours of the latest session of pytest, too.
Status CheckNamedTests(const ConformOptions& options) {
  const std::optional<RunRecord> session =
      options.selection.ids.empty() ? std::nullopt : reports::ReadLatestRun(reports::kLatestOfPython);
  if (!session || !options.tests.empty()) return Status::Ok();
  for (const reports::TestResult& result : session->results) {
    const bool is_named = std::ranges::count(options.selection.ids, result.id) > 0;
    if (is_named && !BuiltinCatalogue().entries.contains(result.id)) return NeedsItsFile(result);
  }
  return Status::Ok();
}

Status ReadWorlds(const std::string& path, SelectedTests& tests) {
  if (path.empty()) return Status::Ok();
  runtime::posix::PosixEnv env({.name = "kubeproof"});
  const Result<std::string> text = fixtures::ReadTextFrom(env.disk(), path);
  if (!text.ok()) return text.status();
  Result<std::vector<KeptWorld>> parsed = ParseWorlds(*text);
  if (!parsed.ok()) return {Code::kInvalidArgument, path + ": " + parsed.status().message()};
  tests.worlds = std::move(*parsed);
  for (const KeptWorld& world : tests.worlds) tests.selection.ids.push_back(world.id);
  return Status::Ok();
}

Status ReadRerun(const ConformOptions& options, SelectedTests& tests) {
  if (options.rerun_from.empty()) return Status::Ok();
  const Result<RunRecord> earlier = reports::ReadRun(options.rerun_from);
  if (!earlier.ok()) return earlier.error();
  std::set<std::string>& failed = tests.selection.rerun.emplace();
  for (const reports::TestResult& result : earlier->results) {
    if (!IsUnsettled(result)) continue;
    if (IsPythonTest(result.test) && options.tests.empty()) return NeedsItsFile(result);
    failed.insert(result.id);
  }
  return failed.empty() ? Status(Code::kInvalidArgument, "no behaviour failed in " + options.rerun_from) : Status::Ok();
}

Status CheckPatterns(const SelectedTests& tests, ConformObserver& observer) {
  const auto is_idle = [&](const std::string& pattern) {
    const auto matches = [&](const auto& entry) { return MatchesAnywhere(pattern, entry.first); };
    return std::ranges::none_of(tests.python->catalogue().entries, matches);
  };
  for (const std::string& pattern : tests.selection.skip) {
    if (is_idle(pattern)) observer.OnWarning("--skip " + pattern + " matches no behaviour");
  }
  for (const std::string& pattern : tests.selection.focus) {
    if (is_idle(pattern)) return {Code::kInvalidArgument, "--only " + pattern + " matches no behaviour"};
  }
  return Status::Ok();
}

Status SelectEntries(const ConformOptions& options, SelectedTests& tests) {
  Selection selection = tests.selection;
  const bool is_chosen = !selection.ids.empty() || !selection.areas.empty() || !selection.focus.empty();
  if (options.shape.faults && options.backends[0] == fixtures::Backend::kRemote && !is_chosen) {
    for (const auto& [id, entry] : BuiltinCatalogue().entries) {
      if (IsGenerated(id)) selection.ids.push_back(id);
    }
  }
  for (const PythonTests::Test& test : tests.python->tests()) {
    if (selection.quick) selection.quick->insert(test.entry.id);
  }
  Result<std::vector<const Entry*>> entries = Select(tests.python->catalogue(), selection);
  if (!entries.ok()) return entries.error();
  tests.entries = std::move(*entries);
  const auto is_selected = [&](const auto& test) {
    return std::ranges::contains(tests.entries, test.entry.id, &Entry::id);
  };
  // Another shard, or the earlier run, may have checked them.
  const bool is_part = selection.shard.count > 1 || !options.rerun_from.empty();
  if (options.tests.empty() || is_part || std::ranges::any_of(tests.python->tests(), is_selected)) return Status::Ok();
  return {Code::kInvalidArgument, "no test of --tests is selected"};
}

}  // namespace

Result<SelectedTests> SelectTests(const ConformOptions& options, ConformObserver& observer) {
  SelectedTests tests{.selection = options.selection};
  if (!options.tests.empty()) {
    const Status found = tests.python->Collect(options.tests);
    if (!found.ok()) return Status(found.code(), "--tests: " + found.message());
  }
  Status status = ReadWorlds(options.worlds, tests);
  if (status.ok()) status = CheckNamedTests(options);
  if (status.ok()) status = ReadRerun(options, tests);
  if (status.ok()) status = CheckPatterns(tests, observer);
  if (status.ok()) status = SelectEntries(options, tests);
  if (!status.ok()) return Status(Code::kInvalidArgument, status.message());
  return tests;
}

Plan PlanTests(const ConformOptions& options, const SelectedTests& tests, const std::string& directory, Hosts& hosts) {
  const std::vector<Behaviour>& behaviours = RegisteredBehaviours();
  std::vector<const Entry*> builtin = tests.entries;
  std::erase_if(builtin, [](const Entry* entry) { return !BuiltinCatalogue().entries.contains(entry->id); });
  const SeedRange seeds{options.seed, options.seeds};
  Plan plan = tests.worlds.empty() ? MakePlan(builtin, behaviours, hosts, seeds)
                                   : PlanWorlds(tests.worlds, builtin, behaviours, hosts);
  tests.python->AddToPlan(tests.entries, directory, seeds, hosts, plan);
  if (!options.messages.empty()) plan.exact_messages = options.messages == "exact";
  plan.tolerates_contradictions = !options.strict;
  return plan;
}

}  // namespace kp::conformance
