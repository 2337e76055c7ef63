#include "bindings/cli/experiments/compare_runs.h"

#include <algorithm>
#include <cstdio>
#include <map>

#include "bindings/cli/commands.h"
#include "bindings/cli/component.h"
#include "chaos/experiments/runner/experiment_timeline.h"
#include "reports/literal_text.h"
#include "reports/runs/run_folder.h"

namespace kp::cli {
namespace {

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

}  // namespace

int CompareRuns(const std::string& before, const std::string& now) {
  const auto old_run = ReadRun(before);
  if (!old_run.ok()) return Complain("chaos", old_run.status().message(), kUsage);
  const auto new_run = ReadRun(now);
  if (!new_run.ok()) return Complain("chaos", new_run.status().message(), kUsage);
  bool compared = false;
  bool is_worse = false;
  for (const reports::TestResult& result : new_run->results) {
    const auto old = std::ranges::find(old_run->results, result.id, &reports::TestResult::id);
    if (old == old_run->results.end()) continue;
    Show(*old, result);
    compared = true;
    is_worse = is_worse || (old->outcome == reports::Outcome::kPass && result.outcome != reports::Outcome::kPass);
  }
  if (!compared) return Complain("chaos", "the runs have no experiment in common", kUsage);
  return is_worse ? kFailures : kPass;
}

}  // namespace kp::cli
