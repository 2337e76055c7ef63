#include "conformance/engine/failure_list.h"

#include <algorithm>
#include <functional>
#include <map>
#include <utility>
#include <vector>

#include "conformance/engine/failure_cause.h"
#include "conformance/runner.h"
#include "reference/base/strings.h"
#include "reports/basis_line.h"
#include "reports/conformance_claim.h"
#include "reports/literal_text.h"
#include "reports/replay_command.h"
#include "reports/run_findings.h"
#include "reports/runs/run_folder.h"

namespace kp::conformance {
namespace {

using reports::Outcome;
using reports::RunRecord;
using reports::TestResult;

constexpr size_t kShownObstacles = 10;
constexpr size_t kShownColumns = 300;

}  // namespace

std::string ListObstacles(const RunRecord& run) {
  std::map<std::string, int> counts;
  for (const TestResult& result : run.results) {
    if (result.outcome != Outcome::kInconclusive) continue;
    const std::string& reason = result.message;
    const size_t own = reason.find(kMayBeWhy);  // the test's own message differs for each
    ++counts[reason.substr(0, std::min({own, reason.find('\n'), kShownColumns}))];
  }
  std::vector<std::pair<int, std::string>> reasons;
  for (const auto& [reason, count] : counts) reasons.emplace_back(count, reason);
  std::ranges::stable_sort(reasons, std::greater(), &std::pair<int, std::string>::first);
  if (reasons.size() > kShownObstacles) reasons.resize(kShownObstacles);
  std::string text = reasons.empty() ? "" : "no verdict:\n";
  for (const auto& [count, reason] : reasons) {
    const std::string number = std::to_string(count);
    text += std::string(5 - std::min<size_t>(number.size(), 5), ' ') + number + "  " + reason + "\n";
  }
  const std::string too_many = reports::TooManyInconclusive(run);
  return too_many.empty() ? text : text + too_many + "\n";
}

reports::Findings ConformanceFindings(const RunRecord& run, const std::string& directory) {
  reports::Findings findings;
  std::ptrdiff_t outages = 0;
  for (const TestResult& result : run.results) {
    if (result.outcome != Outcome::kFail) continue;
    reports::Finding finding = reports::FindingOf(result);
    if (IsOutage(result)) {
      // An outage explains the other failures. Without a result, accepting it does not let the run pass.
      finding.result.clear();
      finding.check.clear();
      const auto words = reports::ReplayWords(run.command);
      finding.replay = words ? reports::ShellLine(*words) : run.command;
      finding.cause = finding.rule;
      findings.insert(findings.begin() + outages++, std::move(finding));
      continue;
    }
    finding.cause = std::string(result.area()) + ": " + WithoutVolatileWords(finding.message);
    if (std::string basis = BasisLine(run, result.id); !basis.empty())
      finding.evidence.insert(finding.evidence.begin(), std::move(basis));
    if (const reports::Exploration& exploration = result.exploration; !exploration.counterexample.empty()) {
      finding.expected = exploration.expected;
      finding.actual = exploration.actual;
      finding.cause = result.id + ": " + std::string(Split(result.message + "\n", '\n')[1]);
      finding.evidence.insert(finding.evidence.begin(),
                              "counterexample: " + directory + "/" + reports::CounterexampleName(result));
    }
    findings.push_back(std::move(finding));
  }
  return findings;
}

}  // namespace kp::conformance
