// kubeproof report compare: the outcomes, recovery times and failures of two runs of an experiment, side by side.
#include <algorithm>
#include <cstdio>
#include <map>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/conclusion.h"
#include "bindings/cli/invocation/exit_code.h"
#include "chaos/experiments/runner/experiment_timeline.h"
#include "reports/literal_text.h"
#include "reports/run_kind.h"
#include "reports/runs/run_folder.h"
#include "reports/verdict.h"

namespace kp::cli {
namespace {

constexpr char kCompare[] = "report compare";

// For how long each part of the steady state failed, and the whole after the last fault.
std::map<std::string, Duration> FailuresIn(const reports::TestResult& result) {
  std::map<std::string, Duration> failures;
  std::map<std::string, Duration> since;
  for (const reports::TimelineEntry& entry : result.timeline) {
    if (entry.event == chaos::kFails) since[entry.object] = entry.at;
    if (entry.event != chaos::kHolds) continue;
    Duration& all = failures[entry.object];
    if (const auto began = since.find(entry.object); began != since.end()) {
      all += entry.at - began->second;
      since.erase(began);
    }
  }
  if (result.timeline.empty()) return failures;
  for (const auto& [part, began] : since) failures[part] += result.timeline.back().at - began;
  return failures;
}

void Show(const reports::TestResult& before, const reports::TestResult& now) {
  std::printf("%s: %s, before: %s\n", reports::Printable(now.id).c_str(),
              std::string(reports::OutcomeName(now.outcome)).c_str(),
              std::string(reports::OutcomeName(before.outcome)).c_str());
  const auto old_failures = FailuresIn(before);
  for (const auto& [part, time] : FailuresIn(now)) {
    const std::string name = part == chaos::kWholeState ? "recovery" : reports::Printable(part) + " failed for";
    const auto old = old_failures.find(part);
    std::printf("  %-46s %8.2f s", name.c_str(), Seconds(time));
    if (old != old_failures.end()) std::printf("   before: %8.2f s", Seconds(old->second));
    std::printf("\n");
  }
}

reports::TestResult Compared(const reports::TestResult& before, const reports::TestResult& now) {
  const std::string change = now.id + " " + std::string(reports::Predicate(now.outcome)) + ", and before it " +
                             std::string(reports::Predicate(before.outcome));
  reports::Claim claim("the result is no worse than before");
  if (before.outcome == reports::Outcome::kPass && now.outcome != reports::Outcome::kPass) claim.Refute(change);
  claim.Needs(now.outcome == reports::Outcome::kPass ||
                  (now.outcome == reports::Outcome::kFail && before.outcome == reports::Outcome::kFail),
              change, change);
  reports::TestResult result{.id = now.id, .backend = now.backend, .seed = now.seed, .message = change};
  reports::Settle(result, claim);
  return result;
}

// Both are directories of runs, or their results.json.
int CompareRuns(const std::string& before, const std::string& now, const std::vector<std::string>& arguments,
                const std::string& output) {
  const auto old_run = reports::ReadRun(before);
  if (!old_run.ok()) return Complain(kCompare, old_run.status().message(), kUsage);
  const auto new_run = reports::ReadRun(now);
  if (!new_run.ok()) return Complain(kCompare, new_run.status().message(), kUsage);
  reports::RunRecord run = BeginRun(arguments);
  run.backends = new_run->backends;
  run.claim = reports::Claim("each experiment that passed before still passes");
  for (const reports::TestResult& result : new_run->results) {
    const auto old = std::ranges::find(old_run->results, result.id, &reports::TestResult::id);
    if (old == old_run->results.end()) {
      run.claim.Limit(result.id + " is only in the new run, where it " +
                      std::string(reports::Predicate(result.outcome)));
      continue;
    }
    Show(*old, result);
    run.results.push_back(Compared(*old, result));
    if (old->outcome != reports::Outcome::kPass && result.outcome != reports::Outcome::kPass)
      run.claim.Limit(run.results.back().message);
  }
  if (run.results.empty()) return Complain(kCompare, "the runs have no experiment in common", kUsage);
  for (const reports::TestResult& old : old_run->results) {
    if (std::ranges::count(run.results, old.id, &reports::TestResult::id) > 0) continue;
    run.claim.Limit(old.id + " is only in the old run");
  }
  run.claim.allows_inconclusive = true;
  run.claim.Needs("results are no worse than before", {.count = reports::CountOutcomes(run)[reports::Outcome::kPass],
                                                       .of = std::ssize(run.results),
                                                       .one = "result is no worse than before",
                                                       .why = "verdicts are missing"});
  run.claim.Limit("times were printed, but not judged");
  return Conclude(kCompare, run, {.directory = output, .otherwise = DefaultDirectory::kNone});
}

}  // namespace

int RunReportCompare(int argc, char** argv) {
  std::string out;
  Flags flags(kCompare);
  flags.Text("out", &out);
  std::vector<char*> rest = {argv[0]};
  std::vector<std::string> runs;
  for (int i = 1; i < argc; ++i) {
    if (argv[i][0] != '-' && !flags.TakesValue(argv[i - 1])) {
      runs.emplace_back(argv[i]);
    } else {
      rest.push_back(argv[i]);
    }
  }
  if (const Status parsed = flags.Parse(static_cast<int>(rest.size()), rest.data()); !parsed.ok())
    return Complain(kCompare, parsed.message(), kUsage);
  if (runs.empty() || runs.size() > 2) return Complain(kCompare, "expected the directories of one or two runs", kUsage);
  return CompareRuns(runs[0], runs.size() == 2 ? runs[1] : "runs/latest", CommandWords(kCompare, argc, argv), out);
}

}  // namespace kp::cli
