#include "conformance/engine/failure_list.h"

#include <algorithm>
#include <functional>
#include <map>
#include <utility>
#include <vector>

#include "conformance/runner.h"
#include "reference/base/strings.h"
#include "reports/basis_line.h"
#include "reports/conformance_claim.h"
#include "reports/literal_text.h"

namespace kp::cli {
namespace {

using reports::Outcome;
using reports::RunRecord;
using reports::TestResult;

constexpr size_t kShownObstacles = 10;
constexpr size_t kShownColumns = 300;
constexpr size_t kShownLines = 25;
// The report explains all of them.
constexpr size_t kExplainedFailures = 10;

std::string FirstLines(std::string_view message, size_t most) {
  std::string text;
  const std::vector<std::string_view> lines = Split(message, '\n');
  for (size_t i = 0; i < std::min(lines.size(), most); ++i) {
    text += "    " + reports::Printable(lines[i].substr(0, kShownColumns)) + "\n";
  }
  return text;
}

std::string FailedBehaviours(const RunRecord& run) {
  std::map<std::pair<std::string, std::string>, std::vector<const TestResult*>> failures;
  for (const TestResult& result : run.results) {
    if (result.outcome == Outcome::kFail && !IsOutage(result)) failures[{result.id, result.backend}].push_back(&result);
  }
  std::string text = failures.empty() ? "" : "failed:\n";
  size_t listed = 0;
  for (const auto& [key, results] : failures) {
    const std::string times = results.size() > 1 ? ", " + std::to_string(results.size()) + " times" : "";
    text += "  " + key.first + " (" + key.second + times + ")\n";
    text += FirstLines(results.front()->message, ++listed <= kExplainedFailures ? kShownLines : 1);
    if (const std::string basis = BasisLine(run, key.first); !basis.empty()) text += "    " + basis + "\n";
    text += "    again: " + results.front()->recipe + "\n";
  }
  return text;
}

// The most frequent reasons first.
std::string Obstacles(const RunRecord& run) {
  std::map<std::string, int> counts;
  for (const TestResult& result : run.results) {
    if (result.outcome != Outcome::kInconclusive) continue;
    const std::string& reason = result.message;
    ++counts[reason.substr(0, std::min({reason.find(conformance::kMayBeWhy), reason.find('\n'), kShownColumns}))];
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

std::string Outages(const RunRecord& run) {
  std::string text;
  for (const TestResult& result : run.results) {
    if (IsOutage(result)) text += "  " + result.message + "\n";
  }
  return text.empty() ? "" : "the cluster is broken:\n" + text;
}

}  // namespace

std::string ListFailures(const RunRecord& run) { return FailedBehaviours(run) + Obstacles(run) + Outages(run); }

}  // namespace kp::cli
